- name: import-rabbitmq
  fixture: import-rabbitmq
  steps:
    # quorum queues, a stream, a classic queue, one that ends with its client; a node without queues
    - run: import queues.json nodes.json
      exit: 0
      stdout: |
        # faultline import queues.json nodes.json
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
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              orders: [rabbit@mq2, rabbit@mq1, rabbit@mq3]
              shop:orders: [rabbit@mq1, rabbit@mq2]
          streams:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              shop:clicks: [rabbit@mq1, rabbit@mq3]

        scenarios:
          as-found:                           # down at the time of the export
            - "kill rabbit@mq3"

        doubts:                               # what the exports leave unknown; remove what you have resolved
          rabbitmq-skipped:
            text: "1 queue ends with its node or its clients: skipped"
            reading: none
          rabbitmq-vhosts:
            text: virtual hosts for which the user has no permissions are missing, if there are any
            reading: none
            run: rabbitmqctl list_vhosts
          rabbitmq-metadata:
            text: the metadata store of RabbitMQ needs 3 of its 4 nodes, unless it is Mnesia
            reading: more
            run: "rabbitmqctl list_feature_flags   # khepri_db"
      stderr: |
        queues.json: RabbitMQ, /api/queues: 4 shards, 3 machines
        nodes.json: RabbitMQ, rabbitmqctl cluster_status: 1 more machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: rabbit@mq3 was down when the export was made; scenario 'as-found' starts with it down (queues.json:1)
        note: 1 queue ends with its node or its clients: skipped (queues.json:5)
    - run: import queues.json --only "orders*"
      exit: 0
      stdout: |
        # faultline import queues.json --only 'orders*'
        faultline: 1
        title: RabbitMQ, from queues.json
        levels: [node]

        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]

        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              orders: [rabbit@mq2, rabbit@mq1, rabbit@mq3]

        scenarios:
          as-found:                           # down at the time of the export
            - "kill rabbit@mq3"

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-rabbit@mq3:
            text: "only the queues say that rabbit@mq3 is down: none runs there"
            reading: state
            machines: [rabbit@mq3]
            run: rabbitmqctl cluster_status --formatter json
          rabbitmq-skipped:
            text: "1 queue ends with its node or its clients: skipped"
            reading: none
          rabbitmq-vhosts:
            text: virtual hosts for which the user has no permissions are missing, if there are any
            reading: none
            run: rabbitmqctl list_vhosts
      stderr: |
        queues.json: RabbitMQ, /api/queues: 4 shards, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: rabbit@mq3 was down when the export was made; scenario 'as-found' starts with it down (queues.json:1)
        note: 1 queue ends with its node or its clients: skipped (queues.json:5)
    - run: import page.json
      exit: 0
      stdout: |
        # faultline import page.json
        faultline: 1
        title: RabbitMQ, from page.json
        levels: [node]

        topology: [rabbit@mq1]

        services:                             # no default requirement: no level has three domains
          queues:
            system: rabbitmq-quorum
            shards:
              orders: [rabbit@mq1]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          rabbitmq-vhosts:
            text: virtual hosts for which the user has no permissions are missing, if there are any
            reading: none
            run: rabbitmqctl list_vhosts
          rabbitmq-pages:
            text: page.json is one page of the queues
            reading: more
            run: curl -sS -u USER:PASSWORD http://HOST:15672/api/queues
      stderr: |
        page.json: RabbitMQ, /api/queues: 1 shard, 1 machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: this is only one page of the queue list: import all pages together (page.json:1)
    - run: import table.txt
      exit: 0
      stdout: |
        # faultline import table.txt
        faultline: 1
        title: RabbitMQ, from table.txt
        levels: [node]

        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]

        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              shop:orders: [rabbit@mq2, rabbit@mq1, rabbit@mq3]

        scenarios:
          as-found:                           # down at the time of the export
            - "kill rabbit@mq3"

        doubts:                               # what the exports leave unknown; remove what you have resolved
          state-rabbit@mq3:
            text: "only the queues say that rabbit@mq3 is down: none runs there"
            reading: state
            machines: [rabbit@mq3]
            run: rabbitmqctl cluster_status --formatter json
          rabbitmq-classic:
            text: table.txt lacks the nodes of some classic queues
            reading: more
            run: curl -sS -u USER:PASSWORD http://HOST:15672/api/queues
          rabbitmq-vhosts:
            text: no output shows which virtual hosts there are besides 'shop'
            reading: more
            run: rabbitmqctl list_vhosts
      stderr: |
        table.txt: RabbitMQ, rabbitmqctl list_queues: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: rabbit@mq3 was down when the export was made; scenario 'as-found' starts with it down (table.txt:4)
        warning: 1 classic queue is listed without its node: skipped; /api/queues has the nodes (table.txt:5)
        warning: no output shows which virtual hosts there are besides 'shop' (table.txt:1)
    - run: import quorum.txt
      exit: 1
      stderr: |
        quorum.txt:1:1: error[FL091] this doesn't have the members of all queues: run 'rabbitmqctl list_queues name type leader members online'
          |
        1 | Status of quorum queue orders on node rabbit@mq1 ...
          | ^
          = fix: 'faultline import --how rabbitmq' shows what to run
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
      stderr: |
        boxes.txt:5:1: error[FL091] this table joins the names of members: run 'rabbitmqctl list_queues name type leader members online --formatter json'
          |
        5 | │ jobs │ quorum  │ rabbit@m1 │ rabbit@m1rabbit@m2 │ rabbit@m1rabbit@m2 │
          | ^~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
    # what the export lacks is said once
    - run: can refer.yaml drain rabbit@mq3
      exit: 1
      stdout: |
        no: can't tell whether rabbit@mq3 can be drained.

          Service               Quorum         Then      In doubt
          streams               1 up, needs 2  DOWN      yes
          queues, queue orders  2 up, needs 2  no spare  -

          unknown:   only the queues say that rabbit@mq3 is down: none runs there
          risk:      if rabbit@mq3 is up, streams would stop
          find out:  run: rabbitmqctl cluster_status --formatter json
                     or, if you know better, add: --assume state-rabbit@mq3
    # three virtual hosts: one has no queues, and those of another are missing
    - run: import vhosts.txt
      exit: 0
      stdout: |
        # faultline import vhosts.txt
        faultline: 1
        title: RabbitMQ, from vhosts.txt
        levels: [node]

        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]

        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              shop:jobs: [rabbit@mq1, rabbit@mq2, rabbit@mq3]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          rabbitmq-vhosts:
            text: no output has the queues of the virtual host 'mail'
            reading: more
            run: rabbitmqctl list_queues -p VHOST name type leader members online pid
      stderr: |
        vhosts.txt: RabbitMQ, rabbitmqctl list_vhosts and rabbitmqctl list_queues: 1 shard, 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        warning: no output has the queues of the virtual host 'mail' (vhosts.txt:1)

