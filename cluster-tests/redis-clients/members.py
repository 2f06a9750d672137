#!/usr/bin/python3
"""What wbnode and its ports do while nodes come and go; peers are proven by certificates, then by a secret.

Usage: members.py BUILD WBNODE_NEXT
"""

import json
import logging
import os
import re
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

from cluster import TIMED, Cluster
from listing import PythonClient, connect, keys_of

BUILD, WBNODE_NEXT = sys.argv[1:]
KEYS = sorted("k:%d" % i for i in range(60))


def until(condition):
    end = time.monotonic() + 90
    while not condition():
        assert time.monotonic() < end, wbclient("status", code=None)
        time.sleep(0.05)


def run(*words, code=0):
    done = subprocess.run(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=150)
    assert code in (None, done.returncode), done
    return done.stdout


def addresses(kind, *nodes):
    every = cluster._env("WBCACHE_" + kind).split(",")
    return [every[node - 1] for node in nodes]


def wbclient(*words, code=0):
    return run(BUILD + "/wbclient", "--cluster", client_seed, *words, code=code)


def wbnode(node, *words, code):
    return run(BUILD + "/wbnode", "--config", path("node-%d.conf" % node), *words, code=code)


def path(name):
    return Path(cluster.folder, name)


def logged(node, text):
    return text in path("node-%d.log" % node).read_text()


def redis(node, *words):
    return connect(addresses("REDIS", node))[0].call(*words)


def terms():
    return re.search(rb"current_epoch:(\d+)", redis(2, "CLUSTER", "INFO"))[1]


def await_leaders(leaders, seen_by):
    ports = [int(address.split(":")[1]) for address in addresses("REDIS", *leaders)]
    for node in connect(addresses("REDIS", *seen_by)):
        node.call("KEYS", "none")  # waits until it knows all leaders
        until(lambda: [row[2][1] for row in node.call("CLUSTER", "SLOTS")] == ports)


def await_shown(*nodes):
    wanted = sorted(addresses("REDIS", *nodes))
    until(lambda: sorted(re.findall(r"(\S+)@", redis(2, "CLUSTER", "NODES").decode())) == wanted)
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    url = "http://%s/overview.json" % addresses("HTTP", 2)[0]
    until(lambda: [(n["id"], n["state"]) for n in json.load(opener.open(url))["nodes"]] ==
          [(node, "up") for node in nodes])


def change(*words):
    """It is refused until the leader has noticed who runs."""
    until(lambda: wbclient("node", *words, code=None).startswith("OK"))


def a_node_joins_by_flags_without_an_election(scratch):
    before, new = terms(), cluster.tool("add").split()
    assert "give a member's peer address" in wbnode(4, code=2)
    assert "not the file's node_id" in wbnode(4, "--id", "9", code=2)
    by_flags = Path(scratch, "wbnode")
    by_flags.write_text('#!/bin/sh\nsed -i /^node_id/d "$2"\nexec "%s/wbnode" "$@" ${3:+--id 4}\n' % BUILD)
    by_flags.chmod(0o700)
    cluster.tool("start", "4", "--wbnode", by_flags, "--no-wait")
    until(lambda: path("node-4.log").exists() and logged(4, "join-waits"))
    change("add", *new)
    wbclient("ready", "4")
    await_shown(1, 2, 3, 4)
    cluster.restart(4)  # with neither flag
    wbclient("ready", "4")
    assert terms() == before or not TIMED


def masters_list_each_key_once_after_a_drain():
    old = connect(addresses("REDIS", 1, 2, 3))
    assert sorted(keys_of(old)) == KEYS
    change("drain", "1")
    await_leaders((2, 3, 4), seen_by=(1, 2, 3, 4))
    assert sorted(keys_of(old)) == KEYS
    assert sorted(PythonClient(cluster).ask("scan", "k:*")) == KEYS
    assert all(len(row) == 3 for row in redis(2, "CLUSTER", "SLOTS")), "the drained node is offered"


def a_node_that_missed_its_removal_ends_and_disturbs_nobody():
    before = terms()
    cluster.tool("pause", "1")
    change("remove", "1", "--no-wait")
    await_shown(2, 3, 4)
    cluster.tool("resume", "1")
    until(lambda: cluster._env("WBCACHE_PIDS").startswith("0 "))
    assert logged(1, " refused reason=GONE") and path("node-1/group-0/metadata1").exists()
    assert terms() == before or not TIMED


def a_replaced_node_that_returns_with_its_disk_opens_no_port():
    cluster.kill(3)
    change("replace", "3", *cluster.tool("add").split())
    cluster.start(5)
    wbclient("ready", "5")
    cluster.restart(2)
    assert logged(2, "file-differs")
    cluster.kill(4)
    cluster.kill(5)  # 2 and 3 were a majority once
    said = wbnode(3, code=3)
    assert " refused reason=GONE" in said and "listening" not in said, said
    cluster.kill(2)
    wbnode(3, code=3)  # with nobody to ask


def only_members_hold_the_level_back():
    for node in "24":
        cluster.tool("start", node, "--wbnode", WBNODE_NEXT, "--set", "peers.secret=" + "s" * 32)
    until(lambda: re.search(r"level \d+: node 5 does not answer$", wbclient("upgrade", "status", code=None),
                            re.M))
    change("replace", "5", *cluster.tool("add", "--replaces", "5").split())
    cluster.tool("start", "6", "--wbnode", WBNODE_NEXT)
    until(lambda: "no node can run a higher level" in wbclient("upgrade", "status", code=None))
    assert logged(6, "tls=yes proof=secret")
    assert all(wbclient("get", key).strip() == key for key in KEYS[:9])


logging.disable()  # redis-py logs each MOVED as an exception
with tempfile.TemporaryDirectory() as folder:
    run("openssl", "req", "-x509", "-newkey", "ed25519", "-noenc", "-subj", "/CN=node", "-keyout",
        folder + "/key", "-out", folder + "/crt", "-addext", "subjectAltName=IP:127.0.0.1")
    # The long timeouts keep a busy machine from causing elections of its own.
    cluster = Cluster(BUILD, "raft.election_timeout_ms=1500", "raft.spread_stable_ms=200",
                      "raft.upgrade_wait_ms=0", "redis.leader_wait_ms=20000",
                      "redis.request_timeout_ms=30000", "peers.tls_mode=required", f"peers.key={folder}/key",
                      f"peers.certificate={folder}/crt", f"peers.ca={folder}/crt", groups=3)
    print("the logs are in %s, which stays if the test fails" % cluster.folder, flush=True)
    client_seed = addresses("CLUSTER", 2)[0]
    await_leaders((1, 2, 3), seen_by=(1, 2, 3))
    for name in KEYS:
        cluster.router.call("SET", name, name)
    a_node_joins_by_flags_without_an_election(folder)
    masters_list_each_key_once_after_a_drain()
    a_node_that_missed_its_removal_ends_and_disturbs_nobody()
    a_replaced_node_that_returns_with_its_disk_opens_no_port()
    only_members_hold_the_level_back()
    cluster.destroy()
