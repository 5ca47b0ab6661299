-- Annulments are joined instead of looked up for each entry, which took half of the time of every total.
DROP VIEW hito_past.contribution_now, hito_past.contribution_entered, hito_past.finance_movement, hito_past.finance_movement_entered;

CREATE OR REPLACE VIEW contribution_entered AS
  SELECT c.id, c.initiative, c.project, c.organisation, c.source, c.in_kind, c.quantity, c.unit, c.valuation, c.amount, c.currency,
    c.signed, c.due, c.valid_from, c.until, c.purpose, c.evidence, c.told_by, c.promised_at, c.withdrawn_at, c.pledged_on, c.first_due,
    o.name AS contributor, o.kind AS contributor_kind, m.received, m.refunded, m.spent, w.written_off, a.record IS NOT NULL AS annulled,
    CASE WHEN c.withdrawn_at IS NOT NULL OR a.record IS NOT NULL THEN 'WITHDRAWN'
      WHEN m.spent > 0 AND m.spent >= c.amount - w.written_off THEN 'SPENT'
      WHEN m.receipts > 0 AND m.received + m.refunded >= c.amount - w.written_off THEN 'RECEIVED'
      WHEN w.written_off > 0 AND w.written_off >= c.amount THEN 'WITHDRAWN'
      WHEN c.signed THEN 'SIGNED' ELSE 'PROMISED' END AS status
  FROM contribution c
  JOIN organisation o ON o.id = c.organisation
  LEFT JOIN annulment a ON a.record = c.id AND a.type = 'contribution'
  CROSS JOIN LATERAL (
    SELECT count(*) FILTER (WHERE kind = 'RECEIVED') AS receipts,
      coalesce(sum(amount) FILTER (WHERE kind = 'RECEIVED'), 0) AS received,
      coalesce(-sum(amount) FILTER (WHERE amount < 0), 0) AS refunded,
      coalesce(sum(amount) FILTER (WHERE kind = 'SPENT'), 0) AS spent
    FROM contribution_movement it WHERE contribution = c.id AND NOT undone
      AND NOT EXISTS (SELECT FROM annulment n WHERE n.record = it.id AND n.type = 'movement')) m
  CROSS JOIN LATERAL (SELECT coalesce(sum(written_off), 0) AS written_off FROM contribution_write_off WHERE contribution = c.id) w;

CREATE OR REPLACE VIEW finance_movement_entered AS
  SELECT m.*, a.record IS NOT NULL AS annulled FROM (
    SELECT m.id, c.initiative, c.project, m.contribution, c.organisation, c.purpose AS contribution_purpose, m.kind, m.day, m.amount,
      c.currency, c.in_kind IS NULL AS cash, m.concept, m.payee, m.contract_number, m.invoice_number, m.budget_line,
      NULL::text AS category, to_jsonb(m.evidence)::text AS evidence, m.recorded_by, m.recorded_at, m.action
    FROM contribution_movement m JOIN contribution c ON c.id = m.contribution WHERE NOT m.undone AND c.withdrawn_at IS NULL
    UNION ALL
    SELECT s.id, p.initiative, s.project, NULL, NULL, NULL, 'SPENT', s.spent_on, s.amount, 'COP', true, s.concept, s.payee,
      s.contract_number, s.invoice_number, s.budget_line, s.purpose, s.evidence, s.recorded_by, s.recorded_at, s.action
    FROM project_spending s JOIN project p ON p.id = s.project WHERE s.contribution IS NULL) m
  LEFT JOIN annulment a ON a.record = m.id AND a.type = 'movement';

SELECT keep_past_views();
