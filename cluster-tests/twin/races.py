#!/usr/bin/python3
"""Clients whose commands overlap. The tables must end as they would in one of the serial orders.

Usage: races.py BUILD
"""
from __future__ import annotations

import random
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from urllib.request import ProxyHandler, build_opener

sys.dont_write_bytecode = True

from cluster import Cluster, private_cluster, wait_until  # noqa: E402
from program import Command  # noqa: E402

PAIRS, RACES = 4, 400
TABLES = f"""
    CREATE TABLE folder (id int PRIMARY KEY, name text, expires timestamptz);
    CREATE TABLE doc (id int PRIMARY KEY, folder int REFERENCES folder ON DELETE CASCADE, unmapped text,
                      views int);
    INSERT INTO folder SELECT generate_series(0, {2 * RACES});
    INSERT INTO doc SELECT {RACES} + i, i, 'old', 100 FROM generate_series(1, {RACES}) AS i;
    SELECT wb.map('folder:{{<id>}}', 'folder', fields => '{{name}}', expires => 'expires');
    SELECT wb.map('doc:{{<id>}}', 'doc', fields => '{{folder}}', adds => '{{views}}')"""
BY_TRIGGER = TABLES.replace(" ON DELETE CASCADE", "") + """;
    CREATE FUNCTION delete_docs() RETURNS trigger LANGUAGE plpgsql
        AS 'BEGIN DELETE FROM public.doc WHERE folder = OLD.id; RETURN OLD; END';
    CREATE TRIGGER delete_docs BEFORE DELETE ON folder FOR EACH ROW EXECUTE FUNCTION delete_docs()"""
# The document's row at the end, by the reply to its write. None: there is no row.
MOVED = {0: "0/old/100", 1: "0//"}
COUNTED = {101: None, 1: "//1"}


def write_during_deletes(cluster: Cluster, pair: int) -> dict[str, str | None]:
    """One client deletes a folder, while another writes its document. Returns the expected rows by id."""
    deleter, writer = cluster.connections[2 * pair:2 * pair + 2]
    draw, expected = random.Random(pair), {}
    for folder in range(1 + pair, RACES + 1, PAIRS):
        doc, moves = RACES + folder, folder <= RACES // 2
        key = f"doc:{{{doc}}}"
        write: list[Command] = [("HSET", key, "folder", "0") if moves else ("HINCRBY", key, "views", "1")]
        if moves and draw.random() < 0.2:  # together with the delete of an empty folder
            write = [("MULTI",), *write, ("DEL", f"folder:{{{doc}}}"), ("EXEC",)]
        deleter.send([("DEL", f"folder:{{{folder}}}")])
        for _ in range(draw.randrange(20)):
            writer.send([("EXISTS", key)])
            writer.read()
        writer.send(write)
        *_, reply = (writer.read() for _ in write)
        assert deleter.read() == 1
        expected[str(doc)] = MOVED[reply[0] if len(write) > 1 else reply] if moves else COUNTED[reply]
    return expected


def move_during_expiry(cluster: Cluster) -> dict[str, str | None]:
    """The cache deletes an expired folder by itself, while a client moves its documents."""
    docs, locker = range(1, 9), cluster.twin_sql
    cluster.flush()
    locker.run("BEGIN; INSERT INTO public.folder VALUES (1, '', now() + '2 s');"
               f"INSERT INTO public.doc SELECT generate_series(1, {docs[-1]}), 1, 'old', 100; COMMIT;"
               "BEGIN; LOCK public.folder IN SHARE MODE")
    cluster.catch_up()
    cluster.call([("EXISTS", "folder:{1}"), *(("EXISTS", f"doc:{{{doc}}}") for doc in docs)])
    wait_until(lambda: any(cluster.lags("dirty-entries")), "the folder's delete waits for its flush")
    cluster.in_all_groups("WB.WAITFLUSH", "1")  # so the moves cannot join that batch
    replies = cluster.send([("HSET", f"doc:{{{doc}}}", "folder", "0") for doc in docs])
    locker.run("COMMIT")
    cluster.receive()
    return {str(doc): MOVED[reply] for doc, reply in zip(docs, replies)}


