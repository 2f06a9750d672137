#!/usr/bin/python3
"""Tests the Python or the Node.js package against real nodes: see README.md."""

import argparse
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path += [str(HERE.parent / name) for name in ("redis-clients", "plain-port")]

import faults  # noqa: E402
import install  # noqa: E402
from plain import PASSWORD, Site, until  # noqa: E402


def python_commands(folder):
    """Installs the package. Returns the commands of the drivers, and that of the package's other tests."""
    shutil.copytree(HERE / "python", folder, dirs_exist_ok=True)
    install.python_package(folder)
    return ([["python3", "driver.py", kind] for kind in ("Cache", "AsyncCache")],
            ["python3", "-m", "django", "test", "--settings", "settings", "shop"])


def node_commands(build, folder):
    shutil.copytree(HERE / "nodejs", folder, dirs_exist_ok=True)
    install.node_packages(folder, install.packed_node_package(build), "pg@8.23.1")
    # The manual's other way: a link to the source.
    source = install.copy_node_package(folder / "source")
    install.node_packages(folder / "linked", source)
    shutil.copy(folder / "driver.mjs", folder / "linked")
    install.run(source / "node_modules/.bin/tsc", "--noEmit", "--strict", "--module", "nodenext",
                "--typeRoots", source / "node_modules/@types", "--types", "node", "types.mts", cwd=folder)
    return [["node", "linked/driver.mjs"]], ["node", "--test", "package.test.cjs"]


def check_versions(build):
    [version] = re.findall(r"\d+\.\d+\.\d+", install.run(Path(build, "wbdev"), "--version"))
    assert 'version = "%s"' % version in (install.RPC / "python/pyproject.toml").read_text()
    assert json.loads((install.RPC / "nodejs/package.json").read_text())["version"] == version


def play(site, folder, drivers, other_tests, patterns):
    install.run("psql", "-X", "-v", "ON_ERROR_STOP=1", site.database, "-c", faults.SCHEMA)
    until("the mappings are in force", lambda: "t\n" == install.run(
        "psql", "-XAt", site.database, "-c", "SELECT bool_and(acquired) FROM wb.maps"))
    loader, suite = unittest.TestLoader(), unittest.TestSuite()
    loader.testNamePatterns = patterns or None
    for command in drivers:
        members = {"site": site, "folder": folder, "command": command}
        suite.addTest(loader.loadTestsFromTestCase(type(command[-1], (faults.Faults,), members)))
    passed = unittest.TextTestRunner(verbosity=2).run(suite).wasSuccessful()
    login = dict(pair.split("=") for pair in site.database.split())
    env = {"PATH": site.build + ":" + os.environ["PATH"], "PGHOST": login["host"], "PGPORT": login["port"],
           "PGUSER": login["user"], "PGPASSWORD": login.get("password", "")}
    env |= {name: value for name, value in os.environ.items() if name.endswith(("SAN_OPTIONS", "TMPDIR"))}
    assert subprocess.run(other_tests, cwd=folder, env=env, timeout=900).returncode == 0 and passed


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=os.path.abspath, help="the folder with wbnode and wbdev")
    parser.add_argument("package", choices=["python", "nodejs"])
    parser.add_argument("patterns", nargs="*", help="only these tests of faults.py, such as '*doubt*'")
    arguments = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    check_versions(arguments.build)
    with tempfile.TemporaryDirectory(prefix="wb-package-") as name:
        folder = Path(name)
        if arguments.package == "nodejs":
            commands = node_commands(arguments.build, folder)
        else:
            commands = python_commands(folder)
        (folder / "password").write_text(PASSWORD + "\n")
        os.environ.update(WBCACHE_USER="app", WBCACHE_PASSWORD=PASSWORD)
        site = Site(arguments.build, "user.app.password_file=%s/password" % folder, "allow_flushdb=true",
                    "user.app.rights=read,write,admin", "redis.request_timeout_ms=50000", groups=1,
                    old_release=False)
        site.user = "app"
        try:
            site.start_nodes()
            play(site, folder, *commands, arguments.patterns)
        except BaseException:
            print("FAILED; the logs are in %s" % site.folder)
            site.stop()
            raise
        site.destroy()


if __name__ == "__main__":
    main()
