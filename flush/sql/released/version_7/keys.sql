-- Keys of more types (version_6/pattern.sql). For these, a mapping's declared_key_types has the type beneath
-- all domains, with its length or precision, because that decides which keys exist.

COMMENT ON COLUMN wb.mapping.key_types IS 'For each placeholder: text, int2, int4, int8, uuid, date, bpchar, '
    'enum, timestamptz, timestamp, inet, bytea or citext.';

-- NULL for other types.
CREATE FUNCTION wb.map_added_key_type(c wb.map_column) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN typtype = 'e' THEN 'enum'
            WHEN oid = ANY ('{bpchar, timestamptz, timestamp, inet, bytea}'::regtype[]) THEN typname::text
            WHEN typname = 'citext' THEN (
                SELECT 'citext' FROM pg_extension WHERE extname = 'citext' AND extnamespace = typnamespace)
            END
  FROM pg_type WHERE oid = c.type
$$;

ALTER FUNCTION wb.map_fit RENAME TO map_fit_6;
CREATE FUNCTION wb.map_fit(m wb.mapping) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    columns wb.map_column[];
    types text[];
    declared text[];
BEGIN
    IF m.appends AND NOT pg_has_role((SELECT relowner FROM pg_class WHERE oid = wb.map_table_oid(m)), 'USAGE')
    THEN
        RAISE insufficient_privilege USING MESSAGE = format(
            'only the owner of %s may map it: that lets clients of the cache insert', wb.map_table_name(m));
    END IF;
    m := wb.map_fit_6(m);
    columns := wb.map_column_facts(m, m.numbers_of, (wb.map_home()).nodes);
    types := m.key_types;
    declared := m.declared_key_types;
    FOR i IN 1 .. cardinality(types) LOOP
        IF types[i] IS NULL THEN
            types[i] := wb.map_added_key_type(columns[i]);
            declared[i] := format_type((columns[i]).type, (columns[i]).typmod);
        END IF;
    END LOOP;
    m.key_types := types;
    m.declared_key_types := declared;
    RETURN m;
END
$$;

-- Is a text the one spelling of a value of placeholder i? For a timestamp, it has the right form already.
CREATE FUNCTION wb.map_part_fits(m wb.mapping, i int, p_bytes bytea) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    part text := convert_from(p_bytes, 'UTF8');
    most int := substring(m.declared_key_types[i], '[(]([0-9]+)[)]');
BEGIN
    RETURN CASE m.key_types[i]
        WHEN 'enum' THEN EXISTS (SELECT FROM pg_enum WHERE enumlabel::text = part
                                    AND enumtypid = to_regtype(m.declared_key_types[i]))
        WHEN 'bpchar' THEN part !~ ' $' AND (length(part) <= most) IS NOT FALSE
        WHEN 'inet' THEN abbrev(part::inet) = part
        WHEN 'bytea' THEN part ~ '^([0-9a-f]{2})*$'
        WHEN 'citext' THEN part !~ '[A-Z]'
        ELSE (length(substring(part FROM '[.]([0-9]+)')) <= most) IS NOT FALSE END;
EXCEPTION WHEN invalid_text_representation THEN
    RETURN false;
END
$$;

-- An inet may contain the literal that follows it. It is the longest one behind which the key still fits.
CREATE FUNCTION wb.map_read_inet(m wb.mapping, i int, p_rest bytea) RETURNS bytea
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    suffix bytea := convert_to(m.literals[i + 1], 'UTF8');
    tail wb.mapping := m;
BEGIN
    tail.literals := m.literals[i + 1:];
    tail.key_types := m.key_types[i + 1:];
    tail.declared_key_types := m.declared_key_types[i + 1:];
    FOR n IN REVERSE length('ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff/127') .. 1 LOOP
        CONTINUE WHEN substr(p_rest, n + 1, length(suffix)) <> suffix;
        CONTINUE WHEN NOT wb.map_part_fits(m, i, substr(p_rest, 1, n));
        IF wb.map_split_key(tail, substr(p_rest, n + 1)) IS NOT NULL THEN
            RETURN substr(p_rest, 1, n);
        END IF;
    END LOOP;
    RETURN NULL;
END
$$;

