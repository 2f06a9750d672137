-- What works, but may surprise.

-- The part of a pattern that decides the slot of its keys.
CREATE FUNCTION wb.map_hash_tag(p_pattern text) RETURNS text
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT coalesce(substring(p_pattern FROM '^[^{]*[{]([^}]+)[}]'), p_pattern)
$$;

-- Only within a slot can a row be flushed together with the one that it references.
CREATE FUNCTION wb.map_slot_warnings(child wb.mapping, parent wb.mapping) RETURNS SETOF text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    keys text[] := child.columns[:cardinality(child.key_types)];
    child_table oid := wb.map_table_oid(child);
    parent_table oid := wb.map_table_oid(parent);
    k record;
    tag text;
BEGIN
    FOR k IN SELECT conkey, confkey FROM pg_constraint
              WHERE conrelid = child_table AND confrelid = parent_table AND child.writes AND parent.writes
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

CREATE FUNCTION wb.map_warnings(m wb.mapping, t wb.map_table) RETURNS SETOF text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT wb.map_slot_warnings(m, parent) FROM wb.mapping AS parent
UNION ALL
SELECT format('%I is not DEFERRABLE: two keys that exchange values stay in quarantine', relname)
  FROM pg_index JOIN pg_class ON oid = indexrelid
 WHERE m.writes AND indrelid = t.oid AND indisunique AND indimmediate
   AND (indkey::int2[])[:indnkeyatts - 1]
       && ARRAY(SELECT number::int2 FROM unnest(t.columns) WHERE role = 'fields')
UNION ALL
SELECT format('DEL %s... deletes rows of %s and, by ON DELETE CASCADE, of %s', m.literals[1],
           wb.map_table_name(m), string_agg(DISTINCT conrelid::regclass::text, ', '))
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
 WHERE m.creates AND c.role = 'key' AND (c.identity OR c.sql_default ^@ 'nextval(')
UNION ALL
SELECT format('%s.%I does not change when the cache writes, so an optimistic lock misses these writes: '
           'name it in bumps', wb.map_table_name(m), attname)
  FROM pg_attribute
 WHERE m.writes AND attrelid = t.oid AND attname ~* '^((lock_?|row_?)?version|(updated|modified)_?at)$'
   AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = t.oid AND tgtype & 19 = 19) -- BEFORE UPDATE
   AND attnum NOT IN (SELECT number FROM unnest(t.columns) WHERE role <> 'reads')
UNION ALL
SELECT format('%s.%I is NOT NULL without a default, and is not in fields: new keys stay in quarantine; '
           'give it a default, or say creates => false', wb.map_table_name(m), attname)
  FROM pg_attribute JOIN pg_type ON oid = atttypid
 WHERE m.creates AND attrelid = t.oid AND attnum > 0 AND attnotnull AND NOT atthasdef AND attidentity = ''
   AND typdefaultbin IS NULL AND attnum NOT IN (SELECT number FROM unnest(t.columns) WHERE role <> 'reads')
UNION ALL
SELECT format('%s has no index on (%I): each search for expired rows reads the whole table',
           wb.map_table_name(m), c.name)
  FROM unnest(t.columns) AS c
 WHERE c.role = 'expires'
   AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = t.oid AND indisvalid AND indkey[0] = c.number)
$$;
