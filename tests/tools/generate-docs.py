#!/usr/bin/env python3
"""Updates the parts of the documentation that are generated from the program, its schemas, or another page.

    generate-docs.py PROGRAM [--accept] PAGE...

A part is between two comments, in Markdown or in mdoc:

    <!-- generated: keys service but system -->     .\\" generated: commands
    <!-- end -->                                    .\\" end

Without --accept, fails if a part is outdated. The parts:

    synopsis              the SYNOPSIS of all commands, from their help         (mdoc)
    commands              descriptions and options, from the help               (mdoc)
    common-option-list    the options that commands share                       (mdoc)
    tables                the tables of `faultline sql`                         (mdoc)
    page FILE [HEADING]   a Markdown page, or one section of it                 (mdoc)
    codes                 what `faultline explain` says about each code         (Markdown)
    command-reference     the examples and options of each command              (Markdown)
    common-options        the options that commands share                       (Markdown)
    shared-options        other options that several commands have              (Markdown)
    idle-sources          what it sees without writes                           (Markdown)
    live-sources          what `can --connect` verifies                         (Markdown)
    sources               what `faultline import` reads                         (Markdown)
    comparisons KIND      what real clusters did in new or in fitted scenarios  (Markdown)
    lab-total             availability, pauses and loss in the new scenarios    (Markdown)
    lab-verdicts          how often "safe" and "LOST" held when last measured   (Markdown)
    systems               the names and parameters of each system               (Markdown)
    differences           the known differences of each product                 (Markdown)
    keys NAME [but NAME]  the keys of a mapping, from the JSON Schemas          (Markdown)
    patterns NAME...      how each of them replicates                           (Markdown)
    choices NAME KEY      the values of a key, from the JSON Schemas            (Markdown)
    other-service-keys    the keys of a service that service-keys.md lacks      (Markdown)
    limits                what a file can have, from constants of the code      (Markdown)
    file PATH             a placement file of the project                       (Markdown)
    takes ARGUMENT        the commands that take an argument                    (Markdown)
    json-commands         links to the sections of commands with JSON           (Markdown)
    members COMMAND       the members of its JSON, whose meaning the page adds  (Markdown)
"""
import difflib
import json
import os
import re
import subprocess
import sys
import textwrap
from typing import Any, Callable, Dict, Iterator, List, Match, Optional, Tuple

sys.dont_write_bytecode = True # no directory for json_members in the sources
import json_members
import service_keys


def run(*arguments: str) -> str:
    return subprocess.run([program, *arguments], stdout=subprocess.PIPE, check=True, text=True).stdout


def search(pattern: str, text: str) -> Match[str]:
    """Finds a pattern that the text must contain."""
    found = re.search(pattern, text, flags=re.M)
    if not found:
        sys.exit("generate-docs: nothing matches %s" % pattern)
    return found


# ---- mdoc ----

def escaped(text: str) -> str:
    """Escapes text for mdoc. A line must not look like a macro."""
    return text.replace("\\", "\\e").replace("`", "\\(ga")


def filled(text: str) -> List[str]:
    """Splits a paragraph into short lines. Each sentence starts a new one."""
    lines = []
    text = re.sub(r"(?<!\S)--(?!\S)", r"\\-\\-", text) # two hyphens, not a dash
    for sentence in re.sub(r"(?<=[A-Za-z0-9)}'\"][.?!]) +(?=\S)", "\n", " ".join(text.split())).split("\n"):
        line = ""
        for word in sentence.split(" "):
            if line and len(line) + len(word) > 76:
                lines.append(line)
                line = ""
            line += (" " if line else "") + word
        lines.append(line)
    return [("\\&" if line[:1] in (".", "'") else "") + line for line in lines if line]


# Sections of the manuals that contain a section of a page.
SECTIONS = {"service-keys.md": "KEYS OF A SERVICE", "lessons.md": "LESSONS", "requirements.md": "REQUIREMENTS", "sql.md#custom-rules": "CUSTOM RULES"}


def inline(text: str) -> str:
    """Converts Markdown in a paragraph to mdoc. Code is bold, like literal words in mdoc."""
    text = re.sub(r"\[([^][]*`[^][]*)\]\([^)]+\)", r"\1", text)  # links with code, which the split would cut apart
    pieces = re.split(r"(`[^`]+`)", text.replace("\\|", "|"))
    for i, piece in enumerate(pieces):
        if piece.startswith("`"):
            pieces[i] = "\\fB" + escaped(piece[1:-1]).replace("-", "\\-") + "\\fP"
        else:
            piece = re.sub(r"\[([^]]+)\]\(([^)]+)\)", lambda link: SECTIONS.get(os.path.basename(link[2]), link[1]), escaped(piece))
            piece = re.sub(r"\*\*([^*]+)\*\*", r"\\fB\1\\fP", piece)
            pieces[i] = re.sub(r"(?<!\w)\*([^*]+)\*(?!\w)", r"\\fI\1\\fP", piece)
    return "".join(pieces)


