/* A libFuzzer target for the status that a peer sends. Build and run with tools/fuzz.
 *
 * The input is taken as a status, as the end of one, as changes to one, and as PostgreSQL's message. The page
 * must get valid JSON. */
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "node/http_port/test/test_status.h"
#include "proto/base/check.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void receive_and_show(struct overview *o, struct bytes status)
{
    struct buf text = {0};
    overview_on_status(o, 2, status, 1);
    overview_write_json(o, &(struct overview_viewer){.sees_messages = true}, 1, &text);
    json_t *parsed = json_loadb((const char *)text.data, text.len, 0, NULL);
    CHECK(parsed != NULL);
    json_decref(parsed);
    buf_deinit(&text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct overview o;
    test_overview_init(&o, 3);
    receive_and_show(&o, bytes_of(data, size));
    char *message = strndup((const char *)data, size);
    struct buf status = {0};
    test_pack_status(1, (Wbrpc__GroupStatus){.ready = 1, .leader_id = 2, .flush_error = message}, &status);
    size_t len = status.len;
    receive_and_show(&o, buf_bytes(&status));
    buf_append(&status, data, size);
    receive_and_show(&o, buf_bytes(&status));
    for (size_t i = 0; i + 2 <= size; i += 2) {
        status.data[data[i] % len] = data[i + 1];
    }
    receive_and_show(&o, bytes_of(status.data, len));
    free(message);
    buf_deinit(&status);
    overview_deinit(&o);
    return 0;
}
