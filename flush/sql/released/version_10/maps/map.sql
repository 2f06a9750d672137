-- Create and remove mappings. The order of locks: table mapping, the application's table, the fence rows.

CREATE OR REPLACE FUNCTION wb.map_begin_change() RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF NOT has_table_privilege('wb.mapping', 'INSERT') THEN
        RAISE insufficient_privilege USING MESSAGE = format(
            'role %I may not change mappings: as role %s, run SELECT %s.allow_map(%L)',
            current_user, wb.map_owner(), (wb.map_home()).schema, quote_ident(current_user));
    ELSIF current_setting('transaction_isolation') IN ('repeatable read', 'serializable') THEN
        PERFORM wb.map_refuse('mappings change only under READ COMMITTED: an older snapshot hides batches');
    END IF;
    LOCK TABLE wb.mapping IN SHARE ROW EXCLUSIVE MODE;
    IF NOT EXISTS (SELECT FROM wb.meta) THEN
        PERFORM wb.begin_if_empty();
        PERFORM wb.map_refuse('%s.meta has lost its row, or a restore is under way',
            (wb.map_home()).schema::text) WHERE NOT EXISTS (SELECT FROM wb.meta);
    END IF;
    -- Without this trigger the nodes would never hear of the change.
    PERFORM wb.map_refuse('a trigger is disabled: run ALTER TABLE %s ENABLE ALWAYS TRIGGER %I',
                tgrelid::regclass::text, tgname::text)
       FROM pg_trigger WHERE tgrelid = 'wb.mapping'::regclass AND tgname = 'wbcache_commit'
        AND tgenabled <> 'A'
        AND (tgenabled <> 'O' OR current_setting('session_replication_role') = 'replica');
    SET CONSTRAINTS wb.wbcache_arrivals, wb.wbcache_commit DEFERRED;
    PERFORM set_config('wbcache.mapping', 'on', true);
END
$$;

-- The stored mapping, if replacing it by m would change and repair nothing; else NULL. Repeats its warnings.
CREATE OR REPLACE FUNCTION wb.map_find_unchanged(m wb.mapping, p_zone text) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    nodes regrole := (wb.map_home()).nodes;
    stored wb.mapping;
    t wb.map_table;
    words text;
BEGIN
    SELECT * INTO stored FROM wb.mapping AS o
     WHERE (o.pattern, o.columns, o.writes, o.numbers_of)
           = (m.pattern, m.columns, m.writes, wb.map_table_oid(m));
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    t := wb.map_facts(stored, nodes);
    m := wb.map_note_columns(m, t);
    m.row_security := t.hides_rows;
    m.time_zone := wb.map_choose_zone(m, p_zone);
    IF to_jsonb(m) - '{id, bytes, forgotten}'::text[] <> to_jsonb(stored) - '{id, bytes, forgotten}'::text[]
       OR wb.map_problem(stored, t, nodes) IS NOT NULL OR wb.map_trigger_fault(stored) IS NOT NULL
       OR wb.map_has_old_function(stored) THEN
        RETURN NULL;
    END IF;
    FOR words IN SELECT wb.map_warnings(stored, t) LOOP
        RAISE WARNING '%', words;
    END LOOP;
    RETURN stored;
END
$$;

-- Remove the mapping of the same pattern, or else of the same table, if p_replaces; refuse all other
-- conflicts. Returns the id for the new one. The same call gives the same id in a restored database.
CREATE OR REPLACE FUNCTION wb.map_make_room(m wb.mapping, p_replaces boolean) RETURNS bigint
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    name text := wb.map_table_name(m);
    steps text[] := wb.map_steps(m);
    other wb.mapping;
