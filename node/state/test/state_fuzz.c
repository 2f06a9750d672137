/* A libFuzzer target for the data that a replica reads from its disk and from its leader: log entries and
 * snapshots. Build and run with tools/fuzz.
 *
 * The first byte of the input says how the cluster begins. The rest is a list of steps: a kind, a length, and
 * that many bytes. Most steps are commands of a leader (state_fuzz_commands.h), of every kind in log.proto.
 * Others are raw bytes, used as a log entry, as a snapshot, or as changes to a snapshot of the current state.
 * For any input:
 * - a log entry either decodes or is CORRUPT, and what decodes can be encoded again with the same meaning;
 * - a snapshot is either restored completely or rejected;
 * - the state keeps its invariants, and a snapshot of it restores to the same snapshot;
 * - a replica that restored a snapshot and applies the later entries has the state of one that never did;
 * - the two sides of a split have the keys and additions of the whole, and the run goes on with either;
 * - a sequence that a session has executed is never new again.
 *
 * Log entries that no leader proposes abort the process on purpose (see group_on_apply), so they are not
 * applied here. */
#include <string.h>

#include "node/group/group.h"
#include "node/state/snapshots/snapshot_format.h"
#include "node/state/test/state_check.h"
#include "node/state/test/state_fuzz_commands.h"
#include "proto/base/check.h"

int LLVMFuzzerInitialize(int *argc, char ***argv);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* The kinds from STEP_FIRST_COMMAND on are the commands of state_fuzz_commands.h. */
enum step {
    STEP_WAIT,             /* the log timestamp advances */
    STEP_MANY_COMMANDS,    /* made from a hash of the bytes */
    STEP_RESTART_TWIN,     /* from a snapshot of the current state */
    STEP_RAW_ENTRY,        /* the message; the header is made for it */
    STEP_BARE_ENTRY,       /* header and all */
    STEP_RAW_SNAPSHOT,     /* the message; the header is made for it */
    STEP_BARE_SNAPSHOT,    /* header and all */
    STEP_CHANGED_SNAPSHOT, /* of the current state: (position, change) pairs; the header is corrected */
    STEP_FIRST_COMMAND
};

/* The latest executed requests are remembered. */
enum { EXECUTED_MAX = 64 };
struct executed {
    uint64_t session;
    uint64_t sequence;
};

struct run {
    struct group *group;
    struct group *twin; /* restored from a snapshot of `group`, whose log it follows; NULL: none */
    uint64_t wait_ms;   /* before the next command */
    struct executed executed[EXECUTED_MAX];
    size_t n_executed;
    struct buf snapshot, entry; /* space for one of each */
    uint32_t number;            /* of the group */
    struct buf seed;            /* of the offshoot, if the last entry was a Split that took effect */
    uint32_t offshoot;
};

static bool run_wants_seed(void *data, const struct group_split *split)
{
    return data != NULL;
}

static void keep_seed(
    void *data, const struct group_split *split, uint64_t index, struct buf *snapshot, bool leads)
{
    struct run *r = data;
    r->seed = *snapshot;
    r->offshoot = split->offshoot;
}

/* A replica of the group @number. @seeds: the run that gets the seeds of its offshoots, or NULL. */
static struct group *new_group(uint32_t number, struct run *seeds)
{
    static const struct flusher_ops no_flusher;
    static const struct loader_ops no_loader;
    const struct group_config config = {.group = number,
        .group_count = 1,
        .node_id = 1,
        .hash_seed = 1,
        .state_check_ms = 1,
        .flush = {.in_flight = 1}};
    const struct group_env env = {.data = seeds,
        .wants_seed = run_wants_seed,
        .seed = keep_seed,
        .flusher = &no_flusher,
        .loader = &no_loader};
    return group_create(&config, &env);
}

/* Create a replica from @snapshot, which must be valid. */
static struct group *restored_group(struct bytes snapshot, uint32_t number, struct run *seeds)
{
    struct group *g = new_group(number, seeds);
    struct buf again = {0};
    CHECK(group_on_restore(g, snapshot) == STATUS_OK);
    state_snapshot(group_state(g), &again);
    CHECK(bytes_equal(snapshot, buf_bytes(&again)));
    buf_deinit(&again);
    return g;
}

