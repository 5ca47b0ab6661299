-- How a signer's identity was checked. Null for signatures of format 10 and earlier, which all used a password.
ALTER TABLE council_minutes_signature ADD COLUMN method text, ADD COLUMN provider text;
SELECT keep_past('council_minutes_signature');
