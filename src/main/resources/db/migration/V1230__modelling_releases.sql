CREATE TABLE modelling_release (
  id           uuid PRIMARY KEY,
  number       integer NOT NULL UNIQUE,
  description  text NOT NULL,
  status       text NOT NULL,
  hash         text NOT NULL,
  revision     integer NOT NULL,
  base         uuid REFERENCES modelling_release,
  item         uuid UNIQUE,
  activated_at timestamptz
);
CREATE UNIQUE INDEX modelling_release_active ON modelling_release (status) WHERE status = 'ACTIVE';
SELECT keep_past('modelling_release');

-- Only the chamber's own files. The others come with Hito.
CREATE TABLE modelling_file (
  release uuid NOT NULL REFERENCES modelling_release,
  name    text NOT NULL,
  content bytea NOT NULL,
  PRIMARY KEY (release, name)
);
SELECT keep_past('modelling_file');

-- A release is deployed to the engine at each activation, and again at each upgrade of the shipped files.
CREATE TABLE modelling_deployment (
  deployment text PRIMARY KEY,
  release    uuid NOT NULL REFERENCES modelling_release
);
CREATE INDEX modelling_deployment_release ON modelling_deployment (release);
SELECT keep_past('modelling_deployment');
