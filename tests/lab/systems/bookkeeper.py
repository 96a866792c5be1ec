"""BookKeeper: bookies, and a ZooKeeper server for the metadata. Clients write to ledgers, as the brokers of Pulsar do."""
import os
import socket
import subprocess
import sys
from typing import Any

import packages
from cluster import retry
from java_clients import PORT, JavaClients
from placement import Placement

JAVA = ['java', '-Xms32m', '-Xmx160m', '-XX:MaxDirectMemorySize=96m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData']
SIZES = {'ensemble': 3, 'write_quorum': 2, 'ack_quorum': 2}     # and their defaults
CONFIG = """\
bookiePort=3181
advertisedAddress={address}
metadataServiceUri={metadata}
journalDirectories=journal
ledgerDirectories=ledgers
autoRecoveryDaemonEnabled=false
# The defaults are for machines of their own: these save memory.
journalPreAllocSizeMB=1
journalMaxSizeMB=16
logSizeLimit=16777216
skipListSizeLimit=8388608
minUsableSizeForIndexFileCreation=0
minUsableSizeForEntryLogCreation=0
minUsableSizeForHighPriorityWrites=0
readBufferSizeBytes=4096
"""
LOG = """\
<Configuration><Appenders><Console name="log" target="SYSTEM_ERR"><PatternLayout pattern="%d{ISO8601} %p %c{1}: %m%n"/></Console></Appenders>
<Loggers><Root level="info"><AppenderRef ref="log"/></Root></Loggers></Configuration>
"""
HERE = os.path.dirname(os.path.abspath(__file__))


class BookKeeper(JavaClients):
    product = 'BookKeeper'
    packages = ['default-jdk-headless', 'maven']
    jars = ['org.apache.bookkeeper:bookkeeper-server:4.17.2',
            # ZooKeeper's server needs these, but doesn't bring them.
            'io.dropwizard.metrics:metrics-core:4.1.12.1', 'org.xerial.snappy:snappy-java:1.1.10.5']
    package = 'org.apache.bookkeeper:bookkeeper-server'
    systems = ['bookkeeper']
    parallel = 1
    memory = 1.5
    timeout = 8.0               # a client replaces a bookie that has not answered for 5 s
    quiet = 2.0
    longest = 25.0
    starting = 3.0
    boot = 120.0

    def __init__(self, placement: Placement) -> None:
        super().__init__(placement)
        self.shards = [shard for shard in placement.roles if placement.system(shard) in self.systems]
        self.store = next(member for shard, roles in placement.roles.items() if placement.system(shard) == 'zookeeper' for member in roles)
        self.metadata = f'zk+hierarchical://{self.store}:2181/ledgers'

    # ---- servers ----

    def java(self, *words: str) -> list[str]:
        return [*JAVA, '-Dlog4j2.configurationFile=/run/log4j2.xml', '-Dzookeeper.admin.enableServer=false', '-cp',
                f'{packages.jars_of(BookKeeper)}/*', *words]

    def start_all(self) -> None:
        with open('/run/log4j2.xml', 'w') as file:
            file.write(LOG)
        with open('/run/hosts', 'a') as hosts:      # Java waits for the name of its own machine
            hosts.write(f'10.0.0.254 {socket.gethostname()}\n')
        self.start(self.store)
        bookies = [member for member in self.machines if member != self.store]
        self.configure(bookies[0])
        retry(lambda: self.shell(bookies[0], 'metaformat', '-nonInteractive', '-force'), 60, 'the metadata is not ready')
        for member in bookies:
            self.start(member)
        self.start_clients()

    def shell(self, member: str, *words: str) -> str:
        return self.machines[member].run(*self.java('org.apache.bookkeeper.bookie.BookieShell', '-conf', 'bookie.conf', *words), timeout=60)

    def configure(self, member: str) -> None:
        with open(f'{self.machines[member].disk}/bookie.conf', 'w') as file:
            file.write(CONFIG.format(address=self.address(member), metadata=self.metadata))

    def start(self, member: str) -> None:
        if member == self.store:
            self.machines[member].start(*self.java('org.apache.zookeeper.server.ZooKeeperServerMain', '2181', 'data'))
            return
        self.configure(member)
        self.machines[member].start(*self.java('org.apache.bookkeeper.server.Main', '--conf', 'bookie.conf'))

    # ---- clients ----

    def start_clients(self) -> None:
        directory = packages.jars_of(BookKeeper)
        if not os.path.exists(f'{directory}/classes'):
            subprocess.run(['javac', '-cp', f'{directory}/*', '-d', f'{directory}/classes', f'{HERE}/../BookKeeperClients.java'],
                           stdout=sys.stderr, check=True)
        command = self.java('BookKeeperClients', str(PORT), self.metadata)
        command[command.index('-cp') + 1] += f':{directory}/classes'
        subprocess.Popen(command, cwd='/run', stdin=subprocess.DEVNULL, stdout=2)

    def write(self, connection: Any, key: str) -> None:
        service = self.placement.services[self.placement.service_of[connection[0]]]
        self.request(connection, *(str(service.get(name, usual)) for name, usual in SIZES.items()), key)
