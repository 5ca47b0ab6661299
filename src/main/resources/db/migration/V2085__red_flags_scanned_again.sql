-- The rules of these two red flags are narrower now. The list is derived from the audit log, and fills again by itself.
DELETE FROM portfolio_clue WHERE clue IN ('SAME_PERSON', 'GATE_WARNING');
DELETE FROM portfolio_clue_looked;
