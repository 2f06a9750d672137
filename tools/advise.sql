-- Would wbcache pay? Watches a database, and lists its tables by the processor time that the cache would
-- save. It only reads. For PostgreSQL 14 to 18; docs/start/would-it-pay.md explains the result.
--
--     psql -X -v seconds=30 -f advise.sql DATABASE
--
-- The statistics before and after a pause count the writes. The xmin of rows in a sample of pages then tells
-- how many different rows were written, and by how many transactions. All state is in variables of psql.
\set QUIET on
\set ON_ERROR_STOP on
\set AUTOCOMMIT on
\set VERBOSITY terse
\if :{?seconds}
\else
    \set seconds 30
\endif
\set flush_age_s 0.5
\set other_share_max 0.1
\set tables_max 20
\set partitions_max 8
\set pages_per_table 2000

-- PostgreSQL's processor time, which tools/bench/compare-sql --advice checks. Without the cache: a
-- transaction, and each of its rows. With it: a table in a batch, each of its rows, a loaded row, and a
-- second of one group.
\set transaction_us 200
\set row_us 4
\set batch_us 350
\set flushed_row_us 18
\set load_us 280
\set group_us 5000

-- Settings are local, so that a pooler passes none on to the application.
\set begin 'BEGIN ISOLATION LEVEL READ COMMITTED READ ONLY; SET LOCAL search_path = pg_catalog, pg_temp;'
\set begin :begin 'SET LOCAL lock_timeout = 100; SET LOCAL statement_timeout = 30000; SET LOCAL jit = off'

SELECT CASE
    WHEN current_setting('server_version_num')::int < 140000 THEN 'this needs PostgreSQL 14 or later'
    WHEN pg_is_in_recovery() THEN 'a standby does not count writes: run this on the primary'
    WHEN NOT current_setting('track_counts')::bool THEN 'track_counts is off, so writes are not counted'
    WHEN now() <> statement_timestamp() THEN 'run this outside a transaction'
    WHEN coalesce(substring(:'seconds' FROM '^[0-9]{1,3}$')::int, 0) NOT BETWEEN 10 AND 600
        THEN 'seconds must be a whole number from 10 to 600'
    END AS refusal \gset
\if :{?refusal}
    SELECT format('DO $$BEGIN RAISE %L; END$$', :'refusal') \gexec
\endif

-- ---- Watch ----

:begin;
-- Two queries that run before and after the pause. Neither locks a table.
SELECT $$SELECT oid AS leaf, pg_stat_get_tuples_inserted(oid) AS ins, pg_stat_get_tuples_updated(oid) AS upd,
             pg_stat_get_tuples_deleted(oid) AS del
         FROM pg_class WHERE relkind = 'r' AND relpersistence <> 't' AND oid >= 16384
             AND relnamespace NOT IN (SELECT relnamespace FROM pg_class WHERE relname = 'meta_has_one_row')$$
        AS read_tables, -- without the cache's own
    coalesce((
        SELECT format($$SELECT queryid, min(left(query, 2000)) AS query, sum(calls) AS calls, sum(rows) AS n
                        FROM %s JOIN pg_database d ON d.oid = dbid
                        WHERE datname = current_database() AND queryid IS NOT NULL GROUP BY 1$$,
                      c.oid::regclass)
        FROM pg_extension JOIN pg_class c ON relnamespace = extnamespace AND relname = extname
            JOIN pg_proc p ON pronamespace = extnamespace AND proname = extname
        WHERE extname = 'pg_stat_statements' AND has_schema_privilege(extnamespace, 'USAGE')
            AND has_table_privilege(c.oid, 'SELECT') AND has_function_privilege(p.oid, 'EXECUTE')
            AND EXISTS (SELECT FROM pg_settings WHERE name = 'pg_stat_statements.max')), -- it is loaded
        $$SELECT 0 AS queryid, '' AS query, 0 AS calls, 0 AS n$$) AS read_statements \gset
