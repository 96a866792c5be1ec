"""Patroni. A restart of the synchronous standby gives its role to the standby beside the primary."""
from collections.abc import Callable

import web
from fix_drill import FixDrill, Fixer, Json
from systems.patroni import Patroni

RESTART = FixDrill('restart', 'n1 n3 e1 | n2 n4 e2 | e3',
                   {'system': 'postgres-patroni-sync', 'replicas': ['n1', 'n2', 'n3', 'n4'], 'needs': ['etcd'], 'survive': ['site']},
                   'restart n2 n4, kill a', others={'etcd': {'system': 'etcd', 'replicas': ['e1', 'e2', 'e3']}})


class DefaultPatroni(Patroni):
    def dynamic_settings(self) -> Json:
        return {key: value for key, value in super().dynamic_settings().items() if key != 'postgresql'}

    def synchronous_standbys(self) -> set[str]:
        """Those that `patronictl list` shows."""
        members = web.call(f'{self.address(self.leader() or "")}:8008', 'GET', '/cluster', self.timeout)['members']
        return {member['name'] for member in members if member['role'] == 'sync_standby'}


class PatroniFixer(Fixer):
    cluster_type = DefaultPatroni
    drills = [RESTART, RESTART.but('restart-control', is_control=True)]

    def ways(self) -> dict[str, Callable[[str], None]]:
        return {'patronictl edit-config': self.edit_config}

    def edit_config(self, how: str) -> None:
        self.shell('n1', f'{how.partition(",")[0]} --force', PATRONICTL_CONFIG_FILE='patroni.yaml')
        self.wait(how, 'two synchronous standbys', lambda: len(self.cluster.synchronous_standbys()) == 2)
