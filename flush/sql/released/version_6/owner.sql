-- The role that migrates may be another one than the nodes'. Give what is new to the owner of table meta, and
-- let those who may read that table read the mappings. The schema may also hold older functions of others.
DO $$
DECLARE
    home record := wb.map_home();
    command text;
BEGIN
    FOR command IN
        SELECT pg_catalog.format('ALTER %s %s.%s OWNER TO %s', kind, home.schema, name, home.nodes)
          FROM (VALUES ('TABLE', 'mapping'), ('VIEW', 'maps'), ('TYPE', 'map_column'), ('TYPE', 'map_table'))
               AS objects (kind, name)
        UNION ALL
        SELECT pg_catalog.format('ALTER FUNCTION %s OWNER TO %s', oid::pg_catalog.regprocedure, home.nodes)
          FROM pg_catalog.pg_proc
         WHERE pronamespace = home.schema AND pg_catalog.age(xmin) <= 0
           AND proname ~ '^(map|map_.*|unmap|forget|check_maps|check_unchanged|flush_uses_types)$'
        UNION ALL
        SELECT pg_catalog.format('GRANT SELECT ON %s.mapping, %1$s.maps TO %s', home.schema,
                   CASE WHEN a.grantee = 0 THEN 'PUBLIC' ELSE a.grantee::pg_catalog.regrole::text END)
          FROM pg_catalog.pg_class, pg_catalog.aclexplode(relacl) AS a
         WHERE relnamespace = home.schema AND relname = 'meta' AND a.privilege_type = 'SELECT'
    LOOP
        EXECUTE command;
    END LOOP;
END
$$;
