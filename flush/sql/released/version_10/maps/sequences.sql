-- Which ids a sequence may give out a second time after a failover (proto/id_marks.h).

-- The ids between `after` and `before` are still to be given out. A row above the sequence ends the range:
-- there the application chooses ids itself. But it may fill one step of the sequence, as Hibernate does.
-- Without a sequence, or a right on it, the highest id stands in for it; without that either, any id may be.
-- STABLE keeps rows out of sight that get their ids meanwhile.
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
        EXECUTE format('SELECT min(%I) FROM %s WHERE %1$I > $1', p_column, p_home) INTO before
          USING (SELECT least(after::numeric + seqincrement - 1, highest)::bigint
                   FROM pg_sequence WHERE seqrelid = p_sequence);
    END IF;
    after := coalesce(after, 0);
    before := coalesce(before, highest);
END
$$;

-- Add the history of the mark p_last to p_unused. `first` is the sequence's value at its first mark, and
-- `settled` one that is at least five minutes old. `next` was its value at the time `at`.
CREATE OR REPLACE FUNCTION wb.map_next_mark(p_last jsonb, p_unused jsonb) RETURNS jsonb
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    after jsonb := p_unused -> 'after';
    now bigint := extract(epoch FROM now());
BEGIN
    IF p_last -> 'next' IS NULL OR after < p_last -> 'settled' THEN
        RETURN p_unused || jsonb_build_object('first', after, 'settled', after, 'next', after, 'at', now);
    ELSIF after = p_last -> 'settled' OR now < (p_last -> 'at')::bigint + 300 THEN
        RETURN p_last || p_unused;
    END IF;
    RETURN p_last || p_unused
        || jsonb_build_object('settled', least(p_last -> 'next', after), 'next', after, 'at', now);
END
$$;

