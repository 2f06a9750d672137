-- The record of acknowledged writes that are given up. Both ways end in flush_drop: the statements of a batch
-- call it for rows that they cannot write (flush/tables/table_drop_sql.h), and flush_dropped for what the
-- cache itself has given up (node/state/state_dropped.h).

CREATE OR REPLACE VIEW wb.dropped_counts AS
SELECT mapping, reason, sum(records)::bigint AS records FROM wb.dropped_tally GROUP BY mapping, reason;
COMMENT ON VIEW wb.dropped_counts IS 'How many rows table dropped has ever had.';

-- Remove records of p_until or earlier, the oldest first.
CREATE OR REPLACE FUNCTION wb.dropped_trim(p_until timestamptz, p_rows_max bigint) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    DELETE FROM wb.dropped WHERE id = ANY (ARRAY(
        SELECT id FROM wb.dropped WHERE reason <> 'in doubt' AND dropped_at <= p_until
         ORDER BY dropped_at LIMIT p_rows_max FOR UPDATE SKIP LOCKED));
END
$$;

-- p_records is an array of objects with the columns of table dropped. A record whose id is there already is
-- ignored. Returns the number of records. The evidence is for maps/apply_dropped.sql.
CREATE OR REPLACE FUNCTION wb.flush_drop(p_records jsonb) RETURNS int
LANGUAGE plpgsql STRICT SET search_path = pg_catalog, pg_temp SET jit = off AS $$
DECLARE
    total int := jsonb_array_length(p_records);
    styles jsonb := jsonb_build_object('DateStyle', current_setting('DateStyle'),
        'IntervalStyle', current_setting('IntervalStyle'));
    added record;
BEGIN
    FOR added IN
        WITH of_mapping AS (
            SELECT array_agg(r) AS records, wb.dropped_evidence(mapping, array_agg(fields)) AS of_rows
              FROM jsonb_populate_recordset(NULL::wb.dropped, p_records) AS r GROUP BY mapping),
        inserted AS (
            INSERT INTO wb.dropped
            SELECT coalesce(id, gen_random_uuid()), coalesce(dropped_at, now()), mapping, key, reason,
                   deleted IS TRUE, fields, nullif(sums, '{}'), expires_at, detail,
                   styles || coalesce(evidence, '{}')
                       || coalesce(CASE WHEN evidence ? 'row_goes_on' IS NOT TRUE THEN of_row END, '{}')
              FROM of_mapping, ROWS FROM (unnest(of_rows), unnest(records)) AS r (of_row)
            ON CONFLICT DO NOTHING RETURNING mapping, reason)
        SELECT mapping, reason, count(*) AS records FROM inserted GROUP BY mapping, reason
    LOOP
        UPDATE wb.dropped_tally SET records = records + added.records
         WHERE ctid = (SELECT ctid FROM wb.dropped_tally
                        WHERE mapping IS NOT DISTINCT FROM added.mapping AND reason = added.reason
                        LIMIT 1 FOR UPDATE SKIP LOCKED);
        IF NOT FOUND THEN
            INSERT INTO wb.dropped_tally VALUES (added.mapping, added.reason, added.records);
        END IF;
    END LOOP;
    -- Counting the rows takes milliseconds, so that is done once in 1,000 records.
    IF (SELECT sum(records) FROM wb.dropped_tally) % 1000 < total THEN
        PERFORM wb.dropped_trim('infinity', greatest(count(*) - 100000, 0))
           FROM wb.dropped WHERE reason <> 'in doubt';
    END IF;
    RETURN total;
END
$$;
COMMENT ON FUNCTION wb.flush_drop IS 'For nodes: add rows to table dropped, and count them.';

-- One record of the cache: JSON in UTF-8, with times in milliseconds. What the database's encoding cannot
-- hold must not stop the flush, so such a record keeps its bytes as octal escapes.
CREATE OR REPLACE FUNCTION wb.dropped_decode(p_record bytea) RETURNS jsonb
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET standard_conforming_strings = on AS $$
DECLARE
    r jsonb;
