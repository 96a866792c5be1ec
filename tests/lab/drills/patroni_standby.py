"""Two Patroni clusters, of which one follows the other. Each site has its own etcd, which fails with it."""
import os
import re
from typing import Any

import yaml

from drill import RoundTrip, service, wait_until
from drills.patroni import change_configuration
from drills.postgres import DatabaseOperator
from instructions import Instructions
from network import Machine
from placement import Placement
from systems.etcd import Etcd
from systems.patroni import Patroni
from systems.postgres import Database

STORES = {'n1': 'east', 'n2': 'west', 'n3': 'west'}
WORDS = {'CONFIG': 'patroni.yaml', 'CLUSTER': 'lab'}


class TwoClusters(Patroni):
    systems = ['patroni-standby-cluster']

    def __init__(self, placement: Placement) -> None:
        Database.__init__(self, placement)
        self.etcd, self.members = Etcd(placement), list(STORES)

    def dynamic_settings(self) -> dict[str, Any]:
        return {'standby_cluster': {'host': 'n1', 'port': 5432}} if self.stores == ['west'] else {'ttl': 30}

    def start_all(self) -> None:
        self.etcd.machines, self.etcd.initial, self.etcd.state = self.machines, {}, {}
        for store in 'east', 'west':
            self.machines[store] = Machine(store, len(self.machines) + 1, os.path.dirname(self.machines['n1'].log))
            self.etcd.initial[store], self.etcd.state[store] = self.etcd.urls([store]), 'new'
            self.etcd.start(store)
        for member, store in STORES.items():
            self.stores = [store]
            self.start_database(member)
            wait_until(lambda: self.positions(member), f'{member} starts')

    def start(self, member: str) -> None:
        self.machines[member].start('patroni', 'patroni.yaml', user='postgres')


class StandbyClusterOperator(DatabaseOperator):
    cluster_type = TwoClusters
    drills = RoundTrip('round-trip', service('patroni-standby-cluster', 3), 'n1').times(3)

    def after_loss(self) -> None:
        self.cluster.machines['east'].turn_off()

    def restart_primary(self) -> None:
        """Patroni hands over to the other member of the site, if that is quicker."""
        super().restart_primary()
        wait_until(self.cluster.standbys, 'a leader has a standby again')
        self.chosen = self.cluster.leader()

    def wait_for_listing(self, member: str, command: str, pattern: str) -> None:
        wait_until(lambda: re.search(pattern, self.shell(member, command)), f'Patroni lists {pattern}')

    def wait_for_backlog(self, text: Instructions) -> None:
        self.stop_writes()
        position = self.run(self.former, text, "stop the clients' writes").strip()
        command = text.command('answers t', LSN=position)
        wait_until(lambda: self.shell(self.chosen, command).strip() == 't', f'{self.chosen} catches up')

    def follow_freshest(self, text: Instructions) -> None:
        listing = self.run(self.chosen, text, 'is the freshest', **WORDS)
        self.choose(lambda member: bool(re.search(f'{member} .*Standby Leader', listing)))

    def follow_promote(self, text: Instructions) -> None:
        command = text.command('stop following', **WORDS)
        if '+{}' in self.shell(self.chosen, command):
            self.shell(self.chosen, f'{command} {text.command("no setting at all")}')
        self.wait_for_listing(self.chosen, text.command('has become the Leader', **WORDS), r'\| Leader .*running')

    def start_store(self, store: str) -> None:
        if store not in self.cluster.on():
            self.cluster.machines[store].turn_on()
            self.cluster.etcd.start(store)
        wait_until(lambda: self.cluster.etcd.positions(store), f'the store in {store} runs')

    def follow_rejoin(self, text: Instructions) -> None:
        first = self.old[0]
        text.follow('aside')
        for member in self.old:
            self.move_aside(member, 'data.postgres')
        self.start_store(STORES[first])
        shared = yaml.safe_load(self.run(first, text, 'copy its settings', **WORDS)) or {}
        shared.update(yaml.safe_load(text.command('add this there', HOSTS=','.join(member for member in STORES if member not in self.old))))
        for member in self.old:
            change_configuration(self.cluster.machines[member], lambda settings: settings['bootstrap'].update(dcs=shared))
        self.shell(first, f"printf '%s\\n' lab 'Yes I am aware' {first} | {text.command('answer the questions', **WORDS)}")
        for member in self.old:
            self.start(member)
        for pattern in 'Standby Leader', *(f'{member} .*running' for member in self.old):
            self.wait_for_listing(first, text.command('start Patroni on', **WORDS), pattern)
