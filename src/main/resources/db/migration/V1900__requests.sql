-- One run of a chamber's own process. The name and the outcome are stored as the model words them.
CREATE TABLE request (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  reference  text NOT NULL UNIQUE,
  type       text NOT NULL,
  definition text NOT NULL,
  name       text NOT NULL,
  subject    text NOT NULL,
  requester  uuid NOT NULL REFERENCES person,
  started_at timestamptz NOT NULL,
  status     text NOT NULL CHECK (status IN ('OPEN', 'ENDED', 'CANCELLED')),
  end_event  text,
  outcome    text,
  ended_at   timestamptz,
  grounds    text
);
CREATE INDEX request_initiative ON request (initiative, started_at, id);
CREATE INDEX request_search ON request
  USING gin (searchable_text(reference || ' ' || name || ' ' || subject) gin_trgm_ops) WITH (fastupdate = off);
SELECT keep_past('request');

-- The answers of a request as they were put to the council.
CREATE TABLE request_paper (
  request uuid NOT NULL REFERENCES request,
  number  integer NOT NULL,
  item    uuid NOT NULL UNIQUE,
  content text NOT NULL,
  at      timestamptz NOT NULL,
  PRIMARY KEY (request, number)
);
SELECT keep_past('request_paper');
CREATE TRIGGER request_paper_frozen BEFORE UPDATE OR DELETE ON request_paper
  FOR EACH ROW EXECUTE FUNCTION audit_refuse_change();
