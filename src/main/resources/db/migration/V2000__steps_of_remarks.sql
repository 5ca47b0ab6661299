-- The steps of a phase that a vote to return names, as a JSON array of form ids. Null if it names none.
ALTER TABLE council_ballot ADD COLUMN steps text;
ALTER TABLE council_phoned_vote ADD COLUMN steps text;
ALTER TABLE creation_remark ADD COLUMN steps text;

-- One such array for each of secret_grounds, followed by those of the ballots without reasons.
ALTER TABLE council_round ADD COLUMN secret_steps text;

SELECT keep_past('council_ballot');
SELECT keep_past('council_phoned_vote');
SELECT keep_past('creation_remark');
SELECT keep_past('council_round');
