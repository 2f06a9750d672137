"""What a mapping costs the application's own statements: the same UPDATEs on three tables.

One is unmapped, one is mapped with triggers, and one with a max_age of 10 s.
It starts a cluster of three watching nodes with a PostgreSQL of its own ($WBCACHE_PG_BINDIR chooses the
version), and prints medians in Markdown. The tables take turns in each round. Commits come from 32
clients, with a commit_delay of 2 ms in place of a remote disk. Processor time and private memory are those of
the application's server process. The second table is about the nodes' sessions. In the third, the application
updates an unmapped column 500 times a second, while the cache writes five others in the same rows; latencies
count from the time when an update was due. All folders are in $TMPDIR; then the nodes' move to /dev/shm.
Commits "while the cache counts" update an unmapped column, beside 2,000 HINCRBYs a second on 1,000 of the
rows. For the unmapped table, the cache counts in the one with max_age, and so uses the cores as much.
The wide table has 24 columns, of which five are mapped, and four indexes.
"""
import re
import subprocess
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from .clusters import cluster, cluster_status, leader_port, move_nodes, new_cluster, wbclient
from .loads import FIRST_ID, pgbench, pgbench_latency, wbbench
from .options import Options, Parser
from .postgres import checked, configure, database, map_tables, sql
from .processes import Failure, processor_seconds, wait_until
from .tables import medians, print_table

COMMITTERS, COMMITS_EACH, SINGLE_UPDATES = 32, 40, 5000
RANGE_UPDATES, RANGE_ROWS, WIDE_TEXTS = 20, 1000, 20
CACHE_LOADS = (("--rate", 5000), ("--pipeline", 16))
COUNTED_ROWS, COUNTS_A_SECOND, MAX_AGE_S = 1000, 2000, 10
TABLES = ("bare", "mapped", "aged")
Figures = dict[str, float]


def sessions(name: str) -> list[int]:
    return [*map(int, sql(f"SELECT pid FROM pg_stat_activity WHERE application_name LIKE '{name}'").split())]


def in_one_session(*statements: str) -> list[str]:
    """The statements can call `cpu` and `memory` for lines about their server process, in ns and kB."""
    text = ("SELECT pg_backend_pid() AS pid \\gset\n\\setenv PID :pid\n" + "\n".join(statements))
    text = re.sub("^cpu$", r"\\! cut -d' ' -f1 /proc/$PID/schedstat", text, flags=re.MULTILINE)
    text = re.sub("^memory$", r"\\! awk '/RssAnon/ {print $2}' /proc/$PID/status", text, flags=re.MULTILINE)
    return sql(text).split()


def update_rate(table: str, rows: int, *words: object) -> float:
    return pgbench([f"\\set id random(1, {rows})\nUPDATE {table} SET n = n + 1 WHERE id = :id;\n"], *words)


def wal_syncs() -> int:
    time.sleep(1.2)  # a server process reports its statistics once a second
    if int(sql("SHOW server_version_num")) >= 180000:
        return int(sql("SELECT sum(fsyncs) FROM pg_stat_io WHERE object = 'wal'"))
    return int(sql("SELECT wal_sync FROM pg_stat_wal"))


def commits(table: str, rows: int) -> Figures:
    before = wal_syncs()
    update_rate(table, rows, "-c", COMMITTERS, "-t", COMMITS_EACH)
    syncs = wal_syncs() - before
    rate = update_rate(table, rows, "-c", COMMITTERS, "-T", 2)
    return {"commits a second": rate, f"WAL syncs for {COMMITTERS * COMMITS_EACH:,} commits": syncs}


def commits_beside_counts(table: str, options: Options) -> Figures:
    counted, seconds = "aged" if table == "bare" else table, max(options.seconds, 2)
    script = (f"\\set id {FIRST_ID} + random(0, {options.rows - 1})\n"
              f"UPDATE posts_{table} SET other = other + 1 WHERE id = :id;\n")
    with checked(f"SELECT sum(n) FROM posts_{counted}") as acknowledged, ThreadPoolExecutor() as pool:
        counts = pool.submit(wbbench, "redis", "--servers", leader_port(), "--rate", COUNTS_A_SECOND,
                             "--keys", min(COUNTED_ROWS, options.rows), "--key-prefix", f"{counted}:1",
                             "--send", "HINCRBY <key> n 1", "--warm-up", 0, "--seconds", seconds)
        rate = pgbench([script], "-c", COMMITTERS, "-T", seconds)
        acknowledged.append(counts.result()["total"])
        wbclient("flush")
    return {"commits a second, while the cache counts": rate}


def cpu_us_each(updates: list[str], setup: str = "") -> float:
    lines = in_one_session("SET synchronous_commit = off;", setup, "cpu", *updates, "cpu")
    return (int(lines[1]) - int(lines[0])) / 1000 / len(updates)


