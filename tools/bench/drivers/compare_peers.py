"""Measures wbcache beside other write-behind caches, and beside PostgreSQL alone. Each cache has three
members on 127.0.0.1, and writes `views = views + 1` behind to a new PostgreSQL within about 2 seconds. One
Java program makes the load for all; each of its clients waits for its answer. Prints a table in Markdown.
Wants Java 25, Maven 3.10, valkey-tools (tools/install-deps --tests), and 8 GiB of memory.

systems:
  wbcache-disk    one group, HINCRBY at the leader's plain port
  wbcache-memory  the same with the data folders in /dev/shm
  hazelcast       an entry processor on a map with one synchronous backup and a MapStore
  ignite          an entry processor on an atomic cache with one synchronous backup and a CacheStore
  valkey          HINCRBY and SADD in a transaction; a primary, two replicas, and a worker that flushes
  valkey-wait     the same, and WAIT for one replica
  valkey-fsync    the same with appendfsync always, and WAITAOF for the primary and one replica
  postgresql      no cache: a prepared UPDATE

steps:
  single    1 client on 100,000 rows that the cache has in memory: writes a second, and the median latency
  warm      50 clients on those rows: writes a second, and PostgreSQL's processor time for each
  cold      50 clients on rows that the cache must first read: the same, and the 99th percentile
  kill-one  SIGKILL of the leader, the primary or else any member, under 2,000 writes a second to 10,000 rows
  kill-all  the same of all three members, which are then started again if they keep anything in files

Before the first three steps, their loads run until the JVMs are warm: until their compilers together take
under a tenth of a core. Because that is slow, a system has all its rounds before the next one starts.
The figures are medians. A rate counts answers, and PostgreSQL's time includes the whole flush. The command
fails unless the table's sum then is exactly that of the acknowledged writes.

Each kill happens once, at a random moment. When the table has stopped changing, it is compared row by row.
"Lost" is what a row lacks of its acknowledged writes. "Doubled" is what it has above all that were sent.
"""
import contextlib
import json
import os
import random
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .clusters import new_cluster
from .loads import CLIENTS
from .options import Options, Parser
from .peers import ANSWER_S, Grid, System, Valkey, Wbcache
from .postgres import database, postgres_seconds, sql
from .processes import BUILD, Failure, ROOT, machine, processor_seconds, run
from .tables import median, print_table, short
from .valkey import VALKEY

SYSTEMS: dict[str, tuple[str, type[System]]] = {
    "wbcache-disk": ("wbcache", Wbcache),
    "wbcache-memory": ("wbcache, in memory", Wbcache),
    "hazelcast": ("Hazelcast", Grid),
    "ignite": ("Ignite", Grid),
    "valkey": ("Valkey", Valkey),
    "valkey-wait": ("Valkey, WAIT", Valkey),
    "valkey-fsync": ("Valkey, fsync", Valkey),
    "postgresql": ("PostgreSQL alone", System),
}
# For each step, the heads of its columns and the names of their figures.
COLUMNS = {
    "single": {"1 client": "per_second", "median ms": "p50_ms"},
    "warm": {"warm": "per_second", "CPU us": "postgres_us"},
    "cold": {"cold": "per_second", "p99 ms": "p99_ms", "CPU us": "postgres_us"},
    "kill-one": {"lost, 1 killed": "lost"},
    "kill-all": {"lost, 3 killed": "lost"},
}
WARM_ROWS = 100_000
KILL_ROWS, KILL_CLIENTS, KILL_RATE = 10_000, 8, 2000
COMPILING_CORES_MAX = 0.1
QUIET_S = 10  # five intervals of the flush: a table that has not changed for so long gets nothing more


@dataclass(frozen=True)
class Load:
    clients: int
    cold: bool
    share_of_seconds: float


LOADS = {"single": Load(1, False, 0.5), "warm": Load(CLIENTS, False, 1), "cold": Load(CLIENTS, True, 1)}


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def compiler_seconds(pid: int) -> float:
    """The processor time of the JVM's just-in-time compilers."""
    ticks = 0
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(OSError):  # the thread has ended
            name, _, rest = (thread / "stat").read_text().rpartition(")")
            if "CompilerThre" in name:
                ticks += sum(map(int, rest.split()[11:13]))
    return ticks / os.sysconf("SC_CLK_TCK")


