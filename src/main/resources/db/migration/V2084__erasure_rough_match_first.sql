-- The terms' exact pattern looks behind at every character, which is ten times slower. So a rough pattern, which may match too much,
-- chooses the rows first.
DROP FUNCTION keeping_look(text), keeping_erase(text, text, text);

-- The condition that a row of a table holds the terms: $1 is the exact pattern, and $2 the rough one.
CREATE FUNCTION keeping_match(columns text[]) RETURNS text LANGUAGE sql IMMUTABLE
RETURN format('CASE WHEN concat_ws('' '', %1$s) ~* $2 THEN concat_ws('' '', %1$s) ~* $1 END', array_to_string(columns, ', '));

-- Counts, by table, the rows that hold the terms.
CREATE FUNCTION keeping_look(exact text, rough text DEFAULT '') RETURNS TABLE (name text, past boolean, sealed boolean, counted bigint)
  LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  one record;
BEGIN
  FOR one IN SELECT * FROM keeping_texts() LOOP
    EXECUTE format('SELECT count(*) FROM %s WHERE %s', one.place, keeping_match(one.columns || one.derived)) INTO counted USING exact, rough;
    IF counted > 0 THEN
      name := one.name;
      past := one.past;
      sealed := one.sealed;
      RETURN NEXT;
    END IF;
  END LOOP;
END $$;

-- Replaces the terms with the mark in tables that are not sealed, and only if this transaction logs an erasure. Old row versions come last,
-- because each replacement adds one.
CREATE FUNCTION keeping_erase(exact text, rough text, mark text, staying text) RETURNS void
  LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  one record;
BEGIN
  IF NOT EXISTS (SELECT 1 FROM audit_entry WHERE event = 'keeping.data-erased'
      AND xmin::text::bigint = txid_current() & 4294967295) THEN
    RAISE EXCEPTION 'Nothing is erased without an entry in the trail' USING ERRCODE = 'insufficient_privilege';
  END IF;
  FOR one IN SELECT * FROM keeping_texts() t WHERE NOT t.sealed AND t.name !~ staying LOOP
    EXECUTE format('UPDATE %s SET %s WHERE %s', one.place,
      (SELECT string_agg(format('%1$s = regexp_replace(%1$s::text, $1, $3, ''gi'')::%2$s', c, t), ', ')
        FROM unnest(one.columns, one.types) AS x (c, t)) || coalesce((SELECT string_agg(format(', %s = NULL', c), '') FROM unnest(one.derived) c), ''),
      keeping_match(one.columns || one.derived)) USING exact, rough, mark;
  END LOOP;
END $$;
REVOKE EXECUTE ON FUNCTION keeping_match, keeping_look, keeping_erase FROM PUBLIC;
GRANT EXECUTE ON FUNCTION keeping_look, keeping_erase TO "${appRole}";
