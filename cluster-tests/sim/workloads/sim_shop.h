/* Runs with tables that the application uses, too (wbsim --shop): those of fake_shop.h. Two clerks write them
 * through the cache, each one row at a time:
 *
 *   - One moves documents out of a folder, deletes the folder, and may make it anew. It waits for the flush
 *     after each write, so that all its writes are in order, although they go to different groups.
 *     Without faults it leaves that to the cache. In haste it deletes a folder, makes it anew and writes a
 *     document, and waits only then.
 *   - One makes, changes and deletes orders, and waits for nothing. The application inserts the same keys.
 *
 * Each function that takes a `struct sim` does nothing in other runs. */
#ifndef WB_SIM_SHOP_H
#define WB_SIM_SHOP_H

#include "cluster-tests/sim/sim_internal.h"

enum { SHOP_FOREIGN_LIFE = 1000 * 1000 * 1000 }; /* of all rows that the application inserts during a run */

struct shop_clerk {
    struct sim_shop *shop;
    enum { CLERK_IDLE, CLERK_WRITES, CLERK_AWAITS_FLUSH } step; /* repeated until it succeeds */
    bool pending;                                               /* a group has the request */
    unsigned id;
    struct shop_row row; /* to write */
    uint32_t own_life;   /* the life that it writes, or deletes */
    bool makes;
    bool hasty; /* it does not wait for the flush of this write */
    struct fake_text name;
    struct bytes key;
    struct group_request request;
    struct group *group;
    uint64_t next_us;
};

/* What a row should be. */
struct shop_wish {
    struct shop_row row;      /* from the moment at which a clerk begins to write it */
    uint64_t acknowledged_us; /* 0: not yet */
    uint64_t ended_us;        /* when a clerk last began to delete it, or its folder */
    bool ends_row;  /* ... from level 6 on, so that the row goes even if the key is made again at once */
    bool cascaded;  /* ... and that was its folder */
    bool contested; /* the application has inserted this key */
};

struct sim_shop {
    struct sim *sim;
    struct shop_wish wishes[SHOP_ROWS];
    struct shop_clerk filing, ordering;
    struct sim_event tick;
    uint32_t serial;                           /* of the last life or value */
    unsigned victim, last_folder, last_doc;    /* the folder that is being emptied; the ids used last */
    unsigned order;                            /* around which orders are written */
    unsigned remake_permille;                  /* the chance that a deleted key is made anew at once */
    unsigned notify_permille;                  /* ... that a node gets its notifications in a tick */
    bool unnotified[SIM_NODES_MAX][SHOP_ROWS]; /* changed by the application or a cascade */
    uint64_t replaced_us;                      /* when the database last was; 0: never */
    char damage[SIM_TRACE_BYTES];              /* the first one that must be counted as lost */
    char unsettled[SIM_TRACE_BYTES];
};

/* ---- sim_shop.c: the clerks and the application ---- */

/* Call it before the nodes start: it changes the configuration. */
void sim_shop_start(struct sim *sim);
void sim_shop_deinit(struct sim *sim);
void sim_shop_committed(struct sim *sim, const struct fake_commit *commit);
void sim_shop_database_replaced(struct sim *sim);
void sim_shop_leader_ready(const struct sim_replica *s);
/* Draw a row that the clerks are likely to write soon. */
unsigned sim_shop_draw_busy_row(struct sim_shop *shop);
/* The ready leader of the group of row @id, or NULL. */
struct sim_replica *sim_shop_leader(const struct sim_shop *shop, unsigned id);

/* ---- sim_check_shop.c ---- */

void sim_shop_check_commit(struct sim_shop *shop, const struct fake_commit *commit);
/* At the end of a period without faults, in which rows were locked: check that the others have arrived. */
void sim_shop_check_progress(struct sim *sim);
/* May deletes still wait for a document that the database has refused since it went back? */
bool sim_shop_deletes_may_wait(const struct sim *sim);
/* At the end of the run: what is not yet as it must be, or NULL. Borrowed until the next call. */
const char *sim_shop_find_unsettled(struct sim *sim);
/* At the end of the run, when all is settled. */
void sim_shop_compare(struct sim *sim);

#endif