- name: import-rabbitmq-nodes
  fixture: import-rabbitmq-nodes
  steps:
    # the nodes as text, with a partition
    - run: import status.txt
      exit: 0
      stdout: |
        # faultline import status.txt
        faultline: 1
        title: RabbitMQ, from status.txt
        levels: [node]

        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]

        scenarios:
          as-found:                           # down at the time of the export
            - "kill rabbit@mq3"

        doubts:                               # what the exports leave unknown; remove what you have resolved
          rabbitmq-metadata:
            text: the metadata store of RabbitMQ needs 2 of its 3 nodes, unless it is Mnesia
            reading: more
            run: "rabbitmqctl list_feature_flags   # khepri_db"
      stderr: |
        status.txt: RabbitMQ, rabbitmqctl cluster_status: 3 machines
        note: rabbit@mq3 was down when the export was made; scenario 'as-found' starts with it down (status.txt:11)
        note: 1 node can't reach others, so the network is partitioned: nodes on the other side count as down (status.txt:33)
    - run: import api.json
      exit: 0
      stdout: |
        # faultline import api.json
        faultline: 1
        title: RabbitMQ, from api.json
        levels: [node]

        topology: [rabbit@mq1, rabbit@mq3]

        scenarios:
          as-found:                           # down at the time of the export
            - "kill rabbit@mq3"

        doubts:                               # what the exports leave unknown; remove what you have resolved
          rabbitmq-metadata:
            text: the metadata store of RabbitMQ needs 2 of its 2 nodes, unless it is Mnesia
            reading: more
            run: "rabbitmqctl list_feature_flags   # khepri_db"
      stderr: |
        api.json: RabbitMQ, /api/nodes: 2 machines
        note: rabbit@mq3 was down when the export was made; scenario 'as-found' starts with it down (api.json:2)
    # a queue whose members are not known
    - run: import pretty.txt api.json
      exit: 0
      stdout: |
        # faultline import pretty.txt api.json
        faultline: 1
        title: RabbitMQ, from pretty.txt and api.json
        levels: [node]

        topology: [rabbit@mq1, rabbit@mq2, rabbit@mq3]

        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [node], reads: [node], data: [node]} # default requirement
            shards:
              "new carts": [rabbit@mq1, rabbit@mq2, rabbit@mq3]
              orders: [rabbit@mq2, rabbit@mq1, rabbit@mq3]

        scenarios:
          as-found:                           # down at the time of the export
            - "kill rabbit@mq3"

        doubts:                               # what the exports leave unknown; remove what you have resolved
          rabbitmq-members:
            text: pretty.txt lacks the members of some queues
            reading: more
            run: curl -sS -u USER:PASSWORD http://HOST:15672/api/queues
          rabbitmq-vhosts:
            text: virtual hosts other than '/' are missing, if there are any
            reading: none
            run: rabbitmqctl list_vhosts
          rabbitmq-metadata:
            text: the metadata store of RabbitMQ needs 2 of its 2 nodes, unless it is Mnesia
            reading: more
            run: "rabbitmqctl list_feature_flags   # khepri_db"
      stderr: |
        pretty.txt: RabbitMQ, rabbitmqctl list_queues: 2 shards, 3 machines
        api.json: RabbitMQ, /api/nodes: no more machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: rabbit@mq3 was down when the export was made; scenario 'as-found' starts with it down (pretty.txt:5)
        warning: 1 queue is listed without its members, perhaps because they are down: skipped (pretty.txt:9)
    - run: import counts.txt
      exit: 1
      stderr: |
        counts.txt:1:1: error[FL091] this doesn't have the members of all queues: run 'rabbitmqctl list_queues name type leader members online'
          |
        1 | Timeout: 60.0 seconds ...
          | ^~~~~~~~~~~~~~~~~~~~~~~~~

