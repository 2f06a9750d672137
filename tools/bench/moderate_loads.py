"""The parts of compare-sql that saturate nothing: the cost at fixed rates, and the time of an answer."""
import argparse
import json
import os
import random
import shutil
import socket
import statistics
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from comparing import (BUILD, Failure, checked, cluster, leader_port, new_cluster, postgres_seconds,
                       print_table, run, sql, wait_until, wbclient)

ROWS, ZIPF = 10_000, 1.05
FIRST_ID = 10**12  # wbbench pads the number of a key to 12 digits
RATES = {1: (100,), 8: (30, 100, 1000), 64: ()}  # writes a second, by the number of tables
SLOW_SYNC_US = 2000


def create_tables(folder: Path, tables: int) -> None:
    """Pairs of a mapped and a plain table, each with a script for pgbench."""
    wbclient("upgrade", "go", "--timeout", "60")
    statements = []
    for i in range(tables):
        for name in (f"cached{i}", f"direct{i}"):
            statements += [f"CREATE TABLE {name} (id bigint PRIMARY KEY, n bigint NOT NULL DEFAULT 0)",
                           f"INSERT INTO {name} SELECT {FIRST_ID} + generate_series(0, {ROWS - 1})"]
        statements.append(f"SELECT wb.map('t{i}:<id>', 'cached{i}', adds => '{{n}}')")
        (folder / f"{i}.sql").write_text(f"\\set id {FIRST_ID} + random_zipfian(0, {ROWS - 1}, {ZIPF})\n"
                                         f"UPDATE direct{i} SET n = n + 1 WHERE id = :id;\n")
    sql("BEGIN", *statements, "COMMIT", "VACUUM ANALYZE", "CHECKPOINT")
    wait_until("the mappings", lambda: sql("SELECT bool_and(acquired) FROM wb.maps") == "t")


def pgbench(folder: Path, *words: object, settings: str = "") -> None:
    scripts = (f"--file={path}" for path in folder.glob("*.sql"))
    run("env", f"PGOPTIONS={settings}", "pgbench", "-n", "-M", "prepared", *scripts, *words,
        os.environ["WBCACHE_DATABASE"])


def medians(columns: Iterable[Iterable[float]]) -> list[float]:
    return [statistics.median(column) for column in columns]


# ---- the cost at a fixed rate ----

