/* The lives of a key, and the rewinds of a group: see row_lives.h. Both lists have a fixed size, and forget
 * their oldest element when they are full. */
#include "node/state/rows/row_lives.h"

#include <string.h>

#include "proto/base/check.h"

enum { LIFE_KINDS = 4 };

/* Remove the first of @n numbers. */
static void numbers_shift(uint64_t *numbers, size_t n)
{
    memmove(numbers, numbers + 1, (n - 1) * sizeof *numbers);
}

void timeline_fork(struct timeline *t, uint64_t newest, uint64_t resumed)
{
    INVARIANT(resumed <= newest && (t->n == 0 || t->newest[t->n - 1] <= newest));
    if (t->n > 0 && t->newest[t->n - 1] == newest) {
        t->n--; /* no batch was begun since the last rewind, so this one replaces it */
    } else if (t->n == TIMELINE_FORKS_MAX) {
        numbers_shift(t->newest, t->n);
        numbers_shift(t->resumed, t->n);
        t->n--;
    }
    t->newest[t->n] = newest;
    t->resumed[t->n++] = resumed;
    INVARIANT(timeline_has(t, newest + 1, resumed) && "later batches build on the resumed one");
}

bool timeline_has(const struct timeline *t, uint64_t last, uint64_t batch)
{
    for (size_t i = t->n; i > 0 && batch <= t->newest[i - 1]; i--) {
        if (last > t->newest[i - 1]) {
            last = t->resumed[i - 1];
        }
    }
    return batch <= last;
}

bool timeline_surely_has(const struct timeline *t, uint64_t last, uint64_t batch)
{
    return (t->n < TIMELINE_FORKS_MAX || batch > t->newest[0]) && timeline_has(t, last, batch);
}

/* The number of steps up to the one that holds for a database whose last batch is @last_batch. */
static size_t steps_up_to(const struct row_lives *lives, const struct timeline *t, uint64_t last_batch)
{
    size_t n = lives->n;
    while (n > 0 && !timeline_has(t, last_batch, lives->steps[n - 1] / LIFE_KINDS)) {
        n--;
    }
    return n;
}

enum row_life row_lives_at(const struct row_lives *lives, const struct timeline *t, uint64_t last_batch)
{
    size_t n = steps_up_to(lives, t, last_batch);
    return n > 0 ? (enum row_life)(lives->steps[n - 1] % LIFE_KINDS) : LIFE_CURRENT;
}

bool row_lives_ended_after(const struct row_lives *lives, const struct timeline *t, uint64_t last_batch)
{
    for (size_t i = steps_up_to(lives, t, last_batch); i < lives->n; i++) {
        if (lives->steps[i] % LIFE_KINDS == LIFE_EARLIER) {
            return true;
        }
    }
    return false;
}

void row_lives_adopt(struct row_lives *lives, const struct timeline *t, uint64_t batch)
{
    if (row_lives_at(lives, t, batch) == LIFE_NONE) {
        lives->steps[steps_up_to(lives, t, batch) - 1] += LIFE_CURRENT - LIFE_NONE;
    }
    INVARIANT(row_lives_at(lives, t, batch) != LIFE_NONE);
}

void row_lives_adopt_abandoned(struct row_lives *lives, const struct timeline *t, uint64_t batch)
{
    for (size_t i = steps_up_to(lives, t, batch); i < lives->n; i++) {
        if (lives->steps[i] % LIFE_KINDS == LIFE_NONE) {
            lives->steps[i] += LIFE_CURRENT - LIFE_NONE;
        }
    }
}

void row_lives_add(struct row_lives *lives, const struct timeline *t, uint64_t batch, enum row_life life)
{
    if (row_lives_at(lives, t, batch) == life) {
        return;
    }
    if (lives->n == 0 && batch != 0) {
        lives->steps[lives->n++] = LIFE_CURRENT;
    }
    if (lives->n == ROW_LIVES_MAX) {
        numbers_shift(lives->steps, lives->n--);
        lives->steps[0] = LIFE_FORGOTTEN;
    }
    lives->steps[lives->n++] = LIFE_KINDS * batch + life;
    INVARIANT(lives->n <= ROW_LIVES_MAX && row_lives_at(lives, t, batch) == life);
}

bool row_lives_end(struct row_lives *lives)
{
    bool ended = false;
    if (lives->n == 0) {
        lives->steps[lives->n++] = LIFE_CURRENT;
    }
    for (size_t i = 0; i < lives->n; i++) {
        if (lives->steps[i] % LIFE_KINDS == LIFE_CURRENT) {
            lives->steps[i] -= LIFE_CURRENT - LIFE_EARLIER;
            ended = true;
        }
    }
    return ended;
}
