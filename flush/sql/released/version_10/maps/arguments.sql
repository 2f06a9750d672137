-- From the arguments of wb.map to a row of table mapping, and back. Refuses arguments that fit no table.

-- The columns that an argument names. An item of fields, reads or appends is a column, field=column, or *.
-- For *, generated columns are only read, and events leave them out. A merge, such as adds, takes no *.
CREATE OR REPLACE FUNCTION wb.map_items(p_table oid, p_role text, p_items text[])
RETURNS TABLE (role text, field text, name text, starred boolean)
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    is_merge boolean := p_role IN ('adds', 'nonnegative', 'highest', 'lowest', 'once', 'follows');
    item text;
BEGIN
    IF is_merge AND '*' = ANY (p_items) THEN
        PERFORM wb.map_refuse('%s does not take *: name each %s', p_role,
            CASE p_role WHEN 'adds' THEN 'counter' ELSE 'column' END);
    END IF;
    FOREACH item IN ARRAY coalesce(p_items, '{}') LOOP
        IF item IS NULL OR octet_length(item) NOT BETWEEN 1 AND 256 THEN
            PERFORM wb.map_refuse('%s: each item must have 1 to 256 bytes, and not be NULL', p_role);
        ELSIF p_role IN ('key', 'value') THEN
            RETURN QUERY SELECT CASE p_role WHEN 'value' THEN 'fields' ELSE p_role END, item, item, false;
        ELSIF p_role NOT IN ('fields', 'reads', 'appends') AND NOT is_merge THEN
            RETURN QUERY SELECT p_role, NULL, item, false;
        ELSIF item = '*' THEN
            RETURN QUERY SELECT CASE WHEN attgenerated = '' AND attidentity = '' THEN p_role ELSE 'reads' END,
                                attname::text, attname::text, true
                           FROM pg_attribute WHERE attrelid = p_table AND attnum > 0 AND NOT attisdropped
                            AND (p_role <> 'appends' OR attgenerated = '' AND attidentity = '')
                          ORDER BY attnum;
        ELSIF strpos(item, '=') <= 1
              OR EXISTS (SELECT FROM pg_attribute WHERE attrelid = p_table AND attname = item) THEN
            RETURN QUERY SELECT p_role, item, item, false;
        ELSE
            RETURN QUERY SELECT p_role, split_part(item, '=', 1), substr(item, strpos(item, '=') + 1), false;
        END IF;
    END LOOP;
END
$$;

