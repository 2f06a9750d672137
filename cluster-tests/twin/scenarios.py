#!/usr/bin/python3
"""Fixed programs, for tables that draw.py does not make and for cases that it rarely draws.

Usage: scenarios.py BUILD [NAME...]
"""
from __future__ import annotations

import os
import re
import subprocess
import sys
from dataclasses import dataclass

sys.dont_write_bytecode = True

from cluster import TIMEOUT_MS, Cluster, private_cluster  # noqa: E402

# Of a scenario with several keys, so that the keys fall into different groups.
COPIES = 4 if "WBCACHE_TEST_FULL_LOAD" in os.environ else 2
ALSO_PIPED = ("swaps", "children_return_with_their_parent")  # into wbclient
ALSO_IN_ONE_GROUP = ("update_cascades", "swaps_under_generated", "children_return", "spare_value",
                     "read_follows")


@dataclass
class Scenario:
    """In the texts, @ stands for a prefix of tables and keys.

    A step is `COMMAND`, `COMMAND -> REPLY`, `SQL statement`, `FLUSH`, `wbclient ARGUMENTS`, or
    `STOP` and `START` of PostgreSQL. A reply may end with `...`.
    """
    name: str
    tables: str
    steps: str
    query: str
    result: str


def swap(name: str, table: str, verb: str = "HSET @a:{} e {}", role: str = "fields => '{e}'") -> Scenario:
    """Rows 1 and 2 swap their values through a spare one, and then rows 2 and 3."""
    moves = [(1, 9), (2, 1), (1, 2), (3, 9), (2, 3), (3, 1)]
    return Scenario(name, f"{table}; INSERT INTO @a (id, e) VALUES (1, 1), (2, 2), (3, 3);"
                          f"SELECT wb.map('@a:<id>', '@a', {role})",
                    "; ".join(verb.format(*move) for move in moves), "SELECT id, e FROM @a", "1 2; 2 3; 3 1")


def rename(name: str, verb: str, role: str = "fields => '{code}'") -> Scenario:
    """Parents change the column that their children reference."""
    return Scenario(name, f"""CREATE TABLE @p (id int PRIMARY KEY, code text UNIQUE);
        CREATE TABLE @c (id int PRIMARY KEY, code text REFERENCES @p (code) ON UPDATE CASCADE);
        INSERT INTO @p VALUES (1, 'a'), (2, 'b'); INSERT INTO @c VALUES (1, 'a');
        SELECT wb.map('@p:<id>', '@p', {role}), wb.map('@c:<id>', '@c', fields => '{{code}}')""",
                    f"HGET @c:1 code -> a; HSET @c:2 code a; {verb.format(1, 'z')}; HGET @c:1 code -> z;"
                    f"{verb.format(2, 'a')}; HSET @c:3 code a; {verb.format(2, 'y')}",
                    "SELECT * FROM @c", "1 z; 2 z; 3 y")


def after_sql_delete(name: str, before: str) -> Scenario:
    """An addition inserts a row of which the cache still retains a copy."""
    return Scenario("addition_after_sql_delete_has_default_" + name,
                    """CREATE TABLE @a (id int PRIMARY KEY, n int, h int DEFAULT 5, t text DEFAULT random());
                    INSERT INTO @a VALUES (1);
                    SELECT wb.map('@a:<id>', '@a', fields => '{t}', adds => '{n}', highest => '{h}')""",
                    f"{before}; FLUSH; SQL DELETE FROM @a; WB.ADD @a:1 n 1; WB.ADD @a:1 h 3;"
                    "HSETNX @a:1 t mine -> 0",
                    "SELECT n, h, t NOT IN ('old', 'mine') FROM @a", "1 5 t")


def undelete_after_addition(name: str, steps: str) -> Scenario:
    """An addition misses a soft-deleted row, although the write that brings the row back shares its flush."""
    return Scenario("undelete_ignores_earlier_addition_" + name,
                    """CREATE TABLE @a (id int PRIMARY KEY, v int, d timestamptz);
                    INSERT INTO @a VALUES (1, 7, now());
                    SELECT wb.map('@a:<id>', '@a', value => 'v', highest => '{v}', deletes => 'd')""",
                    steps + "; GET @a:1 -> 2", "SELECT v, d IS NULL FROM @a", "2 t")


def returning_member(name: str, steps: str) -> Scenario:
    return Scenario("returning_member_shows_its_once_column_" + name,
                    """CREATE TABLE @a (id int, m text, o text, d timestamptz, PRIMARY KEY (id, m));
                    INSERT INTO @a VALUES (1, 'x', 'first');
                    SELECT wb.map('{@a:<id>}', '@a', members => 'm', once => '{o}', deletes => 'd')""",
                    steps, "SELECT o, d IS NULL FROM @a", "first t")


