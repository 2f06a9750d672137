#!/usr/bin/python3
"""Switchovers and lagging failovers of a real standby, while customers sign up and are charged."""

import argparse
import json
import subprocess
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "redis-clients"))
try:
    from cluster import TIMED, Cluster
    from servers import Servers, until
    from shop import WAYS, Shop
except ModuleNotFoundError as missing:
    print("skipped: %s; run tools/install-deps --tests" % missing)
    sys.exit(77)

FRESH_S = 2  # backup.md: a switchover leaves no record if the nodes are at most this late
APPLY = "SELECT id, needs, present FROM wb.apply_dropped(%s::uuid[], assume => %s)"
ASSUMED = ["free id", "not deleted", "only added"]


class Site(Cluster):
    def __init__(self, build, servers, groups):
        self.first_options = ["--database", servers.dsn]
        super().__init__(build, "raft.election_timeout_ms=3000", groups=groups)
        self.plain = self._env("WBCACHE_REDIS_PLAIN").split(",")[0]

    def tool(self, command, *more):
        options, self.first_options = self.first_options, []
        return super().tool(command, *more, *options)

    def wbclient(self, *words):
        return subprocess.run([self.build + "/wbclient", "--cluster", self.nodes, "--deadline", "60000",
                               *words], capture_output=True, text=True, stdin=subprocess.DEVNULL)

    def flush(self):
        until("all is flushed", lambda: self.wbclient("flush").returncode == 0)

    def problems(self):
        return json.loads(self.wbclient("--json", "status").stdout)["problems"]


def await_marks(servers, port):
    """Wait until a server has a mark of all sequences from the present primary."""
    marked = """SELECT count(*) = %d FROM jsonb_each((SELECT unused FROM wb.sequence_mark
                ORDER BY ordinal DESC LIMIT 1)) WHERE value ->> 'timeline' = '%s'"""
    timeline = servers.sql("SELECT wb.map_timeline(0)")[0][0]
    until("the sequences are marked", lambda: servers.as_admin(port, marked % (len(WAYS), timeline))[0][0])


def switch_over(site, servers, shop, rounds):
    """On a busy machine the nodes may come too late. The manual then says to apply all records."""
    shop.open()
    await_marks(servers, servers.primary)
    excused = 0
    for number in range(rounds):
        shop.await_sign_ups(20)
        began = servers.switch_over(routes_late=number % 2 == 1)
        await_marks(servers, servers.primary)
        is_late = not TIMED and time.monotonic() - began > FRESH_S
        servers.rejoin_old_primary()
        site.flush()
        records = servers.sql("SELECT id, key, reason, detail FROM wb.dropped")
        assert is_late or not records, (number + 1, len(records), records[:5], records[-5:])
        excused += bool(records)
        servers.sql(APPLY, [record[0] for record in records], ASSUMED + ["same id"])
    assert excused <= rounds // 2, excused
    shop.close()
    site.flush()
    assert not shop.strangers() and not shop.unbalanced(), (shop.strangers(), shop.unbalanced())
    until("the status has no problem", lambda: not site.problems())
    print("%d switchovers, %d sign-ups: %d with records" % (rounds, shop.sign_ups, excused), flush=True)


def fail_over(site, servers, shop, mixed):
    shop.open()
    await_marks(servers, servers.standby)
    servers.cut_standby_off()
    shop.await_sign_ups(50)  # PostgreSQL logs a sequence 32 values ahead
    site.flush()
    shop.await_sign_ups(10)
    servers.fail_over()
    shop.await_sign_ups(80)
    shop.close()
    site.flush()
    assert not shop.strangers(), shop.strangers()
    doubted = servers.sql("SELECT array_agg(DISTINCT mapping) FROM wb.dropped")[0][0]
    assert all(table + ":<id>" in doubted for table in shop.tables), doubted
    mixed |= repair(servers)
    site.flush()
    assert not shop.strangers() and not shop.unbalanced(mixed), (shop.strangers(), shop.unbalanced(mixed))
    [(left, recorded)] = servers.sql("SELECT count(*), sum((sums ->> 'credit')::int) FROM wb.dropped")
    assert recorded == shop.missing_credit(), (recorded, shop.missing_credit())
    print("a failover: %d records are left for lost customers; %d are mixed" % (left, len(mixed)), flush=True)
    servers.replace_standby()


def repair(servers):
    """The steps of dropped.md. The login in a record tells the operator whose it is. Returns the keys of the
    customers whose increments share a record with those of a stranger."""
    records = {row[0]: row[1:] for row in servers.sql(
        "SELECT id, key, coalesce(fields ->> 'address', fields ->> 'login'), sums ->> 'credit'"
        " FROM wb.own_dropped")}
    mixed = {key for key, _, credit in records.values() if credit not in (None, "1")}
    same = [record for record, needs, present in servers.sql(APPLY, list(records), ASSUMED)
            if "same id" in needs and present["login"] == records[record][1]
            and records[record][0] not in mixed]
    for _ in range(2):  # a second run changes nothing
        servers.sql(APPLY, same, ASSUMED + ["same id"])
    return mixed


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build")
    parser.add_argument("--switchovers", type=int, default=4)
    parser.add_argument("--failovers", type=int, default=1)
    parser.add_argument("--groups", type=int, default=1)
    options = parser.parse_args()
    servers, site = Servers(), None
    try:
        servers.start()
        site = Site(str(Path(options.build).resolve()), servers, options.groups)
        shop = Shop(servers, site.plain)
        shop.create()
        switch_over(site, servers, shop, options.switchovers)
        mixed = set()
        for _ in range(options.failovers):
            fail_over(site, servers, shop, mixed)
    except BaseException:
        if site:
            print(site.wbclient("status").stdout, "The nodes' logs are in", site.folder)
            site.stop()
        raise
    else:
        site.destroy()
    finally:
        servers.destroy()


if __name__ == "__main__":
    main()
