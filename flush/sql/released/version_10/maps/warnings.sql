-- What works, but may surprise.

-- Only within a slot can a row be flushed together with the one that it references. No key names the row of
-- an event, so no pattern can bring its children into its slot.
CREATE OR REPLACE FUNCTION wb.map_slot_warnings(child wb.mapping, parent wb.mapping) RETURNS SETOF text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    keys text[] := child.columns[:cardinality((wb.map_as_written(child)).key_types)];
    child_table oid := wb.map_table_oid(child);
    parent_table oid := wb.map_table_oid(parent);
    k record;
    tag text;
BEGIN
    FOR k IN SELECT conkey, confkey FROM pg_constraint
              WHERE conrelid = child_table AND confrelid = parent_table AND child.writes AND parent.writes
                AND NOT parent.appends
    LOOP
        -- The parent's tag in the child's columns; <> where the child's key has none.
        SELECT wb.map_hash_tag(parent.literals[1]
                   || string_agg(format('<%s>%s', c.attname, parent.literals[i + 1]), '' ORDER BY i))
          INTO tag
          FROM generate_subscripts(parent.key_types, 1) AS i
          LEFT JOIN pg_attribute AS p ON p.attrelid = parent_table AND p.attname = parent.columns[i]
          LEFT JOIN pg_attribute AS c ON c.attrelid = child_table AND c.attname = ANY (keys)
                AND c.attnum = k.conkey[array_position(k.confkey, p.attnum)];
        CONTINUE WHEN tag = wb.map_hash_tag(child.pattern);
        RETURN NEXT format('%s references %s, but their keys lie in different slots; %s',
            wb.map_table_name(child), wb.map_table_name(parent),
            CASE WHEN tag ~ '<>' THEN 'a row that is flushed too early waits in quarantine'
                 ELSE format('use {%s}:%s%s', tag, child.table_name,
                     (SELECT string_agg(':<' || key || '>', '') FROM unnest(keys) AS key
                       WHERE strpos(tag, '<' || key || '>') = 0)) END);
    END LOOP;
END
$$;

-- A policy that opens all rows to the nodes also opens them to whoever shares or inherits their role.
CREATE OR REPLACE FUNCTION wb.map_policy_warnings(p_table regclass) RETURNS SETOF text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT format('policy %I lifts the row-level security of %s also for ', polname, p_table) || CASE
       WHEN relowner = nodes AND relforcerowsecurity
           THEN format('its owner %s: give the nodes a role of their own', nodes)
       ELSE format('the members of role %s (%s): revoke that role, as %s.allow_map() suffices for mapping; '
                'or replace true in the policy by current_user = %L',
                nodes, heirs, schema, pg_get_userbyid(nodes)) END
  FROM pg_class AS c JOIN pg_policy ON polrelid = c.oid, wb.map_home(),
       wb.map_policy_heirs(c.oid, nodes) AS heirs
 WHERE c.oid = p_table AND relrowsecurity AND polpermissive
   AND 'true' IN (wb.map_policy_text(polqual), wb.map_policy_text(polwithcheck))
   AND EXISTS (SELECT FROM pg_roles WHERE oid = ANY (polroles) AND pg_has_role(nodes, oid, 'USAGE'))
   AND (heirs IS NOT NULL OR relowner = nodes AND relforcerowsecurity)
$$;