def evicted_collection(name: str, sql: str, steps: str, result: str) -> Scenario:
    """SQL changes a member that has an unflushed increment, and whose other fields were never loaded."""
    return Scenario("evicted_collection_shows_sql_" + name,
                    """CREATE TABLE @a (id int, m text, v int NOT NULL, e int, PRIMARY KEY (id, m));
                    INSERT INTO @a VALUES (1, 'x', 3);
                    SELECT wb.map('{@a:<id>}', '@a', members => 'm', score => 'v', adds => '{v}',
                                  fields => '{e}')""",
                    f"ZINCRBY {{@a:1}} 1 x; WB.FORGET {{@a:1}}; SQL {sql}; {steps}",
                    "SELECT v FROM @a", result)


def child_of_passing_parent(name: str, before: str, write: str, reply: str) -> Scenario:
    """A transaction creates a parent, writes its child, and deletes the parent."""
    return Scenario("passing_parent_has_a_child_" + name,
                    """CREATE TABLE @p (id int PRIMARY KEY, e int);
                    CREATE TABLE @k (id int PRIMARY KEY REFERENCES @p ON DELETE CASCADE, e int);
                    CREATE TABLE @c (id int PRIMARY KEY, p int NOT NULL REFERENCES @p ON DELETE CASCADE,
                                     q int REFERENCES @p ON DELETE SET NULL);
                    INSERT INTO @p VALUES (1); INSERT INTO @c VALUES (1, 1);
                    SELECT wb.map('{@}p:<id>', '@p', fields => '{e}');
                    SELECT wb.map('{@}k:<id>', '@k', fields => '{e}');
                    SELECT wb.map('{@}c:<id>', '@c', fields => '{p, q}')""",
                    f"{before}; MULTI; HSET {{@}}p:2 e 1; {write}; DEL {{@}}p:2; EXEC -> {reply}",
                    "SELECT id, p FROM @c UNION ALL TABLE @k", "1 1")


SLOW_EVAL = "EVAL " + "for i=1,2e6 do end ".replace(" ", "--[[]]")  # begins a script that runs on a draft
UNIQUE = "CREATE TABLE @a (id int PRIMARY KEY, e int UNIQUE)"
FAMILY = """CREATE TABLE @p (id int PRIMARY KEY, e int UNIQUE);
    CREATE TABLE @c (id int PRIMARY KEY, p int REFERENCES @p ON DELETE CASCADE);
    INSERT INTO @p VALUES (1, 1), (2, 2); INSERT INTO @c VALUES (1, 1), (2, 1), (3, 1);
    SELECT wb.map('@p:<id>', '@p', fields => '{e}'), wb.map('@c:<id>', '@c', fields => '{p}')"""
CHAIN = "abcde"
PAUSE, RESUME = "wbclient flush pause", "wbclient flush resume"

