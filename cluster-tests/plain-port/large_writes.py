"""Writes at the limits of size: a string of 16 MiB, and transactions of 65,536 keys."""

import os
import signal
import socket
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

from failover import leader_killed
from large import sql
from plain import is_error, memory_capped, pairs, refused, same, until

MIB = 1024 * 1024
KEYS = ["many.%d" % i for i in range(65536)]
STRING = os.urandom(16 * MIB)
PIECE = b"v" * 256  # all keys together have 16 MiB


def wbclient(site, *words, stdin=b""):
    return subprocess.run([site.build + "/wbclient", "--cluster", site.nodes, "--deadline", "60000", *words],
                          input=stdin, capture_output=True)


def check_values(client):
    assert client.call("GET", "string") == STRING
    assert client.call("MGET", *KEYS) == [PIECE] * len(KEYS)


def large_writes_cause_no_election(site):
    site.wbclient("flush", "pause")
    client, terms = site.follower(), site.terms()
    same(client.pipeline(["SET", "string", STRING[:-1]], ["APPEND", "string", STRING[-1:]]), ["OK", 16 * MIB])
    same(client.pipeline("MULTI", *(["SET", key, PIECE] for key in KEYS), "EXEC")[-1], ["OK"] * len(KEYS))
    check_values(client)
    site.expect_no_election(terms)


def a_leader_that_has_announced_work_may_be_silent(site):
    leader, terms = site.leader(), site.terms()
    client = site.client(leader)
    same(client.ask(["SET", "announced", STRING[:MIB]]), "OK")
    site.signal(leader, signal.SIGSTOP)
    time.sleep(1.1)  # more than two election timeouts
    site.signal(leader, signal.SIGCONT)
    same(client.ask("DEL announced"), 1)
    site.expect_no_election(terms)


def last_reply(client, commands):
    """The node may answer, and close the connection, before it has read all."""
    with ThreadPoolExecutor() as pool:
        pool.submit(client.send, *commands)
        for _ in commands:
            if is_error(reply := client.receive()):
                break
        client.socket.shutdown(socket.SHUT_RDWR)
    return reply


def larger_writes_are_refused_under_a_memory_cap(site):
    """Just beyond each limit, and far beyond it."""
    sql(site, "CREATE TABLE ranks (player int PRIMARY KEY, points int NOT NULL);"
              "INSERT INTO ranks SELECT i, i FROM generate_series(0, 65536) AS i;"
              "SELECT wb.map('ranks', 'ranks', members => 'player', score => 'points')")
    client = site.follower()
    until("the mapping is known", lambda: client.ask("ZCARD ranks") == 65537)
    numbers = range(450000)
    with memory_capped(site, 192):
        for commands, *said in [
            (["APPEND string x"], "ERR", "16777217", "16777216"),
            (["SETRANGE string 500000000 x"], "ERR", "16777216"),
            (["SETBIT a 4000000000 1"], "ERR"),
            ([["SET", "string", STRING + STRING[:4 * MIB]]], "ERR", "too long", "20971520"),
            ([["SET", "string", STRING * 13]], "ERR", "too long", "20971520"),
            ([["RPUSH", "a", STRING, "x"]], "TOOBIG", "16777216"),
            ([["MSET", *pairs(KEYS + ["one more"], "")]], "ERR", "65536", "65537"),
            ([["MSET", *pairs(numbers, "")]], "ERR", "65536", "450000"),
            ([["ZADD", "a", *pairs(numbers, 1)]], "TOOBIG", "250000"),
            (["MULTI", "COPY string a", "COPY string b", "EXEC"], "TOOBIG", "20971520"),
            (["MULTI", *("BITOP NOT a%d string" % i for i in range(100)), "EXEC"], "TOOBIG"),
            (["MULTI", *[["SET", "a", STRING]] * 16, "EXEC"], "ERR", "33554432"),
            ([["EVAL", "for i = 1, 100 do redis.call('setrange', 'a' .. i, 16e6, 'x') end", 0]], "TOOBIG"),
            (["ZREMRANGEBYRANK ranks 0 -1"], "TOOBIG", "65537", "65536"),
        ]:
            refused(last_reply(site.follower(), commands), *said)
        same(client.pipeline("EXISTS a b a1", "STRLEN string", "ZCARD ranks"), [0, 16 * MIB, 65537])


def a_snapshot_carries_large_writes(site):
    late = site.followers()[0]
    site.kill(late)
    leader = site.leader(without=late)
    client, log = site.client(leader), site.path(leader, "log")
    same(client.ask(["EVAL", "return redis.call('set', KEYS[1], ARGV[1])", 1, "second", STRING]), "OK")
    for _ in range(70):  # the leader keeps 64 entries behind a snapshot
        client.call("INCR", "filler")
    snapshots = log.read_text().count(" snapshot ")
    while log.read_text().count(" snapshot ") == snapshots:
        client.call("SET", "filler", os.urandom(MIB))
    site.start(late)
    site.await_ready(late)
    assert " restored " in site.path(late, "log").read_text().rsplit(" started ", 1)[-1]
    reader = site.cluster_client(late)
    assert reader.pipeline("READONLY", "GET second")[1] == STRING
    with leader_killed(site):
        check_values(site.client(late))


def large_values_are_flushed_and_loaded(site):
    site.wbclient("flush", "resume")
    same(wbclient(site, "set", "native", "-", stdin=STRING).returncode, 0)
    site.wbclient("flush")
    same(sql(site, "SELECT count(DISTINCT xmin::text) FROM wb.entry WHERE key LIKE 'many.%'"), [(b"1",)])
    same(wbclient(site, "verify").returncode, 0)
    site.wbclient("forget", "string", "native")
    sql(site, "INSERT INTO wb.entry (key, value, version) "
              "SELECT 'cold.' || key, value, version FROM wb.entry WHERE key LIKE 'many.%'")
    client = site.follower()
    assert client.call("GET", "string") == STRING
    assert client.call("MGET", *("cold." + key for key in KEYS)) == [PIECE] * len(KEYS)
    assert wbclient(site, "get", "native").stdout == STRING


def a_transaction_changes_65536_members(site):
    sql(site, "CREATE TABLE scores (player int PRIMARY KEY, points int NOT NULL);"
              "INSERT INTO scores VALUES (-1, 0);"
              "SELECT wb.map('board', 'scores', members => 'player', score => 'points')")
    client = site.follower()
    until("the mapping is known", lambda: client.ask("ZCARD board") == 1)
    terms = site.terms()
    same(client.ask(["ZADD", "board", *(word for i in range(65536) for word in (i, i))]), 65536)
    refused(client.ask("DEL board"), "TOOBIG", "65537", "65536")
    refused(client.pipeline("MULTI", *["ZREMRANGEBYRANK board 0 3999"] * 17, "EXEC")[-1], "TOOBIG", "68000")
    same(client.pipeline("ZREM board -1", "DEL board"), [1, 1])
    site.expect_no_election(terms)
