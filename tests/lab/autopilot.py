"""What Consul, Nomad and Vault have in common: Raft, an autopilot, and an HTTP API."""
import json
import time
from typing import Any

import packages
import web
from cluster import Cluster, must


class AutopilotCluster(Cluster):
    program = ''                # the name of the server and of its command line
    port = 0                    # of the HTTP API
    parallel = 12
    timeout = 2.0
    every = 0.5
    quiet = 4.0
    hold = 12.0
    starting = 10.0
    boot = 120.0

    def voters(self, leader: str) -> set[str]:
        """The members that vote, as the leader knows them."""
        servers = self.ask(leader, 'GET', 'operator/raft/configuration')['Servers']
        voting = {server['Address'].split(':')[0] for server in servers if server['Voter']}
        return {member for member in self.machines if self.address(member) in voting}

    def leads(self, member: str) -> bool:
        return bool(self.ask(member, 'GET', 'status/leader').startswith(f'{self.address(member)}:'))

    def headers(self) -> dict[str, str]:
        return {}

    def ask(self, member: str, method: str, path: str, body: object = None,
            timeout: float | None = None) -> Any:
        return web.call(f'{self.address(member)}:{self.port}', method, f'/v1/{path}',
                        timeout or self.timeout, body, self.headers())

    def launch(self, member: str, config: dict[str, Any], *arguments: str) -> None:
        """Starts a server. The last argument is the option that names its configuration."""
        machine = self.machines[member]
        with open(f'{machine.disk}/config.json', 'w') as file:
            json.dump(config, file)
        machine.start(f'{packages.CONDA}/bin/{self.program}', *arguments, 'config.json',
                      env={'CHECKPOINT_DISABLE': '1', 'HOME': machine.disk})

    def group(self) -> list[str]:
        """The members of the Raft group that accepts the writes."""
        return list(self.machines)

    def leader(self) -> str | None:
        for member in self.group():
            try:
                if member in self.on() and self.leads(member):
                    return member
            except OSError:
                pass
        return None

    def reached(self, leader: str) -> set[str]:
        """The members of the group that can follow a leader."""
        return set(self.group()) & set(self.on()) - self.machines[leader].cuts

    def prepare(self) -> None:
        must(self.is_whole())

    def is_whole(self) -> bool:
        leader = self.leader()
        return leader is not None and self.voters(leader) == set(self.group())

    def settled(self) -> bool:
        """Whether the autopilot is done. Where it keeps failed servers, 'settling' ends a step."""
        time.sleep(1)
        leader = self.leader()
        return leader is not None and self.voters(leader) == self.reached(leader)

    def recover_peers(self, directory: str, port: int) -> None:
        """Restarts the servers that are left with a raft/peers.json that lists only them."""
        peers = []
        for member in self.on():
            self.machines[member].end()
            with open(f'{self.machines[member].disk}/{directory}/node-id') as file:
                peers.append({'id': file.read().strip(),
                              'address': f'{self.address(member)}:{port}'})
        for member in self.on():
            with open(f'{self.machines[member].disk}/{directory}/raft/peers.json', 'w') as file:
                json.dump(peers, file)
            self.start(member)

    def contacts(self) -> list[str]:
        return []

    def install_tools(self, directory: str) -> None:
        self.run_on_a_member(directory, f'{packages.CONDA}/bin/{self.program}')
