"""Clients that work in threads while a fault happens."""

import threading

from plain import fresh, same, until

INCR_SCRIPT = "redis.call('incr', KEYS[2]) return redis.call('incr', KEYS[1])"


class Worker(threading.Thread):
    """Repeats `step` until `stopping` is set, or until the step fails."""

    def __init__(self, step):
        super().__init__(daemon=True)
        self.step = step
        self.steps = 0
        self.stopping = False
        self.failure = None

    def run(self):
        try:
            while not self.stopping:
                self.step()
                self.steps += 1
        except Exception as failure:
            self.failure = failure


class Crowd:
    """Workers that run during a `with` block. The block fails if a worker has failed."""

    def __init__(self, steps):
        self.workers = [Worker(step) for step in steps]

    def __enter__(self):
        for worker in self.workers:
            worker.start()
        return self

    def __exit__(self, kind, *_):
        for worker in self.workers:
            worker.stopping = True
        if kind is None:
            for worker in self.workers:
                worker.join()
            self.check()

    def check(self):
        for worker in self.workers:
            if worker.failure:
                raise worker.failure

    def until(self, what, condition):
        return until(what, lambda: self.check() or condition())

    def advance(self, workers=None):
        """Wait until each worker has done a whole step that began after this call."""
        goals = [(worker, worker.steps + 2) for worker in workers or self.workers]
        self.until("the clients go on", lambda: all(worker.steps >= goal for worker, goal in goals))


class Counter:
    """A client with a counter of its own. Each reply must be the next number."""

    def __init__(self, site, node, kind, depth, group):
        self.client = site.client(node)
        self.node, self.kind, self.depth, self.group = node, kind, depth, group
        self.key = site.key_of_group(group, "counter")
        # Scripts and transactions count in a second key, too: of another slot, if the cluster allows that.
        self.twin = fresh("twin") if site.groups == 1 else "{%s}twin" % self.key
        self.sent = self.answered = 0

    def _increment(self, number):
        """Return the commands of one increment, and their right replies."""
        if self.kind == "script":
            return [["EVAL", INCR_SCRIPT, 2, self.key, self.twin]], [number]
        if self.kind == "exec":
            return (["MULTI", "INCR " + self.key, "INCR " + self.twin, "EXEC"],
                    ["OK", "QUEUED", "QUEUED", [number, number]])
        return ["INCR " + self.key], [number]

    def step(self):
        increments = [self._increment(self.sent + 1 + i) for i in range(self.depth)]
        self.client.send(*(command for commands, _ in increments for command in commands))
        self.sent += self.depth
        for _, replies in increments:
            same(self.client.replies(len(replies)), replies,
                 "%s of %s at node %d" % (self.kind, self.key, self.node))
            self.answered += 1

    def values(self):
        """The keys, with the values that they must have in the end."""
        keys = [self.key] if self.kind == "incr" else [self.key, self.twin]
        return {key.encode(): b"%d" % self.answered for key in keys}


class Counters(Crowd):
    """50 counters at `nodes`, of all kinds and groups. Two of them have very long pipelines."""

    def __init__(self, site, nodes):
        self.site, self.nodes = site, nodes
        mixes = [(node, kind, group) for group in range(site.groups) for kind in ("incr", "script", "exec")
                 for node in nodes]
        self.counters = []
        for i in range(50):
            node, kind, group = mixes[i % len(mixes)]
            self.counters.append(Counter(site, node, kind, 300 if i < 2 else 1 + i % 7, group))
        super().__init__(counter.step for counter in self.counters)

    def __enter__(self):
        super().__enter__().advance()
        return self

    def __exit__(self, kind, *more):
        super().__exit__(kind, *more)
        if kind is None:
            values = {key: value for counter in self.counters for key, value in counter.values().items()}
            same(dict(zip(values, self.site.client(self.nodes[0]).call("MGET", *values))), values)

    def advance_at(self, nodes):
        self.advance([worker for worker, each in zip(self.workers, self.counters) if each.node in nodes])

    def strike(self, fault):
        """Cause a fault. Return whether a write to group 0 was sent before, and is unanswered after it."""
        sent = [(counter, counter.sent) for counter in self.counters if counter.group == 0]
        fault()
        return any(counter.answered < before for counter, before in sent)
