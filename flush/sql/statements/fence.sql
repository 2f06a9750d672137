-- Acquire a group's fence: its row then names the new leader's term and epoch, which excludes older
-- connections.

-- SCHEMA_END_HOLDERS
-- End the group's backends whose transactions are older than the lock_timeout, unless a newer term has the
-- fence. Only the cluster's own backends hold this advisory lock, so no other application's is ended. A
-- backend that waits for the row like this one is younger than the lock_timeout, which ends its wait; it may
-- be a newer leader's. The backend that blocks the row has done so since before this one began to wait.
-- $1 int4: group_id, $2 uuid: cluster_id, $3 int4: group_count, $4 int8: term, $5 int8: advisory lock
-- -> pid int4, bool
SELECT a.pid, pg_catalog.pg_terminate_backend(a.pid)
  FROM pg_catalog.pg_locks AS l JOIN pg_catalog.pg_stat_activity AS a ON a.pid = l.pid
 WHERE l.locktype = 'advisory' AND l.granted AND l.objsubid = 1 AND l.database = a.datid
   AND a.datname = pg_catalog.current_database()
   AND (l.classid::pg_catalog.int8 << 32 | l.objid::pg_catalog.int8) = $5
   AND a.pid <> pg_catalog.pg_backend_pid() AND pg_catalog.pg_has_role(a.usesysid, 'USAGE')
   AND coalesce(a.xact_start <= (pg_catalog.clock_timestamp()
       - pg_catalog.current_setting('lock_timeout')::pg_catalog.interval), true)
   AND EXISTS (SELECT FROM wb.flush_state AS f WHERE f.group_id = $1 AND f.cluster_id = $2
       AND f.group_count = $3 AND f.term <= $4);

-- SCHEMA_MARK_BACKEND
-- Mark the transaction as one of the group's, and the session as one that flushes: the triggers of wb.watch
-- ignore its changes.
-- $1 int8: advisory lock
SELECT pg_catalog.set_config('wbcache.flushing', 'on', false),
       pg_catalog.pg_try_advisory_xact_lock_shared($1);

-- SCHEMA_ADD_FENCES
-- Give each group that has split off, and has no row, a copy of the row of its nearest ancestor. That row
-- describes the offshoot's keys, too: after a split the origin changes its row only behind this statement.
-- The ancestors of group g are g modulo $2, 2 * $2, 4 * $2 and so on. Lost rows stay the origin's.
--
-- Concurrent inserts wait for each other in one order. The lock on the ancestor does not delay its batches;
-- it makes another cluster that adopts the database wait for the new row, and so delete it.
-- $1 uuid: cluster_id, $2 int4: group_count, $3 int4: the number of groups that are known
INSERT INTO wb.flush_state (group_id, cluster_id, group_count, version_base, term, epoch, last_batch,
    fresh_as_of, quarantined, recovering)
SELECT g, a.cluster_id, a.group_count, a.version_base, 0, a.epoch, a.last_batch, a.fresh_as_of, a.quarantined,
       a.recovering
  FROM (SELECT g FROM generate_series($2::int4, $3::int4 - 1) AS g
         WHERE NOT EXISTS (SELECT FROM wb.flush_state WHERE group_id = g)) AS missing,
       LATERAL (SELECT * FROM wb.flush_state
                 WHERE group_id = ANY (ARRAY(SELECT g % ($2 << k) FROM generate_series(0, 7) AS k))
                   AND cluster_id = $1 AND group_count = $2
                 ORDER BY group_id DESC LIMIT 1 FOR KEY SHARE) AS a
 ORDER BY g
ON CONFLICT (group_id) DO NOTHING;

-- SCHEMA_ACQUIRE_FENCE
-- Updates no row if the cluster, the group count, the term or the schema's version does not match.
-- $1 int4: group_id, $2 uuid: cluster_id, $3 int4: group_count, $4 int8: term,
-- $5 int4: SCHEMA_VERSION_BASE, $6 int4: SCHEMA_VERSION
-- -> epoch int8, last_batch int8, the server's clock timestamptz, the last_batch of all groups int8[],
--    fence_row.incarnation int8, progress bytea (NULL before version 8)
UPDATE wb.flush_state AS f SET term = $4, epoch = f.epoch + 1
 WHERE f.group_id = $1 AND f.cluster_id = $2 AND f.group_count = $3 AND f.term <= $4
   AND EXISTS (SELECT FROM wb.meta AS m WHERE m.schema_version >= $5
       AND coalesce((pg_catalog.to_jsonb(m) ->> 'readable_from')::int, m.schema_version) <= $6)
