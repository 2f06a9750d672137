-- wb.suggest: the likely calls of wb.map for a table. Nothing here locks or reads that table, or needs a
-- right on any table. So wb.map_facts and wb.map_home are not used, and rights are left to wb.map.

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

-- What each column seems to be for. guess is an argument of wb.map, or else secret or unfit. measure is score
-- or value, for a member. words has the form _last_seen_. initial is a DEFAULT that is a number. sample is a
-- value, spelled as in a key.
CREATE OR REPLACE FUNCTION wb.map_guess_columns(p_table oid)
RETURNS TABLE (number int2, name text, words text, guess text, measure text, required boolean,
    may_be_key boolean, type name, category "char", initial numeric, sample text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET TimeZone = 'UTC' SET DateStyle = ISO AS $$
SELECT attnum, c.name, words, CASE
    WHEN words ~ ('passw|passphrase|secret|credential|crypt(ed|ion)|api_?key|(token|hash|digest|salt)e?s?_|'
             '_(pass|pwd|pin|t?otp|mfa|ssn|cvv|jwt|cookie|(private|access|auth|signing|session)_key|'
             'card_number|(recovery|backup|reset|verification)_codes?)_') AND typcategory NOT IN ('D', 'B')
         AND NOT (is_number AND words ~ '_(count|id|tokens)_') THEN 'secret'
    WHEN NOT c.has_stable_text OR c.cuts THEN 'unfit'
    WHEN c.generated OR c.identity OR c.sql_default ~ 'nextval[(]|uuid[a-z0-9_]*[(]' THEN 'reads'
    WHEN is_stamp AND words ~ '^_(deleted|discarded|removed)_(at_|on_)?$' AND NOT c.not_null THEN 'deletes'
    WHEN is_stamp AND words ~ '^_(expir|valid_until)' THEN 'expires'
    WHEN is_stamp AND words ~ '^_(date_|time_?|last_)?(updated?|modified|changed)_'
         OR typname IN ('int2', 'int4', 'int8') AND words ~ '^_(lock|row)_?version_$' THEN 'bumps'
    WHEN is_time AND words ~ '_(first|earliest)'
         OR is_number AND words ~ '_(lowest|fastest|first_seen)_|_min_($|value|time|duration)' THEN 'lowest'
    WHEN is_time AND words ~ '_(last|latest|seen_|used_|active_|accessed_)' OR is_number AND words ~
         ('_(high|highest|highscore|best|peak|(last|time)_?(read|seen|used|active|access))_|'
          '_max_($|value|time|duration|score)') THEN 'highest'
    WHEN is_time AND (words ~ 'creat|insert|added|^_(at|ts|time|timestamp)_$'
                      OR words ~ 'ed_at_$' AND c.not_null) THEN 'created'
    WHEN words ~ '^_(id|uuid|guid)_$|referr?er|_(initial|landing|utm)_' THEN 'once'
    WHEN NOT is_number OR is_reference OR words ~ ('_price_|_(id|status|state|type|kind|level|position|order|'
             'priority|version|flags|rate|year|month|week|day|hour|limit|avg|at|unix)_$') THEN 'fields'
    WHEN stops_at_zero THEN 'nonnegative'
    WHEN initial = 0 OR words ~ ('(?<!ac|dis)count(er)?_|_(num|n|total|sum|times|(up|down)?votes|hits|visits|'
             '(page)?views|likes|clicks|downloads|plays|requests|tokens|spend|cost|score|points|credits|'
             'balance)_') THEN 'adds'
    ELSE 'fields' END,
    CASE WHEN is_number AND c.not_null AND words ~ 'score_|_(points|rating|xp|elo|karma)_' THEN 'score'
         WHEN words ~ '^_(quantity|qty|value)_$' THEN 'value' END,
    c.not_null AND c.sql_default IS NULL AND NOT c.generated AND NOT c.identity,
    c.deterministic AND (wb.map_added_key_type(c) IS NOT NULL
                         OR c.type = ANY ('{text, varchar, int2, int4, int8, uuid, date}'::regtype[])),
    typname, typcategory, initial,
    CASE typname WHEN 'date' THEN current_date::text WHEN 'uuid' THEN '00000000-0000-4000-8000-000000000007'
        WHEN 'timestamp' THEN date_trunc('hour', now()::timestamp)::text WHEN 'bytea' THEN 'ab'
        WHEN 'timestamptz' THEN date_trunc('hour', now())::text WHEN 'json' THEN '{}' WHEN 'jsonb' THEN '{}'
        ELSE CASE typcategory WHEN 'N' THEN '7' WHEN 'B' THEN 'true' WHEN 'E' THEN c.labels[1]
            WHEN 'A' THEN '{}' WHEN 'I' THEN '192.0.2.7' WHEN 'D' THEN '10:00' WHEN 'T' THEN '10:00'
            WHEN 'R' THEN 'empty' WHEN 'G' THEN '(0,0)' ELSE 'x' END END
  FROM unnest(wb.map_column_facts(jsonb_populate_record(NULL::wb.mapping, jsonb_build_object('columns',
           ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = p_table))), p_table, 0)) AS c
  JOIN pg_attribute ON attrelid = p_table AND attnum = c.number
  JOIN pg_type ON oid = c.type, LATERAL (SELECT
       '_' || lower(regexp_replace(c.name, '(?<=[a-z])(?=[A-Z])|[^[:alnum:]]+', '_', 'g')) || '_' AS words,
       c.type = ANY ('{int2, int4, int8, numeric, float4, float8}'::regtype[]) AS is_number,
       c.type = ANY ('{date, timestamp, timestamptz}'::regtype[]) AS is_time,
       c.type = ANY ('{timestamp, timestamptz}'::regtype[]) AS is_stamp,
       substring(c.sql_default FROM '^[('']*(-?[0-9]+[.]?[0-9]*)[)'']*(?:::.*)?$')::numeric AS initial,
       EXISTS (SELECT FROM pg_constraint WHERE conrelid = p_table AND contype = 'f' AND attnum = ANY (conkey))
           AS is_reference,
       -- CHECK (column >= 0), also of a domain. pg_get_constraintdef would lock the table.
       EXISTS (SELECT FROM pg_constraint JOIN pg_operator AS o ON o.oid = substring(conbin::text FROM
                   '[{]OPEXPR :opno ([0-9]+) [^{]*[{](?:VAR|COERCETODOMAINVALUE) [^{]*(?:[{]FUNCEXPR [^{]*)?'
                   '[{]CONST [^}]*:constvalue [48] [[][ 0]*[]]')::oid
                WHERE (conrelid = p_table AND conkey = ARRAY[attnum] OR contypid = atttypid)
                  AND oprname = '>=') AS stops_at_zero) AS found
