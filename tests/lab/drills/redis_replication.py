"""Redis with replicas, but without sentinels."""
import re
from typing import Any

from cluster import must
from drill import Operator, RoundTrip, service, wait_until
from instructions import Instructions
from systems.redis import Redis

ROUND_TRIP = RoundTrip('round-trip', service('redis-replication', 3, appendonly='yes', appendfsync='everysec'), 'n1')


class Replicas(Redis):
    systems = ['redis-replication']

    def prepare(self) -> None:
        for member in self.replicas:
            self.positions(member)


class RedisReplicationOperator(Operator):
    cluster_type = Replicas
    drills = [*ROUND_TRIP.times(3), ROUND_TRIP.but('round-trip-control', is_control=True)]

    def write(self, member: str, key: str) -> None:
        self.cluster.ask(member, 'SADD', 'keys', key)

    def read(self, member: str) -> set[str]:
        return set(self.cluster.ask(member, 'SMEMBERS', 'keys'))

    def info(self, member: str, text: Instructions, phrase: str) -> dict[str, Any]:
        return dict(re.findall(r'(\w+):(\S+)', self.run(member, text, phrase)))

    def follow_catch_up(self, text: Instructions) -> None:
        def has_caught_up() -> bool:
            info = self.info(self.former, text, "stop the clients' writes")
            wanted = f'ip={self.cluster.address(self.chosen)},.*offset={info["master_repl_offset"]},'
            return any(re.match(wanted, value) for value in info.values())

        self.stop_writes()
        wait_until(has_caught_up, f'{self.chosen} catches up')
        text.follow('only then')
        self.shut_down_old_site()

    def follow_freshest(self, text: Instructions) -> None:
        self.choose(lambda member: int(self.info(member, text, 'compare')['slave_repl_offset']))

    def follow_promote(self, text: Instructions) -> None:
        must(self.run(self.chosen, text, 'promote the freshest').split() == ['OK', 'OK'])
        for member in self.other_survivors():
            self.run(member, text, 'point each other', IP=self.cluster.address(self.chosen))
        text.follow('send clients')

    def follow_rejoin(self, text: Instructions) -> None:
        follow = text.command('an old server', IP=self.cluster.address(self.chosen))
        for member in self.old:
            self.edit(member, 'redis.conf', lambda lines: [line for line in lines if not line.startswith('replicaof')] + [follow])
            self.start(member)
            wait_until(lambda: self.info(member, text, 'start it,')['master_link_status'] == 'up', f'{member} follows')