class Bench:
    """A started system with its clients."""

    def __init__(self, system: System, options: Options) -> None:
        self.system, self.options = system, options
        self.acknowledged = self.cold_rows_taken = 0
        self.clients = system.java(system.name)
        self.clients.answer()
        self.clients.ask("preload", WARM_ROWS)
        # One backend makes all our queries, so that its processor time can be left out.
        self.psql = system.child("psql", "psql", "-XqAt", "-v", "ON_ERROR_STOP=1", database())
        self.backend = int(self.psql.ask(
            "SET max_parallel_workers_per_gather = 0; SET jit = off; SELECT pg_backend_pid();"))

    def postgres_seconds(self) -> float:
        return postgres_seconds() - processor_seconds(self.backend)

    def compiled(self) -> tuple[float, float]:
        """The processor time of all compilers, and the clock."""
        return sum(compiler_seconds(child.pid) for child in self.system.children), time.monotonic()

    def compiling_cores(self, since: tuple[float, float]) -> float:
        seconds, now = self.compiled()
        return (seconds - since[0]) / (now - since[1])

    def run(self, load: Load, seconds: float) -> Any:
        cold_rows = self.options.rows - WARM_ROWS
        rows = (WARM_ROWS, cold_rows) if load.cold else (0, WARM_ROWS)
        self.clients.ask("start", load.clients, *rows, load.cold, 0)
        time.sleep(seconds)
        report = json.loads(self.clients.ask("stop", ANSWER_S // 2))
        if report["acknowledged"] != report["sent"] or not report["sent"]:
            raise self.clients.failure("has acknowledged {acknowledged} of {sent} writes".format(**report))
        self.acknowledged += report["acknowledged"]
        if load.cold:
            self.cold_rows_taken += report["sent"]
        if self.cold_rows_taken > cold_rows:
            raise Failure("the cold rows are used up: raise --rows")
        return report | {"per_second": report["acknowledged"] / report["seconds"]}

    def await_flush(self) -> None:
        deadline = time.monotonic() + 60
        while (stored := int(self.psql.ask("SELECT sum(views) FROM post;"))) != self.acknowledged:
            if time.monotonic() > deadline:
                raise Failure(f"{self.system.name} has acknowledged {self.acknowledged} writes, "
                              f"but PostgreSQL has {stored}")
            time.sleep(0.1)

    def warm_up(self, steps: list[str]) -> bool:
        """Returns whether the JVMs became warm in time."""
        began, cores = time.monotonic(), 1.0
        while cores >= COMPILING_CORES_MAX and time.monotonic() - began < self.options.warm_up:
            before = self.compiled()
            rates = [f"{step} {self.run(LOADS[step], 1)['per_second']:,.0f}" for step in steps]
            cores = self.compiling_cores(before)
            say(f"  warm-up: {', '.join(rates)} a second; compilers {cores:.2f} cores")
        self.await_flush()
        return cores < COMPILING_CORES_MAX

    def measure(self, step: str) -> Any:
        os.sync()  # or the files of the last run would delay the syncs of this one
        postgres, compiled = self.postgres_seconds(), self.compiled()
        report = self.run(LOADS[step], self.options.seconds * LOADS[step].share_of_seconds)
        cores = self.compiling_cores(compiled)
        self.await_flush()
        report["postgres_us"] = (self.postgres_seconds() - postgres) * 1e6 / report["acknowledged"]
        figures = ", ".join(f"{head} {short(report[name])}" for head, name in COLUMNS[step].items())
        say(f"  {figures}; compilers {cores:.2f} cores")
        return report

    def kill(self, step: str) -> str:
        """Each kill has its own rows: a cache that stores totals can repair a loss with a later write."""
        first = 0 if step == "kill-one" else KILL_ROWS
        query = (f"SELECT to_json(array_agg(views ORDER BY id)) FROM post "
                 f"WHERE id >= {first} AND id < {first + KILL_ROWS};")
        before = json.loads(self.psql.ask(query))
        victims = self.system.pids()[:1 if step == "kill-one" else None]
        self.clients.ask("start", KILL_CLIENTS, first, KILL_ROWS, False, KILL_RATE)
        time.sleep(random.uniform(2.5, 4.5))  # any moment between two flushes
        self.system.kill(victims)
        time.sleep(0.5)
        if step == "kill-one":
            self.system.fail_over()
            time.sleep(1)
            self.clients.ask("stop", ANSWER_S // 2)  # waits for the writes that a failover holds up
        else:
            self.clients.ask("stop", 0)
            self.system.restart()
        acknowledged, sent = json.loads(self.clients.ask("ledger"))

        gained: list[int] = []
        lost, changed_at = 1, time.monotonic()
        while lost and time.monotonic() < changed_at + QUIET_S:
            time.sleep(0.2)
            latest = [now - then for now, then in zip(json.loads(self.psql.ask(query)), before)]
            if latest != gained:
                gained, changed_at = latest, time.monotonic()
            lost = sum(max(0, least - count) for least, count in zip(acknowledged, gained))
        doubled = sum(max(0, count - most) for most, count in zip(sent, gained))
        say(f"  {step}: {lost:,} lost and {doubled:,} doubled of {sum(acknowledged):,} acknowledged")
        return f"{lost:,} of {sum(acknowledged):,}" + (f", {doubled:,} doubled" if doubled else "")


def create_table(rows: int) -> None:
    sql("CREATE TABLE post (id int, title text NOT NULL DEFAULT 'x', views bigint NOT NULL DEFAULT 0) "
        "WITH (fillfactor = 90)", f"INSERT INTO post (id) SELECT generate_series(0, {rows - 1})",
        "ALTER TABLE post ADD PRIMARY KEY (id)", "VACUUM ANALYZE post")


def table_row(name: str, steps: list[str], compiled: Path, options: Options) -> list[str | float | None]:
    title, kind = SYSTEMS[name]
    began = time.monotonic()
    say(f"{name}: starting")
    reports: dict[str, list[Any]] = {step: [] for step in steps}
    with new_cluster(options.rows, options.set) as folder, contextlib.ExitStack() as stack:
        create_table(options.rows)
        system = kind(name, folder, compiled, stack)
        system.start()
        bench = Bench(system, options)
        timed = [step for step in steps if step in LOADS]
        if timed and not bench.warm_up(timed):
            say("  the JVMs are not warm: raise --warm-up")
            title += " (not warm)"
        for step in timed * options.rounds:
            reports[step].append(bench.measure(step))
        for step in steps:
            if step not in LOADS and system.pids():
                reports[step].append({"lost": bench.kill(step)})
                if step != steps[-1]:
                    system.restart()
    say(f"  took {time.monotonic() - began:.0f} s")

    def cell(step: str, figure: str) -> str | float | None:
        values = [report[figure] for report in reports[step]]
        return median(values) if step in LOADS else "".join(values)
    return [title, *(cell(step, figure) for step in steps for figure in COLUMNS[step].values())]


def add_options(parser: Parser) -> None:
    parser.words("--systems", "|".join(SYSTEMS), ",".join(SYSTEMS), "in this order")
    parser.words("--steps", "|".join(COLUMNS), ",".join(COLUMNS), "always in the order above")
    parser.number("--rounds", 1, 1000, 3, "of the steps single, warm and cold")
    parser.number("--seconds", 1, 600, 3, "of each run with 50 clients; half as many with 1 client")
    parser.number("--warm-up", 0, 3600, 180, "the most seconds for the warm-up of a system")
    parser.number("--rows", 2 * WARM_ROWS, 99_999_999, 1_000_000, "in the table; each cold write uses one up")
    parser.settings()


def main(options: Options) -> None:
    if not (BUILD / "wbnode").exists():
        raise Failure(f"{BUILD} has no wbnode: build it, or name another build in WBCACHE_BUILD")
    if not VALKEY and any(SYSTEMS[name][1] is Valkey for name in options.systems):
        raise Failure("no valkey-server: run tools/install-deps --tests, or leave Valkey out of --systems")
    steps = [step for step in COLUMNS if step in options.steps]
    say(machine())
    with tempfile.TemporaryDirectory() as compiled:
        say("fetching the libraries, and compiling")
        run(ROOT / "tools/bench/peers/compile", compiled)
        rows = []
        try:
            for name in options.systems:
                rows.append(table_row(name, steps, Path(compiled), options))
        finally:
            if rows:  # a failure of a later system does not waste them
                print_table(["system", *(head for step in steps for head in COLUMNS[step])], rows, end="")
