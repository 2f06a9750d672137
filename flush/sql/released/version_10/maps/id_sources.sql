-- Where the ids in a mapping's columns come from. sequences.sql protects them.

-- The default of a column, or NULL. With the table's oid, pg_get_expr would wait for a lock on the table.
CREATE OR REPLACE FUNCTION wb.map_column_default(p_table oid, p_column int) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET standard_conforming_strings = on AS $$
BEGIN
    RETURN (SELECT CASE attgenerated WHEN '' THEN pg_get_expr(adbin, 0) END
              FROM pg_attrdef JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum)
             WHERE adrelid = p_table AND adnum = p_column);
END
$$;

-- The sequence whose values a column gets unchanged: by an identity, its default, or that of its domain.
CREATE OR REPLACE FUNCTION wb.map_column_sequence(p_table oid, p_column int) RETURNS regclass
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp SET standard_conforming_strings = on AS $$
DECLARE
    only_nextval constant text := '^\(*nextval\(''([^'']|'''')*''::regclass\)(\)::[^()]+)*$';
BEGIN
    RETURN (SELECT min(seqrelid) FROM pg_sequence WHERE seqrelid = ANY (ARRAY(
        SELECT objid FROM pg_depend
         WHERE classid = 'pg_class'::regclass AND refclassid = classid AND refobjid = p_table
           AND refobjsubid = p_column AND deptype = 'i'
        UNION ALL
        SELECT refobjid FROM pg_attrdef AS a JOIN pg_depend ON classid = a.tableoid AND objid = a.oid
         WHERE adrelid = p_table AND adnum = p_column AND refclassid = 'pg_class'::regclass
           AND wb.map_column_default(p_table, p_column) ~ only_nextval
        UNION ALL
        SELECT refobjid FROM pg_attribute JOIN pg_type AS t ON t.oid = atttypid
          JOIN pg_depend ON classid = t.tableoid AND objid = t.oid
         WHERE attrelid = p_table AND attnum = p_column AND NOT atthasdef
           AND refclassid = 'pg_class'::regclass AND pg_get_expr(typdefaultbin, 0) ~ only_nextval)));
END
$$;

-- For a column without a default: the sequence that it owns, or that has the name that an ORM gives it. The
-- application probably calls nextval itself.
CREATE OR REPLACE FUNCTION wb.map_guess_sequence(p_table oid, p_column int) RETURNS regclass
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (
        SELECT seqrelid FROM pg_class AS c JOIN pg_attribute ON attrelid = c.oid, LATERAL (
            SELECT 1, objid FROM pg_depend
             WHERE classid = 'pg_class'::regclass AND refclassid = classid AND refobjid = p_table
               AND refobjsubid = p_column AND deptype = 'a'
            UNION ALL
            SELECT 2, oid FROM pg_class WHERE relnamespace = c.relnamespace
               AND relname = concat(c.relname, '_', attname, '_seq')::name
            UNION ALL
            SELECT 3, oid FROM pg_class WHERE relnamespace = c.relnamespace
               AND relname = concat(c.relname, '_seq')::name AND wb.map_is_own_id(p_table, p_column))
            AS found (rank, oid) JOIN pg_sequence ON seqrelid = found.oid
         WHERE c.oid = p_table AND attnum = p_column AND NOT atthasdef ORDER BY rank, seqrelid LIMIT 1);
END
$$;

-- Is the column an integer that references no other table, and with p_unique is unique by itself?
CREATE OR REPLACE FUNCTION wb.map_is_own_id(p_table oid, p_column int, p_unique boolean DEFAULT true)
RETURNS boolean LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN NOT EXISTS (SELECT FROM pg_constraint
                        WHERE conrelid = p_table AND contype = 'f' AND p_column = ANY (conkey))
       AND (NOT p_unique OR EXISTS (SELECT FROM pg_index WHERE indrelid = p_table AND indisunique
                                       AND indnkeyatts = 1 AND indkey[0] = p_column))
       AND EXISTS (SELECT FROM pg_attribute JOIN pg_type ON oid = atttypid
                    WHERE attrelid = p_table AND attnum = p_column
                      AND ARRAY[oid, typbasetype]::regtype[] && '{int2, int4, int8}');
END
$$;

-- Does the database compute the values of a column, by a default or by a trigger that uses a sequence?
CREATE OR REPLACE FUNCTION wb.map_computes_ids(p_table oid, p_column int) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT atthasdef OR typdefault IS NOT NULL OR EXISTS (
           SELECT FROM pg_trigger JOIN pg_proc AS p ON p.oid = tgfoid
            WHERE tgrelid = p_table AND tgtype & 7 = 7 AND prosrc ~* 'nextval') -- BEFORE INSERT, for each row
  FROM pg_attribute JOIN pg_type ON oid = atttypid WHERE attrelid = p_table AND attnum = p_column
$$;

-- The column that the argument `sequence` is about: the last integer of the key.
CREATE OR REPLACE FUNCTION wb.map_id_column(m wb.mapping) RETURNS text
LANGUAGE sql IMMUTABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT m.columns[max(i)] FROM generate_subscripts(m.key_types, 1) AS i
 WHERE m.key_types[i] IN ('int2', 'int4', 'int8') AND NOT m.appends
$$;

-- The argument `sequence` of wb.map, as table mapping stores it. p_found is the relation of that name.
CREATE OR REPLACE FUNCTION wb.map_choose_sequence(p_name text, p_found regclass) RETURNS text[]
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF p_name IS NULL OR p_name IN ('table', 'none') THEN
        RETURN nullif(ARRAY[p_name], '{NULL}');
    END IF;
    PERFORM wb.map_refuse('%s is no rising sequence: name one, or say ''table'' or ''none''', p_name)
      WHERE NOT EXISTS (SELECT FROM pg_sequence WHERE seqrelid = p_found AND seqincrement > 0);
    RETURN (pg_identify_object_as_address('pg_class'::regclass, p_found, 0)).object_names;
