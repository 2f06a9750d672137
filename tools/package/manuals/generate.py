"""Writes the man pages and the completion from these sources: the programs' help, the example
configuration, wbcache.h and docs/start/install.md. Usage: generate.py FOLDER_OF_THE_PROGRAMS OUT"""
import gzip
import re
import subprocess
import sys
from pathlib import Path

import roff

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[2]
PROGRAMS, OUT = map(Path, sys.argv[1:])
PAGES = {  # the component that installs it, and its summary
    "wbcache.7": ("doc", "install and start a replicated write-behind cache for PostgreSQL"),
    "wbnode.8": ("server", "run a node of a wbcache cluster"),
    "wbnode.conf.5": ("server", "the configuration of a wbcache node"),
    "wbdev.1": ("server", "run a wbcache cluster for development and tests"),
    "wbclient.1": ("client", "read, write and operate a wbcache cluster"),
    "wbbench.1": ("client", "put load on a wbcache cluster and measure it"),
    "libwbcache.3": ("development", "the C client library of wbcache"),
}


def run(program, *args):
    return subprocess.run([PROGRAMS / program, *args], check=True, stdout=subprocess.PIPE, text=True).stdout


def read(path):
    return (SOURCE / path).read_text("utf-8")


def write(path, data):
    (OUT / path).parent.mkdir(parents=True, exist_ok=True)
    (OUT / path).write_bytes(data)


def write_page(page, body):
    name, number = page.rsplit(".", 1)
    component, summary = PAGES[page]
    version = run("wbnode", "--version").split()[1]
    others = ", ".join("`{}`({})".format(*other.rsplit(".", 1)) for other in PAGES if other != page)
    text = (f'.TH {name.upper()} {number} "" "wbcache {version}"\n.nr HY 0\n.nh\n.ad l\n'
            f".SH NAME\n{name} \\- {summary}\n{body}.SH SEE ALSO\n" +
            roff.plain(others + "\n\nThe pages docs/*/*.md are in /usr/share/doc/wbcache, or in "
                       "share/doc/wbcache of another prefix."))
    write(f"{component}/man{number}/{page}.gz", gzip.compress(text.encode(), mtime=0))


def program_page(help_text, commands):
    usage, text = help_text.split("\n\n", 1)
    out = roff.section("synopsis") + roff.code(re.sub(r"(?im)^(usage: | {7})", "", usage))
    text, *exit_status = re.split(r"\sExit (?:status|codes?): ", text, maxsplit=1)
    out += roff.section("description") + roff.plain(text)
    if commands:
        out += roff.section("commands")
    for text in commands.values():
        usage, summary, *details = text.split("\n", 2)
        summary = summary.strip()
        out += roff.subsection(usage.removeprefix("Usage: "))
        out += roff.plain((summary and f"{summary[0].upper()}{summary[1:]}.\n") + "".join(details))
    return out + "".join(roff.section("exit status") + roff.plain(text) for text in exit_status)


def configuration_page(example):
    """Each comment explains the settings that follow it."""
    out = roff.section("synopsis") + roff.code("/etc/wbcache/wbnode.conf") + roff.section("description")
    introduction, example = example.split("\n\n", 1)

    def uncomment(lines):
        return roff.plain(re.sub(r"(?m)^ *# ?", "", lines))

    out += uncomment(introduction) + roff.section("settings")
    for comment, settings in re.findall(r"((?: *#(?: .*)?\n)*)((?:(?! *#[ \n]).*\n)*)", example):
        if hidden := re.search(r"(?ms)^#(  +)[^\n]*\{$.*^#\1\}\n", comment):  # a whole section in a comment
            comment = comment.replace(hidden[0], "")
            settings = re.sub(f"(?m)^#{hidden[1]}", "", hidden[0]) + settings
        # The brace that ends a section comes after the explanation of its last setting.
        settings = settings.rstrip()
        ends_section = settings.count("}") > settings.count("{")
        settings, _, brace = settings.rpartition("\n") if ends_section else (settings, "", "")
        if settings:
            out += roff.code(settings).replace(".EX\n", ".EX\n.ft B\n")
        out += f".RS {4 + roff.indent(comment)}\n" + uncomment(comment).removeprefix(".PP\n") + ".RE\n"
        if brace:
            out += roff.code(brace)
    return out


