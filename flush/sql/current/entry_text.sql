-- Table entry as text, for people.

-- Bytes as entry.fields has them (flush/fields_json.h): valid text as it is, all else as \x and hexadecimal
-- digits. A character that the database's encoding lacks counts as invalid.
CREATE OR REPLACE FUNCTION wb.entry_escape(p_bytes bytea) RETURNS text
LANGUAGE plpgsql STABLE STRICT SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    mark text := E'\\x';
BEGIN
    IF substr(p_bytes, 1, 2) = convert_to(mark, 'UTF8') THEN
        RETURN mark || encode(p_bytes, 'hex');
    END IF;
    RETURN convert_from(p_bytes, 'UTF8');
EXCEPTION WHEN character_not_in_repertoire OR untranslatable_character THEN
    RETURN mark || encode(p_bytes, 'hex');
END
$$;

-- A view would read the table with its owner's rights; a function reads it with the reader's, and under the
-- reader's policies. So all may have the view. Without a search_path, the planner can inline the function.
CREATE OR REPLACE FUNCTION wb.entry_text_rows()
RETURNS TABLE (key text, value text, version bigint, expires_at timestamptz, fields jsonb, type text)
LANGUAGE sql STABLE AS $$
SELECT wb.entry_escape(e.key), wb.entry_escape(e.value), e.version, e.expires_at, e.fields, e.type
  FROM wb.entry AS e
$$;

CREATE OR REPLACE VIEW wb.entry_text AS SELECT * FROM wb.entry_text_rows();
COMMENT ON VIEW wb.entry_text IS
    'Table entry with key and value as text, for all who may read that table. Bytes that are no text are '
    'written as bytea is, in hexadecimal digits.';
GRANT EXECUTE ON FUNCTION wb.entry_escape, wb.entry_text_rows TO PUBLIC;
GRANT SELECT ON wb.entry_text TO PUBLIC;
