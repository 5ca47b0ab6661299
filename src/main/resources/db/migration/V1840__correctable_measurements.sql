-- A measurement can be corrected and annulled. The audit log and the as-of views keep its earlier values.
DROP TRIGGER results_measurement_kept ON results_measurement;
