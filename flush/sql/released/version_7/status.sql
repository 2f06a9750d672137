-- Counters, events and collections in what people read of the mappings (version_6/status.sql,
-- version_6/map.sql).

-- The names of the fields that are counters.
CREATE FUNCTION wb.map_counter_fields(m wb.mapping) RETURNS text[]
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT ARRAY(SELECT m.fields[i] FROM generate_subscripts(m.columns, 1) AS i
              WHERE m.columns[i] = ANY (m.adds) ORDER BY i)
$$;

CREATE OR REPLACE VIEW wb.maps AS
SELECT (m).pattern, wb.map_table_name(m) AS table_name, pg_catalog.array_remove((m).fields, NULL) AS fields,
       (m).writes, (m).creates, (m).deletes, (m).listed,
       pg_catalog.split_part(wb.map_watch_status(m), ':', 1) AS watch, problem[2] AS broken,
       NOT EXISTS (SELECT FROM wb.flush_state, wb.meta WHERE epoch <= maps_epochs[group_id + 1]) AS acquired,
       wb.map_call(m) AS call, wb.map_counter_fields(m) AS adds, (m).appends, (m).collection,
       CASE WHEN (m).collection IS NOT NULL THEN (m).columns[pg_catalog.cardinality((m).key_types)] END
           AS members
  FROM wb.map_describe((wb.map_home()).nodes);
COMMENT ON COLUMN wb.maps.watch IS 'watched, or UNWATCHED: what others change in the table is not seen while '
    'its key is in memory. NULL with appends.';
COMMENT ON COLUMN wb.maps.adds IS 'The fields that are counters.';
COMMENT ON COLUMN wb.maps.appends IS 'The keys are streams, and each of their events is a new row.';
COMMENT ON COLUMN wb.maps.collection IS 'hash, set or zset if each member of a key is a row; else NULL.';
COMMENT ON COLUMN wb.maps.members IS 'The column with the members. That of the score or value ends fields.';

ALTER FUNCTION wb.map_summary RENAME TO map_summary_6;
CREATE FUNCTION wb.map_summary(m wb.mapping, p_moved bigint) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT CASE WHEN m.appends
    THEN format('XADD %s inserts into %s (%s)', m.pattern, wb.map_table_name(m),
            array_to_string(m.fields, ', '))
        || coalesce('; ' || m.columns[array_position(m.roles, 'stamps')] || ' gets its time', '')
    ELSE CASE WHEN m.collection IS NULL THEN wb.map_summary_6(m, p_moved)
              ELSE format('%s is a %s whose members are rows of %s (%s); %s', m.pattern,
                       replace(m.collection, 'zset', 'sorted set'), wb.map_table_name(m),
                       array_to_string(m.fields[cardinality(m.key_types):], ', '),
                       CASE WHEN NOT m.writes THEN 'read only' WHEN NOT m.deletes THEN 'removals are refused'
                            WHEN 'deletes' = ANY (m.roles) THEN 'a removal marks the row as deleted'
                            ELSE 'a removal deletes the row' END) END
        || coalesce('; increments add to ' || nullif(array_to_string(wb.map_counter_fields(m), ', '), ''), '')
    END
$$;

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
