-- No batch is written under other mappings than those that its connection read with the fence.

CREATE OR REPLACE FUNCTION wb.check_unchanged(p_generation bigint, p_ids bigint[], p_facts bigint[])
RETURNS void LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    m wb.mapping;
BEGIN
    IF (SELECT maps FROM wb.meta) IS DISTINCT FROM p_generation THEN
        RAISE EXCEPTION 'the mappings have changed' USING ERRCODE = 'WB004';
    END IF;
    FOR i IN 1 .. cardinality(p_ids) LOOP
        SELECT * INTO m FROM wb.mapping WHERE id = p_ids[i];
        IF NOT FOUND THEN
            RAISE EXCEPTION 'the mappings have changed' USING ERRCODE = 'WB004';
        ELSIF hashtextextended(wb.map_facts(m, quote_ident(current_user)::regrole)::text, 0)
              IS DISTINCT FROM p_facts[i] THEN
            RAISE EXCEPTION 'table % has changed', wb.map_table_name(m) USING ERRCODE = 'WB004';
        END IF;
    END LOOP;
EXCEPTION WHEN internal_error THEN -- what a default names was dropped at this moment
    RAISE EXCEPTION 'a mapped table has changed: %', SQLERRM USING ERRCODE = 'WB004';
END
$$;
COMMENT ON FUNCTION wb.check_unchanged IS
    'For nodes: raise WB004 if the generation, or the table of one of these mappings, has changed.';

-- The versions of the catalog's rows for a type, its labels, and the types that it is made of.
CREATE OR REPLACE FUNCTION wb.map_type_versions(p_type oid) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (SELECT concat(xmin, ARRAY(SELECT xmin FROM pg_enum WHERE enumtypid = p_type),
                       CASE WHEN inner_type <> 0 THEN wb.map_type_versions(inner_type) END)
              FROM pg_type, greatest(typbasetype, typelem) AS inner_type WHERE oid = p_type);
END
$$;

-- The same for the partitions and heirs of a table.
CREATE OR REPLACE FUNCTION wb.map_children_versions(p_table oid) RETURNS text
LANGUAGE plpgsql STABLE SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN ARRAY(SELECT (SELECT concat(xmin, ARRAY(SELECT xmin FROM pg_trigger WHERE tgrelid = inhrelid),
                                    CASE WHEN relhassubclass THEN wb.map_children_versions(oid) END)
                           FROM pg_class WHERE oid = inhrelid)
                   FROM pg_inherits WHERE inhparent = p_table);
END
$$;

-- check_unchanged costs as much as 100 rows for each table. So the session remembers the versions of each
-- table's rows in the catalog, and checks only tables whose versions differ, or whose oid is given as 0. The
-- generation counts as a version: wb.unmap may have committed while the batch waited for the table.
--
-- Only heartbeats (p_widely) look at types, partitions and rights. Row-level security cannot wait for them:
-- a write to a hidden row would be dropped. Built-in types have oids below 16384.
CREATE OR REPLACE FUNCTION wb.check_altered(p_generation bigint, p_ids bigint[], p_facts bigint[],
    p_tables bigint[], p_widely boolean) RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp SET plan_cache_mode = force_generic_plan
SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
    t record;
BEGIN
    FOR t IN
        SELECT i, concat('wbcache.checked_', p_widely, p_ids[i]) AS setting, (
            SELECT concat(c.oid::regclass, c.xmin, (SELECT maps FROM wb.meta),
                ARRAY(SELECT CASE WHEN p_widely AND atttypid >= 16384
                                  THEN xmin || wb.map_type_versions(atttypid) ELSE xmin::text END
                        FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0),
                ARRAY(SELECT xmin FROM pg_attrdef WHERE adrelid = c.oid),
                ARRAY(SELECT xmin FROM pg_index WHERE indrelid = c.oid),
                ARRAY(SELECT xmin FROM pg_trigger WHERE tgrelid = c.oid),
                CASE WHEN row_security_active(c.oid) THEN ARRAY(
                    SELECT concat(xmin, CASE WHEN r <> 0 THEN pg_has_role(r, 'USAGE') END)
                      FROM pg_policy, unnest(polroles) AS r WHERE polrelid = c.oid) END,
                CASE WHEN p_widely THEN concat(has_schema_privilege(relnamespace, 'USAGE'),
                    has_any_column_privilege(c.oid, 'SELECT'),
                    (SELECT forgotten FROM wb.mapping WHERE id = p_ids[i]),
                    CASE WHEN relhassubclass THEN wb.map_children_versions(c.oid) END) END)
              FROM pg_class AS c WHERE c.oid = p_tables[i]::oid) AS versions
          FROM generate_subscripts(p_ids, 1) AS i
    LOOP
        CONTINUE WHEN t.versions = current_setting(t.setting, true);
        PERFORM wb.check_unchanged(p_generation, ARRAY[p_ids[t.i]], ARRAY[p_facts[t.i]]);
        IF t.versions IS NOT NULL THEN
            PERFORM set_config(t.setting, t.versions, false);
        END IF;
    END LOOP;
