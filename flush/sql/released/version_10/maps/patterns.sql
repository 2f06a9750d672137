-- Patterns and their keys. All of this must agree with proto/maps/map_key.c.
--
-- With appends, the keys of the pattern are streams, and each event of a stream is one INSERT.
--
-- With members, a key of the pattern is a hash, a set or a sorted set, and each member is a row. Such a
-- mapping is stored as that of its rows, whose keys are {collection}:member, or collection:member if the
-- pattern has a hash tag. The member is the last column of the key, and the score or value is the only other
-- field. Only `pattern` is as the user wrote it.

-- ---- patterns ----

CREATE OR REPLACE FUNCTION wb.map_parse(p_pattern text, OUT literals text[], OUT columns text[])
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF octet_length(convert_to(p_pattern, 'UTF8')) > 256 THEN
        PERFORM wb.map_refuse('a pattern has at most 256 bytes');
    END IF;
    literals := regexp_split_to_array(p_pattern, '<[^<>]+>');
    columns := ARRAY(SELECT (regexp_matches(p_pattern, '<([^<>]+)>', 'g'))[1]);
    IF array_to_string(literals, '') ~ '[<>]' THEN
        PERFORM wb.map_refuse('pattern %L: < and > must enclose a column, as in user:<id>', p_pattern);
    ELSIF cardinality(columns) NOT BETWEEN 1 AND 8 THEN
        PERFORM wb.map_refuse('pattern %L must have 1 to 8 placeholders, as in user:<id>', p_pattern);
    ELSIF literals[1] = '' THEN
        PERFORM wb.map_refuse('pattern %L must begin with a literal, as in user:<id>', p_pattern);
    ELSIF '' = ANY (literals[:cardinality(columns)]) THEN
        PERFORM wb.map_refuse('pattern %L has adjacent placeholders: put a colon between them', p_pattern);
    END IF;
END
$$;

-- The part of a pattern that decides the slot of its keys.
CREATE OR REPLACE FUNCTION wb.map_hash_tag(p_pattern text) RETURNS text
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT coalesce(substring(p_pattern FROM '^[^{]*[{]([^}]+)[}]'), p_pattern)
$$;

-- wb.map_parse for the pattern of streams or collections, which needs no placeholder. p_inner and p_outer are
-- words for errors, such as 'an event' and 'stream'.
CREATE OR REPLACE FUNCTION wb.map_parse_outer(p_pattern text, p_inner text, p_outer text,
    OUT literals text[], OUT columns text[])
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    sample text;
BEGIN
    IF p_pattern = '' THEN
        PERFORM wb.map_refuse('the pattern is empty: name the %s, as in audit or views:<site>', p_outer);
    ELSIF p_pattern !~ '[<>]' AND octet_length(convert_to(p_pattern, 'UTF8')) <= 256 THEN
        literals := ARRAY[p_pattern];
        columns := '{}';
    ELSE
        SELECT * INTO literals, columns FROM wb.map_parse(p_pattern);
    END IF;
    sample := array_to_string(literals, 'x');
    IF sample ~ '[{}]' AND wb.map_hash_tag(sample) = sample THEN
        PERFORM wb.map_refuse('pattern %L has braces that are no hash tag, so %s would not have the '
            'slot of its %s: leave them out', p_pattern, p_inner, p_outer);
    END IF;
END
$$;

