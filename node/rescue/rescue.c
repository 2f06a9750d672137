/* The steps of a rescue: lock the folders, find the groups that no leader flushes any more, choose the
 * best log of each, flush, save the keys that are left, and report. */
#include "node/rescue/rescue.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "flush/flush_error.h"
#include "node/rescue/rescue_file.h"
#include "node/rescue/rescue_flush.h"
#include "node/state/state_recovery.h"
#include "proto/loss.h"
#include "proto/base/alloc.h"
#include "proto/base/clock.h"
#include "raft/disk/data_dir.h"

enum { SURVEY_PAUSE_MS = 500, TIME_TEXT_BYTES = 48, RESCUE_AGAIN = -1 };

static const char foreign_reason[] = "PostgreSQL belongs to another cluster, and may have a newer row";

struct rescue {
    const struct rescue_config *config;
    struct group_config group;
    int locks[LIMIT_NODES];    /* file descriptors; -1: none */
    bool foreign[LIMIT_NODES]; /* the folder is of another cluster */
    struct fence_survey survey;
    uint32_t groups;                /* how many are known to exist, from fence rows, folders and logs */
    unsigned holders[LIMIT_GROUPS]; /* how many of the folders have a replica of each group */
    bool in_use[LIMIT_GROUPS];      /* a leader writes to the group's fence row, so the rescue skips it */
    bool placed; /* the groups live on different nodes, so some can lose their majority while others run */
    struct rescue_log *logs[LIMIT_GROUPS];
    struct group_host host;
    bool on_left_server; /* the logs have shown that the survey is of the wrong server */
    char file_path[PATH_MAX];
    FILE *file;    /* for the keys that are not written; NULL: not open */
    uint64_t left; /* the number of keys that are not written */
    /* Keys of batches in flight that PostgreSQL had before the rescue. The report subtracts them from
     * rows_flushed. */
    uint64_t written_before;
    uint64_t records_before, given_up; /* state.records_made before the flush, and by it */
    uint64_t lost;                     /* see state.lost.rows */
    uint32_t lost_causes;
    bool any_log;
    uint64_t complete_ms; /* PostgreSQL has every write that was acknowledged before this time */
};

__attribute__((format(printf, 1, 2))) static bool rescue_fail(const char *format, ...)
{
    va_list args;
    va_start(args, format);
    fflush(stdout);
    fputs("wbnode: ", stderr);
    vfprintf(stderr, format, args);
    fputc('\n', stderr);
    va_end(args);
    return false;
}

/* ---- Before anything is changed ---- */

static bool rescue_lock_folders(struct rescue *r)
{
    for (unsigned i = 0; i < r->config->n_folders; i++) {
        const char *folder = r->config->folders[i];
        char path[PATH_MAX];
        snprintf(path, sizeof path, "%s/identity", folder);
        int create = access(path, F_OK) == 0 ? O_CREAT : 0; /* a copied folder may lack the lock file */
        snprintf(path, sizeof path, "%s/lock", folder);
        r->locks[i] = open(path, O_RDONLY | O_CLOEXEC | create, 0600);
        if (r->locks[i] < 0) {
            return rescue_fail("cannot open %s: %s. Name a node's whole data folder, and run as its owner",
                path, strerror(errno));
        }
        if (flock(r->locks[i], LOCK_EX | LOCK_NB) != 0) {
            return rescue_fail("%s is in use, or named twice. Stop its node before a rescue", folder);
        }
        char errmsg[1024];
        if (data_dir_check_rights(folder, errmsg, sizeof errmsg) != STATUS_OK) {
            return rescue_fail("%s", errmsg);
        }
    }
    return true;
}

static bool rescue_survey(const struct rescue *r, struct fence_survey *out)
{
    const struct pg_flusher_config *c = &r->config->flusher;
    struct flush_error error;
    if (!pg_fence_survey(c->dsn, c->schema, &c->limits, &r->host.siblings.servers, out, &error)) {
        bool left = strcmp(error.sqlstate, SQLSTATE_SERVER_LEFT) == 0;
        return rescue_fail(
            "%s%s", error.message, left ? "\nWithout running nodes, give that id to --use-server." : "");
    }
    if (out->group_count == 0) {
        return rescue_fail("no cluster has used the schema %s of this database", c->schema);
    }
    return true;
}

