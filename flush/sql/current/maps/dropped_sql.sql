-- For operators: write a record of table dropped after all.

-- The columns that the record d writes, with their values in an UPDATE and in an INSERT.
CREATE OR REPLACE FUNCTION wb.dropped_columns(d wb.dropped, m wb.mapping)
RETURNS TABLE (name text, role text, updated text, inserted text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET DateStyle = ISO AS $$
SELECT quote_ident(c.name), c.role,
       CASE WHEN c.role IN ('key', 'created') OR merge = 'once' THEN NULL
            WHEN sum IS NOT NULL THEN format(merged, quote_ident(c.name), sum)
            WHEN c.role = 'bumps' AND instant IS NULL THEN format('coalesce(%I, 0) + 1', c.name)
            WHEN c.role = 'fields' AND d.fields ? c.field
                THEN coalesce(value, CASE WHEN c.not_null THEN 'DEFAULT' ELSE 'NULL' END)
            ELSE value END,
       CASE WHEN sum IS NOT NULL AND c.name <> ALL (m.adds) THEN sum
            WHEN sum IS NOT NULL THEN format(merged, coalesce(CASE
                WHEN (c.name = ANY (m.from_zero) OR m.collection <> 'set'
                      AND c.name = m.columns[cardinality(m.key_types) + 1]) IS NOT TRUE
                THEN c.sql_default END, '0'), sum)
            WHEN c.not_null AND c.sql_default IS NULL
                 AND (c.role IN ('bumps', 'version') OR c.name = ANY (m.adds)) THEN coalesce(value, '0')
            ELSE value END
  FROM unnest(wb.map_column_facts(m, wb.map_table_oid(m), quote_ident(current_user)::regrole)) AS c,
       LATERAL (SELECT m.merges ->> c.name, quote_literal(d.sums ->> c.field) || '::' || c.sql_type,
           CASE WHEN c.role = 'expires' THEN d.expires_at
                WHEN c.role = 'bumps' AND c.sql_type ^@ 'timestamp' THEN now()
                WHEN c.role = 'created' THEN d.dropped_at
                WHEN c.role = 'stamps' THEN coalesce(
                    to_timestamp(substring(d.key, ':([0-9]{13})-[0-9]+\Z')::numeric / 1000), d.dropped_at)
           END) AS a (merge, sum, instant),
       LATERAL (SELECT CASE merge WHEN 'highest' THEN 'greatest(%s, %s)' WHEN 'lowest' THEN 'least(%s, %s)'
                    WHEN 'nonnegative' THEN 'greatest(coalesce(%s, 0) + %s, 0)' ELSE 'coalesce(%s, 0) + %s' END,
           quote_literal(CASE
               WHEN c.role = 'key' AND c.type = 'bytea'::regtype THEN E'\\x' || (d.fields ->> c.field)
               WHEN c.role IN ('key', 'fields') THEN d.fields ->> c.field
               WHEN c.type = 'int8'::regtype THEN (extract(epoch FROM instant) * 1000)::bigint::text
               WHEN c.type = 'timestamptz'::regtype THEN instant::text
               ELSE (instant AT TIME ZONE coalesce(m.time_zone, 'UTC'))::text END)) AS b (merged, value)
$$;

CREATE OR REPLACE FUNCTION wb.dropped_sql(d wb.dropped) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
DECLARE
    m wb.mapping := wb.map_find(d.mapping);
    relation text := wb.map_table_name(m);
    mark text := quote_ident(m.columns[array_position(m.roles, 'deletes')]);
    keys text[] := m.fields[:cardinality(m.key_types)];
    c record;
BEGIN
    IF jsonb_typeof(d.fields) IS DISTINCT FROM 'object' OR NOT d.fields ?& keys
       OR (d.fields || coalesce(d.sums, '{}')) - m.fields <> '{}' THEN
        PERFORM wb.map_refuse('the record of %s does not fit the mapping %s: write it by hand',
            d.key, m.pattern);
    END IF;
    SELECT string_agg(name || ' = ' || inserted, ' AND ') FILTER (WHERE role = 'key') AS key,
           string_agg(name || ' = ' || updated, ', ') AS assignments,
           string_agg(name, ', ') FILTER (WHERE inserted IS NOT NULL) AS names,
           string_agg(inserted, ', ') AS texts, NOT d.deleted AS writes
      INTO c FROM wb.dropped_columns(d, m);
    RETURN concat_ws('; ',
        CASE WHEN c.writes AND NOT m.appends
                 THEN 'UPDATE ' || relation || ' SET ' || c.assignments || ' WHERE ' || c.key
             WHEN c.writes THEN NULL
             WHEN mark IS NULL THEN format('DELETE FROM %s WHERE %s', relation, c.key)
             ELSE format('UPDATE %s SET %s = now() WHERE %s', relation, mark, c.key) END,
        -- The application's next inserts must not collide with this one.
        (SELECT string_agg(format('SELECT setval(%1$L, %2$L) WHERE nextval(%1$L) < %2$L', q.sequence,
                    d.fields ->> keys[i]), '; ')
           FROM generate_subscripts(keys, 1) AS i, wb.map_sequence(m, i) AS q
          WHERE c.writes AND m.creates AND q.home = wb.map_table_oid(m)),
        CASE WHEN c.writes AND m.creates THEN
            format('INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %s', relation, c.names, c.texts)
            || CASE WHEN m.appends THEN ''
                    ELSE format(' WHERE NOT EXISTS (SELECT FROM %s WHERE %s)', relation, c.key) END END,
        -- The record of a row that is still missing stays.
        format('DELETE FROM %s WHERE id = %L', pg_typeof(d), d.id) || CASE WHEN c.writes AND NOT m.creates
            THEN format(' AND EXISTS (SELECT FROM %s WHERE %s)', relation, c.key) ELSE '' END);
END
$$;
COMMENT ON FUNCTION wb.dropped_sql IS
    'The statements that write a row of table dropped to its table after all, and remove the record.';
