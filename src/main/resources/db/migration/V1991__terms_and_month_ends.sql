-- The end of a member's term only reminds. The tenure lasts until "until".
ALTER TABLE council_tenure ADD COLUMN term_ends date;
SELECT keep_past('council_tenure');

-- A measurement at the end of a month is followed by one at the end of a month.
CREATE OR REPLACE FUNCTION results_measurement_due(wanted uuid, time_zone text) RETURNS date
  LANGUAGE sql STABLE SET search_path FROM CURRENT AS $$
  SELECT CASE WHEN extract(day FROM since + 1) = 1 THEN (since + 1 + step)::date - 1 ELSE (since + step)::date END FROM (
    SELECT coalesce(
        (SELECT max(m.on_day) FROM (
           SELECT DISTINCT ON (on_day) id, on_day FROM results_measurement
           WHERE indicator = i.id AND series = s.number AND (on_day < s.baseline_on) IS NOT TRUE
           ORDER BY on_day, recorded_at DESC, id DESC) m
         WHERE NOT EXISTS (SELECT 1 FROM results_measurement other WHERE other.corrects = m.id)),
        greatest(s.baseline_on, (coalesce(s.begun_at, i.defined_at) AT TIME ZONE time_zone)::date)) AS since,
      interval '1 month' * CASE i.frequency WHEN 'MONTHLY' THEN 1 WHEN 'QUARTERLY' THEN 3 WHEN 'HALF_YEARLY' THEN 6 ELSE 12 END AS step
    FROM results_indicator i JOIN results_series s ON s.indicator = i.id
    WHERE i.id = wanted ORDER BY s.number DESC LIMIT 1) last
$$;
