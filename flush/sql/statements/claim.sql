-- Claim a database for a new cluster: inspect what is there, create the schema, write the fence rows.

-- SCHEMA_SELECT_SERVER
-- $1 text: the quoted name of table flush_state
-- -> in_recovery bool, read_only bool, table_exists bool
SELECT pg_catalog.pg_is_in_recovery(),
       pg_catalog.current_setting('transaction_read_only')::pg_catalog.bool,
       pg_catalog.to_regclass($1::pg_catalog.text) IS NOT NULL;

-- SCHEMA_CLAIM_LOCK
-- Wait until no other claim of this schema runs, and keep others out until the end of the transaction.
-- $1 text: the schema's quoted name
SELECT pg_catalog.pg_advisory_xact_lock(
       pg_catalog.hashtextextended('wbcache claim ' || $1::pg_catalog.text, 0));

-- SCHEMA_SCHEMA_EXISTS
-- $1 text: the schema's quoted name
-- -> its oid, or NULL
SELECT pg_catalog.to_regnamespace($1::pg_catalog.text)::pg_catalog.oid;

-- SCHEMA_CREATE_SCHEMA
-- Sent only if the schema is missing, as the role may lack the right to run it. schema_create_sql() fills it.
CREATE SCHEMA wb;

-- SCHEMA_BEGIN_IF_EMPTY
-- For a schema from pg_dump --schema-only. Versions before 9 lack the function.
DO $$
BEGIN
    IF NOT EXISTS (SELECT FROM wb.meta) THEN
        PERFORM wb.begin_if_empty();
    END IF;
EXCEPTION WHEN undefined_function THEN
    RAISE EXCEPTION USING ERRCODE = SQLSTATE, MESSAGE =
        'this schema is from a dump without data, of a release before 0.5: drop it with CASCADE';
END
$$;

-- SCHEMA_SELECT_META
-- Reads readable_from by way of JSON, because versions before 5 lack the column.
-- -> schema_version int4, readable_from int4 (NULL: the same)
SELECT m.schema_version, (pg_catalog.to_jsonb(m) ->> 'readable_from')::int FROM wb.meta AS m;

-- SCHEMA_SELECT_STATE
-- -> group_id int4, cluster_id uuid, group_count int4, version_base int8, epoch int8, last_batch int8,
--    flush_inspected.may_have_flag bool. A cluster with a version base has taken the database over, so it
--    counts as having the flag until its nodes have told.
SELECT group_id, cluster_id, group_count, version_base, epoch, last_batch,
       (group_id = 0) AND coalesce((pg_catalog.to_jsonb(f) ->> 'adopting_nodes') <> '[]', (version_base > 0))
  FROM wb.flush_state AS f ORDER BY group_id;

-- SCHEMA_SELECT_STATE_LOCKED
SELECT group_id, cluster_id, group_count, version_base, epoch, last_batch
  FROM wb.flush_state ORDER BY group_id FOR UPDATE;

-- SCHEMA_DELETE_STATE
DELETE FROM wb.flush_state;

-- SCHEMA_DELETE_QUARANTINE
DELETE FROM wb.quarantine;

-- SCHEMA_INSERT_STATE
-- $1 uuid: cluster_id, $2 int4: group_count, $3 int8: version_base, $4 int8: epoch
INSERT INTO wb.flush_state (group_id, cluster_id, group_count, version_base, term, epoch, last_batch)
SELECT g, $1, $2, $3, 0, $4, 0 FROM pg_catalog.generate_series(0, $2 - 1) AS g;

-- SCHEMA_NOTE_ADOPT_FLAG
-- From version 8 on. Writes only if something changes: a changed fence row is the sign of a leader.
-- $1 int8: the first 8 bytes of cluster_id, $2 int8: a node's id, $3 bool: the node runs with --adopt
-- -> whether the fence rows are this cluster's bool
WITH noted AS (
    UPDATE wb.flush_state
       SET adopting_nodes = array_cat(array_remove(coalesce(adopting_nodes, '{}'), $2),
                                      CASE WHEN $3 THEN ARRAY[$2] END)
     WHERE group_id = 0 AND substr(uuid_send(cluster_id), 1, 8) = int8send($1)
       AND coalesce(($2 = ANY (adopting_nodes)) <> $3, true))
SELECT EXISTS (SELECT FROM wb.flush_state WHERE substr(uuid_send(cluster_id), 1, 8) = int8send($1));
