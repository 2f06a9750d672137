-- Notify the nodes of what others change in a mapped table, with the payloads of wb.entry_changed.
--
-- Each mapping has a trigger function of its own. Only its body names columns: a trigger that did would
-- forbid changing their type and dropping them. It runs as the application's role, so it uses nothing of
-- this schema, and it belongs to the caller of wb.map, not to the nodes' role.

CREATE OR REPLACE FUNCTION wb.map_trigger_function(m wb.mapping) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT format('%s.map_changed_%s()', (wb.map_home()).schema, m.id)
$$;

-- A trigger sees NULL in a virtual generated column.
CREATE OR REPLACE FUNCTION wb.map_has_virtual_column(m wb.mapping) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT EXISTS (SELECT FROM pg_attribute WHERE attrelid = (SELECT wb.map_table_oid(m))
                  AND attname = ANY (m.columns) AND attgenerated = 'v')
$$;

-- Expressions for the mapped columns and the key of p_row. JSON has dates in ISO form under any DateStyle.
CREATE OR REPLACE FUNCTION wb.map_row_sql(m wb.mapping, p_row text, OUT columns text, OUT key text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN wb.map_has_virtual_column(m) THEN p_row || '.*'
            ELSE string_agg(format('%s.%s', p_row, name), ', ' ORDER BY i)
                     FILTER (WHERE m.roles[i] <> 'bumps') END,
       quote_literal(m.literals[1]) || string_agg(format(CASE m.key_types[i]
           WHEN 'bpchar' THEN ' || %s.%s::text || %L'
           WHEN 'bytea' THEN $f$ || encode(%s.%s, 'hex') || %L$f$
           WHEN 'citext' THEN ' || lower(%s.%s::text COLLATE "default") || %L'
           WHEN 'timestamp' THEN $f$ || replace(to_jsonb(%s.%s) ->> 0, 'T', ' ') || %L$f$
           WHEN 'timestamptz'
               THEN $f$ || replace(to_jsonb(%s.%s AT TIME ZONE 'UTC') ->> 0, 'T', ' ') || '+00' || %L$f$
           ELSE ' || (to_jsonb(%s.%s) ->> 0) || %L' END, p_row, name, m.literals[i + 1]), '' ORDER BY i)
           FILTER (WHERE m.roles[i] = 'key')
  FROM generate_subscripts(m.columns, 1) AS i,
       -- Always quoted: PL/pgSQL reserves words that SQL does not.
       concat('"', replace(m.columns[i], '"', '""'), '"') AS name
$$;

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

-- CASCADE finds the triggers also if the table was renamed.
CREATE OR REPLACE FUNCTION wb.map_drop_triggers(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET client_min_messages = warning AS $$
BEGIN
    EXECUTE format('DROP FUNCTION IF EXISTS %s CASCADE', wb.map_trigger_function(m));
END
$$;

-- A number that changes whenever a trigger of the mapping does; NULL if one is missing or disabled. 0 with
-- watch => false: nodes do not complain of triggers that nobody wanted.
CREATE OR REPLACE FUNCTION wb.map_triggers_state(m wb.mapping) RETURNS bigint
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    the_function oid := to_regprocedure(wb.map_trigger_function(m));
    the_table oid := wb.map_table_oid(m);
BEGIN
    IF NOT m.watch THEN
        RETURN 0;
    END IF;
    RETURN (SELECT sum(t.oid::bigint + t.xmin::text::bigint)
              FROM pg_depend AS d JOIN pg_trigger AS t ON t.tableoid = d.classid AND t.oid = d.objid
             WHERE d.refclassid = 'pg_proc'::regclass AND d.refobjid = the_function
            HAVING count(*) FILTER (WHERE t.tgrelid = the_table) = 2 AND bool_and(t.tgenabled IN ('A', 'O')));
END
$$;
