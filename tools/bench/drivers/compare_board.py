"""Measures a leaderboard that is mapped to a table, beside Valkey and beside PostgreSQL alone, with 50
clients and no pipeline. Prints tables in Markdown. Rates are medians of rounds in which all take turns.

parts:
  memory    how the servers grow by the board, and by a run of ZINCRBY once its retention has ended
  rates     ZINCRBY by 1,000 of a random member, whose scores are below 1,000,000; ZREVRANK. Three valkeys
            have appendfsync always, and WAITAOF 1 1 in the same write or after the reply. One valkey has
            no persistence. "With its flush" counts the time until PostgreSQL has all writes
  sql       the same update and rank by pgbench. A rank needs an index on the scores, which slows updates
  values    collections in wb.entry. Half of the clients add, and half remove, a random one of twice as
            many names as there are members. So half of the commands change nothing; but each HSET writes
  failover  the leader is killed, and the next one is stopped by SIGTERM. At another node, one client sends
            ZREVRANK and one GET, each with pauses of 1 ms, until the leader is gone and the board answers.
            The longest GET has waited for the new leader; the other GETs show what the load costs them

The cache is three nodes with one group and flush.retention_s = 2, loaded by wbbench at the leader's plain
port. The command fails unless PostgreSQL has exactly the acknowledged increments.
Wants valkey-tools (tools/install-deps --tests).
"""
import os
import signal
import statistics
import threading
import time
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from .clusters import cluster, cluster_status, group_status, leader_port, new_cluster, node_pids, wbclient
from .loads import CLIENTS, pgbench, wbbench
from .options import Options, Parser
from .postgres import checked, map_tables, sql
from .processes import Failure, process_stat, resident_mb, wait_until
from .tables import median, print_table, short
from .valkey import DURABLE, ask, call, connect, valkeys

PARTS = ("memory", "rates", "sql", "values", "failover")
SMALL = 1000  # members of the second board
WARM = 100_000  # rows for HINCRBY, at most
STEP = 1000
PLAYER = "'p' || lpad({}::text, 12, '0')"  # as wbbench writes the number of a key
FIRST = "p" + "0" * 12
ZINCRBY = f"ZINCRBY board:1 {STEP} <key>"
ZREVRANK = "ZREVRANK board:1 <key>"


def await_members(address: str, key: str, members: int) -> None:
    """The load of a large board may take longer than a request."""
    wait_until(key, lambda: not ask(address, "ZCARD", key).startswith("TIMEOUT"))
    if (reply := ask(address, "ZCARD", key).strip()) != str(members):
        raise Failure(f"ZCARD {key} at {address}: {reply}")


def fill_valkey(address: str, members: int) -> None:
    commands = sql("""SELECT 'ZADD board:1 ' || string_agg(points || ' ' || player, ' ') FROM scores
                      WHERE game = 1 GROUP BY substr(player, 2)::int / 1000""")
    ask(address, "--pipe", given=commands + "\n")
    await_members(address, "board:1", members)


def create_tables(members: int, warm: int) -> None:
    """Rows are stored in the order of their scores, and so scattered for the primary key."""
    for table in ("scores", "scores_sql"):  # free space in each page lets most updates skip the index
        sql(f"CREATE TABLE {table} (game int, player text, points bigint NOT NULL) WITH (fillfactor = 90)",
            f"""INSERT INTO {table} SELECT game, {PLAYER.format('i')}, i * 2654435761 % 1000000
                FROM (VALUES (1, {members}), (2, {SMALL})) v (game, n), generate_series(0, n - 1) i
                ORDER BY 1, 3""",
            f"ALTER TABLE {table} ADD PRIMARY KEY (game, player)", f"VACUUM ANALYZE {table}")
    sql("CREATE TABLE players (player text PRIMARY KEY, points bigint NOT NULL) WITH (fillfactor = 90)",
        f"INSERT INTO players SELECT {PLAYER.format('i')}, 0 FROM generate_series(0, {warm - 1}) i",
        "VACUUM ANALYZE players")
    os.sync()  # or the kernel would write these files during a run
    map_tables("'board:<game>', 'scores', members => 'player', score => 'points'",
               "'player:<player>', 'players', '{points}'")


# ---- a change of the leader ----

class Prober(threading.Thread):
    """Repeats a command, and notes how long each answer took. An error is part of the wait for an answer."""

    def __init__(self, address: str, command: str) -> None:
        super().__init__(daemon=True)
        self.connection, self.command = connect(address), command
        self.answers: list[tuple[float, float]] = []  # when sent, and when answered
        self.errors = 0
        self.ending = threading.Event()

    def run(self) -> None:
        while not self.ending.wait(0.001):
            sent = time.monotonic()
            while call(self.connection, self.command):
                self.errors += 1
                time.sleep(0.001)
            self.answers.append((sent, time.monotonic()))

    def await_answer(self, after: float) -> float:
        """Returns when the first command that was sent after that time was answered."""
        wait_until(self.command, lambda: not self.is_alive() or any(s > after for s, _ in self.answers[-1:]))
        if not self.is_alive():
            raise Failure(f"no answer to {self.command}")
        return next(answered for sent, answered in self.answers if sent > after)

    def waits_ms(self, begin: float, end: float) -> list[float]:
        return sorted((done - sent) * 1000 for sent, done in self.answers if done > begin and sent < end)


