-- Table entry as text, for people.

-- Bytes as entry.fields has them (proto/fields_json.h): valid text as it is, all else as \x and hexadecimal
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

-- As key_is_inner in proto/inner_key.h. Without a search_path, like the next function.
CREATE OR REPLACE FUNCTION wb.entry_is_part(p_key bytea) RETURNS boolean
LANGUAGE sql IMMUTABLE AS $$
SELECT encode(substr(p_key, 1, 37), 'escape')
       ~ '^~part~:[abt][0-3][0-9a-f]{5}[4-9a-f][0-9a-f]{13}0[0-9a-f]{7}$'
$$;

-- A view would read the table with its owner's rights; a function reads it with the reader's, and under the
-- reader's policies. So all may have the view. Without a search_path, the planner can inline the function.
-- The rows of inner keys (proto/inner_key.h) are left out.
CREATE OR REPLACE FUNCTION wb.entry_text_rows()
RETURNS TABLE (key text, value text, version bigint, expires_at timestamptz, fields jsonb, type text)
LANGUAGE sql STABLE AS $$
SELECT wb.entry_escape(e.key), wb.entry_escape(e.value), e.version, e.expires_at, e.fields, e.type
  FROM wb.entry AS e WHERE NOT wb.entry_is_part(e.key)
$$;

CREATE OR REPLACE VIEW wb.entry_text AS SELECT * FROM wb.entry_text_rows();
COMMENT ON VIEW wb.entry_text IS
    'Table entry with key and value as text, for all who may read that table. Bytes that are no text are '
    'written as bytea is, in hexadecimal digits.';

-- The key of the bucket whose number is in a field of a head (node/state/values/large_value.h), or else 0.
CREATE OR REPLACE FUNCTION wb.entry_bucket(p_head jsonb, p_field text) RETURNS bytea
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT convert_to('~part~:b' || coalesce(p_head ->> '~id', p_head ->> 'id')
           || lpad(to_hex(CASE WHEN number ~ '^[0-9]{1,9}$' THEN number::int ELSE 0 END), 8, '0'), 'UTF8')
  FROM coalesce(p_head ->> ('~' || p_field), p_head ->> p_field) AS number
$$;

-- The members of each value, whether its own row has them or its buckets do. Under a head of level 6, a
-- restore may have left members in buckets that were split since.
CREATE OR REPLACE FUNCTION wb.entry_member_rows()
RETURNS TABLE (key bytea, type text, member text, value text, ordinal bigint, expires_at timestamptz)
LANGUAGE sql STABLE AS $$
SELECT e.key, replace(coalesce(e.type, 'hash'), 'large ', ''), m.member, m.value, m.ordinal, e.expires_at
  FROM wb.entry AS e, LATERAL (
       WITH part AS (
           SELECT e.key, e.fields WHERE coalesce(e.type, '') NOT LIKE 'large %'
           UNION ALL
           SELECT b.key, b.fields FROM wb.entry AS b
            WHERE e.type LIKE 'large %' AND b.key < wb.entry_bucket(e.fields, 'end')
              AND b.key >= wb.entry_bucket(e.fields,
                  CASE WHEN e.fields ? '~id' OR e.type = 'large list' THEN 'first' END))
       SELECT f.key, CASE WHEN coalesce(e.type, '') NOT IN ('set', 'large set') THEN f.value END, NULL::bigint
         FROM part, jsonb_each_text(CASE WHEN jsonb_typeof(part.fields) = 'object' THEN part.fields END) AS f
       UNION ALL
       SELECT i.item, NULL,
              CASE WHEN e.type LIKE '%list' THEN row_number() OVER (ORDER BY part.key, i.n) - 1 END
         FROM part,
              jsonb_array_elements_text(CASE WHEN jsonb_typeof(part.fields) = 'array' THEN part.fields END)
              WITH ORDINALITY AS i (item, n)) AS m (member, value, ordinal)
 WHERE e.fields IS NOT NULL AND NOT wb.entry_is_part(e.key)
$$;

CREATE OR REPLACE VIEW wb.entry_member AS SELECT * FROM wb.entry_member_rows();
COMMENT ON VIEW wb.entry_member IS
    'A row for each field, member or item of the hashes, sets, sorted sets and lists in table entry, of any '
    'size, for all who may read that table.';
GRANT EXECUTE ON FUNCTION wb.entry_escape, wb.entry_is_part, wb.entry_bucket,
    wb.entry_text_rows, wb.entry_member_rows TO PUBLIC;
GRANT SELECT ON wb.entry_text, wb.entry_member TO PUBLIC;
