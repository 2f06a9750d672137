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
    fields jsonb);

CREATE INDEX quarantine_group_id ON wb.quarantine (group_id);
