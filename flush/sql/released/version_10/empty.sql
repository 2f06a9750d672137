-- Make a schema without rows a new one: after it was created, or loaded from pg_dump --schema-only. Such a
-- dump has the triggers of mappings, but not the mappings. While a full dump is being loaded, the tables are
-- empty, too, but their indexes are missing.
--
-- Functions raise readable_from when a feature is first used that older nodes would mishandle.
CREATE OR REPLACE FUNCTION wb.begin_if_empty() RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET client_min_messages = warning AS $$
DECLARE
    stale regprocedure;
BEGIN
    IF EXISTS (SELECT FROM wb.meta) OR EXISTS (SELECT FROM wb.mapping)
       OR to_regclass('wb.meta_has_one_row') IS NULL THEN
        RETURN;
    ELSIF NOT pg_has_role(wb.map_owner(), 'USAGE') THEN
        PERFORM wb.map_refuse('the schema is from a dump without data: as role %s, run SELECT %s()',
            wb.map_owner()::text, 'wb.begin_if_empty');
    ELSIF EXISTS (SELECT FROM wb.flush_state) THEN
        RETURN;
    END IF;
    INSERT INTO wb.meta (schema_version, readable_from, maps) VALUES (10, 5, 0) ON CONFLICT DO NOTHING;
    FOR stale IN SELECT oid FROM pg_proc WHERE FOUND AND pronamespace = (wb.map_home()).schema
                    AND proname ~ '^map_changed_[0-9]+$' LOOP
        EXECUTE format('DROP FUNCTION %s CASCADE', stale);
    END LOOP;
END
$$;
