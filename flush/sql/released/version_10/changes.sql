-- The record of what others change: triggers add to table change, and nodes read and trim it. The reader's
-- rules are in node/group/database/change_watch.h.
--
-- Triggers record only under a lease, which watching nodes renew. The lease is a sequence, because a table
-- would show an old value to a transaction with an old snapshot. Its value is
--   NULL or a time   in seconds since 1970: transactions that begin before it record their changes
--   -1               nodes of release 0.3 may run: triggers send the notifications that those expect

-- For trigger functions, which run as the owner of this schema's tables: report the keys of a row. Without
-- any key, report the whole table. p_counter names a setting that counts the table's rows in the transaction:
-- after 10,000 the table is reported instead, and the setting is 'all'. A key of more than 1,024 bytes is not
-- the cluster's.
--
-- A search_path of its own would add a fifth to the time of a small UPDATE. So every name has its schema.
CREATE OR REPLACE FUNCTION wb.change_add(p_mapping bigint, p_counter text, p_old bytea, p_new bytea)
RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
    lease pg_catalog.int8 := pg_catalog.pg_sequence_last_value('wb.change_lease');
    row_key pg_catalog.bytea := coalesce(p_old, p_new);
    counted pg_catalog.text;
BEGIN
    IF pg_catalog.to_timestamp(lease) OPERATOR(pg_catalog.>) pg_catalog.now() THEN
        counted := pg_catalog.set_config(p_counter, pg_catalog.int4pl(
            pg_catalog.concat('0', pg_catalog.current_setting(p_counter, true))::pg_catalog.int4, 1)
            ::pg_catalog.text, true);
        IF row_key IS NULL OR pg_catalog.texteq(counted, '10001') THEN
            counted := pg_catalog.set_config(p_counter, 'all', true);
            INSERT INTO wb.change VALUES (pg_catalog.pg_current_xact_id(), p_mapping, NULL);
            RETURN true;
        ELSIF pg_catalog.octet_length(row_key) OPERATOR(pg_catalog.<=) 1024 THEN
            INSERT INTO wb.change VALUES (pg_catalog.pg_current_xact_id(), p_mapping, row_key);
        END IF;
    ELSIF (lease OPERATOR(pg_catalog.<) 0) IS NOT TRUE THEN
        RETURN false;
    ELSIF row_key IS NULL THEN
        PERFORM pg_catalog.pg_notify('wbcache_wb', pg_catalog.concat('*', p_mapping));
    ELSIF pg_catalog.octet_length(row_key) OPERATOR(pg_catalog.<=) 1024 THEN
        PERFORM pg_catalog.pg_notify('wbcache_wb', pg_catalog.encode(row_key, 'hex'));
    END IF;
    IF pg_catalog.byteane(p_old, p_new) THEN
        RETURN wb.change_add(p_mapping, p_counter, NULL, p_new);
    END IF;
    RETURN true;
END
$$;

-- Differs after a restart, a restore, and a TRUNCATE of table change: the record may then be another one.
CREATE OR REPLACE FUNCTION wb.change_source() RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN concat(pg_relation_filenode('wb.change'), ' ', extract(epoch FROM pg_postmaster_start_time()));
END
$$;

-- What the transactions that p_seen does not see have changed, in the order of their ids. The rows are
--   1. the first id that has not ended (xmax), with the epoch (0: nothing is recorded), the id from which on
--      the record is complete, and whether triggers notify;
--   2. the lower ids that still run, without a mapping;
--   3. at most p_rows_max changes.
-- STABLE gives all of them one snapshot. Rows of running transactions are not visited. Loads share the
-- connection, so this function and wb.change_keep hardly wait for locks.
CREATE OR REPLACE FUNCTION wb.change_read(p_seen pg_snapshot, p_rows_max int)
RETURNS TABLE (id xid8, mapping bigint, key bytea, epoch bigint, complete_from xid8, notifies boolean)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET lock_timeout = '20ms' AS $$
DECLARE
    present pg_snapshot := pg_current_snapshot();
    lease bigint := pg_sequence_last_value('wb.change_lease');
