-- Report what others change in a mapped table to wb.change_add.
--
-- Each mapping has a trigger function of its own. Only its body names columns: a trigger that did would
-- forbid changing their type and dropping them. The function runs as the owner of this schema's tables, so
-- the application needs no right here. Anybody can put it on a table of their own, so it must run no code
-- that a column's type brings along: columns go only into ROW() and concat(), which apply no cast.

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

-- Expressions for the mapped columns and the key of p_row. The key is NULL if there is no such row, or if
-- one of its columns is NULL. Without p_row, the names are not qualified.
CREATE OR REPLACE FUNCTION wb.map_row_sql(m wb.mapping, p_row text, OUT columns text, OUT key text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN wb.map_has_virtual_column(m) THEN p_row || '.*'
            ELSE string_agg(name, ', ' ORDER BY i) FILTER (WHERE m.roles[i] <> 'bumps') END,
       format('CASE WHEN ROW(%s) IS NOT NULL THEN pg_catalog.convert_to(pg_catalog.concat(%L, %s), %L) END',
           string_agg(name, ', ' ORDER BY i) FILTER (WHERE m.roles[i] = 'key'), m.literals[1],
           string_agg(format(CASE m.key_types[i]
               WHEN 'bpchar' THEN 'pg_catalog.rtrim(pg_catalog.concat(%s)), %L'
               WHEN 'bytea' THEN 'pg_catalog.substr(pg_catalog.concat(%s), 3), %L'
               WHEN 'citext' THEN 'pg_catalog.lower(pg_catalog.concat(%s) COLLATE pg_catalog."default"), %L'
               ELSE '%s, %L' END, name, m.literals[i + 1]), ', ' ORDER BY i)
               FILTER (WHERE m.roles[i] = 'key'), 'UTF8')
  FROM generate_subscripts(m.columns, 1) AS i,
       -- Always quoted: PL/pgSQL reserves words that SQL does not.
       concat(p_row || '.', '"', replace(m.columns[i], '"', '""'), '"') AS name
$$;

-- Create or replace the trigger function. Names have their schema, as in wb.change_add. Nothing is written
-- inside a block that catches errors: each such block would get a transaction id.
--
-- A session keeps its plans when a column changes its type, and they fail from then on. EXECUTE plans anew.
-- Its names are not qualified: r.name would call a function of that name if the column were gone.
CREATE OR REPLACE FUNCTION wb.map_create_trigger_function(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    home record := wb.map_home();
    old_row record := wb.map_row_sql(m, 'OLD');
    new_row record := wb.map_row_sql(m, 'NEW');
    body text := format($body$
        DECLARE
            old_key pg_catalog.bytea;
            new_key pg_catalog.bytea;
            reported boolean;
        BEGIN
            IF pg_catalog.texteq(pg_catalog.current_setting(%7$L, true), 'all') THEN
                RETURN NULL;
            ELSIF pg_catalog.texteq(TG_OP, 'UPDATE') THEN
                BEGIN
                    IF pg_catalog.record_image_eq(ROW(%2$s), ROW(%3$s)) THEN
                        RETURN NULL;
                    END IF;
                EXCEPTION WHEN OTHERS THEN -- a column was altered: assume a change
                END;
            END IF;
            BEGIN
                old_key := %4$s;
                new_key := %5$s;
                IF coalesce(old_key, new_key) IS NULL AND pg_catalog.texteq(TG_LEVEL, 'ROW') THEN
                    RETURN NULL;
                END IF;
            EXCEPTION WHEN OTHERS THEN -- a column of the key was altered
                BEGIN
                    EXECUTE %8$L INTO old_key USING OLD;
                    EXECUTE %8$L INTO new_key USING NEW;
                    IF coalesce(old_key, new_key) IS NULL AND pg_catalog.texteq(TG_LEVEL, 'ROW') THEN
                        RETURN NULL;
                    END IF;
                EXCEPTION WHEN OTHERS THEN -- it is gone: report the table
                    old_key := NULL;
                END;
            END;
            reported := %1$s.change_add(%6$s, %7$L, old_key, new_key);
            RETURN NULL;
        END
        $body$, home.schema, old_row.columns, new_row.columns, old_row.key, new_row.key, m.id,
        'wbcache.changes_' || m.id,
        format('SELECT %s FROM (SELECT ($1).*) AS wbcache_row', (wb.map_row_sql(m, NULL)).key));
    settings text := concat_ws(' ',
        CASE WHEN m.key_types && '{date, timestamp, timestamptz}' THEN 'SET DateStyle = ISO' END,
        CASE WHEN m.key_types && '{timestamptz}' THEN 'SET TimeZone = UTC' END,
        CASE WHEN m.key_types && '{bytea}' THEN 'SET bytea_output = hex' END);
BEGIN
    -- Whoever creates a partition needs the right to execute the function.
    EXECUTE format($sql$
        CREATE OR REPLACE FUNCTION %1$s RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER %2$s AS %3$L;
        COMMENT ON FUNCTION %1$s IS %4$L;
        GRANT EXECUTE ON FUNCTION %1$s TO PUBLIC
        $sql$, wb.map_trigger_function(m), settings, body, 'Reports changes to the keys ' || m.pattern);
    BEGIN
        EXECUTE format('ALTER FUNCTION %s OWNER TO %s', wb.map_trigger_function(m), wb.map_owner());
    EXCEPTION WHEN insufficient_privilege THEN -- the caller inherits that role's rights, so may keep it
    END;
END
$$;

-- A table that was cloned by a dump has copies of the triggers of its original. A renamed table has the
-- triggers themselves: then the table that their mapping names lacks them.
CREATE OR REPLACE FUNCTION wb.map_drop_copied_triggers(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    copied name;
BEGIN
    FOR copied IN
        SELECT tgname FROM wb.mapping AS o, pg_trigger AS t JOIN pg_trigger AS original USING (tgfoid, tgname)
         WHERE t.tgrelid = wb.map_table_oid(m) AND t.tgparentid = 0 AND o.id <> m.id
           AND tgfoid = to_regprocedure(wb.map_trigger_function(o)) AND original.tgrelid = wb.map_table_oid(o)
    LOOP
        EXECUTE format('DROP TRIGGER %I ON %s', copied, wb.map_table_name(m));
    END LOOP;
END
$$;

-- The flush's own writes are not reported, but what they set off is: cascades run inside triggers. The WHEN
-- clause costs each statement about as much as it saves in ten rows of a flush, so a table that the flush
-- never writes has none.
CREATE OR REPLACE FUNCTION wb.map_create_triggers(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.map_drop_copied_triggers(m);
    IF NOT m.watch THEN
        RETURN;
    ELSIF pg_has_role(wb.map_owner(), 'USAGE') THEN
        PERFORM wb.map_create_trigger_function(m);
    ELSE
        PERFORM wb.map_sync_trigger_function(m.id);
    END IF;
    EXECUTE format($sql$
        CREATE TRIGGER wbcache_changed AFTER INSERT OR UPDATE OR DELETE ON %2$s FOR EACH ROW %3$s
            EXECUTE FUNCTION %1$s;
        CREATE TRIGGER wbcache_truncated AFTER TRUNCATE ON %2$s EXECUTE FUNCTION %1$s;
        ALTER TABLE %2$s ENABLE ALWAYS TRIGGER wbcache_changed, ENABLE ALWAYS TRIGGER wbcache_truncated
        $sql$, wb.map_trigger_function(m), wb.map_table_name(m), CASE WHEN m.writes THEN
        $w$WHEN (pg_trigger_depth() > 0 OR current_setting('wbcache.flushing', true) IS DISTINCT FROM 'on')$w$
        END);
EXCEPTION WHEN duplicate_object THEN
    PERFORM wb.map_refuse('%s has the triggers of another mapping, under its former name or of another '
        'cluster: unmap that first. If the table is a copy, drop its triggers wbcache_changed and '
        'wbcache_truncated', wb.map_table_name(m));
END
$$;

-- For a mapping that was deleted. CASCADE finds the triggers also if the table was renamed.
CREATE OR REPLACE FUNCTION wb.map_drop_triggers(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET client_min_messages = warning AS $$
BEGIN
    IF pg_has_role(wb.map_owner(), 'USAGE') THEN
        -- The nodes trust their copies until they notice the new mappings. The loads make them do so at once.
        PERFORM wb.change_add(m.id, 'wbcache.changes_' || m.id, NULL, NULL)
          WHERE to_regprocedure(wb.map_trigger_function(m)) IS NOT NULL;
        EXECUTE format('DROP FUNCTION IF EXISTS %s CASCADE', wb.map_trigger_function(m));
    ELSE
        PERFORM wb.map_sync_trigger_function(m.id);
    END IF;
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

-- Why the triggers miss changes, or NULL.
CREATE OR REPLACE FUNCTION wb.map_trigger_fault(m wb.mapping) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE
    WHEN wb.map_triggers_state(m) IS NULL THEN 'a trigger is missing or disabled'
    WHEN EXISTS (SELECT FROM pg_trigger WHERE tgfoid = f AND tgenabled <> 'A')
        THEN 'a trigger was enabled without ALWAYS, and misses what replication changes'
    WHEN wb.map_has_virtual_column(m) AND (SELECT strpos(prosrc, 'ROW(OLD.*)') = 0 FROM pg_proc WHERE oid = f)
        THEN 'its trigger misses changes of a virtual column' END
  FROM to_regprocedure(wb.map_trigger_function(m)) AS f
$$;

-- The trigger functions of versions 6 and 7 notify, and belong to the caller of wb.map. Those of version 8
-- report the whole table once a key is widened.
CREATE OR REPLACE FUNCTION wb.map_has_old_function(m wb.mapping) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT EXISTS (SELECT FROM pg_proc WHERE oid = to_regprocedure(wb.map_trigger_function(m))
                  AND strpos(prosrc, 'INTO old_key USING OLD') = 0)
$$;

-- Replace the old functions that the caller may; this locks no table. Returns the mappings that are left,
-- with the roles that may.
CREATE OR REPLACE FUNCTION wb.map_replace_old_functions() RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    old record;
    left_over text;
BEGIN
    FOR old IN SELECT m, p.proowner::regrole AS owner, p.prosecdef FROM wb.mapping AS m, pg_proc AS p
                WHERE p.oid = to_regprocedure(wb.map_trigger_function(m)) AND wb.map_has_old_function(m)
                ORDER BY m.id LOOP
        BEGIN
            PERFORM wb.map_create_trigger_function(old.m);
            CONTINUE WHEN old.prosecdef;
            DELETE FROM wb.change_state; -- running transactions may still have used the old function
            PERFORM pg_notify('wbcache_wb', '*');
        EXCEPTION WHEN insufficient_privilege THEN
            left_over := concat_ws(', ', left_over, format('%s (role %s)', (old.m).pattern, old.owner));
        END;
    END LOOP;
    RETURN left_over;
END
$$;

CREATE OR REPLACE FUNCTION wb.upgrade_triggers() RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '2s' AS $$
DECLARE
    left_over text;
BEGIN
    PERFORM wb.map_begin_change();
    left_over := wb.map_replace_old_functions();
    RETURN coalesce('some are left: run this again as the role that has mapped ' || left_over,
        'all mappings have the new triggers');
END
$$;
COMMENT ON FUNCTION wb.upgrade_triggers IS
    'Give the mappings of earlier releases the triggers that send no notifications. For the role that has '
    'mapped them, or a superuser.';