static void drop_twin(struct run *r)
{
    if (r->twin != NULL) {
        group_destroy(r->twin);
        r->twin = NULL;
    }
}

static void run_deinit(struct run *r)
{
    drop_twin(r);
    group_destroy(r->group);
    buf_deinit(&r->snapshot);
    buf_deinit(&r->entry);
}

/* ---- Log entries ---- */

/* These requests must never be executed again, even if their results are forgotten. (Outcomes of unknown
 * sessions are ignored.) */
static void note_executed(struct run *r, const Wblog__Writes *writes)
{
    for (size_t i = 0; i < writes->n_outcomes; i++) {
        const Wblog__Outcome *o = writes->outcomes[i];
        if (sessions_known(&group_state(r->group)->sessions, o->session)) {
            r->executed[r->n_executed++ % EXECUTED_MAX] = (struct executed){o->session, o->sequence};
        }
    }
}

static void check_executed(const struct run *r)
{
    const struct session_result *known;
    for (size_t i = 0; i < r->n_executed && i < EXECUTED_MAX; i++) {
        CHECK(sessions_look(&group_state(r->group)->sessions, r->executed[i].session, r->executed[i].sequence,
                  &known) != SESSION_NEW);
    }
}

static void check_encodes_again(const Wblog__Entry *entry, struct arena *arena)
{
    struct buf packed = {0}, packed_again = {0};
    Wblog__Entry *back;
    log_entry_encode(entry, &packed);
    CHECK(packed.len % 8 == 0);
    CHECK(log_entry_decode(buf_bytes(&packed), arena, &back) == STATUS_OK);
    CHECK(back->command_case == entry->command_case && back->proposal == entry->proposal);
    log_entry_encode(back, &packed_again);
    CHECK(bytes_equal(buf_bytes(&packed), buf_bytes(&packed_again)));
    buf_deinit(&packed);
    buf_deinit(&packed_again);
}

static uint64_t replicated_bytes(const struct state *s)
{
    return s->retained.bytes + s->flush.dirty_bytes;
}

/* The group had @bytes_before, and has just split. */
static void check_both_sides(struct run *r, uint64_t bytes_before)
{
    struct group *offshoot = restored_group(buf_bytes(&r->seed), r->offshoot, r), *unused = offshoot;
    buf_deinit(&r->seed);
    state_check_invariants(group_state(offshoot));
    CHECK(replicated_bytes(group_state(r->group)) + replicated_bytes(group_state(offshoot)) == bytes_before);
    if (group_state(offshoot)->applied_index % 4 != 0) {
        drop_twin(r);
        unused = r->group;
        r->group = offshoot;
        r->number = r->offshoot;
    }
    group_destroy(unused);
}

static void apply_entry(struct run *r, const Wblog__Entry *entry, struct bytes raw)
{
    uint64_t index = group_state(r->group)->applied_index + 1, now_ms = index;
    if (entry->command_case == WBLOG__ENTRY__COMMAND_WRITES) {
        note_executed(r, entry->writes);
    }
    uint64_t bytes_before = replicated_bytes(group_state(r->group));
    group_on_apply(r->group, index, raw, now_ms);
    state_check_invariants(group_state(r->group));
    check_executed(r);
    if (r->twin != NULL) {
        group_on_apply(r->twin, index, raw, now_ms);
        CHECK(state_hash(group_state(r->twin)) == state_hash(group_state(r->group)));
    }
    if (r->seed.len > 0) {
        check_both_sides(r, bytes_before);
    }
}

/* Returns whether @raw was applied. */
static bool try_entry(struct run *r, struct bytes raw)
{
    struct arena arena;
    arena_init(&arena);
    Wblog__Entry *entry = NULL;
    enum status status = log_entry_decode(raw, &arena, &entry);
    CHECK(status == STATUS_OK || status == STATUS_CORRUPT);
    CHECK((status == STATUS_OK) == (entry != NULL));
    bool applies = false;
    if (entry != NULL) {
        check_encodes_again(entry, &arena);
        applies = a_leader_proposes(entry, group_state(r->group));
    }
    if (applies) {
        apply_entry(r, entry, raw);
    }
    arena_deinit(&arena);
    return applies;
}

