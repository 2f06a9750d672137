-- Find the rows that others have locked.

-- SCHEMA_LOCK_ENTRIES
-- As table_write_lock_sql, for table entry.
-- $1 int4[]: places, $2 bytea[]: keys
-- -> int4[]: the places of the rows that could not be locked
WITH free AS MATERIALIZED (
    SELECT key FROM wb.entry WHERE key = ANY ($2::bytea[]) FOR NO KEY UPDATE SKIP LOCKED),
held AS MATERIALIZED (SELECT key FROM wb.entry WHERE key = ANY ($2::bytea[]) EXCEPT TABLE free)
SELECT ARRAY(SELECT ($1::int4[])[array_position($2::bytea[], key)] FROM held);
