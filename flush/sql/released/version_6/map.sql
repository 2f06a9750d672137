-- Create and remove mappings. The order of locks: table mapping, the application's table, the fence rows.

CREATE FUNCTION wb.map_begin_change() RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    nodes regrole := (SELECT typowner FROM pg_type WHERE oid = pg_typeof(NULL::wb.meta));
BEGIN
    IF NOT pg_has_role(nodes, 'USAGE') THEN
        RAISE insufficient_privilege USING MESSAGE = format(
            'only members of role %s may change mappings: GRANT %1$s TO %I', nodes, current_user);
    ELSIF current_setting('transaction_isolation') IN ('repeatable read', 'serializable') THEN
        PERFORM wb.map_refuse('mappings change only under READ COMMITTED: an older snapshot hides batches');
    END IF;
    LOCK TABLE wb.mapping IN SHARE ROW EXCLUSIVE MODE;
END
$$;

-- Remove the mapping of the same pattern, or else of the same table, if p_replaces; refuse all other
-- conflicts. Returns the id for the new one. The same call gives the same id in a restored database.
CREATE FUNCTION wb.map_make_room(m wb.mapping, p_replaces boolean) RETURNS bigint
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    name text := wb.map_table_name(m);
    steps text[] := wb.map_steps(m);
    other wb.mapping;
BEGIN
    FOR other IN SELECT * FROM wb.mapping AS o
                  ORDER BY o.pattern <> m.pattern, wb.map_table_name(o) <> name LOOP
        IF p_replaces AND m.id IS NULL AND (other.pattern = m.pattern OR wb.map_table_name(other) = name) THEN
            m.id := other.id;
            PERFORM wb.map_drop_triggers(other);
            DELETE FROM wb.mapping WHERE id = other.id;
        ELSIF other.pattern = m.pattern THEN
            PERFORM wb.map_refuse('%s is mapped already: say replaces => true', m.pattern);
        ELSIF wb.map_table_name(other) = name THEN
            PERFORM wb.map_refuse('%s is mapped already, as %s: two keys of one row would delete each '
                'other''s columns; unmap or replace that mapping', name, other.pattern);
        ELSIF (m.literals[1] ^@ other.literals[1] OR other.literals[1] ^@ m.literals[1])
              AND wb.map_overlap(steps, wb.map_steps(other)) THEN
            PERFORM wb.map_refuse('a key could fit both %s and %s: choose another prefix',
                m.pattern, other.pattern);
        END IF;
    END LOOP;
    IF (SELECT count(*) FROM wb.mapping) >= 64 THEN
        PERFORM wb.map_refuse('there are at most 64 mappings: unmap one');
    END IF;
    m.id := coalesce(m.id, abs(hashtextextended(m.pattern || name, 0) >> 12) + 1);
    WHILE m.id IN (SELECT id FROM wb.mapping) LOOP
        m.id := m.id + 1;
    END LOOP;
    RETURN m.id;
END
$$;

-- Lock the table, check the mapping against it, and complete the mapping.
CREATE FUNCTION wb.map_fit(m wb.mapping) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    home record := wb.map_home();
    t wb.map_table := wb.map_facts(m, home.nodes);
    problem text[] := wb.map_table_problem(m, t, home.nodes);
BEGIN
    IF m.table_schema = 'pg_catalog' OR quote_ident(m.table_schema) = home.schema::text
       AND m.table_name IN ('entry', 'flush_state', 'quarantine', 'meta', 'mapping') THEN
        PERFORM wb.map_refuse('%s is not a table of the application', wb.map_table_name(m));
    ELSIF NOT pg_has_role((SELECT relowner FROM pg_class WHERE oid = t.oid), 'USAGE') THEN
        problem := ARRAY['42501', format('only the owner of %s may map it: that creates triggers, and shows '
            'its rows to all clients of the cache', wb.map_table_name(m))];
    ELSIF problem IS NULL THEN
        EXECUTE format('LOCK TABLE %s IN SHARE ROW EXCLUSIVE MODE', wb.map_table_name(m));
        t := wb.map_facts(m, home.nodes);
        m.numbers_of := t.oid;
        m.numbers := ARRAY(SELECT number FROM unnest(t.columns));
        m.declared_key_types := ARRAY(SELECT declared_type FROM unnest(t.columns) WHERE role = 'key');
        m.key_types := ARRAY(
            SELECT (SELECT replace(name, 'varchar', 'text')
                      FROM unnest('{text, varchar, int2, int4, int8, uuid, date}'::text[]) AS name
                     WHERE name::regtype = c.type)
              FROM unnest(t.columns) AS c WHERE role = 'key');
        problem := wb.map_problem(m, t, home.nodes);
    END IF;
    IF problem IS NOT NULL THEN
        RAISE EXCEPTION USING ERRCODE = problem[1], MESSAGE = problem[2];
    END IF;
    RETURN m;
END
$$;

