-- The mappings as nodes read them: message Maps of proto/maps.proto, whose field numbers appear here.

CREATE OR REPLACE FUNCTION wb.map_varint(n bigint) RETURNS bytea
LANGUAGE plpgsql IMMUTABLE STRICT SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN CASE WHEN n < 128 THEN set_byte(' ', 0, n::int)
                ELSE set_byte(' ', 0, (n & 127 | 128)::int) || wb.map_varint(n >> 7) END;
END
$$;

-- One field of a message, for each type. NULL and false are left out.
CREATE OR REPLACE FUNCTION wb.map_put(p_field int, p_value bigint)
RETURNS bytea LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
    RETURN coalesce(wb.map_varint(p_field * 8) || wb.map_varint(p_value), '');
END
$$;

CREATE OR REPLACE FUNCTION wb.map_put(p_field int, p_value bytea)
RETURNS bytea LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
    RETURN coalesce(wb.map_varint(p_field * 8 + 2) || wb.map_varint(length(p_value)) || p_value, '');
END
$$;

CREATE OR REPLACE FUNCTION wb.map_put(p_field int, p_value boolean) RETURNS bytea LANGUAGE sql IMMUTABLE AS $$
SELECT wb.map_put(p_field, CASE WHEN p_value THEN 1 END)
$$;

CREATE OR REPLACE FUNCTION wb.map_put(p_field int, p_value text) RETURNS bytea LANGUAGE sql STABLE AS $$
SELECT wb.map_put(p_field, convert_to(p_value, 'UTF8'))
$$;

-- The text of a default that consists of constants and immutable casts (funcformat 0 is a call). Else NULL.
CREATE OR REPLACE FUNCTION wb.map_initial(c wb.map_column) RETURNS bytea
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp
SET TimeZone = 'UTC' SET DateStyle = 'ISO, MDY' SET IntervalStyle = postgres SET bytea_output = hex
SET extra_float_digits = 1 SET standard_conforming_strings = on AS $$
DECLARE
    initial bytea;
BEGIN
    IF c.default_tree IS NULL
       OR c.default_tree ~ '[{](?!CONST|FUNCEXPR|RELABELTYPE|COERCETODOMAIN|ARRAY|CASETEST)|:funcformat 0'
       OR EXISTS (SELECT FROM regexp_matches(c.default_tree, ':funcid ([0-9]+)', 'g') AS id
                   WHERE (SELECT provolatile FROM pg_proc WHERE oid = id[1]::oid) <> 'i') THEN
        RETURN NULL;
    END IF;
    EXECUTE format(CASE WHEN c.type = 'bytea'::regtype THEN 'SELECT (%s)::%s'
                        ELSE 'SELECT convert_to((%s)::%s::text, ''UTF8'')' END,
        c.sql_default, format_type(c.type, c.typmod)) INTO initial;
    RETURN initial;
EXCEPTION WHEN data_exception OR integrity_constraint_violation OR insufficient_privilege THEN
    RETURN NULL; -- an error of the rows that need this default
END
$$;

-- Is it a counter that an insert must set?
CREATE OR REPLACE FUNCTION wb.map_is_zeroed(c wb.map_column) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT c.role = 'bumps' AND NOT c.sql_type ^@ 'timestamp' AND c.not_null AND c.sql_default IS NULL
$$;

-- What column i adds to message Map.
CREATE OR REPLACE FUNCTION wb.map_encode_column(m wb.mapping, t wb.map_table, i int, p_broken boolean)
RETURNS bytea LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    c wb.map_column := t.columns[i];
    is_member_text boolean := (m.collection <> 'set' AND i = cardinality(m.key_types) + 1) IS TRUE;
    from_zero boolean := (c.name = ANY (m.adds) AND (is_member_text OR c.name = ANY (m.from_zero))) IS TRUE;
    field bytea;
