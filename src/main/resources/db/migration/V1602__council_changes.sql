-- Councils and seats can be renamed and retired. former_names is a JSON list of names, each with the moment until which it applied.
ALTER TABLE council_body ADD COLUMN former_names text, ADD COLUMN retired_on date;
SELECT keep_past('council_body');

ALTER TABLE council_seat ADD COLUMN retired_on date;
SELECT keep_past('council_seat');
DROP INDEX council_seat_one_chair;
CREATE UNIQUE INDEX council_seat_one_chair ON council_seat (body) WHERE position = 'CHAIR' AND retired_on IS NULL;

-- The community's council was the first by name, and is now the first that was created unless a setting names another.
INSERT INTO community_setting (name, value, changed_at)
SELECT 'PROMOTER_COUNCIL', by_name::text, now()
FROM (
  SELECT (array_agg(id ORDER BY lower(name), id))[1] AS by_name, (array_agg(id ORDER BY created_at, id))[1] AS by_age
  FROM council_body WHERE kind = 'PROMOTER_COUNCIL' AND initiative IS NULL) councils
WHERE by_name <> by_age;
