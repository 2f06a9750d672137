#!/usr/bin/env -S python3 -B
"""The last release is upgraded to today's build, node by node, while a client sends every kind of write.

The flush is paused from before the first restart until after the level has risen. At the end, the mapped
tables must equal twins that got the same writes as plain SQL, and the other keys must equal a model.
Exit code 77: this clone lacks the commit of the release.
"""
import argparse
import json
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

TESTS = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TESTS / "twin"))
from cluster import SETTINGS, Cluster, wait_until  # noqa: E402
from connections import Redis  # noqa: E402
from program import FAR_MS, Error  # noqa: E402

# No reply may be a timeout, because the twins cannot follow a write whose outcome is unknown.
SETTINGS += ["redis.request_timeout_ms=60000", "redis.leader_wait_ms=50000", "raft.state_check_ms=500",
             "raft.snapshot_log_bytes=1MiB", "raft.snapshot_trailing=64"]
TURNS_MIN = 6  # in each stage
OLD_KEYS = 200  # plain keys that are flushed before the upgrade
KINDS = ("string", "hash", "set", "zset", "list")

TABLES = {  # name: columns, and the arguments of wb.map without the table
    "person": ("id int PRIMARY KEY, name text, city text, age int, unmapped text DEFAULT 'new'",
               "'person:<id>'", "fields => '{name, city, age}'"),
    "token": ("id int PRIMARY KEY, body text, ends bigint", "'token:<id>'",
              "value => 'body', expires => 'ends'"),
    "page": ("id int PRIMARY KEY, views int, stock int, high int, low int, first int", "'page:<id>'",
             "adds => '{views}', nonnegative => '{stock}', highest => '{high}', lowest => '{low}',"
             "once => '{first}'"),
    "device": ("id int PRIMARY KEY, at int, reading int", "'device:<id>'",
               "highest => '{at}', follows => '{reading}'"),
    "event": ("id int GENERATED ALWAYS AS IDENTITY, n int", "'events'", "appends => '{n}'"),
    "click": ("id int PRIMARY KEY, n int", "'clicks'", "appends => '{id, n}', discards => '{duplicates}'"),
    "likes": ("id int, who int, PRIMARY KEY (id, who)", "'likes:<id>'", "members => 'who'"),
    "board": ("id int, who int, score int NOT NULL, PRIMARY KEY (id, who)", "'board:<id>'",
              "members => 'who', score => 'score', adds => '{score}'"),
    "cart": ("id int, sku int, n int NOT NULL, price int, PRIMARY KEY (id, sku)", "'cart:<id>'",
             "members => 'sku', value => 'n', fields => '{price}'"),
    "note": ("id int PRIMARY KEY, body text, gone timestamptz", "'note:<id>'",
             "fields => '{body}', deletes => 'gone'"),
    "parent": ("id int PRIMARY KEY, n int", "'parent:<id>'", "fields => '{n}'"),
    "child": ("parent int REFERENCES parent ON DELETE CASCADE, id int, n int, PRIMARY KEY (parent, id)",
              "'{parent:<parent>}:child:<id>'", "fields => '{n}'"),
    "refused": ("id int PRIMARY KEY, name text, n int", "'refused:<id>'",
                "fields => '{name}', adds => '{n}'"),
}
# What is compared, if not the whole row: no time from a clock, and of the events' ids only their order.
COMPARED = {"note": "id, body, gone IS NULL", "event": "rank() OVER (ORDER BY id), n"}
REFUSED_KEYS = ["refused", "refused:0", "refused:1"]


def inserts_by_sql(n):
    """Rows that PostgreSQL has before turn n writes to them."""
    return f"""INSERT INTO person VALUES ({n}, 'old', 'Oslo', 1, 'old'), (-{n}, 'old', 'Rome', 1, 'old');
        INSERT INTO token VALUES (-{n}, 'old', {FAR_MS}); INSERT INTO page VALUES ({n}, 10, 10, 10, 10, 10);
        INSERT INTO likes VALUES ({n}, 1), ({n}, 2); INSERT INTO board VALUES ({n}, 1, 10), ({n}, 2, 20);
        INSERT INTO cart VALUES ({n}, 1, 1, 1), ({n}, 2, 2, 2); INSERT INTO note VALUES ({n}, 'old');
        INSERT INTO parent VALUES ({n}, 0); INSERT INTO child VALUES ({n}, 1, 0), ({n}, 2, 0);"""


