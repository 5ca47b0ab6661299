ALTER TABLE integration_webhook
  -- The scheme, host and port of the URL. They stay readable when the URL is encrypted.
  ADD COLUMN origin      text,
  -- The receiver answered 410, which paused the webhook.
  ADD COLUMN gone        boolean NOT NULL DEFAULT false,
  -- The receiver asked for no request before this time.
  ADD COLUMN retry_after timestamptz;

UPDATE integration_webhook SET origin = coalesce(substring(url FROM '^[^:]+://[^/?#]*'), '');
ALTER TABLE integration_webhook ALTER COLUMN origin SET NOT NULL;
