-- wb.suggest: the likely calls of wb.map for a table. Nothing here locks or reads that table, or needs a
-- right on any table. So wb.map_facts and wb.map_home are not used, and rights are left to wb.map.
--
-- Guesses from names can be wrong. So a call allows no more than its shape needs, and whatever it makes a
-- write do otherwise than in SQL is printed with it.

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

-- lastSeen and last_seen both give _last_seen_.
CREATE OR REPLACE FUNCTION wb.map_words(p_name text) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT '_' || lower(regexp_replace(p_name, '(?<=[a-z])(?=[A-Z])|[^[:alnum:]]+', '_', 'g')) || '_'
$$;

-- Is a column a point in time, perhaps stored as a number?
CREATE OR REPLACE FUNCTION wb.map_guess_is_moment(p_type name, p_words text) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT p_type IN ('date', 'timestamp', 'timestamptz') OR p_type IN ('int4', 'int8')
   AND p_words ~ ('(time|stamp|date|_(at|ts|unix|clock|epoch|heartbeat|ping|contact))_(ms_)?$|'
       '^_(time)?created_(ms_)?$|expir')
   AND p_words !~ '_(total|sum|play|watch|response|cpu|run|life|current|up)_?time|^_ping_'
$$;

-- What each column seems to be for. guess is an argument of wb.map, or else secret, unfit, lock (an
-- optimistic one), period (of a rollup) or balance (money or stock). measure is score or value, for a member.
-- initial is a DEFAULT that is a number. sample is a value, spelled as in a key.
CREATE OR REPLACE FUNCTION wb.map_guess_columns(p_table oid)
RETURNS TABLE (number int2, name text, words text, guess text, measure text, required boolean,
    may_be_key boolean, type name, category "char", initial numeric, sample text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET TimeZone = 'UTC' SET DateStyle = ISO AS $$
SELECT attnum, c.name, words, CASE
    WHEN words ~ ('passw|passphrase|secret|credential|crypt(ed|ion)|api_?key|(token|hash|digest|salt)e?s?_|'
             '_(pass|pwd|pin|t?otp|mfa|ssn|cvv|jwt|cookie|(private|access|auth|signing|session)_key|'
             'card_number|(recovery|backup|reset|verification)_codes?)_') AND typcategory NOT IN ('D', 'B')
         AND words !~ '_(ip|url|path|content|query|visitor|commit|file|agent)_(hash|digest)_'
         AND NOT (is_number AND words ~ '_(count|id|tokens)_') THEN 'secret'
    WHEN NOT c.has_stable_text OR c.cuts THEN 'unfit'
    WHEN c.generated OR c.identity OR c.sql_default ~ 'nextval[(]|uuid[a-z0-9_]*[(]' THEN 'reads'
    WHEN is_stamp AND words ~ '^_(deleted|discarded|removed)_(at_|on_)?$' AND NOT c.not_null THEN 'deletes'
    WHEN is_stamp AND words ~ '^_(sess(ion)?_|cache_)?(expir|valid_until|ttl_)' THEN 'expires'
    WHEN is_stamp AND words ~ '^_(date_?|time_?|last_)?(updated?|modified|changed)_|updated_?(at_)?$'
        THEN 'bumps'
    WHEN typname IN ('int2', 'int4', 'int8') AND words ~ '^_(lock|row)_?version_$' THEN 'lock'
    WHEN (is_time OR is_number) AND words ~ '^_(time_)?(minute|hour|day|week|month|bucket|period)_(start_)?$'
        THEN 'period'
    WHEN is_time AND words ~ '_(first|earliest)' OR is_number AND words ~
         '_(lowest|fastest|first_seen|best_(lap|time|rank))_|_min_($|value|time|duration|latency|ms)'
        THEN 'lowest'
    WHEN is_moment AND words ~ '_(last|latest|(seen|used|active|accessed|contacted|heartbeat|atime|mark)_)'
         OR is_number AND words !~ '_(count|by)_' AND words ~ (
             '_(high|highest|highscore|best|peak|longest|watermark|up_?to)_|'
             '_(last_?|max_?|time)(read|seen|used|activ|access|view|ack|deliver|seq|login|online|visit)|'
             '_(read|seen|acked)_(.*_)?(id|seq|position|marker|cursor|offset|index|number|until)_$|'
             '_max_($|value|time|duration|score|latency|ms)')
         OR is_number AND words ~ '^_(score|points)_$' AND table_words ~ '_(best|high)'
         OR is_moment AND has_given_key AND NOT is_unique
            AND (words ~ '^_(at|ts|time|timestamp)_$|_(measured|recorded|reported|observed|observation|fix)_'
                 AND table_words ~ ('_(latest|last|current|live)_|'
                     '_(state|status|device|sensor|position|location|counter|presence|heartbeat)(e?s)?_$'))
        THEN 'highest'
    WHEN is_time AND (words ~ 'creat|insert|added|^_(at|ts|time|timestamp)_$'
                      OR words ~ 'ed_at_$' AND c.not_null) THEN 'created'
    WHEN words ~ '^_(id|uuid|guid)_$|referr?er|_(initial|landing|utm)_' THEN 'once'
    WHEN NOT is_number OR is_reference OR words ~ ('_(price|last(?!_count)|latest|max|min|avg|average|mean|'
             'per|percent|ratio|position|progress|interval|active|online|is|has|(disk|free)_space)_|'
             '^_(id|rate)_|(id|limit|flags|permissions|options)_$|'
             '_(status|state|type|kind|level|rank|order|priority|version|rate|year|month|week|day|hour|'
             'threshold|at|unix|seq|offset|cursor|number|code|ts|timestamp|date)_$|'
             '_(created|updated|modified|deleted|expires|enabled|disabled|locked|published)_(time_|ms_)?$')
         OR table_words ~ '_(latest|last|current)_|_status_$' AND words !~ 'count_' THEN 'fields'
    WHEN words = '_score_' AND table_words ~ '_(like|vote|rating|review)s?_$' THEN 'fields' -- one opinion
    WHEN words ~ '_(balance|credits?|funds|coins|stock|inventory|on_hand|available|reserved|remain.*|left)_'
         AND words !~ '_(used|spent|percent|disk|space|memory|seconds|time)_' AND typname <> 'int2'
         OR words ~ '_(quantity|qty|amount|count|units)_' AND table_words ~ 'stock|inventor|wallet|balance'
        THEN 'balance'
    WHEN words ~ ('(?<!ac|dis)count(er)?_|_(num|n|total|sum|times|(up|down)?votes|hits|visits|(page)?views|'
             'likes|clicks|impressions|downloads|plays|requests|errors|tokens|spend|cost|score|points)_|'
             '_(used|uses|m?secs|successes|failures|xp|experience|karma|cnt)_$')
         -- What a table of statistics or of periods holds, whatever its name.
         OR typname ^@ 'int' AND NOT is_moment AND NOT is_unique AND has_given_key
            AND table_words ~ ('(minute|hour|dai|month)ly|_(stats|statistics|counts?|counters?|usages?)_|'
                'rollup|traffic|rate_?lim')
         OR has_period AND typname IN ('int4', 'int8') AND NOT is_moment AND NOT is_unique
            AND table_words !~ 'event|log|audit|histor|reading|sample|measure|snapshot|position|location'
         -- A DEFAULT of 0 alone says little: codes and positions have one, too.
         OR initial = 0 AND NOT is_moment AND typname <> 'int2'
            AND (words ~ '([^su]s|(view|play|download|click|receiv|fail)ed)_|_(time_read|spent|sent|usage)_'
                 OR words ~ '_(revenue|xp|reputation)_|used_'
                 OR table_words ~ '_stat(istic)?s?_|_count|usage|daily|hourly|rollup|metric')
        THEN 'adds'
    ELSE 'fields' END,
    CASE WHEN is_number AND c.not_null AND words ~ 'score_|_(points|rating|xp|elo|karma)_|^_vote_$'
             THEN 'score'
         WHEN words ~ '(quantity|qty|value)_$' AND words !~ '_(min|max|old|new|last|default)_'
             THEN 'value' END,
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
       wb.map_words(c.name) AS words,
       (SELECT wb.map_words(relname) FROM pg_class WHERE oid = p_table) AS table_words,
       c.type = ANY ('{int2, int4, int8, numeric, float4, float8}'::regtype[]) AS is_number,
       c.type = ANY ('{date, timestamp, timestamptz}'::regtype[]) AS is_time,
       c.type = ANY ('{timestamp, timestamptz}'::regtype[]) AS is_stamp,
       wb.map_guess_is_moment(typname, wb.map_words(c.name)) AS is_moment,
       substring(c.sql_default FROM '^[('']*(-?[0-9]+[.]?[0-9]*)[)'']*(?:::.*)?$')::numeric AS initial,
       EXISTS (SELECT FROM pg_constraint WHERE conrelid = p_table AND contype = 'f' AND attnum = ANY (conkey))
           AS is_reference OFFSET 0) AS found, -- OFFSET: compute each of these once
       LATERAL (SELECT bool_or(k.attnum = c.number) IS TRUE AS is_unique,
                       bool_or(k.atttypid = ANY ('{date, timestamp, timestamptz}'::regtype[]))
                           AND NOT bool_or(k.attname = 'id' AND indnkeyatts > 1) AS has_period,
                       bool_or(k.attname <> 'id') AS has_given_key
                  FROM pg_index JOIN pg_attribute AS k ON k.attrelid = indrelid AND k.attnum = ANY (indkey)
                 WHERE indrelid = p_table AND indisunique) AS keys
