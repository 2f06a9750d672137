/* What the demonstration knows about each of its keys: the last acknowledged write, and any write whose
 * outcome is unknown. The ledger stores no values, because a value is computed from the run, the key and the
 * write's sequence number. Pure.
 *
 * A key has at most one write in flight, and is never written again after an unknown outcome. So its row is
 * correct only if it holds the last acknowledged value, or the value of the write with the unknown
 * outcome. */
#ifndef WB_TOOLS_WBDEMO_LEDGER_H
#define WB_TOOLS_WBDEMO_LEDGER_H

#include "proto/base/bytes.h"

enum { LEDGER_KEY_BYTES = 13, LEDGER_VALUE_BYTES = 100 };

struct ledger_key {
    uint64_t acked_version;
    uint32_t acked_sequence;   /* 0: none */
    uint32_t unknown_sequence; /* 0: none */
    uint32_t pending_sequence; /* 0: none */
};

struct ledger {
    uint64_t run; /* a random number, which tells this run's values from those of earlier runs */
    uint32_t n;
    uint32_t next_sequence;
    struct ledger_key *keys;
};

void ledger_init(struct ledger *l, uint32_t keys, uint64_t run);
void ledger_deinit(struct ledger *l);

/* "demo:00000017" */
void ledger_key_text(uint32_t key, char out[LEDGER_KEY_BYTES + 1]);
/* The inverse of ledger_key_text. Returns -1 if @text is not a key of this ledger. */
int64_t ledger_key_number(const struct ledger *l, struct bytes text);
/* The value of write @sequence of @key; always LEDGER_VALUE_BYTES long. */
void ledger_value(const struct ledger *l, uint32_t key, uint32_t sequence, char out[LEDGER_VALUE_BYTES + 1]);

/* Whether @key has neither a write in flight nor a write with an unknown outcome. */
bool ledger_writable(const struct ledger *l, uint32_t key);
/* Record the start of a write, and return its sequence number. The key must be writable. */
uint32_t ledger_begin(struct ledger *l, uint32_t key);
/* Record how the key's pending write ended: acknowledged with @version, certainly not executed, or
 * unknown. */
void ledger_acknowledged(struct ledger *l, uint32_t key, uint64_t version);
void ledger_refused(struct ledger *l, uint32_t key);
void ledger_unknown(struct ledger *l, uint32_t key);

enum ledger_verdict {
    LEDGER_UNTOUCHED,        /* no write was acknowledged, so any row or none is correct */
    LEDGER_RIGHT,            /* the row holds the last acknowledged write */
    LEDGER_UNKNOWN_HAPPENED, /* the row holds the write with the unknown outcome; also correct */
    LEDGER_MISSING,          /* no row though a write was acknowledged */
    LEDGER_WRONG,            /* another value or version than acknowledged */
};
/* Judge the row of @key; @value.data is NULL when there is no row. */
enum ledger_verdict ledger_judge(const struct ledger *l, uint32_t key, struct bytes value, uint64_t version);

#endif
