#!/usr/bin/python3
"""Limiters, locks and sessions of real libraries, which use scripts, while their leader is killed.

Usage: libraries.py BUILD
"""

import collections
import itertools
import os
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from cluster import Cluster
from listing import await_groups_at_home
from resp import Router
from run import HERE, install_node_packages, require

TAG = "{k}"  # in all keys, so that one kill hits all libraries
LIMIT = 3
ROUNDS = 20  # good ones of each library: before the kill, after it, and when the node is back
PATIENCE_S = 60
PROGRAMS = {".js": ["node"], ".py": ["/usr/bin/python3", "-B"], ".php": ["php"], ".rb": ["ruby"]}


class Worker:
    """A process that uses a library. It answers each line with "yes", "no", or an error."""

    def __init__(self, file, name, addresses):
        words = [*PROGRAMS[os.path.splitext(file)[1]], os.path.join(HERE, "libraries", file)]
        self.process = subprocess.Popen([*words, name, ",".join(addresses), str(LIMIT)],
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.errors = []

    def ask(self, *words):
        """Return True or False; None after an error, when the request may have been executed."""
        print(*words, file=self.process.stdin, flush=True)
        answer = self.process.stdout.readline().strip()
        assert answer, "a worker has ended with %s" % self.process.wait()
        if answer not in ("yes", "no"):
            self.errors.append(answer)
            return None
        return answer == "yes"

    def insist(self, *words):
        while (answer := self.ask(*words)) is None:
            time.sleep(0.02)  # leaves the processor to the election
        return answer


class Library(threading.Thread):
    """Two workers that compete in rounds. `rounds` yields after each good one, and asserts in all."""

    def __init__(self, file, name, cluster, started):
        super().__init__(name=name, daemon=True)
        self.workers = [Worker(file, name, cluster.addresses) for _ in range(2)]
        self.router = Router(cluster.addresses, PATIENCE_S)
        self.both = ThreadPoolExecutor(2).map
        self.keys = ("%s%s:%d" % (TAG, name, n) for n in itertools.count())
        self.started = started
        self.good = 0
        self.failure = None

    def race(self, *words):
        """Return the workers that got a yes."""
        answers = self.both(lambda worker: worker.insist(*words), self.workers)
        return list(itertools.compress(self.workers, answers))

    def run(self):
        try:
            for _ in self.rounds():
                self.good += 1
                if self.good == 1:
                    self.started.wait()  # leaves the processor to the libraries that still load
        except Exception as error:
            self.failure = error

    def report(self):
        errors = collections.Counter(error[:90] for worker in self.workers for error in worker.errors)
        print("%s: %d good rounds, %d errors" % (self.name, self.good, errors.total()))
        for error, count in errors.most_common(3):
            print("    %d times %s" % (count, error))


class Limiter(Library):
    """Each key is used in two rounds, so one is always half used when the leader dies."""
    limit = LIMIT

    def rounds(self):
        passed = collections.Counter()
        for old, new in itertools.pairwise(self.keys):
            for key in (new, old):
                passed[key] += len(self.race("hit", key))
                assert passed[key] <= self.limit, "%s let %d through" % (key, passed[key])
            if passed[old] == self.limit:  # fewer if a request was counted, and its reply lost
                yield


class Add(Limiter):
    limit = 1


class Lock(Library):
    """A lock is released when the next one is taken, so one is always held when the leader dies."""

    def rounds(self):
        old = holder = None
        for key in self.keys:
            winners = self.race("acquire", key)
            assert len(winners) <= 1, "%s has two holders" % key
            if not winners:
                continue  # the reply to the winner was lost: the key stays locked
            if holder:
                other = self.workers[holder is self.workers[0]]
                assert not other.insist("acquire", old), "%s has got a second holder" % old
                assert self.router.call("EXISTS", self.stored(old)), "%s is lost" % old
                while self.router.call("EXISTS", self.stored(old)):  # it expires only after an hour
                    holder.ask("release", old)
                yield
            old, holder = key, winners[0]

    def stored(self, key):
        return "mutex:" + key if self.name == "redis-semaphore" else key


class Session(Library):
    """Each request adds an item to the same session."""

    def rounds(self):
        session, written = "PHPREDIS_SESSION:one", []
        for n in itertools.count():
            leader = self.router.leader(session)  # the handler does not follow MOVED
            items = ["%da" % n, "%db" % n]
            answers = list(self.both(lambda w, item: w.ask(leader, "one", item), self.workers, items))
            written += itertools.compress(items, answers)
            stored = set((self.router.call("GET", session) or b"").decode().split('"'))
            assert stored.issuperset(written), "the session has lost %s" % (set(written) - stored)
            # No request runs now. One that was cut off has left its lock, which would stay for an hour.
            if not self.router.call("DEL", session + "_LOCK") and all(answers):
                yield


FOR_CLUSTERS = [
    (Limiter, "worker.js", "rate-limiter-flexible"),
    (Limiter, "worker.js", "express-rate-limit"),
    (Limiter, "worker.js", "fastify-rate-limit"),
    (Limiter, "worker.py", "limits"),
    (Add, "laravel.php", "laravel-add"),
    (Lock, "worker.js", "redlock"),
    (Lock, "worker.js", "redis-semaphore"),
    (Lock, "worker.py", "redis-py-lock"),
    (Lock, "laravel.php", "laravel-lock"),
]


def await_rounds(libraries, when):
    wanted = {library: library.good + ROUNDS for library in libraries}
    lacking = until = None
    while True:
        before, lacking = lacking, sum(max(0, wanted[library] - library.good) for library in libraries)
        if lacking != before:
            until = time.monotonic() + PATIENCE_S
        late = [library.name for library in libraries if library.good < wanted[library]]
        for library in libraries:
            assert not library.failure, "%s, %s: %r" % (library.name, when, library.failure)
        if not late:
            return
        assert time.monotonic() < until, "too few good rounds %s: %s" % (when, ", ".join(late))
        time.sleep(0.05)


def play(build, groups, kinds):
    # A busy machine causes fewer elections of its own with this timeout. They would do no harm.
    cluster = Cluster(build, "raft.election_timeout_ms=1000", groups=groups)
    print("the logs are in %s, which stays if the test fails" % cluster.folder)
    await_groups_at_home(cluster, groups)
    started = threading.Barrier(len(kinds))
    libraries = [kind(file, name, cluster, started) for kind, file, name in kinds]
    try:
        for library in libraries:
            library.start()
        await_rounds(libraries, "before the kill")
        leader = cluster.node_that_leads(TAG)
        cluster.kill(leader)
        await_rounds(libraries, "after the kill")  # the new leader knows no script
        cluster.start(leader)
        await_groups_at_home(cluster, groups)
        await_rounds(libraries, "after the restart")  # nor does the old one now
    finally:
        for library in libraries:
            library.report()
            for worker in library.workers:
                worker.process.kill()
                worker.process.wait()
    cluster.destroy()


def main():
    sys.stdout.reconfigure(line_buffering=True)
    require("php")
    os.environ["NODE_PATH"] = install_node_packages(sys.argv[1])
    with ThreadPoolExecutor() as pool:
        # The handler of sessions knows no slots: one node must lead them all.
        plays = [pool.submit(play, sys.argv[1], 3, FOR_CLUSTERS),
                 pool.submit(play, sys.argv[1], 1, [(Session, "session.php", "php-session")])]
    for done in plays:
        done.result()


if __name__ == "__main__":
    main()
