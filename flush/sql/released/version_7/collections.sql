-- Mappings with members: a key of the pattern is a hash, a set or a sorted set, and each member is a row.
--
-- Such a mapping is stored as that of its rows, whose keys are {collection}:member, or collection:member if
-- the pattern has a hash tag. The member is the last column of the key, and the score or value is the only
-- other field. Only `pattern` is as the user wrote it. The keys must agree with proto/maps/map_key.c.

ALTER TABLE wb.mapping ADD COLUMN collection text, ADD COLUMN braced boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN wb.mapping.collection IS 'With members: hash, set or zset. Then literals, key_types and '
    'the columns of the key describe the keys of the rows, which end with the member.';
COMMENT ON COLUMN wb.mapping.braced IS 'The key of a member''s row has the key of its collection in braces.';

-- p_named has the arguments of wb.map that name columns.
CREATE FUNCTION wb.map_check_members(p_named jsonb, p_listed boolean, p_moves boolean) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.map_refuse('members cannot be combined with %s: %s', argument, CASE
                WHEN argument IN ('fields', 'reads') THEN 'a member has one column, named in score or value'
                WHEN argument IN ('appends', 'stamps') THEN 'members are not events'
                ELSE 'a collection has no row of its own for that column' END)
       FROM jsonb_object_keys(p_named - '{members, score, value, adds, deletes, bumps, created}'::text[])
            AS argument;
    PERFORM wb.map_refuse('%s must name a column', key) FROM jsonb_each_text(p_named)
      WHERE key IN ('members', 'score') AND octet_length(value) NOT BETWEEN 1 AND 256;
    IF p_named ?& '{score, value}' THEN
        PERFORM wb.map_refuse('say either score for a sorted set, or value for a hash');
    ELSIF p_listed THEN
        PERFORM wb.map_refuse('members cannot be combined with listed: list the collections with SQL');
    ELSIF p_moves THEN
        PERFORM wb.map_refuse('members cannot be combined with moves: insert the members with SQL, and '
            'delete the keys');
    END IF;
END
$$;

-- The literals and columns of the keys of the rows.
CREATE FUNCTION wb.map_parse_members(p_pattern text, p_member text,
    OUT literals text[], OUT columns text[], OUT braced boolean)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    n int;
BEGIN
    SELECT * INTO literals, columns FROM wb.map_parse_outer(p_pattern, 'a member', 'collection');
    n := cardinality(literals);
    IF n > 8 THEN
        PERFORM wb.map_refuse('with members, pattern %L may have at most 7 placeholders', p_pattern);
    ELSIF p_member = ANY (columns) THEN
        PERFORM wb.map_refuse('column "%s" is named in members: leave it out of the pattern', p_member);
    END IF;
    braced := array_to_string(literals, '') !~ '[{]';
    IF braced THEN
        literals[1] := '{' || literals[1];
        literals[n] := literals[n] || '}';
    END IF;
    literals[n] := literals[n] || ':';
    literals := array_append(literals, '');
    columns := array_append(columns, p_member);
END
$$;

-- m with the keys of its pattern, which for a mapping with members are those of the collections.
CREATE FUNCTION wb.map_as_written(m wb.mapping) RETURNS wb.mapping
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF m.collection IS NOT NULL THEN
        m.literals := regexp_split_to_array(m.pattern, '<[^<>]+>');
        m.key_types := m.key_types[:cardinality(m.literals) - 1];
        m.braced := false;
    END IF;
    RETURN m;
END
$$;

-- Correct the facts of a table of members. A collection is read in pages, in the order of the key's index. So
-- the member must be its last column, and the index must have the order that ORDER BY gives.
CREATE FUNCTION wb.map_member_facts(t wb.map_table) RETURNS wb.map_table
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    keys int2[] := ARRAY(SELECT number FROM unnest(t.columns) WHERE role = 'key');
    n int := cardinality(keys);
BEGIN
    SELECT min((indkey::int2[])[:n - 1]) INTO t.key_order FROM pg_index
     WHERE indrelid = t.oid AND indisunique AND indisvalid AND indpred IS NULL AND indnkeyatts = n
       AND keys <@ (indkey::int2[])[:n - 1] AND indkey[n - 1] = keys[n] AND 0 = ALL (indoption::int2[])
       AND NOT EXISTS (
           SELECT FROM generate_series(0, n - 1) AS i
            WHERE indcollation[i] <> (SELECT attcollation FROM pg_attribute
                                       WHERE attrelid = t.oid AND attnum = indkey[i])
               OR NOT (SELECT opcdefault FROM pg_opclass WHERE oid = indclass[i]));
    t.has_unique_key := t.has_unique_key AND t.key_order IS NOT NULL;
    RETURN t;
END
$$;

ALTER FUNCTION wb.map_problem RENAME TO map_problem_6;
CREATE FUNCTION wb.map_problem(m wb.mapping, t wb.map_table, p_role regrole) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    problem text[] := wb.map_problem_6(m, t, p_role);
    keys text;
BEGIN
    IF problem[1] = '42P10' AND m.collection IS NOT NULL THEN
        keys := array_to_string(
            ARRAY(SELECT quote_ident(unnest(m.columns[:cardinality(m.key_types)]))), ', ');
        problem[2] := format('%s has no unique index that ends with the member, by which to read a '
            'collection: CREATE UNIQUE INDEX ON %1$s (%s); it must not be partial, DEFERRABLE, descending, '
            'or of another collation or operator class', wb.map_table_name(m), keys);
    END IF;
    RETURN problem;
END
$$;

-- What is wrong with column i of a mapping with members, to follow its name; NULL if nothing is.
CREATE FUNCTION wb.map_member_problem(m wb.mapping, c wb.map_column, i int) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE
    WHEN c.role = 'key' AND c.type = 'inet'::regtype AND NOT m.braced AND m.literals[i + 1] ^@ ':' THEN
        'is an inet, whose colons could be taken for the one before the member: put it inside the hash tag'
    WHEN c.role <> 'fields' OR m.collection <> 'zset' THEN NULL
    WHEN c.type <> ALL ('{int2, int4, int8, numeric, float4, float8}'::regtype[]) THEN
        format('is %s: score needs an integer, numeric or floating-point column', c.declared_type)
    WHEN NOT c.not_null THEN 'is the score: make it NOT NULL'
    END
$$;
