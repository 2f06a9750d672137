"""The code blocks of the manual's pages for frameworks, as files."""

import re
from pathlib import Path

DOCS = Path(__file__).resolve().parents[2] / "docs/guides"
PAGES = ("frameworks", "sessions", "carts", "rate-limits")
BLOCK = re.compile(r"^```(\w*)\n(.*?)^```$", re.M | re.S)


def blocks(page):
    """Return the language and the code of each block."""
    return BLOCK.findall((DOCS / (page + ".md")).read_text())


def sections(page):
    """Return the blocks under each heading. Those of the introduction have the empty heading."""
    parts = ["", *re.split(r"(?m)^## (.*)", (DOCS / (page + ".md")).read_text())]
    return {heading: BLOCK.findall(text) for heading, text in zip(parts[::2], parts[1::2])}


def file_name(code):
    """Return the file that a block names in its first line, or None."""
    comment = re.match(r"(?:#|//|;|--) (\S+)\n", code)
    return comment and comment[1]


def with_nodes(code, addresses):
    """Put three addresses in the places of cache-1 to cache-3 and their ports."""
    def replace(match):
        host, port = addresses[int(match[1]) - 1].split(":")
        return host + match[2] + port
    return re.sub(r"cache-([123])(\D{1,9})6379", replace, code)


def write_files(folder, address):
    """Append each block to the file that it names, with `address` in place of the manual's address."""
    host, port = address.split(":")
    for page in PAGES:
        for language, code in blocks(page):
            if not file_name(code):
                assert language == "sql", "%s.md has a block that names no file: %s" % (page, code)
                continue
            file = folder / file_name(code)
            file.parent.mkdir(parents=True, exist_ok=True)
            if language == "php" and not file.exists():
                file.write_text("<?php\n")
            with file.open("a") as output:
                output.write(code.replace("6379", port).replace("cache.example", host))


def query(page):
    """Return the page's one block that names no file."""
    [code] = [code for _, code in blocks(page) if not file_name(code)]
    return code
