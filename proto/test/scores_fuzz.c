/* The input is the text of a score. If it is accepted, the score must be read back from its own text. */
#include "proto/base/check.h"
#include "proto/scores.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char room[SCORE_TEXT_BYTES];
    double score, again;
    if (score_parse(bytes_of(data, size), &score)) {
        CHECK(score_parse(score_print(score, room), &again) && score_is_same(score, again));
    }
    return 0;
}
