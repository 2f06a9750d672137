/* Which problem follows from which. One cause should give one problem, and one piece of advice. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/problems/rules.h"

/* When a cause explains an effect. Several problems of the cause's kind count together. */
enum scope {
    ALWAYS,
    NODES,  /* the cause names all nodes of the effect */
    GROUPS, /* the cause touches all groups of the effect: see mark_groups */
};

/* What a cause says of an effect that is not shown. */
enum mention {
    QUIET,
    TOLD,   /* the effect's title */
    QUOTED, /* the effect's quote, if the cause has none */
};

struct cause_row {
    enum problem_kind effect, cause;
    enum scope scope;
    enum mention mention;
    enum status refusal; /* the problem.refusal of the effect */
};

/* The first row that fits a problem counts. The rows form no circle. */
static const struct cause_row cause_rows[] = {
    /* A lost majority */
    {PROBLEM_NO_LEADER, PROBLEM_MAJORITY_EMPTIED, GROUPS, QUIET, STATUS_OK},
    {PROBLEM_NO_LEADER, PROBLEM_NO_MAJORITY, GROUPS, QUIET, STATUS_OK},
    {PROBLEM_NO_VOTE, PROBLEM_MAJORITY_EMPTIED, NODES, QUIET, STATUS_OK},
    {PROBLEM_NO_VOTE, PROBLEM_NO_MAJORITY, NODES, TOLD, STATUS_OK},
    {PROBLEM_NO_ANSWER, PROBLEM_NO_MAJORITY, NODES, QUOTED, STATUS_OK},
    {PROBLEM_REQUESTS_REFUSED, PROBLEM_NO_MAJORITY, ALWAYS, TOLD, STATUS_TIMEOUT},
    {PROBLEM_REQUESTS_REFUSED, PROBLEM_NO_LEADER, ALWAYS, TOLD, STATUS_TIMEOUT},
    {PROBLEM_GROUP_AWAITED, PROBLEM_MAJORITY_EMPTIED, ALWAYS, TOLD, STATUS_OK},
    {PROBLEM_GROUP_AWAITED, PROBLEM_NO_MAJORITY, ALWAYS, TOLD, STATUS_OK},
    {PROBLEM_GROUP_AWAITED, PROBLEM_NO_LEADER, ALWAYS, TOLD, STATUS_OK},

    /* One node */
    {PROBLEM_NO_LEADER, PROBLEM_CUT_OFF, GROUPS, QUIET, STATUS_OK},
    {PROBLEM_NO_SPARE, PROBLEM_CUT_OFF, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_NO_SPARE, PROBLEM_NO_VOTE, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_NO_SPARE, PROBLEM_LEADER_UNHEARD, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_NO_SPARE, PROBLEM_REPLICA_BEHIND, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_NO_SPARE, PROBLEM_NO_ANSWER, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_NO_SPARE, PROBLEM_LINK_CUT, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_NO_SPARE, PROBLEM_VOTERS_CHANGE, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_MOVE_STUCK, PROBLEM_NO_ANSWER, NODES, TOLD, STATUS_OK},
    {PROBLEM_SPLIT_STUCK, PROBLEM_NO_ANSWER, NODES, TOLD, STATUS_OK},

    /* A full disk */
    {PROBLEM_LEADER_UNHEARD, PROBLEM_DISK_LOW, NODES, TOLD, STATUS_OK},
    {PROBLEM_REPLICA_BEHIND, PROBLEM_DISK_LOW, NODES, TOLD, STATUS_OK},
    {PROBLEM_SPLIT_STUCK, PROBLEM_DISK_LOW, NODES, TOLD, STATUS_OK},
    {PROBLEM_REQUESTS_REFUSED, PROBLEM_DISK_LOW, ALWAYS, TOLD, STATUS_NO_SPACE},

    /* PostgreSQL is full, or waits for a standby */
    {PROBLEM_DATABASE_AWAY, PROBLEM_NO_FREE_CONNECTION, GROUPS, QUIET, STATUS_OK},
    {PROBLEM_WATCH_LOST, PROBLEM_NO_FREE_CONNECTION, ALWAYS, TOLD, STATUS_OK},
    {PROBLEM_WATCH_LATE, PROBLEM_NO_FREE_CONNECTION, ALWAYS, TOLD, STATUS_OK},
    {PROBLEM_REQUESTS_REFUSED, PROBLEM_NO_FREE_CONNECTION, ALWAYS, TOLD, STATUS_DATABASE_DOWN},
    {PROBLEM_DATABASE_AWAY, PROBLEM_COMMIT_WAITS, GROUPS, QUIET, STATUS_OK},
    {PROBLEM_FLUSH_FAILS, PROBLEM_COMMIT_WAITS, GROUPS, QUIET, STATUS_OK},
    {PROBLEM_FLUSH_BEHIND, PROBLEM_COMMIT_WAITS, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_DIRTY_BUDGET, PROBLEM_COMMIT_WAITS, GROUPS, QUIET, STATUS_OK},
    {PROBLEM_SPLIT_STUCK, PROBLEM_COMMIT_WAITS, GROUPS, TOLD, STATUS_OK},

    /* PostgreSQL is away */
    {PROBLEM_DATABASE_AWAY, PROBLEM_DATABASE_UNREACHABLE, GROUPS, QUOTED, STATUS_OK},
    {PROBLEM_WATCH_LOST, PROBLEM_DATABASE_UNREACHABLE, NODES, TOLD, STATUS_OK},
    {PROBLEM_WATCH_LATE, PROBLEM_DATABASE_UNREACHABLE, NODES, TOLD, STATUS_OK},
    {PROBLEM_OLD_COPIES, PROBLEM_DATABASE_AWAY, ALWAYS, TOLD, STATUS_OK},
    {PROBLEM_OLD_COPIES, PROBLEM_DATABASE_UNREACHABLE, NODES, TOLD, STATUS_OK},
    {PROBLEM_REQUESTS_REFUSED, PROBLEM_DATABASE_AWAY, ALWAYS, TOLD, STATUS_DATABASE_DOWN},
    {PROBLEM_REQUESTS_REFUSED, PROBLEM_DATABASE_UNREACHABLE, NODES, TOLD, STATUS_DATABASE_DOWN},
    {PROBLEM_MIGRATION_FAILED, PROBLEM_DATABASE_AWAY, ALWAYS, TOLD, STATUS_OK},

    /* The flush stands still */
    {PROBLEM_LEADER_STARTING, PROBLEM_FLUSH_HALTED, GROUPS, QUIET, STATUS_OK},
    {PROBLEM_DIRTY_BUDGET, PROBLEM_FLUSH_HALTED, GROUPS, QUIET, STATUS_OK},
    {PROBLEM_DIRTY_BUDGET, PROBLEM_DATABASE_AWAY, GROUPS, QUIET, STATUS_OK},
    {PROBLEM_DIRTY_BUDGET, PROBLEM_PAUSED, GROUPS, QUIET, STATUS_OK},
    {PROBLEM_REQUESTS_REFUSED, PROBLEM_DIRTY_BUDGET, ALWAYS, TOLD, STATUS_OVERLOADED},
    {PROBLEM_REQUESTS_REFUSED, PROBLEM_FLUSH_HALTED, ALWAYS, TOLD, STATUS_HALTED},
    {PROBLEM_SPLIT_STUCK, PROBLEM_FLUSH_HALTED, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_SPLIT_STUCK, PROBLEM_DATABASE_AWAY, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_SPLIT_STUCK, PROBLEM_FLUSH_FAILS, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_SPLIT_STUCK, PROBLEM_RECOVERING, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_SPLIT_STUCK, PROBLEM_PAUSED, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_SPLIT_STUCK, PROBLEM_ROWS_SET_ASIDE, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_SPLIT_STUCK, PROBLEM_GROUP_AWAITED, GROUPS, TOLD, STATUS_OK},
    {PROBLEM_GROUP_AWAITED, PROBLEM_RECOVERING, ALWAYS, TOLD, STATUS_OK},

    /* A table */
    {PROBLEM_QUARANTINE, PROBLEM_BROKEN_MAPPING, ALWAYS, TOLD, STATUS_OK},
    {PROBLEM_REQUESTS_REFUSED, PROBLEM_BROKEN_MAPPING, ALWAYS, TOLD, STATUS_DATABASE_DOWN},
};

