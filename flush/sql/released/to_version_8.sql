-- Version 8: what a cluster needs to notice a loss and to come back after one; view entry_text; the record
-- of changes by others, which stays empty until no node of release 0.3 can run; merges and discards.
\ir version_8/change_tables.sql

-- wb.map gets more arguments. Its successor takes over its grants below.
ALTER FUNCTION wb.map RENAME TO map_7;
SET LOCAL check_function_bodies = off; -- table mapping gets its new columns last
\ir version_8/functions.sql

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
-- Where functions are granted one by one, the roles that may flush or map must also get the new ones.
DO $$
DECLARE
    home record := wb.map_home();
    command text;
BEGIN
    REVOKE EXECUTE ON FUNCTION wb.map FROM PUBLIC;
    FOR command IN
        SELECT format('ALTER %s %s.%s OWNER TO %s', kind, home.schema, name, home.nodes)
          FROM (VALUES ('TABLE', '{server_mark, change, change_state}'::text[]),
                       ('SEQUENCE', '{change_lease}'), ('VIEW', '{entry_text, entry_member}'),
                       ('FUNCTION', '{entry_escape, entry_text_rows, entry_changed, flush_advance_batch, '
                            'change_add, change_source, change_read, change_trim, change_keep, '
                            'map_create_trigger_function, map_replace_old_functions, upgrade_triggers, map, '
                            'map_check_merges, map_has_member_fields, map_needs_version_8, map_advice, '
                            'map_refuse_moved_counts, map_orphan_sql, '
                            'entry_member_rows, entry_refuse_rename, flush_insert_new, '
                            'suggest, map_suggestion, map_guess_columns, map_guess_shapes, map_guess_roles, '
                            'map_quote_word, map_quote_literal}'))
               AS objects (kind, names), unnest(names) AS name
        UNION ALL
        SELECT format('GRANT EXECUTE ON FUNCTION %s.%s TO %s', home.schema, name,
                   CASE WHEN a.grantee = 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END)
          FROM (VALUES ('flush_advance', '{flush_advance_batch, change_source, change_read, change_trim, '
                            'change_keep, flush_insert_new}'::text[]),
                       ('map_encode', '{map_has_member_fields, map_needs_version_8, map_orphan_sql}'),
                       ('entry_changed', '{entry_refuse_rename}'),
                       ('map_7', '{change_add, map_create_trigger_function, map_replace_old_functions, '
                            'upgrade_triggers, map, map_check_merges, map_advice, map_refuse_moved_counts, '
                            'suggest, map_suggestion, map_guess_columns, map_guess_shapes, map_guess_roles, '
                            'map_quote_word, map_quote_literal}'))
               AS objects (model, names), unnest(names) AS name,
               pg_proc, aclexplode(coalesce(proacl, acldefault('f', proowner))) AS a
         WHERE pronamespace = home.schema AND proname = model
        UNION ALL
        SELECT format('GRANT SELECT, INSERT, UPDATE, DELETE ON %1$s.change, %1$s.change_state TO %2$s; '
                   'GRANT SELECT, UPDATE ON %1$s.change_lease TO %2$s', home.schema, a.grantee::regrole)
          FROM pg_class, aclexplode(relacl) AS a
         WHERE oid = 'wb.flush_state'::regclass AND a.privilege_type = 'UPDATE' AND a.grantee <> 0
    LOOP
        EXECUTE command;
    END LOOP;
    PERFORM setval('wb.change_lease', -1), wb.map_replace_old_functions();
END
$$;

-- Late, because they lock readers out; in the order in which a batch locks the tables.
ALTER TABLE wb.flush_state ADD COLUMN adopting_nodes bigint[], ADD COLUMN progress bytea;
COMMENT ON COLUMN wb.flush_state.adopting_nodes IS
    'In the row of group 0: the nodes that last started with --adopt. While there is one, that flag does not '
    'take this database over. NULL: no node has told yet.';
COMMENT ON COLUMN wb.flush_state.progress IS
    'For nodes: which unflushed writes the batches up to last_batch have taken.';
\ir version_8/entry_triggers.sql
-- This also lets each call of a function of version 7 end before its inner function is gone: the caller has
-- read this table in its transaction.
ALTER TABLE wb.mapping ADD COLUMN merges jsonb NOT NULL DEFAULT '{}', ADD COLUMN from_zero text[],
    ADD COLUMN discards text[];
COMMENT ON COLUMN wb.mapping.merges IS 'By the name of a column: highest, lowest, once or nonnegative.';
COMMENT ON COLUMN wb.mapping.from_zero IS 'The counters whose DEFAULT new rows ignore. NULL: not chosen.';
COMMENT ON COLUMN wb.mapping.discards IS 'The refused rows that are given up. NULL: not chosen.';
DO $$
BEGIN
    DROP FUNCTION wb.map_7;
EXCEPTION WHEN dependent_objects_still_exist THEN
    NULL; -- A user's view or function calls it, and it still works.
END
$$;
UPDATE wb.meta SET schema_version = 8;
