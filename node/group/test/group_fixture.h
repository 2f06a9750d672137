/* A group under test, with a log, a database and a loader that the test controls. */
#ifndef WB_NODE_GROUP_FIXTURE_H
#define WB_NODE_GROUP_FIXTURE_H

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flush/flush_batch.h"
#include "node/group/group.h"
#include "proto/log_entry.h"
#include "proto/test/test.h"

struct logged {
    struct list link;
    uint64_t index;
    struct buf raw;
};

enum db_call { DB_NONE, DB_INSPECT, DB_CLAIM, DB_TAKE };

enum { DB_INCARNATION = 7 };

struct fixture {
    struct group *group;
    uint64_t now_ms;
    /* the log: proposed entries wait in `log` until the test commits them */
    struct list log;
    uint64_t last_index;
    uint64_t stored_index; /* on this node's disk; only for the times of requests */
    unsigned progress_readings;
    unsigned proposals;         /* entries ever proposed */
    enum status propose_status; /* the result of the next proposals */
    bool lease;
    uint64_t barrier_token; /* of the newest barrier proposed */
    unsigned barriers;
    bool group0_known;
    struct flush_identity group0;
    /* the database */
    enum db_call db_call; /* the call that waits for its event */
    struct flush_identity db_identity;
    struct flush_inspected db_expected;
    uint64_t db_term;
    unsigned disconnects;
    struct flush_batch sent[8]; /* batches sent and not freed */
    unsigned sent_n;
    struct maps *db_maps; /* borrowed */
    char sent_rows[256];  /* the table rows of the newest batch, like "user:1 made city=Oslo n+=1;" */
    bool prints_copies;   /* sent_rows also has what only an insert takes, like "(name=Ann) (expires)" */
    unsigned finishes, notes, releases; /* numbers of calls */
    bool noting;                        /* a heartbeat waits for its event */
    struct flush_heartbeat said;        /* of the newest finish or heartbeat */
    unsigned copied_changes;            /* rows of the newest copy; UINT32_MAX: there was none */
    bool wanted;                        /* the flusher's answer */
    /* loads */
    unsigned loads;
    uint64_t load_token;
    unsigned load_keys;
    /* the keys of the newest load: for each its length (4 bytes, little endian) and its bytes */
    struct buf load_asked;
    /* pages of listings that are not answered; load_asked has the first key of the newest */
    uint64_t page_tokens[16];
    unsigned pages, page_rows;
    /* loads of collections: their number, and the token of the newest */
    unsigned member_loads;
    uint64_t members_token;
    unsigned expired_searches;
    struct expired_page expired_page; /* of the last search */
    uint64_t contact_age_ms;
    /* the first snapshot of the newest offshoot; empty: there is none */
    struct buf seed;
    uint32_t offshoot;
    const struct group_report *report; /* of the leader of any other group; borrowed */
    struct last_heard last_heard;
    unsigned db_restarts;
    const uint64_t *db_last_batches; /* of two groups, or NULL */
};

/* A request of a test, with its result. */
struct ask {
    struct group_request r;
    struct bytes key;           /* of a read */
    struct operation operation; /* of an update */
    struct operation_result result;
    struct group_scan scan;
    bool done;
};

/* Create a group that is a ready leader, in term 1. With @ready its cluster also has an identity, has claimed
 * the database and flushes (ACTIVE, last batch 0). */
void fixture_init(struct fixture *f, uint32_t group, bool adopt, bool ready);
/* Create the newest offshoot of @origin, whose cluster was born with one group, as a leader that flushes. */
void fixture_init_offshoot(struct fixture *f, const struct fixture *origin);
void fixture_deinit(struct fixture *f);
/* Like fixture_deinit, but fails the test if a request is still pending. */
void fixture_deinit_idle(struct fixture *f);

/* A test whose body gets `struct fixture *f`: group 0 as a ready leader that flushes. The body must finish
 * its requests, because they are on its stack. */
