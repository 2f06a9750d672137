-- From the arguments of wb.map to a row of table mapping, and back (version_6/arguments.sql).

COMMENT ON COLUMN wb.mapping.roles IS 'For each column: key, or the argument that named it (fields, reads, '
    'expires, version, deletes, bumps, created, stamps). Those of value, score, adds and appends are fields, '
    'and that of members is key.';

-- Items of adds and appends are written as those of fields are.
ALTER FUNCTION wb.map_items RENAME TO map_items_6;
CREATE FUNCTION wb.map_items(p_table oid, p_role text, p_items text[])
RETURNS TABLE (role text, field text, name text, starred boolean)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF p_role NOT IN ('adds', 'appends') THEN
        RETURN QUERY SELECT * FROM wb.map_items_6(p_table, p_role, p_items);
    ELSIF p_role = 'adds' AND '*' = ANY (p_items) THEN
        PERFORM wb.map_refuse('adds does not take *: name each counter');
    ELSE
        PERFORM wb.map_items_6(p_table, p_role, p_items); -- refuses an item under the name of its argument
        RETURN QUERY SELECT p_role, i.field, i.name, i.starred
                       FROM wb.map_items_6(p_table, 'fields', p_items) AS i WHERE i.role = 'fields';
    END IF;
END
$$;

-- Set the columns, roles, fields and adds of m. p_arguments has an item or an array of them for each role.
-- A counter that fields or value has named already keeps its place and the name of its field.
CREATE FUNCTION wb.map_name_columns(m wb.mapping, p_table oid, p_arguments jsonb) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    places text[] := '{key, value, fields, adds, appends, reads, expires, version, deletes, bumps, created, '
        'stamps}';
BEGIN
    WITH items AS (
        SELECT i.*, row_number() OVER (
                   ORDER BY array_position(places, i.role), array_position(places, a.key), i.ordinality) AS n
          FROM jsonb_each(p_arguments) AS a,
               wb.map_items(p_table, a.key, ARRAY(
                   SELECT item #>> '{}' FROM jsonb_path_query(a.value, 'strict $.**') AS item
                    WHERE jsonb_typeof(item) <> 'array')) WITH ORDINALITY AS i)
    SELECT array_agg(name ORDER BY n), array_agg(role ORDER BY n), array_agg(field ORDER BY n),
           ARRAY(SELECT DISTINCT name FROM items WHERE role = 'adds' ORDER BY 1)
      INTO m.columns, m.roles, m.fields, m.adds
      FROM items AS i
     WHERE NOT EXISTS (SELECT FROM items AS o WHERE o.name = i.name AND NOT o.starred
                          AND (i.starred OR i.role = 'adds' AND o.role = 'fields'
                                            AND i.field IN (i.name, o.field)));
    IF m.appends AND ('appends' = ANY (m.roles)) IS NOT TRUE THEN
        PERFORM wb.map_refuse('appends needs at least one column that events fill');
    ELSIF m.is_string AND 'adds' = ANY (m.roles) THEN
        PERFORM wb.map_refuse('with value, adds can only name that column: say fields for a hash');
    ELSIF m.collection IS NOT NULL AND 'adds' = ANY (m.roles) THEN
        PERFORM wb.map_refuse('with members, adds can only name the column of score or value');
    ELSIF cardinality(array_positions(m.roles, 'appends')) > 56 THEN
        PERFORM wb.map_refuse('appends has at most 56 columns: leave some out, or gather them in a jsonb');
    ELSIF m.adds <> '{}'
          AND (SELECT count(*) FROM unnest(m.roles) AS r WHERE r IN ('fields', 'adds')) > 56 THEN
        PERFORM wb.map_refuse('fields and adds have at most 56 columns together: name the others in reads');
    END IF;
    PERFORM wb.map_check_arguments(m);
    m.roles := array_replace(array_replace(m.roles, 'adds', 'fields'), 'appends', 'fields');
    RETURN m;
END
$$;

-- A mapping without its id, and without what it must remember of its columns. p_columns has the arguments
-- that name columns, but for deletes.
DROP FUNCTION wb.map_from_arguments;
CREATE FUNCTION wb.map_from_arguments(p_pattern text, p_table regclass, p_columns jsonb, p_writes boolean,
    p_creates boolean, p_deletes text, p_listed boolean, p_watch boolean, p_moves boolean) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    m wb.mapping;
    keys text[];
    named jsonb := jsonb_strip_nulls(
        p_columns || jsonb_build_object('deletes', nullif(nullif(p_deletes, 'true'), 'false')));
