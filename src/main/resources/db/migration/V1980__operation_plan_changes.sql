-- Next year can be planned while this one runs, so an initiative may have several open years.
DROP INDEX operation_year_open;
CREATE INDEX operation_year_open ON operation_year (initiative, year) WHERE status <> 'CLOSED';

-- An action that was dropped from its plan stays visible.
ALTER TABLE operation_action ADD COLUMN dropped_on date;
SELECT keep_past('operation_action');