END
$$;
COMMENT ON FUNCTION wb.check_altered IS 'For nodes: check_unchanged, for the tables that may have changed.';

-- SCHEMA_OPEN_MAPS leaves the generation in the session, unless it is 0.
CREATE OR REPLACE FUNCTION wb.map_check_session() RETURNS trigger
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    PERFORM wb.check_unchanged(
        coalesce(nullif(current_setting('wbcache.maps', true), '')::bigint, 0), '{}', '{}');
    RETURN NULL;
END
$$;

-- Make the batches that begin after this transaction fail until they have acquired the fence again.
--
-- The check is a trigger behind flush_advance, so a database that never had a mapping does not pay for it.
CREATE OR REPLACE FUNCTION wb.map_next_generation() RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF NOT EXISTS (SELECT FROM pg_trigger WHERE tgname = 'wbcache_maps'
                      AND tgrelid = format('%s.flush_state', (wb.map_home()).schema)::regclass) THEN
        CREATE TRIGGER wbcache_maps AFTER UPDATE OF last_batch ON wb.flush_state FOR EACH ROW
            WHEN (current_setting('wbcache.flushing', true) = 'on') EXECUTE FUNCTION wb.map_check_session();
        ALTER TABLE wb.flush_state ENABLE ALWAYS TRIGGER wbcache_maps;
    END IF;
    UPDATE wb.meta SET readable_from = greatest(readable_from, 6),
           maps = greatest(maps + 1, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint),
           maps_epochs = ARRAY(SELECT epoch FROM wb.flush_state ORDER BY group_id);
    PERFORM pg_notify('wbcache_wb', '*');
END
$$;

CREATE OR REPLACE FUNCTION wb.map_keep_older_nodes_out(m wb.mapping) RETURNS void
LANGUAGE sql SET search_path = pg_catalog, pg_temp AS $$
UPDATE wb.meta
   SET readable_from = greatest(readable_from,
       CASE WHEN m.max_age_ms IS NOT NULL THEN 10 WHEN wb.map_has_follows(m) THEN 9
            WHEN wb.map_needs_version_8(m) THEN 8 ELSE 7 END)
 WHERE m.max_age_ms IS NOT NULL OR wb.map_needs_version_8(m)
    OR wb.map_needs_version_7(m, wb.map_facts(m, (wb.map_home()).nodes))
$$;

-- A node with a key filter takes the keys of a mapping that it does not know yet for new keys. So wait until
-- the leases of all filters have ended (node/group/database/key_lease.h). A node marks its session with the
-- first advisory lock, and gets no lease while a transaction has the second.
CREATE OR REPLACE FUNCTION wb.map_await_leases() RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    meta oid := (SELECT tableoid FROM wb.meta);
    waited boolean := EXISTS (SELECT FROM pg_locks
        WHERE locktype = 'advisory' AND (classid, objid, pid) = (2002939698, meta, pg_backend_pid()));
BEGIN
    PERFORM pg_advisory_xact_lock(2002939698, meta::int4);
    IF NOT waited AND EXISTS (SELECT FROM pg_locks
        WHERE locktype = 'advisory' AND (classid, objid) = (2002939697, meta)) THEN
        PERFORM pg_sleep(0.3);
    END IF;
END
$$;
