"""Large values stay whole: beside SQL, through restores, and without their trees. The retention is 1 s."""

import json
import shutil
import subprocess

from failover import leader_killed
from large import (INNER, KINDS, LENGTH, MIB, await_sweep, await_sweep_of_another, back_up_database, content,
                   content_in_sql, database_restored_afterwards, fill, name, rescue, restore_database, sql,
                   sql_error, start_database)
from plain import is_error, refused, same, until


def group_status(site):
    return json.loads(site.wbclient("--json", "status", check=False))["groups"][0]


def pass_the_retention(site):
    site.wbclient("flush")
    until("nothing is retained", lambda: group_status(site)["retained"] == 0)


def forget_trees(site):
    with leader_killed(site):
        pass
    return site.follower()


def forget_buckets(site):
    """After a restore the sweep deletes stray buckets, and those stay until their delete is flushed."""
    def forget_some():
        lines = site.wbclient("forget", *keys[:8000], check=False).splitlines()
        keys[:len(lines)] = [key for key, line in zip(keys, lines) if not line.endswith(" forgotten")]
        return not keys

    pass_the_retention(site)
    keys = [key for key, in sql(site, "SELECT convert_from(key, 'UTF8') FROM wb.entry WHERE " + INNER)]
    until("no bucket stays", forget_some)


def acknowledge_loss(site, client, *keys):
    site.wbclient("flush", "acknowledge-loss")
    sql(site, "DELETE FROM wb.dropped")
    await_sweep(site, client, *keys)


def a_restore_writes_trees_again_and_no_two_keys_share_buckets(site):
    ours = site.follower()
    fill([ours], "set", "grown", 0, 3000)
    fill([ours], "list", "idle", 0, 5500)
    fill([ours], "hash", "{a}old", 0, 5500)
    fill([ours], "hash", "covered", 0, 5500)
    old = content(ours, "{a}old")
    with database_restored_afterwards(site):
        fill([ours], "set", "grown", 3000, 12000)
        fill([ours], "list", "idle", 5500, 6000)
        ours.call("RENAME", "{a}old", "{a}new")
        ours.call("SET", "covered", "this clean copy outlasts the restore")
        pass_the_retention(site)
        same(ours.pipeline("SADD grown late", "HSET {a}new late 1"), [1, 1])
        want = {key: content(ours, key) for key in ("grown", "idle", "{a}new")}
    site.wbclient("flush")
    await_sweep_of_another(site, ours)
    for key, value in {**want, "{a}old": old, "covered": old}.items():
        same(content_in_sql(site, key), value, key)
    same(sql(site, "SELECT count(DISTINCT fields -> '~id') FROM wb.entry"), [(b"5",)])
    site.wbclient("forget", "{a}old")
    acknowledge_loss(site, ours, "{a}old", "covered", *want)


def without_a_tree_the_members_of_the_backup_stay(site):
    ours = site.follower()
    fill([ours], "set", "grown", 0, 3000)
    fill([ours], "set", "intact", 0, 5500)
    for kind in KINDS:
        fill([ours], kind, kind, 0, 5500)
    ours.pipeline("HSET hash n 1", "SADD set a", "ZADD zset 1 a", "RPUSH list a b", "EXPIRE hash 9000")
    backup = {key: content(ours, key) for key in ("grown", *KINDS)}
    with database_restored_afterwards(site, flushed=False):
        fill([ours], "set", "grown", 3000, 6000)
        # These keep the count and the size.
        ours.pipeline("HSET hash n 2", "SREM set a", "SADD set b", "ZADD zset 2 a", "LSET list -2 b",
                      "LSET list -1 a")
        pass_the_retention(site)
        site.wbclient("flush", "pause")
        ours.pipeline("SADD grown late", "SADD intact late", "PERSIST hash", "RENAME set {set}2",
                      "ZADD zset 1 later", "LPUSH list later")
        ours = forget_trees(site)
    site.wbclient("flush", "resume")
    site.wbclient("flush")
    for key in "hash", "zset", "list":
        refused(ours.ask(["WB.WAITFLUSH", key, 0]), "LOST")
    backup["{set}2"] = backup.pop("set")
    for key, value in backup.items():
        same((content(ours, key), content_in_sql(site, key)), (value, value), key)
    same(ours.pipeline("TTL hash", "EXISTS set"), [-1, 0])
    same(len(content_in_sql(site, "intact")[1]), 5501)
    same(sql(site, "SELECT key, reason FROM wb.dropped WHERE fields ? 'late'"), [(b"grown", b"incomplete")])
    same({key.decode() for key, in sql(site, "SELECT key FROM wb.dropped")}, set(backup))
    assert "has lost members" in site.wbclient("status", check=False)
    acknowledge_loss(site, ours, "intact", *backup)


