"""The Kafka clients that need internal topics: a transactional producer and a consumer group."""
import time
import uuid
from collections.abc import Callable
from typing import Any

from systems.kafka import CLIENT, kafka

OFFSETS, TRANSACTIONS = INTERNAL_TOPICS = '__consumer_offsets', '__transaction_state'
TIMEOUT = 4.0       # seconds for each call of a transaction


class TransactionalProducer:
    """After an error, it starts over with the same ID, which aborts its open transaction."""

    def __init__(self, servers: Callable[[], str], topic: str) -> None:
        self.servers, self.topic = servers, topic
        self.ready: Any = None

    def start(self) -> Any:
        producer = kafka.Producer({**CLIENT, 'bootstrap.servers': self.servers(), 'transactional.id': 'lab', 'linger.ms': 0})
        producer.init_transactions(TIMEOUT)
        return producer

    def commit(self, value: str) -> None:
        producer, self.ready = self.ready, None
        if producer is None:
            producer = self.start()
        producer.begin_transaction()
        producer.produce(self.topic, value, partition=0)
        producer.commit_transaction(TIMEOUT)
        self.ready = producer


def read_as_group(servers: str, topic: str, partition: int = 0) -> set[str]:
    """Reads the committed records of a partition with a new consumer group, and commits its offset.

    It reads up to the end, or to what was written after the call.
    """
    began = time.time() * 1000
    consumer = kafka.Consumer({'bootstrap.servers': servers, 'group.id': uuid.uuid4().hex, 'log_level': 0, 'enable.auto.commit': False,
                               'isolation.level': 'read_committed', 'auto.offset.reset': 'earliest', 'enable.partition.eof': True})
    consumer.subscribe([topic])
    keys, end = set(), time.monotonic() + 60
    while time.monotonic() < end:
        for message in consumer.consume(1000, 0.5):
            if message.partition() != partition:
                continue
            if not message.error():
                keys.add(message.value().decode())
                is_last = message.timestamp()[1] > began
            else:
                is_last = message.error().code() == kafka.KafkaError._PARTITION_EOF
            if is_last:
                consumer.commit(offsets=[kafka.TopicPartition(topic, partition, message.offset())], asynchronous=False)
                consumer.close()
                return keys
    raise TimeoutError('the consumer group reads nothing')
