-- The CIIU codes and chambers that define a cluster. Without a row, the initiative's registered activity applies.
CREATE TABLE results_cluster_scope (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL UNIQUE REFERENCES initiative,
  codes      text NOT NULL,
  chambers   text NOT NULL
);
SELECT keep_past('results_cluster_scope');

-- The count of one extract of the mercantile register. Of the file, only tax ids remain.
CREATE TABLE results_extract (
  id                uuid PRIMARY KEY,
  initiative        uuid NOT NULL REFERENCES initiative,
  number            integer NOT NULL,
  as_of             date NOT NULL,
  source            text NOT NULL,
  codes             text NOT NULL,
  chambers          text NOT NULL,
  chambers_counted  integer NOT NULL,
  rows_read         integer NOT NULL,
  rows_without_nit  integer NOT NULL,
  rows_without_code integer NOT NULL,
  rows_other_status integer NOT NULL,
  firms             integer NOT NULL,
  participating     integer NOT NULL,
  compared_with     date,
  new_firms         integer,
  closed_firms      integer,
  withdrawn         boolean NOT NULL,
  nits              bigint[] NOT NULL,
  cancelled         bigint[] NOT NULL,
  digest            text NOT NULL,
  UNIQUE (initiative, number)
);
CREATE INDEX results_extract_cancelled ON results_extract USING gin (cancelled) WITH (fastupdate = off);
CREATE INDEX results_extract_search ON results_extract USING gin (searchable_text(source) gin_trgm_ops) WITH (fastupdate = off);
SELECT keep_past('results_extract');
