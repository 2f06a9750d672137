"""Requests to the routes that count, and the rule that their answers must obey."""

import itertools
import threading
import time

from servers import await_true

KEYS = map(str, itertools.count(1))


class Counter:
    """One route of one application. Each request must answer one more than the request before it."""

    def __init__(self, application, route):
        self.application = application
        self.route = route
        self.key = next(KEYS)
        self.cookie = ""
        self.value = 0
        self.failed = False  # the last request has failed, and may have counted
        self.may_break = False  # the connection may be one to a node that is stopped
        self.failures = 0
        self.repeats = 0

    def step(self):
        status, body, cookie = self.application.get(self.route, self.key, self.cookie)
        # Django hides a failed read of a session, and begins a new session.
        replaced = self.cookie and cookie and cookie != self.cookie
        if status != 200 or replaced:
            self.excuse("status %d, cookie %r: %s" % (status, cookie, body[:2000]))
            self.failed = True
            self.failures += 1
            return
        expected = [self.value + 1, self.value + 2] if self.failed else [self.value + 1]
        if int(body) not in expected:
            # rack-attack takes a broken connection for a missing counter, and sets the counter to 1.
            restarted = (self.application.name.split()[0], self.route, int(body)) == ("Rails", "limit", 1)
            assert restarted or int(body) == self.value + 2, "%s follows %d" % (body, self.value)
            self.excuse("%s follows %d" % (body, self.value))
            self.repeats += 1
        self.value, self.cookie, self.failed = int(body), cookie or self.cookie, False

    def excuse(self, what):
        """A stopped node excuses one request that fails or counts wrongly."""
        assert self.may_break, what
        self.may_break = False


class Traffic(threading.Thread):
    """Requests to all counters of an application, in rounds."""

    def __init__(self, application):
        super().__init__(daemon=True)
        self.application = application
        self.counters = [Counter(application, route) for route in application.routes]
        self.rounds = 0
        self.longest_s = 0.0
        self.problem = None
        self.ending = threading.Event()

    def run(self):
        while not self.ending.wait(0.1):  # the pause leaves the processor to the nodes
            for counter in self.counters:
                began = time.monotonic()
                try:
                    counter.step()
                except Exception as error:
                    self.problem = "%s, /%s: %r; see %s" % (self.application.name, counter.route, error,
                                                            self.application.log)
                    return
                self.longest_s = max(self.longest_s, time.monotonic() - began)
            self.rounds += 1

    def has_done(self, rounds):
        assert not self.problem, self.problem
        return self.rounds >= rounds

    def allow_break(self, allowed):
        for counter in self.counters:
            counter.may_break = allowed

    def end(self):
        self.ending.set()
        self.join()
        assert not self.problem, self.problem

    def summary(self):
        return "%-24s %4d requests, %d failed, %d counted twice; the longest took %.2f s" % (
            self.application.name, self.rounds * len(self.counters), sum(c.failures for c in self.counters),
            sum(c.repeats for c in self.counters), self.longest_s)


def await_rounds(traffics):
    """Wait for the round in progress, a round that may meet broken connections, and one more."""
    goals = [(traffic, traffic.rounds + 3) for traffic in traffics]
    await_true("three rounds of requests", lambda: all([t.has_done(goal) for t, goal in goals]))
