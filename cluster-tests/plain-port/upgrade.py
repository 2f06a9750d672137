"""A cluster of release ea859f7, which cannot relay, is upgraded node by node."""

import os
import subprocess
import sys

from cluster import ROOT
from load import Counters
from plain import refused, same

RELEASE = "ea859f7"


def release_wbnode(build):
    """Build the release's wbnode, and return its path. Exits with 77 if this clone lacks the commit."""
    folder = os.path.join(build, "released", RELEASE)
    code = subprocess.call([ROOT + "/cluster-tests/released/build", RELEASE, folder, "wbnode"])
    if code != 0:
        sys.exit(code)
    return folder + "/wbnode"


def the_plain_port_works_once_the_leader_is_upgraded(site):
    leader, followers = site.leader(), site.followers()
    site.router.call("SET", "old", 1)
    for node in followers:
        site.restart(node)
    same(site.leader(), leader)
    clients = [site.client(node) for node in followers]
    for client in clients:
        for command in ("INCR old", "GET old", "KEYS *"):
            refused(client.ask(command), None, "release")
        same(client.ask("PING"), "PONG")
    site.tool("stop", str(leader))
    site.leader(without=leader)
    site.start(leader, wbnode=release_wbnode(site.build))
    same([client.ask("INCR old") for client in clients], [2, 3], "with an old follower")
    with Counters(site, followers) as load:
        site.restart(leader)
        load.advance()
    same(site.client(leader).ask("INCR old"), 4)
