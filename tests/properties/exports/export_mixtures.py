"""Ways in which outputs disagree with each other, or with the cluster, although no command has failed."""
import json
import os
import re
from collections.abc import Callable, Iterator
from functools import partial

from properties.exports.export_samples import Sample
from properties.exports.export_weakenings import split_json

Files = dict[str, str]
Mixture = tuple[str, str, Callable[[], Files]]     # the way, what happened, and a function for all files

FAR = 900000        # log entries
# Nothing tells how many rows these lists have, so a part of one is the whole list of a smaller cluster.
UNCOUNTED = {("cockroachdb", "ranges.csv")}


def beside_another_time(sample: Sample) -> Iterator[Mixture]:
    """The same command has run earlier or later, and its output is still there."""
    for number, other in enumerate(sample.other_times):
        for name, text in other.items():
            if text == sample.files.get(name):
                continue
            copy = {os.path.join("then", name): text}
            yield "older", f"{name} of reading {number} comes first", partial(dict, {**copy, **sample.files})
            yield "older", f"{name} of reading {number} comes last", partial(dict, {**sample.files, **copy})


def without_lines(sample: Sample) -> Iterator[Mixture]:
    """A terminal or a pager has cut off an output."""
    for name, text in sample.files.items():
        lines = text.splitlines(keepends=True)
        if split_json(text) or (sample.system, name) in UNCOUNTED:
            continue
        for n in range(1, len(lines)):
            yield "first lines", f"{name} lacks its first {n} lines", partial(dict, {**sample.files, name: "".join(lines[n:])})
            yield "last lines", f"{name} has only {n} lines", partial(dict, {**sample.files, name: "".join(lines[:n])})


def respelled(sample: Sample) -> Iterator[Mixture]:
    """One output has the hosts with their domain, or in capitals."""
    hosts = re.compile(r"(?<![\w.-])n\d(?![\w.-])")
    spellings: dict[str, Callable[[re.Match[str]], str]] = {
        "with a domain": lambda host: host[0] + ".example.com", "in capitals": lambda host: host[0].upper()}
    for name, text in sample.files.items():
        if len(sample.files) > 1 and hosts.search(text):
            for how, spell in spellings.items():
                yield "spelling", f"{name} has the hosts {how}", partial(dict, {**sample.files, name: hosts.sub(spell, text)})


def mix(sample: Sample) -> Iterator[Mixture]:
    for way in beside_another_time, without_lines, respelled:
        yield from way(sample)

# ---- a member that lags ----


def lag_etcd(text: str) -> Iterator[str]:
    _, rows, _ = split_json(text)
    for behind in rows:
        if behind["Status"]["leader"] != behind["Status"]["header"]["member_id"]:
            yield json.dumps([row if row is behind else {**row, "Status": {**row["Status"], "raftIndex": FAR, "raftAppliedIndex": FAR}} for row in rows])


def lag_vault(text: str) -> Iterator[str]:
    state = json.loads(text)
    for behind, server in state["Servers"].items():
        if server["Status"] != "leader":
            yield json.dumps({**state, "Servers": {name: one if name == behind else {**one, "LastIndex": FAR}
                                                   for name, one in state["Servers"].items()}})


def lag_consul(text: str) -> Iterator[str]:
    """Adds the columns of version 1.16."""
    heading, *rows = text.splitlines()
    for behind in (row for row in rows if "follower" in row):
        cells = {row: "1  900000 commits" if row == behind else f"{FAR}  {'-' if 'leader' in row else '0 commits'}" for row in rows}
        yield "\n".join([f"{heading}  Commit Index  Trails Leader By", *(f"{row}  {cells[row]}" for row in rows), ""])


def lag_kraft(text: str) -> Iterator[str]:
    for row in re.finditer(r"(?m)^(\d+\s+\S+\s+)\d+\s+\d+(\s+\d+\s+)\d+(\s+Follower)", text):
        yield f"{text[:row.start()]}{row[1]}0\t{FAR}{row[2]}-1{row[3]}{text[row.end():]}"


LAGS = {"etcd": ("status.json", lag_etcd), "patroni": ("status.json", lag_etcd), "vault": ("state.json", lag_vault),
        "consul": ("peers.txt", lag_consul), "kafka": ("controllers.txt", lag_kraft)}


def with_lagging_voter(sample: Sample) -> Iterator[Files]:
    """Yields the files of a healthy cluster of three voters with each follower far behind in turn."""
    if sample.healthy and sample.system in LAGS:
        name, lag = LAGS[sample.system]
        for text in lag(sample.files[name]) if name in sample.files else ():
            yield {**sample.files, name: text}
