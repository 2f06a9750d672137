-- Read entries that are not in memory, list keys, and find expired ones.
--
-- A group's lineage is its number and those of its ancestors. Until a group that has split off has a fence
-- row, the row of its nearest ancestor stands in: see SCHEMA_ADD_FENCES.

-- SCHEMA_LOAD_SETUP
-- Once in each session that loads. Entries must be found by the index of the primary key, and expired ones,
-- in their order, by entry_expires_at, whatever the statistics say. A generic plan saves planning for
-- thousands of keys at each load; but if it were made while the table was small, it would go on to scan (or
-- sort) the whole table after it has grown, until the next ANALYZE. So sequential scans and sorts are off. A
-- SQL_ASCII server does not know the encoding of its texts. With another client encoding it would refuse
-- texts of others that are not UTF-8.
--
-- A scan that cannot be avoided, as of meta, then seems so costly that it would be compiled, or run in
-- parallel. Above READ COMMITTED, a table that was rewritten while a load waited for it would look empty.
-- The settings from TimeZone on fix the texts of mapped columns.
SELECT pg_catalog.set_config('plan_cache_mode', 'force_generic_plan', false),
       pg_catalog.set_config('enable_seqscan', 'off', false),
       pg_catalog.set_config('enable_sort', 'off', false),
       pg_catalog.set_config('enable_incremental_sort', 'off', false),
       pg_catalog.set_config('jit', 'off', false),
       pg_catalog.set_config('max_parallel_workers_per_gather', '0', false),
       pg_catalog.set_config('default_transaction_isolation', 'read committed', false),
       pg_catalog.set_config('TimeZone', 'UTC', false),
       pg_catalog.set_config('DateStyle', 'ISO', false),
       pg_catalog.set_config('IntervalStyle', 'postgres', false),
       pg_catalog.set_config('bytea_output', 'hex', false),
       pg_catalog.set_config('extra_float_digits', '1', false),
       pg_catalog.set_config('standard_conforming_strings', 'on', false),
       CASE WHEN pg_catalog.current_setting('server_encoding') = 'SQL_ASCII'
            THEN pg_catalog.set_config('client_encoding', 'SQL_ASCII', false) END;

-- SCHEMA_LOAD_FENCE
-- A part of the statements for mapped tables. Before version 6, meta has no column maps, and the name means
-- the outer one. PostgreSQL resolves the names of a prepared statement again when a table has changed.
-- $1 int4[]: lineage, $2 uuid: cluster_id, $3 int4: group_count
-- -> in_recovery bool
--    last_batch int8       NULL without a fence row of this cluster
--    maps int8             the generation of the mappings
SELECT pg_catalog.pg_is_in_recovery(),
       (SELECT last_batch FROM wb.flush_state WHERE group_id = ANY ($1) AND cluster_id = $2
           AND group_count = $3 ORDER BY group_id DESC LIMIT 1),
       (SELECT (SELECT maps FROM wb.meta LIMIT 1) FROM (SELECT 0::pg_catalog.int8 AS maps) AS unmigrated);

-- SCHEMA_BEGIN_TABLE_READ
-- The settings for the rest of a transaction that reads a mapped table. Without row_security, a policy that
-- would hide rows raises an error.
-- $1 int4: a statement_timeout in milliseconds, or 0 to leave it
SELECT pg_catalog.set_config('lock_timeout', '5ms', true), pg_catalog.set_config('row_security', 'off', true),
       CASE WHEN $1 > 0 THEN pg_catalog.set_config('statement_timeout', $1::pg_catalog.text, true) END;

-- SCHEMA_TRUST_POLICIES
-- Follows SCHEMA_BEGIN_TABLE_READ, and needs version 7. Turn row_security on if the policies hide no row.
-- $1 text: the table
SELECT pg_catalog.set_config('row_security', wb.map_policies_show_all($1::regclass)::text, true);

