-- The table of wb.map_first_start. Unlogged: a crash or a promotion empties it, and a clean restart does not.
CREATE UNLOGGED TABLE wb.first_start (started_us bigint NOT NULL, writer xid NOT NULL);
COMMENT ON TABLE wb.first_start IS 'For nodes: tells a clean restart of PostgreSQL from a failover.';
