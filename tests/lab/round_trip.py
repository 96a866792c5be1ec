"""Loses the first site under writes, and follows the printed plans to the second site and back."""
import time
from typing import Any

from drill import Operator
from recovery import Recovery
from steady_writer import SteadyWriter

BACKLOG = 75, 200_000       # entries and their bytes, which take 30 s on this link:
SLOW_LINK = '4mbit'


def fail_over(operator: Operator, writer: SteadyWriter, plan: Recovery) -> float:
    """Returns when the first site failed."""
    writer.write_more(40)
    operator.fall_behind()
    failed = time.monotonic()
    operator.after_loss()
    operator.new_homes = [path.rpartition('/')[2] for path in plan.steps[0]['on']]
    plan.continue_with_survivors()
    writer.write_more()
    operator.restart_primary()
    writer.write_more()
    plan.bring_back_old_members()
    writer.write_more()
    return failed


def build_backlog(operator: Operator, writer: SteadyWriter) -> None:
    """Leaves the member behind that is to lead again."""
    operator.cluster.machines[operator.chosen].limit_input(operator.cluster.log_ports, SLOW_LINK)
    operator.cluster.write_ballast(operator.former, *BACKLOG)
    writer.write_more()
    if list(writer.acknowledged)[-10] in operator.keys_on(operator.chosen):
        raise RuntimeError(f'{operator.chosen} has no backlog')


def promote_again(operator: Operator, writer: SteadyWriter, plan: Recovery) -> None:
    """In a control, nobody waits for the standby."""
    if operator.drill.is_control:
        operator.shut_down_old_site()
    else:
        plan.follow('catch_up')
    plan.continue_with_survivors()
    writer.write_more()
    plan.bring_back_old_members()


def play(operator: Operator) -> dict[str, Any]:
    there, *back = plans = [Recovery(operator, actions) for actions in operator.drill.plans()]
    writer = SteadyWriter(operator)
    operator.stop_writes = writer.stop
    failed = fail_over(operator, writer, there)
    operator.swap_sites()
    build_backlog(operator, writer)
    if back:
        promote_again(operator, writer, back[0])
    else:
        there.follow('failback')
    writer.write_more()
    missing = writer.find_missing(operator.survivors + operator.old)
    if (primaries := operator.primaries()) != [operator.chosen]:
        raise RuntimeError(f'the primaries are {primaries}')
    forecast = there.steps[0]['rpo_s']
    foreseen = [failed - moment for moment in missing.values() if 0 <= failed - moment <= forecast]
    return {'writes': len(writer.acknowledged), 'missing': len(missing) - len(foreseen), 'primaries': ' '.join(primaries),
            'failover': {'forecast_s': forecast, 'lost_s': round(max(foreseen, default=0), 1), 'lost': len(foreseen)},
            'texts': [text for plan in plans for text in plan.followed()]}
