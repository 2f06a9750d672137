-- The keys of a new mapping that are in table entry, where nobody would find them any more.

-- A range of the primary key: UTF-8 has no byte 255. The range may have many other keys (user:1:cart), so
-- a regular expression rules out most of them cheaply.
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

-- Streams and collections cannot be moved, and nobody would find such keys any more. Expired ones do not
-- count.
CREATE OR REPLACE FUNCTION wb.map_refuse_stored_keys(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.map_refuse('keys of %s are in %s.entry, such as %s: delete them', form.pattern,
                (wb.map_home()).schema::text, encode(e.key, 'escape'))
       FROM unnest(ARRAY[m, CASE WHEN m.appends THEN wb.map_events(m) ELSE wb.map_as_written(m) END]) AS form,
            wb.map_entries(form, 20001) AS e
      WHERE (m.appends OR m.collection IS NOT NULL) AND NOT e.expired;
END
$$;

-- The bytes of a name or value in entry.fields (proto/fields_json.h).
CREATE OR REPLACE FUNCTION wb.map_unescape(p_text text) RETURNS bytea
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN p_text ~ E'^\\\\x([0-9a-fA-F]{2})*$' THEN p_text::bytea ELSE convert_to(p_text, 'UTF8') END
$$;

-- The columns that an entry sets, with their values as SQL.
CREATE OR REPLACE FUNCTION wb.map_entry_columns(m wb.mapping, t wb.map_table, e wb.map_entry)
RETURNS TABLE (name text, role text, literal text)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    parts bytea[] := wb.map_split_key(m, e.key);
    texts bytea[] := parts;
    f record;
    i int;
BEGIN
    IF m.is_string <> (e.fields IS NULL) THEN
        PERFORM wb.map_refuse('it is a %s', CASE WHEN m.is_string THEN 'hash' ELSE 'string' END);
    ELSIF octet_length(e.value) > 1048576 THEN
        PERFORM wb.map_refuse('it has more than 1 MiB, the limit of a mapped row');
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

-- What an entry does with column c, as SQL; NULL is nothing. p_literal is from map_entry_columns.
CREATE OR REPLACE FUNCTION wb.map_move_column(m wb.mapping, c wb.map_column, p_literal text,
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
    updated := CASE m.merges ->> c.name WHEN 'highest' THEN format('greatest(%I, %s)', c.name, updated)
                                        WHEN 'lowest' THEN format('least(%I, %s)', c.name, updated)
                                        WHEN 'once' THEN NULL ELSE updated END;
END
$$;

-- The statements that write an entry to its row.
CREATE OR REPLACE FUNCTION wb.map_move_sql(m wb.mapping, t wb.map_table, e wb.map_entry,
    OUT updates text, OUT inserts text)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    target text := wb.map_table_name(m);
BEGIN
    PERFORM wb.map_refuse('it is a %s', e.type) WHERE e.fields IS NOT NULL AND e.type <> 'hash';
    PERFORM wb.map_refuse('follows does not go with moves: write it with SQL, and delete the key')
      WHERE wb.map_has_follows(m);
    IF 'citext' = ANY (m.key_types) THEN
        PERFORM wb.map_refuse('a citext in a key must be in lower case: rename or delete the key')
           FROM unnest(m.key_types, wb.map_split_key(m, e.key)) AS k (type, bytes),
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
      LEFT JOIN wb.map_entry_columns(m, t, e) AS w ON quote_ident(c.name) = w.name AND c.role = w.role,
           wb.map_move_column(m, c, w.literal)
     WHERE w.name IS NOT NULL OR c.role = 'expires' AND c.not_null AND c.sql_default IS NULL;
END
$$;

-- Run a statement with the search_path and time zone that the application's triggers expect. Returns the
-- number of rows. The SET clauses restore both settings.
CREATE OR REPLACE FUNCTION wb.map_execute(p_sql text, p_path text, p_zone text DEFAULT NULL) RETURNS bigint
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

-- A stored number may be a total, or only the increments that a program has buffered. So it must neither
-- replace a count nor be added to one.
CREATE OR REPLACE FUNCTION wb.map_refuse_moved_counts(m wb.mapping, t wb.map_table, e wb.map_entry,
    p_path text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    matches text;
    counted text;
BEGIN
    SELECT string_agg(moved.matches, ' AND '),
           string_agg(w.name || ' OPERATOR(pg_catalog.<>) 0', ' OR ') FILTER (WHERE c.name = ANY (m.adds))
      INTO matches, counted
      FROM unnest(t.columns) AS c
      JOIN wb.map_entry_columns(m, t, e) AS w ON quote_ident(c.name) = w.name AND c.role = w.role,
           wb.map_move_column(m, c, w.literal) AS moved;
    IF counted IS NOT NULL AND wb.map_execute(
        format('SELECT FROM %s WHERE %s AND (%s)', wb.map_table_name(m), matches, counted), p_path) > 0 THEN
        PERFORM wb.map_refuse('its row has a count already, which the key would replace: if the keys are '
            'increments, add them to the table with SQL (see view entry_text), and delete them; if they are '
            'totals, map with moves but without adds, and then again with adds and replaces');
    END IF;
END
$$;

-- Delete an entry, and return it; NULLs if it is gone. Batches are running, so an entry that was only read
-- could change. From now on they set its key aside, like any locked row.
CREATE OR REPLACE FUNCTION wb.map_take_entry(p_key bytea, p_path text, OUT e wb.map_entry)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM pg_catalog.set_config('search_path', p_path, true);
    DELETE FROM wb.entry WHERE key OPERATOR(pg_catalog.=) p_key
    RETURNING key, value, version, expires_at, fields, type INTO e;
END
$$;

-- Move the entries or refuse, and return their number. Expired entries are deleted. The table's writers wait
-- meanwhile, so the number is limited. p_path is the search_path for the application's triggers.
CREATE OR REPLACE FUNCTION wb.map_move_entries(m wb.mapping, p_moves boolean, p_path text) RETURNS bigint
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp
SET TimeZone = 'UTC' SET DateStyle = ISO SET bytea_output = hex
SET extra_float_digits = 1 SET standard_conforming_strings = on AS $$
DECLARE
    t wb.map_table := wb.map_facts(m, (wb.map_home()).nodes);
    n bigint;
    total bigint;
    next_key bytea;
    e wb.map_entry;
    statements record;
    written bigint;
BEGIN
    SELECT count(*), count(*) FILTER (WHERE NOT expired) INTO total, n FROM wb.map_entries(m, 20001);
    IF total > 20000 THEN
        PERFORM wb.map_refuse('more than 20,000 keys of %s are in %s.entry, too many for moves => true: copy '
            'them by INSERT ... SELECT, and delete them', m.pattern, (wb.map_home()).schema::text);
    ELSIF n > 0 AND (p_moves AND m.writes) IS NOT TRUE THEN
        PERFORM wb.map_refuse('%s keys of %s are in %s.entry: delete them, or move them to %s with '
            'moves => true, which needs writes, and overwrites the rows. Buffered increments must be added '
            'with SQL instead', n::text, m.pattern, (wb.map_home()).schema::text, wb.map_table_name(m));
    END IF;
    n := 0;
    BEGIN
        FOR next_key IN SELECT key FROM wb.map_entries(m, total::int) LOOP
            e := wb.map_take_entry(next_key, p_path);
            CONTINUE WHEN e.key IS NULL OR e.expires_at <= now();
            PERFORM wb.map_refuse('it was written just now') WHERE (p_moves AND m.writes) IS NOT TRUE;
            statements := wb.map_move_sql(m, t, e);
            PERFORM wb.map_refuse_moved_counts(m, t, e, p_path) WHERE m.adds <> '{}';
            written := wb.map_execute(statements.updates, p_path, m.time_zone);
            IF written = 0 AND m.creates THEN
                written := wb.map_execute(statements.inserts, p_path, m.time_zone);
            END IF;
            IF written = 0 THEN
                PERFORM wb.map_refuse('it has no row, and creates => false or a trigger forbids one');
            END IF;
            n := n + 1;
        END LOOP;
    EXCEPTION WHEN OTHERS THEN
        RAISE EXCEPTION 'key % cannot be moved to %: %', pg_catalog.encode(next_key, 'escape'),
            wb.map_table_name(m), SQLERRM USING ERRCODE = SQLSTATE;
    END;
    RETURN n;
END
$$;

-- At COMMIT: stop the batches, and move the keys that they have stored since wb.map. That takes the rights
-- and the search_path of its caller. If the role has changed, wb.map_commit refuses such keys.
CREATE OR REPLACE FUNCTION wb.map_move_arrivals() RETURNS trigger
LANGUAGE plpgsql SET lock_timeout = '2s' SET jit = off AS $$
BEGIN
    IF pg_catalog.texteq(current_user,
           pg_catalog.current_setting(pg_catalog.concat('wbcache.mover_', NEW.id), true)) THEN
        PERFORM wb.map_announce(NEW.id);
        PERFORM wb.map_move_entries(m, true, pg_catalog.current_setting('search_path'))
           FROM wb.mapping AS m WHERE m.id OPERATOR(pg_catalog.=) NEW.id;
    END IF;
    RETURN NULL;
EXCEPTION WHEN lock_not_available THEN
    RAISE EXCEPTION 'a transaction has held the fence rows or keys of % for 2 s: nothing was changed; '
        'try again', NEW.pattern USING ERRCODE = SQLSTATE;
END
$$;
