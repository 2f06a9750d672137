"""What a program means: each command as the SQL that the manual gives for it. The cache has no part in this.

The statements run one by one on twins of the mapped tables, in a transaction that is rolled back at the end.
"""
from __future__ import annotations

import json
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any

from connections import Postgres, Violation
from program import Command, Error, Rows, Step, mask, tidy, tidy_step
from tables import Column, Row, Schema, Table, Values, quote

RUN = "6000000"
CREATING = ("HSET", "HSETNX", "HINCRBY", "HINCRBYFLOAT", "WB.ADD", "SET", "INCRBY", "INCRBYFLOAT", "SADD",
            "ZADD", "ZINCRBY")
READ_OF = {"hash": ("HGETALL",), "string": ("GET",), "set": ("SMEMBERS",), "map": ("HGETALL",),
           "zset": ("ZRANGE", "0", "-1", "WITHSCORES")}


class Refused(Exception):
    """The mapping forbids the command. That also rolls back its MULTI or script."""


@dataclass
class Effects:
    """What a step has done, as far as that bears on the time of flushes."""
    overwritten: set[tuple[str, str]] = field(default_factory=set)  # (table, column); "*": insert or delete
    writes: bool = False
    may_flush: bool = False  # the cache may have to start a flush before it can answer
    needs_insert: bool = False  # the step waits for the flush of its row, in a table with a unique column


@dataclass
class Expected:
    steps: list[Step] = field(default_factory=list)  # those that PostgreSQL accepts
    replies: list[Any] = field(default_factory=list)
    effects: list[Effects] = field(default_factory=list)
    rows: Rows = field(default_factory=dict)
    reads: dict[Command, Any] = field(default_factory=dict)  # of all keys of the program, at its end
    without_effect: set[str] = field(default_factory=set)  # the keys of writes that found no row
    unborn: set[str] = field(default_factory=set)  # parents that one transaction creates and deletes


def pairs(words: tuple[str, ...]) -> Values:
    return dict(zip(words[::2], words[1::2]))


def member_in(command: Command) -> str:
    """The member that a write to a collection's key names."""
    return command[-1] if command[0][0] in "SZ" else command[2]


def starts_at_zero(table: Table, column: Column) -> bool:
    is_members_value = column.name == "v" and table.is_collection
    return column.counts and (is_members_value or column.name in table.options.get("from_zero", ""))


def first_value(table: Table, column: Column) -> str:
    """What a new row has in a column that the command does not name."""
    needs_value = column.counts and column.not_null and not column.default
    return "0" if needs_value or starts_at_zero(table, column) else "DEFAULT"


def first_count(row: Row, column: Column) -> str:
    """The value from which an increment starts if it creates the row."""
    is_absent_key = column.name == "v" and not column.counts and not row.has_members_key  # 0, as in Redis
    return "0" if is_absent_key or starts_at_zero(row.table, column) else column.default or "0"


def cleared(table: Table, column: Column) -> str:
    """What HDEL leaves in @column."""
    return first_value(table, column) if column.not_null else "NULL"


def no_expiry(table: Table) -> str:
    return "'infinity'" if table.by_name["expires_at"].not_null else "NULL"


def added(column: Column, old: str, amount: str) -> str:
    if not column.counts:
        return f"coalesce({old}, 0) + {amount}"
    total = f"coalesce({old}, 0) + ({amount})::{column.type}"
    return f"greatest({total}, 0)" if column.role == "nonnegative" else total


def merged(table: Table, column: Column, values: Values) -> str:
    """What an existing row's @column becomes if a command writes @values."""
    value = f"{quote(values[column.name])}::{column.type}"
    if column.is_bound:
        return f"{'greatest' if column.role == 'highest' else 'least'}({column.name}, {value})"
    if column.role == "follows":
        bound = next(c for c in table.columns if c.is_bound)
        is_older = f"{quote(values[bound.name])} {'<' if bound.role == 'highest' else '>'} {bound.name}"
        return f"CASE WHEN {is_older} THEN {column.name} ELSE {value} END"
    return column.name if column.role == "once" else value


