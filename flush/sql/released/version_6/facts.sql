-- What the catalog says of a mapping's table. Problems and encoded mappings are derived from these facts, so
-- their hash changes whenever those do. Nothing here locks the table, and every batch runs it.

CREATE TYPE wb.map_column AS (
    role text,
    field text,
    name text,
    number int,             -- NULL: there is no such column
    declared_type text,
    type oid,               -- beneath all domains
    typmod int,
    sql_type text,
    has_stable_text boolean,
    cuts boolean,           -- its input function shortens a text without an error
    may_use_type boolean,
    labels text[],          -- of an enum
    deterministic boolean,
    not_null boolean,
    generated boolean,
    identity boolean,
    sql_default text,
    default_tree text);

CREATE TYPE wb.map_table AS (
    oid oid,                -- NULL: there is no such table
    kind "char",
    is_partition boolean,
    is_logged boolean,
    hides_rows boolean,
    has_rules_or_heirs boolean,
    has_unique_key boolean,
    key_order int2[],       -- the columns of that index
    has_deferrable boolean,
    has_after_triggers boolean,
    cascades boolean,
    cascades_itself boolean,
    constraints oid[],
    lacking_right text,
    forgotten bigint,
    files oid[],            -- they change with rewrites and partitions, which fire no trigger
    columns wb.map_column[]);

-- Correct the facts of a column whose type is not a plain built-in one: look through domains and arrays.
CREATE FUNCTION wb.map_type_facts(c wb.map_column, p_role oid) RETURNS wb.map_column
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    declared oid := c.type;
    inner_type oid := c.type;
    t record;
BEGIN
    WHILE inner_type <> 0 LOOP
        SELECT * INTO t FROM pg_type WHERE oid = inner_type;
        IF t.oid = declared AND c.default_tree IS NULL AND NOT c.generated THEN
            c.sql_default := pg_get_expr(t.typdefaultbin, 0);
            c.default_tree := t.typdefaultbin;
        END IF;
        IF t.oid = c.type AND t.typtype = 'd' THEN
            c.type := t.typbasetype;
            c.typmod := t.typtypmod;
            c.not_null := c.not_null OR t.typnotnull;
        ELSIF t.oid = c.type THEN
            c.sql_type := format_type(t.oid, -1);
            c.may_use_type := has_schema_privilege(p_role, t.typnamespace, 'USAGE');
        END IF;
        IF t.typtype = 'e' THEN
            c.labels := ARRAY(SELECT enumlabel FROM pg_enum WHERE enumtypid = t.oid ORDER BY oid);
        END IF;
        c.has_stable_text := t.typtype NOT IN ('c', 'p') AND NOT (
            t.typnamespace = 'pg_catalog'::regnamespace AND (t.typname = 'money' OR t.typname ^@ 'reg'));
        c.cuts := t.oid = '"char"'::regtype; -- also the element of type name
        inner_type := greatest(t.typbasetype, t.typelem);
    END LOOP;
    RETURN c;
END
$$;