SCENARIOS = [
    swap("swaps", UNIQUE),
    swap("swaps_by_set", UNIQUE, "SET @a:{} {}", "value => 'e'"),
    swap("swaps_by_add", UNIQUE, "WB.ADD @a:{} e {}"),
    swap("swaps_under_generated_column",
         "CREATE TABLE @a (id int PRIMARY KEY, e int, g int GENERATED ALWAYS AS (-e) STORED UNIQUE)"),
    swap("swaps_under_index_of_partition",
         "CREATE TABLE @a (id int PRIMARY KEY, e int) PARTITION BY RANGE (id);"
         "CREATE TABLE @a1 PARTITION OF @a FOR VALUES FROM (0) TO (100); CREATE UNIQUE INDEX ON @a1 (e)"),
    swap("swaps_under_exclusion_constraint",
         "CREATE TABLE @a (id int PRIMARY KEY, e int, EXCLUDE USING gist (int4range(e, e + 1) WITH &&))"),
    swap("swaps_by_add_with_discards", UNIQUE, "WB.ADD @a:{} e {}",
         "fields => '{e}', discards => '{duplicates}'"),
    rename("update_cascades", "HSET @p:{} code {}"),
    rename("update_cascades_by_set", "SET @p:{} {}", "value => 'code'"),
    rename("update_cascades_by_add", "WB.ADD @p:{} code {}"),
    Scenario("chain_of_new_rows",
             "CREATE TABLE @a (id int PRIMARY KEY, up int);"
             + "".join(f"CREATE TABLE @{child} (id int PRIMARY KEY, up int NOT NULL REFERENCES @{parent}"
                       " ON DELETE CASCADE);" for parent, child in zip(CHAIN, CHAIN[1:]))
             + "".join(f"SELECT wb.map('@{table}:<id>', '@{table}', fields => '{{up}}');" for table in CHAIN),
             "".join(f"HSET @{table}:1 up 1;" for table in CHAIN)
             + "DEL @a:1; EXISTS @e:1 -> 0; HSET @a:1 up 2",
             "SELECT * FROM @a UNION ALL SELECT * FROM @b UNION ALL SELECT * FROM @e", "1 2"),
    Scenario("wait_for_a_child_of_an_unflushed_parent", FAMILY,
             "HSET @p:3 e 3; HSET @c:4 p 3; WB.WAITFLUSH @c:4 20000 -> 1",
             "SELECT * FROM @c WHERE id = 4", "4 3"),
    Scenario("live_row_takes_the_value_of_a_soft_deleted_one",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, d timestamp);
             CREATE UNIQUE INDEX ON @a (e) WHERE d IS NULL;
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', deletes => 'd', time_zone => 'UTC')""",
             f"{PAUSE}; HSET @a:1 e 1; DEL @a:1; HSET @a:2 e 1; {RESUME}", "SELECT id, e, d IS NULL FROM @a",
             "1 1 f; 2 1 t"),
    Scenario("child_of_a_parent_that_takes_a_unique_value", FAMILY,
             "HSET @p:1 e 5; HSET @p:3 e 1; HSET @c:1 p 3; DEL @p:3; HSET @p:3 e 7", "SELECT * FROM @c",
             "2 1; 3 1"),
    Scenario("children_return_with_their_parent", FAMILY,
             "HSET @c:4 p 1; DEL @p:1; HSET @p:1 e 1; HSET @c:1 p 1; HSET @c:5 p 1", "SELECT * FROM @c",
             "1 1; 5 1"),
    Scenario("children_move_before_a_delete_in_a_pause", FAMILY,
             f"{PAUSE}; HSET @c:1 p 2; HSET @c:2 p 2; HSET @c:3 p 2; DEL @p:1; {RESUME}", "SELECT * FROM @c",
             "1 2; 2 2; 3 2"),
    Scenario("children_move_before_a_delete_in_an_outage", FAMILY,
             "EXISTS @p:1; EXISTS @c:1; EXISTS @c:2; EXISTS @c:3; STOP;"
             "HSET @c:1 p 2; HSET @c:2 p 2; HSET @c:3 p 2; DEL @p:1; START",
             "SELECT * FROM @c", "1 2; 2 2; 3 2"),
    Scenario("new_life_loses_its_expiry_in_a_pause",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, x timestamptz DEFAULT now() + '1 day');
             INSERT INTO @a VALUES (1), (2);
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', expires => 'x')""",
             f"{PAUSE}; DEL @a:1; HSET @a:1 e 1; PERSIST @a:1 -> 1;"
             f"PERSIST @a:2; DEL @a:2; HSET @a:2 e 1; {RESUME}",
             "SELECT id, x IS NULL FROM @a", "1 t; 2 f"),
    Scenario("set_leaves_a_new_life_without_expiry",
             """CREATE TABLE @a (id int PRIMARY KEY, v int, x timestamptz DEFAULT now() + '1 day');
             INSERT INTO @a VALUES (1, 1); SELECT wb.map('@a:<id>', '@a', value => 'v', expires => 'x')""",
             "DEL @a:1; SET @a:1 2 EX 99; PERSIST @a:1; SET @a:1 3", "SELECT v, x IS NULL FROM @a", "3 t"),
    Scenario("new_life_does_not_inherit_a_changed_expiry",
             """CREATE TABLE @a (id serial PRIMARY KEY, e int, x timestamptz DEFAULT now() + '1 day');
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', expires => 'x')""",
             "HSET @a:1 e 1; EXPIRE @a:1 9; DEL @a:1; HSET @a:1 e 2", "SELECT e, x IS NULL FROM @a", "2 f"),
    Scenario("soft_delete_keeps_the_expiry_of_a_replaced_row",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, d timestamptz,
                                x timestamptz DEFAULT now() + '1 day');
             INSERT INTO @a VALUES (1);
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', expires => 'x', deletes => 'd')""",
             "MULTI; DEL @a:1; HSET @a:1 e 1; EXEC; DEL @a:1", "SELECT e, x IS NULL FROM @a", "1 f"),
    Scenario("addition_leaves_a_row_without_expiry",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, x timestamptz DEFAULT now() + '1 day');
             INSERT INTO @a VALUES (1, 1, NULL);
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', expires => 'x')""",
             "MULTI; WB.ADD @a:1 e 2; PERSIST @a:1; EXEC -> ['OK', 0]", "SELECT e, x IS NULL FROM @a", "2 t"),
    Scenario("score_loses_against_a_default_with_decimals",
             """CREATE TABLE @a (id int, who text, v numeric(4,2) NOT NULL DEFAULT 4, e int,
                                PRIMARY KEY (id, who));
             SELECT wb.map('{@a:<id>}', '@a', members => 'who', score => 'v', highest => '{v}',
                           fields => '{e}')""",
             "WB.ADD {@a:1}:z e 1; ZADD {@a:1} 0.25 z; ZADD {@a:1} 5 y; FLUSH; HGET {@a:1}:y v -> 5.00",
             "SELECT who, v FROM @a", "y 5.00; z 4.00"),
    Scenario("bound_loses_against_the_default_of_a_row_that_returns",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, b int DEFAULT 0, d timestamptz);
             INSERT INTO @a VALUES (1, 5, -5, now());
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', lowest => '{b}', deletes => 'd')""",
             "MULTI; HSET @a:1 e 1; HSET @a:1 b 3; EXEC", "SELECT e, b FROM @a", "1 0"),
    Scenario("spare_value_is_taken_after_a_swap",
             """CREATE TABLE @a (id int PRIMARY KEY, e int UNIQUE); INSERT INTO @a VALUES (1, 1), (2, 2);
             SELECT wb.map('@a:<id>', '@a', fields => '{e}')""",
             "HSET @a:1 e 9; HSET @a:2 e 1; HSET @a:1 e 2; WB.ADD @a:3 e 9", "TABLE @a", "1 2; 2 1; 3 9"),
    Scenario("bound_loses_against_the_default_of_an_added_row",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, b int DEFAULT 0);
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', lowest => '{b}')""",
             "MULTI; WB.ADD @a:1 e 1; HSET @a:1 b 3; EXEC", "SELECT e, b FROM @a", "1 0"),
    Scenario("reading_loses_against_the_default_of_a_new_row",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, b int DEFAULT 7, f int DEFAULT 5);
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', highest => '{b}', follows => '{f}')""",
             "MULTI; HSET @a:1 e 1; WB.ADD @a:1 b 0 f 9; EXEC", "SELECT b, f FROM @a", "7 5"),
    Scenario("addition_gives_an_expired_row_its_defaults",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, b int DEFAULT 3, d timestamptz, x timestamptz);
             INSERT INTO @a VALUES (1, 1, 1, now(), now());
             SELECT wb.map('@a:<id>', '@a', fields => '{e, b}', deletes => 'd', expires => 'x')""",
             "WB.ADD @a:1 e 2", "SELECT e, b, d IS NULL FROM @a", "2 3 t"),
    Scenario("new_value_of_a_member_keeps_its_cleared_field",
             """CREATE TABLE @a (id int, who text, v int, e int DEFAULT 4, n int, PRIMARY KEY (id, who));
             SELECT wb.map('{@a:<id>}', '@a', members => 'who', value => 'v', fields => '{e, n}')""",
             "HSET {@a:1}:z n 1; HDEL {@a:1}:z e; HSET {@a:1} z 3", "SELECT v, e IS NULL FROM @a", "3 t"),
    Scenario("addition_finds_a_row_that_its_collection_leaves_out",
             """CREATE TABLE @a (id int, who text, v int, e int, PRIMARY KEY (id, who));
             INSERT INTO @a VALUES (1, 'z'); CREATE TABLE @b (LIKE @a INCLUDING ALL); INSERT INTO @b TABLE @a;
             SELECT wb.map('{@a:<id>}', '@a', members => 'who', value => 'v', adds => '{v, e}'),
                    wb.map('{@b:<id>}', '@b', members => 'who', value => 'v', adds => '{v, e}',
                           creates => false)""",
             "WB.ADD {@a:1}:z e 1; HLEN {@a:1} -> 0; WB.ADD {@b:1}:z e 2",
             "SELECT e, v IS NULL FROM (TABLE @a UNION TABLE @b) AS t", "1 t; 2 t"),
    Scenario("expired_row_returns_with_its_first_value",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, o int, d timestamptz, x timestamptz);
             INSERT INTO @a VALUES (1, 1, 7, now(), '2001-01-01');
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', once => '{o}', deletes => 'd',
                           expires => 'x')""",
             "TYPE @a:1 -> none; HSET @a:1 e 2; HGET @a:1 o -> 7", "SELECT e, o, d IS NULL FROM @a", "2 7 t"),
    Scenario("expired_row_that_sql_has_extended_counts_as_deleted",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, d timestamptz, x timestamptz);
             INSERT INTO @a VALUES (1, 1, NULL, '2001-01-01');
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', deletes => 'd', expires => 'x')""",
             "EXISTS @a:1 -> 0; FLUSH; SQL UPDATE @a SET x = '2091-01-01'; WB.ADD @a:1 e 2;"
             "HSET @a:1 e 3 -> 1", "SELECT e, d IS NULL FROM @a", "3 t"),
    Scenario("addition_to_a_string_that_sql_has_hidden",
             """CREATE TABLE @a (id int PRIMARY KEY, v int, d timestamptz, x timestamptz);
             SELECT wb.map('@a:<id>', '@a', value => 'v', deletes => 'd', expires => 'x')""",
             "SET @a:1 1; FLUSH; SQL UPDATE @a SET d = now(); WB.ADD @a:1 v 2 -> OK",
             "SELECT v FROM @a", "1"),
    Scenario("member_returns_with_its_first_value",
             """CREATE TABLE @a (id int, who text, e int, d timestamptz, PRIMARY KEY (id, who));
             INSERT INTO @a VALUES (1, 'z', 7, now());
             SELECT wb.map('{@a:<id>}', '@a', members => 'who', once => '{e}', deletes => 'd')""",
             "SADD {@a:1} z; HGET {@a:1}:z e -> 7", "SELECT e, d IS NULL FROM @a", "7 t"),
    Scenario("replaced_new_member_keeps_its_first_value",
             """CREATE TABLE @a (id int, who text, e int, PRIMARY KEY (id, who));
             SELECT wb.map('{@a:<id>}', '@a', members => 'who', once => '{e}')""",
             "HSET {@a:1}:z e 7; MULTI; SREM {@a:1} z; SADD {@a:1} z; EXEC; HGET {@a:1}:z e -> 7",
             "SELECT e FROM @a", "7"),
    Scenario("transaction_knows_that_its_new_member_gets_a_default",
             """CREATE TABLE @a (id int, who text, e text DEFAULT md5(random()::text), PRIMARY KEY (id, who));
             SELECT wb.map('{@a:<id>}', '@a', members => 'who', fields => '{e}')""",
             "MULTI; SADD {@a:1} z; HSETNX {@a:1}:z e d; EXEC -> [1, 0]", "SELECT length(e) FROM @a", "32"),
    Scenario("bound_loses_against_the_default_of_a_new_member",
             """CREATE TABLE @a (id int, who text, b int DEFAULT 7, PRIMARY KEY (id, who));
             SELECT wb.map('{@a:<id>}', '@a', members => 'who', lowest => '{b}')""",
             "MULTI; SADD {@a:1} z; HSET {@a:1}:z b 12; EXEC", "SELECT b FROM @a", "7"),
    Scenario("replaced_row_keeps_an_expiry",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, x timestamptz DEFAULT now() + '1 day');
             INSERT INTO @a VALUES (1); SELECT wb.map('@a:<id>', '@a', fields => '{e}', expires => 'x')""",
             "EXPIREAT @a:1 3818448000; MULTI; EXPIRE @a:1 99; DEL @a:1; HSET @a:1 e 1; EXEC;"
             "EXPIRETIME @a:1 -> 3818448000", "SELECT e, x IS NULL FROM @a", "1 f"),
    Scenario("replaced_row_keeps_an_expiry_that_sql_extends",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, x timestamptz DEFAULT now() + '1 day');
             INSERT INTO @a VALUES (1), (2), (3);
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', expires => 'x')""",
             "MULTI; DEL @a:1; HSET @a:1 e 1; EXEC; MULTI; DEL @a:2; HSET @a:2 e 2; EXPIRE @a:2 99; EXEC;"
             "MULTI; DEL @a:3; HSET @a:3 e 3; EXEC; SQL UPDATE @a SET x = '2091-01-01 0:00Z' WHERE id = 3;"
             "FLUSH; EXPIRETIME @a:3 -> 3818448000",
             "SELECT e, x > now() + '1 h', x > now() + '2 days' FROM @a", "1 t f; 2 f f; 3 t t"),
    Scenario("missing_row_has_no_defaults_after_an_addition",
             """CREATE TABLE @a (id int PRIMARY KEY, n int, c timestamptz NOT NULL DEFAULT now());
             SELECT wb.map('@a:<id>', '@a', fields => '{c}', adds => '{n}', creates => false)""",
             "MULTI; WB.ADD @a:1 n 1; HDEL @a:1 c; EXEC -> ['OK', 0]; SQL INSERT INTO @a VALUES (1, 5)",
             "SELECT n FROM @a", "6"),
    Scenario("hdel_spares_a_computed_first_value",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, c timestamptz DEFAULT now());
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', once => '{c}')""",
             "HSET @a:1 e 1; MULTI; HSET @a:1 c 2004-05-01; HDEL @a:1 e; EXEC",
             "SELECT c > '2020-01-01' FROM @a", "t"),
    Scenario("transaction_cannot_hand_a_unique_value_to_a_new_parent",
             FAMILY.replace("'@p:", "'{@}p:").replace("'@c:", "'{@}c:"),
             "MULTI; HSET {@}p:1 e 9; HSET {@}p:3 e 1; HSET {@}c:1 p 3; DEL {@}p:1; EXEC; EXISTS {@}p:3 -> 0;"
             "MULTI; HSET {@}p:1 e 9; HSET {@}p:3 e 1; HSET {@}c:1 p 3; EXEC; DEL {@}p:1 -> 1",
             "SELECT * FROM @c", "1 3"),
    Scenario("sql_purges_a_soft_deleted_row",
             """CREATE TABLE @a (id int PRIMARY KEY, n int, d timestamptz); INSERT INTO @a VALUES (1, 7);
             SELECT wb.map('@a:<id>', '@a', adds => '{n}', deletes => 'd')""",
             "DEL @a:1; FLUSH; SQL DELETE FROM @a; HINCRBY @a:1 n 2 -> 2", "SELECT id, n FROM @a", "1 2"),
    Scenario("read_follows_a_transaction_that_deletes_the_parent", FAMILY,
             "EXISTS @c:1 -> 1; FLUSH; MULTI; DEL @p:1; EXEC; EXISTS @c:1 -> 0", "SELECT * FROM @c", ""),
    Scenario("read_follows_a_script_that_deletes_the_parent", FAMILY,
             "EXISTS @c:1 -> 1; FLUSH; EVAL redis.call('DEL',KEYS[1]) 1 @p:1; EXISTS @c:1 -> 0;"
             "HSET @c:2 p 2; FLUSH; MULTI; EVAL redis.call('DEL',KEYS[1]) 1 @p:2; EXEC; EXISTS @c:2 -> 0",
             "SELECT * FROM @c", ""),
    Scenario("written_and_replaced_row_keeps_an_unflushed_expiry",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, d timestamptz,
                                 x timestamptz DEFAULT now() + '1 day');
             INSERT INTO @a VALUES (1);
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', deletes => 'd', expires => 'x')""",
             "PEXPIREAT @a:1 3818448000000; MULTI; PERSIST @a:1; DEL @a:1; HSET @a:1 e 7; EXEC",
             "SELECT e, x > '2090-01-01' FROM @a", "7 t"),
    after_sql_delete("bound", "HSET @a:1 t old"),
    after_sql_delete("bound_without_a_load", "WB.ADD @a:1 t old"),
    undelete_after_addition("to_unknown_row", "WB.ADD @a:1 v 5; SET @a:1 2"),
    undelete_after_addition("to_known_row", "EXISTS @a:1 -> 0; WB.ADD @a:1 v 5; SET @a:1 2"),
    undelete_after_addition("that_is_flushed", "WB.ADD @a:1 v 5; FLUSH; SET @a:1 2"),
    undelete_after_addition("after_a_load", "EXISTS @a:1; WB.ADD @a:1 v 5; WB.ADD @a:1 v 6; SET @a:1 2"),
    undelete_after_addition("in_multi", "MULTI; WB.ADD @a:1 v 5; SET @a:1 2; EXEC"),
    undelete_after_addition("in_script",
                            "EVAL redis.call('WB.ADD',KEYS[1],'v',5)redis.call('SET',KEYS[1],2) 1 @a:1"),
    Scenario("additions_to_a_soft_deleted_string_that_can_expire",
             """CREATE TABLE @a (id int PRIMARY KEY, v int, d timestamptz,
                                 x timestamptz DEFAULT now() + '1 day');
             INSERT INTO @a VALUES (1, 7, now());
             SELECT wb.map('@a:<id>', '@a', value => 'v', deletes => 'd', expires => 'x')""",
             ";".join(f"WB.ADD @a:1 v {i} -> OK" for i in range(6)), "SELECT v, d IS NULL FROM @a", "7 f"),
    Scenario("set_of_an_existing_row_computes_no_expiry",
             """CREATE TABLE @a (id int PRIMARY KEY, v int, x timestamptz DEFAULT now() + '1 day');
             INSERT INTO @a VALUES (1, 7, NULL);
             SELECT wb.map('@a:<id>', '@a', value => 'v', expires => 'x')""",
             "MULTI; SET @a:1 2; PERSIST @a:1; DEL @a:1; SET @a:1 2; PERSIST @a:1;"
             "EXEC -> ['OK', 0, 1, 'OK', 0]", "SELECT v, x IS NULL FROM @a", "2 t"),
    returning_member("after_a_read", "SREM {@a:1} x; SADD {@a:1} x; SREM {@a:1} x; FLUSH; WB.FORGET {@a:1}:x;"
                                     "EXISTS {@a:1}:x -> 0; SADD {@a:1} x; HGET {@a:1}:x o -> first"),
    returning_member("at_once", "SREM {@a:1} x; MULTI; SADD {@a:1} x; HGET {@a:1}:x o; EXEC -> [1, 'first']"),
    returning_member("in_slow_script", "SREM {@a:1} x;" + SLOW_EVAL + "redis.call('SADD',KEYS[1],'x')"
                                       "return(redis.call('HGET',KEYS[1]..':x','o')) 1 {@a:1} -> first"),
    returning_member("in_multi",
                     "MULTI; SREM {@a:1} x; SADD {@a:1} x; HGET {@a:1}:x o; EXEC -> [1, 1, 'first']"),
    returning_member("in_script", "EVAL redis.call('SREM',KEYS[1],'x')redis.call('SADD',KEYS[1],'x')"
                                  "return(redis.call('HGET',KEYS[1]..':x','o')) 1 {@a:1} -> first"),
    Scenario("returning_rows_show_their_long_kept_columns",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, o text, d timestamptz);
             INSERT INTO @a SELECT i, 0, repeat('o', 900000 / i / i), now() FROM generate_series(1, 100) AS i;
             SELECT wb.map('{@a}:<id>', '@a', fields => '{e}', reads => '{o}', deletes => 'd')""",
             "MULTI;" + "".join(f"HSET {{@a}}:{i} e 1; HEXISTS {{@a}}:{i} o;" for i in range(1, 101)) +
             f"EXEC -> {[1] * 200}", "SELECT sum(e), count(d) FROM @a", "100 0"),
    Scenario("slow_scripts_notice_rows_of_absent_keys",
             """CREATE TABLE @a (id int PRIMARY KEY, n int, o text, d timestamptz);
             CREATE TABLE @b (id int PRIMARY KEY, v int);
             INSERT INTO @a VALUES (1, 5, 'first', now()), (2, 5, 'first', now()); INSERT INTO @b VALUES (1);
             SELECT wb.map('@a:<id>', '@a', fields => '{n}', once => '{o}', deletes => 'd');
             SELECT wb.map('@b:<id>', '@b', value => 'v', creates => false)""",
             f"{SLOW_EVAL}redis.call('HINCRBY',ARGV[1],'n',1) 1 {{@a:1}} @a:1;"
             f"{SLOW_EVAL}redis.call('HSET',ARGV[1],'n',1)return(redis.call('HGET',ARGV[1],'o'))"
             " 1 {@a:2} @a:2 -> first;"
             f"{SLOW_EVAL}return(redis.call('SET',ARGV[1],3)) 1 {{@b:1}} @b:1 -> OK",
             "SELECT a.id, n, d IS NULL, v FROM @a AS a, @b", "1 5 f 3; 2 1 t 3"),
    Scenario("expired_row_comes_back_without_a_computed_default",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, t text DEFAULT random(), d timestamptz,
                                 x timestamptz);
             INSERT INTO @a VALUES (1, 1, 'old', now(), now() - interval '1 hour');
             SELECT wb.map('@a:<id>', '@a', fields => '{e, t}', deletes => 'd', expires => 'x')""",
             "MULTI; WB.ADD @a:1 e 2; HSETNX @a:1 t mine; EXEC -> ['OK', 1]",
             "SELECT e, t FROM @a", "2 mine"),
    Scenario("reloaded_child_precedes_the_delete_in_its_transaction",
             """CREATE TABLE @p (id int PRIMARY KEY, e int);
             CREATE TABLE @m (p int REFERENCES @p ON DELETE CASCADE, m text, v jsonb, PRIMARY KEY (p, m));
             INSERT INTO @p SELECT generate_series(0, 4);
             SELECT wb.map('@p:<id>', '@p', fields => '{e}');
             SELECT wb.map('{@p:<p>}:m', '@m', members => 'm', value => 'v')""",
             ";".join(f"HSET {{@p:{i}}}:m z [1,2]; MULTI; DEL @p:{i}; WB.ADD {{@p:{i}}}:m:z v 3; EXEC"
                      for i in range(5)),
             "SELECT * FROM @m", ""),
    Scenario("undeleted_row_has_the_computed_default_of_its_bound",
             """CREATE TABLE @a (id int PRIMARY KEY, e int, t timestamptz DEFAULT now(), d timestamptz);
             INSERT INTO @a VALUES (1, 1, NULL, now());
             SELECT wb.map('@a:<id>', '@a', fields => '{e}', lowest => '{t}', deletes => 'd')""",
             "MULTI; HSET @a:1 e 2; HSETNX @a:1 t 2003-05-01T08:00:00Z; EXEC -> [1, 0]",
             "SELECT e, t > '2004-01-01' FROM @a", "2 t"),
    evicted_collection("update", "UPDATE @a SET v = v + 100", "ZSCORE {@a:1} x -> 104", "104"),
    evicted_collection("delete", "DELETE FROM @a", "ZCARD {@a:1} -> 0", ""),
    child_of_passing_parent("that_was_deleted", "HSET {@}p:2 e 1; HSET {@}k:2 e 1; DEL {@}k:2; DEL {@}p:2",
                            "HSET {@}k:2 e 1", "[1, 1, 1]"),
    child_of_passing_parent("that_is_replaced", "PING", "HSET {@}k:2 e 1; DEL {@}k:2; HSET {@}k:2 e 2",
                            "[1, 1, 1, 1, 1]"),
    child_of_passing_parent("that_is_new", "PING", "HSET {@}c:2 p 2", "[1, 1, 1]"),
    child_of_passing_parent("that_moves", "PING", "HSET {@}c:1 p 2", "ERR a transaction cannot create..."),
    child_of_passing_parent("that_gets_null", "PING", "HSET {@}c:2 p 1 q 2",
                            "ERR a transaction cannot create..."),
    Scenario("too_large_undelete_is_refused",
             """CREATE TABLE @a (id int PRIMARY KEY, e text, o int, d timestamptz);
             INSERT INTO @a SELECT generate_series(1, 140), repeat('x', 1000000), 1, now();
             SELECT wb.map('{@a}:<id>', '@a', fields => '{e}', reads => '{o}', deletes => 'd')""",
             "MULTI;" + "".join(f"HSET {{@a}}:{i} e 1; HGET {{@a}}:{i} o;" for i in range(1, 141)) +
             "EXEC -> TOOBIG...", "SELECT count(d) FROM @a", "140"),
]


