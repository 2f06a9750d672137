#include "proto/loss.h"

static const struct {
    enum loss_cause cause;
    const char *sentence;
} explanations[] = {
    {LOSS_RETENTION, "PostgreSQL went further back in time than keys were retained (flush.retention_s, "
                     "flush.retention_bytes)."},
    {LOSS_DROPPED,
        "Flushed rows could not be written again, because their copies were dropped after a change "
        "by another program, a cascade, a new mapping or an operator."},
    {LOSS_ORDER, "Deletes and inserts could not be repeated in their order, which may have done no harm: see "
                 "docs/concepts/promises.md."},
    {LOSS_RETURNED,
        "A database came back that the cluster had given up, and it is not known which increments, "
        "events, inserts and deletes it has: see docs/operate/backup.md."},
    {LOSS_MAPPING, "A new mapping has no counter for increments that were not flushed."},
    {LOSS_INCOMPLETE, "A value above 1 MiB has lost members, and counts as one row."},
    {LOSS_UNCOUNTED,
        "The count is only an estimate, and may be far too low, because of a recovery or a second restore."},
};

void loss_explain(uint32_t causes, struct buf *out)
{
    const char *space = "";
    for (size_t i = 0; i < sizeof explanations / sizeof explanations[0]; i++) {
        if ((causes & explanations[i].cause) != 0) {
            buf_printf(out, "%s%s", space, explanations[i].sentence);
            space = " ";
        }
    }
    if (space[0] == '\0') {
        buf_printf(out, "The cause is recorded only from feature level 6 on: see docs/operate/backup.md.");
    }
}
