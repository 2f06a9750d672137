/* Sessions and their results: two hash tables for the look-ups, and three kinds of lists (sessions by last
 * use, all results by age, a session's results by age). The first element of a list is forgotten first. Only
 * the order of the lists is replicated; the order of the tables differs between processes. */
#include "node/state/sessions.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/pool.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"

/* ---- Look-ups ---- */

/* The finalizer of splitmix64: a bijection in which each input bit affects each output bit. */
static uint64_t hash_mix(uint64_t z)
{
    z += UINT64_C(0x9e3779b97f4a7c15);
    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94d049bb133111eb);
    return z ^ (z >> 31);
}

static uint64_t id_hash(const struct sessions *s, uint64_t id)
{
    return hash_mix(s->hash_seed ^ id);
}

/* Consecutive sequences get neighbouring buckets, in runs of 64: a busy session then touches few cache
 * lines. */
static uint64_t sequence_hash(const struct sessions *s, uint64_t id, uint64_t sequence)
{
    return hash_mix(id_hash(s, id) + sequence / 64) + sequence % 64;
}

static struct session *session_of(const struct hash_link *link)
{
    return list_entry(link, struct session, in_table);
}

static struct session_result *result_of(const struct hash_link *link)
{
    return list_entry(link, struct session_result, in_table);
}

static struct session *sessions_find(const struct sessions *s, uint64_t id)
{
    struct hash_link *link = hash_table_first(&s->by_id, id_hash(s, id));
    while (link != NULL && session_of(link)->id != id) {
        link = hash_table_next(link);
    }
    return link == NULL ? NULL : session_of(link);
}

static struct session_result *sessions_find_result(
    const struct sessions *s, const struct session *of, uint64_t sequence)
{
    if (sequence > of->highest) {
        return NULL;
    }
    struct hash_link *link = hash_table_first(&s->by_sequence, sequence_hash(s, of->id, sequence));
    while (link != NULL && !(result_of(link)->session == of && result_of(link)->sequence == sequence)) {
        link = hash_table_next(link);
    }
    return link == NULL ? NULL : result_of(link);
}

/* May @sequence, which has no result, still be executed? UINT64_MAX never may: the floor could not rise above
 * it when its result is forgotten. */
static bool sequence_is_new(const struct session *session, uint64_t sequence)
{
    return sequence >= session->floor && sequence != UINT64_MAX;
}

enum session_verdict sessions_look(
    const struct sessions *s, uint64_t id, uint64_t sequence, const struct session_result **out)
{
    const struct session *session = sessions_find(s, id);
    if (session == NULL) {
        return SESSION_EXPIRED;
    }
    const struct session_result *result = sessions_find_result(s, session, sequence);
    if (result != NULL) {
        *out = result;
        return SESSION_DONE;
    }
    return sequence_is_new(session, sequence) ? SESSION_NEW : SESSION_EXPIRED;
}

bool sessions_claim(struct sessions *s, uint64_t id, uint64_t sequence, bool tagged)
{
    struct session *session = sessions_find(s, id);
    uint64_t tag = tagged ? sequence >> SESSION_TAG_SHIFT : 0;
    if (session == NULL) {
        return true;
    }
    if (session->floor > 1 || !list_empty(&session->results)) {
        return !tagged || session->floor >> SESSION_TAG_SHIFT == tag;
    }
    if (session->claim == 0) {
        session->claim = 1 + tag;
    }
    return session->claim == 1 + tag;
}

/* ---- Adding and forgetting ---- */

static uint64_t result_bytes(uint64_t len)
{
    return SESSION_RESULT_BYTES + len;
}

/* The number of sessions that the limits allow. */
static uint64_t sessions_allowed(const struct sessions *s)
{
    uint64_t fit = s->bytes_max / 2 / SESSION_BYTES;
    uint64_t allowed = fit < s->sessions_max ? fit : s->sessions_max;
    return allowed > 0 ? allowed : 1;
}

/* The number of bytes that all results together may take. */
static uint64_t result_bytes_allowed(const struct sessions *s)
{
    uint64_t used_bytes = s->count * SESSION_BYTES;
    return used_bytes < s->bytes_max ? s->bytes_max - used_bytes : 0;
}

static void session_add(struct sessions *s, uint64_t id, uint64_t floor)
{
    struct session *session = xmalloc(sizeof *session);
    *session = (struct session){.id = id, .floor = floor};
    list_init(&session->results);
    list_push_back(&s->by_use, &session->by_use);
    hash_table_insert(&s->by_id, &session->in_table, id_hash(s, id));
    s->count++;
    s->bytes += SESSION_BYTES;
}

