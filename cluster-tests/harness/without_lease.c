/* Replaces replica_lease_valid in wbnode (the linker's --wrap): the node answers reads without proof that
 * it still leads. Tests must find old values in its answers. */
#include "raft/replica/replica.h"

bool __wrap_replica_lease_valid(struct replica *r);

bool __wrap_replica_lease_valid(struct replica *r)
{
    (void)r;
    return true;
}
