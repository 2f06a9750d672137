-- Mappings without triggers, and what triggers can miss (maps/triggers.sql, maps/status.sql).

ALTER TABLE wb.mapping ADD COLUMN watch boolean NOT NULL DEFAULT true;
COMMENT ON COLUMN wb.mapping.watch IS 'Whether map() was to create triggers on the table.';

-- A trigger sees NULL in a virtual generated column.
CREATE FUNCTION wb.map_has_virtual_column(m wb.mapping) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT EXISTS (SELECT FROM pg_attribute WHERE attrelid = (SELECT wb.map_table_oid(m))
                  AND attname = ANY (m.columns) AND attgenerated = 'v')
$$;

ALTER FUNCTION wb.map_row_sql RENAME TO map_row_sql_6;
CREATE FUNCTION wb.map_row_sql(m wb.mapping, p_row text, OUT columns text, OUT key text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN wb.map_has_virtual_column(m) THEN p_row || '.*'
            ELSE (wb.map_row_sql_6(m, p_row)).columns END,
       quote_literal(m.literals[1]) || string_agg(format(CASE m.key_types[i]
           WHEN 'bpchar' THEN ' || %s.%s::text || %L'
           WHEN 'bytea' THEN $f$ || encode(%s.%s, 'hex') || %L$f$
           WHEN 'citext' THEN ' || lower(%s.%s::text COLLATE "default") || %L'
           WHEN 'timestamp' THEN $f$ || replace(to_jsonb(%s.%s) ->> 0, 'T', ' ') || %L$f$
           WHEN 'timestamptz'
               THEN $f$ || replace(to_jsonb(%s.%s AT TIME ZONE 'UTC') ->> 0, 'T', ' ') || '+00' || %L$f$
           ELSE ' || (to_jsonb(%s.%s) ->> 0) || %L' END, p_row, name, m.literals[i + 1]), '' ORDER BY i)
  FROM generate_subscripts(m.key_types, 1) AS i, concat('"', replace(m.columns[i], '"', '""'), '"') AS name
$$;

ALTER FUNCTION wb.map_create_triggers RENAME TO map_create_triggers_6;
CREATE FUNCTION wb.map_create_triggers(m wb.mapping) RETURNS void
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
SELECT wb.map_create_triggers_6(m) WHERE m.watch
$$;

-- Nodes do not complain of triggers that nobody wanted.
ALTER FUNCTION wb.map_triggers_state RENAME TO map_triggers_state_6;
CREATE FUNCTION wb.map_triggers_state(m wb.mapping) RETURNS bigint
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN m.watch THEN wb.map_triggers_state_6(m) ELSE 0 END
$$;

-- View maps calls this function by its oid, so it is replaced whole. Events need no watching.
CREATE OR REPLACE FUNCTION wb.map_watch_status(m wb.mapping) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE
    WHEN m.appends THEN NULL
    WHEN NOT m.watch THEN 'UNWATCHED: it is mapped with watch => false'
    WHEN wb.map_triggers_state(m) IS NULL
        THEN 'UNWATCHED: a trigger is missing or disabled; map it again with replaces => true'
    WHEN EXISTS (SELECT FROM pg_trigger WHERE tgfoid = f AND tgenabled <> 'A')
        THEN 'UNWATCHED: a trigger was enabled without ALWAYS, and misses what replication changes; '
             'map it again with replaces => true'
    WHEN wb.map_has_virtual_column(m) AND (SELECT strpos(prosrc, 'ROW(OLD.*)') = 0 FROM pg_proc WHERE oid = f)
        THEN 'UNWATCHED: its trigger misses changes of a virtual column; map it again with replaces => true'
    WHEN NOT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database()
                        AND application_name ~ '^wbcache node=[0-9]+ watch')
        THEN 'UNWATCHED: no node listens; set watch = true on all nodes'
    ELSE 'watched' END
  FROM to_regprocedure(wb.map_trigger_function(m)) AS f
$$;
