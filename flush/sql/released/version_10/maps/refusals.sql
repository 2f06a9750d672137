-- Why a table or a column cannot be mapped: wb.map refuses the mapping, and one that exists is broken. A
-- problem is ARRAY[SQLSTATE, message]; NULL is none. Start with map_problem.
--
-- wb.map also refuses arguments that fit no table (arguments.sql, patterns.sql, time_zone.sql), conflicts
-- with other mappings (map.sql, triggers.sql), and keys that are in table entry (move.sql).

-- ---- the table ----

-- Nodes of version 6 would not notice that a policy was dropped, and only wb.map can keep them out. So a
-- mapping relies on policies only if it was made under them. m.row_security is NULL while wb.map checks a new
-- mapping.
CREATE OR REPLACE FUNCTION wb.map_table_problem(m wb.mapping, t wb.map_table, p_role regrole) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    name text := wb.map_table_name(m);
    policy_remedy text := concat_ws(' and ', t.lacking_policy,
        CASE WHEN NOT m.row_security AND NOT m.appends THEN 'map it again with replaces => true' END);
BEGIN
    RETURN CASE
    WHEN t.oid IS NULL THEN ARRAY['42P01', name || ' does not exist: replace the mapping, or unmap it']
    WHEN t.kind IN ('v', 'm') THEN ARRAY['42809', name || ' is a view: map its table']
    WHEN t.kind = 'f' THEN ARRAY['42809', name || ' is a foreign table: it cannot commit with the fence row']
    WHEN t.kind NOT IN ('r', 'p') THEN ARRAY['42809', name || ' is not a table']
    WHEN t.is_partition THEN ARRAY['42809', name || ' is a partition: map the partitioned table']
    WHEN NOT t.is_logged THEN ARRAY['55000', name || CASE
        WHEN m.table_schema ^@ 'pg_temp' THEN ' is temporary: the nodes cannot see it'
        ELSE CASE t.kind WHEN 'p' THEN ' has a partition that' ELSE '' END
            || ' is UNLOGGED: after a crash it is empty, while the fence row says that everything is there'
        END]
    WHEN t.hides_rows AND policy_remedy <> '' THEN ARRAY['42501', format(
        '%s has row-level security, and role %s is subject to it: %s; give it BYPASSRLS, or %s', name, p_role,
        CASE WHEN m.appends THEN 'it may not insert' ELSE 'hidden rows would read as absent' END,
        policy_remedy)]
    WHEN t.has_rules_or_heirs AND m.appends THEN ARRAY['0A000', name || ' has rules: use a trigger instead']
    WHEN t.has_rules_or_heirs THEN ARRAY['0A000',
        name || ' has rules, or children by INHERITS: ON CONFLICT and uniqueness fail there']
    WHEN t.has_foreign_part THEN ARRAY['42809', name || ' has a foreign table as a partition or child: '
        'that cannot commit with the fence row, so an event could be inserted twice']
    END;
END
$$;

-- ---- its columns ----

-- Has a unique index on the key an operator class of column c's own type? That of text would accept a citext.
CREATE OR REPLACE FUNCTION wb.map_has_index_of_type(m wb.mapping, c wb.map_column) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT EXISTS (
    SELECT FROM pg_index
      JOIN pg_opclass AS o ON o.oid = indclass[array_position(indkey::int2[], c.number::int2)]
     WHERE indrelid = (SELECT wb.map_table_oid(m)) AND indisunique AND indpred IS NULL
       AND indnkeyatts = cardinality(m.key_types) AND opcintype = c.type)
$$;

-- What is wrong with column i as a part of the key, to follow its name. With appends, a placeholder only
-- fills its column, and need not find a row.
CREATE OR REPLACE FUNCTION wb.map_key_problem(m wb.mapping, c wb.map_column, i int) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    key_type text := m.key_types[i];
    is_added boolean := wb.map_added_key_type(c) IS NOT NULL;
    declared text := CASE WHEN is_added THEN format_type(c.type, c.typmod) ELSE c.declared_type END;
    -- To a larger integer or to text: each key still means its row.
    is_widened boolean :=
        wb.map_key_type(m, c, i) <> key_type OR key_type = 'text' AND c.type = 'text'::regtype;
