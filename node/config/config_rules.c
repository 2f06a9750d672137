/* The rules between the numbers of a configuration, and the defaults that follow from other numbers and from
 * the available memory. */
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "node/config/config_internal.h"
#include "node/config/config_values.h"
#include "proto/limits.h"

/* ---- The memory that this process may use ----
 *
 * That is the machine's memory, or less if a cgroup limits it. The kernel's cgroup-v2.rst and
 * cgroup-v1/memory.rst describe the files. We read them ourselves, because libuv 1.44 knows neither cgroup v2
 * nor the limits of a cgroup's ancestors. */

static FILE *open_in(const char *folder, const char *name)
{
    char path[PATH_MAX];
    if (snprintf(path, sizeof path, "%s/%s", folder, name) >= (int)sizeof path) {
        return NULL;
    }
    return fopen(path, "re");
}

/* Lower *@bytes to the number behind @label at the start of a line. A missing file or "max" is no limit. */
static void lower_by_file(
    const char *folder, const char *name, const char *label, uint64_t unit, uint64_t *bytes)
{
    FILE *file = open_in(folder, name);
    if (file == NULL) {
        return;
    }
    char line[256];
    while (fgets(line, sizeof line, file) != NULL) {
        if (strncmp(line, label, strlen(label)) != 0) {
            continue;
        }
        const char *digits = line + strlen(label);
        digits += strspn(digits, " ");
        uint64_t n;
        if (config_parse_digits(digits, strspn(digits, "0123456789"), *bytes / unit, &n)) {
            *bytes = n * unit;
        }
    }
    fclose(file);
}

/* Lower *@bytes to the limits of @cgroup and all its ancestors. A container may see its own cgroup directly
 * at @mount, while @cgroup is still the host's path. Then the last step, at @mount itself, finds the
 * limit. */
static void lower_by_cgroup(const char *root, const char *mount, const char *cgroup, uint64_t *bytes)
{
    char folder[PATH_MAX];
    snprintf(folder, sizeof folder, "%s%s%s/", root, mount, cgroup);
    for (char *end; (end = strrchr(folder, '/')) >= folder + strlen(root) + strlen(mount);) {
        *end = '\0';
        lower_by_file(folder, "memory.max", "", 1, bytes);
        lower_by_file(folder, "memory.high", "", 1, bytes); /* above it the process is throttled */
        lower_by_file(folder, "memory.limit_in_bytes", "", 1, bytes);
        /* In cgroup v1, this number also covers ancestors that a container cannot see. */
        lower_by_file(folder, "memory.stat", "hierarchical_memory_limit", 1, bytes);
    }
}

struct config_memory config_available_memory(const char *root)
{
    uint64_t bytes = UINT64_MAX;
    lower_by_file(root, "proc/meminfo", "MemTotal:", KIB, &bytes);
    const uint64_t machine_bytes = bytes;
    FILE *file = open_in(root, "proc/self/cgroup");
    if (file == NULL) {
        return (struct config_memory){bytes, false};
    }
    char line[PATH_MAX];
    while (fgets(line, sizeof line, file) != NULL) { /* ID:CONTROLLERS:PATH */
        char *rest = line;
        strsep(&rest, ":");
        const char *controllers = strsep(&rest, ":");
        const char *cgroup = strsep(&rest, "\n");
        if (cgroup != NULL && controllers[0] == '\0') {
            lower_by_cgroup(root, "/sys/fs/cgroup", cgroup, &bytes);
        } else if (cgroup != NULL && strstr(controllers, "memory") != NULL) {
            lower_by_cgroup(root, "/sys/fs/cgroup/memory", cgroup, &bytes);
        }
    }
    fclose(file);
    return (struct config_memory){bytes, bytes < machine_bytes};
}

/* ---- Defaults and rules ---- */

/* Return the line where @section ends, or the last line of the file if there is no such section. */
static int section_line(cfg_t *cfg, const char *section)
{
    return cfg_size(cfg, section) > 0 ? cfg_getnsec(cfg, section, 0)->line : cfg->line;
}

static uint64_t clamp_u64(uint64_t least, uint64_t n, uint64_t most)
{
    if (n < least) {
        return least;
    }
    return n > most ? most : n;
}

#define MEMORY_MAX_STANDARD (2048 * MIB)
#define PROGRAM_BYTES       (16 * MIB)
/* The least memory in which all defaults have their standard values: 4.6 GiB. */
#define MEMORY_STANDARD (PROGRAM_BYTES + (MEMORY_MAX_STANDARD + 9) / 10 * 23)
/* The program, and the buffers that do not shrink with a cgroup's limit, such as those of loads. */
#define FIXED_BYTES (96 * MIB)
/* Under a cgroup's limit below this, the usual memory_max leaves too little for snapshots and buffers. */
#define TIGHT_BYTES (1536 * MIB)