/* Mark in @groups those that @p names, or, if it names none, those in which its nodes vote. */
static void mark_groups(const struct survey *s, const struct problem *p, bool groups[LIMIT_GROUPS])
{
    bool names_groups = memchr(p->groups, true, sizeof p->groups) != NULL;
    node_set nodes = survey_nodes(s, p->nodes, p->n_nodes);
    for (uint32_t group = 0; group < s->group_count; group++) {
        if (names_groups ? p->groups[group] : (s->groups[group].voters & nodes) != 0) {
            groups[group] = true;
        }
    }
}

/* Take from an effect's *@nodes or @groups those that @cause explains. Returns false if there are none. */
static bool explain_part(const struct survey *s, const struct problem *cause, enum scope scope,
    node_set *nodes, bool groups[LIMIT_GROUPS])
{
    if (scope == NODES) {
        node_set common = *nodes & survey_nodes(s, cause->nodes, cause->n_nodes);
        *nodes &= ~common;
        return common != 0;
    }
    bool touched[LIMIT_GROUPS] = {false}, any = scope == ALWAYS;
    mark_groups(s, cause, touched);
    for (uint32_t group = 0; group < s->group_count; group++) {
        any = any || (groups[group] && touched[group]);
        groups[group] = groups[group] && !touched[group];
    }
    return any;
}

