-- wb.map (maps/map.sql) with more arguments. It has no search_path of its own: see maps_7/move.sql.

COMMENT ON COLUMN wb.mapping.roles IS 'For each column: key, or the argument that named it '
    '(fields, reads, expires, version, deletes, bumps, created).';

CREATE FUNCTION wb.map_keep_older_nodes_out(m wb.mapping) RETURNS void
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
UPDATE wb.meta SET readable_from = greatest(readable_from, 7)
 WHERE wb.map_needs_version_7(m, wb.map_facts(m, (wb.map_home()).nodes))
$$;

-- Add the arguments that map_from_arguments lacks. It has taken p_created as the last column of bumps.
CREATE FUNCTION wb.map_add_arguments(m wb.mapping, p_watch boolean, p_created text) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF p_watch IS NULL THEN
        PERFORM wb.map_refuse('watch must not be NULL');
    END IF;
    m.watch := p_watch;
    IF p_created IS NOT NULL THEN
        m.roles := trim_array(m.roles, 1) || 'created'::text;
    END IF;
    RETURN m;
END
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

DROP FUNCTION wb.map;
CREATE FUNCTION wb.map(pattern text, "table" regclass, fields text[] DEFAULT NULL,
    reads text[] DEFAULT NULL, value text DEFAULT NULL, writes boolean DEFAULT true,
    creates boolean DEFAULT true,
    deletes anycompatible DEFAULT true, expires text DEFAULT NULL, version text DEFAULT NULL,
    bumps text[] DEFAULT NULL, replaces boolean DEFAULT false, moves boolean DEFAULT false,
    listed boolean DEFAULT false, watch boolean DEFAULT true, created text DEFAULT NULL,
    time_zone text DEFAULT NULL) RETURNS text
LANGUAGE plpgsql SET lock_timeout = '2s' SET jit = off AS $$
DECLARE
    m wb.mapping;
BEGIN
    PERFORM wb.map_begin_change();
    IF created IS NOT NULL THEN
        IF NOT (writes AND creates) THEN
            PERFORM wb.map_refuse('created needs writes and creates: only an insert sets that column');
        END IF;
        bumps := pg_catalog.array_append(bumps, created);
    END IF;
    m := wb.map_from_arguments(pattern, "table", fields, reads, value, writes, creates,
        deletes::pg_catalog.text, expires, version, bumps, listed);
    m := wb.map_fit(wb.map_add_arguments(m, watch, created));
    PERFORM wb.map_refuse_seconds(m);
    m.time_zone := wb.map_choose_zone(m, time_zone);
    m := wb.map_store(m, replaces);
    PERFORM wb.map_next_generation();
    PERFORM wb.map_keep_older_nodes_out(m);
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
    'columns without a zone; by default that of the replaced mapping, or else of this session.';
