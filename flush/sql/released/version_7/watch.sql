-- Mappings without triggers, and what triggers can miss (version_6/triggers.sql, version_6/status.sql).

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

-- The next two functions are those of version_6/triggers.sql and version_4/watch.sql. But their payload for
-- any row is '*' and the id of the mapping, or 0 for table entry, so that nodes keep the collections of other
-- tables. Older nodes take it for '*'.
CREATE OR REPLACE FUNCTION wb.map_create_triggers(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    old_row record := wb.map_row_sql(m, 'OLD');
    new_row record := wb.map_row_sql(m, 'NEW');
    body text := format($body$
        DECLARE
            key text;
        BEGIN
            IF TG_OP = 'TRUNCATE' THEN
                PERFORM pg_notify(%1$L, '*%6$s');
                RETURN NULL;
            ELSIF TG_OP = 'UPDATE' THEN
                BEGIN
                    IF record_image_eq(ROW(%2$s), ROW(%3$s)) THEN
                        RETURN NULL;
                    END IF;
                EXCEPTION WHEN OTHERS THEN -- a column was altered: assume a change
                END;
            END IF;
            BEGIN
                FOREACH key IN ARRAY ARRAY[%4$s, %5$s] LOOP
                    IF length(convert_to(key, 'UTF8')) <= 1024 THEN
                        PERFORM pg_notify(%1$L, encode(convert_to(key, 'UTF8'), 'hex'));
                    END IF;
                END LOOP;
            EXCEPTION WHEN OTHERS THEN -- a column of the key was altered
                PERFORM pg_notify(%1$L, '*%6$s');
            END;
            RETURN NULL;
        END
        $body$, 'wbcache_wb', old_row.columns, new_row.columns, old_row.key, new_row.key, m.id);
BEGIN
    IF NOT m.watch THEN
        RETURN;
    END IF;
    -- The flush's own writes are not reported, but what they set off is: cascades run inside triggers.
    -- Whoever creates a partition needs the right to execute the function.
    EXECUTE format($sql$
        CREATE FUNCTION %1$s RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS %3$L;
        COMMENT ON FUNCTION %1$s IS %4$L;
        GRANT EXECUTE ON FUNCTION %1$s TO PUBLIC;
        CREATE TRIGGER wbcache_changed AFTER INSERT OR UPDATE OR DELETE ON %2$s FOR EACH ROW
            WHEN (pg_trigger_depth() > 0 OR current_setting('wbcache.flushing', true) IS DISTINCT FROM 'on')
            EXECUTE FUNCTION %1$s;
        CREATE TRIGGER wbcache_truncated AFTER TRUNCATE ON %2$s EXECUTE FUNCTION %1$s;
        ALTER TABLE %2$s ENABLE ALWAYS TRIGGER wbcache_changed, ENABLE ALWAYS TRIGGER wbcache_truncated
        $sql$, wb.map_trigger_function(m), wb.map_table_name(m), body,
        'Notifies the nodes of changes to the keys ' || m.pattern);
EXCEPTION WHEN duplicate_object THEN
    PERFORM wb.map_refuse('%s has the triggers of another mapping, under its former name or of another '
        'cluster: unmap that first', wb.map_table_name(m));
END
$$;

CREATE OR REPLACE FUNCTION wb.entry_changed() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF TG_OP = 'TRUNCATE' THEN
        PERFORM pg_notify('wbcache_wb', '*0');
        RETURN NULL;
    END IF;
    IF TG_OP <> 'INSERT' AND octet_length(OLD.key) <= 1024 THEN
        PERFORM pg_notify('wbcache_wb', encode(OLD.key, 'hex'));
    END IF;
    IF TG_OP <> 'DELETE' AND octet_length(NEW.key) <= 1024 THEN
        PERFORM pg_notify('wbcache_wb', encode(NEW.key, 'hex'));
    END IF;
    RETURN NULL;
END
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
