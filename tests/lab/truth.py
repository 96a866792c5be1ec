"""Whether all members of a cluster are up and have caught up, found out without the program."""
import sys
import threading
import time

from cluster import Cluster

EVERY = 1.0         # seconds between two looks


def log(text: str) -> None:
    sys.stderr.write(f'{time.strftime("%T")} {text}\n')


class Truth:
    """A member has caught up if it has applied what the most advanced one had at an earlier look."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.last_unsettled = time.monotonic()
        self.last_settled = 0.0
        self.required: dict[str, int] = {}      # positions by log, at least EVERY seconds old
        threading.Thread(target=self.follow, daemon=True).start()

    def look(self) -> tuple[str, dict[str, int]]:
        """Why the cluster hasn't settled, or an empty text; and the highest position in each log."""
        required, machines = self.required, self.cluster.machines
        if down := [name for name, machine in machines.items() if not machine.is_on or machine.is_frozen]:
            return f'{down[0]} is down', required
        trouble = ''
        highest: dict[str, int] = {}
        for member in machines:
            try:
                positions = self.cluster.positions(member)
            except Exception:
                trouble = f'{member} is not ready'
                continue
            for name, position in positions.items():
                highest[name] = max(position, highest.get(name, 0))
                if position < required.get(name, 0):
                    trouble = f'{member} is behind in {name}'
        return trouble or self.trouble_in_lists(), highest

    def trouble_in_lists(self) -> str:
        try:
            return '' if self.cluster.is_whole() else 'the members don\'t count on each other yet'
        except Exception:
            return 'the members can\'t be listed'

    def follow(self) -> None:
        before = ''
        while True:
            began = time.monotonic()
            trouble, highest = self.look()
            if trouble:
                self.last_unsettled = time.monotonic()
            else:
                self.last_settled = began
            if trouble != before:
                log(f'truth: {trouble or "settled"}')
            before = trouble
            time.sleep(EVERY)
            self.required = highest

    def is_settled_since(self, moment: float) -> bool:
        """A trouble can have lasted until the look after the last one that found it."""
        return self.last_unsettled + EVERY < moment and self.last_unsettled < self.last_settled
