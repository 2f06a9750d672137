-- Raise an error from within a statement that writes a mapped table (table_write_sql.c).
CREATE FUNCTION wb.map_refuse_row(p_sqlstate text, p_message text) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    RAISE EXCEPTION USING ERRCODE = p_sqlstate, MESSAGE = p_message;
END
$$;
