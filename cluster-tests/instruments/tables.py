"""What operators see of each table, of hot keys and of clients. Usage: tables.py BUILD"""

import contextlib
import http.client
import json
import os
import re
import signal
import subprocess
import sys

from cluster import Cluster
from common import run, send_signal, until
from resp import Connection

ODD_TABLE = '"a""<b>\\"'


def sql(statements):
    return run("psql", "-XqAt", "-v", "ON_ERROR_STOP=1", cluster.database, "-c", statements).strip()


def flush(*words):
    run("wbclient", "--deadline", "60000", "flush", *words)


def tables():
    return {row["pattern"]: row for row in json.loads(run("wbclient", "--json", "maps"))["tables"]}


def totals(pattern):
    return [tables()[pattern]["total"][name] for name in ("writes", "rows_written", "hits", "loads")]


def get_from_all(path):
    texts = []
    for address in cluster._env("WBCACHE_HTTP").split(","):
        with contextlib.closing(http.client.HTTPConnection(address)) as web:
            web.request("GET", path)
            texts.append(web.getresponse().read().decode())
    return "".join(texts)


def status():
    return " ".join(run("wbclient", "status", code=None).split())


def await_status(pattern):
    until(lambda: re.search(pattern, status()), status)


@contextlib.contextmanager
def open_transaction(statement):
    """Yields the pid."""
    with subprocess.Popen(["psql", "-XqAt", cluster.database], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          text=True) as psql:
        print(f"BEGIN; {statement}; SELECT pg_backend_pid();", file=psql.stdin, flush=True)
        yield int(psql.stdout.readline())


def map_table(pattern, table):
    sql(f"CREATE TABLE {table} (id int PRIMARY KEY, n int NOT NULL DEFAULT 0 CHECK (n < 100));"
        f"SELECT wb.map('{pattern}', '{table}', adds => '{{n}}')")
    until(lambda: sql("SELECT bool_and(acquired) FROM wb.maps") == "t" and pattern in tables(), status)


def each_table_has_its_counts():
    flush("pause")
    for i in range(12):
        redis.call("HINCRBY", f"page:{i % 4}", "n", 1)
    redis.call("EVAL", "return redis.call('hget', KEYS[1], 'n')", 1, "page:1")
    redis.call("EXISTS", "page:0", "page:1", "page:2", "page:3", "page:4")
    until(lambda: tables()["page:<id>"]["oldest_dirty_ms"] > 500, tables)
    redis.call("WB.ADD", "odd:1", "n", 1)
    redis.call("MSET", "{a}1", 1, "{a}2", 2)
    now = tables()
    assert [now[name]["dirty_keys"] for name in ("page:<id>", "odd:<id>", None)] == [4, 1, 2], now
    assert now["odd:<id>"]["oldest_dirty_ms"] < now["page:<id>"]["oldest_dirty_ms"] - 250, now
    await_status("it lasts more than a day")
    flush("resume")
    flush()
    map_table("first:<id>", "a")  # the others get new places
    assert totals("page:<id>") == [12, 4, 13, 5] and totals(None)[:2] == [2, 2], tables()
    assert totals("first:<id>") == [0, 0, 0, 0], tables()
    assert re.search(r"^ +12 +4 +3.0 +13 +5 +0 .* page:<id> in public.page$", run("wbclient", "maps"), re.M)
    series = r'wbcache_table_writes_total{table="public.\"a\"\"<b>\\\"",pattern="odd:<id>"} 1'
    assert get_from_all("/metrics").count(series + "\n") == 1


def a_young_write_joins_the_batch_of_the_oldest():
    flush("pause")
    flush("set", "age=2s")
    redis.call("SET", "{a}1", 3)
    until(lambda: tables()[None]["oldest_dirty_ms"] > 2000, tables)
    redis.call("SET", "{a}2", 3)
    flush("resume")
    until(lambda: tables()[None]["dirty_keys"] == 0, tables)
    assert sql("SELECT count(*), count(DISTINCT xmin::text) FROM wb.entry WHERE value = '3'") == "2|1"
    flush("set", "age=500ms")