BEGIN
    IF m.fields[i] IS NULL THEN
        RETURN wb.map_put(CASE m.roles[i] WHEN 'expires' THEN 11 WHEN 'version' THEN 12 WHEN 'deletes' THEN 13
                WHEN 'created' THEN 38 WHEN 'stamps' THEN 42
                ELSE CASE WHEN c.sql_type ^@ 'timestamp' THEN 15 ELSE 14 END END,
                quote_ident(m.columns[i]))
            || wb.map_put(39, CASE WHEN wb.map_is_zeroed(c) THEN quote_ident(c.name) END);
    END IF;
    field := wb.map_put(1, m.fields[i])
        || wb.map_put(2, array_position('{key, fields, reads}', m.roles[i]) - 1)
        || wb.map_put(3, coalesce(c.number, CASE WHEN t.oid = m.numbers_of THEN m.numbers[i] END))
        || wb.map_put(4, array_position(
               '{text, int2, int4, int8, uuid, date, bpchar, enum, timestamptz, timestamp, inet, '
               'bytea, citext}',
               wb.map_key_type(m, c, i)) - 1)
        || wb.map_put(5, m.literals[i + 1]) || wb.map_put(23, m.columns[i] = ANY (m.adds))
        || wb.map_put(24,
               array_position('{nonnegative, highest, lowest, once, follows}', m.merges ->> m.columns[i]));
    IF NOT p_broken THEN
        field := field
            || wb.map_put(6, CASE WHEN c.role = 'key' THEN NULL
                                  WHEN is_member_text AND NOT wb.map_has_member_fields(m) THEN NULL
                                  WHEN from_zero THEN '0'
                                  WHEN c.name = ANY (m.adds) AND c.not_null AND c.sql_default IS NULL THEN '0'
                                  ELSE wb.map_initial(c) END)
            || wb.map_put(26, c.role = 'fields' AND (c.number = ANY (t.unique_columns)) IS TRUE)
            || wb.map_put(27, c.role = 'fields' AND (c.name = ANY (t.cascaded_columns)) IS TRUE)
            || wb.map_put(7, quote_ident(c.name)) || wb.map_put(8, c.sql_type)
            || wb.map_put(9, c.type::bigint) || wb.map_put(11, c.not_null)
            || wb.map_put(10, CASE WHEN from_zero THEN '0' ELSE c.sql_default END)
            || wb.map_put(12, c.generated) || wb.map_put(13, c.identity)
            || wb.map_put(20, array_position(t.key_order, c.number::int2) - 1)
            || wb.map_put(21, CASE WHEN c.typmod >= 0 THEN c.typmod END)
            || (SELECT coalesce(string_agg(wb.map_put(22, label), '' ORDER BY n), '')
                  FROM unnest(c.labels) WITH ORDINALITY AS l (label, n) WHERE c.role = 'key');
    ELSIF c.role = 'key' THEN -- ordinary keys must stay ordinary
        field := field || wb.map_put(21, CASE WHEN m.key_types[i] = 'bpchar'
                              THEN substring(m.declared_key_types[i], '[(]([0-9]+)[)]')::int + 4 END)
            || (SELECT coalesce(string_agg(wb.map_put(22, enumlabel::text), '' ORDER BY oid), '')
                  FROM pg_enum
                 WHERE m.key_types[i] = 'enum' AND format_type(enumtypid, -1) = m.declared_key_types[i]);
    END IF;
    RETURN wb.map_put(5, field || wb.map_put(25, (SELECT id FROM wb.map_sequence(m, i))));
END
$$;

-- Would nodes that know only version 6 mishandle the mapping? They lock whole tables, which rights on columns
-- do not allow, and they do not look at policies. They would overwrite counters, and update events.
CREATE OR REPLACE FUNCTION wb.map_needs_version_7(m wb.mapping, t wb.map_table) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT NOT m.key_types <@ '{text, int2, int4, int8, uuid, date}' OR t.only_column_rights IS TRUE
    OR 'created' = ANY (m.roles) OR (m.time_zone <> 'UTC') IS TRUE OR m.row_security
    OR m.adds <> '{}' OR m.appends OR m.collection IS NOT NULL
    OR EXISTS (SELECT FROM unnest(t.columns) WHERE role = 'expires' AND type = 'int8'::regtype)
$$;

-- Nodes that know only version 7 would overwrite merged columns, and could not read the members' fields.
CREATE OR REPLACE FUNCTION wb.map_needs_version_8(m wb.mapping) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT m.merges <> '{}' OR (m.discards <> '{}') IS TRUE OR wb.map_has_member_fields(m)
$$;

-- Message Map.
CREATE OR REPLACE FUNCTION wb.map_encode(m wb.mapping, t wb.map_table, p_problem text[]) RETURNS bytea
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    facts bytea := int8send(hashtextextended(t::text, 0));
    expires wb.map_column := t.columns[array_position(m.roles, 'expires')];
    stamps wb.map_column := t.columns[array_position(m.roles, 'stamps')];
    parents bytea := '';
    parent bigint[];
    target text;
    constraints bytea;
