"""Consul: servers without clients, in one datacenter or in several that are federated."""
import os
import shutil
from typing import Any

import packages
from autopilot import AutopilotCluster
from cluster import ballast, must

ALIVE = 1       # the status of a member in the gossip


class Consul(AutopilotCluster):
    product = 'Consul'
    packages = ['curl']
    conda = ['conda-forge::consul==1.7.3']
    package = 'conda-forge::consul'
    systems = ['consul']
    program = 'consul'
    port = 8500
    longest = 30.0
    settling = 45.0             # gossip needs about 10 s, and the autopilot looks every 10 s
    export = 'consul'
    example = 'consul-3.yaml'
    asks_members = True
    log_ports = [8300]
    accepted_pause = 30.0       # `transfer-leader` came with 1.15
    others = ['nomad', 'vault']
    notices = 10.0

    def datacenter(self, member: str) -> str:
        return 'dc1'

    def config(self, member: str) -> dict[str, Any]:
        settings = self.own_service()
        near = [self.address(other) for other in self.machines
                if self.datacenter(other) == self.datacenter(member)]
        return {'server': True, 'node_name': member, 'datacenter': self.datacenter(member),
                'data_dir': 'data', 'bind_addr': self.address(member), 'client_addr': '0.0.0.0',
                'bootstrap_expect': len(near), 'retry_join': near, 'retry_interval': '2s',
                'disable_update_check': True,
                'leave_on_terminate': settings.get('leave_on_terminate', False),
                'autopilot': {key: settings[key] for key in ('cleanup_dead_servers', 'min_quorum')
                              if key in settings}}

    def start(self, member: str) -> None:
        self.launch(member, self.config(member), 'agent', '-config-file')

    def write(self, connection: str, key: str) -> None:
        must(self.ask(connection, 'PUT', f'kv/w/{key}', 1))

    def read(self, connection: str) -> set[str]:
        """Any server may answer, as for DNS."""
        return {key.removeprefix('w/') for key in self.ask(connection, 'GET', 'kv/w/?keys&stale')}

    def accept(self, shard: str) -> None:
        self.recover_peers('data', 8300)

    def positions(self, member: str) -> dict[str, int]:
        raft = self.ask(member, 'GET', 'agent/self')['Stats']['raft']
        must(raft['state'] in ('Leader', 'Follower') and raft['last_contact'] != 'never')
        must(all(other['Status'] == ALIVE for other in self.ask(member, 'GET', 'agent/members')))
        return {'raft': int(raft['applied_index'])}

    def write_ballast(self, member: str, count: int, size: int) -> None:
        for number in range(count):
            self.ask(member, 'PUT', f'kv/ballast/{number}', ballast(size), timeout=60)

    def sign(self) -> str:
        """Whether a server has deposed a leader with its term, which pre-votes would prevent."""
        for machine in self.machines.values():
            with open(machine.log) as log:
                if 'peer has newer term' in log.read():
                    return 'deposed'
        return ''

    def contacts(self) -> list[str]:
        return list(self.machines)

    def variables(self) -> dict[str, str]:
        return {'CONSUL_HTTP_ADDR': f'{self.on()[0]}:{self.port}'}

    def install_tools(self, directory: str) -> None:
        os.symlink(f'{packages.CONDA}/bin/consul', f'{directory}/consul')
        self.run_on_a_member(directory, shutil.which('curl') or 'curl')


class FederatedConsul(Consul):
    """Clients write config entries, which the primary datacenter replicates to the others."""
    systems = ['consul-wan']
    every = 2.0
    quiet = 6.0
    export = ''

    def datacenter(self, member: str) -> str:
        return self.placement.paths[member].split('/')[1]

    def group(self) -> list[str]:
        primary = self.datacenter(next(iter(self.machines)))
        return [member for member in self.machines if self.datacenter(member) == primary]

    def config(self, member: str) -> dict[str, Any]:
        return {**super().config(member), 'primary_datacenter': self.datacenter(self.group()[0]),
                'retry_join_wan': [self.address(other) for other in self.machines],
                'retry_interval_wan': '2s'}

    def prepare(self) -> None:
        super().prepare()
        self.write(self.group()[0], 'first')
        for member in self.machines:
            must('first' in self.read(member))

    def write(self, connection: str, key: str) -> None:
        must(self.ask(connection, 'PUT', 'config', {'Kind': 'service-defaults', 'Name': key}))

    def read(self, connection: str) -> set[str]:
        entries = self.ask(connection, 'GET', 'config/service-defaults?stale')
        return {entry['Name'] for entry in entries}

    def accept(self, shard: str) -> None:
        raise NotImplementedError
