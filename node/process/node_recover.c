/* The node's part in `wbclient recover` (proto/cluster/recovery.h). The node that is asked watches the fence
 * rows, and plans a new list from them and its peers' reports. Each node that this list names as a seeder
 * then seeds its replica; after a crash it does so again, until the seed is on its disk. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "flush/pg/flush/pg_fence_survey.h"
#include "node/process/node_internal.h"
#include "node/state/state_recovery.h"
#include "proto/base/alloc.h"
#include "proto/base/check.h"
#include "proto/base/clock.h"
#include "raft/roster/roster_recovery.h"

enum {
    READING_PAUSE_MS = 200,
    READING_VALID_MS = 1500, /* longer than the pauses between a client's attempts */
    FIRST_REPORTS_MS = 3000, /* until then, a peer that runs may not have reported yet */
};

/* ---- Watching the fence rows ---- */

/* The rows are read again and again while a client asks. The node answers that the client should retry, until
 * it knows which rows have a leader. */
struct fence_reading {
    /* A survey blocks, so it runs in the thread pool, which owns these fields while `running`. */
    uv_work_t work;
    char *dsn, *schema;
    struct pg_limits limits;
    struct servers servers;
    struct fence_survey next;
    struct flush_error next_error;
    bool next_succeeded;

    bool running;
    bool abandoned;    /* the node has closed */
    uint64_t began_ms; /* of the survey that runs, or ran last */
    uint64_t ended_ms; /* of the last survey; 0: none has ended */
    bool succeeded;
    struct flush_error error;
    uint64_t watched_since_ms; /* since when the surveys have followed each other without a gap */

    struct fence_survey survey;           /* the last one that has succeeded */
    uint64_t survey_ms;                   /* when it began; 0: there is none */
    uint64_t same_since_ms[LIMIT_GROUPS]; /* the end of the first survey that had the row as it is now */
};

static void fence_reading_run(uv_work_t *work)
{
    struct fence_reading *r = work->data;
    r->next_succeeded = pg_fence_survey(r->dsn, r->schema, &r->limits, &r->servers, &r->next, &r->next_error);
}

static void fence_reading_on_end(uv_work_t *work, int status)
{
    struct fence_reading *r = work->data;
    free(r->dsn);
    free(r->schema);
    if (r->abandoned) {
        free(r);
        return;
    }
    bool after_gap = !r->succeeded || r->began_ms > r->ended_ms + READING_VALID_MS;
    r->running = false;
    r->ended_ms = clock_boot_ms();
    if (after_gap) {
        r->watched_since_ms = r->ended_ms;
    }
    r->succeeded = r->next_succeeded;
    r->error = r->next_error;
    if (!r->succeeded) {
        return;
    }
    for (uint32_t g = 0; g < LIMIT_GROUPS; g++) {
        if (r->survey_ms == 0 || fence_survey_row_changed(&r->survey, &r->next, g)) {
            r->same_since_ms[g] = r->ended_ms;
        }
    }
    r->survey = r->next;
    r->survey_ms = r->began_ms;
}

void node_close_recovery(struct node *n)
{
    struct fence_reading *r = n->recovery.reading;
    if (r != NULL && r->running) {
        r->abandoned = true;
    } else {
        free(r);
    }
    n->recovery.reading = NULL;
}

/* Begin a survey if one is due. NULL: none has ended lately. */
static const struct fence_reading *read_fence_rows(struct node *n, uint64_t now_ms)
{
    if (n->recovery.reading == NULL) {
        n->recovery.reading = xcalloc(1, sizeof *n->recovery.reading);
    }
    struct fence_reading *r = n->recovery.reading;
    if (!r->running && now_ms >= r->ended_ms + READING_PAUSE_MS) {
        r->running = true;
        r->began_ms = now_ms;
        r->work.data = r;
        r->dsn = xstrdup(n->site.dsn);
        r->schema = xstrdup(n->config->schema);
        r->limits = node_database_limits(n->config);
        r->servers = *node_servers(n);
        CHECK(uv_queue_work(n->loop, &r->work, fence_reading_run, fence_reading_on_end) == 0);
    }
    return r->ended_ms != 0 && now_ms <= r->ended_ms + READING_VALID_MS ? r : NULL;
}

/* ---- Planning ---- */

/* A change early in the watch proves no leader: the leader may have lost its majority a moment before. */
static enum recovery_fence_use judge_fence_use(const struct fence_reading *r, uint32_t g, uint64_t silence_ms)
{
    if (r->survey_ms >= r->same_since_ms[g] + silence_ms) {
        return RECOVERY_FENCE_SILENT;
    }
    if (r->same_since_ms[g] >= r->watched_since_ms + silence_ms) {
        return RECOVERY_FENCE_IN_USE;
    }
    return RECOVERY_FENCE_WATCHED;
}

