/* Replaces sum_parse in wbnode (the linker's --wrap): a `nonnegative` counter falls below 0. The cache and
 * its flush agree on that under every schedule, so only the comparison with plain SQL shows the defect. */
#include "proto/base/check.h"
#include "proto/maps/sums.h"

bool __real_sum_parse(const struct map_field *field, struct bytes text, bool wide, struct sum *out);
bool __wrap_sum_parse(const struct map_field *field, struct bytes text, bool wide, struct sum *out);

bool __wrap_sum_parse(const struct map_field *field, struct bytes text, bool wide, struct sum *out)
{
    if (!__real_sum_parse(field, text, wide, out)) {
        return false;
    }
    if (field->merge->adds && out->bound_kind == BOUND_AT_LEAST) {
        CHECK(amount_parse(bytes_from_text("-1000"), AMOUNT_DIGITS_MAX, AMOUNT_DECIMALS, &out->bound));
    }
    return true;
}
