-- The number of progress reports that the year's process model asks for in a full year.
ALTER TABLE operation_year ADD COLUMN periods integer NOT NULL DEFAULT 4 CHECK (periods BETWEEN 1 AND 4);
SELECT keep_past('operation_year');
UPDATE hito_was.operation_year SET periods = 4;
