"""HDFS: datanodes, a namenode, and journal nodes if the placement has them. Clients append to files, as HBase does with its log."""
import contextlib
import datetime
import json
import os
import socket
import subprocess
import sys
import time
import urllib.request
from typing import Any

import packages
from cluster import must, retry
from java_clients import PORT, JavaClients
from placement import Placement
from systems.postgres import seconds

JAVA = ['java', '-Xms32m', '-Xmx192m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData']
SERVERS = {'namenode': 'org.apache.hadoop.hdfs.server.namenode.NameNode', 'datanode': 'org.apache.hadoop.hdfs.server.datanode.DataNode',
           'journal': 'org.apache.hadoop.hdfs.qjournal.server.JournalNode'}
LOG = """\
log4j.rootLogger=INFO,console
log4j.appender.console=org.apache.log4j.ConsoleAppender
log4j.appender.console.target=System.err
log4j.appender.console.layout=org.apache.log4j.PatternLayout
log4j.appender.console.layout.ConversionPattern=%d{yyyy-MM-dd}T%d{HH:mm:ss.SSS} %p %c{1}: %m%n
"""
TOOLS = {'fsck': 'DFSck', 'dfsadmin': 'DFSAdmin', 'getconf': 'GetConf'}
HERE = os.path.dirname(os.path.abspath(__file__))


