-- Keeps each mapper to its own tables: see rights.sql.
CREATE TRIGGER wbcache_guard BEFORE INSERT OR UPDATE OR DELETE ON wb.mapping FOR EACH ROW
    EXECUTE FUNCTION wb.map_guard();

-- Only after wb.map_begin_change: a restore or a subscription brings the generation along.
CREATE CONSTRAINT TRIGGER wbcache_commit AFTER INSERT OR DELETE ON wb.mapping INITIALLY DEFERRED FOR EACH ROW
    WHEN (pg_catalog.current_setting('wbcache.mapping', true) = 'on') EXECUTE FUNCTION wb.map_commit();
ALTER TABLE wb.mapping ENABLE ALWAYS TRIGGER wbcache_commit;
