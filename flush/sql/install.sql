-- A new schema, whose owner has no login, and the grants for the nodes: see docs/operate/rights.md.
-- schema_install_sql() begins the transaction, and sets wbcache.schema and wbcache.nodes.
SET LOCAL search_path = pg_catalog, pg_temp;
DO $$
DECLARE
    owner name := current_setting('wbcache.schema') || '_owner';
    login text := current_setting('wbcache.nodes');
    nodes name;
BEGIN
    -- A pooler or gateway may take a login such as ROLE.TENANT or ROLE@SERVER.
    SELECT rolname INTO nodes FROM pg_roles WHERE rolname IN (login, regexp_replace(login, '[.@][^.@]*$', ''))
     ORDER BY length(rolname) DESC LIMIT 1;
    IF NOT FOUND THEN
        RAISE undefined_object USING MESSAGE = format('the nodes'' role %I does not exist: create it first, '
            'or correct the user in the setting database', login);
    ELSIF nodes <> login THEN
        RAISE NOTICE 'there is no role %: the rights of that login go to role %', login, nodes;
    END IF;
    PERFORM set_config('wbcache.nodes', nodes, true);
    IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = owner) THEN
        EXECUTE format('CREATE ROLE %I NOLOGIN', owner);
    END IF;
    -- An administrator who is no superuser must be a member; from PostgreSQL 16 on, with both options. The
    -- grants name the role, because the keyword for it crashes some hosted servers.
    IF current_setting('server_version_num')::int < 160000 THEN
        IF NOT pg_has_role(owner, 'USAGE') THEN
            EXECUTE format('GRANT %I TO %I', owner, current_user);
        END IF;
    ELSIF NOT (pg_has_role(owner, 'USAGE') AND pg_has_role(owner, 'SET')) THEN
        EXECUTE format('GRANT %I TO %I WITH INHERIT TRUE, SET TRUE', owner, current_user);
    END IF;
    EXECUTE format('CREATE SCHEMA %I AUTHORIZATION %I', current_setting('wbcache.schema'), owner);
    EXECUTE format('SET LOCAL ROLE %I', owner);
END
$$;
\ir current/schema.sql
SELECT wb.allow_flush(quote_ident(current_setting('wbcache.nodes'))::regrole);
COMMIT;
