"""Turns the kinds of text that the project has (help, comments, Markdown) into the markup of man pages."""
import itertools
import re


def escape(text):
    for plain, marked in (("\\", r"\e"), ("-", r"\-"), ("'", r"\(aq"), ('"', r"\(dq"), ("`", r"\(ga"),
                          ("~", r"\(ti"), ("^", r"\(ha")):
        text = text.replace(plain, marked)
    return re.sub(r"(?m)^\.", r"\\&.", text)


def prose(text):
    """Running text; `this` is bold."""
    return re.sub(r"\\\(ga(.*?)\\\(ga", r"\\fB\1\\fR", escape(" ".join(text.split()))) + "\n"


def section(title):
    return f".SH {escape(title.upper())}\n"


def subsection(title):
    return f".SS {escape(title)}\n"


def code(text):
    return f".PP\n.EX\n{escape(text)}\n.EE\n"


def item(term, text):
    return f".TP\n\\fB{escape(term)}\\fR\n{prose(text)}"


def indent(line):
    return len(line) - len(line.lstrip())


def rows(lines):
    """[term, text] for the rows of a table with two columns. Deeply indented lines continue a row."""
    result = []
    for line in lines:
        if result and indent(line) > 6:
            result[-1][1] += " " + line.strip()
        else:
            term, _, text = line.strip().partition("  ")
            result.append([term, text.strip()])
    return result


def blocks(text):
    """(is indented, lines) for each run of lines."""
    runs = itertools.groupby(text.splitlines(), lambda line: indent(line) > 0 if line.strip() else None)
    return [(indented, list(lines)) for indented, lines in runs if indented is not None]


def plain(text):
    """Help or a comment: paragraphs, and indented tables, lists and examples."""
    out = ""
    for indented, lines in blocks(text):
        block = "\n".join(lines)
        if not indented:
            out += ".PP\n" + prose(block)
        elif lines[0].lstrip().startswith("- "):
            out += bullets(block)
        elif re.search(r"\S  +\S", block):
            out += "".join(item(*row) for row in rows(lines))
        else:
            out += code(block)
    return out


def bullets(block):
    return "".join(".IP \\(bu 2\n" + prose(text) for text in re.split(r"(?m)^ *- ", block)[1:])


def markdown(text):
    """Headings, paragraphs, lists, indented code without empty lines, and tables of two columns."""
    text = re.sub(r"\[[^]]*\]\((\w[^)#]*)[^)]*\)", r"docs/start/\1", text)
    text = re.sub(r"\[[^]]*\]\(\.\./(\w[^)#]*)[^)]*\)", r"docs/\1", text)
    out = ""
    for block in text.strip().split("\n\n"):
        marks, _, title = block.partition(" ")
        if marks == "#":
            out += section("description")
        elif marks == "##":
            out += section(title)
        elif marks == "###":
            out += subsection(title)
        elif marks == "-":
            out += bullets(block)
        elif marks == "|":
            for line in block.splitlines()[2:]:
                term, cell = line.strip("| ").split(" | ")
                out += item(term.replace("`", ""), cell)
        elif marks == "":
            out += code(block)
        else:
            out += ".PP\n" + prose(block)
    return out
