-- The firms that have not renewed, and the CIIU revision of the file. All are null for earlier extracts.
ALTER TABLE results_extract
  ADD COLUMN not_renewed       integer,
  ADD COLUMN lapsed            bigint[],
  ADD COLUMN ciiu_revision     integer,
  ADD COLUMN compared_revision integer,
  ADD COLUMN active_statuses   text;
SELECT keep_past('results_extract');
