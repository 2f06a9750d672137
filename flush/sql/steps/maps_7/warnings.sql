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
-- The caller's zone stands for the application's. Half a year from now, summer time has begun or ended.
SELECT format('%s.%I has no time zone: the cache''s clock is UTC there, but this session''s is %s; unless '
           'the application writes UTC, too, make it timestamptz', wb.map_table_name(m), attname,
           current_setting('TimeZone'))
  FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
 WHERE m.writes AND attrelid = t.oid
   AND (extract(timezone FROM now()) <> 0 OR extract(timezone FROM now() + interval '6 months') <> 0)
   AND (attnum IN (SELECT number FROM unnest(t.columns)
                    WHERE role IN ('expires', 'deletes', 'bumps', 'created') AND type = 'timestamp'::regtype)
        OR m.creates AND atttypid = ANY ('{timestamp, date, time}'::regtype[])
           AND pg_get_expr(adbin, adrelid) ~* 'now[(]|_timestamp|current_(date|time)|localtime'
           AND pg_get_expr(adbin, adrelid) !~* 'timezone[(]|at time zone')
$$;