def sql_cannot_take_buckets_in_silence(site):
    ours = site.follower()
    for key in "seen", "gone":
        fill([ours], "set", key, 0, 5500)
    ours.call("HSET", "order", "id", 7)
    site.wbclient("flush")
    same(sql(site, "SELECT key FROM wb.entry_text WHERE (fields ->> 'id')::int = 7"), [(b"order",)])
    for statement in ("DELETE FROM wb.entry WHERE key LIKE '%42'", "DELETE FROM wb.entry WHERE key LIKE '~%'",
                      "UPDATE wb.entry SET fields = fields || '{\"x\": \"\"}' WHERE type = 'set'"):
        assert "would lose members" in sql_error(site, statement)
    sql(site, "BEGIN; DELETE FROM wb.entry; ROLLBACK")
    forget_buckets(site)
    sql(site, "SET wbcache.flushing = on;"
              "DELETE FROM wb.entry WHERE key LIKE '%42' OR key LIKE '~part~:a%' OR key = 'gone'")
    site.wbclient("forget", "gone")
    same(sql(site, "SELECT wb.anchor_parts(); SELECT wb.anchor_parts()"), [(b"2",), (b"0",)])
    ours = forget_trees(site)
    ours.call("EXISTS", "seen")
    until("verify names it", lambda: "[seen]" in site.wbclient("verify", check=False))
    assert "all equal" not in site.wbclient("verify", check=False)
    assert 'value-incomplete group=0 key="seen"' in site.path(site.leader(), "log").read_text()
    left = len(content_in_sql(site, "seen")[1])
    same((len(ours.call("SMEMBERS", "seen")), ours.call("SCARD", "seen"), group_status(site)["lost"]),
         (left, left, 1))
    assert left < 5500
    acknowledge_loss(site, ours, "seen", "order")


def a_repair_that_drops_a_bucket_does_not_hide_the_loss(site):
    ours = site.follower()
    fill([ours], "set", "gap", 0, 6000)
    pass_the_retention(site)
    sql(site, "SET wbcache.flushing = on; DELETE FROM wb.entry WHERE key LIKE '~part~:b%42'")
    site.wbclient("verify", "--repair=drop", check=False)
    assert len(ours.call("SMEMBERS", "gap")) < 6000
    until("the loss is counted", lambda: group_status(site)["lost"] > 0)
    site.wbclient("flush")
    acknowledge_loss(site, ours, "gap")


def a_refused_part_is_told_when_its_head_has_left_memory(site):
    ours = site.follower()
    fill([ours], "set", "picky", 0, 5500)
    sql(site, "ALTER TABLE wb.entry ADD CONSTRAINT picky CHECK (NOT fields ? 'bad')")
    ours.call("SADD", "picky", "bad")
    refused(ours.ask("WB.WAITFLUSH picky 0"), "QUARANTINED")
    until("nothing is retained", lambda: group_status(site)["retained"] == 0)
    site.wbclient("forget", "picky")
    assert site.wbclient("key-status", "picky", check=False).startswith("quarantined")
    sql(site, "ALTER TABLE wb.entry DROP CONSTRAINT picky")
    ours.call("SREM", "picky", "bad")
    until("nothing is refused", lambda: group_status(site)["quarantined"] == 0)
    ours.call("DEL", "picky")


