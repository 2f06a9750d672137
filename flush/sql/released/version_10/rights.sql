-- Who may do what. There are three kinds of roles (docs/operate/rights.md):
--   the owner   of this schema, whose code all others run. It needs no login, and no right on any other table
--   the nodes   write the tables of this schema, except for meta and mapping
--   mappers     write the rows of table mapping that name their own tables
-- If the nodes have created the schema, they are its owner, too.

-- ---- grants ----

-- What nodes and mappers both need. Some databases do not grant functions to PUBLIC.
CREATE OR REPLACE FUNCTION wb.map_allow_use(p_role regrole) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    home regnamespace;
    name regprocedure;
BEGIN
    IF NOT pg_has_role(wb.map_owner(), 'USAGE') THEN -- GRANT would only warn
        RAISE insufficient_privilege USING MESSAGE = format(
            'only members of role %s may give this right', wb.map_owner());
    END IF;
    home := (wb.map_home()).schema;
    EXECUTE format('GRANT USAGE ON SCHEMA %1$s TO %2$s; '
        'GRANT SELECT ON %1$s.meta, %1$s.mapping, %1$s.maps, %1$s.freshness TO %2$s', home, p_role);
    FOR name IN SELECT oid FROM pg_proc WHERE pronamespace = home AND proowner = wb.map_owner()
                   AND NOT prosecdef AND NOT has_function_privilege(p_role, oid, 'EXECUTE') LOOP
        EXECUTE format('GRANT EXECUTE ON ROUTINE %s TO %s', name, p_role);
    END LOOP;
END
$$;

CREATE OR REPLACE FUNCTION wb.allow_flush(role regrole) RETURNS text
LANGUAGE plpgsql STRICT SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    r record;
BEGIN
    PERFORM wb.map_allow_use(role);
    FOR r IN SELECT oid::regclass AS name, relkind FROM pg_class
              WHERE relnamespace = (SELECT schema FROM wb.map_home()) AND relowner = wb.map_owner()
                AND relkind IN ('r', 'p', 'S', 'v') AND relname NOT IN ('meta', 'mapping') LOOP
        EXECUTE format('GRANT SELECT%s ON %s TO %s',
            CASE r.relkind WHEN 'v' THEN '' WHEN 'S' THEN ', UPDATE' ELSE ', INSERT, UPDATE, DELETE' END,
            r.name, role);
    END LOOP;
    -- wb.map_home takes the last role that has got this right.
    EXECUTE format('REVOKE %1$s %2$s FROM %3$s; GRANT %1$s %2$s TO %3$s',
        'UPDATE (readable_from) ON', 'wb.meta', role);
    RETURN format('the nodes may log in as %s', role);
END
$$;
COMMENT ON FUNCTION wb.allow_flush IS
    'Give a role what the nodes need in this schema. From then on, map() checks the rights of that role.';

CREATE OR REPLACE FUNCTION wb.allow_map(role regrole) RETURNS text
LANGUAGE plpgsql STRICT SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.map_allow_use(role);
    EXECUTE format('GRANT INSERT, DELETE, UPDATE (forgotten) ON %1$s.mapping TO %2$s; GRANT EXECUTE ON '
        'FUNCTION %1$s.map_sync_trigger_function, %1$s.map_announce, %1$s.map_has_entries TO %2$s',
        (wb.map_home()).schema, role);
    RETURN format('%s may map its own tables', role);
END
$$;
COMMENT ON FUNCTION wb.allow_map IS 'Let a role map, unmap and forget the tables that it owns.';

-- ---- mappers ----

-- A mapper can write table mapping without wb.map. So this trigger checks what protects other roles: whose
-- table it is, whose keys they are, and the words that wb.map_call shows without quotes.
CREATE OR REPLACE FUNCTION wb.map_guard() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    m wb.mapping := CASE TG_OP WHEN 'DELETE' THEN OLD ELSE NEW END;
    is_owner boolean;
