"""What operators and clients see of the limits of size: the counter, the log, the problem near-limit, and
delete_on_refused_set. Usage: sizes.py BUILD"""

import contextlib
import http.client
import json
import os
import sys

from cluster import Cluster
from common import run, until
from resp import Connection, ReplyError
from slow import logs

MIB = 1024 * 1024
DIRTY_MIB, MEMORY_MIB = 14, 128
TOO_LONG = b"x" * (16 * MIB + 1)  # for a string
UNBUFFERED = b"x" * (21 * MIB)  # for a command


def counted(cluster, node):
    with contextlib.closing(http.client.HTTPConnection(cluster._env("WBCACHE_HTTP").split(",")[node])) as web:
        web.request("GET", "/metrics")
        lines = web.getresponse().read().decode().splitlines()
    return sum(int(line.split()[-1]) for line in lines
               if line.startswith("wbcache_refusals_total") and "TOO_BIG" in line and 'port="redis"' in line)


def ask(redis, *commands):
    redis.send(*commands)
    return [redis.receive() for _ in commands]


def refusals_are_counted_once_and_logged(cluster, node, redis):
    offset = 17 * MIB
    script = "redis.pcall('setrange', KEYS[1], ARGV[1], 'x') return redis.call('setbit', KEYS[1], 2^31, 1)"
    replies = ask(redis, ("SETRANGE", b"alone\n\xff", offset, "x"),
                  ("MULTI",), ("SET", "small", 1), ("SETRANGE", "queued", offset, "x"), ("EXEC",),
                  ("EVAL", script, 1, "scripted", offset),
                  ("EVAL", "return redis.error_reply('TOOBIG in name only')", 0),
                  ("MSET", "short", 1, "skipped", UNBUFFERED))
    assert replies[0].word == replies[4].word == replies[5].word == replies[7].word == "ERR", replies
    until(lambda: counted(cluster, node) == 4, lambda: counted(cluster, node))
    redis.call("SET", "row:2", "x" * MIB)
    run("wbclient", "append", "row:2", "x", code=None)
    redis.call("DEL", "row:2")
    for line in ('port=redis command=setrange key="alone%0A%FF" skipped=0 error="ERR string exceeds',
                 'command=setrange key="queued"', 'command=setrange key="scripted"',
                 'port=client command=append key="row:2"', 'command=mset key="skipped"',
                 "%d bytes, and the limit is %d" % (offset + 1, 16 * MIB)):
        assert line in logs(cluster), line
    ask(redis, *[("SETRANGE", "flood", offset, "x")] * 100)
    assert logs(cluster).count('key="flood"') <= 20


def a_refused_set_deletes_the_old_value(redis):
    def survivors(*commands):
        """A later write of the pipeline must stay."""
        replies = ask(redis, ("MSET", "a", 1, "b", 1, "row:1", 1), *commands, ("SET", "b", 2),
                      ("MGET", "a", "b", "row:1"))
        assert "ReplyError" in repr(replies) and "may remain" not in repr(replies), replies
        assert replies[-1][1:] == [b"2", b"1"], replies
        return replies[-1][0] is not None

    assert not survivors(("SET", "a", TOO_LONG, "EX", 100))
    assert not survivors(("MSET", "row:1", 2, "b", UNBUFFERED, "a", 2))
    assert not survivors(("MULTI",), ("MSET", "a", 2, "row:1", b"x" * 2 * MIB), ("EXEC",))
    assert not survivors(("MULTI",), ("SETEX", "a", 100, UNBUFFERED), ("EXEC",))
    assert not survivors(("EVAL", "return redis.call('mset', KEYS[1], 2, KEYS[2], string.rep('x', 2^21))", 2,
                          "a", "row:1"))
    assert not survivors(("SET", "a", b"x" * (DIRTY_MIB + 1) * MIB))
    assert survivors(("SET", "a", TOO_LONG, "NX"))
    assert survivors(("SET", "a", UNBUFFERED, "IFEQ", 1))
    # A mapped key is not deleted, so its refused SET refuses the whole transaction.
    assert survivors(("MULTI",), ("DEL", "a"), ("SET", "row:1", b"x" * 2 * MIB), ("EXEC",))
    assert survivors(("EVAL", "redis.call('del', KEYS[1]) redis.call('set', KEYS[2], string.rep('x', 2^21))",
                      2, "a", "row:1"))


def named_near_limit():
    problems = json.loads(run("wbclient", "--json", "status", code=None))["problems"]
    return "".join(json.dumps(problem) for problem in problems if "near-limit" in problem.values())


def a_key_near_its_limit_is_named_until_it_shrinks(redis):
    def check(key, shrink):
        assert key + ": " in named_near_limit(), run("wbclient", "--json", "status", code=None)
        redis.call(*shrink)
        assert named_near_limit() == ""
        redis.call("WB.WAITFLUSH", key, 0)

    redis.call("SET", "text", b"x" * (12 * MIB - 1))
    assert named_near_limit() == ""
    redis.call("APPEND", "text", "x")
    assert "text: %d of %d bytes" % (12 * MIB, 16 * MIB) in run("wbclient", "status", code=None)
    check("text", ("DEL", "text"))
    ask(redis, *[("RPUSH", "list", b"x" * (MIB // 2))] * 24)
    check("list", ("LPOP", "list"))
    for key in "hash", "parts:1":
        ask(redis, *[("HSET", key, i, b"x" * (MIB // 8)) for i in range(MEMORY_MIB * 13 // 16)])
        check(key, ("HDEL", key, *range(MEMORY_MIB // 4)))


def main(build):
    os.environ["PATH"] = build + ":" + os.environ["PATH"]
    cluster = Cluster(build, "delete_on_refused_set=true", "watch=true",
                      "limits.dirty_bytes=%dMiB" % DIRTY_MIB, "limits.memory_max=%dMiB" % MEMORY_MIB,
                      groups=1)
    try:
        os.environ["WBCACHE_CLUSTER"] = cluster.nodes
        run("psql", "-Xq", "-v", "ON_ERROR_STOP=1", cluster.database, "-c",
            "CREATE TABLE line (id int PRIMARY KEY, body text)", "-c",
            "CREATE TABLE part (id int, name text, body text NOT NULL, PRIMARY KEY (id, name))", "-c",
            "SELECT wb.map('parts:<id>', 'part', members => 'name', value => 'body')", "-c",
            "SELECT wb.map('row:<id>', 'line', value => 'body')")
        follower = cluster.node_that_leads("a") % 3
        address = cluster._env("WBCACHE_REDIS_PLAIN").split(",")[follower]
        with contextlib.closing(Connection(address, 60)) as redis:
            until(lambda: isinstance(ask(redis, ("HSET", "row:1", "f", 1))[0], ReplyError)
                  or not redis.call("DEL", "row:1"), lambda: "the mapping is not in force")
            refusals_are_counted_once_and_logged(cluster, follower, redis)
            a_refused_set_deletes_the_old_value(redis)
            a_key_near_its_limit_is_named_until_it_shrinks(redis)
    finally:
        cluster.destroy()


main(sys.argv[1])
