-- From the arguments of wb.map to a row of table mapping, and back.

-- The columns that an argument names. An item of fields or reads is a column, field=column, or *.
CREATE FUNCTION wb.map_items(p_table oid, p_role text, p_items text[])
RETURNS TABLE (role text, field text, name text, starred boolean)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    item text;
BEGIN
    FOREACH item IN ARRAY coalesce(p_items, '{}') LOOP
        IF item IS NULL OR octet_length(item) NOT BETWEEN 1 AND 256 THEN
            PERFORM wb.map_refuse('%s: each item must have 1 to 256 bytes, and not be NULL', p_role);
        ELSIF p_role IN ('key', 'value') THEN
            RETURN QUERY SELECT replace(p_role, 'value', 'fields'), item, item, false;
        ELSIF p_role NOT IN ('fields', 'reads') THEN
            RETURN QUERY SELECT p_role, NULL, item, false;
        ELSIF item = '*' THEN
            RETURN QUERY SELECT CASE WHEN attgenerated = '' AND attidentity = '' THEN p_role ELSE 'reads' END,
                                attname::text, attname::text, true
                           FROM pg_attribute WHERE attrelid = p_table AND attnum > 0 AND NOT attisdropped
                          ORDER BY attnum;
        ELSIF strpos(item, '=') <= 1
              OR EXISTS (SELECT FROM pg_attribute WHERE attrelid = p_table AND attname = item) THEN
            RETURN QUERY SELECT p_role, item, item, false;
        ELSE
            RETURN QUERY SELECT p_role, split_part(item, '=', 1), substr(item, strpos(item, '=') + 1), false;
        END IF;
    END LOOP;
END
$$;

-- The limits are those of proto/maps/maps.h. A column may be in reads and also have a role without a field.
CREATE FUNCTION wb.map_check_arguments(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF cardinality(array_positions(m.roles, 'fields')) > 56 THEN
        PERFORM wb.map_refuse('fields has at most 56 columns: name the others in reads');
    ELSIF cardinality(array_remove(m.fields, NULL)) > 256 THEN
        PERFORM wb.map_refuse('a mapping has at most 256 fields, with those of the key and of reads');
    ELSIF 'expires' = ANY (m.roles) AND NOT m.deletes THEN
        PERFORM wb.map_refuse('expires needs writes and deletes: the cluster deletes expired rows');
    ELSIF 'bumps' = ANY (m.roles) AND NOT m.writes THEN
        PERFORM wb.map_refuse('bumps needs writes');
    END IF;
    PERFORM wb.map_refuse('column "%s" is named twice (%s): name it once', name, string_agg(role, ', '))
       FROM unnest(m.columns, m.roles, m.fields) AS c (name, role, field)
      GROUP BY name HAVING count(field) > 1 OR count(*) FILTER (WHERE role <> 'reads') > 1;
    PERFORM wb.map_refuse('field "%s" is named twice: give one column another name, as field=column', field)
       FROM unnest(m.fields) AS field GROUP BY field HAVING count(field) > 1;
END
$$;

-- A mapping without its id, and without what it must remember of its columns.
CREATE FUNCTION wb.map_from_arguments(p_pattern text, p_table regclass, p_fields text[], p_reads text[],
    p_value text, p_writes boolean, p_creates boolean, p_deletes text, p_expires text, p_version text,
    p_bumps text[], p_listed boolean) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    m wb.mapping;
    keys text[];
BEGIN
    SELECT nspname, relname INTO m.table_schema, m.table_name
      FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = relnamespace WHERE c.oid = p_table;
    IF num_nulls(p_pattern, m.table_name, p_writes, p_creates, p_deletes, p_listed) > 0 THEN
        PERFORM wb.map_refuse('pattern, table, writes, creates, deletes and listed must not be NULL');
    ELSIF (p_value IS NULL) = (p_fields IS NULL AND p_reads IS NULL) THEN
        PERFORM wb.map_refuse('name the columns that clients may see: either fields and reads for a hash, '
            'or value for a string');
    END IF;
    SELECT * INTO m.literals, keys FROM wb.map_parse(p_pattern);
    m.pattern := p_pattern;
    m.is_string := p_value IS NOT NULL;
    m.writes := p_writes;
    m.creates := p_writes AND p_creates;
    m.deletes := p_writes AND p_deletes <> 'false';
    m.listed := p_listed;
    m.forgotten := 0;
    WITH arguments (place, role, items) AS (VALUES
        (1, 'key', keys), (2, 'value', array_remove(ARRAY[p_value], NULL)), (3, 'fields', p_fields),
        (4, 'reads', p_reads), (5, 'expires', array_remove(ARRAY[p_expires], NULL)),
        (6, 'version', array_remove(ARRAY[p_version], NULL)),
        (7, 'deletes', CASE WHEN p_deletes NOT IN ('true', 'false') THEN ARRAY[p_deletes] END),
        (8, 'bumps', p_bumps)),
    items AS (
        SELECT i.*, row_number() OVER (ORDER BY r.place, a.place, i.ordinality) AS n
          FROM arguments AS a, wb.map_items(p_table, a.role, a.items) WITH ORDINALITY AS i
          JOIN arguments AS r USING (role))
    SELECT array_agg(name ORDER BY n), array_agg(role ORDER BY n), array_agg(field ORDER BY n)
      INTO m.columns, m.roles, m.fields
      FROM items WHERE NOT starred OR name NOT IN (SELECT name FROM items WHERE NOT starred);
    PERFORM wb.map_check_arguments(m);
    RETURN m;
END
$$;

-- The call that creates the mapping, whether it exists or not.
CREATE FUNCTION wb.map_call(m wb.mapping) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN format('SELECT %s.map(%s);', (wb.map_home()).schema, concat_ws(', ',
        quote_literal(m.pattern), quote_literal(wb.map_table_name(m)),
        CASE WHEN NOT m.roles && '{fields, reads}' THEN 'fields => ''{}''' END,
        (SELECT string_agg(CASE WHEN role = 'fields' AND m.is_string THEN format('value => %L', name)
                                WHEN role IN ('fields', 'reads', 'bumps') THEN format('%s => %L', role, items)
                                ELSE format('%s => %L', role, name) END, ', ' ORDER BY place)
           FROM (SELECT role, min(n) AS place, min(name) AS name,
                        array_agg(concat(CASE WHEN field <> name OR name = '*' THEN field || '=' END, name)
                                  ORDER BY n) AS items
                   FROM unnest(m.columns, m.roles, m.fields) WITH ORDINALITY AS c (name, role, field, n)
                  WHERE role <> 'key' GROUP BY role) AS arguments),
        CASE WHEN NOT m.writes THEN 'writes => false' END,
        CASE WHEN m.writes AND NOT m.creates THEN 'creates => false' END,
        CASE WHEN m.writes AND NOT m.deletes THEN 'deletes => false' END,
        CASE WHEN m.listed THEN 'listed => true' END,
        'replaces => true'));
END
$$;
