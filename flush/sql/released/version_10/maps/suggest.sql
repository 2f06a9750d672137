-- wb.suggest: calls of wb.map for a table, from its types, keys and DEFAULTs, and from the columns that the
-- caller names. The name of a table or a column decides nothing. Nothing here locks or reads the table, or
-- needs a right on any table. So wb.map_facts and wb.map_home are not used, and rights are left to wb.map.

-- For a command. JSON's escapes keep a text on one line, and both redis-cli and SQL read them.
CREATE OR REPLACE FUNCTION wb.map_quote_word(p_text text) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN p_text ~ '^[[:alnum:]_.:{}+-]+$' THEN p_text ELSE to_json(p_text)::text END
$$;

CREATE OR REPLACE FUNCTION wb.map_quote_literal(p_text text) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN p_text !~ '[[:cntrl:]]' THEN quote_literal(p_text)
            ELSE 'E''' || replace(substr(left(to_json(p_text)::text, -1), 2), '''', '''''') || '''' END
$$;

-- The columns of a table. is_filled: PostgreSQL makes up the value. is_counter is cautious: ids and secret
-- numbers have no DEFAULT 0; a smallint, or a CHECK with a list or a range, is a code; a decimal is money.
CREATE OR REPLACE FUNCTION wb.map_suggest_columns(p_table oid)
RETURNS TABLE (number int2, name text, type name, category "char", is_writable boolean, is_filled boolean,
    is_required boolean, is_unique boolean, is_reference boolean, is_counter boolean, is_time boolean,
    sql_default text, may_be_key boolean, sample text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT attnum, c.name, typname, typcategory, c.has_stable_text AND NOT c.cuts AND NOT is_computed,
       is_computed OR typname = 'uuid' AND given <> '', c.not_null AND given = '' AND NOT is_computed,
       attnum = ANY (wb.map_unique_columns(p_table, family, '{-1}')),
       attnum IN (SELECT unnest(conkey) FROM pg_constraint WHERE conrelid = p_table AND contype = 'f'),
       typname IN ('int4', 'int8') AND given ~ '^[('']*0[)'']*(::[a-z]+)?$' AND NOT EXISTS (
           SELECT FROM pg_constraint WHERE conrelid = p_table AND attnum = ANY (conkey)
              AND conbin::text ~ 'SCALARARRAYOPEXPR|BOOLEXPR'),
       typname IN ('timestamp', 'timestamptz'), given,
       c.deterministic AND (wb.map_added_key_type(c) IS NOT NULL
                            OR c.type = ANY ('{text, varchar, int2, int4, int8, uuid, date}'::regtype[])),
       CASE typname WHEN 'date' THEN '2026-05-01' WHEN 'inet' THEN '192.0.2.7' WHEN 'bytea' THEN 'ab'
           WHEN 'timestamp' THEN '2026-05-01 08:00:00' WHEN 'timestamptz' THEN '2026-05-01 08:00:00+00'
           WHEN 'uuid' THEN '00000000-0000-4000-8000-000000000007' ELSE coalesce(c.labels[1], '7') END
  FROM unnest(wb.map_column_facts(jsonb_populate_record(NULL::wb.mapping, jsonb_build_object('columns',
           ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = p_table))), p_table, 0)) AS c
  JOIN pg_attribute ON attrelid = p_table AND attnum = c.number
  JOIN pg_type ON oid = c.type, concat(c.sql_default) AS given,
       array_append(ARRAY(SELECT inhrelid FROM pg_inherits WHERE inhparent = p_table), p_table) AS family,
       LATERAL (SELECT c.generated OR c.identity OR given ~ 'nextval[(]' AS is_computed) AS found
$$;

-- The key that a client most likely knows, of those that wb.map accepts; or NULL. That is the primary key,
-- unless another key has a date or only references. A client cannot give a new row its serial id.
CREATE OR REPLACE FUNCTION wb.map_suggest_key(p_table oid, p_named text[], p_creates boolean) RETURNS int2[]
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT array_agg(number ORDER BY category = 'S', i) -- only the last text may contain the separator
  FROM pg_index AS x, generate_series(0, indnkeyatts - 1) AS i, wb.map_suggest_columns(p_table), pg_attribute
 WHERE indrelid = p_table AND indisunique AND indisvalid AND indpred IS NULL AND number = indkey[i]
   AND attrelid = p_table AND attnum = number AND attcollation = indcollation[i]
   AND may_be_key AND name !~ '[<>]' AND (is_writable OR NOT p_creates)
   AND (type <> 'citext' OR (SELECT opcintype <> 'text'::regtype FROM pg_opclass WHERE oid = indclass[i]))
   AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = p_table AND indnkeyatts = x.indnkeyatts
                      AND NOT indimmediate AND indkey::int2[] @> (x.indkey::int2[])[:indnkeyatts - 1])
 GROUP BY indexrelid, indisprimary, indnkeyatts
