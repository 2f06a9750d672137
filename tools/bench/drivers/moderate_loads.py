"""The parts of compare-sql that saturate nothing: the cost at fixed rates, and the time of an answer."""
import os
import random
import re
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from .clusters import leader_port, move_nodes, new_cluster, wbclient
from .loads import FIRST_ID, pgbench, pgbench_latency, wbbench
from .options import Options
from .postgres import checked, configure, database, map_tables, postgres_seconds, sql
from .processes import BUILD, Failure, ROOT, run
from .tables import medians, print_table
from .valkey import call, connect

ROWS, ZIPF = 10_000, 1.05
RATES = {1: (100,), 8: (30, 100, 1000), 64: ()}  # writes a second, by the number of tables
SLOW_SYNC_US = 2000


def create_tables(tables: int) -> None:
    """Pairs of a mapped and a plain table."""
    for name in (f"{kind}{i}" for i in range(tables) for kind in ("cached", "direct")):
        sql(f"CREATE TABLE {name} (id bigint PRIMARY KEY, n bigint NOT NULL DEFAULT 0)",
            f"INSERT INTO {name} SELECT {FIRST_ID} + generate_series(0, {ROWS - 1})")
    map_tables(*(f"'t{i}:<id>', 'cached{i}', adds => '{{n}}'" for i in range(tables)))
    sql("VACUUM ANALYZE", "CHECKPOINT")


# ---- the cost at a fixed rate ----

def send_to_cache(commands: list[str], rate: int, step: int) -> None:
    """Send `step` commands at a time, and wait for the flush."""
    with connect(leader_port()) as connection:
        begin = time.monotonic()
        for at in range(0, len(commands), step):
            time.sleep(max(0, begin + at / rate - time.monotonic()))
            if errors := call(connection, *commands[at:at + step]):
                raise Failure(f"a write failed: {errors[0]!r}")
    wbclient("flush")