def sql_shows_only_the_buckets_that_the_head_names(site):
    ours = site.follower()
    fill([ours], "list", "list", 0, 5500)
    site.wbclient("flush")
    sql(site, "INSERT INTO wb.entry (key, version, type, fields)"
              " SELECT wb.entry_bucket(fields, 'end'), 1, 'list', '[\"x\"]' FROM wb.entry WHERE key = 'list'")
    same(content_in_sql(site, "list"), content(ours, "list"))
    await_sweep(site, ours, "list")


def undo_all_but_new_buckets(site):
    """Make wb.entry look like a backup from between two cut batches."""
    sql(site, "SET wbcache.flushing = on; DELETE FROM wb.entry WHERE key IN (SELECT key FROM earlier);"
              "DELETE FROM wb.entry AS e USING earlier AS head WHERE head.type LIKE 'large %'"
              " AND e.key >= wb.entry_bucket(head.fields, 'first')"
              " AND e.key < wb.entry_bucket(head.fields, 'end');"
              "INSERT INTO wb.entry TABLE earlier; DROP TABLE earlier")


def rewind_to_cut_batch(site):
    undo_all_but_new_buckets(site)
    with database_restored_afterwards(site):
        site.follower().call("DEL", "set", "list")
        pass_the_retention(site)
    site.wbclient("flush", "acknowledge-loss")
    site.wbclient("forget", "set", "list")
    forget_buckets(site)


def adopt_cut_batch(site):
    undo_all_but_new_buckets(site)
    site.tool("stop")
    for node in site.members:
        shutil.rmtree(site.setting(node, "data_dir"))
        site.start(node, "--no-wait", "--adopt")
    site.tool("start")


def a_value_does_not_grow_into_the_stray_buckets_of_a_backup(site):
    for go_back in rewind_to_cut_batch, adopt_cut_batch:
        ours = site.follower()
        for kind in "set", "list":
            fill([ours], kind, kind, 0, 5500)
        site.wbclient("flush")
        sql(site, "CREATE TABLE earlier AS TABLE wb.entry")
        for kind in "set", "list":
            fill([ours], kind, kind, 5500, 6500)
        ours.call("LPUSH", "list", *(name(n, 200) for n in range(100)))
        site.wbclient("flush")
        go_back(site)
        ours = site.follower()
        same(ours.call("SREM", "set", *(name(n, 200) for n in range(500))), 500)
        fill([ours], "set", "set", 7000, 8500)
        gap = [b"g" * 200] * 100
        ours.pipeline("MULTI", ["LPUSH", "list", *gap, "a"], ["RPUSH", "list", *gap, "z"],
                      ["LREM", "list", 0, gap[0]], "EXEC")
        site.wbclient("flush")
        same([len(content_in_sql(site, kind)[1]) for kind in ("set", "list")], [6500, 5502], go_back.__name__)
        for kind in "set", "list":
            same(content_in_sql(site, kind), content(ours, kind), kind)
        same(group_status(site)["lost"], 0)
        await_sweep(site, ours, "set", "list")


def counts_members_and_pages_need_no_tree(site):
    ours = site.follower()
    for kind in KINDS:
        fill([ours], kind, kind, 0, 5500)
    want = {kind: content(ours, kind) for kind in KINDS}
    forget_buckets(site)
    ours = forget_trees(site)
    before = group_status(site)["entries"]
    same([ours.call(LENGTH[kind], kind) for kind in KINDS], [5500] * 4)
    same(ours.pipeline(["HMGET", "hash", name(7), "none", name(7)], ["SISMEMBER", "set", name(7, 200)],
                       ["ZSCORE", "zset", name(1, 200)]),
         [[want["hash"][1][name(7)], None, want["hash"][1][name(7)]], 1, b"7919"])
    assert ours.call("SSCAN", "set", 0, "COUNT", 20)[1]
    refused(ours.ask("HGET set a"), "WRONGTYPE")
    assert group_status(site)["entries"] < before + 100
    same({kind: content(ours, kind) for kind in KINDS}, want)
    ours.call("DEL", *KINDS)


