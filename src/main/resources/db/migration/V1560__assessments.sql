-- The questionnaires that administrators load. The content is the file, in UTF-8.
CREATE TABLE assessment_questionnaire (
  id        uuid PRIMARY KEY,
  scheme    text NOT NULL UNIQUE,
  title     text NOT NULL,
  title_en  text NOT NULL,
  content   bytea NOT NULL,
  withdrawn boolean NOT NULL
);
SELECT keep_past('assessment_questionnaire');

-- Links an item to a to-do. The scheme has no foreign key, because a built-in questionnaire has no row.
CREATE TABLE assessment_gap (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  scheme     text NOT NULL,
  item       text NOT NULL,
  todo       uuid NOT NULL UNIQUE REFERENCES inbox_todo
);
CREATE INDEX assessment_gap_initiative ON assessment_gap (initiative, scheme);
SELECT keep_past('assessment_gap');

SELECT publish_view('inbox_todo', 'id, assignee, due, done');
SELECT publish_view('inbox_entry', 'id, form, initiative, data, at, process, part_of, deployment');
