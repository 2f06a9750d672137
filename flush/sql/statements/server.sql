-- Look for troubles of the server (pg/pg_server_check.c). Every role may see what these statements need. They
-- do without sorting: where that is turned off, as for loads, its cost would start the JIT compiler.

-- SCHEMA_CROWDED_OUT
-- A group that has no connection for its flush, if the server would refuse one. The backend_type of other
-- roles' sessions may be hidden.
-- $1 int4: group_count, $2 int4: the most connections that the flushes use
-- -> group_id int4, or NULL
WITH a AS (SELECT usesysid, datid, application_name FROM pg_catalog.pg_stat_activity
            WHERE coalesce(backend_type = 'client backend', usesysid IS NOT NULL AND datid IS NOT NULL))
SELECT (SELECT pg_catalog.min(g) FROM pg_catalog.generate_series(0, $1 - 1) AS g
         WHERE NOT EXISTS (SELECT FROM a WHERE a.usesysid = r.oid AND a.datid = d.oid
                              AND a.application_name ~ ('^wbcache node=[0-9]+ group=' || g || '( |$)')))
  FROM pg_catalog.pg_roles AS r, pg_catalog.pg_database AS d,
       LATERAL (SELECT pg_catalog.current_setting('max_connections')::int - pg_catalog.count(*) AS free,
                       pg_catalog.count(*) FILTER (WHERE a.usesysid = r.oid) AS of_role,
                       pg_catalog.count(*) FILTER (WHERE a.datid = d.oid) AS of_database FROM a) AS n
 WHERE r.rolname = session_user AND d.datname = pg_catalog.current_database()
   AND $2 > (SELECT pg_catalog.count(*)::int FROM a WHERE a.usesysid = r.oid AND a.datid = d.oid
                AND a.application_name ~ '^wbcache node=[0-9]+ group=')
   AND CASE WHEN r.rolsuper THEN n.free <= 0
            ELSE n.free <= (pg_catalog.current_setting('superuser_reserved_connections')::int
                            + coalesce(pg_catalog.current_setting('reserved_connections', true)::int, 0))
                 OR r.rolconnlimit >= 0 AND r.rolconnlimit <= n.of_role
                 OR d.datconnlimit >= 0 AND d.datconnlimit <= n.of_database END;

-- SCHEMA_PROBE_SESSIONS
-- The cluster's sessions are those of its role and database that have one of its names. Reserved connections
-- are never counted as free: they are for the administrator, also if the nodes' role may use them.
-- -> how many connections the cluster can have beside those of others int4,
--    the longest time that a COMMIT of the cluster has waited for a synchronous standby, in ms int8, or NULL
SELECT greatest(0, least(current_setting('max_connections')::int
                         - current_setting('superuser_reserved_connections')::int
                         - coalesce(current_setting('reserved_connections', true)::int, 0) - n.others,
                         CASE WHEN r.rolconnlimit >= 0 THEN r.rolconnlimit - n.of_role END,
                         CASE WHEN d.datconnlimit >= 0 THEN d.datconnlimit - n.of_database END)),
       n.waited_ms
  FROM pg_catalog.pg_roles AS r, pg_catalog.pg_database AS d,
       LATERAL (SELECT (count(*) FILTER (WHERE NOT ours))::int AS others,
                       (count(*) FILTER (WHERE NOT ours AND usesysid = r.oid))::int AS of_role,
                       (count(*) FILTER (WHERE NOT ours AND datid = d.oid))::int AS of_database,
                       (1000 * date_part('epoch', max(clock_timestamp() - query_start)
                            FILTER (WHERE ours AND wait_event = 'SyncRep')))::int8 AS waited_ms
                  FROM (SELECT usesysid, datid, query_start, wait_event,
                               (usesysid = r.oid AND datid = d.oid
                                AND application_name ~ '^wbcache node=') AS ours
                          FROM pg_catalog.pg_stat_activity
                         WHERE coalesce(backend_type = 'client backend',
                                        usesysid IS NOT NULL AND datid IS NOT NULL)) AS a) AS n
 WHERE r.rolname = session_user AND d.datname = current_database();

-- SCHEMA_OLD_SNAPSHOT
-- What has kept old row versions for longest, if the fence rows have so many that it costs milliseconds. A
-- transaction that has written, in any database, also holds back the snapshots of all others: at the same age
-- it is the cause, and so it counts as one older.
-- $1 text: the schema's name
-- -> holder text, its age in transactions int4; or no row
WITH h (holder, age) AS (
    SELECT pg_catalog.format('backend %s (%s)', pid, application_name),
           greatest(pg_catalog.age(backend_xid) + 1,
               CASE WHEN datid IS NULL OR datname = pg_catalog.current_database()
                    THEN pg_catalog.age(backend_xmin) END)
      FROM pg_catalog.pg_stat_activity WHERE usesysid IS NOT NULL
    UNION ALL
    SELECT 'prepared transaction ' || gid, pg_catalog.age(transaction) + 1 FROM pg_catalog.pg_prepared_xacts
    UNION ALL
    SELECT 'replication slot ' || slot_name, pg_catalog.age(xmin) FROM pg_catalog.pg_replication_slots)
SELECT pg_catalog.translate(holder, '"', ''''), age FROM h
 WHERE age = (SELECT pg_catalog.max(age) FROM h) AND age >= 50000
   AND pg_catalog.pg_relation_size(pg_catalog.to_regclass(pg_catalog.quote_ident($1) || '.flush_state'))
       >= (4 * 1024 * 1024)
 LIMIT 1;

-- SCHEMA_HAS_COUNTS
-- -> bool: can the role run SCHEMA_COUNTS? NULL before version 9
SELECT has_function_privilege(to_regprocedure('wb.status_counts()')::oid, 'EXECUTE');

-- SCHEMA_YOUNG_IDS
-- -> young_ids bytea
SELECT wb.map_encode_young_ids();

-- SCHEMA_COUNTS
-- $1 bool: look for locks
-- -> dropped int8, in_doubt int8, changes int8, held_by int8, young_ids bytea, sequence_warning text;
--    in each row of a table: map_id int8, map_dropped int8, locking_pids text
SELECT dropped, in_doubt, changes, held_by, young_ids, sequence_warning, map_id, map_dropped, locking_pids
  FROM wb.status_counts() LEFT JOIN wb.status_tables($1) ON true;
