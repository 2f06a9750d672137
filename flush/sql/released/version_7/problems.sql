-- Columns that fit, although version 6 refused them, and those of new arguments (version_6/problems.sql).

-- Has a unique index on the key an operator class of column c's own type? That of text would accept a citext.
CREATE FUNCTION wb.map_has_index_of_type(m wb.mapping, c wb.map_column) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT EXISTS (
    SELECT FROM pg_index
      JOIN pg_opclass AS o ON o.oid = indclass[array_position(indkey::int2[], c.number::int2)]
     WHERE indrelid = (SELECT wb.map_table_oid(m)) AND indisunique AND indpred IS NULL
       AND indnkeyatts = cardinality(m.key_types) AND opcintype = c.type)
$$;

ALTER FUNCTION wb.map_column_problem RENAME TO map_column_problem_6;
CREATE FUNCTION wb.map_column_problem(m wb.mapping, c wb.map_column, i int) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    types text[] := m.key_types;
    words text := CASE WHEN m.collection IS NOT NULL THEN wb.map_member_problem(m, c, i) END;
BEGIN
    IF words IS NOT NULL THEN
        RETURN words;
    ELSIF m.collection IS NOT NULL AND c.role = 'fields' AND m.writes AND (c.generated OR c.identity) THEN
        RETURN 'is generated: say writes => false';
    ELSIF m.appends AND (c.generated OR c.identity) THEN
        RETURN 'is generated, so an event cannot set it: leave the column out';
    ELSIF m.appends AND c.role = 'fields' AND c.cuts THEN
        RETURN format('is %s, which cuts long values silently: make it text', c.declared_type);
    ELSIF m.appends THEN -- a placeholder only fills its column, and need not find a row
        c.not_null := true;
        c.deterministic := true;
    END IF;
    IF c.name = ANY (m.adds) AND (c.generated OR c.identity) THEN
        RETURN 'is generated, so nothing can be added to it: name it in reads';
    ELSIF c.name = ANY (m.adds)
          AND c.type <> ALL ('{int2, int4, int8, numeric, float4, float8}'::regtype[]) THEN
        RETURN format('is %s: adds needs an integer, numeric or floating-point column', c.declared_type);
    ELSIF c.role = 'stamps' AND c.type <> ALL ('{timestamptz, timestamp, int8}'::regtype[]) THEN
        RETURN format('is %s: stamps needs a timestamptz or timestamp column, or a bigint for milliseconds '
            'since 1970', c.declared_type);
    ELSIF c.role IN ('expires', 'deletes') AND c.type = 'timestamp'::regtype THEN
        c.type := 'timestamptz'::regtype; -- the nodes convert between the two in the mapping's zone
    ELSIF c.role = 'expires' AND c.type = 'int8'::regtype THEN
        c.type := 'timestamptz'::regtype;
    ELSIF c.role = 'created' AND c.type <> ALL ('{timestamptz, timestamp, date}'::regtype[]) THEN
        RETURN format('is %s: created needs a timestamptz, timestamp or date column', c.declared_type);
    ELSIF c.role = 'key' AND (wb.map_key_type(m, c, i) <> m.key_types[i]
                              OR m.key_types[i] = 'text' AND c.type = 'text'::regtype) THEN
        c.declared_type := m.declared_key_types[i]; -- each key still means its row
    ELSIF c.role = 'key' AND wb.map_added_key_type(c) IS NOT NULL THEN
        IF types[i] IS NULL THEN -- within wb.map_fit
            types[i] := wb.map_added_key_type(c);
            m.key_types := types;
        ELSE
            c.declared_type := format_type(c.type, c.typmod);
        END IF;
        IF types[i] ^@ 'timestamp' AND m.literals[i + 1] ~ '^([0-9]|[.]([0-9]|$))' THEN
            RETURN 'is a timestamp, and a digit or dot follows it in the pattern: put a colon between them';
        ELSIF types[i] = 'citext' AND m.listed AND cardinality(types) > 1 THEN
            RETURN 'is a citext in a key of several columns, which cannot be listed: say listed => false';
        ELSIF types[i] = 'citext' AND NOT m.appends AND NOT wb.map_has_index_of_type(m, c) THEN
            RETURN 'is a citext, and no unique index of the key compares it as one: a key must mean one row';
        ELSIF NOT c.may_use_type THEN
            RETURN format('is part of the key: give the nodes USAGE on the schema of type %s', c.sql_type);
        END IF;
    END IF;
    RETURN replace(replace(wb.map_column_problem_6(m, c, i),
        'a timestamptz column', 'a timestamptz or timestamp column'
            || CASE c.role WHEN 'expires' THEN ', or a bigint of milliseconds since 1970' ELSE '' END),
        'date, text or varchar',
        'date, timestamp, timestamptz, text, varchar, char, citext, bytea, inet or an enum');
END
$$;
