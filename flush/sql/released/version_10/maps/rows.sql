-- What the statements call that read and write mapped tables (flush/tables/).

-- Raise an error from within a statement that writes a mapped table.
CREATE OR REPLACE FUNCTION wb.map_refuse_row(p_sqlstate text, p_message text)
RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    RAISE EXCEPTION USING ERRCODE = p_sqlstate, MESSAGE = p_message;
END
$$;

-- For statements that run in a mapping's zone: a client's text as a value of p_type's type, and back.
CREATE OR REPLACE FUNCTION wb.map_from_utc_text(p_text text, p_type anyelement) RETURNS anyelement
LANGUAGE plpgsql STABLE SET TimeZone = 'UTC' AS $$
BEGIN
    RETURN p_text;
END
$$;

CREATE OR REPLACE FUNCTION wb.map_to_utc_text(p_value anyelement) RETURNS text
LANGUAGE plpgsql STABLE STRICT SET TimeZone = 'UTC' AS $$
BEGIN
    RETURN p_value::pg_catalog.text;
END
$$;

-- For SCHEMA_TRUST_POLICIES. The lock keeps the policies as they are until the transaction ends. An unused
-- WITH query takes it: LOCK TABLE would need a right on the whole table.
CREATE OR REPLACE FUNCTION wb.map_policies_show_all(p_table regclass) RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET row_security = on AS $$
BEGIN
    IF NOT row_security_active(p_table) THEN
        RETURN false;
    END IF;
    EXECUTE format('WITH unused AS (SELECT FROM %s) SELECT', p_table);
    RETURN wb.map_lacking_policy(p_table, quote_ident(current_user)::regrole, 'r') IS NULL;
END
$$;
