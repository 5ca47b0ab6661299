-- The pause of the whole mail queue, shared by all instances. The single row exists only while the mail server takes no mail.
CREATE TABLE notification_pause (
  id       boolean PRIMARY KEY DEFAULT true CHECK (id),
  failures integer NOT NULL,
  reason   text NOT NULL,
  next_try timestamptz NOT NULL
);
