#!/usr/bin/python3
"""Clients of both Redis ports work while one group on three nodes grows to six groups on six nodes.

Usage: scaling.py BUILD [CLIENT...]       CLIENT: redis-py, ioredis or node-redis (default: all)
"""

import glob
import os
import re
import subprocess
import sys
import threading
import time

from cluster import Cluster
from resp import Connection, ReplyError
from run import HERE, Script, install_node_packages, judge_database, python_script

BUILD = os.path.abspath(sys.argv[1])
CLIENTS = sys.argv[2:] or ["redis-py", "ioredis", "node-redis"]
FIXED = sorted(b"fixed:%d" % i for i in range(200))
INCR_SCRIPT = "return redis.call('incr', KEYS[1])"


def until(what, condition):
    end = time.monotonic() + 90
    while not condition():
        assert time.monotonic() < end, "never: " + what
        time.sleep(0.02)


def connect(port, node):
    return Connection(cluster._env("WBCACHE_" + port).split(",")[node - 1], 90)


def pipeline(client, *commands):
    client.send(*commands)
    replies = [client.receive() for _ in commands]
    if any(isinstance(reply, ReplyError) and "TRYAGAIN" in str(reply) for reply in replies):
        raise Overtaken()
    return replies


def error_of(client, *command):
    reply = pipeline(client, command)[0]
    assert isinstance(reply, ReplyError), (command, reply)
    return str(reply)


def scale(*options):
    words = [BUILD + "/wbclient", "--cluster", cluster.nodes, "scale", "--groups", "6", *options]
    return subprocess.run(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=600)


class Overtaken(Exception):
    """A command got TRYAGAIN, which only an election without a hand-over may cause."""


class Worker(threading.Thread):
    """Repeats a step on one connection to a plain port."""

    def __init__(self, node, step):
        super().__init__(daemon=True)
        self.client, self.step = connect("REDIS_PLAIN", node), step
        self.name = "%s-%d" % (step.__name__, node)
        self.rounds, self.longest_s, self.failure, self.stopping = 0, 0.0, None, False
        self.overtaken = 0
        self.start()

    def run(self):
        first_round = 0
        try:
            while not self.stopping:
                began = time.monotonic()
                try:
                    self.step(self.client, "%s.%d" % (self.name, first_round), self.rounds + 1 - first_round)
                except Overtaken:  # go on with new keys
                    self.overtaken += 1
                    first_round = self.rounds + 1
                self.longest_s = max(self.longest_s, time.monotonic() - began)
                self.rounds += 1
        except (AssertionError, OSError, ReplyError) as error:
            self.failure = error

    def advance(self):
        wanted = self.rounds + 2
        until(self.name + " goes on", lambda: self.failure or self.rounds >= wanted)
        assert not self.failure, "%s: %r" % (self.name, self.failure)


def writes(client, name, n):
    """Round `n` of a long pipeline, each of whose replies is known."""
    steps = []
    values = ["%s:value:%d" % (name, i) for i in range(12)]
    for i in range(12):
        counter, tag = "%s:counter:%d" % (name, i), "{%s:%d}" % (name, i)
        steps += [(["INCR", counter], 2 * n - 1), (["GET", counter], b"%d" % (2 * n - 1)),
                  (["EVALSHA", sha, 1, counter], 2 * n),
                  (["MULTI"], "OK"), (["INCR", tag + "a"], "QUEUED"), (["INCR", tag + "b"], "QUEUED"),
                  (["EXEC"], [n, n]),
                  (["MSET", *(word for key in values for word in (key, n))], "OK"),
                  (["MGET", *values], [b"%d" % n] * 12), (["INCR", values[i]], n + 1),
                  (["DEL", *values[i:]], 12 - i), (["EXISTS", *values], i)]
    for (command, wanted), reply in zip(steps, pipeline(client, *(command for command, _ in steps))):
        assert reply == wanted, (command, reply, wanted)


def watches(client, name, n):
    """An EXEC may be aborted without need, as at a failover, but never runs after a change."""
    key = "%s:%d" % (name, n % 12)
    assert pipeline(client, ["WATCH", key], ["SET", key, n], ["MULTI"], ["SET", key, 0], ["EXEC"]) == [
        "OK", "OK", "OK", "QUEUED", None]
    reply = pipeline(client, ["WATCH", key], ["MULTI"], ["INCR", key], ["EXEC"])[-1]
    assert reply in ([n + 1], None), reply
    assert client.call("WB.WAITFLUSH", key, 60000) == 1
    assert int(client.call("GET", key)) == (n + 1 if reply else n)


def scan(client):
    found, cursor = set(), b"0"
    while True:
        cursor, keys = client.call("SCAN", cursor, "MATCH", "fixed:*", "COUNT", 50)
        found.update(keys)
        if cursor == b"0":
            return found


def lists(client, name, n):
    assert sorted(client.call("KEYS", "fixed:*")) == FIXED
    try:
        assert sorted(scan(client)) == FIXED
    except ReplyError as error:  # a cursor is valid only under one leader
        assert str(error).startswith("ERR invalid cursor"), error
    time.sleep(0.05)  # leaves the processor to the others


def start_script(name):
    words, environment = python_script("redis_py"), {}
    if name != "redis-py":
        words = ["node", os.path.join(HERE, "script.js"), name.replace("-", "_")]
        environment = {"NODE_PATH": install_node_packages(BUILD)}
    script = Script([*words, ",".join(cluster.addresses), "c-" + name], environment)
    scripts[name] = script
    script.until("middle")


