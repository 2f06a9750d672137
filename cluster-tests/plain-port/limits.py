"""A full dirty budget, a lost majority, and replies that nobody reads."""

import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cluster import TIMED
from failover import leader_killed
from load import Crowd
from plain import fresh, is_error, memory_mib, same, until
from proxy import DOWN

TIMEOUT_S = 3
SLACK_S = 2.5  # less than TIMEOUT_S, so that a request that waits twice is noticed
CLIENT_MIB = 64
SESSIONS = 8


def possible_values(*writes):
    """What a new key may hold after these pairs of a value and the reply to its SET."""
    values = {None}
    for value, reply in writes:
        if reply == "OK":
            values = {value}
        elif is_error(reply, "UNKNOWN"):
            values.add(value)
    return values


def a_pipeline_keeps_its_order_at_a_failover_with_a_full_budget(site):
    results = {}

    def step(client):
        keys = [fresh("ordered") for _ in range(4)]
        replies = client.pipeline(*(command for key in keys
                                    for command in (["SET", key, 1], ["GET", key], ["SET", key, 2])))
        for i, key in enumerate(keys):
            first, read, second = results[key] = replies[3 * i:3 * i + 3]
            assert is_error(read) or read in possible_values((b"1", first)), (key, first, read, second)
            assert not any(is_error(reply, "MOVED") for reply in results[key])

    def newest(condition):
        return any(condition(*replies) for replies in list(results.values())[-50:])

    for _ in range(max(site.rounds // 3, 1)):
        clients = [site.client(node) for node in site.followers() * 4]
        with Crowd(lambda client=client: step(client) for client in clients) as crowd:
            crowd.advance()
            site.wbclient("flush", "pause")
            crowd.until("the budget is full", lambda: newest(lambda first, *_: is_error(first, "OOM")))
            with leader_killed(site):
                site.wbclient("flush", "resume")
                crowd.until("writes succeed", lambda: newest(lambda one, _, two: one == two == "OK"))
    rows = site.flushed_rows("ordered")
    for key, (first, _, second) in results.items():
        assert rows.get(key.encode()) in possible_values((b"1", first), (b"2", second)), (key, results[key])


def an_idle_node_replaces_its_expired_session(site):
    for client in site.clients():
        key = fresh("idle")
        same(client.call("INCR", key), 1)
        for _ in range(SESSIONS):
            site.wbclient("incr", "each call opens a session")
        same(client.pipeline(*[["INCR", key]] * 20), list(range(2, 22)))


def timed(client, commands):
    began = time.monotonic()
    replies = client.pipeline(*commands)
    took_s = time.monotonic() - began
    assert took_s < TIMEOUT_S + SLACK_S or not TIMED, "%r took %.1f s" % (commands[:3], took_s)
    return replies


def without_a_majority_each_command_ends_in_time(site):
    writes, reads = [], []
    for node in site.members:
        for form in ([["INCR", "K"]], [["INCR", "K"]] * 50, [["MULTI"], ["INCR", "K"], ["EXEC"]],
                     [["EVAL", "return redis.call('incr', KEYS[1])", 1, "K"]], [["MSET", "K", 1, "b", 1]]):
            key = fresh("alone")
            site.client(node).call("SET", key, 0)
            commands = [[key if word == "K" else word for word in words] for words in form]
            writes.append((key, site.client(node), commands))
        reads += [(site.client(node), [command])
                  for command in ("GET a", "WATCH a", "SCAN 0", "KEYS *", "DBSIZE", "RANDOMKEY", "WB.LAG a")]
    site.proxy.isolate(*site.members)
    with ThreadPoolExecutor(len(reads) + len(writes)) as pool:
        written = [pool.submit(timed, client, commands) for _, client, commands in writes]
        until("no node leads", lambda: all(site.group_state(node)["serves"] == "0" for node in site.members))
        read = [pool.submit(timed, client, commands) for client, commands in reads]
    same([client.ask("PING") for client in site.clients()], ["PONG"] * 3)
    site.proxy.isolate()
    for (_, commands), replies in zip(reads, read):
        assert is_error(replies.result()[0], "CLUSTERDOWN"), (commands, replies.result())
    for node in site.members:
        site.await_ready(node)
    for (key, client, commands), future in zip(writes, written):
        replies = [reply for command, reply in zip(commands, future.result()) if command != ["MULTI"]]
        assert all(is_error(reply) or reply == "QUEUED" for reply in replies), replies
        assert int(client.call("GET", key)) <= sum(is_error(reply, "UNKNOWN") for reply in replies), replies


def large_and_unread_replies_cause_no_election_and_take_bounded_memory(site):
    front, value = site.followers()[0], b"v" * 1016000
    large = ["MGET", *["large"] * 33]  # just below 32 MiB
    reader, terms = site.client(front), site.terms()
    reader.call("SET", "large", value)
    # docs/operate/sizing.md allows the port twice client_bytes. The relay has a share, and a reply is copied.
    bounds = {node: memory_mib(site, node, "VmRSS") + 3 * CLIENT_MIB + 4 * 32 for node in site.members}

    def within_bounds():
        for node, bound in bounds.items():
            assert memory_mib(site, node, "VmHWM") <= bound, (node, memory_mib(site, node, "VmHWM"), bound)
        return True

    for _ in range(3):
        assert reader.pipeline(large, large) == [[value] * 33] * 2
    idlers = [site.client(front) for _ in range(20)]
    for idler in idlers[:10]:
        idler.send(*[large] * 3)
    for idler in idlers[10:]:
        idler.send(*["GET large"] * 100)
    with Crowd([lambda: reader.call("INCR", "beside")]) as crowd:
        crowd.until("another client is served", lambda: within_bounds() and crowd.workers[0].steps > 500)
    for idler in idlers:
        idler.close()
    assert reader.ask(large) == [value] * 33
    within_bounds()
    print("    peaks in MiB:", {node: memory_mib(site, node, "VmHWM") for node in site.members})
    site.expect_no_election(terms)


def a_pipeline_of_large_reads_is_answered_as_fast_as_its_client_reads(site):
    front, terms = site.followers()[0], site.terms()
    for length, count, growth_mib in ((500000, 2000, 48), (16 << 20, 30, 128)):
        client, other, value = site.client(front), site.client(front), b"v" * length
        client.call("SET", "large", value)
        client.call("WB.WAITFLUSH", "large", 60000)
        before = {node: memory_mib(site, node, "VmRSS") for node in site.members}
        for node in site.members:
            Path("/proc/%d/clear_refs" % site.pid(node)).write_text("5")  # resets VmHWM
        client.send(*["GET large"] * count)
        for _ in range(200):
            other.call("INCR", "beside")
        for _ in range(count):
            assert client.replies(1) == [value]
        grown = {node: memory_mib(site, node, "VmHWM") - mib for node, mib in before.items()}
        print("    growth in MiB:", grown)
        assert max(grown.values()) <= growth_mib, grown
    site.expect_no_election(terms)


def a_flood_of_requests_is_slowed_down_and_not_refused(site):
    """As on the cluster port. The requests of all clients together exceed client_bytes."""
    front, depth = site.followers()[0], 3000
    for answers_get_lost in (False, True):
        clients = {fresh("flood"): site.client(front) for _ in range(20)}
        pipe = site.relay(front)
        if answers_get_lost:
            pipe.hold(DOWN)
        for key, client in clients.items():
            client.send(*[["INCR", key]] * depth)
        if answers_get_lost:
            until("an answer is held back", lambda: pipe.waiting[DOWN])
            pipe.break_off()
        for client in clients.values():
            for number, reply in enumerate(client.replies(depth), 1):
                same(reply, number)
