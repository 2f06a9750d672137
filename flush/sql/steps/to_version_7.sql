-- Version 7: mapped tables beside an application that uses them, too.
--
-- Where a function of version 6 only needs an addition, it gets the suffix _6, and its successor calls it.
\ir maps_7/facts.sql
\ir maps_7/rights.sql
\ir maps_7/keys.sql
\ir maps_7/time_zone.sql
\ir maps_7/encode.sql
\ir maps_7/problems.sql
\ir maps_7/warnings.sql
\ir maps_7/move.sql
\ir maps_7/map.sql
\ir search_path.sql
\ir maps_7/watch.sql

UPDATE wb.meta SET schema_version = 7;

\ir maps/owner.sql
