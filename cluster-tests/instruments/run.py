"""Slow requests and `wbclient top`, on one cluster. Usage: run.py BUILD WBNODE_SLOW_DISK"""

import os
import sys
import tempfile

import slow
import top
from cluster import Cluster

with tempfile.TemporaryDirectory() as scratch:
    os.symlink(sys.argv[2], scratch + "/wbnode")
    os.symlink(sys.argv[1] + "/wbclient", scratch + "/wbclient")
    os.environ.update(WB_DISK_HOLD=scratch + "/hold", PATH=scratch + ":" + os.environ["PATH"])
    cluster = Cluster(scratch, "raft.election_timeout_ms=800", "raft.spread_stable_ms=0", "slow_request_ms=0",
                      "sole_writer=false", groups=3)  # a read of a new key must wait for the locked table
    try:
        for name in "WBCACHE_CLUSTER", "WBCACHE_PIDS":
            os.environ[name] = cluster._env(name)
        slow.check(cluster)
        top.check(cluster, scratch)
    finally:
        cluster.destroy()
