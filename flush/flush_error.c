#include "flush/flush_error.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/check.h"

/* The class of a SQLSTATE, by its first characters. No code matches two rows.
 * Source: PostgreSQL 15, Appendix A. */
static const struct {
    const char *prefix;
    enum flush_error_class class;
} error_table[] = {
    /* This cache's own codes. */
    {SQLSTATE_FENCED, FLUSH_ERROR_FENCED}, {SQLSTATE_PREDECESSOR, FLUSH_ERROR_PREDECESSOR},
    {SQLSTATE_HALT, FLUSH_ERROR_HALT}, {SQLSTATE_MAPS, FLUSH_ERROR_MAPS},
    /* Single codes. */
    {"25006", FLUSH_ERROR_OUTAGE},    /* read-only transaction: a standby, or a server made read-only */
    {"25P03", FLUSH_ERROR_OUTAGE},    /* idle_in_transaction_session_timeout */
    {"26000", FLUSH_ERROR_HALT},      /* no such prepared statement: a pooler that shares sessions */
    {"55006", FLUSH_ERROR_TRANSIENT}, /* object in use */
    {"55P03", FLUSH_ERROR_TRANSIENT}, /* lock_timeout */
    {"57014", FLUSH_ERROR_TRANSIENT}, /* statement_timeout, or cancelled by a user */
    {"25P04", FLUSH_ERROR_TRANSIENT}, /* transaction_timeout */
    {"XX001", FLUSH_ERROR_HALT},      /* data corrupted */
    {"XX002", FLUSH_ERROR_HALT},      /* index corrupted */
    /* Errors that go away by themselves. Only the codes that PostgreSQL defines are listed, not their whole
     * SQL classes: if a trigger raised a code of its own in such a class, the flush would retry the batch for
     * ever. */
    {"0800", FLUSH_ERROR_OUTAGE},     /* connection */
    {"08P01", FLUSH_ERROR_OUTAGE},    /* protocol violation; also the errors of PgBouncer */
    {"53000", FLUSH_ERROR_OUTAGE},    /* insufficient resources */
    {"53100", FLUSH_ERROR_OUTAGE},    /* disk full */
    {"53200", FLUSH_ERROR_OUTAGE},    /* out of memory */
    {"53300", FLUSH_ERROR_OUTAGE},    /* too many connections */
    {"53400", FLUSH_ERROR_OUTAGE},    /* a configured limit */
    {"57000", FLUSH_ERROR_OUTAGE},    /* operator intervention */
    {"57P0", FLUSH_ERROR_OUTAGE},     /* shutdown, crash, cannot connect now */
    {"58000", FLUSH_ERROR_OUTAGE},    /* system error of the server */
    {"58030", FLUSH_ERROR_OUTAGE},    /* I/O error */
    {"58P0", FLUSH_ERROR_OUTAGE},     /* a file of the server */
    {"4000", FLUSH_ERROR_TRANSIENT},  /* serialization */
    {"40P01", FLUSH_ERROR_TRANSIENT}, /* deadlock */
    {"72000", FLUSH_ERROR_TRANSIENT}, /* snapshot too old */
    /* SQL classes. */
    {"22", FLUSH_ERROR_ROW},  /* data */
    {"23", FLUSH_ERROR_ROW},  /* constraints */
    {"09", FLUSH_ERROR_ROW},  /* triggered action exception */
    {"20", FLUSH_ERROR_ROW},  /* CASE without a matching branch */
    {"21", FLUSH_ERROR_ROW},  /* a subquery with more than one row */
    {"24", FLUSH_ERROR_ROW},  /* invalid cursor state */
    {"27", FLUSH_ERROR_ROW},  /* triggered data change violation */
    {"2D", FLUSH_ERROR_ROW},  /* invalid transaction termination */
    {"2F", FLUSH_ERROR_ROW},  /* SQL routine exception */
    {"34", FLUSH_ERROR_ROW},  /* invalid cursor name */
    {"38", FLUSH_ERROR_ROW},  /* external routine exception */
    {"39", FLUSH_ERROR_ROW},  /* external routine invocation exception */
    {"P0", FLUSH_ERROR_ROW},  /* PL/pgSQL error */
    {"44", FLUSH_ERROR_ROW},  /* WITH CHECK OPTION violation */
    {"54", FLUSH_ERROR_ROW},  /* a limit of the server, as the size of an index entry */
    {"0A", FLUSH_ERROR_HALT}, /* not supported */
    {"28", FLUSH_ERROR_HALT}, /* authorization */
    {"3D", FLUSH_ERROR_HALT}, /* no such database */
    {"3F", FLUSH_ERROR_HALT}, /* no such schema */
    {"42", FLUSH_ERROR_HALT}, /* permission, missing table, column or function */
};