END
$$;

-- The columns whose ids column i of a mapping holds: as a key, or by a chain of foreign keys. `source` is
--   sequence   `sequence` gives the ids out
--   guess      `sequence` probably does, but the highest id in `home` is safer to go by
--   table      something else counts upward, so the highest id in `home` stands in for a sequence
--   unknown    clients choose the ids of new rows, or an id is only a part of a key
--   text       the ids come from a sequence, but are no numbers
CREATE OR REPLACE FUNCTION wb.map_id_sources(m wb.mapping, i int)
RETURNS TABLE (source text, sequence regclass, home regclass, attname name)
LANGUAGE plpgsql STABLE ROWS 1 SET search_path = pg_catalog, pg_temp SET jit = off AS $$
DECLARE
    mapped oid := wb.map_table_oid(m);
    number int;
    is_number boolean;
    owner wb.mapping; -- of `home`
    named text[];
BEGIN
    FOR home, number, attname, is_number IN
        WITH RECURSIVE family (rel) AS ( -- a partition can have foreign keys of its own
            SELECT mapped WHERE m.writes AND m.roles[i] IN ('key', 'fields')
            UNION
            SELECT inhrelid FROM family JOIN pg_inherits ON inhparent = rel),
        chain (rel, num, counts) AS (
            SELECT rel, a.attnum, rel = mapped AND m.roles[i] = 'key' AND NOT m.appends
              FROM family JOIN pg_attribute AS a ON a.attrelid = rel AND a.attname = m.columns[i]
            UNION
            SELECT confrelid, confkey[array_position(conkey, num)], true FROM chain JOIN pg_constraint
                ON conrelid = rel AND contype = 'f' AND conparentid = 0 AND num = ANY (conkey))
        SELECT rel, num, a.attname, typcategory = 'N'
          FROM chain, pg_attribute AS a JOIN pg_type ON oid = atttypid
         WHERE counts AND (a.attrelid, a.attnum) = (rel, num)
           AND (typcategory = 'N' OR wb.map_column_default(rel, num) ~ 'nextval[(]')
    LOOP
        owner := CASE home WHEN mapped THEN m ELSE (
            SELECT o FROM wb.mapping AS o JOIN pg_class AS c ON c.relname = o.table_name
             WHERE c.oid = home AND wb.map_table_oid(o) = c.oid LIMIT 1) END;
        named := CASE WHEN wb.map_id_column(owner) = attname OR NOT is_number THEN owner.sequence END;
        sequence := CASE WHEN named IS NULL THEN wb.map_column_sequence(home, number) ELSE (
            SELECT c.oid FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = relnamespace
             WHERE (nspname, relname, relkind) = (named[1]::name, named[2]::name, 'S')) END;
        source := CASE WHEN sequence IS NULL THEN 'guess' ELSE 'sequence' END;
        sequence := coalesce(sequence, CASE WHEN named IS NULL THEN wb.map_guess_sequence(home, number) END);
        source := CASE
            WHEN named = '{none}' THEN NULL
            WHEN NOT is_number THEN 'text'
            WHEN sequence IS NOT NULL THEN
                (SELECT source FROM pg_sequence WHERE seqrelid = sequence AND seqincrement > 0)
            WHEN named IS NOT NULL THEN 'table' -- also if the named sequence is gone
            WHEN wb.map_is_own_id(home, number) THEN CASE
                WHEN owner.creates AND NOT wb.map_computes_ids(home, number) THEN 'unknown' ELSE 'table' END
            WHEN wb.map_id_column(owner) = attname AND owner.collection IS NULL
                 AND wb.map_is_own_id(home, number, false) THEN 'unknown' END;
        IF source IS NOT NULL THEN
            RETURN NEXT;
        END IF;
    END LOOP;
END
$$;

