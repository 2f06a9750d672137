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
-- SCHEMA_CHECK_UNCHANGED for a batch. That costs as much as 100 rows, so it runs only if the tables' own rows
-- in the catalog differ from those that the session checked last. Heartbeats notice the rest: types, roles.
-- But what decides row-level security cannot wait for them: a write to a hidden row would be dropped.
-- $1 to $3: as there, $4 int8[]: the tables' oids
SELECT wb.check_unchanged($1, $2, $3), pg_catalog.set_config('wbcache.checked', versions, false)
  FROM (SELECT pg_catalog.string_agg(pg_catalog.concat(t::pg_catalog.regclass,
                   ARRAY(SELECT xmin FROM pg_catalog.pg_class WHERE oid = t),
                   ARRAY(SELECT xmin FROM pg_catalog.pg_attribute WHERE attrelid = t AND attnum > 0),
                   ARRAY(SELECT xmin FROM pg_catalog.pg_attrdef WHERE adrelid = t),
                   ARRAY(SELECT xmin FROM pg_catalog.pg_index WHERE indrelid = t),
                   ARRAY(SELECT xmin FROM pg_catalog.pg_trigger WHERE tgrelid = t),
                   pg_catalog.row_security_active(t),
                   ARRAY(SELECT pg_catalog.concat(xmin, CASE WHEN r <> 0 THEN pg_has_role(r, 'USAGE') END)
                           FROM pg_catalog.pg_policy, pg_catalog.unnest(polroles) AS r
                          WHERE polrelid = t)), '') AS versions
          FROM pg_catalog.unnest((SELECT $4::pg_catalog.int8[]::pg_catalog.oid[])) AS t) AS now
 WHERE (versions = pg_catalog.current_setting('wbcache.checked', true)) IS NOT TRUE;
