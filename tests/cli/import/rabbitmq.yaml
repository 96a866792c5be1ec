- name: import-rabbitmq
  fixture: import-rabbitmq
  steps:
    # quorum queues, a stream, a classic queue, one that ends with its client; a node without queues
    - run: import queues.json nodes.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: RabbitMQ, from queues.json and nodes.json
        levels: [node]
        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3, rabbit@mq4]
        services:
          classic-queues:
            system: primary-backup
            shards:
              mails: [rabbit@mq1]
          queues:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]}
            shards:
              orders: [rabbit@mq2, rabbit@mq1, rabbit@mq3]
              shop:orders: [rabbit@mq1, rabbit@mq2]
          streams:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]}
            shards:
              shop:clicks: [rabbit@mq1, rabbit@mq3]
        scenarios:
          as-found:
            - "kill rabbit@mq3"
        doubts:
          rabbitmq-skipped:
            reading: none
          rabbitmq-vhosts:
            reading: none
            run: rabbitmqctl list_vhosts
          rabbitmq-metadata:
            reading: more
            run: "rabbitmqctl list_feature_flags
      mentions: |
        4 3 | 1 | rabbit mq3 as-found 1 | 1 5 | 1 | 3 4
      says: |
        nodes.json: RabbitMQ, rabbitmqctl cluster_status: 1 more machine
        note: 1 queue ends with its node or its clients: skipped (queues.json:5)
        text: "1 queue ends with its node or its clients: skipped"
        text: virtual hosts for which the user has no permissions are missing, if there are any
    - run: import queues.json --only "orders*"
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: RabbitMQ, from queues.json
        levels: [node]
        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]}
            shards:
              orders: [rabbit@mq2, rabbit@mq1, rabbit@mq3]
        scenarios:
          as-found:
            - "kill rabbit@mq3"
        doubts:
          state-rabbit@mq3:
            reading: state
            machines: [rabbit@mq3]
            run: rabbitmqctl cluster_status --formatter json
          rabbitmq-skipped:
            reading: none
          rabbitmq-vhosts:
            reading: none
            run: rabbitmqctl list_vhosts
      mentions: |
        4 3 | rabbit mq3 as-found 1 | 1 5 | rabbit mq3 | 1
      says: |
        text: "only the queues say that rabbit@mq3 is down: none runs there"
    - run: import page.json
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: RabbitMQ, from page.json
        levels: [node]
        topology: [rabbit@mq1]
        services:
          queues:
            system: rabbitmq-quorum
            shards:
              orders: [rabbit@mq1]
        doubts:
          rabbitmq-vhosts:
            reading: none
            run: rabbitmqctl list_vhosts
          rabbitmq-pages:
            reading: more
            run: curl -sS -u USER:PASSWORD http://HOST:15672/api/queues
      mentions: |
        1 1 | 1
      says: |
        page.json: RabbitMQ, /api/queues: 1 shard, 1 machine
        warning: this is only one page of the queue list: import all pages together (page.json:1)
    - run: import table.txt
      exit: 0
      facts: |
        printed: note*2 warning*2
        faultline: 1
        title: RabbitMQ, from table.txt
        levels: [node]
        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]}
            shards:
              shop:orders: [rabbit@mq2, rabbit@mq1, rabbit@mq3]
        scenarios:
          as-found:
            - "kill rabbit@mq3"
        doubts:
          state-rabbit@mq3:
            reading: state
            machines: [rabbit@mq3]
            run: rabbitmqctl cluster_status --formatter json
          rabbitmq-classic:
            reading: more
            run: curl -sS -u USER:PASSWORD http://HOST:15672/api/queues
          rabbitmq-vhosts:
            reading: more
            run: rabbitmqctl list_vhosts
      mentions: |
        1 3 | rabbit mq3 as-found 4 | 1 5 | shop 1 | rabbit mq3 | shop
      says: |
        table.txt: RabbitMQ, rabbitmqctl list_queues: 1 shard, 3 machines
        warning: 1 classic queue is listed without its node: skipped; /api/queues has the nodes (table.txt:5)
        warning: no output shows which virtual hosts there are besides 'shop' (table.txt:1)
        text: table.txt lacks the nodes of some classic queues
    - run: import quorum.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        this doesn't have the members of all queues: run 'rabbitmqctl list_queues name type leader members online'
    - run: import --how rabbitmq
      exit: 0
      stdout: |
        curl -sS -u USER:PASSWORD http://HOST:15672/api/queues > queues.json
        curl -sS -u USER:PASSWORD http://HOST:15672/api/nodes > nodes.json
        faultline import queues.json nodes.json -o cluster.yaml

        nodes.json adds nodes without queues, and which nodes were down. Or, on a node, with the second command for each
        virtual host:
          rabbitmqctl list_vhosts > vhosts.txt
          rabbitmqctl list_queues -p / name type leader members online pid >> queues.txt
          rabbitmqctl cluster_status --formatter json > nodes.json
        A classic queue loses its messages with its node. A network partition is reported, but changes no result.

        Not imported: mirrors of classic queues, temporary queues, and locations.

        Assumed settings, to save as another file for the import:
          (set -x; :
          rabbitmqctl -q list_channels consumer_count confirm | awk '$1 == 0 {print "publisher_confirms", $2}'
          rabbitmqctl list_policies
          rabbitmqctl environment
          echo version $(rabbitmqctl version)
          ) > settings.txt 2>&1
    # a table that was copied from a terminal, and has no separator between members
    - run: import boxes.txt
      exit: 1
      facts: |
        printed: error[FL091]
      says: |
        this table joins the names of members: run 'rabbitmqctl list_queues name type leader members online --formatter json'
    # what the export lacks is said once
    - run: can refer.yaml drain rabbit@mq3
      exit: 1
      facts: |
        verdict: no
        now={down=/rabbit@mq3 writes=1 reads=1 data=0 next={writes={groups=2 domain=/rabbit@mq1} reads={groups=2 domain=/rabbit@mq1} data={groups=1 domain=/rabbit@mq1}}}
            answer=unknown
        doubts: id=state-rabbit@mq3 reading=state run="rabbitmqctl cluster_status --formatter json" decides=true
        doubts: id=rabbitmq-skipped reading=none
        doubts: id=left-out-5 reading=none
      mentions: |
        streams 1 2 | 2 2 | rabbit mq3 | rabbit mq3 streams | mq3
      says: |
        queues, queue orders
        if rabbit@mq3 is up, streams would stop
    # three virtual hosts: one has no queues, and those of another are missing
    - run: import vhosts.txt
      exit: 0
      facts: |
        printed: note warning
        faultline: 1
        title: RabbitMQ, from vhosts.txt
        levels: [node]
        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]}
            shards:
              shop:jobs: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
        doubts:
          rabbitmq-vhosts:
            reading: more
            run: rabbitmqctl list_queues -p VHOST name type leader members online pid
      mentions: |
        1 3 | mail 1 | mail
      says: |
        vhosts.txt: RabbitMQ, rabbitmqctl list_vhosts and rabbitmqctl list_queues: 1 shard, 3 machines
        warning: no output has the queues of the virtual host 'mail' (vhosts.txt:1)