BEGIN
    IF has_table_privilege(TG_RELID, 'UPDATE') THEN
        RETURN m;
    END IF;
    SELECT pg_has_role(relowner, 'USAGE') INTO is_owner FROM pg_class WHERE oid = wb.map_table_oid(m);
    IF NOT FOUND AND TG_OP = 'DELETE' THEN -- renamed or dropped; without its schema, it is nobody's
        is_owner := coalesce((SELECT pg_has_role(relowner, 'USAGE') FROM pg_class WHERE oid = m.numbers_of),
            (SELECT has_schema_privilege(oid, 'CREATE') FROM pg_namespace WHERE nspname = m.table_schema),
            true);
    END IF;
    IF is_owner IS NOT TRUE THEN
        RAISE insufficient_privilege USING MESSAGE = format(
            'only the owner of %s may change the mapping %s', wb.map_table_name(m), m.pattern);
    ELSIF TG_OP = 'INSERT' THEN
        PERFORM wb.map_refuse('this is no mapping: call map()')
          WHERE m.id <= 0 OR m.literals[1] IS NULL
             OR array_to_string(m.roles || ARRAY(SELECT value FROM jsonb_each_text(m.merges)), '') ~ '[^a-z]';
        PERFORM wb.map_begin_change(), wb.map_make_room(m, false), wb.map_check_key_forms(m);
    END IF;
    RETURN m;
END
$$;

-- The next four functions do the owner's part of wb.map and wb.unmap. They cannot know their caller, so they
-- only act on what table mapping says. They must neither read an application's table nor evaluate a default.

CREATE OR REPLACE FUNCTION wb.map_sync_trigger_function(p_id bigint) RETURNS void
LANGUAGE plpgsql STRICT SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    m wb.mapping;
BEGIN
    PERFORM wb.map_begin_change();
    SELECT * INTO m FROM wb.mapping WHERE id = p_id;
    IF NOT FOUND THEN
        m.id := p_id;
        PERFORM wb.map_drop_triggers(m);
    ELSIF m.watch THEN
        PERFORM wb.map_create_trigger_function(m);
    END IF;
END
$$;

-- Any batch may put keys of a new mapping into table entry, so all must wait until the transaction ends. For
-- a mapping that was removed, the lock on its table is enough.
CREATE OR REPLACE FUNCTION wb.map_announce(p_id bigint) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF EXISTS (SELECT FROM wb.mapping WHERE id = p_id) THEN
        LOCK TABLE wb.flush_state IN SHARE ROW EXCLUSIVE MODE;
    END IF;
    PERFORM wb.map_next_generation();
    PERFORM wb.map_keep_older_nodes_out(m) FROM wb.mapping AS m WHERE id = p_id;
END
$$;

CREATE OR REPLACE FUNCTION wb.map_has_entries(p_id bigint) RETURNS boolean
LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
SELECT EXISTS (
    SELECT FROM wb.mapping AS m,
           unnest(ARRAY[m, CASE WHEN m.appends THEN wb.map_events(m) ELSE wb.map_as_written(m) END]) AS form,
           wb.map_entries(form, 1)
     WHERE m.id = p_id)
$$;

-- A new mapping stops all batches until the transaction ends, so it is announced at COMMIT. Until then,
-- batches may put keys of the pattern into table entry.
CREATE OR REPLACE FUNCTION wb.map_commit() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '2s' SET jit = off
AS $$
BEGIN
    PERFORM wb.map_announce(NEW.id);
    PERFORM wb.map_refuse('keys of %s are in %s.entry: they were written before the mapping was committed; '
        'run it again', NEW.pattern, (wb.map_home()).schema::text) WHERE wb.map_has_entries(NEW.id);
    RETURN NULL;
EXCEPTION WHEN lock_not_available THEN
    RAISE EXCEPTION 'a transaction has held the fence rows for 2 s: nothing was changed; try again'
        USING ERRCODE = SQLSTATE;
END
$$;
REVOKE EXECUTE ON FUNCTION wb.map_sync_trigger_function, wb.map_announce, wb.map_has_entries, wb.map_commit
    FROM PUBLIC;
