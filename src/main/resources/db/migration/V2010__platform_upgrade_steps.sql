-- The upgrade steps that are done. A step without a row runs at startup, and every hour until it succeeds.
CREATE TABLE upgrade_step (
  number  integer     PRIMARY KEY,
  done_at timestamptz NOT NULL
);
