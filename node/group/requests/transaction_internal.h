/* What the files that implement transaction.h share. */
#ifndef WB_NODE_TRANSACTION_INTERNAL_H
#define WB_NODE_TRANSACTION_INTERNAL_H

#include "node/group/group_internal.h"
#include "node/group/requests/write_set.h"

struct transaction {
    struct group *group;
    struct group_request *request;
    uint64_t stamp_ms;
    bool stale;             /* reads this replica's applied state */
    bool refused;           /* by a mapping */
    bool flight;            /* reads pending writes even where the applied state would do */
    bool lacks_keys;        /* see transaction_lacks_keys */
    bool paused;            /* see transaction_pause */
    struct proposal *seen;  /* the newest proposal that it has read from */
    struct proposal *again; /* the open one, if it has read from it: the version is not known yet */
    /* of the only key, or NULL: see group_find_settled */
    const struct state_entry *settled;
    uint64_t work;
    struct write_set writes;
    struct draft *draft; /* NULL: it lives within one evaluation */
};

/* ---- group_transaction.c ---- */
void transaction_begin(struct transaction *t, struct group *g, struct group_request *r, uint64_t stamp_ms);

/* ---- group_draft.c ---- */
/* Read @key as it was when the draft @t first read it. */
void transaction_draft_get(struct transaction *t, struct bytes key, struct transaction_value *out);

#endif
