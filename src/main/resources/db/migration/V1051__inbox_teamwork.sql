CREATE TABLE inbox_todo (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  title      text NOT NULL,
  details    text NOT NULL,
  assignee   uuid NOT NULL REFERENCES person,
  due        date NOT NULL,
  done       boolean NOT NULL,
  created_by uuid NOT NULL REFERENCES person
);
CREATE INDEX inbox_todo_initiative ON inbox_todo (initiative, done, due, id);
CREATE INDEX inbox_todo_assignee ON inbox_todo (assignee, due, id) WHERE NOT done;
CREATE INDEX inbox_todo_created_by ON inbox_todo (created_by, due, id) WHERE NOT done;
CREATE INDEX inbox_todo_deadline ON inbox_todo (due, id) WHERE NOT done;
SELECT keep_past('inbox_todo');
CREATE INDEX inbox_todo_search ON inbox_todo USING gin (searchable_text(title || ' ' || details) gin_trgm_ops) WITH (fastupdate = off);

CREATE TABLE inbox_comment (
  id            uuid PRIMARY KEY,
  initiative    uuid NOT NULL REFERENCES initiative,
  subject_kind  text NOT NULL,
  subject       uuid NOT NULL,
  subject_title text NOT NULL,
  text          text NOT NULL,
  mentioned     uuid[] NOT NULL,
  author        uuid NOT NULL REFERENCES person,
  at            timestamptz NOT NULL
);
CREATE INDEX inbox_comment_subject ON inbox_comment (subject, at, id);
CREATE INDEX inbox_comment_initiative ON inbox_comment (initiative, at, id);
SELECT keep_past('inbox_comment');
CREATE INDEX inbox_comment_search ON inbox_comment USING gin (searchable_text(text) gin_trgm_ops) WITH (fastupdate = off);

-- The cascade also deletes these rows when their person is erased.
CREATE TABLE inbox_saved_filter (
  id     uuid PRIMARY KEY,
  person uuid NOT NULL REFERENCES person ON DELETE CASCADE,
  name   text NOT NULL,
  query  text NOT NULL
);
CREATE INDEX inbox_saved_filter_person ON inbox_saved_filter (person);
