-- A conflict of interest also extends to the motion that ratifies a disputed decision. That motion's subject is the decision's round.
CREATE OR REPLACE VIEW hito_past.same_subject_today AS
SELECT x.id AS source, i.id AS item, false AS motion, x.submitted_at, x.submission
FROM council_item x JOIN council_item i ON (i.subject, i.type) = (x.subject, x.type) AND i.phase IS NOT DISTINCT FROM x.phase
UNION ALL
SELECT x.id, i.id, true, x.submitted_at, x.submission
FROM council_item x JOIN council_item a ON (a.subject, a.type) = (x.subject, x.type) AND a.phase IS NOT DISTINCT FROM x.phase
JOIN council_condition c ON c.item = a.id JOIN council_item i ON i.subject = c.id AND i.type = 'CONDITION'
UNION ALL
SELECT x.id, i.id, true, x.submitted_at, x.submission
FROM council_item x JOIN council_round r ON r.item = x.id JOIN council_item i ON i.subject = r.id AND i.type = 'MOTION';
