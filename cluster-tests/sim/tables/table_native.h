/* Sends commands on mapped tables as the C library does: as native requests to the leader. Their results are
 * spelled as Redis replies, so that table_calls.h judges both alike. */
#ifndef WB_SIM_TABLE_NATIVE_H
#define WB_SIM_TABLE_NATIVE_H

#include "cluster-tests/sim/tables/table_calls.h"

/* Send @call (heap, taken over), which has one command. False: the protocol lacks that command, or there is
 * no leader; the caller keeps @call. @line has the command's words. */
bool table_native_send(struct table_calls *calls, struct table_call *call, struct bytes line);

#endif
