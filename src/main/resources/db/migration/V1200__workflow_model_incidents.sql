-- Steps that users could not complete because of a model. This is a work list; the audit log holds the record.
CREATE TABLE engine_incident (
    id         uuid PRIMARY KEY,
    -- The process instance, or the definition if an instance could not start.
    source     text        NOT NULL,
    element    text        NOT NULL,
    definition text        NOT NULL,
    -- The engine's task or message subscription; null if an instance could not start.
    wait_state text,
    -- The definitions that the instance and its call tree followed.
    models     text,
    initiative uuid,
    cause      text        NOT NULL,
    detail     text        NOT NULL,
    since      timestamptz NOT NULL,
    UNIQUE (source, element)
);