def reply_matches(reply: str, wanted: str) -> bool:
    if wanted.endswith("..."):
        return reply.startswith(wanted[:-3])
    return wanted in ("", reply) and not reply.startswith("DATABASEDOWN")


def send_steps(cluster: Cluster, steps: list[str], way: str) -> list[str]:
    """Returns the replies that are wrong."""
    commands = [tuple(step.partition(" -> ")[0].split()) for step in steps]
    if way == "wbclient":
        lines = "".join(" ".join([verb.lower(), *words]) + "\n" for verb, *words in commands)
        subprocess.run([cluster.build + "/wbclient", "--deadline", str(TIMEOUT_MS)], env=cluster.env,
                       input=lines, text=True, check=True, stdout=subprocess.DEVNULL)
        return []
    replies = cluster.call(commands) if way == "pipeline" else [cluster.call([c])[0] for c in commands]
    return [f"{step}, but the reply is {reply}" for step, reply in zip(steps, replies)
            if not reply_matches(str(reply), step.partition(" -> ")[2])]


def find_faults(cluster: Cluster, scenario: Scenario, prefix: str, way: str) -> list[str]:
    faults: list[str] = []
    commands: list[str] = []
    for step in map(str.strip, (scenario.steps.replace("@", prefix) + "; FLUSH").split(";")):
        verb, _, rest = step.partition(" ")
        if verb not in ("SQL", "FLUSH", "wbclient", "STOP", "START"):
            commands.append(step)
            continue
        faults += send_steps(cluster, commands, way)
        commands = []
        if verb == "SQL":
            cluster.sql.run(rest)
            cluster.catch_up()
        elif verb == "wbclient":
            cluster.client(*rest.split())
        elif verb == "STOP":
            cluster.stop_postgres()
        elif verb == "START":
            cluster.start_postgres()
        elif held := cluster.flush_and_clear():
            faults.append(f"in quarantine: {held}")
    rows = "; ".join(sorted(map(" ".join, cluster.sql.run(scenario.query.replace("@", prefix)))))
    return faults + [f"the rows are {rows!r} instead of {scenario.result!r}"] * (rows != scenario.result)


