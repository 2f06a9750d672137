/* Which logs a rescue trusts, its journal, and its file. The rescue of real folders is in rescue_test. */
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/rescue/rescue_file.h"
#include "node/rescue/rescue_log.h"
#include "proto/log_entry.h"
#include "proto/maps/sums.h"
#include "proto/pb.h"
#include "proto/test/maps_test_draft.h"
#include "proto/test/test.h"
#include "raft/libraft/test/test_segment.h"

enum { TERM = 3 };

static const struct group_config config = {
    .group_count = 1, .flush = {.in_flight = 1}, .dirty_bytes_max = 1 << 20, .dirty_entries_max = 100};
static struct fence_survey survey;
static struct buf segment;
static uint64_t last_index;

/* Entry N has the stamp N seconds. */
static void append(Wblog__Entry entry)
{
    struct buf encoded = {0};
    entry.stamp_ms = 1000 * ++last_index;
    log_entry_encode(&entry, &encoded);
    test_append_batch(&segment, TERM, buf_bytes(&encoded));
    buf_deinit(&encoded);
}

#define APPEND(name, NAME, command)                                                                          \
    append((Wblog__Entry){.base = PROTOBUF_C_MESSAGE_INIT(&wblog__entry__descriptor),                        \
        .command_case = WBLOG__ENTRY__COMMAND_##NAME,                                                        \
        .name = (command)})

static void append_maps(const struct maps *maps, uint32_t at_level)
{
    Wblog__Level level = WBLOG__LEVEL__INIT;
    level.level = at_level;
    APPEND(level, LEVEL, &level);
    Wblog__Entry entry = WBLOG__ENTRY__INIT;
    entry.command_case = WBLOG__ENTRY__COMMAND_MAPS;
    entry.maps = pb_borrow(maps->encoded);
    append(entry);
}

static void append_one_write(Wblog__Write *write)
{
    Wblog__Writes writes = WBLOG__WRITES__INIT;
    writes.n_writes = 1;
    writes.writes = &write;
    APPEND(writes, WRITES, &writes);
}

/* @value NULL deletes. */
static void append_write(const char *key, const char *value)
{
    Wblog__Write write = WBLOG__WRITE__INIT;
    write.key = pb_borrow(bytes_from_text(key));
    write.has_value = value != NULL;
    write.value = pb_borrow(bytes_from_text(value != NULL ? value : ""));
    append_one_write(&write);
}

static void append_begin(void)
{
    Wblog__FlushBegin begin = WBLOG__FLUSH_BEGIN__INIT;
    begin.rows_max = 1;
    begin.bytes_max = 1000;
    APPEND(flush_begin, FLUSH_BEGIN, &begin);
}

static void write_file(const char *name, struct bytes content)
{
    FILE *file = fopen(name, "we");
    assert_int_equal(fwrite(content.data, 1, content.len, file), content.len);
    assert_int_equal(fclose(file), 0);
}

static void write_mark(uint64_t index)
{
    struct buf mark = {0};
    test_append_words(&mark, (const uint64_t[]){index, ~index}, 2);
    write_file("group-0/" LOG_MARK_NAME, buf_bytes(&mark));
    buf_deinit(&mark);
}

/* Begin a log with its entries 1 and 2. */
static void begin_log_at_level(uint32_t level)
{
    survey = (struct fence_survey){.group_count = 1, .rows = 1, .cluster_id = {7}};
    last_index = 0;
    Wblog__Genesis genesis = WBLOG__GENESIS__INIT;
    genesis.cluster_id = pb_borrow(bytes_of(survey.cluster_id, CLUSTER_ID_BYTES));
    genesis.group_count = 1;
    genesis.has_level = 1;
    genesis.level = level;
    APPEND(genesis, GENESIS, &genesis);
    APPEND(claimed, CLAIMED, &(Wblog__Claimed)WBLOG__CLAIMED__INIT);
}

static void end_log(uint64_t committed_index)
{
    write_file("group-0/open-1", buf_bytes(&segment));
    buf_deinit(&segment);
    write_mark(committed_index);
    unlink("rescue-0");
}

/* Batch 4 is flushed, and batch 8 is in flight. The log is known to be committed up to index 7. */
static int write_log(void **state)
{
    begin_log_at_level(LEVEL_MIN);
    append_write("flushed", "1");
    append_begin();
    Wblog__Flushed flushed = WBLOG__FLUSHED__INIT;
    flushed.batch = 4;
    APPEND(flushed, FLUSHED, &flushed);
    append_write("twice", "old");
    append_write("\xff", "\"\n");
    append_begin();
    append_write("twice", "new");
    append_write("flushed", NULL);
    end_log(7);
    return 0;
}

