"""Patroni. A restart of the synchronous standby gives its role to the standby beside the primary."""
import time
from collections.abc import Callable

from drill import wait_until
from fix_drill import FixDrill, Fixer
from systems.patroni import Patroni

RESTART = FixDrill('restart', 'n1 n3 e1 | n2 n4 e2 | e3',
                   {'system': 'postgres-patroni-sync', 'replicas': ['n1', 'n2', 'n3', 'n4'], 'needs': ['etcd'], 'survive': ['site']},
                   'restart n2 n4, kill a', others={'etcd': {'system': 'etcd', 'replicas': ['e1', 'e2', 'e3']}})


class PatroniFixer(Fixer):
    cluster_type = Patroni
    drills = [RESTART, RESTART.but('restart-control', is_control=True)]

    def ways(self) -> dict[str, Callable[[str], None]]:
        return {'patronictl edit-config': self.edit_config}

    def edit_config(self, how: str) -> None:
        self.shell('n1', f'{how} --force', PATRONICTL_CONFIG_FILE='patroni.yaml')
        time.sleep(30)      # three of its cycles
        wait_until(self.cluster.settled, 'the standbys are synchronous')
