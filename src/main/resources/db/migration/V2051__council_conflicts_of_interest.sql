-- A conflict of interest that was declared while its matter had no open round. after_round is the number of the last round then, or 0.
CREATE TABLE council_conflict (
  item        uuid NOT NULL REFERENCES council_item,
  holder      uuid NOT NULL REFERENCES person,
  after_round integer NOT NULL,
  substitute  uuid REFERENCES person,
  grounds     text NOT NULL,
  recused_at  timestamptz NOT NULL,
  PRIMARY KEY (item, holder, after_round)
);
SELECT keep_past('council_conflict');

CREATE INDEX council_round_seat_conflict ON council_round_seat (round) WHERE recusal IN ('DECLARED', 'CLAIMED');

-- The matters to which a conflict in the matter "source" extends: those on the same subject, and the motions on the conditions that they set.
CREATE VIEW hito_past.same_subject_today AS
SELECT x.id AS source, i.id AS item, false AS motion, x.submitted_at, x.submission
FROM council_item x JOIN council_item i ON (i.subject, i.type) = (x.subject, x.type) AND i.phase IS NOT DISTINCT FROM x.phase
UNION ALL
SELECT x.id, i.id, true, x.submitted_at, x.submission
FROM council_item x JOIN council_item a ON (a.subject, a.type) = (x.subject, x.type) AND a.phase IS NOT DISTINCT FROM x.phase
JOIN council_condition c ON c.item = a.id JOIN council_item i ON i.subject = c.id AND i.type = 'CONDITION';

-- Each place on a roll, and each declaration between two rounds.
CREATE VIEW hito_past.seat_on_matter_today AS
SELECT r.item, 2 * r.number AS step, s.holder, s.substitute, s.recusal, s.grounds, s.recused_at,
  r.ended_by IS NOT DISTINCT FROM 'NOBODY_LEFT' AS lapsing
FROM council_round_seat s JOIN council_round r ON r.id = s.round
UNION ALL
SELECT item, 2 * after_round + 1, holder, substitute, 'DECLARED', grounds, recused_at, false FROM council_conflict;

-- The one rule: a person has a conflict of interest in a matter if their seat had one when its subject last came before them.
-- Every new roll takes the conflicts over, unless they are lapsing because nobody was left to vote.
CREATE VIEW hito_past.conflict_today AS
SELECT c.item, p.person, i.type, i.subject, p.person = s.holder AND NOT s.lapsing AS lasting, s.recusal AS kind, s.grounds, s.recused_at AS at
FROM hito_past.seat_on_matter_today s CROSS JOIN LATERAL (VALUES (s.holder), (s.substitute)) p (person)
CROSS JOIN LATERAL (SELECT * FROM hito_past.same_subject_today WHERE source = s.item OFFSET 0) c
JOIN council_item i ON i.id = c.item
WHERE s.recusal IN ('DECLARED', 'CLAIMED') AND p.person IS NOT NULL AND NOT EXISTS (
  SELECT 1 FROM hito_past.same_subject_today l
  CROSS JOIN LATERAL (SELECT * FROM hito_past.seat_on_matter_today WHERE item = l.source OFFSET 0) t
  WHERE l.item = c.item AND p.person IN (t.holder, t.substitute)
    AND (NOT l.motion, l.submitted_at, l.submission, t.step) > (NOT c.motion, c.submitted_at, c.submission, s.step) OFFSET 0);
GRANT SELECT ON hito_past.conflict_today TO "${appRole}";

DROP VIEW hito_past.rounds_today;