$$;

-- The shapes that the table may have: counter, hash, expiring (a hash with expires), members or events. A
-- lower rank is more likely. key includes member, which is 0 in other shapes.
CREATE OR REPLACE FUNCTION wb.map_guess_shapes(p_table oid, p_name text)
RETURNS TABLE (rank int[], shape text, key int2[], member int2)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH c AS (SELECT * FROM wb.map_guess_columns(p_table)),
indexes AS ( -- as wb.map_facts accepts them. A natural key is no id that was made for the row.
    SELECT indisprimary, array_agg(number ORDER BY i) AS key, indnkeyatts AS length,
           bool_and(indimmediate) OVER (PARTITION BY array_agg(number ORDER BY number)) AS is_immediate,
           NOT bool_or(guess = 'reads' OR words = '_id_') AS is_natural, bool_or(category = 'D') AS has_time,
           bool_and(guess = 'secret') AS is_secret
      FROM pg_index, generate_series(0, indnkeyatts - 1) AS i, c, pg_attribute
     WHERE indrelid = p_table AND indisunique AND indisvalid AND indpred IS NULL AND number = indkey[i]
       AND may_be_key AND attrelid = p_table AND attnum = number AND attcollation = indcollation[i]
     GROUP BY indexrelid, indimmediate, indisprimary, indnkeyatts
    HAVING count(DISTINCT number) = indnkeyatts AND indnkeyatts <= 8),
keys AS ( -- A row with plain columns is a thing, such as a user, which is known by its primary key.
    SELECT *, row_number() OVER (ORDER BY is_secret, is_natural AND (length > 1 OR plain = 0) DESC, length,
                                          indisprimary DESC, key)::int AS place
      FROM indexes, LATERAL (
           SELECT count(*) FILTER (WHERE guess IN ('fields', 'secret') AND measure IS NULL) AS plain,
                  bool_or(guess IN ('adds', 'nonnegative', 'highest', 'lowest')) IS TRUE AS has_merges,
                  coalesce(min(measure), '') AS measure FROM c WHERE number <> ALL (key)) AS others
     WHERE is_immediate)