def library_page(header):
    """Comments at the left margin are the text, declarations stay as they are."""
    out = roff.section("synopsis") + roff.code(
        "#include <wbcache.h>\n\ncc shop.c $(pkg-config --cflags --libs wbcache)\n\n"
        "find_package(wbcache REQUIRED)\ntarget_link_libraries(shop PRIVATE wbcache::wbcache)")
    out += roff.section("description")
    header = re.sub(r"(?s)#ifdef __cplusplus.*?#endif", "", header)
    header = re.sub(r"(?m)^#(include|ifndef|endif|define WBCACHE_(H|API)\b).*\n|^WBCACHE_API ", "", header)
    parts = re.split(r"(?ms)^/\* (.*?)\s*\*/\n", header)
    for comment, declarations in zip(parts[1::2], parts[2::2]):
        comment = re.sub(r"@(\w+)", r"`\1`", re.sub(r"(?m)^ \* ?", "", comment))
        if heading := re.match(r"---- (.*) ----", comment):
            out += roff.subsection(heading[1])
            comment = comment[heading.end():]
        out += roff.plain(comment)
        if declarations.strip():
            out += ".RS 2\n" + roff.code(declarations.strip()) + ".RE\n"
    return out


def terms(help_text):
    """The left columns of its tables, split at commas: "-c", "--config FILE", "pause", "resume"."""
    rows = [row for indented, lines in roff.blocks(help_text) if indented for row in roff.rows(lines)]
    return [term for left, _ in rows for term in left.split(", ")]


def options(help_text):
    return re.findall(r"--[a-z][a-z-]*", " ".join([help_text.split("\n")[0], *terms(help_text)]))


def write_completion(program, help_text, commands):
    """Both shells get the same tables, as branches of `case`."""
    words, values = [f"'') offer='{' '.join(commands)}' ;;"], {}
    for name, text in commands.items():
        usage = text.split("\n")[0]
        offer = options(text)
        if "ACTION" in usage:
            offer += [term.split()[0] for term in terms(text.split("\n", 2)[2])]
        if "COMMAND" in usage:
            offer += commands
        settings = " files=yes" * ("FILE" in usage) + " common=''" * usage.startswith("Usage:")
        words.append(f"{name}) offer='{' '.join(sorted(set(offer)))}'{settings} ;;")
    for text in (help_text, *commands.values()):
        for option, value in re.findall(r"(?m)^(--[a-z-]+) (\S+)", "\n".join(terms(text))):
            choices = value.replace("|", " ") if "|" in value else ""
            if choices and choices in values.get(option, ""):
                continue  # another command has these choices and more
            values[option] = "files=yes" if value in ("FILE", "FOLDER") else f"offer='{choices}'"
    for short, option in re.findall(r"(-\w), (--[a-z-]+) [A-Z]", help_text):
        values[short] = values[option]
    fields = {
        "CHOOSE": (HERE / "choose.in").read_text().rstrip(),
        "PROGRAM": program,
        "COMMON": " ".join(sorted(set(options(help_text)))),
        "WITH_VALUE": " | ".join(values),
        "VALUES": "\n    ".join(f"{option}) {setting}; return ;;" for option, setting in values.items()),
        "WORDS": "\n    ".join(words),
    }
    for shell, name in (("bash", program), ("zsh", "_" + program)):
        text = (HERE / f"{shell}.in").read_text()
        for field, value in fields.items():
            text = text.replace(f"@{field}@", value)
        write(f"{shell}/{name}", text.encode())


def write_program(page, commands):
    program = page.split(".")[0]
    help_text = run(program, "--help")
    help_text = re.sub(r"\nCommands:\n(  .*\n)+", "", help_text)  # each has a subsection
    write_page(page, program_page(help_text, commands))
    write_completion(program, help_text, commands)


write_program("wbnode.8", {})
write_program("wbdev.1", {})
write_program("wbclient.1", {name: run("wbclient", "help", name)
                             for name in re.findall(r"(?m)^  (\S+)", run("wbclient", "help"))})
write_program("wbbench.1", {name: run("wbbench", name, "--help")
                            for name in re.findall(r"(?m)^ +wbbench (\w+)", run("wbbench", "--help"))})
write_page("wbnode.conf.5", configuration_page(read("node/wbnode.conf.example")))
write_page("libwbcache.3", library_page(read("rpc/client/wbcache.h")))
write_page("wbcache.7", roff.markdown(read("docs/start/install.md")))