-- The mappings whose commands can change the table of m by a cascade, if m has a max_age. No trigger would
-- tell the nodes, so a DEL would not be seen by the next command. wb.map refuses that, but a foreign key can
-- be added later: wb.map_encode then shortens the age.
CREATE OR REPLACE FUNCTION wb.map_unseen_cascades(m wb.mapping) RETURNS TABLE (source bigint, words text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
WITH RECURSIVE reached (parent, on_delete, on_update, referenced) AS (
    SELECT wb.map_table_oid(m), false, false, NULL::int2[] WHERE m.max_age_ms IS NOT NULL
    UNION
    SELECT confrelid, k.on_delete, k.on_update, confkey
      FROM reached JOIN pg_constraint ON contype = 'f'
           AND conrelid = ANY (parent || ARRAY(SELECT relid::oid FROM pg_partition_tree(parent))), LATERAL (
           SELECT confupdtype NOT IN ('a', 'r'), confdeltype NOT IN ('a', 'r') OR EXISTS ( -- as wb.map_facts
                  SELECT FROM pg_trigger WHERE tgrelid = confrelid AND tgtype & 8 <> 0 AND NOT tgisinternal
                     AND tgenabled <> 'D' AND tgname <> 'wbcache_changed')) AS k (on_update, on_delete)
     WHERE k.on_delete OR k.on_update)
SELECT DISTINCT p.id, format('commands on %s can change %s by a cascade, which its copies would not show: '
           'map %s without max_age, or %s %s', p.pattern, wb.map_table_name(m), m.pattern, p.pattern,
           CASE WHEN deletes_rows THEN 'with deletes => false' ELSE 'without the referenced columns' END)
  FROM reached JOIN wb.mapping AS p ON wb.map_table_oid(p) = parent,
       LATERAL (SELECT on_delete AND p.deletes AND 'deletes' <> ALL (p.roles) AS deletes_rows) AS d
 WHERE deletes_rows OR on_update AND p.writes AND NOT p.appends AND EXISTS (
       SELECT FROM pg_attribute WHERE attrelid = parent AND attnum = ANY (referenced)
          AND p.roles[array_position(p.columns, attname::text COLLATE "default")] = 'fields')
$$;

CREATE OR REPLACE FUNCTION wb.map_warnings(m wb.mapping, t wb.map_table) RETURNS SETOF text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT wb.map_slot_warnings(m, parent) FROM wb.mapping AS parent
UNION ALL
SELECT wb.map_policy_warnings(t.oid)
UNION ALL
SELECT words || '. Until then, its rows are loaded again every 0.1 s' FROM wb.map_unseen_cascades(m)
 WHERE m.max_age_ms IS NOT NULL
UNION ALL
SELECT format('%I is not DEFERRABLE: two keys can exchange values only through a spare value', relname)
  FROM pg_index JOIN pg_class ON oid = indexrelid
 WHERE m.writes AND NOT m.appends AND indrelid = t.oid AND indisunique AND indimmediate
   AND (indkey::int2[])[:indnkeyatts - 1]
       && ARRAY(SELECT number::int2 FROM unnest(t.columns)
                 WHERE role = 'fields' AND m.merges ->> name IS DISTINCT FROM 'once')
UNION ALL
SELECT format('DEL %s... deletes rows of %s and, by ON DELETE CASCADE, of %s',
           (wb.map_as_written(m)).literals[1], wb.map_table_name(m),
           string_agg(DISTINCT conrelid::regclass::text, ', '))
  FROM pg_constraint
 WHERE m.deletes AND 'deletes' <> ALL (m.roles)
   AND confrelid = t.oid AND confdeltype = 'c' AND conparentid = 0
HAVING count(*) > 0
UNION ALL
SELECT format('ids written by the cache do not advance %s: inserts by others can collide', coalesce(
           (SELECT min(relname::text) FROM pg_depend JOIN pg_class ON oid = objid AND relkind = 'S'
             WHERE classid = 'pg_class'::regclass AND refclassid = classid AND refobjid = t.oid
               AND refobjsubid = c.number), c.sql_default))
  FROM unnest(t.columns) AS c
 WHERE m.creates AND NOT m.appends AND c.role = 'key' AND (c.identity OR c.sql_default ^@ 'nextval(')
UNION ALL
SELECT words FROM wb.map_id_notes(m) WHERE warns
UNION ALL
SELECT format('each duplicate in %s costs failed statements, as ON CONFLICT cannot tell it from other '
           'conflicts: that needs a plain unique index whose columns role %s may SELECT',
           wb.map_table_name(m), nodes)
  FROM wb.map_home()
 WHERE CASE WHEN m.appends AND 'duplicates' = ANY (m.discards) AND NOT t.has_deferrable
            THEN wb.map_conflict_target(m, t, nodes) IS NULL END
UNION ALL
-- Counts and other merges are no edits: an editor's save should not fail because of them.
SELECT format('%s.%I does not change when the cache writes, so an optimistic lock misses these writes: '
           'name it in bumps if each write%s should make an editor''s save fail', wb.map_table_name(m),
           attname, CASE WHEN m.adds <> '{}' THEN ', even a count,' END)
  FROM pg_attribute
 WHERE m.writes AND NOT m.appends AND attrelid = t.oid
   AND EXISTS (SELECT FROM unnest(t.columns)
                WHERE role = 'fields' AND name <> ALL (m.adds) AND NOT m.merges ? name)
   AND attname ~* '^((lock_?|row_?)?version|(updated|modified)_?at)$'
   AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = t.oid AND tgtype & 19 = 19) -- BEFORE UPDATE
   AND attnum NOT IN (SELECT number FROM unnest(t.columns) WHERE role <> 'reads')
