-- Version 7: mapped tables beside an application that uses them, too; counters and events; more types.
--
-- Where a function of version 6 only needs an addition, it gets the suffix _6, and its successor calls it.
ALTER TABLE wb.mapping ADD COLUMN adds text[] NOT NULL DEFAULT '{}',
    ADD COLUMN appends boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN wb.mapping.adds IS 'The columns that are counters: the nodes add increments to them.';
COMMENT ON COLUMN wb.mapping.appends IS 'The nodes only insert into the table, a row for each event.';

\ir version_7/collections.sql
\ir version_7/facts.sql
\ir version_7/rights.sql
\ir version_7/keys.sql
\ir version_7/time_zone.sql
\ir version_7/encode.sql
\ir version_7/problems.sql
\ir version_7/warnings.sql
\ir version_7/events.sql
\ir version_7/arguments.sql
\ir version_7/move.sql
\ir version_7/map.sql
\ir version_7/search_path.sql
\ir version_7/watch.sql
\ir version_7/status.sql

-- Late, because they lock readers out.
\ir version_7/splits.sql
\ir version_7/types.sql
ALTER TABLE wb.quarantine ADD COLUMN sums jsonb;
COMMENT ON COLUMN wb.quarantine.sums IS
    'What waits to be added to each counter of the row, as an object of texts. NULL if nothing does, or '
    'where this database''s encoding may not have the characters of a name.';
UPDATE wb.meta SET schema_version = 7;

\ir version_6/owner.sql
