-- A dossier asks which steps of its process are done. The other indexes on the business key cover only open tasks.
CREATE INDEX inbox_task_step ON inbox_task (business_key, element);
