#!/usr/bin/python3
"""Web frameworks behind HAProxy, through a killed leader and a rolling restart: see README.md."""

import argparse
import contextlib
import signal
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "redis-clients"))

import manual  # noqa: E402
import other_clients  # noqa: E402
from cluster import Cluster  # noqa: E402
from resp import Connection  # noqa: E402
from run import has_gem, install_node_packages  # noqa: E402
from servers import APPLICATIONS, await_true, start_applications, start_balancer  # noqa: E402
from traffic import KEYS, Traffic, await_rounds  # noqa: E402

LIMIT = 10  # of the guide to rate limits


def sql(cluster, text):
    output = subprocess.check_output(["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", cluster.database, "-c", text],
                                     text=True)
    return [line.split("|") for line in output.splitlines()]


def wbclient(cluster, *words):
    subprocess.run([Path(cluster.build, "wbclient"), "--cluster", cluster.nodes, *words], check=True,
                   stdout=subprocess.DEVNULL)


def check_calls(applications):
    """One application at a time, because each clears database 1."""
    for application in applications:
        status, body, _ = application.get("calls", "0")
        assert (status, body) == (200, "ok"), "%s, /calls: %d %s; see %s" % (
            application.name, status, body[:2000], application.log)


def check_limit(application):
    for _ in range(2):  # the windows of rack-attack follow the clock, so one may end during a try
        key = next(KEYS)
        statuses = [application.get("api", key)[0] for _ in range(LIMIT + 2)]
        if statuses == [200] * LIMIT + [429] * 2:
            return
    raise AssertionError("%s, /api: %s; see %s" % (application.name, statuses, application.log))


@contextlib.contextmanager
def fault(cluster, node, balanced, direct):
    """While `node` is stopped and started, only the applications behind the balancer may notice."""
    for traffic in balanced:
        traffic.allow_break(True)
    yield
    wbclient(cluster, "ready", str(node))
    await_rounds(balanced + direct)
    for traffic in balanced:
        traffic.allow_break(False)


def await_other_leader(cluster, survivor):
    """The group returns to its first leader by itself."""
    await_true("another node leads", lambda: cluster.node_that_leads("any") != survivor)
    return cluster.node_that_leads("any")


def run_faults(cluster, balanced, direct, survivor, rounds):
    """The applications of `direct` are connected to the node `survivor`, which is restarted last."""
    for traffic in balanced + direct:
        traffic.start()
    await_rounds(balanced + direct)
    for _ in range(rounds):
        leader = await_other_leader(cluster, survivor)
        with fault(cluster, leader, balanced, direct):
            cluster.kill(leader)
            await_rounds(balanced + direct)
            cluster.start(leader)
        leader = await_other_leader(cluster, survivor)
        for node in (leader, *({1, 2, 3} - {leader, survivor})):
            with fault(cluster, node, balanced, direct):
                cluster.restart(node)
    for traffic in direct:
        traffic.end()
    with fault(cluster, survivor, balanced, []):
        cluster.restart(survivor)
    for traffic in balanced:
        traffic.end()


def check_rows(cluster, address, counters):
    """PostgreSQL has each string of both databases, and the carts. Returns the number of strings."""
    strings = {}
    with contextlib.closing(Connection(address)) as connection:
        for database, prefix in enumerate((b"", b"~db1:")):
            connection.call("SELECT", database)
            keys = connection.call("KEYS", "*")
            values = connection.call("MGET", *keys)
            strings.update({prefix + key: value for key, value in zip(keys, values) if value is not None})
    wbclient(cluster, "flush")
    rows = cluster.rows("")
    assert rows == strings, "the cache and PostgreSQL differ in %r" % (rows.items() ^ strings.items())
    others = [counter for counter in counters if counter.route != "cart"]
    assert len(rows) >= len(others), "%d rows for %d counters" % (len(rows), len(others))
    carts = [[c.key, "Ann", "apple", str(c.value)] for c in counters if c.route == "cart"]
    found = sql(cluster, manual.query("carts"))
    assert found == carts, "the carts are %r, not %r" % (found, carts)
    return len(rows)


def check_queries(cluster):
    """Both instances of Express have one session, and one API key that is over the limit."""
    wbclient(cluster, "flush")
    sessions = sql(cluster, manual.query("sessions"))
    assert [row[0] for row in sessions] == ["Ann"] * 2, sessions
    limits = sql(cluster, manual.query("rate-limits"))
    assert [int(row[1]) for row in limits] == [LIMIT + 2], limits


def skip_what_cannot_run():
    if not has_gem("redis-actionpack", "Rails"):
        del APPLICATIONS["Rails"]
    if "MAJOR_VERSION = 5;" not in Path("/usr/share/php/Symfony/Component/HttpKernel/Kernel.php").read_text():
        print("skipped: Symfony, which after version 5 starts only from an installation by Composer")
        del APPLICATIONS["Symfony"]


def play(cluster, arguments, servers):
    skip_what_cannot_run()
    folder = Path(cluster.folder)
    node_modules = install_node_packages(cluster.build)
    plain = cluster._env("WBCACHE_REDIS_PLAIN").split(",")
    survivor = cluster.node_that_leads("any") % 3 + 1
    balancer = start_balancer(folder, plain, cluster._env("WBCACHE_HTTP").split(","))
    servers.append(balancer)
    await_true("HAProxy listens", balancer.listens)
    servers.extend(start_applications(folder / "balanced", "behind HAProxy", balancer.address, node_modules))
    servers.extend(start_applications(folder / "direct", "at a survivor", plain[survivor - 1], node_modules))
    applications = servers[1:]
    balanced = [Traffic(a) for a in applications if a.folder.name == "balanced"]
    direct = [Traffic(a) for a in applications if a.folder.name == "direct"]
    sql(cluster, (folder / "balanced" / "schema.sql").read_text())
    await_true("the nodes know the mappings",
               lambda: sql(cluster, "SELECT bool_and(acquired) FROM wb.maps") == [["t"]])
    await_true("the applications listen", lambda: all(a.listens() for a in applications))

    check_calls(applications)
    print("the calls on one and on many keys work")
    other_clients.check_modes(balancer.address, cluster.addresses[0], node_modules)
    if arguments.compiled:
        other_clients.check_compiled(folder, [balancer.address, *plain])

    run_faults(cluster, balanced, direct, survivor, arguments.rounds)
    for traffic in balanced + direct:
        print(traffic.summary())
    counters = [counter for traffic in balanced + direct for counter in traffic.counters]
    print("PostgreSQL has the carts, and all %d strings" % check_rows(cluster, balancer.address, counters))

    check_calls(traffic.application for traffic in balanced)
    for traffic in balanced:
        traffic.counters[0].step()
        if "limit" in traffic.application.routes:
            check_limit(traffic.application)
    check_queries(cluster)
    print("the calls still work, and clear no session; the guides' limits and queries work")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", help="the folder with wbnode and wbclient; npm packages are installed there")
    parser.add_argument("--rounds", type=int, default=1, help="how often the faults are repeated")
    parser.add_argument("--compiled", action="store_true", help="also the clients in Go and Java")
    arguments = parser.parse_args()
    sys.stdout.reconfigure(line_buffering=True)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    cluster = Cluster(str(Path(arguments.build).resolve()), "allow_flushdb=true")
    servers = []
    try:
        play(cluster, arguments, servers)
    except BaseException:
        cluster.stop()
        print("FAILED; the logs are in", cluster.folder)
        raise
    finally:
        for server in servers:
            server.stop()
    cluster.destroy()


main()
