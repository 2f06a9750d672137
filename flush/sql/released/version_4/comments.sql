-- Describe tables and columns to people who use psql. One DO block, because the claim sends single
-- statements.
DO $$
BEGIN
    COMMENT ON TABLE wb.entry IS
        'The rows that the cluster caches. Others may read it; see freshness for how new it is. What '
        'others write here is overwritten where the cluster holds newer values.';
    COMMENT ON COLUMN wb.entry.value IS 'Of a string; NULL for a hash, which has fields instead.';
    COMMENT ON COLUMN wb.entry.fields IS
        'Of a hash: an object of texts. A name or a value that is no text is written as bytea is, in '
        'hexadecimal digits: (fields->>''name'')::bytea has its bytes. NULL for a string.';
    COMMENT ON COLUMN wb.entry.version IS 'Of the write that made this value: larger is newer.';
    COMMENT ON COLUMN wb.entry.expires_at IS 'The cluster deletes the row after this time; NULL: never.';
    COMMENT ON TABLE wb.flush_state IS 'The fence, a row for each group of keys. Never change it by hand.';
    COMMENT ON COLUMN wb.flush_state.last_batch IS 'The newest batch that is in table entry.';
    COMMENT ON COLUMN wb.flush_state.fresh_as_of IS
        'Every write of the group that was acknowledged before this time is in table entry, but for '
        'those in quarantine and those lost, unless the group is recovering.';
    COMMENT ON COLUMN wb.flush_state.quarantined IS
        'Keys whose newest value this database refuses: see table quarantine.';
    COMMENT ON COLUMN wb.flush_state.lost IS
        'Rows that the database lost by going back in time, and that the cluster could not write again, '
        'until an operator acknowledges it.';
    COMMENT ON COLUMN wb.flush_state.recovering IS
        'The database went back in time, and what it lost is being written again.';
    COMMENT ON TABLE wb.meta IS 'The version of this schema.';
    COMMENT ON TABLE wb.quarantine IS
        'Values that the database refuses, as the cluster shows them; it holds them itself, and changes '
        'here have no effect. See wbclient quarantine.';
    COMMENT ON COLUMN wb.quarantine.deleted IS 'What is refused is the deletion of the row.';
    COMMENT ON COLUMN wb.quarantine.value IS
        'Of a string. NULL also where there are too many bytes to show them all: see value_bytes.';
    COMMENT ON COLUMN wb.quarantine.fields IS
        'Of a hash. NULL also where there are too many bytes, or where this database''s encoding may not '
        'have its characters.';
    COMMENT ON COLUMN wb.quarantine.since IS 'Its oldest write that is not in table entry.';
    COMMENT ON COLUMN wb.quarantine.refused_at IS 'The last attempt.';
    COMMENT ON VIEW wb.freshness IS 'How new table entry is, for the whole cluster.';
    COMMENT ON COLUMN wb.freshness.fresh_as_of IS
        'Every write that was acknowledged before this time is in table entry, but for the quarantined '
        'ones. NULL: not known, or recovering.';
    COMMENT ON COLUMN wb.freshness.quarantined IS
        'Keys whose newest value is not in table entry, but in table quarantine.';
    COMMENT ON COLUMN wb.freshness.lost IS 'Rows lost by the database, and not acknowledged yet.';
    COMMENT ON FUNCTION wb.watch(boolean) IS
        'Have the nodes hear of what others change in table entry, or not.';
END
$$;
