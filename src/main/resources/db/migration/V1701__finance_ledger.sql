-- pledged_on is null where nobody has stated the date; the day of promised_at applies then.
-- first_due is the due date before the first rescheduling.
ALTER TABLE contribution ADD COLUMN pledged_on date, ADD COLUMN first_due date;
SELECT keep_past('contribution');

-- A correction, rescheduling or write-off of a pledge, with the values that it replaced.
CREATE TABLE contribution_change (
  id            uuid PRIMARY KEY,
  contribution  uuid NOT NULL REFERENCES contribution,
  kind          text NOT NULL CHECK (kind IN ('CORRECTED', 'RESCHEDULED', 'WRITTEN_OFF')),
  day           date NOT NULL,
  written_off   numeric NOT NULL CHECK (written_off >= 0),
  fields        text[] NOT NULL,
  amount_before numeric NOT NULL,
  due_before    date,
  terms_before  text NOT NULL,
  grounds       text NOT NULL,
  person        uuid NOT NULL REFERENCES person,
  at            timestamptz NOT NULL,
  number        bigint GENERATED ALWAYS AS IDENTITY
);
CREATE INDEX contribution_change_contribution ON contribution_change (contribution, number);
SELECT keep_past('contribution_change');

-- A year is closed while it has a row that is not annulled.
CREATE TABLE finance_closed_year (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  year       integer NOT NULL,
  person     uuid NOT NULL REFERENCES person,
  at         timestamptz NOT NULL
);
CREATE INDEX finance_closed_year_initiative ON finance_closed_year (initiative);
SELECT keep_past('finance_closed_year');

-- The views below are the only place where annulled money is left out. A name that ends in _entered includes it.
DROP VIEW hito_past.contribution_now, contribution_now;

-- What the ledger needs of a project. Its expenses refer to it by a foreign key.
CREATE VIEW finance_project AS
  SELECT id, name, CASE WHEN status IN ('KILLED', 'CLOSED') THEN coalesce(ended_at, proposed_at) END AS ended_at FROM project;

-- A charge is the price of a service delivery. Its payments refer to it by a foreign key.
CREATE VIEW finance_charge AS
  SELECT d.id, d.service, s.name AS service_name, s.initiative, d.organisation, d.day, d.price_amount AS amount,
    d.price_currency AS currency, d.price_pay_by AS pay_by, d.written_off
  FROM service_delivery d JOIN cluster_service s ON s.id = d.service WHERE d.price_amount IS NOT NULL;

CREATE VIEW contribution_write_off AS
  SELECT w.id, w.contribution, w.day, w.written_off FROM contribution_change w
  WHERE w.kind = 'WRITTEN_OFF' AND NOT EXISTS (SELECT 1 FROM annulment a WHERE a.record = w.id AND a.type = 'write-off');

CREATE VIEW contribution_entered AS
  SELECT c.id, c.initiative, c.project, c.organisation, c.source, c.in_kind, c.quantity, c.unit, c.valuation, c.amount, c.currency,
    c.signed, c.due, c.valid_from, c.until, c.purpose, c.evidence, c.told_by, c.promised_at, c.withdrawn_at, c.pledged_on, c.first_due,
    o.name AS contributor, o.kind AS contributor_kind, m.received, m.spent, w.written_off, a.record IS NOT NULL AS annulled,
    CASE WHEN c.withdrawn_at IS NOT NULL OR a.record IS NOT NULL THEN 'WITHDRAWN'
      WHEN m.spent > 0 AND m.spent >= c.amount - w.written_off THEN 'SPENT'
      WHEN m.receipts > 0 AND m.received >= c.amount - w.written_off THEN 'RECEIVED'
      WHEN w.written_off > 0 AND w.written_off >= c.amount THEN 'WITHDRAWN'
      WHEN c.signed THEN 'SIGNED' ELSE 'PROMISED' END AS status
  FROM contribution c
  JOIN organisation o ON o.id = c.organisation
  LEFT JOIN annulment a ON a.record = c.id AND a.type = 'contribution'
  CROSS JOIN LATERAL (
    SELECT count(*) FILTER (WHERE kind = 'RECEIVED') AS receipts,
      coalesce(sum(amount) FILTER (WHERE kind = 'RECEIVED'), 0) AS received,
      coalesce(sum(amount) FILTER (WHERE kind = 'SPENT'), 0) AS spent
    FROM contribution_movement it WHERE contribution = c.id AND NOT undone
      AND (SELECT true FROM annulment n WHERE n.record = it.id AND n.type = 'movement') IS NULL) m
  CROSS JOIN LATERAL (SELECT coalesce(sum(written_off), 0) AS written_off FROM contribution_write_off WHERE contribution = c.id) w;

