-- What a project's expense in another currency was worth in pesos. It changes no balance, share or statement.
CREATE TABLE finance_peso_value (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  entry      uuid NOT NULL UNIQUE,
  amount     numeric NOT NULL CHECK (amount > 0),
  person     uuid NOT NULL REFERENCES person,
  at         timestamptz NOT NULL
);
CREATE INDEX finance_peso_value_initiative ON finance_peso_value (initiative);
SELECT keep_past('finance_peso_value');

-- The cash expenses of projects in other currencies. Those of earlier releases have no value until somebody states it.
CREATE VIEW finance_foreign_expense AS
  SELECT m.id, c.initiative, c.project, m.day, m.concept, m.amount, c.currency, m.recorded_at, v.amount AS peso_value, v.at AS valued_at
  FROM contribution c JOIN contribution_movement m ON m.contribution = c.id LEFT JOIN finance_peso_value v ON v.entry = m.id
  WHERE c.project IS NOT NULL AND c.currency <> 'COP' AND c.in_kind IS NULL AND c.withdrawn_at IS NULL AND m.kind = 'SPENT' AND NOT m.undone
    AND (SELECT true FROM annulment a WHERE a.record = m.id AND a.type = 'movement') IS NULL;

-- Everything that counts against a project's releases, in pesos.
CREATE VIEW finance_project_spent AS
  SELECT project, spent_on, amount FROM project_spending s
  WHERE (SELECT true FROM annulment a WHERE a.record = s.id AND a.type = 'movement') IS NULL
  UNION ALL
  SELECT c.project, m.day, v.amount
  FROM finance_peso_value v JOIN contribution_movement m ON m.id = v.entry JOIN contribution c ON c.id = m.contribution
  WHERE c.withdrawn_at IS NULL AND NOT m.undone AND (SELECT true FROM annulment a WHERE a.record = m.id AND a.type = 'movement') IS NULL;

-- Some twins depend on each other, so they are dropped before they are made again.
DO $$
DECLARE
  twin text;
BEGIN
  FOR twin IN SELECT relname FROM pg_class WHERE relnamespace = current_schema()::regnamespace AND relkind = 'v' ORDER BY oid LOOP
    EXECUTE format('DROP VIEW IF EXISTS hito_past.%I CASCADE', twin);
  END LOOP;
END $$;
SELECT keep_past_views();
