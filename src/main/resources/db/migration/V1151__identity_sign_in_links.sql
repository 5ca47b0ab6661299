-- One-time sign-in links. The token, the secret of the browser that asked, and the address that was mailed are stored as SHA-256.
CREATE TABLE sign_in_link (
  hash       bytea PRIMARY KEY,
  person     uuid NOT NULL REFERENCES person ON DELETE CASCADE,
  browser    bytea NOT NULL,
  mailed_to  bytea NOT NULL,
  expires_at timestamptz NOT NULL
);
