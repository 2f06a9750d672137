"""Tables and their mappings, and the SQL that creates, fills and reads them."""
from __future__ import annotations

from dataclasses import dataclass, field
from functools import cached_property

Values = dict[str, str]  # by column
MAX_AGE_S = 0.1  # of the copies of tables without triggers


def quote(value: str) -> str:
    return "'" + value.replace("'", "''") + "'"


@dataclass
class Column:
    name: str
    type: str
    role: str  # the argument of wb.map that names it; "": the value of a string or member, without a merge
    values: list[str]  # that programs write
    not_null: bool = False
    default: str = ""  # an SQL expression
    constraint: str = ""
    lowered: bool = False  # by a trigger

    @property
    def counts(self) -> bool:
        return self.role in ("adds", "nonnegative")

    @property
    def is_bound(self) -> bool:
        return self.role in ("highest", "lowest")

    @property
    def is_computed(self) -> bool:
        return "(" in self.default

    @property
    def is_required(self) -> bool:
        return self.not_null and not self.default and not self.counts

    def definition(self) -> str:
        parts = [self.name, self.type, "NOT NULL" * self.not_null, self.default and f"DEFAULT {self.default}"]
        return " ".join(filter(None, parts + [self.constraint]))


@dataclass
class Table:
    name: str
    type: str  # of its keys: hash, string, set, zset, map (a hash of members), stream
    pattern: str
    key: list[str]  # columns
    others: list[Column]  # all columns that are no fields: the key, those that the cache keeps, unmapped ones
    columns: list[Column] = field(default_factory=list)
    options: dict[str, str] = field(default_factory=dict)  # further arguments of wb.map
    seeds: list[Values] = field(default_factory=list)  # the rows at the start of each run
    on_delete: str = ""  # the statement of a DELETE trigger

    @cached_property
    def by_name(self) -> dict[str, Column]:
        return {column.name: column for column in self.others + self.columns}

    @cached_property
    def texts(self) -> str:
        """A select list. It omits what counts updates, and ids from a sequence."""
        names = [name for name in self.by_name if name != "lock_version" and (self.key or name != "id")]
        return ", ".join(f"{name}::text" for name in names)

    @cached_property
    def reading(self) -> list[Column]:
        """The columns of `follows`, and the one that they follow."""
        columns = [column for column in self.columns if column.is_bound or column.role == "follows"]
        return columns if any(column.role == "follows" for column in columns) else []

    @property
    def is_collection(self) -> bool:
        return "members" in self.options

    @property
    def deletes_softly(self) -> bool:
        return "deletes" in self.options

    def key_of(self, values: Values) -> str:
        return self.pattern.replace("<p>", values.get("p", "")).replace("<id>", values.get("id", ""))

    def trigger_sql(self, event: str, name: str, body: str) -> str:
        function = f"{self.name}_{name}()"
        return (f"CREATE OR REPLACE FUNCTION {function} RETURNS trigger LANGUAGE plpgsql\n"
                f"    SET search_path FROM CURRENT AS $$BEGIN {body} END$$;\n"
                f"CREATE TRIGGER {name} {event} ON {self.name} FOR EACH ROW EXECUTE FUNCTION {function};\n")

    def create_sql(self) -> str:
        parts = [column.definition() for column in self.by_name.values()]
        if self.key:
            parts.append(f"PRIMARY KEY ({', '.join(self.key)})")
        text = f"CREATE TABLE {self.name} ({', '.join(parts)});\n"
        changes = [f"NEW.{c.name} = lower(NEW.{c.name});" for c in self.columns if c.lowered]
        if "derived" in self.by_name:
            fields = ", ".join(f"NEW.{column.name}" for column in self.columns)
            changes.append(f"NEW.derived = concat_ws('/', {fields});")
        if changes:
            text += self.trigger_sql("BEFORE INSERT OR UPDATE", "tidy", " ".join(changes) + " RETURN NEW;")
        if self.on_delete:
            text += self.trigger_sql("AFTER DELETE", "gone", self.on_delete + "; RETURN NULL;")
        return text

    def map_sql(self) -> str:
        roles = {c.role: ", ".join(d.name for d in self.columns if d.role == c.role) for c in self.columns}
        arguments = {role: f"'{{{names}}}'" for role, names in roles.items() if role} | self.options
        listed = ", ".join(f"{name} => {value}" for name, value in arguments.items())
        return f"SELECT wb.map('{self.pattern}', '{self.name}', {listed});\n"

    def seed_sql(self, runs: list[str]) -> str:
        text = ""
        for row in self.seeds:
            values = f"({', '.join(map(quote, row.values()))})"
            text += (f"INSERT INTO {self.name} ({', '.join(row)}) "
                     f"VALUES {', '.join(values.replace('@', run) for run in runs)};")
        return text

    def select_sql(self) -> str:
        """Gives the run, the name and the values of each row. Events are named by their order."""
        key = self.key or ["p", "rank() OVER (PARTITION BY p ORDER BY id)"]
        return (f"SELECT left({key[0]}::text, -1) AS run, '{self.name} ' || concat_ws('/', {', '.join(key)}) "
                f"AS name, (SELECT to_json(r) FROM (SELECT {self.texts}) AS r) AS content FROM {self.name}")


class Schema:
    """Five tables: parent, child, member, event and string."""

    def __init__(self, tables: list[Table]) -> None:
        self.tables, self.parent = tables, tables[0]

    @cached_property
    def cascades(self) -> bool:
        """Can the delete of a parent change other rows?"""
        links = "".join(t.by_name["p"].constraint for t in self.tables[1:4])
        return not self.parent.deletes_softly and ("ON DELETE" in links or bool(self.parent.on_delete))

    @cached_property
    def has_max_age(self) -> bool:
        return any("max_age" in table.options for table in self.tables)

    def table_of(self, key: str) -> Table:
        return self.tables["pcmes".index(key.partition("}:")[2][:1] or key[0])]

    def create_sql(self) -> str:
        rows = " UNION ALL ".join(t.select_sql() for t in self.tables)
        return "".join(t.create_sql() for t in self.tables) + f"CREATE VIEW all_rows AS {rows};"

    def drop_sql(self) -> str:
        return f"DROP TABLE {', '.join(t.name for t in self.tables)} CASCADE;"

    def seed_sql(self, runs: list[str]) -> str:
        return "".join(t.seed_sql(runs) for t in self.tables)


class Row:
    """The place of a row, which need not exist."""

    def __init__(self, table: Table, key: str, member: str = "") -> None:
        parts = key.replace("}", "").split(":")
        found = {"p": parts[1], "id": parts[-1], "who": member or parts[-1]}
        self.table, self.has_members_key = table, ":m:" in key
        self.values = {name: found[name] for name in table.key or ["p"]}
        self.name = f"{table.name} {'/'.join(self.values.values())}"
        self.where = " AND ".join(f"{name} = {quote(value)}" for name, value in self.values.items())