UNION ALL
SELECT format('%s.%I is NOT NULL without a default, and is not in fields: new keys stay in quarantine; '
           'give it a default, name it in created if it is the time of the insert, or say creates => false',
           wb.map_table_name(m), attname)
  FROM pg_attribute JOIN pg_type ON oid = atttypid
 WHERE m.creates AND NOT m.appends AND attrelid = t.oid AND attnum > 0 AND attnotnull AND NOT atthasdef
   AND attidentity = '' AND typdefaultbin IS NULL
   AND attnum NOT IN (SELECT number FROM unnest(t.columns) WHERE role <> 'reads')
UNION ALL
SELECT format('%s.%I is NOT NULL without a default, and no event can fill it: all events stay in quarantine; '
           'give it a default, or name it in appends or stamps', wb.map_table_name(m), attname)
  FROM pg_attribute JOIN pg_type ON oid = atttypid
 WHERE m.appends AND attrelid = t.oid AND attnum > 0 AND (attnotnull OR typnotnull) AND NOT atthasdef
   AND attidentity = '' AND typdefaultbin IS NULL AND attname <> ALL (m.columns)
UNION ALL
SELECT format('%s has no index on (%I): each search for expired rows reads the whole table',
           wb.map_table_name(m), c.name)
  FROM unnest(t.columns) AS c
 WHERE c.role = 'expires'
   AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = t.oid AND indisvalid AND indkey[0] = c.number)
UNION ALL
SELECT format('%s.%I has DEFAULT %s, to which the increments of a new row are added: if that DEFAULT stands '
           'for the first increment, say from_zero => %L; for an opening balance, say from_zero => ''{}''',
           wb.map_table_name(m), c.name, c.sql_default, ARRAY[c.name])
  FROM unnest(t.columns) WITH ORDINALITY AS c
 WHERE m.creates AND m.from_zero IS NULL AND c.role = 'fields' AND c.name = ANY (m.adds)
   AND (m.collection <> 'set' AND c.ordinality = cardinality(m.key_types) + 1) IS NOT TRUE
   AND c.sql_default !~ '^[(''-]*(0+[.]?0*|NULL)[)'']*(::.*)?$'
UNION ALL
SELECT format('%s has no index on (%s): each load of a collection reads the whole table',
           wb.map_table_name(m), string_agg(quote_ident(c.name), ', ' ORDER BY c.ordinality))
  FROM unnest(t.columns[:cardinality(m.key_types) - 1]) WITH ORDINALITY AS c
 WHERE m.collection IS NOT NULL
HAVING NOT bool_or(EXISTS (
           SELECT FROM pg_index WHERE indrelid = t.oid AND indisvalid AND indpred IS NULL
              AND indkey[0] = c.number))
UNION ALL
SELECT format('%s.%I was widened, and the keys follow: map it again with replaces => true, which records '
           'that, and finds keys of the new range that were stored as ordinary ones',
           wb.map_table_name(m), m.columns[i])
  FROM generate_subscripts(m.key_types, 1) AS i WHERE wb.map_key_type(m, t.columns[i], i) <> m.key_types[i]
UNION ALL
-- The caller's zone stands for the application's.
SELECT format('%s has no time zone: the cache''s clock is UTC there, but this session''s is %s; map it again '
           'with time_zone => %2$L, or with ''UTC'' if the application stores that', columns, zone)
  FROM wb.map_local_columns(m, t) AS columns, wb.map_zone_name(current_setting('TimeZone')) AS zone
 WHERE m.time_zone IS NULL AND columns IS NOT NULL AND zone <> 'UTC'
$$;