-- pg_get_expr would lock a table that it is given. It needs none for a default, which names no column.
CREATE FUNCTION wb.map_column_facts(m wb.mapping, p_table oid, p_role oid) RETURNS wb.map_column[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp
SET TimeZone = 'UTC' SET DateStyle = 'ISO, MDY' SET IntervalStyle = postgres SET bytea_output = hex
SET extra_float_digits = 1 SET standard_conforming_strings = on AS $$
DECLARE
    plain regtype[] := '{bool, int2, int4, int8, float8, numeric, text, varchar, uuid, date, timestamptz}';
    c wb.map_column;
    columns wb.map_column[];
BEGIN
    FOR c IN
        SELECT m.roles[i], m.fields[i], m.columns[i], attnum, format_type(atttypid, -1), atttypid, atttypmod,
               format_type(atttypid, -1), true AS has_stable_text, false AS cuts, true AS may_use_type,
               NULL::text[],
               attcollation = 0 OR (SELECT collisdeterministic FROM pg_collation WHERE oid = attcollation),
               attnotnull, attgenerated <> '', attidentity <> '', pg_get_expr(tree, 0), tree::text
          FROM generate_subscripts(m.columns, 1) AS i LEFT JOIN LATERAL (
               SELECT *, (SELECT adbin FROM pg_attrdef WHERE atthasdef AND attgenerated = ''
                             AND adrelid = attrelid AND adnum = attnum) AS tree
                 FROM pg_attribute
                WHERE attrelid = p_table AND attname = m.columns[i] AND attnum > 0 AND NOT attisdropped
                LIMIT 1) AS a ON true
         ORDER BY i
    LOOP
        IF c.type <> ALL (plain) THEN
            c := wb.map_type_facts(c, p_role);
        END IF;
        columns := array_append(columns, c);
    END LOOP;
    RETURN columns;
END
$$;

-- The first right that p_role needs and lacks, as GRANT names it.
CREATE FUNCTION wb.map_lacking_right(m wb.mapping, p_table oid, p_schema oid, p_keys int2[], p_role oid)
RETURNS text LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    needed text;
BEGIN
    IF NOT has_schema_privilege(p_role, p_schema, 'USAGE') THEN
        RETURN format('USAGE on schema %I', m.table_schema);
    END IF;
    FOREACH needed IN ARRAY ARRAY['SELECT', CASE WHEN m.writes THEN 'UPDATE' END,
        CASE WHEN m.creates THEN 'INSERT' END,
        CASE WHEN m.deletes AND 'deletes' <> ALL (m.roles) THEN 'DELETE' END]
    LOOP
        IF NOT has_table_privilege(p_role, p_table, needed) THEN
            RETURN format('%s on %s', needed, wb.map_table_name(m));
        END IF;
    END LOOP;
    RETURN (SELECT 'USAGE on sequence ' || min(d.refobjid)::regclass
              FROM pg_attrdef AS a, LATERAL (
                   SELECT refobjid FROM pg_depend WHERE classid = 'pg_attrdef'::regclass AND objid = a.oid
                      AND refclassid = 'pg_class'::regclass OFFSET 0) AS d
             WHERE m.creates AND a.adrelid = p_table AND a.adnum <> ALL (p_keys)
               AND CASE WHEN (SELECT relkind FROM pg_class WHERE oid = d.refobjid) = 'S'
                        THEN NOT has_sequence_privilege(p_role, d.refobjid, 'USAGE, UPDATE') END);
END
$$;

-- The planner's settings keep it from planning at each call, and from scanning a catalog.
CREATE FUNCTION wb.map_facts(m wb.mapping, p_role oid) RETURNS wb.map_table
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET jit = off AS $$
DECLARE
    t wb.map_table;
    keys int2[];
    family oid[];
    children oid[];
BEGIN
    t.oid := wb.map_table_oid(m);
    t.forgotten := m.forgotten;
    t.columns := wb.map_column_facts(m, t.oid, p_role);
    keys := ARRAY(SELECT number FROM unnest(t.columns) WHERE role = 'key');
    children := ARRAY[t.oid];
    WHILE children <> '{}' LOOP
        family := family || children;
        children := ARRAY(SELECT inhrelid FROM pg_inherits WHERE inhparent = ANY (children));
    END LOOP;
    t.files := ARRAY(SELECT relfilenode FROM pg_class WHERE oid = ANY (family) ORDER BY oid);
    SELECT c.relkind, c.relispartition,
           NOT EXISTS (SELECT FROM pg_class WHERE oid = ANY (family) AND relpersistence <> 'p'),
           c.relrowsecurity AND (c.relforcerowsecurity OR NOT pg_has_role(p_role, c.relowner, 'USAGE'))
               AND NOT (SELECT rolsuper OR rolbypassrls FROM pg_roles WHERE oid = p_role),
           c.relkind = 'r' AND cardinality(family) > 1
               OR EXISTS (SELECT FROM pg_rewrite WHERE ev_class = t.oid),
           ARRAY(SELECT oid FROM pg_constraint WHERE conrelid = t.oid AND conparentid = 0 ORDER BY oid),
           wb.map_lacking_right(m, t.oid, c.relnamespace, keys, p_role)
      INTO t.kind, t.is_partition, t.is_logged, t.hides_rows, t.has_rules_or_heirs, t.constraints,
           t.lacking_right
      FROM pg_class AS c WHERE c.oid = t.oid;
    -- ON CONFLICT fails if any index that fits is deferrable. One with another collation serves no search.
    SELECT bool_and(indimmediate) IS TRUE, min((indkey::int2[])[:indnkeyatts - 1])
      INTO t.has_unique_key, t.key_order
      FROM pg_index
     WHERE indrelid = t.oid AND indisunique AND indisvalid AND indpred IS NULL
       AND indnkeyatts = cardinality(keys) AND keys <@ (indkey::int2[])[:indnkeyatts - 1]
       AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = t.oid AND attnum = ANY (keys)
                          AND attcollation <> indcollation[array_position(indkey::int2[], attnum)]);
    -- Each deferrable constraint has a trigger. Bit 2 of tgtype is BEFORE.
    SELECT bool_or(tgdeferrable) IS TRUE,
           bool_or(NOT tgisinternal AND tgenabled <> 'D' AND tgtype & 2 = 0
                   AND tgname NOT IN ('wbcache_changed', 'wbcache_truncated')) IS TRUE
      INTO t.has_deferrable, t.has_after_triggers
      FROM pg_trigger WHERE tgrelid = ANY (family);
    -- The actions a and r change no row.
    SELECT count(*) > 0, bool_or(confrelid = ANY (family) AND confupdtype NOT IN ('a', 'r')) IS TRUE
      INTO t.cascades, t.cascades_itself
      FROM pg_constraint WHERE conrelid = ANY (family) AND contype = 'f'
       AND (confupdtype NOT IN ('a', 'r') OR confdeltype NOT IN ('a', 'r'));
    RETURN t;
END
$$;