#define GROUP_TEST(name)                                                                                     \
    static void name##_body(struct fixture *f);                                                              \
    TEST(name)                                                                                               \
    {                                                                                                        \
        struct fixture f;                                                                                    \
        fixture_init(&f, 0, false, true);                                                                    \
        name##_body(&f);                                                                                     \
        fixture_deinit_idle(&f);                                                                             \
    }                                                                                                        \
    static void name##_body(struct fixture *f)

void fixture_turn(struct fixture *f);
/* Let @ms pass, then take a turn. */
void fixture_pass(struct fixture *f, uint64_t ms);
/* Commit and apply the oldest @n entries (UINT32_MAX: all), with a turn after each. Returns their number. */
unsigned fixture_commit(struct fixture *f, unsigned n);
/* Apply @entry of another leader, which was never in `log`. */
void fixture_apply(struct fixture *f, Wblog__Entry *entry);
/* End leadership, or begin it in @term. The new leader has applied the same log, and takes the fence row,
 * which has @last_batch: the flush is ACTIVE then, unless it must resolve batches of the old leader. */
void fixture_depose(struct fixture *f);
void fixture_elect(struct fixture *f, uint64_t term, uint64_t last_batch);
/* Bring a new cluster to ACTIVE. */
void fixture_make_ready(struct fixture *f);

/* Submit a request; @a must stay valid until it is done. */
void ask_get(struct fixture *f, struct ask *a, const char *key, uint64_t conn);
void ask_hash(struct fixture *f, struct ask *a, const char *key, uint64_t conn);
void ask_exists(struct fixture *f, struct ask *a, const char *key, uint64_t conn);
void ask_set(struct fixture *f, struct ask *a, const char *key, const char *value, uint64_t conn);
void ask_del(struct fixture *f, struct ask *a, const char *key, uint64_t conn);
void ask_stale(struct fixture *f, struct ask *a, const char *key);
void ask_incr(struct fixture *f, struct ask *a, const char *key, int64_t delta, uint64_t conn);
/* Submit any operation; its key and value are texts that must stay valid as long as @a. */
void ask_update(struct fixture *f, struct ask *a, const struct operation *operation, uint64_t conn);
/* The same as @sequence of @session, which is also the first awaited one. */
void ask_once(struct fixture *f, struct ask *a, const struct operation *operation, uint64_t session,
    uint64_t sequence, bool retry);
void ask_flush(struct fixture *f, struct ask *a);
void ask_wait(struct fixture *f, struct ask *a, uint64_t index);
void ask_scan(struct fixture *f, struct ask *a, uint64_t cursor, const char *prefix, uint32_t looks);
/* Open a session, commit it, and return its id. */
uint64_t open_session_now(struct fixture *f);
/* Submit a set, take a turn, and commit what it proposes. */
void set_now(struct fixture *f, const char *key, const char *value);
/* Assert that @a has finished with OK and this value (NULL: not found); free it. */
void assert_got(struct ask *a, const char *value);
void assert_done(const struct ask *a, enum status status);

/* Events of the database and the loader. */
void db_taken(struct fixture *f, uint64_t last_batch);
void db_inspected(struct fixture *f, enum flush_inspection found, uint64_t version_ceiling);
void db_claimed(struct fixture *f);
void db_committed(struct fixture *f, uint64_t batch);
void db_isolated(struct fixture *f, uint64_t batch, const struct flush_fault *faults, uint32_t n);
void db_heartbeat_done(struct fixture *f);
void db_failed(struct fixture *f, enum flush_error_class class, const char *message);
/* Answer the newest load with one row (@key NULL: none). */
void loader_answer(struct fixture *f, const char *key, const char *value, uint64_t last_batch);
/* The same with an expiry. */
void loader_answer_expiring(
    struct fixture *f, const char *key, const char *value, uint64_t expires_at_ms, uint64_t last_batch);
/* Answer all pages that were asked for with @page. */
void loader_answer_pages(struct fixture *f, const struct load_result *page);
void loader_fail(struct fixture *f, const char *message);

#endif
