#include "node/group/requests/listing/cursors.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"

#define CURSOR_FIRST (UINT64_C(1) << 49)
#define CURSOR_RANGE (UINT64_C(1) << 48)

struct cursor_slot {
    struct list link;
    uint64_t cursor; /* modulo CURSORS_SLOTS, it is the slot's index */
    void *position;
    uint32_t len;
    bool open;
};

static void cursors_allocate(struct cursors *c)
{
    c->slots = xcalloc(CURSORS_SLOTS, sizeof *c->slots);
    list_init(&c->open);
    list_init(&c->used);
    for (uint32_t i = 0; i < CURSORS_SLOTS; i++) {
        list_push_back(&c->used, &c->slots[i].link);
    }
}

void cursors_deinit(struct cursors *c)
{
    for (uint32_t i = 0; c->slots != NULL && i < CURSORS_SLOTS; i++) {
        free(c->slots[i].position);
    }
    free(c->slots);
    *c = (struct cursors){0};
}

static void cursor_slot_move(struct cursors *c, struct cursor_slot *slot, bool open)
{
    if (open && !slot->open) {
        c->open_n++;
    } else if (!open && slot->open) {
        c->open_n--;
    }
    slot->open = open;
    list_remove(&slot->link);
    list_push_back(open ? &c->open : &c->used, &slot->link);
}

uint64_t cursors_add(struct cursors *c, struct bytes position, uint64_t random)
{
    if (c->slots == NULL) {
        cursors_allocate(c);
    }
    struct list *oldest = c->open_n == CURSORS_OPEN_MAX ? c->open.next : c->used.next;
    struct cursor_slot *slot = list_entry(oldest, struct cursor_slot, link);
    free(slot->position);
    slot->position = memcpy(xmalloc(position.len), position.data, position.len);
    slot->len = (uint32_t)position.len;
    slot->cursor = CURSOR_FIRST + random * CURSORS_SLOTS % CURSOR_RANGE + (uint64_t)(slot - c->slots);
    cursor_slot_move(c, slot, true);
    return slot->cursor;
}

bool cursors_use(struct cursors *c, uint64_t cursor, void *out)
{
    if (c->slots == NULL || cursor == 0 || c->slots[cursor % CURSORS_SLOTS].cursor != cursor) {
        return false;
    }
    struct cursor_slot *slot = &c->slots[cursor % CURSORS_SLOTS];
    memcpy(out, slot->position, slot->len);
    cursor_slot_move(c, slot, false);
    return true;
}

bool cursors_in_range(uint64_t number)
{
    return number >= CURSOR_FIRST && number < CURSOR_FIRST + CURSOR_RANGE;
}