BEGIN
    IF p_problem IS NULL AND m.discards <> '{}' THEN
        target := wb.map_conflict_target(m, t, quote_ident(current_user)::regrole);
        SELECT string_agg(wb.map_put(56, wb.map_put(1, name)
                   || (SELECT coalesce(string_agg(wb.map_put(2, i), ''), '') FROM unnest(fields) AS i)),
                   '' ORDER BY name COLLATE "C")
          INTO constraints FROM wb.map_constraints(m, t);
    END IF;
    FOR parent IN SELECT unnest(t.parents) WHERE p_problem IS NULL LOOP
        parents := parents || wb.map_put(35, wb.map_put(1, parent[1])
            || (SELECT coalesce(string_agg(wb.map_put(2, parent[i]), '' ORDER BY i), '')
                  FROM generate_series(2, cardinality(parent)) AS i));
    END LOOP;
    RETURN wb.map_put(1, m.id) || wb.map_put(2, m.pattern) || wb.map_put(3, m.literals[1])
        || wb.map_put(4, wb.map_table_name(m))
        || (SELECT string_agg(wb.map_encode_column(m, t, i, p_problem IS NOT NULL), '' ORDER BY i)
              FROM generate_subscripts(m.columns, 1) AS i)
        || wb.map_put(6, m.is_string) || wb.map_put(7, m.writes) || wb.map_put(8, m.creates)
        || wb.map_put(9, m.deletes) || wb.map_put(10, m.listed) || wb.map_put(16, wb.map_call(m))
        || wb.map_put(17, left(p_problem[2], 350)) || wb.map_put(18, p_problem[1])
        || coalesce(wb.map_varint(19 * 8 + 1) -- fixed64: the lowest byte first
            || (SELECT string_agg(substr(facts, i, 1), '' ORDER BY i DESC)
                  FROM generate_series(1, 8) AS i), '')
        || wb.map_put(20, t.oid::bigint) || wb.map_put(21, t.has_deferrable)
        || wb.map_put(22, t.has_after_triggers) || wb.map_put(30, t.cascades)
        || wb.map_put(31, t.cascades_itself) || wb.map_put(32, expires.not_null)
        || parents || wb.map_put(33, t.key_has_sequence) || wb.map_put(34, t.deletes_cascade)
        || wb.map_put(36, CASE WHEN m.max_age_ms IS NOT NULL THEN 8 WHEN wb.map_has_follows(m) THEN 7
                               WHEN wb.map_needs_version_8(m) THEN 6
                               WHEN wb.map_needs_version_7(m, t) THEN 5 END)
        || wb.map_put(37, expires.type::bigint) || wb.map_put(40, nullif(m.time_zone, 'UTC'))
        || wb.map_put(41, m.appends) || wb.map_put(43, stamps.type::bigint) || wb.map_put(44, m.row_security)
        || wb.map_put(45, array_position('{hash, set, zset}', m.collection)) || wb.map_put(46, m.braced)
        || wb.map_put(47, 'orphans' = ANY (m.discards)) || wb.map_put(48, 'duplicates' = ANY (m.discards))
        || wb.map_put(49, target = '')
        || wb.map_put(50, CASE WHEN p_problem IS NULL THEN expires.sql_default END)
        || wb.map_put(51, expires.sql_default IS NOT NULL AND wb.map_initial(expires) IS NULL)
        || wb.map_put(52, CASE WHEN p_problem IS NULL AND 'orphans' = ANY (m.discards)
                               THEN wb.map_orphan_sql(m, t) END)
        || wb.map_put(53, true) || wb.map_put(54, t.may_skip_inserts) || wb.map_put(55, nullif(target, ''))
        || coalesce(constraints, '') || wb.map_put(57, t.is_referenced) || wb.map_put(58, t.updates_cascade)
        || wb.map_put(59, CASE WHEN m.max_age_ms IS NULL THEN NULL -- with a cascade, as prompt as triggers
               WHEN EXISTS (SELECT FROM wb.map_unseen_cascades(m)) THEN 100 ELSE m.max_age_ms END);
END
$$;

-- A table reaches more tables by foreign keys than each one that it references, except within a cycle.
CREATE OR REPLACE FUNCTION wb.map_parents_first() RETURNS SETOF wb.mapping
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
WITH RECURSIVE mapped AS MATERIALIZED (SELECT m.id, wb.map_table_oid(m) AS oid FROM wb.mapping AS m),
reached AS (
    TABLE mapped
    UNION
    SELECT r.id, k.confrelid FROM reached AS r JOIN pg_constraint AS k ON k.conrelid = r.oid
     WHERE k.confrelid IN (SELECT oid FROM mapped))
SELECT * FROM wb.mapping AS m
 ORDER BY (SELECT count(*) FROM reached AS r WHERE r.id = m.id), m.pattern COLLATE "C"
$$;

-- Each mapping as p_role finds it. No state of a table makes this fail, or exceed MAPS_BYTES_MAX: wb.map
-- accepts 400,000 bytes, which bounds the broken ones but for their messages.
CREATE OR REPLACE FUNCTION wb.map_describe(p_role regrole)
RETURNS TABLE (m wb.mapping, t wb.map_table, problem text[], encoded bytea)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    room int := 500000;
BEGIN
    FOR m IN SELECT * FROM wb.map_parents_first() LOOP
        t := NULL;
        BEGIN
            t := wb.map_facts(m, p_role);
            problem := wb.map_problem(m, t, p_role);
            encoded := wb.map_encode(m, t, problem);
            IF length(encoded) > room AND problem IS NULL THEN
                RAISE program_limit_exceeded USING MESSAGE = 'the defaults of its columns are too long';
            END IF;
            room := room - length(encoded);
        EXCEPTION WHEN data_exception OR program_limit_exceeded OR internal_error OR plpgsql_error
                  OR syntax_error_or_access_rule_violation THEN
            problem := ARRAY[SQLSTATE, wb.map_table_name(m) || ': ' || SQLERRM];
            encoded := wb.map_encode(m, t, problem);
        END;
        RETURN NEXT;
    END LOOP;
END
$$;

CREATE OR REPLACE FUNCTION wb.map_encode_all() RETURNS bytea
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN wb.map_put(1, (SELECT maps FROM wb.meta))
        || (SELECT coalesce(string_agg(wb.map_put(2, encoded), '' ORDER BY ordinality), '')
              FROM wb.map_describe(quote_ident(current_user)::regrole) WITH ORDINALITY);
END
$$;
