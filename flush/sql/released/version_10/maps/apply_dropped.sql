-- For operators: write records of table dropped after all, but never over a newer write.
--
-- A record's evidence has the state of its row when the record was stored. A column that differs from that
-- state has a newer write. Other newer writes cannot be seen, so the caller must rule them out, by a word in
-- the argument `assume`:
--   same id      the row that has an id in doubt is the one that the write was meant for
--   free id      no client holds the id in doubt, to create its row later
--   not deleted  no delete has found the row or field missing, which leaves no trace
--   only added   the newer versions of the row have assigned nothing that the record writes
--   newest       the record is to replace a state of unknown age, or to undo the delete that has caused it

CREATE OR REPLACE FUNCTION wb.dropped_assumptions() RETURNS text[]
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT '{same id, free id, not deleted, only added, newest}'::text[]
$$;

-- Compare the record d with the state p_row of its row (NULL: none).
--   outdated   why nothing of d may be written, or NULL
--   needs      what must be assumed to write anything
--   kept       the columns that d must leave alone: newer ones, and without p_newest those of unknown age
--   writes     whether the table must be written
CREATE OR REPLACE FUNCTION wb.dropped_judge(d wb.dropped, m wb.mapping, p_row jsonb, p_newest boolean,
    OUT outdated text, OUT needs text[], OUT kept text[], OUT writes boolean)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    was jsonb := nullif(d.evidence -> 'row', 'null');
    changed text[] := ARRAY(SELECT key FROM jsonb_each(was - 'xmin') WHERE value <> p_row -> key);
    mark text := m.columns[array_position(m.roles, 'deletes')];
    c record;
BEGIN
    IF p_row ->> mark IS NOT NULL THEN
        p_row := NULL;
    END IF;
    needs := CASE WHEN d.reason = 'deleted' THEN '{newest}' ELSE '{}' END;
    kept := '{}';
    writes := p_row IS NULL AND wb.dropped_writes(d, m) OR p_row IS NOT NULL AND d.deleted;
    IF m.appends OR p_row IS NULL AND NOT writes THEN
        RETURN;
    ELSIF p_row IS NULL THEN
        -- A soft delete that the record has seen is older than the record.
        outdated := CASE WHEN was IS NOT NULL AND (was ->> mark IS NULL OR mark = ANY (changed))
                         THEN 'the row has been deleted' END;
        needs := needs || '{not deleted}';
        RETURN;
    ELSIF d.deleted THEN
        outdated := CASE WHEN d.evidence -> 'row' = 'null' OR changed <> '{}'
                         THEN 'the row has been written since the delete' END;
        needs := '{newest}';
        RETURN;
    END IF;
    FOR c IN SELECT name, p_row ->> name IS NULL AS is_null, d.sums ?| ARRAY[field, '>' || field] AS merges,
                    role = 'expires' AND d.expires_at IS NOT NULL
                        OR role = 'fields' AND d.fields ? field AS assigns
               FROM unnest(m.columns, m.fields, m.roles) AS mapped (name, field, role)
              WHERE m.merges ->> name IS DISTINCT FROM 'once' LOOP
        IF c.assigns AND (c.name = ANY (changed) OR NOT (was ? c.name IS TRUE OR c.is_null OR p_newest)) THEN
            kept := kept || c.name;
        ELSIF c.assigns OR c.merges THEN
            writes := true;
            needs := needs || CASE WHEN c.is_null THEN ARRAY['not deleted'] END
                || CASE WHEN (was ->> 'xmin' = p_row ->> 'xmin') IS NOT TRUE THEN ARRAY['only added'] END;
        END IF;
    END LOOP;
END
$$;