BEGIN
    IF is_added THEN
        IF key_type ^@ 'timestamp' AND m.literals[i + 1] ~ '^([0-9]|[.]([0-9]|$))' THEN
            RETURN 'is a timestamp, and a digit or dot follows it in the pattern: put a colon between them';
        ELSIF key_type = 'citext' AND m.listed AND cardinality(m.key_types) > 1 THEN
            RETURN 'is a citext in a key of several columns, which cannot be listed: say listed => false';
        ELSIF key_type = 'citext' AND NOT m.appends AND NOT wb.map_has_index_of_type(m, c) THEN
            RETURN 'is a citext, and no unique index of the key compares it as one: a key must mean one row';
        ELSIF NOT c.may_use_type THEN
            RETURN format('is part of the key: give the nodes USAGE on the schema of type %s', c.sql_type);
        END IF;
    END IF;
    RETURN CASE
    WHEN declared <> m.declared_key_types[i] AND is_widened IS NOT TRUE THEN format(
        'is part of the key, and has changed from %s to %s: map it again with replaces => true',
        m.declared_key_types[i], declared)
    WHEN key_type IS NULL THEN format('is %s and cannot be part of a key: %s would be two keys of one row; '
        'use smallint, integer, bigint, uuid, date, timestamp, timestamptz, text, varchar, char, citext, '
        'bytea, inet or an enum', c.type::regtype,
        CASE WHEN c.type = ANY ('{numeric, float4, float8}'::regtype[]) THEN '1.0 and 1.00'
             ELSE 'two spellings' END)
    WHEN NOT c.deterministic AND NOT m.appends THEN 'has a nondeterministic collation and cannot be part of '
        'a key: two spellings would be two keys of one row'
    WHEN c.generated AND m.creates THEN 'is generated, so a key cannot set it: say creates => false'
    WHEN key_type LIKE 'int_' AND m.literals[i + 1] ~ '^[0-9]' THEN
        'is an integer, and a digit follows it in the pattern: put a colon between them'
    END;
END
$$;

-- What is wrong with column i of a mapping with members, to follow its name; NULL if nothing is.
CREATE OR REPLACE FUNCTION wb.map_member_problem(m wb.mapping, c wb.map_column, i int) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE
    WHEN c.role = 'key' AND c.type = 'inet'::regtype AND NOT m.braced AND m.literals[i + 1] ^@ ':' THEN
        'is an inet, whose colons could be taken for the one before the member: put it inside the hash tag'
    WHEN i <> cardinality(m.key_types) + 1 OR m.collection <> 'zset' THEN NULL
    WHEN c.type <> ALL ('{int2, int4, int8, numeric, float4, float8}'::regtype[]) THEN
        format('is %s: score needs an integer, numeric or floating-point column', c.declared_type)
    WHEN NOT c.not_null THEN 'is the score: make it NOT NULL'
    END
$$;

-- What is wrong with column i, to follow its name. The first problem that applies counts.
CREATE OR REPLACE FUNCTION wb.map_column_problem(m wb.mapping, c wb.map_column, i int) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    of_member text := CASE WHEN m.collection IS NOT NULL THEN wb.map_member_problem(m, c, i) END;
    is_generated boolean := c.generated OR c.identity;
    is_counter boolean := c.name = ANY (m.adds);
    merge text := CASE WHEN c.role = 'fields' THEN m.merges ->> c.name END;