BEGIN
    FOR other IN SELECT * FROM wb.mapping AS o
                  ORDER BY o.pattern <> m.pattern, wb.map_table_name(o) <> name LOOP
        IF p_replaces AND m.id IS NULL AND (other.pattern = m.pattern OR wb.map_table_name(other) = name) THEN
            IF (other.literals, wb.map_table_name(other)) <> (m.literals, name) THEN
                RAISE WARNING 'this removes the mapping of % to %: a table has one pattern, and a pattern '
                    'has one table', other.pattern, wb.map_table_name(other);
            END IF;
            m.id := other.id;
            DELETE FROM wb.mapping WHERE id = other.id;
            PERFORM wb.map_drop_triggers(other);
        ELSIF other.pattern = m.pattern THEN
            PERFORM wb.map_refuse('%s is mapped already: say replaces => true', m.pattern);
        ELSIF wb.map_table_name(other) = name THEN
            PERFORM wb.map_refuse('%s is mapped already, as %s: two keys of one row would delete each '
                'other''s columns; unmap or replace that mapping', name, other.pattern);
        ELSIF (m.literals[1] ^@ other.literals[1] OR other.literals[1] ^@ m.literals[1])
              AND wb.map_overlap(steps, wb.map_steps(other)) THEN
            PERFORM wb.map_refuse('a key could fit both %s and %s: choose another prefix',
                m.pattern, other.pattern);
        END IF;
    END LOOP;
    IF (SELECT count(*) FROM wb.mapping) >= 64 THEN
        PERFORM wb.map_refuse('there are at most 64 mappings: unmap one');
    END IF;
    m.id := coalesce(m.id, abs(hashtextextended(m.pattern || name, 0) >> 12) + 1);
    WHILE m.id IN (SELECT id FROM wb.mapping) LOOP
        m.id := m.id + 1;
    END LOOP;
    RETURN m.id;
END
$$;

-- For a mapping that has just been stored. wb.map_make_room has compared the first forms of keys.
CREATE OR REPLACE FUNCTION wb.map_check_key_forms(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.map_refuse('a key could fit both %s and %s: choose another prefix',
                ours.name, rtrim(theirs.name, ','))
       FROM wb.mapping AS o, wb.map_key_forms(m) AS ours, wb.map_key_forms(o) AS theirs
      WHERE o.id <> m.id AND (m.appends OR o.appends OR coalesce(m.collection, o.collection) IS NOT NULL)
        AND CASE WHEN (ours.is_second OR theirs.is_second)
                      AND (ours.prefix ^@ theirs.prefix OR theirs.prefix ^@ ours.prefix)
                 THEN wb.map_overlap(ours.steps, theirs.steps) END;
END
$$;

CREATE OR REPLACE FUNCTION wb.map_store(m wb.mapping, p_replaces boolean) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    t wb.map_table := wb.map_facts(m, (wb.map_home()).nodes);
    words text;
BEGIN
    m.row_security := t.hides_rows;
    m.id := wb.map_make_room(m, p_replaces);
    m.bytes := length(wb.map_encode(m, t, NULL));
    INSERT INTO wb.mapping SELECT (m).*;
    IF (SELECT sum(bytes) FROM wb.mapping) > 400000 THEN
        PERFORM wb.map_refuse('the names and defaults of all mappings have at most 400,000 bytes: '
            'map fewer columns');
    END IF;
    PERFORM wb.map_refuse('%s', unseen.words) FROM wb.mapping AS aged, wb.map_unseen_cascades(aged) AS unseen
      WHERE aged.max_age_ms IS NOT NULL AND m.id IN (aged.id, unseen.source);
    PERFORM wb.map_create_triggers(m);
    FOR words IN SELECT wb.map_warnings(m, t)
                 UNION ALL SELECT wb.map_slot_warnings(child, m) FROM wb.mapping AS child WHERE id <> m.id
    LOOP
        RAISE WARNING '%', words;
    END LOOP;
    FOR words IN SELECT wb.map_advice(m, t) LOOP
        RAISE NOTICE '%', words;
    END LOOP;
    IF m.watch AND EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database()
                              AND application_name ~ '^wbcache node=[0-9]+ loads') THEN
        RAISE WARNING 'reads of % will be stale after changes in SQL: set watch = true on all nodes',
            m.pattern;
    END IF;
    RETURN m;
END
$$;

