-- The tables of a new schema. Columns are in the order in which the released steps added them.

-- The rows that the cluster caches. A string has a value, all other types have fields.
CREATE TABLE wb.entry (
    key bytea PRIMARY KEY,
    value bytea,
    version bigint NOT NULL,
    expires_at timestamptz,
    fields jsonb,
    type text,
    CONSTRAINT entry_has_value_or_fields CHECK ((value IS NULL) <> (fields IS NULL)));
-- Partial: few entries expire, and the others cost nothing here.
CREATE INDEX entry_expires_at ON wb.entry (expires_at) WHERE expires_at IS NOT NULL;
COMMENT ON TABLE wb.entry IS
    'The rows that the cluster caches. Others may read it; see freshness for how new it is. What '
    'others write here is overwritten where the cluster holds newer values.';
COMMENT ON COLUMN wb.entry.value IS 'Of a string; NULL for a hash, which has fields instead.';
COMMENT ON COLUMN wb.entry.fields IS
    'Of a hash: an object of texts. A name or a value that is no text is written as bytea is, in '
    'hexadecimal digits: (fields->>''name'')::bytea has its bytes. NULL for a string.';
COMMENT ON COLUMN wb.entry.version IS 'Of the write that made this value: larger is newer.';
COMMENT ON COLUMN wb.entry.expires_at IS 'The cluster deletes the row after this time; NULL: never.';
COMMENT ON COLUMN wb.entry.type IS
    'What column fields holds: a set (an object of empty texts), a zset (an object of scores, as texts), a '
    'list (an array of texts), or a hash if this is NULL. Without fields, the row is a string in any case.';

-- The fence: one row for each group. Every batch updates its group's row; free space on the page keeps these
-- updates HOT, and the table at one or two pages.
--   adopting_nodes   a forgotten --adopt must not give the database to nodes that lack their folders
--   progress         for a rescue or a recovery from a log that lacks the batch
CREATE TABLE wb.flush_state (
    group_id int PRIMARY KEY,
    cluster_id uuid NOT NULL,
    group_count int NOT NULL,
    version_base bigint NOT NULL,
    term bigint NOT NULL,
    epoch bigint NOT NULL,
    last_batch bigint NOT NULL,
    fresh_as_of timestamptz,
    quarantined bigint NOT NULL DEFAULT 0,
    lost bigint NOT NULL DEFAULT 0,
    recovering boolean NOT NULL DEFAULT false,
    adopting_nodes bigint[],
    progress bytea) WITH (fillfactor = 25);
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
COMMENT ON COLUMN wb.flush_state.group_count IS
    'The number of groups with which the cluster began. Each split adds a row, and leaves this number.';
COMMENT ON COLUMN wb.flush_state.adopting_nodes IS
    'In the row of group 0: the nodes that last started with --adopt. While there is one, that flag does not '
    'take this database over. NULL: no node has told yet.';
COMMENT ON COLUMN wb.flush_state.progress IS
    'For nodes: which unflushed writes the batches up to last_batch have taken.';

-- The values that the database refuses, for people to look at. The cluster never reads this table.
CREATE TABLE wb.quarantine (
    key bytea PRIMARY KEY,
    group_id int NOT NULL,
    deleted boolean NOT NULL,
    value bytea,
    value_bytes int,
    version bigint NOT NULL,
    sqlstate text NOT NULL,
    message text NOT NULL,
    attempts int NOT NULL,
    since timestamptz NOT NULL,
    refused_at timestamptz NOT NULL,
    fields jsonb,
    type text,
    sums jsonb);
CREATE INDEX quarantine_group_id ON wb.quarantine (group_id);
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
COMMENT ON COLUMN wb.quarantine.type IS 'set, zset or list, as in table entry; otherwise NULL.';
COMMENT ON COLUMN wb.quarantine.sums IS
    'What waits to be added to each counter of the row, as an object of texts. NULL if nothing does, or '
    'where this database''s encoding may not have the characters of a name.';

-- No key and no defaults: a subscriber finds the row by all its columns.
CREATE TABLE wb.meta (schema_version int NOT NULL, readable_from int, maps bigint, maps_epochs bigint[]);
CREATE UNIQUE INDEX meta_has_one_row ON wb.meta ((true));
ALTER TABLE wb.meta REPLICA IDENTITY FULL;
COMMENT ON TABLE wb.meta IS 'The version of this schema.';
COMMENT ON COLUMN wb.meta.readable_from IS
    'Nodes that were built for this version of the schema, or for a later one, can use it.';
COMMENT ON COLUMN wb.meta.maps IS 'The generation of the mappings: 0, until map() or unmap() raises it.';
COMMENT ON COLUMN wb.meta.maps_epochs IS 'The epoch of each group when the generation was raised.';

