-- The agenda point that a session's projector shows. Without a row it shows the agenda.
CREATE TABLE council_session_projection (
  session uuid PRIMARY KEY,
  number  integer NOT NULL,
  -- The guests and recused members on whom the chair has ruled since the point is shown.
  cleared text[] NOT NULL DEFAULT '{}',
  FOREIGN KEY (session, number) REFERENCES council_session_point (session, number)
);