def literal(lines: List[str]) -> Iterator[str]:
    indent = min((len(line) - len(line.lstrip()) for line in lines if line.strip()), default=0)
    yield ".Bd -literal"
    for line in lines:
        line = escaped(line[indent:]).replace("-", "\\-")
        yield ("\\&" if line[:1] in (".", "'") else "") + line
    yield ".Ed"


def cells(row: str) -> List[str]:
    return [cell.strip() for cell in re.split(r"(?<!\\)\|", row.strip()[1:-1])]


def table(rows: List[str]) -> Iterator[str]:
    """Converts a table to a tagged list. Columns after the second one are labeled."""
    head = cells(rows[0])
    yield ".Bl -tag -width Ds"
    for row in map(cells, rows[2:]):
        yield ".It " + (inline(row[0]).replace('"', "\\(dq") or "\\&")
        yield from filled(inline(row[1]))
        for name, cell in zip(head[2:], row[2:]):
            if cell:
                yield from filled("%s: %s." % (name, inline(cell).rstrip(".")))
    yield ".El"


def blocks(text: str) -> Iterator[Tuple[str, List[str]]]:
    """The type and the lines of each heading, code block, table, list and paragraph."""
    kind: Optional[str] = None
    lines: List[str] = []
    for line in re.sub(r"<!--.*?-->\n?", "", text, flags=re.S).split("\n") + [""]:
        if kind == "code":
            if line.startswith("```"):
                yield kind, lines
                kind, lines = None, []
            else:
                lines.append(line)
            continue
        now = ("code" if line.startswith("```") else "heading" if line.startswith("#") else "table" if line.startswith("|")
               else "list" if line.startswith("- ") or kind == "list" and line.startswith("  ")
               else "steps" if re.match(r"\d+\. ", line) or kind == "steps" and line.startswith("  ") else "text" if line else None)
        if kind and (now != kind or kind == "heading"):
            yield kind, lines
            lines = []
        kind = now
        if now and now != "code":
            lines.append(line)


def page(path: str, heading: Optional[str] = None) -> Iterator[str]:
    with open(os.path.join(root, path)) as file:
        text = file.read()
    # the first paragraph says what the page contains
    text = re.sub(r"^# .*\n\n(.+\n)+", "", text)
    if heading:
        start = search(r"^(#+) %s$" % re.escape(heading), text)
        rest = text[start.end():]
        end = re.search(r"^#{1,%d} " % len(start[1]), re.sub(r"```.*?```", lambda m: " " * len(m[0]), rest, flags=re.S), flags=re.M)
        text = rest[:end.start()] if end else rest
    before = "heading"
    for kind, lines in blocks(text):
        if kind == "heading":
            yield ".Ss " + inline(lines[0].lstrip("# "))
        elif kind == "code":
            yield from literal(lines)
        elif kind == "table":
            yield from table(lines)
        elif kind in ("list", "steps"):
            yield ".Bl -bullet" if kind == "list" else ".Bl -enum"
            for item in re.split(r"^(?:-|\d+\.) ", "\n".join(lines), flags=re.M)[1:]:
                yield ".It"
                yield from filled(inline(item))
            yield ".El"
        else:
            if before != "heading":
                yield ".Pp"
            yield from filled(inline(" ".join(lines)))
        before = kind


# ---- from the program ----

def commands() -> List[str]:
    return re.findall(r"^  ([a-z]+) ", run("help", "--all"), flags=re.M)


def usage(command: str) -> Tuple[str, str, List[List[str]]]:
    """Returns the arguments, paragraphs and options in the help of a command. The examples are the first paragraph."""
    examples, arguments, about, listed = search(
        r"(?s)\Aexamples:\n(.*?)\nusage: faultline [a-z]+ \[OPTIONS\] ?(.*?)\n(.*?)\noptions:\n(.*)", run("help", command)).groups()
    return arguments.replace('"SELECT ..."', "SELECT"), (examples + about).strip("\n"), listed_options(listed)


def common_options() -> List[List[str]]:
    return listed_options(search(r"^common options:\n((?: .*\n)+)", run("help", "--all"))[1])


def listed_options(listed: str) -> List[List[str]]:
    options: List[List[str]] = []
    for line in listed.split("\n"):
        begin = re.match(r" {2,6}((?:-., )?--\S+(?: \S+)?)(?: {2,}(.*))?$", line)
        if begin:
            options.append([begin[1], begin[2] or ""])
        elif line.startswith(" "):
            options[-1][1] += " " + line.strip()
    return [o for o in options if "--help" not in o[0]]


