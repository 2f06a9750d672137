-- What has provably survived a switchover or a restart, so that its ids need not be in doubt (sequences.sql).

-- A transaction id below which all rows are from before the promotion of this server, or NULL.
--
-- Until the first checkpoint on the new timeline has ended, the control file has the next transaction id of
-- the last checkpoint that was replayed. After a switchover that is the old primary's shutdown, so nothing is
-- newer. A later checkpoint serves if it began before any row was inserted: a nextval, a row and its commit
-- take more than 250 bytes of WAL, behind the 48 of the promotion's own record.
CREATE OR REPLACE FUNCTION wb.map_fork_xid() RETURNS xid
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN since_fork < 0 THEN split_part(next_xid, ':', 2)::xid
            WHEN since_fork < 48 + 250 THEN nullif(oldest_active_xid, '0') END
  FROM pg_control_checkpoint(), pg_wal_lsn_diff(redo_lsn, pg_last_wal_replay_lsn()) AS since_fork
$$;

-- The last mark is up to a second older than the promotion. Raise it to the ids that have survived. A row
-- from before the promotion is later in the WAL than the advance of its sequence. And the first nextval on
-- this server takes a transaction id, so the whole sequence has survived if nobody has taken one.
--
-- The first connection to a timeline calls this, since the evidence ends with the next checkpoint. Others
-- that come meanwhile wait for its result. The mark must be of the timeline before: on one in between, ids
-- may have been given out again.
CREATE OR REPLACE FUNCTION wb.map_mark_fork() RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '3s' SET row_security = on AS $$
DECLARE
    fork xid := wb.map_fork_xid();
    last wb.sequence_mark;
    present jsonb := '{}'; -- the value of each sequence
    survived bigint;
    s record;
BEGIN
    IF fork IS NULL THEN
        RETURN;
    END IF;
    PERFORM pg_advisory_xact_lock(2002939699, 'wb.sequence_mark'::regclass::oid::int4);
    SELECT * INTO last FROM wb.sequence_mark ORDER BY ordinal DESC LIMIT 1;
    IF NOT EXISTS (SELECT FROM jsonb_each(last.unused) WHERE value ->> 'timeline' = wb.map_timeline(1)) THEN
        RETURN;
    END IF;
    SET LOCAL lock_timeout = '200ms';
    FOR s IN SELECT * FROM jsonb_to_recordset(wb.map_list_sequences())
                 AS (id text, sequence oid, home oid, attname name, may_probe boolean)
              WHERE last.unused -> id ->> 'timeline' = wb.map_timeline(1) LOOP
        last.unused := last.unused #- ARRAY[s.id, 'timeline'];
        present := present || jsonb_build_object(s.id,
            (wb.map_unused_ids(s.sequence, s.home, s.attname, s.may_probe)).after);
        CONTINUE WHEN NOT (s.may_probe AND has_table_privilege(s.home, 'SELECT'));
        EXECUTE format('SELECT coalesce(max(%I), $1) FROM %s WHERE %1$I > $1 AND %1$I < $2 AND %1$I <= $3 '
                    'AND age(xmin) > age($4)', s.attname, s.home::regclass) INTO survived
          USING (last.unused -> s.id -> 'after')::bigint, (last.unused -> s.id -> 'before')::bigint,
                (present -> s.id)::bigint, fork;
        last.unused := jsonb_set(last.unused, ARRAY[s.id, 'after'], to_jsonb(survived));
    END LOOP;
    FOR s IN SELECT * FROM jsonb_each(present) WHERE pg_current_xact_id()::xid = fork LOOP
        last.unused := jsonb_set(last.unused, ARRAY[s.key, 'after'], s.value);
    END LOOP;
    UPDATE wb.sequence_mark SET unused = last.unused WHERE incarnation = last.incarnation;
END
$$;

-- When this server first started after its last crash or promotion, in microseconds. If the server does not
-- tell its timeline, this shows that a restart has lost nothing. A restored dump has the row with another
-- xmin.
CREATE OR REPLACE FUNCTION wb.map_first_start() RETURNS bigint
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
INSERT INTO wb.first_start
SELECT (date_part('epoch', pg_postmaster_start_time()) * 1e6)::bigint, pg_current_xact_id()::xid
 WHERE NOT EXISTS (SELECT FROM wb.first_start WHERE xmin = writer);
SELECT min(started_us) FROM wb.first_start WHERE xmin = writer
$$;
