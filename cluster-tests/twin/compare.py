"""Compares a run with the reference. All that may differ is here and in mask(): see README.md."""
from __future__ import annotations

import re
from typing import Any

from draw import SPELLINGS
from program import READS, Command, Error, Step
from reference import Expected
from runs import Outcome

Differences = dict[str, str]  # descriptions by aspect
GENERATED = ("CLOCK", "TOKEN")


def respell(reply: Any) -> Any:
    """Give all spellings of a value one form."""
    if isinstance(reply, dict):
        return {name: respell(value) for name, value in reply.items()}
    if isinstance(reply, list):
        return [respell(part) for part in reply]
    if reply is None or reply in GENERATED:
        return reply
    return float(reply) if re.fullmatch(r"-?\d+(\.\d+)?", reply) else SPELLINGS.get(reply, reply).lower()


def is_same_reply(command: Command, wanted: Any, got: Any, before_flush: bool) -> bool:
    verb = command[0]
    if isinstance(wanted, Error) or isinstance(got, Error):
        return isinstance(wanted, Error) and isinstance(got, Error) and got.startswith("ERR")
    if verb[0] == "Z" or "INCRBY" in verb:  # Redis spells these numbers in its own way.
        return bool(respell(wanted) == respell(got))
    if wanted == got or not before_flush or verb not in READS + ("GETDEL",):
        return bool(wanted == got)
    if verb == "PEXPIRETIME":
        return (wanted, got) == ("CLOCK", "-1")
    if isinstance(wanted, dict) and isinstance(got, dict):
        wanted = {name: value for name, value in wanted.items() if name in got or value not in GENERATED}
    return bool(respell(wanted) == respell(got))


def wrong_reply(steps: list[Step], expected: Expected, replies: list[Any]) -> str:
    before_flush = False
    for i, (step, wanted, got) in enumerate(zip(steps, expected.replies, replies)):
        before_flush = before_flush or bool(step.form)
        parts = [(step.commands[0], wanted, got)]
        if step.form and isinstance(wanted, list) and isinstance(got, list):
            parts = list(zip(step.commands, wanted, got, strict=True))
        elif step.form and isinstance(got, Error):
            parts = [(step.commands[0], wanted, Error(got.replace("EXECABORT", "ERR")))]
        if not all(is_same_reply(*part, before_flush) for part in parts):
            return f"step {i + 1} answers {got} instead of {wanted}"
        before_flush = (before_flush or expected.effects[i].writes) and "flush" not in step.then
    return ""


def wrong_row(expected: Expected, got: Outcome) -> str:
    for name in sorted(expected.rows.keys() | got.rows.keys()):
        a, b = expected.rows.get(name), got.rows.get(name)
        if not a or not b:
            return f"{name}: the row is {'extra' if b else 'missing'}: {a or b}"
        if a != b:
            return f"{name}: " + ", ".join(f"{c} = {b[c]} instead of {a[c]}" for c in a if a[c] != b[c])
    return ""


def stale_key(expected: Expected, got: Outcome) -> str:
    for read, reply in got.reads.items():
        wanted = expected.reads.get(read)
        if read in expected.reads and not is_same_reply(read, wanted, reply, False):
            return f"{read[1]}: at the end the cache has {reply}, and SQL has {expected.reads[read]}"
    return ""


def compare(steps: list[Step], expected: Expected, got: Outcome) -> Differences:
    """The earliest sign of a fault comes first."""
    spared = expected.without_effect
    held = {key: state for key, state in got.quarantine.items() if state != "WB008" or key not in spared}
    dropped = {key: reason for key, reason in got.dropped.items()
               if key not in spared and key[1:].partition("}")[0] not in expected.unborn}
    found = {"reply": wrong_reply(steps, expected, got.replies), "quarantine": str(held or ""),
             "table": wrong_row(expected, got), "stale": stale_key(expected, got),
             "dropped": str(dropped or "")}
    return {aspect: text for aspect, text in found.items() if text}