def scale_names_clients_that_need_one_group():
    for name, command in (("renamer", ["RENAME", "x", "y"]), ("harmless", ["MSET", "x", 1, "y", 1]),
                          ("scripter", ["EVAL", "return redis.call('get', 'y')", 1, "x"])):
        pipeline(connect("REDIS_PLAIN", 5), ["CLIENT", "SETNAME", name], command)
    refusal = scale()
    assert refusal.returncode != 0 and "harmless" not in refusal.stdout, refusal
    assert "name renamer" in refusal.stdout and "name scripter" in refusal.stdout, refusal


def only_holders_answer_reads(node):
    client = connect("REDIS", node)
    client.call("READONLY")
    held = client.call("INFO", "writebehind").count(b":role=")
    replies = pipeline(client, *(["GET", key] for key in FIXED))
    moved = [str(reply) for reply in replies if reply != b"1"]
    assert held == 3 and 0 < len(moved) < len(FIXED), (held, len(moved))
    assert all(text.startswith("MOVED ") and not text.endswith(cluster.addresses[node - 1]) for text in moved)


def all_nodes_follow_a_failover():
    dead = cluster.addresses[5]
    others = cluster.addresses[:5]
    cluster.kill(6)
    until("all name new masters", lambda: all(dead not in cluster.masters(address) for address in others))
    for node in range(1, 6):
        assert connect("REDIS_PLAIN", node).call("MGET", *FIXED) == [b"1"] * len(FIXED)


def a_restarted_node_serves_plain_clients():
    """Even the first command of its first client reaches its peers."""
    cluster.start(6)
    subprocess.run([BUILD + "/wbclient", "--cluster", cluster.nodes, "ready", "6"], check=True)
    peers = [connect("REDIS_PLAIN", node) for node in range(1, 6)]
    assert all(peer.call("SCRIPT", "EXISTS", sha) == [1] for peer in peers)
    connect("REDIS_PLAIN", 6).call("SCRIPT", "FLUSH")
    until("a peer drops the script", lambda: any(peer.call("SCRIPT", "EXISTS", sha) == [0] for peer in peers))
    assert connect("REDIS_PLAIN", 6).call("MGET", *FIXED) == [b"1"] * len(FIXED)


def count_unplanned_elections():
    """Count the terms with a leader that are not the first of their group, and follow no hand-over."""
    led, planned = {}, set()
    for path in glob.glob(cluster.folder + "/node-*.log"):
        with open(path) as log:
            for event, group, term in re.findall(r" (gate-open|transfer) group=(\d+) term=(\d+)", log.read()):
                if event == "transfer":
                    planned.add((group, int(term) + 1))
                else:
                    led.setdefault(group, set()).add(int(term))
    assert len(led) == 6 and planned, (led, planned)
    return sum((group, term) not in planned for group, terms in led.items() for term in sorted(terms)[1:])


def grow_under_load():
    for name in CLIENTS:
        start_script(name)
    workers = [Worker(node, step) for node in (1, 2, 3) for step in (writes, watches)] + [Worker(2, lists)]
    cluster.tool("grow", "6")
    cluster.addresses = cluster._env("WBCACHE_REDIS").split(",")
    workers += [Worker(4, writes), Worker(5, watches), Worker(6, writes), Worker(6, lists)]
    scale_names_clients_that_need_one_group()
    done = scale("--force")
    assert done.returncode == 0, done
    cluster.await_masters(6)
    for worker in workers:
        worker.advance()
        worker.stopping = True
        worker.join()
        assert not worker.failure, (worker.name, worker.failure)
        print("%s: %d rounds, %d with TRYAGAIN, the longest %.2f s" %
              (worker.name, worker.rounds, worker.overtaken, worker.longest_s))
    elections = count_unplanned_elections()
    print("%d elections without a hand-over" % elections)
    assert elections > 0 or not any(worker.overtaken for worker in workers), "scaling has caused TRYAGAIN"
    for name, script in scripts.items():
        script.finish()
        print("%s: %s" % (name, "; ".join(script.ledger.summary(cluster.router.call))))
        assert not script.ledger.unknown, script.ledger.unknown
        problems = judge_database(cluster, "c-" + name, script.ledger)
        assert not problems, (name, problems)


# The long timeouts keep a busy machine from causing elections and errors of its own.
cluster = Cluster(BUILD, "raft.election_timeout_ms=1500", "redis.leader_wait_ms=20000",
                  "redis.request_timeout_ms=30000", groups=1)
print("the logs are in %s, which stays if the test fails" % cluster.folder, flush=True)
scripts = {}
try:
    first = connect("REDIS_PLAIN", 1)
    first.call("MSET", *(word for key in FIXED for word in (key, 1)))
    sha = first.call("SCRIPT", "LOAD", INCR_SCRIPT)
    grow_under_load()
finally:
    for each in scripts.values():
        each.end()
        sys.stderr.writelines(each.stderr[-30:] if each.process.returncode > 0 else [])
assert error_of(first, "RENAME", "x", "y").startswith("CROSSSLOT ")
for number in range(1, 7):
    only_holders_answer_reads(number)
all_nodes_follow_a_failover()
a_restarted_node_serves_plain_clients()
cluster.destroy()