def a_new_leader_serves_the_buckets_that_it_has_during_an_outage(site):
    ours = site.follower()
    fill([ours], "hash", "hash", 0, 5500)
    site.tool("pg-stop")
    with leader_killed(site):
        same(ours.pipeline(["HMGET", "hash", *range(50)], "HSET hash new 1"), [[None] * 50, 1])
    start_database(site)
    await_sweep(site, ours, "hash")


def a_delete_costs_a_row_for_each_bucket_that_exists(site):
    ours = site.follower()
    for field in range(10):
        ours.call("HSET", "documents", field, b"x" * 300000)
    site.wbclient("flush")
    before = group_status(site)["rows_flushed"]
    await_sweep(site, ours, "documents")
    assert group_status(site)["rows_flushed"] <= before + 12


def two_copies_of_one_value_end(site):
    clients = site.clients()
    fill(clients[:1], "set", "source", 0, 11000)
    for n, client in enumerate(clients):
        client.send("COPY source copy%d" % n)
    same([client.receive() for client in clients], [1] * 3)
    same(content(clients[0], "copy2"), content(clients[0], "source"))
    clients[0].call("DEL", "source", "copy0", "copy1", "copy2")


def an_export_does_not_mix_a_value_with_its_successor(site):
    """The export stops while nobody reads its pipe."""
    ours = site.follower()
    fill([ours], "set", "{e}x", 0, 15000)
    fill([ours], "set", "{e}next", 15000, 21000)
    want = content(ours, "{e}next")
    client = [site.build + "/wbclient", "--cluster", site.nodes, "--deadline", "60000"]
    with subprocess.Popen([*client, "export", "--prefix", "{e}x"], stdout=subprocess.PIPE) as export:
        exported = export.stdout.read(1)
        ours.call("RENAME", "{e}next", "{e}x")
        exported += export.stdout.read()
    ours.call("DEL", "{e}x")
    subprocess.run([*client, "import"], input=exported, check=True, capture_output=True)
    same((export.returncode, content(ours, "{e}x")), (0, want))
    ours.call("DEL", "{e}x")


def a_removal_may_change_more_buckets_than_one_log_entry_takes(site):
    ours = site.follower()
    fill([ours], "zset", "recent", 0, 100000)
    first = ours.call("ZRANGE", "recent", 85000, 85001)
    same(ours.pipeline("MULTI", "ZREMRANGEBYRANK recent 0 84999", "INCR once", "EXEC")[-1], [85000, 1])
    same(ours.call("ZRANGE", "recent", 0, 1), first)
    site.wbclient("flush")
    same(len(content_in_sql(site, "recent")[1]), 15000)
    ours.call("DEL", "recent", "once")