CREATE VIEW contribution_now AS SELECT * FROM contribution_entered WHERE NOT annulled;

-- A project expense that names a contribution is a copy of that contribution's movement, so only the movement is listed.
CREATE VIEW finance_movement_entered AS
  SELECT m.*, (SELECT true FROM annulment a WHERE a.record = m.id AND a.type = 'movement') IS NOT NULL AS annulled FROM (
    SELECT m.id, c.initiative, c.project, m.contribution, c.organisation, c.purpose AS contribution_purpose, m.kind, m.day, m.amount,
      c.currency, c.in_kind IS NULL AS cash, m.concept, m.payee, m.contract_number, m.invoice_number, m.budget_line,
      NULL::text AS category, to_jsonb(m.evidence)::text AS evidence, m.recorded_by, m.recorded_at
    FROM contribution_movement m JOIN contribution c ON c.id = m.contribution WHERE NOT m.undone AND c.withdrawn_at IS NULL
    UNION ALL
    SELECT s.id, p.initiative, s.project, NULL, NULL, NULL, 'SPENT', s.spent_on, s.amount, 'COP', true, s.concept, s.payee,
      s.contract_number, s.invoice_number, s.budget_line, s.purpose, s.evidence, s.recorded_by, s.recorded_at
    FROM project_spending s JOIN project p ON p.id = s.project WHERE s.contribution IS NULL) m;

CREATE VIEW finance_movement AS SELECT * FROM finance_movement_entered WHERE NOT annulled;

CREATE VIEW finance_project_expense AS
  SELECT id, project, amount, spent_on, concept, payee, contract_number, invoice_number, budget_line, purpose, contribution, evidence,
    recorded_by, recorded_at
  FROM project_spending s WHERE (SELECT true FROM annulment a WHERE a.record = s.id AND a.type = 'movement') IS NULL;

CREATE VIEW finance_payment AS
  SELECT id, delivery, day, amount, evidence, recorded_by, recorded_at FROM service_payment p
  WHERE NOT EXISTS (SELECT 1 FROM annulment a WHERE a.record = p.id AND a.type = 'payment');

SELECT keep_past_views();
REVOKE INSERT, UPDATE, DELETE, TRUNCATE ON finance_project, finance_charge,
  contribution_write_off, contribution_entered, contribution_now, finance_movement_entered,
  finance_movement, finance_project_expense, finance_payment FROM "${appRole}";

-- The deadlines of pledges and charges follow write-offs and annulments.
CREATE OR REPLACE FUNCTION service_charge_due_refresh(changed uuid) RETURNS void LANGUAGE sql SET search_path FROM CURRENT AS $$
  DELETE FROM service_charge_due WHERE delivery = changed;
  INSERT INTO service_charge_due
  SELECT d.id, s.initiative, d.price_pay_by FROM service_delivery d JOIN cluster_service s ON s.id = d.service
  WHERE d.id = changed AND d.price_pay_by IS NOT NULL AND NOT d.written_off
    AND d.price_amount > (SELECT coalesce(sum(amount), 0) FROM finance_payment WHERE delivery = d.id)
  ON CONFLICT DO NOTHING;
$$;
CREATE TRIGGER contribution_due AFTER INSERT OR UPDATE ON contribution_change
  FOR EACH ROW EXECUTE FUNCTION contribution_due_changed('contribution');

CREATE FUNCTION finance_due_annulled() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  PERFORM contribution_due_refresh(id) FROM (
    SELECT id FROM contribution WHERE id = NEW.record
    UNION ALL SELECT contribution FROM contribution_movement WHERE id = NEW.record
    UNION ALL SELECT contribution FROM contribution_change WHERE id = NEW.record) changed;
  PERFORM service_charge_due_refresh(delivery) FROM service_payment WHERE id = NEW.record;
  RETURN NULL;
END $$;
CREATE TRIGGER finance_due AFTER INSERT ON annulment FOR EACH ROW EXECUTE FUNCTION finance_due_annulled();
