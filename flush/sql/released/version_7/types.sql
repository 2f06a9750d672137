-- Sets, sorted sets and lists in table entry.

-- Called before such a value is written, because a node for an older version would read it as a hash. Returns
-- true.
CREATE FUNCTION wb.flush_uses_types() RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF (SELECT readable_from FROM wb.meta) < 7 THEN
        UPDATE wb.meta SET readable_from = 7 WHERE readable_from < 7;
    END IF;
    RETURN true;
END
$$;

-- In the order in which a flush locks the tables.
ALTER TABLE wb.entry ADD COLUMN type text;
ALTER TABLE wb.quarantine ADD COLUMN type text;
COMMENT ON COLUMN wb.entry.type IS
    'What column fields holds: a set (an object of empty texts), a zset (an object of scores, as texts), a '
    'list (an array of texts), or a hash if this is NULL. Without fields, the row is a string in any case.';
COMMENT ON COLUMN wb.quarantine.type IS 'set, zset or list, as in table entry; otherwise NULL.';
