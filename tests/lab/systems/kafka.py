"""Kafka with KRaft: each member is a broker, a controller, or both, as the placement says."""
import base64
import glob
import json
import os
import queue
import re
import shlex
import shutil
import socket
import threading
import time
import uuid
from typing import Any

import packages
from cluster import Cluster, Later, ballast, must, retry

kafka = Later('confluent_kafka')
admin = Later('confluent_kafka.admin')

JAVA = ['java', '-Xms64m', '-Xmx256m', '-XX:MaxDirectMemorySize=64m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1',
        '-XX:-UsePerfData', '-Dorg.slf4j.simpleLogger.showDateTime=true',
        '-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS']
CONFIG = """\
node.id={id}
process.roles={roles}
{quorum}
listeners={listeners}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
controller.listener.names=CONTROLLER
log.dirs=data
broker.rack={rack}
offsets.topic.num.partitions=1
transaction.state.log.num.partitions=1
# The defaults are for machines of their own: these save memory and threads.
log.cleaner.dedupe.buffer.size=2097152
num.network.threads=1
num.io.threads=2
background.threads=2
"""
# Clients notice a dead machine as fast as they can, so that the pauses are those of the servers.
CLIENT: dict[str, Any] = {'socket.timeout.ms': 1000, 'socket.connection.setup.timeout.ms': 1000, 'reconnect.backoff.ms': 100,
          'reconnect.backoff.max.ms': 300, 'topic.metadata.refresh.fast.interval.ms': 100, 'log_level': 0}


