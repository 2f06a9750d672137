#!/usr/bin/python3
"""Real libraries that use sets, sorted sets and lists, while their leader is killed: see README.md.

Usage: collection_libraries.py BUILD
"""

import itertools
import json
import os
import random
import re
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from cluster import Cluster
from libraries import PATIENCE_S, PROGRAMS, await_rounds
from listing import await_groups_at_home
from run import has_gem, HERE, install_node_packages, require

LIMIT = 3
HISTORY = 5  # as in flags.rb
PLAYERS = 500  # so many that a mapped board is a tree


def expect(wanted, got):
    assert got == wanted, "wanted %r, got %r" % (wanted, got)


def sql(cluster, text):
    return subprocess.check_output(["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", cluster.database, "-c", text],
                                   text=True)


class Worker:
    """A process that uses a library. Requests and answers are lines of JSON. An error ends the process."""

    def __init__(self, file, name, address):
        words = [*PROGRAMS[os.path.splitext(file)[1]], os.path.join(HERE, "libraries", file), name, address]
        self.process = subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def ask(self, *words):
        print(json.dumps(words), file=self.process.stdin, flush=True)
        answer = self.process.stdout.readline()
        assert answer, "the worker has ended at %r" % (words,)
        return json.loads(answer)


class Library(threading.Thread):
    """Two workers. `rounds` yields after each round, and each round relies on what the last one has left.
    `check_rows` gets the rows of wb.entry: the type and the fields, by key."""

    def __init__(self, file, name, address, started):
        super().__init__(name=name, daemon=True)
        self.workers = self.one, self.other = [Worker(file, name, address) for _ in range(2)]
        self.pool = ThreadPoolExecutor(2)
        self.started = started
        self.ending = False
        self.good = 0
        self.failure = None

    def race(self, *words):
        return list(self.pool.map(lambda worker: worker.ask(*words), self.workers))

    def key(self, *parts):
        return ".".join(map(str, (self.name, *parts)))

    def own(self, texts):
        """Return the results of `key` that the texts contain, by text."""
        return {text: found[0] for text in texts if (found := re.search(self.name + r"\.[\w.]+", text))}

    def run(self):
        try:
            for _ in self.rounds():
                self.good += 1
                if self.good == 1:
                    self.started.wait()  # leaves the processor to the libraries that still load
                if self.ending:
                    return
        except Exception as error:
            self.failure = error


class Tags(Library):
    """Each round caches two items with a new tag, and one with a lasting tag. It invalidates the last tag."""

    def items(self, n):
        return [(self.name + str(n), self.key(n, "a")), (self.name + str(n), self.key(n, "b")),
                (self.name, self.key(n, "kept"))]

    def values(self, n):
        return [self.other.ask("get", *item) for item in self.items(n)]

    def rounds(self):
        for n in itertools.count():
            expect([True] * 3, [self.one.ask("put", *item, str(n)) for item in self.items(n)])
            if n > 0:
                expect([str(n - 1)] * 3, self.values(n - 1))
                expect(True, self.one.ask("invalidate", self.name + str(n - 1)))
                expect([None, None, str(n - 1)], self.values(n - 1))
            yield

    def check_rows(self, cluster, rows):
        wanted = [self.key(n, "kept") for n in range(self.good)] + [self.key(self.good - 1, x) for x in "ab"]
        members = [member for kind, fields in rows.values() if kind == "set" for member in fields]
        expect(sorted(wanted), sorted(self.own(rows).values()))
        expect(sorted(wanted), sorted(self.own(members).values()))


class Lock(Library):
    """A lock is released when the next one is taken, so one is always held when the leader dies."""

    def rounds(self):
        holder = None
        for n in itertools.count():
            won = self.race("acquire", self.key(n))
            expect([False, True], sorted(won))
            if holder:
                old, other = self.key(n - 1), self.workers[holder is self.one]
                expect([False, False], [other.ask("acquire", old), other.ask("share", old)])
                holder.ask("release", old)
                expect([True, True], self.race("share", old))
                self.race("release", old)
            holder = self.workers[won.index(True)]
            yield

    def check_rows(self, cluster, rows):
        expect([self.key(self.good - 1)], list(self.own(rows)))
        kind, fields = rows[self.key(self.good - 1)]
        expect(("zset", 2, True), (kind, len(fields), "__write__" in fields))


class Limiter(Library):
    """Each key is used in two rounds, so one is always half used when the leader dies."""
    kind = "list"

    def rounds(self):
        for n in itertools.count():
            expect([True, True], self.race("hit", self.key(n), LIMIT))
            if n > 0:
                expect([False, True], sorted(self.race("hit", self.key(n - 1), LIMIT)))
                expect([False, False], self.race("hit", self.key(n - 1), LIMIT))
            yield

    def check_rows(self, cluster, rows):
        wanted = {self.key(n): (self.kind, LIMIT) for n in range(self.good)}
        wanted[self.key(self.good - 1)] = (self.kind, 2)
        expect(wanted, {name: (rows[key][0], len(rows[key][1])) for key, name in self.own(rows).items()})


class Semaphore(Limiter):
    kind = "zset"


class Flags(Library):
    """Each round gives a feature to other users. The history of the changes is a sorted set."""

    def rounds(self):
        self.history = []
        for n in itertools.count():
            users = [str(n + 1), str(n + 2)]
            self.one.ask("set", users)
            self.history = [*self.history, users][-HISTORY:]
            expect(users, self.other.ask("active", [str(n + i) for i in range(4)]))
            expect(self.history, self.other.ask("history"))
            yield

    def check_rows(self, cluster, rows):
        expect(",".join(self.history[-1]).encode(), cluster.rows("feature:")[b"feature:chat"].split(b"|")[1])
        kind, events = rows["feature:chat:logging:events"]
        oldest_first = map(json.loads, sorted(events, key=lambda event: -float(events[event])))
        expect(("zset", self.history), (kind, [event["data"]["after"]["users"] for event in oldest_first]))