SELECT pg_snapshot_xmax(pg_current_snapshot()) AS first_xid,
    (SELECT coalesce(jsonb_agg(t), '[]') FROM (:read_tables) t WHERE ins + upd + del > 0) AS tables_before,
    (SELECT coalesce(jsonb_agg(to_jsonb(s) - 'query'), '[]') FROM (:read_statements) s) AS statements_before,
    concat((SELECT stats_reset FROM pg_stat_database WHERE datname = current_database())) AS reset \gset
COMMIT;

-- The client sleeps, because pg_sleep would hold a snapshot. Sessions report their counts up to a second
-- late, or ten if they fall idle. Under a steady load, both readings lack about the same number.
\warn Watching for :seconds seconds.
\set slept `sleep :seconds && echo yes`

:begin;
SELECT 'DO $$BEGIN RAISE ''the program sleep failed''; END$$' WHERE :'slept' <> 'yes' \gexec
SELECT 'DO $$BEGIN RAISE ''the statistics were reset: run this again''; END$$'
FROM pg_stat_database WHERE datname = current_database() AND concat(stats_reset) <> :'reset' \gexec

WITH leaves AS (
    SELECT leaf, coalesce(pg_partition_root(leaf)::oid, leaf) AS root, d.*, d.ins + d.upd + d.del AS writes
    FROM (:read_tables) a
        LEFT JOIN jsonb_to_recordset(:'tables_before') b (leaf oid, ins int8, upd int8, del int8)
            USING (leaf),
        LATERAL (SELECT a.ins - coalesce(b.ins, 0), a.upd - coalesce(b.upd, 0), a.del - coalesce(b.del, 0))
            d (ins, upd, del)
    WHERE d.ins + d.upd + d.del > 0
), busiest AS (
    SELECT root, sum(ins) AS ins, sum(upd) AS upd, sum(del) AS del, sum(writes) AS writes,
        (array_agg(to_jsonb(leaves) ORDER BY writes DESC))[1 : :partitions_max] AS leaves
    FROM leaves GROUP BY root ORDER BY writes DESC, root LIMIT :tables_max
)
SELECT coalesce(jsonb_agg(busiest ORDER BY writes DESC), '[]') AS tables,
    (SELECT count(DISTINCT root) FROM leaves) - count(*) AS unlisted,
    greatest(pg_snapshot_xmax(pg_current_snapshot())::text::int8 - :first_xid, 1) AS xids
FROM busiest \gset

\set name '(?:"(?:[^"]|"")+"|[[:alpha:]_][[:alnum:]_$]*)'
SELECT coalesce(jsonb_agg(s), '[]') AS statements FROM (
    SELECT parse_ident(target[1]) AS target, a.calls - coalesce(b.calls, 0) AS calls,
        a.n - coalesce(b.n, 0) AS n,
        CASE WHEN query ~* '\m(\w+)"?\s*=[\s(]*(coalesce\()?("?\w+"?\.)?"?\1"?(, *\$\d+\))?\s*[-+]'
                THEN 'adds'
            WHEN query ~* '=\s*greatest\(|\mset\s+\S+\s*=\s*(now\(\)|current_timestamp)\s+where'
                THEN 'highest'
            WHEN query ~* '=\s*least\(' THEN 'lowest'
            WHEN query ~* '\mset\M' THEN 'fields' END AS kind
    FROM (:read_statements) a
        LEFT JOIN jsonb_to_recordset(:'statements_before') b (queryid int8, calls int8, n int8)
            USING (queryid),
        regexp_match(query, format('\m(?:update|into|delete\s+from)\s+(?:only\s+)?(%s(?:\.%1$s)?)', :'name'),
                     'i') target
    WHERE a.n > coalesce(b.n, 0) AND a.calls > coalesce(b.calls, 0) AND target IS NOT NULL
    ORDER BY n DESC LIMIT 200) s \gset

-- A mapped table has the cache's trigger, which every role can see. Tables of events and those mapped with
-- max_age or watch => false have none: only table mapping, in a schema of the cache, names them.
SELECT concat($$SELECT tgrelid FROM pg_trigger WHERE tgname = 'wbcache_changed'$$, string_agg(format($$
            UNION SELECT c.oid FROM %s JOIN pg_namespace n ON nspname = table_schema
                JOIN pg_class c ON relnamespace = n.oid AND relname = table_name$$, oid::regclass), '')
        FILTER (WHERE readable)) AS read_mapped,
    concat(string_agg(oid::regclass::text, ', ') FILTER (WHERE NOT readable)) AS unread_mappings
