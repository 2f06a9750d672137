"""Draws tables as ORMs make them, and programs that use few keys, so that their commands meet."""
from __future__ import annotations

import random
from typing import Callable, Iterable

from program import FAR_MS, SOON_MS, Command, Step
from tables import MAX_AGE_S, Column, Row, Schema, Table, Values, quote

FEATURES = ("delete", "expiry", "soft", "foreign", "unique", "computed", "default", "spelling", "rounding",
            "merges", "clear", "reads", "triggers", "sql", "transactions", "ages")
VALUES = {"text": ["a", "b", "c", "d"], "int": ["3", "7", "0", "12"], "boolean": ["true", "false"] * 2,
          "numeric(10,2)": ["1.50", "4.00", "0.25", "9.99"], "jsonb": ['{"a": 1}', "[1, 2]", "{}", "7"],
          "timestamptz": [f"200{i}-05-01 08:00:00+00" for i in (2, 3, 1, 4)]}
SPELLINGS = {"4.00": "4", "1.50": "1.5", '{"a": 1}': '{"a":1}', "true": "t",
             "2003-05-01 08:00:00+00": "2003-05-01T08:00:00Z"}
ROLES = {"text": "fields fields fields once", "boolean": "fields", "jsonb": "fields",
         "int": "fields adds adds adds nonnegative highest lowest", "numeric(10,2)": "fields adds highest",
         "timestamptz": "fields highest highest lowest once"}
NUMBERS = ("int", "numeric(10,2)")
Choices = list[tuple[float, Command]]  # with their weights, and without the key


def plain(name: str, type_: str, constraint: str = "", default: str = "", not_null: bool = False) -> Column:
    return Column(name, type_, "", [], not_null, default, constraint)


class Draw(random.Random):
    def __init__(self, seed: str, without: Iterable[str]) -> None:
        super().__init__(seed)
        self.without = frozenset(without)

    def may(self, feature: str, chance: float) -> bool:
        return self.random() < chance and feature not in self.without

    def weight(self, feature: str) -> int:
        return int(feature not in self.without)


