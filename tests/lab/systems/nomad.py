"""Nomad: servers without clients. A write creates a namespace."""
from autopilot import AutopilotCluster
from cluster import must


class Nomad(AutopilotCluster):
    product = 'Nomad'
    conda = ['conda-forge::nomad==1.11.3']
    package = 'conda-forge::nomad'
    systems = ['nomad']
    program = 'nomad'
    port = 4646
    memory = 0.4
    longest = 25.0
    settling = 100.0            # servers gossip with the timing for a WAN
    export = 'nomad'
    example = 'nomad-3.yaml'
    asks_members = True
    notices = 50.0

    def start(self, member: str) -> None:
        settings = self.own_service()
        addresses = [self.address(other) for other in self.machines]
        self.launch(member, {
            'name': member, 'data_dir': f'{self.machines[member].disk}/data',
            'advertise': dict.fromkeys(('http', 'rpc', 'serf'), self.address(member)),
            'disable_update_check': True,
            'consul': dict.fromkeys(('server_auto_join', 'client_auto_join', 'auto_advertise'),
                                    False),
            'leave_on_terminate': settings.get('leave_on_terminate', False),
            'autopilot': {'cleanup_dead_servers': settings.get('cleanup_dead_servers', True)},
            'server': {'enabled': True, 'bootstrap_expect': len(addresses), 'num_schedulers': 1,
                       'server_join': {'retry_join': addresses, 'retry_interval': '2s'}},
        }, 'agent', '-config')

    def write(self, connection: str, key: str) -> None:
        self.ask(connection, 'POST', f'namespace/{key}', {'Name': key})

    def read(self, connection: str) -> set[str]:
        """A server that restarts without a leader answers, too, but with nothing: that fails."""
        names = {space['Name'] for space in self.ask(connection, 'GET', 'namespaces?stale')}
        must(names != {'default'})
        return names

    def accept(self, shard: str) -> None:
        self.recover_peers('data/server', 4647)

    def known_as(self, member: str) -> set[str]:
        return {*super().known_as(member), f'{member}.global'}
