#include "node/group/database/xact_set.h"

#include <stdlib.h>

#include "proto/base/alloc.h"

void xact_set_deinit(struct xact_set *set)
{
    free((void *)(uintptr_t)set->open); /* the field is const for sets that only borrow it */
}

static int compare_xacts(const void *a, const void *b)
{
    uint64_t left = *(const uint64_t *)a, right = *(const uint64_t *)b;
    return left < right ? -1 : left > right;
}

bool xact_set_has(struct xact_set set, uint64_t xact)
{
    return xact < set.next &&
           (set.n_open == 0 || bsearch(&xact, set.open, set.n_open, sizeof xact, compare_xacts) == NULL);
}

void xact_set_assign(struct xact_set *set, struct xact_set other)
{
    struct xact_set copy = {0};
    xact_set_add_below(&copy, other, other.next);
    xact_set_deinit(set);
    *set = copy;
}

void xact_set_add_below(struct xact_set *set, struct xact_set other, uint64_t limit)
{
    uint64_t *open = xmalloc(((size_t)set->n_open + other.n_open + 1) * sizeof *open);
    uint32_t n = 0;
    if (limit > other.next) {
        limit = other.next;
    }
    for (uint32_t i = 0; i < set->n_open; i++) {
        if (set->open[i] >= limit || !xact_set_has(other, set->open[i])) {
            open[n++] = set->open[i];
        }
    }
    for (uint32_t i = 0; i < other.n_open; i++) {
        if (other.open[i] >= set->next && other.open[i] < limit) {
            open[n++] = other.open[i];
        }
    }
    xact_set_deinit(set);
    *set = (struct xact_set){.next = limit > set->next ? limit : set->next, .open = open, .n_open = n};
}

bool xact_set_gains_below(struct xact_set set, struct xact_set other, uint64_t limit)
{
    for (uint32_t i = 0; i < set.n_open && set.open[i] < limit; i++) {
        if (xact_set_has(other, set.open[i])) {
            return true;
        }
    }
    /* This ends after at most other.n_open steps. */
    for (uint64_t xact = set.next; xact < limit && xact < other.next; xact++) {
        if (xact_set_has(other, xact)) {
            return true;
        }
    }
    return false;
}
