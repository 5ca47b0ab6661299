-- A to-do can be annulled. The gap that it came from then counts as unassigned, because gaps are read with their to-dos.
ALTER TABLE assessment_gap DROP CONSTRAINT assessment_gap_todo_fkey;
