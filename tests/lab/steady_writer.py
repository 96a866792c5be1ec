"""A client that knows all members, writes to whichever accepts it, and remembers when each write was acknowledged."""
import itertools
import threading
import time

from drill import Operator, wait_until


class SteadyWriter:
    def __init__(self, operator: Operator) -> None:
        self.operator = operator
        self.acknowledged: dict[str, float] = {}
        self.may_write, self.writing = threading.Event(), threading.Lock()
        threading.Thread(target=self.write_forever, daemon=True).start()

    def write_forever(self) -> None:
        failures = 0
        for number in itertools.count():
            time.sleep(0.1)
            members = sorted(member for member in self.operator.old + self.operator.survivors if member in self.operator.cluster.on())
            with self.writing:
                if not self.may_write.is_set():
                    continue
                try:
                    self.operator.write(members[failures % len(members)], f'key-{number}')
                    self.acknowledged[f'key-{number}'] = time.monotonic()
                except Exception:
                    failures += 1

    def stop(self) -> None:
        with self.writing:
            self.may_write.clear()

    def write_more(self, count: int = 20) -> None:
        """Waits for so many writes. The client goes on afterward."""
        wanted = len(self.acknowledged) + count
        self.may_write.set()
        wait_until(lambda: len(self.acknowledged) >= wanted, 'the client writes')

    def find_missing(self, members: list[str]) -> dict[str, float]:
        """Stops, and returns the writes that a member lacks once it has the last one."""
        self.stop()
        missing: set[str] = set()
        for member in members:
            wait_until(lambda: list(self.acknowledged)[-1] in self.operator.keys_on(member), f'{member} gets the last write')
            missing |= self.acknowledged.keys() - self.operator.keys_on(member)
        return {key: self.acknowledged[key] for key in missing}
