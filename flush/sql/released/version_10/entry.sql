-- Table entry: writes that the database may refuse, and changes by others.

-- Called before a set, sorted set or list is written to table entry, because a node for a version below 7
-- would read it as a hash. Returns true.
CREATE OR REPLACE FUNCTION wb.flush_uses_types() RETURNS boolean
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF (SELECT readable_from FROM wb.meta) < 7 THEN
        UPDATE wb.meta SET readable_from = 7 WHERE readable_from < 7;
    END IF;
    RETURN true;
END
$$;

-- Write a batch's rows, and spare those with p_new the cost of ON CONFLICT. If one of them exists after all,
-- all rows are upserted. Users' triggers need the session's search_path, so every name has its schema.
CREATE OR REPLACE FUNCTION wb.flush_insert_new(p_keys bytea[], p_values bytea[], p_versions bigint[],
    p_expires timestamptz[], p_fields bytea[], p_new boolean[]) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    BEGIN
        INSERT INTO wb.entry (key, value, version, expires_at, fields, type)
        SELECT u.k, CASE WHEN u.f IS NULL THEN u.v END, u.n, u.e,
               pg_catalog.convert_from(u.f, 'UTF8')::pg_catalog.jsonb,
               CASE WHEN u.f IS NULL OR u.v IS NULL THEN NULL
                    WHEN (SELECT wb.flush_uses_types()) THEN pg_catalog.convert_from(u.v, 'UTF8') END
          FROM (SELECT pg_catalog.unnest(p_keys), pg_catalog.unnest(p_values), pg_catalog.unnest(p_versions),
                       pg_catalog.unnest(p_expires), pg_catalog.unnest(p_fields), pg_catalog.unnest(p_new))
               AS u (k, v, n, e, f, is_new)
         WHERE u.is_new;
        IF true OPERATOR(pg_catalog.=) ALL (p_new) THEN
            RETURN;
        END IF;
    EXCEPTION WHEN unique_violation THEN
        p_new := NULL;
    END;
    INSERT INTO wb.entry AS e (key, value, version, expires_at, fields, type)
    SELECT u.k, CASE WHEN u.f IS NULL THEN u.v END, u.n, u.e,
           pg_catalog.convert_from(u.f, 'UTF8')::pg_catalog.jsonb,
           CASE WHEN u.f IS NULL OR u.v IS NULL THEN NULL
                WHEN (SELECT wb.flush_uses_types()) THEN pg_catalog.convert_from(u.v, 'UTF8') END
      FROM (SELECT pg_catalog.unnest(p_keys), pg_catalog.unnest(p_values), pg_catalog.unnest(p_versions),
                   pg_catalog.unnest(p_expires), pg_catalog.unnest(p_fields), pg_catalog.unnest(p_new))
           AS u (k, v, n, e, f, is_new)
     WHERE u.is_new IS NOT TRUE
    ON CONFLICT (key) DO UPDATE SET value = excluded.value, version = excluded.version,
        expires_at = excluded.expires_at, fields = excluded.fields, type = excluded.type;
END
$$;

