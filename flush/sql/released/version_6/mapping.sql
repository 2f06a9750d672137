-- What wb.map stores. Tables and columns are found by name, which survives dump and restore.
CREATE TABLE wb.mapping (
    id bigint PRIMARY KEY,
    pattern text NOT NULL UNIQUE,
    table_schema text NOT NULL,
    table_name text NOT NULL,
    is_string boolean NOT NULL,
    writes boolean NOT NULL,
    creates boolean NOT NULL,
    deletes boolean NOT NULL,
    listed boolean NOT NULL,
    columns text[] NOT NULL,
    roles text[] NOT NULL,
    fields text[] NOT NULL,
    literals text[] NOT NULL,
    key_types text[] NOT NULL,
    declared_key_types text[] NOT NULL,
    numbers int[] NOT NULL,
    numbers_of oid NOT NULL,
    bytes int NOT NULL,
    forgotten bigint NOT NULL);

COMMENT ON TABLE wb.mapping IS 'What map() has stored; see view maps. Never change it by hand.';
COMMENT ON COLUMN wb.mapping.columns IS 'First those of the key, then the other fields, then the rest.';
COMMENT ON COLUMN wb.mapping.roles IS
    'For each column: key, or the argument that named it (fields, reads, expires, version, deletes, bumps).';
COMMENT ON COLUMN wb.mapping.fields IS 'For each column: the name of its field, or NULL.';
COMMENT ON COLUMN wb.mapping.literals IS 'The pattern before, between and after its placeholders.';
COMMENT ON COLUMN wb.mapping.key_types IS 'For each placeholder: text, int2, int4, int8, uuid or date.';
COMMENT ON COLUMN wb.mapping.numbers IS
    'For each column: its attnum, to recognize it after a rename. Valid if numbers_of is the table''s oid.';
COMMENT ON COLUMN wb.mapping.bytes IS 'Its size in the cluster''s log when it was created.';
COMMENT ON COLUMN wb.mapping.forgotten IS 'How often forget() was called.';

-- This schema, and the role that nodes are assumed to use.
CREATE FUNCTION wb.map_home(OUT schema regnamespace, OUT nodes regrole)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT relnamespace, relowner FROM pg_class WHERE oid = (SELECT tableoid FROM wb.meta)
$$;

CREATE FUNCTION wb.map_table_name(m wb.mapping) RETURNS text
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT format('%I.%I', m.table_schema, m.table_name)
$$;

-- NULL if the table is gone. Unlike to_regclass, this needs no right on its schema.
CREATE FUNCTION wb.map_table_oid(m wb.mapping) RETURNS oid
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (SELECT oid FROM pg_class WHERE relname = m.table_name
               AND relnamespace = (SELECT oid FROM pg_namespace WHERE nspname = m.table_schema));
END
$$;

CREATE FUNCTION wb.map_find(p_pattern text) RETURNS wb.mapping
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
CREATE FUNCTION wb.map_refuse(p_format text, VARIADIC p_texts text[] DEFAULT '{}') RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RAISE invalid_parameter_value USING MESSAGE = format(p_format, VARIADIC p_texts);
END
$$;
