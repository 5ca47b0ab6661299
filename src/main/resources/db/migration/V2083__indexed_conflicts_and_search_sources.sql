-- The rule is unchanged. Holders and substitutes are read apart, so that an index finds one person's conflicts without reading everybody's.
CREATE INDEX council_round_seat_conflict_of_holder ON council_round_seat (holder) WHERE recusal IN ('DECLARED', 'CLAIMED');
CREATE INDEX council_round_seat_conflict_of_substitute ON council_round_seat (substitute)
  WHERE recusal IN ('DECLARED', 'CLAIMED') AND substitute IS NOT NULL;
CREATE INDEX council_conflict_holder ON council_conflict (holder);
CREATE INDEX council_conflict_substitute ON council_conflict (substitute);

CREATE OR REPLACE VIEW hito_past.conflict_today AS
SELECT c.item, s.person, i.type, i.subject, s.person = s.holder AND NOT s.lapsing AS lasting, s.recusal AS kind, s.grounds, s.recused_at AS at
FROM (SELECT holder AS person, * FROM hito_past.seat_on_matter_today UNION ALL SELECT substitute, * FROM hito_past.seat_on_matter_today) s
CROSS JOIN LATERAL (SELECT * FROM hito_past.same_subject_today WHERE source = s.item OFFSET 0) c
JOIN council_item i ON i.id = c.item
WHERE s.recusal IN ('DECLARED', 'CLAIMED') AND s.person IS NOT NULL AND NOT EXISTS (
  SELECT 1 FROM hito_past.same_subject_today l
  CROSS JOIN LATERAL (SELECT * FROM hito_past.seat_on_matter_today WHERE item = l.source OFFSET 0) t
  WHERE l.item = c.item AND s.person IN (t.holder, t.substitute)
    AND (NOT l.motion, l.submitted_at, l.submission, t.step) > (NOT c.motion, c.submitted_at, c.submission, s.step) OFFSET 0);

-- Each entry of the search index now has its source among its words. The index fills again by itself.
TRUNCATE search_entry, search_word, search_progress;
