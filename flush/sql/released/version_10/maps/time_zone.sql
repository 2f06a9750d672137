-- The application's time zone. The statements that write a mapping's table run in it, so that defaults and
-- triggers store the times that they store for the application. Clients' texts stay in UTC.

-- The name under which a zone is stored. AT TIME ZONE would take CET and its like for abbreviations, which
-- have no summer time. The function's SET clause restores the caller's zone.
CREATE OR REPLACE FUNCTION wb.map_zone_name(p_zone text) RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET TimeZone = 'UTC' AS $$
DECLARE
    name text;
BEGIN
    name := set_config('TimeZone', p_zone, true);
    RETURN CASE
        WHEN (SELECT bool_and(extract(timezone FROM now() + make_interval(months => n)) = 0)
                FROM generate_series(0, 11) AS n) THEN 'UTC'
        WHEN name IN ('CET', 'MET') THEN 'Europe/Brussels'
        WHEN name = 'EET' THEN 'Europe/Athens'
        WHEN name = 'WET' THEN 'Europe/Lisbon'
        ELSE name END;
EXCEPTION WHEN invalid_parameter_value THEN
    PERFORM wb.map_refuse('time_zone %L is unknown: take a name from pg_timezone_names', p_zone);
END
$$;

-- The table's columns that get the time of a write, and have no zone; NULL if there are none.
CREATE OR REPLACE FUNCTION wb.map_local_columns(m wb.mapping, t wb.map_table) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT wb.map_table_name(m) || ' (' || string_agg(quote_ident(attname), ', ' ORDER BY attnum) || ')'
  FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
 WHERE m.writes AND attrelid = t.oid
   AND (attnum IN (SELECT number FROM unnest(t.columns)
                    WHERE role IN ('expires', 'deletes', 'bumps', 'created', 'stamps')
                      AND type = ANY ('{timestamp, date}'::regtype[]))
        OR m.creates AND atttypid = ANY ('{timestamp, date, time}'::regtype[])
           AND pg_get_expr(adbin, adrelid) ~* 'now[(]|_timestamp|current_(date|time)|localtime'
           AND pg_get_expr(adbin, adrelid) !~* 'timezone[(]|at time zone')
$$;

-- The zone for a new mapping: the one given, or that of the mapping that it replaces, or the caller's.
CREATE OR REPLACE FUNCTION wb.map_choose_zone(m wb.mapping, p_zone text) RETURNS text
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    zone text;
    callers text := nullif(wb.map_zone_name(current_setting('TimeZone')), 'UTC');
    t wb.map_table;
    columns text;
BEGIN
    IF p_zone ~ '^ *[A-Za-z]*[+-][0-9]' THEN
        PERFORM wb.map_refuse('time_zone %L is an offset, which PostgreSQL may count westward: take a name '
            'from pg_timezone_names, such as Europe/Paris', p_zone);
    ELSIF p_zone IS NOT NULL THEN
        RETURN wb.map_zone_name(p_zone);
    END IF;
    t := wb.map_facts(m, (wb.map_home()).nodes);
    SELECT o.time_zone INTO zone FROM wb.mapping AS o
     WHERE o.writes AND (o.pattern = m.pattern OR wb.map_table_name(o) = wb.map_table_name(m))
     ORDER BY o.pattern <> m.pattern LIMIT 1;
    -- A wrong guess would delete rows hours before their time.
    IF zone IS NULL AND callers IS NOT NULL
       AND (t.columns[array_position(m.roles, 'expires')]).type = 'timestamp'::regtype THEN
        PERFORM wb.map_refuse('expires is a timestamp without time zone: say time_zone => %L if the '
            'application stores local time there, or time_zone => ''UTC'', as for Rails and Prisma', callers);
    END IF;
    IF FOUND OR NOT m.writes THEN
        RETURN zone;
    END IF;
    zone := callers;
    columns := wb.map_local_columns(m, t);
    IF zone IS NOT NULL AND columns IS NOT NULL THEN
        RAISE WARNING '% has no time zone: the cache takes this session''s, %; if the application stores UTC '
            'there, as Rails and Prisma do, map it again with time_zone => ''UTC''', columns, zone;
    END IF;
    RETURN zone;
END
$$;