$$;

-- The columns that describe the only highest or lowest one: last_ip beside last_seen, or all plain columns of
-- a row that is a reading or a record.
CREATE OR REPLACE FUNCTION wb.map_guess_followers(p_table oid, p_key int2[]) RETURNS SETOF int2
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH c AS (SELECT * FROM wb.map_guess_columns(p_table) WHERE number <> ALL (p_key)),
leader AS (SELECT min(words) AS words FROM c WHERE guess IN ('highest', 'lowest') HAVING count(*) = 1)
SELECT number FROM c, leader
 WHERE guess IN ('fields', 'created') AND c.words !~ 'creat|regist' AND (
       c.words ^@ substring(leader.words FROM '^_(?:last|latest|best)_') AND c.words !~ 'name_|edit|_by_'
          AND (category <> 'N' OR c.words ~ '_(value|reading|lat|lon|lng|best)')
       OR leader.words ~ ('^_(at|ts|time|timestamp|points|best)_|score_|'
              '_(measured|recorded|reported|observ|fix_)')
          AND NOT EXISTS (SELECT FROM c WHERE words ~ 'name_|_(title|email)_' OR guess = 'secret'))
$$;

-- The shapes that the table may have: counter, hash, expiring (a hash that may go), members or events. A
-- lower rank is more likely. key includes member, which is 0 in other shapes.
CREATE OR REPLACE FUNCTION wb.map_guess_shapes(p_table oid, p_name text)
RETURNS TABLE (rank int[], shape text, key int2[], member int2)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH c AS (SELECT * FROM wb.map_guess_columns(p_table)),
indexes AS ( -- as wb.map_facts accepts them. A natural key is no id that was made for the row.
    SELECT indisprimary, array_agg(number ORDER BY i) AS key, indnkeyatts AS length,
           bool_and(indimmediate) OVER (PARTITION BY array_agg(number ORDER BY number)) AS is_immediate,
           NOT bool_or(guess = 'reads' OR words = '_id_') AS is_natural,
           bool_or(category = 'D' OR guess = 'period' OR words ~ '^_(ts|time|timestamp|clock)_$') AS has_time,
           bool_and(words ~ 'id_$' AND category = 'N' OR words ~ '_(user|account)_?id_$') AS names_owner,
           bool_and(guess = 'secret') AS is_secret, NOT bool_and(attnotnull) AS has_nulls
      FROM pg_index, generate_series(0, indnkeyatts - 1) AS i, c, pg_attribute
     WHERE indrelid = p_table AND indisunique AND indisvalid AND indpred IS NULL AND number = indkey[i]
       AND may_be_key AND attrelid = p_table AND attnum = number AND attcollation = indcollation[i]
     GROUP BY indexrelid, indimmediate, indisprimary, indnkeyatts
    HAVING count(DISTINCT number) = indnkeyatts AND indnkeyatts <= 8),