static enum rescue_verdict verdict_with_fence(uint64_t term, uint64_t last_batch)
{
    survey.groups[0] = (struct surveyed_fence){.term = term, .last_batch = last_batch};
    struct rescue_log *log = rescue_log_load(".", &config, &survey, 1);
    enum rescue_verdict verdict = log->verdict;
    rescue_log_destroy(log);
    return verdict;
}

TEST_WITH(a_log_fits_a_database_at_any_of_its_batches, write_log, NULL)
{
    assert_int_equal(verdict_with_fence(TERM, 8), RESCUE_FITS);
    assert_int_equal(verdict_with_fence(TERM + 1, 4), RESCUE_FITS);
    assert_int_equal(verdict_with_fence(TERM + 1, 0), RESCUE_FITS);
}

TEST_WITH(a_log_is_behind_a_batch_that_it_does_not_know, write_log, NULL)
{
    assert_int_equal(verdict_with_fence(TERM, 11), RESCUE_BEHIND);
    assert_int_equal(verdict_with_fence(TERM + 1, 7), RESCUE_BEHIND);
    assert_int_equal(verdict_with_fence(TERM + 1, 5), RESCUE_BEHIND);
    survey.cluster_id[0]++;
    assert_int_equal(verdict_with_fence(TERM, 4), RESCUE_FOREIGN);
}

TEST_WITH(a_later_leader_may_have_begun_another_batch_at_an_uncommitted_index, write_log, NULL)
{
    assert_int_equal(verdict_with_fence(TERM + 1, 8), RESCUE_BEHIND);
    write_mark(8);
    assert_int_equal(verdict_with_fence(TERM + 1, 8), RESCUE_FITS);
}

TEST_WITH(a_log_is_complete_up_to_its_last_committed_entry, write_log, NULL)
{
    struct rescue_log *log = rescue_log_load(".", &config, &survey, 1);
    assert_int_equal(log->salvage.last_index, 10);
    assert_int_equal(log->complete_ms, 7000);
    rescue_log_destroy(log);
}

/* Lead the group for a moment, which adds one entry to the journal. Returns how many it has then. */
static uint64_t lead_and_end(uint64_t *term)
{
    struct rescue_log *log = rescue_log_load(".", &config, &survey, 1);
    assert_true(rescue_log_open_journal(log, &survey.groups[0]));
    uint64_t entries = (uint32_t)(log->applied_index - log->salvage.last_index);
    *term = log->term;
    rescue_log_destroy(log);
    return entries;
}

TEST_WITH(a_journal_counts_only_while_its_term_holds_the_fence, write_log, NULL)
{
    uint64_t term, same;
    survey.groups[0] = (struct surveyed_fence){.term = TERM, .last_batch = 8};
    assert_false(rescue_log_exists("."));
    assert_int_equal(lead_and_end(&term), 1);
    assert_true(rescue_log_exists("."));
    assert_int_equal(lead_and_end(&term), 1); /* the first one never acquired the fence */

    assert_int_equal(verdict_with_fence(term, 8), RESCUE_CONTINUES);
    assert_int_equal(lead_and_end(&same), 2);
    assert_int_equal(same, term);
    struct stat st;
    assert_int_equal(stat("rescue-0", &st), 0);
    assert_int_equal(truncate("rescue-0", st.st_size - 1), 0);
    assert_int_equal(lead_and_end(&same), 2);
    assert_int_equal(lead_and_end(&same), 3);
    assert_int_equal(verdict_with_fence(term + 1, 8), RESCUE_BEHIND);
}

static void expect_settled(enum rescue_verdict verdict, uint64_t *term)
{
    struct rescue_log *log = rescue_log_load(".", &config, &survey, 1);
    assert_int_equal(log->verdict, verdict);
    assert_int_equal(group_state(log->group)->flush.last_batch, survey.groups[0].last_batch);
    assert_int_equal(rescue_file_add_dirty_keys(NULL, group_state(log->group), ""), 1);
    assert_int_equal(log->undecided, 1);
    assert_non_null(strstr(log->undecided_lines, "{\"key\":\"twice\",\"value\":\"new\""));
    assert_true(rescue_log_open_journal(log, &survey.groups[0]));
    *term = log->term;
    rescue_log_destroy(log);
}

