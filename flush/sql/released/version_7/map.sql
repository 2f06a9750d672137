-- wb.map (version_6/map.sql) with more arguments. It has no search_path of its own: see version_7/move.sql.

CREATE FUNCTION wb.map_keep_older_nodes_out(m wb.mapping) RETURNS void
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
UPDATE wb.meta SET readable_from = greatest(readable_from, 7)
 WHERE wb.map_needs_version_7(m, wb.map_facts(m, (wb.map_home()).nodes))
$$;

-- The cache would write milliseconds where the application reads seconds. A few rows show that.
CREATE FUNCTION wb.map_refuse_seconds(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    c wb.map_column :=
        (wb.map_column_facts(m, m.numbers_of, (wb.map_home()).nodes))[array_position(m.roles, 'expires')];
    latest bigint;
BEGIN
    IF c.type = 'int8'::regtype THEN
        EXECUTE format('SELECT max(e) FROM (SELECT %I::int8 AS e FROM %s LIMIT 100) AS sample',
            c.name, wb.map_table_name(m)) INTO latest;
    END IF;
    IF latest BETWEEN 1e9 AND 1e11 - 1 THEN
        PERFORM wb.map_refuse('%s.%I has seconds since 1970, such as %s: expires needs milliseconds in a '
            'bigint; convert the column, or map it in fields', wb.map_table_name(m), c.name, latest::text);
    END IF;
END
$$;

-- A node with a key filter takes the keys of a mapping that it does not know yet for new keys. So wait until
-- the leases of all filters have ended (node/group/database/key_scan.h). A node marks its session with the
-- first advisory lock, and gets no lease while a transaction has the second.
CREATE FUNCTION wb.map_await_leases() RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    meta oid := (SELECT tableoid FROM wb.meta);
    waited boolean := EXISTS (SELECT FROM pg_locks
        WHERE locktype = 'advisory' AND (classid, objid, pid) = (2002939698, meta, pg_backend_pid()));
BEGIN
    PERFORM pg_advisory_xact_lock(2002939698, meta::int4);
    IF NOT waited AND EXISTS (SELECT FROM pg_locks
        WHERE locktype = 'advisory' AND (classid, objid) = (2002939697, meta)) THEN
        PERFORM pg_sleep(0.3);
    END IF;
END
$$;

DROP FUNCTION wb.map;
CREATE FUNCTION wb.map(pattern text, "table" regclass, fields text[] DEFAULT NULL,
    reads text[] DEFAULT NULL, value text DEFAULT NULL, writes boolean DEFAULT true,
    creates boolean DEFAULT true,
    deletes anycompatible DEFAULT true, expires text DEFAULT NULL, version text DEFAULT NULL,
    bumps text[] DEFAULT NULL, replaces boolean DEFAULT false, moves boolean DEFAULT false,
    listed boolean DEFAULT false, watch boolean DEFAULT true, created text DEFAULT NULL,
    time_zone text DEFAULT NULL, adds text[] DEFAULT NULL, appends text[] DEFAULT NULL,
    stamps text DEFAULT NULL, members text DEFAULT NULL, score text DEFAULT NULL) RETURNS text
LANGUAGE plpgsql SET lock_timeout = '2s' SET jit = off AS $$
DECLARE
    m wb.mapping;
BEGIN
    PERFORM wb.map_begin_change();
    PERFORM wb.map_await_leases();
    m := wb.map_fit(wb.map_from_arguments(pattern, "table",
        pg_catalog.jsonb_build_object('fields', fields, 'reads', reads, 'value', value, 'adds', adds,
            'appends', appends, 'expires', expires, 'version', version, 'bumps', bumps, 'created', created,
            'stamps', stamps, 'members', members, 'score', score),
        writes, creates, deletes::pg_catalog.text, listed, watch, moves));
    PERFORM wb.map_refuse_seconds(m);
    m.time_zone := wb.map_choose_zone(m, time_zone);
    PERFORM wb.map_warn_of_dropped_adds(m) WHERE replaces;
    m := wb.map_store(m, replaces);
    PERFORM wb.map_check_key_forms(m);
    PERFORM wb.map_next_generation();
    PERFORM wb.map_keep_older_nodes_out(m);
    PERFORM wb.map_refuse_stored_keys(m);
    -- Only expired collections are left, which this deletes.
    PERFORM wb.map_move_entries(wb.map_as_written(m), false, pg_catalog.current_setting('search_path'))
      WHERE members IS NOT NULL;
    RETURN wb.map_summary(m, wb.map_move_entries(m, moves, pg_catalog.current_setting('search_path')));
EXCEPTION WHEN lock_not_available THEN
    RAISE EXCEPTION 'a transaction has held % or the fence rows for 2 s: nothing was changed; try again',
        "table" USING ERRCODE = SQLSTATE;
END
$$;
COMMENT ON FUNCTION wb.map IS
    'Make the keys of a pattern, such as user:<id>, the rows of a table. For the table''s owner, who must be '
    'a member of the role that owns table meta. fields, reads: the columns of a hash that clients may write, '
    'or only read (column, field=column or *). value: the column of a string. writes, creates, deletes: what '
    'clients may do; deletes may name a timestamp column that marks deleted rows. expires, version: '
    'columns for these. bumps: columns that each update raises, or sets to now(). replaces: the mapping of '
    'this pattern, or else of this table. moves: the pattern''s keys out of table entry. '
    'listed: by SCAN and KEYS. watch: create the triggers that report what others change. '
    'created: a column that inserts set to now(). time_zone: in which the application stores times in '
    'columns without a zone; by default that of the replaced mapping, or else of this session. '
    'adds: numeric columns to which increments are added, beside those of others. appends: makes the keys '
    'streams, whose events are inserted with these columns. stamps: a column for the time of an event. '
    'members: makes the keys sets, with a row for each member in this column; with score, sorted sets; with '
    'value, hashes.';
