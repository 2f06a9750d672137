"""What the plain port costs: redis-benchmark with 50 clients against one cluster with one group, at the
leader's cluster port, at the plain ports of the leader and a follower, and behind HAProxy in round robin.
Prints a table in Markdown: the cluster port's median rate, and the median of each round's ratios to it.
Wants redis-tools and haproxy (tools/install-deps --tests).
"""
import os
import shutil

from .clusters import group_status, leader_port, started_cluster
from .loads import CLIENTS
from .options import Options, Parser
from .processes import background, listens, run, wait_until
from .tables import medians, print_table


def rate(address: str, command: str, pipeline: int, requests: int) -> float:
    """redis-benchmark fails at the first error reply."""
    host, port = address.split(":")
    report = run("redis-benchmark", "-h", host, "-p", port, "-t", command, "-P", pipeline, "-n", requests,
                 "-c", CLIENTS, "-r", 100_000, "-d", 100, "--csv")
    return float(report.splitlines()[1].split('"')[3])


def row(targets: list[str], command: str, pipeline: int, options: Options) -> list[str]:
    requests = options.requests * (4 if pipeline > 1 else 1) * (3 if command == "get" else 1)
    rounds = []
    for i in range(options.rounds):
        rates = {at: rate(at, command, pipeline, requests) for at in targets[i % 4:] + targets[:i % 4]}
        rounds.append([rates[targets[0]], *(rates[at] / rates[targets[0]] for at in targets[1:])])
    first, *ratios = medians(rounds)
    return [command.upper(), str(pipeline), f"{first:.0f}", *(f"{ratio:.2f}" for ratio in ratios)]


def add_options(parser: Parser) -> None:
    parser.number("--rounds", 1, 99_999_999, 8, "in each the four take turns, beginning with another one")
    parser.number("--requests", 1, 99_999_999, 40_000, "of each run; four times as many with a pipeline")


def main(options: Options) -> None:
    with started_cluster(["raft.spread_stable_ms=0"], "--groups", 1) as folder:  # the leader stays
        leader, plain = group_status()["leader_id"] - 1, os.environ["WBCACHE_REDIS_PLAIN"].split(",")
        proxy = "127.0.0.2:" + plain[leader].split(":")[1]  # the leader's port, on another loopback address
        (folder / "haproxy.cfg").write_text(
            f"listen wbcache\nbind {proxy}\nmode tcp\nbalance roundrobin\n"
            "timeout connect 60s\ntimeout client 60s\ntimeout server 60s\n"
            + "".join(f"server node{i} {address}\n" for i, address in enumerate(plain)))
        targets = [leader_port("REDIS"), plain[leader], plain[leader - 2], proxy]
        with background(shutil.which("haproxy") or "/usr/sbin/haproxy", "-f", folder / "haproxy.cfg"):
            wait_until("the start of HAProxy", lambda: listens(proxy), 20)
            rate(targets[0], "set", 16, 1_000_000)  # all keys are in memory from here on
            print_table(["command", "in flight", "cluster port, /s", "plain, leader", "plain, follower",
                         "behind HAProxy"],
                        (row(targets, name, depth, options) for name in ("set", "get") for depth in (1, 16)))