static void raw_entry(struct run *r, struct bytes message)
{
    const uint8_t header[LOG_ENTRY_HEADER_BYTES] = {LOG_ENTRY_FORMAT};
    buf_clear(&r->entry);
    buf_append(&r->entry, header, sizeof header);
    buf_append(&r->entry, message.data, message.len);
    CHECK(!r->entry.failed);
    store_le32(r->entry.data + 4, (uint32_t)message.len);
    try_entry(r, buf_bytes(&r->entry));
}

static bool try_command(struct run *r, size_t command, struct bytes choices)
{
    const struct state *s = group_state(r->group);
    struct arena arena;
    arena_init(&arena);
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.stamp_ms = s->stamp_ms + 1 + r->wait_ms;
    r->wait_ms = 0;
    fuzz_command_make(command, s, choices, &arena, &entry);
    buf_clear(&r->entry);
    log_entry_encode(&entry, &r->entry);
    arena_deinit(&arena);
    return try_entry(r, buf_bytes(&r->entry));
}

static bool try_kind(struct run *r, Wblog__Entry__CommandCase kind, uint8_t choice)
{
    return try_command(r, fuzz_command_find(kind), bytes_of(&choice, 1));
}

/* ---- Snapshots ---- */

static void take_snapshot(struct run *r)
{
    buf_clear(&r->snapshot);
    state_snapshot(group_state(r->group), &r->snapshot);
}

static void restart_twin(struct run *r)
{
    drop_twin(r);
    take_snapshot(r);
    r->twin = restored_group(buf_bytes(&r->snapshot), r->number, NULL);
    state_check_invariants(group_state(r->twin));
}

/* A restore relies on the checksum for the masks of mapped rows and for keys that are set aside. A snapshot
 * with a forged checksum can break their invariants, but no replica writes such a snapshot. */
static bool restore_verifies_all_of(const struct state *s)
{
    return s->maps == NULL && s->aside.n == 0;
}

/* Restore @snapshot, which may be forged, in a replica that is not empty. No entries are applied to the
 * result: it may be a state that no log leads to. */
static void check_snapshot(struct bytes snapshot)
{
    struct run other = {.group = new_group(0, NULL)};
    try_kind(&other, WBLOG__ENTRY__COMMAND_GENESIS, 0);
    try_kind(&other, WBLOG__ENTRY__COMMAND_WRITES, 0);
    const struct state *s = group_state(other.group);
    uint64_t before = state_hash(s);
    enum status status = group_on_restore(other.group, snapshot);
    if (status == STATUS_OK) {
        group_destroy(restored_group(snapshot, 0, NULL));
    } else {
        CHECK(status == STATUS_CORRUPT || status == STATUS_HALTED);
        CHECK(state_hash(s) == before);
    }
    if (restore_verifies_all_of(s)) {
        state_check_invariants(s);
    }
    run_deinit(&other);
}

/* Correct the header in r->snapshot. */
static void fit_header(struct run *r)
{
    struct bytes message = bytes_of(r->snapshot.data + HEADER_BYTES, r->snapshot.len - HEADER_BYTES);
    store_le64(r->snapshot.data + LENGTH_AT, message.len);
    store_le64(r->snapshot.data + HASH_AT, bytes_hash(message, 0));
}

static void raw_snapshot(struct run *r, struct bytes message)
{
    take_snapshot(r);
    r->snapshot.len = HEADER_BYTES;
    buf_append(&r->snapshot, message.data, message.len);
    CHECK(!r->snapshot.failed);
    fit_header(r);
    check_snapshot(buf_bytes(&r->snapshot));
}

static void changed_snapshot(struct run *r, struct bytes changes)
{
    take_snapshot(r);
    size_t len = r->snapshot.len - HEADER_BYTES;
    for (size_t i = 0; i + 1 < changes.len && len > 0; i += 2) {
        r->snapshot.data[HEADER_BYTES + changes.data[i] % len] ^= changes.data[i + 1];
    }
    fit_header(r);
    check_snapshot(buf_bytes(&r->snapshot));
}

