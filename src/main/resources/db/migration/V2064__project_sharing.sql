-- Whether a project's summary may be shown to its council and in the cluster's document. A project without a row is not shared.
CREATE TABLE project_sharing (
  project uuid PRIMARY KEY REFERENCES project,
  shared  boolean NOT NULL
);
SELECT keep_past('project_sharing');

-- The projects that are shared today, with today's council. A view of the past shows no summary that was withdrawn since.
CREATE VIEW hito_past.shared_project_today AS
  SELECT s.project, i.body FROM project_sharing s JOIN project p ON p.id = s.project JOIN initiative i ON i.id = p.initiative
  WHERE s.shared;
GRANT SELECT ON hito_past.shared_project_today TO "${appRole}";
