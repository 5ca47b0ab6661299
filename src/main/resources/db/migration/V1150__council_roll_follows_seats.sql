-- Until a seat has voted, the roll names its current holder. first_holder is set at the first change and names the holder at the
-- opening. A vacated seat stays in the base of the quorum, but nobody can cast its vote.
ALTER TABLE council_round_seat ADD COLUMN first_holder uuid, ADD COLUMN vacated boolean NOT NULL DEFAULT false;
SELECT keep_past('council_round_seat');

-- The numbers of the candidates who left the ballot, as a JSON array.
ALTER TABLE council_round ADD COLUMN withdrawn_options text;
SELECT keep_past('council_round');

-- The last day of an elected chair who left the seat. It is before `since` for someone who never took office.
ALTER TABLE council_chair ADD COLUMN until date;
SELECT keep_past('council_chair');

SELECT publish_view('person_role', 'person, role');

CREATE OR REPLACE FUNCTION council_votes_asked(asked uuid) RETURNS SETOF council_vote_asked LANGUAGE sql STABLE AS $$
  SELECT r.id, s.holder, bool_or(s.recusal IS NULL AND NOT EXISTS (
      SELECT 1 FROM council_ballot b WHERE b.round = s.round AND b.seat = s.seat AND b.withdrawn_at IS NULL)), r.deadline
  FROM council_round r JOIN council_round_seat s ON s.round = r.id
  WHERE r.id = asked AND r.status = 'OPEN' AND s.holder IS NOT NULL AND NOT s.vacated
  GROUP BY r.id, s.holder
$$;

CREATE FUNCTION council_ask_successor() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  DELETE FROM council_vote_asked WHERE round = NEW.round;
  INSERT INTO council_vote_asked SELECT * FROM council_votes_asked(NEW.round);
  RETURN NULL;
END $$;
CREATE TRIGGER council_ask_successor AFTER UPDATE OF first_holder ON council_round_seat
  FOR EACH ROW EXECUTE FUNCTION council_ask_successor();