class DrawSchema(Draw):
    def column(self, name: str, type_: str = "", role: str = "") -> Column:
        type_ = type_ or self.choice(["text", "text", "int", "int"] + list(VALUES))
        role = role or self.choice(ROLES[type_].split())
        if role in ("once", "highest", "lowest") and "merges" in self.without:
            role = "fields"
        column = Column(name, type_, role, VALUES[type_], self.random() < 0.5)
        if type_ == "timestamptz" and self.may("computed", 0.3):
            column.default = "now()"
        elif column.counts and (self.random() < 0.7 or "default" in self.without):
            column.default = "0"
        elif type_ == "text" and role == "fields" and self.may("unique", 0.3):
            column.constraint, column.values = "UNIQUE", [value + "@" for value in column.values]
        elif type_ == "text" and role in ("fields", "once") and name != "v" and self.may("computed", 0.2):
            column.default = "'token-' || md5(random()::text)"
        elif type_ != "timestamptz" and self.may("default", 0.6):
            column.default = quote(self.choice(column.values))
        if type_ == "int" and self.random() < 0.2:
            column.constraint = f"CHECK ({name} >= 0)"
        column.lowered = type_ == "text" and not column.constraint and self.may("triggers", 0.15)
        return column

    def link(self, action: str = "") -> str:
        if not self.may("foreign", 0.75):
            return ""
        actions = ["ON DELETE CASCADE", "ON DELETE CASCADE", "DEFERRABLE INITIALLY DEFERRED", action]
        return f"REFERENCES parent {self.choice(actions)}".strip()

    def add_options(self, table: Table) -> None:
        expiry = plain("expires_at", "timestamptz")
        if self.may("computed", 0.25):
            expiry.default, expiry.not_null = "now() + '1 day'", self.random() < 0.5
        bumps = [plain("updated_at", "timestamptz", not_null=True),
                 plain("lock_version", "int", default="0", not_null=True)]
        for feature, chance, columns, option, value in [
            ("soft", 0.25, [plain("deleted_at", "timestamptz")], "deletes", "'deleted_at'"),
            ("expiry", 0 if table.is_collection else 0.3, [expiry], "expires", "'expires_at'"),
            ("", 0.3, bumps, "bumps", "'{updated_at, lock_version}'"),
            ("", 0.2, [plain("created_at", "timestamptz", not_null=True)], "created", "'created_at'"),
            ("", 0.2, [], "discards", "'{orphans, duplicates}'"),
        ]:
            if self.may(feature, chance):
                table.others += columns
                table.options[option] = value
        needs_inserts = "created" in table.options or any(c.role == "once" for c in table.columns)
        counters = [c.name for c in table.columns if c.counts and c.name != "v" and "'" in c.default]
        if not needs_inserts and self.random() < 0.1:
            table.options["creates"] = "false"
        elif counters and self.random() < 0.5:
            table.options["from_zero"] = f"'{{{counters[0]}}}'"

    def finish(self, table: Table, fields: int, keys: list[Values]) -> Table:
        """Give @table so many further columns, its options, and rows with these @keys."""
        table.columns += [self.column(name) for name in "abcde"[:fields]]
        if fields and sum(c.is_bound for c in table.columns) == 1 and self.random() < 0.6:
            table.columns.append(self.column("f", "text", "follows"))
        self.add_options(table)
        table.others.append(plain("unmapped", "text", default="'new'"))
        if table.columns and self.may("triggers", 0.2):
            table.others.append(plain("derived", "text"))
        clocks = {c.name: "now" for c in table.others if c.name in ("updated_at", "created_at")}
        for i, key in enumerate(keys):
            values = {c.name: c.values[i] for c in table.columns if c.not_null or self.random() < 0.8}
            table.seeds.append(values | key | clocks | {"unmapped": "old"})
        return table

    def child(self, id_: Column) -> Table:
        if self.random() < 0.5:
            key = [plain("p", "bigint", self.link()), plain("id", "int")]
            return Table("child", "hash", "{p:<p>}:c:<id>", ["p", "id"], key)
        parent = Column("p", "bigint", "fields", ["@1", "@2", "@3", "@1"], self.random() < 0.5)
        parent.constraint = self.link("" if parent.not_null else "ON DELETE SET NULL")
        return Table("child", "hash", "c:<id>", ["id"], [id_], [parent])

    def add_value(self, table: Table) -> None:
        type_ = self.choice(["int", "int", "numeric(10,2)"] + ["text"] * (table.type != "zset"))
        value = self.column("v", type_, "fields" if type_ == "text" else "")
        value.role = value.role.replace("fields", "")
        value.not_null = value.not_null or table.type == "zset"
        table.columns.append(value)
        table.options["score" if table.type == "zset" else "value"] = "'v'"

    def schema(self) -> Schema:
        id_ = plain("id", "bigint", self.choice(["", "GENERATED BY DEFAULT AS IDENTITY (START 99000000)"]))
        parent, child = Table("parent", "hash", "p:<id>", ["id"], [id_]), self.child(id_)
        member = Table("member", self.choice(["set", "zset", "map"]), "{p:<p>}:m", ["p", "who"],
                       [plain("p", "bigint", self.link()), plain("who", "text")])
        member.options["members"] = "'who'"
        string = Table("string", "string", "s:<id>", ["id"], [plain("id", "text")])
        for table in [string] if member.type == "set" else [string, member]:
            self.add_value(table)
        event = Table("event", "stream", "{p:<p>}:e", [],
                      [plain("id", "bigserial"), plain("p", "bigint", self.link())],
                      [self.column(name, role="appends") for name in "ab"])
        if self.may("triggers", 0.25):
            parent.on_delete = f"DELETE FROM {self.choice(['child', 'member'])} WHERE p = OLD.id"
        tables = [self.finish(parent, self.randint(2, 5), [{"id": "@1"}, {"id": "@2"}]),
                  self.finish(child, self.randint(1, 3), [{"p": "@1", "id": "@1"}]),
                  self.finish(member, self.choice([0, 0, 1, 2]), [{"p": "@1", "who": w} for w in "xy"]),
                  event, self.finish(string, 0, [{"id": "@1"}])]
        schema = Schema(tables)
        if self.may("ages", 0.3):
            for table in [parent, string] + [child] * (not schema.cascades):
                table.options["max_age"] = str(MAX_AGE_S)
        return schema