class Board(Library):
    """Each round changes some scores, and compares ranks with a model. Many scores are equal."""
    board = "top"

    def rounds(self):
        dice = random.Random(1)
        players = ["player-%d" % n for n in range(PLAYERS)]
        self.scores = scores = {player: dice.randrange(100) for player in players}
        self.one.ask("update", self.board, [{"id": id, "value": value} for id, value in scores.items()])
        while True:
            ann, bob, eve = dice.sample(players, 3)
            points, best = dice.randrange(1, 20), dice.randrange(200)
            old = scores.get(ann, 0)
            expect([old + points, old + 2 * points],
                   sorted(self.race("updateOne", self.board, ann, points, "aggregate")))
            scores[ann], scores[bob] = old + 2 * points, max(scores.get(bob, 0), best)
            expect(scores[bob], self.one.ask("updateOne", self.board, bob, best, "best"))
            self.one.ask("remove", self.board, eve)
            scores.pop(eve, None)
            self.check_ranks(ann, eve)
            yield

    def check_ranks(self, present, absent):
        order = sorted(self.scores, key=lambda player: (self.scores[player], player), reverse=True)
        entries = [{"id": id, "score": self.scores[id], "rank": rank} for rank, id in enumerate(order, 1)]
        at = order.index(present)
        expect(entries[at], self.other.ask("find", self.board, present))
        expect(entries[max(at - 2, 0):at + 3], self.other.ask("around", self.board, present, 2))
        expect(entries[:10], self.other.ask("top", self.board, 10))
        expect(None, self.other.ask("rank", self.board, absent))
        expect(len(entries), self.other.ask("count", self.board))

    def check_rows(self, cluster, rows):
        kind, fields = rows[self.board]
        expect(("zset", self.scores), (kind, {player: float(score) for player, score in fields.items()}))


class MappedBoard(Board):
    board = "board:7"

    def check_rows(self, cluster, rows):
        table = sql(cluster, "SELECT json_object_agg(player, points) FROM scores WHERE game = 7")
        expect(self.scores, json.loads(table))
        expect([], [key for key in rows if self.board in key])


LIBRARIES = [
    (Tags, "tags_and_lock.php", "laravel-tags"),
    (Tags, "tags_and_lock.php", "symfony-tags"),
    (Lock, "tags_and_lock.php", "symfony-lock"),
    (Limiter, "moving_window.py", "limits"),
    (Semaphore, "sorted_sets.js", "redis-semaphore"),
    (Flags, "flags.rb", "rollout"),
    (Board, "sorted_sets.js", "redis-rank"),
    (MappedBoard, "sorted_sets.js", "redis-rank-mapped"),
]


def map_board(cluster):
    sql(cluster, """
        CREATE TABLE scores (game int, player text, points bigint NOT NULL, PRIMARY KEY (game, player));
        SELECT wb.map('board:<game>', 'scores', members => 'player', score => 'points')""")
    until = time.monotonic() + PATIENCE_S
    while sql(cluster, "SELECT acquired FROM wb.maps") != "t\n":
        assert time.monotonic() < until, "the nodes do not know the mapping"
        time.sleep(0.05)


def flushed_rows(cluster):
    subprocess.run([os.path.join(cluster.build, "wbclient"), "--cluster", cluster.nodes, "flush"], check=True,
                   stdout=subprocess.DEVNULL)
    return json.loads(sql(cluster, """
        SELECT json_object_agg(encode(key, 'escape'), json_build_array(type, fields)) FROM wb.entry"""))


def play(cluster, leader, libraries):
    for library in libraries:
        library.start()
    await_rounds(libraries, "before the kill")
    await_groups_at_home(cluster, 1)
    cluster.kill(leader)
    await_rounds(libraries, "after the kill")
    for library in libraries:
        library.ending = True
    for library in libraries:
        library.join()
        assert not library.failure, "%s, at the end: %r" % (library.name, library.failure)
    rows = flushed_rows(cluster)
    for library in libraries:
        library.check_rows(cluster, rows)
        print("%s: %d rounds, and PostgreSQL has their result" % (library.name, library.good))


def main():
    sys.stdout.reconfigure(line_buffering=True)
    require("php")
    require("ruby")
    build = os.path.abspath(sys.argv[1])
    os.environ["NODE_PATH"] = install_node_packages(build)
    # No request may fail, however long an election takes on a busy machine.
    cluster = Cluster(build, "redis.request_timeout_ms=30000", groups=1)
    print("the logs are in %s, which stays if the test fails" % cluster.folder)
    map_board(cluster)
    await_groups_at_home(cluster, 1)
    leader = cluster.node_that_leads("any")
    survivor = cluster._env("WBCACHE_REDIS_PLAIN").split(",")[leader % 3]
    present = [row for row in LIBRARIES if row[0] is not Flags or has_gem("rollout", "feature flags")]
    started = threading.Barrier(len(present))
    libraries = [kind(file, name, survivor, started) for kind, file, name in present]
    try:
        play(cluster, leader, libraries)
    finally:
        for library in libraries:
            for worker in library.workers:
                worker.process.kill()
                worker.process.wait()
    cluster.destroy()


if __name__ == "__main__":
    main()
