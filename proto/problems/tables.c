/* The sentences with which problems of groups name their tables. */
#include <string.h>

#include "proto/problems/rules.h"
#include "proto/usage.h"

enum {
    TABLES_NAMED_MAX = 4,
    SLOW_MS_PER_SECOND = 200, /* with less, a table's statements do not explain a late flush */
};

static void survey_usage(const struct survey *s, struct usage *u)
{
    *u = (struct usage){0};
    for (unsigned i = 0; i < s->in->n_nodes; i++) {
        usage_add(u, s->in->nodes[i].status);
    }
}

void problem_name_slow_table(struct problem *p, const struct survey *s)
{
    struct usage u;
    survey_usage(s, &u);
    const struct usage_table *slowest = u.tables;
    double all_ms = 0;
    for (const struct usage_table *t = u.tables; t < u.tables + u.n_tables; t++) {
        all_ms += t->per_second.flush_ms;
        if (t->per_second.flush_ms > slowest->per_second.flush_ms) {
            slowest = t;
        }
    }
    if (slowest->per_second.flush_ms >= SLOW_MS_PER_SECOND) {
        buf_printf(&p->text, "Writing %s takes %.0f %% of the time of all tables. ", slowest->table,
            100 * slowest->per_second.flush_ms / all_ms);
    }
}

void problem_name_dirtiest_table(struct problem *p, const struct survey *s)
{
    struct usage u;
    survey_usage(s, &u);
    const char *table = NULL;
    uint64_t most = 0;
    for (const struct usage_table *t = u.tables; t < u.tables + u.n_tables; t++) {
        if (t->dirty_keys + t->quarantined > most) {
            most = t->dirty_keys + t->quarantined;
            table = t->table;
        }
    }
    if (table != NULL) {
        buf_printf(
            &p->text, " The longest backlog is that of %s, with %s.", table, phrase_count(most, "key").s);
    }
}

void problem_name_refusing_tables(struct problem *p, const struct survey *s)
{
    struct usage u;
    survey_usage(s, &u);
    unsigned n = 0;
    for (const struct usage_table *t = u.tables; t < u.tables + u.n_tables; t++) {
        if (t->quarantined > 0 && n++ < TABLES_NAMED_MAX) {
            buf_printf(&p->text, "%s%s", n == 1 ? "The quarantine has rows of " : ", ", t->table);
        }
    }
    if (n > 0) {
        buf_printf(&p->text, "%s. ", n > TABLES_NAMED_MAX ? " and others" : "");
    }
}

void problem_name_locks(struct problem *p, const struct survey *s)
{
    struct usage u;
    survey_usage(s, &u);
    unsigned n = 0;
    for (const struct usage_table *t = u.tables; t < u.tables + u.n_tables && n < TABLES_NAMED_MAX; t++) {
        if (t->locked_key == NULL) {
            continue;
        }
        buf_printf(&p->text, "Rows of %s wait", t->table);
        if (t->locking_pids != NULL && strchr(t->locking_pids, ',') == NULL) {
            buf_printf(&p->text, "; only pid %s has held locks on that table for long", t->locking_pids);
        } else if (t->locking_pids != NULL) {
            buf_printf(&p->text,
                "; several sessions have held locks on that table for long, perhaps on other rows: pids %s",
                t->locking_pids);
        }
        buf_printf(&p->text, ". ");
        buf_printf(&p->quote, "%s", n++ == 0 ? "locked: " : "; ");
        problem_quote(p, PROBLEM_FOR_READERS_OF_ALL_ROWS, t->locked_key);
    }
}
