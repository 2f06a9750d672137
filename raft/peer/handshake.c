#include "raft/peer/handshake.h"

#include <string.h>

#include "proto/base/check.h"

/* The magics contain bytes that no text protocol sends, and that a conversion of line endings would break. */
static const uint8_t hello_magic[8] = {0x89, 'W', 'B', 'P', 'E', 'E', '\r', '\n'};
static const uint8_t ack_magic[8] = {0x89, 'W', 'B', 'A', 'C', 'K', '\r', '\n'};

static const struct {
    const char *name;
    const char *text;
} verdicts[HANDSHAKE_VERDICTS] = {
#define X(name, number, text) [number] = {#name, text},
    HANDSHAKE_VERDICT_MAP(X)
#undef X
};

static uint16_t load_be16(const uint8_t *p)
{
    return (uint16_t)(p[0] << 8 | p[1]);
}

uint64_t handshake_cluster_hash(const char *cluster)
{
    return bytes_hash(bytes_from_text(cluster), 0);
}

/* Append three things: the length of the encoded @greeting, the bytes @between, and the encoded @greeting. */
static void append_greeting(struct buf *out, struct bytes between, const struct greeting *greeting)
{
    struct buf encoded;
    buf_init(&encoded);
    greeting_encode(greeting, &encoded);
    CHECK(!encoded.failed && encoded.len <= GREETING_BYTES_MAX);
    buf_append_be32(out, (uint32_t)encoded.len);
    buf_append(out, between.data, between.len);
    buf_append(out, encoded.data, encoded.len);
    buf_deinit(&encoded);
}

void handshake_hello_encode(const struct handshake_hello *hello, struct buf *out)
{
    size_t address_len = strlen(hello->address);
    CHECK(address_len > 0 && address_len <= HANDSHAKE_ADDRESS_BYTES_MAX);
    buf_append(out, hello_magic, sizeof hello_magic);
    buf_append_be16(out, HANDSHAKE_PROTOCOL);
    buf_append_be16(out, (uint16_t)address_len);
    buf_append_be32(out, hello->election_timeout_ms);
    buf_append_be64(out, hello->cluster_hash);
    buf_append_be32(out, hello->group_count);
    buf_append_be32(out, hello->group);
    buf_append_be64(out, hello->sender_id);
    buf_append_be64(out, hello->target_id);
    append_greeting(out, bytes_from_text(hello->address), &hello->greeting);
}

bool handshake_may_be_hello(struct bytes input)
{
    size_t len = input.len < sizeof hello_magic ? input.len : sizeof hello_magic;
    return len == 0 || memcmp(input.data, hello_magic, len) == 0;
}

enum status handshake_hello_parse(
    struct bytes input, struct handshake_hello *out, size_t *size, enum handshake_verdict *verdict)
{
    const uint8_t *p = input.data;
    if (!handshake_may_be_hello(input)) {
        *verdict = HANDSHAKE_GARBAGE; /* known from the first bytes, without waiting for the whole head */
        return STATUS_CORRUPT;
    }
    if (input.len < HANDSHAKE_HELLO_HEAD_BYTES) {
        *size = HANDSHAKE_HELLO_HEAD_BYTES;
        return STATUS_AGAIN;
    }
    if (load_be16(p + 8) != HANDSHAKE_PROTOCOL) {
        *verdict = HANDSHAKE_VERSION;
        return STATUS_CORRUPT;
    }
    size_t address_len = load_be16(p + 10);
    size_t greeting_len = load_be32(p + 48);
    if (address_len == 0 || address_len > HANDSHAKE_ADDRESS_BYTES_MAX || greeting_len > GREETING_BYTES_MAX) {
        *verdict = HANDSHAKE_GARBAGE;
        return STATUS_CORRUPT;
    }
    *size = HANDSHAKE_HELLO_HEAD_BYTES + address_len + greeting_len;
    if (input.len < *size) {
        return STATUS_AGAIN;
    }
    const uint8_t *address = p + HANDSHAKE_HELLO_HEAD_BYTES;
    struct greeting greeting;
    if (memchr(address, '\0', address_len) != NULL ||
        !greeting_parse(bytes_of(address + address_len, greeting_len), &greeting)) {
        *verdict = HANDSHAKE_GARBAGE;
        return STATUS_CORRUPT;
    }
    *out = (struct handshake_hello){
        .election_timeout_ms = load_be32(p + 12),
        .cluster_hash = load_be64(p + 16),
        .group_count = load_be32(p + 24),
        .group = load_be32(p + 28),
        .sender_id = load_be64(p + 32),
        .target_id = load_be64(p + 40),
        .greeting = greeting,
    };
    memcpy(out->address, address, address_len);
    return STATUS_OK;
}