def assert_undeleted_rows_are_read_whole(cluster: Cluster) -> None:
    """One client brings soft-deleted rows back, while another reads a column that the rows keep."""
    cluster.add_mappings("""
        CREATE TABLE note (id int PRIMARY KEY, deleted timestamptz, body text, author text);
        INSERT INTO note SELECT generate_series(0, 39), now(), '', 'Ann';
        SELECT wb.map('note:<id>', 'note', fields => '{body}', once => '{author}', deletes => 'deleted')""")
    writer, reader = cluster.connections[:2]
    for key in (f"note:{i}" for i in range(40)):
        writer.send([("HSET", key, "body", "new")])
        row = [None, None]
        while row == [None, None]:
            reader.send([("HMGET", key, "body", "author")])
            row = reader.read()
        assert (writer.read(), row) == (1, ["new", "Ann"]), row


def assert_read_children_go_with_their_parent(cluster: Cluster) -> None:
    """A transaction creates and deletes a parent, while another client makes the cache reload the child."""
    cluster.add_mappings("""
        CREATE TABLE tally (id int PRIMARY KEY REFERENCES folder ON DELETE CASCADE, n int);
        SELECT wb.map('tally:{<id>}', 'tally', adds => '{n}')""")
    reader = cluster.connections[1]
    for i in range(3 * RACES, 3 * RACES + 40):
        folder, tally = f"folder:{{{i}}}", f"tally:{{{i}}}"
        cluster.send([("MULTI",), ("HSET", folder, "name", "x"), ("WB.ADD", tally, "n", "1"), ("DEL", folder),
                      ("EXEC",)])
        for _ in range(40):
            reader.send([("WB.FORGET", tally), ("HGET", tally, "n")])
            reader.read(), reader.read()
        cluster.receive()
    assert not (held := cluster.flush()), held


def assert_whole_values_do_not_race_the_flush(cluster: Cluster) -> None:
    """COPY makes a row without two fields that have DEFAULTs. The next command is in the same pipeline."""
    cluster.add_mappings("""
        CREATE TABLE card (id int PRIMARY KEY, name text, bio text, rank int DEFAULT 5,
                           seen int DEFAULT abs(7));
        SELECT wb.map('card:{c}<id>', 'card', fields => '{name,bio,rank,seen}')""")
    cluster.call([("HSET", "form{c}", "name", "Ann", "bio", "x")])
    cases: list[tuple[Command, str]] = [
        (("HDEL", "@", "bio"), "Ann//5/7"), (("HINCRBY", "@", "rank", "1"), "Ann/x/6/7"),
        (("HSETNX", "@", "seen", "1"), "Ann/x/5/7"), (("COPY", "form{c}", "@", "REPLACE"), "Ann/x//")]
    for i, (command, _) in enumerate(cases):
        key = f"card:{{c}}{i}"
        cluster.call([("COPY", "form{c}", key), tuple(word.replace("@", key) for word in command)])
    for command, _ in cases[:3]:
        second = tuple(word.replace("@", "card:{c}9") for word in command)
        *_, refusal = cluster.call([("MULTI",), ("COPY", "form{c}", "card:{c}9"), second, ("EXEC",)])
        assert "lacks a field with a DEFAULT" in str(refusal), (command, refusal)
    cluster.flush()
    rows = ["/".join(row[1:]) for row in cluster.sql.run("TABLE card ORDER BY id")]
    assert rows == [row for _, row in cases], rows

    cluster.client("flush", "pause")
    cluster.call([("HGETALL", "card:{c}0"), ("COPY", "form{c}", "card:{c}0", "REPLACE")])
    cluster.sql.run("DELETE FROM card WHERE id = 0")
    cluster.client("flush", "resume")
    cluster.flush()
    inserted = [list(row) for row in cluster.sql.run("SELECT rank, seen FROM card WHERE id = 0")]
    assert inserted == [["5", "7"]], inserted


