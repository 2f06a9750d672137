-- The SQL that reads and writes the row of a record of table dropped. apply_dropped.sql decides when.

-- The value that the record d gives to column c, as SQL; NULL if it gives none, or NULL.
CREATE OR REPLACE FUNCTION wb.dropped_value(d wb.dropped, c wb.map_column) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET DateStyle = ISO SET TimeZone = 'UTC' AS $$
SELECT CASE
    WHEN c.role = 'key' AND c.type = 'bytea'::regtype THEN quote_literal(E'\\x' || sent)
    WHEN c.role = 'fields' AND c.sql_type ~ 'with time zone|^tstz' AND sent IS NOT NULL
        THEN format('%s.map_from_utc_text(%L, NULL::%s)', (wb.map_home()).schema, sent, c.sql_type)
    WHEN c.role IN ('key', 'fields') THEN quote_literal(sent)
    WHEN instant IS NULL OR instant = 'infinity' THEN NULL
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

-- The SQL for the expiry column c of a key without an expiry, as in table_value_of_expiry. p_removed: a
-- command has removed the expiry.
CREATE OR REPLACE FUNCTION wb.dropped_no_expiry(c wb.map_column, p_removed boolean) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    in_ms boolean := c.type = 'int8'::regtype;
BEGIN
    RETURN format('coalesce((SELECT e FROM (SELECT (%s)::%s) AS given (e) WHERE %s), %L)',
        coalesce(CASE WHEN NOT p_removed OR wb.map_initial(c) IS NOT NULL THEN c.sql_default END, 'NULL'),
        c.sql_type,
        CASE WHEN in_ms THEN 'e NOT BETWEEN 1e11 AND extract(epoch FROM now()) * 1000' ELSE 'e > now()' END,
        CASE WHEN NOT c.not_null THEN NULL WHEN in_ms THEN '253402300799000' ELSE 'infinity' END);
END
$$;

-- The columns of the mapping, with their values in an UPDATE and in an INSERT; NULL leaves a column out.
-- The rules are those of flush/tables/table_value_sql.c.
CREATE OR REPLACE FUNCTION wb.dropped_columns(d wb.dropped, m wb.mapping)
RETURNS TABLE (name text, role text, updated text, inserted text)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    c wb.map_column;
    sum text;
    merged text;
    initial text;
    stays_null boolean;
BEGIN
    -- The time for the column of `created`.
    d.dropped_at := coalesce(to_timestamp((d.evidence -> 'made_ms')::numeric / 1000), d.dropped_at);
    FOREACH c IN ARRAY wb.map_column_facts(m, wb.map_table_oid(m), quote_ident(current_user)::regrole) LOOP
        name := quote_ident(c.name);
        role := c.role;
        IF m.merges ->> c.name = 'follows' AND d.sums ? ('>' || c.field) THEN
            d.fields := d.fields || jsonb_build_object(c.field, d.sums -> c.field);
            inserted := coalesce(wb.dropped_value(d, c), CASE WHEN c.not_null THEN c.sql_default END, 'NULL');
            updated := format('CASE WHEN %s %L THEN %s ELSE %s END', wb.map_beats_sql(m),
                d.sums ->> ('>' || c.field), name, inserted);
            RETURN NEXT;
            CONTINUE;
        ELSIF role = 'expires' THEN
            inserted := coalesce(wb.dropped_value(d, c), wb.dropped_no_expiry(c, d.expires_at IS NOT NULL));
            updated := CASE WHEN d.expires_at IS NOT NULL THEN inserted END;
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
            WHEN role = 'fields' AND d.fields ? c.field
                THEN CASE WHEN c.not_null THEN coalesce(initial, 'DEFAULT') ELSE 'NULL' END END;
        -- Without a list from the nodes, see dropped_write.
        stays_null := role = 'deletes' OR role = 'fields' AND NOT c.not_null AND NOT m.appends
            AND coalesce(d.evidence -> 'nulls', d.fields) ? c.field;
        inserted := CASE
            WHEN sum IS NULL THEN coalesce(inserted, CASE WHEN stays_null THEN 'NULL' END, initial)
            ELSE format(merged, coalesce(initial, 'NULL'), sum, coalesce(d.sums ->> ('>' || c.field), '0'))
            END;
        RETURN NEXT;
    END LOOP;
END
$$;

-- Does the record d leave a row? A delete does if writes have followed it.
CREATE OR REPLACE FUNCTION wb.dropped_writes(d wb.dropped, m wb.mapping) RETURNS boolean
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT NOT d.deleted OR d.sums IS NOT NULL OR d.fields - m.fields[:cardinality(m.key_types)] <> '{}'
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
    WHEN d.deleted AND wb.dropped_writes(d, m) AND 'deletes' = ANY (m.roles) THEN 'it brings back its row'
    END;