def probe_fault(folder: Path, members: int, number: signal.Signals | None) -> list[float]:
    """Send the signal to the leader; without one, only wait a second. Returns the figures of the table."""
    await_members(leader_port(), "board:1", members)
    leader = int(group_status()["leader_id"])
    address = os.environ["WBCACHE_REDIS_PLAIN"].split(",")[leader % 3]
    ask(address, "SET", "probe", "1")
    wbclient("flush")
    rank, get = probers = Prober(address, f"ZREVRANK board:1 {FIRST}"), Prober(address, "GET probe")
    for prober in probers:
        prober.start()
        prober.await_answer(0)
    begin = time.monotonic()
    if number:
        os.kill(node_pids()[leader - 1], number)
        wait_until("the end of the leader", lambda: process_stat(node_pids()[leader - 1])[:1] in ([], ["Z"]))
    else:
        time.sleep(1)
    end = rank.await_answer(time.monotonic())
    for prober in probers:
        prober.await_answer(end)
        prober.ending.set()
        prober.join()
    if number:
        cluster(folder, "start", leader)
    *gets, election = get.waits_ms(begin, time.monotonic())
    return [(end - begin) * 1000, rank.waits_ms(begin, end)[-1], rank.errors + get.errors, election,
            *([gets[len(gets) * 99 // 100], gets[-1]] if gets else [0, 0])]


def copy_ms() -> float:
    """Without the start of psql."""
    select = "SELECT player, points FROM scores WHERE game = 1 ORDER BY player"
    output = sql("SET enable_sort = off", f"\\timing on\n\\copy ({select}) TO /dev/null")
    return float(output.split()[1].replace(",", "."))


# ---- the parts ----

@dataclass
class Rate:
    per_second: float
    p99_ms: float | None
    flushed_per_second: float | None = None


@dataclass
class Bench:
    folder: Path
    members: int
    seconds: int
    rounds: int
    runs: int = 0

    def wbbench(self, address: str, command: str, keys: int, *more: object) -> Any:
        self.runs += 1
        return wbbench("redis", "--servers", address, "--send", command, "--keys", keys, "--key-prefix", "p",
                       "--clients", CLIENTS, "--warm-up", 0, "--seconds", self.seconds, "--seed", self.runs,
                       *more, strict=True)

    def rate(self, address: str, command: str, *more: object) -> Rate:
        report = self.wbbench(address, command, self.members, *more)
        return Rate(report["per_second"], report["operations"]["p99_ms"])

    def add(self, command: str, keys: int, rows: str, *more: object) -> Rate:
        """A run of the cache that adds STEP to the points of these rows."""
        with checked(f"SELECT sum(points) FROM {rows}") as acknowledged:
            address, begin = leader_port(), time.monotonic()
            report = self.wbbench(address, command, keys, *more)
            wbclient("flush")
            seconds = time.monotonic() - begin
            acknowledged.append(report["total"] * STEP)
        return Rate(report["per_second"], report["operations"]["p99_ms"], report["total"] / seconds)

    def add_to_board(self) -> Rate:
        return self.add(ZINCRBY, self.members, "scores")

    def compare(self, *groups: Mapping[str, Callable[[], Rate]]) -> None:
        """Print each rate, and its ratios to the first rate of its group."""
        rounds = [{name: measure() for group in groups for name, measure in group.items()}
                  for _ in range(self.rounds)]
        print_table(["load", "a second", "first / this", "this / first", "p99 ms", "with its flush"], (
            [name, median(r[name].per_second for r in rounds),
             median(r[next(iter(group))].per_second / r[name].per_second for r in rounds),
             median(r[name].per_second / r[next(iter(group))].per_second for r in rounds),
             median(r[name].p99_ms for r in rounds), median(r[name].flushed_per_second for r in rounds)]
            for group in groups for name in group))

    def measure_memory(self) -> None:
        with valkeys(1) as (address, [pid]):
            leader = int(group_status()["leader_id"])
            pids = [node_pids()[(leader + i - 1) % 3] for i in range(3)] + [pid]

            def sample() -> list[float]:
                counted = {node["id"]: node["cache_bytes"] / 1e6 for node in cluster_status()["nodes"]}
                used = ask(address, "INFO", "memory").partition("used_memory:")[2].split()[0]
                return [*map(resident_mb, pids), counted[leader], counted[leader % 3 + 1], int(used) / 1e6]

            empty = sample()
            fill_valkey(address, self.members)
            await_members(leader_port(), "board:1", self.members)
            loaded = sample()
            self.rate(address, ZINCRBY)
            self.add_to_board()
            wait_until("the end of retention", lambda: not group_status()["retained"])
            names = ["leader, resident", "follower, resident", "other follower, resident", "valkey, resident",
                     "leader, cache_bytes", "follower, cache_bytes", "valkey, used_memory"]
            print_table(["memory", "MB without the board", "with it", "after ZINCRBY"],
                        zip(names, empty, loaded, sample()))

    def measure_rates(self) -> None:
        rows, prefix = min(self.members, WARM), ("--key-prefix", "player:p")
        no_rewrite = ("--auto-aof-rewrite-percentage", "0")  # or one might fall into a run
        with valkeys(1) as (single, _), valkeys(3, *DURABLE, *no_rewrite) as (primary, _):
            for address in (single, primary):
                fill_valkey(address, self.members)
            await_members(leader_port(), "board:1", self.members)
            await_members(leader_port(), "board:2", SMALL)
            self.wbbench(leader_port(), "HGETALL <key>", rows, *prefix, "--fill", "--seconds", 0)
            self.compare({
                "ZINCRBY": self.add_to_board,
                "three valkeys, WAITAOF in the same write": lambda: self.rate(primary, ZINCRBY, "--wait-aof"),
                "three valkeys, then WAITAOF": lambda: self.rate(primary, ZINCRBY, "--wait-aof=after"),
                f"ZINCRBY, a board of {SMALL:,}":
                    lambda: self.add(f"ZINCRBY board:2 {STEP} <key>", SMALL, "scores WHERE game = 2"),
                f"HINCRBY, {rows:,} rows in memory":
                    lambda: self.add(f"HINCRBY <key> points {STEP}", rows, "players", *prefix),
            }, {
                "ZREVRANK": lambda: self.rate(leader_port(), ZREVRANK),
                "one valkey": lambda: self.rate(single, ZREVRANK),
            })

    def pgbench(self, statement: str) -> float:
        return pgbench([f"\\set n random(0, {self.members - 1})\n{statement};\n"],
                       "-c", CLIENTS, "-j", 2, "-T", 2 * self.seconds)

    def measure_sql(self) -> None:
        row = "game = 1 AND player = " + PLAYER.format(":n")
        update = f"UPDATE scores_sql SET points = points + {STEP} WHERE {row} RETURNING points"
        rank = f"""SELECT count(*) FROM scores_sql WHERE game = 1
                   AND points > (SELECT points FROM scores_sql WHERE {row})"""
        alone = self.pgbench(update)
        sql("CREATE INDEX ON scores_sql (game, points)", "VACUUM ANALYZE scores_sql")
        print_table(["PostgreSQL alone, one run", "a second"], [
            ["UPDATE, no index on the scores", alone], ["rank by count(*) in the index", self.pgbench(rank)],
            ["UPDATE with the index", self.pgbench(update)]])

    def churn(self, add: str, remove: str, size: int) -> Rate:
        address = leader_port()
        ask(address, "DEL", "value")
        self.wbbench(address, add, size, "--fill", "--seconds", 0)
        with ThreadPoolExecutor() as pool:
            halves = [pool.submit(self.wbbench, address, command, 2 * size, "--clients", CLIENTS // 2,
                                  "--seed", seed) for seed, command in enumerate((add, remove), 1)]
        reports = [half.result() for half in halves]
        wbclient("flush")
        return Rate(sum(r["per_second"] for r in reports), max(r["operations"]["p99_ms"] for r in reports))

    def measure_values(self) -> None:
        pairs = [("HSET value <key> 1", "HDEL"), ("HSETNX value <key> 1", "HDEL"),
                 ("ZADD value 1 <key>", "ZREM"), ("SADD value <key>", "SREM")]
        self.compare(*({f"{add.split()[0]} and {remove}, {size:,} members":
                        partial(self.churn, add, f"{remove} value <key>", size) for add, remove in pairs}
                       for size in (100, 10_000)))

    def measure_failover(self) -> None:
        copy = statistics.median(copy_ms() for _ in range(3))
        rows: list[list[str | float | None]] = []
        for name, number in (("none", None), ("SIGKILL", signal.SIGKILL), ("SIGTERM", signal.SIGTERM)):
            total, longest, errors, *gets = probe_fault(self.folder, self.members, number)
            rows.append([name, total if number else None, longest, longest / copy, *gets, str(errors)])
        print(f"COPY of the board in the order of its primary key takes {short(copy)} ms.\n")
        print_table(["signal", "ms until gone and answered", "longest ZREVRANK ms", "/ COPY",
                     "longest GET ms", "other GETs, p99", "their longest", "errors"], rows)


def add_options(parser: Parser) -> None:
    parser.add("--only", metavar="PART", action="append", choices=PARTS, help="may be repeated")
    parser.number("--members", 1000, 99_999_999, 1_000_000,
                  "of the board; it may take an eighth of limits.memory_max")
    parser.number("--seconds", 1, 60, 2, "of each run; pgbench runs twice as long")
    parser.number("--rounds", 1, 1000, 3, "of rates and values")
    parser.settings()


def main(options: Options) -> None:
    with new_cluster(2 * options.members, ["flush.retention_s=2", *options.set]) as folder:
        create_tables(options.members, min(options.members, WARM))
        print(f"A board of {options.members:,} members, {CLIENTS} clients.\n", flush=True)
        bench = Bench(folder, options.members, options.seconds, options.rounds)
        for part in PARTS:
            if part in (options.only or PARTS):
                getattr(bench, "measure_" + part)()
