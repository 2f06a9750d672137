"""Side by side, the same load over the Redis protocol (wbbench redis), one system at a time:
  (a) our cluster of three nodes: a write is on a quorum's disks when it is acknowledged; it flushes to
      PostgreSQL meanwhile. (a1) has one group, (a3) three
  (b) three valkey-servers, a primary and two replicas, appendfsync always, and WAITAOF 1 1 behind each SET:
      in the same write, and, without a pipeline, also when the SET was answered; the better one counts
  (c) one valkey-server with appendfsync always
  (d) one valkey-server without persistence
Prints two tables in Markdown: what was measured (medians), and our ratios beside the bars. Processor time
is that of all servers of a system, without PostgreSQL. EVAL is a rate limiter's script.
Takes about 35 * runs * (seconds + 1) seconds. Wants valkey-tools (tools/install-deps --tests).
"""
import os
import re
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from functools import partial
from itertools import product
from typing import Any, TextIO

from .clusters import node_pids, started_cluster
from .loads import wbbench
from .options import Options, Parser, UsageError
from .postgres import sql
from .processes import machine, run, wait_until
from .tables import low_medians, print_table
from .valkey import DURABLE, ask, valkeys

KEYS = 100_000
# The command, the clients, the pipeline; and the other way in which (b) can wait for its logs.
LOADS = [("set", 50, 1, "after"), ("set", 50, 16, "burst"), ("set", 1, 1, "after"),
         ("eval", 50, 1, ""), ("eval", 50, 16, ""), ("get", 50, 1, ""), ("get", 50, 16, "")]
LABELS_OF_B = {"set": "SET + WAITAOF in one write", "after": "SET, then WAITAOF", "get": "GET",
               "burst": "16 SETs + one WAITAOF", "eval": "EVAL + WAITAOF in one write"}
RAW = "per_second p50_ms p99_ms p999_ms max_ms ok seconds servers PostgreSQL generator moved".split()
ROWS_WRITTEN = "SELECT n_tup_ins + n_tup_upd FROM pg_stat_user_tables WHERE relid = 'wb.entry'::regclass"


