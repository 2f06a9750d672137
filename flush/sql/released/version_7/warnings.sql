-- More of what works, but may surprise (version_6/warnings.sql).

-- No key names the row of an event, so no pattern can bring its children into its slot.
ALTER FUNCTION wb.map_slot_warnings RENAME TO map_slot_warnings_6;
CREATE FUNCTION wb.map_slot_warnings(child wb.mapping, parent wb.mapping) RETURNS SETOF text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT wb.map_slot_warnings_6(wb.map_as_written(child), parent) WHERE NOT parent.appends
$$;

ALTER FUNCTION wb.map_warnings RENAME TO map_warnings_6;
CREATE FUNCTION wb.map_warnings(m wb.mapping, t wb.map_table) RETURNS SETOF text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT replace(wb.map_warnings_6(wb.map_as_written(m), t), 'give it a default, or say',
           'give it a default, name it in created if it is the time of the insert, or say')
 WHERE NOT m.appends
UNION ALL
SELECT wb.map_slot_warnings(m, parent) FROM wb.mapping AS parent WHERE m.appends
UNION ALL
SELECT format('%s.%I is NOT NULL without a default, and no event can fill it: all events stay in quarantine; '
           'give it a default, or name it in appends or stamps', wb.map_table_name(m), attname)
  FROM pg_attribute JOIN pg_type ON oid = atttypid
 WHERE m.appends AND attrelid = t.oid AND attnum > 0 AND (attnotnull OR typnotnull) AND NOT atthasdef
   AND attidentity = '' AND typdefaultbin IS NULL AND attname <> ALL (m.columns)
UNION ALL
SELECT format('%s.%I was widened, and the keys follow: map it again with replaces => true, which records '
           'that, and finds keys of the new range that were stored as ordinary ones',
           wb.map_table_name(m), m.columns[i])
  FROM generate_subscripts(m.key_types, 1) AS i WHERE wb.map_key_type(m, t.columns[i], i) <> m.key_types[i]
UNION ALL
-- The caller's zone stands for the application's.
SELECT format('%s has no time zone: the cache''s clock is UTC there, but this session''s is %s; map it again '
           'with time_zone => %2$L, or with ''UTC'' if the application stores that', columns, zone)
  FROM wb.map_local_columns(m, t) AS columns, wb.map_zone_name(current_setting('TimeZone')) AS zone
 WHERE m.time_zone IS NULL AND columns IS NOT NULL AND zone <> 'UTC'
$$;

-- Before m replaces a mapping: an older call of wb.map that runs again must not lose counts in silence.
CREATE FUNCTION wb.map_warn_of_dropped_adds(m wb.mapping) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    name text;
BEGIN
    FOR name IN SELECT counter FROM wb.mapping AS o, unnest(o.adds) AS counter
                 WHERE wb.map_table_name(o) = wb.map_table_name(m) AND counter <> ALL (m.adds)
                   AND m.writes AND NOT m.appends AND m.roles[array_position(m.columns, counter)] = 'fields'
    LOOP
        RAISE WARNING '%.% is no longer in adds: increments now overwrite what others add to it',
            wb.map_table_name(m), quote_ident(name);
    END LOOP;
END
$$;
