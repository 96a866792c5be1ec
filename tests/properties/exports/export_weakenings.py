"""Ways to take knowledge out of exports. Each leaves a sign of the gap, so no result is the whole export of another cluster."""
import json
import re
from typing import NamedTuple


class Tool(NamedTuple):
    """What the tools of a system always print."""
    error: str = ""     # printed if a command fails halfway; "" if that can also mean that a server is down
    required: str = ""  # matches the names of files without which the others are incomplete
    states: str = ""    # keys of JSON whose values are states
    fields: str = ""    # other keys
    words: tuple = ()   # expressions for text, in which group 1 is a state
    labels: tuple = ()  # words of text, such as headings
    counted: tuple = ()  # lists whose length is printed, too: keys of JSON, or expressions for a row of text
    named: tuple = ()   # (list, name of a row, what another place says about {}): such a row can't be missing
    page: tuple = ()    # (list, key, value): the marker of a list that goes on


ETCD = dict(error="Error: context deadline exceeded", required="members|status", fields="Endpoint",
            named=(("members", r'"(http[^"]+:2379)"', "{}"),))
REDIS_ERROR = "Error: Server closed the connection"
SQL_ERROR = "ERROR 2013 (HY000): Lost connection to server during query"
CURL_ERROR = "curl: (18) transfer closed with outstanding read data remaining"
TOOLS = {
    "cassandra": Tool("error: Connection reset", ".", words=(r"^([UD])N ",), counted=(r"^\s+TokenRange\(.*\n",),
                      named=((r"^[UD]N .*\n", r" (\d\S+)", "host:{},"),)),
    "ceph": Tool("Error ETIMEDOUT: timed out", "dump|pgs", "status state", "acting min_size", counted=("pg_stats",),
                 named=(("osds", r'"osd": (\d+)', r'"osd\.{}"'), ("pools", r'"pool": (\d+)', r'"pgid": ?"{}\.'))),
    "cockroachdb": Tool("ERROR: connection lost", "ranges|nodes", words=(r"(true|false) *$",), labels=("is_live",),
                        named=((r"^\d+,.*:26257.*\n", r"(\d+)", r"[{,]{}[,}]"),)),
    "consul": Tool("Error: unexpected EOF", "members", "Healthy", words=(r" (alive|failed) ",), labels=("Status",),
                   named=((r"^.*:8301 .*\n", r"(\S+):8301", "{}:8300"),)),
    "elasticsearch": Tool(CURL_ERROR, "", "state", "primary routing_table last_committed_config"),
    "etcd": Tool(**ETCD),
    "foundationdb": Tool(states="reachable"),
    "galera": Tool(SQL_ERROR, "members|status", words=(r"^wsrep_cluster_status\t(.+)",), labels=("wsrep_cluster_status",),
                   counted=(r"^\w+\t[\d.]+:\d+\n",)),
    "glusterfs": Tool("Error : Request timed out", ".", words=(r"\t(Connected|Disconnected)",), labels=("Number of Bricks",),
                      counted=(r"^Brick\d.*\n",), named=((r"^\S{36}\t.*\n", r"\t(\S+)", r"^Brick\d+: {}:"),)),
    "hdfs": Tool("java.io.IOException: Premature EOF", "blocks", words=(r"^(Live|Dead) datanodes",),
                 counted=(r"^\d+\. BP-.*\n", r"^Name: (?:.+\n)+")),
    "kafka": Tool("Error while executing topic command : Timed out waiting for a node assignment.", "topics",
                  words=(r"Leader: (\d+)",), labels=("Isr", "Leader", "Configs"), counted=(r"^\tTopic: .*\n",)),
    "kubernetes": Tool("Error from server (Timeout): the server was unable to return a response", ".", "status phase",
                       "conditions", page=("items", "metadata", {"continue": "eyJ2"})),
    "minio": Tool(states="state", fields="standardSCParity totalDrivesPerSet", counted=("servers", "drives")),
    "mongodb": Tool("MongoNetworkError: connection closed", "status", "health state stateStr",
                    named=(("members", r'"(?:host|name)": "(.+?)"', '"{}"'),)),
    "mysql": Tool(SQL_ERROR, words=(r"\b(ONLINE|RECOVERING|UNREACHABLE)\b",), labels=("MEMBER_STATE",)),
    "nats": Tool(required=".", states="current", counted=("account_details", "stream_detail")),
    "nomad": Tool("Error: unexpected EOF", "members", words=(r" (alive|failed|left) ",), labels=("Status",),
                  named=((r"^.* 4648 .*\n", r"(\S+) +4648", "{}:4647"),)),
    "patroni": Tool(**{**ETCD, "states": "state role"}),
    "postgres": Tool(words=(r"\| (streaming|a?sync|quorum|[tf])\b",), labels=("sync_state",)),
    "rabbitmq": Tool(CURL_ERROR, ".", "running type", "online members"),
    "redis": Tool(REDIS_ERROR, words=(r"[ ,](fail|master|slave)\b",), named=((r"^\w{40} .*\n", r"(\w+)", " {} "),)),
    "sentinel": Tool(REDIS_ERROR, ".", words=(r"^flags\n(\w+)",), labels=("flags",)),
    "tikv": Tool("Failed to get: [500] timeout", "stores|regions|health", "state_name health", "peers",
                 counted=("stores", "regions"), named=(("members", r'"name": "(.+?)"', '"{}"'),)),
    "vault": Tool(states="Healthy Status"),
    "zookeeper": Tool(required=".", named=((r"^server\.\d.*\n", r"=([^:]+)", r"^state-{}\.txt"),)),
}