static void rescue_count_groups(struct rescue *r)
{
    unsigned folders = 0; /* that hold any group */
    r->groups = r->survey.rows;
    for (unsigned i = 0; i < r->config->n_folders; i++) {
        bool holds_any = false;
        for (uint32_t group = 0; group < LIMIT_GROUPS; group++) {
            if (rescue_folder_holds(r->config->folders[i], group)) {
                holds_any = true;
                r->holders[group]++;
                r->groups = group < r->groups ? r->groups : group + 1;
            }
        }
        if (holds_any) {
            folders++;
        }
    }
    for (uint32_t group = 0; group < r->groups; group++) {
        r->placed = r->placed || r->holders[group] != folders;
    }
}

/* Note the groups whose fence rows have changed since the first survey: a rescue must never fence a group
 * that runs. Returns false if that leaves nothing to rescue. */
static bool rescue_check_silence(struct rescue *r)
{
    struct fence_survey now;
    if (!rescue_survey(r, &now)) {
        return false;
    }
    bool any_used = false, any_silent = false;
    for (uint32_t i = 0; i < LIMIT_GROUPS; i++) {
        r->in_use[i] = r->in_use[i] || fence_survey_row_changed(&r->survey, &now, i);
        any_used = any_used || r->in_use[i];
        any_silent = any_silent || (!r->in_use[i] && r->holders[i] > 0);
    }
    if (any_used && !(any_silent && r->placed)) {
        return rescue_fail(
            "a cluster is running on this database, so no row was written. If it has lost only one "
            "node, it needs no rescue: see docs/operate/recovery.md. Otherwise stop all its nodes");
    }
    return true;
}

/* Watch the fence rows for long enough to notice any leader. */
static bool rescue_await_silence(struct rescue *r)
{
    uint64_t wait_ms =
        fence_survey_silence_ms(&r->survey, r->group.flush.note_ms, r->group.flush.retry_max_ms);
    printf("Watching PostgreSQL for %" PRIu64 " s, to be sure that no node writes to it.\n",
        (wait_ms + 999) / 1000);
    fflush(stdout);
    for (uint64_t end_ms = clock_boot_ms() + wait_ms; clock_boot_ms() < end_ms;) {
        uv_sleep(SURVEY_PAUSE_MS);
        if (!rescue_check_silence(r)) {
            return false;
        }
    }
    return true;
}

/* ---- The report ---- */

static const char *format_time(uint64_t ms, char text[TIME_TEXT_BYTES])
{
    time_t seconds = (time_t)(ms / 1000);
    struct tm tm;
    if (ms == 0 || gmtime_r(&seconds, &tm) == NULL) {
        return "the cluster's beginning";
    }
    strftime(text, TIME_TEXT_BYTES, "%Y-%m-%d %H:%M:%S UTC", &tm);
    return text;
}

