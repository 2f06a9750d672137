/* Both ends of a link's connection, on a socket pair. The test makes the turns and the ticks. */
#include <stdlib.h>
#include <string.h>

#include "proto/base/alloc.h"
#include "proto/test/test.h"
#include "proto/tls/test/certificates.h"
#include "raft/peer/link_stream.h"
#include "raft/peer/test/test_messages.h"

enum { SILENCE_TICKS = 20, TURNS = 2000, SNAPSHOT_BYTES = 30 * LINK_PIECE_BYTES + 1 };

struct end {
    struct link_stream *stream;
    int fd;
    unsigned received[RAFT_TIMEOUT_NOW + 1];
    raft_term term;
    unsigned entries;
    unsigned entries_before[RAFT_TIMEOUT_NOW + 1]; /* the last message of each type */
    bool installing, peer_restores;
    const char *broken; /* NULL, or the next */
    char why[TLS_ERROR_BYTES];
};

static uv_loop_t loop;
static struct tls_context *tls; /* NULL: plain text */
static struct buf early;        /* what the next end gets with its socket */
static struct end a, b;
static unsigned sent, lost, writes;
static uint8_t content[SNAPSHOT_BYTES];

int __real_uv_try_write(uv_stream_t *socket, const uv_buf_t *bufs, unsigned n);
int __wrap_uv_try_write(uv_stream_t *socket, const uv_buf_t *bufs, unsigned n);
int __wrap_uv_try_write(uv_stream_t *socket, const uv_buf_t *bufs, unsigned n)
{
    writes++;
    return __real_uv_try_write(socket, bufs, n);
}

static void on_message(void *data, uint32_t group, struct raft_message *message)
{
    struct end *e = data;
    e->received[message->type]++;
    e->entries_before[message->type] = e->entries;
    if (message->type == RAFT_APPEND_ENTRIES) {
        e->entries += message->append_entries.n_entries;
    }
    if (message->type == RAFT_INSTALL_SNAPSHOT) {
        assert_memory_equal(message->install_snapshot.data.base, content, sizeof content);
    }
    link_message_release(message);
}

static bool is_installing(void *data, uint32_t group)
{
    return ((struct end *)data)->installing;
}

static void on_peer_restores(void *data)
{
    ((struct end *)data)->peer_restores = true;
}

static void on_broken(void *data, const char *why)
{
    struct end *e = data;
    *e = (struct end){.broken = e->why};
    snprintf(e->why, sizeof e->why, "%s", why);
}

static raft_term term_of(void *data, uint32_t group)
{
    return ((struct end *)data)->term;
}

static void on_sent(struct raft_io_send *req, int status)
{
    sent += status == 0;
    lost += status != 0;
}

static struct raft_io_send request = {.cb = on_sent};

static void open_end(struct end *e, int fd, struct tls_stream *stream)
{
    static const struct link_stream_ops ops = {
        on_message, is_installing, on_peer_restores, NULL, on_broken, term_of, NULL, NULL, NULL};
    uv_pipe_t *pipe = xmalloc(sizeof *pipe);
    assert_int_equal(uv_pipe_init(&loop, pipe, 0), 0);
    assert_int_equal(uv_pipe_open(pipe, fd), 0);
    const struct link_stream_config config = {64, SILENCE_TICKS, &ops, e, true};
    struct peer_socket socket = {.stream = (uv_stream_t *)pipe, .tls = stream};
    buf_move(&socket.input, &early);
    *e = (struct end){.stream = link_stream_open(&config, &socket), .fd = fd};
}

static void establish_tls(struct tls_stream *streams[2])
{
    struct buf to[2] = {0}, plain = {0};
    streams[0] = tls_stream_accept(tls, TLS_OFF);
    streams[1] = tls_stream_connect(tls, "localhost", &to[0]);
    for (unsigned i = 0; to[i].len > 0; i = 1 - i) {
        assert_int_equal(tls_stream_receive(streams[i], buf_bytes(&to[i]), &plain, &to[1 - i]), STATUS_OK);
        buf_clear(&to[i]);
    }
    buf_deinit(&to[0]);
    buf_deinit(&to[1]);
}

static void open_pair(void)
{
    int fds[2];
    sent = lost = writes = 0;
    assert_int_equal(uv_loop_init(&loop), 0);
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, fds), 0);
    struct tls_stream *streams[2] = {0};
    if (tls != NULL) {
        establish_tls(streams);
    }
    open_end(&a, fds[0], streams[0]);
    open_end(&b, fds[1], streams[1]);
}

