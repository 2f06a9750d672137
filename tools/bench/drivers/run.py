"""For docs/internals/measurements.md: starts a local cluster of its own, runs wbbench over it, and,
on the same PostgreSQL in the same run, PostgreSQL alone with one upsert a transaction (pgbench) as the
peer. Prints two tables in Markdown. Writes are sent as the library sends them by default: exactly once.
"""
import contextlib
import re
import shutil
import time
from collections.abc import Iterator
from itertools import product
from pathlib import Path
from typing import Any

from .clusters import cluster, leader_port, node_pids, started_cluster, wbclient
from .loads import pgbench, wbbench
from .options import Options, Parser
from .postgres import sql
from .processes import BUILD, background, machine, resident_mb, run, wait_until
from .tables import low_medians, print_table
from .valkey import CLI, VALKEY, ask, valkeys

HOSTILE = {
    "none": "",
    "endless loop": 'while true do redis.call("incr", KEYS[1]) end',
    "endless string": 'local s = "x" while true do s = s .. s end',
    "endless pattern": 'return ("a"):rep(99):find(("a*"):rep(99) .. "b")',
    "deep recursion": "local function f() return 1 + f() end f()",
    "huge reply": 'local s, t = ("x"):rep(1e6), {} for i = 1, 1000 do t[i] = s end return t',
}
UPSERT = """\\set k random(0, 99999)
insert into peer values (decode(lpad(:k::text, 16, '0'), 'escape'), decode(repeat('v', 100), 'escape'), :k)
on conflict (key) do update set value = excluded.value, version = excluded.version;"""


def library_rows(options: Options) -> Iterator[list[str]]:
    wbbench("--requests", 200_000, "--clients", 50, "--pipeline", 16)  # the keys exist from here on
    for kind, clients, pipeline in product(("writes", "reads"), ("1", "50", "500"), ("1", "16")):
        runs = [wbbench("--seconds", options.seconds, "--clients", clients, "--pipeline", pipeline,
                        "--ratio", int(kind == "reads"))[kind] for _ in range(options.runs)]
        yield [kind, clients, pipeline,
               *low_medians(runs, per_second=0, p50_ms=2, p99_ms=2, p999_ms=1, max_ms=1)]


def upsert_rows(seconds: int) -> Iterator[list[str]]:
    if not shutil.which("pgbench"):
        print("\nbench: no pgbench, so no peer (Debian: postgresql-contrib or postgresql)")
        return
    sql("CREATE TABLE peer (key bytea PRIMARY KEY, value bytea, version bigint)")
    for clients in (1, 50):
        rate = pgbench([UPSERT], "-c", clients, "-T", seconds)
        yield ["upserts", str(clients), f"{rate:.0f}", f"{1000 * clients / rate:.3f}"]


def memory_rows(keys: int) -> Iterator[list[str]]:
    def row(name: str, empty: float, pids: list[int]) -> list[str]:
        full = max(map(resident_mb, pids))
        return [name, f"{empty:.1f}", f"{full:.1f}", f"{(full - empty) * 1e6 / keys:.0f}"]

    empty = max(map(resident_mb, node_pids()))
    wbbench("--fill", "--keys", keys, "--pipeline", 16, "--ratio", 1, "--requests", 1)
    yield row("wbnode, right after the writes", empty, node_pids())
    wait_until("the end of retention",
               lambda: not re.search('"(dirty_bytes|retained)": ?[1-9]', wbclient("--json", "status")))
    time.sleep(10)  # see node_release_memory
    yield row("wbnode, when retention has ended", empty, node_pids())
    if not VALKEY:
        print("\nbench: no Valkey, so no peer (Debian: valkey-tools)")
        return
    with valkeys(1) as (address, pids):
        empty = resident_mb(pids[0])
        ask(address, "--pipe", given="".join(
            f"*3\r\n$3\r\nSET\r\n$16\r\nkey:{i:012}\r\n$100\r\nv{i:099}\r\n" for i in range(keys)))
        yield row("Valkey without persistence", empty, pids)


def beside_script(command: str, script: str, seconds: int) -> Any:
    """The figures of 10 clients, while another one sends the script again and again."""
    leader = leader_port("REDIS")
    hostile = (CLI, "-u", f"redis://{leader}", "-r", -1, "eval", script, 1, "hostile")
    with background(*hostile) if script else contextlib.nullcontext():
        report = wbbench("redis", "--cluster", "--seconds", seconds, "--clients", 10, "--command", command)
    ask(leader, "script", "kill")
    return report["operations"]


def script_rows(options: Options) -> Iterator[list[str]]:
    wbbench("redis", "--cluster", "--fill", "--seconds", 0)
    for command in ("get", "set"):
        rounds = [[beside_script(command, script, options.seconds) for script in HOSTILE.values()]
                  for _ in range(options.runs)]
        for name, *runs in zip(HOSTILE, *rounds):
            yield [command.upper(), name, *low_medians(runs, per_second=0, p99_ms=2, p999_ms=2, max_ms=2)]


def print_flush(folder: Path, options: Options) -> None:
    command = (BUILD / "wbbench", "flush", "--runs", options.runs, "--keys", options.keys, "--table", 5000)
    if options.quick:
        print(run(*command, "--only-table"))
        return
    print(run(*command, "--drain", 10 * options.keys))
    cluster(folder, "stop")
    cluster(folder, "start", "--set", "flush.table_batch_rows=5000")
    print("With flush.table_batch_rows = 5000:\n\n" + run(*command))


def add_options(parser: Parser) -> None:
    parser.number("--seconds", 1, 86_400, 5, "of each run")
    parser.number("--runs", 1, 9999, 3, "each figure is the median of so many")
    parser.add("--flush", action="store_true", help="how fast the flush writes into wb.entry and a mapped "
               "table, beside a hand-written\nbatch upsert; and the drain of ten times as many dirty keys")
    parser.add("--memory", action="store_true", help="resident memory of a node for each key, beside Valkey")
    parser.number("--keys", 1, 10**9, 100_000, "of --flush and --memory")
    parser.add("--quick", action="store_true", help="of --flush only the mapped table, with default settings")
    parser.add("--scripts", action="store_true", help="what hostile Lua scripts cost other clients")


def main(options: Options) -> None:
    roomy = ["flush.retention_s=5", f"limits.memory_max={2**31 + options.keys * 200}"]
    with started_cluster(roomy if options.memory else [], "--groups", 1 if options.scripts else 3) as folder:
        print(machine() + "\n")
        if options.memory:
            print_table([f"{options.keys} keys of 16 + 100 bytes", "MB without keys", "MB with them",
                         "more bytes a key"], memory_rows(options.keys))
        elif options.flush:
            print_flush(folder, options)
        elif options.scripts:
            print_table(["10 clients", "hostile script", "operations/s", "p99 ms", "p99.9", "max"],
                        script_rows(options))
        else:
            print_table(["100-byte values, 100000 keys", "clients", "pipeline", "operations/s", "p50 ms",
                         "p99", "p99.9", "max"], library_rows(options))
            print_table(["PostgreSQL alone, one upsert a transaction", "clients", "transactions/s",
                         "mean ms"], upsert_rows(options.seconds))
