-- Triggers fire in the order of their names, so this one comes before wbcache_commit.
CREATE CONSTRAINT TRIGGER wbcache_arrivals AFTER INSERT ON wb.mapping INITIALLY DEFERRED FOR EACH ROW
    WHEN (pg_catalog.current_setting('wbcache.mapping', true) = 'on') EXECUTE FUNCTION wb.map_move_arrivals();