def mapped_writes(n):
    """The commands of turn n, each with its meaning in SQL.

    Row 0 is written in every turn. Row n is written once more in the next turn, perhaps by another release.
    """
    before, wave = n - 1, n * 37 % 101 - 50
    yield f"HSET person:{n} name n{n}", f"UPDATE person SET name = 'n{n}' WHERE id = {n}"
    yield f"HINCRBY person:{n} age 2", f"UPDATE person SET age = age + 2 WHERE id = {n}"
    yield f"HDEL person:{before} city", f"UPDATE person SET city = NULL WHERE id = {before}"
    yield f"DEL person:-{n}", f"DELETE FROM person WHERE id = -{n}"
    if n % 2 == 0:
        yield f"HSET person:-{before} name again", f"INSERT INTO person VALUES (-{before}, 'again')"
    yield f"SET token:{n} t{n} PXAT {FAR_MS}", f"INSERT INTO token VALUES ({n}, 't{n}', {FAR_MS})"
    yield f"PERSIST token:-{n}", f"UPDATE token SET ends = NULL WHERE id = -{n}"
    yield f"APPEND token:{before} +", f"""INSERT INTO token VALUES ({before}, '+')
        ON CONFLICT (id) DO UPDATE SET body = token.body || '+'"""
    for row in 0, n, -n, before:
        yield f"WB.ADD page:{row} views {n} stock {wave} high {wave} low {wave} first {n}", f"""
            INSERT INTO page AS p VALUES ({row}, {n}, greatest({wave}, 0), {wave}, {wave}, {n})
            ON CONFLICT (id) DO UPDATE SET views = p.views + {n}, stock = greatest(p.stock + {wave}, 0),
                high = greatest(p.high, {wave}), low = least(p.low, {wave})"""
        yield f"WB.ADD device:{row} at {wave} reading {n}", f"""
            INSERT INTO device AS d VALUES ({row}, {wave}, {n})
            ON CONFLICT (id) DO UPDATE SET at = {wave}, reading = {n} WHERE d.at <= {wave}"""
    yield "HINCRBY page:0 views 1", "UPDATE page SET views = views + 1 WHERE id = 0"
    yield f"XADD events * n {n}", f"INSERT INTO event (n) VALUES ({n})"
    yield f"XADD clicks * id {n // 2} n {n}", f"""INSERT INTO click VALUES ({n // 2}, {n})
        ON CONFLICT DO NOTHING"""
    for row in 0, n:
        yield f"SADD likes:{row} {n + 2}", f"INSERT INTO likes VALUES ({row}, {n + 2})"
        yield f"ZINCRBY board:{row} {n} 1", f"""INSERT INTO board VALUES ({row}, 1, {n})
            ON CONFLICT (id, who) DO UPDATE SET score = board.score + {n}"""
        yield f"ZADD board:{row} {wave} {n + 2}", f"INSERT INTO board VALUES ({row}, {n + 2}, {wave})"
        yield f"HSET cart:{row} {n + 2} {n}", f"INSERT INTO cart VALUES ({row}, {n + 2}, {n})"
    yield f"HSET {{cart:{n}}}:1 price {n}", f"UPDATE cart SET price = {n} WHERE (id, sku) = ({n}, 1)"
    yield f"SREM likes:{before} 2", f"DELETE FROM likes WHERE (id, who) = ({before}, 2)"
    yield f"ZREM board:{before} 2", f"DELETE FROM board WHERE (id, who) = ({before}, 2)"
    yield f"HDEL cart:{before} 2", f"DELETE FROM cart WHERE (id, sku) = ({before}, 2)"
    # No other write precedes the soft delete: below level 8, the delete would discard it (upgrade.md).
    yield f"DEL note:{n}", f"UPDATE note SET gone = now() WHERE id = {n}"
    yield f"HSET parent:{n} n {n}", f"UPDATE parent SET n = {n} WHERE id = {n}"
    yield f"HSET {{parent:{n}}}:child:1 n {n}", f"UPDATE child SET n = {n} WHERE (parent, id) = ({n}, 1)"
    yield f"HSET {{parent:{n}}}:child:3 n {n}", f"INSERT INTO child VALUES ({n}, 3, {n})"
    yield f"HSET parent:-{n} n {n}", f"INSERT INTO parent VALUES (-{n}, {n})"
    yield f"HSET {{parent:-{n}}}:child:1 n {n}", f"INSERT INTO child VALUES (-{n}, 1, {n})"
    if n % 2 == 0:
        yield f"HSET note:{before} body again", f"""UPDATE note SET (body, gone) = ('again', NULL)
            WHERE id = {before}"""
        yield f"DEL parent:{before}", f"DELETE FROM parent WHERE id = {before}"
        yield f"DEL likes:{before}", f"DELETE FROM likes WHERE id = {before}"
    for row in (0, 1) if n == 1 else (0,):
        yield f"WB.ADD refused:{row} name bad n {n}", f"""INSERT INTO refused VALUES ({row}, 'bad', {n})
            ON CONFLICT (id) DO UPDATE SET n = refused.n + {n}"""


