-- More of what the catalog says of a mapping's table (version_6/facts.sql).

ALTER TYPE wb.map_table
    ADD ATTRIBUTE key_has_sequence boolean,
    ADD ATTRIBUTE deletes_cascade boolean,
    ADD ATTRIBUTE only_column_rights boolean,
    ADD ATTRIBUTE lacking_policy text,
    ADD ATTRIBUTE has_foreign_part boolean,
    ADD ATTRIBUTE parents text[];

-- The foreign keys whose columns are fields, and which reference the key of a mapping. Each is the text of a
-- bigint[]: the id of that mapping, then for each column of its key the index of our field, from 0.
CREATE FUNCTION wb.map_parents(t wb.map_table) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    attnums int2[] := ARRAY(SELECT number FROM unnest(t.columns) WHERE field IS NOT NULL);
BEGIN
    RETURN ARRAY(
        SELECT DISTINCT (parent.id || found.fields)::text COLLATE "C"
          FROM pg_constraint AS k JOIN pg_class AS c ON c.oid = k.confrelid
          JOIN pg_namespace AS n ON n.oid = c.relnamespace
          JOIN wb.mapping AS parent ON parent.table_name = c.relname AND parent.table_schema = n.nspname,
               LATERAL (SELECT ARRAY(
                   SELECT array_position(attnums, k.conkey[array_position(k.confkey, (
                              SELECT attnum FROM pg_attribute
                               WHERE attrelid = c.oid AND attname = parent.columns[i]))])::bigint - 1
                     FROM generate_subscripts(parent.key_types, 1) AS i ORDER BY i)) AS found (fields)
         WHERE k.conrelid = t.oid AND k.contype = 'f' AND k.conkey <@ attnums AND NOT parent.appends
           AND cardinality(k.conkey) = cardinality(parent.key_types)
           AND array_position(found.fields, NULL) IS NULL
         ORDER BY 1);
END
$$;

ALTER FUNCTION wb.map_facts RENAME TO map_facts_6;
CREATE FUNCTION wb.map_facts(m wb.mapping, p_role oid) RETURNS wb.map_table
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp
SET plan_cache_mode = force_generic_plan SET enable_seqscan = off SET jit = off AS $$
DECLARE
    t wb.map_table := wb.map_facts_6(m, p_role);
    family oid[];
    children oid[] := ARRAY[t.oid];
BEGIN
    WHILE children <> '{}' LOOP
        family := family || children;
        children := ARRAY(SELECT inhrelid FROM pg_inherits WHERE inhparent = ANY (children));
    END LOOP;
    t.key_has_sequence := EXISTS (
        SELECT FROM unnest(t.columns) WHERE role = 'key' AND (identity OR sql_default ~ 'nextval[(]'));
    -- No index finds the foreign keys that reference a table, but each has a trigger on it. Bit 8 is DELETE.
    t.deletes_cascade := EXISTS (
        SELECT FROM pg_trigger
         WHERE tgrelid = ANY (family) AND tgtype & 8 <> 0 AND CASE
               WHEN tgisinternal AND tgconstraint <> 0
                   THEN (SELECT confdeltype NOT IN ('a', 'r') FROM pg_constraint WHERE oid = tgconstraint)
               ELSE tgenabled <> 'D' AND tgname <> 'wbcache_changed' END);
    t.only_column_rights := m.writes AND t.lacking_right IS NULL
        AND NOT has_table_privilege(p_role, t.oid, 'UPDATE, DELETE, TRUNCATE');
    IF t.hides_rows AND m.appends THEN
        t.lacking_policy := wb.map_lacking_policy(t.oid, p_role, 'a');
    ELSIF t.hides_rows THEN
        t.lacking_policy := wb.map_lacking_policy(t.oid, p_role, concat('r', CASE WHEN m.writes THEN 'w' END,
            CASE WHEN m.creates THEN 'a' END,
            CASE WHEN m.deletes AND 'deletes' <> ALL (m.roles) THEN 'd' END));
    END IF;
    t.parents := wb.map_parents(t);
    IF m.appends THEN
        t := wb.map_event_facts(t, family);
    ELSIF m.collection IS NOT NULL THEN
        t := wb.map_member_facts(t);
    END IF;
    RETURN t;
END
$$;
