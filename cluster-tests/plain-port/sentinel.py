"""Sentinel's discovery. ../sentinel-clients has the real clients."""

from plain import is_error, refused, same, until

ASK = "SENTINEL GET-MASTER-ADDR-BY-NAME wbcache"


def address(site, node):
    return site.setting(node, "redis_plain_listen").encode().split(b":")


def await_master(site, master, among):
    for node in among:
        client = site.client(node)
        until("node %d names node %d" % (node, master), lambda: client.ask(ASK) == address(site, master))


def fields(reply):
    return dict(zip(reply[::2], reply[1::2]))


def each_node_names_the_leader_and_the_other_sentinels(site):
    leader = site.leader()
    await_master(site, leader, site.members)
    for node, client in zip(site.members, site.clients()):
        master = fields(client.ask("SENTINEL MASTER wbcache"))
        same([master[name] for name in (b"ip", b"port", b"flags")], [*address(site, leader), b"master"])
        same([fields(reply) for reply in client.ask("SENTINEL MASTERS")], [master])
        others = sorted(address(site, other)[1] for other in site.members if other != node)
        until("all sentinels are known",
              lambda: sorted(fields(s)[b"port"] for s in client.ask("SENTINEL SENTINELS wbcache")) == others)
        same(client.ask("SENTINEL REPLICAS wbcache"), [])
        refused(client.ask("SENTINEL MASTER mymaster"), "ERR", "wbcache")
    refused(site.cluster_client(1).ask(ASK), "ERR", "plain port")


def only_the_channels_of_sentinel_can_be_subscribed(site):
    client = site.follower()
    for command in "SUBSCRIBE jobs", "SUBSCRIBE +sdown jobs", "PSUBSCRIBE jobs.*", "PUBLISH +sdown x":
        refused(client.ask(command), "ERR", "no channels")
    refused(site.cluster_client(1).ask("SUBSCRIBE +sdown"), "ERR", "no channels")
    assert is_error(client.pipeline("MULTI", "SUBSCRIBE +sdown", "EXEC")[1])
    same(client.pipeline("SUBSCRIBE +sdown", "PSUBSCRIBE *", "PING"),
         [[b"subscribe", b"+sdown", 1], [b"psubscribe", b"*", 2], [b"pong", b""]])
    same(client.pipeline("UNSUBSCRIBE", "PUNSUBSCRIBE *", "PING"),
         [[b"unsubscribe", b"+sdown", 1], [b"punsubscribe", b"*", 0], "PONG"])


def subscribe_at_each_node(site):
    leader = site.leader()
    await_master(site, leader, site.members)
    subscribers = dict(zip(site.members, site.clients()))
    for client in subscribers.values():
        client.call("SUBSCRIBE", "+switch-master")
    return leader, subscribers


def expect_switch_from(site, old, subscriber):
    kind, channel, message = subscriber.receive()
    same([kind, channel], [b"message", b"+switch-master"])
    same(message.split()[:3], [b"wbcache", *address(site, old)])
    assert message.split()[3:] in [address(site, node) for node in site.members if node != old], message


def a_node_that_is_cut_off_names_no_master(site):
    old, subscribers = subscribe_at_each_node(site)
    others = [node for node in site.members if node != old]
    site.proxy.isolate(old)
    for node in others:
        expect_switch_from(site, old, subscribers[node])
    await_master(site, site.leader(without=old), others)
    until("the old leader names no master", lambda: site.client(old).ask(ASK) is None)
    same(site.client(old).ask("SENTINEL MASTERS"), [])
    site.proxy.isolate()
    site.await_ready(old)
    await_master(site, site.leader(), site.members)


def a_node_that_is_cut_off_sends_its_clients_away(site):
    """Its clients have asked another node. From this test on, the cluster knows that Sentinel is used."""
    old, other = site.leader(), site.followers()[0]
    await_master(site, old, [other])
    site.client(other).call("SET", "behind", 1)  # the leader now knows of that question
    idle, writer = site.client(old), site.client(old)
    same(idle.ask("PING"), "PONG")
    site.proxy.isolate(old)
    assert is_error(writer.ask("INCR behind"))
    same([idle.file.read(), writer.file.read()], [b"", b""])
    late = site.client(old)
    same(late.pipeline("PING", ASK), ["PONG", None])
    refused(late.ask("HELLO 2"), "CLUSTERDOWN")
    site.proxy.isolate()
    site.await_ready(old)
    until("the node greets again", lambda: not is_error(late.ask("HELLO 2")))


def a_stopping_leader_announces_its_successor(site):
    old, subscribers = subscribe_at_each_node(site)
    site.restart(old)
    for subscriber in subscribers.values():
        expect_switch_from(site, old, subscriber)


def a_follower_lists_a_dead_node_as_failed(site):
    follower, dead = site.followers()
    client = site.cluster_client(follower)

    def is_failed():
        [line] = [line for line in client.ask("CLUSTER NODES").splitlines()
                  if site.addresses[dead - 1].encode() + b"@" in line]
        return b"fail" in line
    until("the node is healthy", lambda: not is_failed())
    site.kill(dead)
    until("the node has failed", is_failed)
    site.start(dead)
    site.await_ready(dead)
    until("the node is healthy again", lambda: not is_failed())