FROM pg_class, LATERAL (SELECT has_schema_privilege(relnamespace, 'USAGE')
        AND has_table_privilege(oid, 'SELECT') AND NOT relrowsecurity) rights (readable)
WHERE relname = 'mapping' AND relkind = 'r'
    AND relnamespace IN (SELECT relnamespace FROM pg_class WHERE relname = 'meta_has_one_row') \gset

-- ---- Sample ----

-- Transaction ids serve as the clock: the newest recent_xids of them stand for the last flush age.
SELECT set_config('advise.given', jsonb_build_object('tables', :'tables'::jsonb, 'pages', :pages_per_table,
        'first_xid', :first_xid, 'recent_xids', ceil(:xids * :flush_age_s / :seconds))::text, true) AS given
\gset
SET LOCAL enable_seqscan = off;
SET LOCAL enable_tidscan = on;
DO $$
DECLARE
    given jsonb := current_setting('advise.given');
    samples jsonb := '[]';
    sample jsonb;
    part record;
    pages int8;
    edge int8;
    step int8;
BEGIN
    FOR part IN SELECT l.*, (given->'pages')::int / jsonb_array_length(t->'leaves') AS budget
        FROM jsonb_array_elements(given->'tables') t,
            jsonb_to_recordset(t->'leaves') l (root oid, leaf oid, writes int8)
    LOOP
        BEGIN
            IF clock_timestamp() > statement_timestamp() + interval '15 s' THEN
                RAISE 'no time left to read it';
            ELSIF row_security_active(part.leaf) THEN
                RAISE 'row security hides rows';
            END IF;
            -- Written rows gather at the two ends of a table, so only the pages between those are thinned.
            pages := pg_relation_size(part.leaf) / current_setting('block_size')::int;
            edge := least(part.budget / 4, pages / 2);
            step := greatest(ceil((pages - 2 * edge) / (part.budget / 2.0)), 1);
            -- OFFSET 0 keeps the plan at one TID range scan for each page.
            EXECUTE format($query$
                WITH chosen (page, weight) AS (
                    SELECT generate_series(0, $2 - 1), 1
                    UNION ALL SELECT generate_series($2 + $3 / 2, $1 - $2 - 1, $3), $3
                    UNION ALL SELECT generate_series($1 - $2, $1), 1
                ), writers AS ( -- a transaction that is seen on several pages stands only for itself
                    SELECT age - (SELECT age(pg_snapshot_xmax(pg_current_snapshot())::xid)) <= $5 AS recent,
                        sum(weight) AS n, CASE min(page) WHEN max(page) THEN min(weight) ELSE 1 END AS weight
                    FROM chosen, LATERAL (
                        SELECT age(xmin) FROM ONLY %s t WHERE ctid >= concat('(', chosen.page, ',0)')::tid
                            AND ctid <= concat('(', chosen.page, ',65535)')::tid OFFSET 0) page_rows
                    WHERE age <= age($4) AND age > (SELECT age(pg_snapshot_xmax(pg_current_snapshot())::xid))
                    GROUP BY age)
                SELECT jsonb_build_object('changed', coalesce(sum(n), 0), 'writers', sum(weight), 'step', $3,
                    'recent', coalesce(sum(n) FILTER (WHERE recent), 0)) FROM writers
                $query$, part.leaf::regclass)
            INTO sample
            USING pages, edge, step, (given->>'first_xid')::xid8::xid, (given->'recent_xids')::int8;
            RAISE SQLSTATE 'WBEND'; -- the rollback of this block releases the table's lock
        EXCEPTION
            WHEN SQLSTATE 'WBEND' THEN NULL;
            WHEN insufficient_privilege THEN
                sample := jsonb_build_object('problem', 'may not read ' || part.leaf::regclass);
            WHEN lock_not_available THEN sample := jsonb_build_object('problem', 'it is locked');
            WHEN OTHERS THEN sample := jsonb_build_object('problem', SQLERRM);
        END;
        samples := samples || (to_jsonb(part) || sample);
    END LOOP;
    PERFORM set_config('advise.samples', samples::text, true);