class PlainKeys:
    """A model of the keys without a mapping. Its methods return the commands that do the same."""

    def __init__(self):
        self.kinds, self.members, self.expiring = {}, {}, set()

    def add(self, kind, key, numbers, width=1):
        members = [(str(n).ljust(width, "-"), "" if kind == "set" else str(n)) for n in numbers]
        self.kinds[key] = kind
        self.members.setdefault(key, []).extend(members)
        names = [name for name, _ in members]
        return {"string": ("APPEND", key, "".join(names)), "set": ("SADD", key, *names),
                "list": ("RPUSH", key, *names), "hash": ("HSET", key, *(w for m in members for w in m)),
                "zset": ("ZADD", key, *(w for m in members for w in reversed(m)))}[kind]

    def remove_first(self, key):
        name, _ = self.members[key].pop(0)
        return {"string": ("SET", key, self.value(key), "KEEPTTL"), "hash": ("HDEL", key, name),
                "set": ("SREM", key, name), "zset": ("ZREM", key, name),
                "list": ("LPOP", key)}[self.kinds[key]]

    def expire(self, key):
        self.expiring.add(key)
        return "PEXPIREAT", key, FAR_MS

    def delete(self, key):
        self.members[key] = []
        self.expiring.discard(key)
        return "DEL", key

    def value(self, key):
        names = [name for name, _ in self.members[key]]
        return {"string": "".join(names), "list": names}.get(self.kinds[key], dict(self.members[key]))

    def expected(self):
        return {key: [self.kinds[key], self.value(key), int(FAR_MS) if key in self.expiring else -1]
                for key, members in self.members.items() if members}

    def add_large(self, name, kinds):
        return [self.add(kind, f"{kind}:{name}", range(-600, 0), width=2000) for kind in kinds]

    def turn(self, n):
        for kind in KINDS:
            yield self.add(kind, f"{kind}:hot", [n])
            yield self.add(kind, f"{kind}:{n}", [1, 2])
            if n % 2 == 0:
                yield self.expire(f"{kind}:{n}")
            if n > 1:
                yield (self.remove_first if n % 3 else self.delete)(f"{kind}:{n - 1}")
            old = f"{kind}:old:{n % OLD_KEYS}"
            yield self.add(kind, old, [n]) if n % 3 else self.delete(old)
        for kind in "hash", "set", "zset":  # A write of a large string or list would copy it.
            yield self.add(kind, f"{kind}:large", [n])
            if n < 50:
                yield self.remove_first(f"{kind}:large")


