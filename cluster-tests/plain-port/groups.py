"""With several groups, some commands are split, and all others need keys of one slot."""

from failover import leader_killed
from large import sql
from load import Crowd
from one_server import scan
from plain import fresh, pairs, refused, same

GET_SCRIPT = "return redis.call('get', ARGV[1])"


def spread_keys(site, count):
    return [site.key_of_group(i % site.groups).encode() for i in range(count)]


def commands_on_many_keys_are_split(site):
    for client in site.clients():
        keys, table = spread_keys(site, 9), fresh("hash")
        same(client.call("MSET", keys[0], "replaced", *(word for key in keys for word in (key, key))), "OK")
        client.call("HSET", table, "f", 1)
        same(client.call("MGET", *keys[::-1], "absent", table, keys[1]), [*keys[::-1], None, None, keys[1]])
        same(client.call("EXISTS", *keys, "absent", keys[0]), 10)
        same(client.call("TOUCH", *keys, "absent"), 9)
        same(client.call("DEL", *keys[:4], "absent", keys[0]), 4)
        refused(client.ask(["MSET", *pairs(keys[:3], 1), keys[3]]), "ERR", "wrong number")
        same(client.call("UNLINK", *keys, table), 6)
        client.ask("HELLO 3")
        replies = client.pipeline(["SET", keys[1], 1], ["MGET", *keys[:3]], ["MSET", *pairs(keys[:3], 2)],
                                  ["INCR", keys[2]], ["DEL", *keys[:2]], ["MGET", *keys[:3]])
        same(replies, ["OK", [None, b"1", None], "OK", 3, 2, [None, None, b"3"]])


def listings_cover_all_groups(site):
    for client in site.clients():
        same(client.pipeline("FLUSHDB", "DBSIZE", "RANDOMKEY", "KEYS *"), ["OK", 0, None, []])
        for key in spread_keys(site, 3):
            same(client.pipeline(["SET", key, 1], "RANDOMKEY", ["DEL", key]), ["OK", key, 1])
        keys = spread_keys(site, 30)
        client.call("MSET", *pairs(keys, 1))
        same(client.ask("DBSIZE"), 30)
        same(sorted(client.ask("KEYS *")), sorted(keys))
        same(scan(lambda: client, "COUNT", 4), set(keys))
    same(client.ask("FLUSHDB"), "OK")
    same(site.flushed_rows(""), {})


def a_reset_flushes_and_forgets_in_all_groups(site):
    client, keys = site.follower(), spread_keys(site, 9)
    site.wbclient("flush", "pause")
    client.call("MSET", *pairs(keys, 1))
    client.send("WB.RESET")
    site.wbclient("flush", "resume")
    same(client.replies(1), ["OK"])
    same(set(keys) - set(site.rows("")), set())
    sql(site, "TRUNCATE wb.entry")
    same(client.call("MGET", *keys), [None] * 9)


def other_commands_need_one_slot(site):
    def needs_one_slot(reply):
        refused(reply, "ERR", "slot", "groups = 1")

    for client in site.clients():
        for group in (0, 1):  # a common group is not enough
            a, b = site.key_of_group(0), site.key_of_group(group)
            client.call("SET", a, 1)
            for command in (["RENAME", a, b], ["RENAMENX", a, b], ["COPY", a, b], ["MSETNX", a, 2, b, 2],
                            ["WATCH", a, b], ["EVAL", "return 1", 2, a, b], ["EVAL", GET_SCRIPT, 1, a, b]):
                needs_one_slot(client.ask(command))
            for queued in ([["SET", a, 2], ["SET", b, 2]], [["MSET", a, 2, b, 2]]):
                replies = client.pipeline("MULTI", *queued, "EXEC")
                needs_one_slot(next(reply for reply in replies if reply not in ("OK", "QUEUED")))
            replies = client.pipeline(["WATCH", a], "MULTI", ["SET", b, 2], "EXEC")
            needs_one_slot(next(reply for reply in replies if reply not in ("OK", "QUEUED")))
            same(client.call("MGET", a, b), [b"1", None])
        for key in spread_keys(site, 3):
            refused(client.ask(["EVAL", GET_SCRIPT, 0, key]), "ERR")
            near = b"{%s}near" % key
            same(client.pipeline(["WATCH", key], "MULTI", ["INCR", key], ["RENAME", key, near], "EXEC")[-1],
                 [1, "OK"])
            same(client.call("EVAL", GET_SCRIPT, 1, key, near), b"1")
        same(client.call("EVAL", "return 7", 0), 7)


def keys_with_one_tag_share_a_slot_in_any_database(site):
    client = site.follower()
    client.ask("SELECT 7")
    same(client.pipeline("SET {t}a 1", "RENAME {t}a {t}b", "MSETNX {t}c 1 {t}d 1"), ["OK", "OK", 1])


def split_commands_happen_once_at_a_failover(site):
    def step(client, keys):
        same(client.call("MSET", *pairs(keys, "x")), "OK")
        same(client.call("MGET", *keys), [b"x"] * len(keys))
        same(client.call("DEL", *keys), len(keys))

    work = [(site.client(node), spread_keys(site, 6)) for node in site.followers() * 10]
    with Crowd(lambda each=each: step(*each) for each in work) as crowd:
        crowd.advance()
        with leader_killed(site):
            crowd.advance()
        site.await_balance()
        crowd.advance()
