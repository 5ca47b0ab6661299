-- Finds the latest evaluations of one decision table, whose reference is "<decision>:<version>".
CREATE INDEX audit_entry_evaluations ON audit_entry (split_part(split_part(leaf, '"reference":"', 2), ':', 1), at DESC)
  WHERE event IN ('initiative.check-met', 'initiative.check-not-met', 'project.scope-clear', 'project.scope-flagged',
    'project.gate-assessed', 'actor.firm-eligible', 'actor.firm-not-eligible', 'actor.firm-admitted',
    'actor.firm-incomplete', 'actor.firm-to-decide', 'process.table-evaluated');