END
$$;

-- The condition that the row t has the key which the expression p_fields names.
CREATE OR REPLACE FUNCTION wb.dropped_key_sql(m wb.mapping, p_fields text) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (SELECT string_agg(format(CASE key_type
                WHEN 'bytea' THEN 't.%I::%s = decode(%s ->> %L, ''hex'')'
                WHEN 'citext' THEN 't.%I::%s OPERATOR(%5$s=) (%3$s ->> %4$L)::%2$s'
                ELSE 't.%I::%s = (%s ->> %L)::%2$s' END,
                name, sql_type, p_fields, field, substring(sql_type, '.*[.]')), ' AND ')
              FROM ROWS FROM (unnest(m.key_types), unnest(
                       wb.map_column_facts(m, wb.map_table_oid(m), quote_ident(current_user)::regrole)))
                   AS c (key_type)
             WHERE role = 'key');
END
$$;

-- The state of the rows that the objects p_fields name, in their order: the row's xmin, and a hash of each
-- column that the cache writes. It is JSON's null for a missing row. Grants on columns do not cover xmin.
CREATE OR REPLACE FUNCTION wb.dropped_row_states(m wb.mapping, p_fields jsonb[], p_locks boolean)
RETURNS jsonb[] LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET TimeZone = 'UTC'
SET DateStyle = 'ISO, MDY' SET IntervalStyle = postgres SET bytea_output = hex SET extra_float_digits = 1
AS $$
DECLARE
    states jsonb[];
BEGIN
    EXECUTE format('SELECT ARRAY(SELECT coalesce((SELECT jsonb_object(ARRAY[''xmin'', %s%s]) FROM %s AS t '
            'WHERE %s %s), ''null'') FROM unnest($1) AS r (fields))',
        CASE WHEN has_table_privilege(wb.map_table_oid(m), 'SELECT') THEN 't.xmin::text' ELSE 'NULL' END,
        (SELECT string_agg(format(', %L, CASE WHEN num_nulls(t.%1$I) = 0 '
                    'THEN to_hex(hashtextextended(concat(t.%1$I) COLLATE "C", 0)) END', name), '')
           FROM unnest(m.columns, m.roles) AS c (name, role) WHERE role IN ('fields', 'expires', 'deletes')),
        wb.map_table_name(m), wb.dropped_key_sql(m, 'r.fields'), CASE WHEN p_locks THEN 'FOR UPDATE' END)
       INTO states USING p_fields;
    RETURN states;
END
$$;

-- For flush_drop: what to add to the evidence of the new records p_fields of a mapping. The row is left out
-- if it cannot be read at once, or if this batch may have written it: that write would be the newer one.
CREATE OR REPLACE FUNCTION wb.dropped_evidence(p_mapping text, p_fields jsonb[]) RETURNS jsonb[]
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '5ms' SET row_security = on AS $$
BEGIN
    RETURN ARRAY(
        SELECT CASE WHEN state = 'null' OR age((state ->> 'xmin')::xid) NOT BETWEEN -1000000 AND 0
                    THEN jsonb_build_object('row', state) END
          FROM wb.mapping AS m, unnest(wb.dropped_row_states(m, p_fields, false)) AS state
         WHERE pattern = p_mapping AND NOT appends);
EXCEPTION WHEN OTHERS THEN -- the record matters more than its evidence
    RETURN NULL;
END
$$;

-- Run a statement for the record d with the settings of a flush. Triggers get the session's first
-- search_path. The SET clauses restore the caller's settings.
CREATE OR REPLACE FUNCTION wb.dropped_execute(d wb.dropped, m wb.mapping, p_statement text) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET TimeZone = 'UTC' SET DateStyle = 'ISO, MDY'
SET IntervalStyle = postgres SET standard_conforming_strings = on AS $$
DECLARE
    -- A trigger that moves an event to an heir returns no row.
    may_skip boolean := m.appends AND EXISTS (SELECT FROM pg_inherits JOIN pg_class ON oid = inhparent
                                               WHERE oid = wb.map_table_oid(m) AND relkind = 'r');
    written bigint;
BEGIN
    PERFORM set_config(name, value, true) FROM (VALUES ('TimeZone', m.time_zone),
        ('DateStyle', d.evidence ->> 'DateStyle'), ('IntervalStyle', d.evidence ->> 'IntervalStyle'),
        ('search_path', (SELECT reset_val FROM pg_settings WHERE name = 'search_path'))) AS s (name, value)
     WHERE value IS NOT NULL;
    EXECUTE p_statement USING d.fields;
    GET DIAGNOSTICS written = ROW_COUNT;
    SET LOCAL search_path = pg_catalog, pg_temp;
    IF written = 0 AND NOT may_skip THEN
        RAISE EXCEPTION 'a trigger has skipped the write';
    END IF;