def words(text: str) -> str:
    """Converts arguments to macros: "[FILE|DIR|-]..." becomes "Oo Ar file | dir | - Oc ..."."""
    said: List[str] = []
    before = ""
    for word in re.sub(r"(\.\.\.|\|)", r" \1 ", text.replace("[", " Oo ").replace("]", " Oc ")).split():
        now = (word if word in ("Oo", "Oc", "|", "...") else "Ar \\-\\-" if word == "--" else "Fl" if word == "-"
               else "Cm " + word if word[0].islower() else "Ar " + word.lower())
        said.append(now[3:] if now[:3] in ("Cm ", "Ar ") and before[:3] == now[:3] else now)
        if word not in ("|", "..."):
            before = now
    return " ".join(said)


def option_macros(option: str) -> str:
    name, _, argument = option.rpartition("--")[2].partition(" ")
    file = argument.endswith("[=FILE]")
    return "Fl -" + name + (" " + words(argument.replace("[=FILE]", "")) if argument else "") + (
        " Ns Op = Ns Ar file" if file else "")


def part_synopsis() -> Iterator[str]:
    for command in commands():
        arguments, _, options = usage(command)
        yield ".Nm"
        yield (".Op Cm " if command == "explore" else ".Cm ") + command
        for option, _ in options:
            macros = option_macros(option)
            # groff never breaks a line in Op, but does between Oo and Oc
            yield from [".Op " + macros] if len(macros) < 70 else [".Oo " + macros, ".Oc"]
        for argument in re.findall(r"\[(?:[^][]|\[[^]]*\])*\]\S*|\S+", arguments):
            yield "." + words(argument)
    yield ".Nm"
    yield ".Fl -version"


def option_list(options: List[List[str]]) -> Iterator[str]:
    if options:
        yield ".Bl -tag -width Ds"
        for option, meaning in options:
            short = re.match(r"-(.), ", option)
            yield ".It " + ("Fl %s , " % short[1] if short else "") + option_macros(option)
            yield from filled(escaped(meaning))
        yield ".El"


def part_commands() -> Iterator[str]:
    yield ".Bl -tag -width Ds"
    common, has_actions = common_options(), False
    for command in commands():
        arguments, about, options = usage(command)
        if has_actions:
            about = re.sub(r"(?m)^Actions: (?:.+\n?)+", "The actions are those of whatif.\n", about).strip("\n")
        has_actions |= "\nActions: " in about
        yield ".It Cm " + command + (" " + words(arguments) if arguments else "")
        before = None
        for paragraph in about.split("\n\n"):
            if paragraph.startswith("  "): # examples can have long lines
                for example in re.split(r"\n  (?! )", paragraph[2:].replace("\\\n", "\n")):
                    yield ".Pp"
                    yield from filled("\\fB" + escaped(" ".join(example.split())).replace("-", "\\-") + "\\fP")
            else:
                if before is not None:
                    yield ".Pp"
                yield from filled(escaped(paragraph))
            before = paragraph
        yield from option_list([option for option in options if option not in common])
    yield ".El"


def part_common_option_list() -> Iterator[str]:
    return option_list(common_options())


def part_tables() -> Iterator[str]:
    opened = False
    for line in run("sql", "--tables").split("\n"):
        column = re.match(r" +(\S+) +[A-Z]+ +(.*)", line)
        if column:
            yield ".It Cm " + column[1]
            yield from filled(escaped(column[2]))
        elif ":" in line:
            if opened:
                yield ".El"
            name, about = line.split(": ", 1)
            yield ".It Cm " + name
            yield from filled(escaped(about) + ".")
            yield ".Bl -tag -width shared_members -compact"
            opened = True
    yield ".El"


def code(text: str) -> str:
    return "`" + text.replace("|", "\\|") + "`"


def kubernetes_row() -> str:
    """Its comparisons are no steps of `whatif`, so the total leaves them out."""
    with open(os.path.join(root, "tests/lab/kubernetes/README.md")) as file:
        text = file.read()
    counts = search(r"^\| Total +\|(.*)\|$", text)[1].split("|")
    return "| Manifests and drains (not in the total) | %s | %s |" % (
        search(r"Kubernetes [\d.]+", text)[0], " | ".join(count.strip() for count in counts))


NEW, FITTED = "new scenarios", "scenarios that the rules were fitted to"


def listed_systems() -> List[List[str]]:
    """The name of each built-in system, whether it is lab-tested, and what it describes."""
    return sorted(line.split(maxsplit=2) for line in run("systems").splitlines() if " (= " not in line)


def comparisons() -> Dict[str, str]:
    """What `faultline systems NAME` says about real clusters, for each lab-tested system."""
    return {name: search(r"^# Compared with [\s\S]*", run("systems", name))[0]
            for name, basis, _ in listed_systems() if basis == "lab-tested"}


def lab_counts(label: str) -> Dict[Tuple[str, str], List[int]]:
    """The steps of one kind of scenarios, by system and product: all, agreeing, optimistic and pessimistic ones."""
    counts = {}
    for system, text in comparisons().items():
        found = re.search(r"^#   %s: (\d+) of (\d+) steps agree, (\d+) optimistic, (\d+) pessimistic$" % label, text, re.M)
        if found:
            counts[system, search(r"^# Compared with (.+):$", text)[1]] = [int(found[n]) for n in (2, 1, 3, 4)]
    return counts


