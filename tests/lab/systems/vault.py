"""Vault with integrated storage. With `seal: auto`, another Vault that never fails is its KMS."""
import os
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any

import packages
import web
from autopilot import AutopilotCluster
from cluster import must, retry
from placement import Placement

KMS_TOKEN = 'lab'


class Vault(AutopilotCluster):
    product = 'Vault'
    conda = ['conda-forge::vault==2.0.1']
    package = 'conda-forge::vault'
    systems = ['vault']
    program = 'vault'
    port = 8200
    parallel = 8
    memory = 0.7
    longest = 30.0
    settling = 30.0
    needs_repair = True
    export = 'vault'
    example = 'vault-3.yaml'
    asks_members = True
    scheme = 'http://'
    notices = 10.0

    def __init__(self, placement: Placement) -> None:
        super().__init__(placement)
        self.token = self.key = ''
        self.seal: dict[str, Any] = {}      # the part of the configuration for `seal: auto`

    def headers(self) -> dict[str, str]:
        return {'X-Vault-Token': self.token}

    def start_kms(self) -> None:
        machine = self.add_machine('kms')
        server, headers = f'{machine.address}:{self.port}', {'X-Vault-Token': KMS_TOKEN}
        machine.start(f'{packages.CONDA}/bin/vault', 'server', '-dev', '-dev-no-store-token',
                      f'-dev-root-token-id={KMS_TOKEN}', f'-dev-listen-address={server}')
        mount = partial(web.call, server, 'POST', '/v1/sys/mounts/transit', 10,
                        {'type': 'transit'}, headers)
        retry(mount, self.boot, 'the KMS does not start')
        web.call(server, 'POST', '/v1/transit/keys/lab', 10, {}, headers)
        self.seal = {'seal': {'transit': {'address': f'http://{server}', 'token': KMS_TOKEN,
                                          'key_name': 'lab', 'mount_path': 'transit/'}}}

    def start_all(self) -> None:
        if self.own_service().get('seal') == 'auto':
            self.start_kms()
        super().start_all()
        first = self.group()[0]
        retry(lambda: self.is_sealed(first), self.boot, f'{first} is silent')
        kind = 'recovery' if self.seal else 'secret'
        made = self.ask(first, 'PUT', 'sys/init', {f'{kind}_shares': 1, f'{kind}_threshold': 1},
                        self.boot)
        self.token, self.key = made['root_token'], '' if self.seal else made['keys'][0]
        self.repair()
        retry(partial(self.ask, first, 'POST', 'sys/mounts/kv', {'type': 'kv'}, 10), self.boot,
              'the secrets engine was not mounted')

    def start(self, member: str) -> None:
        data = f'{self.machines[member].disk}/data'
        os.makedirs(data, exist_ok=True)
        others = [{'leader_api_addr': f'http://{other}:{self.port}'}
                  for other in self.machines if other != member]
        self.launch(member, {
            'disable_mlock': True, 'api_addr': f'http://{member}:{self.port}',
            'cluster_addr': f'https://{member}:8201',
            'listener': {'tcp': {'address': f'0.0.0.0:{self.port}', 'tls_disable': True}},
            'storage': {'raft': {'path': data, 'node_id': member, 'retry_join': others}},
            **self.seal}, 'server', '-config')
        if self.is_read and self.token:
            self.unseal(member)

    def is_sealed(self, member: str) -> bool:
        return bool(self.ask(member, 'GET', 'sys/seal-status')['sealed'])

    def unseal(self, member: str) -> None:
        """Enters the key. A server with an empty disk takes it once it has found the leader."""
        def enter_key() -> None:
            if self.key and self.is_sealed(member):
                self.ask(member, 'PUT', 'sys/unseal', {'key': self.key}, 30)
            must(not self.is_sealed(member))

        try:
            retry(enter_key, 40, f'{member} stays sealed')
        except TimeoutError as error:
            print(error, flush=True)        # the step shows what works without it

    def repair(self) -> None:
        with ThreadPoolExecutor(len(self.machines)) as pool:
            list(pool.map(self.unseal, self.on()))

    def accept(self, shard: str) -> None:
        self.repair()

    def write(self, connection: str, key: str) -> None:
        self.ask(connection, 'PUT', f'kv/{key}', {'value': 1})

    def read(self, connection: str) -> set[str]:
        return set(self.ask(connection, 'LIST', 'kv/')['data']['keys'])

    def leads(self, member: str) -> bool:
        return bool(self.ask(member, 'GET', 'sys/leader')['is_self'])

    def voters(self, leader: str) -> set[str]:
        """Only those that are healthy: a failed one keeps its vote."""
        servers = self.ask(leader, 'GET', 'sys/storage/raft/autopilot/state')['data']['servers']
        return {name for name, server in servers.items()
                if server['healthy'] and server['status'] in ('leader', 'voter')}

    def reached(self, leader: str) -> set[str]:
        return {member for member in super().reached(leader) if not self.is_sealed(member)}

    def variables(self) -> dict[str, str]:
        return {'VAULT_ADDR': f'http://127.0.0.1:{self.port}', 'VAULT_TOKEN': self.token}
