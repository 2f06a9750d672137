#include "node/group/requests/listing/own_writes.h"

#include "node/group/requests/transaction_internal.h"

void own_writes_list(const struct transaction *t, struct group_scan *scan)
{
    for (const struct transaction_write *w = t->writes.all; w < t->writes.all + t->writes.n; w++) {
        const struct map *map = transaction_map(t, w->key);
        if (w->value != NULL && (map == NULL || map->def->listed) &&
            (scan->skipped_types >> value_type_seen(w->type) & 1) == 0) {
            group_scan_add(scan, w->key);
        }
    }
}

bool own_writes_delete(const struct transaction *t, struct bytes key)
{
    const struct transaction_write *w = write_set_find(&t->writes, key);
    return w != NULL && w->value == NULL;
}