-- The ids of the record d that come from sequences. `present` is the row that has the id now, if the id is in
-- doubt. Without a list from the nodes, all ids of a record in doubt are.
CREATE OR REPLACE FUNCTION wb.dropped_ids(d wb.dropped, m wb.mapping)
RETURNS TABLE (name text, id text, sequence regclass, is_own boolean, in_doubt boolean, present jsonb)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    q record;
BEGIN
    FOR q IN SELECT s.*, i, m.fields[i] AS field, coalesce(d.fields, '{}') || coalesce(d.sums, '{}') AS sent
               FROM generate_subscripts(m.columns, 1) AS i, wb.map_sequence(m, i) AS s LOOP
        id := q.sent ->> q.field;
        CONTINUE WHEN id IS NULL;
        name := format('%s with %I %s', q.home, q.attname, id);
        is_own := q.home = wb.map_table_oid(m) AND q.attname = m.columns[q.i];
        sequence := q.sequence;
        IF q.is_guess AND wb.map_guess_is_behind(q.sequence, q.home, q.attname) THEN
            sequence := NULL;
        END IF;
        in_doubt := d.reason = 'in doubt' AND d.evidence -> 'doubted' ? q.field IS NOT FALSE;
        present := NULL;
        IF in_doubt THEN
            EXECUTE format('SELECT to_jsonb(t.*) FROM %s AS t WHERE t.%I = %L', q.home, q.attname, id)
               INTO present;
        END IF;
        RETURN NEXT;
    END LOOP;
END
$$;

-- The state p_was in the evidence of a later record, after an earlier record of its key has changed the row
-- from p_before to p_after. That change is no newer write.
CREATE OR REPLACE FUNCTION wb.dropped_rebase(p_was jsonb, p_before jsonb, p_after jsonb) RETURNS jsonb
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN p_was = p_before THEN p_after
    WHEN 'null' IN (p_was, p_before, p_after) THEN p_was
    ELSE (SELECT jsonb_object_agg(key, CASE WHEN value = p_before -> key THEN p_after -> key ELSE value END)
            FROM jsonb_each(p_was)) END
$$;

-- Write the record d without the columns p_kept, and leave only those in it. p_row is the state of its row,
-- and p_siblings are the records of its key.
CREATE OR REPLACE FUNCTION wb.dropped_consume(d wb.dropped, m wb.mapping, p_row jsonb, p_kept text[],
    p_siblings uuid[]) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    kept_fields text[] := ARRAY(SELECT m.fields[array_position(m.columns, name)] FROM unnest(p_kept) AS name);
    after jsonb;
    written wb.dropped := d;
BEGIN
    written.fields := d.fields - array_remove(kept_fields, NULL);
    IF m.columns[array_position(m.roles, 'expires')] = ANY (p_kept) THEN
        written.expires_at := NULL;
    END IF;
    PERFORM wb.dropped_write(written, m, p_row <> 'null');
    IF p_siblings IS NOT NULL AND NOT m.appends THEN
        after := (wb.dropped_row_states(m, ARRAY[d.fields], false))[1];
        UPDATE wb.own_dropped
           SET evidence = jsonb_set(evidence, '{row}', wb.dropped_rebase(evidence -> 'row', p_row, after))
         WHERE id = ANY (p_siblings) AND (dropped_at, id) > (d.dropped_at, d.id) AND evidence ? 'row';
    END IF;
    DELETE FROM wb.own_dropped WHERE id = d.id AND p_kept = '{}';
    UPDATE wb.own_dropped SET sums = NULL, expires_at = nullif(expires_at, written.expires_at),
           fields = fields - ARRAY(SELECT jsonb_object_keys(
                        written.fields - m.fields[:cardinality(m.key_types)]))
     WHERE id = d.id;
END
$$;

-- apply_dropped for one record. An error means that it has failed. p_inserted names the ids whose rows this
-- call has inserted, which are no stranger's; `inserted` has those to add.
CREATE OR REPLACE FUNCTION wb.dropped_apply(d wb.dropped, p_dry_run boolean, p_assume text[],
    p_siblings uuid[], p_inserted text[],
    OUT outcome text, OUT needs text[], OUT detail text, OUT present jsonb, OUT inserted text[])
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    m wb.mapping := (SELECT o FROM wb.mapping AS o WHERE pattern = d.mapping);
    state jsonb := 'null';
    is_marked boolean;
    verdict record;
    q record;
    missing text;
