/* The replies to writes that carry an id of the client's choice (WB.ONCE). They reach the log as outcomes,
 * like the results of sessions (sessions.h). But no client says when it has got a reply, so replies are kept
 * for a time, the *window*, and there can be millions. Pure and deterministic.
 *
 * Records are appended to *chunks*. The oldest chunk is forgotten when its newest record has left the window,
 * or when the chunks take too many bytes. So an id can outlive the window by a sixty-fourth.
 * Clients may have waited long for a new leader, so its first entry begins the window of all ids anew.
 *
 *   record   session (8 bytes), sequence (8), fingerprint (4), length of the reply (varint), reply */
#ifndef WB_NODE_WRITE_IDS_H
#define WB_NODE_WRITE_IDS_H

#include "node/state/values/value.h"
#include "proto/base/buf.h"
#include "proto/base/list.h"

/* A hash of the id and its user. `session` has WRITE_ID_MARK, which the id of no session has. */
struct write_id {
    uint64_t session, sequence;
};
#define WRITE_ID_MARK (UINT64_C(1) << 63)

static inline bool outcome_is_of_write_id(uint64_t session)
{
    return (session & WRITE_ID_MARK) != 0;
}

enum { WRITE_IDS_WINDOW_MS_DEFAULT = 60 * 1000, WRITE_IDS_BYTES_DEFAULT = 16 << 20 };
enum { WRITE_IDS_BYTES_MAX = 1 << 30, WRITE_ID_REPLY_BYTES_MAX = 64 * 1024 };

struct write_id_record {
    struct write_id id;
    uint32_t fingerprint; /* of the command */
    struct bytes reply;   /* empty: it was not kept */
};

struct write_id_chunk {
    struct list link;
    uint64_t first_stamp_ms, last_stamp_ms;
    uint32_t n;
    struct value *sealed; /* the records; NULL: they are in `open`, and more can follow */
    struct buf open;
};

struct write_ids {
    struct list chunks; /* the oldest first; all but the newest are sealed */
    uint64_t n, bytes;  /* `bytes` includes a fixed share of the index for each record */
    bool limits_set;    /* by the log; else they are the defaults */
    uint64_t window_ms, bytes_max;
    uint64_t cut_stamp_ms; /* of the newest record that was forgotten for its bytes; 0: none */
    /* Only while there are ids: the term of the last log entry, and the stamp of that term's first entry, or
     * 0 if no id is older. */
    uint64_t term, renewed_ms;
    uint64_t hash_seed; /* local */

    /* Private and local. Chunks are numbered; `slots` is a hash table of positions in them. */
    struct write_id_chunk **by_number;
    uint32_t by_number_cap;
    uint64_t first_number, end_number, rebuilt_at_number;
    uint64_t *slots;
    size_t slots_cap, slots_used;
};

void write_ids_init(struct write_ids *w, uint64_t hash_seed);
void write_ids_deinit(struct write_ids *w);
/* Move all of @from to the uninitialised @to. */
void write_ids_move(struct write_ids *to, struct write_ids *from);

/* Is @id known at @stamp_ms? *@out is valid until the next change. */
bool write_ids_find(
    const struct write_ids *w, struct write_id id, uint64_t stamp_ms, struct write_id_record *out);
/* For how long before @stamp_ms all ids are known: the window, unless the bytes have cut it short. */
uint64_t write_ids_cover_ms(const struct write_ids *w, uint64_t stamp_ms);

static inline struct bytes write_id_chunk_records(const struct write_id_chunk *c)
{
    return c->sealed != NULL ? value_bytes(c->sealed) : buf_bytes(&c->open);
}

/* ---- Applying the log. @stamp_ms never falls. ---- */

/* False, and nothing changes: a limit is 0 or too high. */
bool write_ids_apply_limits(struct write_ids *w, uint64_t window_ms, uint64_t bytes_max);
/* An entry of @term is about to apply. */
void write_ids_apply_term(struct write_ids *w, uint64_t term, uint64_t stamp_ms);
/* Forget all ids. */
void write_ids_apply_forget(struct write_ids *w);
/* Forget the chunks that have left the window, or exceed the bytes. */
void write_ids_apply_time(struct write_ids *w, uint64_t stamp_ms);
/* Copies the reply. */
void write_ids_apply_record(struct write_ids *w, const struct write_id_record *record, uint64_t stamp_ms);

/* Append a chunk of a snapshot. False: the snapshot is invalid. */
bool write_ids_restore_chunk(
    struct write_ids *w, uint64_t first_stamp_ms, uint64_t last_stamp_ms, struct bytes records);

#endif