BEGIN
    RETURN QUERY
    SELECT pg_snapshot_xmax(present), NULL::bigint, NULL::bytea, coalesce(s.epoch, 0),
           coalesce(greatest(s.complete_from, s.trim_below), '0'), coalesce(lease < 0, false)
      FROM wb.change_source() AS ours LEFT JOIN wb.change_state AS s
           ON s.source = ours AND to_timestamp(least(s.recorded_until, lease)) > clock_timestamp()
    UNION ALL
    SELECT running, NULL, NULL, NULL, NULL, NULL FROM pg_snapshot_xip(present) AS running
    UNION ALL
    (SELECT *, NULL::bigint, NULL::xid8, NULL::boolean FROM (
        (SELECT * FROM wb.change AS c WHERE c.xact = ANY (ARRAY(
             SELECT x FROM pg_snapshot_xip(p_seen) AS x WHERE pg_visible_in_snapshot(x, present)))
          ORDER BY c.xact)
        UNION ALL
        (SELECT * FROM wb.change AS c
          WHERE c.xact >= pg_snapshot_xmax(p_seen) AND c.xact < pg_snapshot_xmax(present) ORDER BY c.xact))
        AS unseen LIMIT p_rows_max);
END
$$;

-- Delete some thousand rows that are due. Returns whether more are. It goes on where it has ended, because an
-- old snapshot keeps the deleted rows in the index.
CREATE OR REPLACE FUNCTION wb.change_trim(s wb.change_state) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    last xid8 := (SELECT xact FROM wb.change WHERE xact >= s.trimmed_to AND xact < s.trim_below
                   ORDER BY xact OFFSET 5000 LIMIT 1);
BEGIN
    DELETE FROM wb.change
     WHERE xact >= s.trimmed_to AND xact < s.trim_below AND xact <= coalesce(last, s.trim_below);
    UPDATE wb.change_state SET trimmed_to = coalesce(last, s.trim_below);
    RETURN last IS NOT NULL;
END
$$;

-- For nodes, every few seconds: renew the lease, and trim. Returns whether to call again at once.
-- p_old_nodes: the cluster's level allows nodes of release 0.3. A node that does not watch only ends the
-- notifications.
--
-- Every 30 s the lease is renewed for 70 s, and the rows that were there 30 s before become due. Rows of
-- later transactions than the oldest running one stay: VACUUM could not remove them.
CREATE OR REPLACE FUNCTION wb.change_keep(p_watches boolean, p_old_nodes boolean) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '20ms' AS $$
DECLARE
    until bigint := extract(epoch FROM clock_timestamp()) + 70;
    lease bigint;
    s wb.change_state;
BEGIN
    IF current_setting('transaction_read_only')::boolean
       OR NOT pg_try_advisory_xact_lock(2002939699, 'wb.change'::regclass::oid::int4) THEN
        RETURN false;
    END IF;
    SET LOCAL synchronous_commit = off; -- a crash empties table change_state, and so begins a new epoch
    lease := pg_sequence_last_value('wb.change_lease');
    IF p_old_nodes AND coalesce(lease, -1) < 0 THEN
        PERFORM setval('wb.change_lease', -1) WHERE lease IS NULL;
        RETURN false;
    ELSIF lease < 0 THEN
        PERFORM setval('wb.change_lease', 0), pg_notify('wbcache_wb', '*');
        RETURN p_watches;
    ELSIF NOT p_watches THEN
        RETURN false;
    END IF;
    SELECT * INTO s FROM wb.change_state
     WHERE source = wb.change_source() AND to_timestamp(least(recorded_until, lease)) > clock_timestamp();
    IF FOUND AND abs(until - s.recorded_until) < 30 THEN
        RETURN s.trimmed_to < s.trim_below AND wb.change_trim(s);
    ELSIF FOUND THEN
        PERFORM setval('wb.change_lease', until);
        UPDATE wb.change_state SET recorded_until = until, trim_below = trim_next,
               trim_next = pg_snapshot_xmin(pg_current_snapshot())
         WHERE to_timestamp(least(recorded_until, lease)) > clock_timestamp();
    ELSIF coalesce(lease, 0) < until - 30 THEN
        PERFORM setval('wb.change_lease', until);
    ELSE
        -- This transaction gets its id only now, after it has seen the lease. So all later ones record.
        DELETE FROM wb.change_state;
        INSERT INTO wb.change_state VALUES (wb.change_source(), extract(epoch FROM clock_timestamp()) * 1e6,
            lease, pg_current_xact_id(), '0', '0', pg_snapshot_xmin(pg_current_snapshot()));
    END IF;
    -- Older nodes would wait for notifications in vain.
    UPDATE wb.meta SET readable_from = 8
     WHERE ctid = (SELECT ctid FROM wb.meta WHERE readable_from < 8
                      AND EXISTS (SELECT FROM pg_trigger WHERE tgname = 'wbcache_changed')
                      FOR UPDATE SKIP LOCKED);
    RETURN true;
