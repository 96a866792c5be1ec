"""Goes through all systems that pods can show: a cluster gets its notes however it is described."""
import json
from typing import Any

from properties.catalog.products import SYSTEMS, rows
from runner.program import Miss, Program


def pod_signs() -> dict[str, dict[str, Any]]:
    signs = {system: rows(f"{system}.yaml").get("kubernetes", {}) for system in SYSTEMS}
    return {system: sign for system, sign in signs.items() if "images" in sign}


def stateful_set(name: str, container: dict[str, Any], annotations: dict[str, str]) -> dict[str, Any]:
    selector = {"matchLabels": {"app": name}}
    spread = [{"topologyKey": key, "whenUnsatisfiable": "DoNotSchedule", "maxSkew": 1, "labelSelector": selector}
              for key in ("topology.kubernetes.io/zone", "kubernetes.io/hostname")]
    pod = {"metadata": {"labels": {"app": name}},
           "spec": {"topologySpreadConstraints": spread, "containers": [{"name": "main", **container}]}}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name, "annotations": annotations},
            "spec": {"replicas": 3, "selector": selector, "template": pod,
                     "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}}


def findings(program: Program, documents: list[dict[str, Any]], *options: str) -> set[tuple[str, str]]:
    program.write("f.yaml", "\n---\n".join(json.dumps(document, indent=1) for document in documents))
    checked = json.loads(program.run("check", "f.yaml", "--format", "json", *options).out)["files"][0]
    return {(found["service"], found["code"]) for found in checked["diagnostics"]}


def with_code(found: set[tuple[str, str]], code: str) -> set[str]:
    return {service for service, own in found if own == code}


class TwoZones:
    name = "two-zones-in-files-and-manifests"
    why = "A system that gets FL407 in a placement file gets it in a manifest, or FL605 if its data isn't checked."

    def check(self, program: Program) -> None:
        signs = pod_signs()
        placement = {"faultline": 1, "levels": ["zone", "node"], "topology": {"a": ["a1", "a2"], "b": ["b1"]},
                     "services": {system: {"system": system, "replicas": ["a1", "b1", "a2"]} for system in signs}}
        in_file = with_code(findings(program, [placement]), "FL407")
        workloads = [stateful_set(system, {"image": "own"}, {"faultline/system": system}) for system in signs]
        found = findings(program, workloads, "--nodes", "2x3")
        noted = with_code(found, "FL407")
        if "etcd" not in noted or not noted <= in_file <= noted | with_code(found, "FL605"):
            raise Miss(f"only in the file: {in_file - noted}; only in the manifest: {noted - in_file}")
        if needless := with_code(findings(program, workloads, "--nodes", "3x1"), "FL407"):
            raise Miss(f"in three zones: {needless}")


class AnyStart:
    name = "image-program-or-shell"
    why = "A system gets the same findings from its image as from its program, also if a shell starts that."

    def check(self, program: Program) -> None:
        signs = pod_signs()
        names = {system: sign["images"][0] for system, sign in signs.items()}
        by_image = findings(program, [stateful_set(system, {"image": name}, {}) for system, name in names.items()],
                            "--nodes", "2x3")
        voting = {system for system, sign in signs.items() if sign["needs"] == "majority"}
        if silent := voting - with_code(by_image, "FL407"):
            raise Miss(f"no FL407 for {silent}")
        for command in ["/bin/{}"], ["/bin/bash", "-ecx", "cd /data &&\nexec /bin/{} \\\n  --id $(hostname; true)\n"]:
            workloads = [stateful_set(system, {"image": "own", "command": [word.format(name) for word in command]}, {})
                         for system, name in names.items()]
            if different := by_image ^ findings(program, workloads, "--nodes", "2x3"):
                raise Miss(f"{command}: {different}")


CASES = [TwoZones(), AnyStart()]