class Comparison:
    def __init__(self, options: Options, raw: TextIO) -> None:
        self.options, self.raw = options, raw
        # The figures of each run, by system, operation, clients and pipeline.
        self.runs: dict[tuple[str, str, int, int], list[dict[str, float]]] = {}
        self.flush_rates: list[float] = []
        self.versions: dict[str, str] = {}
        self.config = ""

    def record(self, key: tuple[str, str, int, int], report: Any) -> None:
        seconds = {"PostgreSQL": 0} | report["cpu_seconds"]
        figures = report | report["operations"] | seconds
        figures |= {f"{name}_us": used * 1e6 / max(figures["ok"], 1) for name, used in seconds.items()}
        figures["cores"] = seconds["generator"] / report["seconds"]
        self.runs.setdefault(key, []).append(figures)
        print(len(self.runs[key]), *key, *map(figures.get, RAW), sep="\t", file=self.raw)

    def measure_loads(self, side: str, bench: Callable[..., Any], pids: list[int]) -> None:
        for command, clients, pipeline, other_way in LOADS:
            if command not in self.options.commands:
                continue
            if self.options.tls and (command == "eval" or clients == 1):
                continue
            words = ["--command", command, *(["--key-prefix", "calls:"] if command == "eval" else [])]
            if (command, pipeline) == ("eval", 1):  # no system has to look for the counters in a database
                bench(*words, "--fill", "--seconds", 0)
            ways = {command: ["--wait-aof"] if side[0] == "b" and command != "get" else []}
            if side == "b" and other_way and not self.options.tls:
                ways[other_way] = [f"--wait-aof={other_way}"]
            for way, wait in ways.items():
                self.record((side, way, clients, pipeline), bench(
                    *words, *wait, "--clients", clients, "--pipeline", pipeline, "--seconds",
                    self.options.seconds, "--cpu", "servers=" + ",".join(map(str, pids)), strict=True))

    def measure_system(self, system: str, pem: str) -> None:
        side = system + ("+tls" if pem else "")
        os.environ["WBCACHE_TLS_CA"] = pem
        bench = partial(wbbench, "redis", "--keys", KEYS, *(["--tls-ca", pem] if pem else []))
        if system[0] != "a":
            with valkeys(3 if system == "b" else 1, *(DURABLE if system != "d" else ()), pem=pem) as servers:
                address, pids = servers
                bench("--servers", address, "--fill", "--seconds", 0)
                self.measure_loads(side, partial(bench, "--servers", address), pids)
                self.versions.update(re.findall(r"(valkey)_version:(.*)", ask(address, "info", pem=pem)))
            return
        tls = ["tls.mode=required", f"tls.certificate={pem}", f"tls.key={pem}", f"tls.ca={pem}"]
        with started_cluster((tls if pem else []) + self.options.set, "--groups", system[1:]) as folder:
            node = partial(ask, os.environ["WBCACHE_REDIS"].split(",")[0], pem=pem)
            bench("--cluster", "--fill", "--seconds", 0)
            leaders = min(int(system[1:]), 3)
            wait_until("spread leaders", lambda: node("cluster", "nodes").count("master ") == leaders, 60)
            before, began = int(sql(ROWS_WRITTEN)), time.monotonic()
            postgres = "PostgreSQL=" + os.environ["WBCACHE_PG_PID"]
            self.measure_loads(side, partial(bench, "--cluster", "--cpu", postgres), node_pids())
            self.flush_rates.append((int(sql(ROWS_WRITTEN)) - before) / (time.monotonic() - began))
            self.config = (folder / "cluster/node-1.conf").read_text()
            self.versions.update(re.findall(r"(wbcache)_version:(.*)", node("info", "server")),
                                 PostgreSQL=sql("SHOW server_version"))

    def print_conditions(self) -> None:
        ages = re.findall(r"(?m)^ *age_ms = (.*)", self.config) or ["by default (wbnode.conf.example)"]
        sections = " ".join(re.findall(r"(?ms)^(?:flush|raft|redis|limits) \{.*?^}", self.config))
        print(f"{machine()}, {run('stat', '-f', '-c', '%T', tempfile.gettempdir()).strip()}")
        print("Load average now:", *(f"{load:.2f}" for load in os.getloadavg()))
        print("Versions:", ", ".join(map(" ".join, self.versions.items())))
        print("(a): 3 nodes, flush.age_ms", ages[-1])
        print("Changed settings:", " ".join(sections.split()) or "none")
        print(f"PostgreSQL wrote {statistics.median_low(self.flush_rates):.0f} rows/s meanwhile")
        print(f"Load: {KEYS} keys, 100-byte values; {self.options.seconds} s after 1 s; "
              f"medians of {self.options.runs} runs\n")
        if moved := sum(figures["moved"] for runs in self.runs.values() for figures in runs):
            print(f"({moved} MOVED were followed.)\n")

    def rows(self) -> Iterator[list[str]]:
        for command, clients, pipeline, other_way in sorted(LOADS, key=lambda load: load[0] == "eval"):
            for (side, way, *shape), runs in self.runs.items():
                if way in (command, other_way) and shape == [clients, pipeline]:
                    yield [f"({side})", LABELS_OF_B[way] if side == "b" else way.upper(), *map(str, shape),
                           *low_medians(runs, per_second=0, p50_ms=3, p99_ms=2, p999_ms=1, max_ms=1),
                           *low_medians(runs, servers_us=2),
                           *(low_medians(runs, PostgreSQL_us=2) if side[0] == "a" else [""]),
                           *low_medians(runs, generator_us=2, cores=2)]

    def tls_rows(self) -> Iterator[list[str]]:
        for (side, way, clients, pipeline), plain in self.runs.items():
            if secure := self.runs.get((side + "+tls", way, clients, pipeline)):
                rates, p99, cpu, cores = zip(*(
                    low_medians(r, per_second=0, p99_ms=2, servers_us=2, cores=2) for r in (plain, secure)))
                yield [f"({side})", LABELS_OF_B[way] if side == "b" else way.upper(), str(pipeline), *rates,
                       f"{int(rates[1]) / int(rates[0]):.2f}", *p99, *cpu, *cores]

    def bars(self, side: str) -> Iterator[list[str]]:
        for title, command, clients, pipeline, other, figure, bar in (
                ("pipeline 1, processor time", "set", 50, 1, "c", "servers_us", 1.3 if side == "a1" else 1.8),
                ("pipeline 1", "set", 50, 1, "b", "per_second", 2.5),
                ("pipeline 1", "set", 50, 1, "c", "per_second", 0.6),
                ("pipeline 16", "set", 50, 16, "b", "per_second", 10),
                ("pipeline 16", "set", 50, 16, "c", "per_second", 0.5),
                ("one client alone, p50", "set", 1, 1, "b", "p50_ms", 0.8),
                ("pipeline 1", "get", 50, 1, "d", "per_second", 1.2),
                ("pipeline 16", "get", 50, 16, "d", "per_second", 1.2)):
            ours, theirs, after = ([one[figure] for one in self.runs.get((*by, clients, pipeline), [])]
                                   for by in ((side, command), (other, command), (other, "after")))
            if not theirs:
                continue
            better, bound = (max, "least") if figure == "per_second" else (min, "most")
            theirs = better(theirs, after or theirs, key=statistics.median_low)
            ratio = statistics.median_low(ours) / statistics.median_low(theirs)
            singles = [a / b for a, b in zip(ours, theirs)]
            verdict = "met" if better(ratio, bar) == ratio else "missed"
            yield [f"({side})", f"{command.upper()}, {title}", f"at {bound} {bar} x ({other})",
                   f"{ratio:.2f}", f"{min(singles):.2f} to {max(singles):.2f}", verdict]


