#!/usr/bin/python3
"""Follows the guide to Django, Rails, Node.js, Spring or Go in a new project: see README.md."""

import argparse
import contextlib
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Callable, NamedTuple
from urllib.parse import urlsplit

sys.path += [str(Path(__file__).resolve().parents[1] / name) for name in ("redis-clients", "packages")]

import install  # noqa: E402
import manual  # noqa: E402
from run import require  # noqa: E402

HERE = Path(__file__).resolve().parent
PATIENCE_S = 1500  # Go compiles its libraries first, beside other tests

# The guides' commands that would change the machine, or take any version, and what runs in their place.
REPLACED = {
    "bundle add redis": "printf 'gem \"%s\"\\n' rails pg redis listen >Gemfile",
    "npm install knex pg": "npm install knex@3.3.0 pg@8.23.1",
}

# What db:migrate calls with schema_format = :sql. A task saves another start of Rails.
DUMP_STRUCTURE = """# lib/tasks/dump_structure.rake
task(:dump_structure) do
  ActiveRecord::Tasks::DatabaseTasks.dump_schema(ActiveRecord::Base.connection_db_config, :sql)
end
"""

STRICT_JAVAC = """<plugin><artifactId>maven-compiler-plugin</artifactId><configuration>
  <compilerArgs><arg>-Xlint:all</arg><arg>-Werror</arg></compilerArgs>
</configuration></plugin>"""


class Project:
    """The folder `blog`, and the shell of a developer who has only the PostgreSQL of `database_url`."""

    def __init__(self, parent, build, database_url):
        self.folder = parent / "blog"
        server = urlsplit(database_url)
        self.env = {
            "PATH": "%s:%s" % (build, os.environ["PATH"]),
            "HOME": str(parent), "LANG": "C.UTF-8",
            "PGHOST": server.hostname, "PGPORT": str(server.port),
            "PGUSER": server.username, "PGPASSWORD": server.password,
            **{name: value for name, value in os.environ.items() if name.endswith(("SAN_OPTIONS", "TMPDIR"))},
        }

    def run(self, script, **env):
        """Return the output. No process of the script outlives this call."""
        with tempfile.TemporaryFile("w+", encoding="utf-8") as log:
            shell = subprocess.Popen(["bash", "-ec", script], env=self.env | env, start_new_session=True,
                                     cwd=self.folder if self.folder.exists() else self.folder.parent,
                                     stdin=subprocess.DEVNULL, stdout=log, stderr=log)
            try:
                shell.wait(PATIENCE_S)
            finally:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(shell.pid, signal.SIGKILL)
                log.seek(0)
                output = re.sub(r"\x1b\[[\d;]*m", "", log.read())  # Maven always writes colors
                print("$ %s\n%s" % (script.strip(), output))
        assert shell.returncode == 0, "this has failed:\n" + script
        return output

    def write(self, code):
        name, appends = re.match(r"(?:#|//|--|<!--) ([^\s,]+)(, at the end\n)?", code).groups()
        if name == "pom.xml":
            code = code.replace("</plugins>", STRICT_JAVAC + "</plugins>")
            assert STRICT_JAVAC in code
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(file.read_text() + code if appends else code)

    def follow(self, blocks):
        """Write the files and run the commands of one section. Returns the output."""
        output = ""
        for language, code in blocks:
            if language == "sh":
                for command, replacement in REPLACED.items():
                    code = code.replace(command, replacement)
                output += self.run(code)
            else:
                self.write(code)
        return output


def pass_on(project, *prefixes):
    """Downloads need the user's proxies and certificates."""
    project.env.update({name: value for name, value in os.environ.items()
                        if name.startswith(("SSL_CERT_", *prefixes)) or name.lower().endswith("_proxy")})


def use_pip(project, build):
    """A virtual environment of the python3 on the PATH, with the pinned libraries."""
    venv = project.folder.parent / "venv"
    install.run("python3", "-m", "venv", venv)
    install.run(venv / "bin/pip", "install", "--no-compile", install.REDIS_PY, *install.DJANGO)
    pass_on(project, "PIP_", "REQUESTS_")
    project.env.update(HOME=os.environ["HOME"], WBCACHE_SOURCE=str(install.RPC.parent),
                       PATH="%s/bin:%s" % (venv, project.env["PATH"]))