static bool rescue_save_dirty_keys(struct rescue *r, const struct rescue_log *log, const char *reason)
{
    const struct state *state = group_state(log->group);
    uint64_t n = rescue_file_add_dirty_keys(NULL, state, reason) + log->undecided;
    r->left += n;
    if (n == 0 || r->config->dry_run) {
        return true;
    }
    if (r->file == NULL) {
        int fd = open(r->file_path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
        r->file = fd < 0 ? NULL : fdopen(fd, "w");
    }
    if (r->file != NULL) {
        rescue_file_add_dirty_keys(r->file, state, reason);
        fputs(log->undecided > 0 ? log->undecided_lines : "", r->file);
    }
    if (r->file == NULL || fflush(r->file) != 0 || ferror(r->file) || fsync(fileno(r->file)) != 0) {
        return rescue_fail("cannot write %s: %s", r->file_path, strerror(errno));
    }
    return true;
}

/* Say what was found for a group, and how complete PostgreSQL can become. */
static void rescue_report_log(struct rescue *r, const struct rescue_log *log)
{
    const struct state *state = group_state(log->group);
    const struct surveyed_fence *fence = &r->survey.groups[log->index];
    uint64_t dirty = rescue_file_add_dirty_keys(NULL, state, "");
    uint64_t complete_ms = log->verdict == RESCUE_FOREIGN ? 0 : fence->fresh_as_of_ms;
    printf("Group %" PRIu32 ": ", log->index);
    if (log->verdict == RESCUE_NO_LOG) {
        printf("no folder has its log.");
    } else {
        printf("%s has the log up to index %" PRIu64 "; unflushed keys: %" PRIu64 ".", log->folder,
            log->salvage.last_index, dirty + log->undecided);
    }
    if (log->verdict == RESCUE_FOREIGN || log->verdict == RESCUE_BEHIND) {
        printf(" %s for each: none is written.",
            log->verdict == RESCUE_BEHIND ? rescue_behind_reason : foreign_reason);
    } else if (log->verdict >= RESCUE_FITS) {
        complete_ms = log->complete_ms > complete_ms ? log->complete_ms : complete_ms;
        list_for_each (it, next, &state->flush.batches) {
            const struct state_batch *batch = list_entry(it, struct state_batch, link);
            if (batch->id <= fence->last_batch) {
                r->written_before += batch->rows;
            }
        }
        if (log->undecided > 0) {
            printf(
                " %s for %" PRIu64 " of them, which are not written.", rescue_behind_reason, log->undecided);
        }
        if (fence->last_batch < state->flush.last_batch) {
            printf(" PostgreSQL has gone back in time: retained keys are written, too.");
        }
    }
    char text[TIME_TEXT_BYTES];
    printf(" Complete up to %s.\n", format_time(complete_ms, text));
    r->complete_ms = complete_ms < r->complete_ms ? complete_ms : r->complete_ms;
}

static const char *keys_were(uint64_t n)
{
    return n == 1 ? "key was" : "keys were";
}

static void rescue_report_end(struct rescue *r)
{
    uint64_t written = 0, records = 0;
    for (uint32_t i = 0; i < r->groups; i++) {
        struct group_info info;
        group_info(r->logs[i]->group, 0, &info);
        written += info.rows_flushed;
        records += group_state(r->logs[i]->group)->records_made;
        r->lost += info.lost;
        r->lost_causes |= state_loss_causes(group_state(r->logs[i]->group));
        if (r->config->dry_run) {
            r->left += r->logs[i]->undecided;
        }
    }
    r->given_up = records > r->records_before ? records - r->records_before : 0;
    if (r->config->dry_run) {
        printf("\nThis was a dry run: nothing was changed.\n");
    } else {
        written -= r->written_before + r->given_up < written ? r->written_before + r->given_up : written;
        printf("\n%" PRIu64 " %s written to PostgreSQL.\n", written, keys_were(written));
        const struct state *first = group_state(r->logs[0]->group);
        if (written > 0 && first->level >= LEVEL_DROP_RECORDS && maps_count(first->maps) > 0) {
            printf("That includes any that went to wb.dropped, such as those of deleted rows.\n");
        }
    }
    if (r->left > 0 && !r->config->dry_run) {
        printf("%" PRIu64 " %s NOT written: see %s.\n", r->left, keys_were(r->left), r->file_path);
    }
    if (r->given_up > 0) {
        printf("Writes that are in doubt, or were given up: %" PRIu64 ". See the table wb.dropped.\n",
            r->given_up);
    }
    if (r->lost > 0) {
        printf("%s %" PRIu64 " older rows are lost, because PostgreSQL went back in time.\n",
            (r->lost_causes & LOSS_UNCOUNTED) != 0 ? "At least" : "Up to", r->lost);
    }
    char text[TIME_TEXT_BYTES];
    printf("Writes that were acknowledged from %s on may be missing.\n", format_time(r->complete_ms, text));
    if (r->config->dry_run) {
        return;
    }
    if (r->left > 0) {
        printf("First read the reasons in that file: after a repair, another run may write those keys.\n");
    }
    printf("Next: `wbclient recover`, with --begin-again if no node is left (docs/operate/recovery.md).\n");
}

/* ---- The steps ---- */

/* Is @a better than @b? The caller compares only logs that can both be written to PostgreSQL, or both not. If
 * both can, or their verdicts are equal, the log that goes further wins. Otherwise, and on a tie, the higher
 * verdict wins. */
static bool rescue_log_is_better(const struct rescue_log *a, const struct rescue_log *b)
{
    if (a->verdict == b->verdict || a->verdict >= RESCUE_FITS) {
        if (rescue_log_goes_further(a, b)) {
            return true;
        }
        if (rescue_log_goes_further(b, a)) {
            return false;
        }
    }
    return a->verdict > b->verdict;
}

/* Keep the better one of *@kept (may be NULL) and @log in *@kept, and destroy the other. */
static void keep_better_log(struct rescue_log **kept, struct rescue_log *log)
{
    if (*kept == NULL) {
        *kept = log;
    } else if (rescue_log_is_better(log, *kept)) {
        rescue_log_destroy(*kept);
        *kept = log;
    } else {
        rescue_log_destroy(log);
    }
}

/* The best logs of a group: one that can be written to PostgreSQL, and one that cannot. Each may be NULL. */
struct best_logs {
    struct rescue_log *fitting, *other;
};

static bool rescue_consider_log(struct rescue *r, struct rescue_log *log, struct best_logs *best)
{
    bool ok = true;
    if (log->salvage.damage[0] != '\0') {
        printf("%s/group-%" PRIu32 ": %s.\n", log->folder, log->index, log->salvage.damage);
    }
    if (group_state(log->group)->level > level_max()) {
        ok = rescue_fail("a newer version of wbnode has written %s: use that version", log->folder);
    }
    if (log->verdict != RESCUE_NO_LOG) {
        r->any_log = true;
    }
    if (log->verdict >= RESCUE_BEHIND && group_groups_known(log->group) > r->groups) {
        r->groups = group_groups_known(log->group);
    }
    if (log->verdict >= RESCUE_BEHIND) {
        servers_merge(&r->host.siblings.servers, &group_state(log->group)->servers);
    }
    keep_better_log(log->verdict >= RESCUE_FITS ? &best->fitting : &best->other, log);
    return ok;
}

/* Read the logs of r->group in all folders. */
static bool rescue_find_best_logs(struct rescue *r, struct best_logs *best)
{
    char *const *folders = r->config->folders;
    bool ok = true;
    best->other = rescue_log_create_empty(&r->group);
    for (unsigned i = 0; ok && i < r->config->n_folders; i++) {
        if (rescue_folder_holds(folders[i], r->group.group)) {
            struct rescue_log *log = rescue_log_load(folders[i], &r->group, &r->survey, r->groups);
            r->foreign[i] = r->foreign[i] || log->verdict == RESCUE_FOREIGN;
            ok = rescue_consider_log(r, log, best);
        }
    }
    return ok;
}

/* Set r->logs[@group] to the best log that can be written to PostgreSQL, or else to an empty one. Of the
 * other logs, save the best one's dirty keys in the file of unwritten keys, but only if no log can be
 * written, or if that log is of the same cluster and goes further. */
static bool rescue_load_group(struct rescue *r, uint32_t group)
{
    r->group.group = group;
    if (r->in_use[group]) {
        printf("Group %" PRIu32 ": is running, and is skipped.\n", group);
        r->logs[group] = rescue_log_create_empty(&r->group);
        return true;
    }
    struct best_logs best = {0};
    bool ok = rescue_find_best_logs(r, &best);
    struct rescue_log *fitting = best.fitting, *other = best.other;
    if (ok && fitting != NULL) {
        rescue_report_log(r, fitting);
    }
    if (ok &&
        (fitting == NULL || (other->verdict == RESCUE_BEHIND && rescue_log_goes_further(other, fitting)))) {
        rescue_report_log(r, other);
        ok = rescue_save_dirty_keys(
            r, other, other->verdict == RESCUE_BEHIND ? rescue_behind_reason : foreign_reason);
    }
    rescue_log_destroy(other);
    r->logs[group] = fitting != NULL ? fitting : rescue_log_create_empty(&r->group);
    r->records_before += group_state(r->logs[group]->group)->records_made;
    fflush(stdout);
    return ok;
}

/* Keep nodes from starting with any replica of a group that the rescue fences: they could acknowledge writes
 * that they can never flush. A damaged disk may be read-only, and that must not stop the rescue. */
static void rescue_mark_folders(const struct rescue *r)
{
    for (uint32_t group = 0; group < r->groups; group++) {
        const struct rescue_log *log = r->logs[group];
        if (rescue_flush_is_needed(log, &r->survey) && !rescue_folder_mark(log->folder, group)) {
            return; /* without this journal, the flush fails before it fences any group */
        }
    }
    for (unsigned i = 0; i < r->config->n_folders; i++) {
        const char *folder = r->config->folders[i];
        for (uint32_t group = 0; !r->foreign[i] && group < r->groups; group++) {
            if (rescue_flush_is_needed(r->logs[group], &r->survey) && rescue_folder_holds(folder, group) &&
                !rescue_folder_mark(folder, group)) {
                printf(
                    "Cannot mark %s as rescued: %s. Never start a node with it.\n", folder, strerror(errno));
                break;
            }
        }
    }
}

static bool rescue_write_groups(struct rescue *r)
{
    const struct rescue_config *c = r->config;
    char errmsg[1024];
    rescue_mark_folders(r);
    bool complete = rescue_flush(
        &r->host, r->logs, r->groups, &r->survey, c->flusher, c->connections, errmsg, sizeof errmsg);
    bool saved = true;
    for (uint32_t i = 0; saved && i < r->groups; i++) {
        saved = rescue_save_dirty_keys(r, r->logs[i], NULL);
    }
    if (!complete) {
        return rescue_fail("the rescue is NOT complete: %s\nRun the same command again: it goes on where it "
                           "stopped. The keys that are left are also in %s.",
            errmsg, r->file_path);
    }
    if (r->left == 0) {
        unlink(r->file_path); /* an earlier rescue may have left the file */
    }
    return saved;
}

/* Loading can take minutes, in which nodes may have come back. */
static bool rescue_check_silence_again(struct rescue *r)
{
    if (!rescue_check_silence(r)) {
        return false;
    }
    for (uint32_t i = 0; i < r->groups; i++) {
        if (r->in_use[i] && r->logs[i]->verdict >= RESCUE_FITS) {
            return rescue_fail("group %" PRIu32 " has begun to run again, so no row was written", i);
        }
    }
    return true;
}

/* Only the logs know which servers the cluster has left. */
static bool rescue_check_server(struct rescue *r)
{
    struct servers *servers = &r->host.siblings.servers;
    if (servers_judge(servers, r->config->use_server) == SERVER_NEW) {
        return rescue_fail("--use-server names no server that the cluster has left");
    }
    servers_enter(servers, r->config->use_server);
    r->on_left_server = servers_judge(servers, r->survey.server) == SERVER_LEFT;
    return !r->on_left_server;
}

static bool rescue_take_steps(struct rescue *r)
{
    if (!rescue_lock_folders(r) || !rescue_survey(r, &r->survey)) {
        return false;
    }
    if (r->survey.group_count != r->group.group_count) {
        return rescue_fail("the cluster in PostgreSQL has %" PRIu32 " groups, the configuration %" PRIu32
                           ": use the file of one of its nodes",
            r->survey.group_count, r->group.group_count);
    }
    rescue_count_groups(r);
    bool may_skip = r->survey.has_flushers && r->placed;
    if ((!r->config->dry_run || may_skip) && !rescue_await_silence(r)) {
        return false;
    }
    for (uint32_t i = 0; i < r->groups; i++) {
        if (!rescue_load_group(r, i)) {
            return false;
        }
    }
    if (!r->any_log) {
        return rescue_fail("there is no log to rescue: name a folder that was not emptied");
    }
    if (!rescue_check_server(r) || !rescue_check_silence_again(r) ||
        (!r->config->dry_run && !rescue_write_groups(r))) {
        return false;
    }
    rescue_report_end(r);
    return true;
}

/* Returns the exit status, or RESCUE_AGAIN if it has found and added to @servers that its server was left. */
static int rescue_attempt(const struct rescue_config *config, struct servers *servers)
{
    struct rescue *r = xcalloc(1, sizeof *r);
    r->config = config;
    group_host_init(&r->host, NULL, NULL);
    r->host.siblings.servers = *servers;
    r->complete_ms = UINT64_MAX;
    memset(r->locks, -1, sizeof r->locks);
    snprintf(r->file_path, sizeof r->file_path, "%s/not-written.jsonl", config->folders[0]);
    /* In a rescue every key is due at once, and the leader does nothing but flush. The quarantine is not
     * retried by time, but in rounds: see rescue_check_progress. So an orphan normally ends in the file,
     * even if its mapping has `discards`. */
    r->group = config->group;
    r->group.flush_only = true;
    r->group.quarantine_retry_min_ms = r->group.quarantine_retry_max_ms = UINT_MAX;
    r->group.flush.age_ms = 0;
    r->group.sessions_max = 0;
    r->group.expiry_sweep_ms = 0;
    r->group.state_check_ms = 0;

    int status = EXIT_FAILURE;
    if (rescue_take_steps(r)) {
        status = r->left + r->lost + r->given_up > 0 ? RESCUE_EXIT_KEYS_LEFT : EXIT_SUCCESS;
    }
    if (r->on_left_server) {
        *servers = r->host.siblings.servers;
        status = RESCUE_AGAIN;
    }
    if (r->file != NULL) {
        fclose(r->file);
    }
    for (uint32_t i = 0; i < LIMIT_GROUPS && r->logs[i] != NULL; i++) {
        rescue_log_destroy(r->logs[i]);
    }
    for (unsigned i = 0; i < LIMIT_NODES && r->locks[i] >= 0; i++) {
        close(r->locks[i]);
    }
    group_host_deinit(&r->host);
    free(r);
    return status;
}

int rescue_run(const struct rescue_config *config)
{
    struct servers servers = {0};
    int status;
    while ((status = rescue_attempt(config, &servers)) == RESCUE_AGAIN) {
        printf("\nThe cluster has left this PostgreSQL server, so no row was written. Trying other hosts.\n");
    }
    return status;
}
