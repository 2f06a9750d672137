-- Version 8: what a cluster needs to notice a loss and to come back after one; view entry_text.
\ir current/functions.sql

-- Version 7 had kept these functions of version 6, and called them from their successors.
DROP FUNCTION wb.map_column_problem_6, wb.map_encode_6, wb.map_facts_6, wb.map_fit_6, wb.map_items_6,
    wb.map_lacking_right_6, wb.map_problem_6, wb.map_row_sql_6, wb.map_slot_warnings_6, wb.map_store_6,
    wb.map_summary_6, wb.map_table_problem_6, wb.map_triggers_state_6, wb.map_warnings_6;

CREATE TABLE wb.server_mark (
    system_id bigint NOT NULL,
    timeline bigint NOT NULL,
    mark integer NOT NULL,
    PRIMARY KEY (system_id, timeline));
COMMENT ON TABLE wb.server_mark IS 'Tells servers apart that have the same system identifier and timeline.';

-- The role that migrates may be another one than the nodes'. Give what is new to the owner of table meta.
-- Where functions are granted one by one, the roles that may flush must also get the new function for that.
DO $$
DECLARE
    home record := wb.map_home();
    command text;
BEGIN
    FOR command IN
        SELECT format('ALTER %s %s.%s OWNER TO %s', kind, home.schema, name, home.nodes)
          FROM (VALUES ('TABLE', 'server_mark'), ('VIEW', 'entry_text'), ('FUNCTION', 'entry_escape'),
                       ('FUNCTION', 'entry_text_rows'), ('FUNCTION', 'flush_advance_batch'))
               AS objects (kind, name)
        UNION ALL
        SELECT format('GRANT EXECUTE ON FUNCTION %s.flush_advance_batch TO %s', home.schema,
                   CASE WHEN a.grantee = 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END)
          FROM pg_proc, aclexplode(coalesce(proacl, acldefault('f', proowner))) AS a
         WHERE pronamespace = home.schema AND proname = 'flush_advance'
    LOOP
        EXECUTE command;
    END LOOP;
END
$$;

-- Late, because they lock readers out; in the order in which a batch locks the tables.
ALTER TABLE wb.flush_state ADD COLUMN adopting_nodes bigint[], ADD COLUMN progress bytea;
COMMENT ON COLUMN wb.flush_state.adopting_nodes IS
    'In the row of group 0: the nodes that last started with --adopt. While there is one, that flag does not '
    'take this database over. NULL: no node has told yet.';
COMMENT ON COLUMN wb.flush_state.progress IS
    'For nodes: which unflushed writes the batches up to last_batch have taken.';
-- A call of a function of version 7 must end before its inner function is gone. Each caller has read this
-- table in its transaction.
LOCK TABLE wb.mapping IN ACCESS EXCLUSIVE MODE;
UPDATE wb.meta SET schema_version = 8;
