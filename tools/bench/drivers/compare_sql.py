"""Measures wbcache beside PostgreSQL alone: the same loads from 50 clients, with 1 and with 16 statements in
flight each. Prints a table in Markdown: medians, and the medians of each round's ratios to the first row of
the same load and depth. "cores" says how many cores PostgreSQL alone would need for the load that saturates
the cache: its processor time for a write, divided by that of the busiest node or of one group's flush,
whichever is higher. That figure does not depend on how many cores this machine has.

loads:
  hot         add 1 to a counter in one of 100 rows of a mapped table
  warm        the same in 100,000 rows, which the cache has in memory
  cold        the same in all rows, of which the cache has none at the start of a run
  events      append a row
  sessions    store 100 bytes under a new key that expires
  reads       read one of the 100,000 rows by its primary key
  cold-reads  the same of all rows, of which the cache has none at the start of a run
  flush       only with --only: the flush of 200,000 events beside binary COPY, and the flush of rows

--everyday, --advice and --latency measure moderate loads instead, and print tables of their own.

PostgreSQL alone is pgbench with prepared statements, timed once all its connections are warm. Its tables are
copies without the triggers of a mapping. A pipeline is one transaction, so 16 statements share one commit.
They lock rows in ascending order, so there are no deadlocks. Only on the 100 hot rows each statement commits,
because that is faster there. "async" is synchronous_commit = off: a crash then loses acknowledged writes.
"standby" keeps the cache's promise: each commit waits for one of two standbys, whose time is not counted.

The cache is three nodes with one group, loaded by wbbench at the leader's plain port; with --groups, at the
leaders' cluster ports. Its flush age may rise to 2 s, as in the packages. The time of a run includes its
flush: it ends when PostgreSQL has all writes. "library" is the protocol of the C library, with its default,
exactly once. The command fails unless PostgreSQL has exactly the acknowledged writes of a run. It also fails
if a request is refused, as when a long run fills the dirty budget.

Both sides use one PostgreSQL. All tables fit into its buffers. No checkpoint or vacuum falls into a run, so
the WAL has no images of whole pages, unless --checkpoints or the start of the standbys has caused them. Each
round has a new cluster.
"""
import contextlib
import html
import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Generator, Iterator
from dataclasses import asdict, dataclass, field, replace
from itertools import product
from pathlib import Path
from typing import Any

from .clusters import group_status, leader_port, new_cluster, node_seconds, wbclient
from .loads import CLIENTS, FIRST_ID, wbbench
from .moderate_loads import advice, everyday, latency
from .options import Options, Parser, UsageError
from .postgres import checked, database, map_tables, postgres_seconds, sql, synchronous_standbys
from .processes import Failure, PATIENCE_S, processor_seconds, wait_until
from .tables import median, print_table

MODERATE = (everyday, advice, latency)
DEPTHS = (1, 16)
SESSION_KEYS = 10**8
SCATTER = 2654435761  # the factor of wbbench's distinct keys


# ---- the loads ----

@dataclass
class Load:
    name: str
    title: str
    keys: int  # how many numbers are drawn from
    statement: str  # of pgbench; :n is the number that was drawn
    commands: dict[str, str]  # of the cache, by their labels; <key> is the prefix and the number
    prefix: str = ""  # empty: that of the table page
    # The queries that count the writes of pgbench, and of the cache. Reads have none.
    counts: tuple[str, str] | None = None
    cold: bool = False
    new_keys: bool = False
    commits_each: bool = False  # also in a pipeline