-- The limits are those of proto/maps/maps.h. A column may be in reads and also have a role without a field.
CREATE OR REPLACE FUNCTION wb.map_check_arguments(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF cardinality(array_positions(m.roles, 'fields')) > 56 THEN
        PERFORM wb.map_refuse('fields has at most 56 columns: name the others in reads');
    ELSIF cardinality(array_remove(m.fields, NULL)) > 256 THEN
        PERFORM wb.map_refuse('a mapping has at most 256 fields, with those of the key and of reads');
    ELSIF 'expires' = ANY (m.roles) AND NOT m.deletes THEN
        PERFORM wb.map_refuse('expires needs writes and deletes: the cluster deletes expired rows');
    ELSIF 'bumps' = ANY (m.roles) AND NOT m.writes THEN
        PERFORM wb.map_refuse('bumps needs writes');
    END IF;
    PERFORM wb.map_refuse('column "%s" is named twice (%s): name it once', name, string_agg(role, ', '))
       FROM unnest(m.columns, m.roles, m.fields) AS c (name, role, field)
      GROUP BY name HAVING count(field) > 1 OR count(*) FILTER (WHERE role <> 'reads') > 1;
    PERFORM wb.map_refuse('field "%s" is named twice: give one column another name, as field=column', field)
       FROM unnest(m.fields) AS field GROUP BY field HAVING count(field) > 1;
END
$$;

-- p_named has the arguments of wb.map that name columns.
CREATE OR REPLACE FUNCTION wb.map_check_members(p_named jsonb, p_listed boolean, p_moves boolean) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.map_refuse('members cannot be combined with %s: %s', argument, CASE
                WHEN argument IN ('appends', 'stamps') THEN 'members are not events'
                ELSE 'a collection has no row of its own for that column' END)
       FROM unnest('{appends, stamps, expires, version}'::text[]) AS argument WHERE p_named ? argument;
    PERFORM wb.map_refuse('%s must name a column', key) FROM jsonb_each_text(p_named)
      WHERE key IN ('members', 'score') AND octet_length(value) NOT BETWEEN 1 AND 256;
    IF p_named ?& '{score, value}' THEN
        PERFORM wb.map_refuse('say either score for a sorted set, or value for a hash');
    ELSIF p_listed THEN
        PERFORM wb.map_refuse('members cannot be combined with listed: list the collections with SQL');
    ELSIF p_moves THEN
        PERFORM wb.map_refuse('members cannot be combined with moves: insert the members with SQL, and '
            'delete the keys');
    END IF;
END
$$;

-- p_named has the arguments of wb.map that name columns.
CREATE OR REPLACE FUNCTION wb.map_check_appends(p_named jsonb, p_inserts boolean, p_listed boolean,
    p_moves boolean)
RETURNS void LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.map_refuse('appends cannot be combined with %s: %s', argument, CASE
                WHEN argument IN ('bumps', 'created') THEN 'stamps names a column for the time of an event'
                ELSE 'the cache only inserts events, and never reads, updates or deletes them' END)
       FROM jsonb_object_keys(p_named - '{appends, stamps}'::text[]) AS argument;
    IF NOT p_inserts THEN
        PERFORM wb.map_refuse('appends needs writes and creates: each event is a new row');
    ELSIF p_listed THEN
        PERFORM wb.map_refuse('appends cannot be combined with listed: events are read with SQL');
    ELSIF p_moves THEN
        PERFORM wb.map_refuse('appends cannot be combined with moves: a stored key is not an event');
    END IF;
END
$$;

-- Set the columns, roles, fields, adds and merges of m. p_arguments has an item or an array of them for each
-- role. A merged column that fields or value has named already keeps its place and the name of its field.
CREATE OR REPLACE FUNCTION wb.map_name_columns(m wb.mapping, p_table oid, p_arguments jsonb)
RETURNS wb.mapping LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    merges text[] := '{adds, nonnegative, highest, lowest, once, follows}';
    places text[] := '{key, value, fields}' || merges
        || '{appends, reads, expires, version, deletes, bumps, created, stamps}';
    twice text;
BEGIN
    WITH items AS (
        SELECT i.*, row_number() OVER (
                   ORDER BY array_position(places, i.role), array_position(places, a.key), i.ordinality) AS n
          FROM jsonb_each(p_arguments) AS a,
               wb.map_items(p_table, a.key, ARRAY(
                   SELECT item #>> '{}' FROM jsonb_path_query(a.value, 'strict $.**') AS item
                    WHERE jsonb_typeof(item) <> 'array')) WITH ORDINALITY AS i)
    SELECT array_agg(name ORDER BY n), array_agg(role ORDER BY n), array_agg(field ORDER BY n),
           ARRAY(SELECT DISTINCT name FROM items WHERE role IN ('adds', 'nonnegative') ORDER BY 1),
           (SELECT coalesce(jsonb_object_agg(name, role), '{}') FROM items WHERE role = ANY (merges[2:])),
           (SELECT format('"%s" is named twice (%s)', name, string_agg(role, ', ' ORDER BY n)) FROM items
             WHERE role = ANY (merges) GROUP BY name
            HAVING count(DISTINCT replace(role, 'nonnegative', 'adds')) > 1 LIMIT 1)
      INTO m.columns, m.roles, m.fields, m.adds, m.merges, twice
      FROM items AS i
     WHERE NOT EXISTS (
           SELECT FROM items AS o WHERE o.name = i.name AND NOT o.starred
              AND (i.starred OR i.field IN (i.name, o.field) AND i.role = ANY (merges)
                                AND (o.role = 'fields' OR (i.role, o.role) = ('nonnegative', 'adds'))));
    IF twice IS NOT NULL THEN
        PERFORM wb.map_refuse('column %s: name it once', twice);
    ELSIF m.appends AND ('appends' = ANY (m.roles)) IS NOT TRUE THEN
        PERFORM wb.map_refuse('appends needs at least one column that events fill');
    ELSIF m.is_string AND m.roles && merges THEN
        PERFORM wb.map_refuse('with value, %s can only name that column: say fields for a hash', role)
           FROM unnest(m.roles) AS role WHERE role = ANY (merges);
    ELSIF cardinality(array_positions(m.roles, 'appends')) > 56 THEN
        PERFORM wb.map_refuse('appends has at most 56 columns: leave some out, or gather them in a jsonb');
    ELSIF m.roles && merges
          AND (SELECT count(*) FROM unnest(m.roles) AS r WHERE r = 'fields' OR r = ANY (merges)) > 56 THEN
        PERFORM wb.map_refuse('a mapping writes at most 56 columns: name the others in reads');
    END IF;
    PERFORM wb.map_check_arguments(m);
    m.roles := ARRAY(SELECT CASE WHEN role = ANY (merges) OR role = 'appends' THEN 'fields' ELSE role END
                       FROM unnest(m.roles) AS role);
    RETURN m;
END
$$;

CREATE OR REPLACE FUNCTION wb.map_has_follows(m wb.mapping) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT m.merges @? '$.* ? (@ == "follows")'
$$;

-- With a value behind it, the condition that the row beats that value. NULL unless one column is compared.
CREATE OR REPLACE FUNCTION wb.map_beats_sql(m wb.mapping) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT min(format('%I OPERATOR(pg_catalog.%s)', key, CASE value WHEN 'highest' THEN '>' ELSE '<' END))
  FROM jsonb_each_text(m.merges) WHERE value IN ('highest', 'lowest') HAVING count(*) = 1
$$;

-- For a mapping whose columns are named.
CREATE OR REPLACE FUNCTION wb.map_check_merges(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.map_refuse('from_zero names "%s", which is no column of adds', name)
       FROM unnest(m.from_zero) AS name WHERE (name = ANY (m.adds)) IS NOT TRUE;
    PERFORM wb.map_refuse('discards takes orphans and duplicates, but not "%s"', word)
       FROM unnest(m.discards) AS word WHERE (word IN ('orphans', 'duplicates')) IS NOT TRUE;
    PERFORM wb.map_refuse('%s needs writes: to only show a column, name it in reads', value)
       FROM jsonb_each_text(m.merges) WHERE NOT m.writes;
    IF m.discards <> '{}' AND NOT m.writes THEN
        PERFORM wb.map_refuse('discards needs writes');
    ELSIF m.merges @? '$.* ? (@ == "once")' AND NOT m.creates THEN
        PERFORM wb.map_refuse('once needs creates: only an insert sets such a column');
    ELSIF (m.is_string OR m.collection <> 'set')
          AND m.merges ->> m.columns[cardinality(m.key_types) + 1] = 'once' THEN
        PERFORM wb.map_refuse('once cannot name the column of value or score: use SET NX, HSETNX or ZADD NX');
    ELSIF wb.map_has_follows(m) AND wb.map_beats_sql(m) IS NULL THEN
        PERFORM wb.map_refuse('follows needs exactly one column in highest or lowest');
    ELSIF m.collection <> 'set' AND m.merges ->> m.columns[cardinality(m.key_types) + 1] = 'follows' THEN
        PERFORM wb.map_refuse('follows cannot name the column of value or score, which is written alone');
    END IF;
END
$$;

-- Has a member more columns than its score or value?
CREATE OR REPLACE FUNCTION wb.map_has_member_fields(m wb.mapping) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT m.collection IS NOT NULL
   AND cardinality(array_remove(m.fields, NULL)) > cardinality(m.key_types) + (m.collection <> 'set')::int
$$;

-- A mapping without its id, and without what it must remember of its columns. p_columns has the arguments
-- that name columns, but for deletes.
CREATE OR REPLACE FUNCTION wb.map_from_arguments(p_pattern text, p_table regclass, p_columns jsonb,
    p_writes boolean, p_creates boolean, p_deletes text, p_listed boolean, p_watch boolean,
    p_moves boolean) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    m wb.mapping;
    keys text[];
    named jsonb := jsonb_strip_nulls(
        p_columns || jsonb_build_object('deletes', nullif(nullif(p_deletes, 'true'), 'false')));
BEGIN
    SELECT nspname, relname INTO m.table_schema, m.table_name
      FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = relnamespace WHERE c.oid = p_table;
    m.collection := CASE WHEN NOT named ? 'members' THEN NULL
                         WHEN named ? 'score' THEN 'zset' WHEN named ? 'value' THEN 'hash' ELSE 'set' END;
    m.is_string := named ? 'value' AND m.collection IS NULL;
    m.appends := named ? 'appends';
    m.braced := false;
    IF num_nulls(p_pattern, m.table_name, p_writes, p_creates, p_deletes, p_listed) > 0 THEN
        PERFORM wb.map_refuse('pattern, table, writes, creates, deletes and listed must not be NULL');
    ELSIF p_watch IS NULL THEN
        PERFORM wb.map_refuse('watch must not be NULL');
    ELSIF m.collection IS NOT NULL THEN
        PERFORM wb.map_check_members(named, p_listed, p_moves);
    ELSIF named ? 'score' THEN
        PERFORM wb.map_refuse('score needs members: name the column that has the members of the sorted set');
    ELSIF m.appends THEN
        PERFORM wb.map_check_appends(named, p_writes AND p_creates, p_listed, p_moves);
    ELSIF named ? 'stamps' THEN
        PERFORM wb.map_refuse('stamps needs appends: for the time at which a row is inserted, say created');
    ELSIF (CASE WHEN m.is_string THEN named ?| '{fields, reads}'
                ELSE NOT named ?| '{fields, reads, adds, nonnegative, highest, lowest, once, follows}'
           END) THEN
        PERFORM wb.map_refuse('name the columns that clients may see: either fields and reads for a hash, '
            'or value for a string; or appends for a table of events; or members for a collection');
    END IF;
    IF named ? 'created' AND NOT (p_writes AND p_creates) THEN
        PERFORM wb.map_refuse('created needs writes and creates: only an insert sets that column');
    ELSIF named -> 'adds' <> '[]' AND NOT p_writes THEN
        PERFORM wb.map_refuse('adds needs writes: to only show a counter, name it in reads');
    END IF;
    IF m.appends THEN
        SELECT * INTO m.literals, keys FROM wb.map_parse_outer(p_pattern, 'an event', 'stream');
    ELSIF m.collection IS NOT NULL THEN
        SELECT * INTO m.literals, keys, m.braced FROM wb.map_parse_members(p_pattern, named ->> 'members');
        named := named - '{members, score}'::text[]
            || jsonb_strip_nulls(jsonb_build_object('value', named -> 'score'));
    ELSE
        SELECT * INTO m.literals, keys FROM wb.map_parse(p_pattern);
    END IF;
    m.pattern := p_pattern;
    m.writes := p_writes;
    m.creates := p_writes AND p_creates;
    m.deletes := p_writes AND p_deletes <> 'false' AND NOT m.appends;
    m.listed := p_listed;
    m.watch := p_watch AND NOT m.appends;
    m.forgotten := 0;
    RETURN wb.map_name_columns(m, p_table, named || jsonb_build_object('key', keys));
END
$$;

-- A collection would have to be loaded whole again and again, and could not serve during an outage.
CREATE OR REPLACE FUNCTION wb.map_set_max_age(m wb.mapping, p_seconds numeric) RETURNS wb.mapping
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF p_seconds IS NULL THEN
        RETURN m;
    ELSIF p_seconds NOT BETWEEN 0.1 AND 86400 THEN
        PERFORM wb.map_refuse('max_age is in seconds, from 0.1 to 86400');
    ELSIF m.appends THEN
        PERFORM wb.map_refuse('appends needs no max_age: events have no copies, and no triggers');
    ELSIF m.collection IS NOT NULL THEN
        PERFORM wb.map_refuse('max_age cannot be combined with members: leave it out, so that triggers '
            'report each changed member');
    END IF;
    m.max_age_ms := p_seconds * 1000;
    m.watch := false;
    RETURN m;
END
$$;

-- The call that creates the mapping, whether it exists or not. A merged column appears in fields, too,
-- which keeps the order of the fields.
CREATE OR REPLACE FUNCTION wb.map_call(m wb.mapping) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN format('SELECT %s.map(%s);', (wb.map_home()).schema, concat_ws(', ',
        quote_literal(m.pattern), quote_literal(wb.map_table_name(m)),
        CASE WHEN m.collection IS NOT NULL THEN format('members => %L', m.columns[cardinality(m.key_types)])
             WHEN NOT m.roles && '{fields, reads}' THEN 'fields => ''{}''' END,
        (SELECT string_agg(format('%s => %L', argument,
                    CASE WHEN argument IN ('fields', 'appends', 'reads', 'bumps') THEN items::text
                         ELSE name END), ', ' ORDER BY place)
           FROM (SELECT CASE WHEN role <> 'fields' THEN role WHEN m.appends THEN 'appends'
                             WHEN n > cardinality(m.key_types) + 1 THEN role
                             WHEN m.is_string OR m.collection = 'hash' THEN 'value'
                             WHEN m.collection = 'zset' THEN 'score' ELSE role END AS argument,
                        min(n) AS place, min(name) AS name,
                        array_agg(concat(CASE WHEN field <> name OR name = '*' THEN field || '=' END, name)
                                  ORDER BY n) AS items
                   FROM unnest(m.columns, m.roles, m.fields) WITH ORDINALITY AS c (name, role, field, n)
                  WHERE role <> 'key' GROUP BY 1) AS arguments),
        'adds => ' || quote_literal(nullif(array_replace(m.adds, '*', '*=*'), '{}')),
        (SELECT string_agg(format('%s => %L', value, array_replace(names, '*', '*=*')), ', ' ORDER BY value)
           FROM (SELECT value, array_agg(key) AS names FROM jsonb_each_text(m.merges) GROUP BY 1) AS merges),
        'from_zero => ' || quote_literal(m.from_zero), 'discards => ' || quote_literal(m.discards),
        'sequence => ' || quote_literal(coalesce(
            quote_ident(m.sequence[1]) || '.' || quote_ident(m.sequence[2]), m.sequence[1])),
        CASE WHEN NOT m.writes THEN 'writes => false' END,
        CASE WHEN m.writes AND NOT m.creates THEN 'creates => false' END,
        CASE WHEN m.writes AND NOT m.deletes AND NOT m.appends THEN 'deletes => false' END,
        CASE WHEN m.listed THEN 'listed => true' END,
        CASE WHEN m.max_age_ms IS NOT NULL THEN 'max_age => ' || trim_scale(m.max_age_ms / 1000.0)
             WHEN NOT m.watch AND NOT m.appends THEN 'watch => false' END,
        'time_zone => ' || quote_literal(m.time_zone),
        'replaces => true'));
END
$$;