enum { ERROR_ROWS = sizeof error_table / sizeof error_table[0] };

static enum flush_error_class class_or(const char *sqlstate, enum flush_error_class unknown)
{
    for (size_t i = 0; i < ERROR_ROWS; i++) {
        if (strncmp(sqlstate, error_table[i].prefix, strlen(error_table[i].prefix)) == 0) {
            return error_table[i].class;
        }
    }
    return unknown;
}

enum flush_error_class flush_error_classify(const char *sqlstate)
{
    return class_or(sqlstate == NULL ? "" : sqlstate, FLUSH_ERROR_OUTAGE);
}

bool flush_error_is_refusal(const char *sqlstate)
{
    return sqlstate[0] != '\0' && class_or(sqlstate, FLUSH_ERROR_ROW) == FLUSH_ERROR_ROW;
}

bool flush_error_is_ours(const char *sqlstate)
{
    return strncmp(sqlstate, "WB0", 3) == 0;
}

void flush_error_summary(
    const char *sqlstate, const char *kind, struct bytes name, char out[FLUSH_SUMMARY_BYTES])
{
    const char *cause = "a row is refused; the message is left out, as it can quote values";
    if (strncmp(sqlstate, "22", 2) == 0) {
        cause = "a value does not fit its type";
    } else if (strncmp(sqlstate, "23", 2) == 0) {
        cause = "a row violates a constraint";
    }
    if (name.len == 0) {
        snprintf(out, FLUSH_SUMMARY_BYTES, "%s", cause);
    } else {
        snprintf(out, FLUSH_SUMMARY_BYTES, "%s (%s \"%.*s\")", cause, kind, (int)name.len,
            (const char *)name.data);
    }
}

void flush_error_summary_of(const char *sqlstate, const char *message, char out[FLUSH_SUMMARY_BYTES])
{
    enum { NAME_BYTES_MAX = 63 };
    if (flush_error_is_ours(sqlstate)) {
        snprintf(out, FLUSH_SUMMARY_BYTES, "%s", message);
        return;
    }
    bool null = strcmp(sqlstate, "23502") == 0;
    const char *at = strstr(message, null ? " column \"" : " constraint \"");
    struct bytes name = {0};
    /* Look for the name only before the first semicolon: the detail after it quotes the row. */
    if (strncmp(sqlstate, "23", 2) == 0 && at != NULL && at < message + strcspn(message, ";")) {
        at = strchr(at, '"') + 1;
        size_t len = strcspn(at, "\"");
        name = bytes_of(at, len <= NAME_BYTES_MAX ? len : 0);
    }
    flush_error_summary(sqlstate, null ? "column" : "constraint", name, out);
}

/* Append one alternative of the pattern: the first @len characters of error_table[@row], then any character
 * with which no entry outside class ROW continues. For example, 53000 to 53400 are outages, so @len 2 gives
 * "53[^01234]". Append nothing if an earlier entry has already produced this alternative. */
static void append_alternative(struct buf *out, size_t row, size_t len)
{
    const char *stem = error_table[row].prefix;
    char next[ERROR_ROWS + 1] = "";
    for (size_t i = 0; i < ERROR_ROWS; i++) {
        const char *prefix = error_table[i].prefix;
        if (error_table[i].class == FLUSH_ERROR_ROW || strncmp(prefix, stem, len) != 0) {
            continue;
        }
        if (i < row) {
            return;
        }
        if (strchr(next, prefix[len]) == NULL) {
            next[strlen(next)] = prefix[len];
        }
    }
    buf_append_u8(out, out->len == 0 ? '(' : '|');
    buf_append(out, stem, len);
    buf_append(out, "[^", 2);
    buf_append(out, next, strlen(next));
    buf_append_u8(out, ']');
}

/* SIMILAR TO cannot say "every code except these". So the pattern lists each way in which a code can differ
 * from the codes that are not refusals. */
