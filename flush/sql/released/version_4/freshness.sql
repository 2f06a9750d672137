-- One row that says how new table entry is. Without the rows of all groups nothing can be said.
CREATE VIEW wb.freshness AS
SELECT CASE WHEN count(*) = max(group_count) AND bool_and(fresh_as_of IS NOT NULL AND NOT recovering)
       THEN min(fresh_as_of) END AS fresh_as_of,
       count(*)::int AS groups,
       coalesce(sum(quarantined), 0)::bigint AS quarantined,
       coalesce(sum(lost), 0)::bigint AS lost,
       coalesce(bool_or(recovering), false) AS recovering
  FROM wb.flush_state;
