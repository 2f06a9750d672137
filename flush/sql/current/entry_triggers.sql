-- The triggers that table entry always has.
CREATE TRIGGER wbcache_renamed AFTER UPDATE OF key ON wb.entry FOR EACH ROW
    WHEN (OLD.key <> NEW.key AND OLD.fields IS NOT NULL AND OLD.type LIKE 'large %')
    EXECUTE FUNCTION wb.entry_refuse_rename();
