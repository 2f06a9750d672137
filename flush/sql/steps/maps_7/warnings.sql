-- More of what works, but may surprise (maps/warnings.sql).

ALTER FUNCTION wb.map_warnings RENAME TO map_warnings_6;
CREATE FUNCTION wb.map_warnings(m wb.mapping, t wb.map_table) RETURNS SETOF text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT replace(wb.map_warnings_6(m, t), 'give it a default, or say',
           'give it a default, name it in created if it is the time of the insert, or say')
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
