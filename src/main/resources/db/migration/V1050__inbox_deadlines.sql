-- The calendar and the task list read open records in the order of their due dates.
CREATE INDEX operation_action_deadline ON operation_action (ends_on, id) WHERE status <> 'DONE';
CREATE INDEX operation_year_deadline ON operation_year (year, id) WHERE status = 'APPROVED';
CREATE INDEX operation_appointment_deadline ON operation_appointment (until, id);
CREATE INDEX operation_backing_deadline ON operation_backing (ends, id);
CREATE INDEX actor_commitment_deadline ON actor_commitment (until, id) WHERE NOT dropped;
CREATE INDEX council_tenure_deadline ON council_tenure (until) WHERE until IS NOT NULL;
CREATE INDEX project_deliverable_deadline ON project_deliverable (due_on, (md5(project::text || position::text)::uuid))
  WHERE status = 'IN_PROGRESS';

-- Whether a pledge or a receivable is open follows from a sum, which no index can hold. Triggers list the open ones.
-- Their argument is the column that identifies the pledge or the receivable.
CREATE TABLE contribution_due (
  contribution uuid PRIMARY KEY REFERENCES contribution ON DELETE CASCADE,
  initiative   uuid NOT NULL REFERENCES initiative ON DELETE CASCADE,
  due          date NOT NULL
);
CREATE INDEX contribution_due_day ON contribution_due (due, contribution);
CREATE INDEX contribution_due_initiative ON contribution_due (initiative, due);

CREATE FUNCTION contribution_due_refresh(changed uuid) RETURNS void LANGUAGE sql SET search_path FROM CURRENT AS $$
  DELETE FROM contribution_due WHERE contribution = changed;
  INSERT INTO contribution_due
  SELECT id, initiative, due FROM contribution_now WHERE id = changed AND due IS NOT NULL AND status IN ('PROMISED', 'SIGNED')
  ON CONFLICT DO NOTHING;
$$;
CREATE FUNCTION contribution_due_changed() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  PERFORM contribution_due_refresh((to_jsonb(NEW) ->> TG_ARGV[0])::uuid);
  RETURN NULL;
END $$;
CREATE TRIGGER contribution_due AFTER INSERT OR UPDATE ON contribution
  FOR EACH ROW EXECUTE FUNCTION contribution_due_changed('id');
CREATE TRIGGER contribution_due AFTER INSERT OR UPDATE ON contribution_movement
  FOR EACH ROW EXECUTE FUNCTION contribution_due_changed('contribution');
SELECT count(contribution_due_refresh(id)) FROM contribution;

CREATE TABLE service_charge_due (
  delivery   uuid PRIMARY KEY REFERENCES service_delivery ON DELETE CASCADE,
  initiative uuid NOT NULL REFERENCES initiative ON DELETE CASCADE,
  due        date NOT NULL
);
CREATE INDEX service_charge_due_day ON service_charge_due (due, delivery);
CREATE INDEX service_charge_due_initiative ON service_charge_due (initiative, due);

CREATE FUNCTION service_charge_due_refresh(changed uuid) RETURNS void LANGUAGE sql SET search_path FROM CURRENT AS $$
  DELETE FROM service_charge_due WHERE delivery = changed;
  INSERT INTO service_charge_due
  SELECT d.id, s.initiative, d.price_pay_by FROM service_delivery d JOIN cluster_service s ON s.id = d.service
  WHERE d.id = changed AND NOT d.written_off AND d.price_pay_by IS NOT NULL
    AND d.price_amount > (SELECT coalesce(sum(amount), 0) FROM service_payment WHERE delivery = d.id)
  ON CONFLICT DO NOTHING;
$$;
CREATE FUNCTION service_charge_due_changed() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  PERFORM service_charge_due_refresh((to_jsonb(NEW) ->> TG_ARGV[0])::uuid);
  RETURN NULL;
END $$;
CREATE TRIGGER service_charge_due AFTER INSERT OR UPDATE ON service_delivery
  FOR EACH ROW EXECUTE FUNCTION service_charge_due_changed('id');
CREATE TRIGGER service_charge_due AFTER INSERT OR UPDATE ON service_payment
  FOR EACH ROW EXECUTE FUNCTION service_charge_due_changed('delivery');
SELECT count(service_charge_due_refresh(id)) FROM service_delivery WHERE price_amount IS NOT NULL;

-- The date of the next measurement depends on the community's time zone, so the application refreshes it.
CREATE TABLE results_next_measurement (
  indicator uuid PRIMARY KEY REFERENCES results_indicator ON DELETE CASCADE,
  due       date
);
CREATE INDEX results_next_measurement_day ON results_next_measurement (due, indicator);

CREATE FUNCTION results_measurement_due(wanted uuid, time_zone text) RETURNS date LANGUAGE sql STABLE SET search_path FROM CURRENT AS $$
  SELECT (coalesce(
      (SELECT max(m.on_day) FROM (
         SELECT DISTINCT ON (on_day) id, on_day FROM results_measurement WHERE indicator = i.id AND series = s.number
         ORDER BY on_day, recorded_at DESC, id DESC) m
       WHERE NOT EXISTS (SELECT 1 FROM results_measurement other WHERE other.corrects = m.id)),
      greatest(s.baseline_on, (coalesce(s.begun_at, i.defined_at) AT TIME ZONE time_zone)::date))
    + interval '1 month' * CASE i.frequency WHEN 'MONTHLY' THEN 1 WHEN 'QUARTERLY' THEN 3 WHEN 'HALF_YEARLY' THEN 6 ELSE 12 END)::date
  FROM results_indicator i JOIN results_series s ON s.indicator = i.id
  WHERE i.id = wanted ORDER BY s.number DESC LIMIT 1
$$;
-- This is the default zone. The hourly check for late measurements corrects the dates for any other.
INSERT INTO results_next_measurement SELECT id, results_measurement_due(id, 'America/Bogota') FROM results_indicator;