BEGIN
    BEGIN
        r := convert_from(p_record, 'UTF8');
    EXCEPTION WHEN untranslatable_character THEN
        r := replace(replace(replace(encode(p_record, 'escape'), '\\', chr(1)), '\', '\\'), chr(1), '\');
    END;
    RETURN r || jsonb_build_object('id', encode(substr(sha256(p_record), 1, 16), 'hex'),
        'dropped_at', to_timestamp((r -> 'dropped_at')::numeric / 1000),
        'expires_at', CASE r ->> 'expires_at' WHEN '0' THEN 'infinity'
                           ELSE to_timestamp((r -> 'expires_at')::numeric / 1000) END);
END
$$;

-- Does p_text, in whatever spelling, mean the value p_part of a key's column?
CREATE OR REPLACE FUNCTION wb.dropped_means(p_text text, p_part text, p_key_type text) RETURNS boolean
LANGUAGE plpgsql STABLE STRICT SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN p_text = p_part OR CASE
        WHEN p_key_type ^@ 'int' THEN p_text::int8 = p_part::int8
        WHEN p_key_type = 'uuid' THEN p_text::uuid = p_part::uuid
        WHEN p_key_type = 'date' THEN p_text::date = p_part::date
        WHEN p_key_type = 'timestamp' THEN p_text::timestamp = p_part::timestamp
        WHEN p_key_type = 'timestamptz' THEN p_text::timestamptz = p_part::timestamptz
        WHEN p_key_type = 'inet' THEN p_text::inet = p_part::inet
        WHEN p_key_type = 'bpchar' THEN rtrim(p_text) = p_part
        WHEN p_key_type = 'citext' THEN lower(p_text) = p_part
        ELSE false END;
EXCEPTION WHEN data_exception THEN
    RETURN false;
END
$$;

-- Delete the records of a key, of its members and events, and of the writes that refer to its row. p_mapping
-- and p_fields describe that row, if there is one. tools/wbclient/admin/erase.c has the same rule.
CREATE OR REPLACE FUNCTION wb.dropped_erase(p_key text, p_mapping text, p_fields jsonb) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET jit = off AS $$
DECLARE
    child record;
BEGIN
    DELETE FROM wb.dropped WHERE key = p_key
        OR key ^@ CASE WHEN p_key ~ '^[^{]*[{][^}]+[}]' THEN p_key || ':' ELSE '{' || p_key || '}:' END;
    FOR child IN
        SELECT m.pattern, parent.key_types, parent.fields AS referenced, m.fields AS referring, link
          FROM wb.mapping AS parent, wb.mapping AS m,
               unnest((wb.map_facts(m, quote_ident(current_user)::regrole)).parents) AS link_text,
               CAST(link_text AS bigint[]) AS link
         WHERE parent.pattern = p_mapping AND link[1] = parent.id AND cardinality(link) > 1
    LOOP
        DELETE FROM wb.dropped WHERE mapping = child.pattern AND EXISTS (
            SELECT FROM unnest(ARRAY[fields, sums]) AS sent, generate_subscripts(child.key_types, 1) AS i
             GROUP BY sent HAVING bool_and(wb.dropped_means(sent ->> child.referring[child.link[i + 1] + 1],
                                      p_fields ->> child.referenced[i], child.key_types[i]) IS TRUE));
    END LOOP;
END
$$;

-- A record with the reason 'erased' is not stored, but erases others.
CREATE OR REPLACE FUNCTION wb.flush_dropped(p_records bytea[]) RETURNS int
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    records jsonb[] := ARRAY(SELECT wb.dropped_decode(r) FROM unnest(p_records) AS r);
BEGIN
    PERFORM wb.flush_drop(jsonb_agg(r)) FROM unnest(records) AS r WHERE r ->> 'reason' <> 'erased';
    PERFORM wb.dropped_erase(r ->> 'key', r ->> 'mapping', r -> 'fields')
       FROM unnest(records) AS r WHERE r ->> 'reason' = 'erased';
    RETURN cardinality(records);
END
$$;
COMMENT ON FUNCTION wb.flush_dropped IS 'For nodes: flush_drop for the records that the cache has made.';