-- Write a batch's rows, except those that the database refuses, and return these with their errors. An error
-- whose SQLSTATE does not match p_refusals is not a row's own, and is raised.
--
-- Bisection: write the whole range; if that fails, do each half by itself.
--   * p_bad: the range is known to hold a bad row (a larger range failed, and its other half had none), so it
--     is not tried as a whole.
--   * At most p_handful rows are tried one by one: halving them takes no fewer tries.
--   * A single row is always tried, because its own error is the true one: a row that failed together with
--     others may pass alone.
--   * If more than one row in 16 of the left half is bad (and more than one row), bad rows are dense, and the
--     right half is tried row by row.
-- So one bad row in 1,000 costs at most 20 tries more than the first.
--
-- The halves are passed as arrays of their own, because a slice costs as much as the array that it is cut
-- from. The JSON becomes jsonb only here, so that a character that the database's encoding lacks is an error
-- of its row. p_fields is empty if the batch has no hash.
--
-- Only the writes run with the session's search_path, which users' triggers need; all their names are
-- qualified. Types are passed as for SCHEMA_UPSERT_TYPED.
CREATE OR REPLACE FUNCTION wb.flush_isolate(p_keys bytea[], p_values bytea[], p_versions bigint[],
    p_expires timestamptz[], p_fields bytea[], p_deleted bytea[], p_refusals text, p_bad boolean,
    p_handful int, OUT tries int, OUT bad_keys bytea[], OUT bad_states text[], OUT bad_messages text[])
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    u int := cardinality(p_keys);
    n int := u + cardinality(p_deleted);
    m int := (n + 1) / 2;
    d int := greatest((n + 1) / 2 - u, 0);
    upserts boolean := u > 0;
    deletes boolean := n > u;
    row_key bytea;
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
            SET LOCAL search_path TO DEFAULT;
            IF upserts THEN
                INSERT INTO wb.entry AS e (key, value, version, expires_at, fields, type)
                SELECT u.k, CASE WHEN u.f IS NULL THEN u.v END, u.n, u.e,
                       pg_catalog.convert_from(u.f, 'UTF8')::pg_catalog.jsonb,
                       CASE WHEN u.f IS NULL OR u.v IS NULL THEN NULL
                            WHEN (SELECT wb.flush_uses_types()) THEN pg_catalog.convert_from(u.v, 'UTF8') END
                  FROM unnest(p_keys, p_values, p_versions, p_expires, p_fields) AS u (k, v, n, e, f)
                ON CONFLICT (key) DO UPDATE SET value = excluded.value, version = excluded.version,
                    expires_at = excluded.expires_at, fields = excluded.fields, type = excluded.type;
            END IF;
            IF deletes THEN
                DELETE FROM wb.entry AS e WHERE e.key OPERATOR(pg_catalog.=) ANY (p_deleted);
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
            upserts := i <= u;
            row_key := CASE WHEN upserts THEN p_keys[i] ELSE p_deleted[i - u] END;
            BEGIN
                SET LOCAL search_path TO DEFAULT;
                IF upserts THEN
                    INSERT INTO wb.entry AS e (key, value, version, expires_at, fields, type)
                    VALUES (row_key, CASE WHEN p_fields[i] IS NULL THEN p_values[i] END, p_versions[i],
                        p_expires[i], pg_catalog.convert_from(p_fields[i], 'UTF8')::pg_catalog.jsonb,
                        CASE WHEN p_fields[i] IS NULL OR p_values[i] IS NULL THEN NULL
                             WHEN wb.flush_uses_types() THEN pg_catalog.convert_from(p_values[i], 'UTF8') END)
                    ON CONFLICT (key) DO UPDATE SET value = excluded.value, version = excluded.version,
                        expires_at = excluded.expires_at, fields = excluded.fields, type = excluded.type;
                ELSE
                    DELETE FROM wb.entry AS e WHERE e.key OPERATOR(pg_catalog.=) row_key;
                END IF;
                SET LOCAL search_path = pg_catalog, pg_temp;
            EXCEPTION WHEN OTHERS OR assert_failure THEN
                GET STACKED DIAGNOSTICS state = RETURNED_SQLSTATE, words = MESSAGE_TEXT,
                    detail = PG_EXCEPTION_DETAIL;
                IF state NOT SIMILAR TO p_refusals THEN
                    RAISE;
                END IF;
                bad_keys := array_append(bad_keys, row_key);
                bad_states := array_append(bad_states, state);
                bad_messages := array_append(bad_messages,
                    left(concat_ws('; ', words, nullif(detail, '')), 500));
            END;
        END LOOP;
        RETURN;
    END IF;
    SELECT * INTO l FROM wb.flush_isolate(p_keys[:m], p_values[:m], p_versions[:m], p_expires[:m],
        p_fields[:m], p_deleted[:d], p_refusals, false, p_handful);
    dense := cardinality(l.bad_keys) > greatest(m / 16, 1);
    SELECT * INTO r FROM wb.flush_isolate(p_keys[m + 1:], p_values[m + 1:], p_versions[m + 1:],
        p_expires[m + 1:], p_fields[m + 1:], p_deleted[d + 1:], p_refusals, dense OR l.bad_keys = '{}',
        CASE WHEN dense THEN n ELSE p_handful END);
    tries := tries + l.tries + r.tries;
    bad_keys := l.bad_keys || r.bad_keys;
    bad_states := l.bad_states || r.bad_states;
    bad_messages := l.bad_messages || r.bad_messages;
END
$$;

-- Report what others change. Names have their schema, as in wb.change_add. Anybody can put this function on a
-- table of their own, where the cast of another type of key would run their code with the owner's rights.
CREATE OR REPLACE FUNCTION wb.entry_changed() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
DECLARE
    counter pg_catalog.text := pg_catalog.concat('wbcache.changes_', TG_RELID);
    reported boolean;
BEGIN
    IF pg_catalog.oideq(pg_catalog.pg_typeof(NEW.key), 'pg_catalog.bytea'::pg_catalog.regtype)
       AND pg_catalog.texteq(pg_catalog.current_setting(counter, true), 'all') IS NOT TRUE THEN
        reported := wb.change_add(0, counter, OLD.key, NEW.key);
    END IF;
    RETURN NULL;
END
$$;

-- Start or stop reporting changes by others. The triggers are ENABLE ALWAYS, because rows that arrive by
-- logical replication were changed by others, too. '*' has the nodes look at the triggers at once.
CREATE OR REPLACE FUNCTION wb.watch(p_on boolean) RETURNS text
LANGUAGE plpgsql STRICT SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    DROP TRIGGER IF EXISTS wbcache_changed ON wb.entry;
    DROP TRIGGER IF EXISTS wbcache_truncated ON wb.entry;
    IF p_on THEN
        CREATE TRIGGER wbcache_changed AFTER INSERT OR UPDATE OR DELETE ON wb.entry FOR EACH ROW
            WHEN (pg_catalog.current_setting('wbcache.flushing', true) IS DISTINCT FROM 'on')
            EXECUTE FUNCTION wb.entry_changed();
        CREATE TRIGGER wbcache_truncated AFTER TRUNCATE ON wb.entry FOR EACH STATEMENT
            EXECUTE FUNCTION wb.entry_changed();
        ALTER TABLE wb.entry ENABLE ALWAYS TRIGGER wbcache_changed;
        ALTER TABLE wb.entry ENABLE ALWAYS TRIGGER wbcache_truncated;
    END IF;
    PERFORM pg_notify('wbcache_wb', '*');
    RETURN CASE WHEN p_on
        THEN 'on: what others change in table entry is told to the nodes that have watch = true'
        ELSE 'off: nodes do not hear of what others change in table entry' END;