/* When one end has closed, the other must follow. */
static void close_pair(void)
{
    if (a.stream != NULL) {
        link_stream_close(a.stream);
    }
    uv_run(&loop, UV_RUN_DEFAULT);
    assert_non_null(b.broken);
    assert_int_equal(uv_loop_close(&loop), 0);
}

/* @other may be NULL. */
static void run_turns(struct end *one, struct end *other)
{
    for (unsigned i = 0; i < TURNS; i++) {
        link_stream_flush((other != NULL && i % 2 ? other : one)->stream);
        uv_run(&loop, UV_RUN_NOWAIT);
    }
}

static void tick_both(void)
{
    link_stream_tick(a.stream, 1);
    link_stream_tick(b.stream, 1);
    assert_true(a.broken == NULL && b.broken == NULL);
    run_turns(&a, &b);
}

static void send_snapshot(uint32_t group)
{
    for (size_t i = 0; i < sizeof content; i++) {
        content[i] = (uint8_t)(i % 251);
    }
    struct raft_message message = test_messages[TEST_SNAPSHOT];
    message.install_snapshot.data = (struct raft_buffer){content, sizeof content};
    link_stream_send(a.stream, group, &request, &message);
}

static void the_messages_of_a_turn_take_one_write(void **state)
{
    open_pair();
    for (uint32_t g = 0; g < 64; g++) {
        link_stream_send(a.stream, g, &request, &test_messages[TEST_APPEND]);
    }
    run_turns(&a, &b);
    assert_int_equal(b.received[RAFT_APPEND_ENTRIES], 64);
    assert_int_equal(writes, 1);
    close_pair();
}

static void entries_overtake_snapshots_which_end_when_they_are_installed(void **state)
{
    open_pair();
    b.installing = true;
    send_snapshot(1);
    send_snapshot(2);
    run_turns(&a, NULL);
    assert_int_equal(writes, LINK_PIECES_IN_FLIGHT);
    assert_true(link_stream_receives_snapshot(b.stream));
    link_stream_tell_restoring(b.stream);
    link_stream_send(a.stream, 0, &request, &test_messages[TEST_APPEND]);
    run_turns(&a, NULL);
    assert_int_equal(b.received[RAFT_APPEND_ENTRIES], 1);
    run_turns(&a, &b);
    assert_int_equal(b.received[RAFT_INSTALL_SNAPSHOT], 2);
    tick_both();
    assert_int_equal(sent, 1);
    assert_true(link_stream_receives_snapshot(b.stream) && a.peer_restores);
    b.installing = false;
    tick_both();
    assert_int_equal(sent, 3);
    assert_false(link_stream_receives_snapshot(b.stream));
    close_pair();
}

/* An entry is more than the socket takes at once. Its term is its index. */
static void send_entries(raft_term term, raft_index prev, unsigned n)
{
    a.term = term;
    struct raft_entry entries[8];
    for (unsigned i = 0; i < n; i++) {
        entries[i] = (struct raft_entry){prev + 1 + i, RAFT_COMMAND, {content, LIMIT_VALUE_BYTES}, NULL};
    }
    struct raft_message message = {
        RAFT_APPEND_ENTRIES, .append_entries = {0, term, prev, prev, 0, entries, n}};
    link_stream_send(a.stream, 0, &request, &message);
}

static void entries_are_not_repeated_while_they_are_unwritten(void **state)
{
    open_pair();
    for (unsigned i = 0; i < 10; i++) {
        send_entries(20, 10, i < 5 ? 2 : 3);
        link_stream_flush(a.stream);
    }
    run_turns(&a, &b);
    assert_int_equal(b.entries, 3);
    send_entries(20, 10, 1); /* written: the peer may have dropped it */
    run_turns(&a, &b);
    assert_int_equal(b.entries, 4);
    close_pair();
}

static void votes_and_results_overtake_entries(void **state)
{
    open_pair();
    send_entries(20, 0, 8);
    link_stream_flush(a.stream);
    link_stream_send(a.stream, 1, &request, &test_messages[TEST_VOTE]);
    link_stream_send(a.stream, 0, &request, &test_messages[TEST_RESULT]);
    run_turns(&a, &b);
    assert_int_equal(b.entries, 8);
    assert_true(b.received[RAFT_REQUEST_VOTE] == 1 && b.entries_before[RAFT_REQUEST_VOTE] == 0);
    assert_true(
        b.received[RAFT_APPEND_ENTRIES_RESULT] == 1 && b.entries_before[RAFT_APPEND_ENTRIES_RESULT] == 0);
    close_pair();
}