# ---- JSON ----


def split_json(text):
    """Returns the text before the JSON of an output, its value, and the text after it. Returns None for other outputs."""
    for start in re.finditer(r"(?m)^[\[{]", text):
        try:
            value, end = json.JSONDecoder().raw_decode(text, start.start())
        except ValueError:
            continue
        if not (isinstance(value, dict) and "level" in value):  # a line of a log
            return text[:start.start()], value, text[end:]
    return None


def objects_with(value, key):
    """Returns all objects in a value that have a key."""
    found = [value] if isinstance(value, dict) and key in value else []
    inner = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return found + [one for part in inner for one in objects_with(part, key)]


def weaken_json(tool, text, is_named):
    before, whole, after = split_json(text)

    def changed(key, change, only=None):
        """Returns a function that makes the text in which one or all objects with the key are changed."""
        def make():
            copy = json.loads(json.dumps(whole))
            found = objects_with(copy, key)
            for one in found if only is None else [found[only]]:
                change(one)
            return before + json.dumps(copy) + after
        return make

    for key in (tool.states + " " + tool.fields).split():
        if objects_with(whole, key):
            yield "field", f"lacks {key}", changed(key, lambda one, key=key: one.pop(key))
    for key in tool.states.split():
        for n, found in enumerate(objects_with(whole, key)):
            for word in ("limbo", None) if not isinstance(found[key], (dict, list)) else ():
                yield "word", f"has {word} for {key} {n}", changed(key, lambda one, new={key: word}: one.update(new), n)
    for key, *proof in [(key,) for key in tool.counted] + list(tool.named):
        for n, found in enumerate(objects_with(whole, key)):
            for i, row in enumerate(found[key] if isinstance(found[key], list) else ()):
                if not proof or is_named(json.dumps(row), *proof):
                    yield "row", f"lacks row {i} of {key} {n}", changed(key, lambda one, key=key, i=i: one[key].pop(i), n)
    if tool.page:
        key, marker, value = tool.page
        for kept in range(1, len(whole.get(key, ()))):
            yield "page", f"is a page of {kept}", changed(
                key, lambda one, kept=kept: one.update({key: one[key][:kept], marker: value}), 0)

# ---- text ----


def weaken_text(tool, text, is_named):
    def replaced(start, end, new):
        return lambda: text[:start] + new + text[end:]

    for expression in tool.words:
        for found in re.finditer(expression, text, re.M):
            word = "?" if len(found[1]) == 1 else "limbo".ljust(len(found[1]), "o")[:len(found[1])]
            yield "word", f"has {word} in {found[0]!r}", replaced(*found.span(1), word)
    for label in tool.labels:
        if label in text:
            yield "field", f"lacks {label}", replaced(0, len(text), re.sub(rf"\b{label}\b", "X" + label[1:], text))
    for expression, *proof in [(row,) for row in tool.counted] + list(tool.named):
        for found in re.finditer(expression, text, re.M) if expression.startswith("^") else ():
            if not proof or is_named(found[0], *proof, text.replace(found[0], "")):
                yield "row", f"lacks {found[0][:60]!r}", replaced(*found.span(), "")
    for number, line in enumerate(re.finditer("\n", text) if tool.error else (), 1):
        yield "cut", f"ends with an error after line {number}", replaced(line.end(), len(text), tool.error + "\n")

# ---- all files of a sample ----


def weaken(sample):
    """Yields the way, the name of a file, what happened to it, and a function for its text, which is None without it."""
    tool = TOOLS[sample.system]
    for name, text in sample.files.items():
        others = "\n".join([*sample.files, *(other for key, other in sample.files.items() if key != name)])

        def is_named(row, own, elsewhere, rest="", others=others):
            found = re.search(own, row)
            return found and re.search(elsewhere.replace("{}", re.escape(found[1])), f"{rest}\n{others}", re.M)

        for way, what, make in (weaken_json if split_json(text) else weaken_text)(tool, text, is_named):
            yield way, name, what, make
        if len(sample.files) > 1 and tool.required and re.search(tool.required, name):
            yield "output", name, "is left out", lambda: None
        if len(sample.files) > 1 and tool.error:
            yield "output", name, "has only an error", lambda: tool.error + "\n"