static bool memory_is_short(struct config_memory memory)
{
    return memory.is_limited && memory.bytes < MEMORY_STANDARD;
}

/* @standard, lowered in the proportion in which a cgroup's limit is below MEMORY_STANDARD, but not below
 * @least. */
static uint64_t scale_to_memory(struct config_memory memory, uint64_t standard, uint64_t least)
{
    if (!memory_is_short(memory)) {
        return standard;
    }
    return clamp_u64(least, standard * (memory.bytes / KIB) / (MEMORY_STANDARD / KIB), standard);
}

/* The memory that the process can need: 1.6 x memory_max, plus 1.4 x the dirty budgets of all groups. That is
 * 2.3 x memory_max if the budgets add up to half of memory_max. See "Memory" in docs/operate/sizing.md. */
static uint64_t memory_needed(const struct config *c)
{
    return PROGRAM_BYTES + c->limits.memory_max / 10 * 16 + c->limits.dirty_bytes * c->groups / 10 * 14;
}

/* The largest memory_max that fits into @memory, rounded down so that machines of about one size get
 * the same value. It is never less than config_check_numbers demands, so that a file which is valid on a
 * large machine is also valid on a small one. */
static uint64_t default_memory_max(const struct config *c, struct config_memory memory)
{
    uint64_t fits = memory.bytes > PROGRAM_BYTES ? (memory.bytes - PROGRAM_BYTES) / 23 * 10 : 0;
    if (memory.is_limited && memory.bytes < TIGHT_BYTES) { /* one byte too many kills the node */
        fits = memory.bytes > FIXED_BYTES ? (memory.bytes - FIXED_BYTES) / 21 * 10 : 0;
        fits = clamp_u64(0, fits, memory.bytes / 5 * 2);
    }
    uint64_t dirty = clamp_u64(64 * KIB, c->limits.dirty_bytes, TIB) * c->groups;
    uint64_t least = clamp_u64((dirty + 2) / 3 * 4, c->flush.retention_bytes * c->groups * 4, UINT64_MAX);
    least = clamp_u64(MEMORY_MAX_LEAST, least, MEMORY_MAX_STANDARD);
    return clamp_u64(least, fits - fits % MEMORY_MAX_LEAST, MEMORY_MAX_STANDARD);
}

/* All that grows with clients and load, beside the keys, has one rule: scale_to_memory. The bounds of one
 * request follow client_bytes, so that a setting can raise them. */
static void derive_buffers(struct config *c, struct config_memory memory)
{
    if (c->limits.client_bytes == DERIVED) {
        c->limits.client_bytes = scale_to_memory(memory, 256 * MIB, 12 * MIB) / MIB * MIB;
    }
    if (c->limits.output_bytes == DERIVED) {
        c->limits.output_bytes = scale_to_memory(memory, 8 * MIB, 256 * KIB) / KIB * KIB;
    }
    if (c->flush.batch_bytes == DERIVED) {
        c->flush.batch_bytes = scale_to_memory(memory, 4 * MIB, MIB) / KIB * KIB;
    }
    if (!memory_is_short(memory)) {
        return;
    }
    uint64_t client_bytes = c->limits.client_bytes;
    c->bounds = (struct config_bounds){
        .memory_is_short = true,
        .limit_bytes = memory.bytes,
        .request_bytes = config_command_bytes(c),
        .reply_bytes = client_bytes < LIMIT_READ_BYTES ? clamp_u64(8 * MIB, client_bytes, TIB) : 0,
        .script_bytes = clamp_u64(8 * MIB, client_bytes / 3, 64 * MIB) / MIB * MIB,
        .script_store_bytes = clamp_u64(2 * MIB, client_bytes / 16, 16 * MIB),
        .log_entry_bytes = scale_to_memory(memory, LIMIT_VALUE_BYTES, LIMIT_ENTRY_TARGET_BYTES),
        .trim_bytes = memory.bytes / 8 * 5,
    };
}

/* The buffer for a command can have twice its size, and must fit into limits.client_bytes. */
size_t config_command_bytes(const struct config *c)
{
    return clamp_u64(LIMIT_FRAME_BYTES, c->limits.client_bytes / 3, LIMIT_TRANSACTION_BYTES);
}

