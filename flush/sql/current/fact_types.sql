-- What the catalog says of a mapped table; maps/facts.sql fills these types. Nodes compare a hash of their
-- text. Like tables, they change only by ALTER in a step.

CREATE TYPE wb.map_column AS (
    role text,
    field text,
    name text,
    number int,             -- NULL: there is no such column
    declared_type text,
    type oid,               -- beneath all domains
    typmod int,
    sql_type text,
    has_stable_text boolean,
    cuts boolean,           -- its input function shortens a text without an error
    may_use_type boolean,
    labels text[],          -- of an enum
    deterministic boolean,
    not_null boolean,
    generated boolean,
    identity boolean,
    sql_default text,
    default_tree text);

CREATE TYPE wb.map_table AS (
    oid oid,                -- NULL: there is no such table
    kind "char",
    is_partition boolean,
    is_logged boolean,
    hides_rows boolean,
    has_rules_or_heirs boolean,
    has_unique_key boolean,
    key_order int2[],       -- the columns of that index
    has_deferrable boolean,
    has_after_triggers boolean,
    cascades boolean,
    cascades_itself boolean,
    constraints oid[],
    lacking_right text,
    forgotten bigint,
    files oid[],            -- they change with rewrites and partitions, which fire no trigger
    columns wb.map_column[],
    key_has_sequence boolean,
    deletes_cascade boolean,
    only_column_rights boolean,
    lacking_policy text,
    has_foreign_part boolean,
    parents text[],
    may_skip_inserts boolean,
    is_referenced boolean,
    updates_cascade boolean,
    unique_columns int2[],
    cascaded_columns name[]);
