"""A warning about an export fails `check`, so it must say what settles it."""
import json
import shutil
from pathlib import Path

from runner.program import FIXTURES, Miss, Program


class Exports:
    why = "Each file is checked alone, so most of them lack something."

    def __init__(self, folder: Path) -> None:
        self.name, self.folder = f"warnings-of-{folder.name}", folder

    def check(self, program: Program) -> None:
        shutil.copytree(self.folder, program.folder, dirs_exist_ok=True)
        for path in sorted(self.folder.iterdir()):
            report = json.loads(program.run("check", path.name, "--format=json").out)
            for finding in (finding for file in report["files"] for finding in file["diagnostics"]):
                if finding["code"] < "FL100" and finding["severity"] == "warning" and not says_what_to_do(finding):
                    raise Miss(f"{path.name}: nothing settles '{finding['message']}'")


def says_what_to_do(finding: dict[str, str]) -> bool:
    """Some messages end with their advice."""
    return bool(finding.get("hint")) or any(
        words in finding["message"] for words in ("shows their states: ", ": add the output of '", "rename the heading", "shows which"))


SWEEP = [Exports(folder) for folder in sorted(FIXTURES.iterdir()) if folder.name.startswith(("import-", "can-", "from-"))]