-- The literals and columns of the keys of the rows.
CREATE OR REPLACE FUNCTION wb.map_parse_members(p_pattern text, p_member text,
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
CREATE OR REPLACE FUNCTION wb.map_as_written(m wb.mapping) RETURNS wb.mapping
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

-- m with the pattern of its events' keys: {stream}:id, or stream:id if the stream has a hash tag. The id is
-- two numbers with a dash between them.
CREATE OR REPLACE FUNCTION wb.map_events(m wb.mapping) RETURNS wb.mapping
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    literals text[] := m.literals;
    n int := cardinality(literals);
BEGIN
    IF array_to_string(literals, '') !~ '[{]' THEN
        literals[1] := '{' || literals[1];
        literals[n] := literals[n] || '}';
        m.pattern := '{' || m.pattern || '}';
    END IF;
    literals[n] := literals[n] || ':';
    m.literals := literals || '{-, ""}'::text[];
    m.key_types := m.key_types || '{int8, int8}'::text[];
    m.pattern := m.pattern || ':<id>';
    RETURN m;
END
$$;

-- ---- keys ----

-- The key type of a column that is no integer, uuid, date, text or varchar; NULL if it has none. For these
-- types, declared_key_types has the type beneath all domains, with its length or precision, because that
-- decides which keys exist.
CREATE OR REPLACE FUNCTION wb.map_added_key_type(c wb.map_column) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN typtype = 'e' THEN 'enum'
            WHEN oid = ANY ('{bpchar, timestamptz, timestamp, inet, bytea}'::regtype[]) THEN typname::text
            WHEN typname = 'citext' THEN (
                SELECT 'citext' FROM pg_extension WHERE extname = 'citext' AND extnamespace = typnamespace)
            END
  FROM pg_type WHERE oid = c.type
$$;

-- The type of placeholder i. It follows an integer column that has been widened. A column that is gone may
-- have been widened, too, and no key of a row may turn into an ordinary one.
CREATE OR REPLACE FUNCTION wb.map_key_type(m wb.mapping, c wb.map_column, i int) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN m.key_types[i] IN ('int2', 'int4') AND (c.type = 'int8'::regtype) IS NOT FALSE THEN 'int8'
            WHEN m.key_types[i] = 'int2' AND c.type = 'int4'::regtype THEN 'int4'
            ELSE m.key_types[i] END
$$;

-- Is a text the one spelling of a value of placeholder i? For a timestamp, it has the right form already.
CREATE OR REPLACE FUNCTION wb.map_part_fits(m wb.mapping, i int, p_bytes bytea) RETURNS boolean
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
CREATE OR REPLACE FUNCTION wb.map_read_inet(m wb.mapping, i int, p_rest bytea) RETURNS bytea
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

-- The texts of a key's columns, in UTF-8. NULL: it is no key of the mapping.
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

-- ---- overlaps ----

-- An automaton that accepts the mapping's keys, and a few more. Each step is a sign and a set of characters:
-- '=' one of them, '*' any number of them, '!' any number of others.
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

-- The forms of m's keys, each with its automaton (wb.map_steps). The first is that of m.literals. No
-- placeholder of an event has a brace.
CREATE OR REPLACE FUNCTION wb.map_key_forms(m wb.mapping)
RETURNS TABLE (is_second boolean, name text, prefix text, steps text[])
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT false, m.pattern, m.literals[1], wb.map_steps(m)
UNION ALL
SELECT true, format('the events of %s, which are kept as %s,', m.pattern, e.pattern), e.literals[1],
       ARRAY(SELECT CASE WHEN step ^@ '!' THEN step || '{}' ELSE step END
               FROM unnest(wb.map_steps(e)) AS step)
  FROM wb.map_events(m) AS e WHERE m.appends
UNION ALL
SELECT true, m.pattern, c.literals[1], wb.map_steps(c)
  FROM wb.map_as_written(m) AS c WHERE m.collection IS NOT NULL
$$;

-- Do two automata accept a common key? Find all pairs of steps that they can reach with the same text.
CREATE OR REPLACE FUNCTION wb.map_overlap(a text[], b text[]) RETURNS boolean
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
WITH RECURSIVE reached (i, j) AS (
    VALUES (1, 1)
    UNION
    SELECT next.i, next.j
      FROM reached AS r,
           LATERAL (VALUES (left(a[r.i], 1), substr(a[r.i], 2), left(b[r.j], 1), substr(b[r.j], 2)))
               AS s (a_sign, a_set, b_sign, b_set),
           LATERAL (VALUES
               (r.i + 1, r.j, a_sign <> '='),
               (r.i, r.j + 1, b_sign <> '='),
               (r.i + (a_sign = '=')::int, r.j + (b_sign = '=')::int,
                CASE WHEN a_sign = '!' THEN translate(b_set, a_set, '') <> ''
                     WHEN b_sign = '!' THEN translate(a_set, b_set, '') <> ''
                     ELSE translate(a_set, b_set, '') <> a_set END)) AS next (i, j, possible)
     WHERE next.possible)
SELECT EXISTS (SELECT FROM reached WHERE i > cardinality(a) AND j > cardinality(b))
$$;
