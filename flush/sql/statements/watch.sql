-- Learn what others change in table entry and in mapped tables (../current/changes.sql).

-- SCHEMA_LISTEN
LISTEN wbcache_wb;

-- SCHEMA_WATCHED
-- It names no object of the schema, so it works with every version.
-- $1 text: the quoted name of the schema
-- -> int8: changes with its triggers; 0 if its changes are not reported
--    bool: has the schema ever had a mapping?, bool: has it table change?
SELECT coalesce((SELECT t.oid::int8 + t.xmin::text::int8 FROM pg_catalog.pg_trigger AS t
                  WHERE t.tgrelid = e.oid AND t.tgname = 'wbcache_changed' AND t.tgenabled <> 'D'), 0),
       EXISTS (SELECT FROM pg_catalog.pg_trigger AS t
                WHERE t.tgrelid = to_regclass(concat(e.schema, '.flush_state'))::oid
                  AND t.tgname = 'wbcache_maps'),
       to_regclass(concat(e.schema, '.change')) IS NOT NULL
  FROM (SELECT to_regclass(concat($1::text, '.entry'))::oid AS oid, $1::text AS schema) AS e;

-- SCHEMA_WATCHED_MAPS
-- -> int8: changes with the triggers of mapped tables; 0 if no table has them
--    text: a mapped table whose changes are not reported, fit for the log; or NULL
--    bool: has a mapping the trigger function of version 6 or 7, which notifies?
-- `state` is wb.map_triggers_state, whose calls would cost ten times as much.
SELECT coalesce(pg_catalog.sum(state), 0)::pg_catalog.int8,
       pg_catalog.min(pg_catalog.regexp_replace(wb.map_table_name(m), '["[:cntrl:]]', '''', 'g'))
           FILTER (WHERE state IS NULL AND m.watch),
       coalesce(bool_or(NOT prosecdef), false)
  FROM wb.mapping AS m LEFT JOIN LATERAL (
       SELECT prosecdef, (
              SELECT sum(t.oid::int8 + t.xmin::text::int8) FROM pg_catalog.pg_trigger AS t
               WHERE t.oid = ANY (ARRAY(SELECT objid FROM pg_catalog.pg_depend
                                         WHERE refclassid = p.tableoid AND refobjid = p.oid))
                 AND t.tgfoid = p.oid
              HAVING bool_and(t.tgenabled = ANY ('{A, O}')) AND count(*) FILTER (
                     WHERE (pg_identify_object_as_address('pg_catalog.pg_class'::regclass, tgrelid, 0))
                           .object_names = ARRAY[m.table_schema, m.table_name]::text[]) = 2) AS state
         FROM pg_catalog.pg_proc AS p
        WHERE p.oid = to_regprocedure(concat('wb.map_changed_', m.id, '()'))::oid OFFSET 0) AS f ON true;

-- SCHEMA_KEEP_CHANGES
-- From version 8 on. $1 bool: the node watches, $2 bool: nodes of release 0.3 may run
-- -> bool: call again at once
SELECT wb.change_keep($1, $2);

-- SCHEMA_READ_CHANGES
-- From version 8 on. While no transaction ends, this is all that an idle node asks.
-- $1 text: the transactions that the node has seen, as a pg_snapshot, $2 int4: rows_max,
-- $3 bool: answer even if there are no others
-- -> the rows of wb.change_read, each with read_only bool; or none
SELECT *, current_setting('transaction_read_only')::bool FROM wb.change_read($1::text::pg_snapshot, $2)
 WHERE $3 OR pg_current_snapshot()::text <> $1 OR current_setting('transaction_read_only')::bool;

-- SCHEMA_ASK_LEASE
-- For the advisory locks, see wb.map_await_leases; for the generation, SCHEMA_LOAD_FENCE.
-- $1 bool: the node wants a lease
-- -> the generation of the mappings int8, maps_unlocked bool
SELECT (SELECT (SELECT maps FROM wb.meta LIMIT 1) FROM (SELECT 0::pg_catalog.int8 AS maps) AS unmigrated),
       (SELECT CASE WHEN NOT $1 OR schema_version < 7 THEN false
                    WHEN pg_catalog.pg_try_advisory_lock_shared(2002939697, tableoid::pg_catalog.int4)
                    THEN pg_catalog.pg_try_advisory_xact_lock_shared(2002939698, tableoid::pg_catalog.int4)
                    ELSE false END
          FROM wb.meta LIMIT 1);

-- SCHEMA_IN_RECOVERY
-- -> bool
SELECT pg_catalog.pg_is_in_recovery();