def all_loads(rows: int) -> list[Load]:
    warm = min(rows, 100_000)
    update = "UPDATE page_sql SET visits = visits + 1 WHERE id = :n"
    select = "SELECT title, visits, likes FROM page_sql WHERE id = :n"
    hincrby = {"HINCRBY": "HINCRBY <key> visits 1"}
    hgetall = {"HGETALL": "HGETALL <key>"}

    def counters(name: str, title: str, keys: int, commands: dict[str, str]) -> Load:
        total = f"SELECT sum(visits) FROM {{}} WHERE id < {FIRST_ID + keys}"
        return Load(name, title, keys, update, commands, cold=name == "cold", commits_each=name == "hot",
                    counts=(total.format("page_sql"), total.format("page")))

    return [
        counters("hot", "counters, 100 rows", 100, hincrby),
        counters("warm", f"counters, {warm:,} rows", warm, hincrby),
        counters("cold", "counters, cold rows", rows, hincrby | {"WB.ADD": "WB.ADD <key> visits 1"}),
        Load("events", "events", rows, "INSERT INTO page_sql_view (site, usr, path) VALUES (3, :n, '/home')",
             {"XADD": "XADD views:3 * usr <key> path /home"}, prefix="1",
             counts=("SELECT count(*) FROM page_sql_view", "SELECT count(*) FROM page_view")),
        Load("reads", "reads, in memory", warm, select, hgetall),
        Load("cold-reads", "reads, cold rows", rows, select, hgetall, cold=True),
        # Last: each new mapping of a cold load has the nodes read these keys again, for their key filters.
        Load("sessions", "new sessions", SESSION_KEYS,
             "INSERT INTO session VALUES (:prefix::text || :n::text, :value, now() + interval '1 hour') "
             "ON CONFLICT (id) DO UPDATE SET data = excluded.data, expires_at = excluded.expires_at",
             {"SET NX EX": "SET <key> <value> NX EX 3600", "library": ""}, prefix="session:", new_keys=True,
             counts=("SELECT count(*) FROM session",
                     "SELECT count(*) FROM wb.entry WHERE expires_at > now()")),
    ]