keys AS ( -- A row with plain columns is a thing, such as a user, which is known by its primary key.
    SELECT *, row_number() OVER (ORDER BY is_secret,
               is_natural AND (plain = 0 OR has_time
                   OR length = 1 AND NOT has_nulls AND (names_owner OR measure = 'value')
                   OR length > 1 AND plain_required <= 3 AND (NOT has_nulls OR plain + plain_required <= 1))
                   DESC, length,
               indisprimary DESC, key)::int AS place
      FROM indexes, LATERAL (
           SELECT count(*) FILTER (WHERE guess IN ('fields', 'secret') AND measure IS NULL) AS plain,
                  count(*) FILTER (WHERE guess = 'fields' AND required) AS plain_required,
                  bool_or(guess IN ('adds', 'balance', 'highest', 'lowest')) IS TRUE AS has_merges,
                  count(*) FILTER (WHERE guess = 'adds') AS counters,
                  bool_or(guess = 'fields' AND measure IS NULL
                          AND (required OR category = 'N' AND words !~ '_id_$|creat|updat')) IS TRUE
                      AS has_data,
                  coalesce(min(measure) FILTER (WHERE guess <> 'balance'
                      AND number NOT IN (SELECT wb.map_guess_followers(p_table, key))), '') AS measure
             FROM c WHERE number <> ALL (key)) AS others
     WHERE is_immediate)
