-- For operators: write a record of table dropped after all.

-- The value that the record d gives to column c, as SQL; NULL if it gives none, or NULL.
CREATE OR REPLACE FUNCTION wb.dropped_value(d wb.dropped, c wb.map_column) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET DateStyle = ISO SET TimeZone = 'UTC' AS $$
SELECT CASE
    WHEN c.role = 'key' AND c.type = 'bytea'::regtype THEN quote_literal(E'\\x' || sent)
    WHEN c.role = 'fields' AND c.sql_type ~ 'with time zone|^tstz' AND sent IS NOT NULL
        THEN format('%s.map_from_utc_text(%L, NULL::%s)', (wb.map_home()).schema, sent, c.sql_type)
    WHEN c.role IN ('key', 'fields') THEN quote_literal(sent)
    WHEN instant IS NULL OR instant = 'infinity' AND NOT c.not_null THEN NULL
    WHEN c.type = 'int8'::regtype
        THEN (extract(epoch FROM least(instant, '9999-12-31 23:59:59.999')) * 1000)::bigint::text
    ELSE quote_literal(instant) || '::timestamptz' END
  FROM (SELECT d.fields ->> c.field, CASE
           WHEN c.role = 'expires' THEN d.expires_at
           WHEN c.role = 'bumps' AND c.sql_type ^@ 'timestamp' THEN now()
           WHEN c.role = 'created' THEN d.dropped_at
           WHEN c.role = 'stamps' THEN coalesce(
               to_timestamp(substring(d.key, ':([0-9]{13})-[0-9]+\Z')::numeric / 1000), d.dropped_at)
           END) AS given (sent, instant)
$$;

-- The columns of the mapping, with their values in an UPDATE and in an INSERT; NULL leaves a column out.
CREATE OR REPLACE FUNCTION wb.dropped_columns(d wb.dropped, m wb.mapping)
RETURNS TABLE (name text, role text, updated text, inserted text)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    c wb.map_column;
    sum text;
    merged text;
    initial text;
BEGIN
    FOREACH c IN ARRAY wb.map_column_facts(m, wb.map_table_oid(m), quote_ident(current_user)::regrole) LOOP
        name := quote_ident(c.name);
        role := c.role;
        IF m.merges ->> c.name = 'follows' AND d.sums ? ('>' || c.field) THEN
            d.fields := d.fields || jsonb_build_object(c.field, d.sums -> c.field);
            inserted := wb.dropped_value(d, c);
            updated := format('CASE WHEN %s %L THEN %s ELSE %s END', wb.map_beats_sql(m),
                d.sums ->> ('>' || c.field), name,
                coalesce(inserted, CASE WHEN c.not_null THEN c.sql_default END, 'NULL'));
            RETURN NEXT;
            CONTINUE;
        END IF;
        inserted := wb.dropped_value(d, c);
        sum := quote_literal(d.sums ->> c.field) || '::' || c.sql_type;
        merged := CASE m.merges ->> c.name
            WHEN 'highest' THEN 'greatest(%s, %s)' WHEN 'lowest' THEN 'least(%s, %s)'
            WHEN 'nonnegative' THEN 'greatest(coalesce(%s, 0) + %s, %L)' ELSE 'coalesce(%s, 0) + %s' END;
        initial := CASE
            WHEN c.name <> ALL (m.adds) AND role NOT IN ('bumps', 'version') THEN NULL
            WHEN c.name = ANY (m.from_zero) OR c.not_null AND c.sql_default IS NULL
                 OR m.collection <> 'set' AND c.name = m.columns[cardinality(m.key_types) + 1] THEN '0'
            ELSE c.sql_default END;
        updated := CASE
            WHEN role IN ('key', 'created') OR m.merges ->> c.name = 'once' THEN NULL
            WHEN sum IS NOT NULL THEN format(merged, name, sum, coalesce(d.sums ->> ('>' || c.field), '0'))
            WHEN inserted IS NOT NULL THEN inserted
            WHEN role IN ('bumps', 'version') THEN format('coalesce(%s, 0) + 1', name)
            WHEN role = 'fields' AND d.fields ? c.field OR role = 'expires' AND d.expires_at IS NOT NULL
                THEN CASE WHEN c.not_null THEN 'DEFAULT' ELSE 'NULL' END END;
        inserted := CASE WHEN sum IS NULL THEN coalesce(inserted, initial)
            ELSE format(merged, coalesce(initial, 'NULL'), sum, coalesce(d.sums ->> ('>' || c.field), '0'))
            END;
        RETURN NEXT;
    END LOOP;
