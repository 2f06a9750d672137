-- Find out which server a new connection has reached (pg/pg_identify.c), and whether it can still commit. The
-- first two statements are one transaction, and leave no trace in the session.

-- SCHEMA_IDENTIFY_SERVER
-- Every role may call these functions, unless that right was revoked; some managed servers lack them. The
-- timeline is that of the current WAL file: pg_control_checkpoint has the old one until the first checkpoint
-- after a promotion has ended. The mark does not wait for a synchronous standby, which never needs it.
DO $$
DECLARE
    our_system bigint;
    our_timeline bigint;
    our_mark integer;
    result pg_catalog.refcursor := 'wb_server';
BEGIN
    BEGIN
        our_timeline := pg_catalog.concat('x', pg_catalog.left(
            pg_catalog.pg_walfile_name(pg_catalog.pg_current_wal_lsn()), 8))::bit(32)::bigint;
        our_system := (pg_catalog.pg_control_system()).system_identifier;
        SELECT mark INTO our_mark FROM wb.server_mark
         WHERE system_id OPERATOR(pg_catalog.=) our_system AND timeline OPERATOR(pg_catalog.=) our_timeline;
        IF NOT FOUND THEN
            SET LOCAL synchronous_commit = local;
            BEGIN
                PERFORM wb.map_mark_fork();
            EXCEPTION WHEN OTHERS THEN
                -- An older schema, a missing right or a lock.
                RAISE LOG 'wbcache cannot tell which ids are from before a promotion: %', SQLERRM;
            END;
            INSERT INTO wb.server_mark AS m
            VALUES (our_system, our_timeline, pg_catalog.ceil(pg_catalog.random() OPERATOR(pg_catalog.*) 1e9))
            ON CONFLICT (system_id, timeline) DO UPDATE SET mark = m.mark RETURNING mark INTO our_mark;
        END IF;
    EXCEPTION WHEN insufficient_privilege OR feature_not_supported OR object_not_in_prerequisite_state
                OR undefined_function OR undefined_table OR invalid_schema_name
                OR read_only_sql_transaction THEN
        NULL;
    END;
    OPEN result FOR SELECT coalesce(our_system, 0), coalesce(our_timeline, 0), coalesce(our_mark, 0),
        (pg_catalog.date_part('epoch', pg_catalog.pg_postmaster_start_time())
         OPERATOR(pg_catalog.*) 1e6)::bigint,
        pg_catalog.current_setting('transaction_read_only')::boolean::integer;
END
$$;

-- SCHEMA_FETCH_SERVER
-- -> system_identifier int8 (0: not known), timeline int8, mark int4 (0: none),
--    the server's start in microseconds int8, read_only int4
FETCH wb_server;

-- SCHEMA_PROBE_STUCK
-- Whether a COMMIT of the cluster has waited for seconds, for a synchronous standby or for the disk. The
-- names of the WAL's wait events differ in case between versions.
-- -> bool
SELECT EXISTS (SELECT FROM pg_catalog.pg_stat_activity
                WHERE usename = session_user AND datname = current_database()
                  AND application_name ~ '^wbcache node=' AND query = 'COMMIT'
                  AND wait_event ~* '^(SyncRep|WALWrite|WALSync)$'
                  AND query_start < (clock_timestamp() - '2 s'::interval));
