-- A matter knows its type and its subject. Both are filled in for stored matters and their earlier versions, without making new versions.
ALTER TABLE council_item ADD COLUMN type text, ADD COLUMN subject uuid;
SELECT keep_past('council_item');

CREATE TEMPORARY TABLE asked ON COMMIT DROP AS
WITH logged AS MATERIALIZED (
  SELECT i.id AS item, i.initiative, e.event FROM audit_entry e JOIN audit_value v USING (stream, seq)
  JOIN council_item i ON i.id::text = substring(v.data FROM '"item" *: *"([0-9a-f-]{36})"')
  WHERE e.event IN ('initiative.confirmation-asked', 'initiative.past-confirmation-asked', 'initiative.past-annulment-asked',
    'results.indicator-correction-asked', 'results.indicator-annulment-asked'))
SELECT id AS item, kind AS type, coalesce(project, initiative, id) AS subject FROM council_item WHERE kind IN ('MILESTONE', 'PROJECT')
UNION SELECT p.item, CASE i.kind WHEN 'YEAR' THEN 'ANNUAL_' || p.kind ELSE 'PLAN_AMENDMENT' END, p.year
  FROM operation_paper p JOIN council_item i ON i.id = p.item
UNION SELECT item, 'CONDITION', condition FROM council_condition_motion
UNION SELECT item, 'REQUEST', request FROM request_paper
UNION SELECT item, 'STRATEGY_REVISION', revision FROM creation_revision_submission
UNION SELECT i.id, 'MODEL_RELEASE', r.id FROM modelling_release r
  JOIN council_item i ON i.initiative IS NULL AND strpos(i.papers, '/model-releases/' || r.id || '/changes') > 0
UNION SELECT item, 'MINUTES', minutes FROM council_minutes_point
UNION SELECT item, 'IMPORT', initiative FROM creation_arrival
UNION SELECT item, 'IMPORT', initiative FROM logged WHERE event = 'initiative.confirmation-asked'
UNION SELECT item, CASE WHEN event LIKE 'results.%' THEN 'INDICATOR_CHANGE' ELSE 'IMPORTED_WORKBOOK' END, item
  FROM logged WHERE event <> 'initiative.confirmation-asked'
UNION SELECT item, 'SERVICE_OVERRIDE', item FROM service_override
UNION SELECT item, 'BASELINE_CHANGE', item FROM results_baseline_change;

-- A matter that was put to the vote again is about the same as the one that it supersedes.
ALTER TABLE council_item DISABLE TRIGGER USER;
WITH RECURSIVE typed AS (
  SELECT i.id, coalesce(a.type, CASE WHEN i.choice IS NULL THEN 'MOTION' ELSE 'CHOICE' END) AS type, coalesce(a.subject, i.id) AS subject
  FROM council_item i LEFT JOIN asked a ON a.item = i.id WHERE a.item IS NOT NULL OR i.supersedes IS NULL
  UNION SELECT i.id, t.type, t.subject FROM typed t JOIN council_item i ON i.supersedes = t.id
  WHERE NOT EXISTS (SELECT 1 FROM asked a WHERE a.item = i.id))
UPDATE council_item i SET type = t.type, subject = t.subject FROM typed t WHERE t.id = i.id;
ALTER TABLE council_item ENABLE TRIGGER USER;
UPDATE hito_was.council_item was SET type = i.type, subject = i.subject FROM council_item i WHERE i.id = was.id;

ALTER TABLE council_item ALTER COLUMN type SET NOT NULL, ALTER COLUMN subject SET NOT NULL;
CREATE INDEX council_item_subject ON council_item (subject);
SELECT keep_past('council_item');
