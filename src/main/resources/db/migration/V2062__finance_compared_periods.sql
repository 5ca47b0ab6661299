-- A file proves only its own period. The first day of an earlier release's file is not known.
ALTER TABLE finance_comparison ADD COLUMN first_day date;
SELECT keep_past('finance_comparison');
