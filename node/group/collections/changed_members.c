#include "node/group/collections/changed_members.h"

#include <stdlib.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    CHANGED_BYTES_MAX = 32 << 20,
    /* A row that is loaded by key costs as much as this many in a page. So a collection is loaded again if
     * more members have changed than CHANGED_MEMBERS_FEW plus this part of all. */
    ROW_COST = 10,
    CHANGED_MEMBERS_FEW = 1000,
};

void changed_members_init(struct changed_members *rows, struct collections *collections)
{
    *rows = (struct changed_members){.collections = collections};
    list_init(&rows->due);
    list_init(&rows->waiting);
    list_init(&rows->later);
    list_init(&rows->reported);
}

void changed_members_remove(struct changed_members *rows, struct changed_member *row)
{
    rows->bytes -= sizeof *row + row->key.len;
    hash_table_remove(&rows->by_key, &row->in_table);
    list_remove(&row->link);
    list_remove(&row->report);
    free(row);
}

static void changed_members_clear(struct changed_members *rows)
{
    list_splice_back(&rows->due, &rows->waiting);
    list_splice_back(&rows->due, &rows->later);
    list_for_each (it, next, &rows->due) {
        changed_members_remove(rows, list_entry(it, struct changed_member, link));
    }
}

void changed_members_deinit(struct changed_members *rows)
{
    changed_members_clear(rows);
    hash_table_deinit(&rows->by_key);
}

static struct changed_member *changed_members_find(const struct changed_members *rows, struct bytes key)
{
    uint64_t hash = bytes_hash(key, rows->collections->hash_seed);
    for (struct hash_link *l = hash_table_first(&rows->by_key, hash); l != NULL; l = hash_table_next(l)) {
        struct changed_member *row = list_entry(l, struct changed_member, in_table);
        if (bytes_equal(row->key, key)) {
            return row;
        }
    }
    return NULL;
}

void changed_members_wake(struct changed_members *rows, struct bytes key)
{
    struct changed_member *row = rows->bytes > 0 ? changed_members_find(rows, key) : NULL;
    if (row != NULL) {
        list_remove(&row->link);
        list_push_front(&rows->due, &row->link);
    }
}

static void changed_members_insert(
    struct changed_members *rows, const struct maps *maps, struct bytes key, bool by_others)
{
    struct bytes member;
    struct collection *c = collections_find_of_row(rows->collections, maps, key, &member);
    if (c == NULL) {
        return;
    }
    if (changed_members_find(rows, key) != NULL) {
        changed_members_wake(rows, key);
        return;
    }
    if (rows->bytes > CHANGED_BYTES_MAX) {
        collections_drop_copies_of_rows(rows->collections);
        changed_members_clear(rows);
        return;
    }
    if (by_others && c->state == COLLECTION_READY &&
        ++c->changed_n > CHANGED_MEMBERS_FEW + value_count(c->value) / ROW_COST) {
        collection_drop(rows->collections, c);
        return;
    }
    struct changed_member *row = xmalloc(sizeof *row + key.len);
    row->key = bytes_of(memcpy(row->key_data, key.data, key.len), key.len);
    list_init(&row->report);
    rows->bytes += sizeof *row + key.len;
    hash_table_insert(&rows->by_key, &row->in_table, bytes_hash(key, rows->collections->hash_seed));
    list_push_back(&rows->due, &row->link);
}

void changed_members_add(struct changed_members *rows, const struct maps *maps, struct bytes key)
{
    changed_members_insert(rows, maps, key, false);
}

void changed_members_add_reported(
    struct changed_members *rows, const struct maps *maps, struct bytes key, uint64_t heard_ms)
{
    changed_members_insert(rows, maps, key, true);
    struct changed_member *row = rows->bytes > 0 ? changed_members_find(rows, key) : NULL;
    if (row == NULL || (!list_empty(&row->report) && row->heard_ms <= heard_ms)) {
        return;
    }
    const uint64_t oldest_ms = changed_members_heard_ms(rows);
    list_remove(&row->report);
    if (list_empty(&rows->reported) ||
        list_entry(rows->reported.prev, struct changed_member, report)->heard_ms <= heard_ms) {
        row->heard_ms = heard_ms;
        list_push_back(&rows->reported, &row->report);
    } else { /* an older report, from a refresh */
        row->heard_ms = heard_ms < oldest_ms ? heard_ms : oldest_ms;
        list_push_front(&rows->reported, &row->report);
    }
    INVARIANT(changed_members_heard_ms(rows) <= heard_ms && "the lag includes this member");
}

void changed_members_report_all(struct changed_members *rows, uint64_t heard_ms)
{
    list_splice_back(&rows->due, &rows->waiting);
    list_splice_back(&rows->due, &rows->later);
    list_for_each (it, next, &rows->due) {
        struct changed_member *row = list_entry(it, struct changed_member, link);
        row->heard_ms = heard_ms;
        list_remove(&row->report);
        list_push_front(&rows->reported, &row->report);
    }
}

uint64_t changed_members_heard_ms(const struct changed_members *rows)
{
    return list_empty(&rows->reported)
               ? UINT64_MAX
               : list_entry(rows->reported.next, struct changed_member, report)->heard_ms;
}
