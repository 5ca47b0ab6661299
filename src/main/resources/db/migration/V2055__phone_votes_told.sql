-- How the member was told of a phone vote, or null if she has not been told; and whether it replaced an earlier phone vote.
ALTER TABLE council_phoned_vote
  ADD COLUMN told text CHECK (told IN ('BY_MAIL', 'BY_RECORDER')),
  ADD COLUMN replaces_earlier boolean NOT NULL DEFAULT false;

SELECT keep_past('council_phoned_vote');

UPDATE council_phoned_vote v SET told = 'BY_MAIL'
FROM council_round r, notification_outbox o, notification_notice n, notification_mail m
WHERE r.id = v.round AND r.status = 'OPEN'
  AND o.kind = 'RECORDED_VOTE' AND o.subject = v.round::text AND o.at >= v.at
  AND n.occasion = o.id AND n.person = v.person AND m.id = n.mail AND m.state = 'SENT';
