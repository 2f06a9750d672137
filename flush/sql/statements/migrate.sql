-- Migrate the schema; ../README.md describes the steps.

-- SCHEMA_CATALOG_PATH
-- For the rest of a transaction that creates or changes the schema: sql_qualify() does not cover DDL.
SET LOCAL search_path = pg_catalog, pg_temp;

-- SCHEMA_MIGRATION_LOCK
-- Keep other migrations out until the end of the transaction, but not readers: a leader reads meta while it
-- has locked flush_state, for which a step may wait.
LOCK TABLE wb.meta IN SHARE UPDATE EXCLUSIVE MODE;