-- Late counts and repeated events are normal, so wb.map names the discards that their table may need.
CREATE OR REPLACE FUNCTION wb.map_advice(m wb.mapping, t wb.map_table) RETURNS SETOF text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT format('%s stay in quarantine until you drop them; to give them up, say discards => %L',
           string_agg(rows, ', and '), array_agg(word))
  FROM (SELECT 'orphans', 'rows whose parent was deleted'
         WHERE EXISTS (SELECT FROM pg_constraint WHERE conrelid = t.oid AND contype = 'f')
        UNION ALL
        SELECT 'duplicates', 'events that repeat a unique key'
         WHERE m.appends AND EXISTS (
             SELECT FROM pg_index WHERE indrelid = t.oid AND indisunique
                AND indkey::int2[] && ARRAY(
                    SELECT number::int2 FROM unnest(t.columns) WHERE field IS NOT NULL)))
       AS found (word, rows)
 WHERE m.discards IS NULL AND m.creates
   AND (m.appends OR m.collection IS NOT NULL OR m.adds <> '{}' OR m.merges <> '{}')
HAVING count(*) > 0
UNION ALL
SELECT words FROM wb.map_id_notes(m) WHERE NOT warns
$$;

-- Before m replaces a mapping: an older call of wb.map that runs again must not lose counts in silence.
CREATE OR REPLACE FUNCTION wb.map_warn_of_dropped_adds(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    name text;
BEGIN
    FOR name IN SELECT counter FROM wb.mapping AS o, unnest(o.adds) AS counter
                 WHERE wb.map_table_name(o) = wb.map_table_name(m) AND counter <> ALL (m.adds)
                   AND m.writes AND NOT m.appends AND m.roles[array_position(m.columns, counter)] = 'fields'
    LOOP
        RAISE WARNING '%.% is no longer in adds: increments now overwrite what others add to it',
            wb.map_table_name(m), quote_ident(name);
    END LOOP;
    FOR name IN SELECT format('%I is no longer in %s', key, value)
                  FROM wb.mapping AS o, jsonb_each_text(o.merges)
                 WHERE wb.map_table_name(o) = wb.map_table_name(m) AND NOT m.merges ? key
                   AND m.writes AND NOT m.appends AND m.roles[array_position(m.columns, key)] = 'fields'
    LOOP
        RAISE WARNING '%.%', wb.map_table_name(m), name;
    END LOOP;
END
$$;

-- The ways in which one role can get its code run as another.
CREATE OR REPLACE FUNCTION wb.map_role_warnings() RETURNS SETOF text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
WITH home AS MATERIALIZED (SELECT * FROM wb.map_home()),
roles AS (SELECT r.* FROM pg_roles AS r, home WHERE pg_has_role(nodes, r.oid, 'MEMBER')),
mapped AS (SELECT c.oid, relowner FROM wb.mapping AS m JOIN pg_class AS c ON c.oid = wb.map_table_oid(m)),
ways (rank, way) AS (
    SELECT 1, 'is a superuser, or may create roles' FROM roles WHERE rolsuper OR rolcreaterole
    UNION ALL
    SELECT 2, format('owns functions of schema %s', schema) FROM home
     WHERE EXISTS (SELECT FROM pg_proc WHERE pronamespace = schema AND proowner IN (SELECT oid FROM roles))
    UNION ALL
    SELECT 3, 'owns this database, or may create schemas in it' FROM roles AS r, pg_database AS d
     WHERE datname = current_database() AND (datdba = r.oid OR has_database_privilege(r.oid, d.oid, 'CREATE'))
    UNION ALL
    SELECT 4, format('may create functions in schema %I', nspname) FROM roles AS r, pg_namespace AS n
     WHERE n.oid <> pg_my_temp_schema() AND has_schema_privilege(r.oid, n.oid, 'CREATE')
    UNION ALL
    SELECT 5, format('may create triggers on %s', c.oid::regclass) FROM roles AS r, pg_class AS c, home
     WHERE (c.oid IN (SELECT oid FROM mapped) OR relnamespace = schema)
       AND (relowner = r.oid OR has_table_privilege(r.oid, c.oid, 'TRIGGER')))
(SELECT format('the nodes'' role %s %s, so it can get its code run as other roles: '
            'see docs/operate/rights.md', nodes, way)
   FROM home, ways ORDER BY rank, way LIMIT 1)
UNION ALL
(SELECT format('triggers and defaults that role %s puts on %s run as the nodes'' role, which has rights on '
            '%s of role %s: owners who do not trust each other need a cluster each',
            ours.relowner::regrole, ours.oid::regclass, theirs.oid::regclass, theirs.relowner::regrole)
   FROM mapped AS ours, mapped AS theirs WHERE NOT pg_has_role(ours.relowner, theirs.relowner, 'MEMBER')
  ORDER BY 1 LIMIT 1)
$$;