-- What wb.map stores. Tables and columns are found by name, which survives dump and restore.
CREATE TABLE wb.mapping (
    id bigint PRIMARY KEY,
    pattern text NOT NULL UNIQUE,
    table_schema text NOT NULL,
    table_name text NOT NULL,
    is_string boolean NOT NULL,
    writes boolean NOT NULL,
    creates boolean NOT NULL,
    deletes boolean NOT NULL,
    listed boolean NOT NULL,
    columns text[] NOT NULL,
    roles text[] NOT NULL,
    fields text[] NOT NULL,
    literals text[] NOT NULL,
    key_types text[] NOT NULL,
    declared_key_types text[] NOT NULL,
    numbers int[] NOT NULL,
    numbers_of oid NOT NULL,
    bytes int NOT NULL,
    forgotten bigint NOT NULL,
    adds text[] NOT NULL DEFAULT '{}',
    appends boolean NOT NULL DEFAULT false,
    collection text,
    braced boolean NOT NULL DEFAULT false,
    row_security boolean NOT NULL DEFAULT false,
    time_zone text,
    watch boolean NOT NULL DEFAULT true,
    merges jsonb NOT NULL DEFAULT '{}',
    from_zero text[],
    discards text[],
    sequence text[],
    max_age_ms int);
COMMENT ON TABLE wb.mapping IS 'What map() has stored; see view maps. Never change it by hand.';
COMMENT ON COLUMN wb.mapping.columns IS 'First those of the key, then the other fields, then the rest.';
COMMENT ON COLUMN wb.mapping.roles IS 'For each column: key, or the argument that named it (fields, reads, '
    'expires, version, deletes, bumps, created, stamps). Those of value, score, adds and appends are fields, '
    'and that of members is key.';
COMMENT ON COLUMN wb.mapping.fields IS 'For each column: the name of its field, or NULL.';
COMMENT ON COLUMN wb.mapping.literals IS 'The pattern before, between and after its placeholders.';
COMMENT ON COLUMN wb.mapping.key_types IS 'For each placeholder: text, int2, int4, int8, uuid, date, bpchar, '
    'enum, timestamptz, timestamp, inet, bytea or citext.';
COMMENT ON COLUMN wb.mapping.numbers IS
    'For each column: its attnum, to recognize it after a rename. Valid if numbers_of is the table''s oid.';
COMMENT ON COLUMN wb.mapping.bytes IS 'Its size in the cluster''s log when it was created.';
COMMENT ON COLUMN wb.mapping.forgotten IS 'How often forget() was called.';
COMMENT ON COLUMN wb.mapping.adds IS 'The columns that are counters: the nodes add increments to them.';
COMMENT ON COLUMN wb.mapping.appends IS 'The nodes only insert into the table, a row for each event.';
COMMENT ON COLUMN wb.mapping.collection IS 'With members: hash, set or zset. Then literals, key_types and '
    'the columns of the key describe the keys of the rows, which end with the member.';
COMMENT ON COLUMN wb.mapping.braced IS 'The key of a member''s row has the key of its collection in braces.';
COMMENT ON COLUMN wb.mapping.row_security IS
    'Whether row-level security applied to the nodes when map() was called.';
COMMENT ON COLUMN wb.mapping.time_zone IS 'In which the nodes write the table. NULL: UTC, by default.';
COMMENT ON COLUMN wb.mapping.watch IS 'Whether map() was to create triggers on the table.';
COMMENT ON COLUMN wb.mapping.merges IS 'By the name of a column: its argument of map(), such as highest.';
COMMENT ON COLUMN wb.mapping.from_zero IS 'The counters whose DEFAULT new rows ignore. NULL: not chosen.';
COMMENT ON COLUMN wb.mapping.discards IS 'The refused rows that are given up. NULL: not chosen.';
COMMENT ON COLUMN wb.mapping.sequence IS 'Its schema and name; or table, or none. NULL: not chosen.';
COMMENT ON COLUMN wb.mapping.max_age_ms IS 'Of the nodes'' copies, instead of triggers. NULL: none.';

-- Two standbys can be promoted to the same timeline, and nothing that an ordinary role may read tells them
-- apart. So the first node that connects to a timeline leaves a random mark there (SCHEMA_IDENTIFY_SERVER).
CREATE TABLE wb.server_mark (
    system_id bigint NOT NULL,
    timeline bigint NOT NULL,
    mark integer NOT NULL,
    PRIMARY KEY (system_id, timeline));
COMMENT ON TABLE wb.server_mark IS 'Tells servers apart that have the same system identifier and timeline.';