def lab_total(counts: Dict[Tuple[str, str], List[int]]) -> List[int]:
    return [sum(numbers[n] for numbers in counts.values()) for n in range(4)]


def part_comparisons(kind: str) -> Iterator[str]:
    counts = lab_counts({"new": NEW, "fitted": FITTED}[kind])
    yield "| System | Compared with | Steps | Agree | Optimistic | Pessimistic |"
    yield "|---|---|---|---|---|---|"
    for (system, product), numbers in counts.items():
        yield "| %s | %s | %s |" % (code(system), product, " | ".join(map(str, numbers)))
    yield "| Total | | %s |" % " | ".join(map(str, lab_total(counts)))
    if kind == "fitted":
        yield kubernetes_row()


def compared_product(text: str) -> str:
    """The product that a system was compared with, without its versions."""
    return search(r"^# Compared with (.+?) \d", text)[1]


def difference_item(line: str, systems: List[str]) -> str:
    scope = " (%s)" % ", ".join(map(code, systems)) if systems else ""
    return "- " + re.sub(r"^Optimistic:", "**Optimistic:**", line) + scope


def part_differences() -> Iterator[str]:
    """Each difference once: under its product, or at the end if several products have it."""
    products: Dict[str, List[str]] = {}
    affected: Dict[str, List[str]] = {}
    for system, text in comparisons().items():
        products.setdefault(compared_product(text), []).append(system)
        for line in re.findall(r"^#   - (.+)$", text, re.M):
            affected.setdefault(line, []).append(system)
    lines = sorted(affected, key=lambda line: not line.startswith("Optimistic:"))
    shared = [line for line in lines if not any(set(affected[line]) <= set(own) for own in products.values())]
    sections: Dict[str, List[str]] = {}
    for product in sorted(products, key=str.lower):
        systems = products[product]
        found = [line for line in lines if set(affected[line]) & set(systems)]
        sections[product] = [difference_item(line, [] if affected[line] == systems else affected[line])
                             for line in found if line not in shared]
        if set(found) & set(shared):
            sections[product].append("- See [Several products](#several-products).")
    sections["Several products"] = [difference_item(line, affected[line]) for line in shared]
    yield "\n\n".join("\n".join(["## " + title, "", *items]) for title, items in sections.items() if items)


def entries(definition: str, key: str) -> Dict[str, str]:
    """The text of each entry below a key of a system, with its comment. The YAML is in block style."""
    block = re.search(r"^%s:.*\n((?: .*\n)+)" % key, definition, flags=re.M)
    return dict(re.findall(r"^  ([^\s#][^:]*):(.*\n(?:   .*\n)*)", block[1] if block else "", flags=re.M))


def choices(text: str) -> List[str]:
    """The keys of a parameter's `choices`, in flow or in block style."""
    text = re.sub(r' #.*|"[^"]*\$[^"]*"', "", text)
    if flow := re.search(r"choices: \{(.*)\}", text):
        return re.findall(r'(?:^|, )"?([^\s:,"]+)"?:', flow[1])
    block = re.search(r"choices:\n((?:      .*\n)+)", text)
    return re.findall(r'^      "?([^\s:"]+)"?:', block[1], flags=re.M) if block else []


def parameter_row(name: str, text: str, aliases: List[str]) -> str:
    default = (re.search(r"\bdefault: ([^,}#\n]+)", re.sub(r" #.*", "", text)) or search(r"([^#\n]+)", text))[1].strip(' "')
    comment = re.search(r" # (.* .*)", text.split("\n")[0])  # a single word only repeats an alias
    values = ["computed" if "$" in default else code(default)] + [code(word) for word in choices(text) if word != default]
    return "| %s | %s | %s |" % (", ".join(map(code, [name, *aliases])), ", ".join(values),
                                 re.sub(r"([*<|\[$])", r"\\\1", comment[1]) if comment else "")


def effective_settings(definition: str, params: List[str]) -> Iterator[str]:
    """The assumed settings that change results, without those that only stand for one of the parameters."""
    for entry in re.split(r"^  - ", definition, flags=re.M):
        setting = re.search(r"""^    setting: \[?["']*([^,\]"'\n]+)""", entry, flags=re.M)
        changed = re.search(r"^    else: \{(\w+)", entry, flags=re.M)
        if setting and changed and changed[1] not in params:
            yield setting[1]


