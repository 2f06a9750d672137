-- Columns that fit, although version 6 refused them (maps/problems.sql).

ALTER FUNCTION wb.map_column_problem RENAME TO map_column_problem_6;
CREATE FUNCTION wb.map_column_problem(m wb.mapping, c wb.map_column, i int) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF c.role IN ('expires', 'deletes') AND c.type = 'timestamp'::regtype THEN
        c.type := 'timestamptz'::regtype; -- the nodes' sessions convert between the two in UTC
    ELSIF c.role = 'key' AND (wb.map_key_type(m, c, i) <> m.key_types[i]
                              OR m.key_types[i] = 'text' AND c.type = 'text'::regtype) THEN
        c.declared_type := m.declared_key_types[i]; -- each key still means its row
    END IF;
    RETURN replace(wb.map_column_problem_6(m, c, i), 'a timestamptz column',
        'a timestamptz or timestamp column');
END
$$;