END $$;
SET LOCAL enable_seqscan = on;

-- ---- Judge ----

WITH samples AS ( -- rows as shares of the writes; step - 1 allows for rows that the sample has just missed
    SELECT root, min(problem) AS problem, max(step) > 1 AS thinned, sum(changed) / sum(writers) AS per_commit,
        (sum(changed) + max(step) - 1) / sum(writes) AS changed,
        (sum(recent) + max(step) - 1) / sum(writes) * :seconds / :flush_age_s AS recent
    FROM jsonb_to_recordset(current_setting('advise.samples')::jsonb)
        s (root oid, writes int8, problem text, changed int8, recent int8, writers int8, step int8)
    GROUP BY root
), facts AS (
    SELECT root::regclass::text AS name, writes / :seconds AS rate, thinned AND upd > 0 AS rough, key_columns,
        relpersistence = 'u' AS unlogged, root IN (:read_mapped) AS mapped,
        -- Deleted rows cannot be seen, so each insert and each delete counts as a row.
        least(greatest(recent, changed, ins / writes) + del / writes, 1) AS flushed_share,
        least(greatest(changed, ins / writes), 1) AS loaded_share,
        greatest(per_commit, per_call, writes / :xids, 1) AS per_commit,
        per_commit IS NULL AND per_call IS NULL AS unseen,
        -- The writes that would stay in SQL. Without statements, all updates look alike.
        CASE WHEN said.kind IN ('adds', 'highest', 'lowest') THEN 1 - said.merged / writes
            WHEN upd > 0 THEN (ins + del) / writes END AS other_share,
        coalesce(problem, CASE
            WHEN per_call IS NULL AND del > 2 * (ins + upd) THEN 'mostly deletes'
            WHEN per_commit IS NULL AND del = 0 AND NOT thinned THEN 'no written row was found'
            END) AS problem,
        CASE WHEN upd + del = 0 AND said.kind IS NULL THEN 'appends'
            WHEN upd = 0 AND del > 0 AND key_columns > 1 THEN 'members?'
            ELSE coalesce(said.kind, guessed.kind, 'fields?') END AS kind
    FROM jsonb_to_recordset(:'tables') t (root oid, ins numeric, upd numeric, del numeric, writes numeric)
        JOIN samples USING (root) JOIN pg_class c ON c.oid = root JOIN pg_namespace n ON n.oid = relnamespace
        -- Statements count only if they explain the writes: some are hidden, or mean another schema's table.
        LEFT JOIN LATERAL (
            SELECT sum(s.n) / sum(calls) AS per_call,
                sum(s.n) FILTER (WHERE kind IN ('adds', 'highest', 'lowest')) AS merged,
                (array_agg(kind ORDER BY s.n DESC) FILTER (WHERE kind IS NOT NULL))[1] AS kind
            FROM jsonb_to_recordset(:'statements') s (target name[], calls int8, n int8, kind text)
            WHERE target IN (ARRAY[relname], ARRAY[nspname, relname])
            HAVING sum(s.n) / writes BETWEEN 0.75 AND 1.33) said ON true,
        LATERAL (
            SELECT min(CASE WHEN typcategory = 'D' AND attname ~* 'seen|beat|last|active' THEN 'highest?'
                WHEN typcategory = 'N' AND attname ~* '((?<!ac|dis)count|views|visits|hits|likes|^n)$'
                    THEN 'adds?' END) AS kind
            FROM pg_attribute JOIN pg_type y ON y.oid = atttypid WHERE attrelid = root) guessed,
        LATERAL (SELECT max(indnkeyatts) AS key_columns FROM pg_index WHERE indrelid = root AND indisunique
                     AND indisvalid AND indpred IS NULL AND indexprs IS NULL
                     AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = indexrelid
                         AND attnum <= indnkeyatts
                         AND atttypid = ANY ('{numeric, float4, float8, bool, jsonb}'::regtype[]))) keys
), savings AS (
    SELECT *, CASE WHEN problem IS NULL AND NOT unlogged AND (key_columns > 0 OR kind = 'appends') THEN
        rate / per_commit * :transaction_us + rate * :row_us - rate * flushed_share * :flushed_row_us
            - least(rate / per_commit, 1 / :flush_age_s) * :batch_us END AS saved_us,
        CASE WHEN kind <> 'appends' THEN rate * loaded_share * :load_us END AS loads_us
    FROM facts WHERE NOT mapped -- the writes to a mapped table are mostly the cache's flush
), total AS (
    SELECT coalesce(sum(saved_us) FILTER (WHERE saved_us > 0), max(saved_us)) - :group_us AS net_us,
        count(problem) > 0 OR (:unlisted > 0 AND min(rate) * :transaction_us > :batch_us / :flush_age_s)
            AS incomplete
    FROM savings
), report AS ( -- "pays" means: even if half of the saving is an error
    SELECT name, round(rate, 1) AS rate, kind, round(saved_us / 1000, 1) AS saves,
        CASE WHEN problem IS NULL THEN concat(CASE WHEN rough THEN '~' END,
            round(1 / greatest(flushed_share, least(1 / (rate * :flush_age_s), 1)), 1)) END AS per_row,
        round((saved_us - loads_us) / 1000, 1) AS if_read,
        CASE WHEN problem IS NOT NULL THEN 'unknown: ' || problem
            WHEN unlogged THEN 'cannot be mapped: unlogged'
            WHEN saved_us IS NULL THEN 'cannot be mapped: no usable key'
            WHEN saved_us >= 2 * :group_us AND unseen THEN 'pays, unless already in batches'
            WHEN saved_us >= 2 * :group_us AND saved_us - loads_us < :group_us THEN 'pays with WB.ADD'
            WHEN saved_us >= 2 * :group_us THEN 'pays'
            WHEN saved_us >= :batch_us / :flush_age_s AND net_us >= :group_us THEN 'pays beside the others'
            WHEN per_commit >= 5 THEN 'not worth it: already in batches'
            ELSE 'not worth it: too few writes' END AS verdict
    FROM savings, total
    UNION ALL
    SELECT name, round(rate, 1), NULL, NULL, NULL, NULL, 'mapped already' FROM facts WHERE mapped
)
SELECT (SELECT coalesce(jsonb_agg(report), '[]') FROM report) AS report, concat_ws(E'\n',
    CASE WHEN :'tables' = '[]' THEN 'No writes were counted. Run this at a busy time.'
        WHEN (SELECT bool_and(mapped) FROM facts) THEN 'The listed tables are mapped already.'
        WHEN net_us IS NULL THEN 'No table could be judged.'
        ELSE format('Saved on the judged tables, less the cache''s own %s: %s ms/s, or %s %% of a core. %s',
            :group_us / 1000, round(net_us / 1000, 1), round(net_us / 10000, 1),
            CASE WHEN net_us >= :group_us THEN 'It pays.' WHEN incomplete THEN 'Others are unknown.'
                ELSE 'Not worth it.' END) END,
    nullif(:unlisted, 0) || ' tables with fewer writes were not judged.',
    'Without SELECT on ' || nullif(:'unread_mappings', '') || ', some mapped tables look unmapped.',
    (SELECT 'Map with max_age, so that no trigger slows their other writes: '
            || string_agg(name, ', ' ORDER BY name)
        FROM savings WHERE saved_us > 0 AND other_share >= :other_share_max AND net_us >= :group_us),
    CASE WHEN net_us >= :group_us THEN 'The mapping is only a hint. With the cache installed, '
        'wb.suggest(''table'', ''{columns}'') proposes a call.' END) AS summary
FROM total \gset
COMMIT;

-- After the commit, because a pager may keep psql waiting.
SELECT name AS "table", rate AS "writes/s", per_row AS "w/row", kind AS mapping, saves AS "saves ms/s",
    if_read AS "if read", verdict
FROM jsonb_to_recordset(:'report')
    r (name text, rate numeric, per_row text, kind text, saves numeric, if_read numeric, verdict text)
ORDER BY saves DESC NULLS LAST, rate DESC, name \g (footer=off)
\qecho :summary
