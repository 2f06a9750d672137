-- What surrounds the generated statements that write mapped tables (table_write_sql.h).

-- SCHEMA_CHECK_UNCHANGED
-- $1 int8: generation, $2 int8[]: ids of mappings, $3 int8[]: their facts
SELECT wb.check_unchanged($1, $2, $3);

-- SCHEMA_TABLE_SETTINGS
-- Leave the next statement one plan: to look up each row by its key. That statement resets the settings.
-- $1 bool: by a bitmap scan
SELECT pg_catalog.set_config(name, value, true)
  FROM (VALUES ('enable_seqscan', 'off'), ('enable_bitmapscan', $1::bool::text),
               ('enable_indexscan', (NOT $1::bool)::text), ('enable_nestloop', 'on'), ('jit', 'off'),
               ('plan_cache_mode', 'force_generic_plan')) AS s (name, value);

-- SCHEMA_CHECK_ALTERED
-- From version 9 on.
-- $1 to $3: as in SCHEMA_CHECK_UNCHANGED, $4 int8[]: the tables' oids, $5 bool: for a heartbeat
SELECT wb.check_altered($1, $2, $3, $4, $5);
