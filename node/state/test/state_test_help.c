#include "node/state/test/state_test_help.h"

#include <signal.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

uint64_t stamp_of(uint64_t index)
{
    return 1000 + index;
}

void at(struct state *s, uint64_t index)
{
    state_apply_begin(s, index, stamp_of(index));
}

struct value *text_value(const char *text)
{
    return value_create(bytes_from_text(text));
}

uint64_t put(struct state *s, uint64_t index, const char *key, const char *value)
{
    at(s, index);
    return state_apply_write(
        s, 0, bytes_from_text(key), VALUE_STRING, value != NULL ? text_value(value) : NULL, 0);
}

void put_clean_until(struct state *s, const char *key, const char *value, uint64_t expires_at_ms)
{
    state_put_clean(s, bytes_from_text(key), VALUE_STRING, text_value(value), 7, expires_at_ms);
}

void put_clean(struct state *s, const char *key, const char *value)
{
    put_clean_until(s, key, value, 0);
}

void put_absent(struct state *s, const char *key)
{
    state_put_absent(s, bytes_from_text(key));
}

struct state_entry *find(const struct state *s, const char *key)
{
    return state_find(s, bytes_from_text(key));
}

struct state_batch *begin(struct state *s, uint64_t index)
{
    at(s, index);
    return state_apply_flush_begin(s, UINT32_MAX, UINT64_MAX);
}

bool flushed(struct state *s, uint64_t index, uint64_t batch, uint64_t predecessor)
{
    at(s, index);
    return state_apply_flushed(s, batch, predecessor, bytes_of(NULL, 0));
}

bool flush_abort(struct state *s, uint64_t index, uint64_t from_batch)
{
    at(s, index);
    return state_apply_flush_abort(s, from_batch);
}

void init_retaining(struct state *s)
{
    state_init(s, 1);
    state_apply_retention(s, UINT64_MAX, UINT64_MAX);
}

bool refuse(struct state *s, uint64_t index, uint64_t batch, const char *key)
{
    at(s, index);
    return state_apply_quarantine(s, batch, bytes_from_text(key), "23514", "violates check");
}

struct state_batch *retry(struct state *s, uint64_t index, const char *key)
{
    struct bytes keys[] = {bytes_from_text(key)};
    at(s, index);
    return state_apply_flush_retry(s, keys, 1);
}

bool rewind_to(struct state *s, uint64_t index, uint64_t last_batch)
{
    at(s, index);
    return state_apply_rewind(s, last_batch);
}

uint64_t memory(const struct state *s)
{
    return s->memory.bytes - evict_bytes(s->memory.evict) - s->retained.n_batches * STATE_FLUSHED_BYTES;
}

static int print_place(char *out, size_t size, const struct state_entry *e, const struct dirty_place *place)
{
    assert_int_equal(place->dirty_stamp_ms, stamp_of(place->first_dirty));
    return snprintf(
        out, size, "%.*s@%" PRIu64 " ", (int)e->key_len, (const char *)e->key, place->first_dirty);
}

void assert_flush_at(const struct state *s, const char *want, const char *file, int line)
{
    state_check_invariants(s);
    char got[1024] = "";
    int len = 0;
    list_for_each (batch_link, batch_tmp, &s->flush.batches) {
        struct state_batch *b = list_entry(batch_link, struct state_batch, link);
        len += snprintf(got + len, sizeof got - (size_t)len, "[%" PRIu64 ": ", b->id);
        list_for_each (link, tmp, &b->places) {
            struct state_entry *e = state_batch_entry(link);
            len += print_place(got + len, sizeof got - (size_t)len, e, &state_entry_pin(e)->batched);
        }
        len += snprintf(got + len - 1, sizeof got - (size_t)len, "] ") - 1;
    }
    list_for_each (link, tmp, &s->flush.queue) {
        struct state_entry *e = state_queue_entry(link);
        len += print_place(got + len, sizeof got - (size_t)len, e, &state_entry_pin(e)->queued);
    }
    if (len > 0) {
        got[len - 1] = '\0';
    }
    if (strcmp(got, want) != 0) {
        print_error("got \"%s\", want \"%s\"\n", got, want);
        _fail(file, line);
    }
}

void assert_aborts(void (*act)(void *data), void *data, const char *text)
{
    int ends[2];
    assert_int_equal(pipe(ends), 0);
    fflush(NULL);
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        const struct rlimit no_core = {0, 0};
        setrlimit(RLIMIT_CORE, &no_core);
        signal(SIGABRT, SIG_DFL);
        dup2(ends[1], STDERR_FILENO);
        act(data);
        _exit(0);
    }
    close(ends[1]);
    char message[4096];
    size_t len = 0;
    ssize_t n;
    while (len < sizeof message - 1 && (n = read(ends[0], message + len, sizeof message - 1 - len)) > 0) {
        len += (size_t)n;
    }
    message[len] = '\0';
    close(ends[0]);
    int how;
    assert_int_equal(waitpid(child, &how, 0), child);
    if (!WIFSIGNALED(how) || WTERMSIG(how) != SIGABRT || strstr(message, text) == NULL) {
        fail_msg("no abort with \"%s\", but status %d and \"%s\"", text, how, message);
    }
}

void put_transaction(struct state *s, uint64_t index, const char *keys)
{
    at(s, index);
    for (uint32_t i = 0; keys[i] != '\0'; i++) {
        state_apply_write(s, i, bytes_of(&keys[i], 1), VALUE_STRING, text_value("1"), 0);
    }
    for (uint32_t i = 0; keys[i] != '\0'; i++) {
        state_apply_tie(s, bytes_of(&keys[i], 1));
    }
}

bool begin_rows(struct state *s, uint64_t index, uint32_t rows_max)
{
    at(s, index);
    return state_apply_flush_begin(s, rows_max, UINT64_MAX) != NULL;
}