def parameters(definition: str) -> Iterator[str]:
    """A table of the parameters, and a list of the product's other settings that a service can state."""
    params = entries(definition, "params")
    aliases = {alias.strip("'\""): text.split("#")[0].strip() for alias, text in entries(definition, "aliases").items()}
    if params:
        yield from ["", "| Parameter | Default, other choices | Notes |", "|---|---|---|"]
    for name, text in params.items():
        yield parameter_row(name, text, [alias for alias in aliases if aliases[alias] == name])
    # any other alias only renames a setting that is read from the cluster
    others = [alias for alias, target in aliases.items() if "$value" in target or target == "replication_factor"]
    others += effective_settings(definition, list(params))
    others = [name for name in dict.fromkeys(others) if name not in params and aliases.get(name) not in params]
    if others:
        yield from ["", "Other settings: %s." % ", ".join(map(code, others))]


def system_section(name: str, basis: str, about: str) -> Iterator[str]:
    definition = run("systems", name)
    facts = [about[0].upper() + about[1:] + (". It is lab-tested." if basis == "lab-tested" else ".")]
    if "# Known differences" in definition:
        anchor = compared_product(definition).lower().replace(" ", "-")
        facts.append("See its [known differences](differences.md#%s)." % anchor)
    if names := re.search(r"^names: \[(.*)\]", definition, flags=re.M):
        facts.append("Other names: %s." % ", ".join(map(code, names[1].split(", "))))
    if like := re.search(r"^like: (\S+)", definition, flags=re.M):
        facts.append("It extends [%s](#%s)." % (code(like[1]), like[1]))
    yield from ["## " + name, "", *facts, *parameters(definition)]


def part_systems() -> Iterator[str]:
    yield "\n\n".join("\n".join(system_section(*system)) for system in listed_systems())


def lab_figures() -> Dict[str, Any]:
    with open(os.environ.get("LAB_FIGURES") or os.path.join(root, "tests/lab/unseen/figures.json")) as file:
        return dict(json.load(file))


LAB_ROWS = {
    "availability": "Whether reads and writes work | random | all steps",
    "pauses": "How long writes pause | random | steps with a predicted or real pause",
    "loss": "How much data is lost | random | steps with a real loss, or one predicted as certain",
    "amount": "How much data is lost | data loss | steps with a predicted or real loss",
    "permanence": "Whether a loss is permanent | data loss | scenarios with missing writes just before everything came back",
    "sequences": "Amount and permanence, throughout a scenario | data loss | scenarios that went wrong, or whose data could be checked to the end",
}


def part_lab_verdicts() -> Iterator[str]:
    command = [sys.executable, "-B", os.path.join(root, "tests/lab/data_verdicts.py")]
    heading, rule, *rows = subprocess.run(command, stdout=subprocess.PIPE, check=True, text=True).stdout.splitlines()
    yield from (heading, rule)
    for row in rows:
        if "| {version} |".format(**lab_figures()) in row:
            yield re.sub(r"(\w+ )?data-loss trial", "data-loss scenarios", row)


def part_lab_total() -> Iterator[str]:
    figures = lab_figures()
    yield ("faultline {version} was measured in {played} random scenarios on {systems} systems, "
           "and in {played_sequences} that were written to lose data:").format(**figures)
    yield from ["", "| Forecast | Scenarios | Counted | Right | Too optimistic | Too pessimistic |", "|---|---|---|---|---|---|"]
    for key, title in LAB_ROWS.items():
        yield "| {} | **{agree} of {counted}** | {optimistic} | {pessimistic} |".format(title, **figures[key])
    yield "\nIn the data-loss scenarios, {unbounded} of the {amount[agree]} right amounts were easy: they had no upper limit.\n".format(**figures)
    yield f"{len(comparisons())} of the {len(listed_systems())} built-in systems are `lab-tested`, including those that we tested on real clusters only to tune their models."


def listed(names: List[str]) -> List[str]:
    return textwrap.wrap(", ".join(map(code, names[:-1])) + " and " + code(names[-1]), 120)


def part_takes(argument: str) -> Iterator[str]:
    """Lists all commands except `import`. An argument such as FILE... can also be written [FILE|DIR]..."""
    names = []
    for command in commands():
        taken = re.sub(r"\[([^]]*)\]\.\.\.", lambda m: m[1].replace("|", "... ") + "...", usage(command)[0])
        if command != "import" and argument in re.split(r"[][ |]", taken):
            names.append(command)
    yield from listed(names)


def having_option(wanted: str) -> List[str]:
    """Returns the commands with an option, or with one of its choices: "format=json"."""
    name, _, choice = wanted.partition("=")
    found = []
    for command in commands():
        for option, meaning in usage(command)[2]:
            key, argument = search(r"--(\S+) ?(.*)", option).groups()
            choices = re.split(r"\W", argument if "|" in argument else meaning)
            if name == key and (not choice or choice in choices):
                found.append(command)
    return found


def part_json_commands() -> Iterator[str]:
    links = ["[%s](#%s)" % (code(command), command) for command in having_option("format=json")]
    yield from textwrap.wrap(", ".join(links), 120)


