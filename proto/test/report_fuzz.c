/* A report that is accepted is within its limits, and survives its encoding. The input is tried as a report,
 * and as changes to the bytes of a valid one. */
#include "proto/base/arena.h"
#include "proto/base/check.h"
#include "proto/cluster/report.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool check_report(struct bytes input)
{
    struct arena arena;
    arena_init(&arena);
    struct node_report report, again;
    bool valid = report_decode(input, &arena, &report);
    if (valid) {
        CHECK(report.n_held <= LIMIT_GROUPS && report.groups_known <= LIMIT_GROUPS);
        for (const struct group_report *g = report.held; g < report.held + report.n_held; g++) {
            CHECK(g->group < LIMIT_GROUPS && g->n_voters <= g->n_servers && g->n_servers <= LIMIT_REPLICAS);
        }
        struct buf first = {0}, second = {0};
        report_encode(&report, &first);
        CHECK(report_decode(buf_bytes(&first), &arena, &again));
        report_encode(&again, &second);
        CHECK(bytes_equal(buf_bytes(&first), buf_bytes(&second)));
        buf_deinit(&first);
        buf_deinit(&second);
    }
    arena_deinit(&arena);
    return valid;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    check_report(bytes_of(data, size));
    struct group_report held[] = {
        {.group = 1, .term = 300, .servers = {1, 2, 300}, .n_voters = 2, .n_servers = 3},
        {.group = 200, .groups_known = 201, .rewrites_us = UINT64_MAX},
    };
    struct buf encoded = {0};
    report_encode(&(struct node_report){.list_version = 9,
                      .groups_known = 201,
                      .level = 5,
                      .held = held,
                      .n_held = 2,
                      .cross_slot = true,
                      .list = bytes_from_text("list")},
        &encoded);
    CHECK(check_report(buf_bytes(&encoded)));
    for (size_t i = 0; i + 2 <= size; i += 2) {
        encoded.data[data[i] % encoded.len] = data[i + 1];
    }
    check_report(buf_bytes(&encoded));
    buf_deinit(&encoded);
    return 0;
}
