-- A new schema, whose owner has no login, and the grants for the nodes: see docs/operate/rights.md.
-- schema_install_sql() begins the transaction, and sets wbcache.schema and wbcache.nodes.
SET LOCAL search_path = pg_catalog, pg_temp;
DO $$
DECLARE
    owner name := current_setting('wbcache.schema') || '_owner';
BEGIN
    IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = owner) THEN
        EXECUTE format('CREATE ROLE %I NOLOGIN', owner);
    END IF;
    IF NOT pg_has_role(owner, 'USAGE') THEN -- the administrator is no superuser
        EXECUTE format('GRANT %I TO CURRENT_USER', owner);
    END IF;
    EXECUTE format('CREATE SCHEMA %I AUTHORIZATION %I', current_setting('wbcache.schema'), owner);
    EXECUTE format('SET LOCAL ROLE %I', owner);
END
$$;
\ir current/schema.sql
SELECT wb.allow_flush(quote_ident(current_setting('wbcache.nodes'))::regrole);
COMMIT;
