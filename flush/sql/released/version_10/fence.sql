-- The fence rows: how a batch moves them, and what they say to readers.

-- Check that the caller holds the fence and that the last batch is p_predecessor, and move the fence row to
-- p_batch. Raises WB001 (another leader holds the fence) or WB002 (the batch before is missing).
--
-- It raises an error instead of updating no row, because only an error stops the statements behind it in the
-- pipeline. The SELECT has a new snapshot, so it sees what made the UPDATE miss, even if that was committed
-- while the UPDATE waited. The advisory lock excludes nobody: it marks this backend in pg_locks as one of the
-- group's, before it can hold the row.
CREATE OR REPLACE FUNCTION wb.flush_advance(p_group int, p_cluster uuid, p_group_count int, p_epoch bigint,
    p_lock bigint, p_predecessor bigint, p_batch bigint, p_fresh timestamptz, p_quarantined bigint,
    p_lost bigint, p_recovering boolean) RETURNS timestamptz
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    r record;
BEGIN
    PERFORM pg_try_advisory_xact_lock_shared(p_lock);
    UPDATE wb.flush_state AS f SET last_batch = p_batch, fresh_as_of = coalesce(p_fresh, f.fresh_as_of),
           quarantined = p_quarantined, lost = p_lost, recovering = p_recovering
     WHERE f.group_id = p_group AND f.cluster_id = p_cluster AND f.group_count = p_group_count
       AND f.epoch = p_epoch AND f.last_batch = p_predecessor;
    IF FOUND THEN
        RETURN clock_timestamp();
    END IF;
    SELECT f.cluster_id, f.group_count, f.term, f.epoch, f.last_batch INTO r
      FROM wb.flush_state AS f WHERE f.group_id = p_group;
    IF NOT FOUND THEN
        RAISE EXCEPTION USING ERRCODE = 'WB001',
            MESSAGE = format('the fence row of group %s is gone', p_group);
    ELSIF r.cluster_id <> p_cluster OR r.group_count <> p_group_count OR r.epoch <> p_epoch THEN
        RAISE EXCEPTION USING ERRCODE = 'WB001', MESSAGE = format(
            'group %s is held by another: cluster %s, %s groups, term %s, epoch %s; '
            'we are cluster %s, %s groups, epoch %s',
            p_group, r.cluster_id, r.group_count, r.term, r.epoch, p_cluster, p_group_count, p_epoch);
    END IF;
    RAISE EXCEPTION USING ERRCODE = 'WB002', MESSAGE = format(
        'batch %s of group %s follows batch %s, but the last one here is %s',
        p_batch, p_group, p_predecessor, r.last_batch);
END
$$;

-- flush_advance for a batch. Heartbeats and older releases call that function, which also raises the errors.
CREATE OR REPLACE FUNCTION wb.flush_advance_batch(p_group int, p_cluster uuid, p_group_count int,
    p_epoch bigint, p_lock bigint, p_predecessor bigint, p_batch bigint, p_fresh timestamptz,
    p_quarantined bigint, p_lost bigint, p_recovering boolean, p_progress bytea) RETURNS timestamptz
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM pg_try_advisory_xact_lock_shared(p_lock);
    UPDATE wb.flush_state AS f SET last_batch = p_batch, fresh_as_of = coalesce(p_fresh, f.fresh_as_of),
           quarantined = p_quarantined, lost = p_lost, recovering = p_recovering, progress = p_progress
     WHERE f.group_id = p_group AND f.cluster_id = p_cluster AND f.group_count = p_group_count
       AND f.epoch = p_epoch AND f.last_batch = p_predecessor;
    IF FOUND THEN
        RETURN clock_timestamp();
    END IF;
    RETURN wb.flush_advance(p_group, p_cluster, p_group_count, p_epoch, p_lock, p_predecessor, p_batch,
        p_fresh, p_quarantined, p_lost, p_recovering);
END
$$;
COMMENT ON FUNCTION wb.flush_advance_batch IS 'For nodes: flush_advance, which also sets progress.';

-- One row that says how new table entry is. Without the rows of all groups nothing can be said. Groups that
-- have split off add rows, in the order of the groups, while group_count stays. While the row of a new group
-- is missing, the row of its origin describes its keys, too (SCHEMA_ADD_FENCES).
CREATE OR REPLACE VIEW wb.freshness AS
SELECT CASE WHEN count(*) >= max(group_count) AND count(*) = max(group_id) + 1
                 AND bool_and(fresh_as_of IS NOT NULL AND NOT recovering)
       THEN min(fresh_as_of) END AS fresh_as_of,
       count(*)::int AS groups,
       coalesce(sum(quarantined), 0)::bigint AS quarantined,
       coalesce(sum(lost), 0)::bigint AS lost,
       coalesce(bool_or(recovering), false) AS recovering
  FROM wb.flush_state;
COMMENT ON VIEW wb.freshness IS 'How new table entry is, for the whole cluster.';
COMMENT ON COLUMN wb.freshness.fresh_as_of IS
    'Every write that was acknowledged before this time is in table entry, but for the quarantined '
    'ones. NULL: not known, or recovering.';
COMMENT ON COLUMN wb.freshness.quarantined IS
    'Keys whose newest value is not in table entry, but in table quarantine.';
COMMENT ON COLUMN wb.freshness.lost IS 'Rows lost by the database, and not acknowledged yet.';
