/* The rows of the command table, for code that looks rows up or keeps an array with an element for each
 * row. */
#ifndef WB_NODE_REDIS_COMMAND_ROWS_H
#define WB_NODE_REDIS_COMMAND_ROWS_H

#include "node/redis_port/commands/command.h"

/* Sorted by name, as strcmp does. */
extern const struct redis_command redis_command_rows[];
extern const uint32_t redis_command_rows_n;

#endif
