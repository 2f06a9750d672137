/* An application that runs while its cluster grows from one group. It is built with each release's header,
 * like api_test.c, and runs with today's library.
 *
 * Usage: split_client PREFIX GROUPS
 *
 * It prints "ready", works until there are GROUPS groups, and prints "split". After a line on its input it
 * uses the handles that have been idle since before the first split. Its keys begin with PREFIX. The flush
 * must be set to wait for an hour, so that only a flush or a wait brings a write to PostgreSQL. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <wbcache.h>

#define EXPECT(condition) ((condition) ? (void)0 : give_up(__LINE__, #condition, ""))
#define MUST(cache, call, ...)                                                                               \
    (call(cache, __VA_ARGS__) == WBCACHE_OK ? (void)0 : give_up(__LINE__, #call, wbcache_errmsg(cache)))

enum { KEYS = 64, KEY_BYTES = 32, FDS = 64, DEADLINE_MS = 600000 };

static const char *prefix;

static void give_up(int line, const char *what, const char *why)
{
    fprintf(stderr, "split_client %s:%d: %s: %s\n", prefix, line, what, why);
    exit(1);
}

static struct wbcache *open_handle(unsigned deadline_ms)
{
    struct wbcache *cache;
    EXPECT(wbcache_open(&cache, NULL, &(struct wbcache_options){.deadline_ms = deadline_ms}) == WBCACHE_OK);
    return cache;
}

/* An operation on the key PREFIX:KIND:NUMBER, which is valid until the next call. */
static struct wbcache_op op_on(enum wbcache_op_kind op, const char *kind, unsigned number)
{
    static char key[KEY_BYTES];
    size_t len = (size_t)snprintf(key, sizeof key, "%s:%s:%u", prefix, kind, number);
    return (struct wbcache_op){.kind = op, .key = key, .key_len = len, .delta = 1};
}

static struct wbcache_result increment(struct wbcache *cache, const char *kind, unsigned number)
{
    struct wbcache_op op = op_on(WBCACHE_OP_INCR, kind, number);
    struct wbcache_result result;
    MUST(cache, wbcache_do, &op, &result);
    return result;
}

static void send_increments(struct wbcache *cache, const char *kind)
{
    for (unsigned i = 0; i < KEYS; i++) {
        struct wbcache_op op = op_on(WBCACHE_OP_INCR, kind, i);
        MUST(cache, wbcache_send, &op, NULL);
    }
}

static void expect_sums(struct wbcache *cache, int64_t sum)
{
    while (wbcache_pending(cache) > 0) {
        struct wbcache_reply reply;
        MUST(cache, wbcache_receive, &reply, DEADLINE_MS);
        if (reply.result.code != WBCACHE_OK || reply.result.number != sum) {
            give_up(__LINE__, "an increment has a wrong result", wbcache_code_name(reply.result.code));
        }
    }
}

static void expect_clean(struct wbcache *cache, const char *kind, unsigned number)
{
    struct wbcache_op op = op_on(WBCACHE_OP_GET, kind, number);
    struct wbcache_key_state state;
    MUST(cache, wbcache_key_status, op.key, op.key_len, &state);
    EXPECT(state.dirty_index == 0);
}

/* ---- Increments whose answers are lost ---- */

/* Let @cache, the only handle so far, send increments. Set @sockets to its connections. */
static void begin_lost_increments(struct wbcache *cache, bool sockets[FDS])
{
    increment(cache, "session", 0);
    send_increments(cache, "lost");
    struct wbcache_reply reply;
    (void)wbcache_receive(cache, &reply, 0); /* sends them */
    for (int fd = 3; fd < FDS; fd++) {
        int type;
        sockets[fd] = getsockopt(fd, SOL_SOCKET, SO_TYPE, &type, &(socklen_t){sizeof type}) == 0;
    }
}

/* Discard the answers and break the connections, so that the library sends the increments again. */
static void end_lost_increments(struct wbcache *cache, const bool sockets[FDS])
{
    for (int fd = 3; fd < FDS; fd++) {
        char answers[4096];
        while (sockets[fd] && recv(fd, answers, sizeof answers, MSG_DONTWAIT) > 0) {
        }
        if (sockets[fd]) {
            shutdown(fd, SHUT_RDWR);
        }
    }
    expect_sums(cache, 1);
    send_increments(cache, "lost");
    expect_sums(cache, 2);
}

/* ---- Scans ---- */

struct listing {
    struct wbcache_scan scan;
    char begin[KEY_BYTES];
    bool seen[KEYS];
};

static void listing_init(struct listing *l, const char *kind, unsigned count)
{
    *l = (struct listing){.scan = {.prefix = l->begin, .count = count}};
    l->scan.prefix_len = (size_t)snprintf(l->begin, sizeof l->begin, "%s:%s:", prefix, kind);
}

static void listing_step(
    struct listing *l, struct wbcache *cache, int (*scan)(struct wbcache *, struct wbcache_scan *))
{
    MUST(cache, scan, &l->scan);
    for (size_t i = 0; i < l->scan.n; i++) {
        char key[KEY_BYTES];
        snprintf(key, sizeof key, "%.*s", (int)l->scan.keys[i].key_len, (const char *)l->scan.keys[i].key);
        l->seen[strtoul(key + l->scan.prefix_len, NULL, 10) % KEYS] = true;
    }
}