def increment_through_cache(command: str, tables: int, rate: int, seconds: int) -> None:
    host, port = leader_port().split(":")
    numbers = random.choices(range(ROWS), [(i + 1) ** -ZIPF for i in range(ROWS)], k=rate * seconds)
    begin, step = time.monotonic(), max(1, rate // 250)
    with socket.create_connection((host, int(port))) as connection, connection.makefile("rb") as replies:
        for at in range(0, len(numbers), step):
            time.sleep(max(0, begin + at / rate - time.monotonic()))
            lines = [f"{command} t{random.randrange(tables)}:{FIRST_ID + number} n 1\r\n"
                     for number in numbers[at:at + step]]
            connection.sendall("".join(lines).encode())
            for _ in lines:
                if not (reply := replies.readline()).startswith((b"+", b":")):
                    raise Failure(f"{command} failed: {reply!r}")
    wbclient("flush")


def postgres_cost(work: Callable[[], object]) -> float:
    before = postgres_seconds()
    work()
    return postgres_seconds() - before


def everyday_costs(folder: Path, tables: int, seconds: int) -> Iterator[tuple[str, float]]:
    total = "SELECT " + " + ".join(f"(SELECT sum(n) FROM cached{i})" for i in range(tables))
    increment_through_cache("WB.ADD", tables, 100, 2)  # prepares the statements
    time.sleep(seconds / 2)  # the watch comes to rest after three seconds
    idle = postgres_cost(lambda: time.sleep(seconds))
    yield "idle, % of a core", idle * 100 / seconds
    for rate in RATES[tables]:
        alone = postgres_cost(lambda: pgbench(folder, "-c", 4, "-R", rate, "-t", rate * seconds // 4)) - idle
        for command in ("WB.ADD", "HINCRBY"):
            with checked(total, [rate * seconds]):
                cost = postgres_cost(lambda: increment_through_cache(command, tables, rate, seconds))
            yield f"{rate:,} {command} a second", cost / alone


def everyday(options: argparse.Namespace) -> None:
    """PostgreSQL's processor time for increments at fixed rates, as a ratio to that of
plain UPDATEs; and when idle. Each run takes five times --seconds"""
    programs = {"cost": None} | ({"old": options.baseline} if options.baseline else {})
    costs: dict[tuple[int, str], dict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
    for tables in [*RATES] * options.rounds:
        for name, wbnode in programs.items():
            with new_cluster(0, [] if wbnode else options.set, options.groups, wbnode) as folder:
                create_tables(folder, tables)
                for load, cost in everyday_costs(folder, tables, 5 * options.seconds):
                    print(f"  {tables} tables, {load}, {name}: {cost:.2f}", file=sys.stderr)
                    costs[tables, load][name].append(cost)
    print_table(["tables", "load", *programs],
                ([str(tables), load, *medians(by_program.values())]
                 for (tables, load), by_program in costs.items()))


# ---- the time of an answer ----

def sql_latency(folder: Path, clients: int, seconds: int, settings: str) -> tuple[float, float]:
    with tempfile.TemporaryDirectory() as logs:
        pgbench(folder, "-c", clients, "-T", seconds, "-l", "--log-prefix", f"{logs}/log", settings=settings)
        times = sorted(int(line.split()[2]) / 1000
                       for log in Path(logs).iterdir() for line in log.read_text().splitlines())
    return times[len(times) // 2], times[len(times) * 99 // 100]


def cache_latency(clients: int, seconds: int) -> tuple[float, float]:
    report = json.loads(run(BUILD / "wbbench", "redis", "--servers", leader_port(), "--json", "--fill",
                            "--send", "HINCRBY <key> n 1", "--key-prefix", "t0:1", "--keys", 1000,
                            "--clients", clients, "--seconds", seconds))
    wbclient("flush")
    return report["operations"]["p50_ms"], report["operations"]["p99_ms"]


def latencies(folder: Path, memory: str, delay_us: int,
              seconds: int) -> Iterator[tuple[str, int, float, float]]:
    (folder / "0.sql").write_text(f"\\set id {FIRST_ID} + random(0, 999)\n"
                                  "UPDATE direct0 SET n = n + 1 WHERE id = :id;\n")
    # PostgreSQL waits for commit_delay before each sync of a commit, which others may then share.
    sql(f"ALTER SYSTEM SET commit_delay = {delay_us}", "ALTER SYSTEM SET commit_siblings = 0",
        "SELECT pg_reload_conf()")
    for clients in (1, 8):
        yield "UPDATE", clients, *sql_latency(folder, clients, seconds, "")
        yield "UPDATE, async", clients, *sql_latency(folder, clients, seconds, "-c synchronous_commit=off")
        yield "HINCRBY, on disk", clients, *cache_latency(clients, seconds)
    cluster(folder, "stop")
    for data in list(folder.glob("cluster/node-?")):
        data.symlink_to(shutil.move(data, memory))
    cluster(folder, "start", "--wbnode", BUILD / "wbnode")
    for clients in (1, 8):
        yield "HINCRBY, in memory", clients, *cache_latency(clients, seconds)


def latency(options: argparse.Namespace) -> None:
    """p50 and p99 of 1 and 8 clients, with the data folders on disk and in memory; also
with syncs that take 2 ms longer. Needs the target wbnode_slow_disk"""
    slow_node = BUILD / "cluster-tests/harness/wbnode_slow_disk"
    if not slow_node.exists():
        raise Failure(f"first run: cmake --build {BUILD} --target wbnode_slow_disk")
    os.environ["WB_DISK_DELAY_US"] = str(SLOW_SYNC_US)
    times: dict[tuple[int, int, str], list[list[float]]] = defaultdict(list)
    for delay_us in [0, SLOW_SYNC_US] * options.rounds:
        with (tempfile.TemporaryDirectory(dir="/dev/shm") as memory,
              new_cluster(0, options.set, options.groups, slow_node if delay_us else None) as folder):
            create_tables(folder, 1)
            for name, clients, p50, p99 in latencies(folder, memory, delay_us, options.seconds):
                print(f"  {clients} clients, {name}: {p50:.2f} ms", file=sys.stderr)
                peer = [p50, 1, p99, 1] if name == "UPDATE" else times[delay_us, clients, "UPDATE"][-1]
                times[delay_us, clients, name].append([p50, p50 / peer[0], p99, p99 / peer[2]])
    print_table(["sync", "clients", "by", "p50 ms", "ratio", "p99 ms", "ratio"],
                ([f"+{key[0] // 1000} ms", str(key[1]), key[2], *medians(zip(*times[key]))]
                 for key in sorted(times, key=lambda key: key[:2])))