- name: import-rabbitmq-nodes
  fixture: import-rabbitmq-nodes
  steps:
    # the nodes as text, with a partition
    - run: import status.txt
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: RabbitMQ, from status.txt
        levels: [node]
        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
        scenarios:
          as-found:
            - "kill rabbit@mq3"
        doubts:
          rabbitmq-metadata:
            reading: more
            run: "rabbitmqctl list_feature_flags
      mentions: |
        3 | rabbit mq3 as-found 11 | 1 33 | 2 3
      says: |
        status.txt: RabbitMQ, rabbitmqctl cluster_status: 3 machines
        note: 1 node can't reach others, so the network is partitioned: nodes on the other side count as down (status.txt:33)
    - run: import api.json
      exit: 0
      facts: |
        printed: note
        faultline: 1
        title: RabbitMQ, from api.json
        levels: [node]
        topology: [rabbit@mq1, rabbit@mq3]
        scenarios:
          as-found:
            - "kill rabbit@mq3"
        doubts:
          rabbitmq-metadata:
            reading: more
            run: "rabbitmqctl list_feature_flags
      mentions: |
        2 | rabbit mq3 as-found 2 | 2 2
    # a queue whose members are not known
    - run: import pretty.txt api.json
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: RabbitMQ, from pretty.txt and api.json
        levels: [node]
        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]
        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]}
            shards:
              "new carts": [rabbit@mq1, rabbit@mq2, rabbit@mq3]
              orders: [rabbit@mq2, rabbit@mq1, rabbit@mq3]
        scenarios:
          as-found:
            - "kill rabbit@mq3"
        doubts:
          rabbitmq-members:
            reading: more
            run: curl -sS -u USER:PASSWORD http://HOST:15672/api/queues
          rabbitmq-vhosts:
            reading: none
            run: rabbitmqctl list_vhosts
          rabbitmq-metadata:
            reading: more
            run: "rabbitmqctl list_feature_flags
      mentions: |
        2 3 | rabbit mq3 as-found 5 | 1 9 | 2 2
      says: |
        pretty.txt: RabbitMQ, rabbitmqctl list_queues: 2 shards, 3 machines
        warning: 1 queue is listed without its members, perhaps because they are down: skipped (pretty.txt:9)
        text: pretty.txt lacks the members of some queues
    - run: import counts.txt
      exit: 1
      facts: |
        printed: error[FL091]

