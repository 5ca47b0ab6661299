CREATE TABLE operation_goal (
  id        uuid PRIMARY KEY,
  code      text NOT NULL,
  title     text NOT NULL,
  source    text NOT NULL,
  reference text NOT NULL,
  retired   boolean NOT NULL
);
CREATE INDEX operation_goal_search ON operation_goal
  USING gin (searchable_text(code || ' ' || title || ' ' || reference) gin_trgm_ops) WITH (fastupdate = off);
SELECT keep_past('operation_goal');

-- The subject is a plan action, a project or an indicator. A link outlives an action that an amended plan replaces.
CREATE TABLE operation_goal_link (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  goal       uuid NOT NULL REFERENCES operation_goal,
  subject    uuid NOT NULL,
  active     boolean NOT NULL,
  UNIQUE (subject, goal)
);
CREATE INDEX operation_goal_link_initiative ON operation_goal_link (initiative);
CREATE INDEX operation_goal_link_goal ON operation_goal_link (goal, initiative) WHERE active;
SELECT keep_past('operation_goal_link');

SELECT publish_view('results_indicator', 'id, initiative, name');