-- No search_path of its own, because map_move_entries needs the caller's. anycompatible accepts both false
-- and 'deleted_at'.
CREATE OR REPLACE FUNCTION wb.map(pattern text, "table" regclass, fields text[] DEFAULT NULL,
    reads text[] DEFAULT NULL, value text DEFAULT NULL, writes boolean DEFAULT true,
    creates boolean DEFAULT true, deletes anycompatible DEFAULT true, expires text DEFAULT NULL,
    version text DEFAULT NULL, bumps text[] DEFAULT NULL, replaces boolean DEFAULT false,
    moves boolean DEFAULT false, listed boolean DEFAULT false, watch boolean DEFAULT true,
    created text DEFAULT NULL, time_zone text DEFAULT NULL, adds text[] DEFAULT NULL,
    appends text[] DEFAULT NULL, stamps text DEFAULT NULL, members text DEFAULT NULL,
    score text DEFAULT NULL, highest text[] DEFAULT NULL, lowest text[] DEFAULT NULL,
    nonnegative text[] DEFAULT NULL, once text[] DEFAULT NULL, from_zero text[] DEFAULT NULL,
    discards text[] DEFAULT NULL, follows text[] DEFAULT NULL, sequence text DEFAULT NULL,
    max_age numeric DEFAULT NULL) RETURNS text
LANGUAGE plpgsql SET lock_timeout = '2s' SET jit = off AS $$
DECLARE
    m wb.mapping;
    same wb.mapping;
BEGIN
    m := wb.map_from_arguments(pattern, "table",
        pg_catalog.jsonb_build_object('fields', fields, 'reads', reads, 'value', value, 'adds', adds,
            'appends', appends, 'expires', expires, 'version', version, 'bumps', bumps, 'created', created,
            'stamps', stamps, 'members', members, 'score', score, 'highest', highest, 'lowest', lowest,
            'nonnegative', nonnegative, 'once', once, 'follows', follows),
        writes, creates, deletes::pg_catalog.text, listed, watch, moves);
    m := wb.map_set_max_age(m, max_age);
    m.from_zero := from_zero;
    m.discards := discards;
    m.sequence := wb.map_choose_sequence(sequence, pg_catalog.to_regclass(sequence));
    IF pg_catalog.has_table_privilege('wb.mapping', 'INSERT') THEN
        same := wb.map_find_unchanged(m, time_zone);
    END IF;
    IF same.id IS NOT NULL AND moves THEN
        same := CASE WHEN NOT wb.map_has_entries(same.id) THEN same END;
    END IF;
    IF same.id IS NOT NULL THEN
        RETURN pg_catalog.concat('unchanged: ', wb.map_summary(same, 0));
    END IF;
    PERFORM wb.map_begin_change();
    PERFORM wb.map_await_leases();
    m := wb.map_fit(m);
    PERFORM wb.map_refuse('sequence needs a placeholder for an integer column in the pattern')
      WHERE sequence OPERATOR(pg_catalog.<>) 'none' AND wb.map_id_column(m) IS NULL;
    PERFORM wb.map_check_merges(m);
    PERFORM wb.map_refuse_seconds(m);
    m.time_zone := wb.map_choose_zone(m, time_zone);
    PERFORM wb.map_warn_of_dropped_adds(m) WHERE replaces;
    m := wb.map_store(m, replaces);
    PERFORM wb.map_check_key_forms(m);
    IF NOT pg_catalog.has_table_privilege('wb.entry', 'SELECT') THEN
        PERFORM wb.map_refuse('keys of %s are in %s.entry: delete them; moves => true needs SELECT and '
            'DELETE on that table', pattern, (wb.map_home()).schema::pg_catalog.text)
          WHERE wb.map_has_entries(m.id);
        RETURN wb.map_summary(m, 0);
    END IF;
    PERFORM wb.map_refuse_stored_keys(m);
    PERFORM pg_catalog.set_config(pg_catalog.concat('wbcache.mover_', m.id), current_user, true) WHERE moves;
    -- Only expired collections are left, which this deletes.
    PERFORM wb.map_move_entries(wb.map_as_written(m), false, pg_catalog.current_setting('search_path'))
      WHERE members IS NOT NULL;
    RETURN wb.map_summary(m, wb.map_move_entries(m, moves, pg_catalog.current_setting('search_path')));
