/* Checks logins. The slow password hash runs on the thread pool, one at a time, and only until a user's
 * password has been right once. From then on, passwords are compared with a salted SHA-256 digest that is
 * kept in memory.
 *
 * That comparison is fast, so penalties slow down guessing. Each wrong password lengthens the penalty of
 * its source (an address and a user), and no attempt of that source is answered before the penalty is over.
 * Right passwords wait, too: otherwise a guesser could read any delay as "wrong", and try the next password
 * at once. A penalty has a short maximum, so nobody is locked out. */
#include "node/access/access.h"

#include <arpa/inet.h>
#include <inttypes.h>
#include <openssl/crypto.h>
#include <openssl/sha.h>
#include <stdlib.h>
#include <string.h>

#include "node/access/password.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "proto/base/list.h"

enum {
    PENALTY_MS = 100,
    PENALTY_MAX_MS = 1000,
    SOURCES = 4096, /* slots for penalties; sources that hash to one slot share a penalty */
    TICK_MS = 20,
    LOG_LINES_MAX = 10, /* in LOG_PERIOD_MS */
    LOG_PERIOD_MS = 10 * 1000,
    PEER_BYTES = 80,
};

struct digest {
    uint8_t bytes[SHA256_DIGEST_LENGTH];
};

/* A user, with what is known about its password. */
struct account {
    struct user user;
    uint64_t id; /* a new password gives a new id, which ends the existing logins */
    bool digest_known;
    struct digest digest; /* of the right password */
};

struct source {
    uint64_t penalty_until_ms;
    uint64_t last_wrong; /* a hash of the last wrong password: repeating it is not guessing */
};

struct access_attempt {
    struct list link; /* in access.unhashed or access.judged */
    struct access *access;
    struct source *source;
    struct login claimed; /* all zero: the name is unknown, so the attempt fails */
    char password[USER_PASSWORD_BYTES_MAX + 1];
    struct digest digest;
    char peer[PEER_BYTES];
    const char *port;
    bool right;      /* set when the attempt is judged */
    uint64_t due_ms; /* set when the attempt is judged: when to answer */
    struct login *login;
    access_done_fn *done;
    void *data;
};

/* The work for the thread pool. It has copies of all that it needs, because its attempt may be cancelled and
 * its user removed while it runs. */
struct hash_job {
    uv_work_t work;
    bool running;
    struct login claimed;
    struct digest digest;
    char password[USER_PASSWORD_BYTES_MAX + 1];
    char hash[PASSWORD_HASH_BYTES];
    bool matches;
};

struct access {
    const struct logger *logger;
    struct account *accounts;
    unsigned n_accounts;
    const struct user *anonymous; /* the default user, if it has no password */
    uint64_t last_id;
    uint64_t salt[2];
    struct list unhashed, judged;
    struct hash_job job;
    uv_timer_t timer;
    bool closed;
    uint64_t failures;
    uint64_t log_period_end_ms;
    unsigned log_lines;
    struct source sources[SOURCES];
};

/* ---- Accounts ---- */

static struct digest digest_of(const struct access *access, const char *password)
{
    char salted[sizeof access->salt + USER_PASSWORD_BYTES_MAX + 1] = {0};
    memcpy(salted, access->salt, sizeof access->salt);
    snprintf(salted + sizeof access->salt, USER_PASSWORD_BYTES_MAX + 1, "%s", password);
    struct digest digest;
    CHECK(SHA256((const uint8_t *)salted, sizeof salted, digest.bytes) != NULL);
    explicit_bzero(salted, sizeof salted);
    return digest;
}

static bool digests_equal(const struct digest *a, const struct digest *b)
{
    return CRYPTO_memcmp(a, b, sizeof *a) == 0;
}

static struct account *account_named(const struct access *access, struct bytes name)
{
    for (unsigned i = 0; i < access->n_accounts; i++) {
        if (bytes_equal(name, bytes_from_text(access->accounts[i].user.name))) {
            return &access->accounts[i];
        }
    }
    return NULL;
}

