"""Programs, and their results in a form that can be compared.

Each run of a program has rows of its own: "@" in ids and unique values stands for the run's number.
"""
from __future__ import annotations

import json
import re
import shlex
from dataclasses import dataclass
from typing import Any

Command = tuple[str, ...]  # for the cache, or ("SQL", key, statement, column): see Step.is_sql
Rows = dict[str, dict[str, str | None]]  # by Row.name

FAR_MS = "3818448000000"  # an expiry in the year 2091
SOON_MS = "2"  # an expiry that the program waits for
READS = ("HGETALL", "GET", "SMEMBERS", "ZRANGE", "PEXPIRETIME", "EXISTS")
SLOW = "for i = 1, 200000 do end "  # about a millisecond, so the node runs the script on a draft
SCRIPT = """local replies = {}
for i, command in ipairs(cjson.decode(ARGV[1])) do replies[i] = redis.pcall(unpack(command)) end
return replies"""

# Programs write only times in the years 200x, and FAR_MS. All others come from a clock.
CLOCK = re.compile(r"\b(?!200\d|2091)\d{4}-\d\d-\d\d [\d:.]+\+00|\b(?!" + FAR_MS + r")\d{13}(-\d+)?\b")
TOKEN = re.compile(r"token-\w+")


class Error(str):
    """An error reply."""


@dataclass(frozen=True)
class Step:
    commands: tuple[Command, ...]
    form: str = ""  # or MULTI, or EVAL
    then: str = ""  # when the flush comes: see SCHEDULES in check.py

    @property
    def lapses(self) -> bool:
        """The step sets an expiry, and ends when the key is gone."""
        return self.commands[0][0] == "PEXPIRE"

    @property
    def is_sql(self) -> bool:
        """Another writer runs a statement. It changes one column of the key's row, or else any: "*"."""
        return self.commands[0][0] == "SQL"

    def as_sent(self, may_be_slow: bool = False) -> list[Command]:
        if self.form == "MULTI":
            return [("MULTI",), *self.commands, ("EXEC",)]
        if self.form == "EVAL":
            keys = sorted({command[1] for command in self.commands})
            commands = json.dumps(self.commands)
            if len(commands) % 3 == 0:  # Declare only another key of the slot, so that none is loaded first.
                keys = ["{" + keys[0].lstrip("{").partition("}")[0] + "}"]
            script = SLOW * (may_be_slow and len(commands) % 2 == 0) + SCRIPT
            return [("EVAL", script, str(len(keys)), *keys, commands)]
        return list(self.commands)

    def __str__(self) -> str:
        text = "; ".join(shlex.join(command) for command in self.commands)
        if self.is_sql:
            text = f"SQL: {self.commands[0][2]}"
        return (f"{self.form} ({text})" if self.form else text) + (f"  [{self.then}]" if self.then else "")


def mask(text: str, run: str) -> str:
    """Take from @text what differs from run to run."""
    return CLOCK.sub("CLOCK", TOKEN.sub("TOKEN", text)).replace(run, "@")


def tidy(reply: Any, verb: str, run: str) -> Any:
    """Make @reply comparable: masked, and without an order that Redis does not promise."""
    if reply is None or isinstance(reply, Error):
        return reply
    if not isinstance(reply, list):
        return mask(str(reply), run)
    parts = [tidy(part, "", run) for part in reply]
    if verb == "HGETALL":
        return dict(sorted(zip(parts[::2], parts[1::2])))
    return sorted(parts) if verb == "SMEMBERS" else parts


def tidy_step(reply: Any, step: Step, run: str) -> Any:
    if step.form and isinstance(reply, list):
        return [tidy(part, command[0], run) for part, command in zip(reply, step.commands)]
    return tidy(reply, step.commands[0][0], run)
