-- Notify the nodes of the key of a row that others changed, in hexadecimal digits, or of '*' for any key. A
-- key that is longer than 1,024 bytes is not the cluster's, and would not fit into a notification.
CREATE FUNCTION wb.entry_changed() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF TG_OP = 'TRUNCATE' THEN
        PERFORM pg_notify('wbcache_wb', '*');
        RETURN NULL;
    END IF;
    IF TG_OP <> 'INSERT' AND octet_length(OLD.key) <= 1024 THEN
        PERFORM pg_notify('wbcache_wb', encode(OLD.key, 'hex'));
    END IF;
    IF TG_OP <> 'DELETE' AND octet_length(NEW.key) <= 1024 THEN
        PERFORM pg_notify('wbcache_wb', encode(NEW.key, 'hex'));
    END IF;
    RETURN NULL;
END
$$;

-- Start or stop notifying the nodes of changes by others. The triggers are ENABLE ALWAYS, because rows that
-- arrive by logical replication were changed by others, too.
CREATE FUNCTION wb.watch(p_on boolean) RETURNS text
LANGUAGE plpgsql STRICT SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    DROP TRIGGER IF EXISTS wbcache_changed ON wb.entry;
    DROP TRIGGER IF EXISTS wbcache_truncated ON wb.entry;
    IF p_on THEN
        CREATE TRIGGER wbcache_changed AFTER INSERT OR UPDATE OR DELETE ON wb.entry FOR EACH ROW
            WHEN (pg_catalog.current_setting('wbcache.flushing', true) IS DISTINCT FROM 'on')
            EXECUTE FUNCTION wb.entry_changed();
        CREATE TRIGGER wbcache_truncated AFTER TRUNCATE ON wb.entry FOR EACH STATEMENT
            EXECUTE FUNCTION wb.entry_changed();
        ALTER TABLE wb.entry ENABLE ALWAYS TRIGGER wbcache_changed;
        ALTER TABLE wb.entry ENABLE ALWAYS TRIGGER wbcache_truncated;
    END IF;
    PERFORM pg_notify('wbcache_wb', '*');
    RETURN CASE WHEN p_on
        THEN 'on: what others change in table entry is told to the nodes that have watch = true'
        ELSE 'off: nodes do not hear of what others change in table entry' END;
END
$$;