RETURNING f.epoch, f.last_batch, pg_catalog.clock_timestamp(),
          ARRAY(SELECT coalesce((SELECT max(o.last_batch) FROM wb.flush_state AS o WHERE o.group_id = g),
                                '-1'::int8)
                  FROM generate_series(0, greatest($3, (SELECT count(*) FROM wb.flush_state)::int) - 1) AS g
                 ORDER BY g),
          pg_catalog.hashtextextended(pg_catalog.concat(pg_catalog.pg_relation_filepath(f.tableoid), ' ',
              extract(epoch FROM pg_catalog.pg_postmaster_start_time())), 0),
          (pg_catalog.to_jsonb(f) ->> 'progress')::bytea;

-- SCHEMA_SELECT_FENCE
-- Says which version the schema has, whose it is, and why SCHEMA_ACQUIRE_FENCE updated no row.
-- $1 int4: group_id
-- -> as SCHEMA_SELECT_META, then cluster_id uuid, group_count int4, term int8 (NULL without a fence row),
--    how many connections this role may have in this database if it is no superuser int4
SELECT m.schema_version, (pg_catalog.to_jsonb(m) ->> 'readable_from')::int,
       f.cluster_id, f.group_count, f.term,
       least(current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
             - coalesce(current_setting('reserved_connections', true)::int, 0),
             (SELECT rolconnlimit FROM pg_catalog.pg_roles WHERE rolname = session_user
                 AND rolconnlimit >= 0),
             (SELECT datconnlimit FROM pg_catalog.pg_database WHERE datname = current_database()
                 AND datconnlimit >= 0))
  FROM wb.meta AS m LEFT JOIN wb.flush_state AS f ON f.group_id = $1;

-- SCHEMA_SURVEY_FENCES
-- -> group_id int4, cluster_id uuid, group_count int4, term int8, xmin int8, last_batch int8,
--    fresh_as_of timestamptz, whether the database has flush connections bool, version_base int8,
--    quarantined int8, progress bytea
SELECT group_id, cluster_id, group_count, term, xmin::pg_catalog.text::pg_catalog.int8,
       last_batch, fresh_as_of,
       EXISTS (SELECT FROM pg_catalog.pg_stat_activity AS a WHERE a.datname = pg_catalog.current_database()
                  AND a.application_name ~ '^wbcache node=[0-9]+ group='),
       version_base, quarantined, (pg_catalog.to_jsonb(f) ->> 'progress')::bytea
  FROM wb.flush_state AS f ORDER BY group_id;

-- SCHEMA_OPEN_MAPS
-- Read the mappings; the lock of SCHEMA_ACQUIRE_FENCE keeps them from changing. A block and a cursor, because
-- a plain statement cannot name what older schemas lack. With mappings, fix the settings for texts, but
-- keep those that decide what a client's text means: the order of day and month, and the style sql_standard,
-- in which the sign of '-1 2:00' also holds for the hours.
DO $$
DECLARE
    generation bigint := (SELECT pg_catalog.to_jsonb(m) OPERATOR(pg_catalog.->>) 'maps' FROM wb.meta AS m);
    encoded pg_catalog.bytea;
    marks pg_catalog.bytea;
    crash pg_catalog.text;
    first_start bigint;
    result pg_catalog.refcursor := 'wb_maps';
BEGIN
    IF generation OPERATOR(pg_catalog.>) 0 THEN
        PERFORM pg_catalog.set_config('wbcache.maps', generation::pg_catalog.text, false);
        encoded := wb.map_encode_all();
        IF EXISTS (SELECT FROM wb.mapping) THEN
            SET TimeZone = 'UTC';
            SET DateStyle = ISO;
            IF pg_catalog.current_setting('IntervalStyle') OPERATOR(pg_catalog.<>) 'sql_standard' THEN
                SET IntervalStyle = postgres;
            END IF;
            SET bytea_output = hex;
            SET extra_float_digits = 1;
            SET standard_conforming_strings = on;
        END IF;
    END IF;
    IF (SELECT schema_version FROM wb.meta) OPERATOR(pg_catalog.>=) 9 THEN
        marks := wb.map_encode_marks();
        crash := wb.map_last_lossy_crash();
    END IF;
    IF (SELECT schema_version FROM wb.meta) OPERATOR(pg_catalog.>=) 10 THEN
        first_start := wb.map_first_start();
    END IF;
    OPEN result FOR
        SELECT encoded, marks, pg_catalog.concat_ws(' ', d.oid, (SELECT tableoid FROM wb.meta), crash),
               first_start
        FROM pg_catalog.pg_database AS d WHERE datname OPERATOR(pg_catalog.=) pg_catalog.current_database();
END
$$;

-- SCHEMA_FETCH_MAPS
-- -> bytea: message Maps of proto/maps.proto; NULL for generation 0,
--    bytea: id_survey.rows, text: differs between two restores of a dump on one server,
--    int8: wb.map_first_start
FETCH wb_maps;