def use_npm(project, build):
    """npm compiles the package where it is, so the project gets a copy."""
    pass_on(project, "NODE_", "npm_config_", "NPM_CONFIG_")
    source = project.folder.parent / "wbcache"
    install.copy_node_package(source / "rpc/nodejs")
    project.env.update(HOME=os.environ["HOME"], WBCACHE_SOURCE=str(source), npm_config_prefer_offline="true")


def use_maven(project, build):
    """Java finds the user's ~/.m2 without HOME. Without the optimizing compiler, short runs cost less."""
    pass_on(project, "JAVA_HOME", "MAVEN_")
    project.env["JAVA_TOOL_OPTIONS"] = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"


def use_go(project, build):
    """The user's own Go, with its settings and caches."""
    pass_on(project, "GO")
    project.env.update(json.loads(subprocess.check_output(
        ["go", "env", "-json", "GOENV", "GOPATH", "GOMODCACHE", "GOCACHE"])))


class Guide(NamedTuple):
    program: str  # must be installed
    tests_run: str  # how the runner reports the number of tests
    tests_min: int  # with those of reuse/
    prepare: Callable = lambda project, build: None
    lint: str = ""
    prints: str = "views: 1\n"  # when its example has counted one view


GUIDES = {
    "django": Guide("python3", r"^Ran (\d+) tests", 21, use_pip),
    "rails": Guide("rails", r"^(\d+) runs", 21),
    "nodejs": Guide("npm", r"^. pass (\d+)", 21, use_npm),
    "spring": Guide("mvn", r"Tests run: (\d+)", 2, use_maven),
    "go": Guide("go", r"^--- PASS: ", 1, use_go, lint="go vet && ! gofmt -d . | grep .", prints="PASS\n"),
}


