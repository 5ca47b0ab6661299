-- Rounds and matters have long texts. With these columns in the indexes, a body's list finds the visible rounds without reading either table.
DROP INDEX council_round_newest, council_item_body;
CREATE INDEX council_round_newest ON council_round (opened_at DESC, id DESC) INCLUDE (item);
CREATE INDEX council_item_body ON council_item (body) INCLUDE (id, initiative);
