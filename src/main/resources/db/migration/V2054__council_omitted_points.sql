-- A point that was removed while the agenda could still change with full notice is not shown. Its row stays for the tamper check.
ALTER TABLE council_session_point ADD COLUMN omitted boolean CHECK (omitted IS NOT TRUE OR status = 'LEFT_OUT');

SELECT keep_past('council_session_point');