enum cluster_nodes_verdict node_await_silence(
    struct node *n, const struct fence_survey **out, char why[LIMIT_REFUSAL_BYTES])
{
    const struct fence_reading *r = read_fence_rows(n, clock_boot_ms());
    if (r == NULL) {
        snprintf(why, LIMIT_REFUSAL_BYTES, "PostgreSQL has not answered yet");
        return NODES_NOT_NOW;
    }
    if (!r->succeeded) {
        snprintf(why, LIMIT_REFUSAL_BYTES, "a recovery needs PostgreSQL: %.200s", r->error.message);
        return NODES_REFUSED;
    }
    uint64_t silence_ms =
        fence_survey_silence_ms(&r->survey, n->config->flush.note_ms, n->config->flush.retry_max_ms);
    enum cluster_nodes_verdict verdict = NODES_UNCHANGED;
    for (uint32_t g = 0; g < r->survey.rows; g++) {
        enum recovery_fence_use use = judge_fence_use(r, g, silence_ms);
        if (use == RECOVERY_FENCE_IN_USE) {
            snprintf(why, LIMIT_REFUSAL_BYTES,
                "the database's cluster still writes to it: stop that cluster, or correct `database` and "
                "`schema` of these nodes");
            return NODES_REFUSED;
        }
        if (use == RECOVERY_FENCE_WATCHED) {
            snprintf(why, LIMIT_REFUSAL_BYTES,
                "no cluster must write to PostgreSQL for %" PRIu64 " s; try again after that time",
                (silence_ms + 999) / 1000);
            verdict = NODES_NOT_NOW;
        }
    }
    *out = &r->survey;
    return verdict;
}

static void view_fence_rows(const struct node *n, const struct fence_reading *r, struct recovery_view *view)
{
    const struct fence_survey *survey = &r->survey;
    view->silence_ms =
        fence_survey_silence_ms(survey, n->config->flush.note_ms, n->config->flush.retry_max_ms);
    memcpy(view->cluster_id, survey->cluster_id, CLUSTER_ID_BYTES);
    view->version_base = survey->version_base;
    view->groups = survey->rows > view->groups ? survey->rows : view->groups;
    for (uint32_t g = 0; g < view->groups; g++) {
        const struct surveyed_fence *row = &survey->groups[g];
        view->fences[g] = (struct recovery_fence){.term = row->term,
            .last_batch = row->last_batch,
            .fresh_as_of_ms = row->fresh_as_of_ms,
            .has_progress = row->progress.batch != 0,
            .use = judge_fence_use(r, g, view->silence_ms)};
    }
}

static enum cluster_nodes_verdict recovery_cannot_begin(
    struct recovery *out, enum cluster_nodes_verdict verdict, const char *why, const char *detail)
{
    snprintf(out->why, sizeof out->why, "%s%.200s", why, detail);
    return verdict;
}

enum cluster_nodes_verdict node_recover(
    void *data, const struct node_ids *lost, bool accept_loss, struct recovery *out)
{
    struct node *n = data;
    struct roster *roster = raft_host_roster(n->raft);
    uint64_t now_ms = clock_boot_ms();
    const struct fence_reading *reading = read_fence_rows(n, now_ms);
    if (now_ms < n->started_ms + FIRST_REPORTS_MS) {
        return recovery_cannot_begin(out, NODES_NOT_NOW, "the node has just started; try again", "");
    }
    if (roster->copy.cluster_tag == 0) {
        return recovery_cannot_begin(out, NODES_REFUSED, recovery_no_folder_text, "");
    }
    if (reading == NULL) {
        return recovery_cannot_begin(out, NODES_NOT_NOW, "PostgreSQL has not answered yet", "");
    }
    if (!reading->succeeded) {
        return recovery_cannot_begin(
            out, NODES_REFUSED, "a recovery needs PostgreSQL: ", reading->error.message);
    }
    if (reading->survey.rows == 0 || load_be64(reading->survey.cluster_id) != roster->copy.cluster_tag) {
        return recovery_cannot_begin(
            out, NODES_REFUSED, "the database is not that of this cluster: see docs/operate/backup.md", "");
    }
    struct group_report own[LIMIT_GROUPS];
    struct recovery_view view = {0};
    roster_view_nodes(roster, own, &view);
    view_fence_rows(n, reading, &view);
    /* Of the file's nodes, the roster has only the peer addresses. */
    const struct cluster_nodes *list = roster->copy.members.version > 0 ? &roster->copy.members : &n->members;
    enum cluster_nodes_verdict verdict = recovery_plan(list, lost, &view, out);
    if (verdict == NODES_CHANGED && accept_loss && recovery_restarts_first_group(out)) {
        roster_set_nodes(roster, &out->next, now_ms);
    }
    return verdict;
}

/* ---- Seeding ---- */

static void make_recovered_seed(void *data, const struct roster *roster, uint32_t g, struct buf *out)
{
    const struct node *n = data;
    state_snapshot_recovered(
        group_state(n->groups[g].group), &roster->copy.members, g, roster->groups_known, out);
}

void node_seed_recovered(struct node *n)
{
    if (n->recovery.seeded_version != n->members.version &&
        roster_seed_recovered(raft_host_roster(n->raft), make_recovered_seed, n)) {
        n->recovery.seeded_version = n->members.version;
    }
}
