/* For tests: a pg_loader with a loop of its own, which records its answers. */
#ifndef WB_FLUSH_LOADER_PROBE_H
#define WB_FLUSH_LOADER_PROBE_H

#include "flush/pg/load/pg_loader.h"

enum { LOADER_PROBE_TOKENS = 512, LOADER_PROBE_KEYS = 16 };

/* The outcome of the calls with one token. */
struct loader_answer {
    unsigned events;
    bool failed;
    struct flush_error error;
    struct load_result result; /* without its arrays */
    uint64_t third_last_batch; /* of a page of keys: that of group 2 */
    uint64_t version_sum;
    uint64_t value_bytes;   /* of all rows */
    uint64_t expires_at_ms; /* of the last row */
    uint8_t type;           /* of the last row */
    char value[32];         /* likewise, the beginning */
    /* The first keys of `later`, of `bad`, or that a search has found; each with a 0 at its end. */
    uint32_t keys_n;
    char keys[LOADER_PROBE_KEYS][8];
};

struct loader_probe {
    uv_loop_t loop;
    struct pg_loader *loader;
    bool in_call; /* inside a call, where no event may fire */
    unsigned events;
    unsigned again;           /* loads of "a" to start from inside events, with the last tokens */
    struct flush_identity id; /* of the loads */
    struct loader_answer answers[LOADER_PROBE_TOKENS];
    void (*on_row)(void *data, const struct load_row *row); /* called for each row; or NULL */
    /* Likewise for each key without a row; @label is "later:", "bad:", or "" in a search. */
    void (*on_key)(void *data, const char *label, struct bytes key);
    void (*on_pages)(void *data, const struct load_page *pages); /* likewise, for a load of members */
    void *on_row_data;
    uint8_t *seen; /* counts how often each version below seen_n was loaded; or NULL */
    uint64_t seen_n;
    struct buf later; /* the `later` keys of the last answer, each after 4 bytes of length */
};

/* @logger may be NULL. */
void loader_probe_open(
    struct loader_probe *w, const char *dsn, const struct flush_identity *id, const struct logger *logger);
/* Close the loader, and check that the loop has no handle left. */
void loader_probe_close(struct loader_probe *w);

void loader_probe_load(struct loader_probe *w, uint64_t token, const struct bytes *keys, uint32_t n);
/* Load the `later` keys of the last answer, if there are any. Returns their number. */
uint32_t loader_probe_load_later(struct loader_probe *w, uint64_t token);
void loader_probe_find(struct loader_probe *w, uint64_t token, uint64_t before_ms, uint32_t keys_max);
/* Run the loop until exactly @events events have fired since the beginning. */
void loader_probe_run(struct loader_probe *w, unsigned events);

/* Load one key, as token 0. */
struct loader_answer *loader_probe_one(struct loader_probe *w, const char *key);
/* The same, repeated until it succeeds. */
struct loader_answer *loader_probe_one_until_up(struct loader_probe *w, const char *key);

#endif
