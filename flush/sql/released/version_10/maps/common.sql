-- What all files here use. All functions run with their caller's rights. Those named map_* are internal.

-- This schema, and the role that nodes are assumed to use: that of wb.allow_flush, or else the owner. Unlike
-- a stored name, a grant follows its role through a rename.
CREATE OR REPLACE FUNCTION wb.map_home(OUT schema regnamespace, OUT nodes regrole)
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    SELECT relnamespace, coalesce((
               SELECT a.grantee FROM pg_attribute, aclexplode(attacl) WITH ORDINALITY AS a
                WHERE attrelid = c.oid AND attname = 'readable_from' AND a.privilege_type = 'UPDATE'
                  AND a.grantee <> 0 ORDER BY a.ordinality DESC LIMIT 1), relowner)
      INTO schema, nodes FROM pg_class AS c WHERE c.oid = 'wb.meta'::regclass;
END
$$;

CREATE OR REPLACE FUNCTION wb.map_owner() RETURNS regrole
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT relowner FROM pg_class WHERE oid = 'wb.meta'::regclass
$$;

CREATE OR REPLACE FUNCTION wb.map_table_name(m wb.mapping) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT format('%I.%I', m.table_schema, m.table_name)
$$;

-- NULL if the table is gone. Unlike to_regclass, this needs no right on its schema.
CREATE OR REPLACE FUNCTION wb.map_table_oid(m wb.mapping) RETURNS oid
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (SELECT oid FROM pg_class WHERE relname = m.table_name
               AND relnamespace = (SELECT oid FROM pg_namespace WHERE nspname = m.table_schema));
END
$$;

CREATE OR REPLACE FUNCTION wb.map_find(p_pattern text) RETURNS wb.mapping
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    m wb.mapping;
BEGIN
    SELECT * INTO m FROM wb.mapping WHERE pattern = p_pattern;
    IF NOT FOUND THEN
        RAISE undefined_object USING MESSAGE = format(
            'no mapping has the pattern %L: see %s.maps', p_pattern, (wb.map_home()).schema);
    END IF;
    RETURN m;
END
$$;

-- Raise an error, with format()'s arguments.
CREATE OR REPLACE FUNCTION wb.map_refuse(p_format text, VARIADIC p_texts text[] DEFAULT '{}') RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RAISE invalid_parameter_value USING MESSAGE = format(p_format, VARIADIC p_texts);
END
$$;