SELECT ARRAY[rank, place], shape, key, 0::int2
  FROM keys, LATERAL (VALUES
       (CASE WHEN measure = 'value' AND NOT has_time AND counters = 0 THEN 6 ELSE 3 END, 'counter'),
       (4, 'hash'), (CASE WHEN p_name ~* 'session|cache|rate_?lim|throttl' THEN 2 ELSE 7 END, 'expiring'))
       AS shapes (rank, shape)
 WHERE place = 1 OR is_natural AND length = 1 AND NOT is_secret
UNION ALL -- The members of a set are mostly people; those of a hash, such as a cart, are not.
SELECT ARRAY[CASE WHEN measure = 'score' AND plain <= 3 AND is_natural AND (length > 1 OR counters < 3
                      OR p_name ~* 'player|user|board|rank') THEN 2
                  WHEN length = 1 OR has_time THEN 5
                  WHEN measure = 'value' OR plain <= 3 AND NOT has_data
                       OR p_name ~* '(like|reaction|vote|follow|favou?rite|bookmark)s?$' THEN 2 ELSE 5 END,
             place, n],
       'members', key, number
  FROM keys, LATERAL (
       SELECT number, row_number() OVER (ORDER BY
                  (words ~ '_(user|uid|account|player|person|owner|voter|profile|member|customer|actor)')
                  = (keys.measure <> 'value') DESC, array_position(key, number) DESC)::int AS n
         FROM c WHERE number = ANY (key) AND guess <> 'secret' AND category <> 'D'
          AND words !~ 'type_$' AND (words, keys.measure) <> ('_key_', 'score')) AS m
 WHERE (place = 1 OR is_natural AND length = 1) AND (n = 1 OR n = 2 AND measure = '')
   AND (measure = 'score' OR length > 1 AND measure = 'value' OR NOT has_merges AND (length > 1 OR plain = 0))
UNION ALL
SELECT ARRAY[CASE
           WHEN EXISTS (SELECT FROM keys WHERE is_natural AND (has_merges OR length > 1 AND NOT has_time))
               THEN 9
           WHEN bool_or(guess = 'adds' AND initial = 0 AND words ~ '_(count|views|likes|hits)_')
                AND bool_or(words ~ '^_(name|title|slug)_$') THEN 9 -- a thing, such as a calendar's event
           WHEN wb.map_words(p_name) ~ ('(event|(?<!b|cata)log|audit|histor(y|ie)|activit(y|ie)|(?<!re)view|'
               'click|visit|hit|impression|download|attempt|reading|sample|measurement|metric)s?_'
               '?(entr(y|ies)_|lines?_|records?_|trail_)?$|^_history_') THEN 1
           WHEN NOT bool_or(wb.map_guess_is_moment(type, words))
                OR bool_or(guess IN ('bumps', 'lock') OR words ~ 'update|modif') THEN 9
           -- A row that has a time, no name, and nothing that changes later, is written once.
           WHEN (wb.map_words(p_name) ~ '_(event|log|audit|history)s?_' OR NOT bool_or(
                    guess IN ('highest', 'balance', 'deletes', 'expires') OR guess = 'secret' AND required
                    OR words ~ '^_(name|title|slug|email)_$')
                AND (NOT bool_or(guess = 'adds' AND words !~ '_(tokens?|cost|bytes|ms|rows?)_')
                     OR bool_or(words ~ '^_(at|ts|time|timestamp)_$') AND bool_or(guess = 'reads')))
                AND p_name !~* '(session|cache)s?$'
                AND NOT EXISTS (SELECT FROM keys WHERE is_natural AND NOT has_time)
                AND NOT EXISTS (SELECT FROM pg_constraint WHERE confrelid = p_table) THEN 2 ELSE 5 END],
       'events', '{}', 0::int2 FROM c
$$;

