-- More fields of message Maps (version_6/encode.sql).

-- The type of placeholder i. It follows an integer column that has been widened. A column that is gone may
-- have been widened, too, and no key of a row may turn into an ordinary one.
CREATE FUNCTION wb.map_key_type(m wb.mapping, c wb.map_column, i int) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN m.key_types[i] IN ('int2', 'int4') AND (c.type = 'int8'::regtype) IS NOT FALSE THEN 'int8'
            WHEN m.key_types[i] = 'int2' AND c.type = 'int4'::regtype THEN 'int4'
            ELSE m.key_types[i] END
$$;

-- Is it a counter that an insert must set?
CREATE FUNCTION wb.map_is_zeroed(c wb.map_column) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT c.role = 'bumps' AND NOT c.sql_type ^@ 'timestamp' AND c.not_null AND c.sql_default IS NULL
$$;

CREATE OR REPLACE FUNCTION wb.map_encode_column(m wb.mapping, t wb.map_table, i int, p_broken boolean)
RETURNS bytea LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    c wb.map_column := t.columns[i];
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
        || wb.map_put(5, m.literals[i + 1]) || wb.map_put(23, m.columns[i] = ANY (m.adds));
    IF NOT p_broken THEN
        field := field
            || wb.map_put(6, CASE WHEN c.role = 'fields' AND m.collection IS NULL THEN wb.map_initial(c) END)
            || wb.map_put(7, quote_ident(c.name)) || wb.map_put(8, c.sql_type)
            || wb.map_put(9, c.type::bigint) || wb.map_put(10, c.sql_default) || wb.map_put(11, c.not_null)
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
    RETURN wb.map_put(5, field);
END
$$;

-- Would nodes that know only version 6 mishandle the mapping? They lock whole tables, which rights on columns
-- do not allow, and they do not look at policies. They would overwrite counters, and update events.
CREATE FUNCTION wb.map_needs_version_7(m wb.mapping, t wb.map_table) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT NOT m.key_types <@ '{text, int2, int4, int8, uuid, date}' OR t.only_column_rights IS TRUE
    OR 'created' = ANY (m.roles) OR (m.time_zone <> 'UTC') IS TRUE OR m.row_security
    OR m.adds <> '{}' OR m.appends OR m.collection IS NOT NULL
    OR EXISTS (SELECT FROM unnest(t.columns) WHERE role = 'expires' AND type = 'int8'::regtype)
$$;

ALTER FUNCTION wb.map_encode RENAME TO map_encode_6;
CREATE FUNCTION wb.map_encode(m wb.mapping, t wb.map_table, p_problem text[]) RETURNS bytea
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    encoded bytea := wb.map_encode_6(m, t, p_problem);
    parent bigint[];
BEGIN
    FOR parent IN SELECT unnest(t.parents) WHERE p_problem IS NULL LOOP
        encoded := encoded || wb.map_put(35, wb.map_put(1, parent[1])
            || (SELECT string_agg(wb.map_put(2, parent[i]), '' ORDER BY i)
                  FROM generate_series(2, cardinality(parent)) AS i));
    END LOOP;
    RETURN encoded || wb.map_put(33, t.key_has_sequence) || wb.map_put(34, t.deletes_cascade)
        || wb.map_put(36, CASE WHEN wb.map_needs_version_7(m, t) THEN 5 END)
        || wb.map_put(37, (t.columns[array_position(m.roles, 'expires')]).type::bigint)
        || wb.map_put(40, nullif(m.time_zone, 'UTC')) || wb.map_put(41, m.appends)
        || wb.map_put(43, (t.columns[array_position(m.roles, 'stamps')]).type::bigint)
        || wb.map_put(44, m.row_security)
        || wb.map_put(45, array_position('{hash, set, zset}', m.collection)) || wb.map_put(46, m.braced);
END
$$;
