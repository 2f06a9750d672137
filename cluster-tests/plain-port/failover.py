"""A change of the leader is a pause: connections stay, and each write happens once."""

import signal
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress

from load import Counters
from plain import fresh, is_error, refused, same, until
from proxy import DOWN


def kill(site, node):
    return lambda: site.signal(node, signal.SIGKILL), lambda: (site.kill(node), site.start(node))


def pause(site, node):
    return lambda: site.signal(node, signal.SIGSTOP), lambda: site.signal(node, signal.SIGCONT)


def cut(site, node):
    return lambda: site.proxy.isolate(node), site.proxy.isolate


@contextmanager
def leader_killed(site):
    """The block runs when the leader is dead; a new one may not be elected yet."""
    leader = site.leader()
    site.kill(leader)
    yield
    site.leader(without=leader)
    site.start(leader)
    site.await_ready(leader)


def lose_an_answer(site, load, front):
    """Hold the answers to `front` back until a write has happened of which its client knows nothing."""
    pipe = site.relay(front)
    pipe.hold(DOWN)
    counters = [counter for counter in load.counters if counter.node == front and counter.group == 0]
    load.until("an answer is held back", lambda: pipe.waiting[DOWN] and any(
        int(site.router.call("GET", counter.key)) > counter.answered for counter in counters))
    return pipe


def count_through(site, fault):
    """One follower certainly misses answers. The fault hits the other follower at a random moment.
    Returns whether writes were in flight."""
    site.await_balance()
    leader, followers = site.leader(), site.followers()
    begin, end = fault(site, leader)
    with Counters(site, followers if fault is kill else site.members) as load:
        pipe = lose_an_answer(site, load, followers[0])
        in_flight = load.strike(begin)
        if fault is kill:
            pipe.break_off()
        site.leader(without=leader)
        load.advance_at(followers)
        pipe.release()
        end()
        load.advance()
    site.await_ready(leader)
    return in_flight


def counters_are_exact_while_leaders_fail(site):
    for number in range(site.rounds):
        fault = (kill, pause, cut)[number % 3]
        print("    round %d: %s" % (number + 1, fault.__name__))
        until("a round with writes in flight", lambda: count_through(site, fault))


def a_watch_outlives_its_leader(site):
    front, other = site.followers()
    keys = {name: fresh(name) for name in ("same", "absent", "before", "after", "deleted", "recreated")}
    writer, watchers = site.client(other), {name: site.client(front) for name in keys}
    for name, key in keys.items():
        if name != "absent":
            writer.call("SET", key, 1)
        watchers[name].call("WATCH", key)
    writer.call("SET", keys["before"], 1)
    with leader_killed(site):
        same(writer.pipeline(["SET", keys["after"], 1], ["DEL", keys["deleted"], keys["recreated"]],
                             ["SET", keys["recreated"], 1]), ["OK", 2, "OK"])
        results = {name: watchers[name].pipeline("MULTI", ["INCR", key], "EXEC")[2]
                   for name, key in keys.items()}
    same(results, dict.fromkeys(keys) | {"same": [2], "absent": [1]})


def a_new_leader_refuses_an_old_cursor(site):
    site.await_balance()
    client = site.follower()
    client.pipeline(*(["SET", site.key_of_group(0), 1] for _ in range(50)))
    cursor = client.ask("SCAN 0 COUNT 1")[0]
    assert cursor != b"0"
    with leader_killed(site):
        refused(client.ask(["SCAN", cursor]), "ERR", "invalid cursor")


def a_script_is_loaded_once(site):
    keys = [site.key_of_group(group) for group in range(site.groups)]
    shas = {}

    def run(client, number):
        for key in keys:
            same(client.ask(["EVALSHA", shas[number], 1, key]), [number, None])

    def run_at(nodes):
        for client in map(site.client, nodes):
            # A node that has just started gets the scripts when its peers have connected to it.
            until("a node has all scripts", lambda: all(client.call("SCRIPT", "EXISTS", *shas.values())))
            for number in shas:
                run(client, number)

    for node in site.members:
        loader = site.client(node)
        shas[node] = loader.call("SCRIPT", "LOAD", "return {%d, redis.call('get', KEYS[1])}" % node)
        run(loader, node)
    run_at(site.members)
    followers = site.followers()
    with leader_killed(site):
        run_at(followers)
    run_at(site.members)
    for node in site.members:
        site.restart(node)
        run_at([node])
    flusher, clients = site.follower(), site.clients()

    def flushed_everywhere():
        # The reply does not wait for the other nodes, and a node that has just started may not be connected.
        same(flusher.ask("SCRIPT FLUSH"), "OK")
        return all(is_error(client.ask(["EVALSHA", shas[1], 1, key]), "NOSCRIPT")
                   for client in clients for key in keys)

    until("one node's SCRIPT FLUSH reaches all nodes", flushed_everywhere)


def stop_under_load(site, node):
    counts = {fresh("stopped"): 0 for _ in range(20)}

    def count(client, key):
        with suppress(OSError):
            while True:
                client.send(*[["INCR", key]] * 5)
                for _ in range(5):
                    reply = client.receive()
                    assert not is_error(reply, "UNKNOWN"), reply
                    if not is_error(reply):
                        counts[key] += 1
                        same(reply, counts[key])
        client.close()

    with ThreadPoolExecutor(len(counts)) as pool:
        clients = [pool.submit(count, site.client(node), key) for key in counts]
        try:
            until("all clients count", lambda: min(counts.values()) > 10)
        finally:
            site.tool("stop", str(node))
    for client in clients:
        client.result()
    site.start(node)
    site.await_ready(node)
    same([int(value) for value in site.client(node).call("MGET", *counts)], list(counts.values()))


def a_stopping_node_answers_what_it_has_accepted(site):
    stop_under_load(site, site.followers()[0])
    stop_under_load(site, site.leader())


def a_stopping_node_answers_requests_that_wait(site):
    front, key = site.followers()[0], fresh("waiting")
    flusher, writer = site.client(front), site.client(front)
    site.wbclient("flush", "pause")
    flusher.send(["SET", key, 1], ["WB.WAITFLUSH", key, 0])
    same(flusher.receive(), "OK")
    site.proxy.isolate(front)
    writer.send("PING", ["INCR", key])
    same(writer.receive(), "PONG")
    site.tool("stop", str(front))
    site.proxy.isolate()
    site.wbclient("flush", "resume")
    site.start(front)
    site.await_ready(front)
    assert is_error(writer.receive())
    reply = flusher.receive()
    assert reply == 0 or is_error(reply), reply


def a_new_node_serves_and_leadership_is_handed_over(site):
    sha = site.follower().call("SCRIPT", "LOAD", "return 'older than the node'")
    with Counters(site, site.members):
        new = site.join()
    same(site.client(new).call("EVALSHA", sha, 1, "any"), b"older than the node")
    with Counters(site, site.members) as load:
        for _ in range(max(site.rounds // 3, 2)):
            leader = site.leader()
            site.change_members("drain", str(leader))
            assert site.leader() != leader
            load.advance()
            site.change_members("undrain", str(leader))
