-- A project's page looks for its votes on priorities among the elections, which are few of a council's matters.
CREATE INDEX council_item_elections ON council_item (subject) WHERE choice IS NOT NULL;