-- Names this database on the present timeline, or on the one p_back before. NULL if the server does not tell.
CREATE OR REPLACE FUNCTION wb.map_timeline(p_back int) RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN concat_ws(' ', (pg_control_system()).system_identifier, pg_relation_filepath('wb.meta'),
        concat('x', left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::bigint - p_back);
EXCEPTION WHEN insufficient_privilege OR feature_not_supported OR object_not_in_prerequisite_state
            OR undefined_function THEN
    RETURN NULL;
END
$$;

-- The sequences of all mappings, as an array for wb.map_mark_sequences and wb.map_mark_fork. A guessed one
-- counts only if its table is out of sight: the ids may come from another sequence, or be computed from this
-- one, as with Hibernate's hi/lo.
CREATE OR REPLACE FUNCTION wb.map_list_sequences() RETURNS jsonb
LANGUAGE sql SET search_path = pg_catalog, pg_temp SET jit = off AS $$
SELECT coalesce(jsonb_agg(to_jsonb(used) || jsonb_build_object('timeline', wb.map_timeline(0))), '[]') FROM (
    SELECT DISTINCT q.id, CASE WHEN NOT (is_guess AND may_probe) THEN q.sequence::oid END AS sequence,
           home::oid, attname, may_probe
      FROM wb.mapping AS m, generate_subscripts(m.columns, 1) AS i, wb.map_sequence(m, i) AS q,
           wb.map_may_probe(home, attname, quote_ident(current_user)::regrole) AS may_probe) AS used
$$;

-- Store the unused ids of all mappings. The session remembers their sequences: a flush connects again
-- whenever a mapping or its table changes. A table that is locked keeps its last mark. While a sequence
-- stands still, only every tenth call looks into its table.
CREATE OR REPLACE FUNCTION wb.map_mark_sequences(p_incarnation bigint, p_site bigint) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    sequences jsonb := nullif(current_setting('wbcache.sequences', true), '');
    calls bigint := concat('0', current_setting('wbcache.marks', true));
    marks jsonb;
    s record;
BEGIN
    IF sequences IS NULL THEN
        sequences := wb.map_list_sequences();
        PERFORM set_config('wbcache.sequences', sequences::text, false);
    END IF;
    IF sequences = '[]'
       OR NOT pg_try_advisory_xact_lock(2002939699, 'wb.sequence_mark'::regclass::oid::int4) THEN
        RETURN;
    END IF;
    SELECT unused INTO marks FROM wb.sequence_mark ORDER BY ordinal DESC LIMIT 1;
    marks := (SELECT coalesce(jsonb_object_agg(key, value), '{}') FROM jsonb_each(marks)
               WHERE key IN (SELECT jsonb_array_elements(sequences) ->> 'id'));
    PERFORM set_config('wbcache.marks', (calls + 1)::text, false);
    FOR s IN SELECT * FROM jsonb_to_recordset(sequences)
                 AS (id text, sequence oid, home oid, attname name, may_probe boolean, timeline text) LOOP
        BEGIN
            IF calls % 10 <> 0 AND has_sequence_privilege(s.sequence, 'SELECT, USAGE') THEN
                CONTINUE WHEN coalesce(pg_sequence_last_value(s.sequence), 0)
                    = (marks -> s.id -> 'after')::bigint;
            END IF;
            marks := marks || jsonb_build_object(s.id, wb.map_next_mark(marks -> s.id,
                to_jsonb(wb.map_unused_ids(s.sequence, s.home, s.attname, s.may_probe))
                || jsonb_build_object('timeline', s.timeline)));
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

-- An id_range of proto/id_marks.h. A sequence that is in use can pass a row that lies ahead of it.
CREATE OR REPLACE FUNCTION wb.map_encode_range(p_sequence text, p_mark jsonb, p_from text) RETURNS bytea
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT int8send(p_sequence::bigint) || int8send((p_mark -> p_from)::bigint)
    || int8send(greatest((p_mark -> 'before')::bigint, CASE WHEN p_mark -> 'after' > p_mark -> 'first'
           THEN least((p_mark -> 'after')::bigint, 9e18::bigint) + 1000000 END))
$$;

-- Table sequence_mark as the rows of an id_survey.
CREATE OR REPLACE FUNCTION wb.map_encode_marks() RETURNS bytea
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT string_agg(int8send(incarnation) || int8send(site) || wb.map_encode_range(key, value, 'after'), ''
           ORDER BY ordinal DESC)
  FROM wb.sequence_mark, jsonb_each(unused)
$$;

-- The ids that a lagging standby may lack, as id_marks.
CREATE OR REPLACE FUNCTION wb.map_encode_young_ids() RETURNS bytea
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN int8send(incarnation) || int8send(site)
        || (SELECT string_agg(wb.map_encode_range(key, value, 'settled'), '') FROM jsonb_each(unused))
      FROM (SELECT * FROM wb.sequence_mark ORDER BY ordinal DESC LIMIT 1) AS last;
END
$$;

-- If commits are asynchronous by a setting, a crash loses rows as a failover does. Then this text changes
-- with each crash, which resets the statistics. A setting of the nodes' own role may hide that of the server.
CREATE OR REPLACE FUNCTION wb.map_last_lossy_crash() RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT extract(epoch FROM stats_reset)::text FROM pg_stat_archiver
 WHERE (SELECT reset_val = 'off' FROM pg_settings WHERE name = 'synchronous_commit') OR EXISTS (
        SELECT FROM pg_db_role_setting, unnest(setconfig) AS setting
         WHERE setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
           AND (setting ~* '^synchronous_commit=(off|false|no|0)$'
                OR setting ~* '^synchronous_commit=' AND pg_get_userbyid(setrole) = session_user))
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

-- After a failover, a client's write can insert a lost id ahead of its sequence.
CREATE OR REPLACE FUNCTION wb.map_ids_ahead() RETURNS TABLE (sequence_id bigint, ahead bigint)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN QUERY
    SELECT key::bigint, (value -> 'before')::bigint
      FROM jsonb_each((SELECT unused FROM wb.sequence_mark ORDER BY ordinal DESC LIMIT 1))
     WHERE (value -> 'after')::numeric > 0
       AND (value -> 'before')::numeric - (value -> 'after')::numeric < 1000000
       AND (SELECT count(DISTINCT site) > 1 FROM wb.sequence_mark);
END
$$;

CREATE OR REPLACE FUNCTION wb.map_sequence_warnings(m wb.mapping) RETURNS SETOF text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
BEGIN
    IF m.creates AND has_table_privilege('wb.sequence_mark', 'SELECT') THEN
        RETURN QUERY
        SELECT format('%s has the id %s, which its sequence is yet to give out, so an INSERT will fail: '
                   'SELECT setval(%L, max(%I)) FROM %1$s WHERE %4$I < %5$s', q.home, ahead, q.sequence,
                   q.attname, ahead::numeric + 1000000)
          FROM generate_subscripts(m.key_types, 1) AS i, wb.map_sequence(m, i) AS q, wb.map_ids_ahead()
         WHERE q.home = wb.map_table_oid(m) AND sequence_id = q.id AND q.sequence IS NOT NULL;
    END IF;
END
$$;
