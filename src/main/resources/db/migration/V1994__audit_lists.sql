-- The auditor's lists of changes, waivers and imports, newest first. LoggedEvents repeats these conditions.
CREATE INDEX audit_entry_changes ON audit_entry (at, seq)
  WHERE event ~ '[.-](corrected|amended|annulled|changed|moved|renamed|replanned|rescheduled|written-off|removed)$';
CREATE INDEX audit_entry_waivers_and_imports ON audit_entry (at, seq)
  WHERE event IN ('initiative.step-waived', 'council.condition-waived', 'council.condition-waived-by-body', 'import.confirmed');
