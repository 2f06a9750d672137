-- Version 10: the functions of release 0.6.
DROP FUNCTION wb.map_words, wb.map_guess_is_moment, wb.map_guess_columns, wb.map_guess_followers,
    wb.map_guess_shapes, wb.map_guess_roles, wb.map_guess_objection, wb.map_suggestion,
    wb.map_suggestion_notes, wb.map_sequence;
DROP FUNCTION wb.map_entry_columns, wb.map_move_sql, wb.map_refuse_moved_counts;
DO $$
BEGIN
    PERFORM set_config('wbcache.old_objects', array_agg((classid, objid)::text)::text, true) FROM pg_depend
      WHERE refclassid = 'pg_namespace'::regclass AND refobjid = (wb.map_home()).schema;
END
$$;
ALTER TYPE wb.map_table ADD ATTRIBUTE is_referenced boolean, ADD ATTRIBUTE updates_cascade boolean,
    ADD ATTRIBUTE unique_columns int2[], ADD ATTRIBUTE cascaded_columns name[];
\ir version_10/move_types.sql
\ir version_10/start_table.sql
ALTER TABLE wb.mapping ADD COLUMN sequence text[], ADD COLUMN max_age_ms int;
COMMENT ON COLUMN wb.mapping.sequence IS 'Its schema and name; or table, or none. NULL: not chosen.';
COMMENT ON COLUMN wb.mapping.max_age_ms IS 'Of the nodes'' copies, instead of triggers. NULL: none.';
ALTER FUNCTION wb.map RENAME TO map_9;
\ir version_10/functions.sql
REVOKE EXECUTE ON FUNCTION wb.map FROM PUBLIC;
\ir version_10/move_triggers.sql
ALTER TABLE wb.dropped ADD COLUMN evidence jsonb;
COMMENT ON COLUMN wb.dropped.evidence IS 'For apply_dropped: what was known when the record was stored.';
\ir version_10/own_dropped.sql

-- Give what is new to the owner of table meta. The roles that may flush get the new tables and views. Where
-- functions are granted one by one, the roles that may flush, map, check or suggest get the new ones, except
-- for those that run with the owner's rights. wb.map gets the grants of its predecessor.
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
               AND (proname IN ('flush_advance', 'map_encode', 'map_9', 'check_maps')
                    OR proname = 'suggest' AND pronargs = 1)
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
         WHERE pronamespace = home.relnamespace AND proname = 'map_9'
    LOOP
        EXECUTE command;
    END LOOP;
    PERFORM wb.map_replace_old_functions();
END
$$;
DO $$
BEGIN
    DROP FUNCTION wb.map_9;
EXCEPTION WHEN dependent_objects_still_exist THEN
    NULL; -- A user's view or function calls it, and it still works.
END
$$;
UPDATE wb.meta SET schema_version = 10;
