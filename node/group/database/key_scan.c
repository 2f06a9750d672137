#include "node/group/database/key_scan.h"

#include "node/group/database/database_reads.h"
#include "proto/base/check.h"

enum {
    PAGE_ROWS = 1000,
    /* Loads queue behind a page. So after a page the scan rests for twice the page's time, and a little. */
    PAGE_REST_FACTOR = 2,
    PAGE_REST_MS = 1,
    RETRY_MS = 250,
    SCAN_REST_MIN_MS = 100,
    /* Bits for each key: of a new filter, and the range in which a filter is kept. */
    BITS_NEW = 15,
    BITS_MIN = 11,
    BITS_MAX = 16,
};

static const struct group_config *scan_config(const struct key_scan *s)
{
    return &s->groups->all[0]->config;
}

static uint32_t scan_page_rows(const struct key_scan *s)
{
    return scan_config(s)->key_page_rows != 0 ? scan_config(s)->key_page_rows : PAGE_ROWS;
}

static bool scan_is_running(const struct key_scan *s)
{
    return s->groups->filter.next_keys.bits != NULL;
}

static uint32_t scan_count_groups(const struct key_scan *s, const bool *flags)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->groups->n; i++) {
        n += flags[i];
    }
    return n;
}

void key_scan_deinit(struct key_scan *s)
{
    bloom_deinit(&s->groups->filter.keys);
    bloom_deinit(&s->groups->filter.next_keys);
    buf_deinit(&s->first);
    buf_deinit(&s->page.next_first);
}

/* ---- The size of the filter ---- */

static uint64_t bytes_for_keys(const struct key_scan *s, uint64_t keys, unsigned bits)
{
    const struct group_config *c = scan_config(s);
    uint64_t bytes = keys * bits / 8;
    bytes = bytes < c->key_filter_bytes_min ? c->key_filter_bytes_min : bytes;
    return bytes > c->key_filter_bytes_max ? c->key_filter_bytes_max : bytes;
}

/* How many keys the filter holds. A filter that is far too full has not counted all keys of its scan. */
static uint64_t filter_keys(const struct key_scan *s)
{
    uint64_t counted = s->groups->filter.keys.keys;
    return counted > s->rows_of_last ? counted : s->rows_of_last;
}

static bool filter_is_too_large(const struct key_scan *s)
{
    return s->groups->filter.keys.bytes > bytes_for_keys(s, s->rows_of_last, BITS_MAX);
}

/* A filter of the largest size is built again only to get rid of the keys of deleted rows. */
static bool filter_is_too_full(const struct key_scan *s)
{
    uint64_t bytes = s->groups->filter.keys.bytes, keys = filter_keys(s);
    if (keys * BITS_MIN <= bytes * 8) {
        return false;
    }
    return bytes < scan_config(s)->key_filter_bytes_max || keys * BITS_MIN > s->rows_of_last * BITS_NEW;
}

/* ---- Beginning and ending ---- */

static bool scan_is_needed(const struct key_scan *s)
{
    const struct key_filter *f = &s->groups->filter;
    if (scan_count_groups(s, f->covers) == group_siblings_held(s->groups) && !filter_is_too_full(s) &&
        !filter_is_too_large(s)) {
        return false;
    }
    for (uint32_t i = 0; i < s->groups->n; i++) {
        if (s->groups->all[i]->held && !s->groups->all[i]->state.claimed) {
            return false;
        }
    }
    return true;
}

static void scan_begin(struct key_scan *s)
{
    struct key_filter *f = &s->groups->filter;
    uint64_t keys = filter_is_too_large(s) ? s->rows_of_last : filter_keys(s);
    bloom_init(&f->next_keys, bytes_for_keys(s, keys, BITS_NEW), scan_config(s)->hash_seed + s->scans);
    for (uint32_t i = 0; i < s->groups->n; i++) {
        f->next_covers[i] = s->groups->all[i]->held;
    }
    s->began_ms = s->groups->now_ms;
    s->rows = 0;
    buf_clear(&s->first);
}

/* Rest as long as the scan has taken, so that frequent causes do not keep the database busy. */
static void scan_end(struct key_scan *s)
{
    uint64_t took_ms = s->groups->now_ms - s->began_ms;
    bloom_deinit(&s->groups->filter.next_keys);
    s->page.answered = false;
    s->next_at_ms = s->groups->now_ms + (took_ms > SCAN_REST_MIN_MS ? took_ms : SCAN_REST_MIN_MS);
}

static void scan_complete(struct key_scan *s)
{
    struct key_filter *f = &s->groups->filter;
    struct bloom old = f->keys;
    bool first = s->scans == 0;
    f->keys = f->next_keys;
    f->next_keys = old;
    for (uint32_t i = 0; i < s->groups->n; i++) {
        f->covers[i] = f->next_covers[i];
    }
    s->rows_of_last = s->rows;
    s->scans++;
    scan_end(s);
    if (first) {
        s->next_at_ms = s->groups->now_ms; /* only now is the size of the table known */
    }
}

/* ---- Pages ---- */

