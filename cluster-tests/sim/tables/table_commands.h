/* The Redis commands that clients of mapped tables send, and their replies. */
#ifndef WB_SIM_TABLE_COMMANDS_H
#define WB_SIM_TABLE_COMMANDS_H

#include "cluster-tests/sim/sim_clock.h"
#include "cluster-tests/sim/tables/table_model.h"

/* The *free* keys are unmapped. They get all commands that write, in pairs of one type. */
enum { FREE_KEYS = 4 };
#define FREE_KEY_FORMAT "free%u{f}"

/* What the application of a run likes to send. */
struct table_habits {
    unsigned verbs[TABLE_VERBS]; /* their weights */
    unsigned ids, members;       /* how many of them it uses */
    unsigned bad_permille;       /* of values that violate a constraint */
    uint64_t ttl_max_ms;
    unsigned free_types[FREE_KEYS / 2];
};

struct table_habits table_habits_draw(struct sim_clock *clock);
/* A value for @column of @t. */
int64_t table_value_draw(
    struct sim_clock *clock, const struct table_habits *habits, const struct fake_table *t, unsigned column);
/* Draw a command on @row, and append its words to @text. The second word is a key. */
struct table_command table_command_draw(struct sim_clock *clock, const struct table_habits *habits,
    const struct fake_schema *schema, unsigned row, struct buf *text);
struct table_command table_command_read(const struct fake_schema *schema, unsigned row, struct buf *text);
struct table_command table_command_draw_free(
    struct sim_clock *clock, const struct table_habits *habits, struct buf *text);

/* Append the RESP @reply to the @n @commands in a form without spellings or an order of members. If
 * @is_array, the reply has an element for each command. */
void table_reply_tidy(const struct fake_schema *schema, const struct table_command *commands, unsigned n,
    bool is_array, struct bytes reply, struct buf *out);

#endif