SELECT ARRAY[rank, place], shape, key, 0::int2
  FROM keys, LATERAL (VALUES (CASE measure WHEN 'value' THEN 6 ELSE 3 END, 'counter'), (4, 'hash'),
       (CASE WHEN p_name ~* 'session|cache' THEN 2 ELSE 7 END, 'expiring')) AS shapes (rank, shape)
 WHERE place = 1 OR is_natural AND length = 1 AND NOT is_secret
UNION ALL -- The members of a set are mostly people; those of a hash, such as a cart, are not.
SELECT ARRAY[CASE WHEN measure = 'score' AND plain <= 3 THEN 2 WHEN length = 1 OR has_time THEN 5
                  WHEN measure = 'value' OR plain <= 3 THEN 2 ELSE 5 END, place, n], 'members', key, number
  FROM keys, LATERAL (
       SELECT number, row_number() OVER (ORDER BY (words ~ '_(user|uid|account|player|person|owner|voter)')
                  = (keys.measure <> 'value') DESC, array_position(key, number) DESC)::int AS n
         FROM c WHERE number = ANY (key) AND guess <> 'secret' AND category <> 'D' AND words !~ 'type_$') AS m
 WHERE (place = 1 OR is_natural AND length = 1) AND (n = 1 OR n = 2 AND measure = '')
   AND (measure = 'score' OR length > 1 AND measure = 'value' OR NOT has_merges AND (length > 1 OR plain = 0))
UNION ALL
SELECT ARRAY[CASE
           WHEN EXISTS (SELECT FROM keys WHERE is_natural AND (has_merges OR length > 1 AND NOT has_time))
               THEN 9
           WHEN p_name ~* ('(event|(?<!b|cata)log|audit|history|(?<!re)view|click|visit|hit|download|'
               'reading|metric)s?$') THEN 1
           WHEN bool_or(guess = 'created') AND NOT bool_or(guess = 'bumps') THEN 5 ELSE 9 END],
       'events', '{}', 0::int2 FROM c
$$;

-- The argument of wb.map that each column gets in a shape, besides that of its measure; NULL for none. The
-- same in all rows: whether a command can insert a row. A count creates no row of a user or a token.
CREATE OR REPLACE FUNCTION wb.map_guess_roles(p_table oid, p_shape text, p_key int2[])
RETURNS TABLE (number int2, role text, is_measure boolean, is_unique boolean, creates boolean)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH guessed AS (
    SELECT *, number = ANY (p_key) AS in_key,
           number = min(number) FILTER (WHERE number <> ALL (p_key)) OVER (PARTITION BY guess) AS is_first
      FROM wb.map_guess_columns(p_table)),
c AS (
    SELECT *, p_shape = 'members' AND number = coalesce(min(number) FILTER (WHERE measure IS NOT NULL
               AND NOT in_key AND guess NOT IN ('secret', 'unfit', 'reads')) OVER (), 0) AS is_measure,
           EXISTS (SELECT FROM pg_index WHERE indrelid = p_table AND indisunique AND number = ANY (indkey)
                      AND NOT EXISTS (SELECT FROM guessed WHERE guess = 'reads' AND number = ANY (indkey)))
               AS is_unique,
           NOT bool_or(CASE WHEN guess = 'secret' AND p_shape = 'counter' AND cardinality(p_key) = 1 THEN true
               WHEN in_key THEN guess = 'reads'
               ELSE required AND (guess IN ('secret', 'unfit') OR p_shape = 'counter'
                    AND (guess IN ('fields', 'expires') OR guess = 'created' AND NOT is_first)) END)
               OVER () AS creates,
           count(*) OVER (ORDER BY in_key, required DESC, guess = 'fields', number) AS n
      FROM guessed)
