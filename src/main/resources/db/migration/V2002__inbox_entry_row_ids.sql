-- JSON with the ids of the rows in the answers' lists. A row that is carried into a later form keeps its id.
-- Null if no page has written the rows: they are then recognised by their content.
ALTER TABLE inbox_entry ADD COLUMN row_ids text;
SELECT keep_past('inbox_entry');
