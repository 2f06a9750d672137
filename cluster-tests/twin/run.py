#!/usr/bin/python3
"""Checks that it does not matter when the flush comes: see README.md."""
from __future__ import annotations

import argparse
import os
import shlex
import shutil
import signal
import sys
import tempfile
import time

sys.dont_write_bytecode = True

from check import FAULTS, SCHEDULES, Check, Session  # noqa: E402
from cluster import Cluster  # noqa: E402
from draw import FEATURES, DrawSchema  # noqa: E402
from runs import Runner  # noqa: E402


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    add, schedules = parser.add_argument, [*SCHEDULES, *FAULTS]
    add("--build", default=os.environ.get("WBCACHE_BUILD", "build/release"), help="the folder of wbnode")
    add("--wbnode", help="run this program instead of the build's wbnode")
    add("--groups", type=int, default=1)
    add("--seed", type=int, default=int(os.environ.get("WBCACHE_TEST_SEED", 1)),
        help="of the first schema; the next has seed + 1")
    add("--skip", type=int, default=0, metavar="N", help="begin with the schema of seed + N")
    add("--schemas", type=int, default=10)
    add("--programs", type=int, default=100, help="for each schema")
    add("--program", type=int, help="run only this program of the first schema, ten times")
    add("--seconds", type=float, default=86400, help="begin no schema after this time")
    add("--schedules", nargs="+", default=schedules, choices=schedules)
    add("--faults-every", type=int, default=2, metavar="N",
        help="change the leader and stop PostgreSQL with each N-th schema")
    add("--allow-unordered-outages", action="store_true",
        help="only count a difference if an outage has accepted a command that otherwise waits for a flush")
    add("--without", nargs="+", default=[], choices=FEATURES, help="do not draw these")
    add("--shrink", type=int, default=3, metavar="N", help="shrink and print at most N programs of a schema")
    add("--expect-difference", action="store_true", help="succeed at the first difference, and else fail")
    options = parser.parse_args()
    options.build, options.repeat = os.path.abspath(options.build), 1
    options.seed += options.skip
    if options.program is not None:  # Which keys share a group differs from run to run.
        options.schemas, options.repeat = 1, 10
    again = [sys.argv[0], "--build", options.build, "--groups", str(options.groups)]
    again += ["--allow-unordered-outages"] * options.allow_unordered_outages
    for name in "wbnode", "schedules", "faults_every", "without":
        if (value := getattr(options, name)) != parser.get_default(name):
            again += ["--" + name.replace("_", "-"), *(value if isinstance(value, list) else [str(value)])]
    options.again = shlex.join(again)
    return options


def check_schemas(session: Session) -> None:
    options, totals, began = session.options, session.totals, time.monotonic()
    for seed in range(options.seed, options.seed + options.schemas):
        if time.monotonic() - began > options.seconds or options.expect_difference and totals["differ"]:
            return
        schema = DrawSchema(str(seed), options.without).schema()
        session.runner.cluster.install(schema)
        numbers = range(options.programs) if options.program is None else [options.program]
        session.runner.complete(Check(session, schema, seed, number).run() for number in numbers)
        print(f"schema {seed}: {totals['programs']} programs, {totals['differ']} differ, "
              f"after {time.monotonic() - began:.0f} s", file=sys.stderr)


def main() -> int:
    options = parse_options()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))
    folder = tempfile.mkdtemp(prefix="twin-")
    os.chmod(folder, 0o755)  # PostgreSQL may run as another user.
    cluster = Cluster(folder + "/cluster", options.build)
    session = Session(options, Runner(cluster))
    totals = session.totals
    try:
        cluster.start(options.groups, options.wbnode)
        check_schemas(session)
    except Exception:
        print(f"The cluster's logs are kept in {folder}", file=sys.stderr)
        for name in os.listdir(cluster.folder):
            if name.endswith(".log"):
                shutil.copy(f"{cluster.folder}/{name}", folder)
        raise
    finally:
        cluster.destroy()
        if not os.listdir(folder):
            os.rmdir(folder)
        print("", *(f"{count:7} {what}" for what, count in sorted(totals.items())), sep="\n")
    print(f"{totals['programs']} programs, {totals['differ']} differ")
    return int(bool(totals["differ"]) != options.expect_difference)


if __name__ == "__main__":
    sys.exit(main())