CREATE FUNCTION wb.map_store(m wb.mapping, p_replaces boolean) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    nodes regrole := (wb.map_home()).nodes;
    t wb.map_table := wb.map_facts(m, nodes);
    words text;
BEGIN
    m.id := wb.map_make_room(m, p_replaces);
    m.bytes := length(wb.map_encode(m, t, NULL));
    INSERT INTO wb.mapping SELECT (m).*;
    IF (SELECT sum(bytes) FROM wb.mapping) > 400000 THEN
        PERFORM wb.map_refuse('the names and defaults of all mappings have at most 400,000 bytes: '
            'map fewer columns');
    END IF;
    PERFORM wb.map_create_triggers(m);
    FOR words IN SELECT wb.map_warnings(m, t)
                 UNION ALL SELECT wb.map_slot_warnings(child, m) FROM wb.mapping AS child WHERE id <> m.id
    LOOP
        RAISE WARNING '%', words;
    END LOOP;
    RETURN m;
END
$$;

CREATE FUNCTION wb.map_summary(m wb.mapping, p_moved bigint) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT concat_ws('; ',
    format('%s shows %s (%s)', m.pattern, wb.map_table_name(m), array_to_string(m.fields, ', ')),
    CASE WHEN NOT m.writes THEN 'read only' WHEN NOT m.deletes THEN 'DEL is refused'
         WHEN 'deletes' = ANY (m.roles) THEN 'DEL marks the row as deleted' ELSE 'DEL deletes the row' END,
    nullif(p_moved, 0) || ' keys moved')
$$;

-- No search_path of its own, for map_move_entries. anycompatible accepts both false and 'deleted_at'.
CREATE FUNCTION wb.map(pattern text, "table" regclass, fields text[] DEFAULT NULL, reads text[] DEFAULT NULL,
    value text DEFAULT NULL, writes boolean DEFAULT true, creates boolean DEFAULT true,
    deletes anycompatible DEFAULT true, expires text DEFAULT NULL, version text DEFAULT NULL,
    bumps text[] DEFAULT NULL, replaces boolean DEFAULT false, moves boolean DEFAULT false,
    listed boolean DEFAULT false) RETURNS text
LANGUAGE plpgsql SET lock_timeout = '2s' SET jit = off AS $$
DECLARE
    m wb.mapping;
BEGIN
    PERFORM wb.map_begin_change();
    m := wb.map_from_arguments(pattern, "table", fields, reads, value, writes, creates, deletes::text,
        expires, version, bumps, listed);
    m := wb.map_store(wb.map_fit(m), replaces);
    PERFORM wb.map_next_generation();
    RETURN wb.map_summary(m, wb.map_move_entries(m, moves));
EXCEPTION WHEN lock_not_available THEN
    RAISE EXCEPTION 'a transaction has held % or the fence rows for 2 s: nothing was changed; try again',
        "table" USING ERRCODE = SQLSTATE;
END
$$;
COMMENT ON FUNCTION wb.map IS
    'Make the keys of a pattern, such as user:<id>, the rows of a table. For the table''s owner, who must be '
    'a member of the role that owns table meta. fields, reads: the columns of a hash that clients may write, '
    'or only read (column, field=column or *). value: the column of a string. writes, creates, deletes: what '
    'clients may do; deletes may name a timestamptz column that marks deleted rows. expires, version: '
    'columns for these. bumps: columns that each update raises, or sets to now(). replaces: the mapping of '
    'this pattern, or else of this table. moves: the pattern''s keys out of table entry. '
    'listed: by SCAN and KEYS.';

CREATE FUNCTION wb.unmap(pattern text) RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '2s' AS $$
DECLARE
    m wb.mapping;
BEGIN
    PERFORM wb.map_begin_change();
    m := wb.map_find(pattern);
    PERFORM wb.map_drop_triggers(m);
    DELETE FROM wb.mapping WHERE id = m.id;
    PERFORM wb.map_next_generation();
    RETURN format('%s are ordinary keys; the rows of %s stay', pattern, wb.map_table_name(m));
EXCEPTION WHEN lock_not_available THEN
    RAISE EXCEPTION 'a transaction has held the table of % or the fence rows for 2 s: nothing was changed; '
        'try again', pattern USING ERRCODE = SQLSTATE;
END
$$;
COMMENT ON FUNCTION wb.unmap IS 'Remove a mapping and its triggers. The rows stay.';

-- The count is one of the facts, so nodes that do not watch notice it, too.
CREATE FUNCTION wb.forget(pattern text) RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    m wb.mapping := wb.map_find(pattern);
BEGIN
    UPDATE wb.mapping SET forgotten = forgotten + 1 WHERE id = m.id;
    PERFORM pg_notify('wbcache_wb', '*');
    RETURN format('the nodes will load the rows of %s again', wb.map_table_name(m));
END
$$;
COMMENT ON FUNCTION wb.forget IS
    'Have the nodes drop their copies after a change that fires no trigger, as TRUNCATE of a partition.';