static void expect_all_listed(
    struct listing *l, struct wbcache *cache, int (*scan)(struct wbcache *, struct wbcache_scan *))
{
    while (!l->scan.done) {
        listing_step(l, cache, scan);
    }
    EXPECT(memchr(l->seen, false, KEYS) == NULL);
}

/* ---- The run ---- */

static void write_many(struct wbcache *cache, const char *kind)
{
    char keys[KEYS][KEY_BYTES], one[] = "1";
    struct wbcache_item items[KEYS];
    for (unsigned i = 0; i < KEYS; i++) {
        struct wbcache_op op = op_on(WBCACHE_OP_SET, kind, i);
        items[i] = (struct wbcache_item){
            .key = memcpy(keys[i], op.key, op.key_len), .key_len = op.key_len, .value = one, .value_len = 1};
    }
    MUST(cache, wbcache_mset, items, KEYS);
}

static void work_until_split(struct wbcache *cache, unsigned groups)
{
    struct wbcache *observer = open_handle(30000);
    for (unsigned count = 0, round = 1; count < groups; round++) {
        MUST(observer, wbcache_group_count, &count);
        send_increments(cache, "busy");
        expect_sums(cache, round);
        write_many(cache, "many");
        struct wbcache_op stale = op_on(WBCACHE_OP_GET, "old", round % KEYS);
        stale.stale = true;
        int code = wbcache_do(cache, &stale, NULL);
        EXPECT(code == WBCACHE_OK || code == WBCACHE_NOT_FOUND); /* a follower may lag */
        struct wbcache_result written = increment(cache, "awaited", round % KEYS);
        MUST(cache, wbcache_wait, written.group, written.index, NULL);
        expect_clean(cache, "awaited", round % KEYS);
#ifndef WITHOUT_wbcache_scan_all
        struct listing all;
        listing_init(&all, "old", 16);
        expect_all_listed(&all, cache, wbcache_scan_all);
#endif
    }
    wbcache_close(observer);
}

static void expect_all_paused(struct wbcache *cache, bool paused)
{
    unsigned count;
    MUST(cache, wbcache_group_count, &count);
    for (unsigned group = 0; group < count; group++) {
        struct wbcache_flush_state state;
        MUST(cache, wbcache_flush_control, group, NULL, false, &state);
        EXPECT(state.settings.paused == paused);
    }
}

int main(int argc, char **argv)
{
    EXPECT(argc == 3);
    prefix = argv[1];
    bool sockets[FDS];
    struct wbcache *retrying = open_handle(DEADLINE_MS);
    begin_lost_increments(retrying, sockets);
    struct wbcache *busy = open_handle(30000);
    enum { WAITS, WRITES, SCANS, LISTS, CONTROLS, FLUSHES, IDLE };
    struct wbcache *idle[IDLE];
    for (unsigned i = 0; i < IDLE; i++) {
        idle[i] = open_handle(30000);
    }
    unsigned old_count;
    MUST(idle[CONTROLS], wbcache_group_count, &old_count);
    write_many(busy, "old");
    struct wbcache_result before = increment(busy, "before", 0);
#ifndef WITHOUT_wbcache_scan_all
    struct listing begun;
    listing_init(&begun, "old", 1);
    listing_step(&begun, idle[LISTS], wbcache_scan_all);
#endif
    puts("ready");
    fflush(stdout);
    work_until_split(busy, (unsigned)strtoul(argv[2], NULL, 10));
    puts("split");
    fflush(stdout);
    EXPECT(getchar() == '\n');

    end_lost_increments(retrying, sockets);
    MUST(idle[WAITS], wbcache_wait, before.group, before.index, NULL);
    struct wbcache_result after = {0};
    unsigned number = 0;
    while (after.group == 0) {
        after = increment(busy, "after", ++number);
    }
    MUST(idle[WAITS], wbcache_wait, after.group, after.index, NULL);
    expect_clean(busy, "after", number);
#ifndef WITHOUT_wbcache_scan_all
    expect_all_listed(&begun, idle[LISTS], wbcache_scan_all);
#endif
    for (int paused = 1; paused >= 0; paused--) {
        for (unsigned group = 0; group < old_count; group++) {
            struct wbcache_flush_settings change = {.has_paused = true, .paused = paused};
            MUST(idle[CONTROLS], wbcache_flush_control, group, &change, false, NULL);
        }
        expect_all_paused(busy, paused);
    }
    struct listing dirty;
    write_many(idle[WRITES], "new");
    listing_init(&dirty, "new", 0);
    expect_all_listed(&dirty, idle[SCANS], wbcache_scan);
    EXPECT(wbcache_flush(idle[FLUSHES]) == WBCACHE_OK); /* the caller looks for the new keys in SQL */

    for (unsigned i = 0; i < IDLE; i++) {
        wbcache_close(idle[i]);
    }
    wbcache_close(busy);
    wbcache_close(retrying);
    return 0;
}