class Kafka(Cluster):
    product = 'Kafka'
    packages = ['default-jre-headless', 'maven', 'python3-pip']
    jars = ['org.apache.kafka:kafka_2.13:4.4.0', 'org.apache.kafka:kafka-tools:4.4.0', 'org.slf4j:slf4j-simple:1.7.36']
    package = 'org.apache.kafka:kafka_2.13'
    modules = ['confluent-kafka==2.16.2']
    systems = ['kafka', 'kafka-acks1']
    parallel = 2
    export = 'kafka'
    example = 'kafka-3.yaml'
    asks_members = True
    shows_positions = False
    log_ports = [9092]
    notices = 10.0              # the session of a broker
    others = ['racks.csv', 'kcat', 'kafka-reassign-partitions.sh']
    memory = 1.5
    quiet = 2.0
    longest = 16.0              # a broker is fenced 7 to 10 s after it died
    hold = 12.0
    ordered = True
    starting = 20.0             # Java, and the end of the session that the broker had before it failed
    settling = 25.0
    boot = 120.0
    # Without a majority of controllers, a broker would exit after a minute.
    tuning = ['auto.create.topics.enable=false', 'initial.broker.registration.timeout.ms=3600000']

    def start_all(self) -> None:
        self.ids = {member: number for number, member in enumerate(self.machines, 1)}
        services = self.placement.services
        self.brokers = [m for m in self.machines if any(m in self.placement.roles[s] for s in self.topics())]
        # The first service of controllers is the quorum. With a dynamic one, those of others can be added to it.
        quorums = [list(roles) for shard, roles in self.placement.roles.items() if self.placement.system(shard) == 'kraft']
        self.voters, self.controllers = quorums[0], [member for quorum in quorums for member in quorum]
        self.is_dynamic = any(service.get('kraft_version') == 1 for service in services.values())
        self.directories = {member: self.new_id() for member in self.machines}
        self.partition = {shard: shards.index(shard) for service in services
                          for shards in [[s for s in self.topics() if self.placement.service_of[s] == service]] for shard in shards}
        self.cluster_id = self.new_id()
        self.format_first()
        self.producers: dict[str, Any] = {}
        self.began: dict[str, float] = {}       # when each member was started last
        for member in self.machines:
            self.start(member)

    def topics(self) -> list[str]:
        """The shards that are partitions of topics."""
        return [shard for shard in self.placement.roles if self.placement.system(shard) in self.systems]

    # ---- disks and programs ----

    @staticmethod
    def new_id() -> str:
        while (text := base64.urlsafe_b64encode(uuid.uuid4().bytes).decode().rstrip('=')).startswith('-'):
            pass
        return text

    def java(self, *words: str) -> list[str]:
        return [*JAVA, '-cp', f'{packages.jars_of(Kafka)}/*', *words]

    def tool(self, member: str, name: str, *words: str) -> str:
        """Runs one of Kafka's own tools, and returns what it prints."""
        java, *rest = self.java(f'org.apache.kafka.tools.{name}', *words)
        return self.machines[member].run(java, '-Dorg.slf4j.simpleLogger.defaultLogLevel=off', *rest, timeout=60)

    def install_tools(self, directory: str) -> None:
        """The scripts of Kafka's archive, which Maven doesn't have."""
        for name, tool in {'kafka-topics.sh': 'org.apache.kafka.tools.TopicCommand',
                           'kafka-broker-api-versions.sh': 'org.apache.kafka.tools.BrokerApiVersionsCommand',
                           'kafka-configs.sh': 'org.apache.kafka.tools.ConfigCommand',
                           'kafka-log-dirs.sh': 'org.apache.kafka.tools.LogDirsCommand',
                           'kafka-get-offsets.sh': 'org.apache.kafka.tools.GetOffsetShell',
                           'kafka-dump-log.sh': 'org.apache.kafka.tools.DumpLogSegments',
                           'kafka-leader-election.sh': 'org.apache.kafka.tools.LeaderElectionCommand',
                           'kafka-reassign-partitions.sh': 'org.apache.kafka.tools.reassign.ReassignPartitionsCommand',
                           'kafka-features.sh': 'org.apache.kafka.tools.FeatureCommand',
                           'kafka-cluster.sh': 'org.apache.kafka.tools.ClusterTool',
                           'kafka-metadata-quorum.sh': 'org.apache.kafka.tools.MetadataQuorumCommand'}.items():
            java, *rest = self.java(tool)
            with open(f'{directory}/{name}', 'w') as file:
                command = shlex.join([java, '-Dorg.slf4j.simpleLogger.defaultLogLevel=off', *rest])
                file.write(f'#!/bin/sh\nexec {command} "$@"\n')
            os.chmod(f'{directory}/{name}', 0o755)

    def contacts(self) -> list[str]:
        return [','.join(self.brokers)]         # the tools try them one after the other

    def known_as(self, member: str) -> set[str]:
        return {f'broker-{self.ids[member]}'}

    def configure(self, member: str) -> None:
        at, roles, listeners = self.address(member), [], []
        if member in self.brokers:
            roles.append('broker')
            listeners.append(f'PLAINTEXT://{at}:9092')
        if member in self.controllers:
            roles.append('controller')
            listeners.append(f'CONTROLLER://{at}:9093')
        rack = self.placement.paths[member].split('/')[-2]
        if self.is_dynamic:
            quorum = 'controller.quorum.bootstrap.servers=' + self.controller_servers()
        else:
            quorum = 'controller.quorum.voters=' + ','.join(f'{self.ids[c]}@{self.address(c)}:9093' for c in self.voters)
        with open(f'{self.machines[member].disk}/server.properties', 'w') as file:
            file.write(CONFIG.format(id=self.ids[member], roles=','.join(roles), quorum=quorum, rack=rack,
                                     listeners=','.join(listeners)))
            file.writelines(f'{line}\n' for line in self.tuning)

    def format_first(self) -> None:
        """Formats a disk as Kafka's documentation says. The others get copies with their own IDs, which saves a JVM for each."""
        first = self.voters[0]
        self.configure(first)
        words = []
        if any(service.get('eligible_leader_replicas') == 0 for service in self.placement.services.values()):
            words += ['--feature', 'eligible.leader.replicas.version=0']
        if self.is_dynamic:
            words += ['--initial-controllers', ','.join(f'{self.ids[c]}@{self.address(c)}:9093:{self.directories[c]}' for c in self.voters)]
        self.machines[first].run(*self.java('kafka.tools.StorageTool', 'format', '-t', self.cluster_id, '-c', 'server.properties'), *words)
        self.template = f'{os.path.dirname(self.machines[first].disk)}/formatted'
        shutil.move(f'{self.machines[first].disk}/data', self.template)

    def start(self, member: str) -> None:
        disk = self.machines[member].disk
        if not os.path.exists(f'{disk}/data'):
            self.configure(member)
            shutil.copytree(self.template, f'{disk}/data')
            if self.is_dynamic and member not in self.voters:       # only the first controllers begin with a list of voters
                shutil.rmtree(f'{disk}/data/__cluster_metadata-0')
            with open(f'{disk}/data/meta.properties') as file:
                text = file.read()
            text = re.sub('node.id=.*', f'node.id={self.ids[member]}', text)
            with open(f'{disk}/data/meta.properties', 'w') as file:
                file.write(re.sub('directory.id=.*', f'directory.id={self.directories[member]}', text))
        self.began[member] = time.time()
        self.machines[member].start(*self.java('kafka.Kafka', 'server.properties'))

    def time_to_start(self, members: list[str]) -> float:
        """As the logs say. On a busy machine, that takes longer than usual."""
        return max([self.starting, *map(self.time_of_start, members)])

    def time_of_start(self, member: str) -> float:
        with open(self.machines[member].log) as log:
            started = re.findall(r'^(\d+):(\d+):(\d+)\.\d+ .*Kafka Server started', log.read(), re.M)
        hour, minute, second = map(int, started[-1]) if started else (0, 0, 0)
        began = time.localtime(self.began[member])
        passed = (hour - began.tm_hour) * 3600 + (minute - began.tm_min) * 60 + second - began.tm_sec
        return passed % 86400 if passed % 86400 < 3600 else 0.0       # not yet, or not again

    def stop(self, member: str) -> None:
        """A broker hands over its leadership first. Without an active controller it would wait for minutes."""
        self.machines[member].ask_to_end(20)

    # ---- topics ----

    def servers(self, *members: str) -> str:
        return ','.join(f'{self.address(member)}:9092' for member in members or self.brokers)

    def prepare(self) -> None:
        client = admin.AdminClient({**CLIENT, 'bootstrap.servers': self.servers()})
        told = client.list_topics(timeout=2)
        must(len(told.brokers) == len(self.brokers))
        wanted = []
        for name, service in self.placement.services.items():
            if service.get('system') not in self.systems or name in told.topics:
                continue
            replicas = [[self.ids[m] for m in self.placement.roles[s]] for s in self.topics() if self.placement.service_of[s] == name]
            config = {'min.insync.replicas': str(service.get('min_insync', 1)),
                      'unclean.leader.election.enable': str(service.get('unclean_leader_election', False)).lower()}
            wanted.append(admin.NewTopic(name, len(replicas), replica_assignment=replicas, config=config))
        for future in (client.create_topics(wanted, operation_timeout=5) if wanted else {}).values():
            future.result()

    def ask(self) -> Any:
        """What the brokers know of the topics. One that can't reach the others knows less."""
        brokers = [member for member in self.brokers if member in self.on()]
        for member in sorted(brokers, key=lambda member: len(self.machines[member].cuts)):
            try:
                return kafka.Producer({**CLIENT, 'bootstrap.servers': self.servers(member)}).list_topics(timeout=1.5).topics
            except kafka.KafkaException:
                pass
        raise ConnectionError('no broker answers')

    def partitions(self) -> dict[str, Any]:
        told = self.ask()
        return {shard: told[self.placement.service_of[shard]].partitions[self.partition[shard]] for shard in self.topics()}

    def leader_of(self, shard: str) -> str | None:
        try:
            leader = self.partitions()[shard].leader
        except Exception:
            return None
        return next((member for member in self.on() if self.ids[member] == leader), None)

    def settled(self) -> bool:
        """Whether exactly the brokers that are up are in sync."""
        on = {self.ids[member] for member in self.on() if not self.machines[member].cuts}
        return all(set(p.isrs) == set(p.replicas) & on and p.leader in on for p in self.partitions().values())

    # ---- changes ----

    def accept(self, shard: str) -> None:
        """An unclean election."""
        member = next(m for m in self.brokers if m in self.on())
        self.tool(member, 'LeaderElectionCommand', '--bootstrap-server', self.servers(member), '--election-type', 'unclean',
                  '--topic', self.placement.service_of[shard], '--partition', str(self.partition[shard]))

    def assign(self, shard: str, members: list[int]) -> None:
        """Gives a partition another list of replicas, and waits until they have the data."""
        topic, number = self.placement.service_of[shard], self.partition[shard]
        member = next(m for m in self.brokers if m in self.on())
        with open(f'{self.machines[member].disk}/plan.json', 'w') as file:
            json.dump({'version': 1, 'partitions': [{'topic': topic, 'partition': number, 'replicas': members}]}, file)
        self.tool(member, 'reassign.ReassignPartitionsCommand', '--bootstrap-server', self.servers(member),
                  '--reassignment-json-file', 'plan.json', '--execute')
        retry(lambda: must(list(self.partitions()[shard].replicas) == members), 60, 'the reassignment has not ended')

    def add(self, shard: str, member: str, role: str) -> None:
        if self.placement.system(shard) == 'kraft':
            # Refused until the new controller has all data.
            retry(lambda: self.change_quorum(member, 'add-controller'), 20, f'{member} was not added')
            return
        self.assign(shard, [*self.partitions()[shard].replicas, self.ids[member]])

    def remove(self, shard: str, member: str) -> None:
        if self.placement.system(shard) == 'kraft':
            self.remove_controller(member, self.directories[member])
            return
        self.assign(shard, [id for id in self.partitions()[shard].replicas if id != self.ids[member]])

    def controller_servers(self, *members: str) -> str:
        return ','.join(f'{self.address(member)}:9093' for member in members or self.controllers)

    def change_quorum(self, member: str, *words: str) -> None:
        """Changes a dynamic quorum. The tool runs on a member, and reads its configuration."""
        up = [c for c in self.controllers if c in self.on()]
        self.tool(member, 'MetadataQuorumCommand', '--command-config', 'server.properties',
                  '--bootstrap-controller', self.controller_servers(*up), *words)

    def remove_controller(self, member: str, directory: str) -> None:
        """The others count without it at once. If these lack a majority then, the tool ends with a timeout."""
        try:
            self.change_quorum(next(c for c in self.controllers if c in self.on()), 'remove-controller',
                               '--controller-id', str(self.ids[member]), '--controller-directory-id', directory)
        except RuntimeError as error:
            if 'The request timed out.' not in str(error):      # what the active controller answers
                raise

    def replace(self, members: list[str]) -> None:
        """In a dynamic quorum, a controller with an empty disk is a new one: the old one is removed, and it is added."""
        for member in members:
            self.wipe(member)
        if not self.is_dynamic:
            for member in members:
                self.start(member)
            return
        old = dict(self.directories)
        voters = [member for member in members if member in self.voters]
        self.voters = [member for member in self.voters if member not in members]
        for member in members:
            self.directories[member] = self.new_id()
            self.start(member)
        for member in voters:
            self.remove_controller(member, old[member])
            retry(lambda: self.change_quorum(member, 'add-controller'), 30, f'{member} was not added')

    def record(self, path: str) -> None:
        """Keeps what Kafka's own tools say, if the placement has x-record."""
        if 'x-record' not in self.placement.extra or not (member := next((m for m in self.brokers if m in self.on()), None)):
            return
        at = '--bootstrap-server', self.servers(member)
        for name, words in {'topics': ['TopicCommand', *at, '--describe'],
                            'endpoints': ['ClusterTool', 'list-endpoints', *at, '--include-fenced-brokers'],
                            'quorum': ['MetadataQuorumCommand', *at, 'describe', '--status'],
                            'replication': ['MetadataQuorumCommand', *at, 'describe', '--replication']}.items():
            with open(f'{path}-{name}.txt', 'w') as file:
                try:
                    file.write(self.tool(member, *words))
                except Exception as error:
                    file.write(f'{error!r}\n')

    # ---- rolling restarts ----

    def positions(self, member: str) -> dict[str, int]:
        """The bytes of each partition on the member's disk."""
        socket.create_connection((self.address(member), 9092), self.timeout).close()
        data = f'{self.machines[member].disk}/data'
        return {shard: sum(map(os.path.getsize, glob.glob(f'{data}/{self.placement.service_of[shard]}-{self.partition[shard]}/*.log')))
                for shard in self.topics() if member in self.placement.roles[shard]}

    def write_ballast(self, member: str, count: int, size: int) -> None:
        shard = self.topics()[0]
        producer = kafka.Producer({'bootstrap.servers': self.servers(member), 'acks': '1', 'log_level': 0})
        for _ in range(count):
            producer.produce(self.placement.service_of[shard], ballast(size), partition=self.partition[shard])
        must(producer.flush(60) == 0)

    # ---- clients ----

    def clients(self, shard: str) -> list[str]:
        return ['client']           # it finds the leader by itself

    def connect(self, member: str, shard: str) -> tuple[str, int, Any]:
        service = self.placement.services[self.placement.service_of[shard]]
        acks = str(service.get('acks', '1' if service['system'] == 'kafka-acks1' else 'all'))
        if acks not in self.producers:
            producer = self.producers[acks] = kafka.Producer({
                **CLIENT, 'bootstrap.servers': self.servers(), 'acks': acks, 'linger.ms': 0, 'message.timeout.ms': 1000,
                'request.timeout.ms': 1000, 'retry.backoff.ms': 50, 'retry.backoff.max.ms': 200})

            def serve() -> None:
                while True:
                    producer.poll(0.1)

            threading.Thread(target=serve, daemon=True).start()
        return self.placement.service_of[shard], self.partition[shard], self.producers[acks]

    def write(self, connection: tuple[str, int, Any], key: str) -> None:
        topic, partition, producer = connection
        answer: queue.SimpleQueue[Any] = queue.SimpleQueue()
        producer.produce(topic, key, partition=partition, on_delivery=lambda error, _: answer.put(error))
        if error := answer.get(timeout=5):
            raise kafka.KafkaException(error)

    def keys_on(self, member: str, shard: str) -> set[str]:
        """Reads the log files, because consumers get nothing above the high watermark."""
        keys: set[str] = set()
        for path in glob.glob(f'{self.machines[member].disk}/data/{self.placement.service_of[shard]}-{self.partition[shard]}/*.log'):
            with open(path, 'rb') as log:
                keys.update(key.decode() for key in re.findall(rb'client-\d+', log.read()))
        return keys

    def read(self, connection: tuple[str, int, Any]) -> set[str]:
        topic, partition, _ = connection
        consumer = kafka.Consumer({**CLIENT, 'bootstrap.servers': self.servers(), 'group.id': 'lab', 'enable.auto.commit': False,
                                   'fetch.wait.max.ms': 50, 'fetch.error.backoff.ms': 50, 'enable.partition.eof': True})
        try:
            # From offset 0: a new leader may not know its newest offset while too few replicas are in sync, but it serves records.
            consumer.assign([kafka.TopicPartition(topic, partition, 0)])
            keys, deadline = set(), time.monotonic() + 3
            while True:
                must(time.monotonic() < deadline)
                for message in consumer.consume(1000, 0.2):
                    if not message.error():
                        keys.add(message.value().decode())
                    elif message.error().code() == kafka.KafkaError._PARTITION_EOF:
                        return keys
        finally:
            consumer.close()
