-- What an advisory council recommended on a point of its minutes, one recommendation per line.
ALTER TABLE council_draft_wording ADD COLUMN recommendations text NOT NULL DEFAULT '';
SELECT keep_past('council_draft_wording');
