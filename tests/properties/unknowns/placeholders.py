"""A placeholder in a table gives the same answers as an empty cell, however the table is read."""
import json

from runner.program import Miss, Program, check_text

PLACEHOLDERS = ["NULL", "null", "N/A", "n/a", "#N/A", "-", "--", "—", "?", "???", "None", "<none>", "(null)", "\\N", "NaN", "TBD",
                "tbd.", "TODO", "not set", "NOT_SET", "UNKNOWN_RACK", "<no value>", "#REF!", "fra?", "{{ zone }}", "{{zone}}",
                "dc-{{ n }}", "${var.zone}", "$ZONE", "<%= @zone %>"]
PLACES = ["NA", "na", "N-A", "NAN", "0", "x", "none-1", "nullarbor", "tbd2", "default", "東京"]
PLACEMENT = ("faultline: 1\nlevels: [zone, node]\ntopology: {from: machines.csv}\n"
             "services: {db: {system: etcd, replicas: [db1, db2, db3], survive: [zone]}}\n")
QUESTIONS = ["check file.yaml", "can file.yaml kill fra", "whatif file.yaml kill fra", "suggest file.yaml",
             "check shards.csv --topology machines.csv", "can shards.csv --topology machines.csv kill fra",
             "can shards.csv machines.csv kill fra", "import shards.csv machines.csv"]


def write_files(program: Program, cell: str) -> None:
    program.write("machines.csv", f'zone,node\nfra,db1\nams,db2\n"{cell}",db3\n')
    program.write("shards.csv", "group,system,replicas\ndb,etcd,db1|db2|db3\n")
    program.write("file.yaml", PLACEMENT)


def answers(program: Program, cell: str) -> list[tuple[int, str]]:
    write_files(program, cell)
    return [program.run(*question.split())[:2] for question in QUESTIONS]


class LikeEmpty:
    name = "placeholders-are-like-empty-cells"
    why = "Nobody has entered the zone of db3, so it may be fra."

    def check(self, program: Program) -> None:
        wanted = answers(program, "")
        check_text(wanted[1][1], ["^no: can't tell"], [])
        for cell in PLACEHOLDERS:
            for question, got, like_empty in zip(QUESTIONS, answers(program, cell), wanted):
                if got != like_empty:
                    raise Miss(f"'{question}' takes {cell} for a place")


class Places:
    name = "names-that-resemble-placeholders"
    why = "NA is North America, and NAN an airport."

    def check(self, program: Program) -> None:
        for cell in PLACES:
            write_files(program, cell)
            if program.run("check", "file.yaml").status or not program.run("can", "file.yaml", "kill", "fra").out.startswith("yes"):
                raise Miss(f"{cell} isn't a place")


class SharedDomains:
    name = "placeholders-for-shared-domains"
    why = "A machine whose feed or switch nobody has entered may be on any. An empty cell says that it has none."

    def check(self, program: Program) -> None:
        program.write("file.yaml", PLACEMENT.replace("[zone]}", "[shared]}"))
        program.write("shards.csv", "group,system,replicas\ndb,etcd,db1|db2|db3\n")
        for cell in ["", "feed-c", "feed-c|TBD", *PLACEHOLDERS[::3]]:
            program.write("machines.csv", f'zone,node,shared\nfra,db1,feed-a\nams,db2,feed-b\nlon,db3,"{cell}"\n')
            program.write("imported.yaml", program.run("import", "shards.csv", "--topology", "machines.csv").out)
            is_known = cell in ("", "feed-c")
            for files in ("file.yaml", "imported.yaml", "shards.csv --topology machines.csv"):
                answer = json.loads(program.run("can", *files.split(), "kill", "feed-a", "--format=json").out)["answer"]
                if answer != ("yes" if is_known else "unknown"):
                    raise Miss(f"with '{cell}', the answer for {files} is {answer}")
            if not is_known:
                check_text(program.run("check", "file.yaml").out, [r"warning\[FL422\]", "replace the placeholder"], [])


CASES = [LikeEmpty(), Places(), SharedDomains()]
