-- The function of version_4/flush_isolate.sql, which explains it, with a search_path of its own. Only its
-- writes run with the session's path, which users' triggers need; all their names are qualified. It takes
-- types as SCHEMA_UPSERT_TYPED does.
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
