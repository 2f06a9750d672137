-- The table and the mapping of README.md's example, for `wbdev --demo` and tools/quickstart.
-- Running this file again keeps the rows. wbdev puts the name of its --schema in the place of the schema wb.
SET client_min_messages = warning;
SET statement_timeout = '60s';

BEGIN;
CREATE SCHEMA IF NOT EXISTS demo;
CREATE TABLE IF NOT EXISTS demo.users (
    id bigint PRIMARY KEY,
    name text NOT NULL,
    city text,
    visits int NOT NULL DEFAULT 0,
    joined date NOT NULL DEFAULT current_date
);
INSERT INTO demo.users VALUES (42, 'Ann', 'Bergen', 3), (43, 'Bo', 'Lund', 1) ON CONFLICT DO NOTHING;
SELECT wb.map('user:<id>', 'demo.users', fields => '{name, city}', adds => '{visits}',
              replaces => true, moves => true);
COMMIT;

-- Wait until all groups have read the mapping.
DO 'BEGIN WHILE EXISTS (SELECT FROM wb.maps WHERE NOT acquired) LOOP PERFORM pg_sleep(0.05); END LOOP; END';