def each_limit_refuses_the_whole_transaction_or_script(site):
    ours = site.follower()
    for kind in "set", "zset":
        fill([ours], kind, kind, 0, 1000, 0)
    ours.pipeline(["HSET", "hash", "a" * 100000, "", "f", b"x" * (MIB // 2)], "SET kept 1", "PFADD sketch a",
                  ["SET", "string", b"x" * MIB], ["SADD", "long", b"x" * (MIB // 2)])
    script = "redis.pcall(unpack(ARGV)) return redis.call('del', KEYS[1])"
    for command in (["SUNION", *["set"] * 1001], ["SUNIONSTORE", "a", *["long"] * 65],
                    ["SINTER", *["set"] * 1002], ["ZUNIONSTORE", "a", 1001, *["zset"] * 1001],
                    ["SRANDMEMBER", "set", -250001], ["ZRANDMEMBER", "zset", -250001],
                    ["HMGET", "hash", *["f"] * 65], ["HRANDFIELD", "hash", -1000, "WITHVALUES"],
                    ["SSCAN", "set", 0, "MATCH", "x" * 4097],
                    ["HSCAN", "hash", 0, "MATCH", "*" + "a" * 4000 + "b*"],
                    ["SETRANGE", "a", 16 * MIB, "x"], ["SETBIT", "a", 128 * MIB, 1],
                    ["BITOP", "OR", "a", *["string"] * 33], ["MGET", *["string"] * 33], ["GET", "k" * 1025],
                    ["BITFIELD", "a", *["GET", "u1", 0] * 10001], ["SADD", "a", *range(250001)]):
        assert is_error(ours.pipeline("MULTI", command, "DEL kept", "EXEC")[-1]), command[:3]
        assert len(command) > 7000 or is_error(ours.ask(["EVAL", script, 1, "kept", *command])), command[:3]
        same(ours.pipeline("GET kept", "EXISTS a"), [b"1", 0], command[:3])
    same(ours.pipeline("MULTI", "SETRANGE a 600000000 x", "DEL kept", "EXEC")[-1][1], 1)  # as in Redis


def a_client_may_send_a_long_pipeline_before_it_reads(site):
    """The suite has limits.client_bytes of 96 MiB."""
    key, value, node = b"k" * 1000, b"v" * 2000, site.followers()[0]
    ours = site.client(node)
    ours.call("SET", key, value)
    same(ours.pipeline(*[["GET", key]] * 30000, "PING")[-2:], [value, "PONG"])
    try:
        while True:
            ours.send(*[["GET", key]] * 1000)
    except ConnectionError:
        assert "use shorter pipelines" in site.path(node, "log").read_text()


def huge_fields_can_be_written_and_read_with_less_memory(site):
    """The bucket of the first field is due for a split when the second arrives."""
    ours, fields = site.follower(), dict.fromkeys((b"f12", b"second", b"third"), b"x" * 11 * MIB)
    for field in fields.items():
        same(ours.ask(["HSET", "huge", *field]), 1)
    until("a warning", lambda: "bytes that one command can read" in site.wbclient("status", check=False))
    pass_the_retention(site)
    for node in site.members:
        site.tool("stop", str(node))
        site.start(node, "--set", "limits.memory_max=64MiB", "--set", "limits.client_bytes=96MiB")
        site.await_ready(node)
    ours = site.follower()
    refused(ours.ask("HKEYS huge"), "TOOBIG", "memory_max")
    same(ours.pipeline("HLEN huge", "HSTRLEN huge third"), [3, 11 * MIB])
    assert content(ours, "huge") == ("hash", fields)
    ours.call("DEL", "huge")


def an_import_that_does_not_fit_leaves_the_key_alone(site):
    """The previous test has lowered the limit of a value to 8 MiB. A sorted set takes twice its size."""
    ours = site.follower()
    ours.call("SET", "ranking", "before")
    record = {"key": "ranking", "type": "zset", "fields": {"%01000d" % i: i for i in range(6000)}}
    client = [site.build + "/wbclient", "--cluster", site.nodes, "--deadline", "60000", "import"]
    done = subprocess.run(client, input=json.dumps(record), capture_output=True, text=True)
    same((done.returncode, "TOO_BIG" in done.stderr, ours.call("GETDEL", "ranking")), (4, True, b"before"))


def a_rescue_writes_withheld_values(site):
    """This test is the last on its cluster."""
    ours = site.follower()
    for key in "{r}intact", "{r}behind":
        fill([ours], "set", key, 0, 5500)
    _, members = content(ours, "{r}intact")
    data = back_up_database(site)
    ours.call("SADD", "{r}behind", "lost")
    pass_the_retention(site)
    site.wbclient("flush", "pause")
    ours.pipeline("SADD {r}intact late", "RENAME {r}intact {r}a", "RENAME {r}behind {r}b")
    for node in site.members:
        site.kill(node)
    restore_database(site, data)
    site.tool("pg-start")
    same(rescue(site), 4)
    same(content_in_sql(site, "{r}a"), ("set", {**members, b"late": b""}))
    same(content_in_sql(site, "{r}b"), ("set", members))
    same(sql(site, "SELECT key, reason FROM wb.dropped"), [(b"{r}b", b"incomplete")])
