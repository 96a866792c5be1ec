"""Shuts down all members under writes, and starts them again, in the order that `faultline whatif` prints."""
import json
import re
import tempfile
import time
from typing import Any

from drill import Drill, Operator
from placement import ask
from steady_writer import SteadyWriter

APART = 10      # seconds between two members


def printed_order(program: str, drill: Drill) -> list[str]:
    with tempfile.NamedTemporaryFile('w', suffix='.yaml') as file:
        print(json.dumps(drill.placement()), file=file, flush=True)
        return re.findall(r'(?:drain|start) \w+ (?:first|last)', ask(program, 'whatif', file.name, *drill.actions().split()))


def in_order(members: list[str], verb: str, order: list[str]) -> list[str]:
    return sorted(members, key=lambda member: (f'{verb} {member} last' in order) - (f'{verb} {member} first' in order))


def play(operator: Operator) -> dict[str, Any]:
    """A control only follows the order of starting."""
    order = printed_order(operator.cluster.placement.program, operator.drill)
    writer = SteadyWriter(operator)
    writer.write_more(40)
    for member in in_order(operator.old, 'drain', [] if operator.drill.is_control else order):
        operator.stop(member)
        time.sleep(APART)
    for member in in_order(operator.old, 'start', order):
        operator.start(member)
        time.sleep(APART)
    writer.write_more()
    [primary] = operator.primaries()
    missing = writer.find_missing([primary] if operator.drill.is_control else operator.old)
    return {'writes': len(writer.acknowledged), 'missing': len(missing), 'primaries': primary, 'order': order}
