"""Faults of the relay connection alone, while the leader stays."""

import random
import struct
from contextlib import suppress

from failover import lose_an_answer
from load import Counters
from plain import fresh, is_error, refused, same, until
from proxy import DOWN, UP


def frame(body):
    return struct.pack(">I", len(body)) + body


def bodies(stream):
    """Split whole frames, and leave out the empty ones."""
    found = []
    while stream:
        end = 4 + int.from_bytes(stream[:4], "big")
        found.append(stream[4:end])
        stream = stream[end:]
    return [body for body in found if body]


def answers_are_lost(site, load, front):
    lose_an_answer(site, load, front).break_off()


def hold_requests(site, load, front):
    pipe = site.relay(front)
    pipe.hold(UP)
    load.until("a request is held back", lambda: pipe.waiting[UP])
    return pipe


def requests_are_lost(site, load, front):
    hold_requests(site, load, front).break_off()


def requests_arrive_after_their_repetition(site, load, front):
    pipe = hold_requests(site, load, front)
    pipe.break_at_sender()
    load.advance()
    pipe.release()


def the_connection_breaks_again_and_again(site, load, front):
    for _ in range(5):
        site.relay(front).break_off()


def counters_are_exact_while_relay_connections_break(site):
    faults = [answers_are_lost, requests_are_lost, requests_arrive_after_their_repetition,
              the_connection_breaks_again_and_again]
    with Counters(site, site.members) as load:
        for number in range(max(site.rounds, len(faults))):
            faults[number % len(faults)](site, load, random.choice(site.followers()))
            load.advance()


def with_lost_answer(site, front, client, *commands):
    """Return the last reply. The answer to the last command, which must write, gets lost once."""
    pipe = site.relay(front)
    pipe.hold(DOWN)
    client.send(*commands)
    until("the answer is held back", lambda: pipe.waiting[DOWN])
    pipe.break_off()
    return client.replies(len(commands))[-1]


def a_lost_reply_is_repeated_as_it_was(site):
    front, key = site.followers()[0], fresh("lost")
    client = site.client(front)
    client.pipeline("HELLO 3", "SELECT 5")

    def lost(*commands):
        return with_lost_answer(site, front, client, *commands)

    same(lost(["SET", key, "x" * 3000, "NX"]), "OK")
    same(lost(["GETDEL", key]), b"x" * 3000)
    client.call("WATCH", key)
    same(lost("MULTI", ["HINCRBY", key, "n", 1], ["HGETALL", key], "EXEC"), [1, {"n": b"1"}])
    failing = "redis.call('hincrby', KEYS[1], 'n', 1) return redis.error_reply('MINE failed')"
    refused(lost(["EVAL", failing, 1, key]), "MINE")
    slow = "for i = 1, 200000 do end return redis.call('hincrby', KEYS[1], 'n', 1)"
    same(lost(["EVAL", slow, 1, key]), 3)
    same(lost(["RENAME", key, key + "'"]), "OK")
    same(lost(["DEL", key, key + "'"]), 1)
    client.call("SET", key, "x" * 5000)
    refused(lost(["GETSET", key, "short"]), "UNKNOWN")
    same(client.call("GET", key), b"short")


def a_bad_message_closes_only_its_connection(site):
    front, other = site.followers()
    client, key, count = site.client(front), fresh("garbled"), 0
    terms = site.terms()
    for direction in (UP, DOWN):
        for message in (b"\xff\xff\xff\xff", struct.pack(">I", 1 << 30), frame(b"\xff" * 40),
                        frame(b"\x0a\x7fshort"), b"*1\r\n$4\r\nPING\r\n"):
            other_relay, pipe = site.relay(other), site.relay(front)
            others = [each for each in site.proxy.lasting_pipes() if each is not pipe]
            assert other_relay in others and len(others) > 1
            pipe.inject(direction, message)
            until("%r closes the connection" % message, lambda: pipe.ended[1 - direction])
            count += 1
            same(client.call("INCR", key), count)
            assert not any(any(each.ended) for each in others), message
    site.expect_no_election(terms)


def a_silent_relay_connection_is_replaced(site):
    """As after a firewall has forgotten the connection. The link between the two nodes still works."""
    front, key = site.followers()[0], fresh("silent")
    client, pipe = site.client(front), site.relay(front)
    pipe.hold(UP)
    pipe.hold(DOWN)
    replies = []
    until("a write succeeds", lambda: replies.append(client.ask(["INCR", key])) or not is_error(replies[-1]))
    pipe.release()
    assert replies[-1] <= 1 + sum(is_error(reply, "UNKNOWN") for reply in replies), replies
    same(client.call("INCR", key), replies[-1] + 1)


def changed_bytes_in_requests_end_no_node(site):
    """Such a request may be valid, and do anything. So this test is the last on its cluster."""
    front, chance = site.followers()[0], random.Random(1)
    site.relay(front).break_off()
    pipe, client = site.relay(front), site.client(front)
    before = len(pipe.recorded)
    for command in ("INCR a", "WATCH a b", "MULTI", "SET b 1", "EXEC", "SCAN 0", "EVAL return 1 a"):
        client.ask(command)
    requests = bodies(b"".join(pipe.recorded[before:]))
    assert len(requests) >= 5
    for _ in range(30 * site.rounds):
        request = bytearray(chance.choice(requests))
        request[chance.randrange(len(request))] = chance.choice([0, 1, 127, 255, chance.randrange(256)])
        with suppress(OSError):
            site.relay(front).inject(UP, frame(request))
    for client in site.clients():
        same(client.call("GET", fresh("alive")), None)
