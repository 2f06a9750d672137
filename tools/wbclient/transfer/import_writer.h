/* The last stage of `import`: writes records in batches, reports those that fail, and counts the results. */
#ifndef WB_TOOLS_WBCLIENT_IMPORT_WRITER_H
#define WB_TOOLS_WBCLIENT_IMPORT_WRITER_H

#include "tools/wbclient/batch.h"
#include "tools/wbclient/transfer/table_row.h"

/* A record in the batch. */
struct import_write {
    const struct map *map;    /* the mapping of the record's key, or NULL */
    const struct map *missed; /* the mapping that the key was probably meant for, or NULL */
    struct key_call *removal; /* the HDEL for the record's empty cells, or NULL */
    bool needs_row_first; /* the set must be flushed before the HDEL, or empty cells get DEFAULT, not NULL */
    bool must_be_flushed; /* if the record is not flushed in time, the exit code reports that */
};

/* To begin, zero it and set the first two fields. */
struct import_writer {
    struct session *s;
    bool dry_run;
    /* results */
    uint64_t imported;           /* the sum of the three counters below */
    uint64_t in_table[MAPS_MAX]; /* rows that PostgreSQL has accepted, by mapping */
    uint64_t ordinary;           /* keys of no mapped table */
    uint64_t not_flushed;        /* rows not yet seen in PostgreSQL */
    uint64_t missed;             /* ordinary keys that were probably meant for a mapped table */
    uint64_t refused, quarantined;
    bool written[MAPS_MAX]; /* by mapping: the cluster may have taken a row, which may yet reach the table */
    uint64_t stopped_at;    /* the line at which the import stopped, or 0; all earlier lines are done */
    uint64_t named;         /* the number of failed lines, printed or not */
    int worst;              /* the highest exit code so far */
    /* private */
    /* A write has timed out waiting for PostgreSQL. Later writes do not wait, or each batch would take its
     * whole deadline. */
    bool flush_is_late;
    struct batch sets, removals;
    struct import_write writes[BATCH_CALLS]; /* one for each of `sets` */
};

enum { IMPORT_LINES_SHOWN = 100 }; /* without --json, only this many failed lines are printed */

/* Add @record, for which table_row_fit has just filled @row. A full batch is written first. With @merge, a
 * hash keeps the fields that @record does not have. */
void import_writer_add(struct import_writer *w, uint64_t line, const struct record *record,
    const struct table_row *row, bool merge);
/* Write all records that have been added, and count their results. */
void import_writer_run(struct import_writer *w);
/* Count and report a bad record. */
void import_writer_refuse(struct import_writer *w, uint64_t line, const char *message);
/* Report the failure that ends the import. Only the first call has an effect. */
void import_writer_stop(struct import_writer *w, uint64_t line, int code, const char *message);

#endif