BEGIN
    SELECT nspname, relname INTO m.table_schema, m.table_name
      FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = relnamespace WHERE c.oid = p_table;
    m.collection := CASE WHEN NOT named ? 'members' THEN NULL
                         WHEN named ? 'score' THEN 'zset' WHEN named ? 'value' THEN 'hash' ELSE 'set' END;
    m.is_string := named ? 'value' AND m.collection IS NULL;
    m.appends := named ? 'appends';
    m.braced := false;
    IF num_nulls(p_pattern, m.table_name, p_writes, p_creates, p_deletes, p_listed) > 0 THEN
        PERFORM wb.map_refuse('pattern, table, writes, creates, deletes and listed must not be NULL');
    ELSIF p_watch IS NULL THEN
        PERFORM wb.map_refuse('watch must not be NULL');
    ELSIF m.collection IS NOT NULL THEN
        PERFORM wb.map_check_members(named, p_listed, p_moves);
    ELSIF named ? 'score' THEN
        PERFORM wb.map_refuse('score needs members: name the column that has the members of the sorted set');
    ELSIF m.appends THEN
        PERFORM wb.map_check_appends(named, p_writes AND p_creates, p_listed, p_moves);
    ELSIF named ? 'stamps' THEN
        PERFORM wb.map_refuse('stamps needs appends: for the time at which a row is inserted, say created');
    ELSIF (CASE WHEN m.is_string THEN named ?| '{fields, reads}'
                ELSE NOT named ?| '{fields, reads, adds}' END) THEN
        PERFORM wb.map_refuse('name the columns that clients may see: either fields and reads for a hash, '
            'or value for a string; or appends for a table of events; or members for a collection');
    END IF;
    IF named ? 'created' AND NOT (p_writes AND p_creates) THEN
        PERFORM wb.map_refuse('created needs writes and creates: only an insert sets that column');
    ELSIF named -> 'adds' <> '[]' AND NOT p_writes THEN
        PERFORM wb.map_refuse('adds needs writes: to only show a counter, name it in reads');
    END IF;
    IF m.appends THEN
        SELECT * INTO m.literals, keys FROM wb.map_parse_outer(p_pattern, 'an event', 'stream');
    ELSIF m.collection IS NOT NULL THEN
        SELECT * INTO m.literals, keys, m.braced FROM wb.map_parse_members(p_pattern, named ->> 'members');
        named := named - '{members, score}'::text[]
            || jsonb_strip_nulls(jsonb_build_object('value', named -> 'score'));
    ELSE
        SELECT * INTO m.literals, keys FROM wb.map_parse(p_pattern);
    END IF;
    m.pattern := p_pattern;
    m.writes := p_writes;
    m.creates := p_writes AND p_creates;
    m.deletes := p_writes AND p_deletes <> 'false' AND NOT m.appends;
    m.listed := p_listed;
    m.watch := p_watch AND NOT m.appends;
    m.forgotten := 0;
    RETURN wb.map_name_columns(m, p_table, named || jsonb_build_object('key', keys));
END
$$;

-- View maps calls this function by its oid, so it is replaced whole. A counter appears in fields, too, which
-- keeps the order of the fields.
CREATE OR REPLACE FUNCTION wb.map_call(m wb.mapping) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN format('SELECT %s.map(%s);', (wb.map_home()).schema, concat_ws(', ',
        quote_literal(m.pattern), quote_literal(wb.map_table_name(m)),
        CASE WHEN m.collection IS NOT NULL THEN format('members => %L', m.columns[cardinality(m.key_types)])
             WHEN NOT m.roles && '{fields, reads}' THEN 'fields => ''{}''' END,
        (SELECT string_agg(CASE WHEN role = 'fields' AND (m.is_string OR m.collection = 'hash')
                                    THEN format('value => %L', name)
                                WHEN role = 'fields' AND m.collection = 'zset'
                                    THEN format('score => %L', name)
                                WHEN role = 'fields' AND m.appends THEN format('appends => %L', items)
                                WHEN role IN ('fields', 'reads', 'bumps') THEN format('%s => %L', role, items)
                                ELSE format('%s => %L', role, name) END, ', ' ORDER BY place)
           FROM (SELECT role, min(n) AS place, min(name) AS name,
                        array_agg(concat(CASE WHEN field <> name OR name = '*' THEN field || '=' END, name)
                                  ORDER BY n) AS items
                   FROM unnest(m.columns, m.roles, m.fields) WITH ORDINALITY AS c (name, role, field, n)
                  WHERE role <> 'key' GROUP BY role) AS arguments),
        'adds => ' || quote_literal(nullif(array_replace(m.adds, '*', '*=*'), '{}')),
        CASE WHEN NOT m.writes THEN 'writes => false' END,
        CASE WHEN m.writes AND NOT m.creates THEN 'creates => false' END,
        CASE WHEN m.writes AND NOT m.deletes AND NOT m.appends THEN 'deletes => false' END,
        CASE WHEN m.listed THEN 'listed => true' END,
        CASE WHEN NOT m.watch AND NOT m.appends THEN 'watch => false' END,
        'time_zone => ' || quote_literal(m.time_zone),
        'replaces => true'));
END
$$;
