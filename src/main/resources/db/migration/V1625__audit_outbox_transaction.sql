-- The feed publishes one event where a transaction has written several entries about the same change.
-- The default is set afterwards, so that entries which are already queued do not appear to share a transaction.
ALTER TABLE audit_outbox ADD COLUMN transaction_id bigint;
ALTER TABLE audit_outbox ALTER COLUMN transaction_id SET DEFAULT txid_current();
