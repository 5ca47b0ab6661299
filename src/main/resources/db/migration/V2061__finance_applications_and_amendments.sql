-- A contribution that is only applied for has the day on which its funder decides. An award makes it a pledge.
ALTER TABLE contribution
  ADD COLUMN application text CHECK (application IN ('OPEN', 'AWARDED', 'REFUSED')),
  ADD COLUMN decision_due date,
  ADD CHECK ((decision_due IS NOT NULL) = (application IN ('OPEN', 'REFUSED') IS TRUE));
CREATE INDEX contribution_decision_due ON contribution (decision_due, id) WHERE application = 'OPEN';
SELECT keep_past('contribution');

-- An amendment changes a pledge from its day on, so it keeps the terms that a statement shows for earlier periods.
ALTER TABLE contribution_change
  DROP CONSTRAINT contribution_change_kind_check,
  ADD CHECK (kind IN ('CORRECTED', 'RESCHEDULED', 'WRITTEN_OFF', 'AMENDED', 'AWARDED', 'REFUSED')),
  ADD COLUMN purpose_before text,
  ADD COLUMN signed_before boolean,
  ADD COLUMN until_before date;
SELECT keep_past('contribution_change');

-- Some twins depend on each other, so they are dropped before they are made again.
DO $$
DECLARE
  twin text;
BEGIN
  FOR twin IN SELECT relname FROM pg_class WHERE relnamespace = current_schema()::regnamespace AND relkind = 'v' ORDER BY oid LOOP
    EXECUTE format('DROP VIEW IF EXISTS hito_past.%I CASCADE', twin);
  END LOOP;
END $$;

-- Earlier terms no longer hold once a correction has said that the currency was wrong, or that nothing was pledged.
CREATE VIEW contribution_amendment AS
  SELECT contribution, number, day, amount_before, purpose_before, signed_before, until_before FROM contribution_change a
  WHERE kind = 'AMENDED' AND NOT EXISTS (
    SELECT FROM contribution_change c WHERE c.contribution = a.contribution AND c.number > a.number AND c.fields && '{currency,decisionDue}');

CREATE OR REPLACE VIEW contribution_entered AS
  SELECT c.id, c.initiative, c.project, c.organisation, c.source, c.in_kind, c.quantity, c.unit, c.valuation, c.amount, c.currency,
    c.signed, c.due, c.valid_from, c.until, c.purpose, c.evidence, c.told_by, c.promised_at, c.withdrawn_at, c.pledged_on, c.first_due,
    o.name AS contributor, o.kind AS contributor_kind, m.received, m.refunded, m.spent, w.written_off, a.record IS NOT NULL AS annulled,
    CASE WHEN c.withdrawn_at IS NOT NULL OR a.record IS NOT NULL THEN 'WITHDRAWN'
      WHEN c.application = 'OPEN' THEN 'APPLIED'
      WHEN c.application = 'REFUSED' THEN 'REFUSED'
      WHEN m.spent > 0 AND m.spent >= c.amount - w.written_off + m.additional THEN 'SPENT'
      WHEN m.receipts > 0 AND m.received + m.refunded - m.additional >= c.amount - w.written_off THEN 'RECEIVED'
      WHEN w.written_off > 0 AND w.written_off >= c.amount THEN 'WITHDRAWN'
      WHEN c.signed THEN 'SIGNED' ELSE 'PROMISED' END AS status,
    m.additional, c.application, c.decision_due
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

-- The pledges. Whatever reads this view leaves out the applications.
CREATE OR REPLACE VIEW contribution_now AS SELECT * FROM contribution_entered WHERE NOT annulled AND decision_due IS NULL;

SELECT keep_past_views();
REVOKE INSERT, UPDATE, DELETE, TRUNCATE ON contribution_amendment FROM "${appRole}";
