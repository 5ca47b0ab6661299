-- A revision of an approved strategy. Its drafts are in inbox_step_draft.
CREATE TABLE creation_revision (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  number     integer NOT NULL,
  definition text NOT NULL,
  steps      text NOT NULL,
  status     text NOT NULL,
  item       uuid UNIQUE,
  opened_at  timestamptz NOT NULL,
  ended_at   timestamptz,
  UNIQUE (initiative, number)
);
CREATE UNIQUE INDEX creation_revision_open ON creation_revision (initiative) WHERE ended_at IS NULL;
SELECT keep_past('creation_revision');

-- What the council received each time that a revision was submitted.
CREATE TABLE creation_revision_submission (
  revision uuid NOT NULL REFERENCES creation_revision,
  number   integer NOT NULL,
  item     uuid NOT NULL UNIQUE,
  content  text NOT NULL,
  at       timestamptz NOT NULL,
  PRIMARY KEY (revision, number)
);
CREATE TRIGGER creation_revision_submission_kept BEFORE UPDATE OR DELETE ON creation_revision_submission
  FOR EACH ROW EXECUTE FUNCTION creation_refuse_change();
CREATE TRIGGER creation_revision_submission_not_emptied BEFORE TRUNCATE ON creation_revision_submission
  FOR EACH STATEMENT EXECUTE FUNCTION creation_refuse_change();
SELECT keep_past('creation_revision_submission');
