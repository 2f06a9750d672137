-- Not among functions.sql, because a step adds the columns of table dropped last.
-- The barrier keeps a caller's functions from seeing the other records.
CREATE OR REPLACE VIEW wb.own_dropped WITH (security_barrier) AS
SELECT * FROM wb.dropped
 WHERE (SELECT has_table_privilege('wb.dropped'::regclass, 'SELECT')
           AND has_table_privilege('wb.dropped'::regclass, 'DELETE'))
    OR mapping IN (SELECT pattern FROM wb.mapping JOIN pg_namespace AS n ON nspname = table_schema
                     JOIN pg_class ON relnamespace = n.oid AND relname = table_name
                    WHERE pg_has_role(relowner, 'USAGE'));
COMMENT ON VIEW wb.own_dropped IS 'The rows of table dropped that you may apply: those of your own tables.';
GRANT SELECT, UPDATE (fields, sums, expires_at, evidence), DELETE ON wb.own_dropped TO PUBLIC;
