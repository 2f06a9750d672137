#include "tools/wbclient/transfer/key_sequence.h"

#include <string.h>

#include "proto/maps/map_types.h"

#define NEXTVAL "nextval("

bool key_sequence_exists(const Wbmap__Field *column)
{
    return column->identity || (column->sql_default != NULL && strstr(column->sql_default, NEXTVAL) != NULL);
}

/* Append @name, which PostgreSQL has printed, as a literal. With @unquoted, undo quote_ident. */
static void append_name_as_literal(struct buf *out, const char *name, bool unquoted)
{
    buf_printf(out, "'");
    const char *c = unquoted && name[0] == '"' ? name + 1 : name;
    for (; *c != '\0'; c++) {
        if (unquoted && *c == '"' && *++c == '\0') { /* the closing quote; any other is doubled */
            break;
        }
        buf_append(out, c, 1);
        if (*c == '\'') {
            buf_append(out, c, 1);
        }
    }
    buf_printf(out, "'");
}

/* A DEFAULT names its sequence. pg_get_serial_sequence knows only one that the column owns. */
static void append_sequence(struct buf *out, const char *table, const Wbmap__Field *column)
{
    if (!column->identity) {
        const char *argument = column->sql_default + strlen(NEXTVAL);
        buf_append(out, argument, strlen(argument) - strlen(")"));
        return;
    }
    buf_printf(out, "pg_get_serial_sequence(");
    append_name_as_literal(out, table, false);
    buf_printf(out, ", ");
    append_name_as_literal(out, column->sql_column, true);
    buf_printf(out, ")");
}

/* Only nextval tells a sequence's next value in all cases: after a RESTART it has no last value. */
bool key_sequence_statement(const char *table, const Wbmap__Field *column, struct buf *out)
{
    uint32_t type = column->type_oid;
    bool is_integer = type == MAP_TYPE_INT2 || type == MAP_TYPE_INT4 || type == MAP_TYPE_INT8;
    if (!is_integer || (!column->identity && strncmp(column->sql_default, NEXTVAL, strlen(NEXTVAL)) != 0)) {
        return false;
    }
    buf_printf(out, "SELECT setval(");
    append_sequence(out, table, column);
    buf_printf(
        out, ", max(%s)) FROM %s HAVING max(%s) >= " NEXTVAL, column->sql_column, table, column->sql_column);
    append_sequence(out, table, column);
    buf_printf(out, ");");
    return true;
}
