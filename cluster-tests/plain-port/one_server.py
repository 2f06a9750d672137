"""Without faults, every node's plain port behaves as the same single Redis."""

import itertools
import socket
import subprocess

from load import Crowd
from plain import fresh, is_error, pairs, refused, same, until

NO_CLUSTER = "ERR This instance has cluster support disabled"


def each_node_reads_what_another_has_just_written(site):
    programs = []
    for node in site.members:
        host, port = site.setting(node, "redis_plain_listen").split(":")
        programs.append(subprocess.Popen(["redis-cli", "-h", host, "-p", port], text=True, bufsize=1,
                                         stdin=subprocess.PIPE, stdout=subprocess.PIPE))

    def ask(program, line):
        program.stdin.write(line + "\n")
        return program.stdout.readline().strip()

    for number, (writer, reader) in zip(range(1000), itertools.cycle(itertools.permutations(programs, 2))):
        key = "latest:%d" % (number % 7)
        same(ask(writer, "SET %s %d" % (key, number)), "OK")
        same(ask(reader, "GET " + key), str(number))
    for program in programs:
        program.communicate()


def every_node_says_that_it_is_one_server(site):
    for client in site.clients():
        info = client.info("all")
        same([info[name] for name in ("redis_mode", "cluster_enabled", "role", "connected_slaves")],
             ["standalone", "0", "master", "0"])
        same([name for name in info if name in ("master_host", "slave0")], [])
        same(int(info["tcp_port"]), client.socket.getpeername()[1])
        role = client.ask("ROLE")
        same([role[0], role[2]], [b"master", []])
        for command in ("CLUSTER SLOTS", "CLUSTER NODES", "CLUSTER INFO", "CLUSTER SHARDS", "READONLY",
                        "ASKING"):
            same(str(client.ask(command)), NO_CLUSTER, command)
        hello = client.ask("HELLO 3")
        same([hello["mode"], hello["role"]], [b"standalone", b"master"])
    same(site.cluster_client(1).info("cluster")["cluster_enabled"], "1")
    refused(site.cluster_client(site.followers()[0]).ask("GET " + site.key_of_group(0)), "MOVED")


def writes_to_several_slots_are_atomic(site):
    mset, multi, script = (["atomic:%s:%d" % (name, i) for i in range(4)] for name in ("m", "x", "s"))
    places = ["atomic:here", "atomic:there"]
    keys = mset + multi + script + places
    same(len({site.cluster_client(1).call("CLUSTER", "KEYSLOT", key) for key in keys}), len(keys))
    writer, numbers, seen_in_sql = site.follower(), itertools.count(), set()

    def write():
        n = next(numbers)
        replies = writer.pipeline(
            ["MSET", *pairs(mset, n)], "MULTI", *(["SET", key, n] for key in multi), "EXEC",
            ["EVAL", "for _, key in ipairs(KEYS) do redis.call('set', key, ARGV[1]) end", 4, *script, n],
            ["RENAME", places[n % 2], places[1 - n % 2]])
        same(replies, ["OK", "OK", *["QUEUED"] * 4, ["OK"] * 4, None, "OK"])

    def judge(values):
        assert all(len(set(values[at:at + 4])) == 1 for at in (0, 4, 8)), values
        same(values[12:].count(None), 1, "the renamed key")

    def read_sql():
        rows = site.rows("atomic:")
        judge([rows.get(key.encode()) for key in keys])
        seen_in_sql.add(rows.get(mset[0].encode()))

    writer.call("SET", places[0], "token")
    site.wbclient("flush")
    site.wbclient("flush", "set", "batch-rows=1")  # only a transaction keeps rows together
    readers = [lambda client=client: judge(client.call("MGET", *keys)) for client in site.clients()]
    with Crowd([write, read_sql, *readers]) as crowd:
        crowd.until("SQL shows 10 states", lambda: len(seen_in_sql) >= 10)
    site.wbclient("flush", "reset")


