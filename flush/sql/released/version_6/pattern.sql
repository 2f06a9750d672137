-- Patterns and their keys. All of this must agree with proto/maps/map_key.c.

CREATE FUNCTION wb.map_parse(p_pattern text, OUT literals text[], OUT columns text[])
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

-- The texts of a key's columns, in UTF-8. NULL: it is no key of the mapping.
CREATE FUNCTION wb.map_split_key(m wb.mapping, p_key bytea) RETURNS bytea[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    joined bytea := convert_to(m.literals[1], 'UTF8');
    rest bytea;
    suffix bytea;
    ascii text;
    parts bytea[];
BEGIN
    FOR i IN 1 .. cardinality(m.key_types) LOOP
        rest := substr(p_key, length(joined) + 1);
        suffix := convert_to(m.literals[i + 1], 'UTF8');
        ascii := encode(substr(rest, 1, 36), 'escape');
        IF m.key_types[i] <> 'text' THEN
            parts[i] := convert_to(CASE m.key_types[i]
                WHEN 'int2' THEN substring(ascii FROM '^-?[0-9]+')::int2::text
                WHEN 'int4' THEN substring(ascii FROM '^-?[0-9]+')::int4::text
                WHEN 'int8' THEN substring(ascii FROM '^-?[0-9]+')::int8::text
                WHEN 'uuid' THEN ascii::uuid::text
                ELSE to_jsonb(substring(ascii FROM '^[0-9]{4}-[0-9]{2}-[0-9]{2}')::date) ->> 0 END, 'UTF8');
        ELSIF i = cardinality(m.key_types) THEN
            parts[i] := substr(rest, 1, length(rest) - length(suffix));
        ELSE
            parts[i] := substr(rest, 1, position(suffix IN rest) - 1);
        END IF;
        joined := joined || parts[i] || suffix;
    END LOOP;
    RETURN CASE WHEN convert(joined, 'UTF8', 'UTF8') = p_key THEN parts END;
EXCEPTION WHEN data_exception THEN
    RETURN NULL;
END
$$;

-- An automaton that accepts the mapping's keys, and a few more. Each step is a sign and a set of characters:
-- '=' one of them, '*' any number of them, '!' any number of others.
CREATE FUNCTION wb.map_steps(m wb.mapping) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    digit text := '=0123456789';
    steps text[];
BEGIN
    FOR i IN 1 .. cardinality(m.literals) LOOP
        steps := steps || ARRAY(SELECT '=' || unnest(string_to_array(m.literals[i], NULL))) || CASE
            WHEN m.key_types[i] LIKE 'int_' THEN ARRAY[digit || '-', '*0123456789']
            WHEN m.key_types[i] = 'uuid' THEN ARRAY(
                SELECT CASE WHEN n IN (9, 14, 19, 24) THEN '=-' ELSE digit || 'abcdef' END
                  FROM generate_series(1, 36) AS n)
            WHEN m.key_types[i] = 'date' THEN ARRAY(
                SELECT CASE WHEN n IN (5, 8) THEN '=-' ELSE digit END FROM generate_series(1, 10) AS n)
            WHEN i < cardinality(m.key_types) AND length(m.literals[i + 1]) = 1
                THEN ARRAY['!' || m.literals[i + 1]]
            WHEN m.key_types[i] = 'text' THEN ARRAY['!'] END;
    END LOOP;
    RETURN steps;
END
$$;

-- Do two automata accept a common key? Find all pairs of steps that they can reach with the same text.
CREATE FUNCTION wb.map_overlap(a text[], b text[]) RETURNS boolean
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
