-- What nodes must know to give up only the refused writes that a mapping's `discards` mean.

-- The unique indexes of a table and its partitions. `fields`: those of its columns that clients send, as
-- indexes from 0. `numbered`: its columns that have a sequence. `target`: its columns for ON CONFLICT.
CREATE OR REPLACE FUNCTION wb.map_unique_indexes(m wb.mapping, t wb.map_table)
RETURNS TABLE (index pg_index, fields int[], numbered text[], has_uuid boolean, target text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
WITH RECURSIVE family (rel) AS (
    SELECT t.oid UNION ALL SELECT inhrelid FROM family JOIN pg_inherits ON inhparent = rel)
SELECT x, found.*
  FROM family JOIN pg_index AS x ON indrelid = rel AND indisunique, LATERAL (
       SELECT array_agg(i - 1 ORDER BY i) FILTER (WHERE m.roles[i] IN ('key', 'fields')),
              array_agg(a.attname::text) FILTER (WHERE wb.map_column_sequence(t.oid, top.attnum) IS NOT NULL),
              bool_or(a.atttypid = 'uuid'::regtype),
              CASE WHEN rel = t.oid AND indisvalid AND indexprs IS NULL AND indpred IS NULL
                   THEN string_agg(quote_ident(a.attname), ', ' ORDER BY a.attnum) END
         FROM pg_attribute AS a JOIN pg_attribute AS top ON (top.attrelid, top.attname) = (t.oid, a.attname),
              array_position(m.columns, a.attname::text COLLATE "default") AS i
        WHERE a.attrelid = rel AND (a.attnum = ANY ((indkey::int2[])[:indnkeyatts - 1])
              OR indexprs::text ~ format(':varattno %s ', a.attnum))) AS found
$$;

-- What follows ON CONFLICT in the INSERT of events, so that it skips duplicates and nothing else; NULL if the
-- nodes must find them by their errors. Naming columns needs the right to read them. A random uuid does not
-- collide.
CREATE OR REPLACE FUNCTION wb.map_conflict_target(m wb.mapping, t wb.map_table, p_role oid) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
SELECT CASE WHEN bool_or(NOT (index).indimmediate OR t.kind = 'r' AND (index).indrelid <> t.oid)
                 OR EXISTS (SELECT FROM pg_index WHERE indrelid = t.oid AND NOT indimmediate) THEN NULL
            WHEN bool_and(numbered IS NULL AND (fields IS NOT NULL OR has_uuid)) THEN ''
            ELSE min('(' || target || ')') FILTER (
                WHERE numbered IS NULL AND fields IS NOT NULL AND NOT t.hides_rows
                  AND (SELECT bool_and(has_column_privilege(p_role, t.oid, number, 'SELECT'))
                         FROM unnest((index).indkey::int2[]) AS number)) END
  FROM wb.map_unique_indexes(m, t) WHERE m.appends AND 'duplicates' = ANY (m.discards)
$$;

-- The constraints by which a client's write can be at fault. Of very many partitions, the newest count.
CREATE OR REPLACE FUNCTION wb.map_constraints(m wb.mapping, t wb.map_table)
RETURNS TABLE (name text, fields int[])
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
SELECT conname::text, ARRAY(SELECT ordinality::int - 1 FROM unnest(t.columns) WITH ORDINALITY
                             WHERE role IN ('key', 'fields') AND number = ANY (conkey) ORDER BY 1)
  FROM pg_constraint
 WHERE 'orphans' = ANY (m.discards) AND conrelid = t.oid AND contype = 'f' AND conparentid = 0
UNION ALL
(SELECT relname::text, fields FROM wb.map_unique_indexes(m, t) JOIN pg_class ON oid = (index).indexrelid
  WHERE 'duplicates' = ANY (m.discards) AND fields IS NOT NULL
    AND coalesce(numbered, '{}') <@ ARRAY(SELECT m.columns[i + 1] FROM unnest(fields) AS i)
  ORDER BY oid DESC LIMIT 400)
$$;

-- A condition on a sent row r (flush/tables/table_write_sql.c): a foreign key is sure to refuse its insert.
-- NULL if no foreign key is simple enough to tell. A trigger could insert the parent, and a policy hide it.
CREATE OR REPLACE FUNCTION wb.map_orphan_sql(m wb.mapping, t wb.map_table) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
SELECT format('NOT EXISTS (SELECT FROM pg_catalog.pg_trigger WHERE NOT tgisinternal '
           'AND tgname NOT LIKE ''wbcache%%'' AND tgrelid = ANY '
           '(%1$L::oid || ARRAY(SELECT relid::oid FROM pg_partition_tree(%1$L::oid)))) AND (', t.oid)
       || string_agg(lacks_parent, ' OR ' ORDER BY id) || ')'
  FROM (SELECT k.oid AS id, format('%L::regclass = %L::oid AND NOT row_security_active(%2$L::oid) AND %s '
                   'AND NOT EXISTS (SELECT FROM %1$s AS p WHERE %4$s OFFSET 0)',
                   k.confrelid::regclass, k.confrelid,
                   string_agg(format('r.c%s IS NOT NULL', c.ordinality - 1), ' AND ' ORDER BY pair.n),
                   string_agg(format('p.%I OPERATOR(pg_catalog.=) r.c%s::%s', p.attname, c.ordinality - 1,
                       c.sql_type), ' AND ' ORDER BY pair.n)) AS lacks_parent
          FROM pg_constraint AS k, unnest(k.conkey, k.confkey) WITH ORDINALITY AS pair (ours, theirs, n),
               unnest(t.columns) WITH ORDINALITY AS c, pg_attribute AS p
         WHERE k.conrelid = t.oid AND k.contype = 'f' AND k.convalidated AND k.conparentid = 0
           AND k.confrelid <> t.oid AND (p.attrelid, p.attnum) = (k.confrelid, pair.theirs)
           AND c.number = pair.ours AND (c.role = 'key' OR m.appends AND c.role = 'fields')
           AND ARRAY[c.type, p.atttypid]::regtype[] <@ '{int2, int4, int8, uuid, text, varchar}'
         GROUP BY k.oid, k.confrelid, k.conkey HAVING count(*) = cardinality(k.conkey)) AS keys
$$;
