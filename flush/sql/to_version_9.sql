-- Version 9: the record of writes that are given up, and of the ids that sequences have given out.
\ir current/dropped_tables.sql
ALTER TYPE wb.map_table ADD ATTRIBUTE may_skip_inserts boolean;
\ir current/functions.sql
UPDATE wb.meta SET schema_version = 9;