def common_members() -> List[str]:
    """The keys that json.md describes once, for all commands."""
    with open(os.path.join(root, "docs/reference/json.md")) as file:
        section = search(r"(?s)^## Common members$(.*?)^## ", file.read())[1]
    return re.findall(r"^\| `(\w+)` \|", section, flags=re.M)


def part_members(old: str, command: str) -> Iterator[str]:
    """Keeps the meaning of each member, which somebody has to write. A common member without one is only listed."""
    meanings = dict(re.findall(r"^\| `([^`]+)` \| [^|]* \| (.+) \|$", old, flags=re.M))
    common = common_members()
    rows: Dict[str, str] = {}
    listed: Dict[str, List[str]] = {} # by the row of their object, or "" without one
    for name, types in json_members.members(program, command):
        parent, _, key = name.replace("[].", ".").rpartition(".")
        parent = next((row for row in rows if row.replace("[].", ".") == parent), "")
        if name not in meanings and key in common:
            listed.setdefault(parent, []).append(code(key if parent else name))
            continue
        if name not in meanings:
            print("docs/reference/json.md: write the meaning of '%s' in the JSON of %s" % (name, command), file=sys.stderr)
            missing.append(name)
        rows[name] = types
    yield "| Member | Type | Meaning |"
    yield "|---|---|---|"
    for name, types in rows.items():
        has = " with " + ", ".join(listed[name]) if name in listed else ""
        yield "| `%s` | %s%s | %s |" % (name, types, has, meanings.get(name, ""))
    if "" in listed:
        yield from ["", "[Common members](#common-members): %s." % ", ".join(listed[""])]


def indented_as_code(text: str) -> Iterator[str]:
    """Converts terminal text to Markdown: indented paragraphs become code, and the others stay text."""
    for paragraph in text.strip("\n").split("\n\n"):
        if paragraph.startswith(" "):
            yield from ["```", textwrap.dedent(paragraph), "```", ""]
        else:
            yield from [re.sub(r"([*<|_\[])", r"\\\1", paragraph), ""]


def link_from_reference(path: Match[str]) -> str:
    """Converts docs/PAGE#ANCHOR to a link for a page in docs/reference. Its text is the heading."""
    page, anchor = path[1], path[2] or ""
    with open(os.path.join(root, "docs", page)) as file:
        text = re.sub(r"^```.*?^```", "", file.read(), flags=re.M | re.S)
    for heading in re.findall(r"^#+ (.+)", text, flags=re.M):
        if anchor in ("", "#" + re.sub(r"[^a-z0-9 _-]", "", heading.lower()).replace(" ", "-")):
            return "[%s](%s%s)" % (heading, os.path.relpath(page, "reference"), anchor)
    sys.exit("generate-docs: the explanation of a code points to %s, which has no such heading" % path[0])


def part_codes() -> Iterator[str]:
    for name, severity, title in (line.split(maxsplit=2) for line in run("rules").splitlines()):
        yield from ["## " + name, "", "**%s: %s**" % (severity.capitalize(), title), ""]
        text = re.sub(r"\nFor example:\n(?s:.*?)(?=\nWhat to do:)", "", run("explain", name).split("\n", 1)[1])
        for part in indented_as_code(text.replace("\nWhat to do:\n\n", "\nWhat to do: ")):
            yield re.sub(r"\bdocs/([\w/-]+\.md)(#[\w-]+)?", link_from_reference, part)


def option_table(options: List[List[str]]) -> Iterator[str]:
    if options:
        yield from ["| Option | Meaning |", "|---|---|"]
    for option, meaning in options:
        yield "| %s | %s |" % (code(option), re.sub(r"([*<|_\[])", r"\\\1", meaning.strip()))


def part_common_options() -> Iterator[str]:
    return option_table(common_options())


def shared_options() -> List[List[str]]:
    """The options that at least three commands describe alike, beginning with the common ones."""
    every = [option for command in commands() for option in usage(command)[2]]
    shared = common_options()
    for option in every:
        if every.count(option) >= 3 and option not in shared and "--format" not in option[0]:
            shared.append(option)
    return shared


def part_shared_options() -> Iterator[str]:
    common = common_options()
    return option_table([option for option in shared_options() if option not in common])


def part_command_reference() -> Iterator[str]:
    shared = shared_options()
    summaries = dict(re.findall(r"^  ([a-z]+) +(.+(?:\n {8,}.+)*)", run("help", "--all"), flags=re.M))
    yield from textwrap.wrap(", ".join("[%s](#%s)" % (code(name), name) for name in commands()), 120)
    for command in commands():
        arguments, about, options = usage(command)
        summary = " ".join(summaries[command].split())
        yield from ["", "## " + command, "", "%s: %s" % (code(("faultline %s %s" % (command, arguments)).strip()).replace("\\|", "|"), summary), ""]
        yield from indented_as_code(about.split("\n\n")[0])
        yield from option_table([option for option in options if option not in shared])
        if names := [code(search(r"--\S+", option[0])[0]) for option in options if option in shared]:
            yield from ["", "[Common options](#common-options): %s." % ", ".join(names)]