static void page_ask(struct key_scan *s, struct group_context *g)
{
    struct flush_identity id;
    CHECK(group_claimed_identity(g, &id));
    for (uint32_t i = 0; i < s->groups->n; i++) {
        s->page.batch_min[i] = s->groups->all[i]->state.flush.last_batch;
    }
    s->asking = true;
    s->asked_ms = s->groups->now_ms;
    g->env.loader->list_keys(
        g->env.loader_data, KEY_SCAN_TOKEN, &id, buf_bytes(&s->first), scan_page_rows(s));
}

/* Can a group that this node holds be asked for @key? That may also be an ancestor of the key's group, whose
 * replica has not applied the split yet. */
static bool scan_keeps_key(const struct key_scan *s, struct bytes key)
{
    uint32_t born = scan_config(s)->group_count, group = group_siblings_group_of(s->groups, key);
    while (!s->groups->all[group]->held) {
        if (group < born) {
            return false;
        }
        uint32_t offshoot = group;
        group = slot_origin(born, offshoot);
        if (state_groups_known(&s->groups->all[group]->state) > offshoot) {
            return false;
        }
    }
    return true;
}

/* The keys are added at once: those of a page that turns out to be unusable do no harm. */
static void page_take(struct key_scan *s, const struct load_result *result)
{
    struct key_page *p = &s->page;
    bool holds_all = group_siblings_held(s->groups) == s->groups->n;
    p->kept = 0;
    for (uint32_t i = 0; i < result->n; i++) {
        if (holds_all || scan_keeps_key(s, result->rows[i].key)) {
            bloom_add(&s->groups->filter.next_keys, result->rows[i].key);
            p->kept++;
        }
    }
    for (uint32_t i = 0; i < s->groups->n; i++) {
        uint32_t row = flush_describing_group(scan_config(s)->group_count, result->n_last_batches, i);
        p->last_batches[i] = result->last_batches[row];
    }
    p->n = result->n;
    p->answered = true;
    buf_clear(&p->next_first);
    if (result->n > 0) {
        struct bytes last = result->rows[result->n - 1].key;
        buf_append(&p->next_first, last.data, last.len);
        buf_append_u8(&p->next_first, 0);
        CHECK(!p->next_first.failed);
    }
    s->next_at_ms = s->groups->now_ms + PAGE_REST_MS + PAGE_REST_FACTOR * (s->groups->now_ms - s->asked_ms);
}

enum page_verdict { PAGE_FITS, PAGE_IS_AHEAD, PAGE_UNUSABLE };

static enum page_verdict page_check(const struct key_scan *s)
{
    const struct key_page *p = &s->page;
    enum page_verdict verdict = PAGE_FITS;
    for (uint32_t i = 0; i < s->groups->n; i++) {
        const struct state *state = &s->groups->all[i]->state;
        uint64_t batch = p->last_batches[i];
        if (!s->groups->filter.next_covers[i]) {
            continue;
        }
        if (batch < p->batch_min[i]) {
            return PAGE_UNUSABLE;
        }
        if (batch > state->applied_index) {
            verdict = PAGE_IS_AHEAD;
        } else if (batch > state->flush.last_batch && state_batch_find(state, batch) == NULL) {
            return PAGE_UNUSABLE; /* a database that was abandoned in a rewind */
        }
    }
    return verdict;
}

/* Move on behind the answered page, or ask for it again later. A page that is ahead stays: each applied entry
 * causes a turn. */
static void page_settle(struct key_scan *s)
{
    enum page_verdict verdict = page_check(s);
    s->page.answered = verdict == PAGE_IS_AHEAD;
    if (verdict == PAGE_UNUSABLE) {
        s->next_at_ms = s->groups->now_ms + RETRY_MS;
    } else if (verdict == PAGE_FITS) {
        struct buf first = s->first;
        s->first = s->page.next_first;
        s->page.next_first = first;
        s->rows += s->page.kept;
        if (s->page.n < scan_page_rows(s)) {
            scan_complete(s);
        }
    }
}

/* ---- Events ---- */

void key_scan_on_answer(struct key_scan *s, const struct load_result *result)
{
    s->asking = false;
    if (result != NULL && !result->in_recovery && result->fence_found) {
        group_siblings_uncover_other_maps(s->groups, result->maps_generation);
        page_take(s, result);
    } else {
        s->next_at_ms = s->groups->now_ms + RETRY_MS;
    }
}

/* Returns when the next page is due. */
static uint64_t scan_advance(struct key_scan *s)
{
    struct key_filter *f = &s->groups->filter;
    if (scan_is_running(s) && scan_count_groups(s, f->next_covers) == 0) {
        scan_end(s);
    }
    if (s->page.answered) {
        page_settle(s);
    }
    bool allowed = f->watched || group_is_sole_writer(s->groups->all[0]);
    if (s->page.answered || !allowed || (!scan_is_running(s) && !scan_is_needed(s))) {
        return UINT64_MAX;
    }
    return s->next_at_ms;
}

uint64_t key_scan_turn(struct key_scan *s)
{
    if (scan_config(s)->key_filter_bytes_max == 0 || s->asking) {
        return UINT64_MAX;
    }
    uint64_t page_ms = scan_advance(s);
    if (s->groups->now_ms < page_ms) {
        return page_ms;
    }
    struct group_context *g = group_siblings_claimed(s->groups);
    if (g != NULL) {
        if (!scan_is_running(s)) {
            scan_begin(s);
        }
        page_ask(s, g);
    }
    return UINT64_MAX;
}
