/* Checks a log entry of the type RAFT_CHANGE, which holds a configuration in libraft 0.22.1's encoding:
 *
 *   format (1 byte), number of servers (8, little endian)
 *   for each server: id (8), address with a 0 behind it, role (1)
 *
 * libraft decodes such an entry without regard to its length, when the entry arrives and again at each later
 * start. So an entry from a peer must pass this check before libraft sees it. Pure. */
#ifndef WB_RAFT_CONFIGURATION_ENTRY_H
#define WB_RAFT_CONFIGURATION_ENTRY_H

#include "proto/base/bytes.h"

/* Can libraft decode @entry without reading beyond its end, and does it have 1 to LIMIT_REPLICAS servers? */
bool configuration_entry_is_valid(struct bytes entry);

#endif