const struct handshake_node *handshake_find_node(const struct handshake_self *self, uint64_t id)
{
    for (unsigned i = 0; i < self->n_nodes; i++) {
        if (self->nodes[i].id == id) {
            return &self->nodes[i];
        }
    }
    return NULL;
}

enum handshake_verdict handshake_judge(const struct handshake_self *self, const struct handshake_hello *hello)
{
    if (hello->cluster_hash != self->cluster_hash) {
        return HANDSHAKE_CLUSTER;
    }
    if (hello->group_count != self->group_count) {
        return HANDSHAKE_GROUP_COUNT;
    }
    bool only_asks = hello->target_id == HANDSHAKE_ANY_NODE;
    if (!only_asks && hello->target_id != self->node_id) {
        return HANDSHAKE_TARGET;
    }
    if (!only_asks && !hello->greeting.supports_link) {
        return HANDSHAKE_VERSION;
    }
    const struct handshake_node *sender = handshake_find_node(self, hello->sender_id);
    if (sender == NULL || hello->sender_id == self->node_id) {
        return HANDSHAKE_SENDER;
    }
    if (!only_asks && strcmp(sender->address, hello->address) != 0) {
        return HANDSHAKE_ADDRESS;
    }
    /* The lease depends on equal timeouts: a peer with a shorter one could win an election during our
     * lease. */
    if (hello->election_timeout_ms != self->election_timeout_ms) {
        return HANDSHAKE_ELECTION_TIMEOUT;
    }
    if (hello->group != HANDSHAKE_NO_GROUP) {
        return HANDSHAKE_GROUP;
    }
    return HANDSHAKE_ACCEPTED;
}

bool handshake_verdict_has_greeting(enum handshake_verdict verdict)
{
    return verdict == HANDSHAKE_ACCEPTED || verdict == HANDSHAKE_LEVEL || verdict == HANDSHAKE_FOLDER;
}

void handshake_ack_encode(const struct handshake_ack *ack, struct buf *out)
{
    buf_append(out, ack_magic, sizeof ack_magic);
    buf_append_be16(out, HANDSHAKE_PROTOCOL);
    buf_append_be16(out, (uint16_t)ack->verdict);
    if (handshake_verdict_has_greeting(ack->verdict)) {
        append_greeting(out, bytes_from_text(""), &ack->greeting);
    } else {
        buf_append_be32(out, 0);
    }
}

size_t handshake_ack_parse(struct bytes input, struct handshake_ack *out)
{
    out->verdict = HANDSHAKE_GARBAGE;
    if (input.len < HANDSHAKE_ACK_HEAD_BYTES || memcmp(input.data, ack_magic, sizeof ack_magic) != 0) {
        return HANDSHAKE_ACK_HEAD_BYTES;
    }
    /* The verdict has the same offset in all versions, so that a node can read that the versions differ. */
    enum handshake_verdict verdict = (enum handshake_verdict)load_be16(input.data + 10);
    struct bytes greeting = bytes_of(input.data + HANDSHAKE_ACK_HEAD_BYTES, load_be32(input.data + 12));
    if (verdict >= HANDSHAKE_VERDICTS || greeting.len > GREETING_BYTES_MAX) {
        return HANDSHAKE_ACK_HEAD_BYTES;
    }
    size_t size = HANDSHAKE_ACK_HEAD_BYTES + greeting.len;
    if (input.len >= size &&
        (!handshake_verdict_has_greeting(verdict) || greeting_parse(greeting, &out->greeting))) {
        out->verdict = verdict;
    }
    return size;
}

const char *handshake_verdict_name(enum handshake_verdict verdict)
{
    return (unsigned)verdict < HANDSHAKE_VERDICTS ? verdicts[verdict].name : "UNRECOGNISED";
}

const char *handshake_verdict_text(enum handshake_verdict verdict)
{
    return (unsigned)verdict < HANDSHAKE_VERDICTS ? verdicts[verdict].text
                                                  : "a reason that this version does not know";
}