def part_sources() -> Iterator[str]:
    yield from ["| Source | What faultline reads |", "|---|---|"]
    for kind, about in re.findall(r"^  (\S+) +(.+)$", run("import"), flags=re.M):
        yield "| %s | %s |" % (code(kind), about)


def live_sources() -> Iterator[Tuple[str, Dict[str, str]]]:
    for kind in re.findall(r"^  (\S+) +.+$", run("import"), flags=re.M):
        with open(f"src/import/readers/{kind}.yaml", encoding="utf-8") as file:
            text = file.read()
        verified = "".join(re.findall(r"^verifies:\n((?:  .*\n)+)", text, flags=re.M))
        yield kind, dict(re.findall(r"^(trusts|timeout): (.*)", text, flags=re.M) + re.findall(r'(\w+): "?([^"\n]*)', verified))


def part_idle_sources() -> Iterator[str]:
    yield from ["| Source | Signs that a member is not a spare | What can go unnoticed |", "|---|---|---|"]
    for kind, keys in sorted(live_sources()):
        if "idle" in keys:
            yield f"| {code(kind)} | {keys['idle']} | {keys.get('misses', '')} |"


def part_live_sources() -> Iterator[str]:
    yield from ["| Source | Members queried directly | Position | Assumption if no position is available | Timeout |",
                "|---|---|---|---|---|"]
    rows = []
    for kind, keys in live_sources():
        if "trusts" in keys:
            rows.append([code(kind), keys.get("members", "none"), keys.get("position", "none"), keys["trusts"],
                         keys["timeout"] + " s" if "timeout" in keys else ""])
    for row in sorted(rows, key=lambda row: (row[1] == "none", row[0])):
        yield "| %s |" % " | ".join(row)


# ---- from the schemas ----

Node = Dict[str, Any]


def schema_of(name: str) -> Node:
    return dict(json.loads(run("schema", "settings" if name == "settings" else "file")))


def mapping(schema: Node, name: str) -> Node:
    return dict((schema if name in ("file", "settings") else schema["definitions"][name])["properties"])


def nodes(schema: Node, node: Node) -> Iterator[Node]:
    """Yields a node of the schema, and all that it refers to or can be."""
    yield node
    if "$ref" in node:
        yield from nodes(schema, schema["definitions"][node["$ref"].rsplit("/", 1)[1]])
    for alternative in node.get("anyOf", []):
        yield from nodes(schema, alternative)


def choices_of(schema: Node, node: Node) -> Dict[str, str]:
    """Returns the words that a key takes, with their meanings, if there are only a few."""
    listed = next((n for n in nodes(schema, node) if "enumDescriptions" in n and len(n["enum"]) <= 10), None)
    return {word: meaning[0].lower() + meaning[1:] for word, meaning in zip(listed["enum"], listed["enumDescriptions"])} if listed else {}


def description_of(schema: Node, node: Node) -> str:
    return str(next(n["description"] for n in nodes(schema, node) if "description" in n))


def meaning_of(schema: Node, node: Node) -> str:
    about = " ".join([description_of(schema, node)] + ["%s: %s" % (code(word), meaning) for word, meaning in choices_of(schema, node).items()])
    return re.sub(r"(?<!\\)\|", r"\\|", about) if "`" not in about else about


def part_keys(name: str, _but: str = "", other: str = "") -> Iterator[str]:
    schema = schema_of(name)
    yield "| Key | Meaning |"
    yield "|---|---|"
    for key, node in mapping(schema, name).items():
        about = meaning_of(schema, node)
        is_for_developers = about.startswith("Only for built-in systems")  # docs/dev/extending.md describes these
        if not is_for_developers and not (other and key in mapping(schema, other)):
            yield "| %s | %s |" % (code(key), about)


def part_choices(name: str, key: str) -> Iterator[str]:
    schema = schema_of(name)
    yield from ["| Value | Meaning |", "|---|---|"]
    for word, meaning in choices_of(schema, mapping(schema, name)[key]).items():
        yield "| %s | %s |" % (code(word), meaning)


def part_other_service_keys() -> Iterator[str]:
    """Also checks that all examples on the page load."""
    schema = schema_of("file")
    fields = mapping(schema, "system")  # unlike a service's, their descriptions have the defaults
    described = {name: fields.get(name, node) for name, node in mapping(schema, "service").items()}
    keys = [service_keys.Key(name, description_of(schema, node), choices_of(schema, node)) for name, node in described.items()]
    with open(os.path.join(root, "docs/reference/service-keys.md")) as file:
        by_hand = file.read()
    rows = list(service_keys.other_keys(keys, by_hand))
    for complaint in service_keys.wrong_examples(program, by_hand + "\n".join(rows)):
        print("docs/reference/service-keys.md: " + complaint, file=sys.stderr)
        missing.append(complaint)
    yield from rows