static void no_entry_arrives_behind_a_message_of_a_later_term(void **state)
{
    open_pair();
    send_entries(20, 0, 8);
    link_stream_flush(a.stream);
    a.term++;
    link_stream_send(a.stream, 0, &request, &test_messages[TEST_VOTE]);
    run_turns(&a, &b);
    assert_true(b.received[RAFT_REQUEST_VOTE] == 1 && b.entries == 0);
    close_pair();
}

static void a_snapshot_waits_for_the_entries_of_its_own_group_only(void **state)
{
    open_pair();
    raft_term term = test_messages[TEST_SNAPSHOT].install_snapshot.term;
    for (uint32_t group = 0; group < 2; group++) {
        b.entries = 0;
        send_entries(term, 0, 8);
        send_snapshot(group);
        run_turns(&a, &b);
        assert_true(b.entries == 8 && b.received[RAFT_INSTALL_SNAPSHOT] == group + 1);
        assert_int_equal(b.entries_before[RAFT_INSTALL_SNAPSHOT] == 8, group == 0);
    }
    close_pair();
}

static void a_snapshot_of_a_past_term_is_finished_but_not_begun(void **state)
{
    open_pair();
    a.term = test_messages[TEST_SNAPSHOT].install_snapshot.term;
    send_snapshot(1);
    send_snapshot(2);
    link_stream_flush(a.stream);
    a.term++;
    run_turns(&a, &b);
    assert_int_equal(b.received[RAFT_INSTALL_SNAPSHOT], 1);
    assert_int_equal(lost, 1);
    close_pair();
}

static void an_idle_peer_stays_and_a_silent_one_is_dropped_with_its_snapshot(void **state)
{
    open_pair();
    for (unsigned i = 0; i < 2 * SILENCE_TICKS; i++) {
        tick_both();
    }
    send_snapshot(0);
    run_turns(&a, NULL);
    link_stream_tick(a.stream, SILENCE_TICKS + 1);
    assert_string_equal(a.broken, "the peer is silent");
    assert_int_equal(lost, 1);
    close_pair();
}

static void a_malformed_frame_ends_the_connection(void **state)
{
    open_pair();
    assert_int_equal(send(b.fd, test_text, 16, 0), 16);
    uv_run(&loop, UV_RUN_NOWAIT);
    assert_non_null(strstr(a.broken, tls != NULL ? "TLS has failed" : "the peer sent a malformed frame"));
    close_pair();
}

static void a_message_that_came_with_the_ack_needs_no_further_read(void **state)
{
    test_message_encode(&test_messages[TEST_RESULT], &early);
    open_pair();
    uv_run(&loop, UV_RUN_NOWAIT);
    assert_int_equal(a.received[RAFT_APPEND_ENTRIES_RESULT], 1);
    close_pair();
}

int main(void)
{
    signal(SIGPIPE, SIG_IGN);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_messages_of_a_turn_take_one_write),
        cmocka_unit_test(entries_overtake_snapshots_which_end_when_they_are_installed),
        cmocka_unit_test(entries_are_not_repeated_while_they_are_unwritten),
        cmocka_unit_test(votes_and_results_overtake_entries),
        cmocka_unit_test(no_entry_arrives_behind_a_message_of_a_later_term),
        cmocka_unit_test(a_snapshot_waits_for_the_entries_of_its_own_group_only),
        cmocka_unit_test(a_snapshot_of_a_past_term_is_finished_but_not_begun),
        cmocka_unit_test(an_idle_peer_stays_and_a_silent_one_is_dropped_with_its_snapshot),
        cmocka_unit_test(a_malformed_frame_ends_the_connection),
        cmocka_unit_test(a_message_that_came_with_the_ack_needs_no_further_read),
    };
    int failed = cmocka_run_group_tests_name("plain", tests, NULL, NULL);
    char *dir = test_certificates_create();
    tls = test_certificate_context(dir, "node", "ca");
    test_certificates_destroy(dir);
    failed += cmocka_run_group_tests_name("tls", tests, NULL, NULL);
    tls_context_unref(tls);
    return failed;
}
