"""Hashes, sets, sorted sets and lists above 1 MiB, compared with a real Redis."""

import json
import os
import random
import re
import shutil
import socket
import subprocess
from contextlib import contextmanager
from pathlib import Path

from failover import leader_killed
from plain import Client, is_error, memory_capped, refused, same, until

MIB = 1 << 20
KINDS = ("hash", "set", "zset", "list")
LENGTH = {"hash": "HLEN", "set": "SCARD", "zset": "ZCARD", "list": "LLEN"}
INNER = "convert_from(key, 'UTF8') LIKE '~part~:%'"


@contextmanager
def real_redis(site):
    """The program redis-check-rdb is the server under another name."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    server = subprocess.Popen(["redis-server", "--port", str(port), "--bind", "127.0.0.1", "--save", ""],
                              executable=shutil.which("redis-check-rdb"), cwd=site.folder,
                              stdout=subprocess.PIPE, text=True)
    try:
        assert any("Ready to accept" in line for line in server.stdout)
        yield Client("127.0.0.1:%d" % port)
    finally:
        server.kill()
        server.wait()


def sql(site, query):
    run = subprocess.run(["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", site.database, "-c", query],
                         capture_output=True)
    assert run.returncode == 0, run.stderr
    return [tuple(line.split(b"|")) for line in run.stdout.splitlines()]


def sql_error(site, query):
    run = subprocess.run(["psql", "-Xq", site.database, "-c", query], capture_output=True, text=True)
    assert run.returncode != 0, query
    return run.stderr


def content(client, key):
    """The type and all members of a key, read in steps."""
    kind = client.call("TYPE", key)
    if kind == "list":
        return kind, [item for first in range(0, client.call("LLEN", key), 50000)
                      for item in client.call("LRANGE", key, first, first + 49999)]
    if kind not in KINDS:
        return kind, client.call("GET", key)
    members, cursor = {}, 0
    while cursor != b"0":
        cursor, found = client.call(kind[0] + "SCAN", key, cursor, "COUNT", 3000)
        members.update(dict.fromkeys(found, b"") if kind == "set" else zip(found[::2], found[1::2]))
    return kind, members


def content_in_sql(site, key):
    rows = sql(site, "SELECT type, member, value FROM wb.entry_member WHERE key = '%s'"
               " ORDER BY ordinal" % key)
    kind = rows[0][0].decode()
    return kind, [row[1] for row in rows] if kind == "list" else {row[1]: row[2] for row in rows}


def stored_type(site, key):
    site.wbclient("flush")
    return b"".join(row[0] for row in sql(site, "SELECT type FROM wb.entry WHERE key = '%s'" % key)).decode()


def name(number, size=0):
    return b"member:%07d" % number + b"." * size


def addition(kind, key, numbers, size=0):
    """A command that adds members, each of about `size` bytes."""
    if kind == "hash":
        return ["HSET", key, *(word for n in numbers for word in (name(n), b"%d" % n + b"v" * size))]
    if kind == "zset":
        return ["ZADD", key, *(word for n in numbers for word in (n * 7919 % 100003, name(n, size)))]
    return ["SADD" if kind == "set" else "RPUSH", key, *(name(n, size) for n in numbers)]


def fill(clients, kind, key, first, end, size=200):
    for client in clients:
        for at in range(first, end, 5000):
            client.call(*addition(kind, key, range(at, min(at + 5000, end)), size))


def await_sweep(site, client, *keys):
    client.call("DEL", *keys)
    until("no bucket is left", lambda: site.wbclient("flush") is not None and
          sql(site, "SELECT count(*) FROM wb.entry WHERE " + INNER) == [(b"0",)])


class Sequence:
    """Random commands on two keys of one type. One of them grows to 3 MiB and shrinks to little in turn."""

    SIZE = 1000

    def __init__(self, kind, chance):
        self.kind, self.chance, self.grows = kind, chance, True
        self.keys = ["%s:%s" % (kind, tag) for tag in ("{a}1", "{a}2", "{b}")]

    def number(self):
        return self.chance.randrange(4000)

    def resize(self, key, count):
        self.grows = count < 3000 if self.grows else count < 500
        numbers = [self.number() for _ in range(self.chance.choice([1, 30, 700]))]
        if self.grows:
            return addition(self.kind, key, numbers, self.SIZE)
        if self.kind == "list":
            return self.chance.choice([["LTRIM", key, len(numbers), -1], ["LTRIM", key, 0, count // 3],
                                       ["RPOP", key, len(numbers)], ["LPOP", key, len(numbers)]])
        numbers += [self.number() for _ in numbers]
        return [self.kind[0] + "DEL" if self.kind == "hash" else self.kind[0] + "REM", key,
                *(name(n, 0 if self.kind == "hash" else self.SIZE) for n in numbers)]

    def small(self, key, other):
        n, index = self.number(), self.chance.randrange(-1500, 1500)
        field, member = name(n), name(n, self.SIZE)
        return self.chance.choice({
            "hash": [["HGET", key, field], ["HMGET", key, field, "none"], ["HLEN", key],
                     ["HSETNX", key, field, "x"], ["HINCRBY", key, "n%d" % (n % 5), n], ["HDEL", key, field],
                     ["HSET", key, field, "y" * self.chance.choice([0, 20000])], ["HSTRLEN", key, field]],
            "set": [["SISMEMBER", key, member], ["SCARD", key], ["SMOVE", key, other, member],
                    ["SINTERCARD", 2, key, other], ["SUNIONSTORE", other, key], ["SADD", key, n]],
            "zset": [["ZRANK", key, member], ["ZINCRBY", key, 3, member], ["ZRANGE", key, index, index + 2],
                     ["ZCOUNT", key, n, 9 * n], ["ZPOPMAX", key, 2], ["ZSCORE", key, member],
                     ["ZRANGESTORE", other, key, 0, n], ["ZREMRANGEBYRANK", key, index, index + 9]],
            "list": [["LINDEX", key, index], ["LRANGE", key, index, index + 2], ["LSET", key, index, n],
                     ["LPUSH", key, n, member], ["LINSERT", key, "BEFORE", member, n], ["LPOS", key, member],
                     ["LINSERT", key, "AFTER", member, n], ["LREM", key, n % 3 - 1, member],
                     ["LMOVE", key, other, "LEFT", "RIGHT"], ["RPOPLPUSH", key, key]],
        }[self.kind])

    def whole(self, key, other):
        return self.chance.choice([
            [["RENAME", key, other], self.small(other, key), ["RENAME", other, key]],
            [["COPY", key, other, "REPLACE"]], [["COPY", key, other, "REPLACE"], ["RENAME", other, key]],
            [["SET", other, "text"], ["DEL", other]], [["EXPIRE", key, 9000], ["PERSIST", key]],
            [["TYPE", key], ["GET", key], ["EXISTS", key, other], ["STRLEN", key]]])

    def commands(self, count):
        key, other = self.keys[0], self.chance.choice(self.keys[1:])
        commands = [self.resize(key, count)]
        for _ in range(self.chance.randrange(6)):
            commands += self.whole(key, other) if self.chance.random() < 0.15 else [self.small(key, other)]
        self.chance.shuffle(commands)
        way = self.chance.random()
        if way < 0.1 and all(len(command) < 100 for command in commands):
            return [["EVAL", "return redis.call(unpack(ARGV))", 2, key, other, *command]
                    for command in commands if command[0] not in ("GET", "STRLEN", "LSET", "RENAME")]
        return [["MULTI"], *commands, ["EXEC"]] if way < 0.4 else commands


def plain_errors(reply):
    return [plain_errors(each) for each in reply] if isinstance(reply, list) else (
        str(reply) if is_error(reply) else reply)


def random_sequences_cross_the_line_in_both_directions(site):
    seed = int(os.environ.get("WBCACHE_TEST_SEED") or 1)
    ours = site.follower()
    with real_redis(site) as real:
        for kind in KINDS:
            sequence, forms = Sequence(kind, random.Random(seed)), [""]
            key = sequence.keys[0]
            while len(forms) < 2 + 2 * site.rounds:
                commands = sequence.commands(real.call(LENGTH[kind], key))
                same(plain_errors(ours.pipeline(*commands)), plain_errors(real.pipeline(*commands)),
                     [command[:4] for command in commands])
                if real.call("TYPE", key) == "string":
                    real.call("DEL", key), ours.call("DEL", key)
                form = "large" if (ours.call("MEMORY", "USAGE", key) or 0) > 1.1 * MIB else forms[-1]
                if real.call(LENGTH[kind], key) < 600 and (ours.call("MEMORY", "USAGE", key) or 0) < MIB // 2:
                    form = "flat"
                if form != forms[-1]:
                    forms.append(form)
                    same(stored_type(site, key).startswith("large"), form == "large")
                    compare_all(site, ours, real, sequence.keys)
        keys = real.call("KEYS", "*")
        same(sorted(ours.call("KEYS", "*")), sorted(keys))
        same(ours.call("DBSIZE"), len(keys))
        await_sweep(site, ours, "none", *keys)


def compare_all(site, ours, real, keys):
    site.wbclient("flush")
    for key in keys:
        want = content(real, key)
        same(content(ours, key), want, key)
        if want[0] in KINDS:
            same(content_in_sql(site, key), want, key + " in SQL")


def large_values_outlive_their_leader_and_its_memory(site):
    """The second cluster has only what PostgreSQL has."""
    with real_redis(site) as real:
        ours = site.follower()
        for kind in KINDS:
            fill([ours, real], kind, kind, 0, 12000)
        with leader_killed(site):
            for kind in KINDS:
                fill([ours, real], kind, kind, 12000, 12100)
                for client in (ours, real):
                    client.call("RENAME", kind, kind + ":other-slot")
        keys = [kind + ":other-slot" for kind in KINDS]
        compare_all(site, ours, real, keys)
        found, cursor = set(), 0
        while cursor != b"0":
            cursor, step = ours.call("SCAN", cursor, "TYPE", "zset")
            found.update(step)
        same(found, {b"zset:other-slot"})
        site.tool("stop")
        for node in site.members:
            shutil.rmtree(site.setting(node, "data_dir"))
            site.start(node, "--no-wait", "--adopt")
        site.tool("start")
        ours = site.follower()
        compare_all(site, ours, real, keys)
        same(sql(site, "SELECT count(*) FROM wb.entry_text"), [(b"4",)])
        assert len(set(ours.call("HRANDFIELD", keys[0], 5000))) == 5000
        same(len(ours.call("HGETALL", keys[0])), 2 * 12100)
        assert ours.call("SET", keys[0], "blind") and ours.call("PEXPIRE", keys[1], 1)
        await_sweep(site, ours, *keys[2:])
        same(ours.call("GETDEL", keys[0]), b"blind")


def a_write_logs_and_flushes_only_what_it_changes(site):
    ours = site.follower()
    for kind in KINDS:
        fill([ours], kind, kind, 0, 60000, 10)
        site.wbclient("flush")
        newest, = sql(site, "SELECT max(version) FROM wb.entry")[0]
        fill([ours], kind, kind, 60000, 60001, 10)
        site.wbclient("flush")
        rows, size = sql(site, "SELECT count(*), sum(pg_column_size(e.*)) FROM wb.entry AS e WHERE version > "
                         + newest.decode())[0]
        assert 2 <= int(rows) <= 5 and int(size) < 8000, (kind, rows, size)
    ours.call("DEL", *KINDS)


def a_transaction_may_change_one_value_many_times(site):
    ours = site.follower()
    with real_redis(site) as real:
        for kind in KINDS:
            commands = ["MULTI", *(addition(kind, kind, [n % 6000]) for n in range(12000)), "EXEC"]
            same(ours.pipeline(*commands)[-1], real.pipeline(*commands)[-1])
        compare_all(site, ours, real, KINDS)
    ours.call("DEL", *KINDS)


def limits_are_told_and_leave_the_value(site):
    """The suite has limits.memory_max of 192 MiB, so a set may take 24."""
    with memory_capped(site, 320):
        fill_beyond_the_limits(site.follower())


def fill_beyond_the_limits(ours):
    for kind, limit in (("list", 16 * MIB), ("set", 24 * MIB)):
        count = 0
        while not is_error(reply := ours.ask(addition(kind, kind, [count], MIB - 100))):
            count += 1
        refused(reply, "TOOBIG", "the limit is %d" % limit)
        assert limit // MIB - 1 <= count <= limit // MIB, count
        same(ours.call(LENGTH[kind], kind), count)
        ours.call(*addition(kind, "source", [count], MIB - 100))
        move = ["LMOVE", "LEFT", "LEFT"] if kind == "list" else ["SMOVE", name(count, MIB - 100)]
        refused(ours.ask([move[0], "source", kind, *move[1:]]), "TOOBIG", "the limit is %d" % limit)
        same(ours.pipeline([LENGTH[kind], "source"], "DEL source"), [1, 1])
        ours.call("LPOP" if kind == "list" else "SPOP", kind)
        ours.call(*addition(kind, kind, [count], MIB - 100))
    ours.call("DEL", "list", "set")


def a_mapped_hash_has_no_wall_either(site):
    sql(site, "CREATE TABLE notes (id int PRIMARY KEY, body text NOT NULL);"
        "INSERT INTO notes SELECT i, repeat('n', CASE WHEN i % 1000 = 0 THEN 400000 ELSE 300 END)"
        "  FROM generate_series(1, 9000) AS i;"
        "SELECT wb.map('notes', 'notes', members => 'id', value => 'body')")
    ours = site.follower()
    until("the mapping is in force", lambda: ours.ask("HLEN notes") == 9000)
    same(ours.pipeline("HSET notes 9001 new", "HDEL notes 1", "HSTRLEN notes 2000"), [1, 1, 400000])
    ours.call("COPY", "notes", "copy")
    same(content(ours, "copy"), content(ours, "notes"))
    site.wbclient("flush")
    same(sql(site, "SELECT min(id), max(id) FROM notes"), [(b"2", b"9001")])
    ours.call("DEL", "copy")


def only_the_exact_form_of_an_inner_key_is_reserved(site):
    """A release let clients write any key."""
    ours, keys = site.follower(), [b"~part~:", b"~part~:a", b"~part~:b" + b"0" * 28, b"~part~:c" + b"0" * 28]
    fill([ours], "set", "set", 0, 6000)
    for key in keys:
        sql(site, "INSERT INTO wb.entry (key, value, version) VALUES ('%s', 'old', 1)" % key.decode())
    site.wbclient("forget", *map(bytes.decode, keys))  # as the manual says for sole_writer
    site.wbclient("flush")
    same(sorted(ours.call("KEYS", "~*")), keys)
    same(sql(site, "SELECT key FROM wb.entry_text WHERE key LIKE '~%' ORDER BY key::bytea"), list(zip(keys)))
    same(ours.pipeline(["APPEND", keys[0], "er"], ["DEL", *keys]), [5, 4])
    refused(ours.ask(["SET", "~part~:b0000006" + "0" * 21, "x"]), "ERR", "parts of large values")
    same(ours.ask(["GET", "~part~:t0000006" + "0" * 21]), None)
    assert "RENAME" in sql_error(site, "UPDATE wb.entry SET key = 'other' WHERE key = 'set'")
    copy = "INSERT INTO wb.entry (key, version, fields, type) SELECT %s, version, fields, type FROM %s"
    assert "COPY" in sql_error(site, copy % ("'other'", "wb.entry WHERE key = 'set'"))
    move = "WITH gone AS (DELETE FROM wb.entry WHERE key = 'set' RETURNING *) " + copy
    assert "RENAME" in sql_error(site, move % ("'other'", "gone"))
    sql(site, move % ("key", "gone"))  # as a restore puts it back
    ours.call("DEL", "set")


def quarantined(site):
    site.wbclient("flush", check=False)
    return [json.loads(line)["key"] for line in site.wbclient("--json", "quarantine", "list").splitlines()]


def await_sweep_of_another(site, ours):
    """Two values are swept in turn. So the sweep has been at all anchors in between."""
    for _ in range(2):
        fill([ours], "list", "another", 0, 6000)
        site.wbclient("flush", check=False)
        (id,), = sql(site, "SELECT fields ->> '~id' FROM wb.entry WHERE key = 'another'")
        ours.call("DEL", "another")
        until("a sweep", lambda: not sql(site, "SELECT 1 FROM wb.entry WHERE key LIKE '~part~:_%s%%' LIMIT 1"
                                         % id.decode()))


def a_refused_row_of_a_large_value_is_told_and_loses_no_other(site):
    ours = site.follower()
    fill([ours], "hash", "hash", 0, 6000)
    want = content(ours, "hash")
    site.wbclient("flush")
    sql(site, "ALTER TABLE wb.entry ADD CONSTRAINT picky"
              "  CHECK (NOT fields ? 'bad' AND value <> 'bad' AND expires_at IS NULL) NOT VALID")
    assert "QUARANTINED" in site.wbclient_error("--flushed", "hset", "hash", "bad", "1")
    refused(ours.ask("WB.WAITFLUSH hash 0"), "QUARANTINED", "picky")
    assert "picky" in site.wbclient("key-status", "hash", check=False)
    same(quarantined(site), ["hash"])
    until("SQL names the key", lambda: sql(site, "SELECT key = 'hash' FROM wb.quarantine") == [(b"t",)])
    same(ours.ask("WB.WAITFLUSH {hash}unrelated 0"), 1)
    assert "other members" in site.wbclient_error("quarantine", "drop", "hash", "--yes")
    same(ours.pipeline("HDEL hash bad", "EXPIRE hash 9000"), [1, 1])
    until("only the head is refused", lambda: quarantined(site) == ["hash"] and
          "a large hash" in site.wbclient("quarantine", "show", "hash"))
    assert "other members" in site.wbclient_error("quarantine", "drop", "hash", "--yes")
    ours.call("PERSIST", "hash")
    until("nothing is refused", lambda: quarantined(site) == [])

    ours.call("SET", "hash", "bad")
    until("the string is refused", lambda: quarantined(site) == ["hash"])
    site.wbclient("flush", "pause")
    fill([ours], "zset", "hidden", 0, 6000)
    ours.call("SET", "long:1", "x" * (MIB + 1))
    sql(site, "CREATE TABLE ranks (id text PRIMARY KEY, n int NOT NULL);"
              "CREATE TABLE texts (id int PRIMARY KEY, body text);"
              "SELECT wb.map('hidden', 'ranks', members => 'id', score => 'n');"
              "SELECT wb.map('long:<id>', 'texts', value => 'body')")
    site.wbclient("flush", "resume")
    until("the mappings refuse their keys", lambda: sorted(quarantined(site)) == ["hash", "hidden", "long:1"])
    await_sweep_of_another(site, ours)
    site.wbclient("quarantine", "drop", "hash", "--yes")
    same(content(ours, "hash"), want)
    sql(site, "SELECT wb.unmap('hidden'), wb.unmap('long:<id>'); ALTER TABLE wb.entry DROP CONSTRAINT picky")
    until("nothing is refused", lambda: quarantined(site) == [])
    same(len(content_in_sql(site, "hidden")[1]), 6000)
    assert "1 MiB" in sql_error(site, "SELECT wb.map('long:<id>', 'texts', value => 'body', moves => true)")
    ours.call("DEL", "hash", "hidden", "long:1")


def a_repair_says_how_to_write_a_large_value_again(site):
    ours = site.follower()
    fill([ours], "set", "set", 0, 6000)
    site.wbclient("flush")
    sql(site, "DELETE FROM wb.entry WHERE key = 'set'")
    assert "COPY it" in site.wbclient_error("verify", "--repair", "--prefix", "set")
    same(ours.pipeline("COPY set copy", "RENAME copy set"), [1, "OK"])
    site.wbclient("flush")
    same(len(content_in_sql(site, "set")[1]), 6000)
    ours.call("DEL", "set")


def start_database(site):
    site.tool("pg-start")
    client = site.follower()
    until("the leader reads the database", lambda: not is_error(client.ask("KEYS none*")))


def back_up_database(site):
    data = Path(re.search(r"\bpg_dir=(\S+)", Path(site.folder, "cluster.conf").read_text())[1], "data")
    site.wbclient("flush")
    site.tool("pg-stop")
    subprocess.run(["cp", "-a", data, data.with_name("backup")], check=True)
    start_database(site)
    return data


def restore_database(site, data):
    site.tool("pg-stop")
    shutil.rmtree(data)
    data.with_name("backup").rename(data)


@contextmanager
def database_restored_afterwards(site, flushed=True):
    data = back_up_database(site)
    yield
    if flushed:
        site.wbclient("flush")
    restore_database(site, data)
    log = site.path(site.leader(), "log")
    rewinds = log.read_text().count(" database-back-in-time ")
    site.tool("pg-start")
    until("a rewind", lambda: log.read_text().count(" database-back-in-time ") > rewinds)
    start_database(site)


def a_restored_database_gets_the_buckets_again(site):
    ours = site.follower()
    with real_redis(site) as real:
        for kind in KINDS:
            fill([ours, real], kind, kind, 0, 5500)
        with database_restored_afterwards(site):
            for kind in KINDS:
                fill([ours, real], kind, kind, 5500, 5800)
        compare_all(site, ours, real, KINDS)
    ours.call("DEL", *KINDS)


def rescue(site):
    return subprocess.call([site.build + "/wbnode", "--config", site.path(1, "conf"), "--rescue",
                            *(site.setting(node, "data_dir") for node in site.members)])


def a_split_and_a_rescue_keep_large_values(site):
    """This test is the last on its cluster."""
    ours = site.follower()
    keys = ["%s:%d" % (kind, n) for kind in KINDS for n in range(2)]
    with real_redis(site) as real:
        for key in keys:
            fill([ours, real], key.split(":")[0], key, 0, 5500)
        site.wbclient("scale", "--groups", "3", "--force")  # earlier tests have used several slots at once
        site.tool("scale", "3")
        site.wbclient("flush", "pause")
        for key in keys:
            fill([ours, real], key.split(":")[0], key, 5500, 5600)
            same(content(ours, key), content(real, key), key)
        for node in site.members:
            site.kill(node)
        same(rescue(site), 0)
        for key in keys:
            same(content_in_sql(site, key), content(real, key), key)


def processor_us(site):
    """Of the three nodes, and of PostgreSQL's processes."""
    def of(pid):
        tasks = Path("/proc/%d/task" % pid).glob("*/schedstat")
        return sum(int(task.read_text().split()[0]) for task in tasks)
    server = int(site._env("WBCACHE_PG_PID"))
    backends = Path("/proc/%d/task/%d/children" % (server, server)).read_text().split()
    ended_ticks = sum(map(int, Path("/proc/%d/stat" % server).read_text().split()[15:17]))
    return [sum(map(of, map(site.pid, site.members))) / 1000,
            sum(map(of, map(int, backends))) / 1000 + ended_ticks * 1e6 / os.sysconf("SC_CLK_TCK")]


