/* The last stage of `import`: writes records in batches, reports those that fail, and counts the results.
 * A failure is reported with its line, or with its key if the line is 0. */
#ifndef WB_TOOLS_WBCLIENT_IMPORT_WRITER_H
#define WB_TOOLS_WBCLIENT_IMPORT_WRITER_H

#include "tools/wbclient/batch.h"
#include "tools/wbclient/transfer/record_parts.h"
#include "tools/wbclient/transfer/table_row.h"

/* A record in the batch. */
struct import_write {
    const struct map *map;    /* the mapping of the record's key, or NULL */
    const struct map *missed; /* the mapping that the key was probably meant for, or NULL */
    struct key_call *removal; /* the HDEL for the record's empty cells, or NULL */
    bool needs_row_first; /* the set must be flushed before the HDEL, or empty cells get DEFAULT, not NULL */
    bool must_be_flushed; /* if the record is not flushed in time, the exit code reports that */
};

struct import_writer {
    struct session *s;
    bool dry_run;
    bool prune; /* --prune, which also deletes the cluster's copy of a value that does not fit any more */
    /* from import_writer_learn_cluster */
    bool knows_cluster;
    struct maps *maps;
    uint64_t bytes_max[VALUE_LIST + 1]; /* of a value, by type; until then, those of a default cluster */
    /* results */
    uint64_t imported;           /* the sum of the three counters below */
    uint64_t in_table[MAPS_MAX]; /* rows that PostgreSQL has accepted, by mapping */
    uint64_t ordinary;           /* keys of no mapped table */
    uint64_t not_flushed;        /* rows not yet seen in PostgreSQL */
    uint64_t missed;             /* ordinary keys that were probably meant for a mapped table */
    uint64_t refused, quarantined, expired, deleted;
    bool written[MAPS_MAX]; /* by mapping: the cluster may have taken a row, which may yet reach the table */
    uint64_t stopped_at; /* the line at which the import stopped, at least 1; or 0. Earlier lines are done */
    uint64_t named;      /* the number of failed lines, printed or not */
    int worst;           /* the highest exit code so far */
    /* private */
    /* A write has timed out waiting for PostgreSQL. Later writes do not wait, or each batch would take its
     * whole deadline. */
    bool flush_is_late;
    struct batch sets, removals;
    struct import_write writes[BATCH_CALLS]; /* one for each of `sets` */
    struct {
        bool is_open;    /* it takes members */
        bool is_written; /* the cluster may have a part of it */
        uint64_t line, version;
        struct record_parts parts;
        struct buf held; /* the parts before the last, each behind its length */
    } value;
};

enum { IMPORT_LINES_SHOWN = 100 }; /* without --json, only this many failed lines are printed */

/* @w must be zeroed. */
void import_writer_init(struct import_writer *w, struct session *s);
void import_writer_deinit(struct import_writer *w);
/* Fetch the mappings and the limits, or stop at @line. */
void import_writer_learn_cluster(struct import_writer *w, uint64_t line);
/* The mapping of @key as a row, a collection or a stream; or NULL. */
const struct map *import_writer_map_of(const struct import_writer *w, struct bytes key);

/* Add @record, for which table_row_fit has just filled @row. A full batch is written first. With @merge, a
 * hash keeps the fields that @record does not have. */
void import_writer_add(struct import_writer *w, uint64_t line, const struct record *record,
    const struct table_row *row, bool merge);
/* Add a @record without a line and without a mapping, unless it has expired. */
void import_writer_add_whole(struct import_writer *w, const struct record *record);
/* Add the deletion of @key. */
void import_writer_delete(struct import_writer *w, struct bytes key);

/* Replace the unmapped @key by a value of any size, member by member. Nothing is written before the end, so a
 * bad value leaves the key alone. A large value is then written in parts. It expires soon unless its last
 * part comes, so that not even a killed import leaves half a value for long. */
void import_writer_begin_value(struct import_writer *w, uint64_t line, struct bytes key, uint8_t type);
/* False once the value has been refused, or the import has stopped. The next two calls then do nothing. */
bool import_writer_takes_members(const struct import_writer *w);
void import_writer_add_member(struct import_writer *w, struct bytes name, struct bytes value);
void import_writer_end_value(struct import_writer *w, uint64_t expires_at_ms, uint64_t ttl_ms);
/* Give up the value, if one was begun. */
void import_writer_drop_value(struct import_writer *w);

/* Write all records that have been added, and count their results. */
void import_writer_run(struct import_writer *w);
/* Call at the end: drops an unfinished value, and writes the rest. */
void import_writer_finish(struct import_writer *w);
/* Count and report a bad record. */
void import_writer_refuse(struct import_writer *w, uint64_t line, const char *message);
void import_writer_refuse_key(struct import_writer *w, struct bytes key, int code, const char *message);
/* Report the failure that ends the import. Only the first call has an effect. */
void import_writer_stop(struct import_writer *w, uint64_t line, int code, const char *message);
/* The same for a failure that is not the cluster's, and so gets no advice about the cluster. */
void import_writer_stop_by_source(struct import_writer *w, int code, const char *message);
/* Print the line of counts. */
void import_writer_print_counts(const struct import_writer *w);

#endif