END
$$;
COMMENT ON FUNCTION wb.watch(boolean) IS
    'Have the nodes hear of what others change in table entry, or not.';

-- The anchor of a large value names its key, behind 16 bytes (node/state/values/large_value.h). If the head
-- is not there, the sweep deletes the members, and so would rob a renamed or copied head.
CREATE OR REPLACE FUNCTION wb.entry_refuse_rename() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF OLD.key <> NEW.key OR EXISTS (
        SELECT FROM wb.entry AS anchor
         WHERE anchor.key = overlay(wb.entry_bucket(NEW.fields, NULL) PLACING 'a'::bytea FROM 8)
           AND substr(anchor.value, 17) <> NEW.key) THEN
        RAISE EXCEPTION 'key % would lose the members of its value above 1 MiB', encode(NEW.key, 'escape')
            USING ERRCODE = 'feature_not_supported', HINT = 'Use the Redis command RENAME or COPY.';
    END IF;
    RETURN NULL;
END
$$;

-- A part may go only together with its head, or after it. If a statement deletes the anchor, too, the call
-- for the anchor decides.
CREATE OR REPLACE FUNCTION wb.entry_guard_part() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    id bytea := substr(OLD.key, 9, 20);
    anchor bytea := '~part~:a'::bytea || id || '00000000'::bytea;
    owner bytea := substr(CASE WHEN OLD.key = anchor THEN OLD.value
                               ELSE (SELECT value FROM wb.entry WHERE key = anchor) END, 17);
BEGIN
    IF (OLD.key, OLD.value, OLD.fields, OLD.type, OLD.expires_at)
       IS DISTINCT FROM (NEW.key, NEW.value, NEW.fields, NEW.type, NEW.expires_at) AND EXISTS (
        SELECT FROM wb.entry
         WHERE key = owner AND type LIKE 'large %' AND substr(wb.entry_bucket(fields, NULL), 9, 20) = id) THEN
        RAISE EXCEPTION 'key % would lose members of its value above 1 MiB', encode(owner, 'escape')
            USING ERRCODE = 'feature_not_supported', HINT = 'Add: AND key NOT LIKE ''~part~:%''.';
    END IF;
    RETURN NULL;
END
$$;

-- The nodes find leftover buckets by their anchors, which a restore could lose before level 7. An anchor that
-- names itself has no head.
CREATE OR REPLACE FUNCTION wb.anchor_parts() RETURNS bigint
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
WITH RECURSIVE walk (key) AS (
    SELECT '~part~:b/'::bytea
    UNION ALL
    SELECT (SELECT e.key FROM wb.entry AS e
             WHERE e.key > greatest(walk.key, substr(walk.key, 1, 28) || 'g'::bytea) AND e.key < '~part~:c'
             ORDER BY e.key LIMIT 1)
      FROM walk WHERE key IS NOT NULL),
lacking AS (
    SELECT substr(key, 1, 28) AS prefix, anchor, substr(key, 29) AS first
      FROM walk, LATERAL (SELECT '~part~:a'::bytea || substr(key, 9, 20) || '00000000'::bytea) AS a (anchor)
     WHERE wb.entry_is_part(key)
       AND NOT EXISTS (SELECT FROM wb.entry AS e WHERE e.key = anchor)),
head AS MATERIALIZED (
    SELECT key, substr(wb.entry_bucket(fields, NULL), 1, 28) AS prefix FROM wb.entry
     WHERE type LIKE 'large %' AND EXISTS (SELECT FROM lacking)),
added AS (
    INSERT INTO wb.entry (key, value, version)
    SELECT anchor,
           first || convert_to(lpad(to_hex(last + 1), 8, '0'), 'UTF8') || coalesce(head.key, anchor), 1
      FROM lacking LEFT JOIN head USING (prefix), LATERAL (
           SELECT ('x' || encode(substr(e.key, 29), 'escape'))::bit(32)::int FROM wb.entry AS e
            WHERE e.key < prefix || 'g'::bytea AND wb.entry_is_part(e.key) ORDER BY e.key DESC LIMIT 1)
           AS l (last)
        ON CONFLICT DO NOTHING RETURNING key)
SELECT count(*) FROM added
$$;
COMMENT ON FUNCTION wb.anchor_parts IS 'Let the nodes find the parts of large values that have no anchor.';