BEGIN
    PERFORM wb.map_refuse('write it by hand: %s', why) FROM wb.dropped_obstacle(d, m) AS why WHERE why <> '';
    IF NOT m.appends THEN
        state := (wb.dropped_row_states(m, ARRAY[d.fields], true))[1];
        EXECUTE format('SELECT to_jsonb(t.*) FROM %s AS t WHERE %s', wb.map_table_name(m),
            wb.dropped_key_sql(m, '$1')) INTO present USING d.fields;
    END IF;
    is_marked := state ->> m.columns[array_position(m.roles, 'deletes')] IS NOT NULL;
    verdict := wb.dropped_judge(d, m, nullif(state, 'null'), 'newest' = ANY (p_assume));
    FOR q IN SELECT * FROM wb.dropped_ids(d, m) WHERE in_doubt AND name <> ALL (p_inserted) LOOP
        IF q.present IS NULL AND q.is_own AND state = 'null' THEN
            verdict.needs := verdict.needs || CASE WHEN verdict.writes THEN ARRAY['free id'] END;
        ELSIF q.present IS NULL THEN
            missing := q.name;
        ELSIF 'same id' <> ALL (p_assume) THEN
            verdict.needs := verdict.needs || '{same id}';
            detail := concat_ws('; ', detail, format('the row of %s may be a stranger''s', q.name));
            present := q.present;
        END IF;
    END LOOP;
    needs := ARRAY(SELECT unnest(verdict.needs) EXCEPT SELECT unnest(p_assume) ORDER BY 1);
    IF verdict.outdated IS NOT NULL AND detail IS NULL THEN
        SELECT 'outdated', '{}', verdict.outdated INTO outcome, needs, detail;
        RETURN;
    ELSIF needs <> '{}' THEN
        outcome := 'unsure';
        detail := concat_ws('; ', detail,
            CASE WHEN 'free id' = ANY (needs) THEN 'no row has the id, but a client may hold it' END,
            CASE WHEN 'not deleted' = ANY (needs) THEN 'a delete may have followed, and left no trace' END,
            CASE WHEN 'only added' = ANY (needs) THEN 'the row may have been assigned since' END,
            CASE WHEN 'newest' = ANY (needs) THEN 'a delete may undo, or be undone by, a newer write' END);
        RETURN;
    END IF;
    outcome := 'applied';
    IF verdict.kept <> '{}' THEN
        needs := CASE WHEN d.evidence -> 'row' ?& verdict.kept THEN '{}' ELSE '{newest}' END;
        outcome := CASE WHEN verdict.writes THEN 'applied in part'
                        WHEN needs = '{}' THEN 'outdated' ELSE 'unsure' END;
        detail := format('the row %s newer values in: %s',
            CASE needs WHEN '{}' THEN 'has' ELSE 'may have' END, array_to_string(verdict.kept, ', '));
    END IF;
    IF NOT verdict.writes THEN
        DELETE FROM wb.own_dropped WHERE id = d.id AND outcome = 'applied';
        RETURN;
    ELSIF wb.dropped_writes(d, m) THEN
        PERFORM wb.map_refuse('write it by hand: the row is soft-deleted') WHERE is_marked;
        PERFORM wb.map_refuse('the row is missing, and the mapping inserts none')
          WHERE (state = 'null' OR d.deleted) AND NOT (m.creates OR m.appends);
        -- The foreign key would accept a stranger who gets the id at this moment.
        PERFORM wb.map_refuse('there is no row of %s', missing) WHERE missing IS NOT NULL;
    END IF;
    IF state = 'null' THEN
        FOR q IN SELECT * FROM wb.dropped_ids(d, m) WHERE is_own LOOP
            PERFORM wb.map_refuse('write it by hand, or name the sequence in map(): whatever gives out the '
                'ids may give out that of %s again', q.name) WHERE q.in_doubt AND q.sequence IS NULL;
            PERFORM wb.dropped_pass_id(q.sequence, q.id::bigint)
              WHERE NOT p_dry_run AND q.sequence IS NOT NULL;
            inserted := inserted || q.name;
        END LOOP;
    END IF;
    PERFORM wb.dropped_consume(d, m, state, verdict.kept, p_siblings);
END
$$;

