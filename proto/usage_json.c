#include "proto/usage_json.h"

/* The conversion of an absurd number, which only a faulty node can cause, could overflow. */
static json_t *usage_count_json(double n)
{
    return json_integer(n < 1e18 ? (json_int_t)n : 0);
}

static json_t *usage_work_json(const struct usage_work *w, json_t *(*number)(double n))
{
    return json_pack("{so so so so so so?}", "writes", number(w->writes), "rows_written",
        number(w->rows_written), "hits", number(w->hits), "loads", number(w->loads), "flush_ms",
        number(w->flush_ms), "writes_per_row",
        w->rows_written > 0 ? json_real(w->writes / w->rows_written) : NULL);
}

static json_t *usage_table_json(const struct usage_table *t)
{
    return json_pack("{ss ss? so so sI sI sI sI sb}", "table", t->table, "pattern", t->pattern, "total",
        usage_work_json(&t->total, usage_count_json), "per_second",
        usage_work_json(&t->per_second, json_real), "dirty_keys", (json_int_t)t->dirty_keys,
        "oldest_dirty_ms", (json_int_t)t->oldest_dirty_ms, "quarantined", (json_int_t)t->quarantined,
        "dropped", (json_int_t)t->dropped, "locked", t->locked_key != NULL);
}

static json_t *usage_ranking_json(const struct usage_ranking *r)
{
    json_t *all = json_array();
    for (unsigned i = 0; i < r->n; i++) {
        json_array_append_new(
            all, json_pack("{ss sf}", "name", r->all[i].name, "per_second", r->all[i].per_second));
    }
    return all;
}

void usage_add_json(const struct usage *u, bool with_hot, json_t *object)
{
    json_t *tables = json_array();
    for (unsigned i = 0; i < u->n_tables; i++) {
        json_array_append_new(tables, usage_table_json(&u->tables[i]));
    }
    json_object_set_new(object, "tables", tables);
    json_object_set_new(object, "tables_lack_old_nodes", json_boolean(u->lacks_old_nodes));
    if (with_hot) {
        json_object_set_new(object, "hot_keys", usage_ranking_json(&u->keys));
        json_object_set_new(object, "hot_clients", usage_ranking_json(&u->clients));
    }
}
