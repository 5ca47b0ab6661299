-- A value from before the baseline is history, and does not move the date of the next measurement.
CREATE OR REPLACE FUNCTION results_measurement_due(wanted uuid, time_zone text) RETURNS date LANGUAGE sql STABLE SET search_path FROM CURRENT AS $$
  SELECT (coalesce(
      (SELECT max(m.on_day) FROM (
         SELECT DISTINCT ON (on_day) id, on_day FROM results_measurement
         WHERE indicator = i.id AND series = s.number AND (on_day < s.baseline_on) IS NOT TRUE
         ORDER BY on_day, recorded_at DESC, id DESC) m
       WHERE NOT EXISTS (SELECT 1 FROM results_measurement other WHERE other.corrects = m.id)),
      greatest(s.baseline_on, (coalesce(s.begun_at, i.defined_at) AT TIME ZONE time_zone)::date))
    + interval '1 month' * CASE i.frequency WHEN 'MONTHLY' THEN 1 WHEN 'QUARTERLY' THEN 3 WHEN 'HALF_YEARLY' THEN 6 ELSE 12 END)::date
  FROM results_indicator i JOIN results_series s ON s.indicator = i.id
  WHERE i.id = wanted ORDER BY s.number DESC LIMIT 1
$$;
