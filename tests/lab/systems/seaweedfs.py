"""SeaweedFS: volume servers, and the masters of the service that they need."""
import subprocess
import time
from typing import Any

import packages
import web
from cluster import Cluster, must, retry
from placement import Placement

MASTER_PORT, VOLUME_PORT = 9333, 8080
VOLUMES = 12                # enough for all pairs of four servers to share one
READ = 8                    # writes whose files are read after a step


class SeaweedFS(Cluster):
    product = 'SeaweedFS'
    conda = ['conda-forge::seaweedfs==4.18']
    package = 'conda-forge::seaweedfs'
    systems = ['seaweedfs']
    parallel = 10
    memory = 0.5
    timeout = 3.0
    every = 2.0
    quiet = 9.0
    hold = 15.0
    longest = 110.0             # the master notices a silent server after 80 to 90 s
    starting = 15.0
    boot = 120.0

    def __init__(self, placement: Placement) -> None:
        super().__init__(placement)
        self.servers = [member for shard, roles in placement.roles.items() for member in roles
                        if placement.system(shard) in self.systems]
        [self.master] = [member for member in placement.members if member not in self.servers]
        self.files: dict[str, list[str]] = {}       # their IDs, by key
        self.wanted: list[str] = []                 # the keys to read in this step

    def start(self, member: str) -> None:
        if member == self.master:
            words = ['master', '-mdir=.', '-peers=none', '-telemetry=false', '-volumeSizeLimitMB=8',
                     f'-defaultReplication={self.own_service()["replication"]}']
        else:
            _, datacenter, rack, _ = self.placement.paths[member].split('/')
            words = ['volume', '-dir=.', f'-master={self.master}:{MASTER_PORT}', '-max=100',
                     f'-dataCenter={datacenter}', f'-rack={rack}', '-readMode=local']
        self.machines[member].start(f'{packages.CONDA}/bin/weed', *words, f'-ip={member}')

    def ask_master(self, path: str) -> Any:
        return web.call(f'{self.master}:{MASTER_PORT}', 'GET', path, self.timeout)

    def registered(self) -> set[str]:
        """The volume servers that the master knows."""
        datacenters = self.ask_master('/dir/status')['Topology']['DataCenters'] or []
        return {node['Url'].split(':')[0] for datacenter in datacenters
                for rack in datacenter['Racks'] or [] for node in rack['DataNodes'] or []}

    def writable(self) -> dict[int, str]:
        """The volumes that the master gives to clients, each with one of its servers."""
        layouts = self.ask_master('/dir/status')['Topology']['Layouts'] or []
        numbers = {number for layout in layouts for number in layout['writables'] or []}
        datacenters = self.ask_master('/vol/status')['Volumes']['DataCenters']
        return {volume['Id']: server for racks in datacenters.values() for rack in racks.values()
                for server, volumes in rack.items() for volume in volumes or []
                if volume['Id'] in numbers}

    def prepare(self) -> None:
        must(self.registered() == set(self.servers))
        if not self.writable():
            self.ask_master(f'/vol/grow?count={VOLUMES}')
        must(len(self.writable()) >= VOLUMES)

    def settled(self) -> bool:
        time.sleep(1)
        reached = set(self.servers) & set(self.on()) - self.machines[self.master].cuts
        return self.registered() == reached

    def clients(self, shard: str) -> list[str]:
        return [self.master]

    def write(self, connection: str, key: str) -> None:
        """Writes a file to each writable volume: writes pause as long as some of them fail."""
        _, needle = self.ask_master('/dir/assign')['fid'].split(',')
        files = {f'{volume},{needle}': server for volume, server in self.writable().items()}
        must(files)
        for file, server in files.items():
            web.request(server, 'PUT', f'/{file}', self.timeout, key.encode())
        self.files[key] = list(files)

    def to_read(self, shard: str, keys: list[str]) -> list[str]:
        self.wanted = keys[:-1:max(1, len(keys) // READ)] + keys[-1:]
        return self.wanted

    def has(self, member: str, file: str) -> bool:
        try:
            return bool(web.request(f'{member}:{VOLUME_PORT}', 'GET', f'/{file}', self.timeout))
        except web.Rejected:
            return False

    def read(self, connection: str) -> set[str]:
        """Asks the volume servers, as a client does that has cached their addresses.

        A file that none has is lost if all are up. Otherwise, the read fails.
        """
        on = [member for member in self.servers if member in self.on()]
        found = {key for key in self.wanted
                 if all(any(self.has(member, file) for member in on) for file in self.files[key])}
        if on != self.servers and len(found) < len(self.wanted):
            raise OSError('some files are on no server that is up')
        return found

    def replace(self, members: list[str]) -> None:
        super().replace(members)
        retry(lambda: must(self.settled()), self.longest, 'the master lacks a server')
        shell = [f'{packages.CONDA}/bin/weed', 'shell', f'-master={self.master}:{MASTER_PORT}']
        subprocess.run(shell, input='lock\nvolume.fix.replication -apply\nunlock\n', text=True,
                       check=True, stdout=subprocess.DEVNULL, timeout=120)
