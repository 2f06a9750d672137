-- What the catalog says of a mapping's table (../fact_types.sql). Problems and encoded mappings are derived
-- from these facts, so their hash changes whenever those do. Nothing here locks the table, and every batch
-- runs it.

-- Correct the facts of a column whose type is not a plain built-in one: look through domains and arrays.
CREATE OR REPLACE FUNCTION wb.map_type_facts(c wb.map_column, p_role oid) RETURNS wb.map_column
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
CREATE OR REPLACE FUNCTION wb.map_column_facts(m wb.mapping, p_table oid, p_role oid) RETURNS wb.map_column[]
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
        -- map_initial evaluates the tree. With a user's domain or cast, that runs the user's code, which only
        -- the nodes must risk. Built-in objects have smaller oids.
        IF c.default_tree ~ '(type|typeid|funcid) [0-9]{5}' AND pg_get_userbyid(p_role) <> current_user THEN
            c.default_tree := NULL;
        END IF;
        columns := array_append(columns, c);
    END LOOP;
    RETURN columns;
END
$$;

-- The foreign keys whose columns are fields, and which reference the key of a mapping. Each is the text of a
-- bigint[]: the id of that mapping, then for each column of its key the index of our field, from 0.
-- A foreign key that references other columns has only the id, and is listed only if deletes cascade by it.
CREATE OR REPLACE FUNCTION wb.map_parents(t wb.map_table) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    attnums int2[] := ARRAY(SELECT number FROM unnest(t.columns) WHERE field IS NOT NULL);
BEGIN
    RETURN ARRAY(
        SELECT DISTINCT (parent.id || CASE WHEN to_key THEN found.fields END)::text COLLATE "C"
          FROM pg_constraint AS k JOIN pg_class AS c ON c.oid = k.confrelid
          JOIN pg_namespace AS n ON n.oid = c.relnamespace
          JOIN wb.mapping AS parent ON parent.table_name = c.relname AND parent.table_schema = n.nspname,
               LATERAL (SELECT ARRAY(
                   SELECT array_position(attnums, k.conkey[array_position(k.confkey, (
                              SELECT attnum FROM pg_attribute
                               WHERE attrelid = c.oid AND attname = parent.columns[i]))])::bigint - 1
                     FROM generate_subscripts(parent.key_types, 1) AS i ORDER BY i)) AS found (fields),
               LATERAL (SELECT cardinality(k.conkey) = cardinality(parent.key_types)
                               AND array_position(found.fields, NULL) IS NULL) AS kind (to_key)
         WHERE k.conrelid = t.oid AND k.contype = 'f' AND k.conkey <@ attnums AND NOT parent.appends
           AND (to_key OR k.confdeltype NOT IN ('a', 'r'))
         ORDER BY 1);
END
$$;

-- The columns that the stored expression p_tree reads.
CREATE OR REPLACE FUNCTION wb.map_columns_read(p_tree text) RETURNS int2[]
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
    SELECT ARRAY(SELECT used[1]::int2 FROM regexp_matches(p_tree, ':varattno ([0-9]+)', 'g') AS used)
$$;

