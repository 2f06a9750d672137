-- Version 5: table meta says which nodes can use the schema, and can be updated while it is published.
DO $$
BEGIN
    -- No key and no default: a subscriber finds the row by all its columns, and needs only the new column.
    ALTER TABLE wb.meta REPLICA IDENTITY FULL, ADD COLUMN IF NOT EXISTS readable_from int;
    COMMENT ON COLUMN wb.meta.readable_from IS
        'Nodes that were built for this version of the schema, or for a later one, can use it.';
    -- Nodes that were built for version 4 accept no other.
    UPDATE wb.meta SET schema_version = 5, readable_from = 5;
END
$$;