BEGIN
    RETURN CASE
    WHEN of_member IS NOT NULL THEN of_member
    WHEN m.collection <> 'set' AND i = cardinality(m.key_types) + 1 AND m.writes AND is_generated THEN
        'is generated: say writes => false'
    WHEN m.appends AND is_generated THEN 'is generated, so an event cannot set it: leave the column out'
    WHEN m.appends AND c.role = 'fields' AND c.cuts THEN
        format('is %s, which cuts long values silently: make it text', c.declared_type)
    WHEN is_counter AND is_generated THEN 'is generated, so nothing can be added to it: name it in reads'
    WHEN is_counter AND c.type <> ALL ('{int2, int4, int8, numeric, float4, float8}'::regtype[]) THEN
        format('is %s: adds needs an integer, numeric or floating-point column', c.declared_type)
    WHEN merge IN ('highest', 'lowest')
         AND c.type <> ALL ('{int2, int4, int8, numeric, float4, float8}'::regtype[])
         AND c.type <> ALL ('{date, timestamp, timestamptz}'::regtype[])
        THEN format('is %s: %s needs a number, a date or a timestamp', c.declared_type, merge)
    WHEN c.role = 'stamps' AND c.type <> ALL ('{timestamptz, timestamp, int8}'::regtype[]) THEN
        format('is %s: stamps needs a timestamptz or timestamp column, or a bigint for milliseconds '
            'since 1970', c.declared_type)
    WHEN c.role = 'created' AND c.type <> ALL ('{timestamptz, timestamp, date}'::regtype[]) THEN
        format('is %s: created needs a timestamptz, timestamp or date column', c.declared_type)
    WHEN c.role = 'key' THEN wb.map_key_problem(m, c, i)
    WHEN NOT c.has_stable_text THEN format('is %s: money, composite, pseudo and reg* types have no text that '
        'stays the same; leave the column out', c.declared_type)
    WHEN c.role <> 'reads' AND m.writes AND is_generated THEN 'is generated: name it in reads'
    WHEN c.role = 'fields' AND m.writes AND c.cuts THEN
        format('is %s, which cuts long values silently: make it text, or name it in reads', c.declared_type)
    WHEN c.role = 'expires' AND c.type <> ALL ('{timestamptz, timestamp, int8}'::regtype[]) THEN
        format('is %s: expires needs a timestamptz or timestamp column, or a bigint of milliseconds '
            'since 1970', c.declared_type)
    WHEN c.role = 'deletes' AND c.type <> ALL ('{timestamptz, timestamp}'::regtype[]) THEN
        format('is %s: deletes needs a timestamptz or timestamp column', c.declared_type)
    WHEN c.role = 'deletes' AND c.not_null THEN 'is NOT NULL: deletes needs NULL for rows that exist'
    WHEN c.role = 'version' AND c.type <> 'int8'::regtype THEN
        format('is %s: version needs a bigint column', c.declared_type)
    WHEN c.role = 'bumps' AND c.type <> ALL ('{int2, int4, int8, numeric, timestamp, timestamptz}'::regtype[])
        THEN format('is %s: bumps needs an integer, numeric or timestamp column', c.declared_type)
    END;
END
$$;

-- ---- rights and policies ----

-- The first right that p_role needs and lacks, as GRANT names it. Rights on the mapped columns suffice.
CREATE OR REPLACE FUNCTION wb.map_lacking_right(m wb.mapping, p_table oid, p_schema oid, p_keys int2[],
    p_role oid) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    needed text;
    names text;
BEGIN
    IF NOT has_schema_privilege(p_role, p_schema, 'USAGE') THEN
        RETURN format('USAGE on schema %I', m.table_schema);
    END IF;
    FOREACH needed IN ARRAY array_remove(ARRAY[CASE WHEN NOT m.appends THEN 'SELECT' END,
        CASE WHEN m.writes AND NOT m.appends THEN 'UPDATE' END, CASE WHEN m.creates THEN 'INSERT' END], NULL)
    LOOP
        CONTINUE WHEN has_table_privilege(p_role, p_table, needed);
        -- Locking a row needs UPDATE on some column, even if none is written.
        IF NOT has_any_column_privilege(p_role, p_table, needed) THEN
            RETURN format('%s on %s', needed, wb.map_table_name(m));
        END IF;
        SELECT string_agg(DISTINCT quote_ident(attname), ', ') INTO names
          FROM unnest(m.columns, m.roles) AS c (name, role)
          JOIN pg_attribute ON attrelid = p_table AND attname = c.name
         WHERE CASE needed WHEN 'UPDATE' THEN c.role NOT IN ('key', 'reads', 'created')
                                              AND m.merges ->> c.name IS DISTINCT FROM 'once'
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