CREATE OR REPLACE FUNCTION wb.map_split_key(m wb.mapping, p_key bytea) RETURNS bytea[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET TimeZone = 'UTC' SET DateStyle = ISO AS $$
DECLARE
    joined bytea := convert_to(m.literals[1], 'UTF8');
    rest bytea;
    suffix bytea;
    ascii text;
    moment text := '^[0-9]{4}-[0-9]{2}-[0-9]{2} [0-9]{2}:[0-9]{2}:[0-9]{2}(?:[.][0-9]+)?';
    parts bytea[] := '{}';
BEGIN
    FOR i IN 1 .. cardinality(m.key_types) LOOP
        rest := substr(p_key, length(joined) + 1);
        suffix := convert_to(m.literals[i + 1], 'UTF8');
        ascii := encode(substr(rest, 1, 36), 'escape');
        IF m.key_types[i] NOT IN ('text', 'bpchar', 'enum', 'inet', 'bytea', 'citext') THEN
            parts[i] := convert_to(CASE m.key_types[i]
                WHEN 'int2' THEN substring(ascii FROM '^-?[0-9]+')::int2::text
                WHEN 'int4' THEN substring(ascii FROM '^-?[0-9]+')::int4::text
                WHEN 'int8' THEN substring(ascii FROM '^-?[0-9]+')::int8::text
                WHEN 'uuid' THEN ascii::uuid::text
                WHEN 'timestamptz' THEN substring(ascii FROM moment)::timestamptz::text
                WHEN 'timestamp' THEN substring(ascii FROM moment)::timestamp::text
                ELSE to_jsonb(substring(ascii FROM '^[0-9]{4}-[0-9]{2}-[0-9]{2}')::date) ->> 0 END, 'UTF8');
        ELSIF i = cardinality(m.key_types) THEN
            parts[i] := substr(rest, 1, length(rest) - length(suffix));
        ELSIF m.key_types[i] = 'inet' THEN
            parts[i] := wb.map_read_inet(m, i, rest);
        ELSE
            parts[i] := substr(rest, 1, position(suffix IN rest) - 1);
        END IF;
        IF m.key_types[i] NOT IN ('text', 'int2', 'int4', 'int8', 'uuid', 'date') THEN
            IF NOT wb.map_part_fits(m, i, parts[i]) THEN
                RETURN NULL;
            END IF;
        END IF;
        joined := joined || parts[i] || suffix;
    END LOOP;
    RETURN CASE WHEN convert(joined, 'UTF8', 'UTF8') = p_key THEN parts END;
EXCEPTION WHEN data_exception THEN
    RETURN NULL;
END
$$;

CREATE OR REPLACE FUNCTION wb.map_steps(m wb.mapping) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    digit text := '=0123456789';
    steps text[];
    other text;
BEGIN
    FOR i IN 1 .. cardinality(m.literals) LOOP
        other := CASE WHEN m.braced AND i < cardinality(m.key_types) THEN '!}' ELSE '!' END;
        steps := steps || ARRAY(SELECT '=' || unnest(string_to_array(m.literals[i], NULL))) || CASE
            WHEN m.key_types[i] LIKE 'int_' THEN ARRAY[digit || '-', '*0123456789']
            WHEN m.key_types[i] = 'uuid' THEN ARRAY(
                SELECT CASE WHEN n IN (9, 14, 19, 24) THEN '=-' ELSE digit || 'abcdef' END
                  FROM generate_series(1, 36) AS n)
            WHEN m.key_types[i] = 'date' THEN ARRAY(
                SELECT CASE WHEN n IN (5, 8) THEN '=-' ELSE digit END FROM generate_series(1, 10) AS n)
            WHEN m.key_types[i] ^@ 'timestamp' THEN ARRAY[digit, '*0123456789-: .+']
            WHEN m.key_types[i] = 'inet' THEN ARRAY[digit || 'abcdef:', '*0123456789abcdef:./']
            WHEN m.key_types[i] = 'bytea' THEN ARRAY['*0123456789abcdef']
            WHEN i < cardinality(m.key_types) AND length(m.literals[i + 1]) = 1
                THEN ARRAY[other || m.literals[i + 1]]
            WHEN m.key_types[i] IS NOT NULL THEN ARRAY[other] END;
    END LOOP;
    RETURN steps;
END
$$;

CREATE OR REPLACE FUNCTION wb.map_entries(m wb.mapping, p_limit int)
RETURNS TABLE (key bytea, expired boolean) LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT e.key, (e.expires_at <= now()) IS TRUE FROM wb.entry AS e
 WHERE e.key >= convert_to(m.literals[1], 'UTF8')
   AND e.key < convert_to(m.literals[1], 'UTF8') || decode('ff', 'hex')
   AND encode(e.key, 'hex') ~ (
       SELECT '^' || string_agg(encode(convert_to(literal, 'UTF8'), 'hex') || CASE
                  WHEN type IS NULL THEN '$' WHEN type !~ '^(int.|uuid|date)$' THEN '.*'
                  ELSE '(?:2d|3[0-9]|6[1-6])+' END,
                  '' ORDER BY n)
         FROM unnest(m.literals, m.key_types) WITH ORDINALITY AS part (literal, type, n))
   AND wb.map_split_key(m, e.key) IS NOT NULL
 LIMIT p_limit
$$;