-- SCHEMA_LOAD
-- One statement is one snapshot, so the fence row belongs to the same moment as the entries. The length of a
-- long value is known without fetching it; that of fields is not, but their stored size is usually no larger.
-- Before version 7, entry has no column type, and the name means the outer one, as in SCHEMA_LOAD_FENCE.
-- $1 int4[]: lineage, $2 uuid: cluster_id, $3 int4: group_count, $4 bytea[]: keys, $5 int4: value_bytes_max,
-- $6 int4: fields_bytes_max
-- -> the columns of SCHEMA_LOAD_FENCE
--    key bytea             NULL, in the only row, if none of the keys is there
--    value_bytes int4
--    value bytea           NULL if longer than $5
--    version int8, expires_at timestamptz
--    type int4             an enum value_type; NULL if it is unknown
--    fields text[][]       names, each with its value, which is empty for the elements of an array; NULL if
--                          there are none, or the JSON is not of this type; empty if they, and 4 bytes for
--                          each text, are longer than $6
SELECT pg_catalog.pg_is_in_recovery(), f.last_batch,
       (SELECT (SELECT maps FROM wb.meta LIMIT 1) FROM (SELECT 0::pg_catalog.int8 AS maps) AS unmigrated),
       e.key, pg_catalog.octet_length(e.value),
       CASE WHEN pg_catalog.octet_length(e.value) <= $5 THEN e.value END,
       e.version, e.expires_at,
       CASE WHEN e.fields IS NULL THEN 0 WHEN e.type IS NULL THEN 1
            ELSE pg_catalog.array_position(
                '{hash, set, zset, list, large hash, large set, large zset, large list}'::pg_catalog.text[],
                e.type) END,
       CASE WHEN e.fields IS NULL THEN NULL
            WHEN pg_catalog.pg_column_size(e.fields) > $6 THEN '{}'
            WHEN pg_catalog.jsonb_typeof(e.fields) = 'array' AND e.type = ANY ('{set, list}') THEN
                (SELECT CASE WHEN pg_catalog.sum(pg_catalog.octet_length(item) + 8) > $6 THEN '{}'
                             ELSE pg_catalog.array_agg(ARRAY[item, '']) END
                   FROM pg_catalog.jsonb_array_elements_text(e.fields) AS item WHERE item IS NOT NULL)
            WHEN pg_catalog.jsonb_typeof(e.fields) = 'object' AND coalesce(e.type, '') <> 'list' THEN
                (SELECT CASE WHEN pg_catalog.count(*) = 0 THEN NULL
                             WHEN pg_catalog.sum(pg_catalog.octet_length(t.key)
                                  + pg_catalog.octet_length(t.value) + 8) > $6 THEN '{}'
                             ELSE pg_catalog.array_agg(ARRAY[t.key, t.value]) END
                   FROM pg_catalog.jsonb_each_text(e.fields) AS t WHERE t.value IS NOT NULL) END
  FROM (SELECT NULL::pg_catalog.text AS type) AS untyped
  LEFT JOIN (SELECT last_batch FROM wb.flush_state WHERE group_id = ANY ($1) AND cluster_id = $2
                AND group_count = $3 ORDER BY group_id DESC LIMIT 1) AS f ON true
  LEFT JOIN LATERAL (SELECT key, value, version, expires_at, fields, type FROM wb.entry)
       AS e ON e.key = ANY ($4);

-- SCHEMA_LIST
-- One page of keys, with the fence row of the same moment. Expired rows are included: memory may have a later
-- expiry, and skipping them here would make the cost of a page unbounded.
-- $1 int4[]: lineage, $2 uuid: cluster_id, $3 int4: group_count, $4 bytea: first, $5 bytea: last,
-- $6 int4: key_bytes_max, $7 int8: rows_max
-- -> the first four columns of SCHEMA_LOAD, expires_at timestamptz, type int4
SELECT pg_catalog.pg_is_in_recovery(), f.last_batch,
       (SELECT (SELECT maps FROM wb.meta LIMIT 1) FROM (SELECT 0::pg_catalog.int8 AS maps) AS unmigrated),
       e.key, e.expires_at,
       CASE WHEN e.is_string THEN 0
            ELSE coalesce(pg_catalog.array_position(
                '{hash, set, zset, list, large hash, large set, large zset, large list}'::pg_catalog.text[],
                e.type), 1) END
  FROM (SELECT NULL::pg_catalog.text AS type) AS untyped
  LEFT JOIN (SELECT last_batch FROM wb.flush_state WHERE group_id = ANY ($1) AND cluster_id = $2
                AND group_count = $3 ORDER BY group_id DESC LIMIT 1) AS f ON true
  LEFT JOIN LATERAL (SELECT key, expires_at, fields IS NULL AS is_string, type
                       FROM wb.entry
                      WHERE key >= $4 AND key <= $5 AND pg_catalog.octet_length(key) <= $6
                      ORDER BY key LIMIT $7) AS e ON true;