def pgbench_script(load: Load, depth: int) -> str:
    draws = []
    for i in range(depth):
        if load.new_keys:  # :turn counts a client's transactions
            rank = f"(:turn * {CLIENTS} + :client_id) * {depth} + {i}"
            draws.append(f"\\set n{i} {FIRST_ID} + ({rank}) * {SCATTER} % {load.keys}")
        elif load.commits_each:
            draws.append(f"\\set n{i} random({FIRST_ID}, {FIRST_ID + load.keys - 1})")
        else:  # each statement draws from its own part of the rows, in ascending order
            low, end = (FIRST_ID + load.keys * part // depth for part in (i, i + 1))
            draws.append(f"\\set n{i} random({low}, {end - 1})")
    if load.new_keys:
        draws.append("\\set turn :turn + 1")
    statements = [load.statement.replace(":n", f":n{i}") + ";" for i in range(depth)]
    if depth > 1 and load.commits_each:
        statements = [f"BEGIN;\n{statement}\nCOMMIT;" for statement in statements]
    if depth > 1:
        statements = ["\\startpipeline", *statements, "\\endpipeline"]
    return "\n".join(draws + statements) + "\n"


# ---- the cluster ----

def wal_bytes() -> int:
    return int(sql("SELECT pg_current_wal_insert_lsn() - '0/0'"))


def create_tables(rows: int) -> None:
    for table in ("page", "page_sql"):  # free space in each page lets most updates skip the index
        sql(f"""CREATE TABLE {table} (id bigint, title text, visits bigint NOT NULL DEFAULT 0,
                    likes bigint NOT NULL DEFAULT 0) WITH (fillfactor = 90)""",
            f"INSERT INTO {table} SELECT {FIRST_ID} + i, 'page ' || i FROM generate_series(0, {rows - 1}) i",
            f"""CREATE TABLE {table}_view (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
                    site int NOT NULL, usr bigint, path text, at timestamptz NOT NULL DEFAULT now())""",
            f"ALTER TABLE {table} ADD PRIMARY KEY (id)", f"VACUUM ANALYZE {table}",
            "SET enable_seqscan = off", f"SELECT count(id) FROM {table}")  # reads the index into the buffers
    os.sync()  # or the kernel would write these files during a run
    sql("CREATE TABLE session (id text PRIMARY KEY, data bytea, expires_at timestamptz)",
        "CREATE INDEX ON session (expires_at)",
        "SELECT wb.map('views:<site>', 'page_view', appends => '{usr, path}', stamps => 'at')")


# ---- measuring ----

@dataclass
class Figures:
    """Of one run. Costs are PostgreSQL's, for each operation."""
    per_second: float
    p99_ms: float | None
    cpu_us: float
    wal_bytes: float
    notes: dict[str, float] = field(default_factory=dict)  # only for --json
    node_us: float | None = None  # of the busiest node
    cores: float | None = None


@dataclass
class Row:
    load: str
    depth: int
    client: str
    side: str  # sql, async, standby, cache or baseline
    rounds: list[Figures]

    def median(self, name: str) -> float | None:
        return median(getattr(figures, name) for figures in self.rounds)


@dataclass
class Round:
    options: Options
    folder: Path
    is_baseline: bool
    runs: int = 0
    mappings: int = 0
    servers: str = ""

    def find_leaders(self) -> None:
        self.servers = leader_port() if self.options.groups == 1 else os.environ["WBCACHE_REDIS"]

    def map_pages(self) -> None:
        """Map the table page with a new pattern, so that none of its keys is in memory."""
        if self.mappings:
            sql(f"SELECT wb.unmap('page{self.mappings}:<id>')")
        self.mappings += 1
        map_tables(f"'page{self.mappings}:<id>', 'page', '{{title, likes}}', adds => '{{visits}}'")

    def key_prefix(self, load: Load) -> str:
        """Ends with the first digit of FIRST_ID."""
        if load.new_keys:
            return f"{load.prefix}{self.runs:02}:1"
        return load.prefix or f"page{self.mappings}:1"

    def settle(self) -> None:
        if self.options.checkpoints:
            sql("CHECKPOINT")
        os.sync()  # or the files of the last run would delay the syncs of the next

    def pgbench(self, load: Load, depth: int, synchronous_commit: str) -> Figures:
        self.runs += 1
        self.settle()
        script = self.folder / "script.sql"
        script.write_text(pgbench_script(load, depth))

        def logged() -> bytes:
            return b"".join(log.read_bytes() for log in self.folder.glob(f"log{self.runs}.*"))

        def wait_for_transactions(n: int) -> None:
            wait_until("pgbench", lambda: process.poll() is not None or logged().count(b"\n") >= n)

        def sample() -> tuple[float, float, float]:
            if process.poll() is not None:
                raise Failure(f"pgbench failed: {process.communicate()[1]}")
            return time.time(), postgres_seconds(), processor_seconds(process.pid)

        command = ["pgbench", "-n", "-M", "prepared", "-c", str(CLIENTS), "-j", "2", "-T", str(PATIENCE_S),
                   "-f", str(script), "-l", "--log-prefix", f"{self.folder}/log{self.runs}", "-D", "turn=0",
                   "-D", f"prefix={load.prefix}{self.runs:02}:", "-D", "value=" + "v" * 100, database()]
        # Without a forced generic plan, each connection would plan each of its statements six times.
        settings = f"-c synchronous_commit={synchronous_commit} -c plan_cache_mode=force_generic_plan"
        with checked(load.counts and load.counts[0]) as acknowledged:
            wal = wal_bytes()
            with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True,
                                  env=os.environ | {"PGOPTIONS": settings}) as process:
                try:
                    warm_up = CLIENTS * (20 if depth == 1 else 4)
                    wait_for_transactions(warm_up)
                    begin = sample()
                    if self.options.requests:
                        wait_for_transactions(logged().count(b"\n") + self.options.requests // 4 // depth)
                    else:
                        time.sleep(self.options.seconds)
                    end = sample()
                finally:
                    process.send_signal(signal.SIGALRM)  # as when -T is over: transactions are completed
                errors = process.communicate()[1]
            # A line is: client, transaction, microseconds or "failed", script, and the time of the end.
            lines = [line.split() for line in logged().splitlines()]
            if process.returncode != 0 or not all(line[2].isdigit() for line in lines):
                raise Failure(f"pgbench failed: {errors}")
            acknowledged.append(len(lines) * depth)
            wal = wal_bytes() - wal
        timed = sorted(int(line[2]) for line in lines
                       if begin[0] < int(line[4]) + int(line[5]) / 1e6 <= end[0])
        if not timed:
            raise Failure("pgbench completed nothing in the measured time")
        seconds, postgres, generator = (b - a for a, b in zip(begin, end))
        n = len(timed) * depth
        return Figures(n / seconds, timed[len(timed) * 99 // 100] / 1000, postgres * 1e6 / n,
                       wal / acknowledged[0], {"generator_cores": generator / seconds})

    def wbbench(self, load: Load, command: str, *more: object) -> Any:
        """An empty command stands for a set of the library."""
        words: list[object] = ["--distribution", "distinct", "--expire", 3_600_000]
        if command:
            words = ["redis", "--servers", self.servers, "--warm-up", 0, "--send", command]
            words += ["--distinct"] if load.new_keys else []
            words += ["--cluster"] if self.options.groups > 1 else []
        self.runs += 1
        prefix = self.key_prefix(load)
        keys = min(load.keys, 10**7) if "--cluster" in words else load.keys  # it first sorts them by slot
        return wbbench(*words, "--clients", CLIENTS, "--keys", keys, "--key-prefix", prefix,
                       "--seed", self.runs, *more, strict=True)

    def cache(self, load: Load, depth: int, command: str) -> Figures:
        self.find_leaders()
        if load.cold:
            self.map_pages()
        self.settle()
        # The last flush writes up to all warm rows, however long the run was, and would dominate a short one.
        length = ("--seconds", self.options.seconds * (5 if load.name == "warm" else 1))
        if self.options.requests:
            length = ("--requests", self.options.requests)
        with checked(load.counts and load.counts[1]) as acknowledged:
            status, wal, postgres, nodes = group_status(), wal_bytes(), postgres_seconds(), node_seconds()
            generator = sum(os.times()[2:4])
            report = self.wbbench(load, command, "--pipeline", depth, *length)
            generator, begin = sum(os.times()[2:4]) - generator, time.monotonic() - report["seconds"]
            if load.counts:
                wbclient("flush")
            seconds = time.monotonic() - begin
            postgres, wal = postgres_seconds() - postgres, wal_bytes() - wal
            node = max(after - before for before, after in zip(nodes, node_seconds()))
            timed = report["operations" if command else "writes"]
            n = report.get("total", timed["ok"])
            acknowledged.append(n)
        after = group_status()
        return Figures(n / seconds, timed["p99_ms"], postgres * 1e6 / n, wal / n,
                       {"generator_cores": generator / report["seconds"],
                        "answers_per_second": timed["per_second"],
                        "share_loaded": (after["misses"] - status["misses"]) / n,
                        "rows_of_group_0": (after["rows_flushed"] - status["rows_flushed"]) / n},
                       node * 1e6 / n)

    def measure(self, load: Load) -> Iterator[Row]:
        if not load.prefix and not load.cold:
            self.find_leaders()
            self.wbbench(load, "HGETALL <key>", "--fill", "--seconds", 0)
        verb = load.statement.split()[0]
        for depth in DEPTHS:
            if not self.is_baseline:
                peer = self.pgbench(load, depth, "on")
                yield Row(load.title, depth, verb, "sql", [peer])
                if load.counts:
                    yield Row(load.title, depth, "async", "async", [self.pgbench(load, depth, "off")])
            for label, command in load.commands.items():
                figures = self.cache(load, depth, command)
                if self.is_baseline:
                    yield Row(load.title, depth, f"{label}, old", "baseline", [figures])
                    continue
                limit_us = max(figures.node_us or 0, figures.cpu_us / self.options.groups)
                figures.cores = peer.cpu_us / limit_us if limit_us else None
                yield Row(load.title, depth, label, "cache", [figures])

    def measure_with_standbys(self, loads: list[Load]) -> Iterator[Row]:
        """Last, since the standbys would also replay the cache's flush."""
        with synchronous_standbys(self.folder):
            # The backups have made a checkpoint. Write the images of the pages now, and not during a run.
            sql("UPDATE page_sql SET likes = likes WHERE (ctid::text::point)[1] = 10")
            for load in loads:
                for depth in DEPTHS:
                    yield Row(load.title, depth, "standby", "standby", [self.pgbench(load, depth, "on")])

    def flush(self, load: Load, command: str, count: str) -> Figures:
        """Time the flush of what a command has written while the flush was paused."""
        with checked(count) as acknowledged:
            wbclient("flush", "pause")
            self.find_leaders()
            acknowledged.append(self.wbbench(load, command, "--pipeline", 16, "--requests",
                                             self.options.requests or 200_000)["total"])
            return cost_of(group_status()["dirty_entries"],
                           lambda: wbclient("flush", "resume") + wbclient("flush"))

    def measure_flush(self, events: Load, rows: Load) -> Iterator[Row]:
        flushed = self.flush(events, events.commands["XADD"], "SELECT count(*) FROM page_view")
        n, columns = self.options.requests or 200_000, "site, usr, path, at"
        file = "'" + str(self.folder / "events").replace("'", "''") + "' (FORMAT binary)"
        sql(f"\\copy (SELECT {columns} FROM page_view LIMIT {n}) TO {file}")
        copied = cost_of(n, lambda: sql(f"\\copy page_sql_view ({columns}) FROM {file}"))
        yield Row("flush of events", 0, "binary COPY", "sql", [copied])
        yield Row("flush of events", 0, "XADD", "cache", [flushed])
        for label, column in (("without adds", "likes"), ("with adds", "visits")):
            figures = self.flush(rows, f"HINCRBY <key> {column} 1", f"SELECT sum({column}) FROM page")
            yield Row("flush of rows", 0, label, "cache", [figures])

    def measure_all(self) -> Generator[Row, None, None]:
        create_tables(self.options.rows)
        self.map_pages()
        loads = {load.name: load for load in all_loads(self.options.rows)}
        chosen = [load for name, load in loads.items() if not self.options.only or name in self.options.only]
        for load in chosen:
            yield from self.measure(load)
        if self.is_baseline:
            return
        if "flush" in self.options.only:
            yield from self.measure_flush(loads["events"], loads["warm"])
        writes = [load for load in chosen if load.counts]
        if writes and not self.options.no_standbys:
            yield from self.measure_with_standbys(writes)


def cost_of(rows: int, write: Callable[[], object]) -> Figures:
    wal, postgres, begin = wal_bytes(), postgres_seconds(), time.monotonic()
    write()
    return Figures(rows / (time.monotonic() - begin), None, (postgres_seconds() - postgres) * 1e6 / rows,
                   (wal_bytes() - wal) / rows)


def measure_rounds(options: Options) -> list[Row]:
    rows: dict[tuple[str, int, str], Row] = {}
    for i, wbnode in product(range(options.rounds), [None, options.baseline] if options.baseline else [None]):
        print(f"round {i + 1} of {options.rounds}", file=sys.stderr)
        with (new_cluster(options.rows, [] if wbnode else options.set, options.groups, wbnode) as folder,
              contextlib.closing(Round(options, folder, wbnode is not None).measure_all()) as measured):
            for row in measured:
                depth = f", {row.depth} in flight" if row.depth else ""
                rate = row.rounds[0].per_second
                print(f"  {row.load}{depth}, {row.client}: {rate:,.0f} a second", file=sys.stderr)
                key = row.load, row.depth, row.client
                rows.setdefault(key, replace(row, rounds=[])).rounds += row.rounds
    return list(rows.values())


# ---- the table ----

def ratio(row: Row, peer: Row, name: str) -> float | None:
    pairs = [(getattr(a, name), getattr(b, name)) for a, b in zip(row.rounds, peer.rounds)]
    return median(a / b for a, b in pairs) if all(b for _, b in pairs) else None


def by_load(rows: list[Row]) -> dict[tuple[str, int], list[Row]]:
    """The rows that are compared with each other; the first is the peer."""
    groups: dict[tuple[str, int], list[Row]] = {}
    for row in rows:
        groups.setdefault((row.load, row.depth), []).append(row)
    return groups


def table_rows(rows: list[Row]) -> Iterator[list[str | float | None]]:
    for (load, depth), group in by_load(rows).items():
        peer = group[0]
        for row in group:
            cells = []
            for name in ("per_second", "p99_ms", "cpu_us"):
                cells += [row.median(name), None if row is peer else ratio(row, peer, name)]
            wal = None if peer.client == "SELECT" else row.median("wal_bytes")
            title = [load, str(depth or "")] if row is peer else ["", ""]
            yield [*title, row.client, *cells, wal, row.median("node_us"), row.median("cores")]


# ---- the chart ----

# The chart has no background, and these colors can be read on white and on black.
COLORS = {"cache": "#2f81f7", "sql": "#cc7a1a", "standby": "#8b949e"}
LEGEND = {"cache": "wbcache, including its flush", "sql": "PostgreSQL alone",
          "standby": "PostgreSQL with a synchronous standby, as safe as wbcache"}
HEADING = ' font-size="13" font-weight="bold"'
CHART_WIDTH, LABEL_WIDTH, PANEL_WIDTH, BAR_WIDTH, BAR_STEP = 810, 185, 310, 185, 12


def svg_text(x: float, y: float, words: str, attributes: str = "") -> str:
    return f'<text x="{x:.0f}" y="{y:.0f}"{attributes}>{html.escape(words)}</text>'


def svg_bar(x: float, y: float, width: float, side: str) -> str:
    return f'<rect x="{x:.0f}" y="{y:.0f}" width="{width:.1f}" height="9" fill="{COLORS[side]}"/>'


def svg_bars(x: int, y: int, rows: list[Row]) -> Iterator[str]:
    rates = [row.median("per_second") or 0 for row in rows]
    for i, (row, rate) in enumerate(zip(rows, rates)):
        width, top = BAR_WIDTH * rate / max(rates), y + i * BAR_STEP
        yield svg_bar(x, top, width, row.side)
        if row.side == "cache":  # the first bar; the second is PostgreSQL alone
            words = f"{rate:,.0f} ({rate / rates[1]:.1f}×)"
            yield svg_text(x + width + 5, top + 8, words, f' fill="{COLORS["cache"]}" font-weight="bold"')
        else:
            yield svg_text(x + width + 5, top + 8, f"{rate:,.0f}")


def chart(rows: list[Row]) -> str:
    """One line for each command of the cache, and one panel for each depth."""
    groups = by_load(rows)
    parts = []
    for x, side in zip((0, 215, 365), LEGEND):
        parts += [svg_bar(x, 5, 9, side), svg_text(x + 14, 14, LEGEND[side], ' font-size="13"')]
    for i, depth in enumerate(DEPTHS):
        heading = "without a pipeline" if depth == 1 else f"{depth} in a pipeline"
        parts.append(svg_text(LABEL_WIDTH + i * PANEL_WIDTH, 42, heading, HEADING))
    y = 52
    for row in rows:
        if row.side != "cache" or row.depth != DEPTHS[0] or row.client == "library":
            continue
        peers = [peer for peer in groups[row.load, row.depth] if peer.side in ("sql", "standby")]
        parts += [svg_text(0, y + 9, row.load, HEADING),
                  svg_text(0, y + 22, f"{row.client} or {peers[0].client}")]
        for i, depth in enumerate(DEPTHS):
            group = groups[row.load, depth]
            bars = [other for other in group if other.client == row.client]
            bars += [peer for peer in group if peer.side in ("sql", "standby")]
            parts += svg_bars(LABEL_WIDTH + i * PANEL_WIDTH, y, bars)
        y += (len(peers) + 2) * BAR_STEP - 2
    parts += [svg_text(0, y + 8, f"Operations a second from {CLIENTS} clients, all on one machine. "
                       "Medians. Each group has its own scale."),
              svg_text(0, y + 22, "Cold rows are not in the cache. SQL commits once a pipeline, or 16 times "
                       "where that is faster.")]
    return "\n".join([
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{CHART_WIDTH}" viewBox="0 0 {CHART_WIDTH} {y + 28}"',
        '     font-family="Helvetica, Arial, sans-serif" font-size="11" fill="#727b86" role="img">',
        "<title>Operations a second: wbcache beside PostgreSQL alone</title>",
        *(part if len(part) <= 110 else part.replace(">", "\n>", 1) for part in parts), "</svg>", ""])


# ---- the command line ----

def add_options(parser: Parser) -> None:
    parser.add("--only", metavar="LOAD", action="append", default=[], help="may be repeated",
               choices=[*(load.name for load in all_loads(0)), "flush"])
    for mode in MODERATE:
        parser.add(f"--{mode.__name__}", action="store_true", help=mode.__doc__)
    parser.number("--rounds", 1, 1000, 3, "in each round all loads take turns (a round takes five minutes)")
    parser.number("--seconds", 1, 60, 2,
                  "of each run; the cache's runs of the load warm take five times as long")
    parser.number("--requests", 1000, 99_999_999, None,
                  "instead: so many in each run of the cache, and about a quarter by pgbench")
    parser.number("--rows", 1000, 99_999_999, 2_000_000, "in the table of counters")
    parser.settings()
    parser.number("--groups", 1, 64, 1, "of the cache")
    parser.add("--checkpoints", action="store_true", help="begin each run right after a checkpoint")
    parser.add("--no-standbys", action="store_true", help="leave the rows `standby` out")
    parser.add("--baseline", metavar="WBNODE", type=lambda name: Path(name).resolve(),
               help="in each round, also measure the cache with this program, as `old`; without --set")
    parser.add("--json", action="store_true", help="print the figures of each round as JSON, not the table")
    parser.add("--chart", metavar="FILE", type=Path, help="also draw the rates into this SVG file")
    parser.add("--from-json", metavar="FILE", type=Path, help="measure nothing: read what --json printed")


def read_rows(path: Path) -> list[Row]:
    try:
        return [Row(**row | {"rounds": [Figures(**figures) for figures in row["rounds"]]})
                for row in json.loads(path.read_text())["rows"]]
    except (ValueError, KeyError, TypeError) as error:
        raise Failure(f"{path} is not what --json prints") from error


def main(options: Options) -> None:
    modes = [mode for mode in MODERATE if getattr(options, mode.__name__)]
    if modes and (options.only or options.json or options.chart):
        raise UsageError("--everyday, --advice and --latency go with none of --only, --json, --chart")
    if options.chart and not options.chart.parent.is_dir():
        raise UsageError(f"--chart: {options.chart.parent} is no folder")
    for mode in modes:
        mode(options)
    if not modes:
        rows = read_rows(options.from_json) if options.from_json else measure_rounds(options)
        if options.json:
            print(json.dumps({"rows": [asdict(row) for row in rows]}))
        else:
            print_table(["load", "in flight", "by", "a second", "ratio", "p99 ms", "ratio", "CPU us", "ratio",
                         "WAL bytes", "node us", "cores"], table_rows(rows), end="")
        if options.chart:
            options.chart.write_text(chart(rows), encoding="utf-8")
