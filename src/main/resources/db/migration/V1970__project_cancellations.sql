-- A project can be cancelled before it reaches its gate. It then reopens at the start of its stage.
ALTER TABLE project_decision ADD COLUMN before_gate boolean NOT NULL DEFAULT false;
SELECT keep_past('project_decision');

-- A project without a decision can be annulled, with its assessments. Those that a decision rests on still cannot be deleted.
CREATE FUNCTION project_is_decided(uuid) RETURNS boolean LANGUAGE sql STABLE
  AS $$ SELECT EXISTS (SELECT 1 FROM project_decision WHERE project = $1) $$;
DROP TRIGGER project_assessment_kept ON project_assessment;
CREATE TRIGGER project_assessment_kept BEFORE UPDATE ON project_assessment
  FOR EACH ROW EXECUTE FUNCTION project_refuse_change();
CREATE TRIGGER project_assessment_decided BEFORE DELETE ON project_assessment
  FOR EACH ROW WHEN (project_is_decided(OLD.project)) EXECUTE FUNCTION project_refuse_change();
