-- Existing tokens keep all the rights of their owner. A WORKER token without topics covers every topic.
ALTER TABLE access_token
  ADD name   text,
  ADD scope  text    NOT NULL DEFAULT 'WRITE' CHECK (scope IN ('READ', 'WRITE', 'WORKER')),
  ADD topics text[]  CHECK (topics IS NULL OR scope = 'WORKER'),
  ADD warned boolean NOT NULL DEFAULT false;
CREATE INDEX access_token_expiry ON access_token (expires_at, id);

-- A service account belongs to another system. It has nothing to sign in with, and acts only through tokens.
ALTER TABLE person
  ADD service boolean NOT NULL DEFAULT false,
  ADD CONSTRAINT person_service_cannot_sign_in CHECK (NOT service OR num_nonnulls(password_hash, email, organisation) = 0);
CREATE INDEX person_service ON person (id) WHERE service;
SELECT publish_view('person', 'id, username, display_name, email, enabled, service');
