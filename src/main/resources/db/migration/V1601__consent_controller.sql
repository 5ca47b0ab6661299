-- The data controller that a consent names, as JSON. Null for the first version of the text, which names none.
ALTER TABLE actor_contact ADD COLUMN controller text;
