-- The CIIU classes of an organisation. A row has its organisation's id, and stays unchanged by a merge.
CREATE TABLE organisation_activity (
  id          uuid PRIMARY KEY REFERENCES organisation,
  revision    text NOT NULL,
  main_code   text NOT NULL,
  other_codes text NOT NULL
);
SELECT keep_past('organisation_activity');
