-- The least rights that suffice (version_6/facts.sql): rights on the mapped columns instead of the table, and
-- policies that show all rows instead of BYPASSRLS.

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
    FOREACH needed IN ARRAY array_remove(ARRAY[CASE WHEN NOT m.appends THEN 'SELECT' END,
        CASE WHEN m.writes AND NOT m.appends THEN 'UPDATE' END, CASE WHEN m.creates THEN 'INSERT' END], NULL)
    LOOP
        -- Locking a row needs UPDATE on some column, even if none is written.
        IF NOT has_any_column_privilege(p_role, p_table, needed) THEN
            RETURN format('%s on %s', needed, wb.map_table_name(m));
        END IF;
        SELECT string_agg(DISTINCT quote_ident(attname), ', ') INTO names
          FROM unnest(m.columns, m.roles) AS c (name, role)
          JOIN pg_attribute ON attrelid = p_table AND attname = c.name
         WHERE CASE needed WHEN 'UPDATE' THEN c.role NOT IN ('key', 'reads', 'created')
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

-- Older nodes would not notice that a policy was dropped, and only wb.map can keep them out. So a mapping
-- relies on policies only if it was made under them. The column is NULL while wb.map checks a new mapping.
ALTER TABLE wb.mapping ADD COLUMN row_security boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN wb.mapping.row_security IS
    'Whether row-level security applied to the nodes when map() was called.';

ALTER FUNCTION wb.map_store RENAME TO map_store_6;
CREATE FUNCTION wb.map_store(m wb.mapping, p_replaces boolean) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    m.row_security := (wb.map_facts(m, (wb.map_home()).nodes)).hides_rows;
    RETURN wb.map_store_6(m, p_replaces);
END
$$;

-- What must be done so that the policies hide no row from p_role; NULL if they hide none. p_commands has
-- letters of pg_policy.polcmd. An INSERT (a) only needs some policy: a row that fails a check is an error.
-- pg_get_expr would lock a table that it is given. It needs none for a constant.
CREATE FUNCTION wb.map_lacking_policy(p_table regclass, p_role regrole, p_commands text) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    lacking text := p_commands;
    p record;
BEGIN
    FOR p IN
        SELECT polname, polpermissive, polqual IS NOT NULL AS filters,
               CASE polcmd WHEN '*' THEN 'rwad' ELSE polcmd::text END AS commands,
               CASE WHEN polqual::text ^@ '{CONST ' THEN pg_get_expr(polqual, 0) = 'true'
                    ELSE false END AS shows_all
          FROM pg_policy
         WHERE polrelid = p_table AND EXISTS (SELECT FROM unnest(polroles) AS r
                   WHERE CASE WHEN r = 0 THEN true ELSE pg_has_role(p_role, r, 'USAGE') END)
         ORDER BY polname
    LOOP
        IF p.polpermissive AND p.shows_all THEN
            lacking := translate(lacking, p.commands, '');
        ELSIF p.polpermissive AND strpos(p.commands, 'a') > 0 THEN
            lacking := replace(lacking, 'a', '');
        ELSIF NOT p.polpermissive AND p.filters AND NOT p.shows_all
              AND translate(p_commands, p.commands, '') <> p_commands THEN
            RETURN format('limit the restrictive policy %I to other roles', p.polname);
        END IF;
    END LOOP;
    RETURN CASE WHEN lacking <> '' THEN format('CREATE POLICY wbcache ON %s FOR %s TO %s %s (true)',
        p_table, CASE p_commands WHEN 'r' THEN 'SELECT' WHEN 'a' THEN 'INSERT' ELSE 'ALL' END, p_role,
        CASE p_commands WHEN 'a' THEN 'WITH CHECK' ELSE 'USING' END) END;
END
$$;

ALTER FUNCTION wb.map_table_problem RENAME TO map_table_problem_6;
CREATE FUNCTION wb.map_table_problem(m wb.mapping, t wb.map_table, p_role regrole) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    remedy text := concat_ws(' and ', t.lacking_policy,
        CASE WHEN NOT m.row_security AND NOT m.appends THEN 'map it again with replaces => true' END);
    problem text[];
BEGIN
    t.hides_rows := t.hides_rows AND remedy <> '';
    problem := wb.map_table_problem_6(m, t, p_role);
    IF problem[1] = '42501' THEN
        problem[2] := problem[2] || ', or ' || remedy;
    END IF;
    IF problem IS NULL AND t.has_foreign_part THEN
        problem := ARRAY['42809', wb.map_table_name(m) || ' has a foreign table as a partition or child: '
            'that cannot commit with the fence row, so an event could be inserted twice'];
    ELSIF problem IS NOT NULL AND m.appends THEN
        problem[2] := replace(replace(problem[2], 'hidden rows would read as absent', 'it may not insert'),
            ', or children by INHERITS: ON CONFLICT and uniqueness fail there', ': use a trigger instead');
    END IF;
    RETURN problem;
END
$$;

-- For SCHEMA_TRUST_POLICIES. The lock keeps the policies as they are until the transaction ends. An unused
-- WITH query takes it: LOCK TABLE would need a right on the whole table.
CREATE FUNCTION wb.map_policies_show_all(p_table regclass) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET row_security = on AS $$
BEGIN
    IF NOT row_security_active(p_table) THEN
        RETURN false;
    END IF;
    EXECUTE format('WITH unused AS (SELECT FROM %s) SELECT', p_table);
    RETURN wb.map_lacking_policy(p_table, quote_ident(current_user)::regrole, 'r') IS NULL;
END
$$;
