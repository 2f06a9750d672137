#!/usr/bin/python3
"""Listing and clearing all keys with real clients: keys in PostgreSQL only, leaders that move, no PostgreSQL.

Usage: listing.py BUILD
"""

import binascii
import itertools
import json
import logging
import os
import subprocess
import sys
import time

from redis.cluster import ClusterNode, RedisCluster

from cluster import Cluster
from resp import Connection, ReplyError
from run import HERE, install_node_packages

ROWS = 4000  # more than a page, and than the dirty budget
KEYS = sorted(["k:row:%d" % i for i in range(ROWS)] + ["k:set:%d" % i for i in range(60)])


class NodeClient:
    def __init__(self, cluster, name, modules):
        self.name = name
        self.process = subprocess.Popen(
            ["node", os.path.join(HERE, "listing.js"), name, ",".join(cluster.addresses)],
            env=dict(os.environ, NODE_PATH=modules), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def ask(self, command, argument):
        print(command, argument, file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())


class PythonClient:
    name = "redis-py"

    def __init__(self, cluster):
        nodes = [ClusterNode(host, int(port)) for host, port in (a.split(":") for a in cluster.addresses)]
        self.redis = RedisCluster(startup_nodes=nodes, decode_responses=True)

    def ask(self, command, argument):
        return self.redis.get(argument) if command == "get" else list(self.redis.scan_iter(argument, 1000))


def sql(cluster, query):
    return subprocess.run(["psql", "-XAtq", cluster.database, "-c", query], check=True, text=True,
                          stdout=subprocess.PIPE).stdout.strip()


def connect(addresses):
    return [Connection(address, timeout=60) for address in addresses]


def keys_of(connections, pattern="k:*"):
    return [key.decode() for connection in connections for key in connection.call("KEYS", pattern)]


def assert_all_once(who, keys):
    assert sorted(keys) == KEYS, "%s: %d keys, %d different" % (who, len(keys), len(set(keys)))


def await_groups_at_home(cluster, groups=3):
    """Wait until node N leads the Nth group. With three masters in another order, leaders still move."""
    homes = [int(address.split(":")[1]) for address in cluster.addresses[:groups]]
    until = time.monotonic() + 90
    nodes = connect(cluster.addresses)
    keys_of(nodes, "none")  # waits until each node knows all leaders
    while any([row[2][1] for row in node.call("CLUSTER", "SLOTS") if row[0] < row[1]] != homes
              for node in nodes):
        assert time.monotonic() < until, "the groups do not return to their nodes"
        time.sleep(0.05)


def fill(cluster):
    sql(cluster, "INSERT INTO wb.entry (key, value, version) "
                 "SELECT ('k:row:' || i)::bytea, 'v', 1 FROM generate_series(0, %d) i;"
                 "INSERT INTO wb.entry (key, value, version) VALUES ('', 'v', 1), ('\\xffff', 'v', 1);"
                 "CREATE TABLE wb.other AS SELECT 1 AS n" % ROWS)
    cluster.router.call("DEL", "k:row:%d" % ROWS)
    for key in KEYS[ROWS:]:
        cluster.router.call("SET", key, "v")


def masters_list_each_key_once_also_after_readonly(cluster):
    nodes = connect(cluster.addresses)
    for mode in ("READWRITE", "READONLY"):
        assert all(node.call(mode) for node in nodes)
        assert_all_once(mode, keys_of(nodes))
        assert sum(node.call("DBSIZE") for node in nodes) == len(KEYS) - ROWS
    assert sum(len(node.call("KEYS", "*")) for node in nodes) == len(KEYS) + 2
    assert [key for node in nodes for key in node.call("KEYS", b"\xff*")] == [b"\xff\xff"]


def clients_list_all_keys_after_a_leader_has_returned(cluster, modules):
    slot = connect(cluster.addresses)[0].call("CLUSTER", "SLOTS")[1][0]  # node 2 has it before it leads
    key = next(str(i) for i in itertools.count() if binascii.crc_hqx(b"%d" % i, 0) % 16384 == slot)
    cluster.tool("stop", "2")
    cluster.router.call("GET", key)
    cluster.await_masters(2, among=cluster.addresses[::2])
    without = connect(cluster.addresses[::2])
    assert_all_once("without node 2", keys_of(without))
    cluster.start(2)
    # Until the leaders have reached node 2, they may stop showing it as a master again.
    keys_of(connect(cluster.addresses[1:2]), "none")
    cluster.await_masters(3, slots_min=1)
    clients = [NodeClient(cluster, "ioredis", modules), NodeClient(cluster, "node_redis", modules),
               PythonClient(cluster)]
    for client in clients:
        assert client.ask("get", key) is None
    await_groups_at_home(cluster)
    assert_all_once("connections that do not know node 2", keys_of(without))
    for client in clients:
        assert_all_once(client.name, client.ask("scan", "k:*"))
        assert all(client.ask("get", key) == "v" for key in KEYS[:6])
        assert_all_once(client.name + " after MOVED", client.ask("scan", "k:*"))


def flushall_leaves_nothing(cluster):
    PythonClient(cluster).redis.flushall()
    assert keys_of(connect(cluster.addresses), "*") == []
    cluster.wait_flushed(KEYS[:30])
    assert sql(cluster, "SELECT (SELECT count(*) FROM wb.entry), count(*) FROM wb.other") == "0|1"


def listing_fails_without_the_database(cluster):
    cluster.tool("pg-stop")
    for words in (("SCAN", 0), ("KEYS", "*"), ("FLUSHDB",)):
        try:
            reply = connect(cluster.addresses)[0].call(*words)
        except ReplyError as error:
            reply = error
        assert str(reply).startswith("DATABASEDOWN"), (words, reply)


def main():
    logging.disable()  # redis-py logs each MOVED as an exception
    modules = install_node_packages(sys.argv[1])
    # The long timeouts keep a busy machine from causing elections of its own.
    cluster = Cluster(sys.argv[1], "allow_flushdb=true", "limits.dirty_entries=400",
                      "raft.election_timeout_ms=2000", "redis.leader_wait_ms=20000",
                      "redis.request_timeout_ms=30000", "sole_writer=false", groups=3)  # SQL fills wb.entry
    print("the logs are in %s, which stays if the test fails" % cluster.folder, flush=True)
    await_groups_at_home(cluster)
    fill(cluster)
    masters_list_each_key_once_also_after_readonly(cluster)
    clients_list_all_keys_after_a_leader_has_returned(cluster, modules)
    flushall_leaves_nothing(cluster)
    listing_fails_without_the_database(cluster)
    cluster.destroy()


if __name__ == "__main__":
    main()
