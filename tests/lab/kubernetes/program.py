"""Asks faultline."""
import functools
import json
import re
import subprocess
import tempfile
from dataclasses import dataclass

import yaml

from kubernetes.api import Object, name_of
from kubernetes.case import Case


def as_yaml(manifests: list[Object]) -> str:
    unshared = json.loads(json.dumps(manifests))    # without anchors
    dumper = getattr(yaml, 'CSafeDumper', yaml.SafeDumper)
    return str(yaml.dump_all(unshared, Dumper=dumper, sort_keys=False))


@dataclass
class Answer:
    """What `check` says."""
    findings: list[Object]
    workloads: list[Object]
    room: list[Object]

    def having(self, *codes: str) -> list[Object]:
        return [finding for finding in self.findings if finding['code'] in codes]

    def about(self, case: Case, *codes: str) -> list[Object]:
        """The findings with these codes that are about the subject of a case."""
        name = name_of(case.subject)
        return [finding for finding in self.having(*codes)
                if finding.get('service') == name or f"'{name}'" in finding['message']]

    def mentions(self, pattern: str) -> bool:
        return any(re.search(pattern, f'{finding["message"]} {finding.get("hint", "")}')
                   for finding in self.findings)


@functools.lru_cache(16)
def run_with_files(files: tuple[tuple[str, str], ...], *command: str) -> tuple[int, str]:
    with tempfile.TemporaryDirectory() as directory:
        for name, text in files:
            with open(f'{directory}/{name}', 'w') as file:
                file.write(text)
        done = subprocess.run(command, cwd=directory, capture_output=True, text=True, timeout=120)
    return done.returncode, done.stdout or done.stderr


@dataclass
class Program:
    path: str

    def run(self, files: dict[str, str], *arguments: str) -> tuple[int, str]:
        """Returns the exit status and the output."""
        return run_with_files(tuple(files.items()), self.path, *arguments)

    def can_drain(self, export: Object, node: str) -> tuple[bool, str]:
        """No database runs in this lab, so the pause of an election is accepted."""
        status, text = self.run({'cluster.json': json.dumps(export)},
                                'can', 'cluster.json', 'drain', node, '--pause', '1m')
        return not status, re.sub(r'^already down: .*\n', '', text)

    def check(self, case: Case, export: Object | None, form: str) -> str:
        """Checks the manifests of a case on its nodes, or else an export."""
        if export:
            files, arguments = {'cluster.json': json.dumps(export)}, ['cluster.json']
        else:
            nodes = {'apiVersion': 'v1', 'items': case.nodes, 'kind': 'List'}
            files = {'app.yaml': as_yaml(case.manifests), 'nodes.json': json.dumps(nodes)}
            arguments = ['--nodes', 'nodes.json', 'app.yaml']
        return self.run(files, 'check', '--format', form, *arguments)[1]

    def answer(self, case: Case, export: Object | None = None) -> Answer:
        files = json.loads(self.check(case, export, 'json'))['files']
        findings, workloads, room = ([item for file in files for item in file.get(key, [])]
                                     for key in ('diagnostics', 'workloads', 'room'))
        return Answer(findings, workloads, room)
