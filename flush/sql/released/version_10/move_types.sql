-- A row of table entry, for maps/move.sql. With the table's own type, functions would depend on the table.
CREATE TYPE wb.map_entry AS (
    key bytea, value bytea, version bigint, expires_at timestamptz, fields jsonb, type text);