HAVING count(DISTINCT number) = indnkeyatts AND indnkeyatts <= 8
 ORDER BY p_named <> '{}' AND p_named <@ array_agg(name), p_creates AND bool_or(is_filled),
          NOT bool_or(is_filled) AND (bool_or(category = 'D') OR bool_and(is_reference)) DESC,
          indisprimary DESC, indnkeyatts, indexrelid LIMIT 1
$$;

-- The mapping that writes the named columns of rows, or else their counters and times. roles has the argument
-- of wb.map for each column. If problem is not NULL, it says why there is no such mapping.
CREATE OR REPLACE FUNCTION wb.map_suggest_rows(p_table oid, p_prefix text, p_named text[], p_creates boolean)
RETURNS TABLE (problem text, pattern text, roles jsonb, example text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH c AS (
    SELECT *, array_position(key, number) AS place, CASE
        WHEN number = ANY (key) THEN 'key'
        WHEN NOT is_writable OR p_named <> '{}' AND name <> ALL (p_named) THEN NULL
        WHEN p_named = '{}' AND (is_unique OR is_reference OR NOT (is_counter OR is_time)) THEN NULL
        -- A time that the insert sets is mostly the row's creation or expiry, unless it is all there is.
        WHEN p_named = '{}' AND is_time AND (is_required OR sql_default <> '')
             AND count(*) FILTER (WHERE is_counter OR is_time) OVER () > 1 THEN NULL
        WHEN number IN (SELECT unnest(conkey) FROM pg_constraint WHERE conrelid = p_table AND contype = 'p')
            THEN CASE WHEN p_creates THEN 'once' END
        WHEN is_unique OR is_reference THEN 'fields'
        WHEN is_time OR type = 'date' THEN 'highest'
        WHEN category = 'N' AND type <> 'oid' THEN 'adds' ELSE 'fields' END AS role
      FROM wb.map_suggest_columns(p_table), wb.map_suggest_key(p_table, p_named, p_creates) AS key),
parts AS (
    SELECT *, CASE WHEN lag(category) OVER (ORDER BY place) IN ('S', 'I') THEN '|' ELSE ':' END AS separator
      FROM c WHERE place IS NOT NULL)
SELECT CASE WHEN pattern IS NULL OR octet_length(convert_to(pattern, 'UTF8')) > 256
                THEN 'has no key that a client could give: put a unique index on what names a row'
            WHEN p_creates AND lacking IS NOT NULL
                THEN format('needs %s in a new row: name each such column, or give it a DEFAULT', lacking)
            WHEN roles IS NULL AND p_named = '{}' THEN 'has no column that is clearly a counter or a time'
            WHEN roles IS NULL THEN 'has these columns in its key: name others, or map a set with members'
            WHEN p_named = '{}' AND 'D' IN (SELECT category FROM parts)
                THEN 'has a date in its key, so counts would be lost without creates => true: see below'
       END, pattern, roles, example
  FROM (SELECT p_prefix || string_agg(separator || '<' || name || '>', '' ORDER BY place) AS pattern,
               p_prefix || string_agg(separator || sample, '' ORDER BY place) AS example FROM parts) AS k,
       (SELECT string_agg(name, ', ') AS lacking FROM c WHERE is_required AND role IS NULL) AS l,
       (SELECT jsonb_object_agg(name, role) AS roles -- A mapping writes at most 56 columns.
          FROM (SELECT * FROM c WHERE role <> 'key' ORDER BY number LIMIT 56) AS written) AS r
$$;

-- The mapping that inserts events, if they can fill a row, and if the table is shaped like a log or the
-- caller has asked for new rows. Nothing references a log, and its insert sets all its times. Its unique key,
-- if any, is a made-up id or has a time. is_likely: it cannot also be a table of counters or heartbeats.
CREATE OR REPLACE FUNCTION wb.map_suggest_events(p_table oid, p_named text[], p_creates boolean)
RETURNS TABLE (is_likely boolean, roles jsonb)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH columns AS (
    SELECT *, is_unique AND NOT is_filled AND NOT is_time AS is_given_key,
           is_time AND sql_default ~* '^(now|[a-z_]*timestamp)([(][0-9]?[)])?$' AS is_stamp
      FROM wb.map_suggest_columns(p_table)),
c AS (
    SELECT *, CASE
        WHEN name = ANY (p_named) THEN 'appends'
        WHEN NOT is_writable OR is_filled THEN NULL
        -- A client must be able to repeat a unique key.
        WHEN number = min(number) FILTER (WHERE is_stamp) OVER ()
             AND NOT (is_unique AND bool_or(is_given_key) OVER ()) THEN 'stamps'
        -- A flag or a state with a DEFAULT is for the application to change later.
        WHEN p_named = '{}' AND NOT (category IN ('B', 'E') AND sql_default <> '') THEN 'appends' END AS role
      FROM columns)
SELECT is_log AND NOT counts AND (given_keys = 0 OR is_by_time) AND (p_named = '{}' OR is_whole), roles
  FROM (SELECT jsonb_object_agg(name, role) FILTER (WHERE role IS NOT NULL) AS roles,
               count(*) FILTER (WHERE is_time) AS times, count(*) FILTER (WHERE is_given_key) AS given_keys,
               bool_or(is_time AND is_unique) OR NOT bool_or(is_unique) AS is_by_time,
               bool_or(is_given_key AND type = 'uuid' AND NOT is_reference) AS has_uuid,
               bool_or(is_time AND NOT is_required AND NOT is_stamp) AS has_later_time,
               bool_and(role IS NOT NULL OR is_filled) AS is_whole, bool_or(is_counter) AS counts FROM c
        HAVING count(*) FILTER (WHERE role = 'appends') BETWEEN 1 AND 56
           AND NOT bool_or((is_required OR is_given_key) AND role IS NULL)) AS facts,
       LATERAL (SELECT NOT EXISTS (SELECT FROM pg_constraint WHERE confrelid = p_table) AND NOT has_later_time
                   AND (times = 1 OR times > 1 AND is_by_time)
                   AND (given_keys = 0 OR NOT counts AND (is_by_time OR given_keys = 1 AND has_uuid))
               AS is_log) AS shape
 WHERE is_log OR p_creates
$$;

-- What a mapping allows, and where it makes a write do something else than in SQL.
CREATE OR REPLACE FUNCTION wb.map_suggest_notes(p_table oid, p_roles jsonb) RETURNS SETOF text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH c AS (SELECT *, p_roles ->> name AS role FROM wb.map_suggest_columns(p_table) WHERE p_roles ? name),
notes (place, subject, note) AS (
    SELECT 1, name, CASE role
        WHEN 'adds' THEN 'WB.ADD adds to it, even below 0; a number that is no counter belongs in fields'
        WHEN 'highest' THEN 'an earlier time is ignored; a time that may go back belongs in fields'
        WHEN 'fields' THEN 'each write replaces it' WHEN 'once' THEN 'only the insert sets it'
        WHEN 'stamps' THEN 'gets the time of the XADD' END FROM c
    UNION
    SELECT 2, conname, 'tested only at the flush; a write that breaks it is acknowledged, then quarantined'
      FROM c JOIN pg_attribute ON attrelid = p_table AND attnum = number
      JOIN pg_constraint ON conrelid = p_table AND number = ANY (conkey) OR contypid = atttypid
     WHERE contype IN ('c', 'f', 'p', 'u', 'x') AND role <> 'stamps'
    UNION
    SELECT 3, 'trigger ' || tgname, 'runs at the flush, as the nodes'' role, and once for merged writes'
      FROM pg_trigger WHERE tgrelid = p_table AND NOT tgisinternal AND tgenabled IN ('O', 'A')
    UNION
    SELECT 4, 'row-level security', 'does not hold for clients of the cache' FROM pg_class
     WHERE oid = p_table AND relrowsecurity
    UNION
    SELECT 5, 'other columns', 'a trigger slows your SQL on them; for none, add max_age => 10 (seconds)'
      FROM wb.map_suggest_columns(p_table)
     WHERE is_writable AND NOT is_unique AND NOT p_roles ? name AND NOT p_roles @? '$.* ? (@ == "appends")')
SELECT string_agg(subject, ', ' ORDER BY subject) || ': ' || note FROM notes
 WHERE note IS NOT NULL GROUP BY place, note ORDER BY place, note
$$;

-- The lines of one proposal. Only rows have p_example_key. The command to try reads: a write would stay.
CREATE OR REPLACE FUNCTION wb.map_suggest_lines(p_home regnamespace, p_table regclass, p_number int,
    p_pattern text, p_roles jsonb, p_example_key text, p_creates boolean) RETURNS SETOF text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN line ^@ '--' THEN regexp_replace(line, '[[:cntrl:]]', ' ', 'g') ELSE line END
  FROM (SELECT string_agg(role || ' => ' || wb.map_quote_literal(CASE role WHEN 'stamps' THEN names[1]
                   ELSE array_replace(names, '*', '*=*')::text END), ', ' ORDER BY role) AS arguments,
               (SELECT string_agg(wb.map_quote_word(key) || ' <value>', ' ' ORDER BY key)
                  FROM jsonb_each_text(p_roles) WHERE value <> 'stamps') AS fields
          FROM (SELECT value AS role, array_agg(key ORDER BY key) AS names FROM jsonb_each_text(p_roles)
                 GROUP BY value) AS roles) AS a,
       unnest(ARRAY[format('-- %s. %s', p_number, CASE
               WHEN p_example_key IS NULL THEN 'Events, only if this is a log: clients can insert any rows'
               WHEN p_creates THEN 'Rows: a write inserts a missing row, and none is deleted'
               ELSE 'Existing rows: none is inserted or deleted; a WB.ADD without a row is dropped' END),
           CASE WHEN p_example_key IS NOT NULL THEN '--    Clients can read these columns, set them (HSET) '
               'and clear them (HDEL): remove any that they must not' END]
           || ARRAY(SELECT '--    ' || wb.map_suggest_notes(p_table, p_roles))
           || ARRAY[format('SELECT %s.map(%s, %s, %s%s%s);', p_home, wb.map_quote_literal(p_pattern),
                  wb.map_quote_literal(p_table::text), arguments,
                  CASE WHEN p_example_key IS NOT NULL AND NOT p_creates THEN ', creates => false' END,
                  CASE WHEN p_example_key IS NOT NULL THEN ', deletes => false' END),
              format(CASE WHEN p_example_key IS NULL THEN '-- Write: XADD %s * %s'
                          ELSE '-- Write: WB.ADD %s %s' END, wb.map_quote_word(p_pattern), fields),
              '-- Try: HGETALL ' || wb.map_quote_word(p_example_key), '']) AS line WHERE line IS NOT NULL
$$;

CREATE OR REPLACE FUNCTION wb.suggest("table" regclass, columns text[], creates boolean DEFAULT false)
RETURNS SETOF text LANGUAGE plpgsql STABLE STRICT SET search_path = pg_catalog, pg_temp SET jit = off AS $$
DECLARE
    home regnamespace := (SELECT typnamespace FROM pg_type WHERE oid = pg_typeof(NULL::wb.meta));
    is_mapped boolean := 'wbcache_changed' IN (SELECT tgname FROM pg_trigger WHERE tgrelid = "table");
    m wb.mapping;
    t wb.map_table;
    prefix text;
    reason text;
    s record;
    n int := 0;
BEGIN
    WITH RECURSIVE family (oid) AS (
        SELECT "table"::oid UNION SELECT inhrelid FROM pg_inherits, family WHERE inhparent = oid)
    SELECT nspname, c.relname, c.oid, c.relkind, c.relispartition, bool_and(f.relpersistence = 'p'),
           bool_or(f.relkind = 'f'), EXISTS (SELECT FROM pg_rewrite WHERE ev_class = c.oid),
           c.relkind = 'r' AND count(*) > 1 -- A table with heirs can only take events.
      INTO m.table_schema, m.table_name, t.oid, t.kind, t.is_partition, t.is_logged, t.has_foreign_part,
           t.has_rules_or_heirs, m.appends
      FROM pg_class AS c JOIN pg_namespace AS o ON o.oid = relnamespace, family JOIN pg_class AS f USING (oid)
     WHERE c.oid = "table" GROUP BY 1, 2, 3, 4, 5;
    prefix := regexp_replace(lower(concat(nullif(m.table_schema, 'public') || '.', m.table_name)),
        '[^[:alnum:]_.]+', '_', 'g');
    IF has_table_privilege('wb.mapping', 'SELECT') THEN
        is_mapped := EXISTS (SELECT FROM wb.mapping AS o WHERE wb.map_table_oid(o) = t.oid);
        WHILE EXISTS (SELECT FROM wb.mapping WHERE split_part(ltrim(pattern, '{'), ':', 1) = prefix) LOOP
            prefix := prefix || '_';
        END LOOP;
    END IF;
    reason := CASE WHEN t.oid IS NULL THEN format('there is no table %s', "table")
        WHEN m.table_schema = 'pg_catalog' OR quote_ident(m.table_schema) = home::text
            THEN format('%s is not a table of the application', "table")
        WHEN is_mapped THEN format('%s is mapped already: see %s.maps', "table", home)
        ELSE (wb.map_table_problem(m, t, NULL))[2] END;
    IF reason IS NOT NULL THEN
        RETURN NEXT '-- ' || regexp_replace(reason, '[[:cntrl:]]', ' ', 'g');
        RETURN;
    END IF;
    PERFORM wb.map_refuse('name 1 to 56 columns that the application writes')
      WHERE cardinality(columns) > 56 OR creates AND columns = '{}';
    PERFORM wb.map_refuse(CASE WHEN number IS NULL THEN '%s has no column "%s": its columns are %s'
                ELSE '%s.%I is generated, or has a type that clients cannot write: leave it out' END,
                "table"::text, name, (SELECT string_agg(name, ', ') FROM wb.map_suggest_columns(t.oid)))
       FROM unnest(columns) AS name LEFT JOIN wb.map_suggest_columns(t.oid) USING (name)
      WHERE is_writable IS NOT TRUE;
    FOR s IN SELECT 1 AS rank, CASE WHEN m.appends THEN 'has children by INHERITS' ELSE problem END AS why,
                    pattern, roles, example FROM wb.map_suggest_rows(t.oid, prefix, columns, creates)
             UNION ALL
             SELECT CASE WHEN is_likely THEN 0 ELSE 2 END, NULL, prefix, roles, NULL
               FROM wb.map_suggest_events(t.oid, columns, creates) ORDER BY rank
    LOOP
        IF s.why IS NOT NULL THEN
            reason := format('%s %s', "table", s.why);
        ELSE
            n := n + 1;
            RETURN QUERY SELECT wb.map_suggest_lines(home, t.oid, n, s.pattern, s.roles, s.example, creates);
        END IF;
    END LOOP;
    PERFORM wb.map_refuse('%s. For a log, name all that an event fills, and say creates => true', reason)
      WHERE n = 0 AND columns <> '{}';
    RETURN QUERY SELECT regexp_replace('-- ' || line, '[[:cntrl:]]', ' ', 'g') FROM unnest(ARRAY[
        CASE WHEN n = 0 OR creates THEN reason END,
        CASE WHEN columns = '{}' THEN format('For more, name the columns that the application writes often: '
            '%s.suggest(%L, ''{a, b}'')', home, "table") END,
        CASE WHEN NOT creates THEN format('For new rows, as of daily totals or a log: '
            '%s.suggest(%L, ''{a, b}'', creates => true)', home, "table") END]) AS line WHERE line <> '';
END
$$;
COMMENT ON FUNCTION wb.suggest(regclass, text[], boolean) IS 'Calls of map() that write the given columns.';

CREATE OR REPLACE FUNCTION wb.suggest("table" regclass) RETURNS SETOF text
LANGUAGE sql STABLE STRICT SET search_path = pg_catalog, pg_temp AS $$
SELECT wb.suggest("table", '{}')
$$;
COMMENT ON FUNCTION wb.suggest(regclass) IS 'Calls of map() for counters, times and events.';