def passes(cluster: Cluster, scenario: Scenario, number: int) -> bool:
    ways = ["one by one", "pipeline"] + ["wbclient"] * (scenario.name in ALSO_PIPED)
    copies = COPIES if len(set(re.findall(r"@\w+:\w+", scenario.steps))) > 1 else 1
    runs = {f"s{number}_{i}_": way for i, way in enumerate(ways * copies)}
    cluster.add_mappings(";".join(scenario.tables.replace("@", prefix) for prefix in runs))
    faults = [f"{scenario.name}, {way}: {fault}" for prefix, way in runs.items()
              for fault in find_faults(cluster, scenario, prefix, way)]
    cluster.sql.run("SELECT wb.unmap(pattern) FROM wb.maps WHERE pattern NOT LIKE 'probe%'")
    print("\n".join(faults) or f"{scenario.name}: as in SQL", flush=True)
    return not faults


def main(build: str, *names: str) -> int:
    chosen, results = [s for s in SCENARIOS if not names or s.name in names], []
    for groups, scenarios in (3, chosen), (1, [s for s in chosen if s.name.startswith(ALSO_IN_ONE_GROUP)]):
        with private_cluster(build, groups) as cluster:
            results += [passes(cluster, s, i) for i, s in enumerate(scenarios)]
    return int(not results or not all(results))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
