-- The triggers that table entry always has.
CREATE TRIGGER wbcache_renamed AFTER INSERT OR UPDATE OF key, fields ON wb.entry FOR EACH ROW
    WHEN (NEW.fields IS NOT NULL AND NEW.type LIKE 'large %'
          AND pg_catalog.current_setting('wbcache.flushing', true) IS DISTINCT FROM 'on')
    EXECUTE FUNCTION wb.entry_refuse_rename();
