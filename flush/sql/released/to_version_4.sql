-- Version 4, the first that was released. Only tests create it: nodes create a new schema from ../current/.
CREATE SCHEMA wb;

-- The rows that the cluster caches. A string has a value, a hash has fields.
CREATE TABLE wb.entry (
    key bytea PRIMARY KEY,
    value bytea,
    version bigint NOT NULL,
    expires_at timestamptz,
    fields jsonb,
    CONSTRAINT entry_has_value_or_fields CHECK ((value IS NULL) <> (fields IS NULL)));

-- Partial: few entries expire, and the others cost nothing here.
CREATE INDEX entry_expires_at ON wb.entry (expires_at) WHERE expires_at IS NOT NULL;

-- The fence: one row for each group. Every batch updates its group's row; free space on the page keeps these
-- updates HOT, and the table at one or two pages.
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
    recovering boolean NOT NULL DEFAULT false) WITH (fillfactor = 25);

\ir version_4/quarantine.sql
\ir version_4/freshness.sql

CREATE TABLE wb.meta (schema_version int NOT NULL);

CREATE UNIQUE INDEX meta_has_one_row ON wb.meta ((true));

\ir version_4/flush_advance.sql
\ir version_4/flush_isolate.sql
\ir version_4/watch.sql
\ir version_4/comments.sql

INSERT INTO wb.meta VALUES (4);
