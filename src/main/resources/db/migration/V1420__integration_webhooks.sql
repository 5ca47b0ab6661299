-- Neither table keeps its past, which also keeps the URL and the secret out of the data export.
CREATE TABLE integration_webhook (
  id            uuid PRIMARY KEY,
  name          text NOT NULL,
  url           text NOT NULL,
  secret        text NOT NULL,
  types         text[] NOT NULL,
  format        text NOT NULL,
  paused        boolean NOT NULL DEFAULT false,
  created_at    timestamptz NOT NULL,
  -- The last event of the feed that was queued or skipped.
  feed_position bigint NOT NULL,
  -- The first failure after the last success.
  failing_since timestamptz,
  -- During a long outage, no delivery is retried before this time.
  next_probe_at timestamptz,
  claim         uuid,
  claimed_until timestamptz
);

CREATE TABLE integration_delivery (
  id              uuid PRIMARY KEY DEFAULT gen_random_uuid(),
  seq             bigint GENERATED ALWAYS AS IDENTITY,
  webhook         uuid NOT NULL REFERENCES integration_webhook ON DELETE CASCADE,
  event_id        text NOT NULL,
  event_type      text NOT NULL,
  body            text NOT NULL,
  created_at      timestamptz NOT NULL,
  state           text NOT NULL DEFAULT 'PENDING',
  attempts        integer NOT NULL DEFAULT 0,
  next_attempt_at timestamptz,
  last_attempt_at timestamptz,
  failing_since   timestamptz,
  http_status     integer,
  failure         text
);
CREATE INDEX integration_delivery_log ON integration_delivery (webhook, seq);
CREATE INDEX integration_delivery_open ON integration_delivery (webhook, state, next_attempt_at, seq) WHERE state <> 'DELIVERED';
