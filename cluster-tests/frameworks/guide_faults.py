#!/usr/bin/python3
"""The code of the guides to Spring and Go counts while nodes fail: see README.md."""

import argparse
import importlib.util
import os
import shlex
import shutil
import signal
import sys
import tempfile
import time
from pathlib import Path
from urllib.parse import quote

import guides
import manual

HERE = Path(__file__).resolve().parent
LOOPS = 12  # more than Jedis has connections


def import_sentinel_clients():
    """By its path, because ../redis-clients has a run.py, too."""
    sys.path.append(str(HERE.parent / "sentinel-clients"))
    spec = importlib.util.spec_from_file_location("sentinel_run", HERE.parent / "sentinel-clients/run.py")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


sentinel = import_sentinel_clients()

# guide: the file of load/, its folder in the project, how it is built, and how it runs
LOADS = {
    "spring": ("Load.java", "src/main/java/blog", "mvn -q package -Dstart-class=blog.Load",
               ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dspring.main.banner-mode=off",
                "-Dlogging.threshold.console=off", "-jar", "target/blog-4.2.1.jar"]),
    "go": ("load_test.go", ".", "go vet && go test -c -o load", ["./load", "-test.run=TestLoad"]),
}


def follower_is_killed(run, master):
    sentinel.own_node_is_killed(run, master % 3 + 1)


def follower_is_frozen(run, master):
    sentinel.own_node_is_frozen(run, master % 3 + 1)


def majority_is_killed(run, master):
    """For so long that the last node names no master."""
    victims = master, master % 3 + 1
    for node in victims:
        run.kill(node)
    time.sleep(sentinel.STALL_S)
    for node in victims:
        run.start(node, "--no-wait")
    for node in victims:
        run.await_ready(node)


FAULTS = [*sentinel.FAULTS[:-1], (follower_is_killed, 3), (follower_is_frozen, 3),
          (majority_is_killed, sentinel.STALL_S + 10)]


def build(guide, run, folder):
    """Return a project with the guide's files, but without its tests."""
    source, place, commands, _ = LOADS[guide]
    login = dict(word.split("=", 1) for word in shlex.split(run.database))
    folder.mkdir()
    server = "postgresql://%(user)s:%(password)s@%(host)s:%(port)s" % login
    project = guides.Project(folder, run.build, server)
    project.env["PGDATABASE"] = login["dbname"]
    guides.GUIDES[guide].prepare(project, run.build)
    sections = manual.sections(guide)
    project.follow((language, code.replace("createdb blog\n", "")) for language, code in sections[""])
    project.follow(block for block in sections["Count"] if block[0] != "sh")
    shutil.copy(HERE / "load" / source, project.folder / place)
    project.run(commands)
    return project


def check_table(run):
    """A loop that is stopped may have one increment that it has not reported."""
    for counter in run.counters:
        counter.stop()
        assert not counter.wrong, (counter.name, counter.wrong[:3])
        for key, views in counter.views.items():
            run.await_flush(key)
            [stored] = run.sql("SELECT views FROM articles WHERE id = " + key.partition(":")[2])
            assert int(stored) - views in (0, 1), "%s has %s views, not %d" % (key, stored, views)
        print("%s: the table has its %d increments" % (counter.name, sum(counter.views.values())))


def play(run, names, folder):
    projects = {name: build(name, run, folder / name) for name in names}
    projects[names[0]].run("psql -v ON_ERROR_STOP=1 -f schema.sql -f maps.sql")
    run.sql("INSERT INTO articles (id) SELECT generate_series(0, %d)" % (LOOPS * len(names)))
    sentinel.until("the mapping is in force", lambda: run.sql("SELECT acquired FROM wb.maps") == ["t"])
    login = {name: value for name, value in projects[names[0]].env.items() if name.startswith("PG")}
    url = "redis://app:%s@%s" % (quote(sentinel.PASSWORD), ",".join(run.plain_addresses()))
    os.environ.update(login, WBCACHE_URL=url)
    for i, name in enumerate(names):
        sentinel.clients.CLIENTS[name] = name, LOADS[name][3]
        keys = ["article:%d" % (LOOPS * i + loop) for loop in range(LOOPS)]
        run.counters.append(sentinel.clients.Counter(name, projects[name].folder, keys, 0))
    run.await_counting()
    for fault, limit_s in FAULTS:
        sentinel.suffer(run, fault, limit_s)
    check_table(run)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=os.path.abspath, help="the folder with wbnode")
    parser.add_argument("guides", nargs="*", default=list(LOADS), help=", ".join(LOADS))
    arguments = parser.parse_args()
    sys.stdout.reconfigure(line_buffering=True)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    for name in arguments.guides:
        guides.require(guides.GUIDES[name].program)
    folder = Path(tempfile.mkdtemp(prefix="wb-guide-faults-"))
    (folder / "password").write_text(sentinel.PASSWORD + "\n")
    (folder / "password").chmod(0o600)
    os.environ.update(WBCACHE_USER="app", WBCACHE_PASSWORD=sentinel.PASSWORD)
    run = sentinel.Run(arguments.build, "user.app.password_file=%s/password" % folder,
                       "user.app.rights=read,write,admin", groups=1, old_release=False)
    run.counters = []
    try:
        run.start_nodes()
        play(run, arguments.guides, folder)
    except BaseException:
        print("FAILED; the logs are in %s and %s" % (run.folder, folder))
        run.stop()
        raise
    finally:
        for counter in run.counters:
            counter.stop()
    run.destroy()
    shutil.rmtree(folder)


if __name__ == "__main__":
    main()
