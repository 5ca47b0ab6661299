CREATE INDEX project_in_execution ON project (id) WHERE status = 'ACTIVE' AND gate = 'G3';
