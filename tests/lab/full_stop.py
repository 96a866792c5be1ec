"""Shuts down all members under writes, and starts them again as `faultline whatif` says."""
import json
import tempfile
import time
from typing import Any

from drill import Drill, Operator
from drill_records import texts_of
from instructions import Instructions, letters
from placement import ask
from steady_writer import SteadyWriter

APART = 10      # seconds between two members


def printed_start(program: str, drill: Drill) -> Instructions:
    text = texts_of(drill.service['system'])['full_start']
    with tempfile.NamedTemporaryFile('w', suffix='.yaml') as file:
        print(json.dumps(drill.placement()), file=file, flush=True)
        shown = letters(ask(program, 'whatif', file.name, *drill.actions().split()))
    return Instructions(text, [line for line in text.splitlines() if letters(line) in shown])


def shut_down(operator: Operator, writer: SteadyWriter) -> None:
    """In the setup 'gone', the last member never returns, and only the one before it has all of the client's writes."""
    *first, last = operator.drill.lost.split()
    is_gone = operator.drill.setup == 'gone'
    for member in first:
        if is_gone and member == first[-1]:
            writer.find_missing([member])
        operator.stop(member)
        time.sleep(APART)
    if is_gone:
        operator.cluster.write_ballast(last, 20, 200_000)
        time.sleep(2 * APART)       # until the store knows how far the others lag
        operator.old.remove(last)
    operator.stop(last)


def play(operator: Operator) -> dict[str, Any]:
    text = printed_start(operator.cluster.placement.program, operator.drill)
    writer = SteadyWriter(operator)
    writer.write_more(40)
    shut_down(operator, writer)
    operator.follow_full_start(text)
    writer.write_more()
    [primary] = operator.primaries()
    missing = writer.find_missing([primary] if operator.drill.is_control else operator.old)
    followed = {'system': operator.drill.service['system'], 'key': 'full_start', 'lines': text.lines, 'followed': text.followed}
    return {'writes': len(writer.acknowledged), 'missing': len(missing), 'primaries': primary, 'texts': [followed]}