def scan(connect, *options):
    found, cursor = set(), b"0"
    while True:
        cursor, keys = connect().call("SCAN", cursor, *options)
        found.update(keys)
        if cursor == b"0":
            return found


def a_scan_may_change_the_node_at_each_step(site):
    keys = [b"listed:%d" % i for i in range(10000)]
    client, nodes = site.follower(), itertools.cycle(site.members)
    for at in range(0, len(keys), 1000):
        client.call("MSET", *pairs(keys[at:at + 1000], "x"))
    site.wbclient("flush")
    same(client.pipeline(*(["WB.FORGET", key] for key in keys[::100])), [1] * 100)
    same(scan(lambda: site.client(next(nodes)), "MATCH", "listed:*", "COUNT", 300), set(keys))
    same(sorted(client.ask("KEYS listed:*")), sorted(keys))
    same(client.call("DEL", *keys, "listed:absent", keys[0]), len(keys))
    same(client.ask("KEYS listed:*"), [])
    same(site.flushed_rows("listed:"), {})


def databases_are_separate(site):
    zero, one, ten = site.clients()[:3]
    same([zero.ask("FLUSHALL"), one.ask("SELECT 1"), ten.ask("SELECT 10")], ["OK"] * 3)

    def fill():
        for client, name in ((zero, "zero"), (one, "one"), (ten, "ten")):
            client.call("MSET", "shared", name, name, name)

    def rows(prefix, name):
        return {prefix + b"shared": name, prefix + name: name}

    fill()
    for client, name in ((zero, b"zero"), (one, b"one"), (ten, b"ten")):
        own = {b"shared", name}
        same(client.ask("GET shared"), name)
        same(sorted(client.ask("KEYS *")), sorted(own))
        same(scan(lambda: client), own)
        same(scan(lambda: client, "MATCH", "sh*"), {b"shared"})
        same(client.ask("DBSIZE"), 2)
        assert set(client.pipeline(*["RANDOMKEY"] * 20)) <= own
        same(client.call("EVAL", "return {KEYS[1], redis.call('get', KEYS[1])}", 1, "shared"),
             [b"shared", name])
    for command in ("GET ~db1:shared", "SET ~db1:shared 0", "DEL shared ~db1:shared", "WATCH ~db1:shared",
                    ["EVAL", "return redis.call('get', '~db1:shared')", 1, "{~db1:shared}"]):
        assert is_error(zero.ask(command)), command
    same(zero.ask("KEYS ~db1:*"), [])
    same(site.router.call("GET", "~db1:shared"), b"one")
    same(one.ask("FLUSHDB"), "OK")
    same(site.flushed_rows(""), rows(b"", b"zero") | rows(b"~db10:", b"ten"))
    fill()
    same(zero.ask("FLUSHDB"), "OK")
    same(site.flushed_rows(""), rows(b"~db1:", b"one") | rows(b"~db10:", b"ten"))
    same([zero.pipeline("KEYS *", "DBSIZE", "RANDOMKEY"), one.ask("GET shared")], [[[], 0, None], b"one"])
    same(one.ask("FLUSHALL"), "OK")
    same(site.flushed_rows(""), {})


def a_pipeline_keeps_its_order_around_listings(site):
    keys = [site.key_of_group(group).encode() for group in range(site.groups)]
    for client in site.clients():
        replies = client.pipeline("SELECT 2", *(["SET", key, 1] for key in keys), "DBSIZE", "KEYS *",
                                  "FLUSHDB", ["SET", keys[-1], 2], ["MGET", *keys], "SELECT 3",
                                  ["EXISTS", *keys], "SELECT 2", ["DEL", *keys])[1 + len(keys):]
        same([replies[0], sorted(replies[1])], [len(keys), sorted(keys)])
        same(replies[2:], ["OK", "OK", [None] * (len(keys) - 1) + [b"2"], "OK", 0, "OK", 1])


