/* Whatever rows a database has, the marks that follow from them survive their encoding. */
#include <string.h>

#include "proto/base/check.h"
#include "proto/id_marks.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct id_marks marks = {0}, decoded;
    struct buf encoded = {0};
    (void)id_marks_decode(bytes_of(data, size), &marks);
    id_marks_follow(&marks, &(struct id_survey){1, 1, bytes_of(data, size)}, true);
    id_marks_encode(&marks, &encoded);
    CHECK(id_marks_decode(buf_bytes(&encoded), &decoded) && decoded.n == marks.n);
    CHECK(memcmp(decoded.ranges, marks.ranges, marks.n * sizeof *marks.ranges) == 0);
    CHECK(decoded.n_earlier == marks.n_earlier);
    buf_deinit(&encoded);
    return 0;
}
