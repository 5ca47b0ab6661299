-- The initiatives whose teams the chair has told of a strategic decision. They read its text and outcome.
CREATE TABLE council_shared_decision (
  round       uuid   PRIMARY KEY REFERENCES council_round,
  initiatives uuid[] NOT NULL
);
SELECT keep_past('council_shared_decision');

-- The calendar needs a session's mode, to hide the place of a video call from people outside the session.
SELECT publish_view('council_session', 'id, body, secretary, place, planned, minutes, status, ended, secretary_left, mode');