- name: import-real-rabbitmq-one-down
  why: r3 was killed
  fixture: import-real-rabbitmq-one-down
  steps:
    - run: import api-queues.json api-nodes.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: RabbitMQ, from api-queues.json and api-nodes.json
        levels: [host, member]
        topology:
          localhost: [r1@localhost, r2@localhost, r3@localhost]
        services:
          classic-queues:
            system: primary-backup
            shards:
              classic: [r1@localhost]
          queues:
            system: rabbitmq-quorum
            survive: {writes: [member], reads: [member], data: [member]}
            shards:
              quorum: [r1@localhost, r2@localhost, r3@localhost]
        scenarios:
          as-found:
            - "kill r3@localhost"
        doubts:
          rabbitmq-skipped:
            reading: none
          rabbitmq-vhosts:
            reading: none
            run: rabbitmqctl list_vhosts
      mentions: |
        2 3 | r3 as-found 1 | 1 4.0 1 | 1 4.0
      says: |
        note: 1 classic queue has mirrors, which RabbitMQ 4.0 removed: skipped (api-queues.json:1)
        text: "1 classic queue has mirrors, which RabbitMQ 4.0 removed: skipped"
    - run: import list_queues.table
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: RabbitMQ, from list_queues.table
        levels: [host, member]
        topology:
          localhost: [r1@localhost, r2@localhost, r3@localhost]
        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [member], reads: [member], data: [member]}
            shards:
              quorum: [r1@localhost, r2@localhost, r3@localhost]
        scenarios:
          as-found:
            - "kill r3@localhost"
        doubts:
          rabbitmq-classic:
            reading: more
            run: curl -sS -u USER:PASSWORD http://HOST:15672/api/queues
          state-r3@localhost:
            reading: state
            machines: [r3@localhost]
            run: rabbitmqctl cluster_status --formatter json
          rabbitmq-vhosts:
            reading: none
            run: rabbitmqctl list_vhosts
      mentions: |
        1 3 | r3 localhost as-found 6 | 2 4 | r3 localhost
      says: |
        warning: 2 classic queues are listed without their nodes: skipped; /api/queues has the nodes (list_queues.table:4)

- name: import-real-rabbitmq-up
  fixture: import-real-rabbitmq-up
  steps:
    - run: import api-queues.json cluster_status.json
      exit: 0
      facts: |
        printed: note*2
        faultline: 1
        title: RabbitMQ, from api-queues.json and cluster_status.json
        levels: [host, member]
        topology:
          localhost: [r1@localhost, r2@localhost, r3@localhost]
        services:
          classic-queues:
            system: primary-backup
            shards:
              classic: [r1@localhost]
          queues:
            system: rabbitmq-quorum
            survive: {writes: [member], reads: [member], data: [member]}
            shards:
              quorum: [r1@localhost, r2@localhost, r3@localhost]
        doubts:
          rabbitmq-skipped:
            reading: none
          rabbitmq-vhosts:
            reading: none
            run: rabbitmqctl list_vhosts
      mentions: |
        2 3 | 1 4.0 1 | 1 4.0
      says: |
        cluster_status.json: RabbitMQ, rabbitmqctl cluster_status: no more machines
    # the names of members have no separator
    - run: import list_queues.pretty_table
      exit: 1
      facts: |
        printed: error[FL091]
    - run: import list_queues-plain.txt
      exit: 1
      facts: |
        printed: error[FL091]
    - run: import quorum_status.txt
      exit: 1
      facts: |
        printed: error[FL091]
