#include "tools/wbclient/top/tables.h"

#include <stdio.h>
#include <string.h>

#include "tools/wbclient/admin/advice.h"
#include "tools/wbclient/args.h"

/* The name comes last, so that it needs no width. */
#define TABLES_FORMAT "%6s %6s %5s %5s %5s %5s %7s %7s %5s %5s  %s%s%s"

void tables_add_up(const struct wbcache_status *status, struct arena *arena, struct usage *out)
{
    *out = (struct usage){0};
    for (size_t i = 0; i < status->n_nodes; i++) {
        usage_add(out, advice_reply(status, i, arena));
    }
    usage_rank(out);
}

/* At most five characters: 0.4, 12, 9999, 12.3k, 450M. */
static struct args_text short_number(double n)
{
    const char *unit = " kMGTPE";
    for (; n >= (*unit == ' ' ? 9999.5 : 999.5) && unit[1] != '\0'; unit++) {
        n /= 1000;
    }
    bool has_tenths = *unit == ' ' ? n < 9.95 && n > (int)n : n < 99.95;
    struct args_text text;
    snprintf(text.s, sizeof text.s, "%.*f%.*s", has_tenths, n, *unit != ' ', unit);
    return text;
}

static struct args_text writes_per_row(const struct usage_work *w)
{
    struct args_text text = {"-"};
    if (w->writes >= 10 * w->rows_written) {
        return w->rows_written > 0 ? short_number(w->writes / w->rows_written) : text;
    }
    snprintf(text.s, sizeof text.s, "%.1f", w->writes / w->rows_written);
    return text;
}

static void write_table_row(const struct usage_table *table, enum tables_figures figures, struct top_text *t)
{
    const struct usage_work *w = figures == TABLES_RATES ? &table->per_second : &table->total;
    struct args_text flush = human_age((uint64_t)w->flush_ms);
    if (figures == TABLES_RATES) {
        snprintf(flush.s, sizeof flush.s, "%.1f%%", w->flush_ms / 10);
    }
    top_text_line(t, usage_is_troubled(table) ? TOP_WARNING : TOP_PLAIN, TABLES_FORMAT,
        short_number(w->writes).s, short_number(w->rows_written).s, writes_per_row(w).s,
        short_number(w->hits).s, short_number(w->loads).s, short_number((double)table->dirty_keys).s,
        human_age(table->oldest_dirty_ms).s, flush.s, short_number((double)table->quarantined).s,
        short_number((double)table->dropped).s, table->pattern != NULL ? table->pattern : "other keys",
        " in ", table->table);
}

void tables_write(const struct usage *u, unsigned n, enum tables_figures figures, struct top_text *t)
{
    if (n > 0) {
        top_text_line(t, TOP_HEADING, TABLES_FORMAT, "writes", "rows", "w/row", "hits", "loads", "dirty",
            "oldest", "flush", "quar.", "drop.",
            figures == TABLES_RATES ? "a second" : "since the nodes started", "", "");
    }
    for (unsigned i = 0; i < n; i++) {
        write_table_row(&u->tables[i], figures, t);
    }
    if (n > 0 && u->lacks_old_nodes) {
        top_text_line(t, TOP_WARNING, "These figures lack the nodes that are older than 0.5.");
    }
}
