-- The mappings, for people.

CREATE FUNCTION wb.map_watch_status(m wb.mapping) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE
    WHEN wb.map_triggers_state(m) IS NULL
        THEN 'UNWATCHED: a trigger is missing or disabled; map it again with replaces => true'
    WHEN NOT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database()
                        AND application_name ~ '^wbcache node=[0-9]+ watch')
        THEN 'UNWATCHED: no node listens; set watch = true on all nodes'
    ELSE 'watched' END
$$;

CREATE VIEW wb.maps AS
SELECT (m).pattern, wb.map_table_name(m) AS table_name, pg_catalog.array_remove((m).fields, NULL) AS fields,
       (m).writes, (m).creates, (m).deletes, (m).listed,
       pg_catalog.split_part(wb.map_watch_status(m), ':', 1) AS watch, problem[2] AS broken,
       NOT EXISTS (SELECT FROM wb.flush_state, wb.meta WHERE epoch <= maps_epochs[group_id + 1]) AS acquired,
       wb.map_call(m) AS call
  FROM wb.map_describe((wb.map_home()).nodes);
COMMENT ON VIEW wb.maps IS 'The mappings of keys to tables. See also check_maps().';
COMMENT ON COLUMN wb.maps.watch IS
    'watched, or UNWATCHED: what others change in the table is not seen while its key is in memory.';
COMMENT ON COLUMN wb.maps.broken IS 'Why the mapping no longer fits its table; NULL if it does.';
COMMENT ON COLUMN wb.maps.acquired IS
    'Every group has acquired its fence, and so has read the mappings, since the last map() or unmap().';
COMMENT ON COLUMN wb.maps.call IS 'Creates this mapping again.';

CREATE FUNCTION wb.check_maps() RETURNS TABLE (pattern text, severity text, message text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
SELECT (d.m).pattern, found.*
  FROM wb.map_describe((wb.map_home()).nodes) AS d, LATERAL (
       SELECT 'ERROR', d.problem[2] WHERE d.problem IS NOT NULL
       UNION ALL
       SELECT 'WARNING', wb.map_warnings(d.m, d.t) WHERE d.problem IS NULL
       UNION ALL
       SELECT 'WARNING', status FROM wb.map_watch_status(d.m) AS status WHERE status <> 'watched') AS found
$$;
COMMENT ON FUNCTION wb.check_maps IS
    'What map() would refuse (ERROR: the mapping is broken) or warn of (WARNING) in the tables now.';