-- Records that fail are tried again while others succeed. That puts parents before their children, also
-- within one table, and deletes of children before those of their parents. A dry run does the same, and rolls
-- it back. Policies must not hide a stranger's row.
CREATE OR REPLACE FUNCTION wb.apply_dropped(ids uuid[], dry_run boolean DEFAULT false,
    assume text[] DEFAULT '{}')
RETURNS TABLE (id uuid, key text, outcome text, needs text[], detail text, present jsonb)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET row_security = off SET jit = off AS $$
DECLARE
    pending uuid[];
    siblings jsonb;
    inserted text[] := '{}';
    failed uuid[];
    failed_keys text[];
    errors text[];
    d wb.dropped;
    result record;
BEGIN
    IF (assume <@ wb.dropped_assumptions()) IS NOT TRUE OR dry_run IS NULL THEN
        PERFORM wb.map_refuse('dry_run is true or false, and assume takes some of %s',
            wb.dropped_assumptions()::text);
    END IF;
    BEGIN
        SET CONSTRAINTS ALL IMMEDIATE;
        pending := ARRAY(SELECT o.id FROM wb.own_dropped AS o WHERE o.id = ANY (ids)
                          ORDER BY o.dropped_at, o.key, o.id FOR UPDATE);
        RETURN QUERY SELECT gone, NULL, 'not found', '{}'::text[],
                            'it was applied or deleted, or is of another owner''s table', NULL::jsonb
                       FROM (SELECT unnest(ids) EXCEPT SELECT unnest(pending)) AS lacking (gone);
        SELECT jsonb_object_agg(shared.key, records::text) INTO siblings FROM (
            SELECT o.key, array_agg(o.id) AS records FROM wb.own_dropped AS o WHERE o.evidence ? 'row'
             GROUP BY o.key HAVING count(*) > 1) AS shared;
        LOOP
            SELECT '{}', '{}', '{}' INTO failed, failed_keys, errors;
            FOREACH id IN ARRAY pending LOOP
                SELECT * INTO STRICT d FROM wb.own_dropped AS o WHERE o.id = apply_dropped.id;
                BEGIN
                    PERFORM wb.map_refuse('an earlier record of its key has failed') FROM wb.mapping
                      WHERE pattern = d.mapping AND NOT appends AND d.key = ANY (failed_keys);
                    result := wb.dropped_apply(d, dry_run, assume, (siblings ->> d.key)::uuid[], inserted);
                EXCEPTION WHEN OTHERS THEN
                    failed := array_append(failed, id);
                    failed_keys := array_append(failed_keys, d.key);
                    errors := array_append(errors, SQLERRM);
                    CONTINUE;
                END;
                inserted := inserted || result.inserted;
                RETURN QUERY SELECT d.id, d.key, concat(
                    CASE WHEN dry_run AND result.outcome ^@ 'applied' THEN 'would be ' END, result.outcome),
                    result.needs, result.detail, result.present;
            END LOOP;
            EXIT WHEN cardinality(failed) IN (0, cardinality(pending));
            pending := failed;
        END LOOP;
        RETURN QUERY SELECT f.id, f.key, 'failed', '{}'::text[], f.error, NULL::jsonb
                       FROM unnest(failed, failed_keys, errors) AS f (id, key, error);
        IF dry_run THEN
            RAISE SQLSTATE 'WBDRY';
        END IF;
    EXCEPTION WHEN SQLSTATE 'WBDRY' THEN
        NULL;
    END;
END
$$;
COMMENT ON FUNCTION wb.apply_dropped IS
    'Write these rows of view own_dropped to their tables, but never over a newer write. Says what became of '
    'each.';

CREATE OR REPLACE FUNCTION wb.dropped_sql(d wb.dropped) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN why IS NOT NULL THEN format('SELECT %L AS write_by_hand', d.key || ': ' || why)
    ELSE format('SELECT key, outcome, detail FROM %s.apply_dropped(%L, assume => %L)', (wb.map_home()).schema,
             ARRAY[d.id], wb.dropped_assumptions()) END
  FROM wb.dropped_obstacle(d, (SELECT m FROM wb.mapping AS m WHERE pattern = d.mapping)) AS why
$$;
COMMENT ON FUNCTION wb.dropped_sql IS 'A call of apply_dropped for this record, with all assumptions.';
