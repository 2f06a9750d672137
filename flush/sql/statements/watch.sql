-- Hear of changes that others make in table entry (../current/entry.sql) and in mapped tables.

-- SCHEMA_LISTEN
LISTEN wbcache_wb;

-- SCHEMA_WATCHED
-- $1 text: the quoted name of table entry
-- -> bool: are its changes notified?, bool: has the schema ever had a mapping?
SELECT EXISTS (SELECT FROM pg_catalog.pg_trigger AS t
                WHERE t.tgrelid = pg_catalog.to_regclass($1::pg_catalog.text)
                  AND t.tgname = 'wbcache_changed' AND t.tgenabled <> 'D'),
       EXISTS (SELECT FROM pg_catalog.pg_class AS e
                 JOIN pg_catalog.pg_class AS f ON f.relnamespace = e.relnamespace
                 JOIN pg_catalog.pg_trigger AS t ON t.tgrelid = f.oid AND t.tgname = 'wbcache_maps'
                WHERE e.oid = pg_catalog.to_regclass($1::pg_catalog.text) AND f.relname = 'flush_state');

-- SCHEMA_WATCHED_MAPS
-- -> int8: changes with the triggers of mapped tables; 0 if no table has them
--    text: a mapped table whose changes are not notified, fit for the log; or NULL
SELECT coalesce(pg_catalog.sum(state), 0)::pg_catalog.int8,
       pg_catalog.min(pg_catalog.regexp_replace(wb.map_table_name(m), '["[:cntrl:]]', '''', 'g'))
           FILTER (WHERE state IS NULL)
  FROM wb.mapping AS m, wb.map_triggers_state(m) AS state;

-- SCHEMA_IN_RECOVERY
-- -> bool
SELECT pg_catalog.pg_is_in_recovery();