@contextlib.contextmanager
def production(build):
    """Yields the variables of a wbdev. Its PostgreSQL also holds the databases for development and tests."""
    with subprocess.Popen([build / "wbdev", "--free-ports", "--json", "--until-stdin-closes"],
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as wbdev:
        ready = wbdev.stdout.readline()
        assert ready, "wbdev has not started"
        yield json.loads(ready)


def check_first_counter(project):
    """readme_test follows that page, too, but has no Python that can run the package."""
    steps = []
    for language, code in manual.blocks("../start/first-counter"):
        if language == "console":
            code = "\n".join(re.findall(r"(?m)^\$ (.*)", code))
        elif language == "python":
            code = "python3 -c " + shlex.quote(code)
        steps += ['redis-cli -u "$WBCACHE_URL" WB.RESET', code]  # in place of a reader's pause
    script = "\n".join([*steps, "createdb blog"])  # with the login that the page exports
    output = project.run("wbdev --free-ports -- bash -ec " + shlex.quote(script), PGPASSWORD="wrong")
    assert "[{'views': 143}]" in output


def check_readme_package(project):
    """README's lines for the package, on the demo table, whose user 42 has 3 visits."""
    code = dict(manual.blocks("../../README"))["py"]
    code = "import os\n" + code.replace('"redis://localhost:6379"', 'os.environ["WBCACHE_URL"]')
    code += 'print(cache.counts(["user:42"], ["visits"]))'
    assert "[{'visits': 4}]" in project.run("wbdev --free-ports --demo -- python3 -c " + shlex.quote(code))


def check_schema_files(project):
    """The dumps of the mapped database have nothing of the cache, and structure.sql loads."""
    before = (project.folder / "db/schema.rb").read_text()
    (project.folder / "db/schema.rb").unlink()
    project.write(DUMP_STRUCTURE)
    project.run("bin/rails db:migrate dump_structure")
    assert (project.folder / "db/schema.rb").read_text() == before, "schema.rb has changed"
    structure = (project.folder / "db/structure.sql").read_text()
    assert not re.search(r"\bwb\b|wbcache_", structure), structure
    project.run("createdb loaded; psql -q -v ON_ERROR_STOP=1 loaded -f db/structure.sql -c 'TABLE articles'")


def check_tests(project, guide, blocks, rounds):
    *files, commands = blocks
    project.follow(files)
    if (HERE / "reuse" / guide).exists():
        shutil.copytree(HERE / "reuse" / guide, project.folder, dirs_exist_ok=True)
    for _ in range(rounds):
        if "createdb" in commands[1]:
            project.run("dropdb --if-exists blog_test")
        reports = re.findall(GUIDES[guide].tests_run, project.follow([commands]), re.M)
        found = max((int(report) if report.isdigit() else 1 for report in reports), default=0)
        assert found >= GUIDES[guide].tests_min, "the runner has not found all tests: %s" % reports
    if GUIDES[guide].lint:
        project.run(GUIDES[guide].lint)


def check_deployment(project, cluster, count_once, prints, deploy):
    """A view that is counted in the cache is in the table after the way back."""
    project.env.update(DATABASE_URL=cluster["DATABASE_URL"], WBCACHE_CLUSTER=cluster["WBCACHE_CLUSTER"],
                       PGDATABASE=urlsplit(cluster["DATABASE_URL"]).path[1:], RAILS_ENV="production")
    project.follow(deploy)
    project.run("until psql -Atc 'SELECT acquired FROM wb.maps' | grep -qx t; do sleep 0.2; done")
    assert prints in project.run(count_once, WBCACHE_URL=cluster["WBCACHE_URL"])
    commands = project.run("redis-cli -u %s INFO commandstats" % cluster["REDIS_URL"])
    assert re.search(r"cmdstat_(wb\.add|hincrby):", commands), "the view was not counted in the cache"
    table = project.run("psql -Atc \"SELECT tablename FROM pg_tables WHERE tablename ~ '^articles'\"").strip()
    [pattern] = project.run("psql -Atc 'SELECT pattern FROM wb.maps'").split()
    way_back = manual.sections("deploying")["The way back"]
    project.follow((language, code.replace("article:<id>", pattern)) for language, code in way_back)
    left = project.run("psql -At -c 'SELECT views FROM %s' -c 'TABLE wb.maps' -c 'TABLE wb.entry'" % table)
    assert left == "1\n", left


def under_wbdev(blocks):
    """Return the command that the last block runs with wbdev, if any. It can have several lines."""
    language, code = blocks[-1]
    return code.partition(" -- ")[2] if language == "sh" else ""


def follow_guide(project, cluster, guide, rounds):
    sections = manual.sections(guide)
    project.follow(sections.pop(""))
    if guide == "django":
        check_first_counter(project)
        check_readme_package(project)
    count, test = sections.pop("Count"), sections.pop("Test")
    prints = GUIDES[guide].prints
    output = project.follow(count)
    assert prints in output or not under_wbdev(count)
    if guide == "rails":
        project.follow(sections.pop("Keep the cache out of the schema file"))
        check_schema_files(project)
    check_tests(project, guide, test, rounds)
    count_once = under_wbdev(count) or under_wbdev(test).splitlines()[0]
    check_deployment(project, cluster, count_once, prints, sections.pop("Deploy"))
    assert not any(sections.values()), "these blocks were not run: %s" % sections


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="the folder with wbdev")
    parser.add_argument("guide", choices=GUIDES)
    parser.add_argument("--rounds", type=int, default=1, help="how often the project's tests run")
    arguments = parser.parse_args()
    sys.stdout.reconfigure(line_buffering=True)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    require(GUIDES[arguments.guide].program)
    build = arguments.build.resolve()
    folder = Path(tempfile.mkdtemp(prefix="wb-guide-"))
    print("the project stays in %s if the test fails" % folder)
    with production(build) as cluster:
        project = Project(folder, build, cluster["DATABASE_URL"])
        GUIDES[arguments.guide].prepare(project, build)
        follow_guide(project, cluster, arguments.guide, arguments.rounds)
    shutil.rmtree(folder)


if __name__ == "__main__":
    main()
