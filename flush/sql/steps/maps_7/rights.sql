-- Rights on the mapped columns serve as well as those on the table (maps/facts.sql).

ALTER FUNCTION wb.map_lacking_right RENAME TO map_lacking_right_6;
CREATE FUNCTION wb.map_lacking_right(m wb.mapping, p_table oid, p_schema oid, p_keys int2[], p_role oid)
RETURNS text LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    lacking text := wb.map_lacking_right_6(m, p_table, p_schema, p_keys, p_role);
    needed text;
    names text;
BEGIN
    IF lacking IS NULL OR lacking ^@ 'USAGE' THEN
        RETURN lacking;
    END IF;
    FOREACH needed IN ARRAY array_remove(ARRAY['SELECT', CASE WHEN m.writes THEN 'UPDATE' END,
        CASE WHEN m.creates THEN 'INSERT' END], NULL)
    LOOP
        -- Locking a row needs UPDATE on some column, even if none is written.
        IF NOT has_any_column_privilege(p_role, p_table, needed) THEN
            RETURN format('%s on %s', needed, wb.map_table_name(m));
        END IF;
        SELECT string_agg(DISTINCT quote_ident(attname), ', ') INTO names
          FROM unnest(m.columns, m.roles) AS c (name, role)
          JOIN pg_attribute ON attrelid = p_table AND attname = c.name
         WHERE CASE needed WHEN 'UPDATE' THEN c.role NOT IN ('key', 'reads')
                           WHEN 'INSERT' THEN attgenerated = '' ELSE true END
           AND NOT has_column_privilege(p_role, p_table, attnum, needed);
        IF names IS NOT NULL THEN
            RETURN format('%s (%s) on %s', needed, names, wb.map_table_name(m));
        END IF;
    END LOOP;
    IF m.deletes AND 'deletes' <> ALL (m.roles) AND NOT has_table_privilege(p_role, p_table, 'DELETE') THEN
        RETURN 'DELETE on ' || wb.map_table_name(m);
    END IF;
    RETURN (SELECT 'USAGE on sequence ' || min(d.refobjid)::regclass
              FROM pg_attrdef AS a, LATERAL (
                   SELECT refobjid FROM pg_depend WHERE classid = 'pg_attrdef'::regclass AND objid = a.oid
                      AND refclassid = 'pg_class'::regclass OFFSET 0) AS d
             WHERE m.creates AND a.adrelid = p_table AND a.adnum <> ALL (p_keys)
               AND CASE WHEN (SELECT relkind FROM pg_class WHERE oid = d.refobjid) = 'S'
                        THEN NOT has_sequence_privilege(p_role, d.refobjid, 'USAGE, UPDATE') END);
END
$$;