-- SCHEMA_LIST_KEYS
-- One page of keys in one row, which the index alone can give, with the fence rows of all groups.
-- $1 int4[]: lineage, $2 uuid: cluster_id, $3 int4: group_count, $4 bytea: first, $5 int4: key_bytes_max,
-- $6 int8: rows_max
-- -> the columns of SCHEMA_LOAD_FENCE, last_batches int8[] in the order of the groups, keys bytea[]
SELECT pg_catalog.pg_is_in_recovery(),
       (SELECT last_batch FROM wb.flush_state WHERE group_id = ANY ($1) AND cluster_id = $2
           AND group_count = $3 ORDER BY group_id DESC LIMIT 1),
       (SELECT (SELECT maps FROM wb.meta LIMIT 1) FROM (SELECT 0::pg_catalog.int8 AS maps) AS unmigrated),
       ARRAY(SELECT last_batch FROM wb.flush_state WHERE cluster_id = $2 AND group_count = $3
              ORDER BY group_id),
       ARRAY(SELECT key FROM wb.entry WHERE key >= $4 AND pg_catalog.octet_length(key) <= $5
              ORDER BY key LIMIT $6);

-- SCHEMA_LIMIT_TIME
-- $1 text: a statement_timeout for the rest of the transaction
SELECT pg_catalog.set_config('statement_timeout', $1, true);

-- SCHEMA_FIND_EXPIRED
-- The keys of entries that expired before $1, the earliest first. Rows that a load would call bad are left
-- out: nobody deletes them, so they would fill every answer. Fields with a large stored size are not counted,
-- because that would take too long if many such rows expire.
-- $1 timestamptz, $2 int8: rows_max, $3 int4: key_bytes_max, $4 int4: value_bytes_max,
-- $5 int4: fields_bytes_max, $6 timestamptz and $7 tid: the row to begin behind
-- -> in_recovery bool, key bytea, expires_at timestamptz, ctid tid
SELECT pg_catalog.pg_is_in_recovery(), e.key, e.expires_at, e.place
  FROM (SELECT NULL::pg_catalog.text AS type) AS untyped,
       LATERAL (SELECT key, value, version, expires_at, fields, type, ctid AS place FROM wb.entry) AS e
 WHERE e.expires_at < $1 AND e.expires_at >= $6 AND (e.expires_at > $6 OR e.place > $7)
   AND pg_catalog.octet_length(e.key) <= $3 AND e.version > 0
   AND CASE WHEN e.fields IS NULL THEN pg_catalog.octet_length(e.value) <= $4
            WHEN e.value IS NOT NULL OR e.type <> ALL (
                '{hash, set, zset, list, large hash, large set, large zset, large list}') THEN false
            WHEN pg_catalog.jsonb_typeof(e.fields) = 'array' AND e.type = ANY ('{set, list}')
            THEN pg_catalog.pg_column_size(e.fields) <= $5 AND e.fields <> '[]'
            WHEN pg_catalog.jsonb_typeof(e.fields) <> 'object' OR e.type = 'list' THEN false
            WHEN pg_catalog.pg_column_size(e.fields) > 8192 THEN pg_catalog.pg_column_size(e.fields) <= $5
            ELSE (SELECT pg_catalog.sum(pg_catalog.octet_length(t.key)
                         + pg_catalog.octet_length(t.value) + 8) <= $5
                    FROM pg_catalog.jsonb_each_text(e.fields) AS t) END
 ORDER BY e.expires_at LIMIT $2;
