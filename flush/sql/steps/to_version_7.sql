-- Version 7: mapped tables beside an application that uses them, too.
UPDATE wb.meta SET schema_version = 7;

\ir maps/owner.sql
