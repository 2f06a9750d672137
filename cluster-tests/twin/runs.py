"""Runs programs through the cache.

Runs are generators that take turns, so that one flush, change of leader or outage serves many of them.
"""
from __future__ import annotations

import itertools
import json
import re
import time
from dataclasses import dataclass, field, replace
from enum import IntEnum
from typing import Any, Generator, Iterable, TypeVar

from cluster import Cluster
from connections import Violation
from program import Command, Error, Rows, Step, mask, tidy, tidy_step
from reference import RUN, Expected
from tables import Schema

RUN_NUMBER = re.compile(r"6\d{6}")


class Wait(IntEnum):
    """What a task waits for. Each is granted only when no task waits for an earlier one."""
    REPLIES = 0
    CATCH_UP = 1  # until the cache knows of all SQL commits
    ALONE = 2  # until no other run would be disturbed by a flush
    UNDISTURBED = 3  # until no other run will start a flush
    NEW_LEADER = 4
    POSTGRES_DOWN = 5
    POSTGRES_UP = 6
    FLUSH = 7
    RESULT = 8  # the tables and wb.dropped
    ROWS = 9  # the rows at the start of a run
    LEADER_TURN = 10  # until only runs with a change of leader are left
    OUTAGE_TURN = 11


T = TypeVar("T")
Task = Generator[Wait, None, T]


def together(tasks: Iterable[Task[T]]) -> Task[list[T]]:
    waits = dict.fromkeys(tasks, Wait.REPLIES)
    results: dict[Task[T], Any] = dict.fromkeys(waits)
    while waits:
        yield (now := min(waits.values()))
        for task in [task for task, wait in waits.items() if wait == now]:
            try:
                waits[task] = next(task)
            except StopIteration as end:
                results[task] = end.value
                del waits[task]
    return list(results.values())


@dataclass
class Outcome:
    replies: list[Any] = field(default_factory=list)
    rows: Rows = field(default_factory=dict)
    reads: dict[Command, Any] = field(default_factory=dict)
    quarantine: dict[str, str] = field(default_factory=dict)  # SQLSTATEs by key
    dropped: dict[str, str] = field(default_factory=dict)  # reasons by key


def with_needed_flushes(schema: Schema, steps: list[Step], expected: Expected, groups: int) -> list[Step]:
    """Add the flushes without which the manual promises nothing.

    SQL does not see unflushed writes, so a statement waits for those that it does not commute with.
    And no reply tells that an expiry has cascaded, unless the parent is written again.
    """
    steps, unflushed, overwritten, lapsed = list(steps), False, set[tuple[str, str]](), set[str]()
    for i, (step, effects) in enumerate(zip(steps, expected.effects)):
        tables = {schema.table_of(command[1]).name for command in step.commands}
        if step.is_sql:
            (table,), column = tables, step.commands[0][3]
            conflicts = unflushed and column == "*" or overwritten & {(table, column), (table, "*")}
            if conflicts and "flush" not in steps[i - 1].then:
                steps[i - 1] = replace(steps[i - 1], then="flush")
        if lapsed and (tables != {"parent"} or step.is_sql):
            steps[i - 1], lapsed = replace(steps[i - 1], then="flush catch-up"), set()
        if i > 0 and groups > 1 and effects.needs_insert and steps[i - 1].then == "pipe":
            # Another group may not yet have run the earlier command that frees the value of the insert.
            steps[i - 1] = replace(steps[i - 1], then="")
        if i > 0 and "flush" in steps[i - 1].then:
            unflushed, overwritten = False, set()
        unflushed, overwritten = unflushed or effects.writes, overwritten | effects.overwritten
        if step.lapses and tables == {"parent"} and schema.cascades:
            lapsed.add(step.commands[0][1])
        elif not step.form and ("parent", "*") in effects.overwritten:
            lapsed.discard(step.commands[0][1])
    if lapsed and "catch-up" not in steps[-1].then:
        steps[-1] = replace(steps[-1], then=f"{steps[-1].then} catch-up".strip())
    return steps


