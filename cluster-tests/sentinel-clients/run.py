#!/usr/bin/python3
"""Today's Redis clients count with ids, and find the nodes themselves, while nodes fail: see README.md."""

import argparse
import os
import signal
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack, closing
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parents[1] / name)
             for name in ("redis-clients", "plain-port", "frameworks", "packages")]

import clients  # noqa: E402
from cluster import TIMED  # noqa: E402
from plain import PASSWORD, Site, frozen, same, until  # noqa: E402

LOOPS = 4
STALL_S = 6  # longer than the timeouts of the nodes and of the clients
NODES = 1, 2, 3


class Run(Site):
    counters = ()

    def sql(self, statement):
        psql = ["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", self.database, "-c", statement]
        return subprocess.check_output(psql, text=True).split()

    def ask(self, node, command):
        with closing(self.client(node, "app")) as client:
            return client.ask(command)

    def plain_addresses(self):
        return [self.setting(node, "redis_plain_listen") for node in NODES]

    def master(self):
        """Wait until all nodes name the same one."""
        def agreed():
            named = {tuple(self.ask(n, "SENTINEL GET-MASTER-ADDR-BY-NAME wbcache") or ()) for n in NODES}
            return len(named) == 1 and named.pop()
        return self.plain_addresses().index(b":".join(until("all name one master", agreed)).decode()) + 1

    def await_flush(self, page):
        until(page + " is flushed", lambda: self.ask(1, "WB.WAITFLUSH %s 60000" % page) == 1)

    def await_counting(self):
        for counter, before in [(counter, dict(counter.views)) for counter in self.counters]:
            until(counter.name + " counts", lambda: counter.has_counted_since(before))


# ---- Faults. The clients are connected to `master` ----

def own_node_is_killed(run, master):
    os.kill(run.pid(master), signal.SIGKILL)
    run.await_counting()
    run.start(master)


def own_node_is_frozen(run, master):
    with frozen([run.pid(master)]):
        run.await_counting()


def own_node_is_cut_off(run, master):
    run.proxy.isolate(master)
    run.await_counting()
    run.proxy.isolate()


def own_node_is_restarted(run, master):
    run.restart(master)


def replies_are_cut(run, master):
    for _ in range(5):
        with frozen([run.pid(node) for node in NODES if node != master]):
            time.sleep(0.1)  # most loops now have a write in the leader's log
            run.ask(master, "CLIENT KILL USER app")
        run.await_counting()


def followers_stall(run, master):
    with frozen([run.pid(node) for node in NODES if node != master]):
        time.sleep(STALL_S)


def postgres_stalls(run, master):
    """The rows leave the nodes' memory, so that increments must wait for PostgreSQL."""
    with ExitStack() as stall:
        with frozen([counter.process.pid for counter in run.counters]):
            for page in [page for counter in run.counters for page in counter.views]:
                run.await_flush(page)
                run.ask(master, "WB.FORGET " + page)
            postmaster = run.sql("SELECT split_part(pg_read_file('postmaster.pid'), E'\\n', 1)")
            backends = run.sql("SELECT pid FROM pg_stat_activity WHERE application_name LIKE 'wbcache%'")
            stall.enter_context(frozen([int(pid) for pid in postmaster + backends]))
        time.sleep(STALL_S)


# Each with the longest pause that it may cost a client, in seconds.
FAULTS = [(own_node_is_frozen, 10), (own_node_is_cut_off, 10), (own_node_is_killed, 3), (replies_are_cut, 3),
          (own_node_is_restarted, 3), (followers_stall, STALL_S + 10), (postgres_stalls, STALL_S + 10)]


def suffer(run, fault, limit_s):
    master = run.master()
    for counter in run.counters:
        counter.longest_pause_s = 0
    fault(run, master)
    run.await_counting()
    pauses = {counter.name: counter.longest_pause_s for counter in run.counters}
    print("%-22s %s" % (fault.__name__, "  ".join("%s %.1f s" % pause for pause in pauses.items())))
    assert not TIMED or max(pauses.values()) <= limit_s, "a pause is longer than %d s" % limit_s


def check_table(run):
    """A loop that is stopped may have one increment without a reply."""
    for counter in run.counters:
        counter.stop()
        same(counter.wrong, [], counter.name)
        for page, views in counter.views.items():
            run.await_flush(page)
            [stored] = run.sql("SELECT views FROM page WHERE id = " + page.partition(":")[2])
            assert int(stored) - views in (0, 1), "%s has %s views, not %d" % (page, stored, views)
        print("%s: the table has its %d increments" % (counter.name, sum(counter.views.values())))


def play(run, arguments):
    run.sql("CREATE TABLE page (id int PRIMARY KEY, views bigint NOT NULL DEFAULT 0);"
            "SELECT wb.map('page:<id>', 'page', adds => '{views}')")
    until("the mapping is in force", lambda: run.sql("SELECT bool_and(acquired) FROM wb.maps") == ["t"])
    folder = Path(arguments.build, "sentinel-clients")
    first = run.master() - 1  # the worst order: most clients keep the first address as their sentinel
    clients.build(arguments.clients, folder, (run.plain_addresses() * 2)[first:first + 3])
    run.counters = []
    for i, name in enumerate(arguments.clients):
        pages = ["page:%d" % (LOOPS * i + loop) for loop in range(LOOPS)]
        run.counters.append(clients.Counter(name, folder, pages, arguments.pause_ms))
    run.await_counting()
    while True:
        for fault, limit_s in FAULTS:
            suffer(run, fault, limit_s)
        if all(sum(counter.views.values()) >= arguments.increments for counter in run.counters):
            return check_table(run)
        goal = min(sum(counter.views.values()) for counter in run.counters) + arguments.increments // 4
        while any(sum(counter.views.values()) < goal for counter in run.counters):
            run.await_counting()  # fails if a client stops, however slow the machine is


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=os.path.abspath, help="the folder with wbnode; clients are put there")
    parser.add_argument("clients", nargs="*", default=list(clients.CLIENTS), help=", ".join(clients.CLIENTS))
    parser.add_argument("--increments", type=int, default=100000, help="at least so many of each client")
    parser.add_argument("--pause-ms", type=int, default=0, help="between two increments of a loop")
    arguments = parser.parse_args()
    sys.stdout.reconfigure(line_buffering=True)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    os.environ.update(CACHE_PASSWORD=PASSWORD, WBCACHE_USER="app", WBCACHE_PASSWORD=PASSWORD)
    password = tempfile.NamedTemporaryFile("w", buffering=1)
    print(PASSWORD, file=password)
    run = Run(arguments.build, "user.app.password_file=" + password.name, "user.app.rights=read,write,admin",
              groups=1, old_release=False)
    try:
        run.start_nodes()
        play(run, arguments)
    except BaseException:
        print("FAILED; the logs are in %s and %s/sentinel-clients" % (run.folder, arguments.build))
        run.stop()
        raise
    finally:
        for counter in run.counters:
            counter.stop()
    run.destroy()


if __name__ == "__main__":
    main()
