#include "proto/usage.h"

#include <stdlib.h>
#include <string.h>

static int compare_patterns(const char *a, const char *b)
{
    return a != NULL && b != NULL ? strcmp(a, b) : (a == NULL) - (b == NULL);
}

/* NULL: there is no room, because the nodes differ in their mappings for a moment. */
static struct usage_table *usage_table_of(struct usage *u, const Wbrpc__TableStatus *status)
{
    for (unsigned i = 0; i < u->n_tables; i++) {
        if (compare_patterns(u->tables[i].pattern, status->pattern) == 0) {
            return &u->tables[i];
        }
    }
    if (u->n_tables == MAPS_MAX + 1) {
        return NULL;
    }
    u->tables[u->n_tables] = (struct usage_table){.table = status->table, .pattern = status->pattern};
    return &u->tables[u->n_tables++];
}

static void usage_add_work(struct usage_work *sum, const Wbrpc__TableWork *work, double factor)
{
    sum->writes += (double)work->writes * factor;
    sum->rows_written += (double)work->rows_written * factor;
    sum->hits += (double)work->hits * factor;
    sum->loads += (double)work->loads * factor;
    sum->flush_ms += (double)work->flush_ms * factor;
}

static void usage_add_table(struct usage_table *t, const Wbrpc__TableStatus *status, uint64_t recent_ms)
{
    usage_add_work(&t->total, status->total, 1);
    usage_add_work(&t->per_second, status->recent, recent_ms > 0 ? 1000 / (double)recent_ms : 0);
    t->dirty_keys += status->dirty_keys;
    t->quarantined += status->quarantined;
    if (status->oldest_dirty_ms > t->oldest_dirty_ms) {
        t->oldest_dirty_ms = status->oldest_dirty_ms;
    }
    if (status->dropped > t->dropped) {
        t->dropped = status->dropped;
    }
    if (status->locked_key != NULL && t->locking_pids == NULL) {
        t->locked_key = status->locked_key;
        t->locking_pids = status->locking_pids;
    }
}

/* In a full ranking, a new name replaces the coldest one. */
static void ranking_add(struct usage_ranking *r, const Wbrpc__HotName *hot)
{
    struct usage_hot *place = r->all;
    for (struct usage_hot *h = r->all; h < r->all + r->n; h++) {
        if (strcmp(h->name, hot->name) == 0) {
            h->per_second += hot->per_second;
            return;
        }
        if (h->per_second < place->per_second) {
            place = h;
        }
    }
    if (r->n < USAGE_HOT_MAX) {
        place = &r->all[r->n++];
    }
    *place = (struct usage_hot){hot->name, hot->per_second};
}

void usage_add(struct usage *u, const Wbrpc__StatusReply *status)
{
    if (status == NULL) {
        return;
    }
    if (status->n_tables == 0) {
        u->lacks_old_nodes = true;
    }
    for (size_t i = 0; i < status->n_tables; i++) {
        struct usage_table *t = usage_table_of(u, status->tables[i]);
        if (t != NULL) {
            usage_add_table(t, status->tables[i], status->recent_ms);
        }
    }
    for (size_t i = 0; i < status->n_hot_keys; i++) {
        ranking_add(&u->keys, status->hot_keys[i]);
    }
    for (size_t i = 0; i < status->n_hot_clients; i++) {
        ranking_add(&u->clients, status->hot_clients[i]);
    }
}

bool usage_is_troubled(const struct usage_table *t)
{
    return t->quarantined > 0 || t->locked_key != NULL;
}

/* Rounded to a power of four, so that rows do not change places each second. A table that keeps the flush
 * busy counts as much as one with 100,000 requests a second. */
static int usage_load_class(const struct usage_table *t)
{
    const struct usage_work *w = &t->per_second;
    double load = w->writes + w->rows_written + w->hits + w->loads + 100 * w->flush_ms;
    int class = load > 0 || t->dirty_keys > 0;
    while (load >= 4) {
        load /= 4;
        class ++;
    }
    return class;
}

static int compare_usage_tables(const void *left, const void *right)
{
    const struct usage_table *a = left, *b = right;
    if (usage_is_troubled(a) != usage_is_troubled(b)) {
        return usage_is_troubled(a) ? -1 : 1;
    }
    int by_load = usage_load_class(b) - usage_load_class(a);
    return by_load != 0 ? by_load : compare_patterns(a->pattern, b->pattern);
}

static int compare_usage_hot(const void *left, const void *right)
{
    const struct usage_hot *a = left, *b = right;
    int by_rate = (a->per_second < b->per_second) - (a->per_second > b->per_second);
    return by_rate != 0 ? by_rate : strcmp(a->name, b->name);
}

static void ranking_keep_hottest(struct usage_ranking *r)
{
    qsort(r->all, r->n, sizeof *r->all, compare_usage_hot);
    if (r->n > USAGE_HOT_SHOWN) {
        r->n = USAGE_HOT_SHOWN;
    }
}

void usage_rank(struct usage *u)
{
    qsort(u->tables, u->n_tables, sizeof *u->tables, compare_usage_tables);
    ranking_keep_hottest(&u->keys);
    ranking_keep_hottest(&u->clients);
}
