-- An earlier day is looked up as today is. PostgreSQL follows an index into both halves of a union only where neither has a condition of
-- its own, and what rows said before needs the indexes by which they are asked for.
CREATE FUNCTION keep_past_by_index(kept text) RETURNS void LANGUAGE plpgsql AS $keep$
DECLARE
  place   text := format('%I.%I', current_schema(), kept);
  was     text := format('hito_was.%I', kept);
  shown   text;
  earlier text;
  asked   text;
BEGIN
  SELECT string_agg(quote_ident(a.attname), ', ' ORDER BY a.attnum),
         string_agg(coalesce(quote_ident(b.attname), 'NULL::' || format_type(a.atttypid, a.atttypmod)), ', ' ORDER BY a.attnum)
    INTO shown, earlier
    FROM pg_attribute a LEFT JOIN pg_attribute b ON b.attrelid = was::regclass AND b.attname = a.attname
    WHERE a.attrelid = place::regclass AND a.attnum > 0 AND NOT a.attisdropped;
  EXECUTE format(
    'CREATE OR REPLACE VIEW hito_past.%1$I AS SELECT %2$s FROM ('
    'SELECT %2$s, ''infinity''::timestamptz AS row_until FROM %3$s UNION ALL SELECT %4$s, row_until FROM %5$s) AS ever'
    ' WHERE row_since <= (SELECT past_read()) AND row_until > (SELECT past_read())',
    kept, shown, place, earlier, was);

  -- those that name another thing; each index more is one write more for whoever changes a row
  FOR asked IN
    SELECT DISTINCT b.attname FROM pg_index i
      JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = i.indkey[0]
      JOIN pg_attribute b ON b.attrelid = was::regclass AND b.attname = a.attname
    WHERE i.indrelid = place::regclass AND (a.atttypid = 'uuid'::regtype OR a.attname IN ('business_key', 'process_instance'))
      AND NOT EXISTS (SELECT 1 FROM pg_index o WHERE o.indrelid = was::regclass AND o.indkey[0] = b.attnum)
    ORDER BY 1
  LOOP
    EXECUTE format('CREATE INDEX ON %s (%I) WHERE %2$I IS NOT NULL', was, asked);
  END LOOP;
END $keep$;

ALTER FUNCTION keep_past RENAME TO keep_past_rows;

-- Keeps what a table said. Called again once columns or indexes were added to it.
-- "without" names columns whose earlier values must not outlive them, such as names of people who may ask to be erased.
CREATE FUNCTION keep_past(kept text, VARIADIC without text[] DEFAULT '{}') RETURNS void LANGUAGE plpgsql AS $keep$
BEGIN
  PERFORM keep_past_rows(kept, VARIADIC without);
  PERFORM keep_past_by_index(kept);
END $keep$;

DO $$
DECLARE
  one text;
BEGIN
  FOR one IN
    SELECT c.relname FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid
    WHERE t.tgname = 'zz_keep_past' AND c.relnamespace = current_schema()::regnamespace ORDER BY 1
  LOOP
    PERFORM keep_past_by_index(one);
  END LOOP;
END $$;