SELECT number, CASE
    WHEN in_key OR guess IN ('secret', 'unfit') OR n > 55 THEN NULL -- A mapping writes at most 56 columns.
    WHEN guess = 'reads' OR guess IN ('once', 'created') AND NOT creates
        THEN CASE WHEN p_shape IN ('hash', 'expiring') THEN 'reads' END
    WHEN p_shape = 'events' AND guess = 'created' AND is_first AND type <> 'date' AND NOT is_unique
        THEN 'stamps' -- A client must be able to repeat a unique key.
    WHEN p_shape = 'events' THEN 'appends'
    WHEN guess IN ('adds', 'nonnegative', 'highest', 'lowest') THEN guess
    WHEN is_measure THEN NULL
    WHEN guess = 'once' OR guess = 'bumps' AND (creates OR p_shape <> 'counter')
         OR is_first AND (guess IN ('created', 'deletes') OR guess = 'expires' AND p_shape = 'expiring')
        THEN guess
    WHEN p_shape <> 'counter' THEN 'fields' END, is_measure, is_unique, creates
  FROM c
$$;

-- The words, the call and the command for a shape. No row if the columns do not make that shape. The command
-- fills the required columns, and shows another one.
CREATE OR REPLACE FUNCTION wb.map_suggestion(p_table oid, p_prefix text, p_shape text, p_key int2[],
    p_member int2) RETURNS TABLE (effect text, pattern text, arguments text, command text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH c AS (
    SELECT *, role IN ('adds', 'nonnegative') AS is_count,
           row_number() OVER (PARTITION BY role ORDER BY required AND creates, type <> 'text', number) = 1
               AND (p_shape = 'counter' OR role IN ('fields', 'appends')) AS is_example
      FROM wb.map_guess_columns(p_table) JOIN wb.map_guess_roles(p_table, p_shape, p_key) USING (number)),
placeholders AS ( -- Texts come last, because only the last one may have colons.
    SELECT concat(p_prefix, string_agg(':<' || name || '>', '')) AS pattern,
           concat(p_prefix, string_agg(':' || sample, '')) AS key, bool_or(name ~ '[<>]') AS has_brackets
      FROM (SELECT * FROM c WHERE number = ANY (p_key) AND number <> p_member
             ORDER BY category = 'S', array_position(p_key, number)) AS ordered),
found AS (
    SELECT creates, array_remove(array_agg(role), NULL) AS roles,
           bool_or(role = 'expires' AND type = 'timestamp') AS needs_zone,
           bool_or(required AND NOT is_measure AND role NOT IN ('created', 'bumps')) AS needs_fields,
           string_agg(wb.map_quote_word(name) || ' ' || wb.map_quote_word(CASE WHEN is_count THEN '1'
                   WHEN type ^@ 'timestamp' THEN to_char(timezone('UTC', now()), 'YYYY-MM-DD"T"HH24:MI:SS"Z"')
                   ELSE sample END), ' ' ORDER BY number)
               FILTER (WHERE is_measure OR (is_example OR required AND creates)
                   AND role NOT IN ('reads', 'created', 'stamps', 'bumps', 'expires', 'deletes')) AS pairs,
           CASE WHEN bool_or(creates AND is_count AND initial <> 0) THEN coalesce(
               array_agg(name) FILTER (WHERE is_count AND initial = 1), '{}') END AS from_zero,
           nullif(array_remove(ARRAY[CASE WHEN creates AND p_shape NOT IN ('hash', 'expiring') AND EXISTS (
                   SELECT FROM pg_constraint WHERE conrelid = p_table AND contype = 'f') THEN 'orphans' END,
               CASE WHEN bool_or(role = 'appends' AND is_unique) THEN 'duplicates' END], NULL), '{}')
               AS discards
      FROM c GROUP BY creates)
SELECT concat_ws('; ', CASE p_shape WHEN 'counter' THEN 'Counters, written without a read'
           WHEN 'events' THEN 'Events, a row for each'
           WHEN 'members' THEN format('A %s of %s, a row for each',
               CASE v.measure WHEN 'score' THEN 'sorted set' WHEN 'value' THEN 'hash' ELSE 'set' END, m.name)
           ELSE 'Rows as hashes' END,
           CASE WHEN NOT found.creates THEN 'the row must exist' END,
           CASE WHEN 'deletes' = ANY (roles) THEN 'a delete only marks the row'
                WHEN p_shape IN ('hash', 'expiring') THEN 'DEL deletes the row' END,
           CASE WHEN needs_zone THEN 'expired rows are deleted, so check the zone'
                WHEN 'expires' = ANY (roles) THEN 'expired rows are deleted' END,
           array_to_string(discards, ' and ') || ' are given up'),
       pattern,
       concat_ws(', ', 'members => ' || wb.map_quote_literal(m.name),
           v.measure || ' => ' || wb.map_quote_literal(v.name),
           (SELECT string_agg(role || ' => ' || wb.map_quote_literal(CASE
                       WHEN role IN ('stamps', 'created', 'expires', 'deletes') THEN names[1]
                       ELSE array_replace(names, '*', '*=*')::text END), ', ' ORDER BY strpos('appends '
                   'stamps fields adds nonnegative highest lowest once reads created bumps expires '
                   'deletes', role))
              FROM (SELECT role, array_agg(name ORDER BY number) AS names FROM c GROUP BY role) AS named),
           'from_zero => ' || wb.map_quote_literal(from_zero::text),
           CASE WHEN NOT found.creates AND p_shape = 'counter' AND 'deletes' <> ALL (roles)
                THEN 'creates => false, deletes => false' WHEN NOT found.creates THEN 'creates => false' END,
           CASE WHEN needs_zone THEN 'time_zone => ''UTC''' END, 'discards => ' || quote_literal(discards)),
       CASE WHEN p_shape = 'counter' THEN concat_ws(' ', 'WB.ADD', k, pairs)
            WHEN p_shape = 'events' THEN concat_ws(' ', 'XADD', k, '*', pairs)
            WHEN p_shape <> 'members' THEN coalesce('HSET ' || k || ' ' || pairs, 'HGETALL ' || k)
            WHEN needs_fields THEN format('HSET %s %s', wb.map_quote_word(key_of_member), pairs)
            WHEN v.measure = 'value' THEN concat_ws(' ', 'HSET', k, member, wb.map_quote_word(v.sample))
            WHEN v.is_count THEN concat_ws(' ', 'ZINCRBY', k, 5, member)
            WHEN v.measure = 'score' THEN concat_ws(' ', 'ZADD', k, 5, member)
            ELSE concat_ws(' ', 'SADD', k, member) END
  FROM placeholders, found LEFT JOIN c AS m ON m.number = p_member LEFT JOIN c AS v ON v.is_measure,
       wb.map_quote_word(key) AS k, wb.map_quote_word(m.sample) AS member,
       format('{%s}:%s', key, m.sample) AS key_of_member
 WHERE octet_length(convert_to(pattern, 'UTF8')) <= 256 AND has_brackets IS NOT TRUE AND CASE p_shape
       WHEN 'counter' THEN roles && '{adds, nonnegative, highest, lowest}'
       WHEN 'hash' THEN 'fields' = ANY (roles) OR 'once' = ANY (roles) AND NOT roles && '{adds, nonnegative}'
       WHEN 'expiring' THEN 'expires' = ANY (roles) AND roles && '{fields, adds, nonnegative, highest}'
       WHEN 'events' THEN found.creates AND 'appends' = ANY (roles) ELSE found.creates END
$$;

CREATE OR REPLACE FUNCTION wb.suggest("table" regclass) RETURNS SETOF text
LANGUAGE plpgsql STABLE STRICT SET search_path = pg_catalog, pg_temp SET jit = off AS $$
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
    FOR s IN SELECT rank, x.* FROM wb.map_guess_shapes(t.oid, m.table_name),
                    wb.map_suggestion(t.oid, prefix, shape, key, member) AS x
              WHERE reason IS NULL AND (shape = 'events' OR NOT m.appends) ORDER BY rank LIMIT 4
    LOOP
        EXIT WHEN n > 0 AND s.rank[1] = 9; -- the last resort
        n := n + 1;
        RETURN QUERY SELECT '' WHERE n > 1;
        RETURN NEXT regexp_replace(format('-- %s. %s', n, s.effect), '[[:cntrl:]]', ' ', 'g');
        RETURN NEXT format('SELECT %s.map(%s, %s, %s);', home, wb.map_quote_literal(s.pattern),
            wb.map_quote_literal("table"::text), s.arguments);
        RETURN NEXT '-- Try: ' || s.command;
    END LOOP;
    RETURN QUERY SELECT '-- ' || regexp_replace(coalesce(reason, "table" || ' has no unique key with a '
        'column to write, and no event could fill it: secrets are left out'), '[[:cntrl:]]', ' ', 'g')
     WHERE n = 0;
END
$$;
COMMENT ON FUNCTION wb.suggest IS
    'The likely calls of map() for a table, the most likely first; each with what it does, and a command for '
    'redis-cli. Columns that look like secrets are left out. Changes nothing.';
