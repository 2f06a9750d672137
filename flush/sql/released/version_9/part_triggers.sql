-- Keeps other programs from changing the parts of large values.
CREATE TRIGGER wbcache_parts AFTER UPDATE OR DELETE ON wb.entry FOR EACH ROW
    WHEN (OLD.key >= '~part~:a' AND OLD.key < '~part~:c'
          AND pg_catalog.current_setting('wbcache.flushing', true) IS DISTINCT FROM 'on')
    EXECUTE FUNCTION wb.entry_guard_part();