EXCEPTION WHEN lock_not_available THEN
    RAISE EXCEPTION 'a transaction has held %, its keys or the mappings for 2 s: nothing was changed; '
        'try again', "table" USING ERRCODE = SQLSTATE;
END
$$;
COMMENT ON FUNCTION wb.map IS
    'Make the keys of a pattern, such as user:<id>, the rows of a table. For the table''s owner: see '
    'allow_map(). fields, reads: the columns of a hash that clients may write, '
    'or only read (column, field=column or *). value: the column of a string. writes, creates, deletes: what '
    'clients may do; deletes may name a timestamp column that marks deleted rows. expires, version: '
    'columns for these. bumps: columns that each update raises, or sets to now(). replaces: the mapping of '
    'this pattern, or else of this table. moves: the pattern''s keys out of table entry. '
    'listed: by SCAN and KEYS. watch: create the triggers that report what others change. '
    'max_age: create no triggers, and load rows again whose copies are that many seconds old. '
    'created: a column that inserts set to now(). time_zone: in which the application stores times in '
    'columns without a zone; by default that of the replaced mapping, or else of this session. '
    'adds: numeric columns to which increments are added, beside those of others. appends: makes the keys '
    'streams, whose events are inserted with these columns. stamps: a column for the time of an event. '
    'members: makes the keys sets, with a row for each member in this column; with score, sorted sets; with '
    'value, hashes. highest, lowest: columns that only rise, or only fall. nonnegative: counters that stop '
    'at 0. once: columns that only an insert sets. from_zero: counters whose DEFAULT new rows ignore. '
    'follows: columns that are written only if the command''s value for highest or lowest wins or ties. '
    'sequence: that gives out the ids of the key, if no default names it; or table, or none. '
    'discards: give up refused rows that are orphans or duplicates. suggest() proposes calls for a table.';

CREATE OR REPLACE FUNCTION wb.unmap(pattern text) RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET lock_timeout = '2s' AS $$
DECLARE
    m wb.mapping;
BEGIN
    PERFORM wb.map_begin_change();
    m := wb.map_find(pattern);
    PERFORM set_config('wbcache.mapping', '', true); -- a pending trigger would make DROP SCHEMA fail
    DELETE FROM wb.mapping WHERE id = m.id;
    PERFORM wb.map_drop_triggers(m);
    IF (SELECT has_table_privilege(oid, 'UPDATE') AND has_schema_privilege(relnamespace, 'USAGE')
          FROM pg_class WHERE oid = wb.map_table_oid(m) AND relkind IN ('r', 'p')) THEN
        EXECUTE format('LOCK TABLE %s IN SHARE MODE', wb.map_table_name(m)); -- it may have had no triggers
    END IF;
    PERFORM wb.map_announce(m.id);
    RETURN format('%s are ordinary keys; the rows of %s stay', pattern, wb.map_table_name(m));
EXCEPTION WHEN lock_not_available THEN
    RAISE EXCEPTION 'a transaction has held the table of % or the mappings for 2 s: nothing was changed; '
        'try again', pattern USING ERRCODE = SQLSTATE;
END
$$;
COMMENT ON FUNCTION wb.unmap IS 'Remove a mapping and its triggers. The rows stay.';

-- The count is one of the facts, so nodes that do not watch notice it, too.
CREATE OR REPLACE FUNCTION wb.forget(pattern text) RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    m wb.mapping := wb.map_find(pattern);
BEGIN
    IF m.appends THEN
        RETURN format('the nodes only insert into %s: they have no copies to forget', wb.map_table_name(m));
    END IF;
    UPDATE wb.mapping SET forgotten = forgotten + 1 WHERE id = m.id;
    PERFORM pg_notify('wbcache_wb', '*');
    RETURN format('the nodes will load the rows of %s again', wb.map_table_name(m));
END
$$;
COMMENT ON FUNCTION wb.forget IS
    'Have the nodes drop their copies after a change that fires no trigger, as TRUNCATE of a partition.';