/* The log ends with a batch in flight, which the next leader aborts and begins again. */
TEST(a_log_that_is_behind_is_settled_and_each_run_lists_the_undecided_keys)
{
    begin_log_at_level(LEVEL_FLUSH_PROGRESS);
    append_write("twice", "old");
    append_begin();
    append_write("left", "1");
    append_write("twice", "new");
    end_log(last_index);
    struct rescue_log *log = rescue_log_load(".", &config, &survey, 1);
    struct state *leader = (struct state *)(uintptr_t)group_state(log->group);
    struct surveyed_fence *fence = &survey.groups[0];
    *fence = (struct surveyed_fence){.term = TERM + 1, .last_batch = 20};
    state_apply_begin(leader, fence->last_batch, 0);
    state_apply_flush_abort(leader, 0);
    state_progress_make(leader, state_apply_flush_begin(leader, 1, 1000), &fence->progress);
    rescue_log_destroy(log);

    expect_settled(RESCUE_FITS, &fence->term);
    expect_settled(RESCUE_CONTINUES, &fence->term);

    fence->term++; /* another rescue has written since */
    fence->last_batch = fence->progress.batch = UINT64_C(1) << 32;
    log = rescue_log_load(".", &config, &survey, 1);
    assert_int_equal(log->verdict, RESCUE_BEHIND);
    rescue_log_destroy(log);
}

TEST_WITH(the_file_has_each_dirty_key_once, write_log, NULL)
{
    struct rescue_log *log = rescue_log_load(".", &config, &survey, 1);
    char *text;
    size_t len;
    FILE *out = open_memstream(&text, &len);
    assert_int_equal(rescue_file_add_dirty_keys(out, group_state(log->group), "why"), 3);
    assert_int_equal(fclose(out), 0);
    assert_string_equal(text, "{\"key_hex\":\"ff\",\"value\":\"\\\"\\n\",\"reason\":\"why\"}\n"
                              "{\"key\":\"twice\",\"value\":\"new\",\"reason\":\"why\"}\n"
                              "{\"key\":\"flushed\",\"error\":\"the key was deleted, or has expired\","
                              "\"reason\":\"why\"}\n");
    free(text);
    rescue_log_destroy(log);
}

/* Append a blind write of the row k:1, with one of @texts for each field of @map. NULL removes a field. */
static void append_row(const struct map *map, const char *const *texts)
{
    Wblog__Write write = WBLOG__WRITE__INIT;
    struct bytes parts[MAP_FIELDS_MAX] = {0};
    struct sums sums = {0};
    for (uint32_t i = 0; i < map->n_fields; i++) {
        struct sum sum;
        parts[i] = texts[i] != NULL ? bytes_from_text(texts[i]) : bytes_of(NULL, 0);
        if (merge_has_sums(map->fields[i].merge)) {
            assert_true(sum_parse(&map->fields[i], parts[i], true, &sum));
            sums_add(&sums, map->fields[i].bit, &sum);
        } else {
            write.changed_columns |= map->fields[i].bit;
        }
    }
    struct buf value = {0};
    struct sums_room room;
    map_join_value(map, parts, &value);
    write.has_value = write.has_type = write.has_changed_columns = write.has_sums = 1;
    write.has_blind = write.blind = 1;
    write.key = pb_borrow(bytes_from_text("k:1"));
    write.value = pb_borrow(buf_bytes(&value));
    write.type = VALUE_HASH;
    write.sums = pb_borrow(sums_encode(&sums, &room));
    append_one_write(&write);
    buf_deinit(&value);
}

TEST(the_file_says_how_each_field_is_merged)
{
    static struct draft d;
    draft_init(&d, 1, 6, 0);
    d.map.has_writes = d.map.writes = d.fields[1].has_adds = d.fields[1].adds = true;
    for (unsigned i = WBMAP__FIELD__MERGE__NONNEGATIVE; i <= WBMAP__FIELD__MERGE__ONCE; i++) {
        d.fields[i].has_merge = true;
        d.fields[i].merge = (Wbmap__Field__Merge)i;
    }
    struct maps *maps = maps_create(&d.message);
    begin_log_at_level(LEVEL_MIN);
    append_maps(maps, LEVEL_WIDE_SUMS);
    append_row(maps->all, (const char *[]){"1", "-5", "7", "8", "first", "set", NULL});
    append_row(maps->all, (const char *[]){"1", "2", "6", "4", "first", "set", NULL});
    end_log(last_index);

    struct rescue_log *log = rescue_log_load(".", &config, &survey, 1);
    char *text;
    size_t len;
    FILE *out = open_memstream(&text, &len);
    assert_int_equal(rescue_file_add_dirty_keys(out, group_state(log->group), "why"), 1);
    assert_int_equal(fclose(out), 0);
    assert_string_equal(text,
        "{\"key\":\"k:1\",\"error\":\"only the changes of a row: see docs/operate/rescue.md\","
        "\"fields\":{\"f0\":\"1\",\"f5\":\"set\",\"f6\":null},\"once\":{\"f4\":\"first\"},"
        "\"sums\":{\"f1\":\"-3\"},\"at_least\":{\"f1\":\"2\",\"f2\":\"7\"},\"at_most\":{\"f3\":\"4\"},"
        "\"reason\":\"why\"}\n");
    free(text);
    rescue_log_destroy(log);
    maps_unref(maps);
}

