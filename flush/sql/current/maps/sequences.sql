-- Which ids a sequence may give out a second time after a failover (proto/id_marks.h).

-- NULL unless the column is an identity, or has nextval in its default.
CREATE OR REPLACE FUNCTION wb.map_column_sequence(p_table oid, p_column int) RETURNS regclass
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (SELECT min(seqrelid) FROM pg_sequence WHERE seqrelid = ANY (ARRAY(
        SELECT objid FROM pg_depend
         WHERE classid = 'pg_class'::regclass AND refclassid = classid AND refobjid = p_table
           AND refobjsubid = p_column AND deptype = 'i'
        UNION ALL
        SELECT refobjid FROM pg_attrdef AS a JOIN pg_depend ON classid = a.tableoid AND objid = a.oid
         WHERE adrelid = p_table AND adnum = p_column AND refclassid = 'pg_class'::regclass)));
END
$$;

-- The rising sequence whose ids column i of a mapping holds: as a key, or by a chain of foreign keys. `home`
-- and `attname` are the column that the sequence fills. `id` survives dump and restore.
CREATE OR REPLACE FUNCTION wb.map_sequence(m wb.mapping, i int)
RETURNS TABLE (id bigint, sequence regclass, home regclass, attname name)
LANGUAGE plpgsql STABLE ROWS 1 SET search_path = pg_catalog, pg_temp SET jit = off AS $$
DECLARE
    mapped oid := wb.map_table_oid(m);
BEGIN
    RETURN QUERY
    WITH RECURSIVE chain (rel, number, counts) AS (
        SELECT mapped, a.attnum, m.roles[i] = 'key' AND NOT m.appends FROM pg_attribute AS a
         WHERE a.attrelid = mapped AND a.attname = m.columns[i] AND m.writes
           AND m.roles[i] IN ('key', 'fields')
        UNION
        SELECT confrelid, confkey[array_position(conkey, number)], true FROM chain JOIN pg_constraint
            ON conrelid = rel AND contype = 'f' AND conparentid = 0 AND number = ANY (conkey))
    SELECT abs(hashtextextended(concat(s, ' ', rel::regclass), 0) >> 2) + 1, s, rel::regclass, a.attname
      FROM chain, wb.map_column_sequence(rel, number) AS s, pg_attribute AS a JOIN pg_type ON oid = atttypid
     WHERE counts AND (a.attrelid, a.attnum) = (rel, number) AND typcategory = 'N'
       AND (SELECT seqincrement > 0 FROM pg_sequence WHERE seqrelid = s)
     ORDER BY 1 LIMIT 1;
END
$$;

-- Can p_role find the highest value of a column by an index?
CREATE OR REPLACE FUNCTION wb.map_may_probe(p_table regclass, p_column name, p_role oid) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT EXISTS (
    SELECT FROM pg_class AS c JOIN pg_attribute ON attrelid = c.oid
      JOIN pg_index ON indrelid = c.oid AND indkey[0] = attnum
     WHERE c.oid = p_table AND attname = p_column AND indisvalid AND indpred IS NULL
       AND pg_index_column_has_property(indexrelid, 1, 'orderable')
       AND has_schema_privilege(p_role, relnamespace, 'USAGE')
       AND has_column_privilege(p_role, c.oid, attnum, 'SELECT')
       AND (NOT relrowsecurity OR wb.map_lacking_policy(c.oid, p_role, 'r') IS NULL
            OR NOT relforcerowsecurity AND pg_has_role(p_role, relowner, 'USAGE')
            OR (SELECT rolsuper OR rolbypassrls FROM pg_roles WHERE oid = p_role)))
$$;

-- The ids between `after` and `before` are still to be given out. A row above the sequence ends the range:
-- there the application chooses ids itself. Without a right on the sequence, the highest id stands in for it;
-- without that either, any id may be. STABLE keeps rows out of sight that get their ids meanwhile.
CREATE OR REPLACE FUNCTION wb.map_unused_ids(p_sequence regclass, p_home regclass, p_column name,
    p_may_probe boolean, OUT after bigint, OUT before bigint)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET row_security = on AS $$
DECLARE
    highest constant bigint := 9223372036854775807;
BEGIN
    IF has_sequence_privilege(p_sequence, 'SELECT, USAGE') THEN
        after := pg_sequence_last_value(p_sequence);
    ELSIF NOT p_may_probe THEN
        after := -highest;
    END IF;
    IF after IS NULL AND has_sequence_privilege(p_sequence, 'SELECT') AND p_may_probe THEN
        EXECUTE format('SELECT last_value - 1 FROM %s', p_sequence) INTO after; -- new, or after RESTART
    END IF;
    IF p_may_probe AND after IS NULL THEN
        EXECUTE format('SELECT max(%I) FROM %s', p_column, p_home) INTO after;
    ELSIF p_may_probe THEN
        EXECUTE format('SELECT min(%I) FROM %s WHERE %1$I > $1', p_column, p_home) INTO before USING after;
    END IF;
    after := coalesce(after, 0);
    before := coalesce(before, highest);