END
$$;

-- For the nodes' status. changes is the statistics' estimate of the rows in table change. held_by is the
-- transaction, in any database, that has kept wb.change_keep from trimming for a whole round; else 0.
CREATE OR REPLACE FUNCTION wb.status_counts(OUT dropped bigint, OUT in_doubt bigint, OUT changes bigint,
    OUT held_by bigint, OUT young_ids bytea, OUT sequence_warning text)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET lock_timeout = '20ms' AS $$
BEGIN
    dropped := (SELECT coalesce(sum(records), 0) FROM wb.dropped_tally);
    in_doubt := (SELECT count(*) FROM wb.dropped WHERE reason = 'in doubt');
    changes := pg_stat_get_live_tuples('wb.change'::regclass);
    held_by := (SELECT coalesce(max(trim_below::xid::text::bigint), 0) FROM wb.change_state
                 WHERE trim_below = pg_snapshot_xmin(pg_current_snapshot()));
    young_ids := wb.map_encode_young_ids();
    IF EXISTS (SELECT FROM wb.map_ids_ahead()) THEN
        sequence_warning := (SELECT wb.map_sequence_warnings(m) FROM wb.mapping AS m LIMIT 1);
    END IF;
END
$$;

-- For the nodes' status: each table's records in table dropped, and with p_locks the sessions that may lock
-- its rows. Those lock the whole table, or write it in a transaction that was open at the last call. map_id
-- is 0 for table entry. There are no rows if there is nothing to tell.
CREATE OR REPLACE FUNCTION wb.status_tables(p_locks boolean)
RETURNS TABLE (map_id bigint, map_dropped bigint, locking_pids text)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '20ms' SET jit = off AS $$
DECLARE
    last_call xid := nullif(current_setting('wbcache.counted', true), '');
BEGIN
    PERFORM set_config('wbcache.counted', pg_snapshot_xmax(pg_current_snapshot())::xid::text, false);
    IF NOT p_locks AND NOT EXISTS (SELECT FROM wb.dropped_tally) THEN
        RETURN;
    END IF;
    RETURN QUERY
    WITH held AS MATERIALIZED (
        SELECT DISTINCT coalesce(pg_partition_root(relation)::oid, relation) AS relation, l.pid,
               age(a.backend_xid) AS age
          FROM pg_locks AS l JOIN pg_stat_get_activity(NULL) AS a ON a.pid = l.pid
         WHERE database = (SELECT oid FROM pg_database WHERE datname = current_database()) AND granted
           AND a.application_name !~ '^wbcache node='
           AND CASE WHEN mode ^@ 'Row' THEN age(a.backend_xid) > age(last_call)
                    ELSE mode NOT IN ('AccessShareLock', 'ShareUpdateExclusiveLock', 'SIReadLock') END)
    SELECT id, (SELECT coalesce(sum(records), 0)::bigint FROM wb.dropped_tally
                 WHERE mapping IS NOT DISTINCT FROM pattern),
           CASE WHEN p_locks THEN (
               SELECT concat(array_to_string((array_agg(pid ORDER BY age DESC))[:5], ', '),
                          CASE WHEN count(*) > 5 THEN format(' and %s more', count(*) - 5) END)
                 FROM held WHERE relation = t.oid) END
      FROM (SELECT id, pattern, CASE WHEN p_locks THEN wb.map_table_oid(m) END AS oid FROM wb.mapping AS m
            UNION ALL SELECT 0, NULL, 'wb.entry'::regclass::oid) AS t;
END
$$;
