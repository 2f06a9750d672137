-- Version 9: the record of writes that are given up, and of the ids that sequences have given out; rights;
-- a guard for the parts of large values; argument follows of wb.map.
DO $$
BEGIN
    PERFORM set_config('wbcache.old_objects', array_agg((classid, objid)::text)::text, true) FROM pg_depend
      WHERE refclassid = 'pg_namespace'::regclass AND refobjid = (wb.map_home()).schema;
END
$$;
\ir version_9/dropped_tables.sql
ALTER TYPE wb.map_table ADD ATTRIBUTE may_skip_inserts boolean;
ALTER FUNCTION wb.map RENAME TO map_8;
\ir version_9/functions.sql
REVOKE EXECUTE ON FUNCTION wb.map FROM PUBLIC;
COMMENT ON COLUMN wb.mapping.merges IS 'By the name of a column: its argument of map(), such as highest.';
\ir version_9/rights_triggers.sql
DO $$ BEGIN PERFORM wb.anchor_parts(); END $$;
\ir version_9/part_triggers.sql

-- Give what is new to the owner of table meta. The roles that may flush get the new tables and views. Where
-- functions are granted one by one, the roles that may flush, map or check get the new ones, except for
-- those that run with the owner's rights. wb.map gets the grants of its predecessor.
DO $$
DECLARE
    home record;
    command text;
BEGIN
    SELECT relnamespace, relowner::regrole INTO home FROM pg_class WHERE oid = 'wb.meta'::regclass;
    FOR command IN
        WITH added AS (
            SELECT replace(o.type, 'composite ', '') AS type, o.identity, objid
              FROM pg_depend, pg_identify_object(classid, objid, 0) AS o
             WHERE refclassid = 'pg_namespace'::regclass AND refobjid = home.relnamespace
               AND (classid, objid)::text <> ALL (current_setting('wbcache.old_objects')::text[])),
        granted (type, rights, grantee) AS (
            SELECT 'function', 'EXECUTE ON FUNCTION', a.grantee
              FROM pg_proc, aclexplode(coalesce(proacl, acldefault('f', proowner))) AS a
             WHERE pronamespace = home.relnamespace
               AND proname IN ('flush_advance', 'map_encode', 'map_8', 'check_maps')
            UNION
            SELECT r.*, a.grantee FROM pg_class, aclexplode(relacl) AS a,
                   (VALUES ('table', 'SELECT, INSERT, UPDATE, DELETE ON'), ('view', 'SELECT ON')) AS r
             WHERE oid = 'wb.flush_state'::regclass AND a.privilege_type = 'UPDATE')
        SELECT format('ALTER %s %s OWNER TO %s', type, identity, home.relowner) FROM added
        UNION ALL
        SELECT format('GRANT %s %s TO %s', rights, identity,
                   CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
          FROM added JOIN granted USING (type)
         WHERE type <> 'function' OR NOT (SELECT prosecdef OR proname = 'map' FROM pg_proc WHERE oid = objid)
        UNION ALL
        SELECT format('GRANT EXECUTE ON FUNCTION %s TO %s', 'wb.map',
                   CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END)
          FROM pg_proc, aclexplode(coalesce(proacl, acldefault('f', proowner))) AS a
         WHERE pronamespace = home.relnamespace AND proname = 'map_8'
    LOOP
        EXECUTE command;
    END LOOP;
    PERFORM wb.map_replace_old_functions();
END
$$;
DO $$
BEGIN
    DROP FUNCTION wb.map_8;
EXCEPTION WHEN dependent_objects_still_exist THEN
    NULL; -- A user's view or function calls it, and it still works.
END
$$;
UPDATE wb.meta SET schema_version = 9;