def add_options(parser: Parser) -> None:
    tls = "--tls" in sys.argv
    parser.add("--tls", action="store_true", help="instead: each system without and with TLS, also between "
               "its servers.\nTakes two minutes with its defaults: --seconds 2 --runs 1 --groups 3")
    parser.number("--seconds", 1, 9999, 2 if tls else 5, "of each measurement, after 1 s that does not count")
    parser.number("--runs", 1, 9999, 1 if tls else 3, "for the medians; in each run the systems take turns")
    parser.words("--groups", "[1-9][0-9]{0,3}", "3" if tls else "1,3", "one cluster for each number")
    parser.words("--systems", "[a-d]", "a,b,c,d", "only some of them; a is needed")
    parser.words("--commands", "set|get|eval", "set,get,eval", "only some of them")
    parser.settings()
    parser.add("--raw", metavar="FILE", help="also write each run's figures there, separated by tabs")


def main(options: Options) -> None:
    if "a" not in options.systems:
        raise UsageError("--systems wants a, and any of b, c and d")
    ours = [f"a{groups}" for groups in options.groups]
    systems = ours + [system for system in "bcd" if system in options.systems]
    with tempfile.NamedTemporaryFile() as file, open(options.raw or os.devnull, "w", buffering=1) as raw:
        comparison = Comparison(options, raw)
        if options.tls:  # all servers share one file with a key and its certificate
            run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc",
                "-subj", "/CN=bench", "-addext", "subjectAltName=IP:127.0.0.1",
                "-keyout", file.name, "-out", file.name)
        for i, system, pem in product(range(options.runs), systems, ["", file.name] if options.tls else [""]):
            print(f"run {i + 1} of {options.runs}: ({system}{'+tls' if pem else ''})", file=sys.stderr)
            comparison.measure_system(system, pem)
    comparison.print_conditions()
    if options.tls:
        print_table(["system", "operation", "pipeline", "operations/s", "with TLS", "ratio", "p99 ms",
                     "with TLS", "servers, CPU us each", "with TLS", "generator, cores", "with TLS"],
                    comparison.tls_rows())
        return
    print_table(["system", "operation", "clients", "pipeline", "operations/s", "p50 ms", "p99 ms", "p99.9 ms",
                 "max ms", "servers, CPU us each", "PostgreSQL", "generator", "generator, cores"],
                comparison.rows())
    print_table(["system", "beside the others", "bar", "medians", "single runs", ""],
                (row for side in ours for row in comparison.bars(side)))
