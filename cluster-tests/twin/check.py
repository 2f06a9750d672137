"""The check of one program: draw it, run it under each schedule, and shrink what differs."""
from __future__ import annotations

import argparse
import re
from collections import Counter
from dataclasses import dataclass, field, replace
from typing import Iterator

from compare import Differences, compare
from draw import DrawProgram
from program import Error, Step
from reference import Expected, Reference
from runs import Run, Runner, Task, together, with_needed_flushes
from tables import Schema

# What may follow a step. `pipe` does not wait for the reply, `race` starts a flush without waiting for it,
# and `forget` evicts the clean keys. With `read`, other clients read the program's keys during the step.
SCHEDULES = {"through": ["flush"], "late": [""], "random": ["", "", "flush"],
             "evicting": ["", "forget", "flush forget", "flush forget"],
             "pipelined": ["pipe", "pipe", "pipe", "flush"], "racing": ["", "pipe", "race"],
             "observed": ["read", "read", "read", "", "pipe", "forget", "flush forget"]}
# `leader` restarts a leader after one step. `down` marks the steps during which PostgreSQL is stopped.
# With `warm`, the program's keys are read into memory first, so that the cache accepts more of these steps.
FAULTS = ("leader", "outage")
SHARES = {"racing": 0.15, "leader": 0.5, "outage": 0.5}  # of the programs; these schedules are slow


def is_refusal(reply: object) -> bool:
    return isinstance(reply, Error) and (reply.startswith("DATABASEDOWN") or "cannot be read now" in reply)