TEST(a_key_that_is_written_during_its_retry_is_counted_once)
{
    ProtobufCBinaryData key = pb_borrow(bytes_from_text("refused"));
    char sqlstate[] = "23514", message[] = "no";
    begin_log_at_level(LEVEL_MIN);
    append_write("refused", "old");
    append_begin();
    Wblog__Fault fault = WBLOG__FAULT__INIT, *faults = &fault;
    fault.key = key;
    fault.sqlstate = sqlstate;
    fault.message = message;
    Wblog__Quarantine quarantine = WBLOG__QUARANTINE__INIT;
    quarantine.batch = last_index;
    quarantine.n_faults = 1;
    quarantine.faults = &faults;
    APPEND(quarantine, QUARANTINE, &quarantine);
    Wblog__FlushBegin retry = WBLOG__FLUSH_BEGIN__INIT;
    retry.rows_max = 1;
    retry.bytes_max = 1000;
    retry.n_quarantined = 1;
    retry.quarantined = &key;
    APPEND(flush_begin, FLUSH_BEGIN, &retry);
    append_write("refused", "new");
    end_log(last_index);

    struct rescue_log *log = rescue_log_load(".", &config, &survey, 1);
    const struct state *s = group_state(log->group);
    assert_true(s->quarantine.n == 1 && s->flush.queued == 1);
    assert_int_equal(rescue_file_add_dirty_keys(NULL, s, NULL), 1);
    rescue_log_destroy(log);
}

/* The mark says that entries are missing, so the batch that seems to be 6 may have been any later one. */
TEST(behind_a_gap_no_batch_with_counters_is_believed)
{
    static struct draft d;
    draft_init(&d, 1, 1, 0);
    d.map.has_writes = d.map.writes = d.fields[1].has_adds = d.fields[1].adds = true;
    struct maps *maps = maps_create(&d.message);
    begin_log_at_level(LEVEL_MIN);
    append_maps(maps, LEVEL_RELEASE_0_3);
    append_write("dirty", "1");
    append_begin();
    end_log(6);
    assert_int_equal(verdict_with_fence(TERM, 6), RESCUE_FITS);
    write_mark(9);
    assert_int_equal(verdict_with_fence(TERM, 6), RESCUE_BEHIND);
    assert_int_equal(verdict_with_fence(TERM, 0), RESCUE_FITS);
    maps_unref(maps);
}

static int write_log_with_split(void **state)
{
    begin_log_at_level(LEVEL_RELEASE_0_3);
    Wblog__Split split = WBLOG__SPLIT__INIT;
    split.offshoot = 1;
    split.n_voters = 1;
    split.voters = (uint32_t[]){1};
    APPEND(split, SPLIT, &split);
    end_log(last_index);
    return 0;
}

TEST_WITH(a_log_that_has_missed_a_split_is_behind, write_log_with_split, NULL)
{
    struct rescue_log *log = rescue_log_load(".", &config, &survey, 2);
    assert_int_equal(log->verdict, RESCUE_FITS);
    rescue_log_destroy(log);
    log = rescue_log_load(".", &config, &survey, 3);
    assert_int_equal(log->verdict, RESCUE_BEHIND);
    rescue_log_destroy(log);
}

int main(void)
{
    char folder[PATH_MAX];
    snprintf(
        folder, sizeof folder, "%s/wb-rescue-XXXXXX", getenv("TMPDIR") != NULL ? getenv("TMPDIR") : "/tmp");
    if (mkdtemp(folder) == NULL || chdir(folder) != 0 || mkdir("group-0", 0700) != 0) {
        perror(folder);
        return 1;
    }
    int failures = test_run_all(NULL, NULL);
    unlink("group-0/open-1");
    unlink("group-0/" LOG_MARK_NAME);
    rmdir("group-0");
    rmdir(folder);
    return failures;
}
