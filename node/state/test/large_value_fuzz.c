/* The input is an anchor, and also the texts of a head, between commas: rows that other programs can
 * change. */
#include "node/state/values/large_value.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct value *head_of_texts(struct bytes rest)
{
    static const char *const names[] = {"first", "end", "serial", "members", "bytes", "id"};
    struct buf fields = {0};
    uint32_t n = 0;
    fields_begin(&fields);
    for (; n < sizeof names / sizeof names[0] && rest.len > 0; n++) {
        const uint8_t *comma = memchr(rest.data, ',', rest.len);
        size_t len = comma != NULL ? (size_t)(comma - rest.data) : rest.len, passed = len + (comma != NULL);
        fields_add(&fields, bytes_from_text(names[n]), bytes_of(rest.data, len));
        rest = bytes_of(rest.data + passed, rest.len - passed);
    }
    fields_end(&fields, n);
    struct value *head = value_create(buf_bytes(&fields));
    buf_deinit(&fields);
    return head;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct large_anchor anchor;
    if (large_anchor_decode(bytes_of(data, size), &anchor)) {
        struct value *again = large_anchor_encode(anchor);
        struct large_anchor read;
        CHECK(large_anchor_decode(value_bytes(again), &read) && read.first == anchor.first &&
              read.end == anchor.end && bytes_equal(read.owner, anchor.owner));
        value_unref(again);
    }
    struct value *encoded = head_of_texts(bytes_of(data, size));
    struct large_head head;
    if (large_head_decode(VALUE_LARGE_SET, encoded, &head)) {
        const double key = member_name_hash(bytes_of(data, size));
        const uint32_t number = large_bucket_of(&head, key);
        CHECK(number >= head.first && number < head.end && large_bucket_start(&head, number) <= key);
        CHECK(large_anchor_of(&head, bytes_of(NULL, 0)).end >= head.end);
    }
    value_unref(encoded);
    return 0;
}