def part_patterns(*names: str) -> Iterator[str]:
    labels = ["Must be up", "A write waits for", "Who fails over", "Can be lost"]
    yield from ["| Pattern | %s |" % " | ".join(labels), "|---" * (1 + len(labels)) + "|"]
    for name in names:
        summary = re.sub(r"\n# {2,}", " ", run("systems", name))
        facts = [search(r"^# %s: +(.*)" % label, summary)[1].replace("'", "`") for label in labels]
        yield "| %s | %s |" % (code(name), " | ".join(facts))


# ---- from the code ----

LIMITS = (("text of a file, with what it includes", "include/yaml/source.h", "MAX_FILE_BYTES"),
          ("a value or a comment", "include/yaml/source.h", "MAX_SCALAR_BYTES"),
          ("values after expansion of ranges and aliases", "src/yaml/events.c", "MAX_NODES"),
          ("text that ranges and aliases add", "src/yaml/events.c", "MAX_MORE_BYTES"),
          ("domains", "include/model/ids.h", "MAX_DOMAINS"),
          ("levels", "include/model/ids.h", "MAX_LEVELS"),
          ("replicas in a shard", "include/model/ids.h", "MAX_REPLICAS"),
          ("replicas in a generated shard", "include/model/placement.h", "MAX_PLACED"),
          ("copies of a shard, if `replicas` lists more machines", "include/model/semantics.h", "MAX_COPIES"),
          ("files, with included ones", "include/yaml/source.h", "MAX_FILES"),
          ("depth of includes", "src/loader/loader.c", "MAX_INCLUDE_DEPTH"),
          ("all `.faultline.yaml` files for a placement", "include/loader/settings.h", "MAX_SETTINGS_BYTES"))


def part_file(path: str) -> Iterator[str]:
    with open(os.path.join(root, path)) as file:
        yield "```yaml\n%s```" % file.read()


def part_limits() -> Iterator[str]:
    yield "| What | Limit |"
    yield "|---|---|"
    for what, path, name in LIMITS:
        with open(os.path.join(root, path)) as file:
            value = search(r"^#define %s (\S+( << \d+\))?)" % name, file.read())[1]
        shift = re.search(r"<< (\d+)", value)
        if shift:
            bits = int(shift[1])
            factor = int(search(r"(\d+)u? <<", value)[1])
            yield "| %s | %d %s |" % (what, factor << bits % 10, ("", "KiB", "MiB", "GiB")[bits // 10])
        else:
            yield "| %s | %s |" % (what, format(int(value.rstrip("u")), ","))


PARTS: Dict[str, Callable[..., Iterator[str]]] = {"codes": part_codes, "command-reference": part_command_reference,
         "common-options": part_common_options, "shared-options": part_shared_options, "common-option-list": part_common_option_list,
         "live-sources": part_live_sources, "idle-sources": part_idle_sources,
         "sources": part_sources, "synopsis": part_synopsis, "commands": part_commands, "tables": part_tables, "page": page,
         "comparisons": part_comparisons, "keys": part_keys, "limits": part_limits,
         "choices": part_choices, "other-service-keys": part_other_service_keys, "patterns": part_patterns,
         "systems": part_systems, "differences": part_differences,
         "file": part_file, "lab-verdicts": part_lab_verdicts,
         "lab-total": part_lab_total, "json-commands": part_json_commands, "members": part_members, "takes": part_takes}


def generated(text: str) -> str:
    def fill(match: Match[str]) -> str:
        name, *arguments = match[2].split(" ")
        if name == "members":
            arguments.insert(0, match[0])
        if name == "page":
            arguments = [arguments[0]] + ([" ".join(arguments[1:])] if arguments[1:] else [])
        return match[1] + "\n".join(PARTS[name](*arguments)) + "\n" + match[3]
    text = re.sub(r'(^\.\\" generated: (.*)\n)(?:.*\n)*?(\.\\" end$)', fill, text, flags=re.M)
    return re.sub(r"(^<!-- generated: (.*) -->\n)(?:.*\n)*?(<!-- end -->$)", fill, text, flags=re.M)


program = os.path.abspath(sys.argv[1])
root = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..")
accept = sys.argv[2] == "--accept"
status = 0
missing: List[str] = []
# Manuals contain parts of pages, so pages are updated first.
for path in sorted(sys.argv[3 if accept else 2:], key=lambda path: not path.endswith(".md")):
    with open(path) as file:
        old = file.read()
    new = generated(old)
    if new == old:
        continue
    if accept:
        with open(path, "w") as file:
            file.write(new)
    else:
        sys.stderr.writelines(list(difflib.unified_diff(old.splitlines(True), new.splitlines(True), path, "generated"))[:40])
        print("%s has outdated parts: run 'make accept'" % path, file=sys.stderr)
        status = 1
sys.exit(status or bool(missing))
