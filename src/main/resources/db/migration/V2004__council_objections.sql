-- Members' objections to votes that somebody else recorded for them. A late one was made after the vote had ended.
CREATE TABLE council_objection (
  id      uuid PRIMARY KEY,
  round   uuid NOT NULL,
  seat    uuid NOT NULL,
  person  uuid NOT NULL REFERENCES person,
  grounds text NOT NULL,
  at      timestamptz NOT NULL,
  late    boolean NOT NULL,
  -- the vote and the chosen options of the disputed hand
  hand    text,
  FOREIGN KEY (round, seat) REFERENCES council_round_seat (round, seat)
);
CREATE INDEX council_objection_of_seat ON council_objection (round, seat);

INSERT INTO council_objection (id, round, seat, person, grounds, at, late, hand)
SELECT gen_random_uuid(), round, seat, person, objection, objected_at, false, NULL
FROM council_phoned_vote WHERE objection IS NOT NULL
UNION ALL
SELECT gen_random_uuid(), b.round, b.seat, b.person, h.objection, h.objected_at, false, concat(b.vote, b.chosen)
FROM council_session_hand h JOIN council_session_point p USING (session, number)
JOIN council_ballot b ON b.round = p.round AND b.seat = h.seat
WHERE h.objection IS NOT NULL;

CREATE TRIGGER council_objection_kept BEFORE UPDATE OR DELETE ON council_objection
  FOR EACH ROW EXECUTE FUNCTION creation_refuse_change();
SELECT keep_past('council_objection');
