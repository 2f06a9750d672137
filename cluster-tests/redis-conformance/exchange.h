/* Runs the same commands on a reference server, whose replies are right by definition, and on ours, and
 * compares the replies. One exchange has up to two connections to each server, and belongs to one thread. */
#ifndef WB_CLUSTER_TESTS_REDIS_EXCHANGE_H
#define WB_CLUSTER_TESTS_REDIS_EXCHANGE_H

#include "cluster-tests/redis-conformance/step.h"
#include "cluster-tests/redis-conformance/wire.h"

enum { EXCHANGE_CONNECTIONS = 2, EXCHANGE_QUEUE_MAX = 256 };

enum exchange_result {
    EXCHANGE_SAME,
    EXCHANGE_DIFFERS,
    EXCHANGE_UNSETTLED, /* ours has no leader, or another one: this says nothing about the command */
    EXCHANGE_BROKEN,    /* a server did not answer; exchange_difference.error has the cause */
};

/* The commands queued by MULTI, to compare each reply of EXEC with its command's comparer. */
struct exchange_queue {
    uint32_t n;
    struct exchange_queued {
        enum compare_kind compare;
        struct bytes word;
    } list[EXCHANGE_QUEUE_MAX];
};

struct exchange {
    char addresses[2][WIRE_ADDRESS_BYTES]; /* of the reference and of ours */
    unsigned protocol;                     /* 2 or 3, chosen with HELLO on each new connection */
    /* Ours is wbcache, so steps with REFUSED, ERROR_OF and GIVES are run. Otherwise they are left out. */
    bool is_wbcache;
    struct mapped_tables *tables; /* borrowed; set it after exchange_init if there is a STEP_TABLE */
    uint64_t replies;             /* compared so far */
    struct exchange_end {
        struct wire wires[2];        /* to the reference and to ours */
        struct exchange_queue queue; /* since MULTI */
        struct buf before;           /* our reply to the command before */
    } ends[EXCHANGE_CONNECTIONS];
};

struct exchange_difference {
    uint32_t step;
    struct buf expected, got; /* raw replies */
    char error[192];          /* if BROKEN */
};

/* The connections are opened when they are first used. */
void exchange_init(
    struct exchange *e, const char *reference, const char *ours, unsigned protocol, bool is_wbcache);
/* Close all connections. They are opened again when they are needed. */
void exchange_close(struct exchange *e);
/* Run @n steps until the first difference. @out is set unless the result is SAME; deinit it in any case. */
enum exchange_result exchange_run(
    struct exchange *e, const struct step *steps, uint32_t n, struct exchange_difference *out);

void exchange_difference_init(struct exchange_difference *d);
void exchange_difference_deinit(struct exchange_difference *d);

#endif