/* ---- The run ---- */

/* The fuzzer begins with short inputs and lengthens them slowly, but a rewind or a retry needs a long
 * history. So let a few bytes stand for many commands. Half of their choices are the ordinary ones. */
static void try_many_commands(struct run *r, struct bytes seed)
{
    enum { COMMANDS = 48, CHOICES = 12 };
    uint64_t random = group_state(r->group)->applied_index;
    for (unsigned i = 0; i < COMMANDS; i++) {
        uint8_t choices[CHOICES];
        for (unsigned k = 0; k < CHOICES; k++) {
            random = bytes_hash(seed, random);
            choices[k] = random % 2 == 0 ? 0 : (uint8_t)(random >> 8);
        }
        try_command(r, (random >> 16) % fuzz_command_count(), bytes_of(choices, CHOICES));
    }
}

static void execute_step(struct run *r, size_t kind, struct bytes arg)
{
    switch (kind) {
    case STEP_WAIT:
        r->wait_ms += arg.len > 0 ? arg.data[0] * 100U : 100U;
        break;
    case STEP_MANY_COMMANDS:
        try_many_commands(r, arg);
        break;
    case STEP_RESTART_TWIN:
        restart_twin(r);
        break;
    case STEP_RAW_ENTRY:
        raw_entry(r, arg);
        break;
    case STEP_BARE_ENTRY:
        try_entry(r, arg);
        break;
    case STEP_RAW_SNAPSHOT:
        raw_snapshot(r, arg);
        break;
    case STEP_BARE_SNAPSHOT:
        check_snapshot(arg);
        break;
    case STEP_CHANGED_SNAPSHOT:
        changed_snapshot(r, arg);
        break;
    default:
        try_command(r, kind - STEP_FIRST_COMMAND, arg);
    }
}

/* Apply the first entries of a cluster, so that short inputs reach far. With @how 0 the cluster has the
 * highest level, mappings and retention; each bit of @how leaves something out. */
static void begin_cluster(struct run *r, uint8_t how)
{
    enum { NO_MAPS = 1, NO_LIMITS = 2, NO_LEVEL = 4, LEVEL_1 = 8, NOTHING = 0xf0 };
    if ((how & NOTHING) == NOTHING) {
        return;
    }
    try_kind(r, WBLOG__ENTRY__COMMAND_GENESIS, (how & LEVEL_1) != 0 ? 1 : 0);
    try_kind(r, WBLOG__ENTRY__COMMAND_CLAIMED, 0);
    if ((how & NO_LEVEL) == 0) {
        try_kind(r, WBLOG__ENTRY__COMMAND_LEVEL, 0);
    }
    if ((how & NO_LIMITS) == 0) {
        try_kind(r, WBLOG__ENTRY__COMMAND_LIMITS, 0);
    }
    if ((how & NO_MAPS) == 0) {
        try_kind(r, WBLOG__ENTRY__COMMAND_MAPS, 0);
    }
}

/* Abort at the start unless each command of log.proto can be made and is applied. */
int LLVMFuzzerInitialize(int *argc, char ***argv)
{
    for (unsigned i = 0; i < wblog__entry__descriptor.n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &wblog__entry__descriptor.fields[i];
        if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
            struct run r = {.group = new_group(0, &r)};
            begin_cluster(&r, 0);
            CHECK(try_kind(&r, field->id, 0) && "the most ordinary entry of each kind is applied");
            run_deinit(&r);
        }
    }
    return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct run r = {.group = new_group(0, &r)};
    begin_cluster(&r, size > 0 ? data[0] : 0);
    for (size_t at = 1; at + 2 <= size;) {
        size_t kind = data[at] % (STEP_FIRST_COMMAND + fuzz_command_count());
        size_t len = data[at + 1];
        if (kind >= STEP_FIRST_COMMAND) {
            len %= 16; /* or a random length would swallow the steps that follow */
        }
        at += 2;
        len = len < size - at ? len : size - at;
        execute_step(&r, kind, bytes_of(data + at, len));
        at += len;
    }
    restart_twin(&r);
    run_deinit(&r);
    return 0;
}
