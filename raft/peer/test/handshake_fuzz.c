/* A libFuzzer target for hellos, acks and the files `identity` and `members`. Build and run with tools/fuzz.
 *
 * The input's first byte chooses how the others are taken: as the input itself, or as changes to a good one.
 * Whatever they are: a hello that parses encodes to one that parses; it is judged alike however it is cut;
 * what is missing is never more than a hello can have; and every ack says a verdict that has a name. */
#include <string.h>

#include "proto/base/check.h"
#include "raft/peer/handshake.h"
#include "raft/roster/stored_nodes.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Outcome of one parse; the fields that its status does not set stay 0. */
struct parsed {
    enum status status;
    struct handshake_hello hello;
    size_t size;
    enum handshake_verdict verdict;
};

static struct parsed parse(struct bytes input)
{
    struct parsed p = {.verdict = HANDSHAKE_ACCEPTED};
    p.status = handshake_hello_parse(input, &p.hello, &p.size, &p.verdict);
    switch (p.status) {
    case STATUS_OK:
        CHECK(p.size > HANDSHAKE_HELLO_HEAD_BYTES && p.size <= input.len);
        break;
    case STATUS_AGAIN:
        CHECK(p.size > input.len && p.size <= HANDSHAKE_HELLO_BYTES_MAX);
        break;
    default:
        CHECK(p.status == STATUS_CORRUPT);
        CHECK(p.verdict == HANDSHAKE_GARBAGE || p.verdict == HANDSHAKE_VERSION);
    }
    return p;
}

static void check_verdict(enum handshake_verdict verdict)
{
    CHECK(handshake_verdict_name(verdict) != NULL && handshake_verdict_text(verdict) != NULL);
    CHECK((unsigned)verdict < HANDSHAKE_VERDICTS);
}

static void check_hello(struct bytes input)
{
    static const struct handshake_node nodes[] = {{1, "10.0.0.1:9000"}, {2, "10.0.0.2:9000"}};
    const struct handshake_self self = {.cluster_hash = handshake_cluster_hash("fuzz"),
        .node_id = 1,
        .group_count = 3,
        .election_timeout_ms = 300,
        .nodes = nodes,
        .n_nodes = 2};
    struct parsed whole = parse(input);
    for (size_t len = 0; len < input.len && len <= HANDSHAKE_HELLO_BYTES_MAX; len++) {
        struct parsed part = parse(bytes_of(input.data, len));
        CHECK(part.status == STATUS_AGAIN || part.status == whole.status);
        if (part.status != STATUS_AGAIN) {
            CHECK(part.size == whole.size && part.verdict == whole.verdict);
        }
    }
    if (whole.status == STATUS_CORRUPT) {
        check_verdict(whole.verdict);
    }
    if (whole.status == STATUS_OK) {
        struct buf packed;
        buf_init(&packed);
        handshake_hello_encode(&whole.hello, &packed);
        CHECK(parse(buf_bytes(&packed)).hello.greeting.folder_id == whole.hello.greeting.folder_id);
        buf_deinit(&packed);
        check_verdict(handshake_judge(&self, &whole.hello));
    }
}

static void check_ack(struct bytes input)
{
    struct handshake_ack ack;
    CHECK(handshake_ack_parse(input, &ack) <= HANDSHAKE_ACK_BYTES_MAX);
    check_verdict(ack.verdict);
}

static void check_identity(struct buf *text)
{
    struct identity identity;
    buf_append_u8(text, 0);
    if (identity_parse((const char *)text->data, &identity)) {
        CHECK(identity.standing <= STANDING_VOTER && identity.folder_id > FOLDER_ID_OF_FORMAT_1);
    }
}

/* @input is what follows the hash. */
static void check_stored_nodes(struct bytes input)
{
    struct stored_nodes copy, again;
    struct buf file = {0};
    buf_append_be64(&file, bytes_hash(input, 0));
    buf_append(&file, input.data, input.len);
    if (stored_nodes_parse(buf_bytes(&file), &copy)) {
        buf_clear(&file);
        stored_nodes_encode(&copy, &file);
        CHECK(file.len <= STORED_NODES_BYTES_MAX && stored_nodes_parse(buf_bytes(&file), &again));
        CHECK(again.removed == copy.removed && again.members.version == copy.members.version);
    }
    buf_deinit(&file);
}

enum input_kind { INPUT_HELLO, INPUT_ACK, INPUT_IDENTITY, INPUT_RAW, INPUT_MEMBERS, INPUT_KINDS };

static void append_good_input(enum input_kind kind, struct buf *out)
{
    struct handshake_hello hello = {.cluster_hash = handshake_cluster_hash("fuzz"),
        .sender_id = 2,
        .target_id = 1,
        .group_count = 3,
        .group = HANDSHAKE_NO_GROUP,
        .election_timeout_ms = 300,
        .address = "10.0.0.2:9000",
        .greeting = {.folder_id = 77, .level = 1, .level_min = 1, .level_max = 2, .terms = {3, 4, 5}}};
    hello.greeting.supports_link = true;
    hello.greeting.members.version = 1;
    cluster_nodes_insert(&hello.greeting.members, 2, "a:1", "a:2", NULL);
    if (kind == INPUT_MEMBERS) {
        stored_nodes_encode(&(struct stored_nodes){.members = hello.greeting.members}, out);
        buf_consume(out, 8);
    } else if (kind == INPUT_HELLO) {
        handshake_hello_encode(&hello, out);
    } else if (kind == INPUT_ACK) {
        handshake_ack_encode(&(struct handshake_ack){HANDSHAKE_ACCEPTED, hello.greeting}, out);
    } else if (kind == INPUT_IDENTITY) {
        char text[IDENTITY_TEXT_BYTES_MAX];
        identity_print(
            &(struct identity){.folder_id = 77, .level = 2, .peers = {{2, {5, 6}}, {3, {7}}}}, text);
        buf_append(out, text, strlen(text));
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size < 2) {
        return 0;
    }
    struct buf input;
    buf_init(&input);
    append_good_input((enum input_kind)(data[0] % INPUT_KINDS), &input);
    size_t over = size - 1 < input.len ? size - 1 : input.len;
    for (size_t i = 0; i < over; i++) {
        input.data[i] ^= data[1 + i];
    }
    buf_append(&input, data + 1 + over, size - 1 - over);
    check_hello(buf_bytes(&input));
    check_ack(buf_bytes(&input));
    check_stored_nodes(buf_bytes(&input));
    check_identity(&input);
    buf_deinit(&input);
    return 0;
}