class Upgrade:
    def __init__(self, cluster):
        self.cluster, self.plain, self.turns = cluster, PlainKeys(), 0
        self.connect(1)

    def connect(self, node):
        self.redis = Redis(self.cluster.env["WBCACHE_REDIS_PLAIN"].split(",")[node - 1])

    def call(self, commands):
        self.redis.send(commands)
        replies = [self.redis.read() for _ in commands]
        errors = [(command[:2], r) for command, r in zip(commands, replies) if isinstance(r, Error)]
        assert not errors, errors
        return replies

    def client(self, *words, codes=(0,)):
        command = [self.cluster.build + "/wbclient", "--json", "--deadline", "120000", *words]
        run = subprocess.run(command, env=self.cluster.env, stdout=subprocess.PIPE, text=True)
        assert run.returncode in codes, (words, run.stdout)
        return [json.loads(line) for line in run.stdout.splitlines()]

    def replicas(self, field):
        status, = self.client("status")
        return [group[field] for node in status["nodes"] for group in node.get("groups", [])]

    def quarantine(self):
        return sorted(row["key"] for row in self.client("quarantine", "list"))

    def write_turn(self):
        self.turns += 1
        commands, statements = zip(*mapped_writes(self.turns))
        self.cluster.sql.run(inserts_by_sql(self.turns))
        self.call([*(command.split() for command in commands), *self.plain.turn(self.turns)])
        self.cluster.twin_sql.run(inserts_by_sql(self.turns) + ";".join(statements))

    def under_load(self, what, action=lambda: None):
        """Write for as long as the action takes, and a little longer."""
        first = self.turns
        with ThreadPoolExecutor() as pool:
            running = pool.submit(action)
            while not running.done():
                self.write_turn()
            running.result()
        for _ in range(TURNS_MIN):
            self.write_turn()
        print(f"+ {what}: {self.turns - first} turns of writes", flush=True)

    def prepare(self):
        create = "".join(f"CREATE TABLE {name} ({columns});" for name, (columns, _, _) in TABLES.items())
        self.cluster.twin_sql.run(create)
        self.cluster.sql.run(create + "ALTER TABLE refused ADD CONSTRAINT no_bad CHECK (name <> 'bad');"
                                      "ALTER TABLE wb.entry ADD CONSTRAINT no_bad CHECK (key <> 'refused')")
        self.cluster.add_mappings("".join(f"SELECT wb.map({key}, '{name}', {rest});"
                                          for name, (_, key, rest) in TABLES.items()))
        self.call([self.plain.add(kind, f"{kind}:old:{n}", [0]) for kind in KINDS for n in range(OLD_KEYS)])
        self.call([*self.plain.add_large("large", KINDS), *self.plain.add_large("deleted", ["set"]),
                   self.plain.add("string", "refused", [1])])
        self.under_load("the old release flushes")
        self.client("flush")
        wait_until(lambda: self.quarantine() == REFUSED_KEYS, "the refused rows are in quarantine")

    def restart(self, node):
        self.cluster.tool("restart", str(node), "--wbnode", self.cluster.build + "/wbnode")
        self.client("ready", str(node), "--timeout", "120")

    def replace_nodes(self):
        self.call([*self.plain.add_large("unflushed", ["string", "hash"]), self.plain.delete("set:deleted"),
                   self.plain.add("string", "string:large", [1]), self.plain.remove_first("list:large")])
        self.under_load("the old release runs")
        old_level, = set(self.replicas("level"))
        self.client("upgrade", "hold")
        for node in 1, 2, 3:
            self.connect(node % 3 + 1)  # The client uses an old node at first, and a new one at last.
            self.under_load(f"node {node} is replaced", lambda: self.restart(node))
        assert set(self.replicas("level")) == {old_level}
        self.under_load("the level rises", lambda: self.client("upgrade", "go", "--timeout", "120"))
        level = max(node["level_max"] for node in self.client("status")[0]["nodes"])
        wait_until(lambda: set(self.replicas("level")) == {level}, "all replicas are at today's level")
        print(f"  from {old_level} to {level}")

    def progress_in_sql(self):
        return self.cluster.sql.run("SELECT sum(version), (SELECT count(*) FROM event) FROM wb.entry")

    def expect_equal_replicas(self):
        applied = self.replicas("applied_index")
        wait_until(lambda: all(checked >= index for checked, index in
                               zip(self.replicas("checked_index"), applied, strict=True)),
                   "the replicas have compared their states")
        assert not any(self.replicas("differs_from"))

    def plain_keys_in_cache(self):
        reads = {"string": "GET {}", "hash": "HGETALL {}", "set": "SMEMBERS {}",
                 "zset": "ZRANGE {} 0 -1 WITHSCORES", "list": "LRANGE {} 0 -1"}
        kinds, found = self.plain.kinds, {}
        values = self.call([reads[kind].format(key).split() for key, kind in kinds.items()])
        expiries = self.call([("PEXPIRETIME", key) for key in kinds])
        for (key, kind), value, expiry in zip(kinds.items(), values, expiries):
            if kind in ("hash", "zset", "set"):
                value = dict.fromkeys(value, "") if kind == "set" else dict(zip(value[::2], value[1::2]))
            if value:
                found[key] = [kind, value, expiry]
        return found

    def plain_keys_in_sql(self):
        expiry = "coalesce(extract(epoch FROM expires_at) * 1000, -1)::bigint"
        return {key: [kind, json.loads(value), int(ms)] for key, kind, value, ms in self.cluster.sql.run(f"""
            SELECT key, 'string', to_json(value), {expiry} FROM wb.entry_text
                WHERE value IS NOT NULL AND key NOT LIKE '~part~:%'
            UNION ALL SELECT convert_from(key, 'UTF8'), type,
                CASE type WHEN 'list' THEN json_agg(member ORDER BY ordinal)
                          ELSE json_object_agg(member, coalesce(value, '')) END, {expiry}
                FROM wb.entry_member GROUP BY key, type, expires_at""")}

    def differences(self):
        expected = self.plain.expected()
        for place, found in ("the cache", self.plain_keys_in_cache()), ("SQL", self.plain_keys_in_sql()):
            for key in sorted(found.keys() | expected.keys()):
                if found.get(key) != expected.get(key):
                    yield f"{key} is {found.get(key)!s:.200} in {place}, not {expected.get(key)!s:.200}"
        for name in TABLES:
            columns = COMPARED.get(name, "*")
            for one, other in ("public", "twin"), ("twin", "public"):
                for row, in self.cluster.sql.run(f"""SELECT r::text FROM (SELECT {columns} FROM {one}.{name}
                        EXCEPT ALL SELECT {columns} FROM {other}.{name}) AS r ORDER BY r"""):
                    yield f"only {one}.{name} has {row}"
        for key, reason in self.cluster.sql.run("""SELECT key, reason FROM wb.dropped
                                                   WHERE (mapping, reason) IS DISTINCT FROM
                                                         ('clicks', 'duplicate')"""):
            yield f"a write of {key} was dropped: {reason}"

    def run(self, flushing):
        self.prepare()
        self.client("flush", *(["set", "age=50ms"] if flushing else ["pause"]))
        before = self.progress_in_sql()
        self.replace_nodes()
        assert (self.progress_in_sql() != before) == flushing, "the flush did not do as it was told"
        self.expect_equal_replicas()
        self.client("flush", "resume")
        self.client("flush")
        wait_until(lambda: self.quarantine() == REFUSED_KEYS, "only the refused rows are in quarantine")
        for table in "refused", "wb.entry":
            self.cluster.sql.run(f"ALTER TABLE {table} DROP CONSTRAINT no_bad")
        # A try that was under way when the constraint went can still be reported as refused.
        self.client("quarantine", "retry", "--all", codes=(0, 7))
        self.client("quarantine", "retry", "--all")
        self.client("flush")
        differences = list(self.differences())
        print(*differences[:40], f"{len(self.plain.kinds)} plain keys and {len(TABLES)} tables after"
              f" {self.turns} turns: {len(differences)} differences", sep="\n")
        return 1 if differences else 0


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=os.path.abspath)
    parser.add_argument("--groups", type=int, default=3)
    parser.add_argument("--flushing", action="store_true", help="do not pause the flush")
    options = parser.parse_args()
    old = subprocess.run([TESTS / "released/last-wbnode", options.build], stdout=subprocess.PIPE, text=True)
    if old.returncode != 0:
        return old.returncode
    with tempfile.TemporaryDirectory(prefix="upgrade-") as folder:
        os.chmod(folder, 0o755)  # PostgreSQL may run as another user.
        cluster = Cluster(folder + "/cluster", options.build)
        code = 1
        try:
            cluster.start(options.groups, old.stdout.splitlines()[-1])
            code = Upgrade(cluster).run(options.flushing)
        finally:
            if code != 0:
                subprocess.run(["tail", "-n", "30", *sorted(Path(cluster.folder).glob("node-*.log"))])
            cluster.destroy()
        return code


sys.exit(main())