- name: import-real-rabbitmq-one-down
  why: r3 was killed
  fixture: import-real-rabbitmq-one-down
  steps:
    - run: import api-queues.json api-nodes.json
      exit: 0
      stdout: |
        # faultline import api-queues.json api-nodes.json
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
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            shards:
              quorum: [r1@localhost, r2@localhost, r3@localhost]

        scenarios:
          as-found:                           # down at the time of the export
            - "kill r3@localhost"

        doubts:                               # what the exports leave unknown; remove what you have resolved
          rabbitmq-skipped:
            text: "1 classic queue has mirrors, which RabbitMQ 4.0 removed: skipped"
            reading: none
          rabbitmq-vhosts:
            text: virtual hosts for which the user has no permissions are missing, if there are any
            reading: none
            run: rabbitmqctl list_vhosts
      stderr: |
        api-queues.json: RabbitMQ, /api/queues: 2 shards, 3 machines
        api-nodes.json: RabbitMQ, /api/nodes: no more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: r3@localhost was down when the export was made; scenario 'as-found' starts with it down (api-queues.json:1)
        note: 1 classic queue has mirrors, which RabbitMQ 4.0 removed: skipped (api-queues.json:1)
    - run: import list_queues.table
      exit: 0
      stdout: |
        # faultline import list_queues.table
        faultline: 1
        title: RabbitMQ, from list_queues.table
        levels: [host, member]

        topology:
          localhost: [r1@localhost, r2@localhost, r3@localhost]

        services:
          queues:
            system: rabbitmq-quorum
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            shards:
              quorum: [r1@localhost, r2@localhost, r3@localhost]

        scenarios:
          as-found:                           # down at the time of the export
            - "kill r3@localhost"

        doubts:                               # what the exports leave unknown; remove what you have resolved
          rabbitmq-classic:
            text: list_queues.table lacks the nodes of some classic queues
            reading: more
            run: curl -sS -u USER:PASSWORD http://HOST:15672/api/queues
          state-r3@localhost:
            text: "only the queues say that r3@localhost is down: none runs there"
            reading: state
            machines: [r3@localhost]
            run: rabbitmqctl cluster_status --formatter json
          rabbitmq-vhosts:
            text: virtual hosts other than '/' are missing, if there are any
            reading: none
            run: rabbitmqctl list_vhosts
      stderr: |
        list_queues.table: RabbitMQ, rabbitmqctl list_queues: 1 shard, 3 machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: r3@localhost was down when the export was made; scenario 'as-found' starts with it down (list_queues.table:6)
        warning: 2 classic queues are listed without their nodes: skipped; /api/queues has the nodes (list_queues.table:4)

