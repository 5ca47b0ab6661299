-- True on the receipt of a transfer that comes on top of its pledge, and null on every other movement.
ALTER TABLE contribution_movement ADD COLUMN additional boolean CHECK (additional);
SELECT keep_past('contribution_movement');

-- The plan action that was named for an expense after it was recorded. The highest number counts, and its action may be none.
CREATE TABLE finance_assignment (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  entry      uuid NOT NULL,
  number     integer NOT NULL,
  action     uuid REFERENCES operation_action,
  person     uuid NOT NULL REFERENCES person,
  at         timestamptz NOT NULL,
  UNIQUE (entry, number)
);
CREATE INDEX finance_assignment_initiative ON finance_assignment (initiative);
CREATE INDEX finance_assignment_action ON finance_assignment (action);
SELECT keep_past('finance_assignment');

-- A receipt or an expense that was recorded after its project had ended. Its audit entry has the reason.
CREATE TABLE finance_late_entry (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  entry      uuid NOT NULL UNIQUE,
  person     uuid NOT NULL REFERENCES person,
  at         timestamptz NOT NULL
);
CREATE INDEX finance_late_entry_initiative ON finance_late_entry (initiative);
SELECT keep_past('finance_late_entry');

DROP VIEW hito_past.contribution_now, hito_past.contribution_entered, hito_past.finance_movement, hito_past.finance_movement_entered,
  hito_past.finance_project_expense;

CREATE OR REPLACE VIEW contribution_entered AS
  SELECT c.id, c.initiative, c.project, c.organisation, c.source, c.in_kind, c.quantity, c.unit, c.valuation, c.amount, c.currency,
    c.signed, c.due, c.valid_from, c.until, c.purpose, c.evidence, c.told_by, c.promised_at, c.withdrawn_at, c.pledged_on, c.first_due,
    o.name AS contributor, o.kind AS contributor_kind, m.received, m.refunded, m.spent, w.written_off, a.record IS NOT NULL AS annulled,
    CASE WHEN c.withdrawn_at IS NOT NULL OR a.record IS NOT NULL THEN 'WITHDRAWN'
      WHEN m.spent > 0 AND m.spent >= c.amount - w.written_off + m.additional THEN 'SPENT'
      WHEN m.receipts > 0 AND m.received + m.refunded - m.additional >= c.amount - w.written_off THEN 'RECEIVED'
      WHEN w.written_off > 0 AND w.written_off >= c.amount THEN 'WITHDRAWN'
      WHEN c.signed THEN 'SIGNED' ELSE 'PROMISED' END AS status,
    m.additional
  FROM contribution c
  JOIN organisation o ON o.id = c.organisation
  LEFT JOIN annulment a ON a.record = c.id AND a.type = 'contribution'
  CROSS JOIN LATERAL (
    SELECT count(*) FILTER (WHERE kind = 'RECEIVED') AS receipts,
      coalesce(sum(amount) FILTER (WHERE kind = 'RECEIVED'), 0) AS received,
      coalesce(-sum(amount) FILTER (WHERE amount < 0), 0) AS refunded,
      coalesce(sum(amount) FILTER (WHERE additional), 0) AS additional,
      coalesce(sum(amount) FILTER (WHERE kind = 'SPENT'), 0) AS spent
    FROM contribution_movement it WHERE contribution = c.id AND NOT undone
      AND NOT EXISTS (SELECT FROM annulment n WHERE n.record = it.id AND n.type = 'movement')) m
  CROSS JOIN LATERAL (SELECT coalesce(sum(written_off), 0) AS written_off FROM contribution_write_off WHERE contribution = c.id) w;

CREATE OR REPLACE VIEW contribution_now AS SELECT * FROM contribution_entered WHERE NOT annulled;

-- The arrays tell an assignment to no action from no assignment. A query that does not use the action does not look it up.
CREATE OR REPLACE VIEW finance_movement_entered AS
  SELECT m.id, m.initiative, m.project, m.contribution, m.organisation, m.contribution_purpose, m.kind, m.day, m.amount, m.currency,
    m.cash, m.concept, m.payee, m.contract_number, m.invoice_number, m.budget_line, m.category, m.evidence, m.recorded_by, m.recorded_at,
    (coalesce((SELECT ARRAY[n.action] FROM finance_assignment n WHERE n.entry = m.id ORDER BY n.number DESC LIMIT 1),
      ARRAY[m.action]))[1] AS action,
    a.record IS NOT NULL AS annulled, m.additional IS TRUE AS additional
  FROM (
    SELECT m.id, c.initiative, c.project, m.contribution, c.organisation, c.purpose AS contribution_purpose, m.kind, m.day, m.amount,
      c.currency, c.in_kind IS NULL AS cash, m.concept, m.payee, m.contract_number, m.invoice_number, m.budget_line,
      NULL::text AS category, to_jsonb(m.evidence)::text AS evidence, m.recorded_by, m.recorded_at, m.action, m.additional
    FROM contribution_movement m JOIN contribution c ON c.id = m.contribution WHERE NOT m.undone AND c.withdrawn_at IS NULL
    UNION ALL
    SELECT s.id, p.initiative, s.project, NULL, NULL, NULL, 'SPENT', s.spent_on, s.amount, 'COP', true, s.concept, s.payee,
      s.contract_number, s.invoice_number, s.budget_line, s.purpose, s.evidence, s.recorded_by, s.recorded_at, s.action, NULL
    FROM project_spending s JOIN project p ON p.id = s.project WHERE s.contribution IS NULL) m
  LEFT JOIN annulment a ON a.record = m.id AND a.type = 'movement';

CREATE OR REPLACE VIEW finance_movement AS SELECT * FROM finance_movement_entered WHERE NOT annulled;

CREATE OR REPLACE VIEW finance_project_expense AS
  SELECT id, project, amount, spent_on, concept, payee, contract_number, invoice_number, budget_line, purpose, contribution, evidence,
    recorded_by, recorded_at,
    (coalesce((SELECT ARRAY[n.action] FROM finance_assignment n WHERE n.entry = s.id ORDER BY n.number DESC LIMIT 1),
      ARRAY[s.action]))[1] AS action
  FROM project_spending s WHERE (SELECT true FROM annulment a WHERE a.record = s.id AND a.type = 'movement') IS NULL;

SELECT keep_past_views();
