-- The transactions that write batches, behind the fence.

-- SCHEMA_BEGIN
-- The snapshot of a higher isolation level would hide what the fence waited for.
BEGIN ISOLATION LEVEL READ COMMITTED;

-- SCHEMA_COMMIT
COMMIT;

-- SCHEMA_ADVANCE
-- $1 int4: group_id, $2 uuid: cluster_id, $3 int4: group_count, $4 int8: epoch, $5 int8: advisory lock,
-- $6 int8: the batch before, $7 int8: this batch (the same as $6 in a fence heartbeat),
-- $8 timestamptz: fresh_as_of (NULL: unchanged), $9 int8: quarantined, $10 int8: lost, $11 bool: recovering
-- -> the server's clock timestamptz
SELECT wb.flush_advance($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11);

-- SCHEMA_ADVANCE_BATCH
-- From version 8 on: as SCHEMA_ADVANCE, and $12 bytea: the batch's record (proto/progress.h)
SELECT wb.flush_advance_batch($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12);

-- SCHEMA_CONFIRM_RESTING
-- The fence heartbeat of other groups: see struct flush_resting. It waits for no row, so that a locked one
-- stops its own group only. The advisory locks are for SCHEMA_END_HOLDERS. Two senders can commit out of
-- order, so fresh_as_of only moves forward. The row is written even if that stands still, as in a pause: by
-- its xmin, a rescue or a recovery sees that the group is running.
-- $1 uuid: cluster_id, $2 int4: group_count, $3 to $10 int8[] and $11, $12 timestamptz[]: the columns of r
-- -> for each confirmed group: its place in the arrays, from 1, int8; the server's start timestamptz
WITH same AS (
    SELECT r.* FROM wb.flush_state AS f
      JOIN UNNEST($3, $4, $5, $6, $7, $8, $9, $10, $11, $12) WITH ORDINALITY
           AS r (group_id, term, epoch, last_batch, quarantined, lost, recovering, mark, server, fresh, place)
           ON (f.group_id, f.term, f.epoch, f.last_batch, f.quarantined, f.lost)
              = (r.group_id, r.term, r.epoch, r.last_batch, r.quarantined, r.lost)
     WHERE f.cluster_id = $1 AND f.group_count = $2 AND f.recovering = (r.recovering = 1)
       AND coalesce(r.server = pg_catalog.pg_postmaster_start_time(), true)
       FOR NO KEY UPDATE OF f SKIP LOCKED),
moved AS (
    UPDATE wb.flush_state AS f SET fresh_as_of = greatest(f.fresh_as_of, same.fresh) FROM same
     WHERE f.group_id = same.group_id)
SELECT place, pg_catalog.pg_postmaster_start_time(), pg_catalog.pg_try_advisory_xact_lock_shared(mark)
  FROM same;

-- SCHEMA_UPSERT
-- Write strings. No condition on the version: the fence puts the transactions in order.
-- $1 bytea[]: keys, $2 bytea[]: values, $3 int8[]: versions, $4 timestamptz[]: expires_at
INSERT INTO wb.entry AS e (key, value, version, expires_at)
SELECT * FROM UNNEST($1::bytea[], $2::bytea[], $3::int8[], $4::timestamptz[])
ON CONFLICT (key) DO UPDATE SET value = excluded.value, version = excluded.version,
    expires_at = excluded.expires_at, fields = NULL;

-- SCHEMA_UPSERT_HASHES
-- Write strings and hashes, before version 7. The JSON becomes jsonb here and not as a parameter: so a
-- character that the database's encoding lacks is an error of the statement, not of its call, and
-- flush_isolate can accept the same parameter.
-- $1 to $4: as in SCHEMA_UPSERT, with NULL as a hash's value
-- $5 bytea[]: fields, a hash's JSON text in UTF-8, NULL for a string
INSERT INTO wb.entry AS e (key, value, version, expires_at, fields)
SELECT u.k, u.v, u.n, u.e, pg_catalog.convert_from(u.f, 'UTF8')::pg_catalog.jsonb
  FROM UNNEST($1::bytea[], $2::bytea[], $3::int8[], $4::timestamptz[], $5::bytea[]) AS u (k, v, n, e, f)
ON CONFLICT (key) DO UPDATE SET value = excluded.value, version = excluded.version,
    expires_at = excluded.expires_at, fields = excluded.fields;

-- SCHEMA_UPSERT_TYPED
-- Write values of any type, from version 7 on. The subquery runs once, and only if a row has a type.
-- $1 to $5: as in SCHEMA_UPSERT_HASHES. A set, a sorted set or a list has fields, and the name of its type
-- in $2; a statement that knows no types therefore fails on entry_has_value_or_fields.
INSERT INTO wb.entry AS e (key, value, version, expires_at, fields, type)
SELECT u.k, CASE WHEN u.f IS NULL THEN u.v END, u.n, u.e,
       pg_catalog.convert_from(u.f, 'UTF8')::pg_catalog.jsonb,
       CASE WHEN u.f IS NULL OR u.v IS NULL THEN NULL
            WHEN (SELECT wb.flush_uses_types()) THEN pg_catalog.convert_from(u.v, 'UTF8') END
  FROM UNNEST($1::bytea[], $2::bytea[], $3::int8[], $4::timestamptz[], $5::bytea[]) AS u (k, v, n, e, f)
