/* Visitors of web pages. A visit is one increment of its page's counter and one event in its page's stream:
 *
 *     page (id, visits, audited)            the key page:{ID}
 *     page_view (id, page, visit, audit)    the stream views:{ID}
 *
 * Threads make as many visits as the test has admitted, and record when each event was sent and
 * acknowledged. They repeat a call only if its reply says that nothing was done; any other error fails the
 * test. Threading: the test's main thread. */
#ifndef WB_CLUSTER_TESTS_VISITORS_H
#define WB_CLUSTER_TESTS_VISITORS_H

#include "cluster-tests/harness/cluster.h"
#include "cluster-tests/harness/sql.h"

enum { VISITORS_WAIT_MS = 180000 };

#define VISITORS_TABLES                                                                                      \
    "CREATE TABLE page (id int PRIMARY KEY, visits bigint NOT NULL DEFAULT 0, "                              \
    "audited bigint NOT NULL DEFAULT 0); "                                                                   \
    "CREATE TABLE page_view (id bigint GENERATED ALWAYS AS IDENTITY, page int NOT NULL, "                    \
    "visit int NOT NULL, audit boolean NOT NULL DEFAULT false, at timestamptz NOT NULL, "                    \
    "tx bigint DEFAULT txid_current())"
#define VISITORS_MAPS                                                                                        \
    "SELECT wb.map('page:{<id>}', 'page', adds => '{visits, audited}'); "                                    \
    "SELECT wb.map('views:{<page>}', 'page_view', appends => '{visit, audit}', stamps => 'at')"

struct visitors_options {
    unsigned pages;      /* visit n goes to page n % pages */
    unsigned visits_max; /* the most that will be admitted */
    /* Use the plain ports instead of the library. Every third visit is then a MULTI, which also adds 1 to
     * `audited`, and sets `audit` in its event. */
    bool plain;
    bool also_in_sql; /* each visit increments its page's counter once more, with UPDATE */
};

struct visitors;

/* All nodes run. No visit is admitted yet. Only one such object exists at a time: if a failed test has left
 * one, its threads are stopped first. */
struct visitors *visitors_start(struct cluster *c, const struct visitors_options *options);
void visitors_stop(struct visitors *v);

/* Later visits use no plain port of @node. No visit may be under way. */
void visitors_avoid(struct visitors *v, unsigned node);
/* Admit @n more visits, and return at once. */
void visitors_admit(struct visitors *v, unsigned n);
unsigned visitors_admitted(struct visitors *v);
/* Wait until at most @left of the admitted visits are not acknowledged. */
void visitors_await(struct visitors *v, unsigned left);
/* Admit @n visits, and wait until they are in PostgreSQL or in quarantine. */
void visitors_flush(struct visitors *v, unsigned n);

/* Expect each visit once in both tables, and each stream's identities in the order of its acknowledgements.
 * The test itself has added @others to each counter. */
void visitors_expect_exact(struct visitors *v, PGconn *conn, unsigned others);

#endif
