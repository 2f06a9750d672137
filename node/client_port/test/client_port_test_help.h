/* Helpers for tests of the client port, with a real group and a fake rpc layer. Like the real one, rpc_reply
 * packs the response and frees the request; then it unpacks the response for the test. */
#ifndef WB_NODE_CLIENT_PORT_TEST_HELP_H
#define WB_NODE_CLIENT_PORT_TEST_HELP_H

#include <stdio.h>
#include <stdlib.h>

#include "node/client_port/client_port.h"
#include "node/group/test/group_fixture.h"
#include "proto/pb.h"
#include "proto/test/test.h"

/* SWEEP_MS: a request is certainly answered this long after its deadline. */
enum { SCAN_TAG = 0xbeef, CONN = 7, DEADLINE_MS = 5000, STALE_AGE_MS = 1234, SWEEP_MS = 1000 };

struct bench {
    struct fixture f;
    struct client_port port;
    struct slot_map map;
    struct cluster_nodes list;
    struct conn_gate gate;
    const char *leader;   /* the address that the port gets for the leader */
    uint32_t asked_group; /* the last group whose leader it asked for */
};

struct call {
    struct rpc_request rpc;
    struct client_port *port;
    Wbrpc__Response *answer;
};

/* Create a port with @group_count groups, which are all the same one. Its database has no rows. */
void bench_init(struct bench *b, uint32_t group_count);
void bench_deinit(struct bench *b);
/* Pass @msg to the port. @c must live until it is answered, and owns the response. */
void bench_send(struct bench *b, struct call *c, Wbrpc__Request *msg);
/* Run turns until pending requests are done. */
void bench_settle(struct bench *b);
/* Do both and return the response to @msg, valid until the next one. The teardown bench_forget_answer frees
 * the last response. */
const Wbrpc__Response *bench_ask(struct bench *b, Wbrpc__Request *msg);
int bench_forget_answer(void **state);
#define CLIENT_PORT_TEST(name) TEST_WITH(name, NULL, bench_forget_answer)

/* Return @s as a field of a message. */
ProtobufCBinaryData text(const char *s);

/* One message of each kind with one key; op_case selects one. */
struct words {
    Wbrpc__Request msg;
    ProtobufCBinaryData key;
    Wbrpc__Keys keys;
    Wbrpc__KeyValue entry;
    Wbrpc__KeyValue *entries[1];
    Wbrpc__Set set;
    Wbrpc__Del del;
    Wbrpc__Incr incr;
    Wbrpc__Append append;
    Wbrpc__Expire expire;
    Wbrpc__Once once;
    Wbrpc__Flush flush;
    Wbrpc__Wait wait;
    Wbrpc__Scan scan;
    Wbrpc__OpenSession open_session;
    Wbrpc__Topology topology;
    Wbrpc__NodeStatus status;
};
Wbrpc__Request *words(struct words *w, Wbrpc__Request__OpCase op, const char *key, const char *value);
#define WORDS(w, op, key, value) words(w, WBRPC__REQUEST__OP_##op, key, value)
/* Send a request with a key and a value only. */
const Wbrpc__Response *bench_ask_simply(
    struct bench *b, Wbrpc__Request__OpCase op, const char *key, const char *value);
#define ASK(b, op, key, value) bench_ask_simply(b, WBRPC__REQUEST__OP_##op, key, value)

/* Return the single result of a response with @status. */
const Wbrpc__Result *only_result(const Wbrpc__Response *answer, int status);
/* Check that @r has the value @want, or none if @want is NULL. */
void assert_text(const Wbrpc__Result *r, const char *want);

#endif