def fewer_steps(steps: list[Step]) -> Iterator[list[Step]]:
    for size in sorted({len(steps) // 2, 2, 1} - {0}, reverse=True):
        yield from (steps[:i] + steps[i + size:] for i in range(len(steps) - size, -1, -size))


def simpler_steps(steps: list[Step]) -> Iterator[list[Step]]:
    for then in "flush", "":
        if any(step.then not in ("flush", then) for step in steps):
            yield [replace(step, then=then) for step in steps]
    is_through = all(step.then == "flush" for step in steps)  # which shows that the schedule plays no part
    for i, step in enumerate(steps):
        thens = [] if is_through else {"": [], "flush": [""]}.get(step.then, ["", "flush"])
        options = [[replace(step, then=then)] for then in thens]
        if step.form:
            options.append([Step((command,), then=step.then) for command in step.commands])
        for j, command in enumerate(step.commands):
            shorter = [(command[:k] + command[k + 2:],) for k in range(2, len(command), 2)
                       if command[0] in ("HSET", "WB.ADD") and len(command) > 4]
            options += [[replace(step, commands=step.commands[:j] + new + step.commands[j + 1:])]
                        for new in [()] * (len(step.commands) > 1) + shorter]
        yield from (steps[:i] + option + steps[i + 1:] for option in options)


@dataclass
class Session:
    """What the checks of all programs share."""
    options: argparse.Namespace
    runner: Runner
    totals: Counter[str] = field(default_factory=Counter)
    shrunk: Counter[str] = field(default_factory=Counter)  # programs, by the seed of their schema


@dataclass
class Finding:
    steps: list[Step]  # as they ran
    expected: Expected
    differences: Differences


class Check:
    def __init__(self, session: Session, schema: Schema, seed: int, number: int) -> None:
        self.session, self.options, self.totals = session, session.options, session.totals
        self.schema, self.seed, self.number = schema, seed, number
        self.draw = DrawProgram(f"{seed}/{number}", self.options.without)
        self.known: dict[tuple[Step, ...], Expected] = {}

    def reference(self) -> Reference:
        return Reference(self.session.runner.cluster.twin_sql, self.schema)

    def expect(self, steps: list[Step]) -> Expected | None:
        """Returns None if PostgreSQL refuses one of the steps."""
        bare = tuple(replace(step, then="") for step in steps)
        if bare not in self.known:
            reference = self.reference()
            all(map(reference.attempt, bare))
            self.known[bare] = reference.finish()
        return self.known[bare] if len(self.known[bare].steps) == len(steps) else None

    def examine(self, steps: list[Step]) -> Task[Finding | None]:
        if not steps or not (expected := self.expect(steps)):
            return None
        steps = with_needed_flushes(self.schema, steps, expected, self.options.groups)
        got = yield from Run(self.session.runner, steps, expected).run()
        refused = [i for i, reply in enumerate(got.replies) if "down" in steps[i].then and is_refusal(reply)]
        self.totals["steps during an outage"] += sum("down" in step.then for step in steps)
        self.totals["steps during an outage, refused"] += len(refused)
        accepted = [step for i, step in enumerate(steps) if i not in refused]
        got.replies = [reply for i, reply in enumerate(got.replies) if i not in refused]
        if not (without_refused := self.expect(accepted)):
            self.totals["runs that are not valid SQL without their refused steps"] += 1
            return None
        if not (differences := compare(accepted, without_refused, got)):
            return None
        if any("down" in step.then and e.may_flush for step, e in zip(accepted, without_refused.effects)):
            self.totals["runs that differ after a command that an outage kept from waiting"] += 1
            if self.options.allow_unordered_outages:
                return None
        steps = [replace(step, then=step.then + ", refused" * (i in refused)) for i, step in enumerate(steps)]
        return Finding(steps, without_refused, differences)

    def shrink(self, finding: Finding, aspect: str) -> Task[Finding]:
        for candidates_of in fewer_steps, simpler_steps:
            steps = [replace(step, then=step.then.removesuffix(", refused")) for step in finding.steps]
            for found in (yield from together(map(self.examine, candidates_of(steps)))):
                if found and aspect in found.differences and self.size(found) < self.size(finding):
                    return (yield from self.shrink(found, aspect))
        return finding

    @staticmethod
    def size(finding: Finding) -> tuple[int, ...]:
        commands = [command for step in finding.steps for command in step.commands]
        thens = [step.then for step in finding.steps]
        return (sum(map(len, commands)), sum(bool(step.form) for step in finding.steps),
                set(thens) != {"flush"}, sum({"": 0, "flush": 1}.get(then, 2) for then in thens))

    def schedules(self, steps: list[Step]) -> dict[str, list[Step]]:
        draw = self.draw
        thens = {name: [draw.choice(choices) for _ in steps] for name, choices in SCHEDULES.items()}
        at, length = draw.randrange(len(steps)), draw.randint(1, 4)
        thens["leader"] = ["leader" if i == at else "" for i in range(len(steps))]
        thens["outage"] = [draw.choice(["", "", "flush"]) if i < at else "" for i in range(len(steps))]
        down = draw.choice(["down", "down warm", "down warm"])
        if self.schema.has_max_age and any(step.is_sql for step in steps[:at]):
            down = "down warm"  # only a load shows the change to a table without triggers
        for i in range(at, min(at + length, len(steps))):
            if steps[i].is_sql or steps[i].lapses:
                break
            thens["outage"][i] = down
        wanted = [name for name in thens if draw.random() < SHARES.get(name, 1)]
        wanted = [name for name in wanted if name in self.options.schedules]
        if self.seed % self.options.faults_every != 0:
            wanted = [name for name in wanted if name not in FAULTS]
        return {name: [replace(step, then=then) for step, then in zip(steps, thens[name])] for name in wanted}

    def run(self) -> Task[None]:
        reference = self.reference()
        self.draw.program(self.schema, reference.attempt)
        expected = reference.finish()
        if not expected.steps:
            return
        self.known[tuple(expected.steps)] = expected
        timed = list(self.schedules(expected.steps).items()) * self.options.repeat
        findings = yield from together(self.examine(steps) for _, steps in timed)
        self.totals.update({"programs": 1, "steps": len(expected.steps), "differ": any(findings)})
        self.totals.update(f"schedule {name}: {'differs' if finding else 'same'}"
                           for (name, _), finding in zip(timed, findings))
        if not (finding := next(filter(None, findings), None)):
            return
        names = dict.fromkeys(name for (name, _), found in zip(timed, findings) if found)
        aspect = next(iter(finding.differences))
        self.totals[f"differ in: {aspect}"] += 1
        if self.session.shrunk[str(self.seed)] < self.options.shrink:
            self.session.shrunk[str(self.seed)] += 1
            self.report((yield from self.shrink(finding, aspect)), ", ".join(names))

    def report(self, finding: Finding, schedules: str) -> None:
        names = {self.schema.table_of(command[1]).name for step in finding.steps for command in step.commands}
        names.update(re.findall(r"^\w+", finding.differences.get("table", "")))
        tables = [table for table in self.schema.tables if table.name in names]
        lines = [f"{table.create_sql()}{table.map_sql()}-- rows: {table.seeds}" for table in tables]
        replies = iter(finding.expected.replies)
        lines += [f"  {step}" + ("" if "refused" in step.then else f"  -> {next(replies)}")
                  for step in finding.steps]
        lines += [f"{aspect}: {text}" for aspect, text in finding.differences.items()]
        print(f"\n== program {self.seed}/{self.number} differs under: {schedules}",
              "\n".join(lines).replace("@", ""),
              f"again: {self.options.again} --seed {self.seed} --program {self.number}", sep="\n", flush=True)