END
$$;

-- Why the record d must be written by hand, or NULL. m is its mapping, if there is one.
CREATE OR REPLACE FUNCTION wb.dropped_obstacle(d wb.dropped, m wb.mapping) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    keys text[] := m.fields[:cardinality(m.key_types)];
BEGIN
    IF m.id IS NULL OR jsonb_typeof(d.fields) IS DISTINCT FROM 'object' THEN
        RETURN 'it is of no present mapping';
    END IF;
    RETURN CASE
    WHEN d.reason = 'mapping' THEN 'it is of an earlier mapping, and may have been written in part'
    WHEN d.reason = 'skipped' THEN 'the trigger would skip it again'
    WHEN NOT d.fields ?& keys OR EXISTS (
             SELECT FROM jsonb_object_keys(d.fields || coalesce(d.sums, '{}')) AS field
              WHERE NOT ARRAY[field, ltrim(field, '>')] && m.fields) THEN 'the mapping has other fields now'
    WHEN EXISTS (SELECT FROM unnest(m.fields, m.columns) AS c (field, name)
                  WHERE d.sums ?| ARRAY[field, '>' || field] AND name <> ALL (m.adds)
                    AND d.sums ? ('>' || field) <> (m.merges ->> name IS NOT DISTINCT FROM 'follows'))
        THEN 'the mapping merges its columns in another way now'
    WHEN d.deleted AND d.fields - keys <> '{}' AND 'deletes' = ANY (m.roles) THEN 'it brings back its row'
    END;
END
$$;

CREATE OR REPLACE FUNCTION wb.dropped_sql(d wb.dropped) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
DECLARE
    m wb.mapping := (SELECT o FROM wb.mapping AS o WHERE pattern = d.mapping);
    mark text := quote_ident(m.columns[array_position(m.roles, 'deletes')]);
    keys text[] := m.fields[:cardinality(m.key_types)];
    live text;
    c record;
BEGIN
    IF wb.dropped_obstacle(d, m) IS NOT NULL THEN
        RETURN format('SELECT %L AS write_by_hand', d.key || ': ' || wb.dropped_obstacle(d, m));
    END IF;
    SELECT wb.map_table_name(m) AS relation, NOT d.deleted OR d.fields - keys <> '{}' AS writes,
           string_agg(name || ' = ' || inserted, ' AND ') FILTER (WHERE role = 'key') AS key,
           string_agg(name || ' = ' || updated, ', ') AS assignments,
           string_agg(name, ', ') FILTER (WHERE inserted IS NOT NULL) AS names,
           string_agg(inserted, ', ') AS texts
      INTO c FROM wb.dropped_columns(d, m);
    live := concat_ws(' AND ', c.key, mark || ' IS NULL');
    RETURN concat_ws('; ', format('SET LOCAL TimeZone = %L', coalesce(m.time_zone, 'UTC')),
        CASE WHEN d.deleted AND mark IS NULL THEN format('DELETE FROM %s WHERE %s', c.relation, c.key)
             WHEN d.deleted THEN format('UPDATE %s SET %s WHERE %s', c.relation,
                                     concat_ws(', ', mark || ' = now()', c.assignments), live)
             WHEN NOT m.appends THEN 'UPDATE ' || c.relation || ' SET ' || c.assignments || ' WHERE ' || live
        END,
        -- The application's next inserts must not collide with this one.
        (SELECT string_agg(format('SELECT setval(%1$L, %2$L) WHERE nextval(%1$L) < %2$L', q.sequence,
                    d.fields ->> keys[i]), '; ')
           FROM generate_subscripts(keys, 1) AS i, wb.map_sequence(m, i) AS q
          WHERE c.writes AND m.creates AND q.home = wb.map_table_oid(m)),
        CASE WHEN c.writes AND m.creates THEN
            format('INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %s', c.relation, c.names, c.texts)
            || CASE WHEN m.appends THEN ''
                    ELSE format(' WHERE NOT EXISTS (SELECT FROM %s WHERE %s)', c.relation, c.key) END END,
        -- The record stays if its row is still missing, or is marked as deleted.
        format('DELETE FROM %s WHERE id = %L', pg_typeof(d), d.id) || CASE WHEN c.writes AND NOT m.appends
            THEN format(' AND EXISTS (SELECT FROM %s WHERE %s)', c.relation, live) ELSE '' END);
END
$$;
COMMENT ON FUNCTION wb.dropped_sql IS
    'The statements that write a row of table dropped to its table after all, and remove the record.';