def a_listing_sees_a_write_that_waits_behind_a_large_reply(site):
    for client in site.clients():
        large, script = fresh("large"), "return redis.call('KEYS', ARGV[1])"
        client.call("SET", large, b"v" * (3 << 20))
        for form in (lambda key: [["EVAL", script, 0, key]], lambda key: [["KEYS", key]],
                     lambda key: ["MULTI", ["KEYS", key], "EXEC"]):
            key = fresh("behind").encode()
            listed = client.pipeline(["GET", large], ["SET", key, 1], *form(key))[-1]
            assert listed in ([key], [[key]]), (form(key), listed)
        client.call("DEL", large)


def the_commands_of_this_cache_work_at_a_follower(site):
    client, key = site.follower(), site.key_of_group(0, "own")
    same(client.pipeline("HELLO 3", "SELECT 4")[1], "OK")
    site.wbclient("flush", "pause")
    same(client.pipeline(["SET", key, 1], ["WB.WAITFLUSH", key, 20], ["WB.FORGET", key]), ["OK", 0, 0])
    same(client.call("WB.FLUSHED", key)["dirty"], 1)
    assert client.call("WB.LAG", key)["dirty-entries"] >= 1
    client.send(["WB.WAITFLUSH", key, 0])
    same(site.follower().call("INCR", fresh("not-blocked")), 1)
    site.wbclient("flush", "resume")
    same(client.receive(), 1)
    same(site.rows(key), {b"~db4:" + key.encode(): b"1"})
    same(client.call("WB.FLUSHED", key)["dirty"], 0)
    same(client.pipeline(["WB.FORGET", key], ["GET", key]), [1, b"1"])


def commands_that_change_the_connection_are_refused_in_a_transaction(site):
    for client in site.clients():
        for command in ("HELLO 3", "AUTH any", "CLIENT SETNAME other"):
            key = fresh("refused")
            replies = client.pipeline("MULTI", ["SET", key, 1], command, "EXEC", ["HGETALL", key])
            refused(replies[2], "ERR")
            refused(replies[3], "EXECABORT")
            same(replies[4], [])


def clients_may_leave_before_their_replies(site):
    front, key = site.followers()[0], fresh("left")
    for _ in range(20):
        client = site.client(front)
        client.send("WATCH a b", *["INCR gone", "MGET a b c", "KEYS gone*", "WB.WAITFLUSH gone 0"] * 5)
        client.close()
    client = site.client(front)
    client.send(*[["INCR", key]] * 100)
    client.socket.shutdown(socket.SHUT_WR)
    same(client.replies(100), list(range(1, 101)))
    same(site.client(front).pipeline(["INCR", key], "QUIT"), [101, "OK"])
    for node in site.members:
        until("nobody waits", lambda: site.client(node).info("clients")["blocked_clients"] == "0")


def the_largest_requests_pass_the_relay(site):
    client, key, value = site.follower(), fresh("large"), bytes(range(256)) * 4000
    same(client.pipeline(["SET", key, value], ["GET", key], ["DEL", key]), ["OK", value, 1])
    names = [("%d." % i).ljust(1000, "k") for i in range(4096)]
    same(client.call("EXISTS", *names), 0)
    replies = client.pipeline(["WATCH", *names[:1024]], "MULTI", *[["HGET", key, value]] * 3, "EXEC")
    same(replies[-1], [None] * 3)
    same(client.pipeline("MULTI", *[["INCR", key]] * 5000, "EXEC")[-1], list(range(1, 5001)))
    assert is_error(client.ask(["SET", key, value * 17]))
    same(client.call("GET", key), b"5000")


def a_large_cache_can_be_cleared_as_spring_does(site):
    client, keys = site.follower(), [b"books::%d" % n for n in range(200001)]
    for first in range(0, len(keys), 10000):
        client.call("MSET", *pairs(keys[first:first + 10000], "x"))
    same(set(client.call("KEYS", "books::*")) ^ set(keys), set())
    same(client.pipeline(["DEL", *keys], "KEYS books::*"), [len(keys), []])
