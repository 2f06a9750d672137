-- A new schema, which exists and is empty. The first node that claims the database runs this.
\ir tables.sql
\ir change_tables.sql
\ir dropped_tables.sql
\ir start_table.sql
\ir fact_types.sql
\ir move_types.sql
\ir functions.sql
\ir own_dropped.sql
\ir entry_triggers.sql
\ir part_triggers.sql
\ir rights_triggers.sql
\ir move_triggers.sql
DO $$ BEGIN PERFORM wb.begin_if_empty(); END $$;