- name: import-real-rabbitmq-up
  fixture: import-real-rabbitmq-up
  steps:
    - run: import api-queues.json cluster_status.json
      exit: 0
      stdout: |
        # faultline import api-queues.json cluster_status.json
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
            survive: {writes: [member], reads: [member], data: [member]} # default requirement
            shards:
              quorum: [r1@localhost, r2@localhost, r3@localhost]

        doubts:                               # what the exports leave unknown; remove what you have resolved
          rabbitmq-skipped:
            text: "1 classic queue has mirrors, which RabbitMQ 4.0 removed: skipped"
            reading: none
          rabbitmq-vhosts:
            text: virtual hosts for which the user has no permissions are missing, if there are any
            reading: none
            run: rabbitmqctl list_vhosts
      stderr: |
        api-queues.json: RabbitMQ, /api/queues: 2 shards, 3 machines
        cluster_status.json: RabbitMQ, rabbitmqctl cluster_status: no more machines
        note: no export has locations, so all hosts are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: 1 classic queue has mirrors, which RabbitMQ 4.0 removed: skipped (api-queues.json:1)
    # the names of members have no separator
    - run: import list_queues.pretty_table
      exit: 1
      stderr: |
        list_queues.pretty_table:1:1: error[FL091] this table joins the names of members: run 'rabbitmqctl list_queues name type leader members online --formatter json'
          |
        1 | Timeout: 60.0 seconds ...
          | ^~~~~~~~~~~~~~~~~~~~~~~~~
    - run: import list_queues-plain.txt
      exit: 1
      stderr: |
        list_queues-plain.txt:1:1: error[FL091] this doesn't have the members of all queues: run 'rabbitmqctl list_queues name type leader members online'
          |
        1 | Timeout: 60.0 seconds ...
          | ^~~~~~~~~~~~~~~~~~~~~~~~~
    - run: import quorum_status.txt
      exit: 1
      stderr: |
        quorum_status.txt:1:1: error[FL091] this doesn't have the members of all queues: run 'rabbitmqctl list_queues name type leader members online'
          |
        1 | Status of quorum queue quorum on node r1@localhost ...
          | ^
          = fix: 'faultline import --how rabbitmq' shows what to run
