-- What wbdev adds to the cache's schema, so that any SQL client can wait for the mappings. A call leaves a
-- row in wbdev_calls. wbdev then runs its file of mappings, waits for the nodes, and answers in that row.
CREATE TABLE IF NOT EXISTS wb.wbdev_calls (
    id bigint PRIMARY KEY,
    error text -- NULL: not answered yet; empty: the nodes use the mappings
);

CREATE OR REPLACE PROCEDURE wb.wbdev_await_maps() LANGUAGE plpgsql AS $$
DECLARE
    own bigint := txid_current();
    began timestamptz := clock_timestamp();
    patience interval := '3 s';
    answer text;
BEGIN
    INSERT INTO wb.wbdev_calls VALUES (own, NULL) ON CONFLICT (id) DO UPDATE SET error = NULL;
    WHILE answer IS NULL AND clock_timestamp() < began + patience LOOP
        PERFORM FROM pg_locks -- of a wbdev that runs; its file of mappings may take long
         WHERE locktype = 'advisory' AND granted
           AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
           AND (classid::bigint << 32) | objid::bigint = hashtextextended('wbdev @', 0);
        IF FOUND THEN
            patience := least(clock_timestamp() - began + interval '3 s', '100 s');
        END IF;
        COMMIT;
        PERFORM pg_sleep(0.02);
        SELECT error INTO answer FROM wb.wbdev_calls WHERE id = own;
    END LOOP;
    DELETE FROM wb.wbdev_calls WHERE id = own;
    COMMIT;
    IF answer IS NULL THEN
        RAISE 'no wbdev has answered. Does one run on the database %?', current_database();
    ELSIF answer <> '' THEN
        RAISE 'wbdev: %', answer;
    END IF;
    SELECT string_agg(format('%s (%s)', pattern, broken), ', ') INTO answer FROM wb.maps
     WHERE broken IS NOT NULL;
    IF answer IS NOT NULL THEN
        RAISE 'these mappings do not fit their tables: %. Map them again, or unmap them', answer;
    END IF;
END
$$;