class Reference:
    """Runs one program: call attempt() for each step, and then finish()."""

    def __init__(self, sql: Postgres, schema: Schema) -> None:
        self.sql, self.schema, self.expected = sql, schema, Expected()
        self.effects = Effects()  # of the current step
        self.later: list[Command] = []  # the remaining commands of the current MULTI or script
        self.emptied: dict[str, Row] = {}  # the rows that this transaction deletes at its end, if at all
        self.inserted: set[str] = set()  # by this transaction
        self.deleted: set[str] = set()  # likewise, also softly
        self.updated: set[str] = set()  # likewise
        self.revived: set[str] = set()  # likewise, after the soft delete of an earlier step
        self.reset: set[str] = set()  # likewise: an UPDATE has given a column its computed DEFAULT
        self.expiries: Values = {}  # of the rows before this transaction has changed them
        sql.run("BEGIN; SAVEPOINT step")

    def attempt(self, step: Step) -> bool:
        """Run @step, or leave it out if PostgreSQL refuses it."""
        self.effects, self.emptied, self.expiries, self.revived = Effects(), {}, {}, set()
        self.inserted, self.deleted, self.updated, self.reset = set(), set(), set(), set()
        try:
            replies = []
            self.later = [tuple(word.replace("@", RUN) for word in command) for command in step.commands]
            while self.later:
                replies.append(self.execute(self.later.pop(0)))
            for row in list(self.emptied.values()):
                self.delete(row)
            self.sql.run("SET CONSTRAINTS ALL IMMEDIATE; SET CONSTRAINTS ALL DEFERRED; SAVEPOINT step")
            reply = replies if step.form else replies[0]
        except Violation:
            self.sql.run("ROLLBACK TO step")
            return False
        except Refused as reason:
            self.sql.run("ROLLBACK TO step")
            reply, self.effects = Error(f"ERR {reason}"), Effects()
        self.expected.steps.append(step)
        self.expected.replies.append(tidy_step(reply, step, RUN))
        self.expected.effects.append(self.effects)
        return True

    def finish(self) -> Expected:
        self.emptied = {}
        keys = {command[1] for step in self.expected.steps for command in step.commands}
        for key in sorted(keys | {key[:-2] for key in keys if key[:-1].endswith(":m:")}):
            if words := READ_OF.get(self.type_of(key)):
                reply = self.execute((words[0], key.replace("@", RUN), *words[1:]))
                self.expected.reads[(words[0], key, *words[1:])] = tidy(reply, words[0], RUN)
        for name, content in self.sql.run("SELECT name, content FROM all_rows"):
            self.expected.rows[mask(name, RUN)] = json.loads(mask(content, RUN))
        self.sql.run("ROLLBACK")
        return self.expected

    # ---- Rows ----

    def select(self, table: Table, where: str) -> list[Values]:
        text = f"SELECT to_json(r) FROM (SELECT {table.texts} FROM {table.name} WHERE {where}) AS r"
        rows = (json.loads(content) for content, in self.sql.run(text))
        return [{name: value for name, value in row.items() if value is not None} for row in rows]

    def stored(self, row: Row) -> Values:
        """The columns that are not NULL, also of a soft-deleted row."""
        return next(iter(self.select(row.table, row.where)), {})

    def visible(self, row: Row) -> Values:
        stored = self.stored(row)
        return {} if "deleted_at" in stored or row.name in self.emptied else stored

    def change(self, table: Table, statement: str, overwritten: list[str]) -> None:
        self.effects.writes = True
        self.effects.overwritten.update((table.name, name) for name in overwritten)
        for column in table.by_name.values():
            if column.constraint == "UNIQUE" and {"*", column.name} & set(overwritten):
                self.effects.may_flush = True
        self.sql.run(statement)

    def update(self, row: Row, assignments: Values, overwritten: list[str]) -> None:
        listed = ", ".join(f"{name} = {value}" for name, value in assignments.items())
        self.updated.add(row.name)
        if "expires_at" in assignments and self.later:
            (old,), = self.sql.run(f"SELECT quote_nullable(expires_at) FROM {row.table.name} "
                                   f"WHERE {row.where}")
            self.expiries.setdefault(row.name, old)
        self.change(row.table, f"UPDATE {row.table.name} SET {listed} WHERE {row.where}", overwritten)

    def insert(self, row: Row, expressions: Values) -> None:
        table = row.table
        values = {name: quote(value) for name, value in row.values.items()}
        values |= {name: "now()" for name in ("created_at", "updated_at") if name in table.by_name}
        values |= {column.name: first_value(table, column) for column in table.columns}
        values |= expressions
        statement = f"INSERT INTO {table.name} ({', '.join(values)}) VALUES ({', '.join(values.values())})"
        self.change(table, statement, ["*"])
        self.inserted.add(row.name)

    def replace(self, row: Row, expressions: Values) -> None:
        """Give a soft-deleted or emptied row only these fields."""
        table = row.table
        values = {"unmapped": "unmapped"} | {c.name: first_value(table, c) for c in table.columns}
        is_replaced = row.name in (self.deleted | self.updated) - self.revived  # else deleted before
        values |= {c.name: "NULL" for c in table.columns
                   if c.is_computed and not c.not_null and (is_replaced or not c.is_bound)}
        if table.deletes_softly:
            values["deleted_at"] = "NULL"
            if not is_replaced:
                self.revived.add(row.name)
        if "expires" in table.options:
            keeps_expiry = row.name in self.deleted and table.by_name["expires_at"].is_computed
            values["expires_at"] = self.expiries.get(row.name, "expires_at") if keeps_expiry else "DEFAULT"
        once = [column.name for column in table.columns if column.role == "once"]
        self.update(row, {name: v for name, v in (values | expressions).items() if name not in once}, ["*"])
        self.emptied.pop(row.name, None)
        if any(c.is_computed and values[c.name] == "DEFAULT" and c.name not in expressions
               for c in table.columns):
            self.reset.add(row.name)
        if once or any(column.is_computed for column in table.by_name.values()):
            self.needs_stored_row(table)

    def delete(self, row: Row) -> None:
        is_written_again = any(c[0] in CREATING and self.row_of(c).name == row.name for c in self.later)
        if is_written_again and row.name in self.inserted:
            raise Violation("left out: a transaction writes each row once, so it inserts none twice")
        if row.name in self.inserted and row.table.on_delete and not row.table.deletes_softly:
            raise Violation("left out: the row does not reach the table, so its trigger does not fire")
        self.deleted.add(row.name)
        if row.table.deletes_softly:
            if row.name in self.revived:  # Then the stored row is hidden, and a later write undeletes.
                self.deleted.remove(row.name)
            self.update(row, {"deleted_at": "now()"}, ["*"])
            return
        self.emptied.pop(row.name, None)
        waits_for_end = row.table is self.schema.parent and self.later  # A transaction deletes last.
        if waits_for_end or is_written_again and "creates" not in row.table.options:
            self.emptied[row.name] = row
            return
        self.change(row.table, f"DELETE FROM {row.table.name} WHERE {row.where}", ["*"])
        if row.table is self.schema.parent:
            if row.name in self.inserted:
                self.expected.unborn.add(mask(row.table.key_of(row.values), RUN))
            self.effects.may_flush = True
            self.effects.overwritten.update((table.name, "*") for table in self.schema.tables)

    def write(self, row: Row, values: Values, amounts: Values, expiry: str = "") -> None:
        """Set @values and add @amounts, in a new row if there is none."""
        table, columns = row.table, row.table.by_name
        roles = {columns[name].role for name in values}
        if "follows" in roles and not roles & {"highest", "lowest"}:
            raise Refused("a column of follows is written alone")
        compares = any(columns[name].is_computed and columns[name].role != "fields" for name in values)
        if compares and row.name in self.inserted | self.reset:
            raise Violation("left out: a transaction lacks the DEFAULTs that its writes will compute")
        extra = {"expires_at": expiry} if expiry else {}
        stored = self.stored(row)
        if stored and "deleted_at" not in stored and row.name not in self.emptied:
            assignments = {name: merged(table, columns[name], values) for name in values}
            assignments |= {name: added(columns[name], name, amount) for name, amount in amounts.items()}
            if any(columns[name].is_bound and columns[name].default == quote(stored.get(name, ""))
                   for name in values):
                self.effects.may_flush = True  # A bound that loses against the DEFAULT follows the insert.
            overwritten = [*values, *(name for name in amounts if columns[name].role != "adds")]
            self.update(row, assignments | extra, overwritten)
            return
        if "creates" in table.options:
            raise Refused("the mapping creates no rows")
        expressions = {name: quote(value) for name, value in values.items()} | extra
        for name, amount in amounts.items():
            start = f"({first_count(row, columns[name])})::{columns[name].type}"
            expressions[name] = added(columns[name], start, amount)
        if stored:
            self.replace(row, expressions)
        else:
            self.insert(row, expressions)

    def is_buried(self, row: Row) -> bool:
        """Soft-deleted, and not by its expiry."""
        if not row.table.deletes_softly:
            return False
        lapsed = " AND (expires_at <= now()) IS NOT TRUE" * ("expires" in row.table.options)
        return bool(self.select(row.table, f"{row.where} AND deleted_at IS NOT NULL{lapsed}"))

    def increment(self, row: Row, name: str, amount: str) -> str:
        self.write(row, {}, {name: amount})
        return self.stored(row)[name]

    def decides_on(self, table: Table, names: list[str]) -> None:
        if any(table.by_name[name].is_computed for name in names):
            self.needs_stored_row(table)

    def needs_stored_row(self, table: Table) -> None:
        self.effects.may_flush = True
        self.effects.needs_insert |= any(column.constraint == "UNIQUE" for column in table.columns)

    # ---- Commands ----

    def type_of(self, key: str) -> str:
        table = self.schema.table_of(key)
        if not key[:-1].endswith(":m:"):
            return table.type
        return "hash" if any(column.name != "v" for column in table.columns) else "member"

    def row_of(self, command: Command) -> Row:
        key = command[1]
        return Row(self.schema.table_of(key), key, member_in(command) if key.endswith(":m") else "")

    def execute(self, command: Command) -> Any:
        verb, key, *words = command
        if verb == "SQL":
            self.sql.run(words[0])
            return "OK"
        if key.endswith(":m"):
            return self.on_collection(command)
        method = getattr(self, "do_" + verb.removeprefix("WB.").removesuffix("FLOAT").lower())
        return method(self.row_of(command), *words)

    def exists(self, row: Row) -> bool:
        return ("v" if row.table.type == "string" else row.table.key[0]) in self.visible(row)

    def do_exists(self, row: Row) -> int:
        return int(self.exists(row))

    def do_del(self, row: Row) -> int:
        if not self.exists(row):
            return 0
        self.delete(row)
        return 1

    def do_hgetall(self, row: Row) -> list[str]:
        fields = row.table.key + [column.name for column in row.table.columns]
        return [word for item in self.visible(row).items() if item[0] in fields for word in item]

    def do_hset(self, row: Row, *words: str) -> int:
        values, before = pairs(words), self.visible(row)
        self.decides_on(row.table, list(values))
        self.write(row, values, {})
        return len(values.keys() - before.keys())

    def do_hsetnx(self, row: Row, name: str, value: str) -> int:
        self.decides_on(row.table, [name])
        return 0 if name in self.visible(row) else self.do_hset(row, name, value)

    def do_hdel(self, row: Row, *names: str) -> int:
        table, before = row.table, self.visible(row)
        self.decides_on(table, list(names))
        present = [name for name in names if name in before]
        if any(c.name in present and c.not_null and c.is_computed for c in table.reading):
            raise Refused("a reading cannot be reset to a computed DEFAULT")
        if any(table.by_name[name].is_computed and table.by_name[name].not_null for name in present):
            self.reset.add(row.name)
        if before:  # Also an absent field is set to NULL.
            self.effects.writes = True
            self.effects.overwritten.update((table.name, name) for name in names)
        if changed := [name for name in present if table.by_name[name].role != "once"]:
            self.update(row, {name: cleared(table, table.by_name[name]) for name in changed}, changed)
        return len(present)

    def do_hincrby(self, row: Row, name: str, amount: str) -> str:
        if self.is_buried(row):
            raise Refused("the row is soft-deleted")
        return self.increment(row, name, amount)

    def do_add(self, row: Row, *words: str) -> str:
        table, given = row.table, pairs(words)
        self.decides_on(table, list(given))
        is_missing = "creates" in table.options and not self.visible(row)
        if is_missing or self.is_buried(row):
            member = ":" + row.values["who"] if table.is_collection else ""
            self.expected.without_effect.add(mask(table.key_of(row.values) + member, RUN))
            self.effects.writes = True
            self.effects.overwritten.add((table.name, "*"))
            return "OK"
        amounts = {name: value for name, value in given.items() if table.by_name[name].counts}
        self.write(row, {name: value for name, value in given.items() if name not in amounts}, amounts)
        return "OK"

    def do_xadd(self, row: Row, _id: str, *words: str) -> str:
        self.insert(row, {name: quote(value) for name, value in pairs(words).items()})
        return "CLOCK"

    def do_get(self, row: Row) -> str | None:
        return self.visible(row).get("v")

    def do_getdel(self, row: Row) -> str | None:
        value = self.do_get(row)
        self.do_del(row)
        return value

    def do_set(self, row: Row, value: str, option: str = "", time_ms: str = "") -> str | None:
        if option == "NX" and self.exists(row):
            return None
        expiry = ""
        if time_ms:
            expiry = f"to_timestamp({time_ms} / 1000)"
        elif "expires" in row.table.options and not row.table.by_name["expires_at"].is_computed:
            expiry = "NULL"
        self.write(row, {"v": value}, {}, expiry)
        return "OK"

    def do_incrby(self, row: Row, amount: str) -> str:
        return self.do_hincrby(row, "v", amount)

    def do_pexpiretime(self, row: Row) -> int:
        if not self.exists(row):
            return -2
        (time_ms,), = self.sql.run("SELECT floor(1000 * extract(epoch FROM nullif(expires_at, 'infinity'))) "
                                   f"FROM {row.table.name} WHERE {row.where}")
        return int(time_ms or -1)

    def set_expiry(self, row: Row, expiry: str) -> int:
        if not self.exists(row):
            return 0
        self.update(row, {"expires_at": expiry}, ["expires_at"])
        return 1

    def do_pexpireat(self, row: Row, time_ms: str) -> int:
        return self.set_expiry(row, f"to_timestamp({time_ms} / 1000)")

    def do_persist(self, row: Row) -> int:
        self.decides_on(row.table, ["expires_at"])
        return self.set_expiry(row, no_expiry(row.table)) if self.do_pexpiretime(row) > 0 else 0

    def do_pexpire(self, row: Row, _soon_ms: str) -> int:
        return self.set_expiry(row, "now()") and self.do_del(row)

    def members(self, table: Table, key: str) -> Values:
        """The value or score of each member."""
        rows = self.select(table, f"p = {Row(table, key).values['p']}")
        return {row["who"]: row.get("v", "") for row in rows
                if "deleted_at" not in row and ("v" in row or table.type == "set")
                and Row(table, key, row["who"]).name not in self.emptied}

    def on_collection(self, command: Command) -> Any:
        verb, key, *words = command
        table = self.schema.table_of(key)
        members = self.members(table, key)
        if verb == "SMEMBERS":
            return list(members)
        if verb == "HGETALL":
            return [word for item in members.items() for word in item]
        if verb == "ZRANGE":
            ranked = sorted(members.items(), key=lambda item: (Decimal(item[1]), item[0]))
            return [word for item in ranked for word in item]
        if verb == "DEL":
            for member in members:
                self.delete(Row(table, key, member))
            return int(bool(members))
        row, old = self.row_of(command), members.get(member_in(command))
        if verb in ("SREM", "ZREM", "HDEL"):
            if old is not None:
                self.delete(row)
            return int(old is not None)
        if old is None and "creates" in table.options:
            raise Refused("the mapping creates no members, also not from a row whose value is NULL")
        if "INCRBY" in verb:
            return self.increment(row, "v", words[0 if verb == "ZINCRBY" else 1])
        if verb == "SADD":
            if old is None:
                self.write(row, {}, {})
        elif verb == "HSET":
            self.write(row, {"v": words[1]}, {})
        elif old is None or words[0] != "GT" or Decimal(words[1]) > Decimal(old):
            self.write(row, {"v": words[-2]}, {})
        return int(old is None)
