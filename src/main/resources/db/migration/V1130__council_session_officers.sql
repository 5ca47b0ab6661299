-- Who served as chair and secretary of a session, from when to when. Empty for sessions of earlier releases.
ALTER TABLE council_session ADD COLUMN officers text NOT NULL DEFAULT '[]';
SELECT keep_past('council_session');