/* Most results have a few bytes, and live for milliseconds. */
enum { POOLED_RESULT_BYTES = 40 }; /* enough for the id of an event */

static struct session_result *allocate_session_result(struct sessions *s, size_t len)
{
    if (len > POOLED_RESULT_BYTES) {
        return xmalloc(sizeof(struct session_result) + len);
    }
    if (s->small_results == NULL) {
        s->small_results = pool_create(POOL_ALIGN + sizeof(struct session_result) + POOLED_RESULT_BYTES);
    }
    return (void *)((char *)pool_alloc(s->small_results) + POOL_ALIGN); /* behind the pool's mark */
}

static void free_session_result(struct session_result *r)
{
    if (r->len > POOLED_RESULT_BYTES) {
        free(r);
    } else {
        pool_free((char *)r - POOL_ALIGN);
    }
}

static void session_add_result(struct sessions *s, struct session *session, uint64_t sequence, uint64_t index,
    uint32_t status, struct bytes results)
{
    struct session_result *r = allocate_session_result(s, results.len);
    if (sequence > session->highest) {
        session->highest = sequence;
    }
    *r = (struct session_result){.session = session,
        .sequence = sequence,
        .index = index,
        .status = status,
        .len = (uint32_t)results.len};
    if (results.len > 0) {
        memcpy(r->data, results.data, results.len);
    }
    list_push_back(&s->results, &r->by_age);
    list_push_back(&session->results, &r->of_session);
    hash_table_insert(&s->by_sequence, &r->in_table, sequence_hash(s, session->id, sequence));
    s->result_count++;
    s->bytes += result_bytes(r->len);
}

static void session_forget_result(struct sessions *s, struct session_result *r)
{
    hash_table_remove(&s->by_sequence, &r->in_table);
    list_remove(&r->by_age);
    list_remove(&r->of_session);
    s->result_count--;
    s->bytes -= result_bytes(r->len);
    free_session_result(r);
}

static struct session_result *session_oldest_result(const struct session *session)
{
    return list_empty(&session->results)
               ? NULL
               : list_entry(session->results.next, struct session_result, of_session);
}

static void session_forget(struct sessions *s, struct session *session)
{
    struct session_result *r;
    while ((r = session_oldest_result(session)) != NULL) {
        session_forget_result(s, r);
    }
    hash_table_remove(&s->by_id, &session->in_table);
    list_remove(&session->by_use);
    s->count--;
    s->bytes -= SESSION_BYTES;
    free(session);
}

static void session_raise_floor(struct session *session, uint64_t floor)
{
    if (session->floor < floor) {
        session->floor = floor;
    }
}

static void sessions_enforce_limits(struct sessions *s)
{
    while (s->count > sessions_allowed(s)) {
        session_forget(s, list_entry(s->by_use.next, struct session, by_use));
    }
    while (s->bytes > s->bytes_max && s->result_count > 0) {
        struct session_result *oldest = list_entry(s->results.next, struct session_result, by_age);
        session_raise_floor(oldest->session, oldest->sequence + 1);
        session_forget_result(s, oldest);
    }
}

/* ---- Init and deinit ---- */

void sessions_init(struct sessions *s)
{
    *s = (struct sessions){.sessions_max = SESSIONS_DEFAULT, .bytes_max = SESSION_BYTES_DEFAULT};
    list_init(&s->by_use);
    list_init(&s->results);
}

void sessions_deinit(struct sessions *s)
{
    list_for_each (link, tmp, &s->results) {
        free_session_result(list_entry(link, struct session_result, by_age));
    }
    pool_release(s->small_results);
    list_for_each (link, tmp, &s->by_use) {
        free(list_entry(link, struct session, by_use));
    }
    hash_table_deinit(&s->by_id);
    hash_table_deinit(&s->by_sequence);
    sessions_init(s);
}

void sessions_move(struct sessions *to, struct sessions *from)
{
    *to = *from;
    list_init(&to->by_use);
    list_splice_back(&to->by_use, &from->by_use);
    list_init(&to->results);
    list_splice_back(&to->results, &from->results);
}

/* ---- Applying the log ---- */

void sessions_apply_limits(struct sessions *s, uint64_t sessions_max, uint64_t bytes_max)
{
    s->limits_set = true;
    s->sessions_max = sessions_max > 0 ? sessions_max : 1;
    s->bytes_max = bytes_max > 0 ? bytes_max : 1;
    sessions_enforce_limits(s);
}

void sessions_apply_open(struct sessions *s, uint64_t id)
{
    CHECK(id != 0 && sessions_find(s, id) == NULL && "a session's id is unique");
    session_add(s, id, 1);
    sessions_enforce_limits(s);
}

