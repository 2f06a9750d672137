-- Keeps each mapper to its own tables: see rights.sql.
CREATE TRIGGER wbcache_guard BEFORE INSERT OR UPDATE OR DELETE ON wb.mapping FOR EACH ROW
    EXECUTE FUNCTION wb.map_guard();
