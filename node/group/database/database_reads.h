/* What all reads from the database have in common: the read-through of misses, listings, and verify. Pure. */
#ifndef WB_NODE_DATABASE_READS_H
#define WB_NODE_DATABASE_READS_H

#include "node/group/group_context.h"

/* These bits of a loader's token say which part gets the answer; with none, the read-through gets it. The
 * higher bits are left to the node, whose groups share a loader. */
#define SWEEP_TOKEN      (UINT64_C(1) << 42)
#define CHANGES_TOKEN    (UINT64_C(1) << 43)
#define COLLECTION_TOKEN (UINT64_C(1) << 44)
#define KEY_SCAN_TOKEN   (UINT64_C(1) << 45)
#define LISTING_TOKEN    (UINT64_C(1) << 46)
#define VERIFY_TOKEN     (UINT64_C(1) << 47)

/* A load of a key or a collection that finds other mappings in the database is repeated until the log has
 * them: after this time, and at most this often. */
enum { LOAD_POSTPONE_MS = 20, LOAD_POSTPONED_MAX = 150 };

/* Ask the loader for @keys, which are rows of @map, or of wb.entry if @map is NULL. */
void database_load_keys(
    struct group_context *g, uint64_t token, const struct map *map, const struct bytes *keys, uint32_t n);
/* Check that @result comes from this cluster's database, and that the database has the batch @last_batch.
 * Returns NULL, or why the rows cannot be used; a leader's flush session then examines the database
 * itself. */
const char *database_check_result(
    struct group_context *g, const struct load_result *result, uint64_t last_batch);
/* Does the leader's state lack the database's last batch, as when a lost database comes back? Mapped rows
 * from there must not be used: no rewind would drop them if that database went away again. */
bool database_is_ahead(const struct group_context *g, const struct load_result *result);
#define DATABASE_AHEAD_MESSAGE "the database has other batches than this cluster has written to it"
/* Was @result read under the present mappings? @maps_changes is group_context.maps_changes at the time when
 * the query was sent. If the database has other mappings, the flush session is told to fetch them. */
bool database_check_maps(struct group_context *g, const struct load_result *result, uint32_t maps_changes);

/* The version of @row. A table without a version column gives none: then it is a hash of the row's content,
 * above all versions of the log. */
uint64_t database_row_version(const struct load_row *row);
/* Does the entry @e have the content of @row? @row NULL: there is no row. */
bool database_row_equals_entry(const struct load_row *row, const struct state_entry *e);

#endif
