-- The engine overwrites an instance's definition when it migrates. This table remembers which one it followed until then.
CREATE TABLE engine_migration (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  process    varchar(64) NOT NULL,
  source     varchar(64) NOT NULL,
  version    integer NOT NULL, -- of the target; orders the migrations of one instance
  at         timestamptz NOT NULL
);
CREATE INDEX engine_migration_process ON engine_migration (process, version);
CREATE INDEX engine_migration_initiative ON engine_migration (initiative);
SELECT keep_past('engine_migration');

-- As of an earlier date, an instance has the definition that its next migration replaced.
DO $$
DECLARE
  one   record;
  shown text;
BEGIN
  FOR one IN SELECT * FROM (VALUES ('act_hi_procinst', 'id_', 'proc_def_id_'), ('engine_kept_process', 'id', 'definition')) v (name, id, definition)
  LOOP
    SELECT string_agg(CASE WHEN attname = one.definition THEN format(
        'CAST(coalesce((SELECT m.source FROM engine_migration m WHERE m.process = p.%I AND m.at > past_read() ORDER BY m.version LIMIT 1), p.%I)'
        ' AS varchar(64)) AS %2$I', one.id, attname) ELSE quote_ident(attname) END, ', ' ORDER BY attnum)
      INTO shown FROM pg_attribute WHERE attrelid = ('hito_past.' || one.name)::regclass AND attnum > 0;
    EXECUTE format('CREATE OR REPLACE VIEW hito_past.%I AS SELECT %s FROM (%s) p',
      one.name, shown, rtrim(pg_get_viewdef(('hito_past.' || one.name)::regclass), ';'));
  END LOOP;
END $$;

-- A new step that a migrated initiative does not have to do.
CREATE TABLE inbox_waiver (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  element    text NOT NULL,
  step       text NOT NULL,
  grounds    text NOT NULL,
  at         timestamptz NOT NULL
);
CREATE INDEX inbox_waiver_initiative ON inbox_waiver (initiative);
SELECT keep_past('inbox_waiver');

-- Finds the running instances of an initiative.
CREATE INDEX engine_variable_initiative ON act_ru_variable (text_) WHERE name_ = 'initiativeId';

-- Who had a task until it was reassigned, for pages of an earlier date.
CREATE TABLE inbox_former_audience (
  task  text NOT NULL REFERENCES inbox_task ON DELETE CASCADE,
  until timestamptz NOT NULL DEFAULT past_change(),
  keys  text[] NOT NULL,
  PRIMARY KEY (task, until)
);
