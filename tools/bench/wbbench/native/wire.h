/* A fast path through the client protocol, so that wbbench needs less processor time than the node it
 * measures. A request is encoded once, as a template; each use adds only the id, the sequence and the key. An
 * answer is parsed by hand, for the few fields that the load needs. Logins and the topology use protobuf-c.
 * Pure. */
#ifndef WB_TOOLS_WBBENCH_WIRE_H
#define WB_TOOLS_WBBENCH_WIRE_H

#include "proto/base/buf.h"
#include "proto/client.pb-c.h"

/* Every id from WIRE_ID_FIRST to WIRE_ID_END - 1 is a varint of four bytes, so a template's id can be
 * overwritten in place. */
#define WIRE_ID_FIRST (UINT32_C(1) << 21)
#define WIRE_ID_END   (UINT32_C(1) << 28)

/* An encoded request, and the offsets at which the id and the key are patched in. */
struct wire_template {
    struct buf frame;
    size_t id_at;
    size_t op_at; /* where the operation begins */
    size_t key_at;
    size_t key_len;
};

/* Prepare the template of a set to @value, or of a get, for keys of @key_len (at least 1) bytes. The node
 * answers within @deadline_ms. The key expires after @expire_ms; 0: never. */
void wire_template_set(
    struct wire_template *t, size_t key_len, struct bytes value, uint32_t expire_ms, uint32_t deadline_ms);
void wire_template_get(struct wire_template *t, size_t key_len, uint32_t deadline_ms);
void wire_template_deinit(struct wire_template *t);
/* Append the frame with @id and @key (key_len bytes) to @out. @once may be NULL. */
void wire_request(const struct wire_template *t, uint32_t id, uint32_t groups_known, const Wbrpc__Once *once,
    const char *key, struct buf *out);
/* Append a request that opens a session with @group. */
void wire_session_request(
    uint32_t id, uint32_t groups_known, uint32_t group, uint32_t deadline_ms, struct buf *out);
/* Append a login. */
void wire_login_request(uint32_t id, const char *user, const char *password, struct buf *out);
/* Append a topology request. */
void wire_topology_request(uint32_t id, struct buf *out);

struct wire_answer {
    uint64_t id;
    uint32_t status;
    uint32_t retry_after_ms;
    uint32_t group_count; /* 0 when not given */
    uint64_t session;     /* that was opened */
    struct bytes leader;  /* borrows from the payload; empty when not given */
    struct bytes message;
    bool found; /* whether the request's first key exists */
    bool has_topology;
};
/* Parse one Response. Returns false if the bytes are malformed, or the id is 0 or missing. */
bool wire_answer_parse(struct bytes payload, struct wire_answer *out);

#endif
