-- The tables of changes.sql. Unlogged: they cost no WAL, are not replicated, and are empty after a crash.

-- VACUUM would lock the application's writers out while it shortens the file.
CREATE UNLOGGED TABLE wb.change (xact xid8 NOT NULL, mapping bigint NOT NULL, key bytea)
    WITH (vacuum_truncate = false);
CREATE INDEX change_xact ON wb.change (xact);
COMMENT ON TABLE wb.change IS 'For nodes: the keys of rows that others have changed in the last minute.';
COMMENT ON COLUMN wb.change.mapping IS 'The id of the mapping, or 0 for table entry.';
COMMENT ON COLUMN wb.change.key IS 'NULL: any row of the table.';

CREATE UNLOGGED TABLE wb.change_state (
    source text PRIMARY KEY,
    epoch bigint NOT NULL,
    recorded_until bigint NOT NULL,
    complete_from xid8 NOT NULL,
    trimmed_to xid8 NOT NULL,
    trim_below xid8 NOT NULL,
    trim_next xid8 NOT NULL);
COMMENT ON TABLE wb.change_state IS 'For nodes: which transactions table change is complete for.';
COMMENT ON COLUMN wb.change_state.epoch IS 'Differs after each gap in the record.';
COMMENT ON COLUMN wb.change_state.recorded_until IS 'The end of a lease that had no gap in this epoch.';
COMMENT ON COLUMN wb.change_state.complete_from IS 'Earlier transactions may have run without a lease.';

CREATE SEQUENCE wb.change_lease MINVALUE -1;
COMMENT ON SEQUENCE wb.change_lease IS 'For triggers: until when they write to table change.';