class DrawProgram(Draw):
    def value(self, column: Column) -> str:
        value = self.choice(column.values)
        if not self.may("spelling", 0.3):
            return value
        return value.upper() if column.lowered else SPELLINGS.get(value, value)

    def amount(self, column: Column) -> str:
        if column.type == "int":
            return self.choice(["1", "1", "5", "-1", "-4"])
        return "0.125" if self.may("rounding", 0.2) else self.choice(["1", "0.25", "-1.5"])

    def pairs(self, table: Table, adding: bool = False) -> Command:
        whole = self.random() < 0.6  # then all columns that a new row needs
        chosen = [c for c in table.columns if self.random() < 0.35 or whole and c.is_required]
        chosen = chosen or [self.choice(table.columns)]
        if any(c.role == "follows" for c in chosen):
            chosen += [c for c in table.columns if c.is_bound and c not in chosen]
        return tuple(word for c in chosen
                     for word in (c.name, self.amount(c) if adding and c.counts else self.value(c)))

    def increment(self, column: Column, verb: str, *words: str) -> Choices:
        if column.type not in NUMBERS or not (column.counts or column.role in ("", "fields")):
            return []
        return [(3, (verb + "FLOAT" * (column.type != "int"), *words, self.amount(column)))]

    def on_hash(self, table: Table) -> Choices:
        column = self.choice(table.columns)
        names = [c.name for c in table.reading] if column in table.reading else [column.name]
        return self.increment(column, "HINCRBY", column.name) + [
            (5, ("HSET", *self.pairs(table))), (3, ("WB.ADD", *self.pairs(table, True))),
            (3 if column.is_computed else 0.5, ("HSETNX", column.name, self.value(column))),
            (1.5 * self.weight("clear"), ("HDEL", *names)), (2 * self.weight("delete"), ("DEL",)),
            (2 * self.weight("reads"), ("HGETALL",))]

    def on_string(self, table: Table) -> Choices:
        value, delete = self.value(table.columns[0]), self.weight("delete")
        return self.increment(table.columns[0], "INCRBY") + [
            (4, ("SET", value)), (1, ("SET", value, "NX")), (1, ("WB.ADD", *self.pairs(table, True))),
            (int("expires" in table.options), ("SET", value, "PXAT", FAR_MS)),
            (2 * delete, ("DEL",)), (0.5 * delete, ("GETDEL",)), (2 * self.weight("reads"), ("GET",))]

    def on_collection(self, table: Table) -> Choices:
        who, delete, read = self.choice("xz"), self.weight("delete"), 2 * self.weight("reads")
        choices: Choices = [(0.7 * delete, ("DEL",))]
        if table.type == "set":
            return choices + [(4, ("SADD", who)), (2 * delete, ("SREM", who)), (read, ("SMEMBERS",))]
        column = table.by_name["v"]
        value = self.value(column)
        if table.type == "map":
            return choices + self.increment(column, "HINCRBY", who) + [
                (4, ("HSET", who, value)), (2 * delete, ("HDEL", who)), (read, ("HGETALL",))]
        return choices + [(3, ("ZADD", value, who)), (1, ("ZADD", "GT", value, who)),
                          (0 if column.is_bound else 3, ("ZINCRBY", self.amount(column), who)),
                          (2 * delete, ("ZREM", who)), (read, ("ZRANGE", "0", "-1", "WITHSCORES"))]

    def command(self, table: Table, key: str) -> Command:
        if table.type == "stream":
            return ("XADD", key, "*") + self.pairs(table)
        if table.is_collection and table.columns and self.random() < 0.3:  # the member's own key
            key, choices = f"{key}:{self.choice('xz')}", self.on_hash(table)
            if all(c.name == "v" for c in table.columns):  # Without fields, that key is no hash.
                return ("WB.ADD", key, *self.pairs(table, True))
        else:
            on_key = {"hash": self.on_hash, "string": self.on_string}.get(table.type, self.on_collection)
            choices = on_key(table)
        if "expires" in table.options:
            choices += [(1, ("PEXPIREAT", FAR_MS)), (0.7, ("PERSIST",)),
                        (0.7 * self.weight("reads"), ("PEXPIRETIME",))]
        verb, *words = self.choices([words for _, words in choices], [weight for weight, _ in choices])[0]
        return (verb, key, *words)

    def sql(self, table: Table, key: str) -> Command:
        """A statement of another writer."""
        if table.is_collection:
            key += ":" + self.choice("xz")
        row = Row(table, key)
        updates = [("unmapped", quote(self.choice(VALUES["text"])), True)]
        for c in table.columns:
            if c.role == "adds":
                updates += [(c.name, f"coalesce({c.name}, 0) + 100", True)] * 4
            is_free = c.role in ("fields", "") and not c.constraint  # no constraint ties it to other writes
            updates.append((c.name, quote(self.choice(c.values)), is_free))
        if table.deletes_softly:
            unexpired = ", expires_at = '2091-01-01'" * ("expires" in table.options)
            updates.append(("deleted_at", self.choice(["NULL" + unexpired, "now()"]), False))
        shape = self.random()
        if shape < 0.12 and self.may("delete", 1):
            return ("SQL", key, f"DELETE FROM {table.name} WHERE {row.where}", "*")
        if shape < 0.24:
            values = {c.name: "now" for c in table.others if c.name in ("updated_at", "created_at")}
            values |= {c.name: self.choice(c.values) for c in table.columns} | row.values
            listed = ", ".join(map(quote, values.values()))
            return ("SQL", key, f"INSERT INTO {table.name} ({', '.join(values)}) VALUES ({listed})", "*")
        name, value, commutes = self.choice(updates)
        statement = f"UPDATE {table.name} SET {name} = {value} WHERE {row.where}"
        return ("SQL", key, statement, name if commutes else "*")

    def swap(self, table: Table) -> list[Step]:
        """The first two rows swap their unique values through a spare one."""
        column = self.choice([c for c in table.columns if c.constraint == "UNIQUE"])
        one, two = (table.key_of(seed) + (":" + seed["who"] if "who" in seed else "") for seed in table.seeds)
        first, second, _, spare = column.values
        if column.name == "v":
            words = [(key[:-2], key[-1]) for key in (one, two, one)]
            return [Step((("HSET", *w, value),)) for w, value in zip(words, [spare, first, second])]
        return [Step((("HSET", key, column.name, value),))
                for key, value in [(one, spare), (two, first), (one, second)]]

    def steps(self, used: list[Table], ids: str, has_writer: bool) -> list[Step]:
        row = {"p": "@" + self.choice(ids), "id": "@" + self.choice(ids)}
        table = self.choice(used)
        key = table.key_of(row)
        if has_writer and table.key and self.random() < 0.25:
            return [Step((self.sql(table, key),))]
        can_swap = len(table.seeds) == 2 and any(c.constraint == "UNIQUE" for c in table.columns)
        if can_swap and self.random() < 0.1:
            return self.swap(table)
        if table.type == "hash" and self.may("delete", 1) and self.may("transactions", 0.06):
            return [Step((("DEL", key), ("HSET", key, *self.pairs(table))), "MULTI")]
        if self.may("transactions", 0.12):
            row["id"] = row["p"]
            in_one_slot = [table] if any(t.pattern == "c:<id>" for t in used) else used
            tables = self.choices(in_one_slot, k=self.randint(2, 3))
            commands = tuple(self.command(t, t.key_of(row)) for t in tables)
            return [Step(commands, self.choice(["MULTI", "EVAL"]))]
        if "expires" in table.options and self.may("delete", 0.08):
            return [Step((("PEXPIRE", key, SOON_MS),))]
        return [Step((self.command(table, key),))]

    def program(self, schema: Schema, attempt: Callable[[Step], bool]) -> None:
        """Offer steps to @attempt, until it has accepted enough of them."""
        tables = schema.tables
        used = self.choice([[t] for t in tables if t.key] + [[schema.parent, t] for t in tables[1:4]])
        ids = self.choice(["1", "13", "12"] + ["3", "3"] * (used[0] in (tables[0], tables[-1])))
        has_writer, wanted = self.may("sql", 0.3), self.randint(4, 10)
        for _ in range(3 * wanted):
            if wanted > 0:
                wanted -= sum(map(attempt, self.steps(used, ids, has_writer)))
