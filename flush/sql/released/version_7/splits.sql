-- Groups that have split off add fence rows, while group_count stays the number at the cluster's birth.

-- Rows are added in the order of the groups. While the row of a new group is missing, the row of its parent
-- describes its keys, too (SCHEMA_ADD_FENCES).
CREATE OR REPLACE VIEW wb.freshness AS
SELECT CASE WHEN count(*) >= max(group_count) AND count(*) = max(group_id) + 1
                 AND bool_and(fresh_as_of IS NOT NULL AND NOT recovering)
       THEN min(fresh_as_of) END AS fresh_as_of,
       count(*)::int AS groups,
       coalesce(sum(quarantined), 0)::bigint AS quarantined,
       coalesce(sum(lost), 0)::bigint AS lost,
       coalesce(bool_or(recovering), false) AS recovering
  FROM wb.flush_state;
COMMENT ON COLUMN wb.flush_state.group_count IS
    'The number of groups with which the cluster began. Each split adds a row, and leaves this number.';