static struct account *account_of(const struct access *access, struct login *login)
{
    for (unsigned i = 0; i < access->n_accounts; i++) {
        unsigned place = (login->place + i) % access->n_accounts;
        if (access->accounts[place].id == login->account_id) {
            login->place = place;
            return &access->accounts[place];
        }
    }
    return NULL;
}

static bool same_text(const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

static void account_init(struct access *access, struct account *account, const struct user *user)
{
    const struct account *old = account_named(access, bytes_from_text(user->name));
    if (old != NULL && same_text(old->user.password, user->password) &&
        same_text(old->user.password_hash, user->password_hash)) {
        *account = *old;
    } else {
        *account = (struct account){.id = ++access->last_id, .digest_known = user->password != NULL};
        if (user->password != NULL) {
            account->digest = digest_of(access, user->password);
        }
    }
    user_copy(&account->user, user);
}

static void access_free_accounts(struct access *access)
{
    for (unsigned i = 0; i < access->n_accounts; i++) {
        user_deinit(&access->accounts[i].user);
    }
    free(access->accounts);
}

void access_set_users(struct access *access, const struct user *users, unsigned n)
{
    struct account *accounts = xcalloc(n + 1, sizeof *accounts);
    for (unsigned i = 0; i < n; i++) {
        account_init(access, &accounts[i], &users[i]);
    }
    access_free_accounts(access);
    access->accounts = accounts;
    access->n_accounts = n;
    const struct account *standard = account_named(access, bytes_from_text(USER_DEFAULT));
    access->anonymous = standard != NULL && !user_has_password(&standard->user) ? &standard->user : NULL;
}

bool access_has_users(const struct access *access)
{
    return access != NULL && access->n_accounts > 0;
}

const struct user *access_user_at(const struct access *access, unsigned index)
{
    if (!access_has_users(access)) {
        return index == 0 ? &user_unrestricted : NULL;
    }
    return index < access->n_accounts ? &access->accounts[index].user : NULL;
}

bool access_adopt_login(const struct access *access, struct bytes name, struct login *login)
{
    *login = (struct login){0};
    if (!access_has_users(access) || name.len == 0) {
        return true;
    }
    const struct account *account = account_named(access, name);
    if (account != NULL) {
        *login = (struct login){.account_id = account->id, .place = (unsigned)(account - access->accounts)};
    }
    return account != NULL;
}

const struct user *access_user(const struct access *access, struct login *login)
{
    if (!access_has_users(access)) {
        return &user_unrestricted;
    }
    if (login->account_id == 0) {
        return access->anonymous;
    }
    const struct account *account = account_of(access, login);
    return account != NULL ? &account->user : NULL;
}

/* ---- Penalties ---- */

static struct source *source_of(struct access *access, const char *peer, uint64_t account_id)
{
    char host[PEER_BYTES];
    if (peer[0] == '[') {
        snprintf(host, sizeof host, "%.*s", (int)strcspn(peer + 1, "%]"), peer + 1);
    } else {
        snprintf(host, sizeof host, "%.*s", (int)strcspn(peer, ":"), peer);
    }
    struct bytes address = bytes_from_text(host);
    struct in6_addr number;
    if (inet_pton(AF_INET6, host, &number) == 1 && !IN6_IS_ADDR_V4MAPPED(&number)) {
        address = bytes_of(&number, 8); /* one machine can use all addresses of its /64 */
    }
    /* The account's id is added and not hashed, so that two users at one address never share a penalty by
     * chance. */
    return &access->sources[(bytes_hash(address, access->salt[0]) + account_id) % SOURCES];
}

static void source_penalize(struct source *source, const struct digest *digest, uint64_t now_ms)
{
    uint64_t wrong = bytes_hash(bytes_of(digest, sizeof *digest), 0);
    if (wrong == source->last_wrong) {
        return;
    }
    source->last_wrong = wrong;
    uint64_t left_ms = PENALTY_MS;
    if (source->penalty_until_ms > now_ms) {
        left_ms += source->penalty_until_ms - now_ms;
    }
    source->penalty_until_ms = now_ms + (left_ms < PENALTY_MAX_MS ? left_ms : PENALTY_MAX_MS);
}

static void attempt_log_failure(struct access_attempt *attempt, uint64_t now_ms)
{
    struct access *access = attempt->access;
    access->failures++;
    if (now_ms >= access->log_period_end_ms) {
        access->log_period_end_ms = now_ms + LOG_PERIOD_MS;
        access->log_lines = 0;
    }
    if (access->log_lines < LOG_LINES_MAX) {
        access->log_lines++;
        /* Do not log an unknown name: it may be a password in the wrong place. */
        const struct account *account = account_of(access, &attempt->claimed);
        log_warn(access->logger, "login-failed", "port=%s peer=%s user=%s failures=%" PRIu64, attempt->port,
            attempt->peer, account != NULL ? account->user.name : "(unknown)", access->failures);
    }
}

uint64_t access_failures(const struct access *access)
{
    return access->failures;
}

/* ---- Attempts ---- */

void access_cancel(struct access_attempt *attempt)
{
    list_remove(&attempt->link);
    explicit_bzero(attempt, sizeof *attempt);
    free(attempt);
}

static void attempt_finish(struct access_attempt *attempt)
{
    bool right = attempt->right && account_of(attempt->access, &attempt->claimed) != NULL;
    if (right) {
        *attempt->login = attempt->claimed;
    }
    access_done_fn *done = attempt->done;
    void *data = attempt->data;
    access_cancel(attempt);
    done(data, right);
}

static void access_on_tick(uv_timer_t *timer)
{
    struct access *access = timer->data;
    struct list rest; /* a list of our own, because a callback may begin or cancel other attempts */
    list_init(&rest);
    list_splice_back(&rest, &access->judged);
    for (struct list *it = list_pop_front(&rest); it != NULL; it = list_pop_front(&rest)) {
        struct access_attempt *attempt = list_entry(it, struct access_attempt, link);
        if (attempt->due_ms <= uv_now(timer->loop)) {
            attempt_finish(attempt);
        } else {
            list_push_back(&access->judged, it);
        }
    }
    if (list_empty(&access->judged)) {
        uv_timer_stop(timer);
    }
}

static void attempt_judge(struct access_attempt *attempt, bool right)
{
    struct access *access = attempt->access;
    uint64_t now_ms = uv_now(access->timer.loop);
    attempt->right = right;
    attempt->due_ms = attempt->source->penalty_until_ms > now_ms ? attempt->source->penalty_until_ms : now_ms;
    if (!right) {
        attempt->due_ms += PENALTY_MS;
        source_penalize(attempt->source, &attempt->digest, now_ms);
        attempt_log_failure(attempt, now_ms);
    }
    list_remove(&attempt->link);
    list_push_back(&access->judged, &attempt->link);
    if (!uv_is_active((uv_handle_t *)&access->timer)) {
        uv_timer_start(&access->timer, access_on_tick, 0, TICK_MS);
    }
}

/* Judge @attempt by the digest in memory. Returns false if there is none yet, so that the slow hash is
 * needed. */
static bool attempt_judge_by_digest(struct access_attempt *attempt)
{
    const struct account *account = account_of(attempt->access, &attempt->claimed);
    if (account != NULL && !account->digest_known && attempt->password[0] != '\0') {
        return false;
    }
    attempt_judge(attempt,
        account != NULL && account->digest_known && digests_equal(&account->digest, &attempt->digest));
    return true;
}

static void hash_job_run(uv_work_t *work)
{
    struct hash_job *job = &((struct access *)work->data)->job;
    job->matches = password_matches(job->password, job->hash);
    explicit_bzero(job->password, sizeof job->password);
}

static void access_on_hashed(uv_work_t *work, int status);

static void hash_job_start(struct access *access, struct access_attempt *attempt)
{
    struct hash_job *job = &access->job;
    const struct account *account = account_of(access, &attempt->claimed);
    CHECK(account != NULL);
    *job = (struct hash_job){
        .work.data = access, .running = true, .claimed = attempt->claimed, .digest = attempt->digest};
    memcpy(job->password, attempt->password, sizeof job->password);
    snprintf(job->hash, sizeof job->hash, "%s", account->user.password_hash);
    CHECK(uv_queue_work(access->timer.loop, &job->work, hash_job_run, access_on_hashed) == 0);
}

static void access_free_if_done(struct access *access)
{
    if (access->closed && !access->job.running) {
        access_free_accounts(access);
        free(access);
    }
}

/* Judge the attempts that the finished hash decides. Then start the hash for the waiting attempt whose
 * penalty ends first, so that guessers do not hold up other clients. */
static void access_on_hashed(uv_work_t *work, int status)
{
    struct access *access = work->data;
    struct hash_job *job = &access->job;
    job->running = false;
    struct account *account = account_of(access, &job->claimed);
    if (account != NULL && job->matches) {
        account->digest = job->digest;
        account->digest_known = true;
    }
    struct access_attempt *next = NULL;
    list_for_each (it, tmp, &access->unhashed) {
        struct access_attempt *attempt = list_entry(it, struct access_attempt, link);
        if (attempt->claimed.account_id == job->claimed.account_id &&
            digests_equal(&attempt->digest, &job->digest)) {
            attempt_judge(attempt, job->matches);
        } else if (!attempt_judge_by_digest(attempt) &&
                   (next == NULL || attempt->source->penalty_until_ms < next->source->penalty_until_ms)) {
            next = attempt;
        }
    }
    if (next != NULL) {
        hash_job_start(access, next);
    }
    access_free_if_done(access);
}

struct access_attempt *access_log_in(struct access *access, const struct access_credentials *given,
    struct login *login, access_done_fn *done, void *data)
{
    if (!access_has_users(access)) {
        /* Accept any login, with an id that no account has, so that the login ends once users are
         * configured. */
        *login = (struct login){.account_id = UINT64_MAX};
        return NULL;
    }
    const struct account *account = account_named(access, given->name);
    struct login claimed = {.account_id = account != NULL ? account->id : 0};
    if (account != NULL && !user_has_password(&account->user)) {
        *login = claimed;
        return NULL;
    }
    struct access_attempt *attempt = xmalloc(sizeof *attempt);
    *attempt = (struct access_attempt){.access = access,
        .claimed = claimed,
        .port = given->port,
        .login = login,
        .done = done,
        .data = data};
    snprintf(attempt->peer, sizeof attempt->peer, "%s", given->peer);
    attempt->source = source_of(access, given->peer, claimed.account_id);
    /* A password that is too long or contains a zero byte is left empty, and an empty password is never
     * right. */
    struct bytes password = given->password;
    if (password.len > 0 && password.len <= USER_PASSWORD_BYTES_MAX &&
        memchr(password.data, '\0', password.len) == NULL) {
        memcpy(attempt->password, password.data, password.len);
    }
    attempt->digest = digest_of(access, attempt->password);
    list_push_back(&access->unhashed, &attempt->link);
    if (!attempt_judge_by_digest(attempt) && !access->job.running) {
        hash_job_start(access, attempt);
    }
    if (attempt->right && attempt->due_ms <= uv_now(access->timer.loop)) {
        *login = attempt->claimed;
        access_cancel(attempt);
        return NULL;
    }
    return attempt;
}

/* ---- Start and end ---- */

struct access *access_create(uv_loop_t *loop, const struct logger *logger)
{
    struct access *access = xcalloc(1, sizeof *access);
    access->logger = logger;
    random_bytes(access->salt, sizeof access->salt);
    list_init(&access->unhashed);
    list_init(&access->judged);
    uv_timer_init(loop, &access->timer);
    access->timer.data = access;
    return access;
}

static void access_on_timer_closed(uv_handle_t *handle)
{
    struct access *access = handle->data;
    access->closed = true;
    access_free_if_done(access);
}

void access_close(struct access *access)
{
    list_splice_back(&access->judged, &access->unhashed);
    list_for_each (it, tmp, &access->judged) {
        access_cancel(list_entry(it, struct access_attempt, link));
    }
    uv_close((uv_handle_t *)&access->timer, access_on_timer_closed);
}
