"""Compares all failures of small clusters with the rule in the product's source or manual."""
import itertools
import json
from typing import Any

from runner.program import Miss, Program


def outcomes(program: Program, services: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Returns the outcome of each service after the machines whose names begin with "down" have failed."""
    program.write("f.yaml", json.dumps({
        "faultline": 1, "levels": ["rack", "node"], "topology": {rack: [f"{rack}(0..5)"] for rack in ("up", "down")},
        "services": {f"s{i}": service for i, service in enumerate(services)}}))
    groups = json.loads(program.run("whatif", "f.yaml", "kill", "down", "--format", "json").out)["groups"]
    by_name = {group["service"]: group for group in groups}
    return [by_name[f"s{i}"] for i in range(len(services))]


class RepmgrElection:
    name = "repmgr-needs-most-of-the-others"
    why = "repmgrd-physical.c, do_election: a standby must see more than half of the standbys and witnesses."

    def check(self, program: Program) -> None:
        kinds = list(itertools.product(("standby", "witness"), ("up", "down")))
        clusters = [others for size in range(1, 5) for others in itertools.combinations_with_replacement(kinds, size)]
        services = [{"system": "repmgr", "failover": "automatic",
                     "replicas": ["down0", *({"at": f"{state}{i}", "role": role} for i, (role, state) in enumerate(others, 1))]}
                    for others in clusters]
        for others, outcome in zip(clusters, outcomes(program, services)):
            visible = sum(state == "up" for _, state in others)
            if (outcome["writes"] == "yes") != (("standby", "up") in others and visible > len(others) / 2):
                raise Miss(f"{others}: {outcome}")


class LedgerEntries:
    name = "entries-stay-on-their-write-quorum"
    why = "The BookKeeper protocol: an entry is on Qw bookies, and a recent one on only Qa."

    def check(self, program: Program) -> None:
        cases = [(system, bookies, failed, written, acknowledged)
                 for system in ("pulsar", "bookkeeper") for bookies in (3, 5) for failed in range(1, bookies)
                 for written, acknowledged in ((2, 1), (2, 2), (3, 2), (3, 3))]
        services = [{"system": system, "ensemble": 3, "write_quorum": written, "ack_quorum": acknowledged,
                     "replicas": [f"down{i}" if i < failed else f"up{i}" for i in range(bookies)]}
                    for system, bookies, failed, written, acknowledged in cases]
        for case, outcome in zip(cases, outcomes(program, services)):
            _, _, failed, written, acknowledged = case
            if outcome["data"] != ("lost" if failed >= written else "tail" if failed >= acknowledged else "safe"):
                raise Miss(f"{case}: {outcome}")


CASES = [RepmgrElection(), LedgerEntries()]
