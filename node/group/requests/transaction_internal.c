/* What the writes of transaction.c and of member_write.c share. */
#include "node/group/requests/transaction_internal.h"

#include <stdarg.h>
#include <stdio.h>

void transaction_refuse(struct transaction *t, const char *format, ...)
{
    if (!t->refused) {
        char why[LIMIT_REFUSAL_BYTES + 1];
        va_list args;
        va_start(args, format);
        vsnprintf(why, sizeof why, format, args);
        va_end(args);
        group_explain_refusal(t->request, "%s", why);
    }
    t->refused = true;
}

void transaction_join_changes(
    struct transaction *t, struct transaction_write *w, uint64_t changed_columns, const struct sums *sums)
{
    w->changed_columns = changed_columns_join(w->changed_columns, changed_columns);
    if (sums->counters != 0) {
        uint8_t room[SUMS_BYTES_MAX];
        sums_join(&w->sums, sums_encode(sums, room), &t->writes.arena);
    }
}