def print_cost_of_a_write(site, client, kind, key, first):
    """One client adds a member at a time."""
    writes = 3000
    site.wbclient("flush")
    before, (wal,) = processor_us(site), sql(site, "SELECT pg_current_wal_lsn()")[0]
    for n in range(first, first + writes):
        client.call(*addition(kind, key, [n]))
    site.wbclient("flush")
    nodes, database = ((after - at) / writes for at, after in zip(before, processor_us(site)))
    wal, = sql(site, "SELECT pg_current_wal_lsn() - '%s'" % wal.decode())[0]
    print("%-4s of %9d: a write takes %4.0f us in the nodes, %4.0f us in PostgreSQL, and %5d bytes of WAL"
          % (kind, first, nodes, database, int(wal) // writes))


def two_million_members_arrive_through_a_killed_leader(site):
    with real_redis(site) as real:
        for kind, count in (("set", 2000000), ("zset", 2000000), ("hash", 2000000), ("list", 900000)):
            front = site.followers()[0]
            ours, load = site.client(front), Path(site.folder, "load")
            small = 20000 if kind != "list" else count // 10
            fill([ours], kind, "small", 0, small, 0)
            print_cost_of_a_write(site, ours, kind, "small", small)
            with load.open("wb") as file:
                for first in range(0, count, 64):
                    words = [word if isinstance(word, bytes) else str(word).encode()
                             for word in addition(kind, kind, range(first, min(first + 64, count)))]
                    file.write(b"*%d\r\n" % len(words))
                    file.writelines(b"$%d\r\n%s\r\n" % (len(word), word) for word in words)
            pipes = [subprocess.Popen(["redis-cli", "-p", str(client.socket.getpeername()[1]), "--pipe"],
                                      stdin=load.open(), stdout=subprocess.PIPE, text=True)
                     for client in (ours, real)]
            until("a third has arrived", lambda: (ours.call("MEMORY", "USAGE", kind) or 0) > 6 * count)
            with leader_killed(site):
                for pipe in pipes:
                    said = pipe.communicate()[0]
                    assert "errors: 0," in said, said[-500:]
            same(content(ours, kind), content(real, kind), kind)
            print_cost_of_a_write(site, ours, kind, kind, count)
            ours.call("RENAME", kind, "small")
            same(ours.call(LENGTH[kind], "small"), count + 3000)
            real.call("DEL", kind)
            await_sweep(site, ours, "small")
