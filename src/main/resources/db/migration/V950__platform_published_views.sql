-- A module lets other modules read one of its tables through the view <table>_view. The view only lists columns, so PostgreSQL
-- inlines it. Its twin in hito_past answers queries about a past date. Call the function again to change the columns.
CREATE FUNCTION publish_view(source text, columns text) RETURNS void LANGUAGE plpgsql AS $publish$
DECLARE
  home text := current_schema();
  name text := source || '_view';
BEGIN
  EXECUTE format('DROP VIEW IF EXISTS hito_past.%2$I, %1$I.%2$I', home, name);
  EXECUTE format('CREATE VIEW %1$I.%2$I AS SELECT %3$s FROM %1$I.%4$I', home, name, columns, source);
  EXECUTE format('CREATE VIEW hito_past.%I AS SELECT %s FROM %I.%I', name, columns,
    CASE WHEN to_regclass(format('hito_past.%I', source)) IS NULL THEN home ELSE 'hito_past' END, source);
  -- A simple view is updatable with the rights of its owner, which would bypass the grants on the table.
  EXECUTE format('REVOKE ALL ON %I.%I FROM "${appRole}"', home, name);
  EXECUTE format('GRANT SELECT ON %1$I.%2$I, hito_past.%2$I TO "${appRole}"', home, name);
END $publish$;

-- Keeps the earlier versions of a table's rows. Call it again after adding columns or indexes.
-- "without" names columns whose earlier values must not be kept, such as names of people who may ask to be erased.
-- The twins of views depend on the past view of the table, so they are dropped first and rebuilt afterwards.
CREATE OR REPLACE FUNCTION keep_past(kept text, VARIADIC without text[] DEFAULT '{}') RETURNS void LANGUAGE plpgsql AS $keep$
DECLARE
  twin text;
BEGIN
  FOR twin IN SELECT relname FROM pg_class WHERE relnamespace = current_schema()::regnamespace AND relkind = 'v' ORDER BY oid DESC LOOP
    EXECUTE format('DROP VIEW IF EXISTS hito_past.%I', twin);
  END LOOP;
  PERFORM keep_past_rows(kept, VARIADIC without);
  PERFORM keep_past_by_index(kept);
  PERFORM keep_past_views();
END $keep$;