def increment_through_cache(command: str, tables: int, rate: int, seconds: int) -> None:
    numbers = random.choices(range(ROWS), [(i + 1) ** -ZIPF for i in range(ROWS)], k=rate * seconds)
    send_to_cache([f"{command} t{random.randrange(tables)}:{FIRST_ID + number} n 1" for number in numbers],
                  rate, max(1, rate // 250))


def postgres_cost(work: Callable[[], object]) -> float:
    before = postgres_seconds()
    work()
    return postgres_seconds() - before


def everyday_costs(tables: int, seconds: int) -> Iterator[tuple[str, float]]:
    scripts = [f"\\set id {FIRST_ID} + random_zipfian(0, {ROWS - 1}, {ZIPF})\n"
               f"UPDATE direct{i} SET n = n + 1 WHERE id = :id;\n" for i in range(tables)]
    total = "SELECT " + " + ".join(f"(SELECT sum(n) FROM cached{i})" for i in range(tables))
    increment_through_cache("WB.ADD", tables, 100, 2)  # prepares the statements
    time.sleep(seconds / 2)  # the watch comes to rest after three seconds
    idle = postgres_cost(lambda: time.sleep(seconds))
    yield "idle, % of a core", idle * 100 / seconds
    for rate in RATES[tables]:
        alone = postgres_cost(lambda: pgbench(scripts, "-c", 4, "-R", rate, "-t", rate * seconds // 4)) - idle
        for command in ("WB.ADD", "HINCRBY"):
            with checked(total) as acknowledged:
                acknowledged.append(rate * seconds)
                cost = postgres_cost(lambda: increment_through_cache(command, tables, rate, seconds))
            yield f"{rate:,} {command} a second", cost / alone


def everyday(options: Options) -> None:
    """PostgreSQL's processor time for increments at fixed rates, as a ratio to that of
plain UPDATEs; and when idle. Each run takes five times --seconds"""
    programs = {"cost": None} | ({"old": options.baseline} if options.baseline else {})
    costs: dict[tuple[int, str], dict[str, list[float]]] = defaultdict(lambda: defaultdict(list))
    for tables in [*RATES] * options.rounds:
        for name, wbnode in programs.items():
            with new_cluster(0, [] if wbnode else options.set, options.groups, wbnode):
                create_tables(tables)
                for load, cost in everyday_costs(tables, 5 * options.seconds):
                    print(f"  {tables} tables, {load}, {name}: {cost:.2f}", file=sys.stderr)
                    costs[tables, load][name].append(cost)
    print_table(["tables", "load", *programs],
                ([str(tables), load, *medians(zip(*by_program.values()))]
                 for (tables, load), by_program in costs.items()))


# ---- what advise.sql predicts ----

@dataclass
class AdvisedLoad:
    rate: int
    rows: int
    statement: str = "UPDATE direct SET n = n + 1 WHERE id = :id"
    command: str = "WB.ADD row:{id} n 1"
    per_statement: int = 1


ADVISED_ROWS = 1_000_000
XADD = "XADD log * usr {id}"
ADVISED_LOADS = {
    "hot counters": AdvisedLoad(1000, 20),
    "uniform counters": AdvisedLoad(1000, ADVISED_ROWS),
    "the same by HINCRBY": AdvisedLoad(1000, ADVISED_ROWS, command="HINCRBY row:{id} n 1"),
    "heartbeats": AdvisedLoad(300, 3000, "UPDATE direct SET seen = now() WHERE id = :id",
                              "WB.ADD row:{id} seen {time}"),
    "events": AdvisedLoad(500, ROWS, "INSERT INTO direct_log (usr) VALUES (:id)", XADD),
    "a trickle": AdvisedLoad(4, ROWS),
    "events in batches": AdvisedLoad(1000, ROWS, "INSERT INTO direct_log (usr) SELECT generate_series(1,250)",
                                     XADD, per_statement=250),
}


def savings(load: AdvisedLoad, seconds: int, idle: float) -> tuple[float, float, str]:
    """The predicted and the measured saving in ms a second, and the verdict."""
    scripts = [f"\\set id random(1, {load.rows})\n{load.statement};\n"]
    rate = load.rate // load.per_statement
    with ThreadPoolExecutor() as pool:  # a run of its own, so that the adviser's cost is not measured
        running = pool.submit(pgbench, scripts, "-c", 4, "-R", rate, "-T", seconds + 3)
        time.sleep(2)
        report = run("psql", "-XAt", "-v", f"seconds={seconds}", "-f", ROOT / "tools/advise.sql", database())
        running.result()
    line = re.findall(r"(?m)^public\.direct.*", report)[0]
    *_, saves, if_read, verdict = line.split("|")
    if not saves:
        raise Failure(f"advise.sql could not judge: {line}")
    predicted = float(if_read if "HINCRBY" in load.command else saves)
    predicted -= float(re.findall(r"own (\d+)", report)[0])
    alone = postgres_cost(lambda: pgbench(scripts, "-c", 4, "-R", rate, "-t", rate * seconds // 4)) - idle
    times = (datetime.fromtimestamp(time.time() + i / load.rate) for i in range(load.rate * seconds))
    commands = [load.command.format(id=random.randint(1, load.rows), time=at.isoformat()) for at in times]
    cached = postgres_cost(lambda: send_to_cache(commands, load.rate, load.per_statement))
    print(f"  {line}; alone {alone:.3f} s, cached {cached:.3f} s, idle {idle:.3f} s", file=sys.stderr)
    return predicted, (alone - cached) * 1000 / seconds, verdict


def advice(options: Options) -> None:
    """the saving that tools/advise.sql predicts, and the measured one; 4 minutes a round"""
    seconds = max(10, 5 * options.seconds)
    results = defaultdict(list)
    for _ in range(options.rounds):
        with new_cluster(0, options.set, options.groups):
            for table in ("cached", "direct"):
                sql(f"CREATE TABLE {table} (id int PRIMARY KEY, n bigint DEFAULT 0, seen timestamptz)",
                    f"INSERT INTO {table} SELECT generate_series(1, {ADVISED_ROWS}), 0, '2000-01-01'",
                    f"CREATE TABLE {table}_log (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, usr int)")
            map_tables("'row:<id>', 'cached', adds => '{n}', highest => '{seen}'",
                       "'log', 'cached_log', appends => '{usr}'")
            sql("VACUUM ANALYZE")
            time.sleep(seconds)  # the nodes come to rest
            idle = postgres_cost(lambda: time.sleep(seconds))
            for name, load in ADVISED_LOADS.items():
                results[name].append(savings(load, seconds, idle))
    print_table(["load", "writes a second", "predicted", "measured", "verdict"],
                ([name, f"{ADVISED_LOADS[name].rate:,}",
                  *(f"{ms:.1f}" for ms in medians(one[:2] for one in rounds)),
                  "; ".join(sorted({one[2] for one in rounds}))] for name, rounds in results.items()))


# ---- the time of an answer ----

def cache_latency(clients: int, seconds: int) -> tuple[float, float]:
    report = wbbench("redis", "--servers", leader_port(), "--fill", "--send", "HINCRBY <key> n 1",
                     "--key-prefix", "t0:1", "--keys", 1000, "--clients", clients, "--seconds", seconds)
    wbclient("flush")
    return report["operations"]["p50_ms"], report["operations"]["p99_ms"]


def latencies(folder: Path, memory: str, delay_us: int,
              seconds: int) -> Iterator[tuple[str, int, float, float]]:
    script = f"\\set id {FIRST_ID} + random(0, 999)\nUPDATE direct0 SET n = n + 1 WHERE id = :id;\n"
    configure(commit_delay=delay_us)  # the wait before each sync of a commit, which others may then share
    for clients in (1, 8):
        for name, settings in (("UPDATE", ""), ("UPDATE, async", "-c synchronous_commit=off")):
            yield name, clients, *pgbench_latency(script, "-c", clients, "-T", seconds, settings=settings)
        yield "HINCRBY, on disk", clients, *cache_latency(clients, seconds)
    move_nodes(folder, memory)
    for clients in (1, 8):
        yield "HINCRBY, in memory", clients, *cache_latency(clients, seconds)


def latency(options: Options) -> None:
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
            create_tables(1)
            for name, clients, p50, p99 in latencies(folder, memory, delay_us, options.seconds):
                print(f"  {clients} clients, {name}: {p50:.2f} ms", file=sys.stderr)
                peer = [p50, 1, p99, 1] if name == "UPDATE" else times[delay_us, clients, "UPDATE"][-1]
                times[delay_us, clients, name].append([p50, p50 / peer[0], p99, p99 / peer[2]])
    print_table(["sync", "clients", "by", "p50 ms", "ratio", "p99 ms", "ratio"],
                ([f"+{key[0] // 1000} ms", str(key[1]), key[2], *medians(times[key])]
                 for key in sorted(times, key=lambda key: key[:2])))
