-- In wb.map (version_6/map.sql, version_6/move.sql), only the application's triggers get the caller's
-- search_path.

-- Returns the number of rows. The SET clauses restore both settings.
CREATE FUNCTION wb.map_execute(p_sql text, p_path text, p_zone text DEFAULT NULL) RETURNS bigint
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET TimeZone = 'UTC' AS $$
DECLARE
    n bigint;
BEGIN
    PERFORM pg_catalog.set_config('TimeZone', coalesce(p_zone, 'UTC'), true);
    PERFORM pg_catalog.set_config('search_path', p_path, true);
    EXECUTE p_sql;
    GET DIAGNOSTICS n = ROW_COUNT;
    RETURN n;
END
$$;

-- What an entry does with column c, as SQL; NULL is nothing. p_literal is from map_entry_columns.
CREATE FUNCTION wb.map_move_column(m wb.mapping, c wb.map_column, p_literal text,
    OUT matches text, OUT updated text, OUT inserted text)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    inserted := p_literal;
    IF c.role = 'key' THEN
        IF c.type = 'bytea'::regtype THEN
            inserted := format($f$pg_catalog.decode(pg_catalog.encode(%s, 'escape'), 'hex')$f$, p_literal);
        END IF;
        matches := format('%I OPERATOR(pg_catalog.=) %s', c.name, inserted);
        IF wb.map_added_key_type(c) IN ('enum', 'citext') THEN -- see flush/tables/table_sql.c
            SELECT format('%I::%s.%I OPERATOR(%s.=) %s', c.name, typnamespace::regnamespace, typname,
                       CASE typtype WHEN 'e' THEN 'pg_catalog' ELSE typnamespace::regnamespace END, inserted)
              INTO matches FROM pg_type WHERE oid = c.type;
        END IF;
    ELSIF c.role = 'bumps' AND NOT c.sql_type ^@ 'timestamp' THEN
        updated := format('coalesce(%I, 0) OPERATOR(pg_catalog.+) 1', c.name);
        inserted := CASE WHEN wb.map_is_zeroed(c) THEN '0' END;
    ELSIF c.role = 'created' THEN
        inserted := 'pg_catalog.now()';
    ELSIF c.role = 'expires' AND p_literal IS NULL THEN -- the key never expires, and the column is NOT NULL
        inserted := (wb.map_move_column(m, c, '''infinity''')).inserted;
    ELSIF c.role = 'expires' AND c.type = 'int8'::regtype THEN -- the limit is that of table_sql.c
        inserted := least(
            floor(extract(epoch FROM btrim(p_literal, '''')::timestamptz) * 1000), 253402300799000);
        updated := inserted;
    ELSIF c.role = 'expires' THEN
        inserted := p_literal || '::pg_catalog.timestamptz';
        updated := inserted;
    ELSIF c.role = 'fields' AND m.time_zone <> 'UTC' THEN
        inserted := format('%s.map_from_utc_text(%s, (NULL::%s).%I)', (wb.map_home()).schema, p_literal,
            wb.map_table_name(m), c.name);
        updated := inserted;
    ELSE
        updated := inserted;
    END IF;
END
$$;

CREATE OR REPLACE FUNCTION wb.map_move_sql(m wb.mapping, t wb.map_table, p_key bytea,
    OUT updates text, OUT inserts text)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    target text := wb.map_table_name(m);
BEGIN
    PERFORM wb.map_refuse('it is a %s', e.type) FROM wb.entry AS e
      WHERE e.key = p_key AND e.fields IS NOT NULL AND e.type <> 'hash';
    IF 'citext' = ANY (m.key_types) THEN
        PERFORM wb.map_refuse('a citext in a key must be in lower case: rename or delete the key')
           FROM unnest(m.key_types, wb.map_split_key(m, p_key)) AS k (type, bytes),
                convert_from(bytes, 'UTF8') AS part
          WHERE type = 'citext' AND lower(part COLLATE "default") <> part;
    END IF;
    SELECT coalesce('UPDATE ' || target || ' SET '
                        || string_agg(quote_ident(c.name) || ' = ' || updated, ', '),
                    'SELECT FROM ' || target) || ' WHERE ' || string_agg(matches, ' AND '),
           format('INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)', target,
               string_agg(quote_ident(c.name), ', ') FILTER (WHERE inserted IS NOT NULL),
               string_agg(inserted, ', '))
      INTO updates, inserts
      FROM unnest(t.columns) AS c
      LEFT JOIN wb.map_entry_columns(m, t, p_key) AS e ON quote_ident(c.name) = e.name AND c.role = e.role,
           wb.map_move_column(m, c, e.literal)
     WHERE e.name IS NOT NULL OR c.role = 'expires' AND c.not_null;
END
$$;

DROP FUNCTION wb.map_move_entries;
CREATE FUNCTION wb.map_move_entries(m wb.mapping, p_moves boolean, p_path text) RETURNS bigint
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp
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
                written := wb.map_execute(statements.updates, p_path, m.time_zone);
                IF written = 0 AND m.creates THEN
                    written := wb.map_execute(statements.inserts, p_path, m.time_zone);
                END IF;
                IF written = 0 THEN
                    PERFORM wb.map_refuse('it has no row, and creates => false or a trigger forbids one');
                END IF;
            END IF;
            PERFORM wb.map_execute(format('DELETE FROM %s.entry WHERE key OPERATOR(pg_catalog.=) %L',
                (wb.map_home()).schema, e.key), p_path);
        END LOOP;
    EXCEPTION WHEN OTHERS THEN
        RAISE EXCEPTION 'key % cannot be moved to %: %', pg_catalog.encode(e.key, 'escape'),
            wb.map_table_name(m), SQLERRM USING ERRCODE = SQLSTATE;
    END;
    RETURN n;
END
$$;
