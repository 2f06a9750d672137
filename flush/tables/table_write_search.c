#include "flush/tables/table_write_search.h"

#include <stdlib.h>
#include <string.h>

#include "flush/flush_error.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

enum {
    HANDFUL = 4,          /* up to this many rows are tried one by one: bisection would take as many tries */
    KEPT_MAX = 48,        /* merge this many accepted tries: over 64 subtransactions slow the server down */
    JOINT_ROWS_MAX = 5000 /* rows in all tries of step 2, which is quadratic: enough for 100 bad rows */
};

static void search_push(struct table_search *s, uint32_t end)
{
    CHECK(s->depth < sizeof s->ends / sizeof s->ends[0]);
    s->ends[s->depth++] = end;
}

/* Select the rows of the next range for a try, skipping rows that are already refused. Returns false if no
 * range is left. */
static bool search_select_range(struct table_search *s)
{
    for (s->n = 0; s->depth > 0; s->at = s->ends[--s->depth]) {
        for (uint32_t i = s->at; i < s->ends[s->depth - 1]; i++) {
            if (s->refusals[i] == NULL) {
                s->rows[s->n++] = i;
            }
        }
        if (s->n > 0) {
            return true;
        }
    }
    return false;
}

/* Select the rows for a try of step 2. Returns false if such a try is not worth making. */
static bool search_select_dependent(struct table_search *s)
{
    s->n = 0;
    for (uint32_t i = 0; i < s->n_rows; i++) {
        if (s->refusals[i] != NULL && s->refusals[i]->dependent) {
            s->rows[s->n++] = i;
        }
    }
    return s->n > 0 && s->n_rows > 1 && s->joint_rows < JOINT_ROWS_MAX;
}

void table_search_init(struct table_search *s, uint32_t n_rows)
{
    *s = (struct table_search){.n_rows = n_rows,
        .rows = xcalloc(n_rows + 1, sizeof *s->rows),
        .refusals = xcalloc(n_rows + 1, sizeof(struct table_refusal *))};
    search_push(s, n_rows);
    search_select_range(s);
}

void table_search_deinit(struct table_search *s)
{
    for (uint32_t i = 0; i < s->n_rows; i++) {
        free(s->refusals[i]);
    }
    free(s->refusals);
    free(s->rows);
}

void table_search_refuse(
    struct table_search *s, uint32_t row, const struct flush_error *error, bool dependent)
{
    s->refusals[row] = xrealloc(s->refusals[row], sizeof(struct table_refusal));
    *s->refusals[row] = (struct table_refusal){*error, dependent};
}

void table_search_repeat(struct table_search *s)
{
    s->tries++;
    search_select_range(s);
}

/* Refuse the rows of its table that follow @row, without a try. */
static void search_give_up(struct table_search *s, uint32_t row, const struct flush_error *untried)
{
    for (uint32_t i = row + 1; i < s->n_rows; i++) {
        if (s->tables[i] == s->tables[row] && s->refusals[i] == NULL) {
            table_search_refuse(s, i, untried, false);
        }
    }
}

/* Count the refusal of @row, and give up on its table if that has refused too many rows. */
static void search_count_refusal(struct table_search *s, uint32_t row)
{
    const struct flush_error *error = &s->refusals[row]->error;
    const uint8_t table = s->tables[row];
    bool locked = strcmp(error->sqlstate, SQLSTATE_LOCKED) == 0;
    bool like = s->streak > 0 && table == s->tables[s->streak_row] &&
                strcmp(error->sqlstate, s->refusals[s->streak_row]->error.sqlstate) == 0;
    s->streak = like ? s->streak + 1 : 1;
    s->streak_row = row;
    if (table >= s->thorough_from && !locked) {
        return;
    }
    bool discards =
        !locked && (s->discarding >> table & 1) != 0 && sqlstate_concerns_another_row(error->sqlstate);
    struct flush_error untried;
    if (s->streak >= TABLE_SEARCH_STREAK && !discards) {
        flush_error_set(&untried, error->class, error->sqlstate,
            FLUSH_UNTRIED_TEXT ", because %d rows of its table before it were refused, the last with: %s",
            TABLE_SEARCH_STREAK, error->message);
        search_give_up(s, row, &untried);
        return;
    }
    if (locked || (s->ordered >> table & 1) != 0) {
        return;
    }
    bool slow = s->search_ms != 0 && s->spent_us[table] >= (uint64_t)s->search_ms * 1000;
    if (++s->refused[table] >= (s->hurried ? TABLE_SEARCH_STREAK : TABLE_SEARCH_REFUSALS_MAX) || slow) {
        flush_error_set(&untried, error->class, SQLSTATE_UNTRIED,
            FLUSH_UNTRIED_TEXT ", because %s, the last with SQLSTATE %s",
            slow ? "its table was slow and refused rows" : "many rows of its table were refused",
            error->sqlstate);
        search_give_up(s, row, &untried);
    }
}

