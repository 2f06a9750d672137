"""Clients that send a write again: with an id, or after they have given up their connection."""

import json
import socket
import time

from large import sql
from plain import fresh, frozen, refused, same, until

GIVING_UP_S = 0.7  # a client that closes within 0.5 s has not given up
BACKENDS = "SELECT pid FROM pg_stat_activity WHERE application_name LIKE 'wbcache%'"


def a_command_is_not_begun_after_its_client_has_given_up(site):
    for node in site.leader(), site.followers()[0]:
        key, impatient, hasty = fresh("impatient"), site.client(node), site.client(node)
        same([impatient.ask("PING"), hasty.ask("PING")], ["PONG"] * 2)
        with frozen([site.pid(node)]):
            impatient.send(["INCRBY", key, 100])
            hasty.send(["INCR", key])
            hasty.socket.shutdown(socket.SHUT_WR)
            time.sleep(GIVING_UP_S)
            impatient.socket.shutdown(socket.SHUT_WR)
        same(impatient.file.read(), b"")
        same(hasty.replies(1), [1])
        same(site.client(node).ask(["INCR", key]), 2)


def a_command_that_waits_for_its_row_is_withdrawn(site):
    for node in site.leader(), site.followers()[0]:
        key, impatient, patient = fresh("withdrawn"), site.client(node), site.client(node)
        same(patient.pipeline(["SET", key, 0], ["WB.WAITFLUSH", key, 0]), ["OK", 1])
        same(patient.ask(["WB.FORGET", key]), 1)
        with frozen([int(pid) for pid, in sql(site, BACKENDS)]):
            impatient.send(["INCRBY", key, 100])
            time.sleep(GIVING_UP_S)
            impatient.socket.shutdown(socket.SHUT_WR)
            same(impatient.file.read(), b"")
            patient.call("SET", fresh("behind"), 1)  # the leader now knows that the other client has gone
        same(patient.ask(["INCR", key]), 1)
    assert "TIMEOUT" not in site.wbclient("status", check=False)


def a_reset_forgets_the_ids(site):
    client, key = site.follower(), fresh("reset")
    for count in 1, 2:
        same(client.pipeline(*[["WB.ONCE", "order-1", "INCR", key]] * 2), [count] * 2)
        client.call("WB.RESET")


def ids_outlive_a_split_and_a_restart_of_all_nodes(site):
    """This test is the last on its cluster."""
    script = "return redis.call('incrby', KEYS[1], ARGV[1])"
    tries = []
    for key in [fresh("once") for _ in range(12)]:
        tries += [[["WB.ONCE", key + "a", "INCR", key]], [["WB.ONCE", key + "b", "EVAL", script, 1, key, 10]],
                  [["MULTI"], ["INCRBY", key, 100], ["WB.ONCE", key + "c", "EXEC"]], [["GET", key]]]
    replies = [[1], [11], ["OK", "QUEUED", [111]], [b"111"]] * 12

    def repeat(when):
        for client in site.clients():
            same([client.pipeline(*commands) for commands in tries], replies, when)

    repeat("at first")
    site.wbclient("scale", "--groups", "3", "--force")
    site.tool("scale", "3")
    repeat("after the split")
    for node in site.members:
        site.kill(node)
    for node in site.members:
        site.start(node, "--no-wait")
    for node in site.members:
        site.await_ready(node)
    repeat("after the restart")
    command = tries[0][0]
    same(site.cluster_client(1).ask(["COMMAND", "GETKEYS", *command]), [command[3].encode()])
    until("its leader answers", lambda: 1 in [site.cluster_client(n).ask(command) for n in site.members])


def the_status_tells_when_load_shortens_the_window(site):
    def problems():
        status = json.loads(site.wbclient("--json", "status", check=False))
        return [problem["problem"] for problem in status["problems"]]

    client, key = site.follower(), fresh("window")
    client.call("SET", key, "v" * 60000)
    assert "write-ids-forgotten" not in problems()
    for number in range(20):
        client.call("WB.ONCE", number, "GETEX", key, "EX", 1000)
    until("the status warns", lambda: "write-ids-forgotten" in problems())
    refused(client.ask("WB.ONCE 19 DEL " + key), "ERR", "another command")
    same(client.ask("WB.ONCE 0 DEL " + key), 1)
