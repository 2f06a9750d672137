--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: wb; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA wb;


--
-- Name: map_column; Type: TYPE; Schema: wb; Owner: -
--

CREATE TYPE wb.map_column AS (
	role text,
	field text,
	name text,
	number integer,
	declared_type text,
	type oid,
	typmod integer,
	sql_type text,
	has_stable_text boolean,
	cuts boolean,
	may_use_type boolean,
	labels text[],
	deterministic boolean,
	not_null boolean,
	generated boolean,
	identity boolean,
	sql_default text,
	default_tree text
);


--
-- Name: map_table; Type: TYPE; Schema: wb; Owner: -
--

CREATE TYPE wb.map_table AS (
	oid oid,
	kind "char",
	is_partition boolean,
	is_logged boolean,
	hides_rows boolean,
	has_rules_or_heirs boolean,
	has_unique_key boolean,
	key_order smallint[],
	has_deferrable boolean,
	has_after_triggers boolean,
	cascades boolean,
	cascades_itself boolean,
	constraints oid[],
	lacking_right text,
	forgotten bigint,
	files oid[],
	columns wb.map_column[]
);


--
-- Name: check_maps(); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.check_maps() RETURNS TABLE(pattern text, severity text, message text)
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET jit TO 'off'
    AS $$SELECT (d.m).pattern, found.*
  FROM "wb".map_describe(("wb".map_home()).nodes) AS d, LATERAL (
       SELECT 'ERROR', d.problem[2] WHERE d.problem IS NOT NULL
       UNION ALL
       SELECT 'WARNING', "wb".map_warnings(d.m, d.t) WHERE d.problem IS NULL
       UNION ALL
       SELECT 'WARNING', status FROM "wb".map_watch_status(d.m) AS status WHERE status <> 'watched') AS found
$$;


--
-- Name: FUNCTION check_maps(); Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON FUNCTION wb.check_maps() IS 'What map() would refuse (ERROR: the mapping is broken) or warn of (WARNING) in the tables now.';


--
-- Name: check_unchanged(bigint, bigint[], bigint[]); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.check_unchanged(p_generation bigint, p_ids bigint[], p_facts bigint[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    m "wb".mapping;
BEGIN
    IF (SELECT maps FROM "wb".meta) IS DISTINCT FROM p_generation THEN
        RAISE EXCEPTION 'the mappings have changed' USING ERRCODE = 'WB004';
    END IF;
    FOR i IN 1 .. cardinality(p_ids) LOOP
        SELECT * INTO m FROM "wb".mapping WHERE id = p_ids[i];
        IF NOT FOUND THEN
            RAISE EXCEPTION 'the mappings have changed' USING ERRCODE = 'WB004';
        ELSIF hashtextextended("wb".map_facts(m, quote_ident(current_user)::regrole)::text, 0)
              IS DISTINCT FROM p_facts[i] THEN
            RAISE EXCEPTION 'table % has changed', "wb".map_table_name(m) USING ERRCODE = 'WB004';
        END IF;
    END LOOP;
EXCEPTION WHEN internal_error THEN -- what a default names was dropped at this moment
    RAISE EXCEPTION 'a mapped table has changed: %', SQLERRM USING ERRCODE = 'WB004';
END
$$;


--
-- Name: FUNCTION check_unchanged(p_generation bigint, p_ids bigint[], p_facts bigint[]); Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON FUNCTION wb.check_unchanged(p_generation bigint, p_ids bigint[], p_facts bigint[]) IS 'For nodes: raise WB004 if the generation, or the table of one of these mappings, has changed.';


--
-- Name: entry_changed(); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.entry_changed() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    IF TG_OP = 'TRUNCATE' THEN
        PERFORM pg_notify(E'wbcache_wb', '*');
        RETURN NULL;
    END IF;
    IF TG_OP <> 'INSERT' AND octet_length(OLD.key) <= 1024 THEN
        PERFORM pg_notify(E'wbcache_wb', encode(OLD.key, 'hex'));
    END IF;
    IF TG_OP <> 'DELETE' AND octet_length(NEW.key) <= 1024 THEN
        PERFORM pg_notify(E'wbcache_wb', encode(NEW.key, 'hex'));
    END IF;
    RETURN NULL;
END
$$;


--
-- Name: flush_advance(integer, uuid, integer, bigint, bigint, bigint, bigint, timestamp with time zone, bigint, bigint, boolean); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.flush_advance(p_group integer, p_cluster uuid, p_group_count integer, p_epoch bigint, p_lock bigint, p_predecessor bigint, p_batch bigint, p_fresh timestamp with time zone, p_quarantined bigint, p_lost bigint, p_recovering boolean) RETURNS timestamp with time zone
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    r record;
BEGIN
    PERFORM pg_try_advisory_xact_lock_shared(p_lock);
    UPDATE "wb".flush_state AS f SET last_batch = p_batch, fresh_as_of = coalesce(p_fresh, f.fresh_as_of),
           quarantined = p_quarantined, lost = p_lost, recovering = p_recovering
     WHERE f.group_id = p_group AND f.cluster_id = p_cluster AND f.group_count = p_group_count
       AND f.epoch = p_epoch AND f.last_batch = p_predecessor;
    IF FOUND THEN
        RETURN clock_timestamp();
    END IF;
    SELECT f.cluster_id, f.group_count, f.term, f.epoch, f.last_batch INTO r
      FROM "wb".flush_state AS f WHERE f.group_id = p_group;
    IF NOT FOUND THEN
        RAISE EXCEPTION USING ERRCODE = 'WB001',
            MESSAGE = format('the fence row of group %s is gone', p_group);
    ELSIF r.cluster_id <> p_cluster OR r.group_count <> p_group_count OR r.epoch <> p_epoch THEN
        RAISE EXCEPTION USING ERRCODE = 'WB001', MESSAGE = format(
            'group %s is held by another: cluster %s, %s groups, term %s, epoch %s; '
            'we are cluster %s, %s groups, epoch %s',
            p_group, r.cluster_id, r.group_count, r.term, r.epoch, p_cluster, p_group_count, p_epoch);
    END IF;
    RAISE EXCEPTION USING ERRCODE = 'WB002', MESSAGE = format(
        'batch %s of group %s follows batch %s, but the last one here is %s',
        p_batch, p_group, p_predecessor, r.last_batch);
END
$$;


--
-- Name: flush_isolate(bytea[], bytea[], bigint[], timestamp with time zone[], bytea[], bytea[], text, boolean, integer); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.flush_isolate(p_keys bytea[], p_values bytea[], p_versions bigint[], p_expires timestamp with time zone[], p_fields bytea[], p_deleted bytea[], p_refusals text, p_bad boolean, p_handful integer, OUT tries integer, OUT bad_keys bytea[], OUT bad_states text[], OUT bad_messages text[]) RETURNS record
    LANGUAGE plpgsql
    AS $$DECLARE
    u int := cardinality(p_keys);
    n int := u + cardinality(p_deleted);
    m int := (n + 1) / 2;
    d int := greatest((n + 1) / 2 - u, 0);
    dense boolean;
    state text;
    words text;
    detail text;
    l record;
    r record;
BEGIN
    tries := 0;
    bad_keys := '{}';
    bad_states := '{}';
    bad_messages := '{}';
    IF n > 1 AND NOT p_bad THEN
        tries := 1;
        BEGIN
            IF u > 0 THEN
                INSERT INTO "wb".entry AS e (key, value, version, expires_at, fields)
                SELECT u.k, u.v, u.n, u.e, pg_catalog.convert_from(u.f, 'UTF8')::pg_catalog.jsonb
                  FROM unnest(p_keys, p_values, p_versions, p_expires, p_fields) AS u (k, v, n, e, f)
                ON CONFLICT (key) DO UPDATE SET value = excluded.value, version = excluded.version,
                    expires_at = excluded.expires_at, fields = excluded.fields;
            END IF;
            IF n > u THEN
                DELETE FROM "wb".entry AS e WHERE e.key = ANY (p_deleted);
            END IF;
            RETURN;
        EXCEPTION WHEN OTHERS OR assert_failure THEN
            GET STACKED DIAGNOSTICS state = RETURNED_SQLSTATE;
            IF state NOT SIMILAR TO p_refusals THEN
                RAISE;
            END IF;
        END;
    END IF;
    IF n <= p_handful THEN
        FOR i IN 1 .. n LOOP
            tries := tries + 1;
            BEGIN
                IF i <= u THEN
                    INSERT INTO "wb".entry AS e (key, value, version, expires_at, fields)
                    VALUES (p_keys[i], p_values[i], p_versions[i], p_expires[i],
                        pg_catalog.convert_from(p_fields[i], 'UTF8')::pg_catalog.jsonb)
                    ON CONFLICT (key) DO UPDATE SET value = excluded.value, version = excluded.version,
                        expires_at = excluded.expires_at, fields = excluded.fields;
                ELSE
                    DELETE FROM "wb".entry AS e WHERE e.key = p_deleted[i - u];
                END IF;
            EXCEPTION WHEN OTHERS OR assert_failure THEN
                GET STACKED DIAGNOSTICS state = RETURNED_SQLSTATE, words = MESSAGE_TEXT,
                    detail = PG_EXCEPTION_DETAIL;
                IF state NOT SIMILAR TO p_refusals THEN
                    RAISE;
                END IF;
                bad_keys := array_append(bad_keys,
                    CASE WHEN i <= u THEN p_keys[i] ELSE p_deleted[i - u] END);
                bad_states := array_append(bad_states, state);
                bad_messages := array_append(bad_messages,
                    left(concat_ws('; ', words, nullif(detail, '')), 500));
            END;
        END LOOP;
        RETURN;
    END IF;
    SELECT * INTO l FROM "wb".flush_isolate(p_keys[:m], p_values[:m], p_versions[:m], p_expires[:m],
        p_fields[:m], p_deleted[:d], p_refusals, false, p_handful);
    dense := cardinality(l.bad_keys) > greatest(m / 16, 1);
    SELECT * INTO r FROM "wb".flush_isolate(p_keys[m + 1:], p_values[m + 1:], p_versions[m + 1:],
        p_expires[m + 1:], p_fields[m + 1:], p_deleted[d + 1:], p_refusals, dense OR l.bad_keys = '{}',
        CASE WHEN dense THEN n ELSE p_handful END);
    tries := tries + l.tries + r.tries;
    bad_keys := l.bad_keys || r.bad_keys;
    bad_states := l.bad_states || r.bad_states;
    bad_messages := l.bad_messages || r.bad_messages;
END
$$;


--
-- Name: forget(text); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.forget(pattern text) RETURNS text
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    m "wb".mapping := "wb".map_find(pattern);
BEGIN
    UPDATE "wb".mapping SET forgotten = forgotten + 1 WHERE id = m.id;
    PERFORM pg_notify(E'wbcache_wb', '*');
    RETURN format('the nodes will load the rows of %s again', "wb".map_table_name(m));
END
$$;


--
-- Name: FUNCTION forget(pattern text); Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON FUNCTION wb.forget(pattern text) IS 'Have the nodes drop their copies after a change that fires no trigger, as TRUNCATE of a partition.';


--
-- Name: map(text, regclass, text[], text[], text, boolean, boolean, anycompatible, text, text, text[], boolean, boolean, boolean); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map(pattern text, "table" regclass, fields text[] DEFAULT NULL::text[], reads text[] DEFAULT NULL::text[], value text DEFAULT NULL::text, writes boolean DEFAULT true, creates boolean DEFAULT true, deletes anycompatible DEFAULT true, expires text DEFAULT NULL::text, version text DEFAULT NULL::text, bumps text[] DEFAULT NULL::text[], replaces boolean DEFAULT false, moves boolean DEFAULT false, listed boolean DEFAULT false) RETURNS text
    LANGUAGE plpgsql
    SET lock_timeout TO '2s'
    SET jit TO 'off'
    AS $$DECLARE
    m "wb".mapping;
BEGIN
    PERFORM "wb".map_begin_change();
    m := "wb".map_from_arguments(pattern, "table", fields, reads, value, writes, creates, deletes::text,
        expires, version, bumps, listed);
    m := "wb".map_store("wb".map_fit(m), replaces);
    PERFORM "wb".map_next_generation();
    RETURN "wb".map_summary(m, "wb".map_move_entries(m, moves));
EXCEPTION WHEN lock_not_available THEN
    RAISE EXCEPTION 'a transaction has held % or the fence rows for 2 s: nothing was changed; try again',
        "table" USING ERRCODE = SQLSTATE;
END
$$;


--
-- Name: FUNCTION map(pattern text, "table" regclass, fields text[], reads text[], value text, writes boolean, creates boolean, deletes anycompatible, expires text, version text, bumps text[], replaces boolean, moves boolean, listed boolean); Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON FUNCTION wb.map(pattern text, "table" regclass, fields text[], reads text[], value text, writes boolean, creates boolean, deletes anycompatible, expires text, version text, bumps text[], replaces boolean, moves boolean, listed boolean) IS 'Make the keys of a pattern, such as user:<id>, the rows of a table. For the table''s owner, who must be a member of the role that owns table meta. fields, reads: the columns of a hash that clients may write, or only read (column, field=column or *). value: the column of a string. writes, creates, deletes: what clients may do; deletes may name a timestamptz column that marks deleted rows. expires, version: columns for these. bumps: columns that each update raises, or sets to now(). replaces: the mapping of this pattern, or else of this table. moves: the pattern''s keys out of table entry. listed: by SCAN and KEYS.';


--
-- Name: map_begin_change(); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_begin_change() RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$DECLARE
    nodes regrole := (SELECT typowner FROM pg_type WHERE oid = pg_typeof(NULL::"wb".meta));
BEGIN
    IF NOT pg_has_role(nodes, 'USAGE') THEN
        RAISE insufficient_privilege USING MESSAGE = format(
            'only members of role %s may change mappings: GRANT %1$s TO %I', nodes, current_user);
    ELSIF current_setting('transaction_isolation') IN ('repeatable read', 'serializable') THEN
        PERFORM "wb".map_refuse('mappings change only under READ COMMITTED: an older snapshot hides batches');
    END IF;
    LOCK TABLE "wb".mapping IN SHARE ROW EXCLUSIVE MODE;
END
$_$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: mapping; Type: TABLE; Schema: wb; Owner: -
--

CREATE TABLE wb.mapping (
    id bigint NOT NULL,
    pattern text NOT NULL,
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
    numbers integer[] NOT NULL,
    numbers_of oid NOT NULL,
    bytes integer NOT NULL,
    forgotten bigint NOT NULL
);


--
-- Name: TABLE mapping; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON TABLE wb.mapping IS 'What map() has stored; see view maps. Never change it by hand.';


--
-- Name: COLUMN mapping.columns; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.mapping.columns IS 'First those of the key, then the other fields, then the rest.';


--
-- Name: COLUMN mapping.roles; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.mapping.roles IS 'For each column: key, or the argument that named it (fields, reads, expires, version, deletes, bumps).';


--
-- Name: COLUMN mapping.fields; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.mapping.fields IS 'For each column: the name of its field, or NULL.';


--
-- Name: COLUMN mapping.literals; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.mapping.literals IS 'The pattern before, between and after its placeholders.';


--
-- Name: COLUMN mapping.key_types; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.mapping.key_types IS 'For each placeholder: text, int2, int4, int8, uuid or date.';


--
-- Name: COLUMN mapping.numbers; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.mapping.numbers IS 'For each column: its attnum, to recognize it after a rename. Valid if numbers_of is the table''s oid.';


--
-- Name: COLUMN mapping.bytes; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.mapping.bytes IS 'Its size in the cluster''s log when it was created.';


--
-- Name: COLUMN mapping.forgotten; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.mapping.forgotten IS 'How often forget() was called.';


--
-- Name: map_call(wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_call(m wb.mapping) RETURNS text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    RETURN format('SELECT %s.map(%s);', ("wb".map_home()).schema, concat_ws(', ',
        quote_literal(m.pattern), quote_literal("wb".map_table_name(m)),
        CASE WHEN NOT m.roles && '{fields, reads}' THEN 'fields => ''{}''' END,
        (SELECT string_agg(CASE WHEN role = 'fields' AND m.is_string THEN format('value => %L', name)
                                WHEN role IN ('fields', 'reads', 'bumps') THEN format('%s => %L', role, items)
                                ELSE format('%s => %L', role, name) END, ', ' ORDER BY place)
           FROM (SELECT role, min(n) AS place, min(name) AS name,
                        array_agg(concat(CASE WHEN field <> name OR name = '*' THEN field || '=' END, name)
                                  ORDER BY n) AS items
                   FROM unnest(m.columns, m.roles, m.fields) WITH ORDINALITY AS c (name, role, field, n)
                  WHERE role <> 'key' GROUP BY role) AS arguments),
        CASE WHEN NOT m.writes THEN 'writes => false' END,
        CASE WHEN m.writes AND NOT m.creates THEN 'creates => false' END,
        CASE WHEN m.writes AND NOT m.deletes THEN 'deletes => false' END,
        CASE WHEN m.listed THEN 'listed => true' END,
        'replaces => true'));
END
$$;


--
-- Name: map_changed_1895304912782786(); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_changed_1895304912782786() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
        DECLARE
            key text;
        BEGIN
            IF TG_OP = 'TRUNCATE' THEN
                PERFORM pg_notify('wbcache_wb', '*');
                RETURN NULL;
            ELSIF TG_OP = 'UPDATE' THEN
                BEGIN
                    IF record_image_eq(ROW(OLD."id", OLD."name", OLD."visits"), ROW(NEW."id", NEW."name", NEW."visits")) THEN
                        RETURN NULL;
                    END IF;
                EXCEPTION WHEN OTHERS THEN -- a column was altered: assume a change
                END;
            END IF;
            BEGIN
                FOREACH key IN ARRAY ARRAY['person:' || (to_jsonb(OLD."id") ->> 0) || '', 'person:' || (to_jsonb(NEW."id") ->> 0) || ''] LOOP
                    IF length(convert_to(key, 'UTF8')) <= 1024 THEN
                        PERFORM pg_notify('wbcache_wb', encode(convert_to(key, 'UTF8'), 'hex'));
                    END IF;
                END LOOP;
            EXCEPTION WHEN OTHERS THEN -- a column of the key was altered
                PERFORM pg_notify('wbcache_wb', '*');
            END;
            RETURN NULL;
        END
        $$;


--
-- Name: FUNCTION map_changed_1895304912782786(); Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON FUNCTION wb.map_changed_1895304912782786() IS 'Notifies the nodes of changes to the keys person:<id>';


--
-- Name: map_check_arguments(wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_check_arguments(m wb.mapping) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    IF cardinality(array_positions(m.roles, 'fields')) > 56 THEN
        PERFORM "wb".map_refuse('fields has at most 56 columns: name the others in reads');
    ELSIF cardinality(array_remove(m.fields, NULL)) > 256 THEN
        PERFORM "wb".map_refuse('a mapping has at most 256 fields, with those of the key and of reads');
    ELSIF 'expires' = ANY (m.roles) AND NOT m.deletes THEN
        PERFORM "wb".map_refuse('expires needs writes and deletes: the cluster deletes expired rows');
    ELSIF 'bumps' = ANY (m.roles) AND NOT m.writes THEN
        PERFORM "wb".map_refuse('bumps needs writes');
    END IF;
    PERFORM "wb".map_refuse('column "%s" is named twice (%s): name it once', name, string_agg(role, ', '))
       FROM unnest(m.columns, m.roles, m.fields) AS c (name, role, field)
      GROUP BY name HAVING count(field) > 1 OR count(*) FILTER (WHERE role <> 'reads') > 1;
    PERFORM "wb".map_refuse('field "%s" is named twice: give one column another name, as field=column', field)
       FROM unnest(m.fields) AS field GROUP BY field HAVING count(field) > 1;
END
$$;


--
-- Name: map_check_session(); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_check_session() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    PERFORM "wb".check_unchanged(
        coalesce(nullif(current_setting('wbcache.maps', true), '')::bigint, 0), '{}', '{}');
    RETURN NULL;
END
$$;


--
-- Name: map_column_facts(wb.mapping, oid, oid); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_column_facts(m wb.mapping, p_table oid, p_role oid) RETURNS wb.map_column[]
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET "TimeZone" TO 'UTC'
    SET "DateStyle" TO 'ISO, MDY'
    SET "IntervalStyle" TO 'postgres'
    SET bytea_output TO 'hex'
    SET extra_float_digits TO '1'
    SET standard_conforming_strings TO 'on'
    AS $$DECLARE
    plain regtype[] := '{bool, int2, int4, int8, float8, numeric, text, varchar, uuid, date, timestamptz}';
    c "wb".map_column;
    columns "wb".map_column[];
BEGIN
    FOR c IN
        SELECT m.roles[i], m.fields[i], m.columns[i], attnum, format_type(atttypid, -1), atttypid, atttypmod,
               format_type(atttypid, -1), true AS has_stable_text, false AS cuts, true AS may_use_type,
               NULL::text[],
               attcollation = 0 OR (SELECT collisdeterministic FROM pg_collation WHERE oid = attcollation),
               attnotnull, attgenerated <> '', attidentity <> '', pg_get_expr(tree, 0), tree::text
          FROM generate_subscripts(m.columns, 1) AS i LEFT JOIN LATERAL (
               SELECT *, (SELECT adbin FROM pg_attrdef WHERE atthasdef AND attgenerated = ''
                             AND adrelid = attrelid AND adnum = attnum) AS tree
                 FROM pg_attribute
                WHERE attrelid = p_table AND attname = m.columns[i] AND attnum > 0 AND NOT attisdropped
                LIMIT 1) AS a ON true
         ORDER BY i
    LOOP
        IF c.type <> ALL (plain) THEN
            c := "wb".map_type_facts(c, p_role);
        END IF;
        columns := array_append(columns, c);
    END LOOP;
    RETURN columns;
END
$$;


--
-- Name: map_column_problem(wb.mapping, wb.map_column, integer); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_column_problem(m wb.mapping, c wb.map_column, i integer) RETURNS text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    RETURN CASE
    WHEN c.role = 'key' THEN "wb".map_key_problem(m, c, i)
    WHEN NOT c.has_stable_text THEN format('is %s: money, composite, pseudo and reg* types have no text that '
        'stays the same; leave the column out', c.declared_type)
    WHEN c.role <> 'reads' AND m.writes AND (c.generated OR c.identity) THEN 'is generated: name it in reads'
    WHEN c.role = 'fields' AND m.writes AND c.cuts THEN
        format('is %s, which cuts long values silently: make it text, or name it in reads', c.declared_type)
    WHEN c.role IN ('expires', 'deletes') AND c.type <> 'timestamptz'::regtype THEN
        format('is %s: %s needs a timestamptz column', c.declared_type, c.role)
    WHEN c.role = 'deletes' AND c.not_null THEN 'is NOT NULL: deletes needs NULL for rows that exist'
    WHEN c.role = 'version' AND c.type <> 'int8'::regtype THEN
        format('is %s: version needs a bigint column', c.declared_type)
    WHEN c.role = 'bumps' AND c.type <> ALL ('{int2, int4, int8, numeric, timestamp, timestamptz}'::regtype[])
        THEN format('is %s: bumps needs an integer, numeric or timestamp column', c.declared_type)
    END;
END
$$;


--
-- Name: map_create_triggers(wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_create_triggers(m wb.mapping) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$DECLARE
    old_row record := "wb".map_row_sql(m, 'OLD');
    new_row record := "wb".map_row_sql(m, 'NEW');
    body text := format($body$
        DECLARE
            key text;
        BEGIN
            IF TG_OP = 'TRUNCATE' THEN
                PERFORM pg_notify(%1$L, '*');
                RETURN NULL;
            ELSIF TG_OP = 'UPDATE' THEN
                BEGIN
                    IF record_image_eq(ROW(%2$s), ROW(%3$s)) THEN
                        RETURN NULL;
                    END IF;
                EXCEPTION WHEN OTHERS THEN -- a column was altered: assume a change
                END;
            END IF;
            BEGIN
                FOREACH key IN ARRAY ARRAY[%4$s, %5$s] LOOP
                    IF length(convert_to(key, 'UTF8')) <= 1024 THEN
                        PERFORM pg_notify(%1$L, encode(convert_to(key, 'UTF8'), 'hex'));
                    END IF;
                END LOOP;
            EXCEPTION WHEN OTHERS THEN -- a column of the key was altered
                PERFORM pg_notify(%1$L, '*');
            END;
            RETURN NULL;
        END
        $body$, E'wbcache_wb', old_row.columns, new_row.columns, old_row.key, new_row.key);
BEGIN
    -- The flush's own writes are not reported, but what they set off is: cascades run inside triggers.
    -- Whoever creates a partition needs the right to execute the function.
    EXECUTE format($sql$
        CREATE FUNCTION %1$s RETURNS trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS %3$L;
        COMMENT ON FUNCTION %1$s IS %4$L;
        GRANT EXECUTE ON FUNCTION %1$s TO PUBLIC;
        CREATE TRIGGER wbcache_changed AFTER INSERT OR UPDATE OR DELETE ON %2$s FOR EACH ROW
            WHEN (pg_trigger_depth() > 0 OR current_setting('wbcache.flushing', true) IS DISTINCT FROM 'on')
            EXECUTE FUNCTION %1$s;
        CREATE TRIGGER wbcache_truncated AFTER TRUNCATE ON %2$s EXECUTE FUNCTION %1$s;
        ALTER TABLE %2$s ENABLE ALWAYS TRIGGER wbcache_changed, ENABLE ALWAYS TRIGGER wbcache_truncated
        $sql$, "wb".map_trigger_function(m), "wb".map_table_name(m), body,
        'Notifies the nodes of changes to the keys ' || m.pattern);
EXCEPTION WHEN duplicate_object THEN
    PERFORM "wb".map_refuse('%s has the triggers of another mapping, under its former name or of another '
        'cluster: unmap that first', "wb".map_table_name(m));
END
$_$;


--
-- Name: map_describe(regrole); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_describe(p_role regrole) RETURNS TABLE(m wb.mapping, t wb.map_table, problem text[], encoded bytea)
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    room int := 500000;
BEGIN
    FOR m IN SELECT * FROM "wb".map_parents_first() LOOP
        t := NULL;
        BEGIN
            t := "wb".map_facts(m, p_role);
            problem := "wb".map_problem(m, t, p_role);
            encoded := "wb".map_encode(m, t, problem);
            IF length(encoded) > room AND problem IS NULL THEN
                RAISE program_limit_exceeded USING MESSAGE = 'the defaults of its columns are too long';
            END IF;
            room := room - length(encoded);
        EXCEPTION WHEN data_exception OR program_limit_exceeded OR internal_error OR plpgsql_error
                  OR syntax_error_or_access_rule_violation THEN
            problem := ARRAY[SQLSTATE, "wb".map_table_name(m) || ': ' || SQLERRM];
            encoded := "wb".map_encode(m, t, problem);
        END;
        RETURN NEXT;
    END LOOP;
END
$$;


--
-- Name: map_drop_triggers(wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_drop_triggers(m wb.mapping) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET client_min_messages TO 'warning'
    AS $$BEGIN
    EXECUTE format('DROP FUNCTION IF EXISTS %s CASCADE', "wb".map_trigger_function(m));
END
$$;


--
-- Name: map_encode(wb.mapping, wb.map_table, text[]); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_encode(m wb.mapping, t wb.map_table, p_problem text[]) RETURNS bytea
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    facts bytea := int8send(hashtextextended(t::text, 0));
BEGIN
    RETURN "wb".map_put(1, m.id) || "wb".map_put(2, m.pattern) || "wb".map_put(3, m.literals[1])
        || "wb".map_put(4, "wb".map_table_name(m))
        || (SELECT string_agg("wb".map_encode_column(m, t, i, p_problem IS NOT NULL), '' ORDER BY i)
              FROM generate_subscripts(m.columns, 1) AS i)
        || "wb".map_put(6, m.is_string) || "wb".map_put(7, m.writes) || "wb".map_put(8, m.creates)
        || "wb".map_put(9, m.deletes) || "wb".map_put(10, m.listed) || "wb".map_put(16, "wb".map_call(m))
        || "wb".map_put(17, left(p_problem[2], 350)) || "wb".map_put(18, p_problem[1])
        || coalesce("wb".map_varint(19 * 8 + 1) -- fixed64: the lowest byte first
            || (SELECT string_agg(substr(facts, i, 1), '' ORDER BY i DESC)
                  FROM generate_series(1, 8) AS i), '')
        || "wb".map_put(20, t.oid::bigint) || "wb".map_put(21, t.has_deferrable)
        || "wb".map_put(22, t.has_after_triggers)
        || "wb".map_put(30, t.cascades) || "wb".map_put(31, t.cascades_itself)
        || "wb".map_put(32, (t.columns[array_position(m.roles, 'expires')]).not_null);
END
$$;


--
-- Name: map_encode_all(); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_encode_all() RETURNS bytea
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    RETURN "wb".map_put(1, (SELECT maps FROM "wb".meta))
        || (SELECT coalesce(string_agg("wb".map_put(2, encoded), '' ORDER BY ordinality), '')
              FROM "wb".map_describe(quote_ident(current_user)::regrole) WITH ORDINALITY);
END
$$;


--
-- Name: map_encode_column(wb.mapping, wb.map_table, integer, boolean); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_encode_column(m wb.mapping, t wb.map_table, i integer, p_broken boolean) RETURNS bytea
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    c "wb".map_column := t.columns[i];
    field bytea;
BEGIN
    IF m.fields[i] IS NULL THEN
        RETURN "wb".map_put(CASE m.roles[i] WHEN 'expires' THEN 11 WHEN 'version' THEN 12 WHEN 'deletes' THEN 13
            ELSE CASE WHEN c.sql_type ^@ 'timestamp' THEN 15 ELSE 14 END END, quote_ident(m.columns[i]));
    END IF;
    field := "wb".map_put(1, m.fields[i])
        || "wb".map_put(2, array_position('{key, fields, reads}', m.roles[i]) - 1)
        || "wb".map_put(3, coalesce(c.number, CASE WHEN t.oid = m.numbers_of THEN m.numbers[i] END))
        || "wb".map_put(4, array_position('{text, int2, int4, int8, uuid, date}', m.key_types[i]) - 1)
        || "wb".map_put(5, m.literals[i + 1]);
    IF NOT p_broken THEN
        field := field || "wb".map_put(6, CASE WHEN c.role = 'fields' THEN "wb".map_initial(c) END)
            || "wb".map_put(7, quote_ident(c.name)) || "wb".map_put(8, c.sql_type)
            || "wb".map_put(9, c.type::bigint) || "wb".map_put(10, c.sql_default) || "wb".map_put(11, c.not_null)
            || "wb".map_put(12, c.generated) || "wb".map_put(13, c.identity)
            || "wb".map_put(20, array_position(t.key_order, c.number::int2) - 1);
    END IF;
    RETURN "wb".map_put(5, field);
END
$$;


--
-- Name: map_entries(wb.mapping, integer); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_entries(m wb.mapping, p_limit integer) RETURNS TABLE(key bytea, expired boolean)
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$SELECT e.key, (e.expires_at <= now()) IS TRUE FROM "wb".entry AS e
 WHERE e.key >= convert_to(m.literals[1], 'UTF8')
   AND e.key < convert_to(m.literals[1], 'UTF8') || decode('ff', 'hex')
   AND encode(e.key, 'hex') ~ (
       SELECT '^' || string_agg(encode(convert_to(literal, 'UTF8'), 'hex') || CASE
                  WHEN type IS NULL THEN '$' WHEN type = 'text' THEN '.*' ELSE '(?:2d|3[0-9]|6[1-6])+' END,
                  '' ORDER BY n)
         FROM unnest(m.literals, m.key_types) WITH ORDINALITY AS part (literal, type, n))
   AND "wb".map_split_key(m, e.key) IS NOT NULL
 LIMIT p_limit
$_$;


--
-- Name: map_entry_columns(wb.mapping, wb.map_table, bytea); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_entry_columns(m wb.mapping, t wb.map_table, p_key bytea) RETURNS TABLE(name text, role text, literal text)
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    parts bytea[] := "wb".map_split_key(m, p_key);
    texts bytea[] := parts;
    e record;
    f record;
    i int;
BEGIN
    SELECT * INTO e FROM "wb".entry WHERE key = p_key;
    IF m.is_string <> (e.fields IS NULL) THEN
        PERFORM "wb".map_refuse('it is a %s', CASE WHEN m.is_string THEN 'hash' ELSE 'string' END);
    ELSIF e.expires_at < 'infinity' AND 'expires' <> ALL (m.roles) THEN
        PERFORM "wb".map_refuse('it expires, and the mapping has no column for that');
    END IF;
    texts := array_append(texts, e.value);
    FOR f IN SELECT * FROM jsonb_each_text(e.fields) WHERE value IS NOT NULL LOOP
        i := array_position(m.fields, convert_from("wb".map_unescape(f.key), 'UTF8'));
        IF i IS NULL OR m.roles[i] = 'reads' THEN
            PERFORM "wb".map_refuse('its field "%s" is not in fields', f.key);
        ELSIF "wb".map_unescape(f.value) <> parts[i] THEN
            PERFORM "wb".map_refuse('its field "%s" differs from the key', f.key);
        END IF;
        texts[i] := "wb".map_unescape(f.value);
    END LOOP;
    RETURN QUERY
    SELECT quote_ident(c.name), c.role, CASE
           WHEN c.role = 'expires' THEN quote_nullable(e.expires_at)
           WHEN c.role = 'version' THEN quote_literal(e.version)
           WHEN c.role = 'deletes' THEN 'NULL'
           WHEN c.role = 'bumps' AND c.sql_type ^@ 'timestamp' THEN 'pg_catalog.now()'
           WHEN c.role = 'bumps' THEN format('coalesce(%I, 0) + 1', c.name)
           WHEN c.type = 'bytea'::regtype THEN quote_literal(texts[c.ordinality])
           ELSE quote_literal(convert_from(texts[c.ordinality], 'UTF8')) END
      FROM unnest(t.columns) WITH ORDINALITY AS c
     WHERE CASE WHEN c.role = 'expires' THEN e.expires_at IS NOT NULL
                ELSE c.field IS NULL OR texts[c.ordinality] IS NOT NULL END;
END
$$;


--
-- Name: map_facts(wb.mapping, oid); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_facts(m wb.mapping, p_role oid) RETURNS wb.map_table
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$DECLARE
    t "wb".map_table;
    keys int2[];
    family oid[];
    children oid[];
BEGIN
    t.oid := "wb".map_table_oid(m);
    t.forgotten := m.forgotten;
    t.columns := "wb".map_column_facts(m, t.oid, p_role);
    keys := ARRAY(SELECT number FROM unnest(t.columns) WHERE role = 'key');
    children := ARRAY[t.oid];
    WHILE children <> '{}' LOOP
        family := family || children;
        children := ARRAY(SELECT inhrelid FROM pg_inherits WHERE inhparent = ANY (children));
    END LOOP;
    t.files := ARRAY(SELECT relfilenode FROM pg_class WHERE oid = ANY (family) ORDER BY oid);
    SELECT c.relkind, c.relispartition,
           NOT EXISTS (SELECT FROM pg_class WHERE oid = ANY (family) AND relpersistence <> 'p'),
           c.relrowsecurity AND (c.relforcerowsecurity OR NOT pg_has_role(p_role, c.relowner, 'USAGE'))
               AND NOT (SELECT rolsuper OR rolbypassrls FROM pg_roles WHERE oid = p_role),
           c.relkind = 'r' AND cardinality(family) > 1
               OR EXISTS (SELECT FROM pg_rewrite WHERE ev_class = t.oid),
           ARRAY(SELECT oid FROM pg_constraint WHERE conrelid = t.oid AND conparentid = 0 ORDER BY oid),
           "wb".map_lacking_right(m, t.oid, c.relnamespace, keys, p_role)
      INTO t.kind, t.is_partition, t.is_logged, t.hides_rows, t.has_rules_or_heirs, t.constraints,
           t.lacking_right
      FROM pg_class AS c WHERE c.oid = t.oid;
    -- ON CONFLICT fails if any index that fits is deferrable. One with another collation serves no search.
    SELECT bool_and(indimmediate) IS TRUE, min((indkey::int2[])[:indnkeyatts - 1])
      INTO t.has_unique_key, t.key_order
      FROM pg_index
     WHERE indrelid = t.oid AND indisunique AND indisvalid AND indpred IS NULL
       AND indnkeyatts = cardinality(keys) AND keys <@ (indkey::int2[])[:indnkeyatts - 1]
       AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = t.oid AND attnum = ANY (keys)
                          AND attcollation <> indcollation[array_position(indkey::int2[], attnum)]);
    -- Each deferrable constraint has a trigger. Bit 2 of tgtype is BEFORE.
    SELECT bool_or(tgdeferrable) IS TRUE,
           bool_or(NOT tgisinternal AND tgenabled <> 'D' AND tgtype & 2 = 0
                   AND tgname NOT IN ('wbcache_changed', 'wbcache_truncated')) IS TRUE
      INTO t.has_deferrable, t.has_after_triggers
      FROM pg_trigger WHERE tgrelid = ANY (family);
    -- The actions a and r change no row.
    SELECT count(*) > 0, bool_or(confrelid = ANY (family) AND confupdtype NOT IN ('a', 'r')) IS TRUE
      INTO t.cascades, t.cascades_itself
      FROM pg_constraint WHERE conrelid = ANY (family) AND contype = 'f'
       AND (confupdtype NOT IN ('a', 'r') OR confdeltype NOT IN ('a', 'r'));
    RETURN t;
END
$$;


--
-- Name: map_find(text); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_find(p_pattern text) RETURNS wb.mapping
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    m "wb".mapping;
BEGIN
    SELECT * INTO m FROM "wb".mapping WHERE pattern = p_pattern;
    IF NOT FOUND THEN
        RAISE undefined_object USING MESSAGE = format(
            'no mapping has the pattern %L: see %s.maps', p_pattern, ("wb".map_home()).schema);
    END IF;
    RETURN m;
END
$$;


--
-- Name: map_fit(wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_fit(m wb.mapping) RETURNS wb.mapping
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    home record := "wb".map_home();
    t "wb".map_table := "wb".map_facts(m, home.nodes);
    problem text[] := "wb".map_table_problem(m, t, home.nodes);
BEGIN
    IF m.table_schema = 'pg_catalog' OR quote_ident(m.table_schema) = home.schema::text
       AND m.table_name IN ('entry', 'flush_state', 'quarantine', 'meta', 'mapping') THEN
        PERFORM "wb".map_refuse('%s is not a table of the application', "wb".map_table_name(m));
    ELSIF NOT pg_has_role((SELECT relowner FROM pg_class WHERE oid = t.oid), 'USAGE') THEN
        problem := ARRAY['42501', format('only the owner of %s may map it: that creates triggers, and shows '
            'its rows to all clients of the cache', "wb".map_table_name(m))];
    ELSIF problem IS NULL THEN
        EXECUTE format('LOCK TABLE %s IN SHARE ROW EXCLUSIVE MODE', "wb".map_table_name(m));
        t := "wb".map_facts(m, home.nodes);
        m.numbers_of := t.oid;
        m.numbers := ARRAY(SELECT number FROM unnest(t.columns));
        m.declared_key_types := ARRAY(SELECT declared_type FROM unnest(t.columns) WHERE role = 'key');
        m.key_types := ARRAY(
            SELECT (SELECT replace(name, 'varchar', 'text')
                      FROM unnest('{text, varchar, int2, int4, int8, uuid, date}'::text[]) AS name
                     WHERE name::regtype = c.type)
              FROM unnest(t.columns) AS c WHERE role = 'key');
        problem := "wb".map_problem(m, t, home.nodes);
    END IF;
    IF problem IS NOT NULL THEN
        RAISE EXCEPTION USING ERRCODE = problem[1], MESSAGE = problem[2];
    END IF;
    RETURN m;
END
$$;


--
-- Name: map_from_arguments(text, regclass, text[], text[], text, boolean, boolean, text, text, text, text[], boolean); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_from_arguments(p_pattern text, p_table regclass, p_fields text[], p_reads text[], p_value text, p_writes boolean, p_creates boolean, p_deletes text, p_expires text, p_version text, p_bumps text[], p_listed boolean) RETURNS wb.mapping
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    m "wb".mapping;
    keys text[];
BEGIN
    SELECT nspname, relname INTO m.table_schema, m.table_name
      FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = relnamespace WHERE c.oid = p_table;
    IF num_nulls(p_pattern, m.table_name, p_writes, p_creates, p_deletes, p_listed) > 0 THEN
        PERFORM "wb".map_refuse('pattern, table, writes, creates, deletes and listed must not be NULL');
    ELSIF (p_value IS NULL) = (p_fields IS NULL AND p_reads IS NULL) THEN
        PERFORM "wb".map_refuse('name the columns that clients may see: either fields and reads for a hash, '
            'or value for a string');
    END IF;
    SELECT * INTO m.literals, keys FROM "wb".map_parse(p_pattern);
    m.pattern := p_pattern;
    m.is_string := p_value IS NOT NULL;
    m.writes := p_writes;
    m.creates := p_writes AND p_creates;
    m.deletes := p_writes AND p_deletes <> 'false';
    m.listed := p_listed;
    m.forgotten := 0;
    WITH arguments (place, role, items) AS (VALUES
        (1, 'key', keys), (2, 'value', array_remove(ARRAY[p_value], NULL)), (3, 'fields', p_fields),
        (4, 'reads', p_reads), (5, 'expires', array_remove(ARRAY[p_expires], NULL)),
        (6, 'version', array_remove(ARRAY[p_version], NULL)),
        (7, 'deletes', CASE WHEN p_deletes NOT IN ('true', 'false') THEN ARRAY[p_deletes] END),
        (8, 'bumps', p_bumps)),
    items AS (
        SELECT i.*, row_number() OVER (ORDER BY r.place, a.place, i.ordinality) AS n
          FROM arguments AS a, "wb".map_items(p_table, a.role, a.items) WITH ORDINALITY AS i
          JOIN arguments AS r USING (role))
    SELECT array_agg(name ORDER BY n), array_agg(role ORDER BY n), array_agg(field ORDER BY n)
      INTO m.columns, m.roles, m.fields
      FROM items WHERE NOT starred OR name NOT IN (SELECT name FROM items WHERE NOT starred);
    PERFORM "wb".map_check_arguments(m);
    RETURN m;
END
$$;


--
-- Name: map_hash_tag(text); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_hash_tag(p_pattern text) RETURNS text
    LANGUAGE sql IMMUTABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$SELECT coalesce(substring(p_pattern FROM '^[^{]*[{]([^}]+)[}]'), p_pattern)
$$;


--
-- Name: map_home(); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_home(OUT schema regnamespace, OUT nodes regrole) RETURNS record
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$SELECT relnamespace, relowner FROM pg_class WHERE oid = (SELECT tableoid FROM "wb".meta)
$$;


--
-- Name: map_initial(wb.map_column); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_initial(c wb.map_column) RETURNS bytea
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET "TimeZone" TO 'UTC'
    SET "DateStyle" TO 'ISO, MDY'
    SET "IntervalStyle" TO 'postgres'
    SET bytea_output TO 'hex'
    SET extra_float_digits TO '1'
    SET standard_conforming_strings TO 'on'
    AS $$DECLARE
    initial bytea;
BEGIN
    IF c.default_tree IS NULL
       OR c.default_tree ~ '[{](?!CONST|FUNCEXPR|RELABELTYPE|COERCETODOMAIN|ARRAY|CASETEST)|:funcformat 0'
       OR EXISTS (SELECT FROM regexp_matches(c.default_tree, ':funcid ([0-9]+)', 'g') AS id
                   WHERE (SELECT provolatile FROM pg_proc WHERE oid = id[1]::oid) <> 'i') THEN
        RETURN NULL;
    END IF;
    EXECUTE format(CASE WHEN c.type = 'bytea'::regtype THEN 'SELECT (%s)::%s'
                        ELSE 'SELECT convert_to((%s)::%s::text, ''UTF8'')' END,
        c.sql_default, format_type(c.type, c.typmod)) INTO initial;
    RETURN initial;
EXCEPTION WHEN data_exception OR integrity_constraint_violation OR insufficient_privilege THEN
    RETURN NULL; -- an error of the rows that need this default
END
$$;


--
-- Name: map_items(oid, text, text[]); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_items(p_table oid, p_role text, p_items text[]) RETURNS TABLE(role text, field text, name text, starred boolean)
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    item text;
BEGIN
    FOREACH item IN ARRAY coalesce(p_items, '{}') LOOP
        IF item IS NULL OR octet_length(item) NOT BETWEEN 1 AND 256 THEN
            PERFORM "wb".map_refuse('%s: each item must have 1 to 256 bytes, and not be NULL', p_role);
        ELSIF p_role IN ('key', 'value') THEN
            RETURN QUERY SELECT replace(p_role, 'value', 'fields'), item, item, false;
        ELSIF p_role NOT IN ('fields', 'reads') THEN
            RETURN QUERY SELECT p_role, NULL, item, false;
        ELSIF item = '*' THEN
            RETURN QUERY SELECT CASE WHEN attgenerated = '' AND attidentity = '' THEN p_role ELSE 'reads' END,
                                attname::text, attname::text, true
                           FROM pg_attribute WHERE attrelid = p_table AND attnum > 0 AND NOT attisdropped
                          ORDER BY attnum;
        ELSIF strpos(item, '=') <= 1
              OR EXISTS (SELECT FROM pg_attribute WHERE attrelid = p_table AND attname = item) THEN
            RETURN QUERY SELECT p_role, item, item, false;
        ELSE
            RETURN QUERY SELECT p_role, split_part(item, '=', 1), substr(item, strpos(item, '=') + 1), false;
        END IF;
    END LOOP;
END
$$;


--
-- Name: map_key_problem(wb.mapping, wb.map_column, integer); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_key_problem(m wb.mapping, c wb.map_column, i integer) RETURNS text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    RETURN CASE
    WHEN c.declared_type <> m.declared_key_types[i] THEN format(
        'is part of the key, and has changed from %s to %s: map it again with replaces => true',
        m.declared_key_types[i], c.declared_type)
    WHEN m.key_types[i] IS NULL THEN format('is %s and cannot be part of a key: %s would be two keys of one '
        'row; use smallint, integer, bigint, uuid, date, text or varchar', c.type::regtype,
        CASE WHEN c.type = ANY ('{numeric, float4, float8}'::regtype[]) THEN '1.0 and 1.00'
             ELSE 'two spellings' END)
    WHEN NOT c.deterministic THEN 'has a nondeterministic collation and cannot be part of a key: '
        'two spellings would be two keys of one row'
    WHEN NOT c.not_null THEN 'is part of the key: make it NOT NULL'
    WHEN c.generated AND m.creates THEN 'is generated, so a key cannot set it: say creates => false'
    WHEN m.key_types[i] LIKE 'int_' AND m.literals[i + 1] ~ '^[0-9]' THEN
        'is an integer, and a digit follows it in the pattern: put a colon between them'
    END;
END
$$;


--
-- Name: map_lacking_right(wb.mapping, oid, oid, smallint[], oid); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_lacking_right(m wb.mapping, p_table oid, p_schema oid, p_keys smallint[], p_role oid) RETURNS text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    needed text;
BEGIN
    IF NOT has_schema_privilege(p_role, p_schema, 'USAGE') THEN
        RETURN format('USAGE on schema %I', m.table_schema);
    END IF;
    FOREACH needed IN ARRAY ARRAY['SELECT', CASE WHEN m.writes THEN 'UPDATE' END,
        CASE WHEN m.creates THEN 'INSERT' END,
        CASE WHEN m.deletes AND 'deletes' <> ALL (m.roles) THEN 'DELETE' END]
    LOOP
        IF NOT has_table_privilege(p_role, p_table, needed) THEN
            RETURN format('%s on %s', needed, "wb".map_table_name(m));
        END IF;
    END LOOP;
    RETURN (SELECT 'USAGE on sequence ' || min(d.refobjid)::regclass
              FROM pg_attrdef AS a, LATERAL (
                   SELECT refobjid FROM pg_depend WHERE classid = 'pg_attrdef'::regclass AND objid = a.oid
                      AND refclassid = 'pg_class'::regclass OFFSET 0) AS d
             WHERE m.creates AND a.adrelid = p_table AND a.adnum <> ALL (p_keys)
               AND CASE WHEN (SELECT relkind FROM pg_class WHERE oid = d.refobjid) = 'S'
                        THEN NOT has_sequence_privilege(p_role, d.refobjid, 'USAGE, UPDATE') END);
END
$$;


--
-- Name: map_make_room(wb.mapping, boolean); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_make_room(m wb.mapping, p_replaces boolean) RETURNS bigint
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    name text := "wb".map_table_name(m);
    steps text[] := "wb".map_steps(m);
    other "wb".mapping;
BEGIN
    FOR other IN SELECT * FROM "wb".mapping AS o
                  ORDER BY o.pattern <> m.pattern, "wb".map_table_name(o) <> name LOOP
        IF p_replaces AND m.id IS NULL AND (other.pattern = m.pattern OR "wb".map_table_name(other) = name) THEN
            m.id := other.id;
            PERFORM "wb".map_drop_triggers(other);
            DELETE FROM "wb".mapping WHERE id = other.id;
        ELSIF other.pattern = m.pattern THEN
            PERFORM "wb".map_refuse('%s is mapped already: say replaces => true', m.pattern);
        ELSIF "wb".map_table_name(other) = name THEN
            PERFORM "wb".map_refuse('%s is mapped already, as %s: two keys of one row would delete each '
                'other''s columns; unmap or replace that mapping', name, other.pattern);
        ELSIF (m.literals[1] ^@ other.literals[1] OR other.literals[1] ^@ m.literals[1])
              AND "wb".map_overlap(steps, "wb".map_steps(other)) THEN
            PERFORM "wb".map_refuse('a key could fit both %s and %s: choose another prefix',
                m.pattern, other.pattern);
        END IF;
    END LOOP;
    IF (SELECT count(*) FROM "wb".mapping) >= 64 THEN
        PERFORM "wb".map_refuse('there are at most 64 mappings: unmap one');
    END IF;
    m.id := coalesce(m.id, abs(hashtextextended(m.pattern || name, 0) >> 12) + 1);
    WHILE m.id IN (SELECT id FROM "wb".mapping) LOOP
        m.id := m.id + 1;
    END LOOP;
    RETURN m.id;
END
$$;


--
-- Name: map_move_entries(wb.mapping, boolean); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_move_entries(m wb.mapping, p_moves boolean) RETURNS bigint
    LANGUAGE plpgsql
    SET "TimeZone" TO 'UTC'
    SET "DateStyle" TO 'ISO, MDY'
    SET "IntervalStyle" TO 'postgres'
    SET bytea_output TO 'hex'
    SET extra_float_digits TO '1'
    SET standard_conforming_strings TO 'on'
    AS $$DECLARE
    t "wb".map_table := "wb".map_facts(m, ("wb".map_home()).nodes);
    n bigint;
    total bigint;
    e record;
    statements record;
    written bigint;
BEGIN
    SELECT count(*), count(*) FILTER (WHERE NOT expired) INTO total, n FROM "wb".map_entries(m, 20001);
    IF total > 20000 THEN
        PERFORM "wb".map_refuse('more than 20,000 keys of %s are in %s.entry, too many for moves => true: copy '
            'them by INSERT ... SELECT, and delete them', m.pattern, ("wb".map_home()).schema::text);
    ELSIF n > 0 AND (p_moves AND m.writes) IS NOT TRUE THEN
        PERFORM "wb".map_refuse('%s keys of %s are in %s.entry: delete them, or move them to %s with '
            'moves => true, which needs writes', n::text, m.pattern, ("wb".map_home()).schema::text,
            "wb".map_table_name(m));
    END IF;
    SELECT NULL::bytea AS key, false AS expired INTO e;
    BEGIN
        FOR e IN SELECT * FROM "wb".map_entries(m, total::int) LOOP
            IF NOT e.expired THEN
                statements := "wb".map_move_sql(m, t, e.key);
                EXECUTE statements.updates;
                GET DIAGNOSTICS written = ROW_COUNT;
                IF written = 0 AND m.creates THEN
                    EXECUTE statements.inserts;
                    GET DIAGNOSTICS written = ROW_COUNT;
                END IF;
                IF written = 0 THEN
                    PERFORM "wb".map_refuse('it has no row, and creates => false or a trigger forbids one');
                END IF;
            END IF;
            DELETE FROM "wb".entry WHERE key = e.key;
        END LOOP;
    EXCEPTION WHEN OTHERS THEN
        RAISE EXCEPTION 'key % cannot be moved to %: %', pg_catalog.encode(e.key, 'escape'),
            "wb".map_table_name(m), SQLERRM USING ERRCODE = SQLSTATE;
    END;
    RETURN n;
END
$$;


--
-- Name: map_move_sql(wb.mapping, wb.map_table, bytea); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_move_sql(m wb.mapping, t wb.map_table, p_key bytea, OUT updates text, OUT inserts text) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    target text := "wb".map_table_name(m);
BEGIN
    SELECT coalesce('UPDATE ' || target || ' SET '
                        || string_agg(name || ' = ' || literal, ', ') FILTER (WHERE role <> 'key'),
                    'SELECT FROM ' || target)
               || ' WHERE ' || string_agg(name || ' = ' || literal, ' AND ') FILTER (WHERE role = 'key'),
           format('INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)', target,
               string_agg(name, ', ') FILTER (WHERE role <> 'bumps'),
               string_agg(literal, ', ') FILTER (WHERE role <> 'bumps'))
      INTO updates, inserts FROM "wb".map_entry_columns(m, t, p_key);
END
$$;


--
-- Name: map_next_generation(); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_next_generation() RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    LOCK TABLE "wb".flush_state IN SHARE ROW EXCLUSIVE MODE;
    IF NOT EXISTS (SELECT FROM pg_trigger WHERE tgname = 'wbcache_maps'
                      AND tgrelid = format('%s.flush_state', ("wb".map_home()).schema)::regclass) THEN
        CREATE TRIGGER wbcache_maps AFTER UPDATE OF last_batch ON "wb".flush_state FOR EACH ROW
            WHEN (current_setting('wbcache.flushing', true) = 'on') EXECUTE FUNCTION "wb".map_check_session();
        ALTER TABLE "wb".flush_state ENABLE ALWAYS TRIGGER wbcache_maps;
    END IF;
    UPDATE "wb".meta SET readable_from = greatest(readable_from, 6),
           maps = greatest(maps + 1, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint),
           maps_epochs = ARRAY(SELECT epoch FROM "wb".flush_state ORDER BY group_id);
    PERFORM pg_notify(E'wbcache_wb', '*');
END
$$;


--
-- Name: map_overlap(text[], text[]); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_overlap(a text[], b text[]) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$WITH RECURSIVE reached (i, j) AS (
    VALUES (1, 1)
    UNION
    SELECT next.i, next.j
      FROM reached AS r,
           LATERAL (VALUES (left(a[r.i], 1), substr(a[r.i], 2), left(b[r.j], 1), substr(b[r.j], 2)))
               AS s (a_sign, a_set, b_sign, b_set),
           LATERAL (VALUES
               (r.i + 1, r.j, a_sign <> '='),
               (r.i, r.j + 1, b_sign <> '='),
               (r.i + (a_sign = '=')::int, r.j + (b_sign = '=')::int,
                CASE WHEN a_sign = '!' THEN translate(b_set, a_set, '') <> ''
                     WHEN b_sign = '!' THEN translate(a_set, b_set, '') <> ''
                     ELSE translate(a_set, b_set, '') <> a_set END)) AS next (i, j, possible)
     WHERE next.possible)
SELECT EXISTS (SELECT FROM reached WHERE i > cardinality(a) AND j > cardinality(b))
$$;


--
-- Name: map_parents_first(); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_parents_first() RETURNS SETOF wb.mapping
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET jit TO 'off'
    AS $$WITH RECURSIVE mapped AS MATERIALIZED (SELECT m.id, "wb".map_table_oid(m) AS oid FROM "wb".mapping AS m),
reached AS (
    TABLE mapped
    UNION
    SELECT r.id, k.confrelid FROM reached AS r JOIN pg_constraint AS k ON k.conrelid = r.oid
     WHERE k.confrelid IN (SELECT oid FROM mapped))
SELECT * FROM "wb".mapping AS m
 ORDER BY (SELECT count(*) FROM reached AS r WHERE r.id = m.id), m.pattern COLLATE "C"
$$;


--
-- Name: map_parse(text); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_parse(p_pattern text, OUT literals text[], OUT columns text[]) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    IF octet_length(convert_to(p_pattern, 'UTF8')) > 256 THEN
        PERFORM "wb".map_refuse('a pattern has at most 256 bytes');
    END IF;
    literals := regexp_split_to_array(p_pattern, '<[^<>]+>');
    columns := ARRAY(SELECT (regexp_matches(p_pattern, '<([^<>]+)>', 'g'))[1]);
    IF array_to_string(literals, '') ~ '[<>]' THEN
        PERFORM "wb".map_refuse('pattern %L: < and > must enclose a column, as in user:<id>', p_pattern);
    ELSIF cardinality(columns) NOT BETWEEN 1 AND 8 THEN
        PERFORM "wb".map_refuse('pattern %L must have 1 to 8 placeholders, as in user:<id>', p_pattern);
    ELSIF literals[1] = '' THEN
        PERFORM "wb".map_refuse('pattern %L must begin with a literal, as in user:<id>', p_pattern);
    ELSIF '' = ANY (literals[:cardinality(columns)]) THEN
        PERFORM "wb".map_refuse('pattern %L has adjacent placeholders: put a colon between them', p_pattern);
    END IF;
END
$$;


--
-- Name: map_problem(wb.mapping, wb.map_table, regrole); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_problem(m wb.mapping, t wb.map_table, p_role regrole) RETURNS text[]
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    name text := "wb".map_table_name(m);
    problem text[] := "wb".map_table_problem(m, t, p_role);
    c "wb".map_column;
    words text;
BEGIN
    IF problem IS NOT NULL THEN
        RETURN problem;
    END IF;
    FOR i IN 1 .. cardinality(t.columns) LOOP
        c := t.columns[i];
        IF c.number IS NULL THEN
            SELECT '; did you mean "' || min(attname::text) || '"?' INTO words FROM pg_attribute
             WHERE attrelid = t.oid AND attnum > 0 AND lower(attname) = lower(c.name COLLATE "C");
            RETURN ARRAY['42703', format('%s: %s has no column "%s"%s',
                coalesce('field "' || c.field || '"', c.role), name, c.name, words)];
        END IF;
        words := "wb".map_column_problem(m, c, i);
        IF words IS NOT NULL THEN
            RETURN ARRAY['42804', format('%s.%I %s', name, c.name, words)];
        ELSIF NOT c.may_use_type AND m.writes THEN
            t.lacking_right := coalesce(t.lacking_right, 'USAGE on the schema of type ' || c.sql_type);
        END IF;
    END LOOP;
    RETURN CASE
    WHEN NOT t.has_unique_key THEN ARRAY['42P10', format('%s has no unique index on (%s): a key must mean '
        'one row; the index must not be partial, DEFERRABLE or of another collation',
        name, array_to_string(m.columns[:cardinality(m.key_types)], ', '))]
    WHEN t.lacking_right IS NOT NULL THEN ARRAY['42501', format('role %s lacks %s', p_role, t.lacking_right)]
    END;
END
$$;


--
-- Name: map_put(integer, boolean); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_put(p_field integer, p_value boolean) RETURNS bytea
    LANGUAGE sql IMMUTABLE
    AS $$SELECT "wb".map_put(p_field, CASE WHEN p_value THEN 1 END)
$$;


--
-- Name: map_put(integer, bytea); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_put(p_field integer, p_value bytea) RETURNS bytea
    LANGUAGE plpgsql IMMUTABLE
    AS $$BEGIN
    RETURN coalesce("wb".map_varint(p_field * 8 + 2) || "wb".map_varint(length(p_value)) || p_value, '');
END
$$;


--
-- Name: map_put(integer, bigint); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_put(p_field integer, p_value bigint) RETURNS bytea
    LANGUAGE plpgsql IMMUTABLE
    AS $$BEGIN
    RETURN coalesce("wb".map_varint(p_field * 8) || "wb".map_varint(p_value), '');
END
$$;


--
-- Name: map_put(integer, text); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_put(p_field integer, p_value text) RETURNS bytea
    LANGUAGE sql STABLE
    AS $$SELECT "wb".map_put(p_field, convert_to(p_value, 'UTF8'))
$$;


--
-- Name: map_refuse(text, text[]); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_refuse(p_format text, VARIADIC p_texts text[] DEFAULT '{}'::text[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    RAISE invalid_parameter_value USING MESSAGE = format(p_format, VARIADIC p_texts);
END
$$;


--
-- Name: map_refuse_row(text, text); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_refuse_row(p_sqlstate text, p_message text) RETURNS boolean
    LANGUAGE plpgsql
    AS $$BEGIN
    RAISE EXCEPTION USING ERRCODE = p_sqlstate, MESSAGE = p_message;
END
$$;


--
-- Name: map_row_sql(wb.mapping, text); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_row_sql(m wb.mapping, p_row text, OUT columns text, OUT key text) RETURNS record
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$SELECT string_agg(format('%s.%s', p_row, name), ', ' ORDER BY i) FILTER (WHERE m.roles[i] <> 'bumps'),
       quote_literal(m.literals[1]) || string_agg(
           format(' || (to_jsonb(%s.%s) ->> 0) || %L', p_row, name, m.literals[i + 1]), '' ORDER BY i)
           FILTER (WHERE m.roles[i] = 'key')
  FROM generate_subscripts(m.columns, 1) AS i,
       -- Always quoted: PL/pgSQL reserves words that SQL does not.
       concat('"', replace(m.columns[i], '"', '""'), '"') AS name
$$;


--
-- Name: map_slot_warnings(wb.mapping, wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_slot_warnings(child wb.mapping, parent wb.mapping) RETURNS SETOF text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    keys text[] := child.columns[:cardinality(child.key_types)];
    child_table oid := "wb".map_table_oid(child);
    parent_table oid := "wb".map_table_oid(parent);
    k record;
    tag text;
BEGIN
    FOR k IN SELECT conkey, confkey FROM pg_constraint
              WHERE conrelid = child_table AND confrelid = parent_table AND child.writes AND parent.writes
    LOOP
        -- The parent's tag in the child's columns; <> where the child's key has none.
        SELECT "wb".map_hash_tag(parent.literals[1]
                   || string_agg(format('<%s>%s', c.attname, parent.literals[i + 1]), '' ORDER BY i))
          INTO tag
          FROM generate_subscripts(parent.key_types, 1) AS i
          LEFT JOIN pg_attribute AS p ON p.attrelid = parent_table AND p.attname = parent.columns[i]
          LEFT JOIN pg_attribute AS c ON c.attrelid = child_table AND c.attname = ANY (keys)
                AND c.attnum = k.conkey[array_position(k.confkey, p.attnum)];
        CONTINUE WHEN tag = "wb".map_hash_tag(child.pattern);
        RETURN NEXT format('%s references %s, but their keys lie in different slots; %s',
            "wb".map_table_name(child), "wb".map_table_name(parent),
            CASE WHEN tag ~ '<>' THEN 'a row that is flushed too early waits in quarantine'
                 ELSE format('use {%s}:%s%s', tag, child.table_name,
                     (SELECT string_agg(':<' || key || '>', '') FROM unnest(keys) AS key
                       WHERE strpos(tag, '<' || key || '>') = 0)) END);
    END LOOP;
END
$$;


--
-- Name: map_split_key(wb.mapping, bytea); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_split_key(m wb.mapping, p_key bytea) RETURNS bytea[]
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    joined bytea := convert_to(m.literals[1], 'UTF8');
    rest bytea;
    suffix bytea;
    ascii text;
    parts bytea[];
BEGIN
    FOR i IN 1 .. cardinality(m.key_types) LOOP
        rest := substr(p_key, length(joined) + 1);
        suffix := convert_to(m.literals[i + 1], 'UTF8');
        ascii := encode(substr(rest, 1, 36), 'escape');
        IF m.key_types[i] <> 'text' THEN
            parts[i] := convert_to(CASE m.key_types[i]
                WHEN 'int2' THEN substring(ascii FROM '^-?[0-9]+')::int2::text
                WHEN 'int4' THEN substring(ascii FROM '^-?[0-9]+')::int4::text
                WHEN 'int8' THEN substring(ascii FROM '^-?[0-9]+')::int8::text
                WHEN 'uuid' THEN ascii::uuid::text
                ELSE to_jsonb(substring(ascii FROM '^[0-9]{4}-[0-9]{2}-[0-9]{2}')::date) ->> 0 END, 'UTF8');
        ELSIF i = cardinality(m.key_types) THEN
            parts[i] := substr(rest, 1, length(rest) - length(suffix));
        ELSE
            parts[i] := substr(rest, 1, position(suffix IN rest) - 1);
        END IF;
        joined := joined || parts[i] || suffix;
    END LOOP;
    RETURN CASE WHEN convert(joined, 'UTF8', 'UTF8') = p_key THEN parts END;
EXCEPTION WHEN data_exception THEN
    RETURN NULL;
END
$$;


--
-- Name: map_steps(wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_steps(m wb.mapping) RETURNS text[]
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    digit text := '=0123456789';
    steps text[];
BEGIN
    FOR i IN 1 .. cardinality(m.literals) LOOP
        steps := steps || ARRAY(SELECT '=' || unnest(string_to_array(m.literals[i], NULL))) || CASE
            WHEN m.key_types[i] LIKE 'int_' THEN ARRAY[digit || '-', '*0123456789']
            WHEN m.key_types[i] = 'uuid' THEN ARRAY(
                SELECT CASE WHEN n IN (9, 14, 19, 24) THEN '=-' ELSE digit || 'abcdef' END
                  FROM generate_series(1, 36) AS n)
            WHEN m.key_types[i] = 'date' THEN ARRAY(
                SELECT CASE WHEN n IN (5, 8) THEN '=-' ELSE digit END FROM generate_series(1, 10) AS n)
            WHEN i < cardinality(m.key_types) AND length(m.literals[i + 1]) = 1
                THEN ARRAY['!' || m.literals[i + 1]]
            WHEN m.key_types[i] = 'text' THEN ARRAY['!'] END;
    END LOOP;
    RETURN steps;
END
$$;


--
-- Name: map_store(wb.mapping, boolean); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_store(m wb.mapping, p_replaces boolean) RETURNS wb.mapping
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    nodes regrole := ("wb".map_home()).nodes;
    t "wb".map_table := "wb".map_facts(m, nodes);
    words text;
BEGIN
    m.id := "wb".map_make_room(m, p_replaces);
    m.bytes := length("wb".map_encode(m, t, NULL));
    INSERT INTO "wb".mapping SELECT (m).*;
    IF (SELECT sum(bytes) FROM "wb".mapping) > 400000 THEN
        PERFORM "wb".map_refuse('the names and defaults of all mappings have at most 400,000 bytes: '
            'map fewer columns');
    END IF;
    PERFORM "wb".map_create_triggers(m);
    FOR words IN SELECT "wb".map_warnings(m, t)
                 UNION ALL SELECT "wb".map_slot_warnings(child, m) FROM "wb".mapping AS child WHERE id <> m.id
    LOOP
        RAISE WARNING '%', words;
    END LOOP;
    RETURN m;
END
$$;


--
-- Name: map_summary(wb.mapping, bigint); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_summary(m wb.mapping, p_moved bigint) RETURNS text
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$SELECT concat_ws('; ',
    format('%s shows %s (%s)', m.pattern, "wb".map_table_name(m), array_to_string(m.fields, ', ')),
    CASE WHEN NOT m.writes THEN 'read only' WHEN NOT m.deletes THEN 'DEL is refused'
         WHEN 'deletes' = ANY (m.roles) THEN 'DEL marks the row as deleted' ELSE 'DEL deletes the row' END,
    nullif(p_moved, 0) || ' keys moved')
$$;


--
-- Name: map_table_name(wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_table_name(m wb.mapping) RETURNS text
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$SELECT format('%I.%I', m.table_schema, m.table_name)
$$;


--
-- Name: map_table_oid(wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_table_oid(m wb.mapping) RETURNS oid
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    RETURN (SELECT oid FROM pg_class WHERE relname = m.table_name
               AND relnamespace = (SELECT oid FROM pg_namespace WHERE nspname = m.table_schema));
END
$$;


--
-- Name: map_table_problem(wb.mapping, wb.map_table, regrole); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_table_problem(m wb.mapping, t wb.map_table, p_role regrole) RETURNS text[]
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    name text := "wb".map_table_name(m);
BEGIN
    RETURN CASE
    WHEN t.oid IS NULL THEN ARRAY['42P01', name || ' does not exist: replace the mapping, or unmap it']
    WHEN t.kind IN ('v', 'm') THEN ARRAY['42809', name || ' is a view: map its table']
    WHEN t.kind = 'f' THEN ARRAY['42809', name || ' is a foreign table: it cannot commit with the fence row']
    WHEN t.kind NOT IN ('r', 'p') THEN ARRAY['42809', name || ' is not a table']
    WHEN t.is_partition THEN ARRAY['42809', name || ' is a partition: map the partitioned table']
    WHEN NOT t.is_logged THEN ARRAY['55000', name || CASE
        WHEN m.table_schema ^@ 'pg_temp' THEN ' is temporary: the nodes cannot see it'
        ELSE CASE t.kind WHEN 'p' THEN ' has a partition that' ELSE '' END
            || ' is UNLOGGED: after a crash it is empty, while the fence row says that everything is there'
        END]
    WHEN t.hides_rows THEN ARRAY['42501', format('%s has row-level security, and role %s is subject to it: '
        'hidden rows would read as absent; give it BYPASSRLS', name, p_role)]
    WHEN t.has_rules_or_heirs THEN ARRAY['0A000',
        name || ' has rules, or children by INHERITS: ON CONFLICT and uniqueness fail there']
    END;
END
$$;


--
-- Name: map_trigger_function(wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_trigger_function(m wb.mapping) RETURNS text
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$SELECT format('%s.map_changed_%s()', ("wb".map_home()).schema, m.id)
$$;


--
-- Name: map_triggers_state(wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_triggers_state(m wb.mapping) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    the_function oid := to_regprocedure("wb".map_trigger_function(m));
    the_table oid := "wb".map_table_oid(m);
BEGIN
    RETURN (SELECT sum(t.oid::bigint + t.xmin::text::bigint)
              FROM pg_depend AS d JOIN pg_trigger AS t ON t.tableoid = d.classid AND t.oid = d.objid
             WHERE d.refclassid = 'pg_proc'::regclass AND d.refobjid = the_function
            HAVING count(*) FILTER (WHERE t.tgrelid = the_table) = 2 AND bool_and(t.tgenabled IN ('A', 'O')));
END
$$;


--
-- Name: map_type_facts(wb.map_column, oid); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_type_facts(c wb.map_column, p_role oid) RETURNS wb.map_column
    LANGUAGE plpgsql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$DECLARE
    declared oid := c.type;
    inner_type oid := c.type;
    t record;
BEGIN
    WHILE inner_type <> 0 LOOP
        SELECT * INTO t FROM pg_type WHERE oid = inner_type;
        IF t.oid = declared AND c.default_tree IS NULL AND NOT c.generated THEN
            c.sql_default := pg_get_expr(t.typdefaultbin, 0);
            c.default_tree := t.typdefaultbin;
        END IF;
        IF t.oid = c.type AND t.typtype = 'd' THEN
            c.type := t.typbasetype;
            c.typmod := t.typtypmod;
            c.not_null := c.not_null OR t.typnotnull;
        ELSIF t.oid = c.type THEN
            c.sql_type := format_type(t.oid, -1);
            c.may_use_type := has_schema_privilege(p_role, t.typnamespace, 'USAGE');
        END IF;
        IF t.typtype = 'e' THEN
            c.labels := ARRAY(SELECT enumlabel FROM pg_enum WHERE enumtypid = t.oid ORDER BY oid);
        END IF;
        c.has_stable_text := t.typtype NOT IN ('c', 'p') AND NOT (
            t.typnamespace = 'pg_catalog'::regnamespace AND (t.typname = 'money' OR t.typname ^@ 'reg'));
        c.cuts := t.oid = '"char"'::regtype; -- also the element of type name
        inner_type := greatest(t.typbasetype, t.typelem);
    END LOOP;
    RETURN c;
END
$$;


--
-- Name: map_unescape(text); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_unescape(p_text text) RETURNS bytea
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$SELECT CASE WHEN p_text ~ E'^\\\\x([0-9a-fA-F]{2})*$' THEN p_text::bytea ELSE convert_to(p_text, 'UTF8') END
$_$;


--
-- Name: map_varint(bigint); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_varint(n bigint) RETURNS bytea
    LANGUAGE plpgsql IMMUTABLE STRICT
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    RETURN CASE WHEN n < 128 THEN set_byte(' ', 0, n::int)
                ELSE set_byte(' ', 0, (n & 127 | 128)::int) || "wb".map_varint(n >> 7) END;
END
$$;


--
-- Name: map_warnings(wb.mapping, wb.map_table); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_warnings(m wb.mapping, t wb.map_table) RETURNS SETOF text
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $_$SELECT "wb".map_slot_warnings(m, parent) FROM "wb".mapping AS parent
UNION ALL
SELECT format('%I is not DEFERRABLE: two keys that exchange values stay in quarantine', relname)
  FROM pg_index JOIN pg_class ON oid = indexrelid
 WHERE m.writes AND indrelid = t.oid AND indisunique AND indimmediate
   AND (indkey::int2[])[:indnkeyatts - 1]
       && ARRAY(SELECT number::int2 FROM unnest(t.columns) WHERE role = 'fields')
UNION ALL
SELECT format('DEL %s... deletes rows of %s and, by ON DELETE CASCADE, of %s', m.literals[1],
           "wb".map_table_name(m), string_agg(DISTINCT conrelid::regclass::text, ', '))
  FROM pg_constraint
 WHERE m.deletes AND 'deletes' <> ALL (m.roles)
   AND confrelid = t.oid AND confdeltype = 'c' AND conparentid = 0
HAVING count(*) > 0
UNION ALL
SELECT format('ids written by the cache do not advance %s: inserts by others can collide', coalesce(
           (SELECT min(relname::text) FROM pg_depend JOIN pg_class ON oid = objid AND relkind = 'S'
             WHERE classid = 'pg_class'::regclass AND refclassid = classid AND refobjid = t.oid
               AND refobjsubid = c.number), c.sql_default))
  FROM unnest(t.columns) AS c
 WHERE m.creates AND c.role = 'key' AND (c.identity OR c.sql_default ^@ 'nextval(')
UNION ALL
SELECT format('%s.%I does not change when the cache writes, so an optimistic lock misses these writes: '
           'name it in bumps', "wb".map_table_name(m), attname)
  FROM pg_attribute
 WHERE m.writes AND attrelid = t.oid AND attname ~* '^((lock_?|row_?)?version|(updated|modified)_?at)$'
   AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = t.oid AND tgtype & 19 = 19) -- BEFORE UPDATE
   AND attnum NOT IN (SELECT number FROM unnest(t.columns) WHERE role <> 'reads')
UNION ALL
SELECT format('%s.%I is NOT NULL without a default, and is not in fields: new keys stay in quarantine; '
           'give it a default, or say creates => false', "wb".map_table_name(m), attname)
  FROM pg_attribute JOIN pg_type ON oid = atttypid
 WHERE m.creates AND attrelid = t.oid AND attnum > 0 AND attnotnull AND NOT atthasdef AND attidentity = ''
   AND typdefaultbin IS NULL AND attnum NOT IN (SELECT number FROM unnest(t.columns) WHERE role <> 'reads')
UNION ALL
SELECT format('%s has no index on (%I): each search for expired rows reads the whole table',
           "wb".map_table_name(m), c.name)
  FROM unnest(t.columns) AS c
 WHERE c.role = 'expires'
   AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = t.oid AND indisvalid AND indkey[0] = c.number)
$_$;


--
-- Name: map_watch_status(wb.mapping); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.map_watch_status(m wb.mapping) RETURNS text
    LANGUAGE sql STABLE
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$SELECT CASE
    WHEN "wb".map_triggers_state(m) IS NULL
        THEN 'UNWATCHED: a trigger is missing or disabled; map it again with replaces => true'
    WHEN NOT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database()
                        AND application_name ~ '^wbcache node=[0-9]+ watch')
        THEN 'UNWATCHED: no node listens; set watch = true on all nodes'
    ELSE 'watched' END
$$;


--
-- Name: unmap(text); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.unmap(pattern text) RETURNS text
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    SET lock_timeout TO '2s'
    AS $$DECLARE
    m "wb".mapping;
BEGIN
    PERFORM "wb".map_begin_change();
    m := "wb".map_find(pattern);
    PERFORM "wb".map_drop_triggers(m);
    DELETE FROM "wb".mapping WHERE id = m.id;
    PERFORM "wb".map_next_generation();
    RETURN format('%s are ordinary keys; the rows of %s stay', pattern, "wb".map_table_name(m));
EXCEPTION WHEN lock_not_available THEN
    RAISE EXCEPTION 'a transaction has held the table of % or the fence rows for 2 s: nothing was changed; '
        'try again', pattern USING ERRCODE = SQLSTATE;
END
$$;


--
-- Name: FUNCTION unmap(pattern text); Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON FUNCTION wb.unmap(pattern text) IS 'Remove a mapping and its triggers. The rows stay.';


--
-- Name: watch(boolean); Type: FUNCTION; Schema: wb; Owner: -
--

CREATE FUNCTION wb.watch(p_on boolean) RETURNS text
    LANGUAGE plpgsql STRICT
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$BEGIN
    DROP TRIGGER IF EXISTS wbcache_changed ON "wb".entry;
    DROP TRIGGER IF EXISTS wbcache_truncated ON "wb".entry;
    IF p_on THEN
        CREATE TRIGGER wbcache_changed AFTER INSERT OR UPDATE OR DELETE ON "wb".entry FOR EACH ROW
            WHEN (pg_catalog.current_setting('wbcache.flushing', true) IS DISTINCT FROM 'on')
            EXECUTE FUNCTION "wb".entry_changed();
        CREATE TRIGGER wbcache_truncated AFTER TRUNCATE ON "wb".entry FOR EACH STATEMENT
            EXECUTE FUNCTION "wb".entry_changed();
        ALTER TABLE "wb".entry ENABLE ALWAYS TRIGGER wbcache_changed;
        ALTER TABLE "wb".entry ENABLE ALWAYS TRIGGER wbcache_truncated;
    END IF;
    PERFORM pg_notify(E'wbcache_wb', '*');
    RETURN CASE WHEN p_on
        THEN 'on: what others change in table entry is told to the nodes that have watch = true'
        ELSE 'off: nodes do not hear of what others change in table entry' END;
END
$$;


--
-- Name: FUNCTION watch(p_on boolean); Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON FUNCTION wb.watch(p_on boolean) IS 'Have the nodes hear of what others change in table entry, or not.';


--
-- Name: entry; Type: TABLE; Schema: wb; Owner: -
--

CREATE TABLE wb.entry (
    key bytea NOT NULL,
    value bytea,
    version bigint NOT NULL,
    expires_at timestamp with time zone,
    fields jsonb,
    CONSTRAINT entry_has_value_or_fields CHECK (((value IS NULL) <> (fields IS NULL))),
    CONSTRAINT no_poison CHECK ((value <> convert_to('poison'::text, 'UTF8'::name)))
);


--
-- Name: TABLE entry; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON TABLE wb.entry IS 'The rows that the cluster caches. Others may read it; see freshness for how new it is. What others write here is overwritten where the cluster holds newer values.';


--
-- Name: COLUMN entry.value; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.entry.value IS 'Of a string; NULL for a hash, which has fields instead.';


--
-- Name: COLUMN entry.version; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.entry.version IS 'Of the write that made this value: larger is newer.';


--
-- Name: COLUMN entry.expires_at; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.entry.expires_at IS 'The cluster deletes the row after this time; NULL: never.';


--
-- Name: COLUMN entry.fields; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.entry.fields IS 'Of a hash: an object of texts. A name or a value that is no text is written as bytea is, in hexadecimal digits: (fields->>''name'')::bytea has its bytes. NULL for a string.';


--
-- Name: flush_state; Type: TABLE; Schema: wb; Owner: -
--

CREATE TABLE wb.flush_state (
    group_id integer NOT NULL,
    cluster_id uuid NOT NULL,
    group_count integer NOT NULL,
    version_base bigint NOT NULL,
    term bigint NOT NULL,
    epoch bigint NOT NULL,
    last_batch bigint NOT NULL,
    fresh_as_of timestamp with time zone,
    quarantined bigint DEFAULT 0 NOT NULL,
    lost bigint DEFAULT 0 NOT NULL,
    recovering boolean DEFAULT false NOT NULL
)
WITH (fillfactor='25');


--
-- Name: TABLE flush_state; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON TABLE wb.flush_state IS 'The fence, a row for each group of keys. Never change it by hand.';


--
-- Name: COLUMN flush_state.last_batch; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.flush_state.last_batch IS 'The newest batch that is in table entry.';


--
-- Name: COLUMN flush_state.fresh_as_of; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.flush_state.fresh_as_of IS 'Every write of the group that was acknowledged before this time is in table entry, but for those in quarantine and those lost, unless the group is recovering.';


--
-- Name: COLUMN flush_state.quarantined; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.flush_state.quarantined IS 'Keys whose newest value this database refuses: see table quarantine.';


--
-- Name: COLUMN flush_state.lost; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.flush_state.lost IS 'Rows that the database lost by going back in time, and that the cluster could not write again, until an operator acknowledges it.';


--
-- Name: COLUMN flush_state.recovering; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.flush_state.recovering IS 'The database went back in time, and what it lost is being written again.';


--
-- Name: freshness; Type: VIEW; Schema: wb; Owner: -
--

CREATE VIEW wb.freshness AS
 SELECT
        CASE
            WHEN ((count(*) = max(flush_state.group_count)) AND bool_and(((flush_state.fresh_as_of IS NOT NULL) AND (NOT flush_state.recovering)))) THEN min(flush_state.fresh_as_of)
            ELSE NULL::timestamp with time zone
        END AS fresh_as_of,
    (count(*))::integer AS groups,
    (COALESCE(sum(flush_state.quarantined), (0)::numeric))::bigint AS quarantined,
    (COALESCE(sum(flush_state.lost), (0)::numeric))::bigint AS lost,
    COALESCE(bool_or(flush_state.recovering), false) AS recovering
   FROM wb.flush_state;


--
-- Name: VIEW freshness; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON VIEW wb.freshness IS 'How new table entry is, for the whole cluster.';


--
-- Name: COLUMN freshness.fresh_as_of; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.freshness.fresh_as_of IS 'Every write that was acknowledged before this time is in table entry, but for the quarantined ones. NULL: not known, or recovering.';


--
-- Name: COLUMN freshness.quarantined; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.freshness.quarantined IS 'Keys whose newest value is not in table entry, but in table quarantine.';


--
-- Name: COLUMN freshness.lost; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.freshness.lost IS 'Rows lost by the database, and not acknowledged yet.';


--
-- Name: meta; Type: TABLE; Schema: wb; Owner: -
--

CREATE TABLE wb.meta (
    schema_version integer NOT NULL,
    readable_from integer,
    maps bigint,
    maps_epochs bigint[]
);

ALTER TABLE ONLY wb.meta REPLICA IDENTITY FULL;


--
-- Name: TABLE meta; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON TABLE wb.meta IS 'The version of this schema.';


--
-- Name: COLUMN meta.readable_from; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.meta.readable_from IS 'Nodes that were built for this version of the schema, or for a later one, can use it.';


--
-- Name: COLUMN meta.maps; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.meta.maps IS 'The generation of the mappings: 0, until map() or unmap() raises it.';


--
-- Name: COLUMN meta.maps_epochs; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.meta.maps_epochs IS 'The epoch of each group when the generation was raised.';


--
-- Name: maps; Type: VIEW; Schema: wb; Owner: -
--

CREATE VIEW wb.maps AS
 SELECT (map_describe.m).pattern AS pattern,
    wb.map_table_name(map_describe.m) AS table_name,
    array_remove((map_describe.m).fields, NULL::text) AS fields,
    (map_describe.m).writes AS writes,
    (map_describe.m).creates AS creates,
    (map_describe.m).deletes AS deletes,
    (map_describe.m).listed AS listed,
    split_part(wb.map_watch_status(map_describe.m), ':'::text, 1) AS watch,
    map_describe.problem[2] AS broken,
    (NOT (EXISTS ( SELECT
           FROM wb.flush_state,
            wb.meta
          WHERE (flush_state.epoch <= meta.maps_epochs[(flush_state.group_id + 1)])))) AS acquired,
    wb.map_call(map_describe.m) AS call
   FROM wb.map_describe((wb.map_home()).nodes) map_describe(m, t, problem, encoded);


--
-- Name: VIEW maps; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON VIEW wb.maps IS 'The mappings of keys to tables. See also check_maps().';


--
-- Name: COLUMN maps.watch; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.maps.watch IS 'watched, or UNWATCHED: what others change in the table is not seen while its key is in memory.';


--
-- Name: COLUMN maps.broken; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.maps.broken IS 'Why the mapping no longer fits its table; NULL if it does.';


--
-- Name: COLUMN maps.acquired; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.maps.acquired IS 'Every group has acquired its fence, and so has read the mappings, since the last map() or unmap().';


--
-- Name: COLUMN maps.call; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.maps.call IS 'Creates this mapping again.';


--
-- Name: person; Type: TABLE; Schema: wb; Owner: -
--

CREATE TABLE wb.person (
    id integer NOT NULL,
    name text,
    visits integer
);


--
-- Name: quarantine; Type: TABLE; Schema: wb; Owner: -
--

CREATE TABLE wb.quarantine (
    key bytea NOT NULL,
    group_id integer NOT NULL,
    deleted boolean NOT NULL,
    value bytea,
    value_bytes integer,
    version bigint NOT NULL,
    sqlstate text NOT NULL,
    message text NOT NULL,
    attempts integer NOT NULL,
    since timestamp with time zone NOT NULL,
    refused_at timestamp with time zone NOT NULL,
    fields jsonb
);


--
-- Name: TABLE quarantine; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON TABLE wb.quarantine IS 'Values that the database refuses, as the cluster shows them; it holds them itself, and changes here have no effect. See wbclient quarantine.';


--
-- Name: COLUMN quarantine.deleted; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.quarantine.deleted IS 'What is refused is the deletion of the row.';


--
-- Name: COLUMN quarantine.value; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.quarantine.value IS 'Of a string. NULL also where there are too many bytes to show them all: see value_bytes.';


--
-- Name: COLUMN quarantine.since; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.quarantine.since IS 'Its oldest write that is not in table entry.';


--
-- Name: COLUMN quarantine.refused_at; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.quarantine.refused_at IS 'The last attempt.';


--
-- Name: COLUMN quarantine.fields; Type: COMMENT; Schema: wb; Owner: -
--

COMMENT ON COLUMN wb.quarantine.fields IS 'Of a hash. NULL also where there are too many bytes, or where this database''s encoding may not have its characters.';


--
-- Data for Name: entry; Type: TABLE DATA; Schema: wb; Owner: -
--

COPY wb.entry (key, value, version, expires_at, fields) FROM stdin;
\\x6c61726765	\N	1179648	\N	{"field 0": "0", "field 1": "1", "field 2": "2", "field 3": "3", "field 4": "4", "field 5": "5", "field 6": "6", "field 7": "7", "field 8": "8", "field 9": "9", "field 10": "10", "field 11": "11", "field 12": "12", "field 13": "13", "field 14": "14", "field 15": "15", "field 16": "16", "field 17": "17", "field 18": "18", "field 19": "19", "field 20": "20", "field 21": "21", "field 22": "22", "field 23": "23", "field 24": "24", "field 25": "25", "field 26": "26", "field 27": "27", "field 28": "28", "field 29": "29", "field 30": "30", "field 31": "31", "field 32": "32", "field 33": "33", "field 34": "34", "field 35": "35", "field 36": "36", "field 37": "37", "field 38": "38", "field 39": "39", "field 40": "40", "field 41": "41", "field 42": "42", "field 43": "43", "field 44": "44", "field 45": "45", "field 46": "46", "field 47": "47", "field 48": "48", "field 49": "49", "field 50": "50", "field 51": "51", "field 52": "52", "field 53": "53", "field 54": "54", "field 55": "55", "field 56": "56", "field 57": "57", "field 58": "58", "field 59": "59", "field 60": "60", "field 61": "61", "field 62": "62", "field 63": "63", "field 64": "64", "field 65": "65", "field 66": "66", "field 67": "67", "field 68": "68", "field 69": "69", "field 70": "70", "field 71": "71", "field 72": "72", "field 73": "73", "field 74": "74", "field 75": "75", "field 76": "76", "field 77": "77", "field 78": "78", "field 79": "79", "field 80": "80", "field 81": "81", "field 82": "82", "field 83": "83", "field 84": "84", "field 85": "85", "field 86": "86", "field 87": "87", "field 88": "88", "field 89": "89", "field 90": "90", "field 91": "91", "field 92": "92", "field 93": "93", "field 94": "94", "field 95": "95", "field 96": "96", "field 97": "97", "field 98": "98", "field 99": "99", "field 100": "100", "field 101": "101", "field 102": "102", "field 103": "103", "field 104": "104", "field 105": "105", "field 106": "106", "field 107": "107", "field 108": "108", "field 109": "109", "field 110": "110", "field 111": "111", "field 112": "112", "field 113": "113", "field 114": "114", "field 115": "115", "field 116": "116", "field 117": "117", "field 118": "118", "field 119": "119", "field 120": "120", "field 121": "121", "field 122": "122", "field 123": "123", "field 124": "124", "field 125": "125", "field 126": "126", "field 127": "127", "field 128": "128", "field 129": "129", "field 130": "130", "field 131": "131", "field 132": "132", "field 133": "133", "field 134": "134", "field 135": "135", "field 136": "136", "field 137": "137", "field 138": "138", "field 139": "139", "field 140": "140", "field 141": "141", "field 142": "142", "field 143": "143", "field 144": "144", "field 145": "145", "field 146": "146", "field 147": "147", "field 148": "148", "field 149": "149", "field 150": "150", "field 151": "151", "field 152": "152", "field 153": "153", "field 154": "154", "field 155": "155", "field 156": "156", "field 157": "157", "field 158": "158", "field 159": "159", "field 160": "160", "field 161": "161", "field 162": "162", "field 163": "163", "field 164": "164", "field 165": "165", "field 166": "166", "field 167": "167", "field 168": "168", "field 169": "169", "field 170": "170", "field 171": "171", "field 172": "172", "field 173": "173", "field 174": "174", "field 175": "175", "field 176": "176", "field 177": "177", "field 178": "178", "field 179": "179", "field 180": "180", "field 181": "181", "field 182": "182", "field 183": "183", "field 184": "184", "field 185": "185", "field 186": "186", "field 187": "187", "field 188": "188", "field 189": "189", "field 190": "190", "field 191": "191", "field 192": "192", "field 193": "193", "field 194": "194", "field 195": "195", "field 196": "196", "field 197": "197", "field 198": "198", "field 199": "199", "field 200": "200", "field 201": "201", "field 202": "202", "field 203": "203", "field 204": "204", "field 205": "205", "field 206": "206", "field 207": "207", "field 208": "208", "field 209": "209", "field 210": "210", "field 211": "211", "field 212": "212", "field 213": "213", "field 214": "214", "field 215": "215", "field 216": "216", "field 217": "217", "field 218": "218", "field 219": "219", "field 220": "220", "field 221": "221", "field 222": "222", "field 223": "223", "field 224": "224", "field 225": "225", "field 226": "226", "field 227": "227", "field 228": "228", "field 229": "229", "field 230": "230", "field 231": "231", "field 232": "232", "field 233": "233", "field 234": "234", "field 235": "235", "field 236": "236", "field 237": "237", "field 238": "238", "field 239": "239", "field 240": "240", "field 241": "241", "field 242": "242", "field 243": "243", "field 244": "244", "field 245": "245", "field 246": "246", "field 247": "247", "field 248": "248", "field 249": "249", "field 250": "250", "field 251": "251", "field 252": "252", "field 253": "253", "field 254": "254", "field 255": "255", "field 256": "256", "field 257": "257", "field 258": "258", "field 259": "259", "field 260": "260", "field 261": "261", "field 262": "262", "field 263": "263", "field 264": "264", "field 265": "265", "field 266": "266", "field 267": "267", "field 268": "268", "field 269": "269", "field 270": "270", "field 271": "271", "field 272": "272", "field 273": "273", "field 274": "274", "field 275": "275", "field 276": "276", "field 277": "277", "field 278": "278", "field 279": "279", "field 280": "280", "field 281": "281", "field 282": "282", "field 283": "283", "field 284": "284", "field 285": "285", "field 286": "286", "field 287": "287", "field 288": "288", "field 289": "289", "field 290": "290", "field 291": "291", "field 292": "292", "field 293": "293", "field 294": "294", "field 295": "295", "field 296": "296", "field 297": "297", "field 298": "298", "field 299": "299", "field 300": "300", "field 301": "301", "field 302": "302", "field 303": "303", "field 304": "304", "field 305": "305", "field 306": "306", "field 307": "307", "field 308": "308", "field 309": "309", "field 310": "310", "field 311": "311", "field 312": "312", "field 313": "313", "field 314": "314", "field 315": "315", "field 316": "316", "field 317": "317", "field 318": "318", "field 319": "319", "field 320": "320", "field 321": "321", "field 322": "322", "field 323": "323", "field 324": "324", "field 325": "325", "field 326": "326", "field 327": "327", "field 328": "328", "field 329": "329", "field 330": "330", "field 331": "331", "field 332": "332", "field 333": "333", "field 334": "334", "field 335": "335", "field 336": "336", "field 337": "337", "field 338": "338", "field 339": "339", "field 340": "340", "field 341": "341", "field 342": "342", "field 343": "343", "field 344": "344", "field 345": "345", "field 346": "346", "field 347": "347", "field 348": "348", "field 349": "349", "field 350": "350", "field 351": "351", "field 352": "352", "field 353": "353", "field 354": "354", "field 355": "355", "field 356": "356", "field 357": "357", "field 358": "358", "field 359": "359", "field 360": "360", "field 361": "361", "field 362": "362", "field 363": "363", "field 364": "364", "field 365": "365", "field 366": "366", "field 367": "367", "field 368": "368", "field 369": "369", "field 370": "370", "field 371": "371", "field 372": "372", "field 373": "373", "field 374": "374", "field 375": "375", "field 376": "376", "field 377": "377", "field 378": "378", "field 379": "379", "field 380": "380", "field 381": "381", "field 382": "382", "field 383": "383", "field 384": "384", "field 385": "385", "field 386": "386", "field 387": "387", "field 388": "388", "field 389": "389", "field 390": "390", "field 391": "391", "field 392": "392", "field 393": "393", "field 394": "394", "field 395": "395", "field 396": "396", "field 397": "397", "field 398": "398", "field 399": "399", "field 400": "400", "field 401": "401", "field 402": "402", "field 403": "403", "field 404": "404", "field 405": "405", "field 406": "406", "field 407": "407", "field 408": "408", "field 409": "409", "field 410": "410", "field 411": "411", "field 412": "412", "field 413": "413", "field 414": "414", "field 415": "415", "field 416": "416", "field 417": "417", "field 418": "418", "field 419": "419", "field 420": "420", "field 421": "421", "field 422": "422", "field 423": "423", "field 424": "424", "field 425": "425", "field 426": "426", "field 427": "427", "field 428": "428", "field 429": "429", "field 430": "430", "field 431": "431", "field 432": "432", "field 433": "433", "field 434": "434", "field 435": "435", "field 436": "436", "field 437": "437", "field 438": "438", "field 439": "439", "field 440": "440", "field 441": "441", "field 442": "442", "field 443": "443", "field 444": "444", "field 445": "445", "field 446": "446", "field 447": "447", "field 448": "448", "field 449": "449", "field 450": "450", "field 451": "451", "field 452": "452", "field 453": "453", "field 454": "454", "field 455": "455", "field 456": "456", "field 457": "457", "field 458": "458", "field 459": "459", "field 460": "460", "field 461": "461", "field 462": "462", "field 463": "463", "field 464": "464", "field 465": "465", "field 466": "466", "field 467": "467", "field 468": "468", "field 469": "469", "field 470": "470", "field 471": "471", "field 472": "472", "field 473": "473", "field 474": "474", "field 475": "475", "field 476": "476", "field 477": "477", "field 478": "478", "field 479": "479", "field 480": "480", "field 481": "481", "field 482": "482", "field 483": "483", "field 484": "484", "field 485": "485", "field 486": "486", "field 487": "487", "field 488": "488", "field 489": "489", "field 490": "490", "field 491": "491", "field 492": "492", "field 493": "493", "field 494": "494", "field 495": "495", "field 496": "496", "field 497": "497", "field 498": "498", "field 499": "499", "field 500": "500", "field 501": "501", "field 502": "502", "field 503": "503", "field 504": "504", "field 505": "505", "field 506": "506", "field 507": "507", "field 508": "508", "field 509": "509", "field 510": "510", "field 511": "511", "field 512": "512", "field 513": "513", "field 514": "514", "field 515": "515", "field 516": "516", "field 517": "517", "field 518": "518", "field 519": "519", "field 520": "520", "field 521": "521", "field 522": "522", "field 523": "523", "field 524": "524", "field 525": "525", "field 526": "526", "field 527": "527", "field 528": "528", "field 529": "529", "field 530": "530", "field 531": "531", "field 532": "532", "field 533": "533", "field 534": "534", "field 535": "535", "field 536": "536", "field 537": "537", "field 538": "538", "field 539": "539", "field 540": "540", "field 541": "541", "field 542": "542", "field 543": "543", "field 544": "544", "field 545": "545", "field 546": "546", "field 547": "547", "field 548": "548", "field 549": "549", "field 550": "550", "field 551": "551", "field 552": "552", "field 553": "553", "field 554": "554", "field 555": "555", "field 556": "556", "field 557": "557", "field 558": "558", "field 559": "559", "field 560": "560", "field 561": "561", "field 562": "562", "field 563": "563", "field 564": "564", "field 565": "565", "field 566": "566", "field 567": "567", "field 568": "568", "field 569": "569", "field 570": "570", "field 571": "571", "field 572": "572", "field 573": "573", "field 574": "574", "field 575": "575", "field 576": "576", "field 577": "577", "field 578": "578", "field 579": "579", "field 580": "580", "field 581": "581", "field 582": "582", "field 583": "583", "field 584": "584", "field 585": "585", "field 586": "586", "field 587": "587", "field 588": "588", "field 589": "589", "field 590": "590", "field 591": "591", "field 592": "592", "field 593": "593", "field 594": "594", "field 595": "595", "field 596": "596", "field 597": "597", "field 598": "598", "field 599": "599", "field 600": "600", "field 601": "601", "field 602": "602", "field 603": "603", "field 604": "604", "field 605": "605", "field 606": "606", "field 607": "607", "field 608": "608", "field 609": "609", "field 610": "610", "field 611": "611", "field 612": "612", "field 613": "613", "field 614": "614", "field 615": "615", "field 616": "616", "field 617": "617", "field 618": "618", "field 619": "619", "field 620": "620", "field 621": "621", "field 622": "622", "field 623": "623", "field 624": "624", "field 625": "625", "field 626": "626", "field 627": "627", "field 628": "628", "field 629": "629", "field 630": "630", "field 631": "631", "field 632": "632", "field 633": "633", "field 634": "634", "field 635": "635", "field 636": "636", "field 637": "637", "field 638": "638", "field 639": "639", "field 640": "640", "field 641": "641", "field 642": "642", "field 643": "643", "field 644": "644", "field 645": "645", "field 646": "646", "field 647": "647", "field 648": "648", "field 649": "649", "field 650": "650", "field 651": "651", "field 652": "652", "field 653": "653", "field 654": "654", "field 655": "655", "field 656": "656", "field 657": "657", "field 658": "658", "field 659": "659", "field 660": "660", "field 661": "661", "field 662": "662", "field 663": "663", "field 664": "664", "field 665": "665", "field 666": "666", "field 667": "667", "field 668": "668", "field 669": "669", "field 670": "670", "field 671": "671", "field 672": "672", "field 673": "673", "field 674": "674", "field 675": "675", "field 676": "676", "field 677": "677", "field 678": "678", "field 679": "679", "field 680": "680", "field 681": "681", "field 682": "682", "field 683": "683", "field 684": "684", "field 685": "685", "field 686": "686", "field 687": "687", "field 688": "688", "field 689": "689", "field 690": "690", "field 691": "691", "field 692": "692", "field 693": "693", "field 694": "694", "field 695": "695", "field 696": "696", "field 697": "697", "field 698": "698", "field 699": "699", "field 700": "700", "field 701": "701", "field 702": "702", "field 703": "703", "field 704": "704", "field 705": "705", "field 706": "706", "field 707": "707", "field 708": "708", "field 709": "709", "field 710": "710", "field 711": "711", "field 712": "712", "field 713": "713", "field 714": "714", "field 715": "715", "field 716": "716", "field 717": "717", "field 718": "718", "field 719": "719", "field 720": "720", "field 721": "721", "field 722": "722", "field 723": "723", "field 724": "724", "field 725": "725", "field 726": "726", "field 727": "727", "field 728": "728", "field 729": "729", "field 730": "730", "field 731": "731", "field 732": "732", "field 733": "733", "field 734": "734", "field 735": "735", "field 736": "736", "field 737": "737", "field 738": "738", "field 739": "739", "field 740": "740", "field 741": "741", "field 742": "742", "field 743": "743", "field 744": "744", "field 745": "745", "field 746": "746", "field 747": "747", "field 748": "748", "field 749": "749", "field 750": "750", "field 751": "751", "field 752": "752", "field 753": "753", "field 754": "754", "field 755": "755", "field 756": "756", "field 757": "757", "field 758": "758", "field 759": "759", "field 760": "760", "field 761": "761", "field 762": "762", "field 763": "763", "field 764": "764", "field 765": "765", "field 766": "766", "field 767": "767", "field 768": "768", "field 769": "769", "field 770": "770", "field 771": "771", "field 772": "772", "field 773": "773", "field 774": "774", "field 775": "775", "field 776": "776", "field 777": "777", "field 778": "778", "field 779": "779", "field 780": "780", "field 781": "781", "field 782": "782", "field 783": "783", "field 784": "784", "field 785": "785", "field 786": "786", "field 787": "787", "field 788": "788", "field 789": "789", "field 790": "790", "field 791": "791", "field 792": "792", "field 793": "793", "field 794": "794", "field 795": "795", "field 796": "796", "field 797": "797", "field 798": "798", "field 799": "799", "field 800": "800", "field 801": "801", "field 802": "802", "field 803": "803", "field 804": "804", "field 805": "805", "field 806": "806", "field 807": "807", "field 808": "808", "field 809": "809", "field 810": "810", "field 811": "811", "field 812": "812", "field 813": "813", "field 814": "814", "field 815": "815", "field 816": "816", "field 817": "817", "field 818": "818", "field 819": "819", "field 820": "820", "field 821": "821", "field 822": "822", "field 823": "823", "field 824": "824", "field 825": "825", "field 826": "826", "field 827": "827", "field 828": "828", "field 829": "829", "field 830": "830", "field 831": "831", "field 832": "832", "field 833": "833", "field 834": "834", "field 835": "835", "field 836": "836", "field 837": "837", "field 838": "838", "field 839": "839", "field 840": "840", "field 841": "841", "field 842": "842", "field 843": "843", "field 844": "844", "field 845": "845", "field 846": "846", "field 847": "847", "field 848": "848", "field 849": "849", "field 850": "850", "field 851": "851", "field 852": "852", "field 853": "853", "field 854": "854", "field 855": "855", "field 856": "856", "field 857": "857", "field 858": "858", "field 859": "859", "field 860": "860", "field 861": "861", "field 862": "862", "field 863": "863", "field 864": "864", "field 865": "865", "field 866": "866", "field 867": "867", "field 868": "868", "field 869": "869", "field 870": "870", "field 871": "871", "field 872": "872", "field 873": "873", "field 874": "874", "field 875": "875", "field 876": "876", "field 877": "877", "field 878": "878", "field 879": "879", "field 880": "880", "field 881": "881", "field 882": "882", "field 883": "883", "field 884": "884", "field 885": "885", "field 886": "886", "field 887": "887", "field 888": "888", "field 889": "889", "field 890": "890", "field 891": "891", "field 892": "892", "field 893": "893", "field 894": "894", "field 895": "895", "field 896": "896", "field 897": "897", "field 898": "898", "field 899": "899", "field 900": "900", "field 901": "901", "field 902": "902", "field 903": "903", "field 904": "904", "field 905": "905", "field 906": "906", "field 907": "907", "field 908": "908", "field 909": "909", "field 910": "910", "field 911": "911", "field 912": "912", "field 913": "913", "field 914": "914", "field 915": "915", "field 916": "916", "field 917": "917", "field 918": "918", "field 919": "919", "field 920": "920", "field 921": "921", "field 922": "922", "field 923": "923", "field 924": "924", "field 925": "925", "field 926": "926", "field 927": "927", "field 928": "928", "field 929": "929", "field 930": "930", "field 931": "931", "field 932": "932", "field 933": "933", "field 934": "934", "field 935": "935", "field 936": "936", "field 937": "937", "field 938": "938", "field 939": "939", "field 940": "940", "field 941": "941", "field 942": "942", "field 943": "943", "field 944": "944", "field 945": "945", "field 946": "946", "field 947": "947", "field 948": "948", "field 949": "949", "field 950": "950", "field 951": "951", "field 952": "952", "field 953": "953", "field 954": "954", "field 955": "955", "field 956": "956", "field 957": "957", "field 958": "958", "field 959": "959", "field 960": "960", "field 961": "961", "field 962": "962", "field 963": "963", "field 964": "964", "field 965": "965", "field 966": "966", "field 967": "967", "field 968": "968", "field 969": "969", "field 970": "970", "field 971": "971", "field 972": "972", "field 973": "973", "field 974": "974", "field 975": "975", "field 976": "976", "field 977": "977", "field 978": "978", "field 979": "979", "field 980": "980", "field 981": "981", "field 982": "982", "field 983": "983", "field 984": "984", "field 985": "985", "field 986": "986", "field 987": "987", "field 988": "988", "field 989": "989", "field 990": "990", "field 991": "991", "field 992": "992", "field 993": "993", "field 994": "994", "field 995": "995", "field 996": "996", "field 997": "997", "field 998": "998", "field 999": "999"}
\\x783a3532	\\x726f756e64203139206f66203532207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258342912	\N	\N
\\x783a3535	\\x726f756e64203139206f66203535207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258408448	\N	\N
\\x783a3536	\\x726f756e64203139206f66203536207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258473984	\N	\N
\\x783a3539	\\x726f756e64203139206f66203539207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258539520	\N	\N
\\x783a3132	\\x726f756e64203139206f66203132207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257425408	\N	\N
\\x783a3135	\\x726f756e64203139206f66203135207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257556480	\N	\N
\\x783a3136	\\x726f756e64203139206f66203136207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257622016	\N	\N
\\x783a3335	\\x726f756e64203139206f66203335207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268959744	\N	\N
\\x783a3339	\\x726f756e64203139206f66203339207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269025280	\N	\N
\\x733a313334	\\x666c7573686564313334	273481728	\N	\N
\\x783a3233	\\x726f756e64203139206f66203233207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257753088	\N	\N
\\x783a33	\\x726f756e64203139206f662033207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257294336	\N	\N
\\x783a3331	\\x726f756e64203139206f66203331207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268894208	\N	\N
\\x733a313338	\\x666c7573686564313338	273547264	\N	\N
\\x733a3134	\\x666c75736865643134	271122432	\N	\N
\\x783a3237	\\x726f756e64203139206f66203237207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257818624	\N	\N
\\x783a3436	\\x726f756e64203139206f66203436207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258211840	\N	\N
\\x783a3531	\\x726f756e64203139206f66203531207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258277376	\N	\N
\\x733a313431	\\x666c7573686564313431	273612800	\N	\N
\\x733a313432	\\x666c7573686564313432	273678336	\N	\N
\\x733a313435	\\x666c7573686564313435	273743872	\N	\N
\\x733a313436	\\x666c7573686564313436	273809408	\N	\N
\\x733a313531	\\x666c7573686564313531	273874944	\N	\N
\\x733a313532	\\x666c7573686564313532	273940480	\N	\N
\\x733a313535	\\x666c7573686564313535	274006016	\N	\N
\\x733a313536	\\x666c7573686564313536	274071552	\N	\N
\\x733a313539	\\x666c7573686564313539	274137088	\N	\N
\\x733a313630	\\x666c7573686564313630	274202624	\N	\N
\\x733a313634	\\x666c7573686564313634	274268160	\N	\N
\\x733a313638	\\x666c7573686564313638	274333696	\N	\N
\\x733a313733	\\x666c7573686564313733	274399232	\N	\N
\\x733a313737	\\x666c7573686564313737	274464768	\N	\N
\\x733a3138	\\x666c75736865643138	271187968	\N	\N
\\x733a313832	\\x666c7573686564313832	274530304	\N	\N
\\x733a313836	\\x666c7573686564313836	274595840	\N	\N
\\x733a313931	\\x666c7573686564313931	274661376	\N	\N
\\x733a313935	\\x666c7573686564313935	274726912	\N	\N
\\x733a313939	\\x666c7573686564313939	274792448	\N	\N
\\x733a323033	\\x666c7573686564323033	274857984	\N	\N
\\x733a323037	\\x666c7573686564323037	275054592	\N	\N
\\x733a3231	\\x666c75736865643231	271253504	\N	\N
\\x783a3138	\\x726f756e64203139206f66203138207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	250609664	\N	\N
\\x783a3430	\\x726f756e64203139206f66203430207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269090816	\N	\N
\\x783a3636	\\x726f756e64203139206f66203636207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269680640	\N	\N
\\x783a3431	\\x726f756e64203139206f66203431207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269156352	\N	\N
\\x783a3434	\\x726f756e64203139206f66203434207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269221888	\N	\N
\\x783a3438	\\x726f756e64203139206f66203438207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269287424	\N	\N
\\x733a3235	\\x666c75736865643235	271319040	\N	\N
\\x783a3439	\\x726f756e64203139206f66203439207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269352960	\N	\N
\\x783a3533	\\x726f756e64203139206f66203533207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269418496	\N	\N
\\x783a3537	\\x726f756e64203139206f66203537207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269484032	\N	\N
\\x733a3239	\\x666c75736865643239	271384576	\N	\N
\\x733a3332	\\x666c75736865643332	271450112	\N	\N
\\x783a3130	\\x726f756e64203139206f66203130207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	250413056	\N	\N
\\x783a3632	\\x726f756e64203139206f66203632207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269549568	\N	\N
\\x783a3131	\\x726f756e64203139206f66203131207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	250478592	\N	\N
\\x783a3134	\\x726f756e64203139206f66203134207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	250544128	\N	\N
\\x783a3633	\\x726f756e64203139206f66203633207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269615104	\N	\N
\\x733a3336	\\x666c75736865643336	271515648	\N	\N
\\x733a3430	\\x666c75736865643430	271581184	\N	\N
\\x733a3434	\\x666c75736865643434	271646720	\N	\N
\\x733a3438	\\x666c75736865643438	271712256	\N	\N
\\x733a3530	\\x666c75736865643530	271777792	\N	\N
\\x733a3533	\\x666c75736865643533	271843328	\N	\N
\\x733a3534	\\x666c75736865643534	271908864	\N	\N
\\x733a3537	\\x666c75736865643537	271974400	\N	\N
\\x733a3538	\\x666c75736865643538	272039936	\N	\N
\\x733a3632	\\x666c75736865643632	272105472	\N	\N
\\x733a3636	\\x666c75736865643636	272171008	\N	\N
\\x733a3731	\\x666c75736865643731	272236544	\N	\N
\\x733a3735	\\x666c75736865643735	272302080	\N	\N
\\x733a3739	\\x666c75736865643739	272367616	\N	\N
\\x733a3830	\\x666c75736865643830	272433152	\N	\N
\\x733a3834	\\x666c75736865643834	272498688	\N	\N
\\x733a3838	\\x666c75736865643838	272564224	\N	\N
\\x733a3933	\\x666c75736865643933	272629760	\N	\N
\\x733a3937	\\x666c75736865643937	272695296	\N	\N
\\x733a323130	\\x666c7573686564323130	275120128	\N	\N
\\x733a323134	\\x666c7573686564323134	275185664	\N	\N
\\x733a323138	\\x666c7573686564323138	275251200	\N	\N
\\x733a323231	\\x666c7573686564323231	275316736	\N	\N
\\x733a323232	\\x666c7573686564323232	275382272	\N	\N
\\x733a323235	\\x666c7573686564323235	275447808	\N	\N
\\x733a323236	\\x666c7573686564323236	275513344	\N	\N
\\x783a313035	\\x726f756e64203139206f6620313035207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252444672	\N	\N
\\x783a313039	\\x726f756e64203139206f6620313039207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252510208	\N	\N
\\x783a313132	\\x726f756e64203139206f6620313132207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252575744	\N	\N
\\x783a313136	\\x726f756e64203139206f6620313136207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252641280	\N	\N
\\x783a313233	\\x726f756e64203139206f6620313233207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252706816	\N	\N
\\x783a313237	\\x726f756e64203139206f6620313237207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252837888	\N	\N
\\x783a313330	\\x726f756e64203139206f6620313330207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252903424	\N	\N
\\x783a313334	\\x726f756e64203139206f6620313334207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253034496	\N	\N
\\x783a313338	\\x726f756e64203139206f6620313338207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253100032	\N	\N
\\x783a313031	\\x726f756e64203139206f6620313031207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252379136	\N	\N
\\x783a313431	\\x726f756e64203139206f6620313431207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253165568	\N	\N
\\x783a313435	\\x726f756e64203139206f6620313435207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253231104	\N	\N
\\x783a313439	\\x726f756e64203139206f6620313439207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253296640	\N	\N
\\x733a3236	\\x666c75736865643236	282918912	\N	\N
\\x733a3237	\\x666c75736865643237	282984448	\N	\N
\\x733a3330	\\x666c75736865643330	283049984	\N	\N
\\x733a3331	\\x666c75736865643331	283115520	\N	\N
\\x733a3334	\\x666c75736865643334	283181056	\N	\N
\\x733a3335	\\x666c75736865643335	283246592	\N	\N
\\x733a3338	\\x666c75736865643338	283312128	\N	\N
\\x733a3339	\\x666c75736865643339	283377664	\N	\N
\\x733a3431	\\x666c75736865643431	283443200	\N	\N
\\x733a3435	\\x666c75736865643435	283508736	\N	\N
\\x733a3439	\\x666c75736865643439	283574272	\N	\N
\\x733a3532	\\x666c75736865643532	283639808	\N	\N
\\x733a3536	\\x666c75736865643536	283705344	\N	\N
\\x733a3633	\\x666c75736865643633	283770880	\N	\N
\\x733a3637	\\x666c75736865643637	283836416	\N	\N
\\x733a3730	\\x666c75736865643730	283901952	\N	\N
\\x733a3734	\\x666c75736865643734	283967488	\N	\N
\\x733a3738	\\x666c75736865643738	284033024	\N	\N
\\x733a3831	\\x666c75736865643831	284098560	\N	\N
\\x733a3835	\\x666c75736865643835	284164096	\N	\N
\\x783a313630	\\x726f756e64203139206f6620313630207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272236544	\N	\N
\\x783a313634	\\x726f756e64203139206f6620313634207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272302080	\N	\N
\\x783a313638	\\x726f756e64203139206f6620313638207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272367616	\N	\N
\\x733a3839	\\x666c75736865643839	284229632	\N	\N
\\x733a3932	\\x666c75736865643932	284295168	\N	\N
\\x733a3936	\\x666c75736865643936	284360704	\N	\N
\\x733a323237	\\x666c7573686564323237	287637504	\N	\N
\\x733a323330	\\x666c7573686564323330	287703040	\N	\N
\\x733a323334	\\x666c7573686564323334	287768576	\N	\N
\\x733a323335	\\x666c7573686564323335	287834112	\N	\N
\\x733a323338	\\x666c7573686564323338	287899648	\N	\N
\\x733a323339	\\x666c7573686564323339	287965184	\N	\N
\\x733a323431	\\x666c7573686564323431	288030720	\N	\N
\\x733a323435	\\x666c7573686564323435	288096256	\N	\N
\\x733a323439	\\x666c7573686564323439	288161792	\N	\N
\\x733a323532	\\x666c7573686564323532	288227328	\N	\N
\\x733a323536	\\x666c7573686564323536	288292864	\N	\N
\\x733a323633	\\x666c7573686564323633	288358400	\N	\N
\\x783a313531	\\x726f756e64203139206f6620313531207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272039936	\N	\N
\\x783a313535	\\x726f756e64203139206f6620313535207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272105472	\N	\N
\\x783a313539	\\x726f756e64203139206f6620313539207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272171008	\N	\N
\\x733a323637	\\x666c7573686564323637	288423936	\N	\N
\\x733a323730	\\x666c7573686564323730	288489472	\N	\N
\\x733a323734	\\x666c7573686564323734	288555008	\N	\N
\\x733a323738	\\x666c7573686564323738	288620544	\N	\N
\\x733a323831	\\x666c7573686564323831	288686080	\N	\N
\\x733a323835	\\x666c7573686564323835	288751616	\N	\N
\\x733a323839	\\x666c7573686564323839	288817152	\N	\N
\\x733a323932	\\x666c7573686564323932	288882688	\N	\N
\\x733a323936	\\x666c7573686564323936	288948224	\N	\N
\\x733a333032	\\x666c7573686564333032	289013760	\N	\N
\\x733a333036	\\x666c7573686564333036	289079296	\N	\N
\\x733a333130	\\x666c7573686564333130	289144832	\N	\N
\\x733a333131	\\x666c7573686564333131	289210368	\N	\N
\\x733a333134	\\x666c7573686564333134	289275904	\N	\N
\\x733a333135	\\x666c7573686564333135	289341440	\N	\N
\\x733a333139	\\x666c7573686564333139	289406976	\N	\N
\\x733a333230	\\x666c7573686564333230	289472512	\N	\N
\\x733a333231	\\x666c7573686564333231	289538048	\N	\N
\\x733a333234	\\x666c7573686564333234	289603584	\N	\N
\\x733a333235	\\x666c7573686564333235	289669120	\N	\N
\\x733a333238	\\x666c7573686564333238	289734656	\N	\N
\\x733a333239	\\x666c7573686564333239	289800192	\N	\N
\\x733a333332	\\x666c7573686564333332	289865728	\N	\N
\\x733a333333	\\x666c7573686564333333	289931264	\N	\N
\\x733a333336	\\x666c7573686564333336	289996800	\N	\N
\\x733a333337	\\x666c7573686564333337	290062336	\N	\N
\\x733a333432	\\x666c7573686564333432	290258944	\N	\N
\\x733a333436	\\x666c7573686564333436	290324480	\N	\N
\\x733a333531	\\x666c7573686564333531	290390016	\N	\N
\\x733a333535	\\x666c7573686564333535	290455552	\N	\N
\\x733a333539	\\x666c7573686564333539	290521088	\N	\N
\\x733a333630	\\x666c7573686564333630	290586624	\N	\N
\\x733a333634	\\x666c7573686564333634	290652160	\N	\N
\\x733a333638	\\x666c7573686564333638	290717696	\N	\N
\\x733a333733	\\x666c7573686564333733	290783232	\N	\N
\\x733a333737	\\x666c7573686564333737	290848768	\N	\N
\\x733a333832	\\x666c7573686564333832	290914304	\N	\N
\\x733a333836	\\x666c7573686564333836	290979840	\N	\N
\\x733a333931	\\x666c7573686564333931	291045376	\N	\N
\\x733a333935	\\x666c7573686564333935	291110912	\N	\N
\\x733a333939	\\x666c7573686564333939	291176448	\N	\N
\\x733a343032	\\x666c7573686564343032	291241984	\N	\N
\\x733a343033	\\x666c7573686564343033	291307520	\N	\N
\\x733a343036	\\x666c7573686564343036	291373056	\N	\N
\\x733a343037	\\x666c7573686564343037	291438592	\N	\N
\\x733a343130	\\x666c7573686564343130	291504128	\N	\N
\\x733a343131	\\x666c7573686564343131	291569664	\N	\N
\\x733a343134	\\x666c7573686564343134	291635200	\N	\N
\\x733a343135	\\x666c7573686564343135	291700736	\N	\N
\\x733a343138	\\x666c7573686564343138	291766272	\N	\N
\\x733a343139	\\x666c7573686564343139	291831808	\N	\N
\\x733a343230	\\x666c7573686564343230	291897344	\N	\N
\\x733a343231	\\x666c7573686564343231	291962880	\N	\N
\\x733a343234	\\x666c7573686564343234	292028416	\N	\N
\\x733a343235	\\x666c7573686564343235	292093952	\N	\N
\\x733a343238	\\x666c7573686564343238	292159488	\N	\N
\\x733a343239	\\x666c7573686564343239	292225024	\N	\N
\\x733a343333	\\x666c7573686564343333	292290560	\N	\N
\\x733a343337	\\x666c7573686564343337	292356096	\N	\N
\\x733a343432	\\x666c7573686564343432	292421632	\N	\N
\\x733a343436	\\x666c7573686564343436	292487168	\N	\N
\\x733a343531	\\x666c7573686564343531	292552704	\N	\N
\\x733a343535	\\x666c7573686564343535	292618240	\N	\N
\\x733a343539	\\x666c7573686564343539	292683776	\N	\N
\\x733a343630	\\x666c7573686564343630	292749312	\N	\N
\\x783a313935	\\x726f756e64203139206f6620313935207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272891904	\N	\N
\\x783a313939	\\x726f756e64203139206f6620313939207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272957440	\N	\N
\\x783a323033	\\x726f756e64203139206f6620323033207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273022976	\N	\N
\\x783a323037	\\x726f756e64203139206f6620323037207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273088512	\N	\N
\\x783a323130	\\x726f756e64203139206f6620323130207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273154048	\N	\N
\\x783a323134	\\x726f756e64203139206f6620323134207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273219584	\N	\N
\\x783a313733	\\x726f756e64203139206f6620313733207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272433152	\N	\N
\\x783a313737	\\x726f756e64203139206f6620313737207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272498688	\N	\N
\\x783a313832	\\x726f756e64203139206f6620313832207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272564224	\N	\N
\\x733a313736	\\x666c7573686564313736	267649024	\N	\N
\\x733a313833	\\x666c7573686564313833	267714560	\N	\N
\\x733a313837	\\x666c7573686564313837	267780096	\N	\N
\\x733a313930	\\x666c7573686564313930	267845632	\N	\N
\\x733a313934	\\x666c7573686564313934	267911168	\N	\N
\\x783a313836	\\x726f756e64203139206f6620313836207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272695296	\N	\N
\\x783a313931	\\x726f756e64203139206f6620313931207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	272826368	\N	\N
\\x733a313938	\\x666c7573686564313938	267976704	\N	\N
\\x733a323032	\\x666c7573686564323032	268042240	\N	\N
\\x733a323036	\\x666c7573686564323036	268107776	\N	\N
\\x733a323131	\\x666c7573686564323131	268173312	\N	\N
\\x733a323135	\\x666c7573686564323135	268238848	\N	\N
\\x733a323139	\\x666c7573686564323139	268304384	\N	\N
\\x733a323230	\\x666c7573686564323230	268369920	\N	\N
\\x733a323234	\\x666c7573686564323234	268435456	\N	\N
\\x733a323238	\\x666c7573686564323238	268500992	\N	\N
\\x733a323333	\\x666c7573686564323333	268566528	\N	\N
\\x733a323337	\\x666c7573686564323337	268632064	\N	\N
\\x733a323432	\\x666c7573686564323432	268697600	\N	\N
\\x733a323433	\\x666c7573686564323433	268763136	\N	\N
\\x733a323436	\\x666c7573686564323436	268828672	\N	\N
\\x733a323437	\\x666c7573686564323437	268894208	\N	\N
\\x733a323530	\\x666c7573686564323530	268959744	\N	\N
\\x733a323531	\\x666c7573686564323531	269025280	\N	\N
\\x733a323534	\\x666c7573686564323534	269090816	\N	\N
\\x733a323535	\\x666c7573686564323535	269156352	\N	\N
\\x733a323538	\\x666c7573686564323538	269221888	\N	\N
\\x733a323539	\\x666c7573686564323539	269287424	\N	\N
\\x733a323630	\\x666c7573686564323630	269352960	\N	\N
\\x733a323634	\\x666c7573686564323634	269418496	\N	\N
\\x733a323635	\\x666c7573686564323635	269484032	\N	\N
\\x733a323638	\\x666c7573686564323638	269549568	\N	\N
\\x733a323639	\\x666c7573686564323639	269615104	\N	\N
\\x733a323733	\\x666c7573686564323733	269680640	\N	\N
\\x733a323737	\\x666c7573686564323737	269746176	\N	\N
\\x733a323832	\\x666c7573686564323832	269811712	\N	\N
\\x733a323836	\\x666c7573686564323836	269877248	\N	\N
\\x783a313631	\\x726f756e64203139206f6620313631207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260767744	\N	\N
\\x783a313635	\\x726f756e64203139206f6620313635207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260833280	\N	\N
\\x783a313639	\\x726f756e64203139206f6620313639207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260898816	\N	\N
\\x783a313732	\\x726f756e64203139206f6620313732207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260964352	\N	\N
\\x733a323931	\\x666c7573686564323931	269942784	\N	\N
\\x733a323934	\\x666c7573686564323934	270073856	\N	\N
\\x733a323935	\\x666c7573686564323935	270204928	\N	\N
\\x733a323938	\\x666c7573686564323938	270270464	\N	\N
\\x733a323939	\\x666c7573686564323939	270336000	\N	\N
\\x733a333031	\\x666c7573686564333031	270401536	\N	\N
\\x733a333035	\\x666c7573686564333035	270467072	\N	\N
\\x733a333039	\\x666c7573686564333039	270532608	\N	\N
\\x733a333132	\\x666c7573686564333132	270598144	\N	\N
\\x733a333136	\\x666c7573686564333136	270663680	\N	\N
\\x733a333233	\\x666c7573686564333233	270729216	\N	\N
\\x733a333237	\\x666c7573686564333237	270794752	\N	\N
\\x733a333330	\\x666c7573686564333330	270860288	\N	\N
\\x733a333334	\\x666c7573686564333334	270925824	\N	\N
\\x733a333338	\\x666c7573686564333338	270991360	\N	\N
\\x733a333430	\\x666c7573686564333430	271056896	\N	\N
\\x733a333431	\\x666c7573686564333431	271122432	\N	\N
\\x733a333434	\\x666c7573686564333434	271187968	\N	\N
\\x733a333435	\\x666c7573686564333435	271253504	\N	\N
\\x733a333439	\\x666c7573686564333439	271319040	\N	\N
\\x733a333532	\\x666c7573686564333532	271384576	\N	\N
\\x733a333536	\\x666c7573686564333536	271450112	\N	\N
\\x733a333632	\\x666c7573686564333632	271515648	\N	\N
\\x733a333633	\\x666c7573686564333633	271581184	\N	\N
\\x733a333636	\\x666c7573686564333636	271646720	\N	\N
\\x733a333637	\\x666c7573686564333637	271712256	\N	\N
\\x733a333730	\\x666c7573686564333730	271777792	\N	\N
\\x733a333731	\\x666c7573686564333731	271843328	\N	\N
\\x733a333734	\\x666c7573686564333734	271908864	\N	\N
\\x733a333735	\\x666c7573686564333735	271974400	\N	\N
\\x733a333738	\\x666c7573686564333738	272039936	\N	\N
\\x733a333739	\\x666c7573686564333739	272105472	\N	\N
\\x733a333830	\\x666c7573686564333830	272171008	\N	\N
\\x733a333831	\\x666c7573686564333831	272236544	\N	\N
\\x733a333834	\\x666c7573686564333834	272302080	\N	\N
\\x733a333835	\\x666c7573686564333835	272367616	\N	\N
\\x733a333838	\\x666c7573686564333838	272433152	\N	\N
\\x733a333839	\\x666c7573686564333839	272498688	\N	\N
\\x733a333932	\\x666c7573686564333932	272564224	\N	\N
\\x733a333933	\\x666c7573686564333933	272629760	\N	\N
\\x733a333936	\\x666c7573686564333936	272695296	\N	\N
\\x733a333937	\\x666c7573686564333937	272760832	\N	\N
\\x733a343031	\\x666c7573686564343031	272826368	\N	\N
\\x733a343035	\\x666c7573686564343035	272891904	\N	\N
\\x733a343039	\\x666c7573686564343039	272957440	\N	\N
\\x733a343132	\\x666c7573686564343132	273022976	\N	\N
\\x733a343136	\\x666c7573686564343136	273088512	\N	\N
\\x733a343233	\\x666c7573686564343233	273154048	\N	\N
\\x733a343237	\\x666c7573686564343237	273219584	\N	\N
\\x733a343330	\\x666c7573686564343330	273285120	\N	\N
\\x733a343334	\\x666c7573686564343334	273350656	\N	\N
\\x733a343338	\\x666c7573686564343338	273416192	\N	\N
\\x733a343430	\\x666c7573686564343430	273481728	\N	\N
\\x733a343431	\\x666c7573686564343431	273547264	\N	\N
\\x733a343434	\\x666c7573686564343434	273612800	\N	\N
\\x733a343435	\\x666c7573686564343435	273678336	\N	\N
\\x733a343438	\\x666c7573686564343438	273743872	\N	\N
\\x733a343439	\\x666c7573686564343439	273809408	\N	\N
\\x733a343532	\\x666c7573686564343532	273874944	\N	\N
\\x733a343533	\\x666c7573686564343533	273940480	\N	\N
\\x733a343536	\\x666c7573686564343536	274006016	\N	\N
\\x733a343537	\\x666c7573686564343537	274071552	\N	\N
\\x733a343633	\\x666c7573686564343633	274137088	\N	\N
\\x733a343637	\\x666c7573686564343637	274202624	\N	\N
\\x733a343730	\\x666c7573686564343730	274268160	\N	\N
\\x733a343731	\\x666c7573686564343731	274333696	\N	\N
\\x733a343734	\\x666c7573686564343734	274399232	\N	\N
\\x733a343735	\\x666c7573686564343735	274464768	\N	\N
\\x733a343738	\\x666c7573686564343738	274530304	\N	\N
\\x733a343739	\\x666c7573686564343739	274595840	\N	\N
\\x733a343830	\\x666c7573686564343830	274661376	\N	\N
\\x733a343831	\\x666c7573686564343831	274726912	\N	\N
\\x733a343834	\\x666c7573686564343834	274792448	\N	\N
\\x733a343835	\\x666c7573686564343835	274857984	\N	\N
\\x733a343838	\\x666c7573686564343838	275054592	\N	\N
\\x733a343839	\\x666c7573686564343839	275120128	\N	\N
\\x733a343932	\\x666c7573686564343932	275185664	\N	\N
\\x733a343936	\\x666c7573686564343936	275251200	\N	\N
\\x733a353032	\\x666c7573686564353032	275316736	\N	\N
\\x733a353036	\\x666c7573686564353036	275382272	\N	\N
\\x783a313736	\\x726f756e64203139206f6620313736207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261029888	\N	\N
\\x783a313833	\\x726f756e64203139206f6620313833207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261095424	\N	\N
\\x783a313837	\\x726f756e64203139206f6620313837207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261226496	\N	\N
\\x783a313930	\\x726f756e64203139206f6620313930207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261357568	\N	\N
\\x733a323239	\\x666c7573686564323239	275578880	\N	\N
\\x733a323331	\\x666c7573686564323331	275644416	\N	\N
\\x733a323332	\\x666c7573686564323332	275709952	\N	\N
\\x733a323336	\\x666c7573686564323336	275775488	\N	\N
\\x733a323430	\\x666c7573686564323430	275841024	\N	\N
\\x733a323434	\\x666c7573686564323434	275906560	\N	\N
\\x733a323438	\\x666c7573686564323438	275972096	\N	\N
\\x733a323533	\\x666c7573686564323533	276037632	\N	\N
\\x733a323537	\\x666c7573686564323537	276103168	\N	\N
\\x733a323631	\\x666c7573686564323631	276168704	\N	\N
\\x733a323632	\\x666c7573686564323632	276234240	\N	\N
\\x733a323636	\\x666c7573686564323636	276299776	\N	\N
\\x733a323731	\\x666c7573686564323731	276365312	\N	\N
\\x733a323732	\\x666c7573686564323732	276430848	\N	\N
\\x733a323735	\\x666c7573686564323735	276496384	\N	\N
\\x733a323736	\\x666c7573686564323736	276561920	\N	\N
\\x733a323739	\\x666c7573686564323739	276627456	\N	\N
\\x733a323830	\\x666c7573686564323830	276692992	\N	\N
\\x733a323833	\\x666c7573686564323833	276758528	\N	\N
\\x733a323834	\\x666c7573686564323834	276824064	\N	\N
\\x733a323837	\\x666c7573686564323837	276889600	\N	\N
\\x733a323838	\\x666c7573686564323838	276955136	\N	\N
\\x733a323930	\\x666c7573686564323930	277020672	\N	\N
\\x733a323933	\\x666c7573686564323933	277086208	\N	\N
\\x733a323937	\\x666c7573686564323937	277151744	\N	\N
\\x733a333030	\\x666c7573686564333030	277217280	\N	\N
\\x733a333033	\\x666c7573686564333033	277282816	\N	\N
\\x733a333034	\\x666c7573686564333034	277348352	\N	\N
\\x733a333037	\\x666c7573686564333037	277413888	\N	\N
\\x733a333038	\\x666c7573686564333038	277479424	\N	\N
\\x733a333133	\\x666c7573686564333133	277544960	\N	\N
\\x733a333137	\\x666c7573686564333137	277610496	\N	\N
\\x733a333138	\\x666c7573686564333138	277676032	\N	\N
\\x733a333232	\\x666c7573686564333232	277741568	\N	\N
\\x733a333236	\\x666c7573686564333236	277807104	\N	\N
\\x733a333331	\\x666c7573686564333331	277938176	\N	\N
\\x733a333335	\\x666c7573686564333335	278003712	\N	\N
\\x733a333339	\\x666c7573686564333339	278134784	\N	\N
\\x733a333433	\\x666c7573686564333433	278200320	\N	\N
\\x733a333437	\\x666c7573686564333437	278265856	\N	\N
\\x733a333438	\\x666c7573686564333438	278331392	\N	\N
\\x733a333530	\\x666c7573686564333530	278396928	\N	\N
\\x733a333533	\\x666c7573686564333533	278462464	\N	\N
\\x733a333534	\\x666c7573686564333534	278528000	\N	\N
\\x733a333537	\\x666c7573686564333537	278593536	\N	\N
\\x733a333538	\\x666c7573686564333538	278659072	\N	\N
\\x733a333631	\\x666c7573686564333631	278724608	\N	\N
\\x733a333635	\\x666c7573686564333635	278790144	\N	\N
\\x733a333639	\\x666c7573686564333639	278855680	\N	\N
\\x733a333732	\\x666c7573686564333732	278921216	\N	\N
\\x733a333736	\\x666c7573686564333736	278986752	\N	\N
\\x733a333833	\\x666c7573686564333833	279052288	\N	\N
\\x733a333837	\\x666c7573686564333837	279117824	\N	\N
\\x733a333930	\\x666c7573686564333930	279183360	\N	\N
\\x733a333934	\\x666c7573686564333934	279248896	\N	\N
\\x733a333938	\\x666c7573686564333938	279314432	\N	\N
\\x733a343030	\\x666c7573686564343030	279379968	\N	\N
\\x733a343034	\\x666c7573686564343034	279445504	\N	\N
\\x733a343038	\\x666c7573686564343038	279511040	\N	\N
\\x733a343133	\\x666c7573686564343133	279576576	\N	\N
\\x733a343137	\\x666c7573686564343137	279642112	\N	\N
\\x733a343232	\\x666c7573686564343232	279707648	\N	\N
\\x733a343236	\\x666c7573686564343236	279773184	\N	\N
\\x733a343331	\\x666c7573686564343331	279838720	\N	\N
\\x733a343332	\\x666c7573686564343332	279904256	\N	\N
\\x733a343335	\\x666c7573686564343335	279969792	\N	\N
\\x733a343336	\\x666c7573686564343336	280035328	\N	\N
\\x733a343339	\\x666c7573686564343339	280100864	\N	\N
\\x733a343433	\\x666c7573686564343433	280166400	\N	\N
\\x733a343437	\\x666c7573686564343437	280231936	\N	\N
\\x733a343530	\\x666c7573686564343530	280297472	\N	\N
\\x733a343534	\\x666c7573686564343534	280363008	\N	\N
\\x733a343538	\\x666c7573686564343538	280428544	\N	\N
\\x733a343631	\\x666c7573686564343631	280494080	\N	\N
\\x733a343632	\\x666c7573686564343632	280559616	\N	\N
\\x733a343635	\\x666c7573686564343635	280625152	\N	\N
\\x733a343636	\\x666c7573686564343636	280690688	\N	\N
\\x733a343639	\\x666c7573686564343639	280756224	\N	\N
\\x733a343732	\\x666c7573686564343732	280821760	\N	\N
\\x733a343736	\\x666c7573686564343736	280887296	\N	\N
\\x783a313937	\\x726f756e64203139206f6620313937207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254803968	\N	\N
\\x783a323030	\\x726f756e64203139206f6620323030207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254869504	\N	\N
\\x783a323031	\\x726f756e64203139206f6620323031207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254935040	\N	\N
\\x783a323034	\\x726f756e64203139206f6620323034207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255000576	\N	\N
\\x783a323035	\\x726f756e64203139206f6620323035207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255066112	\N	\N
\\x783a323038	\\x726f756e64203139206f6620323038207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255131648	\N	\N
\\x783a313932	\\x726f756e64203139206f6620313932207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254607360	\N	\N
\\x783a313933	\\x726f756e64203139206f6620313933207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254672896	\N	\N
\\x783a313936	\\x726f756e64203139206f6620313936207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254738432	\N	\N
\\x783a323039	\\x726f756e64203139206f6620323039207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255197184	\N	\N
\\x783a323132	\\x726f756e64203139206f6620323132207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255262720	\N	\N
\\x783a323133	\\x726f756e64203139206f6620323133207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255328256	\N	\N
\\x733a343833	\\x666c7573686564343833	280952832	\N	\N
\\x733a343837	\\x666c7573686564343837	281018368	\N	\N
\\x733a343930	\\x666c7573686564343930	281083904	\N	\N
\\x733a343933	\\x666c7573686564343933	281149440	\N	\N
\\x733a343934	\\x666c7573686564343934	281214976	\N	\N
\\x733a343937	\\x666c7573686564343937	281280512	\N	\N
\\x733a343938	\\x666c7573686564343938	281346048	\N	\N
\\x733a353030	\\x666c7573686564353030	281411584	\N	\N
\\x733a353033	\\x666c7573686564353033	281477120	\N	\N
\\x733a353034	\\x666c7573686564353034	281542656	\N	\N
\\x733a353037	\\x666c7573686564353037	281608192	\N	\N
\\x733a353130	\\x666c7573686564353130	281673728	\N	\N
\\x733a353133	\\x666c7573686564353133	281739264	\N	\N
\\x733a353134	\\x666c7573686564353134	281804800	\N	\N
\\x733a353137	\\x666c7573686564353137	281870336	\N	\N
\\x733a353138	\\x666c7573686564353138	281935872	\N	\N
\\x733a353231	\\x666c7573686564353231	282001408	\N	\N
\\x733a353235	\\x666c7573686564353235	282066944	\N	\N
\\x733a353239	\\x666c7573686564353239	282132480	\N	\N
\\x733a353332	\\x666c7573686564353332	282198016	\N	\N
\\x733a353336	\\x666c7573686564353336	282263552	\N	\N
\\x733a353430	\\x666c7573686564353430	282329088	\N	\N
\\x733a353433	\\x666c7573686564353433	282394624	\N	\N
\\x733a353434	\\x666c7573686564353434	282460160	\N	\N
\\x733a353437	\\x666c7573686564353437	282656768	\N	\N
\\x733a353438	\\x666c7573686564353438	282722304	\N	\N
\\x783a323934	\\x726f756e64203139206f6620323934207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274857984	\N	\N
\\x783a323938	\\x726f756e64203139206f6620323938207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274923520	\N	\N
\\x783a333030	\\x726f756e64203139206f6620333030207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274989056	\N	\N
\\x783a333034	\\x726f756e64203139206f6620333034207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275054592	\N	\N
\\x783a333038	\\x726f756e64203139206f6620333038207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275120128	\N	\N
\\x783a333133	\\x726f756e64203139206f6620333133207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275185664	\N	\N
\\x783a323732	\\x726f756e64203139206f6620323732207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274530304	\N	\N
\\x783a323736	\\x726f756e64203139206f6620323736207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274595840	\N	\N
\\x733a343634	\\x666c7573686564343634	292814848	\N	\N
\\x733a343638	\\x666c7573686564343638	292880384	\N	\N
\\x733a343733	\\x666c7573686564343733	292945920	\N	\N
\\x733a343737	\\x666c7573686564343737	293011456	\N	\N
\\x783a323833	\\x726f756e64203139206f6620323833207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274661376	\N	\N
\\x733a343832	\\x666c7573686564343832	293076992	\N	\N
\\x783a323837	\\x726f756e64203139206f6620323837207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274726912	\N	\N
\\x783a323930	\\x726f756e64203139206f6620323930207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274792448	\N	\N
\\x733a343836	\\x666c7573686564343836	293142528	\N	\N
\\x733a343931	\\x666c7573686564343931	293208064	\N	\N
\\x733a343935	\\x666c7573686564343935	293273600	\N	\N
\\x733a343939	\\x666c7573686564343939	293339136	\N	\N
\\x733a353031	\\x666c7573686564353031	293404672	\N	\N
\\x733a353035	\\x666c7573686564353035	293470208	\N	\N
\\x733a353038	\\x666c7573686564353038	293535744	\N	\N
\\x733a353039	\\x666c7573686564353039	293601280	\N	\N
\\x733a353132	\\x666c7573686564353132	293666816	\N	\N
\\x733a353136	\\x666c7573686564353136	293732352	\N	\N
\\x733a353232	\\x666c7573686564353232	293797888	\N	\N
\\x733a353233	\\x666c7573686564353233	293863424	\N	\N
\\x733a353236	\\x666c7573686564353236	293928960	\N	\N
\\x733a353237	\\x666c7573686564353237	293994496	\N	\N
\\x733a353330	\\x666c7573686564353330	294060032	\N	\N
\\x733a353331	\\x666c7573686564353331	294125568	\N	\N
\\x733a353334	\\x666c7573686564353334	294191104	\N	\N
\\x733a353335	\\x666c7573686564353335	294256640	\N	\N
\\x733a353338	\\x666c7573686564353338	294322176	\N	\N
\\x733a353339	\\x666c7573686564353339	294387712	\N	\N
\\x733a353431	\\x666c7573686564353431	294453248	\N	\N
\\x733a353435	\\x666c7573686564353435	294518784	\N	\N
\\x733a353439	\\x666c7573686564353439	294584320	\N	\N
\\x733a353532	\\x666c7573686564353532	294649856	\N	\N
\\x733a353536	\\x666c7573686564353536	294715392	\N	\N
\\x733a353633	\\x666c7573686564353633	294912000	\N	\N
\\x733a353637	\\x666c7573686564353637	294977536	\N	\N
\\x733a353730	\\x666c7573686564353730	295043072	\N	\N
\\x733a353734	\\x666c7573686564353734	295108608	\N	\N
\\x733a353738	\\x666c7573686564353738	295174144	\N	\N
\\x783a323936	\\x726f756e64203139206f6620323936207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264044544	\N	\N
\\x783a323839	\\x726f756e64203139206f6620323839207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263782400	\N	\N
\\x783a323931	\\x726f756e64203139206f6620323931207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263847936	\N	\N
\\x783a323932	\\x726f756e64203139206f6620323932207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263913472	\N	\N
\\x783a323935	\\x726f756e64203139206f6620323935207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263979008	\N	\N
\\x783a323939	\\x726f756e64203139206f6620323939207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264110080	\N	\N
\\x783a333031	\\x726f756e64203139206f6620333031207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264175616	\N	\N
\\x783a333035	\\x726f756e64203139206f6620333035207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264241152	\N	\N
\\x783a333039	\\x726f756e64203139206f6620333039207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264306688	\N	\N
\\x783a333131	\\x726f756e64203139206f6620333131207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264372224	\N	\N
\\x783a333132	\\x726f756e64203139206f6620333132207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264437760	\N	\N
\\x783a333135	\\x726f756e64203139206f6620333135207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264503296	\N	\N
\\x783a333136	\\x726f756e64203139206f6620333136207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264568832	\N	\N
\\x783a333139	\\x726f756e64203139206f6620333139207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264634368	\N	\N
\\x733a353131	\\x666c7573686564353131	275447808	\N	\N
\\x733a353135	\\x666c7573686564353135	275513344	\N	\N
\\x733a353139	\\x666c7573686564353139	275578880	\N	\N
\\x733a353230	\\x666c7573686564353230	275644416	\N	\N
\\x733a353234	\\x666c7573686564353234	275709952	\N	\N
\\x733a353238	\\x666c7573686564353238	275775488	\N	\N
\\x733a353333	\\x666c7573686564353333	275841024	\N	\N
\\x733a353337	\\x666c7573686564353337	275906560	\N	\N
\\x733a353432	\\x666c7573686564353432	275972096	\N	\N
\\x783a333230	\\x726f756e64203139206f6620333230207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257294336	\N	\N
\\x733a353436	\\x666c7573686564353436	276037632	\N	\N
\\x733a353531	\\x666c7573686564353531	276103168	\N	\N
\\x733a353535	\\x666c7573686564353535	276168704	\N	\N
\\x733a353538	\\x666c7573686564353538	276234240	\N	\N
\\x733a353539	\\x666c7573686564353539	276299776	\N	\N
\\x733a353630	\\x666c7573686564353630	276365312	\N	\N
\\x733a353631	\\x666c7573686564353631	276430848	\N	\N
\\x733a353634	\\x666c7573686564353634	276496384	\N	\N
\\x733a353635	\\x666c7573686564353635	276561920	\N	\N
\\x733a353638	\\x666c7573686564353638	276627456	\N	\N
\\x733a353639	\\x666c7573686564353639	276692992	\N	\N
\\x733a353732	\\x666c7573686564353732	276758528	\N	\N
\\x733a353733	\\x666c7573686564353733	276824064	\N	\N
\\x733a353736	\\x666c7573686564353736	276889600	\N	\N
\\x733a353737	\\x666c7573686564353737	276955136	\N	\N
\\x733a353832	\\x666c7573686564353832	277020672	\N	\N
\\x733a353833	\\x666c7573686564353833	277086208	\N	\N
\\x733a353836	\\x666c7573686564353836	277151744	\N	\N
\\x733a353837	\\x666c7573686564353837	277217280	\N	\N
\\x733a353930	\\x666c7573686564353930	277282816	\N	\N
\\x733a353931	\\x666c7573686564353931	277348352	\N	\N
\\x783a333138	\\x726f756e64203139206f6620333138207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257228800	\N	\N
\\x733a353934	\\x666c7573686564353934	277413888	\N	\N
\\x733a353935	\\x666c7573686564353935	277479424	\N	\N
\\x733a353938	\\x666c7573686564353938	277544960	\N	\N
\\x733a353939	\\x666c7573686564353939	277610496	\N	\N
\\x733a363032	\\x666c7573686564363032	277676032	\N	\N
\\x733a363033	\\x666c7573686564363033	277741568	\N	\N
\\x733a363036	\\x666c7573686564363036	277807104	\N	\N
\\x733a363037	\\x666c7573686564363037	277872640	\N	\N
\\x733a363130	\\x666c7573686564363130	277938176	\N	\N
\\x733a363131	\\x666c7573686564363131	278003712	\N	\N
\\x733a363134	\\x666c7573686564363134	278069248	\N	\N
\\x733a363135	\\x666c7573686564363135	278134784	\N	\N
\\x733a363138	\\x666c7573686564363138	278200320	\N	\N
\\x733a363139	\\x666c7573686564363139	278265856	\N	\N
\\x733a363231	\\x666c7573686564363231	278331392	\N	\N
\\x733a363234	\\x666c7573686564363234	278396928	\N	\N
\\x733a363235	\\x666c7573686564363235	278462464	\N	\N
\\x733a363238	\\x666c7573686564363238	278528000	\N	\N
\\x733a363239	\\x666c7573686564363239	278593536	\N	\N
\\x733a363332	\\x666c7573686564363332	278659072	\N	\N
\\x733a363336	\\x666c7573686564363336	278724608	\N	\N
\\x733a363433	\\x666c7573686564363433	278790144	\N	\N
\\x733a363437	\\x666c7573686564363437	278855680	\N	\N
\\x733a363530	\\x666c7573686564363530	278921216	\N	\N
\\x733a363534	\\x666c7573686564363534	278986752	\N	\N
\\x733a363538	\\x666c7573686564363538	279052288	\N	\N
\\x733a363631	\\x666c7573686564363631	279117824	\N	\N
\\x733a363635	\\x666c7573686564363635	279183360	\N	\N
\\x733a363639	\\x666c7573686564363639	279248896	\N	\N
\\x733a363732	\\x666c7573686564363732	279314432	\N	\N
\\x733a363736	\\x666c7573686564363736	279379968	\N	\N
\\x733a363833	\\x666c7573686564363833	279445504	\N	\N
\\x733a363837	\\x666c7573686564363837	279511040	\N	\N
\\x733a363930	\\x666c7573686564363930	279576576	\N	\N
\\x733a363934	\\x666c7573686564363934	279773184	\N	\N
\\x733a363938	\\x666c7573686564363938	279838720	\N	\N
\\x733a373030	\\x666c7573686564373030	279904256	\N	\N
\\x733a373031	\\x666c7573686564373031	279969792	\N	\N
\\x733a373034	\\x666c7573686564373034	280035328	\N	\N
\\x733a373035	\\x666c7573686564373035	280100864	\N	\N
\\x733a373038	\\x666c7573686564373038	280166400	\N	\N
\\x733a373133	\\x666c7573686564373133	280231936	\N	\N
\\x733a373137	\\x666c7573686564373137	280297472	\N	\N
\\x733a373232	\\x666c7573686564373232	280363008	\N	\N
\\x733a373233	\\x666c7573686564373233	280428544	\N	\N
\\x733a373236	\\x666c7573686564373236	280494080	\N	\N
\\x733a373237	\\x666c7573686564373237	280559616	\N	\N
\\x733a373330	\\x666c7573686564373330	280625152	\N	\N
\\x733a373331	\\x666c7573686564373331	280690688	\N	\N
\\x733a373334	\\x666c7573686564373334	280756224	\N	\N
\\x733a373335	\\x666c7573686564373335	280821760	\N	\N
\\x733a373338	\\x666c7573686564373338	280887296	\N	\N
\\x733a373339	\\x666c7573686564373339	280952832	\N	\N
\\x733a373430	\\x666c7573686564373430	281018368	\N	\N
\\x733a373434	\\x666c7573686564373434	281083904	\N	\N
\\x733a373438	\\x666c7573686564373438	281149440	\N	\N
\\x733a373533	\\x666c7573686564373533	281214976	\N	\N
\\x733a373537	\\x666c7573686564373537	281280512	\N	\N
\\x733a373632	\\x666c7573686564373632	281346048	\N	\N
\\x733a373636	\\x666c7573686564373636	281411584	\N	\N
\\x733a373731	\\x666c7573686564373731	281477120	\N	\N
\\x733a373735	\\x666c7573686564373735	281542656	\N	\N
\\x733a373739	\\x666c7573686564373739	281608192	\N	\N
\\x733a373830	\\x666c7573686564373830	281673728	\N	\N
\\x733a373834	\\x666c7573686564373834	281739264	\N	\N
\\x733a373838	\\x666c7573686564373838	281804800	\N	\N
\\x733a373933	\\x666c7573686564373933	281870336	\N	\N
\\x733a373937	\\x666c7573686564373937	281935872	\N	\N
\\x733a383032	\\x666c7573686564383032	282001408	\N	\N
\\x733a383036	\\x666c7573686564383036	282066944	\N	\N
\\x733a383131	\\x666c7573686564383131	282132480	\N	\N
\\x733a383135	\\x666c7573686564383135	282198016	\N	\N
\\x733a383139	\\x666c7573686564383139	282263552	\N	\N
\\x733a383230	\\x666c7573686564383230	282329088	\N	\N
\\x733a383234	\\x666c7573686564383234	282394624	\N	\N
\\x733a383238	\\x666c7573686564383238	282460160	\N	\N
\\x733a383333	\\x666c7573686564383333	282525696	\N	\N
\\x733a383337	\\x666c7573686564383337	282591232	\N	\N
\\x733a383432	\\x666c7573686564383432	282656768	\N	\N
\\x733a383433	\\x666c7573686564383433	282722304	\N	\N
\\x733a383436	\\x666c7573686564383436	282787840	\N	\N
\\x733a383437	\\x666c7573686564383437	282853376	\N	\N
\\x733a383531	\\x666c7573686564383531	282918912	\N	\N
\\x733a383535	\\x666c7573686564383535	282984448	\N	\N
\\x733a383539	\\x666c7573686564383539	283049984	\N	\N
\\x733a383630	\\x666c7573686564383630	283115520	\N	\N
\\x733a383631	\\x666c7573686564383631	283181056	\N	\N
\\x733a383634	\\x666c7573686564383634	283246592	\N	\N
\\x733a383635	\\x666c7573686564383635	283312128	\N	\N
\\x733a383638	\\x666c7573686564383638	283377664	\N	\N
\\x733a383639	\\x666c7573686564383639	283443200	\N	\N
\\x733a383732	\\x666c7573686564383732	283508736	\N	\N
\\x733a383733	\\x666c7573686564383733	283574272	\N	\N
\\x733a383736	\\x666c7573686564383736	283639808	\N	\N
\\x733a383737	\\x666c7573686564383737	283705344	\N	\N
\\x733a353530	\\x666c7573686564353530	282787840	\N	\N
\\x733a353533	\\x666c7573686564353533	282853376	\N	\N
\\x733a353534	\\x666c7573686564353534	282918912	\N	\N
\\x733a353537	\\x666c7573686564353537	282984448	\N	\N
\\x733a353632	\\x666c7573686564353632	283049984	\N	\N
\\x733a353636	\\x666c7573686564353636	283115520	\N	\N
\\x733a353731	\\x666c7573686564353731	283181056	\N	\N
\\x733a353735	\\x666c7573686564353735	283246592	\N	\N
\\x733a353739	\\x666c7573686564353739	283312128	\N	\N
\\x733a353830	\\x666c7573686564353830	283377664	\N	\N
\\x733a353834	\\x666c7573686564353834	283443200	\N	\N
\\x733a353838	\\x666c7573686564353838	283508736	\N	\N
\\x733a353933	\\x666c7573686564353933	283574272	\N	\N
\\x733a353937	\\x666c7573686564353937	283639808	\N	\N
\\x733a363031	\\x666c7573686564363031	283705344	\N	\N
\\x733a363035	\\x666c7573686564363035	283770880	\N	\N
\\x733a363039	\\x666c7573686564363039	283836416	\N	\N
\\x733a363132	\\x666c7573686564363132	283901952	\N	\N
\\x733a363136	\\x666c7573686564363136	283967488	\N	\N
\\x733a363230	\\x666c7573686564363230	284033024	\N	\N
\\x733a363233	\\x666c7573686564363233	284098560	\N	\N
\\x733a363237	\\x666c7573686564363237	284164096	\N	\N
\\x733a363330	\\x666c7573686564363330	284229632	\N	\N
\\x733a363333	\\x666c7573686564363333	284295168	\N	\N
\\x733a363334	\\x666c7573686564363334	284360704	\N	\N
\\x733a363337	\\x666c7573686564363337	284426240	\N	\N
\\x733a363338	\\x666c7573686564363338	284491776	\N	\N
\\x733a363432	\\x666c7573686564363432	284557312	\N	\N
\\x733a363436	\\x666c7573686564363436	284622848	\N	\N
\\x733a363531	\\x666c7573686564363531	284688384	\N	\N
\\x733a363535	\\x666c7573686564363535	284753920	\N	\N
\\x733a363539	\\x666c7573686564363539	284819456	\N	\N
\\x733a363630	\\x666c7573686564363630	284884992	\N	\N
\\x733a363633	\\x666c7573686564363633	284950528	\N	\N
\\x733a363634	\\x666c7573686564363634	285016064	\N	\N
\\x733a363637	\\x666c7573686564363637	285081600	\N	\N
\\x733a363638	\\x666c7573686564363638	285147136	\N	\N
\\x733a363730	\\x666c7573686564363730	285212672	\N	\N
\\x733a363733	\\x666c7573686564363733	285278208	\N	\N
\\x733a363737	\\x666c7573686564363737	285343744	\N	\N
\\x733a363831	\\x666c7573686564363831	285409280	\N	\N
\\x733a363832	\\x666c7573686564363832	285474816	\N	\N
\\x733a363836	\\x666c7573686564363836	285540352	\N	\N
\\x733a363931	\\x666c7573686564363931	285605888	\N	\N
\\x733a363932	\\x666c7573686564363932	285671424	\N	\N
\\x733a363935	\\x666c7573686564363935	285736960	\N	\N
\\x733a363936	\\x666c7573686564363936	285802496	\N	\N
\\x733a363939	\\x666c7573686564363939	285868032	\N	\N
\\x733a373032	\\x666c7573686564373032	285933568	\N	\N
\\x733a373036	\\x666c7573686564373036	285999104	\N	\N
\\x733a373039	\\x666c7573686564373039	286064640	\N	\N
\\x733a373131	\\x666c7573686564373131	286130176	\N	\N
\\x733a373132	\\x666c7573686564373132	286195712	\N	\N
\\x733a373135	\\x666c7573686564373135	286261248	\N	\N
\\x733a373136	\\x666c7573686564373136	286326784	\N	\N
\\x733a373139	\\x666c7573686564373139	286392320	\N	\N
\\x733a373230	\\x666c7573686564373230	286457856	\N	\N
\\x733a373234	\\x666c7573686564373234	286523392	\N	\N
\\x733a373238	\\x666c7573686564373238	286588928	\N	\N
\\x733a373333	\\x666c7573686564373333	286654464	\N	\N
\\x733a373337	\\x666c7573686564373337	286720000	\N	\N
\\x733a373431	\\x666c7573686564373431	286785536	\N	\N
\\x733a373432	\\x666c7573686564373432	286851072	\N	\N
\\x733a373435	\\x666c7573686564373435	286916608	\N	\N
\\x733a373436	\\x666c7573686564373436	286982144	\N	\N
\\x733a373439	\\x666c7573686564373439	287047680	\N	\N
\\x733a373532	\\x666c7573686564373532	287113216	\N	\N
\\x733a373536	\\x666c7573686564373536	287178752	\N	\N
\\x733a373539	\\x666c7573686564373539	287375360	\N	\N
\\x733a373633	\\x666c7573686564373633	287440896	\N	\N
\\x733a373637	\\x666c7573686564373637	287506432	\N	\N
\\x733a373730	\\x666c7573686564373730	287571968	\N	\N
\\x733a373734	\\x666c7573686564373734	287637504	\N	\N
\\x733a373738	\\x666c7573686564373738	287703040	\N	\N
\\x733a373831	\\x666c7573686564373831	287768576	\N	\N
\\x733a373835	\\x666c7573686564373835	287834112	\N	\N
\\x733a373839	\\x666c7573686564373839	287899648	\N	\N
\\x733a373932	\\x666c7573686564373932	287965184	\N	\N
\\x733a373936	\\x666c7573686564373936	288030720	\N	\N
\\x733a383030	\\x666c7573686564383030	288096256	\N	\N
\\x733a383033	\\x666c7573686564383033	288161792	\N	\N
\\x733a383034	\\x666c7573686564383034	288227328	\N	\N
\\x733a383037	\\x666c7573686564383037	288292864	\N	\N
\\x733a383038	\\x666c7573686564383038	288358400	\N	\N
\\x733a383130	\\x666c7573686564383130	288423936	\N	\N
\\x733a383134	\\x666c7573686564383134	288489472	\N	\N
\\x733a383138	\\x666c7573686564383138	288555008	\N	\N
\\x733a383231	\\x666c7573686564383231	288620544	\N	\N
\\x733a383235	\\x666c7573686564383235	288686080	\N	\N
\\x733a383239	\\x666c7573686564383239	288751616	\N	\N
\\x733a383332	\\x666c7573686564383332	288817152	\N	\N
\\x733a383336	\\x666c7573686564383336	288882688	\N	\N
\\x733a383430	\\x666c7573686564383430	288948224	\N	\N
\\x733a383434	\\x666c7573686564383434	289013760	\N	\N
\\x733a383438	\\x666c7573686564383438	289079296	\N	\N
\\x733a383530	\\x666c7573686564383530	289144832	\N	\N
\\x733a383533	\\x666c7573686564383533	289210368	\N	\N
\\x733a383534	\\x666c7573686564383534	289275904	\N	\N
\\x733a383537	\\x666c7573686564383537	289341440	\N	\N
\\x733a383538	\\x666c7573686564383538	289406976	\N	\N
\\x733a383632	\\x666c7573686564383632	289472512	\N	\N
\\x733a383636	\\x666c7573686564383636	289538048	\N	\N
\\x733a383731	\\x666c7573686564383731	289603584	\N	\N
\\x733a383735	\\x666c7573686564383735	289669120	\N	\N
\\x733a383739	\\x666c7573686564383739	289734656	\N	\N
\\x733a383830	\\x666c7573686564383830	289800192	\N	\N
\\x733a383834	\\x666c7573686564383834	289865728	\N	\N
\\x733a383838	\\x666c7573686564383838	289931264	\N	\N
\\x733a383933	\\x666c7573686564383933	289996800	\N	\N
\\x733a383937	\\x666c7573686564383937	290062336	\N	\N
\\x733a393030	\\x666c7573686564393030	290127872	\N	\N
\\x733a393034	\\x666c7573686564393034	290193408	\N	\N
\\x733a393038	\\x666c7573686564393038	290258944	\N	\N
\\x733a393133	\\x666c7573686564393133	290324480	\N	\N
\\x733a393137	\\x666c7573686564393137	290390016	\N	\N
\\x733a393231	\\x666c7573686564393231	290455552	\N	\N
\\x733a393232	\\x666c7573686564393232	290521088	\N	\N
\\x733a393235	\\x666c7573686564393235	290586624	\N	\N
\\x733a393236	\\x666c7573686564393236	290652160	\N	\N
\\x733a393239	\\x666c7573686564393239	290717696	\N	\N
\\x733a393331	\\x666c7573686564393331	290783232	\N	\N
\\x733a393335	\\x666c7573686564393335	290848768	\N	\N
\\x733a393336	\\x666c7573686564393336	290914304	\N	\N
\\x733a393339	\\x666c7573686564393339	290979840	\N	\N
\\x733a393433	\\x666c7573686564393433	291045376	\N	\N
\\x733a393437	\\x666c7573686564393437	291110912	\N	\N
\\x733a393530	\\x666c7573686564393530	291176448	\N	\N
\\x733a393534	\\x666c7573686564393534	291241984	\N	\N
\\x733a393538	\\x666c7573686564393538	291307520	\N	\N
\\x733a393631	\\x666c7573686564393631	291504128	\N	\N
\\x733a393635	\\x666c7573686564393635	291569664	\N	\N
\\x733a393636	\\x666c7573686564393636	291635200	\N	\N
\\x733a31303033	\\x666c757368656431303033	292683776	\N	\N
\\x733a31303037	\\x666c757368656431303037	292749312	\N	\N
\\x733a353831	\\x666c7573686564353831	295239680	\N	\N
\\x733a353835	\\x666c7573686564353835	295305216	\N	\N
\\x733a353839	\\x666c7573686564353839	295370752	\N	\N
\\x733a353932	\\x666c7573686564353932	295436288	\N	\N
\\x733a353936	\\x666c7573686564353936	295501824	\N	\N
\\x733a363030	\\x666c7573686564363030	295567360	\N	\N
\\x733a363034	\\x666c7573686564363034	295632896	\N	\N
\\x733a363038	\\x666c7573686564363038	295698432	\N	\N
\\x733a363133	\\x666c7573686564363133	295763968	\N	\N
\\x733a363137	\\x666c7573686564363137	295829504	\N	\N
\\x733a363232	\\x666c7573686564363232	295895040	\N	\N
\\x733a363236	\\x666c7573686564363236	295960576	\N	\N
\\x733a363331	\\x666c7573686564363331	296026112	\N	\N
\\x733a363335	\\x666c7573686564363335	296091648	\N	\N
\\x733a363339	\\x666c7573686564363339	296157184	\N	\N
\\x733a363430	\\x666c7573686564363430	296222720	\N	\N
\\x733a363431	\\x666c7573686564363431	296288256	\N	\N
\\x733a363434	\\x666c7573686564363434	296353792	\N	\N
\\x733a363435	\\x666c7573686564363435	296419328	\N	\N
\\x733a363438	\\x666c7573686564363438	296484864	\N	\N
\\x733a363439	\\x666c7573686564363439	296550400	\N	\N
\\x733a363532	\\x666c7573686564363532	296615936	\N	\N
\\x733a363533	\\x666c7573686564363533	296681472	\N	\N
\\x733a363536	\\x666c7573686564363536	296747008	\N	\N
\\x733a363537	\\x666c7573686564363537	296812544	\N	\N
\\x733a363632	\\x666c7573686564363632	296878080	\N	\N
\\x733a363636	\\x666c7573686564363636	296943616	\N	\N
\\x733a363731	\\x666c7573686564363731	297009152	\N	\N
\\x733a363734	\\x666c7573686564363734	297074688	\N	\N
\\x733a363735	\\x666c7573686564363735	297140224	\N	\N
\\x733a363738	\\x666c7573686564363738	297205760	\N	\N
\\x733a363739	\\x666c7573686564363739	297271296	\N	\N
\\x733a363830	\\x666c7573686564363830	297336832	\N	\N
\\x733a363834	\\x666c7573686564363834	297402368	\N	\N
\\x733a363835	\\x666c7573686564363835	297467904	\N	\N
\\x733a363838	\\x666c7573686564363838	297533440	\N	\N
\\x733a363839	\\x666c7573686564363839	297598976	\N	\N
\\x733a363933	\\x666c7573686564363933	297664512	\N	\N
\\x733a363937	\\x666c7573686564363937	297730048	\N	\N
\\x733a373033	\\x666c7573686564373033	297795584	\N	\N
\\x733a373037	\\x666c7573686564373037	297861120	\N	\N
\\x733a373130	\\x666c7573686564373130	297926656	\N	\N
\\x733a373134	\\x666c7573686564373134	297992192	\N	\N
\\x733a373138	\\x666c7573686564373138	298057728	\N	\N
\\x733a373231	\\x666c7573686564373231	298123264	\N	\N
\\x733a373235	\\x666c7573686564373235	298188800	\N	\N
\\x733a373239	\\x666c7573686564373239	298254336	\N	\N
\\x733a373332	\\x666c7573686564373332	298319872	\N	\N
\\x733a373336	\\x666c7573686564373336	298385408	\N	\N
\\x733a373433	\\x666c7573686564373433	298450944	\N	\N
\\x733a373437	\\x666c7573686564373437	298516480	\N	\N
\\x733a373530	\\x666c7573686564373530	298582016	\N	\N
\\x733a373531	\\x666c7573686564373531	298647552	\N	\N
\\x733a373534	\\x666c7573686564373534	298713088	\N	\N
\\x733a373535	\\x666c7573686564373535	298778624	\N	\N
\\x733a373538	\\x666c7573686564373538	298844160	\N	\N
\\x733a373630	\\x666c7573686564373630	298909696	\N	\N
\\x733a373631	\\x666c7573686564373631	298975232	\N	\N
\\x733a373634	\\x666c7573686564373634	299040768	\N	\N
\\x733a373635	\\x666c7573686564373635	299106304	\N	\N
\\x733a373638	\\x666c7573686564373638	299171840	\N	\N
\\x733a373639	\\x666c7573686564373639	299237376	\N	\N
\\x733a373732	\\x666c7573686564373732	299433984	\N	\N
\\x733a373733	\\x666c7573686564373733	299499520	\N	\N
\\x733a373736	\\x666c7573686564373736	299565056	\N	\N
\\x733a373737	\\x666c7573686564373737	299630592	\N	\N
\\x733a373832	\\x666c7573686564373832	299696128	\N	\N
\\x733a373833	\\x666c7573686564373833	299761664	\N	\N
\\x733a373836	\\x666c7573686564373836	299827200	\N	\N
\\x733a373837	\\x666c7573686564373837	299892736	\N	\N
\\x733a373930	\\x666c7573686564373930	299958272	\N	\N
\\x733a373931	\\x666c7573686564373931	300023808	\N	\N
\\x733a373934	\\x666c7573686564373934	300089344	\N	\N
\\x733a373935	\\x666c7573686564373935	300154880	\N	\N
\\x733a373938	\\x666c7573686564373938	300220416	\N	\N
\\x733a373939	\\x666c7573686564373939	300285952	\N	\N
\\x733a383031	\\x666c7573686564383031	300351488	\N	\N
\\x733a383035	\\x666c7573686564383035	300417024	\N	\N
\\x733a383039	\\x666c7573686564383039	300482560	\N	\N
\\x733a383132	\\x666c7573686564383132	300548096	\N	\N
\\x733a383133	\\x666c7573686564383133	300613632	\N	\N
\\x733a383136	\\x666c7573686564383136	300679168	\N	\N
\\x733a383137	\\x666c7573686564383137	300744704	\N	\N
\\x733a383232	\\x666c7573686564383232	300810240	\N	\N
\\x733a383233	\\x666c7573686564383233	300875776	\N	\N
\\x733a383236	\\x666c7573686564383236	300941312	\N	\N
\\x733a383237	\\x666c7573686564383237	301006848	\N	\N
\\x733a383330	\\x666c7573686564383330	301072384	\N	\N
\\x733a383331	\\x666c7573686564383331	301137920	\N	\N
\\x733a383334	\\x666c7573686564383334	301203456	\N	\N
\\x733a383335	\\x666c7573686564383335	301268992	\N	\N
\\x733a383338	\\x666c7573686564383338	301334528	\N	\N
\\x733a383339	\\x666c7573686564383339	301400064	\N	\N
\\x733a383431	\\x666c7573686564383431	301465600	\N	\N
\\x733a383435	\\x666c7573686564383435	301531136	\N	\N
\\x733a383439	\\x666c7573686564383439	301596672	\N	\N
\\x733a383532	\\x666c7573686564383532	301662208	\N	\N
\\x733a383536	\\x666c7573686564383536	301727744	\N	\N
\\x733a383633	\\x666c7573686564383633	301793280	\N	\N
\\x733a383637	\\x666c7573686564383637	301858816	\N	\N
\\x733a383730	\\x666c7573686564383730	301924352	\N	\N
\\x733a383734	\\x666c7573686564383734	301989888	\N	\N
\\x733a383738	\\x666c7573686564383738	302055424	\N	\N
\\x733a383831	\\x666c7573686564383831	302120960	\N	\N
\\x733a383835	\\x666c7573686564383835	302186496	\N	\N
\\x733a383839	\\x666c7573686564383839	302252032	\N	\N
\\x733a383932	\\x666c7573686564383932	302317568	\N	\N
\\x733a383936	\\x666c7573686564383936	302383104	\N	\N
\\x733a393032	\\x666c7573686564393032	302448640	\N	\N
\\x733a393033	\\x666c7573686564393033	302514176	\N	\N
\\x733a393036	\\x666c7573686564393036	302579712	\N	\N
\\x733a393037	\\x666c7573686564393037	302645248	\N	\N
\\x733a393130	\\x666c7573686564393130	302710784	\N	\N
\\x733a393131	\\x666c7573686564393131	302776320	\N	\N
\\x733a393134	\\x666c7573686564393134	302841856	\N	\N
\\x733a393135	\\x666c7573686564393135	302907392	\N	\N
\\x733a393138	\\x666c7573686564393138	302972928	\N	\N
\\x733a393139	\\x666c7573686564393139	303038464	\N	\N
\\x733a393230	\\x666c7573686564393230	303104000	\N	\N
\\x733a393234	\\x666c7573686564393234	303169536	\N	\N
\\x733a393238	\\x666c7573686564393238	303235072	\N	\N
\\x733a393332	\\x666c7573686564393332	303300608	\N	\N
\\x733a393333	\\x666c7573686564393333	303366144	\N	\N
\\x733a393337	\\x666c7573686564393337	303431680	\N	\N
\\x733a393432	\\x666c7573686564393432	303497216	\N	\N
\\x733a393436	\\x666c7573686564393436	303562752	\N	\N
\\x733a393531	\\x666c7573686564393531	303628288	\N	\N
\\x733a393535	\\x666c7573686564393535	303693824	\N	\N
\\x733a393539	\\x666c7573686564393539	303759360	\N	\N
\\x733a393630	\\x666c7573686564393630	303824896	\N	\N
\\x733a393634	\\x666c7573686564393634	303890432	\N	\N
\\x733a393638	\\x666c7573686564393638	303955968	\N	\N
\\x733a393733	\\x666c7573686564393733	304152576	\N	\N
\\x733a31303030	\\x666c757368656431303030	304611328	\N	\N
\\x783a30	\\x726f756e64203139206f662030207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268107776	\N	\N
\\x783a31	\\x726f756e64203139206f662031207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268173312	\N	\N
\\x783a3133	\\x726f756e64203139206f66203133207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268500992	\N	\N
\\x733a383832	\\x666c7573686564383832	283770880	\N	\N
\\x733a383833	\\x666c7573686564383833	283836416	\N	\N
\\x733a383836	\\x666c7573686564383836	283901952	\N	\N
\\x733a383837	\\x666c7573686564383837	283967488	\N	\N
\\x733a383930	\\x666c7573686564383930	284033024	\N	\N
\\x733a383931	\\x666c7573686564383931	284098560	\N	\N
\\x733a383934	\\x666c7573686564383934	284164096	\N	\N
\\x733a383935	\\x666c7573686564383935	284229632	\N	\N
\\x733a383938	\\x666c7573686564383938	284295168	\N	\N
\\x733a383939	\\x666c7573686564383939	284360704	\N	\N
\\x733a393031	\\x666c7573686564393031	284426240	\N	\N
\\x733a393035	\\x666c7573686564393035	284491776	\N	\N
\\x733a393039	\\x666c7573686564393039	284557312	\N	\N
\\x733a393132	\\x666c7573686564393132	284688384	\N	\N
\\x733a393136	\\x666c7573686564393136	284819456	\N	\N
\\x733a393233	\\x666c7573686564393233	284884992	\N	\N
\\x733a31303032	\\x666c757368656431303032	286654464	\N	\N
\\x733a31303036	\\x666c757368656431303036	286720000	\N	\N
\\x733a31303131	\\x666c757368656431303131	286785536	\N	\N
\\x733a31303135	\\x666c757368656431303135	286851072	\N	\N
\\x733a31303139	\\x666c757368656431303139	286916608	\N	\N
\\x733a31303230	\\x666c757368656431303230	286982144	\N	\N
\\x733a31303234	\\x666c757368656431303234	287047680	\N	\N
\\x733a31303238	\\x666c757368656431303238	287113216	\N	\N
\\x733a31303333	\\x666c757368656431303333	287178752	\N	\N
\\x733a31303337	\\x666c757368656431303337	287244288	\N	\N
\\x733a31303432	\\x666c757368656431303432	287309824	\N	\N
\\x733a31303433	\\x666c757368656431303433	287375360	\N	\N
\\x733a31303436	\\x666c757368656431303436	287440896	\N	\N
\\x733a31303437	\\x666c757368656431303437	287506432	\N	\N
\\x733a31303530	\\x666c757368656431303530	287571968	\N	\N
\\x733a31303531	\\x666c757368656431303531	287637504	\N	\N
\\x733a31303534	\\x666c757368656431303534	287703040	\N	\N
\\x733a31303535	\\x666c757368656431303535	287768576	\N	\N
\\x733a31303538	\\x666c757368656431303538	287834112	\N	\N
\\x733a31303539	\\x666c757368656431303539	287899648	\N	\N
\\x733a31303630	\\x666c757368656431303630	287965184	\N	\N
\\x733a31303634	\\x666c757368656431303634	288030720	\N	\N
\\x733a31303638	\\x666c757368656431303638	288096256	\N	\N
\\x733a31303732	\\x666c757368656431303732	288161792	\N	\N
\\x733a31303733	\\x666c757368656431303733	288227328	\N	\N
\\x733a31303736	\\x666c757368656431303736	288292864	\N	\N
\\x733a31303737	\\x666c757368656431303737	288358400	\N	\N
\\x733a31303832	\\x666c757368656431303832	288423936	\N	\N
\\x733a31303833	\\x666c757368656431303833	288489472	\N	\N
\\x733a31303836	\\x666c757368656431303836	288555008	\N	\N
\\x733a31303837	\\x666c757368656431303837	288620544	\N	\N
\\x733a31303931	\\x666c757368656431303931	288686080	\N	\N
\\x733a31303935	\\x666c757368656431303935	288751616	\N	\N
\\x733a31303939	\\x666c757368656431303939	288817152	\N	\N
\\x733a31313031	\\x666c757368656431313031	288882688	\N	\N
\\x733a31313035	\\x666c757368656431313035	288948224	\N	\N
\\x733a31313039	\\x666c757368656431313039	289013760	\N	\N
\\x733a31313132	\\x666c757368656431313132	289079296	\N	\N
\\x733a31313136	\\x666c757368656431313136	289144832	\N	\N
\\x733a31313233	\\x666c757368656431313233	289341440	\N	\N
\\x733a31313237	\\x666c757368656431313237	289406976	\N	\N
\\x733a31313330	\\x666c757368656431313330	289472512	\N	\N
\\x733a393237	\\x666c7573686564393237	284950528	\N	\N
\\x733a393330	\\x666c7573686564393330	285016064	\N	\N
\\x733a393334	\\x666c7573686564393334	285081600	\N	\N
\\x733a393338	\\x666c7573686564393338	285147136	\N	\N
\\x733a393430	\\x666c7573686564393430	285212672	\N	\N
\\x733a393431	\\x666c7573686564393431	285278208	\N	\N
\\x733a393434	\\x666c7573686564393434	285343744	\N	\N
\\x733a393435	\\x666c7573686564393435	285409280	\N	\N
\\x733a393438	\\x666c7573686564393438	285474816	\N	\N
\\x733a393439	\\x666c7573686564393439	285540352	\N	\N
\\x733a393532	\\x666c7573686564393532	285605888	\N	\N
\\x733a393533	\\x666c7573686564393533	285671424	\N	\N
\\x733a393536	\\x666c7573686564393536	285736960	\N	\N
\\x733a393537	\\x666c7573686564393537	285802496	\N	\N
\\x733a393632	\\x666c7573686564393632	285868032	\N	\N
\\x733a393633	\\x666c7573686564393633	285933568	\N	\N
\\x733a393637	\\x666c7573686564393637	285999104	\N	\N
\\x733a393730	\\x666c7573686564393730	286064640	\N	\N
\\x733a393734	\\x666c7573686564393734	286130176	\N	\N
\\x733a393738	\\x666c7573686564393738	286195712	\N	\N
\\x733a393831	\\x666c7573686564393831	286261248	\N	\N
\\x733a393835	\\x666c7573686564393835	286326784	\N	\N
\\x733a393839	\\x666c7573686564393839	286392320	\N	\N
\\x733a393932	\\x666c7573686564393932	286457856	\N	\N
\\x733a393933	\\x666c7573686564393933	286523392	\N	\N
\\x733a393936	\\x666c7573686564393936	286588928	\N	\N
\\x733a31313334	\\x666c757368656431313334	289538048	\N	\N
\\x733a31313338	\\x666c757368656431313338	289603584	\N	\N
\\x733a31313431	\\x666c757368656431313431	289669120	\N	\N
\\x733a31313435	\\x666c757368656431313435	289734656	\N	\N
\\x733a31313439	\\x666c757368656431313439	289800192	\N	\N
\\x733a31313532	\\x666c757368656431313532	289865728	\N	\N
\\x733a31313536	\\x666c757368656431313536	289931264	\N	\N
\\x733a31313537	\\x666c757368656431313537	289996800	\N	\N
\\x733a31313632	\\x666c757368656431313632	290062336	\N	\N
\\x733a31313633	\\x666c757368656431313633	290127872	\N	\N
\\x733a31313636	\\x666c757368656431313636	290193408	\N	\N
\\x733a31313637	\\x666c757368656431313637	290258944	\N	\N
\\x733a31313730	\\x666c757368656431313730	290324480	\N	\N
\\x733a31313731	\\x666c757368656431313731	290390016	\N	\N
\\x733a31313734	\\x666c757368656431313734	290455552	\N	\N
\\x733a31313735	\\x666c757368656431313735	290521088	\N	\N
\\x733a31313738	\\x666c757368656431313738	290586624	\N	\N
\\x733a31313739	\\x666c757368656431313739	290652160	\N	\N
\\x733a31313830	\\x666c757368656431313830	290717696	\N	\N
\\x733a31313831	\\x666c757368656431313831	290783232	\N	\N
\\x733a31313834	\\x666c757368656431313834	290848768	\N	\N
\\x733a31313835	\\x666c757368656431313835	290914304	\N	\N
\\x733a31313838	\\x666c757368656431313838	290979840	\N	\N
\\x733a31313839	\\x666c757368656431313839	291045376	\N	\N
\\x733a31313932	\\x666c757368656431313932	291110912	\N	\N
\\x733a31313933	\\x666c757368656431313933	291176448	\N	\N
\\x733a31313936	\\x666c757368656431313936	291241984	\N	\N
\\x733a31313937	\\x666c757368656431313937	291307520	\N	\N
\\x733a31323030	\\x666c757368656431323030	291373056	\N	\N
\\x733a31323031	\\x666c757368656431323031	291438592	\N	\N
\\x733a31323034	\\x666c757368656431323034	291504128	\N	\N
\\x733a31323035	\\x666c757368656431323035	291569664	\N	\N
\\x733a31323038	\\x666c757368656431323038	291635200	\N	\N
\\x733a31323039	\\x666c757368656431323039	291700736	\N	\N
\\x733a31323132	\\x666c757368656431323132	291766272	\N	\N
\\x733a31323133	\\x666c757368656431323133	291831808	\N	\N
\\x733a31323136	\\x666c757368656431323136	291897344	\N	\N
\\x733a31323137	\\x666c757368656431323137	291962880	\N	\N
\\x733a31323232	\\x666c757368656431323232	292028416	\N	\N
\\x733a31323236	\\x666c757368656431323236	292093952	\N	\N
\\x733a31323331	\\x666c757368656431323331	292159488	\N	\N
\\x733a31323335	\\x666c757368656431323335	292225024	\N	\N
\\x733a31323339	\\x666c757368656431323339	292290560	\N	\N
\\x733a31323430	\\x666c757368656431323430	292356096	\N	\N
\\x733a31323434	\\x666c757368656431323434	292421632	\N	\N
\\x733a31323438	\\x666c757368656431323438	292487168	\N	\N
\\x733a31323533	\\x666c757368656431323533	292552704	\N	\N
\\x733a31323537	\\x666c757368656431323537	292618240	\N	\N
\\x733a31323632	\\x666c757368656431323632	292683776	\N	\N
\\x733a31323636	\\x666c757368656431323636	292749312	\N	\N
\\x733a31323731	\\x666c757368656431323731	292814848	\N	\N
\\x733a31323735	\\x666c757368656431323735	292880384	\N	\N
\\x733a31323739	\\x666c757368656431323739	292945920	\N	\N
\\x733a31323830	\\x666c757368656431323830	293011456	\N	\N
\\x733a31323834	\\x666c757368656431323834	293076992	\N	\N
\\x733a31323838	\\x666c757368656431323838	293142528	\N	\N
\\x733a31323933	\\x666c757368656431323933	293208064	\N	\N
\\x733a31323937	\\x666c757368656431323937	293273600	\N	\N
\\x733a31333032	\\x666c757368656431333032	293339136	\N	\N
\\x733a31333033	\\x666c757368656431333033	293404672	\N	\N
\\x733a31333036	\\x666c757368656431333036	293470208	\N	\N
\\x733a31333037	\\x666c757368656431333037	293535744	\N	\N
\\x733a31333130	\\x666c757368656431333130	293601280	\N	\N
\\x733a31333134	\\x666c757368656431333134	293666816	\N	\N
\\x733a31333138	\\x666c757368656431333138	293732352	\N	\N
\\x733a31333230	\\x666c757368656431333230	293797888	\N	\N
\\x733a31333231	\\x666c757368656431333231	293863424	\N	\N
\\x733a31333234	\\x666c757368656431333234	293928960	\N	\N
\\x733a31333235	\\x666c757368656431333235	293994496	\N	\N
\\x733a31333238	\\x666c757368656431333238	294060032	\N	\N
\\x733a31333239	\\x666c757368656431333239	294125568	\N	\N
\\x733a31333332	\\x666c757368656431333332	294191104	\N	\N
\\x733a31333333	\\x666c757368656431333333	294256640	\N	\N
\\x733a31333336	\\x666c757368656431333336	294322176	\N	\N
\\x733a31333337	\\x666c757368656431333337	294387712	\N	\N
\\x733a31333433	\\x666c757368656431333433	294453248	\N	\N
\\x733a31333437	\\x666c757368656431333437	294518784	\N	\N
\\x733a31333530	\\x666c757368656431333530	294584320	\N	\N
\\x733a31333534	\\x666c757368656431333534	294649856	\N	\N
\\x733a31333538	\\x666c757368656431333538	294780928	\N	\N
\\x733a31333631	\\x666c757368656431333631	294912000	\N	\N
\\x733a31333635	\\x666c757368656431333635	294977536	\N	\N
\\x733a31333639	\\x666c757368656431333639	295043072	\N	\N
\\x733a31333732	\\x666c757368656431333732	295108608	\N	\N
\\x733a31333736	\\x666c757368656431333736	295174144	\N	\N
\\x733a31333833	\\x666c757368656431333833	295239680	\N	\N
\\x733a31333837	\\x666c757368656431333837	295305216	\N	\N
\\x733a31333930	\\x666c757368656431333930	295370752	\N	\N
\\x733a31333934	\\x666c757368656431333934	295436288	\N	\N
\\x733a31333938	\\x666c757368656431333938	295501824	\N	\N
\\x733a31343032	\\x666c757368656431343032	295567360	\N	\N
\\x733a31343033	\\x666c757368656431343033	295632896	\N	\N
\\x733a31343036	\\x666c757368656431343036	295698432	\N	\N
\\x733a31343037	\\x666c757368656431343037	295763968	\N	\N
\\x733a31343130	\\x666c757368656431343130	295829504	\N	\N
\\x733a31343131	\\x666c757368656431343131	295895040	\N	\N
\\x733a31343134	\\x666c757368656431343134	295960576	\N	\N
\\x733a31343135	\\x666c757368656431343135	296026112	\N	\N
\\x733a31343138	\\x666c757368656431343138	296091648	\N	\N
\\x733a31343139	\\x666c757368656431343139	296157184	\N	\N
\\x733a31343231	\\x666c757368656431343231	296222720	\N	\N
\\x733a31343235	\\x666c757368656431343235	296288256	\N	\N
\\x733a31343239	\\x666c757368656431343239	296353792	\N	\N
\\x733a31343332	\\x666c757368656431343332	296419328	\N	\N
\\x733a31343333	\\x666c757368656431343333	296484864	\N	\N
\\x783a3330	\\x726f756e64203139206f66203330207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257884160	\N	\N
\\x783a3334	\\x726f756e64203139206f66203334207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257949696	\N	\N
\\x783a3338	\\x726f756e64203139206f66203338207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258015232	\N	\N
\\x783a3432	\\x726f756e64203139206f66203432207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258080768	\N	\N
\\x783a3435	\\x726f756e64203139206f66203435207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258146304	\N	\N
\\x783a343531	\\x726f756e64203139206f6620343531207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267321344	\N	\N
\\x733a31303130	\\x666c757368656431303130	292814848	\N	\N
\\x733a31303134	\\x666c757368656431303134	292880384	\N	\N
\\x733a31303138	\\x666c757368656431303138	292945920	\N	\N
\\x733a31303231	\\x666c757368656431303231	293011456	\N	\N
\\x733a31303235	\\x666c757368656431303235	293076992	\N	\N
\\x733a31303239	\\x666c757368656431303239	293142528	\N	\N
\\x733a31303331	\\x666c757368656431303331	293208064	\N	\N
\\x733a31303332	\\x666c757368656431303332	293273600	\N	\N
\\x733a31303335	\\x666c757368656431303335	293339136	\N	\N
\\x733a31303336	\\x666c757368656431303336	293404672	\N	\N
\\x733a31303339	\\x666c757368656431303339	293470208	\N	\N
\\x733a31303430	\\x666c757368656431303430	293535744	\N	\N
\\x733a31303434	\\x666c757368656431303434	293601280	\N	\N
\\x733a31303438	\\x666c757368656431303438	293666816	\N	\N
\\x733a31303533	\\x666c757368656431303533	293732352	\N	\N
\\x733a31303537	\\x666c757368656431303537	293797888	\N	\N
\\x733a31303631	\\x666c757368656431303631	293863424	\N	\N
\\x733a31303632	\\x666c757368656431303632	293928960	\N	\N
\\x733a31303635	\\x666c757368656431303635	293994496	\N	\N
\\x733a31303636	\\x666c757368656431303636	294060032	\N	\N
\\x733a31303639	\\x666c757368656431303639	294125568	\N	\N
\\x733a31303731	\\x666c757368656431303731	294191104	\N	\N
\\x733a31303735	\\x666c757368656431303735	294256640	\N	\N
\\x733a31303739	\\x666c757368656431303739	294322176	\N	\N
\\x733a31303830	\\x666c757368656431303830	294387712	\N	\N
\\x733a31303834	\\x666c757368656431303834	294453248	\N	\N
\\x733a31303838	\\x666c757368656431303838	294518784	\N	\N
\\x733a31303930	\\x666c757368656431303930	294584320	\N	\N
\\x733a31303933	\\x666c757368656431303933	294649856	\N	\N
\\x733a31303934	\\x666c757368656431303934	294715392	\N	\N
\\x733a31303937	\\x666c757368656431303937	294780928	\N	\N
\\x733a31303938	\\x666c757368656431303938	294846464	\N	\N
\\x733a31313030	\\x666c757368656431313030	294912000	\N	\N
\\x733a31313033	\\x666c757368656431313033	294977536	\N	\N
\\x733a31313034	\\x666c757368656431313034	295043072	\N	\N
\\x733a31313038	\\x666c757368656431313038	295108608	\N	\N
\\x733a31313130	\\x666c757368656431313130	295174144	\N	\N
\\x733a31313133	\\x666c757368656431313133	295239680	\N	\N
\\x733a31313134	\\x666c757368656431313134	295305216	\N	\N
\\x733a31313137	\\x666c757368656431313137	295370752	\N	\N
\\x733a31313138	\\x666c757368656431313138	295436288	\N	\N
\\x733a31313232	\\x666c757368656431313232	295501824	\N	\N
\\x733a31313236	\\x666c757368656431313236	295567360	\N	\N
\\x733a31313331	\\x666c757368656431313331	295632896	\N	\N
\\x733a31313335	\\x666c757368656431313335	295698432	\N	\N
\\x733a31313339	\\x666c757368656431313339	295763968	\N	\N
\\x733a31313430	\\x666c757368656431313430	295829504	\N	\N
\\x733a31313433	\\x666c757368656431313433	295895040	\N	\N
\\x733a31313434	\\x666c757368656431313434	295960576	\N	\N
\\x733a31313437	\\x666c757368656431313437	296026112	\N	\N
\\x733a31313438	\\x666c757368656431313438	296091648	\N	\N
\\x733a31313530	\\x666c757368656431313530	296157184	\N	\N
\\x733a31313533	\\x666c757368656431313533	296222720	\N	\N
\\x733a31313534	\\x666c757368656431313534	296288256	\N	\N
\\x733a31313538	\\x666c757368656431313538	296353792	\N	\N
\\x733a31313631	\\x666c757368656431313631	296419328	\N	\N
\\x733a31313635	\\x666c757368656431313635	296484864	\N	\N
\\x733a31313639	\\x666c757368656431313639	296550400	\N	\N
\\x733a31313732	\\x666c757368656431313732	296615936	\N	\N
\\x733a31313736	\\x666c757368656431313736	296681472	\N	\N
\\x733a31313833	\\x666c757368656431313833	296747008	\N	\N
\\x733a31313837	\\x666c757368656431313837	296943616	\N	\N
\\x733a31313930	\\x666c757368656431313930	297009152	\N	\N
\\x733a31313934	\\x666c757368656431313934	297074688	\N	\N
\\x733a393639	\\x666c7573686564393639	291700736	\N	\N
\\x733a393731	\\x666c7573686564393731	291766272	\N	\N
\\x733a393732	\\x666c7573686564393732	291831808	\N	\N
\\x733a393735	\\x666c7573686564393735	291897344	\N	\N
\\x733a393736	\\x666c7573686564393736	291962880	\N	\N
\\x733a393739	\\x666c7573686564393739	292028416	\N	\N
\\x733a393830	\\x666c7573686564393830	292093952	\N	\N
\\x733a393833	\\x666c7573686564393833	292159488	\N	\N
\\x733a393834	\\x666c7573686564393834	292225024	\N	\N
\\x733a393837	\\x666c7573686564393837	292290560	\N	\N
\\x733a393838	\\x666c7573686564393838	292356096	\N	\N
\\x733a393930	\\x666c7573686564393930	292421632	\N	\N
\\x733a393934	\\x666c7573686564393934	292487168	\N	\N
\\x733a393937	\\x666c7573686564393937	292552704	\N	\N
\\x733a393938	\\x666c7573686564393938	292618240	\N	\N
\\x733a31313938	\\x666c757368656431313938	297140224	\N	\N
\\x733a31323032	\\x666c757368656431323032	297205760	\N	\N
\\x733a31323036	\\x666c757368656431323036	297271296	\N	\N
\\x733a31323131	\\x666c757368656431323131	297336832	\N	\N
\\x733a31323135	\\x666c757368656431323135	297402368	\N	\N
\\x733a31323139	\\x666c757368656431323139	297467904	\N	\N
\\x733a31323230	\\x666c757368656431323230	297533440	\N	\N
\\x733a31323233	\\x666c757368656431323233	297598976	\N	\N
\\x733a31323234	\\x666c757368656431323234	297664512	\N	\N
\\x733a31323237	\\x666c757368656431323237	297730048	\N	\N
\\x733a31323238	\\x666c757368656431323238	297795584	\N	\N
\\x733a31323330	\\x666c757368656431323330	297861120	\N	\N
\\x733a31323333	\\x666c757368656431323333	297926656	\N	\N
\\x733a31323334	\\x666c757368656431323334	297992192	\N	\N
\\x733a31323337	\\x666c757368656431323337	298057728	\N	\N
\\x733a31323338	\\x666c757368656431323338	298123264	\N	\N
\\x733a31323431	\\x666c757368656431323431	298188800	\N	\N
\\x733a31323435	\\x666c757368656431323435	298254336	\N	\N
\\x733a31323439	\\x666c757368656431323439	298319872	\N	\N
\\x733a31323532	\\x666c757368656431323532	298385408	\N	\N
\\x733a31323536	\\x666c757368656431323536	298450944	\N	\N
\\x733a31323630	\\x666c757368656431323630	298516480	\N	\N
\\x733a31323633	\\x666c757368656431323633	298582016	\N	\N
\\x733a31323634	\\x666c757368656431323634	298647552	\N	\N
\\x733a31323637	\\x666c757368656431323637	298713088	\N	\N
\\x733a31323638	\\x666c757368656431323638	298778624	\N	\N
\\x733a31323730	\\x666c757368656431323730	298844160	\N	\N
\\x733a31323733	\\x666c757368656431323733	298909696	\N	\N
\\x733a31323734	\\x666c757368656431323734	298975232	\N	\N
\\x733a31323737	\\x666c757368656431323737	299040768	\N	\N
\\x733a31323738	\\x666c757368656431323738	299106304	\N	\N
\\x733a31323831	\\x666c757368656431323831	299171840	\N	\N
\\x733a31323832	\\x666c757368656431323832	299237376	\N	\N
\\x733a31323835	\\x666c757368656431323835	299302912	\N	\N
\\x733a31323836	\\x666c757368656431323836	299368448	\N	\N
\\x733a31323839	\\x666c757368656431323839	299433984	\N	\N
\\x733a31323931	\\x666c757368656431323931	299499520	\N	\N
\\x733a31323932	\\x666c757368656431323932	299565056	\N	\N
\\x733a31323935	\\x666c757368656431323935	299630592	\N	\N
\\x733a31323936	\\x666c757368656431323936	299696128	\N	\N
\\x733a31323939	\\x666c757368656431323939	299761664	\N	\N
\\x733a31333031	\\x666c757368656431333031	299827200	\N	\N
\\x733a31333035	\\x666c757368656431333035	299892736	\N	\N
\\x733a31333039	\\x666c757368656431333039	299958272	\N	\N
\\x733a31333131	\\x666c757368656431333131	300023808	\N	\N
\\x733a31333132	\\x666c757368656431333132	300089344	\N	\N
\\x733a31333135	\\x666c757368656431333135	300154880	\N	\N
\\x733a31333136	\\x666c757368656431333136	300220416	\N	\N
\\x733a31333139	\\x666c757368656431333139	300285952	\N	\N
\\x733a31333233	\\x666c757368656431333233	300351488	\N	\N
\\x733a31333237	\\x666c757368656431333237	300417024	\N	\N
\\x733a31333330	\\x666c757368656431333330	300482560	\N	\N
\\x733a31333334	\\x666c757368656431333334	300548096	\N	\N
\\x733a31333338	\\x666c757368656431333338	300613632	\N	\N
\\x733a31333431	\\x666c757368656431333431	300679168	\N	\N
\\x733a31333432	\\x666c757368656431333432	300744704	\N	\N
\\x733a31333435	\\x666c757368656431333435	300810240	\N	\N
\\x733a31333436	\\x666c757368656431333436	300875776	\N	\N
\\x733a31333439	\\x666c757368656431333439	300941312	\N	\N
\\x733a31333531	\\x666c757368656431333531	301006848	\N	\N
\\x733a31333535	\\x666c757368656431333535	301072384	\N	\N
\\x733a31333539	\\x666c757368656431333539	301137920	\N	\N
\\x733a31333630	\\x666c757368656431333630	301203456	\N	\N
\\x733a31333634	\\x666c757368656431333634	301268992	\N	\N
\\x733a31333638	\\x666c757368656431333638	301334528	\N	\N
\\x733a31333733	\\x666c757368656431333733	301400064	\N	\N
\\x733a31333737	\\x666c757368656431333737	301465600	\N	\N
\\x733a31333832	\\x666c757368656431333832	301531136	\N	\N
\\x733a31333836	\\x666c757368656431333836	301596672	\N	\N
\\x733a31333931	\\x666c757368656431333931	301793280	\N	\N
\\x733a31333935	\\x666c757368656431333935	301858816	\N	\N
\\x733a31333939	\\x666c757368656431333939	301924352	\N	\N
\\x733a31343031	\\x666c757368656431343031	301989888	\N	\N
\\x733a31343035	\\x666c757368656431343035	302055424	\N	\N
\\x733a31343039	\\x666c757368656431343039	302120960	\N	\N
\\x733a31343132	\\x666c757368656431343132	302186496	\N	\N
\\x733a31343136	\\x666c757368656431343136	302252032	\N	\N
\\x733a31343230	\\x666c757368656431343230	302317568	\N	\N
\\x733a31343233	\\x666c757368656431343233	302383104	\N	\N
\\x733a31343234	\\x666c757368656431343234	302448640	\N	\N
\\x733a31343237	\\x666c757368656431343237	302514176	\N	\N
\\x733a31343238	\\x666c757368656431343238	302579712	\N	\N
\\x733a31343330	\\x666c757368656431343330	302645248	\N	\N
\\x733a31343334	\\x666c757368656431343334	302710784	\N	\N
\\x733a31343338	\\x666c757368656431343338	302776320	\N	\N
\\x733a31343432	\\x666c757368656431343432	302841856	\N	\N
\\x733a31343436	\\x666c757368656431343436	302907392	\N	\N
\\x733a31343531	\\x666c757368656431343531	302972928	\N	\N
\\x733a31343535	\\x666c757368656431343535	303038464	\N	\N
\\x733a31343539	\\x666c757368656431343539	303104000	\N	\N
\\x733a31343630	\\x666c757368656431343630	303169536	\N	\N
\\x733a31343634	\\x666c757368656431343634	303235072	\N	\N
\\x733a31343638	\\x666c757368656431343638	303300608	\N	\N
\\x733a31343730	\\x666c757368656431343730	303366144	\N	\N
\\x733a31343733	\\x666c757368656431343733	303431680	\N	\N
\\x733a31343734	\\x666c757368656431343734	303497216	\N	\N
\\x733a31343737	\\x666c757368656431343737	303562752	\N	\N
\\x733a31343738	\\x666c757368656431343738	303628288	\N	\N
\\x733a31343831	\\x666c757368656431343831	303693824	\N	\N
\\x733a31343832	\\x666c757368656431343832	303759360	\N	\N
\\x733a31343835	\\x666c757368656431343835	303824896	\N	\N
\\x733a31343836	\\x666c757368656431343836	303890432	\N	\N
\\x733a31343839	\\x666c757368656431343839	303955968	\N	\N
\\x733a31343931	\\x666c757368656431343931	304021504	\N	\N
\\x733a31343935	\\x666c757368656431343935	304087040	\N	\N
\\x733a31343939	\\x666c757368656431343939	304152576	\N	\N
\\x733a31353031	\\x666c757368656431353031	304218112	\N	\N
\\x733a31353032	\\x666c757368656431353032	304283648	\N	\N
\\x783a3139	\\x726f756e64203139206f66203139207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	250675200	\N	\N
\\x733a31303031	\\x666c757368656431303031	304676864	\N	\N
\\x733a31303034	\\x666c757368656431303034	304742400	\N	\N
\\x733a31303035	\\x666c757368656431303035	304807936	\N	\N
\\x733a31303038	\\x666c757368656431303038	304873472	\N	\N
\\x733a31303039	\\x666c757368656431303039	304939008	\N	\N
\\x733a31303132	\\x666c757368656431303132	305004544	\N	\N
\\x733a31303133	\\x666c757368656431303133	305070080	\N	\N
\\x733a31303136	\\x666c757368656431303136	305135616	\N	\N
\\x733a31303137	\\x666c757368656431303137	305201152	\N	\N
\\x733a31303232	\\x666c757368656431303232	305266688	\N	\N
\\x733a31303233	\\x666c757368656431303233	305332224	\N	\N
\\x733a31303236	\\x666c757368656431303236	305397760	\N	\N
\\x733a31303237	\\x666c757368656431303237	305463296	\N	\N
\\x733a31303330	\\x666c757368656431303330	305528832	\N	\N
\\x733a31303334	\\x666c757368656431303334	305594368	\N	\N
\\x733a31303338	\\x666c757368656431303338	305659904	\N	\N
\\x733a31303431	\\x666c757368656431303431	305725440	\N	\N
\\x733a31303435	\\x666c757368656431303435	305790976	\N	\N
\\x733a31303439	\\x666c757368656431303439	305856512	\N	\N
\\x733a31303532	\\x666c757368656431303532	305922048	\N	\N
\\x733a31303536	\\x666c757368656431303536	305987584	\N	\N
\\x733a31303633	\\x666c757368656431303633	306053120	\N	\N
\\x733a31303637	\\x666c757368656431303637	306118656	\N	\N
\\x733a31303730	\\x666c757368656431303730	306184192	\N	\N
\\x733a31303734	\\x666c757368656431303734	306249728	\N	\N
\\x733a31303738	\\x666c757368656431303738	306315264	\N	\N
\\x733a31303831	\\x666c757368656431303831	306380800	\N	\N
\\x733a31303835	\\x666c757368656431303835	306446336	\N	\N
\\x733a31303839	\\x666c757368656431303839	306511872	\N	\N
\\x733a31303932	\\x666c757368656431303932	306577408	\N	\N
\\x733a31303936	\\x666c757368656431303936	306642944	\N	\N
\\x733a31313032	\\x666c757368656431313032	306708480	\N	\N
\\x733a31313036	\\x666c757368656431313036	306774016	\N	\N
\\x733a31313037	\\x666c757368656431313037	306839552	\N	\N
\\x733a31313131	\\x666c757368656431313131	306905088	\N	\N
\\x733a31313135	\\x666c757368656431313135	306970624	\N	\N
\\x733a31313139	\\x666c757368656431313139	307036160	\N	\N
\\x733a31313230	\\x666c757368656431313230	307101696	\N	\N
\\x733a31313231	\\x666c757368656431313231	307167232	\N	\N
\\x733a31313234	\\x666c757368656431313234	307232768	\N	\N
\\x733a31313235	\\x666c757368656431313235	307298304	\N	\N
\\x733a31313238	\\x666c757368656431313238	307363840	\N	\N
\\x733a31313239	\\x666c757368656431313239	307429376	\N	\N
\\x733a31313332	\\x666c757368656431313332	307494912	\N	\N
\\x733a31313333	\\x666c757368656431313333	307560448	\N	\N
\\x733a31313336	\\x666c757368656431313336	307625984	\N	\N
\\x733a31313337	\\x666c757368656431313337	307691520	\N	\N
\\x733a31313432	\\x666c757368656431313432	307757056	\N	\N
\\x733a31313436	\\x666c757368656431313436	307822592	\N	\N
\\x733a31313531	\\x666c757368656431313531	307888128	\N	\N
\\x733a31313535	\\x666c757368656431313535	307953664	\N	\N
\\x733a31313539	\\x666c757368656431313539	308019200	\N	\N
\\x733a31313630	\\x666c757368656431313630	308084736	\N	\N
\\x733a31313634	\\x666c757368656431313634	308150272	\N	\N
\\x733a31313638	\\x666c757368656431313638	308215808	\N	\N
\\x733a31313733	\\x666c757368656431313733	308281344	\N	\N
\\x733a31313737	\\x666c757368656431313737	308346880	\N	\N
\\x733a31313832	\\x666c757368656431313832	308412416	\N	\N
\\x733a31313836	\\x666c757368656431313836	308477952	\N	\N
\\x733a31313931	\\x666c757368656431313931	308543488	\N	\N
\\x733a31313935	\\x666c757368656431313935	308609024	\N	\N
\\x733a31313939	\\x666c757368656431313939	308674560	\N	\N
\\x733a31323033	\\x666c757368656431323033	308740096	\N	\N
\\x733a31323037	\\x666c757368656431323037	308936704	\N	\N
\\x733a31323130	\\x666c757368656431323130	309002240	\N	\N
\\x733a31323134	\\x666c757368656431323134	309067776	\N	\N
\\x733a393737	\\x666c7573686564393737	304218112	\N	\N
\\x733a393832	\\x666c7573686564393832	304283648	\N	\N
\\x733a393836	\\x666c7573686564393836	304349184	\N	\N
\\x733a393931	\\x666c7573686564393931	304414720	\N	\N
\\x733a393935	\\x666c7573686564393935	304480256	\N	\N
\\x733a393939	\\x666c7573686564393939	304545792	\N	\N
\\x733a31323138	\\x666c757368656431323138	309133312	\N	\N
\\x733a31323231	\\x666c757368656431323231	309198848	\N	\N
\\x733a31323235	\\x666c757368656431323235	309264384	\N	\N
\\x733a31323239	\\x666c757368656431323239	309329920	\N	\N
\\x733a31323332	\\x666c757368656431323332	309395456	\N	\N
\\x733a31323336	\\x666c757368656431323336	309460992	\N	\N
\\x733a31323432	\\x666c757368656431323432	309526528	\N	\N
\\x733a31323433	\\x666c757368656431323433	309592064	\N	\N
\\x733a31323436	\\x666c757368656431323436	309657600	\N	\N
\\x733a31323437	\\x666c757368656431323437	309723136	\N	\N
\\x733a31323530	\\x666c757368656431323530	309788672	\N	\N
\\x733a31323531	\\x666c757368656431323531	309854208	\N	\N
\\x733a31323534	\\x666c757368656431323534	309919744	\N	\N
\\x733a31323535	\\x666c757368656431323535	309985280	\N	\N
\\x733a31323538	\\x666c757368656431323538	310050816	\N	\N
\\x733a31323539	\\x666c757368656431323539	310116352	\N	\N
\\x733a31323631	\\x666c757368656431323631	310181888	\N	\N
\\x733a31323635	\\x666c757368656431323635	310247424	\N	\N
\\x733a31323639	\\x666c757368656431323639	310312960	\N	\N
\\x733a31323732	\\x666c757368656431323732	310378496	\N	\N
\\x733a31323736	\\x666c757368656431323736	310444032	\N	\N
\\x733a31323833	\\x666c757368656431323833	310509568	\N	\N
\\x733a31323837	\\x666c757368656431323837	310575104	\N	\N
\\x733a31323930	\\x666c757368656431323930	310640640	\N	\N
\\x733a31323934	\\x666c757368656431323934	310706176	\N	\N
\\x733a31323938	\\x666c757368656431323938	310771712	\N	\N
\\x733a31333030	\\x666c757368656431333030	310837248	\N	\N
\\x733a31333034	\\x666c757368656431333034	310902784	\N	\N
\\x733a31333038	\\x666c757368656431333038	310968320	\N	\N
\\x733a31333133	\\x666c757368656431333133	311033856	\N	\N
\\x733a31333137	\\x666c757368656431333137	311099392	\N	\N
\\x733a31333232	\\x666c757368656431333232	311164928	\N	\N
\\x733a31333236	\\x666c757368656431333236	311230464	\N	\N
\\x733a31333331	\\x666c757368656431333331	311296000	\N	\N
\\x733a31333335	\\x666c757368656431333335	311361536	\N	\N
\\x733a31333339	\\x666c757368656431333339	311427072	\N	\N
\\x733a31333430	\\x666c757368656431333430	311492608	\N	\N
\\x733a31333434	\\x666c757368656431333434	311558144	\N	\N
\\x733a31333438	\\x666c757368656431333438	311623680	\N	\N
\\x733a31333532	\\x666c757368656431333532	311689216	\N	\N
\\x733a31333533	\\x666c757368656431333533	311754752	\N	\N
\\x733a31333536	\\x666c757368656431333536	311820288	\N	\N
\\x733a31333537	\\x666c757368656431333537	311885824	\N	\N
\\x733a31333632	\\x666c757368656431333632	311951360	\N	\N
\\x733a31333633	\\x666c757368656431333633	312016896	\N	\N
\\x733a31333636	\\x666c757368656431333636	312082432	\N	\N
\\x733a31333637	\\x666c757368656431333637	312147968	\N	\N
\\x733a31333730	\\x666c757368656431333730	312213504	\N	\N
\\x733a31333731	\\x666c757368656431333731	312279040	\N	\N
\\x733a31333734	\\x666c757368656431333734	312344576	\N	\N
\\x733a31333735	\\x666c757368656431333735	312410112	\N	\N
\\x733a31333738	\\x666c757368656431333738	312475648	\N	\N
\\x733a31333739	\\x666c757368656431333739	312541184	\N	\N
\\x733a31333830	\\x666c757368656431333830	312606720	\N	\N
\\x733a31333831	\\x666c757368656431333831	312672256	\N	\N
\\x733a31333834	\\x666c757368656431333834	312737792	\N	\N
\\x733a31333835	\\x666c757368656431333835	312803328	\N	\N
\\x733a31333838	\\x666c757368656431333838	312868864	\N	\N
\\x733a31333839	\\x666c757368656431333839	312934400	\N	\N
\\x733a31333932	\\x666c757368656431333932	312999936	\N	\N
\\x733a31333933	\\x666c757368656431333933	313065472	\N	\N
\\x733a31333936	\\x666c757368656431333936	313131008	\N	\N
\\x733a31333937	\\x666c757368656431333937	313196544	\N	\N
\\x733a31343030	\\x666c757368656431343030	313262080	\N	\N
\\x733a31343034	\\x666c757368656431343034	313327616	\N	\N
\\x733a31343038	\\x666c757368656431343038	313458688	\N	\N
\\x733a31343133	\\x666c757368656431343133	313589760	\N	\N
\\x733a31343137	\\x666c757368656431343137	313655296	\N	\N
\\x733a31343232	\\x666c757368656431343232	313720832	\N	\N
\\x733a31343236	\\x666c757368656431343236	313786368	\N	\N
\\x733a31343331	\\x666c757368656431343331	313851904	\N	\N
\\x733a31343335	\\x666c757368656431343335	313917440	\N	\N
\\x733a31343339	\\x666c757368656431343339	313982976	\N	\N
\\x733a31343430	\\x666c757368656431343430	314048512	\N	\N
\\x733a31343431	\\x666c757368656431343431	314114048	\N	\N
\\x733a31343434	\\x666c757368656431343434	314179584	\N	\N
\\x733a31343435	\\x666c757368656431343435	314245120	\N	\N
\\x733a31343438	\\x666c757368656431343438	314310656	\N	\N
\\x733a31343439	\\x666c757368656431343439	314376192	\N	\N
\\x733a31343532	\\x666c757368656431343532	314441728	\N	\N
\\x733a31343533	\\x666c757368656431343533	314507264	\N	\N
\\x733a31343536	\\x666c757368656431343536	314572800	\N	\N
\\x733a31343537	\\x666c757368656431343537	314638336	\N	\N
\\x733a31343632	\\x666c757368656431343632	314703872	\N	\N
\\x733a31343633	\\x666c757368656431343633	314769408	\N	\N
\\x733a31343636	\\x666c757368656431343636	314834944	\N	\N
\\x733a31343637	\\x666c757368656431343637	314900480	\N	\N
\\x733a31343731	\\x666c757368656431343731	314966016	\N	\N
\\x733a31343735	\\x666c757368656431343735	315031552	\N	\N
\\x733a31343739	\\x666c757368656431343739	315097088	\N	\N
\\x733a31343830	\\x666c757368656431343830	315162624	\N	\N
\\x733a31343834	\\x666c757368656431343834	315228160	\N	\N
\\x733a31343838	\\x666c757368656431343838	315293696	\N	\N
\\x733a31343932	\\x666c757368656431343932	315359232	\N	\N
\\x733a31343933	\\x666c757368656431343933	315424768	\N	\N
\\x733a31343936	\\x666c757368656431343936	315490304	\N	\N
\\x733a31343937	\\x666c757368656431343937	315555840	\N	\N
\\x733a31353033	\\x666c757368656431353033	315621376	\N	\N
\\x733a31353037	\\x666c757368656431353037	315686912	\N	\N
\\x733a31353130	\\x666c757368656431353130	315752448	\N	\N
\\x733a31353134	\\x666c757368656431353134	315817984	\N	\N
\\x733a31353138	\\x666c757368656431353138	315883520	\N	\N
\\x733a31353231	\\x666c757368656431353231	315949056	\N	\N
\\x733a31353235	\\x666c757368656431353235	316014592	\N	\N
\\x733a31353239	\\x666c757368656431353239	316080128	\N	\N
\\x733a31353332	\\x666c757368656431353332	316145664	\N	\N
\\x733a31353336	\\x666c757368656431353336	316211200	\N	\N
\\x733a31353433	\\x666c757368656431353433	316276736	\N	\N
\\x733a31353436	\\x666c757368656431353436	316342272	\N	\N
\\x733a31353437	\\x666c757368656431353437	316407808	\N	\N
\\x733a31353530	\\x666c757368656431353530	316473344	\N	\N
\\x733a31353534	\\x666c757368656431353534	316538880	\N	\N
\\x733a31353538	\\x666c757368656431353538	316604416	\N	\N
\\x733a31353630	\\x666c757368656431353630	316669952	\N	\N
\\x733a31353631	\\x666c757368656431353631	316735488	\N	\N
\\x733a31353634	\\x666c757368656431353634	316801024	\N	\N
\\x733a31353635	\\x666c757368656431353635	316866560	\N	\N
\\x733a31353638	\\x666c757368656431353638	316932096	\N	\N
\\x733a31353639	\\x666c757368656431353639	316997632	\N	\N
\\x733a31353732	\\x666c757368656431353732	317063168	\N	\N
\\x733a31353733	\\x666c757368656431353733	317128704	\N	\N
\\x733a31353736	\\x666c757368656431353736	317194240	\N	\N
\\x733a31353737	\\x666c757368656431353737	317259776	\N	\N
\\x733a31353832	\\x666c757368656431353832	317325312	\N	\N
\\x733a31353833	\\x666c757368656431353833	317390848	\N	\N
\\x733a31353836	\\x666c757368656431353836	317456384	\N	\N
\\x733a31353837	\\x666c757368656431353837	317521920	\N	\N
\\x733a31353930	\\x666c757368656431353930	317718528	\N	\N
\\x733a31353931	\\x666c757368656431353931	317784064	\N	\N
\\x733a31353934	\\x666c757368656431353934	317849600	\N	\N
\\x733a31353935	\\x666c757368656431353935	317915136	\N	\N
\\x733a31353938	\\x666c757368656431353938	317980672	\N	\N
\\x733a31353939	\\x666c757368656431353939	318046208	\N	\N
\\x733a31363032	\\x666c757368656431363032	318111744	\N	\N
\\x733a31363033	\\x666c757368656431363033	318177280	\N	\N
\\x733a31363036	\\x666c757368656431363036	318242816	\N	\N
\\x733a31363037	\\x666c757368656431363037	318308352	\N	\N
\\x733a31363130	\\x666c757368656431363130	318373888	\N	\N
\\x733a31363131	\\x666c757368656431363131	318439424	\N	\N
\\x733a31363134	\\x666c757368656431363134	318504960	\N	\N
\\x733a31363135	\\x666c757368656431363135	318570496	\N	\N
\\x733a31363138	\\x666c757368656431363138	318636032	\N	\N
\\x783a313032	\\x726f756e64203139206f6620313032207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270860288	\N	\N
\\x783a313033	\\x726f756e64203139206f6620313033207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270925824	\N	\N
\\x783a313036	\\x726f756e64203139206f6620313036207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270991360	\N	\N
\\x783a313131	\\x726f756e64203139206f6620313131207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271056896	\N	\N
\\x783a313135	\\x726f756e64203139206f6620313135207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271122432	\N	\N
\\x783a313139	\\x726f756e64203139206f6620313139207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271187968	\N	\N
\\x783a313230	\\x726f756e64203139206f6620313230207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271253504	\N	\N
\\x783a313231	\\x726f756e64203139206f6620313231207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271319040	\N	\N
\\x783a313234	\\x726f756e64203139206f6620313234207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271384576	\N	\N
\\x783a313235	\\x726f756e64203139206f6620313235207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271450112	\N	\N
\\x783a313238	\\x726f756e64203139206f6620313238207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271515648	\N	\N
\\x783a313239	\\x726f756e64203139206f6620313239207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271581184	\N	\N
\\x783a313332	\\x726f756e64203139206f6620313332207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271646720	\N	\N
\\x783a313333	\\x726f756e64203139206f6620313333207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271712256	\N	\N
\\x783a313336	\\x726f756e64203139206f6620313336207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271777792	\N	\N
\\x733a31343336	\\x666c757368656431343336	296550400	\N	\N
\\x733a31343337	\\x666c757368656431343337	296615936	\N	\N
\\x733a31343433	\\x666c757368656431343433	296681472	\N	\N
\\x733a31343437	\\x666c757368656431343437	296747008	\N	\N
\\x733a31343530	\\x666c757368656431343530	296812544	\N	\N
\\x733a31343534	\\x666c757368656431343534	296878080	\N	\N
\\x733a31343538	\\x666c757368656431343538	296943616	\N	\N
\\x733a31343631	\\x666c757368656431343631	297009152	\N	\N
\\x733a31343635	\\x666c757368656431343635	297074688	\N	\N
\\x733a31343639	\\x666c757368656431343639	297140224	\N	\N
\\x733a31343732	\\x666c757368656431343732	297205760	\N	\N
\\x733a31343736	\\x666c757368656431343736	297271296	\N	\N
\\x733a31343833	\\x666c757368656431343833	297336832	\N	\N
\\x733a31343837	\\x666c757368656431343837	297402368	\N	\N
\\x733a31343930	\\x666c757368656431343930	297467904	\N	\N
\\x733a31343934	\\x666c757368656431343934	297533440	\N	\N
\\x733a31343938	\\x666c757368656431343938	297598976	\N	\N
\\x733a31353030	\\x666c757368656431353030	297664512	\N	\N
\\x733a31353034	\\x666c757368656431353034	297730048	\N	\N
\\x733a31353038	\\x666c757368656431353038	297795584	\N	\N
\\x733a31353133	\\x666c757368656431353133	297861120	\N	\N
\\x733a31353136	\\x666c757368656431353136	297926656	\N	\N
\\x733a31353137	\\x666c757368656431353137	297992192	\N	\N
\\x733a31353232	\\x666c757368656431353232	298057728	\N	\N
\\x733a31353233	\\x666c757368656431353233	298123264	\N	\N
\\x733a31353236	\\x666c757368656431353236	298188800	\N	\N
\\x733a31353237	\\x666c757368656431353237	298254336	\N	\N
\\x733a31353330	\\x666c757368656431353330	298319872	\N	\N
\\x733a31353331	\\x666c757368656431353331	298385408	\N	\N
\\x733a31353334	\\x666c757368656431353334	298450944	\N	\N
\\x733a31353335	\\x666c757368656431353335	298516480	\N	\N
\\x733a31353338	\\x666c757368656431353338	298713088	\N	\N
\\x733a31353339	\\x666c757368656431353339	298778624	\N	\N
\\x733a31353430	\\x666c757368656431353430	298844160	\N	\N
\\x733a31353434	\\x666c757368656431353434	298909696	\N	\N
\\x733a31353438	\\x666c757368656431353438	298975232	\N	\N
\\x733a31353533	\\x666c757368656431353533	299040768	\N	\N
\\x733a31353537	\\x666c757368656431353537	299106304	\N	\N
\\x733a31353632	\\x666c757368656431353632	299171840	\N	\N
\\x733a31353636	\\x666c757368656431353636	299237376	\N	\N
\\x733a31353731	\\x666c757368656431353731	299302912	\N	\N
\\x733a31353735	\\x666c757368656431353735	299368448	\N	\N
\\x733a31353739	\\x666c757368656431353739	299433984	\N	\N
\\x733a31353830	\\x666c757368656431353830	299499520	\N	\N
\\x733a31353834	\\x666c757368656431353834	299565056	\N	\N
\\x733a31353838	\\x666c757368656431353838	299630592	\N	\N
\\x733a31353933	\\x666c757368656431353933	299696128	\N	\N
\\x733a31353937	\\x666c757368656431353937	299761664	\N	\N
\\x733a31363031	\\x666c757368656431363031	299827200	\N	\N
\\x733a31363035	\\x666c757368656431363035	299892736	\N	\N
\\x733a31363039	\\x666c757368656431363039	299958272	\N	\N
\\x733a31363132	\\x666c757368656431363132	300023808	\N	\N
\\x733a31363136	\\x666c757368656431363136	300089344	\N	\N
\\x733a31363233	\\x666c757368656431363233	300154880	\N	\N
\\x733a31363237	\\x666c757368656431363237	300220416	\N	\N
\\x733a31363330	\\x666c757368656431363330	300285952	\N	\N
\\x733a31363334	\\x666c757368656431363334	300351488	\N	\N
\\x733a31363338	\\x666c757368656431363338	300417024	\N	\N
\\x733a31363430	\\x666c757368656431363430	300482560	\N	\N
\\x733a31363431	\\x666c757368656431363431	300548096	\N	\N
\\x733a31363434	\\x666c757368656431363434	300613632	\N	\N
\\x733a31363435	\\x666c757368656431363435	300679168	\N	\N
\\x733a31363438	\\x666c757368656431363438	300744704	\N	\N
\\x733a31363439	\\x666c757368656431363439	300810240	\N	\N
\\x733a31363532	\\x666c757368656431363532	300875776	\N	\N
\\x733a31363533	\\x666c757368656431363533	300941312	\N	\N
\\x733a31363536	\\x666c757368656431363536	301006848	\N	\N
\\x733a31363537	\\x666c757368656431363537	301072384	\N	\N
\\x733a31363632	\\x666c757368656431363632	301137920	\N	\N
\\x733a31363633	\\x666c757368656431363633	301203456	\N	\N
\\x733a31363637	\\x666c757368656431363637	301268992	\N	\N
\\x733a31363730	\\x666c757368656431363730	301334528	\N	\N
\\x733a31363734	\\x666c757368656431363734	301400064	\N	\N
\\x733a31363738	\\x666c757368656431363738	301465600	\N	\N
\\x733a31363831	\\x666c757368656431363831	301531136	\N	\N
\\x733a31363835	\\x666c757368656431363835	301596672	\N	\N
\\x733a31363839	\\x666c757368656431363839	301662208	\N	\N
\\x733a31363932	\\x666c757368656431363932	301727744	\N	\N
\\x733a31363936	\\x666c757368656431363936	301793280	\N	\N
\\x733a31373032	\\x666c757368656431373032	301858816	\N	\N
\\x733a31373036	\\x666c757368656431373036	301924352	\N	\N
\\x733a31373131	\\x666c757368656431373131	301989888	\N	\N
\\x733a31373135	\\x666c757368656431373135	302055424	\N	\N
\\x733a31373139	\\x666c757368656431373139	302120960	\N	\N
\\x733a31373230	\\x666c757368656431373230	302186496	\N	\N
\\x733a31373234	\\x666c757368656431373234	302252032	\N	\N
\\x733a31373238	\\x666c757368656431373238	302317568	\N	\N
\\x733a31373333	\\x666c757368656431373333	302383104	\N	\N
\\x733a31373337	\\x666c757368656431373337	302448640	\N	\N
\\x733a31373432	\\x666c757368656431373432	302514176	\N	\N
\\x733a31373433	\\x666c757368656431373433	302579712	\N	\N
\\x733a31373436	\\x666c757368656431373436	302776320	\N	\N
\\x733a31373437	\\x666c757368656431373437	302841856	\N	\N
\\x733a31373531	\\x666c757368656431373531	302907392	\N	\N
\\x733a31373535	\\x666c757368656431373535	302972928	\N	\N
\\x733a31373539	\\x666c757368656431373539	303038464	\N	\N
\\x733a31373630	\\x666c757368656431373630	303104000	\N	\N
\\x733a31373631	\\x666c757368656431373631	303169536	\N	\N
\\x733a31373634	\\x666c757368656431373634	303235072	\N	\N
\\x733a31373635	\\x666c757368656431373635	303300608	\N	\N
\\x733a31373638	\\x666c757368656431373638	303366144	\N	\N
\\x733a31373639	\\x666c757368656431373639	303431680	\N	\N
\\x733a31373732	\\x666c757368656431373732	303497216	\N	\N
\\x733a31373733	\\x666c757368656431373733	303562752	\N	\N
\\x733a31373736	\\x666c757368656431373736	303628288	\N	\N
\\x733a31373737	\\x666c757368656431373737	303693824	\N	\N
\\x733a31373832	\\x666c757368656431373832	303759360	\N	\N
\\x733a31373833	\\x666c757368656431373833	303824896	\N	\N
\\x733a31373836	\\x666c757368656431373836	303890432	\N	\N
\\x733a31373837	\\x666c757368656431373837	303955968	\N	\N
\\x733a31373930	\\x666c757368656431373930	304021504	\N	\N
\\x733a31373931	\\x666c757368656431373931	304087040	\N	\N
\\x733a31373934	\\x666c757368656431373934	304152576	\N	\N
\\x733a31373935	\\x666c757368656431373935	304218112	\N	\N
\\x733a31373938	\\x666c757368656431373938	304283648	\N	\N
\\x733a31373939	\\x666c757368656431373939	304349184	\N	\N
\\x733a31383030	\\x666c757368656431383030	304414720	\N	\N
\\x733a31383031	\\x666c757368656431383031	304480256	\N	\N
\\x733a31383034	\\x666c757368656431383034	304545792	\N	\N
\\x733a31383035	\\x666c757368656431383035	304611328	\N	\N
\\x733a31383038	\\x666c757368656431383038	304676864	\N	\N
\\x733a31383133	\\x666c757368656431383133	304742400	\N	\N
\\x733a31383137	\\x666c757368656431383137	304807936	\N	\N
\\x733a31383232	\\x666c757368656431383232	304873472	\N	\N
\\x733a31383233	\\x666c757368656431383233	304939008	\N	\N
\\x733a31383236	\\x666c757368656431383236	305004544	\N	\N
\\x733a31383237	\\x666c757368656431383237	305070080	\N	\N
\\x733a31383330	\\x666c757368656431383330	305135616	\N	\N
\\x733a31383331	\\x666c757368656431383331	305201152	\N	\N
\\x733a31383334	\\x666c757368656431383334	305266688	\N	\N
\\x733a31383335	\\x666c757368656431383335	305332224	\N	\N
\\x733a31383338	\\x666c757368656431383338	305397760	\N	\N
\\x733a31383339	\\x666c757368656431383339	305463296	\N	\N
\\x733a31383430	\\x666c757368656431383430	305528832	\N	\N
\\x783a313038	\\x726f756e64203139206f6620313038207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259457024	\N	\N
\\x733a31353035	\\x666c757368656431353035	304349184	\N	\N
\\x733a31353036	\\x666c757368656431353036	304414720	\N	\N
\\x733a31353039	\\x666c757368656431353039	304480256	\N	\N
\\x733a31353131	\\x666c757368656431353131	304545792	\N	\N
\\x733a31353132	\\x666c757368656431353132	304611328	\N	\N
\\x733a31353135	\\x666c757368656431353135	304676864	\N	\N
\\x733a31353139	\\x666c757368656431353139	304742400	\N	\N
\\x733a31353230	\\x666c757368656431353230	304807936	\N	\N
\\x733a31353234	\\x666c757368656431353234	304873472	\N	\N
\\x733a31353238	\\x666c757368656431353238	304939008	\N	\N
\\x733a31353333	\\x666c757368656431353333	305004544	\N	\N
\\x733a31353337	\\x666c757368656431353337	305070080	\N	\N
\\x783a313030	\\x726f756e64203139206f6620313030207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259260416	\N	\N
\\x783a313034	\\x726f756e64203139206f6620313034207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259325952	\N	\N
\\x783a313037	\\x726f756e64203139206f6620313037207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259391488	\N	\N
\\x733a31353431	\\x666c757368656431353431	305135616	\N	\N
\\x733a31353432	\\x666c757368656431353432	305201152	\N	\N
\\x733a31353435	\\x666c757368656431353435	305266688	\N	\N
\\x733a31353439	\\x666c757368656431353439	305332224	\N	\N
\\x733a31353531	\\x666c757368656431353531	305397760	\N	\N
\\x733a31353532	\\x666c757368656431353532	305463296	\N	\N
\\x733a31353535	\\x666c757368656431353535	305528832	\N	\N
\\x733a31353536	\\x666c757368656431353536	305594368	\N	\N
\\x733a31353539	\\x666c757368656431353539	305659904	\N	\N
\\x733a31353633	\\x666c757368656431353633	305725440	\N	\N
\\x733a31353637	\\x666c757368656431353637	305790976	\N	\N
\\x733a31353730	\\x666c757368656431353730	305856512	\N	\N
\\x733a31353734	\\x666c757368656431353734	305922048	\N	\N
\\x733a31353738	\\x666c757368656431353738	305987584	\N	\N
\\x733a31353831	\\x666c757368656431353831	306184192	\N	\N
\\x733a31353835	\\x666c757368656431353835	306249728	\N	\N
\\x733a31353839	\\x666c757368656431353839	306315264	\N	\N
\\x733a31353932	\\x666c757368656431353932	306380800	\N	\N
\\x733a31353936	\\x666c757368656431353936	306446336	\N	\N
\\x733a31363030	\\x666c757368656431363030	306511872	\N	\N
\\x733a31363034	\\x666c757368656431363034	306577408	\N	\N
\\x733a31363038	\\x666c757368656431363038	306642944	\N	\N
\\x733a31363133	\\x666c757368656431363133	306708480	\N	\N
\\x733a31363137	\\x666c757368656431363137	306774016	\N	\N
\\x733a31363231	\\x666c757368656431363231	306839552	\N	\N
\\x733a31363232	\\x666c757368656431363232	306905088	\N	\N
\\x733a31363235	\\x666c757368656431363235	306970624	\N	\N
\\x733a31363236	\\x666c757368656431363236	307036160	\N	\N
\\x733a31363239	\\x666c757368656431363239	307101696	\N	\N
\\x733a31363331	\\x666c757368656431363331	307167232	\N	\N
\\x733a31363335	\\x666c757368656431363335	307232768	\N	\N
\\x733a31363336	\\x666c757368656431363336	307298304	\N	\N
\\x733a31363339	\\x666c757368656431363339	307363840	\N	\N
\\x733a31363433	\\x666c757368656431363433	307429376	\N	\N
\\x733a31363437	\\x666c757368656431363437	307494912	\N	\N
\\x733a31363530	\\x666c757368656431363530	307560448	\N	\N
\\x733a31363534	\\x666c757368656431363534	307625984	\N	\N
\\x733a31363538	\\x666c757368656431363538	307691520	\N	\N
\\x733a31363631	\\x666c757368656431363631	307757056	\N	\N
\\x733a31363635	\\x666c757368656431363635	307822592	\N	\N
\\x733a31363636	\\x666c757368656431363636	307888128	\N	\N
\\x733a31363639	\\x666c757368656431363639	307953664	\N	\N
\\x733a31363731	\\x666c757368656431363731	308019200	\N	\N
\\x733a31363732	\\x666c757368656431363732	308084736	\N	\N
\\x733a31363735	\\x666c757368656431363735	308150272	\N	\N
\\x733a31363736	\\x666c757368656431363736	308215808	\N	\N
\\x733a31363739	\\x666c757368656431363739	308281344	\N	\N
\\x733a31363830	\\x666c757368656431363830	308346880	\N	\N
\\x733a31363833	\\x666c757368656431363833	308412416	\N	\N
\\x733a31363834	\\x666c757368656431363834	308477952	\N	\N
\\x733a31363837	\\x666c757368656431363837	308543488	\N	\N
\\x733a31363838	\\x666c757368656431363838	308609024	\N	\N
\\x733a31363930	\\x666c757368656431363930	308674560	\N	\N
\\x733a31363933	\\x666c757368656431363933	308740096	\N	\N
\\x733a31363934	\\x666c757368656431363934	308805632	\N	\N
\\x733a31363937	\\x666c757368656431363937	308871168	\N	\N
\\x733a31363938	\\x666c757368656431363938	308936704	\N	\N
\\x733a31373030	\\x666c757368656431373030	309002240	\N	\N
\\x733a31373033	\\x666c757368656431373033	309067776	\N	\N
\\x733a31373034	\\x666c757368656431373034	309133312	\N	\N
\\x733a31373037	\\x666c757368656431373037	309198848	\N	\N
\\x733a31373038	\\x666c757368656431373038	309264384	\N	\N
\\x733a31373130	\\x666c757368656431373130	309329920	\N	\N
\\x733a31373134	\\x666c757368656431373134	309395456	\N	\N
\\x733a31373138	\\x666c757368656431373138	309460992	\N	\N
\\x733a31373231	\\x666c757368656431373231	309526528	\N	\N
\\x733a31373235	\\x666c757368656431373235	309592064	\N	\N
\\x733a31373239	\\x666c757368656431373239	309657600	\N	\N
\\x733a31373332	\\x666c757368656431373332	309723136	\N	\N
\\x733a31373336	\\x666c757368656431373336	309788672	\N	\N
\\x733a31373430	\\x666c757368656431373430	309854208	\N	\N
\\x733a31373434	\\x666c757368656431373434	309919744	\N	\N
\\x733a31373438	\\x666c757368656431373438	309985280	\N	\N
\\x733a31373530	\\x666c757368656431373530	310050816	\N	\N
\\x733a31373533	\\x666c757368656431373533	310116352	\N	\N
\\x733a31373534	\\x666c757368656431373534	310181888	\N	\N
\\x733a31373537	\\x666c757368656431373537	310247424	\N	\N
\\x733a31373538	\\x666c757368656431373538	310312960	\N	\N
\\x733a31373632	\\x666c757368656431373632	310378496	\N	\N
\\x733a31373636	\\x666c757368656431373636	310444032	\N	\N
\\x733a31373731	\\x666c757368656431373731	310509568	\N	\N
\\x733a31373735	\\x666c757368656431373735	310575104	\N	\N
\\x733a31373739	\\x666c757368656431373739	310640640	\N	\N
\\x733a31373830	\\x666c757368656431373830	310706176	\N	\N
\\x733a31373834	\\x666c757368656431373834	310771712	\N	\N
\\x733a31373838	\\x666c757368656431373838	310968320	\N	\N
\\x783a313632	\\x726f756e64203139206f6620313632207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253558784	\N	\N
\\x783a313633	\\x726f756e64203139206f6620313633207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253624320	\N	\N
\\x783a313636	\\x726f756e64203139206f6620313636207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253689856	\N	\N
\\x783a313637	\\x726f756e64203139206f6620313637207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253755392	\N	\N
\\x783a313730	\\x726f756e64203139206f6620313730207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253820928	\N	\N
\\x733a31373933	\\x666c757368656431373933	311033856	\N	\N
\\x683a33	\N	315752448	\N	{"city": "Oslo 3", "name": "Name 3", "visits": "3"}
\\x733a31373937	\\x666c757368656431373937	311099392	\N	\N
\\x733a31383032	\\x666c757368656431383032	311164928	\N	\N
\\x783a313532	\\x726f756e64203139206f6620313532207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253362176	\N	\N
\\x783a313533	\\x726f756e64203139206f6620313533207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253427712	\N	\N
\\x783a313536	\\x726f756e64203139206f6620313536207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253493248	\N	\N
\\x733a31383036	\\x666c757368656431383036	311230464	\N	\N
\\x733a31383039	\\x666c757368656431383039	311296000	\N	\N
\\x733a31383131	\\x666c757368656431383131	311361536	\N	\N
\\x733a31383132	\\x666c757368656431383132	311427072	\N	\N
\\x733a31383135	\\x666c757368656431383135	311492608	\N	\N
\\x733a31383136	\\x666c757368656431383136	311558144	\N	\N
\\x733a31383139	\\x666c757368656431383139	311623680	\N	\N
\\x733a31383230	\\x666c757368656431383230	311689216	\N	\N
\\x733a31383234	\\x666c757368656431383234	311754752	\N	\N
\\x733a31383238	\\x666c757368656431383238	311820288	\N	\N
\\x733a31383333	\\x666c757368656431383333	311885824	\N	\N
\\x733a31383337	\\x666c757368656431383337	311951360	\N	\N
\\x733a31383431	\\x666c757368656431383431	312016896	\N	\N
\\x733a31383432	\\x666c757368656431383432	312082432	\N	\N
\\x733a31383435	\\x666c757368656431383435	312147968	\N	\N
\\x733a31383436	\\x666c757368656431383436	312213504	\N	\N
\\x733a31383439	\\x666c757368656431383439	312279040	\N	\N
\\x733a31383532	\\x666c757368656431383532	312344576	\N	\N
\\x733a31383536	\\x666c757368656431383536	312410112	\N	\N
\\x733a31383539	\\x666c757368656431383539	312475648	\N	\N
\\x733a31383633	\\x666c757368656431383633	312541184	\N	\N
\\x733a31383637	\\x666c757368656431383637	312606720	\N	\N
\\x733a31383730	\\x666c757368656431383730	312672256	\N	\N
\\x733a31383734	\\x666c757368656431383734	312737792	\N	\N
\\x733a31383738	\\x666c757368656431383738	312803328	\N	\N
\\x733a31383831	\\x666c757368656431383831	312868864	\N	\N
\\x733a31383835	\\x666c757368656431383835	312934400	\N	\N
\\x733a31383839	\\x666c757368656431383839	312999936	\N	\N
\\x733a31383932	\\x666c757368656431383932	313065472	\N	\N
\\x733a31383936	\\x666c757368656431383936	313131008	\N	\N
\\x733a31393031	\\x666c757368656431393031	313196544	\N	\N
\\x733a31393035	\\x666c757368656431393035	313262080	\N	\N
\\x733a31393039	\\x666c757368656431393039	313327616	\N	\N
\\x733a31393132	\\x666c757368656431393132	313393152	\N	\N
\\x733a31393136	\\x666c757368656431393136	313458688	\N	\N
\\x733a31393230	\\x666c757368656431393230	313524224	\N	\N
\\x733a31393233	\\x666c757368656431393233	313589760	\N	\N
\\x733a31393234	\\x666c757368656431393234	313655296	\N	\N
\\x733a31393237	\\x666c757368656431393237	313720832	\N	\N
\\x733a31393330	\\x666c757368656431393330	313786368	\N	\N
\\x733a31393333	\\x666c757368656431393333	313851904	\N	\N
\\x733a31393334	\\x666c757368656431393334	313917440	\N	\N
\\x733a31393337	\\x666c757368656431393337	313982976	\N	\N
\\x733a31393338	\\x666c757368656431393338	314048512	\N	\N
\\x733a31393432	\\x666c757368656431393432	314114048	\N	\N
\\x733a31393436	\\x666c757368656431393436	314179584	\N	\N
\\x733a31393531	\\x666c757368656431393531	314245120	\N	\N
\\x733a31393535	\\x666c757368656431393535	314310656	\N	\N
\\x733a31393539	\\x666c757368656431393539	314376192	\N	\N
\\x733a31393630	\\x666c757368656431393630	314441728	\N	\N
\\x733a31393633	\\x666c757368656431393633	314507264	\N	\N
\\x733a31393634	\\x666c757368656431393634	314572800	\N	\N
\\x733a31393637	\\x666c757368656431393637	314638336	\N	\N
\\x733a31393638	\\x666c757368656431393638	314703872	\N	\N
\\x733a31393730	\\x666c757368656431393730	314769408	\N	\N
\\x733a31393733	\\x666c757368656431393733	314834944	\N	\N
\\x733a31393734	\\x666c757368656431393734	314900480	\N	\N
\\x733a31393737	\\x666c757368656431393737	314966016	\N	\N
\\x783a323138	\\x726f756e64203139206f6620323138207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273285120	\N	\N
\\x783a323231	\\x726f756e64203139206f6620323231207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273350656	\N	\N
\\x783a323332	\\x726f756e64203139206f6620323332207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273547264	\N	\N
\\x783a323336	\\x726f756e64203139206f6620323336207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273612800	\N	\N
\\x783a323432	\\x726f756e64203139206f6620323432207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273678336	\N	\N
\\x783a323433	\\x726f756e64203139206f6620323433207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273743872	\N	\N
\\x783a323436	\\x726f756e64203139206f6620323436207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273809408	\N	\N
\\x783a323437	\\x726f756e64203139206f6620323437207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273874944	\N	\N
\\x733a31363139	\\x666c757368656431363139	318701568	\N	\N
\\x733a31363230	\\x666c757368656431363230	318767104	\N	\N
\\x733a31363234	\\x666c757368656431363234	318832640	\N	\N
\\x733a31363238	\\x666c757368656431363238	318898176	\N	\N
\\x733a31363332	\\x666c757368656431363332	318963712	\N	\N
\\x733a31363333	\\x666c757368656431363333	319029248	\N	\N
\\x733a31363337	\\x666c757368656431363337	319094784	\N	\N
\\x733a31363432	\\x666c757368656431363432	319160320	\N	\N
\\x733a31363436	\\x666c757368656431363436	319225856	\N	\N
\\x733a31363531	\\x666c757368656431363531	319291392	\N	\N
\\x733a31363535	\\x666c757368656431363535	319356928	\N	\N
\\x733a31363539	\\x666c757368656431363539	319422464	\N	\N
\\x733a31363630	\\x666c757368656431363630	319488000	\N	\N
\\x733a31363634	\\x666c757368656431363634	319553536	\N	\N
\\x733a31363638	\\x666c757368656431363638	319619072	\N	\N
\\x733a31363733	\\x666c757368656431363733	319684608	\N	\N
\\x733a31363737	\\x666c757368656431363737	319750144	\N	\N
\\x733a31363832	\\x666c757368656431363832	319815680	\N	\N
\\x733a31363836	\\x666c757368656431363836	319881216	\N	\N
\\x733a31363931	\\x666c757368656431363931	319946752	\N	\N
\\x733a31363935	\\x666c757368656431363935	320012288	\N	\N
\\x733a31363939	\\x666c757368656431363939	320077824	\N	\N
\\x733a31373031	\\x666c757368656431373031	320143360	\N	\N
\\x733a31373035	\\x666c757368656431373035	320208896	\N	\N
\\x733a31373039	\\x666c757368656431373039	320274432	\N	\N
\\x733a31373132	\\x666c757368656431373132	320339968	\N	\N
\\x783a313934	\\x726f756e64203139206f6620313934207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261423104	\N	\N
\\x783a313938	\\x726f756e64203139206f6620313938207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261488640	\N	\N
\\x783a323032	\\x726f756e64203139206f6620323032207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261554176	\N	\N
\\x783a323630	\\x726f756e64203139206f6620323630207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262864896	\N	\N
\\x733a31373133	\\x666c757368656431373133	320405504	\N	\N
\\x783a323036	\\x726f756e64203139206f6620323036207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261619712	\N	\N
\\x783a323131	\\x726f756e64203139206f6620323131207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261685248	\N	\N
\\x783a323135	\\x726f756e64203139206f6620323135207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261750784	\N	\N
\\x783a323139	\\x726f756e64203139206f6620323139207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261816320	\N	\N
\\x783a323230	\\x726f756e64203139206f6620323230207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261881856	\N	\N
\\x783a323233	\\x726f756e64203139206f6620323233207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261947392	\N	\N
\\x783a323435	\\x726f756e64203139206f6620323435207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262602752	\N	\N
\\x783a323439	\\x726f756e64203139206f6620323439207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262668288	\N	\N
\\x783a323532	\\x726f756e64203139206f6620323532207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262733824	\N	\N
\\x783a323536	\\x726f756e64203139206f6620323536207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262799360	\N	\N
\\x733a31373136	\\x666c757368656431373136	320471040	\N	\N
\\x733a31373137	\\x666c757368656431373137	320536576	\N	\N
\\x733a31373232	\\x666c757368656431373232	320602112	\N	\N
\\x733a31373233	\\x666c757368656431373233	320667648	\N	\N
\\x733a31373236	\\x666c757368656431373236	320733184	\N	\N
\\x733a31373237	\\x666c757368656431373237	320798720	\N	\N
\\x733a31373330	\\x666c757368656431373330	320864256	\N	\N
\\x733a31373331	\\x666c757368656431373331	320929792	\N	\N
\\x733a31373334	\\x666c757368656431373334	320995328	\N	\N
\\x733a31373335	\\x666c757368656431373335	321060864	\N	\N
\\x733a31373338	\\x666c757368656431373338	321126400	\N	\N
\\x733a31373339	\\x666c757368656431373339	321191936	\N	\N
\\x733a31373431	\\x666c757368656431373431	321257472	\N	\N
\\x733a31373435	\\x666c757368656431373435	321323008	\N	\N
\\x733a31373439	\\x666c757368656431373439	321388544	\N	\N
\\x733a31373532	\\x666c757368656431373532	321454080	\N	\N
\\x733a31373536	\\x666c757368656431373536	321519616	\N	\N
\\x783a313731	\\x726f756e64203139206f6620313731207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253886464	\N	\N
\\x783a323430	\\x726f756e64203139206f6620323430207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255852544	\N	\N
\\x783a323434	\\x726f756e64203139206f6620323434207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255918080	\N	\N
\\x783a313734	\\x726f756e64203139206f6620313734207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	253952000	\N	\N
\\x783a313735	\\x726f756e64203139206f6620313735207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254017536	\N	\N
\\x783a323136	\\x726f756e64203139206f6620323136207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255393792	\N	\N
\\x783a323137	\\x726f756e64203139206f6620323137207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255459328	\N	\N
\\x783a323232	\\x726f756e64203139206f6620323232207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255524864	\N	\N
\\x783a323236	\\x726f756e64203139206f6620323236207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255590400	\N	\N
\\x783a323331	\\x726f756e64203139206f6620323331207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255655936	\N	\N
\\x783a323335	\\x726f756e64203139206f6620323335207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255721472	\N	\N
\\x783a323339	\\x726f756e64203139206f6620323339207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255787008	\N	\N
\\x783a323438	\\x726f756e64203139206f6620323438207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	255983616	\N	\N
\\x783a323636	\\x726f756e64203139206f6620323636207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256245760	\N	\N
\\x733a31373633	\\x666c757368656431373633	321585152	\N	\N
\\x733a31373637	\\x666c757368656431373637	321650688	\N	\N
\\x733a31373730	\\x666c757368656431373730	321716224	\N	\N
\\x733a31373734	\\x666c757368656431373734	321781760	\N	\N
\\x733a31373738	\\x666c757368656431373738	321847296	\N	\N
\\x733a31373831	\\x666c757368656431373831	321912832	\N	\N
\\x733a31373835	\\x666c757368656431373835	321978368	\N	\N
\\x733a31373839	\\x666c757368656431373839	322043904	\N	\N
\\x733a31373932	\\x666c757368656431373932	322109440	\N	\N
\\x783a333137	\\x726f756e64203139206f6620333137207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275251200	\N	\N
\\x783a333232	\\x726f756e64203139206f6620333232207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275316736	\N	\N
\\x783a333236	\\x726f756e64203139206f6620333236207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275382272	\N	\N
\\x783a333331	\\x726f756e64203139206f6620333331207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275447808	\N	\N
\\x783a333335	\\x726f756e64203139206f6620333335207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275513344	\N	\N
\\x783a333339	\\x726f756e64203139206f6620333339207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275578880	\N	\N
\\x783a333430	\\x726f756e64203139206f6620333430207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275644416	\N	\N
\\x783a333434	\\x726f756e64203139206f6620333434207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275709952	\N	\N
\\x783a333438	\\x726f756e64203139206f6620333438207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275775488	\N	\N
\\x733a31373936	\\x666c757368656431373936	322174976	\N	\N
\\x733a31383033	\\x666c757368656431383033	322371584	\N	\N
\\x733a31383037	\\x666c757368656431383037	322437120	\N	\N
\\x683a30	\N	326893568	\N	{"city": "Oslo 0", "name": "Name 0", "visits": "0"}
\\x683a31	\N	326959104	\N	{"city": "Oslo 1", "name": "Name 1", "visits": "1"}
\\x683a34	\N	327024640	\N	{"city": "Oslo 4", "name": "Name 4", "visits": "4"}
\\x683a35	\N	327090176	\N	{"city": "Oslo 5", "name": "Name 5", "visits": "5"}
\\x683a38	\N	327155712	\N	{"city": "Oslo 1", "name": "Name 8", "visits": "8"}
\\x683a39	\N	327286784	\N	{"city": "Oslo 2", "name": "Name 9", "visits": "9"}
\\x733a31383130	\\x666c757368656431383130	322502656	\N	\N
\\x733a31383134	\\x666c757368656431383134	322568192	\N	\N
\\x733a31383138	\\x666c757368656431383138	322633728	\N	\N
\\x733a31383231	\\x666c757368656431383231	322699264	\N	\N
\\x733a31383235	\\x666c757368656431383235	322764800	\N	\N
\\x733a31383239	\\x666c757368656431383239	322830336	\N	\N
\\x733a31383332	\\x666c757368656431383332	322895872	\N	\N
\\x733a31383336	\\x666c757368656431383336	322961408	\N	\N
\\x733a31383433	\\x666c757368656431383433	323026944	\N	\N
\\x733a31383437	\\x666c757368656431383437	323092480	\N	\N
\\x733a31383530	\\x666c757368656431383530	323158016	\N	\N
\\x733a31383531	\\x666c757368656431383531	323223552	\N	\N
\\x733a31383534	\\x666c757368656431383534	323289088	\N	\N
\\x733a31383535	\\x666c757368656431383535	323354624	\N	\N
\\x733a31383538	\\x666c757368656431383538	323420160	\N	\N
\\x733a31383630	\\x666c757368656431383630	323485696	\N	\N
\\x733a31383631	\\x666c757368656431383631	323551232	\N	\N
\\x733a31383634	\\x666c757368656431383634	323616768	\N	\N
\\x733a31383635	\\x666c757368656431383635	323682304	\N	\N
\\x733a31383638	\\x666c757368656431383638	323747840	\N	\N
\\x733a31383639	\\x666c757368656431383639	323813376	\N	\N
\\x733a31383732	\\x666c757368656431383732	323878912	\N	\N
\\x733a31383733	\\x666c757368656431383733	323944448	\N	\N
\\x733a31383736	\\x666c757368656431383736	324009984	\N	\N
\\x733a31383737	\\x666c757368656431383737	324075520	\N	\N
\\x733a31383832	\\x666c757368656431383832	324141056	\N	\N
\\x733a31383833	\\x666c757368656431383833	324206592	\N	\N
\\x733a31383836	\\x666c757368656431383836	324272128	\N	\N
\\x733a31383837	\\x666c757368656431383837	324337664	\N	\N
\\x733a31383930	\\x666c757368656431383930	324403200	\N	\N
\\x733a31383931	\\x666c757368656431383931	324468736	\N	\N
\\x733a31383934	\\x666c757368656431383934	324534272	\N	\N
\\x733a31383935	\\x666c757368656431383935	324599808	\N	\N
\\x733a31383938	\\x666c757368656431383938	324665344	\N	\N
\\x733a31383939	\\x666c757368656431383939	324730880	\N	\N
\\x733a31393030	\\x666c757368656431393030	324796416	\N	\N
\\x733a31393034	\\x666c757368656431393034	324861952	\N	\N
\\x733a31393038	\\x666c757368656431393038	324927488	\N	\N
\\x733a31393133	\\x666c757368656431393133	324993024	\N	\N
\\x733a31393137	\\x666c757368656431393137	325058560	\N	\N
\\x783a333431	\\x726f756e64203139206f6620333431207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265027584	\N	\N
\\x783a333432	\\x726f756e64203139206f6620333432207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265093120	\N	\N
\\x783a333435	\\x726f756e64203139206f6620333435207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265158656	\N	\N
\\x783a333436	\\x726f756e64203139206f6620333436207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265224192	\N	\N
\\x783a333439	\\x726f756e64203139206f6620333439207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265289728	\N	\N
\\x783a333836	\\x726f756e64203139206f6620333836207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265945088	\N	\N
\\x733a31383434	\\x666c757368656431383434	305594368	\N	\N
\\x783a333233	\\x726f756e64203139206f6620333233207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264699904	\N	\N
\\x783a333237	\\x726f756e64203139206f6620333237207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264765440	\N	\N
\\x783a333330	\\x726f756e64203139206f6620333330207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264830976	\N	\N
\\x783a333334	\\x726f756e64203139206f6620333334207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264896512	\N	\N
\\x733a31383438	\\x666c757368656431383438	305659904	\N	\N
\\x733a31383533	\\x666c757368656431383533	305725440	\N	\N
\\x733a31383537	\\x666c757368656431383537	305790976	\N	\N
\\x733a31383632	\\x666c757368656431383632	305856512	\N	\N
\\x783a333338	\\x726f756e64203139206f6620333338207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	264962048	\N	\N
\\x733a31383636	\\x666c757368656431383636	305922048	\N	\N
\\x733a31383731	\\x666c757368656431383731	305987584	\N	\N
\\x733a31383735	\\x666c757368656431383735	306053120	\N	\N
\\x733a31383739	\\x666c757368656431383739	306118656	\N	\N
\\x733a31383830	\\x666c757368656431383830	306184192	\N	\N
\\x733a31383834	\\x666c757368656431383834	306249728	\N	\N
\\x733a31383838	\\x666c757368656431383838	306315264	\N	\N
\\x733a31383933	\\x666c757368656431383933	306380800	\N	\N
\\x733a31383937	\\x666c757368656431383937	306446336	\N	\N
\\x733a31393032	\\x666c757368656431393032	306511872	\N	\N
\\x733a31393033	\\x666c757368656431393033	306577408	\N	\N
\\x733a31393036	\\x666c757368656431393036	306642944	\N	\N
\\x733a31393037	\\x666c757368656431393037	306708480	\N	\N
\\x733a31393130	\\x666c757368656431393130	306774016	\N	\N
\\x733a31393131	\\x666c757368656431393131	306839552	\N	\N
\\x733a31393134	\\x666c757368656431393134	306905088	\N	\N
\\x733a31393135	\\x666c757368656431393135	306970624	\N	\N
\\x733a31393138	\\x666c757368656431393138	307036160	\N	\N
\\x733a31393139	\\x666c757368656431393139	307101696	\N	\N
\\x733a31393231	\\x666c757368656431393231	307167232	\N	\N
\\x733a31393235	\\x666c757368656431393235	307232768	\N	\N
\\x733a31393238	\\x666c757368656431393238	307298304	\N	\N
\\x733a31393239	\\x666c757368656431393239	307363840	\N	\N
\\x733a31393332	\\x666c757368656431393332	307429376	\N	\N
\\x733a31393336	\\x666c757368656431393336	307494912	\N	\N
\\x733a31393433	\\x666c757368656431393433	307625984	\N	\N
\\x733a31393437	\\x666c757368656431393437	307757056	\N	\N
\\x683a3131	\N	308805632	\N	{"city": "Oslo 4", "name": "Name 11", "visits": "11"}
\\x683a3135	\N	308871168	\N	{"city": "Oslo 1", "name": "Name 15", "visits": "15"}
\\x783a323838	\\x726f756e64203139206f6620323838207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256638976	\N	\N
\\x783a333037	\\x726f756e64203139206f6620333037207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257032192	\N	\N
\\x783a333130	\\x726f756e64203139206f6620333130207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257097728	\N	\N
\\x783a333134	\\x726f756e64203139206f6620333134207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257163264	\N	\N
\\x783a333231	\\x726f756e64203139206f6620333231207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257359872	\N	\N
\\x733a31393831	\\x666c757368656431393831	315031552	\N	\N
\\x733a31393832	\\x666c757368656431393832	315097088	\N	\N
\\x733a31393835	\\x666c757368656431393835	315162624	\N	\N
\\x733a31393836	\\x666c757368656431393836	315228160	\N	\N
\\x733a31393931	\\x666c757368656431393931	315293696	\N	\N
\\x733a31393932	\\x666c757368656431393932	315359232	\N	\N
\\x733a31393935	\\x666c757368656431393935	315424768	\N	\N
\\x733a31393936	\\x666c757368656431393936	315490304	\N	\N
\\x733a31393939	\\x666c757368656431393939	315555840	\N	\N
\\x683a3130	\N	315883520	\N	{"city": "Oslo 3", "name": "Name 10", "visits": "10"}
\\x683a3134	\N	315949056	\N	{"city": "Oslo 0", "name": "Name 14", "visits": "14"}
\\x783a323739	\\x726f756e64203139206f6620323739207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256442368	\N	\N
\\x783a323830	\\x726f756e64203139206f6620323830207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256507904	\N	\N
\\x783a323834	\\x726f756e64203139206f6620323834207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256573440	\N	\N
\\x683a3138	\N	316014592	\N	{"city": "Oslo 4", "name": "Name 18", "visits": "18"}
\\x683a3231	\N	316080128	\N	{"city": "Oslo 0", "name": "Name 21", "visits": "21"}
\\x683a3235	\N	316145664	\N	{"city": "Oslo 4", "name": "Name 25", "visits": "25"}
\\x683a3239	\N	316211200	\N	{"city": "Oslo 1", "name": "Name 29", "visits": "29"}
\\x683a3331	\N	316276736	\N	{"city": "Oslo 3", "name": "Name 31", "visits": "31"}
\\x683a3332	\N	316342272	\N	{"city": "Oslo 4", "name": "Name 32", "visits": "32"}
\\x683a3335	\N	316407808	\N	{"city": "Oslo 0", "name": "Name 35", "visits": "35"}
\\x683a3336	\N	316473344	\N	{"city": "Oslo 1", "name": "Name 36", "visits": "36"}
\\x683a3339	\N	316538880	\N	{"city": "Oslo 4", "name": "Name 39", "visits": "39"}
\\x683a3430	\N	316604416	\N	{"city": "Oslo 5", "name": "Name 40", "visits": "40"}
\\x683a3434	\N	316669952	\N	{"city": "Oslo 2", "name": "Name 44", "visits": "44"}
\\x683a3438	\N	316735488	\N	{"city": "Oslo 6", "name": "Name 48", "visits": "48"}
\\x683a3533	\N	316801024	\N	{"city": "Oslo 4", "name": "Name 53", "visits": "53"}
\\x683a3537	\N	316866560	\N	{"city": "Oslo 1", "name": "Name 57", "visits": "57"}
\\x683a3631	\N	316932096	\N	{"city": "Oslo 5", "name": "Name 61", "visits": "61"}
\\x683a3632	\N	316997632	\N	{"city": "Oslo 6", "name": "Name 62", "visits": "62"}
\\x683a3635	\N	317063168	\N	{"city": "Oslo 2", "name": "Name 65", "visits": "65"}
\\x683a3636	\N	317128704	\N	{"city": "Oslo 3", "name": "Name 66", "visits": "66"}
\\x683a3639	\N	317194240	\N	{"city": "Oslo 6", "name": "Name 69", "visits": "69"}
\\x683a37	\N	315817984	\N	{"city": "Oslo 0", "name": "Name 7", "visits": "7"}
\\x683a3731	\N	317259776	\N	{"city": "Oslo 1", "name": "Name 71", "visits": "71"}
\\x683a3735	\N	317325312	\N	{"city": "Oslo 5", "name": "Name 75", "visits": "75"}
\\x683a3739	\N	317521920	\N	{"city": "Oslo 2", "name": "Name 79", "visits": "79"}
\\x683a313030	\N	318111744	\N	{"city": "Oslo 2", "name": "Name 100", "visits": "100"}
\\x683a313034	\N	318177280	\N	{"city": "Oslo 6", "name": "Name 104", "visits": "104"}
\\x683a313038	\N	318242816	\N	{"city": "Oslo 3", "name": "Name 108", "visits": "108"}
\\x683a313133	\N	318308352	\N	{"city": "Oslo 1", "name": "Name 113", "visits": "113"}
\\x783a333739	\\x726f756e64203139206f6620333739207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276692992	\N	\N
\\x783a333830	\\x726f756e64203139206f6620333830207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276758528	\N	\N
\\x783a333831	\\x726f756e64203139206f6620333831207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276824064	\N	\N
\\x783a333834	\\x726f756e64203139206f6620333834207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276889600	\N	\N
\\x733a31393232	\\x666c757368656431393232	325124096	\N	\N
\\x733a31393236	\\x666c757368656431393236	325189632	\N	\N
\\x733a31393331	\\x666c757368656431393331	325255168	\N	\N
\\x733a31393335	\\x666c757368656431393335	325320704	\N	\N
\\x733a31393339	\\x666c757368656431393339	325386240	\N	\N
\\x733a31393430	\\x666c757368656431393430	325451776	\N	\N
\\x733a31393431	\\x666c757368656431393431	325517312	\N	\N
\\x733a31393434	\\x666c757368656431393434	325582848	\N	\N
\\x733a31393435	\\x666c757368656431393435	325648384	\N	\N
\\x733a31393438	\\x666c757368656431393438	325713920	\N	\N
\\x733a31393439	\\x666c757368656431393439	325779456	\N	\N
\\x733a31393532	\\x666c757368656431393532	325844992	\N	\N
\\x733a31393533	\\x666c757368656431393533	325910528	\N	\N
\\x733a31393536	\\x666c757368656431393536	325976064	\N	\N
\\x783a3137	\\x726f756e64203139206f66203137207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268697600	\N	\N
\\x783a3232	\\x726f756e64203139206f66203232207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268763136	\N	\N
\\x783a3236	\\x726f756e64203139206f66203236207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268828672	\N	\N
\\x783a34	\\x726f756e64203139206f662034207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268238848	\N	\N
\\x783a333738	\\x726f756e64203139206f6620333738207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276627456	\N	\N
\\x733a31393537	\\x666c757368656431393537	326041600	\N	\N
\\x733a31393632	\\x666c757368656431393632	326107136	\N	\N
\\x733a31393636	\\x666c757368656431393636	326172672	\N	\N
\\x733a31393731	\\x666c757368656431393731	326238208	\N	\N
\\x733a31393735	\\x666c757368656431393735	326303744	\N	\N
\\x733a31393738	\\x666c757368656431393738	326369280	\N	\N
\\x733a31393739	\\x666c757368656431393739	326434816	\N	\N
\\x733a31393830	\\x666c757368656431393830	326500352	\N	\N
\\x733a31393834	\\x666c757368656431393834	326565888	\N	\N
\\x733a31393838	\\x666c757368656431393838	326631424	\N	\N
\\x733a31393839	\\x666c757368656431393839	326696960	\N	\N
\\x733a31393933	\\x666c757368656431393933	326762496	\N	\N
\\x733a31393937	\\x666c757368656431393937	326828032	\N	\N
\\x683a3132	\N	327417856	\N	{"city": "Oslo 5", "name": "Name 12", "visits": "12"}
\\x683a3133	\N	327483392	\N	{"city": "Oslo 6", "name": "Name 13", "visits": "13"}
\\x683a3136	\N	327548928	\N	{"city": "Oslo 2", "name": "Name 16", "visits": "16"}
\\x683a3137	\N	327614464	\N	{"city": "Oslo 3", "name": "Name 17", "visits": "17"}
\\x683a3232	\N	327680000	\N	{"city": "Oslo 1", "name": "Name 22", "visits": "22"}
\\x683a3233	\N	327745536	\N	{"city": "Oslo 2", "name": "Name 23", "visits": "23"}
\\x683a3236	\N	327811072	\N	{"city": "Oslo 5", "name": "Name 26", "visits": "26"}
\\x683a3237	\N	327876608	\N	{"city": "Oslo 6", "name": "Name 27", "visits": "27"}
\\x683a3330	\N	327942144	\N	{"city": "Oslo 2", "name": "Name 30", "visits": "30"}
\\x683a3334	\N	328007680	\N	{"city": "Oslo 6", "name": "Name 34", "visits": "34"}
\\x683a3338	\N	328073216	\N	{"city": "Oslo 3", "name": "Name 38", "visits": "38"}
\\x683a3431	\N	328138752	\N	{"city": "Oslo 6", "name": "Name 41", "visits": "41"}
\\x683a3435	\N	328204288	\N	{"city": "Oslo 3", "name": "Name 45", "visits": "45"}
\\x683a3439	\N	328269824	\N	{"city": "Oslo 0", "name": "Name 49", "visits": "49"}
\\x683a3532	\N	328335360	\N	{"city": "Oslo 3", "name": "Name 52", "visits": "52"}
\\x683a3536	\N	328400896	\N	{"city": "Oslo 0", "name": "Name 56", "visits": "56"}
\\x683a3633	\N	328466432	\N	{"city": "Oslo 0", "name": "Name 63", "visits": "63"}
\\x683a3637	\N	328531968	\N	{"city": "Oslo 4", "name": "Name 67", "visits": "67"}
\\x683a3730	\N	328597504	\N	{"city": "Oslo 0", "name": "Name 70", "visits": "70"}
\\x683a3734	\N	328663040	\N	{"city": "Oslo 4", "name": "Name 74", "visits": "74"}
\\x683a3738	\N	328728576	\N	{"city": "Oslo 1", "name": "Name 78", "visits": "78"}
\\x683a3831	\N	328794112	\N	{"city": "Oslo 4", "name": "Name 81", "visits": "81"}
\\x683a313032	\N	329252864	\N	{"city": "Oslo 4", "name": "Name 102", "visits": "102"}
\\x683a313033	\N	329318400	\N	{"city": "Oslo 5", "name": "Name 103", "visits": "103"}
\\x783a333931	\\x726f756e64203139206f6620333931207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266010624	\N	\N
\\x783a333935	\\x726f756e64203139206f6620333935207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266076160	\N	\N
\\x783a333939	\\x726f756e64203139206f6620333939207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266141696	\N	\N
\\x783a343031	\\x726f756e64203139206f6620343031207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266207232	\N	\N
\\x783a343035	\\x726f756e64203139206f6620343035207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266403840	\N	\N
\\x783a343334	\\x726f756e64203139206f6620343334207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267059200	\N	\N
\\x783a343338	\\x726f756e64203139206f6620343338207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267124736	\N	\N
\\x783a343432	\\x726f756e64203139206f6620343432207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267190272	\N	\N
\\x783a343436	\\x726f756e64203139206f6620343436207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267255808	\N	\N
\\x783a343631	\\x726f756e64203139206f6620343631207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260505600	\N	\N
\\x783a343635	\\x726f756e64203139206f6620343635207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260571136	\N	\N
\\x783a3332	\\x726f756e64203139206f66203332207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251133952	\N	\N
\\x783a343833	\\x726f756e64203139206f6620343833207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260833280	\N	\N
\\x783a343938	\\x726f756e64203139206f6620343938207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261095424	\N	\N
\\x783a353030	\\x726f756e64203139206f6620353030207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261160960	\N	\N
\\x783a3333	\\x726f756e64203139206f66203333207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251199488	\N	\N
\\x783a343639	\\x726f756e64203139206f6620343639207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260636672	\N	\N
\\x783a343732	\\x726f756e64203139206f6620343732207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260702208	\N	\N
\\x783a353034	\\x726f756e64203139206f6620353034207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261226496	\N	\N
\\x783a32	\\x726f756e64203139206f662032207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	250281984	\N	\N
\\x783a3230	\\x726f756e64203139206f66203230207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	250740736	\N	\N
\\x783a3231	\\x726f756e64203139206f66203231207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	250806272	\N	\N
\\x783a3234	\\x726f756e64203139206f66203234207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	250871808	\N	\N
\\x783a3235	\\x726f756e64203139206f66203235207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	250937344	\N	\N
\\x783a3238	\\x726f756e64203139206f66203238207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251002880	\N	\N
\\x783a343736	\\x726f756e64203139206f6620343736207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260767744	\N	\N
\\x683a3139	\N	308936704	\N	{"city": "Oslo 5", "name": "Name 19", "visits": "19"}
\\x783a3239	\\x726f756e64203139206f66203239207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251068416	\N	\N
\\x683a32	\N	308674560	\N	{"city": "Oslo 2", "name": "Name 2", "visits": "2"}
\\x683a3230	\N	309002240	\N	{"city": "Oslo 6", "name": "Name 20", "visits": "20"}
\\x683a3234	\N	309067776	\N	{"city": "Oslo 3", "name": "Name 24", "visits": "24"}
\\x683a3238	\N	309133312	\N	{"city": "Oslo 0", "name": "Name 28", "visits": "28"}
\\x683a3333	\N	309198848	\N	{"city": "Oslo 5", "name": "Name 33", "visits": "33"}
\\x683a3337	\N	309264384	\N	{"city": "Oslo 2", "name": "Name 37", "visits": "37"}
\\x783a343438	\\x726f756e64203139206f6620343438207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278462464	\N	\N
\\x683a3432	\N	309329920	\N	{"city": "Oslo 0", "name": "Name 42", "visits": "42"}
\\x683a3433	\N	309395456	\N	{"city": "Oslo 1", "name": "Name 43", "visits": "43"}
\\x683a3436	\N	309460992	\N	{"city": "Oslo 4", "name": "Name 46", "visits": "46"}
\\x683a3437	\N	309526528	\N	{"city": "Oslo 5", "name": "Name 47", "visits": "47"}
\\x683a3530	\N	309592064	\N	{"city": "Oslo 1", "name": "Name 50", "visits": "50"}
\\x683a3531	\N	309657600	\N	{"city": "Oslo 2", "name": "Name 51", "visits": "51"}
\\x683a3534	\N	309723136	\N	{"city": "Oslo 5", "name": "Name 54", "visits": "54"}
\\x683a3535	\N	309788672	\N	{"city": "Oslo 6", "name": "Name 55", "visits": "55"}
\\x683a3538	\N	309919744	\N	{"city": "Oslo 2", "name": "Name 58", "visits": "58"}
\\x683a36	\N	308740096	\N	{"city": "Oslo 6", "name": "Name 6", "visits": "6"}
\\x733a31393530	\\x666c757368656431393530	307822592	\N	\N
\\x733a31393534	\\x666c757368656431393534	307888128	\N	\N
\\x733a31393538	\\x666c757368656431393538	307953664	\N	\N
\\x733a31393631	\\x666c757368656431393631	308019200	\N	\N
\\x733a31393635	\\x666c757368656431393635	308084736	\N	\N
\\x733a31393639	\\x666c757368656431393639	308150272	\N	\N
\\x733a31393732	\\x666c757368656431393732	308215808	\N	\N
\\x733a31393736	\\x666c757368656431393736	308281344	\N	\N
\\x733a31393833	\\x666c757368656431393833	308346880	\N	\N
\\x733a31393837	\\x666c757368656431393837	308412416	\N	\N
\\x733a31393930	\\x666c757368656431393930	308477952	\N	\N
\\x733a31393934	\\x666c757368656431393934	308543488	\N	\N
\\x733a31393938	\\x666c757368656431393938	308609024	\N	\N
\\x683a313031	\N	311033856	\N	{"city": "Oslo 3", "name": "Name 101", "visits": "101"}
\\x683a313035	\N	311099392	\N	{"city": "Oslo 0", "name": "Name 105", "visits": "105"}
\\x683a313039	\N	311164928	\N	{"city": "Oslo 4", "name": "Name 109", "visits": "109"}
\\x683a313132	\N	311230464	\N	{"city": "Oslo 0", "name": "Name 112", "visits": "112"}
\\x683a313136	\N	311296000	\N	{"city": "Oslo 4", "name": "Name 116", "visits": "116"}
\\x683a313233	\N	311361536	\N	{"city": "Oslo 4", "name": "Name 123", "visits": "123"}
\\x683a313237	\N	311427072	\N	{"city": "Oslo 1", "name": "Name 127", "visits": "127"}
\\x683a313330	\N	311492608	\N	{"city": "Oslo 4", "name": "Name 130", "visits": "130"}
\\x683a3539	\N	310050816	\N	{"city": "Oslo 3", "name": "Name 59", "visits": "59"}
\\x683a3630	\N	310116352	\N	{"city": "Oslo 4", "name": "Name 60", "visits": "60"}
\\x683a3634	\N	310181888	\N	{"city": "Oslo 1", "name": "Name 64", "visits": "64"}
\\x683a3638	\N	310247424	\N	{"city": "Oslo 5", "name": "Name 68", "visits": "68"}
\\x683a3732	\N	310312960	\N	{"city": "Oslo 2", "name": "Name 72", "visits": "72"}
\\x683a3733	\N	310378496	\N	{"city": "Oslo 3", "name": "Name 73", "visits": "73"}
\\x683a3736	\N	310444032	\N	{"city": "Oslo 6", "name": "Name 76", "visits": "76"}
\\x683a3737	\N	310509568	\N	{"city": "Oslo 0", "name": "Name 77", "visits": "77"}
\\x683a3832	\N	310575104	\N	{"city": "Oslo 5", "name": "Name 82", "visits": "82"}
\\x683a3833	\N	310640640	\N	{"city": "Oslo 6", "name": "Name 83", "visits": "83"}
\\x683a3836	\N	310706176	\N	{"city": "Oslo 2", "name": "Name 86", "visits": "86"}
\\x683a3837	\N	310771712	\N	{"city": "Oslo 3", "name": "Name 87", "visits": "87"}
\\x683a3931	\N	310837248	\N	{"city": "Oslo 0", "name": "Name 91", "visits": "91"}
\\x683a3935	\N	310902784	\N	{"city": "Oslo 4", "name": "Name 95", "visits": "95"}
\\x683a3939	\N	310968320	\N	{"city": "Oslo 1", "name": "Name 99", "visits": "99"}
\\x683a313334	\N	311689216	\N	{"city": "Oslo 1", "name": "Name 134", "visits": "134"}
\\x683a313338	\N	311754752	\N	{"city": "Oslo 5", "name": "Name 138", "visits": "138"}
\\x683a313430	\N	311820288	\N	{"city": "Oslo 0", "name": "Name 140", "visits": "140"}
\\x683a313431	\N	311885824	\N	{"city": "Oslo 1", "name": "Name 141", "visits": "141"}
\\x683a313434	\N	311951360	\N	{"city": "Oslo 4", "name": "Name 144", "visits": "144"}
\\x683a313435	\N	312016896	\N	{"city": "Oslo 5", "name": "Name 145", "visits": "145"}
\\x683a313438	\N	312082432	\N	{"city": "Oslo 1", "name": "Name 148", "visits": "148"}
\\x783a353432	\\x726f756e64203139206f6620353432207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280428544	\N	\N
\\x783a353530	\\x726f756e64203139206f6620353530207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280625152	\N	\N
\\x783a353534	\\x726f756e64203139206f6620353534207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280690688	\N	\N
\\x783a353538	\\x726f756e64203139206f6620353538207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280756224	\N	\N
\\x783a353630	\\x726f756e64203139206f6620353630207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280821760	\N	\N
\\x783a38	\\x726f756e64203139206f662038207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268369920	\N	\N
\\x783a39	\\x726f756e64203139206f662039207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268435456	\N	\N
\\x783a313337	\\x726f756e64203139206f6620313337207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271843328	\N	\N
\\x683a313137	\N	318373888	\N	{"city": "Oslo 5", "name": "Name 117", "visits": "117"}
\\x683a313231	\N	318439424	\N	{"city": "Oslo 2", "name": "Name 121", "visits": "121"}
\\x683a313232	\N	318504960	\N	{"city": "Oslo 3", "name": "Name 122", "visits": "122"}
\\x683a313235	\N	318570496	\N	{"city": "Oslo 6", "name": "Name 125", "visits": "125"}
\\x683a313236	\N	318636032	\N	{"city": "Oslo 0", "name": "Name 126", "visits": "126"}
\\x683a313239	\N	318701568	\N	{"city": "Oslo 3", "name": "Name 129", "visits": "129"}
\\x683a313331	\N	318767104	\N	{"city": "Oslo 5", "name": "Name 131", "visits": "131"}
\\x683a313335	\N	318832640	\N	{"city": "Oslo 2", "name": "Name 135", "visits": "135"}
\\x683a313339	\N	318898176	\N	{"city": "Oslo 6", "name": "Name 139", "visits": "139"}
\\x783a353336	\\x726f756e64203139206f6620353336207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280363008	\N	\N
\\x683a313433	\N	318963712	\N	{"city": "Oslo 3", "name": "Name 143", "visits": "143"}
\\x683a313437	\N	319029248	\N	{"city": "Oslo 0", "name": "Name 147", "visits": "147"}
\\x683a313530	\N	319094784	\N	{"city": "Oslo 3", "name": "Name 150", "visits": "150"}
\\x683a313534	\N	319160320	\N	{"city": "Oslo 0", "name": "Name 154", "visits": "154"}
\\x683a313538	\N	319291392	\N	{"city": "Oslo 4", "name": "Name 158", "visits": "158"}
\\x683a3830	\N	317587456	\N	{"city": "Oslo 3", "name": "Name 80", "visits": "80"}
\\x683a3834	\N	317652992	\N	{"city": "Oslo 0", "name": "Name 84", "visits": "84"}
\\x683a3838	\N	317718528	\N	{"city": "Oslo 4", "name": "Name 88", "visits": "88"}
\\x683a3930	\N	317784064	\N	{"city": "Oslo 6", "name": "Name 90", "visits": "90"}
\\x683a3933	\N	317849600	\N	{"city": "Oslo 2", "name": "Name 93", "visits": "93"}
\\x683a3934	\N	317915136	\N	{"city": "Oslo 3", "name": "Name 94", "visits": "94"}
\\x683a3937	\N	317980672	\N	{"city": "Oslo 6", "name": "Name 97", "visits": "97"}
\\x683a3938	\N	318046208	\N	{"city": "Oslo 0", "name": "Name 98", "visits": "98"}
\\x683a313631	\N	319422464	\N	{"city": "Oslo 0", "name": "Name 161", "visits": "161"}
\\x683a313635	\N	319488000	\N	{"city": "Oslo 4", "name": "Name 165", "visits": "165"}
\\x683a313639	\N	319553536	\N	{"city": "Oslo 1", "name": "Name 169", "visits": "169"}
\\x683a313731	\N	319619072	\N	{"city": "Oslo 3", "name": "Name 171", "visits": "171"}
\\x683a313732	\N	319684608	\N	{"city": "Oslo 4", "name": "Name 172", "visits": "172"}
\\x683a313735	\N	319750144	\N	{"city": "Oslo 0", "name": "Name 175", "visits": "175"}
\\x683a313736	\N	319815680	\N	{"city": "Oslo 1", "name": "Name 176", "visits": "176"}
\\x683a313739	\N	319881216	\N	{"city": "Oslo 4", "name": "Name 179", "visits": "179"}
\\x783a353539	\\x726f756e64203139206f6620353539207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270008320	\N	\N
\\x783a353633	\\x726f756e64203139206f6620353633207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270073856	\N	\N
\\x783a313137	\\x726f756e64203139206f6620313137207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259719168	\N	\N
\\x783a313138	\\x726f756e64203139206f6620313138207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259784704	\N	\N
\\x783a313232	\\x726f756e64203139206f6620313232207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259850240	\N	\N
\\x783a313236	\\x726f756e64203139206f6620313236207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259915776	\N	\N
\\x783a313331	\\x726f756e64203139206f6620313331207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259981312	\N	\N
\\x783a313335	\\x726f756e64203139206f6620313335207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260046848	\N	\N
\\x783a313339	\\x726f756e64203139206f6620313339207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260112384	\N	\N
\\x783a313430	\\x726f756e64203139206f6620313430207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260177920	\N	\N
\\x783a313433	\\x726f756e64203139206f6620313433207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260243456	\N	\N
\\x783a313130	\\x726f756e64203139206f6620313130207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259522560	\N	\N
\\x783a313133	\\x726f756e64203139206f6620313133207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259588096	\N	\N
\\x783a313134	\\x726f756e64203139206f6620313134207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259653632	\N	\N
\\x683a313036	\N	329383936	\N	{"city": "Oslo 1", "name": "Name 106", "visits": "106"}
\\x683a313037	\N	329449472	\N	{"city": "Oslo 2", "name": "Name 107", "visits": "107"}
\\x683a313130	\N	329515008	\N	{"city": "Oslo 5", "name": "Name 110", "visits": "110"}
\\x683a313131	\N	329580544	\N	{"city": "Oslo 6", "name": "Name 111", "visits": "111"}
\\x683a313134	\N	329646080	\N	{"city": "Oslo 2", "name": "Name 114", "visits": "114"}
\\x683a313135	\N	329711616	\N	{"city": "Oslo 3", "name": "Name 115", "visits": "115"}
\\x683a313138	\N	329777152	\N	{"city": "Oslo 6", "name": "Name 118", "visits": "118"}
\\x683a313139	\N	329842688	\N	{"city": "Oslo 0", "name": "Name 119", "visits": "119"}
\\x683a313230	\N	329908224	\N	{"city": "Oslo 1", "name": "Name 120", "visits": "120"}
\\x683a313234	\N	329973760	\N	{"city": "Oslo 5", "name": "Name 124", "visits": "124"}
\\x683a313238	\N	330039296	\N	{"city": "Oslo 2", "name": "Name 128", "visits": "128"}
\\x683a313332	\N	330104832	\N	{"city": "Oslo 6", "name": "Name 132", "visits": "132"}
\\x683a313333	\N	330170368	\N	{"city": "Oslo 0", "name": "Name 133", "visits": "133"}
\\x683a313336	\N	330235904	\N	{"city": "Oslo 3", "name": "Name 136", "visits": "136"}
\\x783a3534	\\x726f756e64203139206f66203534207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251592704	\N	\N
\\x783a3538	\\x726f756e64203139206f66203538207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251658240	\N	\N
\\x783a3631	\\x726f756e64203139206f66203631207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251723776	\N	\N
\\x783a3635	\\x726f756e64203139206f66203635207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251789312	\N	\N
\\x783a3639	\\x726f756e64203139206f66203639207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251854848	\N	\N
\\x783a3732	\\x726f756e64203139206f66203732207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251920384	\N	\N
\\x683a313337	\N	330301440	\N	{"city": "Oslo 4", "name": "Name 137", "visits": "137"}
\\x683a313432	\N	330366976	\N	{"city": "Oslo 2", "name": "Name 142", "visits": "142"}
\\x683a313436	\N	330432512	\N	{"city": "Oslo 6", "name": "Name 146", "visits": "146"}
\\x683a313531	\N	330498048	\N	{"city": "Oslo 4", "name": "Name 151", "visits": "151"}
\\x683a313535	\N	330563584	\N	{"city": "Oslo 1", "name": "Name 155", "visits": "155"}
\\x683a313539	\N	330629120	\N	{"city": "Oslo 5", "name": "Name 159", "visits": "159"}
\\x683a313630	\N	330825728	\N	{"city": "Oslo 6", "name": "Name 160", "visits": "160"}
\\x683a313634	\N	330891264	\N	{"city": "Oslo 3", "name": "Name 164", "visits": "164"}
\\x683a313638	\N	330956800	\N	{"city": "Oslo 0", "name": "Name 168", "visits": "168"}
\\x683a3835	\N	328990720	\N	{"city": "Oslo 1", "name": "Name 85", "visits": "85"}
\\x683a3839	\N	329056256	\N	{"city": "Oslo 5", "name": "Name 89", "visits": "89"}
\\x683a3932	\N	329121792	\N	{"city": "Oslo 1", "name": "Name 92", "visits": "92"}
\\x683a3936	\N	329187328	\N	{"city": "Oslo 5", "name": "Name 96", "visits": "96"}
\\x683a313733	\N	331022336	\N	{"city": "Oslo 5", "name": "Name 173", "visits": "173"}
\\x683a313737	\N	331087872	\N	{"city": "Oslo 2", "name": "Name 177", "visits": "177"}
\\x683a313832	\N	331153408	\N	{"city": "Oslo 0", "name": "Name 182", "visits": "182"}
\\x683a313836	\N	331218944	\N	{"city": "Oslo 4", "name": "Name 186", "visits": "186"}
\\x683a313931	\N	331284480	\N	{"city": "Oslo 2", "name": "Name 191", "visits": "191"}
\\x683a313935	\N	331350016	\N	{"city": "Oslo 6", "name": "Name 195", "visits": "195"}
\\x683a313939	\N	331415552	\N	{"city": "Oslo 3", "name": "Name 199", "visits": "199"}
\\x683a323033	\N	331481088	\N	{"city": "Oslo 0", "name": "Name 203", "visits": "203"}
\\x683a323037	\N	331546624	\N	{"city": "Oslo 4", "name": "Name 207", "visits": "207"}
\\x683a323130	\N	331612160	\N	{"city": "Oslo 0", "name": "Name 210", "visits": "210"}
\\x683a323134	\N	331677696	\N	{"city": "Oslo 4", "name": "Name 214", "visits": "214"}
\\x683a323138	\N	331743232	\N	{"city": "Oslo 1", "name": "Name 218", "visits": "218"}
\\x683a323231	\N	331808768	\N	{"city": "Oslo 4", "name": "Name 221", "visits": "221"}
\\x683a323235	\N	331874304	\N	{"city": "Oslo 1", "name": "Name 225", "visits": "225"}
\\x683a323239	\N	332070912	\N	{"city": "Oslo 5", "name": "Name 229", "visits": "229"}
\\x683a323332	\N	332136448	\N	{"city": "Oslo 1", "name": "Name 232", "visits": "232"}
\\x783a3833	\\x726f756e64203139206f66203833207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252051456	\N	\N
\\x783a3837	\\x726f756e64203139206f66203837207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252116992	\N	\N
\\x783a3930	\\x726f756e64203139206f66203930207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252182528	\N	\N
\\x783a343837	\\x726f756e64203139206f6620343837207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260898816	\N	\N
\\x783a323933	\\x726f756e64203139206f6620323933207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256704512	\N	\N
\\x783a323937	\\x726f756e64203139206f6620323937207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256770048	\N	\N
\\x783a343930	\\x726f756e64203139206f6620343930207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260964352	\N	\N
\\x783a343934	\\x726f756e64203139206f6620343934207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261029888	\N	\N
\\x783a353038	\\x726f756e64203139206f6620353038207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261292032	\N	\N
\\x783a353132	\\x726f756e64203139206f6620353132207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261357568	\N	\N
\\x783a3934	\\x726f756e64203139206f66203934207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252248064	\N	\N
\\x783a313738	\\x726f756e64203139206f6620313738207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254083072	\N	\N
\\x783a353133	\\x726f756e64203139206f6620353133207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261423104	\N	\N
\\x783a3736	\\x726f756e64203139206f66203736207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251985920	\N	\N
\\x783a313739	\\x726f756e64203139206f6620313739207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254148608	\N	\N
\\x783a313830	\\x726f756e64203139206f6620313830207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254214144	\N	\N
\\x783a313831	\\x726f756e64203139206f6620313831207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254279680	\N	\N
\\x783a313834	\\x726f756e64203139206f6620313834207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254345216	\N	\N
\\x783a313432	\\x726f756e64203139206f6620313432207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271908864	\N	\N
\\x783a313436	\\x726f756e64203139206f6620313436207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	271974400	\N	\N
\\x783a3637	\\x726f756e64203139206f66203637207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269746176	\N	\N
\\x783a3730	\\x726f756e64203139206f66203730207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269811712	\N	\N
\\x783a323530	\\x726f756e64203139206f6620323530207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273940480	\N	\N
\\x783a323531	\\x726f756e64203139206f6620323531207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274006016	\N	\N
\\x783a323534	\\x726f756e64203139206f6620323534207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274071552	\N	\N
\\x783a323535	\\x726f756e64203139206f6620323535207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274137088	\N	\N
\\x783a323538	\\x726f756e64203139206f6620323538207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274202624	\N	\N
\\x783a323539	\\x726f756e64203139206f6620323539207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274268160	\N	\N
\\x783a323631	\\x726f756e64203139206f6620323631207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274333696	\N	\N
\\x783a323635	\\x726f756e64203139206f6620323635207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274399232	\N	\N
\\x783a323639	\\x726f756e64203139206f6620323639207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	274464768	\N	\N
\\x783a3737	\\x726f756e64203139206f66203737207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258867200	\N	\N
\\x783a3832	\\x726f756e64203139206f66203832207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258932736	\N	\N
\\x783a3836	\\x726f756e64203139206f66203836207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258998272	\N	\N
\\x783a323234	\\x726f756e64203139206f6620323234207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262012928	\N	\N
\\x783a323237	\\x726f756e64203139206f6620323237207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262078464	\N	\N
\\x783a323238	\\x726f756e64203139206f6620323238207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262144000	\N	\N
\\x783a323330	\\x726f756e64203139206f6620323330207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262209536	\N	\N
\\x783a323333	\\x726f756e64203139206f6620323333207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262275072	\N	\N
\\x783a323633	\\x726f756e64203139206f6620323633207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262930432	\N	\N
\\x783a323634	\\x726f756e64203139206f6620323634207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262995968	\N	\N
\\x783a323638	\\x726f756e64203139206f6620323638207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263127040	\N	\N
\\x783a323730	\\x726f756e64203139206f6620323730207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263192576	\N	\N
\\x783a323733	\\x726f756e64203139206f6620323733207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263258112	\N	\N
\\x783a3733	\\x726f756e64203139206f66203733207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258801664	\N	\N
\\x783a323637	\\x726f756e64203139206f6620323637207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263061504	\N	\N
\\x783a333637	\\x726f756e64203139206f6620333637207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276299776	\N	\N
\\x783a333730	\\x726f756e64203139206f6620333730207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276365312	\N	\N
\\x783a333731	\\x726f756e64203139206f6620333731207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276430848	\N	\N
\\x783a333734	\\x726f756e64203139206f6620333734207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276496384	\N	\N
\\x783a35	\\x726f756e64203139206f662035207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268304384	\N	\N
\\x783a323235	\\x726f756e64203139206f6620323235207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273416192	\N	\N
\\x783a333735	\\x726f756e64203139206f6620333735207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276561920	\N	\N
\\x683a313439	\N	312147968	\N	{"city": "Oslo 2", "name": "Name 149", "visits": "149"}
\\x683a313532	\N	312213504	\N	{"city": "Oslo 5", "name": "Name 152", "visits": "152"}
\\x683a313533	\N	312279040	\N	{"city": "Oslo 6", "name": "Name 153", "visits": "153"}
\\x783a323239	\\x726f756e64203139206f6620323239207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	273481728	\N	\N
\\x783a333532	\\x726f756e64203139206f6620333532207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275841024	\N	\N
\\x783a333533	\\x726f756e64203139206f6620333533207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275906560	\N	\N
\\x783a333536	\\x726f756e64203139206f6620333536207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	275972096	\N	\N
\\x783a333636	\\x726f756e64203139206f6620333636207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276234240	\N	\N
\\x683a313536	\N	312344576	\N	{"city": "Oslo 2", "name": "Name 156", "visits": "156"}
\\x683a313537	\N	312410112	\N	{"city": "Oslo 3", "name": "Name 157", "visits": "157"}
\\x683a313632	\N	312475648	\N	{"city": "Oslo 1", "name": "Name 162", "visits": "162"}
\\x683a313633	\N	312541184	\N	{"city": "Oslo 2", "name": "Name 163", "visits": "163"}
\\x683a313636	\N	312606720	\N	{"city": "Oslo 5", "name": "Name 166", "visits": "166"}
\\x683a313637	\N	312672256	\N	{"city": "Oslo 6", "name": "Name 167", "visits": "167"}
\\x683a313730	\N	312737792	\N	{"city": "Oslo 2", "name": "Name 170", "visits": "170"}
\\x683a313734	\N	312803328	\N	{"city": "Oslo 6", "name": "Name 174", "visits": "174"}
\\x683a313738	\N	312868864	\N	{"city": "Oslo 3", "name": "Name 178", "visits": "178"}
\\x683a313831	\N	312934400	\N	{"city": "Oslo 6", "name": "Name 181", "visits": "181"}
\\x683a313835	\N	312999936	\N	{"city": "Oslo 3", "name": "Name 185", "visits": "185"}
\\x683a313839	\N	313065472	\N	{"city": "Oslo 0", "name": "Name 189", "visits": "189"}
\\x683a313932	\N	313131008	\N	{"city": "Oslo 3", "name": "Name 192", "visits": "192"}
\\x683a313933	\N	313196544	\N	{"city": "Oslo 4", "name": "Name 193", "visits": "193"}
\\x783a3938	\\x726f756e64203139206f66203938207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	252313600	\N	\N
\\x783a333234	\\x726f756e64203139206f6620333234207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257425408	\N	\N
\\x783a343130	\\x726f756e64203139206f6620343130207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259325952	\N	\N
\\x783a323431	\\x726f756e64203139206f6620323431207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262537216	\N	\N
\\x783a333737	\\x726f756e64203139206f6620333737207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265814016	\N	\N
\\x783a333832	\\x726f756e64203139206f6620333832207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265879552	\N	\N
\\x783a343039	\\x726f756e64203139206f6620343039207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266469376	\N	\N
\\x783a343132	\\x726f756e64203139206f6620343132207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266534912	\N	\N
\\x783a343136	\\x726f756e64203139206f6620343136207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266600448	\N	\N
\\x783a343230	\\x726f756e64203139206f6620343230207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266665984	\N	\N
\\x783a343233	\\x726f756e64203139206f6620343233207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266731520	\N	\N
\\x783a323334	\\x726f756e64203139206f6620323334207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262340608	\N	\N
\\x783a323337	\\x726f756e64203139206f6620323337207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262406144	\N	\N
\\x783a323338	\\x726f756e64203139206f6620323338207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262471680	\N	\N
\\x783a353434	\\x726f756e64203139206f6620353434207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262406144	\N	\N
\\x783a353438	\\x726f756e64203139206f6620353438207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262471680	\N	\N
\\x783a343932	\\x726f756e64203139206f6620343932207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279511040	\N	\N
\\x783a343933	\\x726f756e64203139206f6620343933207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279576576	\N	\N
\\x783a343936	\\x726f756e64203139206f6620343936207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279642112	\N	\N
\\x783a343937	\\x726f756e64203139206f6620343937207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279707648	\N	\N
\\x783a353033	\\x726f756e64203139206f6620353033207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279773184	\N	\N
\\x783a353037	\\x726f756e64203139206f6620353037207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279838720	\N	\N
\\x783a343735	\\x726f756e64203139206f6620343735207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279183360	\N	\N
\\x783a343739	\\x726f756e64203139206f6620343739207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279248896	\N	\N
\\x783a343830	\\x726f756e64203139206f6620343830207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279314432	\N	\N
\\x783a343834	\\x726f756e64203139206f6620343834207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279379968	\N	\N
\\x783a343838	\\x726f756e64203139206f6620343838207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279445504	\N	\N
\\x783a3731	\\x726f756e64203139206f66203731207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269877248	\N	\N
\\x783a3734	\\x726f756e64203139206f66203734207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269942784	\N	\N
\\x783a343836	\\x726f756e64203139206f6620343836207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268238848	\N	\N
\\x783a343839	\\x726f756e64203139206f6620343839207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268304384	\N	\N
\\x783a343931	\\x726f756e64203139206f6620343931207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268369920	\N	\N
\\x783a343935	\\x726f756e64203139206f6620343935207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268435456	\N	\N
\\x783a343939	\\x726f756e64203139206f6620343939207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268500992	\N	\N
\\x783a313534	\\x726f756e64203139206f6620313534207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260571136	\N	\N
\\x783a313537	\\x726f756e64203139206f6620313537207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260636672	\N	\N
\\x783a313538	\\x726f756e64203139206f6620313538207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260702208	\N	\N
\\x783a3935	\\x726f756e64203139206f66203935207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259129344	\N	\N
\\x783a323836	\\x726f756e64203139206f6620323836207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263716864	\N	\N
\\x783a333531	\\x726f756e64203139206f6620333531207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265355264	\N	\N
\\x783a333535	\\x726f756e64203139206f6620333535207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265420800	\N	\N
\\x783a333539	\\x726f756e64203139206f6620333539207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265486336	\N	\N
\\x783a3939	\\x726f756e64203139206f66203939207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259194880	\N	\N
\\x783a333630	\\x726f756e64203139206f6620333630207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265551872	\N	\N
\\x783a333634	\\x726f756e64203139206f6620333634207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265617408	\N	\N
\\x783a313434	\\x726f756e64203139206f6620313434207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260308992	\N	\N
\\x783a313437	\\x726f756e64203139206f6620313437207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260374528	\N	\N
\\x783a313438	\\x726f756e64203139206f6620313438207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260440064	\N	\N
\\x783a323835	\\x726f756e64203139206f6620323835207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263651328	\N	\N
\\x783a333638	\\x726f756e64203139206f6620333638207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265682944	\N	\N
\\x683a313936	\N	313262080	\N	{"city": "Oslo 0", "name": "Name 196", "visits": "196"}
\\x683a313937	\N	313327616	\N	{"city": "Oslo 1", "name": "Name 197", "visits": "197"}
\\x783a313530	\\x726f756e64203139206f6620313530207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260505600	\N	\N
\\x683a323030	\N	313393152	\N	{"city": "Oslo 4", "name": "Name 200", "visits": "200"}
\\x683a323034	\N	313458688	\N	{"city": "Oslo 1", "name": "Name 204", "visits": "204"}
\\x683a323038	\N	313524224	\N	{"city": "Oslo 5", "name": "Name 208", "visits": "208"}
\\x683a323132	\N	313655296	\N	{"city": "Oslo 2", "name": "Name 212", "visits": "212"}
\\x683a323133	\N	313786368	\N	{"city": "Oslo 3", "name": "Name 213", "visits": "213"}
\\x683a323136	\N	313851904	\N	{"city": "Oslo 6", "name": "Name 216", "visits": "216"}
\\x683a323137	\N	313917440	\N	{"city": "Oslo 0", "name": "Name 217", "visits": "217"}
\\x683a323232	\N	313982976	\N	{"city": "Oslo 5", "name": "Name 222", "visits": "222"}
\\x683a323233	\N	314048512	\N	{"city": "Oslo 6", "name": "Name 223", "visits": "223"}
\\x683a323236	\N	314114048	\N	{"city": "Oslo 2", "name": "Name 226", "visits": "226"}
\\x783a313835	\\x726f756e64203139206f6620313835207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254410752	\N	\N
\\x783a313838	\\x726f756e64203139206f6620313838207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254476288	\N	\N
\\x783a313839	\\x726f756e64203139206f6620313839207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	254541824	\N	\N
\\x783a333032	\\x726f756e64203139206f6620333032207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256835584	\N	\N
\\x783a333033	\\x726f756e64203139206f6620333033207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256901120	\N	\N
\\x783a333036	\\x726f756e64203139206f6620333036207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256966656	\N	\N
\\x783a333235	\\x726f756e64203139206f6620333235207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257490944	\N	\N
\\x783a333238	\\x726f756e64203139206f6620333238207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257556480	\N	\N
\\x783a333239	\\x726f756e64203139206f6620333239207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257622016	\N	\N
\\x683a313830	\N	319946752	\N	{"city": "Oslo 5", "name": "Name 180", "visits": "180"}
\\x683a313833	\N	320012288	\N	{"city": "Oslo 1", "name": "Name 183", "visits": "183"}
\\x683a313834	\N	320077824	\N	{"city": "Oslo 2", "name": "Name 184", "visits": "184"}
\\x783a323533	\\x726f756e64203139206f6620323533207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256049152	\N	\N
\\x783a323537	\\x726f756e64203139206f6620323537207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256114688	\N	\N
\\x783a323632	\\x726f756e64203139206f6620323632207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256180224	\N	\N
\\x683a313837	\N	320143360	\N	{"city": "Oslo 5", "name": "Name 187", "visits": "187"}
\\x683a313838	\N	320208896	\N	{"city": "Oslo 6", "name": "Name 188", "visits": "188"}
\\x683a313930	\N	320274432	\N	{"city": "Oslo 1", "name": "Name 190", "visits": "190"}
\\x683a313934	\N	320339968	\N	{"city": "Oslo 5", "name": "Name 194", "visits": "194"}
\\x683a313938	\N	320405504	\N	{"city": "Oslo 2", "name": "Name 198", "visits": "198"}
\\x683a323031	\N	320471040	\N	{"city": "Oslo 5", "name": "Name 201", "visits": "201"}
\\x683a323032	\N	320536576	\N	{"city": "Oslo 6", "name": "Name 202", "visits": "202"}
\\x683a323035	\N	320602112	\N	{"city": "Oslo 2", "name": "Name 205", "visits": "205"}
\\x683a323036	\N	320667648	\N	{"city": "Oslo 3", "name": "Name 206", "visits": "206"}
\\x683a323039	\N	320733184	\N	{"city": "Oslo 6", "name": "Name 209", "visits": "209"}
\\x683a323131	\N	320798720	\N	{"city": "Oslo 1", "name": "Name 211", "visits": "211"}
\\x783a333632	\\x726f756e64203139206f6620333632207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276103168	\N	\N
\\x783a333633	\\x726f756e64203139206f6620333633207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276168704	\N	\N
\\x783a333835	\\x726f756e64203139206f6620333835207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276955136	\N	\N
\\x783a333838	\\x726f756e64203139206f6620333838207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277020672	\N	\N
\\x783a333537	\\x726f756e64203139206f6620333537207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	276037632	\N	\N
\\x783a333839	\\x726f756e64203139206f6620333839207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277086208	\N	\N
\\x783a333932	\\x726f756e64203139206f6620333932207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277151744	\N	\N
\\x783a333933	\\x726f756e64203139206f6620333933207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277217280	\N	\N
\\x783a333936	\\x726f756e64203139206f6620333936207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277282816	\N	\N
\\x783a333937	\\x726f756e64203139206f6620333937207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277348352	\N	\N
\\x783a343030	\\x726f756e64203139206f6620343030207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277413888	\N	\N
\\x783a343034	\\x726f756e64203139206f6620343034207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277610496	\N	\N
\\x783a343038	\\x726f756e64203139206f6620343038207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277676032	\N	\N
\\x783a353031	\\x726f756e64203139206f6620353031207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268566528	\N	\N
\\x783a353032	\\x726f756e64203139206f6620353032207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268632064	\N	\N
\\x783a353035	\\x726f756e64203139206f6620353035207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268697600	\N	\N
\\x783a353036	\\x726f756e64203139206f6620353036207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268763136	\N	\N
\\x783a353039	\\x726f756e64203139206f6620353039207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268828672	\N	\N
\\x783a353131	\\x726f756e64203139206f6620353131207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268894208	\N	\N
\\x783a353135	\\x726f756e64203139206f6620353135207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268959744	\N	\N
\\x783a353136	\\x726f756e64203139206f6620353136207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269025280	\N	\N
\\x783a353139	\\x726f756e64203139206f6620353139207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269090816	\N	\N
\\x783a353230	\\x726f756e64203139206f6620353230207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269156352	\N	\N
\\x783a353234	\\x726f756e64203139206f6620353234207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269221888	\N	\N
\\x783a353238	\\x726f756e64203139206f6620353238207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269287424	\N	\N
\\x783a343234	\\x726f756e64203139206f6620343234207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266797056	\N	\N
\\x783a343131	\\x726f756e64203139206f6620343131207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259391488	\N	\N
\\x783a343134	\\x726f756e64203139206f6620343134207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259457024	\N	\N
\\x783a343135	\\x726f756e64203139206f6620343135207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259522560	\N	\N
\\x783a343138	\\x726f756e64203139206f6620343138207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259588096	\N	\N
\\x783a343139	\\x726f756e64203139206f6620343139207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259653632	\N	\N
\\x783a343231	\\x726f756e64203139206f6620343231207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259719168	\N	\N
\\x783a343235	\\x726f756e64203139206f6620343235207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259784704	\N	\N
\\x783a353134	\\x726f756e64203139206f6620353134207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279969792	\N	\N
\\x783a353138	\\x726f756e64203139206f6620353138207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280035328	\N	\N
\\x783a353231	\\x726f756e64203139206f6620353231207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280100864	\N	\N
\\x783a353235	\\x726f756e64203139206f6620353235207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280166400	\N	\N
\\x783a353239	\\x726f756e64203139206f6620353239207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280231936	\N	\N
\\x783a353332	\\x726f756e64203139206f6620353332207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280297472	\N	\N
\\x783a353433	\\x726f756e64203139206f6620353433207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280494080	\N	\N
\\x783a353437	\\x726f756e64203139206f6620353437207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280559616	\N	\N
\\x783a353631	\\x726f756e64203139206f6620353631207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280887296	\N	\N
\\x783a353634	\\x726f756e64203139206f6620353634207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	280952832	\N	\N
\\x783a353635	\\x726f756e64203139206f6620353635207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281018368	\N	\N
\\x783a353638	\\x726f756e64203139206f6620353638207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281083904	\N	\N
\\x783a353130	\\x726f756e64203139206f6620353130207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279904256	\N	\N
\\x783a343433	\\x726f756e64203139206f6620343433207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260177920	\N	\N
\\x783a343437	\\x726f756e64203139206f6620343437207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260243456	\N	\N
\\x783a343530	\\x726f756e64203139206f6620343530207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260308992	\N	\N
\\x783a343534	\\x726f756e64203139206f6620343534207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260374528	\N	\N
\\x783a353537	\\x726f756e64203139206f6620353537207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262602752	\N	\N
\\x783a3336	\\x726f756e64203139206f66203336207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251265024	\N	\N
\\x783a3337	\\x726f756e64203139206f66203337207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251330560	\N	\N
\\x783a3433	\\x726f756e64203139206f66203433207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251396096	\N	\N
\\x783a3437	\\x726f756e64203139206f66203437207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251461632	\N	\N
\\x783a343538	\\x726f756e64203139206f6620343538207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260440064	\N	\N
\\x783a343239	\\x726f756e64203139206f6620343239207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259850240	\N	\N
\\x783a343332	\\x726f756e64203139206f6620343332207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259915776	\N	\N
\\x783a343333	\\x726f756e64203139206f6620343333207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259981312	\N	\N
\\x783a343336	\\x726f756e64203139206f6620343336207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260046848	\N	\N
\\x783a343337	\\x726f756e64203139206f6620343337207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	260112384	\N	\N
\\x783a353533	\\x726f756e64203139206f6620353533207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262537216	\N	\N
\\x783a3835	\\x726f756e64203139206f66203835207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270401536	\N	\N
\\x783a3838	\\x726f756e64203139206f66203838207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270467072	\N	\N
\\x783a3839	\\x726f756e64203139206f66203839207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270532608	\N	\N
\\x783a343331	\\x726f756e64203139206f6620343331207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278003712	\N	\N
\\x783a353639	\\x726f756e64203139206f6620353639207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281149440	\N	\N
\\x783a353832	\\x726f756e64203139206f6620353832207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281477120	\N	\N
\\x783a353833	\\x726f756e64203139206f6620353833207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281542656	\N	\N
\\x783a353836	\\x726f756e64203139206f6620353836207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281608192	\N	\N
\\x783a353837	\\x726f756e64203139206f6620353837207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281673728	\N	\N
\\x783a3735	\\x726f756e64203139206f66203735207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270008320	\N	\N
\\x783a343335	\\x726f756e64203139206f6620343335207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278069248	\N	\N
\\x783a3738	\\x726f756e64203139206f66203738207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270073856	\N	\N
\\x783a3739	\\x726f756e64203139206f66203739207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270139392	\N	\N
\\x783a3830	\\x726f756e64203139206f66203830207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270204928	\N	\N
\\x783a3831	\\x726f756e64203139206f66203831207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270270464	\N	\N
\\x783a3834	\\x726f756e64203139206f66203834207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270336000	\N	\N
\\x783a353337	\\x726f756e64203139206f6620353337207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269418496	\N	\N
\\x783a353431	\\x726f756e64203139206f6620353431207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269484032	\N	\N
\\x783a353435	\\x726f756e64203139206f6620353435207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269549568	\N	\N
\\x783a353436	\\x726f756e64203139206f6620353436207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269615104	\N	\N
\\x783a353439	\\x726f756e64203139206f6620353439207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269680640	\N	\N
\\x783a353932	\\x726f756e64203139206f6620353932207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270598144	\N	\N
\\x783a323832	\\x726f756e64203139206f6620323832207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263585792	\N	\N
\\x783a333733	\\x726f756e64203139206f6620333733207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	265748480	\N	\N
\\x783a343237	\\x726f756e64203139206f6620343237207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266862592	\N	\N
\\x783a343238	\\x726f756e64203139206f6620343238207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266928128	\N	\N
\\x783a343330	\\x726f756e64203139206f6620343330207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	266993664	\N	\N
\\x783a343535	\\x726f756e64203139206f6620343535207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267386880	\N	\N
\\x683a323135	\N	320864256	\N	{"city": "Oslo 5", "name": "Name 215", "visits": "215"}
\\x783a353333	\\x726f756e64203139206f6620353333207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269352960	\N	\N
\\x683a323139	\N	320929792	\N	{"city": "Oslo 2", "name": "Name 219", "visits": "219"}
\\x683a323230	\N	320995328	\N	{"city": "Oslo 3", "name": "Name 220", "visits": "220"}
\\x683a323234	\N	321060864	\N	{"city": "Oslo 0", "name": "Name 224", "visits": "224"}
\\x683a323238	\N	321191936	\N	{"city": "Oslo 4", "name": "Name 228", "visits": "228"}
\\x683a323333	\N	321323008	\N	{"city": "Oslo 2", "name": "Name 233", "visits": "233"}
\\x683a323337	\N	321388544	\N	{"city": "Oslo 6", "name": "Name 237", "visits": "237"}
\\x683a323431	\N	321454080	\N	{"city": "Oslo 3", "name": "Name 241", "visits": "241"}
\\x683a323435	\N	321519616	\N	{"city": "Oslo 0", "name": "Name 245", "visits": "245"}
\\x683a323439	\N	321585152	\N	{"city": "Oslo 4", "name": "Name 249", "visits": "249"}
\\x783a333433	\\x726f756e64203139206f6620333433207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258015232	\N	\N
\\x783a353735	\\x726f756e64203139206f6620353735207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262864896	\N	\N
\\x783a353937	\\x726f756e64203139206f6620353937207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263258112	\N	\N
\\x783a333437	\\x726f756e64203139206f6620333437207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258146304	\N	\N
\\x783a333530	\\x726f756e64203139206f6620333530207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258211840	\N	\N
\\x783a333938	\\x726f756e64203139206f6620333938207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258998272	\N	\N
\\x783a36	\\x726f756e64203139206f662036207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	250347520	\N	\N
\\x783a353731	\\x726f756e64203139206f6620353731207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262799360	\N	\N
\\x683a323237	\N	314179584	\N	{"city": "Oslo 3", "name": "Name 227", "visits": "227"}
\\x683a323330	\N	314245120	\N	{"city": "Oslo 6", "name": "Name 230", "visits": "230"}
\\x683a323331	\N	314310656	\N	{"city": "Oslo 0", "name": "Name 231", "visits": "231"}
\\x683a323334	\N	314376192	\N	{"city": "Oslo 3", "name": "Name 234", "visits": "234"}
\\x683a323335	\N	314441728	\N	{"city": "Oslo 4", "name": "Name 235", "visits": "235"}
\\x683a323338	\N	314507264	\N	{"city": "Oslo 0", "name": "Name 238", "visits": "238"}
\\x783a333332	\\x726f756e64203139206f6620333332207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257687552	\N	\N
\\x783a333333	\\x726f756e64203139206f6620333333207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257753088	\N	\N
\\x783a333336	\\x726f756e64203139206f6620333336207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257818624	\N	\N
\\x783a333337	\\x726f756e64203139206f6620333337207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257884160	\N	\N
\\x683a323339	\N	314572800	\N	{"city": "Oslo 1", "name": "Name 239", "visits": "239"}
\\x683a323430	\N	314638336	\N	{"city": "Oslo 2", "name": "Name 240", "visits": "240"}
\\x683a323434	\N	314703872	\N	{"city": "Oslo 6", "name": "Name 244", "visits": "244"}
\\x683a323438	\N	314769408	\N	{"city": "Oslo 3", "name": "Name 248", "visits": "248"}
\\x683a323533	\N	314834944	\N	{"city": "Oslo 1", "name": "Name 253", "visits": "253"}
\\x683a323537	\N	314900480	\N	{"city": "Oslo 5", "name": "Name 257", "visits": "257"}
\\x683a323632	\N	315031552	\N	{"city": "Oslo 3", "name": "Name 262", "visits": "262"}
\\x683a323336	\N	332201984	\N	{"city": "Oslo 5", "name": "Name 236", "visits": "236"}
\\x683a323432	\N	332267520	\N	{"city": "Oslo 4", "name": "Name 242", "visits": "242"}
\\x683a323433	\N	332333056	\N	{"city": "Oslo 5", "name": "Name 243", "visits": "243"}
\\x683a323436	\N	332398592	\N	{"city": "Oslo 1", "name": "Name 246", "visits": "246"}
\\x683a323437	\N	332464128	\N	{"city": "Oslo 2", "name": "Name 247", "visits": "247"}
\\x683a323530	\N	332529664	\N	{"city": "Oslo 5", "name": "Name 250", "visits": "250"}
\\x683a323534	\N	332595200	\N	{"city": "Oslo 2", "name": "Name 254", "visits": "254"}
\\x683a323538	\N	332660736	\N	{"city": "Oslo 6", "name": "Name 258", "visits": "258"}
\\x683a323630	\N	332726272	\N	{"city": "Oslo 1", "name": "Name 260", "visits": "260"}
\\x783a3530	\\x726f756e64203139206f66203530207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	251527168	\N	\N
\\x783a353739	\\x726f756e64203139206f6620353739207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262930432	\N	\N
\\x783a353636	\\x726f756e64203139206f6620353636207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262733824	\N	\N
\\x783a353830	\\x726f756e64203139206f6620353830207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262995968	\N	\N
\\x783a353834	\\x726f756e64203139206f6620353834207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263061504	\N	\N
\\x783a323731	\\x726f756e64203139206f6620323731207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256311296	\N	\N
\\x783a323735	\\x726f756e64203139206f6620323735207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	256376832	\N	\N
\\x783a333534	\\x726f756e64203139206f6620333534207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258277376	\N	\N
\\x783a333538	\\x726f756e64203139206f6620333538207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258342912	\N	\N
\\x783a333631	\\x726f756e64203139206f6620333631207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258408448	\N	\N
\\x783a333635	\\x726f756e64203139206f6620333635207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258473984	\N	\N
\\x783a343032	\\x726f756e64203139206f6620343032207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259063808	\N	\N
\\x783a353632	\\x726f756e64203139206f6620353632207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262668288	\N	\N
\\x783a353930	\\x726f756e64203139206f6620353930207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281739264	\N	\N
\\x783a343431	\\x726f756e64203139206f6620343431207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278265856	\N	\N
\\x783a353931	\\x726f756e64203139206f6620353931207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281804800	\N	\N
\\x783a353934	\\x726f756e64203139206f6620353934207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281870336	\N	\N
\\x783a353935	\\x726f756e64203139206f6620353935207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281935872	\N	\N
\\x783a343434	\\x726f756e64203139206f6620343434207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278331392	\N	\N
\\x783a353938	\\x726f756e64203139206f6620353938207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	282001408	\N	\N
\\x783a353939	\\x726f756e64203139206f6620353939207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	282066944	\N	\N
\\x783a3932	\\x726f756e64203139206f66203932207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270598144	\N	\N
\\x783a353732	\\x726f756e64203139206f6620353732207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281214976	\N	\N
\\x783a353733	\\x726f756e64203139206f6620353733207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281280512	\N	\N
\\x783a353736	\\x726f756e64203139206f6620353736207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281346048	\N	\N
\\x783a353737	\\x726f756e64203139206f6620353737207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	281411584	\N	\N
\\x783a343339	\\x726f756e64203139206f6620343339207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278134784	\N	\N
\\x783a343430	\\x726f756e64203139206f6620343430207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278200320	\N	\N
\\x783a3630	\\x726f756e64203139206f66203630207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258605056	\N	\N
\\x783a3634	\\x726f756e64203139206f66203634207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258670592	\N	\N
\\x783a353637	\\x726f756e64203139206f6620353637207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270139392	\N	\N
\\x783a3638	\\x726f756e64203139206f66203638207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258736128	\N	\N
\\x783a3931	\\x726f756e64203139206f66203931207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259063808	\N	\N
\\x783a353730	\\x726f756e64203139206f6620353730207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270204928	\N	\N
\\x783a353734	\\x726f756e64203139206f6620353734207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270270464	\N	\N
\\x783a353531	\\x726f756e64203139206f6620353531207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269746176	\N	\N
\\x783a353532	\\x726f756e64203139206f6620353532207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269811712	\N	\N
\\x783a353738	\\x726f756e64203139206f6620353738207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270336000	\N	\N
\\x783a353831	\\x726f756e64203139206f6620353831207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270401536	\N	\N
\\x783a343539	\\x726f756e64203139206f6620343539207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267452416	\N	\N
\\x683a323531	\N	321650688	\N	{"city": "Oslo 6", "name": "Name 251", "visits": "251"}
\\x683a323532	\N	321716224	\N	{"city": "Oslo 0", "name": "Name 252", "visits": "252"}
\\x683a323535	\N	321781760	\N	{"city": "Oslo 3", "name": "Name 255", "visits": "255"}
\\x783a353535	\\x726f756e64203139206f6620353535207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269877248	\N	\N
\\x683a323536	\N	321847296	\N	{"city": "Oslo 4", "name": "Name 256", "visits": "256"}
\\x683a323539	\N	321912832	\N	{"city": "Oslo 0", "name": "Name 259", "visits": "259"}
\\x683a323633	\N	321978368	\N	{"city": "Oslo 4", "name": "Name 263", "visits": "263"}
\\x683a323637	\N	322043904	\N	{"city": "Oslo 1", "name": "Name 267", "visits": "267"}
\\x783a353835	\\x726f756e64203139206f6620353835207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270467072	\N	\N
\\x783a353536	\\x726f756e64203139206f6620353536207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	269942784	\N	\N
\\x783a353839	\\x726f756e64203139206f6620353839207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270532608	\N	\N
\\x783a353936	\\x726f756e64203139206f6620353936207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270663680	\N	\N
\\x683a323730	\N	322109440	\N	{"city": "Oslo 4", "name": "Name 270", "visits": "270"}
\\x683a323734	\N	322174976	\N	{"city": "Oslo 1", "name": "Name 274", "visits": "274"}
\\x683a323738	\N	322240512	\N	{"city": "Oslo 5", "name": "Name 278", "visits": "278"}
\\x683a323831	\N	322437120	\N	{"city": "Oslo 1", "name": "Name 281", "visits": "281"}
\\x683a323835	\N	322502656	\N	{"city": "Oslo 5", "name": "Name 285", "visits": "285"}
\\x683a323839	\N	322568192	\N	{"city": "Oslo 2", "name": "Name 289", "visits": "289"}
\\x683a323932	\N	322633728	\N	{"city": "Oslo 5", "name": "Name 292", "visits": "292"}
\\x683a323631	\N	332791808	\N	{"city": "Oslo 2", "name": "Name 261", "visits": "261"}
\\x683a323634	\N	332857344	\N	{"city": "Oslo 5", "name": "Name 264", "visits": "264"}
\\x683a323635	\N	332922880	\N	{"city": "Oslo 6", "name": "Name 265", "visits": "265"}
\\x683a323638	\N	332988416	\N	{"city": "Oslo 2", "name": "Name 268", "visits": "268"}
\\x683a323639	\N	333053952	\N	{"city": "Oslo 3", "name": "Name 269", "visits": "269"}
\\x783a343632	\\x726f756e64203139206f6620343632207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278855680	\N	\N
\\x783a3937	\\x726f756e64203139206f66203937207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270794752	\N	\N
\\x783a343133	\\x726f756e64203139206f6620343133207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277741568	\N	\N
\\x783a343137	\\x726f756e64203139206f6620343137207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277807104	\N	\N
\\x783a343232	\\x726f756e64203139206f6620343232207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277872640	\N	\N
\\x783a343236	\\x726f756e64203139206f6620343236207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	277938176	\N	\N
\\x783a343633	\\x726f756e64203139206f6620343633207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278921216	\N	\N
\\x783a343435	\\x726f756e64203139206f6620343435207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278396928	\N	\N
\\x783a343439	\\x726f756e64203139206f6620343439207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278528000	\N	\N
\\x783a343532	\\x726f756e64203139206f6620343532207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278593536	\N	\N
\\x783a343533	\\x726f756e64203139206f6620343533207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278659072	\N	\N
\\x783a343536	\\x726f756e64203139206f6620343536207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278724608	\N	\N
\\x783a343537	\\x726f756e64203139206f6620343537207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278790144	\N	\N
\\x7b743a367d61	\\x666c757368656436	338493440	\N	\N
\\x7b743a367d62	\\x666c757368656436	338493441	\N	\N
\\x783a3933	\\x726f756e64203139206f66203933207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270663680	\N	\N
\\x783a3936	\\x726f756e64203139206f66203936207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	270729216	\N	\N
\\x783a333639	\\x726f756e64203139206f6620333639207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258539520	\N	\N
\\x783a333732	\\x726f756e64203139206f6620333732207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258605056	\N	\N
\\x783a333736	\\x726f756e64203139206f6620333736207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258670592	\N	\N
\\x783a333833	\\x726f756e64203139206f6620333833207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258736128	\N	\N
\\x783a333837	\\x726f756e64203139206f6620333837207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258801664	\N	\N
\\x783a333930	\\x726f756e64203139206f6620333930207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258867200	\N	\N
\\x783a353232	\\x726f756e64203139206f6620353232207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261554176	\N	\N
\\x783a333934	\\x726f756e64203139206f6620333934207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	258932736	\N	\N
\\x783a343033	\\x726f756e64203139206f6620343033207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259129344	\N	\N
\\x783a343036	\\x726f756e64203139206f6620343036207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259194880	\N	\N
\\x783a353233	\\x726f756e64203139206f6620353233207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261619712	\N	\N
\\x783a343037	\\x726f756e64203139206f6620343037207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	259260416	\N	\N
\\x783a353335	\\x726f756e64203139206f6620353335207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262144000	\N	\N
\\x783a353338	\\x726f756e64203139206f6620353338207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262209536	\N	\N
\\x783a353339	\\x726f756e64203139206f6620353339207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262275072	\N	\N
\\x783a353430	\\x726f756e64203139206f6620353430207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262340608	\N	\N
\\x783a343738	\\x726f756e64203139206f6620343738207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267976704	\N	\N
\\x783a37	\\x726f756e64203139206f662037207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	257359872	\N	\N
\\x783a323734	\\x726f756e64203139206f6620323734207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263323648	\N	\N
\\x783a323737	\\x726f756e64203139206f6620323737207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263389184	\N	\N
\\x783a323738	\\x726f756e64203139206f6620323738207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263454720	\N	\N
\\x783a323831	\\x726f756e64203139206f6620323831207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263520256	\N	\N
\\x783a343831	\\x726f756e64203139206f6620343831207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268042240	\N	\N
\\x783a343832	\\x726f756e64203139206f6620343832207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268107776	\N	\N
\\x783a343835	\\x726f756e64203139206f6620343835207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	268173312	\N	\N
\\x733a30	\\x666c757368656430	270729216	\N	\N
\\x733a3130	\\x666c75736865643130	271056896	\N	\N
\\x733a34	\\x666c757368656434	270860288	\N	\N
\\x733a38	\\x666c757368656438	270991360	\N	\N
\\x783a343630	\\x726f756e64203139206f6620343630207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267517952	\N	\N
\\x783a343634	\\x726f756e64203139206f6620343634207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267583488	\N	\N
\\x783a343638	\\x726f756e64203139206f6620343638207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267649024	\N	\N
\\x783a343730	\\x726f756e64203139206f6620343730207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267714560	\N	\N
\\x783a343733	\\x726f756e64203139206f6620343733207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267780096	\N	\N
\\x783a343734	\\x726f756e64203139206f6620343734207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267845632	\N	\N
\\x783a343737	\\x726f756e64203139206f6620343737207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	267911168	\N	\N
\\x733a313031	\\x666c7573686564313031	272760832	\N	\N
\\x733a313032	\\x666c7573686564313032	272826368	\N	\N
\\x733a313035	\\x666c7573686564313035	272891904	\N	\N
\\x733a313036	\\x666c7573686564313036	272957440	\N	\N
\\x733a313039	\\x666c7573686564313039	273022976	\N	\N
\\x733a313132	\\x666c7573686564313132	273088512	\N	\N
\\x733a313135	\\x666c7573686564313135	273154048	\N	\N
\\x733a313136	\\x666c7573686564313136	273219584	\N	\N
\\x733a313233	\\x666c7573686564313233	273285120	\N	\N
\\x733a313237	\\x666c7573686564313237	273350656	\N	\N
\\x733a313330	\\x666c7573686564313330	273416192	\N	\N
\\x783a353331	\\x726f756e64203139206f6620353331207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261881856	\N	\N
\\x783a353838	\\x726f756e64203139206f6620353838207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263127040	\N	\N
\\x783a353933	\\x726f756e64203139206f6620353933207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	263192576	\N	\N
\\x783a353334	\\x726f756e64203139206f6620353334207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	262012928	\N	\N
\\x733a31	\\x666c757368656431	263323648	\N	\N
\\x733a313033	\\x666c7573686564313033	265814016	\N	\N
\\x733a313037	\\x666c7573686564313037	265879552	\N	\N
\\x733a3131	\\x666c75736865643131	263520256	\N	\N
\\x733a313130	\\x666c7573686564313130	265945088	\N	\N
\\x733a313131	\\x666c7573686564313131	266010624	\N	\N
\\x733a313134	\\x666c7573686564313134	266076160	\N	\N
\\x733a313138	\\x666c7573686564313138	266141696	\N	\N
\\x733a313139	\\x666c7573686564313139	266207232	\N	\N
\\x733a313230	\\x666c7573686564313230	266272768	\N	\N
\\x733a313231	\\x666c7573686564313231	266338304	\N	\N
\\x783a353137	\\x726f756e64203139206f6620353137207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261488640	\N	\N
\\x783a353236	\\x726f756e64203139206f6620353236207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261685248	\N	\N
\\x783a353237	\\x726f756e64203139206f6620353237207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261750784	\N	\N
\\x783a353330	\\x726f756e64203139206f6620353330207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	261816320	\N	\N
\\x733a313234	\\x666c7573686564313234	266403840	\N	\N
\\x733a313235	\\x666c7573686564313235	266469376	\N	\N
\\x733a313238	\\x666c7573686564313238	266534912	\N	\N
\\x733a313239	\\x666c7573686564313239	266600448	\N	\N
\\x733a313332	\\x666c7573686564313332	266665984	\N	\N
\\x733a313333	\\x666c7573686564313333	266731520	\N	\N
\\x733a313336	\\x666c7573686564313336	266797056	\N	\N
\\x733a313337	\\x666c7573686564313337	266862592	\N	\N
\\x733a313433	\\x666c7573686564313433	266928128	\N	\N
\\x733a313437	\\x666c7573686564313437	266993664	\N	\N
\\x733a3135	\\x666c75736865643135	263585792	\N	\N
\\x733a313530	\\x666c7573686564313530	267059200	\N	\N
\\x733a313534	\\x666c7573686564313534	267190272	\N	\N
\\x733a313538	\\x666c7573686564313538	267321344	\N	\N
\\x733a313631	\\x666c7573686564313631	267386880	\N	\N
\\x733a3139	\\x666c75736865643139	263651328	\N	\N
\\x733a3230	\\x666c75736865643230	263716864	\N	\N
\\x733a3234	\\x666c75736865643234	263782400	\N	\N
\\x733a3238	\\x666c75736865643238	263847936	\N	\N
\\x733a3333	\\x666c75736865643333	263913472	\N	\N
\\x733a3337	\\x666c75736865643337	263979008	\N	\N
\\x733a3432	\\x666c75736865643432	264044544	\N	\N
\\x733a3433	\\x666c75736865643433	264110080	\N	\N
\\x733a3436	\\x666c75736865643436	264175616	\N	\N
\\x733a3437	\\x666c75736865643437	264241152	\N	\N
\\x733a35	\\x666c757368656435	263389184	\N	\N
\\x733a3531	\\x666c75736865643531	264306688	\N	\N
\\x733a3535	\\x666c75736865643535	264372224	\N	\N
\\x733a3539	\\x666c75736865643539	264437760	\N	\N
\\x733a3630	\\x666c75736865643630	264503296	\N	\N
\\x733a3631	\\x666c75736865643631	264568832	\N	\N
\\x733a3634	\\x666c75736865643634	264634368	\N	\N
\\x733a3635	\\x666c75736865643635	264699904	\N	\N
\\x733a3638	\\x666c75736865643638	264765440	\N	\N
\\x733a3639	\\x666c75736865643639	264830976	\N	\N
\\x733a3732	\\x666c75736865643732	264896512	\N	\N
\\x733a3733	\\x666c75736865643733	264962048	\N	\N
\\x733a3736	\\x666c75736865643736	265027584	\N	\N
\\x733a3737	\\x666c75736865643737	265093120	\N	\N
\\x733a3832	\\x666c75736865643832	265158656	\N	\N
\\x733a3833	\\x666c75736865643833	265224192	\N	\N
\\x733a3836	\\x666c75736865643836	265289728	\N	\N
\\x733a3837	\\x666c75736865643837	265355264	\N	\N
\\x733a39	\\x666c757368656439	263454720	\N	\N
\\x733a3930	\\x666c75736865643930	265420800	\N	\N
\\x733a3931	\\x666c75736865643931	265486336	\N	\N
\\x733a3934	\\x666c75736865643934	265551872	\N	\N
\\x733a3935	\\x666c75736865643935	265617408	\N	\N
\\x733a3938	\\x666c75736865643938	265682944	\N	\N
\\x733a3939	\\x666c75736865643939	265748480	\N	\N
\\x733a313635	\\x666c7573686564313635	267452416	\N	\N
\\x733a313639	\\x666c7573686564313639	267517952	\N	\N
\\x733a313732	\\x666c7573686564313732	267583488	\N	\N
\\x733a3132	\\x666c75736865643132	282525696	\N	\N
\\x733a3133	\\x666c75736865643133	282591232	\N	\N
\\x733a3136	\\x666c75736865643136	282656768	\N	\N
\\x733a3137	\\x666c75736865643137	282722304	\N	\N
\\x733a32	\\x666c757368656432	282132480	\N	\N
\\x733a3232	\\x666c75736865643232	282787840	\N	\N
\\x733a3233	\\x666c75736865643233	282853376	\N	\N
\\x733a33	\\x666c757368656433	282198016	\N	\N
\\x733a36	\\x666c757368656436	282263552	\N	\N
\\x733a37	\\x666c757368656437	282329088	\N	\N
\\x783a343636	\\x726f756e64203139206f6620343636207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	278986752	\N	\N
\\x783a343637	\\x726f756e64203139206f6620343637207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279052288	\N	\N
\\x783a343731	\\x726f756e64203139206f6620343731207979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979797979	279117824	\N	\N
\\x733a313030	\\x666c7573686564313030	284426240	\N	\N
\\x733a313034	\\x666c7573686564313034	284491776	\N	\N
\\x733a313038	\\x666c7573686564313038	284557312	\N	\N
\\x733a313133	\\x666c7573686564313133	284622848	\N	\N
\\x733a313137	\\x666c7573686564313137	284688384	\N	\N
\\x733a313232	\\x666c7573686564313232	284753920	\N	\N
\\x733a313236	\\x666c7573686564313236	284819456	\N	\N
\\x733a313331	\\x666c7573686564313331	284884992	\N	\N
\\x733a313335	\\x666c7573686564313335	284950528	\N	\N
\\x733a313339	\\x666c7573686564313339	285016064	\N	\N
\\x733a313430	\\x666c7573686564313430	285081600	\N	\N
\\x733a313434	\\x666c7573686564313434	285147136	\N	\N
\\x733a313438	\\x666c7573686564313438	285212672	\N	\N
\\x733a313439	\\x666c7573686564313439	285278208	\N	\N
\\x733a313533	\\x666c7573686564313533	285343744	\N	\N
\\x733a313537	\\x666c7573686564313537	285409280	\N	\N
\\x733a313632	\\x666c7573686564313632	285474816	\N	\N
\\x733a313633	\\x666c7573686564313633	285540352	\N	\N
\\x733a313636	\\x666c7573686564313636	285605888	\N	\N
\\x733a313637	\\x666c7573686564313637	285671424	\N	\N
\\x733a313730	\\x666c7573686564313730	285736960	\N	\N
\\x733a313731	\\x666c7573686564313731	285802496	\N	\N
\\x733a313734	\\x666c7573686564313734	285868032	\N	\N
\\x733a313735	\\x666c7573686564313735	285933568	\N	\N
\\x733a313738	\\x666c7573686564313738	285999104	\N	\N
\\x733a313739	\\x666c7573686564313739	286064640	\N	\N
\\x733a313830	\\x666c7573686564313830	286130176	\N	\N
\\x733a313831	\\x666c7573686564313831	286195712	\N	\N
\\x733a313834	\\x666c7573686564313834	286261248	\N	\N
\\x733a313835	\\x666c7573686564313835	286326784	\N	\N
\\x733a313838	\\x666c7573686564313838	286392320	\N	\N
\\x733a313839	\\x666c7573686564313839	286457856	\N	\N
\\x733a313932	\\x666c7573686564313932	286523392	\N	\N
\\x733a313933	\\x666c7573686564313933	286588928	\N	\N
\\x733a313936	\\x666c7573686564313936	286654464	\N	\N
\\x733a313937	\\x666c7573686564313937	286720000	\N	\N
\\x733a323030	\\x666c7573686564323030	286785536	\N	\N
\\x733a323031	\\x666c7573686564323031	286851072	\N	\N
\\x733a323034	\\x666c7573686564323034	286916608	\N	\N
\\x733a323035	\\x666c7573686564323035	286982144	\N	\N
\\x733a323038	\\x666c7573686564323038	287113216	\N	\N
\\x733a323039	\\x666c7573686564323039	287244288	\N	\N
\\x733a323132	\\x666c7573686564323132	287309824	\N	\N
\\x733a323133	\\x666c7573686564323133	287375360	\N	\N
\\x733a323136	\\x666c7573686564323136	287440896	\N	\N
\\x733a323137	\\x666c7573686564323137	287506432	\N	\N
\\x733a323233	\\x666c7573686564323233	287571968	\N	\N
\\x683a323732	\N	333119488	\N	{"city": "Oslo 6", "name": "Name 272", "visits": "272"}
\\x683a323733	\N	333185024	\N	{"city": "Oslo 0", "name": "Name 273", "visits": "273"}
\\x683a323736	\N	333250560	\N	{"city": "Oslo 3", "name": "Name 276", "visits": "276"}
\\x683a323737	\N	333316096	\N	{"city": "Oslo 4", "name": "Name 277", "visits": "277"}
\\x683a323832	\N	333381632	\N	{"city": "Oslo 2", "name": "Name 282", "visits": "282"}
\\x683a323833	\N	333447168	\N	{"city": "Oslo 3", "name": "Name 283", "visits": "283"}
\\x683a323836	\N	333512704	\N	{"city": "Oslo 6", "name": "Name 286", "visits": "286"}
\\x683a323837	\N	333578240	\N	{"city": "Oslo 0", "name": "Name 287", "visits": "287"}
\\x683a323930	\N	333774848	\N	{"city": "Oslo 3", "name": "Name 290", "visits": "290"}
\\x683a323931	\N	333840384	\N	{"city": "Oslo 4", "name": "Name 291", "visits": "291"}
\\x683a323934	\N	333905920	\N	{"city": "Oslo 0", "name": "Name 294", "visits": "294"}
\\x683a323935	\N	333971456	\N	{"city": "Oslo 1", "name": "Name 295", "visits": "295"}
\\x683a323636	\N	315162624	\N	{"city": "Oslo 0", "name": "Name 266", "visits": "266"}
\\x683a323731	\N	315228160	\N	{"city": "Oslo 5", "name": "Name 271", "visits": "271"}
\\x683a323735	\N	315293696	\N	{"city": "Oslo 2", "name": "Name 275", "visits": "275"}
\\x683a323739	\N	315359232	\N	{"city": "Oslo 6", "name": "Name 279", "visits": "279"}
\\x683a323830	\N	315424768	\N	{"city": "Oslo 0", "name": "Name 280", "visits": "280"}
\\x683a323834	\N	315490304	\N	{"city": "Oslo 4", "name": "Name 284", "visits": "284"}
\\x683a323838	\N	315555840	\N	{"city": "Oslo 1", "name": "Name 288", "visits": "288"}
\\x683a323933	\N	315621376	\N	{"city": "Oslo 6", "name": "Name 293", "visits": "293"}
\\x683a323937	\N	315686912	\N	{"city": "Oslo 3", "name": "Name 297", "visits": "297"}
\\x683a333032	\N	315752448	\N	{"city": "Oslo 1", "name": "Name 302", "visits": "302"}
\\x683a333033	\N	315817984	\N	{"city": "Oslo 2", "name": "Name 303", "visits": "303"}
\\x683a333036	\N	315883520	\N	{"city": "Oslo 5", "name": "Name 306", "visits": "306"}
\\x683a333037	\N	315949056	\N	{"city": "Oslo 6", "name": "Name 307", "visits": "307"}
\\x683a333130	\N	316014592	\N	{"city": "Oslo 2", "name": "Name 310", "visits": "310"}
\\x683a333131	\N	316080128	\N	{"city": "Oslo 3", "name": "Name 311", "visits": "311"}
\\x683a333134	\N	316145664	\N	{"city": "Oslo 6", "name": "Name 314", "visits": "314"}
\\x683a333135	\N	316211200	\N	{"city": "Oslo 0", "name": "Name 315", "visits": "315"}
\\x683a333138	\N	316276736	\N	{"city": "Oslo 3", "name": "Name 318", "visits": "318"}
\\x683a333139	\N	316342272	\N	{"city": "Oslo 4", "name": "Name 319", "visits": "319"}
\\x683a333231	\N	316407808	\N	{"city": "Oslo 6", "name": "Name 321", "visits": "321"}
\\x683a333235	\N	316473344	\N	{"city": "Oslo 3", "name": "Name 325", "visits": "325"}
\\x683a333239	\N	316669952	\N	{"city": "Oslo 0", "name": "Name 329", "visits": "329"}
\\x683a333332	\N	316735488	\N	{"city": "Oslo 3", "name": "Name 332", "visits": "332"}
\\x653a30	\\x666c757368656430	337379328	2099-01-01 00:00:00+00	\N
\\x653a31	\\x666c757368656431	337444864	2099-01-01 00:00:00+00	\N
\\x653a3131	\\x666c75736865643131	337772544	2099-01-01 00:00:00+00	\N
\\x653a3135	\\x666c75736865643135	337838080	2099-01-01 00:00:00+00	\N
\\x653a3139	\\x666c75736865643139	337903616	2099-01-01 00:00:00+00	\N
\\x653a3230	\\x666c75736865643230	337969152	2099-01-01 00:00:00+00	\N
\\x653a3234	\\x666c75736865643234	338034688	2099-01-01 00:00:00+00	\N
\\x653a3238	\\x666c75736865643238	338100224	2099-01-01 00:00:00+00	\N
\\x653a3333	\\x666c75736865643333	338165760	2099-01-01 00:00:00+00	\N
\\x653a3337	\\x666c75736865643337	338231296	2099-01-01 00:00:00+00	\N
\\x653a34	\\x666c757368656434	337510400	2099-01-01 00:00:00+00	\N
\\x653a3432	\\x666c75736865643432	338296832	2099-01-01 00:00:00+00	\N
\\x653a3436	\\x666c75736865643436	338362368	2099-01-01 00:00:00+00	\N
\\x653a35	\\x666c757368656435	337575936	2099-01-01 00:00:00+00	\N
\\x653a38	\\x666c757368656438	337641472	2099-01-01 00:00:00+00	\N
\\x653a39	\\x666c757368656439	337707008	2099-01-01 00:00:00+00	\N
\\x683a323938	\N	334036992	\N	{"city": "Oslo 4", "name": "Name 298", "visits": "298"}
\\x683a323939	\N	334102528	\N	{"city": "Oslo 5", "name": "Name 299", "visits": "299"}
\\x683a333030	\N	334168064	\N	{"city": "Oslo 6", "name": "Name 300", "visits": "300"}
\\x683a333034	\N	334233600	\N	{"city": "Oslo 3", "name": "Name 304", "visits": "304"}
\\x683a333038	\N	334299136	\N	{"city": "Oslo 0", "name": "Name 308", "visits": "308"}
\\x683a333133	\N	334364672	\N	{"city": "Oslo 5", "name": "Name 313", "visits": "313"}
\\x683a333137	\N	334430208	\N	{"city": "Oslo 2", "name": "Name 317", "visits": "317"}
\\x683a333232	\N	334495744	\N	{"city": "Oslo 0", "name": "Name 322", "visits": "322"}
\\x683a333236	\N	334561280	\N	{"city": "Oslo 4", "name": "Name 326", "visits": "326"}
\\x683a333331	\N	334626816	\N	{"city": "Oslo 2", "name": "Name 331", "visits": "331"}
\\x683a333335	\N	334692352	\N	{"city": "Oslo 6", "name": "Name 335", "visits": "335"}
\\x683a333339	\N	334757888	\N	{"city": "Oslo 3", "name": "Name 339", "visits": "339"}
\\x683a333430	\N	334823424	\N	{"city": "Oslo 4", "name": "Name 340", "visits": "340"}
\\x683a333431	\N	334888960	\N	{"city": "Oslo 5", "name": "Name 341", "visits": "341"}
\\x683a333434	\N	334954496	\N	{"city": "Oslo 1", "name": "Name 344", "visits": "344"}
\\x683a333435	\N	335020032	\N	{"city": "Oslo 2", "name": "Name 345", "visits": "345"}
\\x683a333438	\N	335085568	\N	{"city": "Oslo 5", "name": "Name 348", "visits": "348"}
\\x683a333439	\N	335151104	\N	{"city": "Oslo 6", "name": "Name 349", "visits": "349"}
\\x683a333532	\N	335347712	\N	{"city": "Oslo 2", "name": "Name 352", "visits": "352"}
\\x683a333533	\N	335413248	\N	{"city": "Oslo 3", "name": "Name 353", "visits": "353"}
\\x683a333536	\N	335478784	\N	{"city": "Oslo 6", "name": "Name 356", "visits": "356"}
\\x683a333537	\N	335544320	\N	{"city": "Oslo 0", "name": "Name 357", "visits": "357"}
\\x683a333632	\N	335609856	\N	{"city": "Oslo 5", "name": "Name 362", "visits": "362"}
\\x683a333636	\N	335675392	\N	{"city": "Oslo 2", "name": "Name 366", "visits": "366"}
\\x683a333637	\N	335740928	\N	{"city": "Oslo 3", "name": "Name 367", "visits": "367"}
\\x683a333731	\N	335806464	\N	{"city": "Oslo 0", "name": "Name 371", "visits": "371"}
\\x683a333735	\N	335872000	\N	{"city": "Oslo 4", "name": "Name 375", "visits": "375"}
\\x683a333739	\N	335937536	\N	{"city": "Oslo 1", "name": "Name 379", "visits": "379"}
\\x683a333830	\N	336003072	\N	{"city": "Oslo 2", "name": "Name 380", "visits": "380"}
\\x683a333834	\N	336068608	\N	{"city": "Oslo 6", "name": "Name 384", "visits": "384"}
\\x683a333838	\N	336134144	\N	{"city": "Oslo 3", "name": "Name 388", "visits": "388"}
\\x683a333933	\N	336199680	\N	{"city": "Oslo 1", "name": "Name 393", "visits": "393"}
\\x683a333936	\N	336265216	\N	{"city": "Oslo 4", "name": "Name 396", "visits": "396"}
\\x683a333937	\N	336330752	\N	{"city": "Oslo 5", "name": "Name 397", "visits": "397"}
\\x6e3a3130	\\x3130	336789504	\N	\N
\\x6e3a3134	\\x3134	336855040	\N	\N
\\x6e3a3138	\\x3138	336920576	\N	\N
\\x6e3a32	\\x32	336396288	\N	\N
\\x6e3a3230	\\x3230	336986112	\N	\N
\\x6e3a3231	\\x3231	337051648	\N	\N
\\x6e3a3234	\\x3234	337117184	\N	\N
\\x6e3a3235	\\x3235	337182720	\N	\N
\\x6e3a3238	\\x3238	337248256	\N	\N
\\x6e3a3239	\\x3239	337313792	\N	\N
\\x6e3a33	\\x33	336461824	\N	\N
\\x6e3a36	\\x36	336527360	\N	\N
\\x6e3a37	\\x37	336723968	\N	\N
\\x7b743a31337d61	\\x666c75736865643133	338558976	\N	\N
\\x7b743a31337d62	\\x666c75736865643133	338558977	\N	\N
\\x7b743a31367d61	\\x666c75736865643136	338624512	\N	\N
\\x7b743a31367d62	\\x666c75736865643136	338624513	\N	\N
\\x7b743a31377d61	\\x666c75736865643137	338690048	\N	\N
\\x7b743a31377d62	\\x666c75736865643137	338690049	\N	\N
\\x7b743a327d61	\\x666c757368656432	338427904	\N	\N
\\x7b743a327d62	\\x666c757368656432	338427905	\N	\N
\\x653a3130	\\x666c75736865643130	326238208	2099-01-01 00:00:00+00	\N
\\x653a3133	\\x666c75736865643133	326303744	2099-01-01 00:00:00+00	\N
\\x653a3134	\\x666c75736865643134	326369280	2099-01-01 00:00:00+00	\N
\\x653a3137	\\x666c75736865643137	326434816	2099-01-01 00:00:00+00	\N
\\x653a3138	\\x666c75736865643138	326500352	2099-01-01 00:00:00+00	\N
\\x653a3231	\\x666c75736865643231	326565888	2099-01-01 00:00:00+00	\N
\\x653a3235	\\x666c75736865643235	326631424	2099-01-01 00:00:00+00	\N
\\x653a3239	\\x666c75736865643239	326696960	2099-01-01 00:00:00+00	\N
\\x653a33	\\x666c757368656433	326107136	2099-01-01 00:00:00+00	\N
\\x653a3332	\\x666c75736865643332	326762496	2099-01-01 00:00:00+00	\N
\\x653a3336	\\x666c75736865643336	326828032	2099-01-01 00:00:00+00	\N
\\x653a3430	\\x666c75736865643430	326893568	2099-01-01 00:00:00+00	\N
\\x653a3433	\\x666c75736865643433	326959104	2099-01-01 00:00:00+00	\N
\\x653a3434	\\x666c75736865643434	327024640	2099-01-01 00:00:00+00	\N
\\x653a3437	\\x666c75736865643437	327090176	2099-01-01 00:00:00+00	\N
\\x653a3438	\\x666c75736865643438	327155712	2099-01-01 00:00:00+00	\N
\\x653a37	\\x666c757368656437	326172672	2099-01-01 00:00:00+00	\N
\\x683a323936	\N	322699264	\N	{"city": "Oslo 2", "name": "Name 296", "visits": "296"}
\\x683a333031	\N	322764800	\N	{"city": "Oslo 0", "name": "Name 301", "visits": "301"}
\\x683a333035	\N	322830336	\N	{"city": "Oslo 4", "name": "Name 305", "visits": "305"}
\\x683a333039	\N	322895872	\N	{"city": "Oslo 1", "name": "Name 309", "visits": "309"}
\\x683a333132	\N	322961408	\N	{"city": "Oslo 4", "name": "Name 312", "visits": "312"}
\\x683a333136	\N	323026944	\N	{"city": "Oslo 1", "name": "Name 316", "visits": "316"}
\\x683a333230	\N	323092480	\N	{"city": "Oslo 5", "name": "Name 320", "visits": "320"}
\\x683a333233	\N	323158016	\N	{"city": "Oslo 1", "name": "Name 323", "visits": "323"}
\\x683a333234	\N	323223552	\N	{"city": "Oslo 2", "name": "Name 324", "visits": "324"}
\\x683a333237	\N	323289088	\N	{"city": "Oslo 5", "name": "Name 327", "visits": "327"}
\\x683a333238	\N	323354624	\N	{"city": "Oslo 6", "name": "Name 328", "visits": "328"}
\\x683a333330	\N	323420160	\N	{"city": "Oslo 1", "name": "Name 330", "visits": "330"}
\\x683a333333	\N	323485696	\N	{"city": "Oslo 4", "name": "Name 333", "visits": "333"}
\\x683a333334	\N	323551232	\N	{"city": "Oslo 5", "name": "Name 334", "visits": "334"}
\\x683a333338	\N	323616768	\N	{"city": "Oslo 2", "name": "Name 338", "visits": "338"}
\\x683a333432	\N	323682304	\N	{"city": "Oslo 6", "name": "Name 342", "visits": "342"}
\\x683a333436	\N	323747840	\N	{"city": "Oslo 3", "name": "Name 346", "visits": "346"}
\\x683a333531	\N	323944448	\N	{"city": "Oslo 1", "name": "Name 351", "visits": "351"}
\\x683a333535	\N	324009984	\N	{"city": "Oslo 5", "name": "Name 355", "visits": "355"}
\\x683a333539	\N	324075520	\N	{"city": "Oslo 2", "name": "Name 359", "visits": "359"}
\\x683a333630	\N	324141056	\N	{"city": "Oslo 3", "name": "Name 360", "visits": "360"}
\\x683a333633	\N	324206592	\N	{"city": "Oslo 6", "name": "Name 363", "visits": "363"}
\\x683a333634	\N	324272128	\N	{"city": "Oslo 0", "name": "Name 364", "visits": "364"}
\\x683a333638	\N	324337664	\N	{"city": "Oslo 4", "name": "Name 368", "visits": "368"}
\\x683a333730	\N	324403200	\N	{"city": "Oslo 6", "name": "Name 370", "visits": "370"}
\\x683a333733	\N	324468736	\N	{"city": "Oslo 2", "name": "Name 373", "visits": "373"}
\\x683a333734	\N	324534272	\N	{"city": "Oslo 3", "name": "Name 374", "visits": "374"}
\\x683a333737	\N	324599808	\N	{"city": "Oslo 6", "name": "Name 377", "visits": "377"}
\\x683a333738	\N	324665344	\N	{"city": "Oslo 0", "name": "Name 378", "visits": "378"}
\\x683a333831	\N	324730880	\N	{"city": "Oslo 3", "name": "Name 381", "visits": "381"}
\\x683a333832	\N	324796416	\N	{"city": "Oslo 4", "name": "Name 382", "visits": "382"}
\\x683a333835	\N	324861952	\N	{"city": "Oslo 0", "name": "Name 385", "visits": "385"}
\\x683a333836	\N	324927488	\N	{"city": "Oslo 1", "name": "Name 386", "visits": "386"}
\\x683a333839	\N	324993024	\N	{"city": "Oslo 4", "name": "Name 389", "visits": "389"}
\\x683a333931	\N	325058560	\N	{"city": "Oslo 6", "name": "Name 391", "visits": "391"}
\\x683a333932	\N	325124096	\N	{"city": "Oslo 0", "name": "Name 392", "visits": "392"}
\\x683a333935	\N	325189632	\N	{"city": "Oslo 3", "name": "Name 395", "visits": "395"}
\\x683a333939	\N	325255168	\N	{"city": "Oslo 0", "name": "Name 399", "visits": "399"}
\\x6e3a30	\\x30	325320704	\N	\N
\\x6e3a3131	\\x3131	325648384	\N	\N
\\x6e3a3132	\\x3132	325713920	\N	\N
\\x6e3a3135	\\x3135	325779456	\N	\N
\\x6e3a3136	\\x3136	325844992	\N	\N
\\x6e3a3139	\\x3139	325910528	\N	\N
\\x6e3a3233	\\x3233	325976064	\N	\N
\\x6e3a3237	\\x3237	326041600	\N	\N
\\x6e3a34	\\x34	325517312	\N	\N
\\x6e3a38	\\x38	325582848	\N	\N
\\x7b743a307d61	\\x666c757368656430	327221248	\N	\N
\\x7b743a307d62	\\x666c757368656430	327221249	\N	\N
\\x7b743a31317d61	\\x666c75736865643131	327548928	\N	\N
\\x7b743a31317d62	\\x666c75736865643131	327548929	\N	\N
\\x7b743a31327d61	\\x666c75736865643132	327614464	\N	\N
\\x7b743a31327d62	\\x666c75736865643132	327614465	\N	\N
\\x7b743a31357d61	\\x666c75736865643135	327680000	\N	\N
\\x7b743a31357d62	\\x666c75736865643135	327680001	\N	\N
\\x7b743a31397d61	\\x666c75736865643139	327745536	\N	\N
\\x7b743a31397d62	\\x666c75736865643139	327745537	\N	\N
\\x7b743a337d61	\\x666c757368656433	327286784	\N	\N
\\x7b743a337d62	\\x666c757368656433	327286785	\N	\N
\\x7b743a347d61	\\x666c757368656434	327352320	\N	\N
\\x7b743a347d62	\\x666c757368656434	327352321	\N	\N
\\x7b743a377d61	\\x666c757368656437	327417856	\N	\N
\\x7b743a377d62	\\x666c757368656437	327417857	\N	\N
\\x7b743a387d61	\\x666c757368656438	327483392	\N	\N
\\x7b743a387d62	\\x666c757368656438	327483393	\N	\N
\\x653a3132	\\x666c75736865643132	318636032	2099-01-01 00:00:00+00	\N
\\x653a3136	\\x666c75736865643136	318701568	2099-01-01 00:00:00+00	\N
\\x653a32	\\x666c757368656432	318504960	2099-01-01 00:00:00+00	\N
\\x653a3232	\\x666c75736865643232	318767104	2099-01-01 00:00:00+00	\N
\\x653a3233	\\x666c75736865643233	318832640	2099-01-01 00:00:00+00	\N
\\x653a3236	\\x666c75736865643236	318898176	2099-01-01 00:00:00+00	\N
\\x653a3237	\\x666c75736865643237	318963712	2099-01-01 00:00:00+00	\N
\\x653a3330	\\x666c75736865643330	319029248	2099-01-01 00:00:00+00	\N
\\x653a3331	\\x666c75736865643331	319094784	2099-01-01 00:00:00+00	\N
\\x653a3334	\\x666c75736865643334	319160320	2099-01-01 00:00:00+00	\N
\\x653a3335	\\x666c75736865643335	319225856	2099-01-01 00:00:00+00	\N
\\x653a3338	\\x666c75736865643338	319291392	2099-01-01 00:00:00+00	\N
\\x653a3339	\\x666c75736865643339	319356928	2099-01-01 00:00:00+00	\N
\\x653a3431	\\x666c75736865643431	319422464	2099-01-01 00:00:00+00	\N
\\x653a3435	\\x666c75736865643435	319488000	2099-01-01 00:00:00+00	\N
\\x653a3439	\\x666c75736865643439	319553536	2099-01-01 00:00:00+00	\N
\\x653a36	\\x666c757368656436	318570496	2099-01-01 00:00:00+00	\N
\\x683a333336	\N	316801024	\N	{"city": "Oslo 0", "name": "Name 336", "visits": "336"}
\\x683a333337	\N	316866560	\N	{"city": "Oslo 1", "name": "Name 337", "visits": "337"}
\\x683a333433	\N	316932096	\N	{"city": "Oslo 0", "name": "Name 343", "visits": "343"}
\\x683a333437	\N	316997632	\N	{"city": "Oslo 4", "name": "Name 347", "visits": "347"}
\\x683a333530	\N	317063168	\N	{"city": "Oslo 0", "name": "Name 350", "visits": "350"}
\\x683a333534	\N	317128704	\N	{"city": "Oslo 4", "name": "Name 354", "visits": "354"}
\\x683a333538	\N	317194240	\N	{"city": "Oslo 1", "name": "Name 358", "visits": "358"}
\\x683a333631	\N	317259776	\N	{"city": "Oslo 4", "name": "Name 361", "visits": "361"}
\\x683a333635	\N	317325312	\N	{"city": "Oslo 1", "name": "Name 365", "visits": "365"}
\\x683a333639	\N	317390848	\N	{"city": "Oslo 5", "name": "Name 369", "visits": "369"}
\\x683a333732	\N	317456384	\N	{"city": "Oslo 1", "name": "Name 372", "visits": "372"}
\\x683a333736	\N	317521920	\N	{"city": "Oslo 5", "name": "Name 376", "visits": "376"}
\\x683a333833	\N	317587456	\N	{"city": "Oslo 5", "name": "Name 383", "visits": "383"}
\\x683a333837	\N	317784064	\N	{"city": "Oslo 2", "name": "Name 387", "visits": "387"}
\\x683a333930	\N	317849600	\N	{"city": "Oslo 5", "name": "Name 390", "visits": "390"}
\\x683a333934	\N	317915136	\N	{"city": "Oslo 2", "name": "Name 394", "visits": "394"}
\\x683a333938	\N	317980672	\N	{"city": "Oslo 6", "name": "Name 398", "visits": "398"}
\\x6e3a31	\\x31	318046208	\N	\N
\\x6e3a3133	\\x3133	318242816	\N	\N
\\x6e3a3137	\\x3137	318308352	\N	\N
\\x6e3a3232	\\x3232	318373888	\N	\N
\\x6e3a3236	\\x3236	318439424	\N	\N
\\x6e3a35	\\x35	318111744	\N	\N
\\x6e3a39	\\x39	318177280	\N	\N
\\x713a676f6f64	\\x66696e65	320274432	\N	\N
\\x7b743a31307d61	\\x666c75736865643130	319946752	\N	\N
\\x7b743a31307d62	\\x666c75736865643130	319946753	\N	\N
\\x7b743a31347d61	\\x666c75736865643134	320012288	\N	\N
\\x7b743a31347d62	\\x666c75736865643134	320012289	\N	\N
\\x7b743a31387d61	\\x666c75736865643138	320077824	\N	\N
\\x7b743a31387d62	\\x666c75736865643138	320077825	\N	\N
\\x7b743a317d61	\\x666c757368656431	319750144	\N	\N
\\x7b743a317d62	\\x666c757368656431	319750145	\N	\N
\\x7b743a357d61	\\x666c757368656435	319815680	\N	\N
\\x7b743a357d62	\\x666c757368656435	319815681	\N	\N
\\x7b743a397d61	\\x666c757368656439	319881216	\N	\N
\\x7b743a397d62	\\x666c757368656439	319881217	\N	\N
\.


--
-- Data for Name: flush_state; Type: TABLE DATA; Schema: wb; Owner: -
--

COPY wb.flush_state (group_id, cluster_id, group_count, version_base, term, epoch, last_batch, fresh_as_of, quarantined, lost, recovering) FROM stdin;
0	8c71ecb7-d92d-416a-152b-22d2664982b2	3	0	2	3	4891	2026-12-25 23:38:16.410262+00	1	0	f
1	8c71ecb7-d92d-416a-152b-22d2664982b2	3	0	2	2	5004	2026-12-25 23:38:16.319214+00	0	0	f
2	8c71ecb7-d92d-416a-152b-22d2664982b2	3	0	2	2	5171	2026-12-25 23:38:16.314632+00	0	0	f
\.


--
-- Data for Name: mapping; Type: TABLE DATA; Schema: wb; Owner: -
--

COPY wb.mapping (id, pattern, table_schema, table_name, is_string, writes, creates, deletes, listed, columns, roles, fields, literals, key_types, declared_key_types, numbers, numbers_of, bytes, forgotten) FROM stdin;
1895304912782786	person:<id>	wb	person	f	t	t	t	f	{id,name,visits}	{key,fields,fields}	{id,name,visits}	{person:,""}	{int4}	{integer}	{1,2,3}	16505	246	0
\.


--
-- Data for Name: meta; Type: TABLE DATA; Schema: wb; Owner: -
--

COPY wb.meta (schema_version, readable_from, maps, maps_epochs) FROM stdin;
6	6	1798241884659124	{1,1,1}
\.


--
-- Data for Name: person; Type: TABLE DATA; Schema: wb; Owner: -
--

COPY wb.person (id, name, visits) FROM stdin;
0	Name 0	1
1	Name 1	1
5	Name 5	1
9	Name 9	1
10	Name 10	1
11	Name 11	1
14	Name 14	1
15	Name 15	1
18	Name 18	1
3	Name 3	1
4	Name 4	1
7	Name 7	1
8	Name 8	1
12	Name 12	1
16	Name 16	1
23	Name 23	1
27	Name 27	1
2	Name 2	1
6	Name 6	1
13	Name 13	1
17	Name 17	1
22	Name 22	1
26	Name 26	1
19	Name 19	1
20	Name 20	1
21	Name 21	1
24	Name 24	1
25	Name 25	1
28	Name 28	1
29	Name 29	1
\.


--
-- Data for Name: quarantine; Type: TABLE DATA; Schema: wb; Owner: -
--

COPY wb.quarantine (key, group_id, deleted, value, value_bytes, version, sqlstate, message, attempts, since, refused_at, fields) FROM stdin;
\\x713a626164	0	f	\\x706f69736f6e	6	320339968	23514	new row for relation "entry" violates check constraint "no_poison"; Failing row contains (\\x713a626164, \\x706f69736f6e, 320339968, null, null).	1	2026-12-25 23:38:16.307+00	2026-12-25 23:38:16.409+00	\N
\.


--
-- Name: entry entry_pkey; Type: CONSTRAINT; Schema: wb; Owner: -
--

ALTER TABLE ONLY wb.entry
    ADD CONSTRAINT entry_pkey PRIMARY KEY (key);


--
-- Name: flush_state flush_state_pkey; Type: CONSTRAINT; Schema: wb; Owner: -
--

ALTER TABLE ONLY wb.flush_state
    ADD CONSTRAINT flush_state_pkey PRIMARY KEY (group_id);


--
-- Name: mapping mapping_pattern_key; Type: CONSTRAINT; Schema: wb; Owner: -
--

ALTER TABLE ONLY wb.mapping
    ADD CONSTRAINT mapping_pattern_key UNIQUE (pattern);


--
-- Name: mapping mapping_pkey; Type: CONSTRAINT; Schema: wb; Owner: -
--

ALTER TABLE ONLY wb.mapping
    ADD CONSTRAINT mapping_pkey PRIMARY KEY (id);


--
-- Name: person person_pkey; Type: CONSTRAINT; Schema: wb; Owner: -
--

ALTER TABLE ONLY wb.person
    ADD CONSTRAINT person_pkey PRIMARY KEY (id);


--
-- Name: quarantine quarantine_pkey; Type: CONSTRAINT; Schema: wb; Owner: -
--

ALTER TABLE ONLY wb.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (key);


--
-- Name: entry_expires_at; Type: INDEX; Schema: wb; Owner: -
--

CREATE INDEX entry_expires_at ON wb.entry USING btree (expires_at) WHERE (expires_at IS NOT NULL);


--
-- Name: meta_has_one_row; Type: INDEX; Schema: wb; Owner: -
--

CREATE UNIQUE INDEX meta_has_one_row ON wb.meta USING btree ((true));


--
-- Name: quarantine_group_id; Type: INDEX; Schema: wb; Owner: -
--

CREATE INDEX quarantine_group_id ON wb.quarantine USING btree (group_id);


--
-- Name: person wbcache_changed; Type: TRIGGER; Schema: wb; Owner: -
--

CREATE TRIGGER wbcache_changed AFTER INSERT OR DELETE OR UPDATE ON wb.person FOR EACH ROW WHEN (((pg_trigger_depth() > 0) OR (current_setting('wbcache.flushing'::text, true) IS DISTINCT FROM 'on'::text))) EXECUTE FUNCTION wb.map_changed_1895304912782786();

ALTER TABLE wb.person ENABLE ALWAYS TRIGGER wbcache_changed;


--
-- Name: flush_state wbcache_maps; Type: TRIGGER; Schema: wb; Owner: -
--

CREATE TRIGGER wbcache_maps AFTER UPDATE OF last_batch ON wb.flush_state FOR EACH ROW WHEN ((current_setting('wbcache.flushing'::text, true) = 'on'::text)) EXECUTE FUNCTION wb.map_check_session();

ALTER TABLE wb.flush_state ENABLE ALWAYS TRIGGER wbcache_maps;


--
-- Name: person wbcache_truncated; Type: TRIGGER; Schema: wb; Owner: -
--

CREATE TRIGGER wbcache_truncated AFTER TRUNCATE ON wb.person FOR EACH STATEMENT EXECUTE FUNCTION wb.map_changed_1895304912782786();

ALTER TABLE wb.person ENABLE ALWAYS TRIGGER wbcache_truncated;


--
-- PostgreSQL database dump complete
--


