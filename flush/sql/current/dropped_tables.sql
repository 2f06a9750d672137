-- The tables of dropped.sql and maps/sequences.sql.

CREATE TABLE wb.dropped (
    id uuid PRIMARY KEY,
    dropped_at timestamptz NOT NULL,
    mapping text,
    key text NOT NULL,
    reason text NOT NULL,
    deleted boolean NOT NULL,
    fields jsonb,
    sums jsonb,
    expires_at timestamptz,
    detail text,
    evidence jsonb);
CREATE INDEX dropped_by_age ON wb.dropped (dropped_at) WHERE reason <> 'in doubt';
COMMENT ON TABLE wb.dropped IS
    'Acknowledged writes that were given up: the newest 100,000 of the last 30 days, and all that are in '
    'doubt. You may delete rows. See also view dropped_counts.';
CREATE INDEX dropped_in_doubt ON wb.dropped (mapping) WHERE reason = 'in doubt';
COMMENT ON COLUMN wb.dropped.mapping IS 'The pattern; NULL for a key of table entry.';
COMMENT ON COLUMN wb.dropped.deleted IS 'The write is a delete. Fields beside the key were set after it.';
COMMENT ON COLUMN wb.dropped.fields IS 'The columns of the key, and the fields that the write sets.';
COMMENT ON COLUMN wb.dropped.sums IS 'What the write adds to counters, or offers to other merged columns.';
COMMENT ON COLUMN wb.dropped.evidence IS 'For apply_dropped: what was known when the record was stored.';

-- No key: batches that run at the same time count in different rows, so that none waits for another.
CREATE TABLE wb.dropped_tally (mapping text, reason text NOT NULL, records bigint NOT NULL);
ALTER TABLE wb.dropped_tally REPLICA IDENTITY FULL;
COMMENT ON TABLE wb.dropped_tally IS 'For nodes: the parts of view dropped_counts.';

CREATE TABLE wb.sequence_mark (
    incarnation bigint PRIMARY KEY,
    site bigint NOT NULL,
    ordinal bigint NOT NULL,
    unused jsonb NOT NULL) WITH (fillfactor = 25);
COMMENT ON TABLE wb.sequence_mark IS
    'For nodes: the ids that sequences had not given out, for each of the last runs of PostgreSQL.';