def statements(table: str, rows: int) -> Figures:
    figures = {}
    ids = [i * 7919 % rows + 1 for i in range(SINGLE_UPDATES)]
    for column, name in (("n", "one UPDATE, us"), ("other", "the same, of an unmapped column")):
        prepare = f"PREPARE u AS UPDATE {table} SET {column} = {column} + 1 WHERE id = $1;"
        figures[name] = cpu_us_each([f"EXECUTE u({i});" for i in ids], prepare)
    figures["one unprepared UPDATE of a wide table, us"] = cpu_us_each(
        [f"UPDATE wide_{table} SET n = n + 1, updated_at = now() WHERE id = {i};" for i in ids])
    span = min(RANGE_ROWS, rows)
    starts = [i % (rows // span) * span for i in range(RANGE_UPDATES)]
    figures[f"one UPDATE of {span:,} rows, us"] = cpu_us_each(
        [f"UPDATE {table} SET n = n + 1 WHERE id > {i} AND id <= {i + span};" for i in starts])
    sql(f"VACUUM {table}, wide_{table}")
    began = time.monotonic()
    memory = in_one_session("BEGIN;", f"UPDATE {table} SET n = n + 1;", "memory", "COMMIT")
    figures[f"UPDATE of {rows:,} rows, s"] = time.monotonic() - began
    figures["its memory, MB"] = int(memory[0]) / 1000
    sql(f"VACUUM {table}")
    return figures


def compare(measure: Callable[[str], Figures], options: Options) -> list[list[str | float]]:
    rounds = [[measure(table) for table in TABLES] for _ in range(options.rounds)]
    return [[name, *medians((bare[name], mapped[name], mapped[name] / bare[name], aged[name],
                             aged[name] / bare[name]) for bare, mapped, aged in rounds)]
            for name in rounds[0][0]]


def late_ms() -> int:
    return max(int(node["watch"]["late_ms"]) for node in cluster_status()["nodes"])


def nodes_during(name: str, work: Callable[[], object]) -> list[str | float]:
    pids, late = sessions("wbcache node=%"), late_ms()
    began, cpu = time.monotonic(), sum(map(processor_seconds, pids))
    work()
    cpu = sum(map(processor_seconds, pids)) - cpu
    return [name, 100 * cpu / (time.monotonic() - began), str(late_ms() - late)]


def beside_open_transaction(options: Options) -> list[list[str | float]]:
    def changes() -> object:
        with ThreadPoolExecutor() as pool:
            reads = pool.submit(wbbench, "redis", "--servers", leader_port(), "--rate", 100,
                                "--warm-up", 0, "--seconds", options.seconds, "--keys", 1, "--command", "get")
            update_rate("mapped", options.rows, "-c", 4, "-R", 1000, "-T", options.seconds)
        return reads.result()

    rows = [nodes_during("1,000 changes and 100 reads a second", changes)]
    sql("INSERT INTO mapped VALUES (0, 1)")
    with subprocess.Popen(["psql", "-XqAt", database()], text=True, stdin=subprocess.PIPE) as session:
        print("BEGIN; UPDATE mapped SET n = 2 WHERE id = 0;", file=session.stdin, flush=True)
        end = time.monotonic() + options.open_seconds
        while time.monotonic() < end:
            changes()
        rows.append(nodes_during(f"the same, {options.open_seconds} s into an open transaction", changes))
        before = wbclient("hget", "t:0", "n")
        session.communicate("COMMIT;")
    time.sleep(0.1)  # the promise
    if (before.strip(), wbclient("hget", "t:0", "n").strip()) != ("1", "2"):
        raise Failure("the cache has not seen the change of the open transaction in time")
    return rows


def latencies_ms(options: Options, load: tuple[str, int]) -> list[float]:
    """Returns the cache's writes a second, and the application's p50 and p99."""
    sql("VACUUM users", "CHECKPOINT")
    script = (f"\\set id {FIRST_ID} + random(0, {options.rows - 1})\n"
              "UPDATE users SET logins = logins + 1 WHERE id = :id;\n")
    words = ["redis", "--servers", leader_port(), "--keys", options.rows,
             "--key-prefix", "user:1", "--value-bytes", 10, "--seconds", options.seconds + 1, *load,
             "--send", "HSET <key> a <value> b <value> c <value> d <value> e <value>"]
    with ThreadPoolExecutor() as pool:
        writes = pool.submit(wbbench, *words)
        time.sleep(1)  # the flush begins
        times = pgbench_latency(script, "-c", 8, "-R", 500, "-T", options.seconds)
    return [writes.result()["per_second"], *times]


def beside_flush(name: str, options: Options, load: tuple[str, int]) -> list[str | float]:
    wbclient("warm", "user:")
    rounds = []
    for _ in range(options.rounds):
        wbclient("flush", "pause")
        paused = latencies_ms(options, load)
        wbclient("flush", "resume")
        wbclient("flush")
        running = latencies_ms(options, load)
        wbclient("flush")
        rounds.append([running[0], paused[1], running[1], paused[2], running[2], running[2] / paused[2]])
    return [name, *medians(rounds)]


def print_flush_table(folder: Path, options: Options) -> None:
    sql("CREATE TABLE users (id bigint PRIMARY KEY, a text, b text, c text, d text, e text, logins int)",
        f"INSERT INTO users (id, logins) SELECT {FIRST_ID} + generate_series(0, {options.rows - 1}), 0",
        "ANALYZE users")
    # A server that has run for a while reuses its WAL files. Making one holds up all commits.
    configure(min_wal_size="1GB")
    sql(*["SELECT pg_logical_emit_message(false, '', ''), pg_switch_wal()"] * (options.rows // 4000))
    map_tables("'user:<id>', 'users', '{a, b, c, d, e}', listed => true")
    rows = [beside_flush("on the disk", options, load) for load in CACHE_LOADS]
    with tempfile.TemporaryDirectory(dir="/dev/shm") as memory:
        move_nodes(folder, memory)
        rows += [beside_flush("in memory", options, load) for load in CACHE_LOADS]
        cluster(folder, "stop")
    print_table(["nodes' folders", "cache's writes/s", "p50 ms, paused", "flushing", "p99, paused",
                 "flushing", "ratio"], rows)


def print_statement_tables(options: Options) -> None:
    for table in TABLES:
        sql(f"CREATE TABLE {table} (id int PRIMARY KEY, n bigint DEFAULT 0, other bigint DEFAULT 0)",
            f"INSERT INTO {table} SELECT generate_series(1, {options.rows})", f"VACUUM ANALYZE {table}")
        texts = ", ".join(f"t{i} text DEFAULT md5(random()::text)" for i in range(WIDE_TEXTS))
        sql(f"CREATE TABLE wide_{table} (LIKE {table} INCLUDING ALL, updated_at timestamptz, {texts})",
            f"INSERT INTO wide_{table} SELECT generate_series(1, {options.rows})",
            *(f"CREATE INDEX ON wide_{table} ({column})" for column in ("t0", "t1", "updated_at")),
            f"VACUUM ANALYZE wide_{table}")
        sql(f"CREATE TABLE posts_{table} (id bigint PRIMARY KEY, n bigint DEFAULT 0, other bigint DEFAULT 0)",
            f"INSERT INTO posts_{table} SELECT {FIRST_ID} + generate_series(0, {options.rows - 1})",
            f"VACUUM ANALYZE posts_{table}")
    writes, aged = f"writes => {not options.read_only}", f"max_age => {MAX_AGE_S}"
    map_tables(f"'w:<id>', 'wide_mapped', '{{n, t0, t1, t2, t3}}', {writes}",
               f"'t:<id>', 'mapped', '{{n}}', {writes}",
               f"'wa:<id>', 'wide_aged', '{{n, t0, t1, t2, t3}}', {writes}, {aged}",
               f"'ta:<id>', 'aged', '{{n}}', {writes}, {aged}",
               "'mapped:<id>', 'posts_mapped', adds => '{n}'",
               f"'aged:<id>', 'posts_aged', adds => '{{n}}', {aged}")
    wait_until("the watch", lambda: len(sessions("% watch loads")) == 3 and sql("TABLE wb.change_state"))
    nodes = [nodes_during("idle", lambda: time.sleep(options.seconds))]
    rows = compare(lambda table: statements(table, options.rows), options)
    configure(commit_delay=2000)
    rows = compare(lambda table: commits(table, options.rows), options) + rows
    rows = compare(lambda table: commits_beside_counts(table, options), options) + rows
    configure(commit_delay=0)
    print_table([f"PostgreSQL {sql('SHOW server_version').split()[0]}", "unmapped", "triggers", "ratio",
                 "max_age", "ratio"], rows)
    if options.open_seconds > 0:
        nodes += beside_open_transaction(options)
    print_table(["the nodes' sessions", "% of a core", "late, ms"], nodes)


def add_options(parser: Parser) -> None:
    parser.number("--rounds", 1, 99, 5, "")
    parser.number("--rows", 100, 10 ** 7, 100000, "")
    parser.number("--seconds", 1, 600, 10, "of each timed run")
    parser.add("--only", choices=["statements", "flush"], help="the first two tables, or the third")
    parser.number("--open-seconds", 0, 7200, 0, "also keep a transaction open for so long")
    parser.add("--read-only", action="store_true", help="map with writes => false")


def main(options: Options) -> None:
    with new_cluster(options.rows, []) as folder:
        sql("ALTER SYSTEM RESET autovacuum")
        cluster(folder, "pg-restart")
        if options.only != "flush":
            print_statement_tables(options)
        if options.only != "statements":
            print_flush_table(folder, options)