-- Can p_role find the highest value of a column by an index?
CREATE OR REPLACE FUNCTION wb.map_may_probe(p_table regclass, p_column name, p_role oid) RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT EXISTS (
    SELECT FROM pg_class AS c JOIN pg_attribute ON attrelid = c.oid
      JOIN pg_index ON indrelid = c.oid AND indkey[0] = attnum
     WHERE c.oid = p_table AND attname = p_column AND indisvalid AND indpred IS NULL
       AND pg_index_column_has_property(indexrelid, 1, 'orderable')
       AND has_schema_privilege(p_role, relnamespace, 'USAGE')
       AND has_column_privilege(p_role, c.oid, attnum, 'SELECT')
       AND (NOT relrowsecurity OR wb.map_lacking_policy(c.oid, p_role, 'r') IS NULL
            OR NOT relforcerowsecurity AND pg_has_role(p_role, relowner, 'USAGE')
            OR (SELECT rolsuper OR rolbypassrls FROM pg_roles WHERE oid = p_role)))
$$;

-- What protects the ids in column i of a mapping, if anything does. `id` survives dump and restore.
-- `sequence` is NULL if none is known.
CREATE OR REPLACE FUNCTION wb.map_sequence(m wb.mapping, i int)
RETURNS TABLE (id bigint, sequence regclass, home regclass, attname name, is_guess boolean)
LANGUAGE plpgsql STABLE ROWS 1 SET search_path = pg_catalog, pg_temp SET jit = off AS $$
BEGIN
    RETURN QUERY
    SELECT abs(hashtextextended(concat(s.sequence, ' ', s.home), 0) >> 2) + 1, s.sequence, s.home, s.attname,
           source = 'guess'
      FROM wb.map_id_sources(m, i) AS s
     WHERE CASE source WHEN 'table' THEN wb.map_may_probe(s.home, s.attname, (wb.map_home()).nodes)
                       ELSE source IN ('sequence', 'guess') END
     ORDER BY s.sequence IS NULL, 1 LIMIT 1;
END
$$;

-- Can the caller see ids in a column that lie ahead of its guessed sequence? Then either the guess is wrong,
-- or somebody has inserted such an id by hand.
CREATE OR REPLACE FUNCTION wb.map_guess_is_behind(p_sequence regclass, p_home regclass, p_column name)
RETURNS boolean LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (wb.map_unused_ids(p_sequence, p_home, p_column,
        wb.map_may_probe(p_home, p_column, quote_ident(current_user)::regrole))).before < 9223372036854775807;
END
$$;

-- Is there a sequence that no column owns or has in its default? Then some program calls nextval itself.
CREATE OR REPLACE FUNCTION wb.map_has_free_sequence() RETURNS boolean
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
SELECT EXISTS (
    SELECT FROM pg_sequence JOIN pg_class AS c ON c.oid = seqrelid
     WHERE relnamespace <> (wb.map_home()).schema AND relpersistence = 'p'
       AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype <> 'n')
       AND NOT EXISTS (SELECT FROM pg_depend WHERE refclassid = c.tableoid AND refobjid = c.oid))
$$;

-- What users must know about the protection of ids. A key of an unknown source is most often one that the
-- application chooses freely, so that is no warning unless there is a sequence from which it could be.
CREATE OR REPLACE FUNCTION wb.map_id_notes(m wb.mapping) RETURNS TABLE (warns boolean, words text)
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp SET jit = off AS $$
SELECT DISTINCT source <> 'unknown' OR wb.map_has_free_sequence(), 'after a failover, ' || CASE
    WHEN source = 'guess' AND may_probe THEN format('writes could reach the wrong row of %s, which has ids '
        'ahead of %s: if that sequence gives out its ids, say sequence => %2$L, and else ''table''',
        s.home, s.sequence)
    WHEN source = 'unknown' THEN format('writes could reach the wrong row of %s if its ids are counted '
        'upward: say sequence => the name of their sequence, or ''table'' if there is none; for ids that '
        'are never given out again, say ''none''', s.home)
    WHEN source = 'text' THEN format('writes could reach the wrong row of %s, because only ids that are '
        'numbers can be protected: to accept that, say sequence => ''none''', s.home)
    WHEN source = 'table' THEN format('writes could reach the wrong row of %s if its ids are counted upward: '
        'role %s needs SELECT on column %I of all its rows, and an index on that column',
        s.home, nodes, s.attname)
    ELSE format(CASE WHEN may_probe
        THEN 'writes could reach the wrong row of %s if any id lies ahead of its sequence'
        ELSE 'all unflushed writes with an id of %s would be in doubt' END
        || ': GRANT SELECT ON SEQUENCE %s TO %s', s.home, s.sequence, nodes) END
  FROM generate_subscripts(m.columns, 1) AS i, wb.map_id_sources(m, i) AS s, wb.map_home(),
       wb.map_may_probe(s.home, s.attname, nodes) AS may_probe
 WHERE CASE WHEN source IN ('unknown', 'text') THEN s.home = wb.map_table_oid(m)
            WHEN source = 'table' THEN NOT may_probe
            WHEN source = 'guess' AND may_probe THEN wb.map_guess_is_behind(s.sequence, s.home, s.attname)
            ELSE NOT has_sequence_privilege(nodes, s.sequence, 'SELECT, USAGE') END
$$;