ON CONFLICT (key) DO UPDATE SET value = excluded.value, version = excluded.version,
    expires_at = excluded.expires_at, fields = excluded.fields, type = excluded.type;

-- SCHEMA_INSERT_NEW
-- Does what SCHEMA_UPSERT_TYPED does, from version 8 on.
-- $1 to $5: as there ($5 may be empty), $6 bool[]: the table probably lacks the key
SELECT wb.flush_insert_new($1::bytea[], $2::bytea[], $3::int8[], $4::timestamptz[], $5::bytea[], $6::bool[]);

-- SCHEMA_DELETE
-- $1 bytea[]: keys
DELETE FROM wb.entry WHERE key = ANY ($1);

-- SCHEMA_CONSTRAINTS_IMMEDIATE
-- In this transaction, check at each statement what would be checked at COMMIT.
SET CONSTRAINTS ALL IMMEDIATE;

-- SCHEMA_ISOLATE
-- $1 to $5: as in SCHEMA_UPSERT_TYPED ($5 may be empty), $6 bytea[]: keys to delete,
-- $7 text: flush_error_row_pattern()
-- -> tries int4, key bytea, sqlstate text, message text: the refused rows; one row with key NULL if none is
SELECT i.tries, b.key, b.state, b.message
  FROM wb.flush_isolate($1, $2, $3, $4, $5, $6, $7, false, 4) AS i
  LEFT JOIN LATERAL UNNEST(i.bad_keys, i.bad_states, i.bad_messages) AS b (key, state, message) ON true;

-- SCHEMA_TRIM_QUARANTINE
-- Remove the group's other keys from the quarantine copy.
-- $1 int4: group_id, $2 bytea[]: keys that stay
DELETE FROM wb.quarantine AS q
 WHERE q.group_id = $1 AND NOT EXISTS (SELECT FROM unnest($2) AS k WHERE k = q.key);

-- SCHEMA_UPSERT_QUARANTINE
-- Update the quarantine copy. Unchanged rows are not written. A key may still be there with another group's
-- number, from a cluster that had this database before. Fields that the database's encoding may not be able
-- to hold are left out, so that they do not make the whole statement fail: an encoding other than Unicode's
-- may lack any character that is not ASCII.
-- $1 int4: group_id, $2 bytea[]: keys, $3 bool[]: deleted, $4 bytea[]: values, $5 int4[]: value_bytes,
-- $6 int8[]: versions, $7 text[]: sqlstates, $8 text[]: messages, $9 int4[]: attempts,
-- $10 timestamptz[]: since, $11 timestamptz[]: refused_at, $12 bytea[]: fields, as JSON text in UTF-8
INSERT INTO wb.quarantine AS q (group_id, key, deleted, value, value_bytes, version, sqlstate, message,
    attempts, since, refused_at, fields)
SELECT $1, u.k, u.d, u.v, u.b, u.n, u.s, u.m, u.a, u.t, u.r,
       CASE WHEN pg_catalog.getdatabaseencoding() = ANY ('{UTF8, SQL_ASCII}')
                 OR pg_catalog.length(u.f, 'UTF8') = pg_catalog.octet_length(u.f)
            THEN pg_catalog.convert_from(u.f, 'UTF8')::pg_catalog.jsonb END
  FROM UNNEST($2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12) AS u (k, d, v, b, n, s, m, a, t, r, f)
ON CONFLICT (key) DO UPDATE SET group_id = excluded.group_id, deleted = excluded.deleted,
    value = excluded.value, value_bytes = excluded.value_bytes, version = excluded.version,
    sqlstate = excluded.sqlstate, message = excluded.message, attempts = excluded.attempts,
    since = excluded.since, refused_at = excluded.refused_at, fields = excluded.fields
 WHERE (q.group_id, q.version, q.value IS NULL, q.fields IS NULL, q.attempts, q.since, q.refused_at,
        q.sqlstate, q.message)
       <> (excluded.group_id, excluded.version, excluded.value IS NULL, excluded.fields IS NULL,
           excluded.attempts, excluded.since, excluded.refused_at, excluded.sqlstate, excluded.message);

-- SCHEMA_UPDATE_QUARANTINE_SUMS
-- Follows SCHEMA_UPSERT_QUARANTINE, from version 7 on.
-- $1 bytea[]: keys, $2 bytea[]: sums, as JSON text in UTF-8, $3 text[]: types
UPDATE wb.quarantine AS q SET sums = u.sums, type = u.t
  FROM (SELECT k, t,
                  CASE WHEN pg_catalog.getdatabaseencoding() = ANY ('{UTF8, SQL_ASCII}')
                            OR pg_catalog.length(s, 'UTF8') = pg_catalog.octet_length(s)
                       THEN pg_catalog.convert_from(s, 'UTF8')::pg_catalog.jsonb END AS sums
          FROM UNNEST($1::bytea[], $2::bytea[], $3::text[]) AS sent (k, s, t)) AS u
 WHERE q.key = u.k
   AND (coalesce(q.sums, 'null') <> coalesce(u.sums, 'null') OR coalesce(q.type, '') <> coalesce(u.t, ''));

-- SCHEMA_RECORD_DROPPED
-- From version 9 on, like the next.
-- $1 bytea[]: flush_batch.dropped
SELECT wb.flush_dropped($1);

-- SCHEMA_UPKEEP
-- $1 int8: id_survey.incarnation, $2 int8: id_survey.site
SELECT wb.flush_upkeep($1, $2);
