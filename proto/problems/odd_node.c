#include "proto/problems/odd_node.h"

uint64_t odd_node_find(const struct odd_node_report *reports, size_t n, uint64_t index, uint64_t leader_id)
{
    size_t agree = 1; /* the leader */
    size_t differ = 0;
    uint64_t follower_id = 0;
    for (size_t i = 0; i < n; i++) {
        if (reports[i].node_id == leader_id || reports[i].checked_index != index) {
            continue;
        }
        if (reports[i].differs_from == 0) {
            agree++;
        } else {
            differ++;
            follower_id = reports[i].node_id;
        }
    }
    if (differ == 1 && agree > n / 2) {
        return follower_id;
    }
    return differ > 1 && differ == n - 1 ? leader_id : 0;
}