-- The other roles to which a policy for p_role applies; NULL if there are none.
CREATE OR REPLACE FUNCTION wb.map_policy_heirs(p_table regclass, p_role regrole) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT string_agg(quote_ident(rolname), ', ' ORDER BY rolname) FROM pg_roles AS r, pg_class AS c
 WHERE c.oid = p_table AND r.oid <> p_role AND NOT (rolsuper OR rolbypassrls)
   AND pg_has_role(r.oid, p_role, 'USAGE')
   AND (relforcerowsecurity OR NOT pg_has_role(r.oid, relowner, 'USAGE'))
$$;

-- A policy's condition as text, if it is a constant, or compares two names (operator 93) of no row.
-- pg_get_expr would lock a table that it is given. It needs none for these.
CREATE OR REPLACE FUNCTION wb.map_policy_text(p_tree pg_node_tree) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET quote_all_identifiers = off
SET standard_conforming_strings = on AS $$
SELECT CASE WHEN p_tree::text !~ '[{](?!CONST |SQLVALUEFUNCTION |OPEXPR :opno 93 )'
            THEN pg_get_expr(p_tree, 0) ELSE '' END
$$;

-- What must be done so that the policies hide no row from p_role; NULL if they hide none. p_commands has
-- letters of pg_policy.polcmd. An INSERT (a) only needs some policy: a row that fails a check is an error.
-- The advice is the constant true unless others would inherit it: only that removes all other policies from
-- the plan.
CREATE OR REPLACE FUNCTION wb.map_lacking_policy(p_table regclass, p_role regrole, p_commands text)
RETURNS text LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    lacking text := p_commands;
    login text := pg_get_userbyid(p_role);
    for_login text := format('(CURRENT_USER = ''%s''::name)', replace(login, '''', ''''''));
    p record;
BEGIN
    FOR p IN
        SELECT polname, polpermissive, polqual IS NOT NULL AS filters,
               CASE polcmd WHEN '*' THEN 'rwad' ELSE polcmd::text END AS commands,
               wb.map_policy_text(polqual) IN ('true', for_login) AS shows_all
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
    RETURN CASE WHEN lacking <> '' THEN format('CREATE POLICY wbcache ON %s FOR %s TO %s %s (%s)',
        p_table, CASE p_commands WHEN 'r' THEN 'SELECT' WHEN 'a' THEN 'INSERT' ELSE 'ALL' END, p_role,
        CASE p_commands WHEN 'a' THEN 'WITH CHECK' ELSE 'USING' END,
        CASE WHEN wb.map_policy_heirs(p_table, p_role) IS NULL THEN 'true'
             ELSE format('current_user = %L', login) END) END;
END
$$;

-- ---- all together ----

-- The first problem of the table, of its columns, of its index, or of the rights.
CREATE OR REPLACE FUNCTION wb.map_problem(m wb.mapping, t wb.map_table, p_role regrole) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    name text := wb.map_table_name(m);
    keys text[] := m.columns[:cardinality(m.key_types)];
    problem text[] := wb.map_table_problem(m, t, p_role);
    c wb.map_column;
    words text;
BEGIN
    IF problem IS NOT NULL THEN
        RETURN problem;
    END IF;
    FOR i IN 1 .. cardinality(t.columns) LOOP
        c := t.columns[i];
        IF c.number IS NULL THEN
            SELECT '; did you mean "' || min(attname::text) || '"?' INTO words FROM pg_attribute
             WHERE attrelid = t.oid AND attnum > 0 AND lower(attname) = lower(c.name COLLATE "C");
            RETURN ARRAY['42703', format('%s: %s has no column "%s"%s',
                coalesce('field "' || c.field || '"', c.role), name, c.name, words)];
        END IF;
        words := wb.map_column_problem(m, c, i);
        IF words IS NOT NULL THEN
            RETURN ARRAY['42804', format('%s.%I %s', name, c.name, words)];
        ELSIF NOT c.may_use_type AND m.writes THEN
            t.lacking_right := coalesce(t.lacking_right, 'USAGE on the schema of type ' || c.sql_type);
        END IF;
    END LOOP;
    IF NOT t.has_unique_key THEN
        RETURN ARRAY['42P10', format('%s has no unique index on (%s): a key must mean one row; the index '
            'must not be partial, DEFERRABLE or of another collation', name, array_to_string(keys, ', '))];
    ELSIF t.lacking_right IS NOT NULL THEN
        RETURN ARRAY['42501', format('role %s lacks %s', p_role, t.lacking_right)];
    END IF;
    RETURN NULL;
END
$$;

-- Set what a mapping must remember of its columns.
CREATE OR REPLACE FUNCTION wb.map_note_columns(m wb.mapping, t wb.map_table) RETURNS wb.mapping
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    m.numbers_of := t.oid;
    m.numbers := ARRAY(SELECT number FROM unnest(t.columns));
    m.declared_key_types := ARRAY(
        SELECT CASE WHEN wb.map_added_key_type(c) IS NULL THEN c.declared_type
                    ELSE format_type(c.type, c.typmod) END
          FROM unnest(t.columns) AS c WHERE role = 'key');
    m.key_types := ARRAY(
        SELECT coalesce(wb.map_added_key_type(c), (
                   SELECT CASE name WHEN 'varchar' THEN 'text' ELSE name END
                     FROM unnest('{text, varchar, int2, int4, int8, uuid, date}'::text[]) AS name
                    WHERE name::regtype = c.type))
          FROM unnest(t.columns) AS c WHERE role = 'key');
    RETURN m;
END
$$;

-- ---- only when wb.map is called ----

-- Lock the table, check the mapping against it, and complete the mapping.
CREATE OR REPLACE FUNCTION wb.map_fit(m wb.mapping) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    home record := wb.map_home();
    t wb.map_table := wb.map_facts(m, home.nodes);
    is_owner boolean := pg_has_role((SELECT relowner FROM pg_class WHERE oid = t.oid), 'USAGE');
    problem text[] := wb.map_table_problem(m, t, home.nodes);
BEGIN
    IF NOT is_owner AND m.appends THEN
        problem := ARRAY['42501', format('only the owner of %s may map it: that lets clients of the cache '
            'insert', wb.map_table_name(m))];
    ELSIF m.table_schema = 'pg_catalog' OR quote_ident(m.table_schema) = home.schema::text
          AND m.table_name IN ('entry', 'flush_state', 'quarantine', 'meta', 'mapping', 'server_mark',
                               'dropped', 'dropped_tally', 'sequence_mark', 'first_start') THEN
        PERFORM wb.map_refuse('%s is not a table of the application', wb.map_table_name(m));
    ELSIF NOT is_owner THEN
        problem := ARRAY['42501', format('only the owner of %s may map it: that shows its rows to all '
            'clients of the cache', wb.map_table_name(m))];
    ELSIF problem IS NULL THEN
        EXECUTE format('LOCK TABLE %s IN SHARE ROW EXCLUSIVE MODE', wb.map_table_name(m));
        t := wb.map_facts(m, home.nodes);
        m := wb.map_note_columns(m, t);
        problem := wb.map_problem(m, t, home.nodes);
    END IF;
    IF problem IS NOT NULL THEN
        RAISE EXCEPTION USING ERRCODE = problem[1], MESSAGE = problem[2];
    END IF;
    RETURN m;
END
$$;

-- The cache would write milliseconds where the application reads seconds. A few rows show that.
CREATE OR REPLACE FUNCTION wb.map_refuse_seconds(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    c wb.map_column :=
        (wb.map_column_facts(m, m.numbers_of, (wb.map_home()).nodes))[array_position(m.roles, 'expires')];
    latest bigint;
BEGIN
    IF c.type = 'int8'::regtype THEN
        EXECUTE format('SELECT max(e) FROM (SELECT %I::int8 AS e FROM %s LIMIT 100) AS sample',
            c.name, wb.map_table_name(m)) INTO latest;
    END IF;
    IF latest BETWEEN 1e9 AND 1e11 - 1 THEN
        PERFORM wb.map_refuse('%s.%I has seconds since 1970, such as %s: expires needs milliseconds in a '
            'bigint; convert the column, or map it in fields', wb.map_table_name(m), c.name, latest::text);
    END IF;
END
$$;