char *flush_error_row_pattern(void)
{
    struct buf out;
    buf_init(&out);
    for (size_t i = 0; i < ERROR_ROWS; i++) {
        if (error_table[i].class == FLUSH_ERROR_ROW) {
            continue;
        }
        for (size_t len = 0; error_table[i].prefix[len] != '\0'; len++) {
            append_alternative(&out, i, len);
        }
    }
    buf_append(&out, ")%", 3); /* with the terminating 0 */
    CHECK(!out.failed);
    return (char *)out.data; /* the caller takes over the memory of the buf */
}

const char *flush_error_class_name(enum flush_error_class class)
{
    static const char *const names[] = {
        [FLUSH_ERROR_OUTAGE] = "outage",
        [FLUSH_ERROR_TRANSIENT] = "transient",
        [FLUSH_ERROR_ROW] = "row",
        [FLUSH_ERROR_FENCED] = "fenced",
        [FLUSH_ERROR_PREDECESSOR] = "predecessor",
        [FLUSH_ERROR_HALT] = "halt",
        [FLUSH_ERROR_MAPS] = "maps",
    };
    return (unsigned)class < sizeof names / sizeof names[0] ? names[class] : "unknown";
}

/* Replace runs of white space and control characters by one space, and remove them at the ends. */
static void make_one_line(char *text)
{
    char *to = text;
    for (const char *from = text; *from != '\0'; from++) {
        if (!isspace((unsigned char)*from) && !iscntrl((unsigned char)*from)) {
            *to++ = *from;
        } else if (to != text && to[-1] != ' ') {
            *to++ = ' ';
        }
    }
    if (to != text && to[-1] == ' ') {
        to--;
    }
    *to = '\0';
}

/* Remove an incomplete UTF-8 character at the end of @text: PostgreSQL refuses a text that contains one. */
static void drop_cut_character(char *text)
{
    size_t len = strlen(text), first = len;
    while (first > 0 && len - first < 4 && ((uint8_t)text[first - 1] & 0xc0) == 0x80) {
        first--;
    }
    if (first == 0 || (uint8_t)text[first - 1] < 0xc0) {
        return;
    }
    uint8_t lead = (uint8_t)text[first - 1];
    size_t needed = 2;
    if (lead >= 0xf0) {
        needed = 4;
    } else if (lead >= 0xe0) {
        needed = 3;
    }
    if (len - (first - 1) < needed) {
        text[first - 1] = '\0';
    }
}

void flush_error_set(
    struct flush_error *e, enum flush_error_class class, const char *sqlstate, const char *format, ...)
{
    e->class = class;
    e->in_rows = false;
    e->hidden = 0;
    snprintf(e->sqlstate, sizeof e->sqlstate, "%s", sqlstate == NULL ? "" : sqlstate);
    va_list args;
    va_start(args, format);
    int len = vsnprintf(e->message, sizeof e->message, format, args);
    va_end(args);
    if (len >= (int)sizeof e->message) {
        drop_cut_character(e->message);
    }
    make_one_line(e->message);
}

void cluster_id_text(const uint8_t cluster_id[CLUSTER_ID_BYTES], char out[CLUSTER_ID_TEXT_BYTES])
{
    static const char digits[] = "0123456789abcdef";
    char *to = out;
    for (int i = 0; i < CLUSTER_ID_BYTES; i++) {
        if (i == 4 || i == 6 || i == 8 || i == 10) {
            *to++ = '-';
        }
        *to++ = digits[cluster_id[i] >> 4];
        *to++ = digits[cluster_id[i] & 15];
    }
    *to = '\0';
}

void flush_error_other_server(struct flush_error *error, const struct servers *servers, struct server_id id)
{
    char reached[SERVER_ID_TEXT_BYTES], current[SERVER_ID_TEXT_BYTES];
    server_id_text(id, reached);
    server_id_text(servers->all[0].id, current);
    if (servers_judge(servers, id) == SERVER_LEFT) {
        flush_error_set(error, FLUSH_ERROR_OUTAGE, SQLSTATE_SERVER_LEFT,
            "the cluster has left this server for %s: let `database` reach that one, or return with "
            "`wbclient flush use-server %s` (docs/operate/backup.md)",
            current, reached);
    } else {
        flush_error_set(error, FLUSH_ERROR_OUTAGE, SQLSTATE_SERVER_NEW,
            "this is the server %s, and the flush has not moved there from %s yet", reached, current);
    }
}
