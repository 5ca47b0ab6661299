-- Used idempotency keys. A row commits with the effect of its request.
CREATE TABLE idempotency_key (
  id           text PRIMARY KEY,  -- SHA-256 of the caller and the key
  attempt      uuid NOT NULL,     -- the request that took effect
  target       text NOT NULL,     -- SHA-256 of the path
  fingerprint  text,              -- SHA-256 of the key and the input; NULL if the input is secret
  status       integer NOT NULL,
  location     text,
  body         bytea,             -- JSON without secrets
  reduced_body bytea,             -- what remains of it after an erasure
  complete     boolean NOT NULL,
  erased       boolean NOT NULL DEFAULT false,
  expires_at   timestamptz NOT NULL
);
CREATE INDEX idempotency_key_expires_at ON idempotency_key (expires_at);

-- Keys of task completions were stored without a fingerprint, so they match any body.
INSERT INTO idempotency_key (id, attempt, target, status, reduced_body, complete, expires_at)
SELECT encode(sha256(convert_to(person || ' ' || key, 'UTF8')), 'hex'), gen_random_uuid(),
       encode(sha256(convert_to('/api/tasks/' || task || '/complete', 'UTF8')), 'hex'),
       200, convert_to('{"completed":true}', 'UTF8'), true, now() + interval '7 days'
FROM inbox_completion;

DROP TABLE inbox_completion;