bool sessions_apply_result(struct sessions *s, uint64_t id, uint64_t sequence, uint64_t first_awaited,
    uint64_t index, uint32_t status, struct bytes results)
{
    struct session *session = sessions_find(s, id);
    if (session == NULL) {
        return false;
    }
    CHECK(sessions_find_result(s, session, sequence) == NULL && "a sequence is executed once");
    CHECK(results.len <= UINT32_MAX);
    if (!sequence_is_new(session, sequence)) {
        return false;
    }
    list_remove(&session->by_use);
    list_push_back(&s->by_use, &session->by_use);
    session_raise_floor(session, first_awaited);
    struct session_result *oldest;
    while ((oldest = session_oldest_result(session)) != NULL && oldest->sequence < first_awaited) {
        session_forget_result(s, oldest);
    }
    if (sequence < first_awaited || result_bytes(results.len) > result_bytes_allowed(s)) {
        session_raise_floor(session, sequence + 1);
        return true;
    }
    session_add_result(s, session, sequence, index, status, results);
    sessions_enforce_limits(s);
    return true;
}

/* ---- Restoring ---- */

bool sessions_restore_session(struct sessions *s, uint64_t id, uint64_t floor)
{
    if (id == 0 || floor == 0 || sessions_find(s, id) != NULL || s->count >= sessions_allowed(s)) {
        return false;
    }
    session_add(s, id, floor);
    return true;
}

bool sessions_restore_result(
    struct sessions *s, uint64_t id, uint64_t sequence, uint64_t index, uint32_t status, struct bytes results)
{
    struct session *session = sessions_find(s, id);
    if (session == NULL || sequence == 0 || sequence == UINT64_MAX || index == 0 ||
        results.len > UINT32_MAX || sessions_find_result(s, session, sequence) != NULL) {
        return false;
    }
    if (!list_empty(&s->results) &&
        index < list_entry(s->results.prev, struct session_result, by_age)->index) {
        return false;
    }
    uint64_t used_bytes = s->bytes - s->count * SESSION_BYTES;
    if (used_bytes + result_bytes(results.len) > result_bytes_allowed(s)) {
        return false;
    }
    session_add_result(s, session, sequence, index, status, results);
    return true;
}

/* ---- Invariants ---- */

static void check_link(const struct list *link)
{
    CHECK(link->next->prev == link && link->prev->next == link && "a list's links are consistent");
}

/* Returns how many results @session has. */
static uint64_t check_session(const struct sessions *s, const struct session *session)
{
    uint64_t count = 0;
    uint64_t index = 0;
    CHECK(session->id != 0 && sessions_find(s, session->id) == session && "a session is found by its id");
    CHECK(session->floor > 0 && "no sequence is 0");
    list_for_each (link, tmp, &session->results) {
        const struct session_result *r = list_entry(link, struct session_result, of_session);
        check_link(link);
        CHECK(r->session == session && "a result in a session's list is that session's");
        CHECK(r->index >= index && "a session's results are ordered by age");
        index = r->index;
        count++;
    }
    return count;
}

void sessions_check(const struct sessions *s)
{
    uint64_t count = 0, of_sessions = 0, result_count = 0, bytes = 0, index = 0;
    list_for_each (link, tmp, &s->by_use) {
        check_link(link);
        of_sessions += check_session(s, list_entry(link, struct session, by_use));
        bytes += SESSION_BYTES;
        count++;
    }
    list_for_each (link, tmp, &s->results) {
        const struct session_result *r = list_entry(link, struct session_result, by_age);
        check_link(link);
        CHECK(sessions_find_result(s, r->session, r->sequence) == r &&
              sessions_find(s, r->session->id) == r->session && "a result and its session are found");
        CHECK(r->sequence != 0 && r->sequence != UINT64_MAX && "a result's sequence is valid");
        CHECK(r->index >= index && "results are ordered by age");
        index = r->index;
        bytes += result_bytes(r->len);
        result_count++;
    }
    CHECK(count == s->count && "count counts the sessions");
    CHECK(
        result_count == s->result_count && of_sessions == result_count && "result_count counts the results");
    CHECK(bytes == s->bytes && "bytes counts sessions and results");
    CHECK(
        s->by_id.links == count && s->by_sequence.links == result_count && "a table has what the lists have");
    hash_table_check(&s->by_id);
    hash_table_check(&s->by_sequence);
    CHECK(s->sessions_max > 0 && s->bytes_max > 0 && "limits are at least 1");
    CHECK(count <= sessions_allowed(s) && "there are no more sessions than the limits allow");
    CHECK((bytes <= s->bytes_max || result_count == 0) && "there are no more results than the limits allow");
}
