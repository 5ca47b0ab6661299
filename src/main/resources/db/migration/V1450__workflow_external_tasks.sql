-- When the timeout of an external task starts. Without a row, it starts when the task was created.
-- "fetched" is true once a worker has fetched the task in the current attempt.
CREATE TABLE engine_external_attempt (
  task         text PRIMARY KEY,
  timeout_from timestamptz NOT NULL,
  fetched      boolean NOT NULL
);

-- The open external tasks with their initiatives. The engine keeps no finished ones, so a past date shows those that are still open.
CREATE VIEW engine_external_task_view AS
SELECT x.id_ AS id, x.proc_def_id_ AS definition, x.act_id_ AS element, e.business_key_ AS business_key,
       x.create_time_ AT TIME ZONE 'UTC' AS since,
       (SELECT v.text_::uuid FROM act_ru_variable v WHERE v.execution_id_ = e.root_proc_inst_id_ AND v.name_ = 'initiativeId') AS initiative
FROM act_ru_ext_task x JOIN act_ru_execution e ON e.id_ = x.proc_inst_id_
WHERE x.create_time_ AT TIME ZONE 'UTC' <= coalesce(nullif(current_setting('hito.at', true), ''), 'infinity')::timestamptz;

REVOKE ALL ON engine_external_task_view FROM "${appRole}";
GRANT SELECT ON engine_external_task_view TO "${appRole}";

SELECT keep_past_views();