END
$$;

-- Refuse to delete the row of the record d if a foreign key would delete or change other rows, whose age is
-- unknown. The lock on the row keeps new ones away.
CREATE OR REPLACE FUNCTION wb.dropped_refuse_cascade(d wb.dropped, m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    home regclass := wb.map_table_oid(m);
    link record;
    has_rows boolean;
BEGIN
    FOR link IN
        SELECT conrelid::regclass AS child, string_agg(format('t.%I OPERATOR(%s.%s) c.%I', p.attname,
                   oprnamespace::regnamespace, oprname, c.attname), ' AND ') AS condition
          FROM pg_constraint AS k, unnest(confkey, conkey, conpfeqop) AS pair (referenced, referring, equals)
          JOIN pg_operator AS o ON o.oid = equals, pg_attribute AS p, pg_attribute AS c
         WHERE confdeltype NOT IN ('a', 'r') AND conparentid = 0
           AND confrelid IN (SELECT home UNION SELECT relid FROM pg_partition_tree(home)
                             UNION SELECT pg_partition_ancestors(home))
           AND (p.attrelid, p.attnum, c.attrelid, c.attnum) = (confrelid, referenced, conrelid, referring)
         GROUP BY k.oid, conrelid
    LOOP
        EXECUTE format('SELECT EXISTS (SELECT FROM %s AS t JOIN %s AS c ON %s WHERE %s)', home, link.child,
            link.condition, wb.dropped_key_sql(m, '$1')) INTO has_rows USING d.fields;
        PERFORM wb.map_refuse('write it by hand: the delete would cascade to rows of %s, which may be newer',
            link.child::text) WHERE has_rows;
    END LOOP;
END
$$;

-- Write the record d. p_exists: its row exists, and is locked.
CREATE OR REPLACE FUNCTION wb.dropped_write(d wb.dropped, m wb.mapping, p_exists boolean) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    mark text := quote_ident(m.columns[array_position(m.roles, 'deletes')]);
    c record;
BEGIN
    SELECT wb.map_table_name(m) AS relation, wb.dropped_key_sql(m, '$1') AS key,
           string_agg(name || ' = ' || updated, ', ') AS assignments,
           string_agg(name, ', ') FILTER (WHERE inserted IS NOT NULL) AS names,
           string_agg(inserted, ', ') AS texts
      INTO c FROM wb.dropped_columns(d, m);
    IF p_exists AND d.deleted AND mark IS NULL THEN
        PERFORM wb.dropped_refuse_cascade(d, m);
        PERFORM wb.dropped_execute(d, m, format('DELETE FROM %s AS t WHERE %s', c.relation, c.key));
    ELSIF p_exists THEN
        PERFORM wb.dropped_execute(d, m, format('UPDATE %s AS t SET %s WHERE %s', c.relation,
            concat_ws(', ', CASE WHEN d.deleted THEN mark || ' = now()' END, c.assignments), c.key));
    END IF;
    IF wb.dropped_writes(d, m) AND (d.deleted OR NOT p_exists) THEN
        -- Below level 8, a null may also be a field that a new row has left out. The reasons that are spared
        -- here are those of updates.
        PERFORM wb.map_refuse('write it by hand: the record does not say if %s is NULL or its DEFAULT', name)
           FROM unnest(wb.map_column_facts(m, wb.map_table_oid(m), quote_ident(current_user)::regrole))
          WHERE d.fields -> field = 'null' AND sql_default IS NOT NULL AND NOT not_null
            AND d.evidence -> 'nulls' IS NULL AND d.reason NOT IN ('deleted', 'missing');
        PERFORM wb.dropped_execute(d, m,
            format('INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %s', c.relation, c.names, c.texts));
    END IF;
END
$$;

-- Keep a sequence from giving out p_id. nextval never moves it back. setval would if other sessions passed
-- p_id meanwhile, so it is only for a distant id.
CREATE OR REPLACE FUNCTION wb.dropped_pass_id(p_sequence regclass, p_id bigint) RETURNS void
LANGUAGE plpgsql STRICT SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    FOR step IN 0..100000 LOOP
        EXIT WHEN pg_sequence_last_value(p_sequence) >= p_id;
        IF pg_sequence_last_value(p_sequence) < p_id - 100000 THEN
            PERFORM setval(p_sequence, p_id);
        ELSE
            PERFORM nextval(p_sequence);
        END IF;
    END LOOP;
END
$$;