END
$$;

-- Store the unused ids of all mappings. The session remembers their sequences: a flush connects again
-- whenever a mapping or its table changes. A table that is locked keeps its last mark.
CREATE OR REPLACE FUNCTION wb.map_mark_sequences(p_incarnation bigint, p_site bigint) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    sequences jsonb := nullif(current_setting('wbcache.sequences', true), '');
    marks jsonb;
    s record;
BEGIN
    IF sequences IS NULL THEN
        SELECT coalesce(jsonb_agg(to_jsonb(used)), '[]') INTO sequences FROM (
            SELECT DISTINCT q.id, sequence::oid, home::oid, attname,
                   wb.map_may_probe(home, attname, quote_ident(current_user)::regrole) AS may_probe
              FROM wb.mapping AS m, generate_subscripts(m.columns, 1) AS i, wb.map_sequence(m, i) AS q)
            AS used;
        PERFORM set_config('wbcache.sequences', sequences::text, false);
    END IF;
    IF sequences = '[]'
       OR NOT pg_try_advisory_xact_lock(2002939699, 'wb.sequence_mark'::regclass::oid::int4) THEN
        RETURN;
    END IF;
    SELECT unused INTO marks FROM wb.sequence_mark ORDER BY ordinal DESC LIMIT 1;
    marks := (SELECT coalesce(jsonb_object_agg(key, value), '{}') FROM jsonb_each(marks)
               WHERE key IN (SELECT jsonb_array_elements(sequences) ->> 'id'));
    FOR s IN SELECT * FROM jsonb_to_recordset(sequences)
                 AS (id text, sequence oid, home oid, attname name, may_probe boolean) LOOP
        BEGIN
            marks := marks || jsonb_build_object(s.id,
                wb.map_unused_ids(s.sequence, s.home, s.attname, s.may_probe));
        EXCEPTION WHEN lock_not_available THEN
            NULL;
        WHEN syntax_error_or_access_rule_violation OR data_exception OR internal_error THEN
            PERFORM set_config('wbcache.sequences', '', false); -- a referenced table has changed
        END;
    END LOOP;
    IF EXISTS (SELECT FROM wb.sequence_mark WHERE incarnation = p_incarnation) THEN
        UPDATE wb.sequence_mark SET unused = marks WHERE incarnation = p_incarnation AND unused <> marks;
        RETURN;
    END IF;
    DELETE FROM wb.sequence_mark WHERE ordinal <= (SELECT max(ordinal) - 15 FROM wb.sequence_mark);
    INSERT INTO wb.sequence_mark
    SELECT p_incarnation, p_site, coalesce(max(ordinal), 0) + 1, marks FROM wb.sequence_mark;
END
$$;

-- Table sequence_mark in the form of proto/id_marks.h.
CREATE OR REPLACE FUNCTION wb.map_encode_marks() RETURNS bytea
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT string_agg(int8send(incarnation) || int8send(site) || int8send(key::bigint)
           || int8send((value -> 'after')::bigint) || int8send((value -> 'before')::bigint), ''
           ORDER BY ordinal DESC)
  FROM wb.sequence_mark, jsonb_each(unused)
$$;

-- For heartbeats. A lock on these tables must not stop the flush.
CREATE OR REPLACE FUNCTION wb.flush_upkeep(p_incarnation bigint, p_site bigint) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '5ms' SET jit = off AS $$
BEGIN
    PERFORM wb.map_mark_sequences(p_incarnation, p_site), wb.dropped_trim(now() - interval '30 days', 1000);
EXCEPTION WHEN lock_not_available THEN
    NULL;
END
$$;
COMMENT ON FUNCTION wb.flush_upkeep IS 'For nodes: mark the sequences, and trim table dropped.';

-- After a failover, a client's retry can insert a lost id ahead of its sequence.
CREATE OR REPLACE FUNCTION wb.map_sequence_warnings(m wb.mapping) RETURNS SETOF text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF m.creates AND has_table_privilege('wb.sequence_mark', 'SELECT') THEN
        RETURN QUERY
        SELECT format('%s has the id %s, which its sequence is yet to give out, so an INSERT will fail: '
                   'SELECT setval(%L, max(%I)) FROM %1$s', q.home, ids ->> 'before', q.sequence, q.attname)
          FROM generate_subscripts(m.key_types, 1) AS i, wb.map_sequence(m, i) AS q, LATERAL (
               SELECT unused -> q.id::text FROM wb.sequence_mark ORDER BY ordinal DESC LIMIT 1) AS mark (ids)
         WHERE q.home = wb.map_table_oid(m) AND (ids -> 'after')::numeric > 0
           AND (ids -> 'before')::numeric - (ids -> 'after')::numeric < 1000000
           AND (SELECT count(DISTINCT site) > 1 FROM wb.sequence_mark);
    END IF;
END
$$;
