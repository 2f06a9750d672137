#include "cluster-tests/sim/fakes/fake_content.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/base/check.h"

void fake_quarantine_free(struct fake_quarantine_row *rows, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        buf_deinit(&rows[i].key);
    }
    free(rows);
}

void fake_content_deinit(struct fake_content *c)
{
    for (size_t i = 0; i < c->n_rows; i++) {
        buf_deinit(&c->rows[i].key);
        buf_deinit(&c->rows[i].value);
    }
    free(c->rows);
    fake_quarantine_free(c->quarantine, c->n_quarantine);
    for (unsigned g = 0; g < SIM_GROUPS_MAX; g++) {
        free(c->fences[g].batches);
    }
    *c = (struct fake_content){0};
}

static void buf_copy(struct buf *to, const struct buf *from)
{
    buf_init(to);
    buf_append(to, from->data, from->len);
}

static void copy_rows(struct fake_content *to, const struct fake_content *from)
{
    to->n_rows = to->rows_capacity = from->n_rows;
    to->rows = xcalloc(from->n_rows + 1, sizeof *to->rows);
    for (size_t i = 0; i < from->n_rows; i++) {
        to->rows[i] = from->rows[i];
        buf_copy(&to->rows[i].key, &from->rows[i].key);
        buf_copy(&to->rows[i].value, &from->rows[i].value);
    }
}

void fake_fence_copy(struct fake_fence *to, const struct fake_fence *from)
{
    *to = *from;
    to->batches_capacity = from->n_batches;
    to->batches = NULL;
    if (from->n_batches > 0) {
        to->batches = xmalloc(from->n_batches * sizeof *from->batches);
        memcpy(to->batches, from->batches, from->n_batches * sizeof *from->batches);
    }
}

void fake_content_copy(struct fake_content *to, const struct fake_content *from)
{
    *to = *from;
    copy_rows(to, from);
    to->quarantine = xcalloc(from->n_quarantine + 1, sizeof *to->quarantine);
    for (size_t i = 0; i < from->n_quarantine; i++) {
        to->quarantine[i] = from->quarantine[i];
        buf_copy(&to->quarantine[i].key, &from->quarantine[i].key);
    }
    for (unsigned g = 0; g < SIM_GROUPS_MAX; g++) {
        fake_fence_copy(&to->fences[g], &from->fences[g]);
    }
}

struct fake_row *fake_content_find(const struct fake_content *c, struct bytes key)
{
    for (size_t i = 0; i < c->n_rows; i++) {
        if (bytes_equal(buf_bytes(&c->rows[i].key), key)) {
            return &c->rows[i];
        }
    }
    return NULL;
}

void fake_content_upsert(struct fake_content *c, const struct flush_row *new)
{
    struct fake_row *row = fake_content_find(c, new->key);
    if (row == NULL) {
        if (c->n_rows == c->rows_capacity) {
            c->rows_capacity = c->rows_capacity == 0 ? 64 : 2 * c->rows_capacity;
            c->rows = xrealloc(c->rows, c->rows_capacity * sizeof *c->rows);
        }
        row = &c->rows[c->n_rows++];
        *row = (struct fake_row){0};
        buf_append(&row->key, new->key.data, new->key.len);
    }
    buf_clear(&row->value);
    buf_append(&row->value, new->value.data, new->value.len);
    row->type = new->type;
    row->version = new->version;
    row->expires_at_ms = new->expires_at_ms;
    if (new->version >= c->version_ceiling) {
        c->version_ceiling = new->version + 1;
    }
}

void fake_content_erase(struct fake_content *c, struct bytes key)
{
    struct fake_row *row = fake_content_find(c, key);
    if (row != NULL) {
        buf_deinit(&row->key);
        buf_deinit(&row->value);
        *row = c->rows[--c->n_rows];
    }
}

uint32_t fake_content_fence_rows(const struct fake_content *c, const struct flush_identity *id)
{
    uint32_t n = id->group_count;
    while (n < SIM_GROUPS_MAX && c->fences[n].present) {
        n++;
    }
    return n;
}

const struct fake_fence *fake_content_describing_fence(
    const struct fake_content *c, const struct flush_identity *id)
{
    return &c->fences[flush_describing_group(id->group_count, fake_content_fence_rows(c, id), id->group)];
}

void fake_fence_advance(struct fake_fence *fence, uint64_t batch)
{
    if (fence->n_batches == fence->batches_capacity) {
        fence->batches_capacity = fence->batches_capacity == 0 ? 64 : 2 * fence->batches_capacity;
        fence->batches = xrealloc(fence->batches, fence->batches_capacity * sizeof *fence->batches);
    }
    CHECK(fence->batches != NULL);
    fence->batches[fence->n_batches++] = batch;
    fence->last_batch = batch;
}

bool fake_fence_has(const struct fake_fence *fence, uint64_t batch)
{
    for (size_t i = fence->n_batches; i > 0 && fence->batches[i - 1] >= batch; i--) {
        if (fence->batches[i - 1] == batch) {
            return true;
        }
    }
    return batch == 0;
}

void fake_content_set_quarantine(
    struct fake_content *c, uint32_t group, struct fake_quarantine_row *rows, size_t n)
{
    struct fake_quarantine_row *all = xcalloc(c->n_quarantine + n + 1, sizeof *all);
    size_t kept = 0;
    for (size_t i = 0; i < c->n_quarantine; i++) {
        if (c->quarantine[i].group == group) {
            buf_deinit(&c->quarantine[i].key);
        } else {
            all[kept++] = c->quarantine[i];
        }
    }
    for (size_t i = 0; i < n; i++) {
        all[kept++] = rows[i];
    }
    free(rows);
    free(c->quarantine);
    c->quarantine = all;
    c->n_quarantine = kept;
}
