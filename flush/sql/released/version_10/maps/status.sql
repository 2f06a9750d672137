-- The mappings, for people.

-- The names of the fields that are counters.
CREATE OR REPLACE FUNCTION wb.map_counter_fields(m wb.mapping) RETURNS text[]
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT ARRAY(SELECT m.fields[i] FROM generate_subscripts(m.columns, 1) AS i
              WHERE m.columns[i] = ANY (m.adds) ORDER BY i)
$$;

-- What wb.map returns.
CREATE OR REPLACE FUNCTION wb.map_summary(m wb.mapping, p_moved bigint) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT concat_ws('; ', CASE
    WHEN m.appends THEN concat_ws('; ',
        format('XADD %s inserts into %s (%s)', m.pattern, name, array_to_string(m.fields, ', ')),
        m.columns[array_position(m.roles, 'stamps')] || ' gets its time')
    WHEN m.collection IS NOT NULL THEN concat_ws('; ',
        format('%s is a %s whose members are rows of %s (%s)', m.pattern,
            CASE m.collection WHEN 'zset' THEN 'sorted set' ELSE m.collection END, name,
            array_to_string(m.fields[cardinality(m.key_types):], ', ')),
        CASE WHEN NOT m.writes THEN 'read only' WHEN NOT m.deletes THEN 'removals are refused'
             WHEN 'deletes' = ANY (m.roles) THEN 'a removal marks the row as deleted'
             ELSE 'a removal deletes the row' END,
        'increments add to ' || counters)
    ELSE concat_ws('; ',
        format('%s shows %s (%s)', m.pattern, name, array_to_string(m.fields, ', ')),
        CASE WHEN NOT m.writes THEN 'read only' WHEN NOT m.deletes THEN 'DEL is refused'
             WHEN 'deletes' = ANY (m.roles) THEN 'DEL marks the row as deleted'
             ELSE 'DEL deletes the row' END,
        nullif(p_moved, 0) || ' keys moved', 'increments add to ' || counters)
    END,
    (SELECT string_agg(key || CASE value WHEN 'highest' THEN ' only rises' WHEN 'lowest' THEN ' only falls'
                                  WHEN 'follows' THEN ' is written with the value that wins'
                                  WHEN 'once' THEN ' is set by the insert' ELSE ' stops at 0' END, '; ')
       FROM jsonb_each_text(m.merges)),
    nullif(array_to_string(m.discards, ' and '), '') || ' are given up',
    'reads are at most ' || trim_scale(m.max_age_ms / 1000.0) || ' s behind SQL')
  FROM wb.map_table_name(m) AS name, nullif(array_to_string(wb.map_counter_fields(m), ', '), '') AS counters
$$;

-- NULL with appends: events need no watching.
CREATE OR REPLACE FUNCTION wb.map_watch_status(m wb.mapping) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE
    WHEN m.appends THEN NULL
    WHEN m.max_age_ms IS NOT NULL THEN 'max_age'
    WHEN NOT m.watch THEN 'UNWATCHED: it is mapped with watch => false'
    WHEN fault IS NOT NULL THEN format('UNWATCHED: %s; map it again with replaces => true', fault)
    WHEN NOT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database()
                        AND application_name ~ '^wbcache node=[0-9]+ watch')
        THEN 'UNWATCHED: no node watches; set watch = true on all nodes'
    ELSE 'watched' END
  FROM wb.map_trigger_fault(m) AS fault
$$;

CREATE OR REPLACE VIEW wb.maps AS
SELECT (m).pattern, wb.map_table_name(m) AS table_name, pg_catalog.array_remove((m).fields, NULL) AS fields,
       (m).writes, (m).creates, (m).deletes, (m).listed,
       pg_catalog.split_part(wb.map_watch_status(m), ':', 1) AS watch, problem[2] AS broken,
       NOT EXISTS (SELECT FROM wb.flush_state, wb.meta WHERE epoch <= maps_epochs[group_id + 1]) AS acquired,
       wb.map_call(m) AS call, wb.map_counter_fields(m) AS adds, (m).appends, (m).collection,
       CASE WHEN (m).collection IS NOT NULL THEN (m).columns[pg_catalog.cardinality((m).key_types)] END
           AS members, pg_catalog.trim_scale((m).max_age_ms / 1000.0) AS max_age
  FROM wb.map_describe((wb.map_home()).nodes);
COMMENT ON VIEW wb.maps IS 'The mappings of keys to tables. See also check_maps().';
COMMENT ON COLUMN wb.maps.watch IS 'watched, or UNWATCHED: what others change in the table is not seen while '
    'its key is in memory. Or max_age: see that column. NULL with appends.';
COMMENT ON COLUMN wb.maps.max_age IS 'Reads are at most this many seconds behind SQL; NULL if not chosen.';
COMMENT ON COLUMN wb.maps.broken IS 'Why the mapping no longer fits its table; NULL if it does.';
COMMENT ON COLUMN wb.maps.acquired IS
    'Every group has acquired its fence, and so has read the mappings, since the last call of map().';
COMMENT ON COLUMN wb.maps.call IS 'Creates this mapping again.';
COMMENT ON COLUMN wb.maps.adds IS 'The fields that are counters.';
COMMENT ON COLUMN wb.maps.appends IS 'The keys are streams, and each of their events is a new row.';
COMMENT ON COLUMN wb.maps.collection IS 'hash, set or zset if each member of a key is a row; else NULL.';
COMMENT ON COLUMN wb.maps.members IS 'The column with the members. In fields, the score or value follows.';

CREATE OR REPLACE FUNCTION wb.check_maps() RETURNS TABLE (pattern text, severity text, message text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
SELECT (d.m).pattern, found.*
  FROM wb.map_describe((wb.map_home()).nodes) AS d, LATERAL (
       SELECT 'ERROR', d.problem[2] WHERE d.problem IS NOT NULL
       UNION ALL
       SELECT 'WARNING', wb.map_warnings(d.m, d.t) WHERE d.problem IS NULL
       UNION ALL
       SELECT 'WARNING', wb.map_sequence_warnings(d.m) WHERE d.problem IS NULL
       UNION ALL
       SELECT 'WARNING', status FROM wb.map_watch_status(d.m) AS status WHERE status ^@ 'UNWATCHED'
       UNION ALL
       SELECT 'WARNING', format('its trigger is of an earlier release, and slows the application down: '
                  'run SELECT %s.upgrade_triggers() as role %s',
                  pronamespace::regnamespace, proowner::regrole)
         FROM pg_proc WHERE oid = to_regprocedure(wb.map_trigger_function(d.m)) AND NOT prosecdef) AS found
UNION ALL
SELECT NULL, 'WARNING', wb.map_role_warnings()
$$;
COMMENT ON FUNCTION wb.check_maps IS
    'What map() would refuse (ERROR: the mapping is broken) or warn of (WARNING) in the tables now. '
    'Without a pattern: a risk in the rights of roles.';
