-- Version 6: mappings of keys to the application's tables.
--
-- All functions run with their caller's rights. Those named map_* are internal.
\ir version_6/mapping.sql
\ir version_6/pattern.sql
\ir version_6/facts.sql
\ir version_6/problems.sql
\ir version_6/warnings.sql
\ir version_6/encode.sql
\ir version_6/fence.sql
\ir version_6/write.sql
\ir version_6/triggers.sql
\ir version_6/arguments.sql
\ir version_6/move.sql
\ir version_6/map.sql

-- Late, because it locks readers out.
ALTER TABLE wb.meta ADD COLUMN IF NOT EXISTS maps bigint, ADD COLUMN IF NOT EXISTS maps_epochs bigint[];
COMMENT ON COLUMN wb.meta.maps IS 'The generation of the mappings: 0, until map() or unmap() raises it.';
COMMENT ON COLUMN wb.meta.maps_epochs IS 'The epoch of each group when the generation was raised.';
UPDATE wb.meta SET schema_version = 6, maps = 0;

\ir version_6/status.sql
\ir version_6/owner.sql