/* Compute the limits that the file does not set from the memory per group (memory_max / groups):
 *
 *     dirty_bytes         a half, for what waits for the database
 *     dirty_entries       one per KiB, so that the overhead of each entry fits, too
 *     session_bytes       a sixteenth, for the results that sessions remember
 *     write_id_bytes      a sixteenth, for the replies to WB.ONCE
 *     snapshot_log_bytes  a sixty-fourth, raised to 8 MiB but not above a sixteenth, for the log in memory
 *     retention_bytes     a thirty-second, raised to 1 MiB but not above a quarter, for flushed keys, which
 *                         are written again when the database goes back in time */
void config_derive_limits(struct config *c, struct config_memory memory)
{
    if (c->limits.memory_max == DERIVED) {
        c->limits.memory_max = default_memory_max(c, memory);
        c->memory_bytes = c->limits.memory_max < MEMORY_MAX_STANDARD ? memory.bytes : 0;
    }
    derive_buffers(c, memory);
    uint64_t each = c->limits.memory_max / c->groups;
    if (c->limits.dirty_bytes == DERIVED) {
        c->limits.dirty_bytes = clamp_u64(64 * KIB, each / 2, 256 * MIB);
    }
    if (c->limits.dirty_entries == DERIVED) {
        c->limits.dirty_entries = clamp_u64(64, each / 1024, 1000 * 1000);
    }
    if (c->limits.session_bytes == DERIVED) {
        c->limits.session_bytes = clamp_u64(64 * KIB, each / 16, 16 * MIB);
    }
    if (c->limits.write_id_bytes == DERIVED) {
        c->limits.write_id_bytes = clamp_u64(256 * KIB, each / 16, 1024 * MIB);
    }
    if (c->flush.retention_bytes == DERIVED) {
        c->flush.retention_bytes =
            clamp_u64(64 * KIB, clamp_u64(MIB, each / 32, TIB), clamp_u64(64 * KIB, each / 4, TIB));
    }
    if (c->raft.snapshot_log_bytes == DERIVED) {
        c->raft.snapshot_log_bytes = clamp_u64(MIB, config_log_budget(each, 1), 128 * MIB) / MIB * MIB;
    }
}

uint64_t config_log_budget(uint64_t memory, uint32_t groups)
{
    return clamp_u64(memory / 64, groups * (8 * MIB), memory / 16);
}

bool config_check_numbers(struct config_reader *reader, cfg_t *cfg, const struct config *c)
{
    if (c->raft.election_timeout_ms < 3 * c->raft.heartbeat_ms) {
        return config_error(reader, section_line(cfg, "raft"),
            "election_timeout_ms (%u) must be at least 3 * heartbeat_ms (%u)", c->raft.election_timeout_ms,
            c->raft.heartbeat_ms);
    }
    if (c->limits.dirty_bytes > c->limits.memory_max / 4 * 3 / c->groups) {
        return config_error(reader, section_line(cfg, "limits"),
            "dirty_bytes (%" PRIu64 ") of %u groups is more than three quarters of memory_max (%" PRIu64
            "): what waits for the database stays in memory; raise memory_max, or lower dirty_bytes",
            c->limits.dirty_bytes, c->groups, c->limits.memory_max);
    }
    if (c->flush.retention_bytes > clamp_u64(64 * KIB, c->limits.memory_max / 4 / c->groups, TIB)) {
        return config_error(reader, section_line(cfg, "flush"),
            "retention_bytes (%" PRIu64 ") of %u groups is more than a quarter of memory_max (%" PRIu64
            "): what is retained stays in memory; raise memory_max, or lower retention_bytes",
            c->flush.retention_bytes, c->groups, c->limits.memory_max);
    }
    if (c->flush.quarantine_retry_max_ms < c->flush.quarantine_retry_min_ms) {
        return config_error(reader, section_line(cfg, "flush"),
            "quarantine_retry_max_ms (%u) must not be less than quarantine_retry_min_ms (%u)",
            c->flush.quarantine_retry_max_ms, c->flush.quarantine_retry_min_ms);
    }
    if (c->flush.retry_max_ms < c->flush.retry_min_ms) {
        return config_error(reader, section_line(cfg, "flush"),
            "retry_max_ms (%u) must not be less than retry_min_ms (%u)", c->flush.retry_max_ms,
            c->flush.retry_min_ms);
    }
    if (memory_needed(c) > reader->memory.bytes) {
        config_advise(reader, section_line(cfg, "limits"),
            "with a memory_max of %" PRIu64 " MiB the process can need %" PRIu64 " MiB of memory, but its "
            "machine or cgroup has %" PRIu64 " MiB, so the kernel may kill it: add memory, or lower "
            "memory_max, dirty_bytes and retention_bytes",
            c->limits.memory_max / MIB, memory_needed(c) / MIB, reader->memory.bytes / MIB);
    }
    return true;
}
