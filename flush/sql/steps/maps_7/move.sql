-- In wb.map (maps/map.sql, maps/move.sql), only the application's triggers get the caller's search_path.

-- Returns the number of rows.
CREATE FUNCTION wb.map_execute(p_sql text, p_path text) RETURNS bigint
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    n bigint;
BEGIN
    PERFORM pg_catalog.set_config('search_path', p_path, true);
    EXECUTE p_sql;
    GET DIAGNOSTICS n = ROW_COUNT;
    RETURN n;
END
$$;

CREATE OR REPLACE FUNCTION wb.map_move_sql(m wb.mapping, t wb.map_table, p_key bytea,
    OUT updates text, OUT inserts text)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    target text := wb.map_table_name(m);
BEGIN
    SELECT coalesce('UPDATE ' || target || ' SET '
                        || string_agg(name || ' = ' || CASE WHEN role <> 'bumps' THEN literal
                               ELSE regexp_replace(literal, '[+] 1$', 'OPERATOR(pg_catalog.+) 1') END, ', ')
                           FILTER (WHERE role <> 'key'),
                    'SELECT FROM ' || target)
               || ' WHERE ' || string_agg(name || ' OPERATOR(pg_catalog.=) ' || literal, ' AND ')
                               FILTER (WHERE role = 'key'),
           format('INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)', target,
               string_agg(name, ', ') FILTER (WHERE role <> 'bumps' OR literal = 'pg_catalog.now()'),
               string_agg(literal, ', ') FILTER (WHERE role <> 'bumps' OR literal = 'pg_catalog.now()'))
      INTO updates, inserts FROM wb.map_entry_columns(m, t, p_key);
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
                written := wb.map_execute(statements.updates, p_path);
                IF written = 0 AND m.creates THEN
                    written := wb.map_execute(statements.inserts, p_path);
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
