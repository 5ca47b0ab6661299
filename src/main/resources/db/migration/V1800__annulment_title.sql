-- A register deletes an annulled row, whose earlier versions keep_past retains. Its title stays here, for the list of annulled records.
ALTER TABLE annulment ADD COLUMN title text;
SELECT keep_past('annulment');
