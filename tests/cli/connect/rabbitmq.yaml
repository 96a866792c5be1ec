- anchors:
    - &list-queues
      tool: rabbitmqctl
      words: list_queues
      out: |
        Timeout: 60.0 seconds ...
        Listing queues for vhost / ...
        name	type	leader	members	online	pid
        jobs	quorum	rabbit@mq1	[rabbit@mq1, rabbit@mq2, rabbit@mq3]	[rabbit@mq1, rabbit@mq2, rabbit@mq3]	<rabbit@mq1.1770000000.900.0>
    - &cluster-status
      tool: rabbitmqctl
      words: cluster_status
      out:
        disk_nodes: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
        ram_nodes: []
        running_nodes: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
        partitions: {}
    - &shop
      tool: rabbitmqctl
      words: shop
      out: |
        Timeout: 60.0 seconds ...
        Listing queues for vhost shop ...
        name	type	leader	members	online	pid
        orders	quorum	rabbit@mq1	[rabbit@mq1, rabbit@mq2, rabbit@mq3]	[rabbit@mq1, rabbit@mq2]	<rabbit@mq1.1770000000.900.0>
    - &p
      tool: rabbitmqctl
      words: '-p / '
      out: |
        Timeout: 60.0 seconds ...
        Listing queues for vhost / ...
        name	type	leader	members	online	pid
        jobs	quorum	rabbit@mq1	[rabbit@mq1, rabbit@mq2, rabbit@mq3]	[rabbit@mq1, rabbit@mq2, rabbit@mq3]	<rabbit@mq1.1770000000.900.0>

- name: rabbitmq-healthy
  why: all are online
  tools: [*list-queues, *cluster-status]
  run: can drain rabbit@mq2 --connect rabbitmq
  exit: 0
  text: ['(?m)^yes:']

- name: rabbitmq-other-vhost
  why: orders of the virtual host shop has two members online
  tools:
    - tool: rabbitmqctl
      words: list_vhosts
      out: |
        Listing vhosts ...
        name
        /
        shop
    - *shop
    - *list-queues
    - *cluster-status
  run: can drain rabbit@mq2 --connect rabbitmq
  exit: [1, 3]
  text: ['(?m)^no:']

- name: rabbitmq-default-vhost-empty
  why: all queues are in shop
  tools:
    - tool: rabbitmqctl
      words: list_vhosts
      out: |
        Listing vhosts ...
        name
        /
        shop
    - *shop
    - tool: rabbitmqctl
      words: list_queues
      out: |
        Timeout: 60.0 seconds ...
        Listing queues for vhost / ...
    - *cluster-status
  run: can drain rabbit@mq2 --connect rabbitmq
  exit: [1, 3]
  text: ['(?m)^no:']

- name: rabbitmq-list-times-out
  why: the list ends after one queue, and the tool fails
  tools:
    - tool: rabbitmqctl
      words: list_queues
      out: |
        Timeout: 60.0 seconds ...
        Listing queues for vhost / ...
        name	type	leader	members	online	pid
        jobs	quorum	rabbit@mq1	[rabbit@mq1, rabbit@mq2, rabbit@mq3]	[rabbit@mq1, rabbit@mq2, rabbit@mq3]	<rabbit@mq1.1770000000.900.0>
      err: |
        Error: operation list_queues timed out
      status: 75
    - *cluster-status
  run: can drain rabbit@mq2 --connect rabbitmq
  exit: [1, 3]
  text: ['(?m)^no:']

- name: rabbitmq-all-vhosts
  why: each is read, and one has no queues
  tools:
    - tool: rabbitmqctl
      words: list_vhosts
      out: |
        Listing vhosts ...
        name
        empty
        /
        shop
    - *p
    - tool: rabbitmqctl
      words: '-p empty '
      out: |
        Timeout: 60.0 seconds ...
        Listing queues for vhost empty ...
    - tool: rabbitmqctl
      words: '-p shop '
      out: |
        Timeout: 60.0 seconds ...
        Listing queues for vhost shop ...
        name	type	leader	members	online	pid
        jobs	quorum	rabbit@mq1	[rabbit@mq1, rabbit@mq2, rabbit@mq3]	[rabbit@mq1, rabbit@mq2, rabbit@mq3]	<rabbit@mq1.1770000000.900.0>
    - *cluster-status
  run: can drain rabbit@mq2 --connect rabbitmq
  exit: 0
  text: ['(?m)^yes:']
  not_text: [virtual host]

- name: rabbitmq-second-vhost-fails
  why: its queues are unknown
  tools:
    - tool: rabbitmqctl
      words: list_vhosts
      out: |
        Listing vhosts ...
        name
        /
        shop
    - *p
    - {tool: rabbitmqctl, words: shop, err: "Error: timeout\n", status: 75}
    - *cluster-status
  run: can drain rabbit@mq2 --connect rabbitmq
  exit: [1, 3]
  text: ['(?m)^no:']

- name: rabbitmq-vhost-with-odd-name
  why: a name with a space isn't passed to a command
  tools:
    - tool: rabbitmqctl
      words: list_vhosts
      out: |
        Listing vhosts ...
        name
        /
        my shop
    - *p
    - *cluster-status
  run: can drain rabbit@mq2 --connect rabbitmq
  exit: [1, 3]
  text: ["'my shop'"]

- name: rabbitmq-vhost-is-chosen
  why: the user's option replaces the list
  tools:
    - tool: rabbitmqctl
      words: list_vhosts
      out: |
        Listing vhosts ...
        name
        /
        shop
    - tool: rabbitmqctl
      words: -p shop list_queues name
      out: |
        Timeout: 60.0 seconds ...
        Listing queues for vhost shop ...
        name	type	leader	members	online	pid
        jobs	quorum	rabbit@mq1	[rabbit@mq1, rabbit@mq2, rabbit@mq3]	[rabbit@mq1, rabbit@mq2, rabbit@mq3]	<rabbit@mq1.1770000000.900.0>
    - *cluster-status
  run: connect rabbitmq --once -- -p shop
  exit: 1
  text: ['(?m)^failed:']
  not_text: ['running: rabbitmqctl list_vhosts']
