-- The keys of a new mapping that are in table entry, where nobody would find them any more.

-- The bytes of a name or value in entry.fields (flush/fields_json.h).
CREATE FUNCTION wb.map_unescape(p_text text) RETURNS bytea
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN p_text ~ E'^\\\\x([0-9a-fA-F]{2})*$' THEN p_text::bytea ELSE convert_to(p_text, 'UTF8') END
$$;

-- The columns that an entry sets, with their values as SQL.
CREATE FUNCTION wb.map_entry_columns(m wb.mapping, t wb.map_table, p_key bytea)
RETURNS TABLE (name text, role text, literal text)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    parts bytea[] := wb.map_split_key(m, p_key);
    texts bytea[] := parts;
    e record;
    f record;
    i int;
BEGIN
    SELECT * INTO e FROM wb.entry WHERE key = p_key;
    IF m.is_string <> (e.fields IS NULL) THEN
        PERFORM wb.map_refuse('it is a %s', CASE WHEN m.is_string THEN 'hash' ELSE 'string' END);
    ELSIF e.expires_at < 'infinity' AND 'expires' <> ALL (m.roles) THEN
        PERFORM wb.map_refuse('it expires, and the mapping has no column for that');
    END IF;
    texts := array_append(texts, e.value);
    FOR f IN SELECT * FROM jsonb_each_text(e.fields) WHERE value IS NOT NULL LOOP
        i := array_position(m.fields, convert_from(wb.map_unescape(f.key), 'UTF8'));
        IF i IS NULL OR m.roles[i] = 'reads' THEN
            PERFORM wb.map_refuse('its field "%s" is not in fields', f.key);
        ELSIF wb.map_unescape(f.value) <> parts[i] THEN
            PERFORM wb.map_refuse('its field "%s" differs from the key', f.key);
        END IF;
        texts[i] := wb.map_unescape(f.value);
    END LOOP;
    RETURN QUERY
    SELECT quote_ident(c.name), c.role, CASE
           WHEN c.role = 'expires' THEN quote_nullable(e.expires_at)
           WHEN c.role = 'version' THEN quote_literal(e.version)
           WHEN c.role = 'deletes' THEN 'NULL'
           WHEN c.role = 'bumps' AND c.sql_type ^@ 'timestamp' THEN 'pg_catalog.now()'
           WHEN c.role = 'bumps' THEN format('coalesce(%I, 0) + 1', c.name)
           WHEN c.type = 'bytea'::regtype THEN quote_literal(texts[c.ordinality])
           ELSE quote_literal(convert_from(texts[c.ordinality], 'UTF8')) END
      FROM unnest(t.columns) WITH ORDINALITY AS c
     WHERE CASE WHEN c.role = 'expires' THEN e.expires_at IS NOT NULL
                ELSE c.field IS NULL OR texts[c.ordinality] IS NOT NULL END;
END
$$;

-- The statements that write an entry to its row.
CREATE FUNCTION wb.map_move_sql(m wb.mapping, t wb.map_table, p_key bytea, OUT updates text, OUT inserts text)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    target text := wb.map_table_name(m);
BEGIN
    SELECT coalesce('UPDATE ' || target || ' SET '
                        || string_agg(name || ' = ' || literal, ', ') FILTER (WHERE role <> 'key'),
                    'SELECT FROM ' || target)
               || ' WHERE ' || string_agg(name || ' = ' || literal, ' AND ') FILTER (WHERE role = 'key'),
           format('INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)', target,
               string_agg(name, ', ') FILTER (WHERE role <> 'bumps'),
               string_agg(literal, ', ') FILTER (WHERE role <> 'bumps'))
      INTO updates, inserts FROM wb.map_entry_columns(m, t, p_key);
END
$$;

-- A range of the primary key: UTF-8 has no byte 255. The range may have many other keys (user:1:cart), so
-- a regular expression rules out most of them cheaply.
CREATE FUNCTION wb.map_entries(m wb.mapping, p_limit int) RETURNS TABLE (key bytea, expired boolean)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT e.key, (e.expires_at <= now()) IS TRUE FROM wb.entry AS e
 WHERE e.key >= convert_to(m.literals[1], 'UTF8')
   AND e.key < convert_to(m.literals[1], 'UTF8') || decode('ff', 'hex')
   AND encode(e.key, 'hex') ~ (
       SELECT '^' || string_agg(encode(convert_to(literal, 'UTF8'), 'hex') || CASE
                  WHEN type IS NULL THEN '$' WHEN type = 'text' THEN '.*' ELSE '(?:2d|3[0-9]|6[1-6])+' END,
                  '' ORDER BY n)
         FROM unnest(m.literals, m.key_types) WITH ORDINALITY AS part (literal, type, n))
   AND wb.map_split_key(m, e.key) IS NOT NULL
 LIMIT p_limit
$$;

-- Move them or refuse, and return their number. Expired entries are deleted. The flush and the table's
-- writers wait meanwhile, so the number is limited.
-- The function has no search_path of its own: the application's triggers must find what they usually find.
CREATE FUNCTION wb.map_move_entries(m wb.mapping, p_moves boolean) RETURNS bigint LANGUAGE plpgsql
SET TimeZone = 'UTC' SET DateStyle = 'ISO, MDY' SET IntervalStyle = postgres SET bytea_output = hex
SET extra_float_digits = 1 SET standard_conforming_strings = on AS $$
DECLARE
    t wb.map_table := wb.map_facts(m, (wb.map_home()).nodes);
    n bigint;
    total bigint;
    e record;
    statements record;
    written bigint;
BEGIN
    SELECT count(*), count(*) FILTER (WHERE NOT expired) INTO total, n FROM wb.map_entries(m, 20001);
    IF total > 20000 THEN
        PERFORM wb.map_refuse('more than 20,000 keys of %s are in %s.entry, too many for moves => true: copy '
            'them by INSERT ... SELECT, and delete them', m.pattern, (wb.map_home()).schema::text);
    ELSIF n > 0 AND (p_moves AND m.writes) IS NOT TRUE THEN
        PERFORM wb.map_refuse('%s keys of %s are in %s.entry: delete them, or move them to %s with '
            'moves => true, which needs writes', n::text, m.pattern, (wb.map_home()).schema::text,
            wb.map_table_name(m));
    END IF;
    SELECT NULL::bytea AS key, false AS expired INTO e;
    BEGIN
        FOR e IN SELECT * FROM wb.map_entries(m, total::int) LOOP
            IF NOT e.expired THEN
                statements := wb.map_move_sql(m, t, e.key);
                EXECUTE statements.updates;
                GET DIAGNOSTICS written = ROW_COUNT;
                IF written = 0 AND m.creates THEN
                    EXECUTE statements.inserts;
                    GET DIAGNOSTICS written = ROW_COUNT;
                END IF;
                IF written = 0 THEN
                    PERFORM wb.map_refuse('it has no row, and creates => false or a trigger forbids one');
                END IF;
            END IF;
            DELETE FROM wb.entry WHERE key = e.key;
        END LOOP;
    EXCEPTION WHEN OTHERS THEN
        RAISE EXCEPTION 'key % cannot be moved to %: %', pg_catalog.encode(e.key, 'escape'),
            wb.map_table_name(m), SQLERRM USING ERRCODE = SQLSTATE;
    END;
    RETURN n;
END
$$;
