"""Measures what more nodes bring, on one machine. For each size a cluster is born with three nodes and three
groups, and is scaled to as many groups as it has nodes. Prints a table in Markdown.

columns:
  busiest   processor time of the busiest node at 12,000 SET a second, which come in bursts of 100
  SET, GET  a second, on 10,000 keys with pipelines of 500, while a cgroup gives each node 1 ms in 10.
            This needs the right to make cgroups with the cpu controller; without it the columns are empty
  fullest   cache_bytes of the fullest node, after --keys keys were written and their retention has ended

Each column is followed by its ratio to the first size. Rates and times are medians of the rounds. The nodes
have flush.retention_s = 2.
"""
import contextlib
import sys
import time
from functools import partial
from pathlib import Path

from .clusters import cluster, cluster_status, node_pids, node_seconds, started_cluster, wbclient
from .loads import wbbench
from .options import Options, Parser, number_from
from .processes import wait_until
from .tables import median, print_table

PERIOD_US, QUOTA_US = 10_000, 1_000
CGROUPS = Path("/sys/fs/cgroup")
load = partial(wbbench, "redis", "--cluster")


def busiest_share(seconds: int) -> float:
    before, began = node_seconds(), time.monotonic()
    load("--rate", 12000, "--pipeline", 100, "--clients", 36, "--warm-up", 0, "--seconds", seconds)
    used = max(new - old for new, old in zip(node_seconds(), before))
    return 100 * used / (time.monotonic() - began)


def hold_to_share(stack: contextlib.ExitStack, pid: str) -> None:
    """Put the process into a cgroup of its own, until the stack ends."""
    version_1 = (CGROUPS / "cpu/cpu.cfs_quota_us").exists()
    root = CGROUPS / "cpu" if version_1 else CGROUPS
    lines = [line.split(":", 2) for line in Path(f"/proc/{pid}/cgroup").read_text().splitlines()]
    old = next(path for _, kinds, path in lines if ("cpu" if version_1 else "") in kinds.split(","))
    group = root / f"wbcache-{pid}"
    group.mkdir()
    stack.callback(group.rmdir)
    if version_1:
        (group / "cpu.cfs_period_us").write_text(str(PERIOD_US))
        (group / "cpu.cfs_quota_us").write_text(str(QUOTA_US))
    else:
        (group / "cpu.max").write_text(f"{QUOTA_US} {PERIOD_US}")
    (group / "cgroup.procs").write_text(pid)
    stack.callback((root / old.lstrip("/") / "cgroup.procs").write_text, pid)


def rates_with_shares(seconds: int, rounds: int) -> list[float | None]:
    with contextlib.ExitStack() as stack:
        try:
            for pid in node_pids():
                hold_to_share(stack, str(pid))
        except OSError as error:
            print(f"compare-scale: no rates, because no cgroup can be made: {error}", file=sys.stderr)
            return [None, None]
        words = ("--pipeline", 500, "--clients", 2 * len(node_pids()), "--keys", 10000, "--seconds", seconds)
        rates = [median(load("--command", command, *words)["per_second"] for _ in range(rounds))
                 for command in ("set", "get")]
    return rates


def fullest_megabytes(keys: int) -> float:
    load("--keys", keys, "--fill", "--seconds", 0)
    wbclient("flush")
    wait_until("the end of retention", lambda: all(g["retained"] == 0 for g in cluster_status()["groups"]))
    return float(max(node["cache_bytes"] for node in cluster_status()["nodes"])) / 1e6


def measure(nodes: int, options: Options) -> list[float | None]:
    with started_cluster(["sole_writer=true", "flush.retention_s=2"], "--zones", 3) as folder:
        if nodes > 3:
            cluster(folder, "grow", nodes)
            cluster(folder, "scale", nodes)
        load("--fill", "--seconds", 0)
        wbclient("flush")
        busiest = median(busiest_share(options.seconds) for _ in range(options.rounds))
        rates = rates_with_shares(options.seconds, options.rounds)
        return [busiest, *rates, fullest_megabytes(options.keys)]


def add_options(parser: Parser) -> None:
    parser.add("--nodes", metavar="N", type=number_from(3, 18), nargs="+", default=[3, 6, 9, 12],
               help="the sizes (default 3 6 9 12); each node takes a tenth of a core")
    parser.number("--keys", 100_000, 5_000_000, 1_000_000, "for the last column")
    parser.number("--seconds", 1, 60, 3, "of each run")
    parser.number("--rounds", 1, 1000, 3, "")


def main(options: Options) -> None:
    results = [measure(nodes, options) for nodes in options.nodes]
    rows = []
    for nodes, figures in zip(options.nodes, results):
        row: list[str | float | None] = [str(nodes)]
        for figure, first in zip(figures, results[0]):
            row += [figure, figure / first if figure and first else None]
        rows.append(row)
    print_table(["nodes", "busiest, % of a core", "", "SET/s", "", "GET/s", "", "fullest, MB", ""], rows)
