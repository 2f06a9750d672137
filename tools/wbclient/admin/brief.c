#include "tools/wbclient/admin/brief.h"

#include <inttypes.h>

#include "tools/wbclient/admin/status_view.h"
#include "tools/wbclient/args.h"

/* page.js has the same numbers. */
enum { SMALL_NODES_MAX = LIMIT_REPLICAS, SMALL_GROUPS_MAX = 16, LINES_MAX = 6 };

bool brief_suits(const struct wbcache_status *status)
{
    return wbcache_placement(status) != NULL && status->n_nodes <= LIMIT_NODES &&
           (status->n_nodes > SMALL_NODES_MAX || status_group_count(status) > SMALL_GROUPS_MAX);
}

void brief_choose(const struct wbcache_status *status, const struct problems *problems, struct brief *out)
{
    uint32_t groups = status_group_count(status);
    *out = (struct brief){0};
    while (out->hidden_nodes < status->n_nodes) {
        out->hides_node[out->hidden_nodes++] = true;
    }
    while (out->hidden_groups < groups) {
        out->hides_group[out->hidden_groups++] = true;
    }
    for (size_t k = 0; k < problems->n && problem_severity(problems->items[k].kind) != PROBLEM_NOTE; k++) {
        const struct problem *p = &problems->items[k];
        for (size_t i = 0; i < status->n_nodes && status->n_nodes - out->hidden_nodes < LINES_MAX; i++) {
            if (out->hides_node[i] && problem_names_node(p, status->nodes[i].node_id)) {
                out->hides_node[i] = false;
                out->hidden_nodes--;
            }
        }
        for (uint32_t group = 0; group < groups && groups - out->hidden_groups < LINES_MAX; group++) {
            if (out->hides_group[group] && p->groups[group]) {
                out->hides_group[group] = false;
                out->hidden_groups--;
            }
        }
    }
}

/* ---- Sums ---- */

struct spread {
    uint64_t least, most, sum;
    unsigned n;
};

static void spread_add(struct spread *s, uint64_t value)
{
    if (s->n++ == 0 || value < s->least) {
        s->least = value;
    }
    if (value > s->most) {
        s->most = value;
    }
    s->sum += value;
}

/* "3", "3 to 4" */
static void spread_write(const struct spread *s, const char *before, struct buf *out)
{
    buf_printf(out, "%s%" PRIu64, before, s->least);
    if (s->most > s->least) {
        buf_printf(out, " to %" PRIu64, s->most);
    }
}

/* "48 nodes", "1 other node" */
static void write_hidden_count(unsigned hidden, size_t all, const char *noun, struct buf *out)
{
    buf_printf(out, "%u %s%s%s", hidden, hidden < all ? "other " : "", noun, hidden == 1 ? "" : "s");
}

static unsigned count_led_groups(const struct wbcache_node_status *node)
{
    unsigned led = 0;
    for (size_t i = 0; i < node->n_groups; i++) {
        if (node->groups[i].ready) {
            led++;
        }
    }
    return led;
}

void brief_write_nodes(const struct brief *b, const struct wbcache_status *status, struct buf *out)
{
    struct spread holds = {0}, leads = {0}, memory = {0}, percent = {0};
    for (size_t i = 0; i < status->n_nodes; i++) {
        const struct wbcache_node_status *node = &status->nodes[i];
        if (b->hides_node[i] && node->code == WBCACHE_OK) {
            spread_add(&holds, status_groups_held(status, node));
            spread_add(&leads, count_led_groups(node));
            spread_add(&memory, node->memory_bytes);
            spread_add(
                &percent, node->memory_max_bytes == 0 ? 0 : 100 * node->cache_bytes / node->memory_max_bytes);
        }
    }
    write_hidden_count(b->hidden_nodes, status->n_nodes, "node", out);
    if (holds.n < b->hidden_nodes) {
        buf_printf(out, ", %u of them without an answer", b->hidden_nodes - holds.n);
    }
    if (holds.n > 0) {
        spread_write(&holds, ": each holds ", out);
        spread_write(&leads, " of the groups and leads ", out);
        buf_printf(
            out, "; memory up to %s, cache up to %" PRIu64 " %%", human_bytes(memory.most).s, percent.most);
    }
}

void brief_write_groups(const struct brief *b, const struct wbcache_status *status, struct buf *out)
{
    struct spread dirty = {0}, behind = {0};
    for (uint32_t group = 0; group < status_group_count(status); group++) {
        const struct wbcache_group_status *g = status_leader(status, group).group;
        if (b->hides_group[group] && g != NULL && g->ready) {
            spread_add(&dirty, g->dirty_entries);
            spread_add(&behind, g->oldest_dirty_ms);
        }
    }
    write_hidden_count(b->hidden_groups, status_group_count(status), "group", out);
    if (dirty.n < b->hidden_groups) {
        buf_printf(out, ", %u of them without a ready leader", b->hidden_groups - dirty.n);
    }
    if (dirty.n > 0) {
        buf_printf(out, ": %s dirty key%s, PostgreSQL is up to %s behind", human_count(dirty.sum).s,
            dirty.sum == 1 ? "" : "s", human_age(behind.most).s);
    }
}
