-- Mappings with appends: the keys of the pattern are streams, and each event of a stream is one INSERT.
-- The keys of events must agree with proto/maps/map_key.c.

-- p_named has the arguments of wb.map that name columns.
CREATE FUNCTION wb.map_check_appends(p_named jsonb, p_inserts boolean, p_listed boolean, p_moves boolean)
RETURNS void LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.map_refuse('appends cannot be combined with %s: %s', argument, CASE
                WHEN argument IN ('bumps', 'created') THEN 'stamps names a column for the time of an event'
                ELSE 'the cache only inserts events, and never reads, updates or deletes them' END)
       FROM jsonb_object_keys(p_named - '{appends, stamps}'::text[]) AS argument;
    IF NOT p_inserts THEN
        PERFORM wb.map_refuse('appends needs writes and creates: each event is a new row');
    ELSIF p_listed THEN
        PERFORM wb.map_refuse('appends cannot be combined with listed: events are read with SQL');
    ELSIF p_moves THEN
        PERFORM wb.map_refuse('appends cannot be combined with moves: a stored key is not an event');
    END IF;
END
$$;

-- wb.map_parse for the pattern of streams or collections, which needs no placeholder. p_inner and p_outer are
-- words for errors, such as 'an event' and 'stream'.
CREATE FUNCTION wb.map_parse_outer(p_pattern text, p_inner text, p_outer text,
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

-- m with the pattern of its events' keys: {stream}:id, or stream:id if the stream has a hash tag. The id is
-- two numbers with a dash between them.
CREATE FUNCTION wb.map_events(m wb.mapping) RETURNS wb.mapping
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

-- The forms of m's keys, each with its automaton (wb.map_steps). The first is that of m.literals. No
-- placeholder of an event has a brace.
CREATE FUNCTION wb.map_key_forms(m wb.mapping)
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

-- For a mapping that has just been stored. wb.map_make_room has compared the first forms.
CREATE FUNCTION wb.map_check_key_forms(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.map_refuse('a key could fit both %s and %s: choose another prefix',
                ours.name, rtrim(theirs.name, ','))
       FROM wb.mapping AS o, wb.map_key_forms(m) AS ours, wb.map_key_forms(o) AS theirs
      WHERE o.id <> m.id AND (m.appends OR o.appends OR coalesce(m.collection, o.collection) IS NOT NULL)
        AND CASE WHEN (ours.is_second OR theirs.is_second)
                      AND (ours.prefix ^@ theirs.prefix OR theirs.prefix ^@ ours.prefix)
                 THEN wb.map_overlap(ours.steps, theirs.steps) END;
END
$$;

-- Streams and collections cannot be moved, and nobody would find such keys any more. Expired ones do not
-- count.
CREATE FUNCTION wb.map_refuse_stored_keys(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.map_refuse('keys of %s are in %s.entry, such as %s: delete them', form.pattern,
                (wb.map_home()).schema::text, encode(e.key, 'escape'))
       FROM unnest(ARRAY[m, CASE WHEN m.appends THEN wb.map_events(m) ELSE wb.map_as_written(m) END]) AS form,
            wb.map_entries(form, 20001) AS e
      WHERE (m.appends OR m.collection IS NOT NULL) AND NOT e.expired;
END
$$;

-- Correct the facts of a table of events, whose partitions and heirs are p_family. The nodes need no index
-- of it, and neither update nor delete its rows. An INSERT ignores heirs. Only a table without a unique index
-- can have a foreign partition.
CREATE FUNCTION wb.map_event_facts(t wb.map_table, p_family oid[]) RETURNS wb.map_table
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    t.has_unique_key := true;
    t.key_order := NULL;
    t.key_has_sequence := false;
    t.cascades_itself := false;
    t.deletes_cascade := false;
    t.has_rules_or_heirs := EXISTS (SELECT FROM pg_rewrite WHERE ev_class = t.oid);
    t.has_foreign_part := EXISTS (SELECT FROM pg_class WHERE oid = ANY (p_family[2:]) AND relkind = 'f');
    RETURN t;
END
$$;
