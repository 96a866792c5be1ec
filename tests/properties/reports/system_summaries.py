"""`systems NAME` fits a terminal, and a pipe still gets the whole definition."""
from runner.program import Miss, Program
from runner.terminal import run_on_terminal


class Summary:
    why = "The definition would scroll the summary off the screen."

    def __init__(self, system: str) -> None:
        self.name, self.system = f"summary-of-{system}", system

    def check(self, program: Program) -> None:
        lines = run_on_terminal(program, 80, "systems", self.system).splitlines()
        if len(lines) > 20 or max(map(len, lines)) > 80:
            raise Miss("it doesn't fit the screen")
        command = lines[-1].removeprefix("#   faultline ").removesuffix(" | more")
        piped = program.run(*command.split()).out
        summary = "\n".join(lines[lines.index("# With its defaults:"):-2])
        if summary not in piped or "\nabout:" not in piped:
            raise Miss("the command that it names doesn't print the summary and the definition")


CASES = [Summary(system) for system in ("primary-standby", "kafka", "etcd", "minio", "cassandra")]
