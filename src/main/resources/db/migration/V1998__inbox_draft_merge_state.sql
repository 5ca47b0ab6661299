-- JSON with the ids of a draft's rows, the author of each value, and the values that await a choice.
-- Null if the draft was stored as a whole.
ALTER TABLE inbox_draft ADD COLUMN merge_state text;
ALTER TABLE inbox_start_draft ADD COLUMN merge_state text;
