about: a classic queue with mirrors, in RabbitMQ 3.x
source: "RabbitMQ 3.13 documentation, classic queue mirroring (ha-mode all, ha-sync-mode manual, ha-promote-on-failure always, ha-promote-on-shutdown when-synced), clustering, net_ticktime (60 s); measured with RabbitMQ 3.10.8, 2026-12"
shard_name: queue
late_params: [sync_mode]
kubernetes:
  needs: copies
# Voters: the nodes with a mirror, the leader first.
params:
  sync_mode:                      # ha-sync-mode: does a mirror that returns get the older messages?
    default: manual
    choices: {manual: new, automatic: all}
aliases:
  ha-sync-mode: sync_mode
keywords: [rabbitmq, rabbit]
notes:
  - A message is confirmed when every mirror that is in sync has it. The queue continues with the last one.
  - "A mirror that returns gets only new messages by default. If the other nodes fail before the older ones are consumed, these are lost. Run `rabbitmqctl sync_queue`, or set ha-sync-mode to automatic, and `ha-sync-mode: automatic` here."
  - A mirror that lacks messages is promoted after a failure of the leader, but not after an orderly stop (ha-promote-on-failure, ha-promote-on-shutdown).
  - An unresponsive node stops the queue for up to 75 s, 5/4 of net_ticktime. The failure of a process is noticed at once.
  - After all nodes were down, each waits for those that were up when it stopped (Mnesia). If the last ones fail together, they wait for all nodes.
  - "With cluster_partition_handling pause_minority, nodes in a minority stop, together with their queues. To model this, set `partial: pause`. With ignore, the default, both sides continue after a partition, and messages are lost."
  - RabbitMQ 4.0 removed mirrored queues. Use quorum queues instead.
assumes:
  - text: publishers wait for confirms
    run: rabbitmqctl -q list_channels consumer_count confirm | awk '$1 == 0 {print "publisher_confirms", $2}'
    setting: [publisher_confirms, confirm]
    expect: ["true"]
    other: ["false"]
    else: {ack: leader, lag: 75s}
    effect: messages are lost until the others notice that the leader has failed, and the publisher gets no error
    source: "rabbitmq/rabbitmq-website docs/channels (confirm) and docs/confirms; channels with consumers are left out"
  - text: a mirror that returns gets only new messages
    run: rabbitmqctl list_policies
    setting: ha-sync-mode
    expect: [manual, absent]
    other: [automatic]
    effect: with manual, the older messages are lost if the other nodes fail after a mirror has returned
    source: "rabbitmq/rabbitmq-website versioned_docs/version-3.13/ha (ha-sync-mode: manual is the default)"
  - text: both sides of a partition continue
    run: rabbitmqctl environment
    setting: cluster_partition_handling
    expect: [ignore, autoheal]
    other: [pause_minority]
    else: {partial: pause}
    effect: with pause_minority, nodes stop that can reach only some of the others
    source: "rabbitmq/rabbitmq-website docs/partitions.md (ignore)"
  - text: a silent node is noticed after 75 s
    run: rabbitmqctl environment
    setting: net_ticktime
    expect: ["60"]
    other: ["600"]
    else: {detect: $($value * 5 / 4)s}
    effect: the pause is longer or shorter
    source: "rabbitmq/rabbitmq-website docs/nettick.md (60)"
role_names: {mirror: voter}
write: any
read: any
ack: insync
failover: none
catch_up: $sync_mode
unclean: failure
fencing: none
restart: all
handover: announced
detect: 75s                       # at most 5/4 of net_ticktime, 60 s
elect: 1s                         # assumed
repair: none
offers:
  source: "RabbitMQ documentation, classic queue mirroring and quorum queues"
  see: the RabbitMQ documentation
  changes:
    - set: {system: rabbitmq-quorum, version: "3.13"}
      against: [loss, lag]
      how: declare the queues again as quorum queues
      cost: queues stop without a majority
    - set: {x-queue-type: quorum}
      against: [outage, loss]
      how: declare the queues again as quorum queues
      cost: queues stop without a majority
      for: [rabbitmq, rabbit]
    - set: {ha-sync-mode: automatic}
      against: [loss]
      how: set ha-sync-mode to automatic in the policy
      cost: a queue blocks while a mirror synchronizes
