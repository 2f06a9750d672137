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
-- The function has no search_path of its own: users' triggers must find what they find in an ordinary batch.
CREATE FUNCTION wb.flush_isolate(p_keys bytea[], p_values bytea[], p_versions bigint[],
    p_expires timestamptz[], p_fields bytea[], p_deleted bytea[], p_refusals text, p_bad boolean,
    p_handful int, OUT tries int, OUT bad_keys bytea[], OUT bad_states text[], OUT bad_messages text[])
LANGUAGE plpgsql AS $$
DECLARE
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
                INSERT INTO wb.entry AS e (key, value, version, expires_at, fields)
                SELECT u.k, u.v, u.n, u.e, pg_catalog.convert_from(u.f, 'UTF8')::pg_catalog.jsonb
                  FROM unnest(p_keys, p_values, p_versions, p_expires, p_fields) AS u (k, v, n, e, f)
                ON CONFLICT (key) DO UPDATE SET value = excluded.value, version = excluded.version,
                    expires_at = excluded.expires_at, fields = excluded.fields;
            END IF;
            IF n > u THEN
                DELETE FROM wb.entry AS e WHERE e.key = ANY (p_deleted);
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
                    INSERT INTO wb.entry AS e (key, value, version, expires_at, fields)
                    VALUES (p_keys[i], p_values[i], p_versions[i], p_expires[i],
                        pg_catalog.convert_from(p_fields[i], 'UTF8')::pg_catalog.jsonb)
                    ON CONFLICT (key) DO UPDATE SET value = excluded.value, version = excluded.version,
                        expires_at = excluded.expires_at, fields = excluded.fields;
                ELSE
                    DELETE FROM wb.entry AS e WHERE e.key = p_deleted[i - u];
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
