"""Random pipelines on a few keys have the replies of a model, while answers and leaders get lost."""

import random

from failover import cut, pause
from load import Crowd
from plain import fresh, is_error, same
from proxy import DOWN, UP

SWAP_SCRIPT = "return redis.call('getset', ARGV[1], ARGV[2])"
PARTLY = "UNKNOWN the command was executed for only some of the keys"  # a part of it was overtaken


class Model:
    """A client with keys of its own. Each form returns commands, and the last command's reply, and changes
    `values`. A request may be refused with TRYAGAIN, and then must have no effect."""

    def __init__(self, site, node):
        self.client, self.name = site.client(node), fresh("model") + ":"
        self.chance = random.Random(self.name)
        self.keys = [site.key_of_group(i % site.groups, self.name).encode() for i in range(4)]
        self.values, self.refusals = {}, 0
        self.forms = [self.get, self.mget, self.incr, self.set, self.setnx, self.delete, self.mset, self.swap,
                      self.watch]
        self.any_slots = site.groups == 1
        if self.any_slots:
            self.forms += [self.msetnx, self.transaction]
        self.client.call("SELECT", self.chance.randrange(2))

    def get(self, values, a, b, n):
        return [["GET", a]], values.get(a)

    def mget(self, values, a, b, n):
        return [["MGET", a, b]], [values.get(a), values.get(b)]

    def incr(self, values, a, b, n):
        values[a] = b"%d" % (int(values.get(a, 0)) + 1)
        return [["INCR", a]], int(values[a])

    def set(self, values, a, b, n):
        values[a] = n
        return [["SET", a, n]], "OK"

    def setnx(self, values, a, b, n):
        return [["SETNX", a, n]], int(values.setdefault(a, n) is n)

    def delete(self, values, a, b, n):
        return [["DEL", a, b]], sum(values.pop(key, None) is not None for key in (a, b))

    def mset(self, values, a, b, n):
        values.update({a: n, b: n})
        return [["MSET", a, n, b, n]], "OK"

    def swap(self, values, a, b, n):
        old, values[a] = values.get(a), n
        return [["EVAL", SWAP_SCRIPT, 1, b if self.any_slots else a, a, n]], old

    def watch(self, values, a, b, n):
        return [["WATCH", a], ["MULTI"], ["SET", a, n], ["EXEC"]], [self.set(values, a, b, n)[1]]

    def msetnx(self, values, a, b, n):
        free = a not in values and b not in values
        if free:
            self.mset(values, a, b, n)
        return [["MSETNX", a, n, b, n]], int(free)

    def transaction(self, values, a, b, n):
        ([read], value), ([write], count) = self.get(values, a, b, n), self.incr(values, b, a, n)
        return [["MULTI"], read, write, ["EXEC"]], [value, count]

    def step(self):
        drawn = [(self.chance.choice(self.forms), *self.chance.sample(self.keys, 2),
                  b"%d" % self.chance.randrange(10 ** 9)) for _ in range(self.chance.randint(1, 8))]
        requests = [form({}, *arguments)[0] for form, *arguments in drawn]
        self.client.send(*(command for commands in requests for command in commands))
        replies = [self.client.replies(len(commands)) for commands in requests]
        story = "".join("\n%r: %r" % each for each in [("before", self.values), *zip(requests, replies)])
        for (form, *arguments), got in zip(drawn, replies):
            if not self.any_slots and str(got[-1]).startswith(PARTLY):
                self.values = {key: value for key in self.keys if (value := self.client.call("GET", key))}
                return
            if is_error(got[-1], "TRYAGAIN") or (is_error(got[0], "TRYAGAIN") and got[-1] is None):
                self.refusals += 1
            else:
                same(got[-1], form(self.values, *arguments)[1], story)
        same(self.client.call("MGET", *self.keys), [self.values.get(key) for key in self.keys], story)


def pipelines_keep_their_order_for_each_key(site):
    models = [Model(site, node) for node in site.members * 10]
    with Crowd(model.step for model in models) as crowd:
        for number in range(2 * site.rounds):
            crowd.advance()
            site.await_balance()
            leader = site.leader()
            pipe, direction = site.relay(random.choice(site.followers())), (DOWN, DOWN, UP)[number % 3]
            pipe.hold(direction)
            crowd.until("bytes are held back", lambda: pipe.waiting[direction])
            if number % 6 == 0:
                begin, end = (pause, cut)[number // 6 % 2](site, leader)
                begin()
                site.leader(without=leader)
                end()
            pipe.break_off()
        crowd.advance()
    print("    %d requests were overtaken" % sum(model.refusals for model in models))