/* Record the result of a try of step 1. */
static void search_on_range(struct table_search *s, const struct flush_error *error, bool deferred)
{
    if (s->rewind && error != NULL) {
        s->no_rewinds = true; /* stop merging tries: rows that passed separately have failed together */
    }
    s->rewind = false;
    if (error == NULL) {
        s->at = s->ends[--s->depth];
        s->streak = 0;
        /* Merge the accepted tries: roll them back, and write all their rows again in a single try. */
        if (++s->kept >= KEPT_MAX && !s->no_rewinds) {
            search_push(s, s->at);
            s->at = 0;
            s->kept = 0;
            s->rewind = true;
        }
    } else if (s->n == 1) {
        bool locked = strcmp(error->sqlstate, SQLSTATE_LOCKED) == 0;
        bool dependent = !locked && (deferred || sqlstate_concerns_another_row(error->sqlstate));
        table_search_refuse(s, s->rows[0], error, dependent);
        if (s->followers != NULL && s->followers[s->rows[0]] != 0) {
            table_search_refuse(s, s->followers[s->rows[0]], error, dependent);
        }
        if (s->tables != NULL) {
            search_count_refusal(s, s->rows[0]);
        }
    } else if (s->n > HANDFUL) {
        search_push(s, s->rows[s->n / 2]);
    } else {
        for (uint32_t i = s->n - 1; i > 0; i--) {
            search_push(s, s->rows[i]);
        }
    }
}

/* Record the result of a try of step 2. Returns true if a row was identified as the cause of the failure, so
 * that a try without that row may pass. */
static bool search_on_joint(struct table_search *s, const struct flush_error *error)
{
    bool explained = false;
    s->joint_rows += s->n;
    for (uint32_t i = 0; i < s->n; i++) {
        struct table_refusal **refusal = &s->refusals[s->rows[i]];
        if (error == NULL) {
            free(*refusal);
            *refusal = NULL;
        } else if (strcmp((*refusal)->error.message, error->message) == 0 &&
                   (*refusal)->error.hidden == error->hidden) {
            (*refusal)->dependent = false;
            explained = true;
        }
    }
    return explained;
}

/* Step 3. Returns false if no accepted delete lacks its insert. */
static bool search_undo_lone_deletes(struct table_search *s)
{
    bool found = false;
    for (uint32_t i = 0; s->followers != NULL && i < s->n_rows; i++) {
        if (s->refusals[i] == NULL && s->followers[i] != 0 && s->refusals[s->followers[i]] != NULL) {
            table_search_refuse(s, i, &s->refusals[s->followers[i]]->error, false);
            s->refusals[s->followers[i]]->dependent = false;
            found = true;
        }
    }
    if (found) {
        s->at = s->kept = s->streak = 0;
        s->rewind = true;
        search_push(s, s->n_rows);
        search_select_range(s);
    }
    return found;
}

void table_search_count_time(struct table_search *s, uint64_t took_us)
{
    if (s->n == 0) {
        return;
    }
    const uint8_t table = s->tables[s->rows[0]];
    if (table < MAPS_MAX && table == s->tables[s->rows[s->n - 1]] && s->refused[table] > 0) {
        s->spent_us[table] += took_us;
    }
}

bool table_search_next(struct table_search *s, const struct flush_error *error, bool deferred)
{
    s->tries++;
    if (s->n == 0) {
        return false; /* the try has only rolled the others back */
    }
    if (s->depth == 0) {
        return (search_on_joint(s, error) && search_select_dependent(s)) || search_undo_lone_deletes(s);
    }
    search_on_range(s, error, deferred);
    return search_select_range(s) || search_select_dependent(s) || search_undo_lone_deletes(s);
}
