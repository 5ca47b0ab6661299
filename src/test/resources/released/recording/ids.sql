-- The records that requests.jsonl names as {ids.NAME}, beside those in the fixture's issued.json.
WITH energy AS (SELECT id FROM initiative WHERE name = 'Energía Eléctrica'),
  plan AS (SELECT * FROM operation_year WHERE initiative = (TABLE energy) AND approved_at IS NOT NULL ORDER BY year DESC LIMIT 1)
SELECT row_to_json(ids) FROM (SELECT
  (TABLE energy) AS energy,
  (now() AT TIME ZONE 'America/Bogota')::date AS day,
  (SELECT year FROM plan) AS year,
  (SELECT id FROM operation_action WHERE year = (SELECT id FROM plan) AND status <> 'DONE' ORDER BY position DESC LIMIT 1) AS action,
  (SELECT id FROM initiative WHERE name = 'Flores del Oriente') AS "broughtIn",
  (SELECT id FROM initiative WHERE name LIKE 'Servicios de Medicina%') AS "initiativeInMinutes",

  (SELECT id FROM organisation WHERE name = 'Agencia de Inversión del Aburrá') AS "supportAgency",
  (SELECT id FROM organisation WHERE name = 'Secretaría de Desarrollo Productivo') AS funder,
  (SELECT id FROM organisation WHERE name = 'Gobernación de Monteverde') AS government,
  (SELECT id FROM organisation WHERE name = 'Conductores del Valle') AS firm,
  (SELECT id FROM organisation WHERE name = 'Energías del Nus') AS "unlistedFirm",

  (SELECT id FROM person WHERE username = 'professional') AS professional,
  (SELECT id FROM person WHERE username = 'substitute') AS substitute,
  (SELECT id FROM person WHERE username LIKE 'erased-%') AS "erasedPerson",
  (SELECT id FROM person WHERE username = 'service-contabilidad') AS "serviceAccount",

  (SELECT id FROM council_body WHERE name = 'Consejo Asesor de Energía Eléctrica') AS "advisoryCouncil",
  (SELECT s.id FROM council_seat s JOIN council_body b ON b.id = s.body WHERE b.kind = 'PROMOTER_COUNCIL' AND s.ordinal = 7) AS seat,
  (SELECT id FROM council_condition WHERE status = 'MET' ORDER BY set_at LIMIT 1) AS condition,
  (SELECT r.id FROM council_round r JOIN council_item i ON i.id = r.item JOIN initiative n ON n.id = i.initiative
    WHERE n.name = 'Miel del Suroeste') AS "decidedRound",
  (SELECT r.id FROM council_round r JOIN council_item i ON i.id = r.item WHERE i.title LIKE '%Ante el Consejo Promotor') AS "projectRound",
  (SELECT id FROM council_opinion_request WHERE phase IS NOT NULL AND closed_at IS NOT NULL ORDER BY asked_at LIMIT 1) AS opinion,
  (SELECT id FROM council_session WHERE status = 'OPEN' ORDER BY convened_at DESC LIMIT 1) AS "openSession",
  (SELECT id FROM council_session WHERE status = 'CONVENED' ORDER BY convened_at LIMIT 1) AS session,
  (SELECT id FROM council_minutes WHERE text::text LIKE '%Del acta en borrador%') AS "draftMinutes",
  (SELECT id FROM council_minutes WHERE text::text LIKE '%Del acta firmada%') AS "signedMinutes",
  (SELECT id FROM council_minutes WHERE text::text LIKE '%Servicios de Medicina%' ORDER BY drafted_at DESC LIMIT 1) AS "minutesWithVotes",

  (SELECT id FROM project WHERE name = 'Ante el Consejo Asesor') AS project,
  (SELECT id FROM project WHERE name = 'Cancelado por error') AS "cancelledProject",
  (SELECT id FROM project WHERE name = 'Compra conjunta de conductores y aislantes') AS "closedProject",
  (SELECT id FROM contribution WHERE purpose = 'Intercambio con clusters del Perú') AS cooperation,
  (SELECT id FROM contribution_movement WHERE concept = 'Segundo desembolso' AND amount = 5000000) AS movement,
  (SELECT id FROM results_indicator WHERE initiative = (TABLE energy) AND name = 'Ahorro en compras') AS indicator,
  (SELECT id FROM results_indicator WHERE initiative = (TABLE energy) AND name = 'Empleo formal en la cadena') AS "clusterIndicator",
  (SELECT id FROM operation_goal WHERE code = 'ER-1') AS goal,
  (SELECT id FROM operation_letter WHERE direction = 'OUTGOING' ORDER BY day LIMIT 1) AS letter,

  (SELECT id FROM cluster_service WHERE name = 'Curso de montaje de media tensión') AS service,
  (SELECT id FROM service_delivery WHERE free ORDER BY day DESC LIMIT 1) AS delivery,
  (SELECT id FROM service_delivery WHERE price_amount IS NOT NULL ORDER BY day LIMIT 1) AS charge,
  (SELECT id FROM business_need WHERE what = 'Un laboratorio que certifique transformadores') AS need,
  (SELECT id FROM business_interaction WHERE subject = 'Planta nueva') AS visit,
  (SELECT id FROM encounter WHERE name = 'Rueda de negocios de proveedores eléctricos') AS encounter,

  (SELECT id FROM inbox_todo WHERE title = 'Confirmar el auditorio') AS todo,
  (SELECT id FROM inbox_group WHERE key = 'juridica') AS "taskGroup",
  (SELECT id_ FROM act_ru_task WHERE task_def_key_ = 'Task_legal-review') AS "legalReview",
  (SELECT id FROM finding WHERE title = 'Falta un recibo') AS finding,
  (SELECT id FROM modelling_release WHERE status = 'ACTIVE') AS release,
  (SELECT id FROM integration_webhook WHERE name = 'CRM') AS webhook
) ids;
