/* The log entries of state_fuzz.c: how each kind is made from the fuzzer's bytes, and which entries a leader
 * can propose. A new command in log.proto needs a row in fuzz_commands and a case in a_leader_proposes. */
#ifndef WB_NODE_STATE_TEST_STATE_FUZZ_COMMANDS_H
#define WB_NODE_STATE_TEST_STATE_FUZZ_COMMANDS_H

#include "node/state/state.h"
#include "node/state/values/value_change.h"
#include "proto/log_entry.h"

/* The commands that can be made; some kinds have several. */
size_t fuzz_command_count(void);
/* The number of the first command of @kind. Aborts if there is none. */
size_t fuzz_command_find(Wblog__Entry__CommandCase kind);
/* Fill in the command number @command of @entry, for the state @s, with memory from @arena. The bytes of
 * @choices select keys, batches and options; no bytes, like zeros, select the most ordinary case. */
void fuzz_command_make(
    size_t command, const struct state *s, struct bytes choices, struct arena *arena, Wblog__Entry *entry);

/* Could a leader's @entry follow the state @s? Any other entry may abort a replica on purpose. */
bool a_leader_proposes(const Wblog__Entry *entry, const struct state *s);
/* The value from which every replica can apply a change of @key: see value_change.h. */
struct value_base base_of_change(const struct state *s, struct bytes key);

#endif
