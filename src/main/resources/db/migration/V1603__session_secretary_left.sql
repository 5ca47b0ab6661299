-- Set if the secretary of a convened session leaves the team or loses the role. Being named then gives no access to the session.
ALTER TABLE council_session ADD COLUMN secretary_left boolean;
SELECT keep_past('council_session');
SELECT publish_view('council_session', 'id, body, secretary, place, planned, minutes, status, ended, secretary_left');
