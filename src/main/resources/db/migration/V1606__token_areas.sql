-- The parts of the API that a token may call. Existing tokens have none listed, and keep all their rights.
ALTER TABLE access_token ADD areas text[] CHECK (areas IS NULL OR (scope <> 'WORKER' AND cardinality(areas) > 0));