-- The argument of wb.map that each column gets in a shape, besides that of its measure; NULL for none. The
-- same in all rows: whether a command can insert a row. A count creates no row of a user, a token, a wallet
-- or a membership. But it creates the row of a period, a pair or a latest state (is_tally), and may write
-- all of that row.
CREATE OR REPLACE FUNCTION wb.map_guess_roles(p_table oid, p_shape text, p_key int2[])
RETURNS TABLE (number int2, role text, is_measure boolean, is_unique boolean, creates boolean)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH guessed AS (
    SELECT *, number = ANY (p_key) AS in_key,
           number = ANY (ARRAY(SELECT wb.map_guess_followers(p_table, p_key))) AS follows,
           number = min(number) FILTER (WHERE number <> ALL (p_key)) OVER (PARTITION BY guess) AS is_first,
           -- What a heartbeat may report beside its time; of a user or a token, only where it came from.
           guess = 'fields' AND bool_or(guess = 'highest') OVER ()
               AND (words ~ '^_last(?!_?name)|_(ip|user_?agent)_'
                    OR NOT bool_or(guess IN ('secret', 'balance') OR words ~ 'email') OVER ()
                       AND (type IN ('float4', 'float8', 'numeric') AND words !~ 'price|amount' OR words ~
                            '(value|state|status|version|updated?|online)_$|battery|signal|rssi|uptime'))
               AS is_reported,
           bool_or(number = ANY (p_key) AND (category = 'D' OR guess = 'period'
                   OR words ~ '_(ts|time|timestamp|date|minute|hour|day|month|bucket|window)_')) OVER ()
               OR cardinality(p_key) > 1 AND NOT bool_or(guess = 'balance' OR number <> ALL (p_key)
                   AND required AND guess = 'fields' AND words !~ '_id_$') OVER ()
               OR NOT bool_or(words = '_id_' AND number = ANY (p_key) OR number <> ALL (p_key)
                   AND (guess IN ('adds', 'balance', 'secret') OR words ~ '_(name|title|email|username)_$'))
                   OVER () AS is_tally
      FROM wb.map_guess_columns(p_table)),
c AS (
    SELECT *, p_shape = 'members' AND number = coalesce(min(number) FILTER (WHERE measure IS NOT NULL
               AND NOT in_key AND guess NOT IN ('secret', 'unfit', 'reads')) OVER (), 0) AS is_measure,
           EXISTS (SELECT FROM pg_index WHERE indrelid = p_table AND indisunique AND number = ANY (indkey)
                      AND NOT EXISTS (SELECT FROM guessed WHERE guess = 'reads' AND number = ANY (indkey)))
               AS is_unique,
           NOT bool_or(CASE WHEN guess IN ('secret', 'balance') AND p_shape = 'counter' AND NOT is_tally
                   THEN true
               WHEN p_shape = 'counter' AND (SELECT relname FROM pg_class WHERE oid = p_table)
                    ~* '(member|membership|participant|subscription)s?$' THEN true
               WHEN in_key THEN guess = 'reads'
               WHEN follows THEN false
               ELSE required AND (guess IN ('secret', 'unfit') OR p_shape = 'counter' AND NOT is_tally AND (
                    guess IN ('fields', 'period', 'expires', 'lock') OR guess = 'created' AND NOT is_first))
               END) OVER () AS creates,
           count(*) OVER (ORDER BY in_key, required DESC, guess = 'fields', number) AS n
      FROM guessed)
SELECT number, CASE
    WHEN in_key OR guess IN ('secret', 'unfit') OR n > 55 THEN NULL -- A mapping writes at most 56 columns.
    WHEN follows AND p_shape IN ('counter', 'members') AND NOT is_measure THEN 'follows'
    WHEN guess = 'reads' OR guess IN ('once', 'created') AND NOT creates
        THEN CASE WHEN p_shape IN ('hash', 'expiring') THEN 'reads' END
    WHEN p_shape = 'events' AND guess = 'created' AND is_first AND type <> 'date' AND NOT is_unique
        THEN 'stamps' -- A client must be able to repeat a unique key.
    WHEN p_shape = 'events' THEN 'appends'
    WHEN guess IN ('adds', 'highest', 'lowest') THEN guess
    WHEN guess = 'balance' THEN 'adds'
    WHEN guess = 'lock' AND p_shape <> 'counter' THEN 'bumps'
    WHEN is_measure THEN NULL
    WHEN guess = 'created' AND p_shape = 'hash' AND words ~ '^_(at|ts|time|timestamp)_$' THEN 'fields'
    WHEN guess = 'once' OR guess = 'bumps' AND (creates OR p_shape <> 'counter')
         OR is_first AND (guess IN ('created', 'deletes') OR guess = 'expires' AND p_shape = 'expiring')
        THEN guess
    WHEN p_shape <> 'counter' OR creates AND (required OR is_tally AND guess = 'fields') OR is_reported
        THEN 'fields' END, is_measure, is_unique, creates
  FROM c
$$;