class Hdfs(JavaClients):
    product = 'HDFS'
    packages = ['default-jdk-headless', 'maven']
    jars = [f'org.apache.hadoop:hadoop-{part}:3.5.0' for part in ('common', 'hdfs', 'hdfs-client')]
    package = 'org.apache.hadoop:hadoop-hdfs'
    systems = ['hdfs']
    export = 'hdfs'
    example = 'hdfs-3.yaml'
    notices = 20.0              # a silent datanode is dead then
    others = ['-getPolicy']     # of a directory
    parallel = 1
    memory = 1.5
    timeout = 8.0               # a reader tries datanodes that don't answer
    quiet = 2.0
    longest = 45.0
    settling = 90.0
    boot = 180.0

    def __init__(self, placement: Placement) -> None:
        super().__init__(placement)
        self.shards = [shard for shard in placement.roles if placement.system(shard) in self.systems]
        self.namenode = next(member for shard, roles in placement.roles.items() if placement.system(shard) == 'hdfs-namenodes' for member in roles)
        self.journals = [member for shard, roles in placement.roles.items() if placement.system(shard) == 'raft' for member in roles]
        self.datanodes = [member for member in placement.members if member not in (self.namenode, *self.journals)]      # also spare ones
        self.began: dict[str, float] = {}       # when each server was started last
        # The time after which a writer gives up a datanode.
        self.silence = seconds(placement.services[placement.service_of[self.shards[0]]].get('detect', '75s'))

    # ---- servers ----

    def settings(self, member: str) -> dict[str, object]:
        disk = self.machines[member].disk if member else '/run/hdfs'
        journals = f'qjournal://{";".join(f"{journal}:8485" for journal in self.journals)}/lab'
        return {
            'fs.defaultFS': f'hdfs://{self.namenode}:8020', 'hadoop.tmp.dir': disk,
            'dfs.namenode.name.dir': f'file://{disk}/name', 'dfs.datanode.data.dir': f'file://{disk}/data',
            'dfs.journalnode.edits.dir': f'{disk}/journal', **({'dfs.namenode.edits.dir': journals} if self.journals else {}),
            'dfs.replication': len(self.placement.roles[self.shards[0]]), 'dfs.blocksize': 2**20, 'dfs.permissions.enabled': 'false',
            # Each datanode of a pipeline adds 5 s to it.
            'dfs.client.socket-timeout': (self.silence - 15) * 1000, 'ipc.client.connect.timeout': 1000,
            'ipc.client.connect.max.retries.on.timeouts': 3,
            # A silent datanode is dead after 20 s instead of 10 min 30 s: two of the first and ten of the second.
            'dfs.namenode.heartbeat.recheck-interval': 5000, 'dfs.heartbeat.interval': 1, 'dfs.namenode.stale.datanode.interval': 5000,
            'dfs.namenode.safemode.extension': 0,
            **{f'lab.{shard}.writer': ','.join(f'{member}:9866' for member in self.placement.roles[shard]) for shard in self.shards},
            'net.topology.node.switch.mapping.impl': 'org.apache.hadoop.net.TableMapping', 'net.topology.table.file.name': '/run/racks',
        }

    def configure(self, directory: str, member: str = '') -> None:
        rows = ''.join(f'<property><name>{name}</name><value>{value}</value></property>\n' for name, value in self.settings(member).items())
        for name in 'core-site.xml', 'hdfs-site.xml':
            with open(f'{directory}/{name}', 'w') as file:
                file.write(f'<configuration>\n{rows}</configuration>\n')
        with open(f'{directory}/log4j.properties', 'w') as file:
            file.write(LOG)
        for name in 'hdfs', 'datanode', 'journal', 'static':
            os.makedirs(f'{directory}/webapps/{name}', exist_ok=True)       # the servers want directories for their pages

    @staticmethod
    def classes() -> str:
        return f'.:{packages.jars_of(Hdfs)}/*'

    def start_all(self) -> None:
        with open('/run/racks', 'w') as file:
            for member in self.datanodes:
                file.writelines(f'{name} /{self.placement.paths[member].strip("/").split("/")[-2]}\n' for name in self.known_as(member))
        for member in self.journals:
            self.start(member)
        self.configure(self.machines[self.namenode].disk, self.namenode)
        # With journal nodes, this needs all of them.
        for _ in range(5):
            try:
                self.machines[self.namenode].run(*JAVA, '-cp', self.classes(), SERVERS['namenode'], '-format', '-force', '-nonInteractive',
                                                 timeout=180)
                break
            except RuntimeError as error:
                print(error, flush=True)
        for member in [self.namenode, *self.datanodes]:
            self.start(member)
        self.start_clients()

    def start(self, member: str) -> None:
        self.configure(self.machines[member].disk, member)
        for kind, members in (('journal', self.journals), ('namenode', [self.namenode]), ('datanode', self.datanodes)):
            if member in members:
                self.machines[member].start(*JAVA, '-cp', self.classes(), SERVERS[kind])
        self.began[member] = time.time()

    def time_to_start(self, members: list[str]) -> float:
        """Until the last of them, or the namenode, was ready. As the logs say, because that takes longer on a busy machine."""
        return max(self.time_of_start(member) for member in [*members, self.namenode])

    def time_of_start(self, member: str) -> float:
        with open(self.machines[member].log) as log:
            ready = [datetime.datetime.fromisoformat(line.split()[0]).timestamp() for line in log
                     if 'Safe mode is OFF' in line or 'Successfully sent block report' in line]
        return next((now - self.began[member] for now in ready if now > self.began[member]), 0.0)

    # ---- what the namenode knows ----

    def ask(self, bean: str) -> dict[str, Any]:
        address = f'http://{self.address(self.namenode)}:9870/jmx?qry=Hadoop:service=NameNode,name={bean}'
        with urllib.request.urlopen(address, timeout=5) as answer:
            found: dict[str, Any] = json.load(answer)['beans'][0]
        return found

    def prepare(self) -> None:
        must(self.ask('FSNamesystemState')['NumLiveDataNodes'] == len(self.datanodes))
        must(not self.ask('NameNodeInfo')['Safemode'])
        if self.is_read:            # fsck only lists files that are closed
            connection = self.connect('', self.shards[0])
            self.write(connection, 'first')
            self.tell_clients('begin')
            self.write(connection, 'second')
            self.close(connection)

    def reached(self) -> list[str]:
        """The datanodes that the namenode can hear."""
        return [member for member in self.datanodes if member in self.on() and member not in self.machines[self.namenode].cuts]

    def notice(self) -> None:
        """Waits until the namenode has noticed which datanodes are up. After a while, clients begin new files."""
        for member in self.journals and [self.namenode]:        # without journal nodes, it has ended
            if member in self.on() and self.machines[member].started[-1].poll() is not None:
                self.start(member)
        with contextlib.suppress(TimeoutError):
            if self.namenode in self.on():
                retry(lambda: must(self.ask('FSNamesystemState')['NumLiveDataNodes'] == len(self.reached())), 60, 'not noticed')
        self.tell_clients('begin')

    def settled(self) -> bool:
        """Whether all blocks have as many copies as they can."""
        if self.namenode not in self.on() or not self.reached():
            return True
        self.tell_clients('closed')
        if self.ask('FSNamesystemState')['NumLiveDataNodes'] != len(self.reached()):
            return False
        return len(self.reached()) < len(self.datanodes) or not self.ask('FSNamesystem')['UnderReplicatedBlocks']

    def repair(self) -> None:
        """Waits until the namenode has let others copy what a dead datanode had. The scenarios leave only one choice."""
        retry(lambda: must(not self.ask('FSNamesystem')['UnderReplicatedBlocks']), 120, 'blocks lack replicas')

    # ---- how operators read it ----

    def install_tools(self, directory: str) -> None:
        """What the script of Hadoop's archive runs. Maven doesn't have that."""
        cases = '\n'.join(f'{name}) class={tool} ;;' for name, tool in TOOLS.items())
        with open(f'{directory}/hdfs', 'w') as file:
            file.write(f'#!/bin/sh\ncase $1 in\n{cases}\nesac\nshift\n'
                       f'exec {" ".join(JAVA)} -cp "/run/hdfs:{packages.jars_of(Hdfs)}/*" org.apache.hadoop.hdfs.tools.$class "$@"\n')
        os.chmod(f'{directory}/hdfs', 0o755)

    def contacts(self) -> list[str]:
        return [self.namenode]

    def members_to_kill(self) -> list[str]:
        return self.datanodes

    # ---- clients ----

    def start_clients(self) -> None:
        directory = packages.jars_of(Hdfs)
        if not os.path.exists(f'{directory}/classes'):
            subprocess.run(['javac', '-cp', f'{directory}/*', '-d', f'{directory}/classes', f'{HERE}/../HdfsClients.java'],
                           stdout=sys.stderr, check=True)
        with open('/run/hosts', 'a') as hosts:      # Java waits for the names of its own machine
            hosts.write(f'10.0.0.254 {socket.gethostname()}\n10.0.0.250 operator\n')
        os.mkdir('/run/hdfs')
        self.configure('/run/hdfs')
        subprocess.Popen([*JAVA, '-cp', f'{self.classes()}:{directory}/classes', 'HdfsClients', str(PORT)], cwd='/run/hdfs',
                         stdin=subprocess.DEVNULL, stdout=2)

    def tell_clients(self, word: str) -> None:
        connection = self.connect('', self.shards[0])
        try:
            self.request(connection, word)
        finally:
            self.close(connection)

    def write(self, connection: Any, key: str) -> None:
        self.request(connection, 'writer', key)