class Runner:
    """Grants what the runs wait for."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.numbers = itertools.cycle(range(int(RUN) + 1, 7000000))
        self.outcomes: dict[str, Outcome] = {}  # of the runs that are under way, by their numbers
        self.without_rows: list[str] = []
        self.without_result: list[str] = []

    def complete(self, tasks: Iterable[Task[None]]) -> None:
        cluster = self.cluster
        actions = {Wait.CATCH_UP: cluster.catch_up, Wait.NEW_LEADER: cluster.change_leader,
                   Wait.POSTGRES_DOWN: cluster.stop_postgres, Wait.POSTGRES_UP: cluster.start_postgres,
                   Wait.FLUSH: self.flush, Wait.RESULT: self.read_results, Wait.ROWS: self.insert_rows}
        for wait in together(tasks):
            cluster.receive()
            if wait in actions:
                actions[wait]()

    def insert_rows(self) -> None:
        assert self.cluster.schema
        self.cluster.sql.run(self.cluster.schema.seed_sql(self.without_rows))
        self.without_rows = []
        self.cluster.catch_up()

    def flush(self) -> None:
        for key, sqlstate in self.cluster.flush_and_clear().items():
            if (run := RUN_NUMBER.findall(key)[0]) in self.outcomes:
                self.outcomes[run].quarantine[mask(key, run)] = sqlstate

    def read_results(self) -> None:
        self.flush()  # A record for wb.dropped may follow the flush that dropped its write.
        sql, among = self.cluster.sql, f"= ANY('{{{','.join(self.without_result)}}}')"
        for run, name, content in sql.run(f"SELECT * FROM all_rows WHERE run {among}"):
            self.outcomes[run].rows[mask(name, run)] = json.loads(mask(content, run))
        for run, key, reason in sql.run(f"SELECT run, key, reason FROM wb.dropped, "
                                        f"substring(key, '{RUN_NUMBER.pattern}') AS run WHERE run {among}"):
            self.outcomes[run].dropped[mask(key, run)] = reason
        for run in self.without_result:
            del self.outcomes[run]
        self.without_result = []


class Run:
    """One program under one schedule."""

    def __init__(self, runner: Runner, steps: list[Step], expected: Expected) -> None:
        self.runner, self.cluster, self.steps, self.expected = runner, runner.cluster, steps, expected
        self.number, self.outcome = str(next(runner.numbers)), Outcome()
        self.alone = False  # then no other run's commands come between those of this one

    def with_own_keys(self, command: Command) -> Command:
        return tuple(word.replace("@", self.number) for word in command)

    def ask(self, commands: Iterable[Command], beside: Iterable[Command] = ()) -> Task[list[Any]]:
        """Other connections send the commands @beside at the same time, and ignore the replies."""
        if self.alone:
            self.cluster.receive()
        replies = self.cluster.send(list(map(self.with_own_keys, commands)), int(self.number))
        for lane, command in enumerate(beside, int(self.number) + 1):
            self.cluster.send([self.with_own_keys(command)], lane)
        if self.alone:
            self.cluster.receive()
        else:
            yield Wait.REPLIES
        return replies

    def send(self, steps: list[Step]) -> Task[None]:
        # A node delays the error of a slow script by up to seconds.
        succeeds = not any(isinstance(reply, Error) for reply in self.expected.replies)
        commands = [command for step in steps for command in step.as_sent(succeeds)]
        reads = self.expected.reads if steps[-1].then == "read" else ()
        replies = iter((yield from self.ask(commands, reads)))
        for step in steps:
            *_, reply = itertools.islice(replies, len(step.as_sent()))
            self.outcome.replies.append(tidy_step(reply, step, self.number))

    def catch_up(self) -> Task[None]:
        if self.alone:
            self.cluster.catch_up()
        else:
            yield Wait.CATCH_UP

    def write_beside(self, step: Step) -> Task[None]:
        try:
            self.cluster.sql.run(step.commands[0][2].replace("@", self.number))
            self.outcome.replies.append("OK")
        except Violation as error:
            self.outcome.replies.append(Error(error))
        yield from self.catch_up()

    def await_expiry(self, key: str) -> Task[None]:
        deadline = time.monotonic() + 10  # A key that stays shows in the comparison.
        while (yield from self.ask([("EXISTS", key)])) == [1] and time.monotonic() < deadline:
            pass

    def forget(self) -> Task[None]:
        keys = [read[1] for read in self.expected.reads]
        members = [f"{key}:{who}" for key in keys if key.endswith(":m") for who in "xyz"]
        yield from self.ask(("WB.FORGET", key) for key in keys + members)

    def stretch(self, indexes: list[int], before_fault: bool) -> Task[None]:
        """Run steps between which the schedule has neither a flush nor a fault."""
        steps = [self.steps[i] for i in indexes]
        if any(self.expected.effects[i].may_flush or self.steps[i].then == "race" for i in indexes):
            yield Wait.ALONE
            self.alone = len(steps) > 1 and "down" not in steps[0].then
        elif before_fault:
            yield Wait.UNDISTURBED
        piped: list[Step] = []
        for step, following in zip(steps, steps[1:] + [None]):
            piped.append(step)
            if step.then == "pipe" and following and not (step.lapses or step.is_sql or following.is_sql):
                continue
            yield from self.write_beside(step) if step.is_sql else self.send(piped)
            piped = []
            if step.lapses:
                yield from self.await_expiry(step.commands[0][1])
            if step.then == "race":
                self.cluster.in_all_groups("WB.WAITFLUSH", "1")
            if step.then == "forget":
                yield from self.forget()
        self.alone = False

    def until_flush(self, indexes: list[int]) -> Task[None]:
        thens = " ".join(self.steps[i].then for i in indexes)
        if "leader" in thens:
            yield Wait.LEADER_TURN
        elif "down" in thens:
            yield Wait.OUTAGE_TURN
            if "warm" in thens:
                yield from self.ask(self.expected.reads)
        begin = 0
        for end, i in enumerate(indexes, 1):
            is_down = "down" in self.steps[i].then
            if is_down and end == 1:
                yield Wait.POSTGRES_DOWN
            fault = None
            if "leader" in self.steps[i].then:
                fault = Wait.NEW_LEADER
            elif is_down != (i != indexes[-1] and "down" in self.steps[i + 1].then):
                fault = Wait.POSTGRES_UP if is_down else Wait.POSTGRES_DOWN
            if fault or end == len(indexes):
                yield from self.stretch(indexes[begin:end], fault is not None)
                begin = end
            if fault:
                yield fault
        yield Wait.FLUSH
        # A hash of members gets PostgreSQL's spelling by a load that follows the flush.
        has_members = any(read[0] == "HGETALL" and read[1].endswith(":m") for read in self.expected.reads)
        if has_members or "catch-up" in self.steps[indexes[-1]].then:
            yield Wait.CATCH_UP
        if "flush forget" in self.steps[indexes[-1]].then:
            yield from self.forget()

    def run(self) -> Task[Outcome]:
        self.runner.outcomes[self.number] = self.outcome
        self.runner.without_rows.append(self.number)
        yield Wait.ROWS
        ends = [i for i, step in enumerate(self.steps, 1) if "flush" in step.then or i == len(self.steps)]
        for begin, end in zip([0] + ends, ends):
            yield from self.until_flush(list(range(begin, end)))
        replies = yield from self.ask(self.expected.reads)
        self.outcome.reads = {read: tidy(reply, read[0], self.number)
                              for read, reply in zip(self.expected.reads, replies)}
        self.runner.without_result.append(self.number)
        yield Wait.RESULT
        return self.outcome