-- The words, the call and the command for a shape. No row if the columns do not make that shape. The command
-- fills the required columns, and shows another one.
CREATE OR REPLACE FUNCTION wb.map_suggestion(p_table oid, p_prefix text, p_shape text, p_key int2[],
    p_member int2) RETURNS TABLE (effect text, pattern text, arguments text, command text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH c AS (
    SELECT *, role = 'adds' AS is_count,
           row_number() OVER (PARTITION BY role ORDER BY required AND creates, type <> 'text', number) = 1
               AND (p_shape = 'counter' OR role IN ('fields', 'appends')) AS is_example
      FROM wb.map_guess_columns(p_table) JOIN wb.map_guess_roles(p_table, p_shape, p_key) USING (number)),
placeholders AS ( -- Only the last text may contain the separator. So texts come last, and a URL after others.
    SELECT concat(p_prefix, string_agg(separator || '<' || name || '>', '')) AS pattern,
           concat(p_prefix, string_agg(separator || sample, '')) AS key,
           bool_or(name ~ '[<>]') AS has_brackets,
           string_agg(previous, ' and ') FILTER (WHERE separator = '|') AS inner_texts
      FROM (SELECT *, lag(name) OVER w AS previous,
                   CASE WHEN lag(category) OVER w IN ('S', 'I') THEN '|' ELSE ':' END AS separator
              FROM c WHERE number = ANY (p_key) AND number <> p_member
            WINDOW w AS (ORDER BY category = 'S', words ~ '_(ur[il]|path|referr?er|agent|query|term|title)_$',
                                  array_position(p_key, number))
             ORDER BY row_number() OVER w) AS ordered),
found AS (
    SELECT creates, array_remove(array_agg(role), NULL) AS roles,
           bool_or(role = 'expires' AND type = 'timestamp') AS needs_zone,
           min(name) FILTER (WHERE guess = 'balance' AND NOT creates) AS balance,
           bool_or(required AND NOT is_measure AND role NOT IN ('created', 'bumps') OR role = 'follows')
               AS needs_fields,
           string_agg(wb.map_quote_word(name) || ' ' || wb.map_quote_word(CASE WHEN is_count THEN '1'
                   WHEN type ^@ 'timestamp' THEN to_char(timezone('UTC', now()), 'YYYY-MM-DD"T"HH24:MI:SS"Z"')
                   ELSE sample END), ' ' ORDER BY number)
               FILTER (WHERE is_measure OR role = 'follows' OR (is_example OR required AND creates)
                   AND role NOT IN ('reads', 'created', 'stamps', 'bumps', 'expires', 'deletes')) AS pairs,
           CASE WHEN bool_or(creates AND is_count AND initial <> 0) THEN coalesce(
               array_agg(name) FILTER (WHERE is_count AND initial = 1), '{}') END AS from_zero,
           nullif(array_remove(ARRAY[CASE WHEN creates AND p_shape NOT IN ('hash', 'expiring') AND EXISTS (
                   SELECT FROM pg_constraint WHERE conrelid = p_table AND contype = 'f') THEN 'orphans' END,
               CASE WHEN bool_or(role = 'appends' AND is_unique) THEN 'duplicates' END], NULL), '{}')
               AS discards
      FROM c GROUP BY creates)
SELECT concat_ws('; ', CASE p_shape
           WHEN 'counter' THEN CASE WHEN balance IS NULL THEN 'Counters, written without a read'
                                    ELSE 'Balances' END
           WHEN 'events' THEN 'Events, a row for each'
           WHEN 'members' THEN format('A %s of %s, a row for each',
               CASE v.measure WHEN 'score' THEN 'sorted set' WHEN 'value' THEN 'hash' ELSE 'set' END, m.name)
           ELSE 'Rows as hashes' END,
           CASE WHEN NOT found.creates THEN 'the row must exist'
                WHEN p_shape NOT IN ('events', 'members') THEN 'a write inserts a missing row' END,
           inner_texts || ' must not contain |',
           CASE WHEN 'deletes' = ANY (roles) AND found.creates THEN 'DEL marks the row, HSET brings it back'
                WHEN 'deletes' = ANY (roles) THEN 'DEL marks the row as deleted'
                WHEN p_key = ARRAY[p_member] THEN 'no deletes, as one DEL would empty the table'
                WHEN p_shape = 'members' THEN 'DEL deletes all rows of the key'
                WHEN p_shape = 'expiring' THEN 'DEL deletes the row' END,
           CASE WHEN needs_zone THEN 'expired rows are deleted, so check the zone'
                WHEN 'expires' = ANY (roles) THEN 'expired rows are deleted' END,
           array_to_string(discards, ' and ') || ' are given up'),
       pattern,
       concat_ws(', ', 'members => ' || wb.map_quote_literal(m.name),
           v.measure || ' => ' || wb.map_quote_literal(v.name),
           (SELECT string_agg(role || ' => ' || wb.map_quote_literal(CASE
                       WHEN role IN ('stamps', 'created', 'expires', 'deletes') THEN names[1]
                       ELSE array_replace(names, '*', '*=*')::text END), ', ' ORDER BY strpos('appends '
                   'stamps fields adds highest lowest follows once reads created bumps expires deletes',
                   role))
              FROM (SELECT role, array_agg(name ORDER BY number) AS names FROM c GROUP BY role) AS named),
           'from_zero => ' || wb.map_quote_literal(from_zero::text),
           CASE WHEN NOT found.creates THEN 'creates => false' END,
           CASE WHEN (p_shape IN ('counter', 'hash') OR p_key = ARRAY[p_member]) AND 'deletes' <> ALL (roles)
                THEN 'deletes => false' END,
           CASE WHEN needs_zone THEN 'time_zone => ''UTC''' END, 'discards => ' || quote_literal(discards)),
       CASE WHEN p_shape = 'counter' AND balance IS NOT NULL
                THEN concat_ws(' ', 'HGET', k, wb.map_quote_word(balance))
            WHEN p_shape = 'counter' THEN concat_ws(' ', 'WB.ADD', k, pairs)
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
       WHEN 'counter' THEN roles && '{adds, highest, lowest}'
       WHEN 'hash' THEN 'fields' = ANY (roles) OR 'once' = ANY (roles) AND 'adds' <> ALL (roles)
       WHEN 'expiring' THEN ('expires' = ANY (roles)
           OR found.creates AND p_prefix ~ '(session|cache)s?$|^cache') AND roles && '{fields, adds, highest}'
       WHEN 'events' THEN found.creates AND 'appends' = ANY (roles) ELSE found.creates END
$$;

-- Where the call for a shape makes a write do something else than it does in SQL.
CREATE OR REPLACE FUNCTION wb.map_suggestion_notes(p_table oid, p_shape text, p_key int2[]) RETURNS SETOF text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH c AS (
    SELECT *, role <> 'reads' OR is_measure OR creates AND number = ANY (p_key) AS is_written
      FROM wb.map_guess_columns(p_table) JOIN wb.map_guess_roles(p_table, p_shape, p_key) USING (number)
      JOIN pg_attribute ON attrelid = p_table AND attnum = number),
notes (subject, note) AS (
    SELECT name, CASE
        WHEN guess = 'balance' AND role = 'adds'
            THEN 'an increment can overdraw; see "Spend only what is left" in docs/guides/counters.md'
        WHEN guess = 'lock' AND role = 'bumps' THEN 'each write, even a count, makes an editor''s save fail'
        WHEN role = 'highest' THEN 'a lower value is ignored'
        WHEN role = 'lowest' THEN 'a higher value is ignored'
        WHEN role = 'follows' THEN 'written only with a highest or lowest value that wins or ties'
        WHEN role = 'fields' AND p_shape = 'counter' AND category = 'N'
            THEN 'WB.ADD sets it; name it in adds if it is a counter'
        WHEN role = 'expires' THEN 'HSET does not set it; send EXPIRE, too'
        WHEN words ~ 'expir' AND category = 'N' AND p_shape <> 'events'
            THEN 'expires nothing; name it in expires if it is in milliseconds since 1970'
        WHEN role = 'once' THEN 'only the first write of a row sets it'
        WHEN role = 'stamps' AND words !~ 'creat' THEN 'gets the time of the command'
        WHEN role = 'created' AND words !~ 'creat' THEN 'gets the time of the insert, and never changes'
        WHEN role IS NULL AND guess IN ('bumps', 'lock') THEN 'stays as it is, unless you name it in bumps'
        WHEN role = 'adds' AND initial = 1 AND creates THEN 'a new row counts from 0, not from the DEFAULT'
        WHEN p_shape = 'events' AND guess IN ('secret', 'unfit') THEN 'left out of each event'
        WHEN number = ANY (p_key) AND NOT attnotnull THEN 'a row with NULL there has no key' END FROM c
    UNION
    SELECT CASE contype WHEN 'c' THEN 'CHECK ' ELSE 'EXCLUDE ' END || conname,
           'tested only at the flush; a write that breaks it is acknowledged, and waits in quarantine'
      FROM c JOIN pg_constraint ON conrelid = p_table AND number = ANY (conkey) OR contypid = atttypid
     WHERE is_written AND contype IN ('c', 'x')
    UNION
    SELECT name, 'WB.ADD adds to it; a reading or a time belongs in fields' FROM c WHERE role = 'adds'
    UNION
    SELECT name, 'a duplicate is acknowledged, and waits in quarantine' FROM c
     WHERE is_unique AND role NOT IN ('reads', 'appends')
    UNION
    SELECT 'trigger ' || tgname, 'runs at the flush, as the nodes'' role'
               || CASE p_shape WHEN 'events' THEN '' ELSE ', and once for many writes of a row' END
      FROM pg_trigger WHERE tgrelid = p_table AND NOT tgisinternal AND tgenabled IN ('O', 'A')
    UNION
    SELECT conrelid::regclass::text, 'a delete cascades to its rows' FROM pg_constraint
     WHERE confrelid = p_table AND confdeltype NOT IN ('a', 'r') AND conparentid = 0
       AND (p_shape = 'expiring' OR p_shape = 'members' AND cardinality(p_key) > 1)
       AND NOT EXISTS (SELECT FROM c WHERE role = 'deletes')
    UNION
    SELECT 'row-level security', 'does not hold for clients of the cache' FROM pg_class
     WHERE oid = p_table AND relrowsecurity)
SELECT string_agg(subject, ', ' ORDER BY subject) || ': ' || note FROM notes
 WHERE note IS NOT NULL GROUP BY note ORDER BY note
$$;

-- Why no call is proposed for a table that wb.map would accept; or NULL.
CREATE OR REPLACE FUNCTION wb.map_guess_objection(p_table oid, p_name text) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE
    WHEN table_words ~ '(payment|invoice|refund|payout|charge|transfer|transaction|_order)s?_$|ledger'
         AND bool_or(words ~ '_(amount|total|cents|price|currency|debit)_')
        THEN 'records of money, which belong in the application''s transaction: leave it to SQL'
    WHEN table_words ~ '((?<!b|c|un)lock|_(lease|migration|seq|sequence|semaphore|outbox|queue))s?_$'
         OR table_words ~ 'job|task|queue|message'
         AND bool_or(words ~ '_(locked|queue|attempts?|run_at|worker)_')
         OR count(*) <= 6 AND bool_or(category = 'N' AND words ~ '^_next_?(val|value|id|index|number|hi)_$')
         OR table_words ~ '_(ids?|index|numbers?|counters?|series|generators?)_$'
         AND bool_or(words ~ '^_(last|next|max|current)_((value|id|index|number)_)?$')
        THEN 'work, locks or ids that programs claim in transactions: leave it to SQL'
    WHEN table_words ~ '(permission|privilege|_role|_grant|authorization)s?_$'
        THEN 'access rights, which every client of the cache could then change: leave it to SQL'
    WHEN bool_or(guess = 'period') AND bool_or(guess = 'adds') AND NOT bool_or(guess = 'period' AND EXISTS (
             SELECT FROM wb.map_guess_shapes(p_table, p_name) WHERE number = ANY (key) OR rank = '{1}'))
        THEN 'a rollup: give it a unique index on the plain columns that name a row, and ask again' END
  FROM wb.map_guess_columns(p_table), wb.map_words(p_name) AS table_words GROUP BY table_words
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
        ELSE coalesce((wb.map_table_problem(m, t, NULL))[2],
                      "table" || ' seems to hold ' || wb.map_guess_objection(t.oid, m.table_name)) END;
    FOR s IN SELECT * FROM wb.map_guess_shapes(t.oid, m.table_name)
               LEFT JOIN wb.map_suggestion(t.oid, prefix, shape, key, member) ON true
              WHERE reason IS NULL AND (shape = 'events' OR NOT m.appends)
                AND (pattern IS NOT NULL OR rank = '{1}') ORDER BY rank LIMIT 4
    LOOP
        IF s.pattern IS NULL THEN
            reason := "table" || ' seems to be a log, but no event could fill it: secrets are left out';
            EXIT;
        END IF;
        EXIT WHEN n > 0 AND s.rank[1] = 9; -- the last resort
        n := n + 1;
        RETURN QUERY SELECT '' WHERE n > 1;
        RETURN NEXT regexp_replace(format('-- %s. %s', n, s.effect), '[[:cntrl:]]', ' ', 'g');
        RETURN QUERY SELECT '--    ' || regexp_replace(note, '[[:cntrl:]]', ' ', 'g')
                       FROM wb.map_suggestion_notes(t.oid, s.shape, s.key) AS note;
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
