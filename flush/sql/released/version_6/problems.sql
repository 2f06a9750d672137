-- Why a mapping does not fit its table: wb.map refuses it, and one that exists is broken. A problem is
-- ARRAY[SQLSTATE, message]; NULL is none.

CREATE FUNCTION wb.map_table_problem(m wb.mapping, t wb.map_table, p_role regrole) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    name text := wb.map_table_name(m);
BEGIN
    RETURN CASE
    WHEN t.oid IS NULL THEN ARRAY['42P01', name || ' does not exist: replace the mapping, or unmap it']
    WHEN t.kind IN ('v', 'm') THEN ARRAY['42809', name || ' is a view: map its table']
    WHEN t.kind = 'f' THEN ARRAY['42809', name || ' is a foreign table: it cannot commit with the fence row']
    WHEN t.kind NOT IN ('r', 'p') THEN ARRAY['42809', name || ' is not a table']
    WHEN t.is_partition THEN ARRAY['42809', name || ' is a partition: map the partitioned table']
    WHEN NOT t.is_logged THEN ARRAY['55000', name || CASE
        WHEN m.table_schema ^@ 'pg_temp' THEN ' is temporary: the nodes cannot see it'
        ELSE CASE t.kind WHEN 'p' THEN ' has a partition that' ELSE '' END
            || ' is UNLOGGED: after a crash it is empty, while the fence row says that everything is there'
        END]
    WHEN t.hides_rows THEN ARRAY['42501', format('%s has row-level security, and role %s is subject to it: '
        'hidden rows would read as absent; give it BYPASSRLS', name, p_role)]
    WHEN t.has_rules_or_heirs THEN ARRAY['0A000',
        name || ' has rules, or children by INHERITS: ON CONFLICT and uniqueness fail there']
    END;
END
$$;

-- What is wrong with column i as a part of the key, to follow its name.
CREATE FUNCTION wb.map_key_problem(m wb.mapping, c wb.map_column, i int) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN CASE
    WHEN c.declared_type <> m.declared_key_types[i] THEN format(
        'is part of the key, and has changed from %s to %s: map it again with replaces => true',
        m.declared_key_types[i], c.declared_type)
    WHEN m.key_types[i] IS NULL THEN format('is %s and cannot be part of a key: %s would be two keys of one '
        'row; use smallint, integer, bigint, uuid, date, text or varchar', c.type::regtype,
        CASE WHEN c.type = ANY ('{numeric, float4, float8}'::regtype[]) THEN '1.0 and 1.00'
             ELSE 'two spellings' END)
    WHEN NOT c.deterministic THEN 'has a nondeterministic collation and cannot be part of a key: '
        'two spellings would be two keys of one row'
    WHEN NOT c.not_null THEN 'is part of the key: make it NOT NULL'
    WHEN c.generated AND m.creates THEN 'is generated, so a key cannot set it: say creates => false'
    WHEN m.key_types[i] LIKE 'int_' AND m.literals[i + 1] ~ '^[0-9]' THEN
        'is an integer, and a digit follows it in the pattern: put a colon between them'
    END;
END
$$;

-- The same for any column.
CREATE FUNCTION wb.map_column_problem(m wb.mapping, c wb.map_column, i int) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN CASE
    WHEN c.role = 'key' THEN wb.map_key_problem(m, c, i)
    WHEN NOT c.has_stable_text THEN format('is %s: money, composite, pseudo and reg* types have no text that '
        'stays the same; leave the column out', c.declared_type)
    WHEN c.role <> 'reads' AND m.writes AND (c.generated OR c.identity) THEN 'is generated: name it in reads'
    WHEN c.role = 'fields' AND m.writes AND c.cuts THEN
        format('is %s, which cuts long values silently: make it text, or name it in reads', c.declared_type)
    WHEN c.role IN ('expires', 'deletes') AND c.type <> 'timestamptz'::regtype THEN
        format('is %s: %s needs a timestamptz column', c.declared_type, c.role)
    WHEN c.role = 'deletes' AND c.not_null THEN 'is NOT NULL: deletes needs NULL for rows that exist'
    WHEN c.role = 'version' AND c.type <> 'int8'::regtype THEN
        format('is %s: version needs a bigint column', c.declared_type)
    WHEN c.role = 'bumps' AND c.type <> ALL ('{int2, int4, int8, numeric, timestamp, timestamptz}'::regtype[])
        THEN format('is %s: bumps needs an integer, numeric or timestamp column', c.declared_type)
    END;
END
$$;

CREATE FUNCTION wb.map_problem(m wb.mapping, t wb.map_table, p_role regrole) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    name text := wb.map_table_name(m);
    problem text[] := wb.map_table_problem(m, t, p_role);
    c wb.map_column;
    words text;
BEGIN
    IF problem IS NOT NULL THEN
        RETURN problem;
    END IF;
    FOR i IN 1 .. cardinality(t.columns) LOOP
        c := t.columns[i];
        IF c.number IS NULL THEN
            SELECT '; did you mean "' || min(attname::text) || '"?' INTO words FROM pg_attribute
             WHERE attrelid = t.oid AND attnum > 0 AND lower(attname) = lower(c.name COLLATE "C");
            RETURN ARRAY['42703', format('%s: %s has no column "%s"%s',
                coalesce('field "' || c.field || '"', c.role), name, c.name, words)];
        END IF;
        words := wb.map_column_problem(m, c, i);
        IF words IS NOT NULL THEN
            RETURN ARRAY['42804', format('%s.%I %s', name, c.name, words)];
        ELSIF NOT c.may_use_type AND m.writes THEN
            t.lacking_right := coalesce(t.lacking_right, 'USAGE on the schema of type ' || c.sql_type);
        END IF;
    END LOOP;
    RETURN CASE
    WHEN NOT t.has_unique_key THEN ARRAY['42P10', format('%s has no unique index on (%s): a key must mean '
        'one row; the index must not be partial, DEFERRABLE or of another collation',
        name, array_to_string(m.columns[:cardinality(m.key_types)], ', '))]
    WHEN t.lacking_right IS NOT NULL THEN ARRAY['42501', format('role %s lacks %s', p_role, t.lacking_right)]
    END;
END
$$;
