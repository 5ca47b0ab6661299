-- New entries of a phase's check have one name, whatever the verdict.
DROP INDEX audit_entry_evaluations;
CREATE INDEX audit_entry_evaluations ON audit_entry (split_part(split_part(leaf, '"reference":"', 2), ':', 1), at DESC)
  WHERE event IN ('initiative.check-completed', 'initiative.check-met', 'initiative.check-not-met', 'project.scope-clear',
    'project.scope-flagged', 'project.gate-assessed', 'actor.firm-eligible', 'actor.firm-not-eligible',
    'actor.firm-admitted', 'actor.firm-incomplete', 'actor.firm-to-decide', 'process.table-evaluated');