/* The first problem that explains @effect by @row; NULL if any part of @effect stays unexplained. */
static struct problem *find_cause(
    const struct survey *s, struct problems *all, const struct problem *effect, const struct cause_row *row)
{
    struct problem *first = NULL;
    node_set nodes = survey_nodes(s, effect->nodes, effect->n_nodes);
    bool groups[LIMIT_GROUPS];
    memcpy(groups, effect->groups, sizeof groups);
    for (struct problem *p = all->items; p < all->items + all->n; p++) {
        if (p->kind == row->cause && explain_part(s, p, row->scope, &nodes, groups) && first == NULL) {
            first = p;
        }
    }
    if ((row->scope == NODES && nodes != 0) ||
        (row->scope == GROUPS && memchr(groups, true, sizeof groups) != NULL)) {
        return NULL;
    }
    return first;
}

/* Returns the row by which @effect follows from effect->cause, or NULL. */
static const struct cause_row *link_to_cause(
    const struct survey *s, struct problems *all, struct problem *effect)
{
    for (size_t r = 0; r < sizeof cause_rows / sizeof *cause_rows; r++) {
        const struct cause_row *row = &cause_rows[r];
        if (row->effect == effect->kind && row->refusal == effect->refusal) {
            effect->cause = find_cause(s, all, effect, row);
            if (effect->cause != NULL) {
                return row;
            }
        }
    }
    return NULL;
}

static struct problem *root_cause(struct problem *p)
{
    while (p->cause != NULL) {
        p = p->cause;
    }
    return p;
}

/* Give @effect the advice of @root. If @effect is not shown, @root says what would be missed. */
static void fold_into_cause(struct problem *effect, struct problem *root, enum mention mention)
{
    effect->todo.len = 0;
    buf_append(&effect->todo, root->todo.data, root->todo.len);
    effect->hidden = problem_severity(effect->kind) >= problem_severity(root->kind);
    if (!effect->hidden) {
        return;
    }
    if (mention == TOLD) {
        buf_printf(&root->text, " Also, %s.", (const char *)effect->title.data);
    } else if (mention == QUOTED && root->quote.len == 0 && effect->quote.len > 0) {
        problem_quote(root, effect->quote_readers, (const char *)effect->quote.data);
    }
}

void causes_apply(const struct survey *s, struct problems *all)
{
    enum mention *mentions = xcalloc(all->n + 1, sizeof *mentions);
    for (size_t i = 0; i < all->n; i++) {
        const struct cause_row *row = link_to_cause(s, all, &all->items[i]);
        mentions[i] = row != NULL ? row->mention : QUIET;
    }
    for (size_t i = 0; i < all->n; i++) {
        struct problem *p = &all->items[i];
        if (p->cause != NULL) {
            p->cause = root_cause(p);
            fold_into_cause(p, p->cause, mentions[i]);
        }
    }
    free(mentions);
}