-- The columns of p_table by which two rows can conflict, also through a generated column or in an index of a
-- partition. An index that has all columns p_keys does not count.
CREATE OR REPLACE FUNCTION wb.map_unique_columns(p_table oid, p_family oid[], p_keys int2[]) RETURNS int2[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN ARRAY(
        SELECT DISTINCT (SELECT attnum FROM pg_attribute WHERE attrelid = p_table AND attname = (
                             SELECT attname FROM pg_attribute WHERE attrelid = indrelid AND attnum = number))
          FROM pg_index,
               unnest((indkey::int2[])[:indnkeyatts - 1] || wb.map_columns_read(concat(indexprs, indpred)))
                   AS indexed,
               unnest(indexed || wb.map_columns_read(
                   (SELECT adbin FROM pg_attrdef WHERE adrelid = indrelid AND adnum = indexed))) AS number
         WHERE indrelid = ANY (p_family) AND (indisexclusion OR indisunique)
           AND CASE WHEN indrelid <> p_table
                        THEN NOT EXISTS (SELECT FROM pg_inherits WHERE inhrelid = indexrelid)
                    ELSE indisexclusion OR NOT p_keys <@ (indkey::int2[])[:indnkeyatts - 1] END
         ORDER BY 1);
END
$$;

-- Correct the facts of a table of events, whose partitions and heirs are p_family. The nodes need no index
-- of it, and neither update nor delete its rows. An INSERT ignores heirs. Only a table without a unique index
-- can have a foreign partition.
CREATE OR REPLACE FUNCTION wb.map_event_facts(t wb.map_table, p_family oid[]) RETURNS wb.map_table
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    t.has_unique_key := true;
    t.key_order := NULL;
    t.key_has_sequence := false;
    t.cascades_itself := false;
    t.deletes_cascade := false;
    t.is_referenced := false;
    t.updates_cascade := false;
    t.unique_columns := NULL;
    t.cascaded_columns := NULL;
    t.has_rules_or_heirs := EXISTS (SELECT FROM pg_rewrite WHERE ev_class = t.oid);
    t.has_foreign_part := EXISTS (SELECT FROM pg_class WHERE oid = ANY (p_family[2:]) AND relkind = 'f');
    -- 7 is BEFORE INSERT FOR EACH ROW. With heirs, such a trigger moves the row to one of them.
    t.may_skip_inserts := (t.kind = 'p' OR cardinality(p_family) = 1)
        AND EXISTS (SELECT FROM pg_trigger WHERE tgrelid = ANY (p_family) AND tgtype & 7 = 7);
    RETURN t;
END
$$;

-- Correct the facts of a table of members. A collection is read in pages, in the order of its members. So
-- prefer an index that ends with the member, and has the order that ORDER BY gives.
CREATE OR REPLACE FUNCTION wb.map_member_facts(t wb.map_table) RETURNS wb.map_table
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    keys int2[] := ARRAY(SELECT number FROM unnest(t.columns) WHERE role = 'key');
    n int := cardinality(keys);
BEGIN
    SELECT coalesce(min((indkey::int2[])[:n - 1]), t.key_order) INTO t.key_order FROM pg_index
     WHERE indrelid = t.oid AND indisunique AND indisvalid AND indpred IS NULL AND indnkeyatts = n
       AND keys <@ (indkey::int2[])[:n - 1] AND indkey[n - 1] = keys[n] AND 0 = ALL (indoption::int2[])
       AND NOT EXISTS (
           SELECT FROM generate_series(0, n - 1) AS i
            WHERE indcollation[i] <> (SELECT attcollation FROM pg_attribute
                                       WHERE attrelid = t.oid AND attnum = indkey[i])
               OR NOT (SELECT opcdefault FROM pg_opclass WHERE oid = indclass[i]));
    RETURN t;
END
$$;

-- The planner's settings keep it from planning at each call, and from scanning a catalog.
CREATE OR REPLACE FUNCTION wb.map_facts(m wb.mapping, p_role oid) RETURNS wb.map_table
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
    t.key_has_sequence := EXISTS (
        SELECT FROM unnest(t.columns) WHERE role = 'key' AND (identity OR sql_default ~ 'nextval[(]'));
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
    t.only_column_rights := m.writes AND t.lacking_right IS NULL
        AND NOT has_table_privilege(p_role, t.oid, 'UPDATE, DELETE, TRUNCATE');
    IF t.hides_rows AND m.appends THEN
        t.lacking_policy := wb.map_lacking_policy(t.oid, p_role, 'a');
    ELSIF t.hides_rows THEN
        t.lacking_policy := wb.map_lacking_policy(t.oid, p_role, concat('r', CASE WHEN m.writes THEN 'w' END,
            CASE WHEN m.creates THEN 'a' END,
            CASE WHEN m.deletes AND 'deletes' <> ALL (m.roles) THEN 'd' END));
    END IF;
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
    -- The actions a and r change no row, but a trigger of the parent may. Bit 8 of tgtype is DELETE.
    SELECT count(*) > 0, bool_or(confrelid = ANY (family) AND confupdtype NOT IN ('a', 'r')) IS TRUE,
           array_agg(DISTINCT (SELECT attname FROM pg_attribute WHERE attrelid = conrelid AND attnum = used))
      INTO t.cascades, t.cascades_itself, t.cascaded_columns
      FROM pg_constraint, unnest(conkey) AS used WHERE conrelid = ANY (family) AND contype = 'f'
       AND (confupdtype NOT IN ('a', 'r') OR confdeltype NOT IN ('a', 'r') OR EXISTS (
                SELECT FROM pg_trigger WHERE tgrelid = confrelid AND tgtype & 8 <> 0 AND NOT tgisinternal
                   AND tgenabled <> 'D' AND tgname <> 'wbcache_changed' OFFSET 0));
    -- No index finds the foreign keys that reference a table, but each has a trigger on it.
    SELECT count(k.oid) > 0,
           bool_or(coalesce(k.confdeltype NOT IN ('a', 'r'),
                            tgenabled <> 'D' AND tgname <> 'wbcache_changed')) IS TRUE,
           bool_or(k.confupdtype NOT IN ('a', 'r') AND k.confrelid = t.oid AND NOT k.confkey <@ keys) IS TRUE
      INTO t.is_referenced, t.deletes_cascade, t.updates_cascade
      FROM pg_trigger LEFT JOIN LATERAL (SELECT oid, confrelid, confkey, confdeltype, confupdtype
               FROM pg_constraint WHERE oid = tgconstraint AND tgisinternal OFFSET 0) AS k ON true
     WHERE tgrelid = ANY (family) AND tgtype & 8 <> 0;
    t.unique_columns := wb.map_unique_columns(t.oid, family, keys);
    t.parents := wb.map_parents(t);
    IF m.appends THEN
        t := wb.map_event_facts(t, family);
    ELSIF m.collection IS NOT NULL THEN
        t := wb.map_member_facts(t);
    END IF;
    RETURN t;
END
$$;
