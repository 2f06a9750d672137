/* The rules between the numbers of a configuration, and the defaults that follow from other numbers. */
#include <inttypes.h>

#include "node/config/config_internal.h"

/* Return the line where @section ends, or the last line of the file if there is no such section. */
static int section_line(cfg_t *cfg, const char *section)
{
    return cfg_size(cfg, section) > 0 ? cfg_getnsec(cfg, section, 0)->line : cfg->line;
}

static uint64_t clamp_u64(uint64_t least, uint64_t n, uint64_t most)
{
    return n < least ? least : n > most ? most : n;
}

#define MEMORY_MAX_STANDARD (2048 * MIB)
#define PROGRAM_BYTES       (16 * MIB)

/* See Memory in docs/sizing.md: 1.6 x memory_max, and 2.3 x if half of it is dirty. */
static uint64_t memory_needed(const struct config *c)
{
    return PROGRAM_BYTES + c->limits.memory_max / 10 * 16 + c->limits.dirty_bytes * c->groups / 10 * 14;
}

/* What fits into @memory_bytes, in steps that give machines of one size the same value. But not less than
 * config_check_numbers demands: a file that is good on a large machine is good on a small one. */
static uint64_t default_memory_max(const struct config *c, uint64_t memory_bytes)
{
    uint64_t fits = memory_bytes > PROGRAM_BYTES ? (memory_bytes - PROGRAM_BYTES) / 23 * 10 : 0;
    uint64_t dirty = clamp_u64(64 * KIB, c->limits.dirty_bytes, TIB) * c->groups;
    uint64_t least = clamp_u64((dirty + 2) / 3 * 4, c->flush.retention_bytes * c->groups * 4, UINT64_MAX);
    least = clamp_u64(MEMORY_MAX_LEAST, least, MEMORY_MAX_STANDARD);
    return clamp_u64(least, fits - fits % MEMORY_MAX_LEAST, MEMORY_MAX_STANDARD);
}

/* Compute the limits that the file does not set from the memory per group (memory_max / groups):
 *
 *     dirty_bytes         a half, for what waits for the database
 *     dirty_entries       one per KiB, so that the overhead of each entry fits, too
 *     session_bytes       a sixteenth, for the results that sessions remember
 *     snapshot_log_bytes  a sixteenth, for the log in memory
 *     retention_bytes     a thirty-second, or 1 MiB if a quarter has room for that: flushed keys, which are
 *                         written again when the database goes back in time */
void config_derive_limits(struct config *c, uint64_t memory_bytes)
{
    if (c->limits.memory_max == DERIVED) {
        c->limits.memory_max = default_memory_max(c, memory_bytes);
        c->memory_bytes = c->limits.memory_max < MEMORY_MAX_STANDARD ? memory_bytes : 0;
    }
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
    if (c->flush.retention_bytes == DERIVED) {
        c->flush.retention_bytes =
            clamp_u64(64 * KIB, clamp_u64(MIB, each / 32, TIB), clamp_u64(64 * KIB, each / 4, TIB));
    }
    if (c->raft.snapshot_log_bytes == DERIVED) {
        c->raft.snapshot_log_bytes = clamp_u64(MIB, each / 16 / MIB * MIB, 128 * MIB);
    }
}

bool config_check_numbers(struct load *load, cfg_t *cfg, const struct config *c)
{
    if (c->raft.election_timeout_ms < 3 * c->raft.heartbeat_ms) {
        return config_error(load, section_line(cfg, "raft"),
            "election_timeout_ms (%u) must be at least 3 * heartbeat_ms (%u)", c->raft.election_timeout_ms,
            c->raft.heartbeat_ms);
    }
    if (c->limits.dirty_bytes > c->limits.memory_max / 4 * 3 / c->groups) {
        return config_error(load, section_line(cfg, "limits"),
            "dirty_bytes (%" PRIu64 ") of %u groups is more than three quarters of memory_max (%" PRIu64
            "): what waits for the database stays in memory; raise memory_max, or lower dirty_bytes",
            c->limits.dirty_bytes, c->groups, c->limits.memory_max);
    }
    if (c->flush.retention_bytes > clamp_u64(64 * KIB, c->limits.memory_max / 4 / c->groups, TIB)) {
        return config_error(load, section_line(cfg, "flush"),
            "retention_bytes (%" PRIu64 ") of %u groups is more than a quarter of memory_max (%" PRIu64
            "): what is retained stays in memory; raise memory_max, or lower retention_bytes",
            c->flush.retention_bytes, c->groups, c->limits.memory_max);
    }
    if (c->flush.quarantine_retry_max_ms < c->flush.quarantine_retry_min_ms) {
        return config_error(load, section_line(cfg, "flush"),
            "quarantine_retry_max_ms (%u) must not be less than quarantine_retry_min_ms (%u)",
            c->flush.quarantine_retry_max_ms, c->flush.quarantine_retry_min_ms);
    }
    if (c->flush.retry_max_ms < c->flush.retry_min_ms) {
        return config_error(load, section_line(cfg, "flush"),
            "retry_max_ms (%u) must not be less than retry_min_ms (%u)", c->flush.retry_max_ms,
            c->flush.retry_min_ms);
    }
    if (memory_needed(c) > load->memory_bytes) {
        config_advise(load, section_line(cfg, "limits"),
            "with a memory_max of %" PRIu64 " MiB the process can need %" PRIu64 " MiB of memory, but its "
            "machine or cgroup has %" PRIu64 " MiB, so the kernel may kill it: add memory, or lower "
            "memory_max, dirty_bytes and retention_bytes",
            c->limits.memory_max / MIB, memory_needed(c) / MIB, load->memory_bytes / MIB);
    }
    return true;
}