def refused_and_dropped_rows_name_their_table():
    redis.call("HSET", "page:9", "n", 100)
    await_status(r"The quarantine has rows of public\.page\.")
    assert [row["quarantined"] for row in tables().values()] == [1, 0, 0, 0], tables()
    run("wbclient", "quarantine", "drop", "page:9", "--yes")
    until(lambda: tables()["page:<id>"]["dropped"] == 1, tables)
    assert tables()[None]["dropped"] == 0


def a_growing_backlog_gets_a_forecast():
    def grow_and_ask():
        redis.call("APPEND", "growing", "x" * 10000)
        return re.search(r"it lasts another \d+ (min|h)", status())
    flush("pause")
    until(grow_and_ask, status)
    flush("resume")


def a_slow_table_is_named_while_its_statement_runs():
    sql("CREATE TABLE gate AS SELECT; CREATE FUNCTION dawdle() RETURNS trigger LANGUAGE plpgsql AS"
        " 'BEGIN WHILE EXISTS (TABLE gate) LOOP PERFORM pg_sleep(0.05); END LOOP; RETURN NEW; END';"
        "CREATE TRIGGER dawdle BEFORE UPDATE ON page FOR EACH ROW EXECUTE FUNCTION dawdle()")
    for i in range(4):
        redis.call("WB.ADD", f"first:{i}", "n", 1)
        redis.call("WB.ADD", f"page:{i}", "n", 1)
    await_status(r"Writing public\.page takes (9\d|100) %")
    sql("DELETE FROM gate")
    flush()


def hot_keys_and_clients():
    for i in range(20):
        redis.call("GET", "hot\n" if i % 2 else f"cold{i}")
    sample = json.loads(run("wbclient", "top", "--json", "--count", "1", "--interval", "0.1", code=None))
    return [hot["name"] for hot in sample["hot_keys"][:1] + sample["hot_clients"][:1]]


def locks_and_hot_keys_are_named_to_those_who_may_see_keys():
    with (open_transaction("INSERT INTO gate SELECT"),
          open_transaction("DELETE FROM page WHERE id = 2") as pid):
        redis.call("WB.ADD", "page:2", "n", 1)
        until(lambda: hot_keys_and_clients() == ["hot%0A", "default@127.0.0.1/shop"], hot_keys_and_clients)
        await_status(rf"Rows of public\.page wait; only pid {pid} .*locked: page:2")
        until(lambda: hot_keys_and_clients() and "hot%0A" in get_from_all("/overview.json"), status)
        assert not re.search("hot%0A|page:2|shop", get_from_all("/metrics"))

        for node in 1, 2, 3:
            with open(f"{cluster.folder}/node-{node}.conf", "a") as conf:
                conf.write('user default {\n nopass = true\n rights = {read, write}\n'
                           ' prefixes = {"hot", "cold"}\n}\n')
        send_signal([1, 2, 3], signal.SIGHUP)
        until(lambda: not re.search("hot_keys|page:2", get_from_all("/overview.json")), status)
        assert not hot_keys_and_clients() and "page:2" not in status(), status()
        await_status(r"Rows of public\.page wait")


os.environ["PATH"] = sys.argv[1] + ":" + os.environ["PATH"]
cluster = Cluster(sys.argv[1], "raft.spread_stable_ms=0", "raft.election_timeout_ms=3000", groups=2)
try:
    os.environ.update(WBCACHE_CLUSTER=cluster.nodes, WBCACHE_PIDS=cluster._env("WBCACHE_PIDS"))
    map_table("page:<id>", "page")
    map_table("odd:<id>", ODD_TABLE)
    with contextlib.closing(Connection(cluster._env("WBCACHE_REDIS_PLAIN").split(",")[2], 60)) as redis:
        redis.call("CLIENT", "SETNAME", "shop")
        each_table_has_its_counts()
        a_young_write_joins_the_batch_of_the_oldest()
        refused_and_dropped_rows_name_their_table()
        a_growing_backlog_gets_a_forecast()
        a_slow_table_is_named_while_its_statement_runs()
        locks_and_hot_keys_are_named_to_those_who_may_see_keys()
finally:
    cluster.destroy()
