/* The second half of import: write records in batches, tell which failed, and count where they went. */
#ifndef WB_TOOLS_WBCLIENT_IMPORT_WRITER_H
#define WB_TOOLS_WBCLIENT_IMPORT_WRITER_H

#include "tools/wbclient/batch.h"
#include "tools/wbclient/transfer/table_row.h"

/* A record in the batch. */
struct import_write {
    const struct map *map;    /* of its key, or NULL */
    const struct map *missed; /* see table_row.h */
    struct key_call *removal; /* of its empty fields, or NULL */
    bool needs_row_first;     /* the removal gives NULL only if the set has reached the table */
    bool must_be_flushed;     /* or the exit code says that it is not */
};

/* To begin, zero it and set the first two fields. */
struct import_writer {
    struct session *s;
    bool dry_run;
    /* results */
    uint64_t imported; /* the sum of the next three */
    uint64_t in_table[MAPS_MAX], ordinary, not_flushed;
    uint64_t missed; /* of the ordinary ones */
    uint64_t refused, quarantined;
    uint64_t stopped_at; /* everything before this line is dealt with; 0: not stopped */
    uint64_t named;      /* lines whose failure was to be printed */
    int worst;           /* exit code */
    /* its own */
    bool flush_is_late; /* we wait no more, or every batch would wait for its deadline */
    struct batch sets, removals;
    struct import_write writes[BATCH_CALLS]; /* one for each of `sets` */
};

enum { IMPORT_LINES_SHOWN = 100 };

/* Add @record, which @row has just fitted; a full batch is written. With @merge, a hash keeps the fields that
 * @record does not name. */
void import_writer_add(struct import_writer *w, uint64_t line, const struct record *record,
    const struct table_row *row, bool merge);
/* Write what was added. */
void import_writer_run(struct import_writer *w);
/* Count and name a bad record. */
void import_writer_refuse(struct import_writer *w, uint64_t line, const char *message);
/* Name the failure that ends the import; later ones are not named. */
void import_writer_stop(struct import_writer *w, uint64_t line, int code, const char *message);

#endif
