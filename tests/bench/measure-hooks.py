#!/usr/bin/env python3
"""Measures both hooks in a repository that has many YAML files of other tools.

    measure-hooks.py PROGRAM [FILES]
"""
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from processor_time import shortest_seconds

HOOKS = (["check", "--"], ["diff", "--git", "HEAD", "--"])
FILES_IN_FOLDER = 100
FILES_IN_BATCH = 4000  # pre-commit splits its arguments at 128 KiB
PLACEMENT = """faultline: 1
levels: [zone, node]
topology: {a: [a1, a2], b: [b1], c: [c1]}
services:
  db: {system: etcd, replicas: [a1, b1, c1], survive: [zone]}
"""
OTHER_TEXTS = (
    "image: {repository: NAME, tag: 1.4.2}\nservices: [NAME]\n",
    "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: NAME}\n"
    "spec: {replicas: 2, template: {spec: {containers: [{name: main, image: NAME}]}}}\n",
)


def git(*words: str) -> list[str]:
    settings = ["-c", "user.name=a", "-c", "user.email=a@example.org", "-c", "gc.auto=0"]
    return subprocess.check_output(["git", *settings, *words], text=True).split()


def write_folder(number: int, ending: str = "") -> None:
    os.makedirs(f"apps/{number}", exist_ok=True)
    for i in range(FILES_IN_FOLDER):
        text = OTHER_TEXTS[i % 2].replace("NAME", f"app-{number}-{i}")
        Path(f"apps/{number}/{i}.yaml").write_text(text + ending)


def measure(program: str, name: str, files: list[str]) -> None:
    batches = [files[at:at + FILES_IN_BATCH] for at in range(0, max(len(files), 1), FILES_IN_BATCH)]
    times = [sum(shortest_seconds([program, *hook, *batch], ".", 3) for batch in batches) for hook in HOOKS]
    print(f"{name:<28}{times[0]:>7.2f} s{times[1]:>7.2f} s")


def measure_commit(program: str, name: str) -> None:
    """Measures the changes in the working tree, and undoes them."""
    git("add", "-A")
    measure(program, name, git("diff", "--cached", "--name-only", "--diff-filter=d"))
    git("reset", "-q", "--hard")


def measure_changes(program: str, folders: int) -> None:
    git("init", "-q")
    Path("prod.yaml").write_text(PLACEMENT)
    for number in range(folders):
        write_folder(number)
    git("add", "-A")
    git("commit", "-qm", "first")
    print(f"{f'With {folders * FILES_IN_FOLDER} other files':<28}{'check':>9}{'diff':>9}")
    Path("prod.yaml").write_text(PLACEMENT.replace("a1, b1", "a2, b1"))
    measure_commit(program, "edit one service")
    for number in range(5):
        write_folder(number, "# reviewed\n")
    measure_commit(program, "edit 500")
    write_folder(folders)
    measure_commit(program, "add 100")
    os.rename("apps/0", "apps/moved")
    measure_commit(program, "move 100")
    shutil.rmtree("apps/0")
    measure_commit(program, "delete 100")
    measure(program, "--all-files", git("ls-files"))


def main() -> None:
    program = os.path.abspath(sys.argv[1])
    files = int(sys.argv[2]) if len(sys.argv) > 2 else 5000
    os.environ.update(PRE_COMMIT="1", GIT_CONFIG_GLOBAL=os.devnull)
    with tempfile.TemporaryDirectory() as repository:
        os.chdir(repository)
        measure_changes(program, files // FILES_IN_FOLDER)


if __name__ == "__main__":
    main()
