/* A step is a command on one of two connections to each server, and how its replies are compared. Pure. */
#ifndef WB_CLUSTER_TESTS_REDIS_STEP_H
#define WB_CLUSTER_TESTS_REDIS_STEP_H

#include <stdio.h>

#include "cluster-tests/redis-conformance/compare.h"
#include "proto/base/arena.h"
#include "proto/base/buf.h"

enum step_kind {
    STEP_COMMAND,
    STEP_SILENT, /* a command without a reply */
    STEP_AWAIT,  /* a command that is repeated until its reply is nil, 0 or -2 */
    STEP_GATHER, /* SCAN or its kin to the end; compared in any order, without repetitions */
    STEP_TABLE,  /* returns all of a mapped key; the reference's reply is compared with the flushed rows */
    STEP_RAW,    /* the raw bytes of args[0], which have one reply */
    STEP_CLOSES, /* a command or a line after which the server closes; all that it sends before is compared */
};

struct step {
    enum step_kind kind;
    struct bytes *args;
    uint32_t n;
    enum compare_kind compare;
    struct bytes word;   /* for the comparer */
    unsigned connection; /* 0 or 1 */
    bool wait;           /* wait for its reply before the next step is sent */
    unsigned line;       /* in the script; 0: generated */
};

/* A growing list in the caller's arena. */
struct steps {
    struct arena *arena;
    struct step *list;
    uint32_t n, cap;
};

/* Add a step with room for @args arguments, which step_arg fills. */
struct step *steps_add(struct steps *s, uint32_t args);
/* Add a copy of an argument. */
void step_arg(struct steps *s, struct step *step, struct bytes arg);
void step_arg_text(struct steps *s, struct step *step, const char *text);
struct bytes bytes_copy(struct arena *arena, struct bytes b);

/* Return whether the command is @name (given in capitals). */
bool step_is(const struct step *step, const char *name);
/* Append the bytes to send. */
void step_encode(const struct step *step, struct buf *out);
/* Print the step on one line in the format of scripts. Long arguments are cut. */
void step_print(FILE *out, const struct step *step);
/* Print at most @max bytes in quotes, with escapes. */
void bytes_print(FILE *out, struct bytes b, size_t max);

#endif
