-- A password that was set through a mailed link proves a person's identity only from this moment on.
ALTER TABLE person ADD password_trusted_from timestamptz;

-- Whether the password that a link sets has that delay. The origin of the links that are open now is unknown.
ALTER TABLE password_link ADD delayed boolean NOT NULL DEFAULT false;
UPDATE password_link SET delayed = true;
