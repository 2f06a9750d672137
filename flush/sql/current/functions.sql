-- All functions and views, for a new schema and for a migrated one. PostgreSQL checks a view or a function in
-- LANGUAGE sql when it is created, so what those use comes first.
\ir fence.sql
\ir dropped.sql
\ir changes.sql
\ir entry_text.sql
\ir entry.sql
\ir maps/common.sql
\ir maps/patterns.sql
\ir maps/arguments.sql
\ir maps/facts.sql
\ir maps/refusals.sql
\ir maps/sequences.sql
\ir maps/discards.sql
\ir maps/dropped_sql.sql
\ir maps/apply_dropped.sql
\ir maps/time_zone.sql
\ir maps/warnings.sql
\ir maps/encode.sql
\ir maps/generation.sql
\ir maps/rows.sql
\ir maps/triggers.sql
\ir maps/move.sql
\ir maps/status.sql
\ir maps/map.sql
\ir maps/suggest.sql
\ir empty.sql
\ir rights.sql