def assert_new_rows_take_nothing_from_deleted_ones(cluster: Cluster) -> None:
    """A command inserts a row just after DEL, or after SQL's delete of a cached row."""
    cluster.add_mappings("""
        CREATE TABLE score (id int PRIMARY KEY, name text, best int DEFAULT 50, first int,
                            coins int DEFAULT abs(100));
        INSERT INTO score SELECT generate_series(0, 20), 'old', 99, 99, 99;
        SELECT wb.map('score:{s}<id>', 'score', fields => '{name}', highest => '{best}', once => '{first}',
                      adds => '{coins}')""")
    cluster.call([("HSET", "form{s}", "name", "Ann", "first", "1")])
    cluster.call([("DEL", "score:{s}0"), ("WB.ADD", "score:{s}0", "name", "Bo", "first", "1", "coins", "2")])
    for i in range(1, 21):
        cluster.call([("HGETALL", f"score:{{s}}{i}")])
        cluster.sql.run(f"DELETE FROM score WHERE id = {i}")
        cluster.call([("COPY", "form{s}", f"score:{{s}}{i}", "REPLACE")])
    cluster.flush()
    cluster.call([("HSET", "score:{s}1", "best", "99")])
    cluster.flush()
    cluster.client("flush", "pause")
    cluster.call([("COPY", "form{s}", "score:{s}1", "REPLACE")])
    cluster.sql.run("DELETE FROM score WHERE id = 1")
    cluster.client("flush", "resume")
    cluster.flush()
    rows = Counter("/".join(row[1:]) for row in cluster.sql.run("TABLE score"))
    assert rows == {"Bo/50/1/102": 1, "Ann/50/1/100": 20}, rows


def assert_needless_whole_value_is_stored(cluster: Cluster) -> None:
    """A trigger skips the update, and the flush does not send the read-only field."""
    cluster.add_mappings("""
        CREATE TABLE tag (id int PRIMARY KEY, name text, slug text);
        CREATE TRIGGER skip BEFORE UPDATE ON tag FOR EACH ROW
            EXECUTE FUNCTION suppress_redundant_updates_trigger();
        INSERT INTO tag VALUES (1, 'Ann', 'ann');
        SELECT wb.map('tag:{t}<id>', 'tag', fields => '{name}', reads => '{slug}')""")
    cluster.call([("HSET", "form{t}", "name", "Ann"), ("HGETALL", "tag:{t}1")])
    cluster.call([("COPY", "form{t}", "tag:{t}1", "REPLACE")])
    held = cluster.flush()
    assert not held and [list(row) for row in cluster.sql.run("TABLE tag")] == [["1", "Ann", "ann"]], held


def count_skipped_waits(cluster: Cluster) -> int:
    opener = build_opener(ProxyHandler({}))
    pages = (opener.open(f"http://{address}/metrics") for address in cluster.env["WBCACHE_HTTP"].split(","))
    return sum(int(line.split()[-1]) for page in pages for line in page
               if line.startswith(b"wbcache_group_skipped_waits_total"))


def assert_unguarded_delete_is_counted(cluster: Cluster) -> None:
    before = count_skipped_waits(cluster)
    cluster.client("flush", "pause")
    assert cluster.call([("DEL", "folder:{0}")]) == [1]
    wait_until(lambda: count_skipped_waits(cluster) > before, "the metric shows the skipped wait")


def count_faults(build: str, groups: int, tables: str) -> int:
    with private_cluster(build, groups) as cluster, ThreadPoolExecutor(PAIRS) as pool:
        cluster.add_mappings(tables)
        parts = pool.map(write_during_deletes, [cluster] * PAIRS, range(PAIRS))
        expected = {doc: row for part in parts for doc, row in part.items()} | move_during_expiry(cluster)
        held = cluster.flush()
        rows = {doc: "/".join(columns) for doc, *columns in cluster.sql.run("TABLE doc")}
        assert_undeleted_rows_are_read_whole(cluster)
        assert_read_children_go_with_their_parent(cluster)
        assert_whole_values_do_not_race_the_flush(cluster)
        assert_new_rows_take_nothing_from_deleted_ones(cluster)
        assert_needless_whole_value_is_stored(cluster)
        assert_unguarded_delete_is_counted(cluster)
    wrong = Counter(f"{rows.get(doc)} for {row}" for doc, row in expected.items() if rows.get(doc) != row)
    print(f"{groups} groups: expected {Counter(expected.values())}; wrong: {wrong}; in quarantine: {held}")
    return len(wrong) + len(held)


if __name__ == "__main__":
    cases = [(1, TABLES), (3, TABLES), (2, BY_TRIGGER)]
    sys.exit(sum(count_faults(sys.argv[1], *case) for case in cases) > 0)
