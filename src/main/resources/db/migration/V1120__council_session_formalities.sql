-- Whether a session is ordinary, and whether its agenda was approved. Null means that it was not recorded.
ALTER TABLE council_session ADD COLUMN type text, ADD COLUMN agenda_approved boolean;
SELECT keep_past('council_session');
