# Exports that were clipped, cut or pasted twice. tests/properties/exports/damaged_pastes.py tries all samples.

- name: damaged-kafka-settings
  why: A screen that clips the line of a topic hides min.insync.replicas, which is why broker-2 can't be drained.
  fixture: import-damaged
  steps:
    - run: can topics.txt drain broker-2 --format json
      exit: 1
      json: {answer: 'no'}
    - shell: |
        for width in 112 120 131 138 160 170; do
          expand topics.txt | cut -c 1-$width > clipped.txt
          faultline import clipped.txt | grep -q '^  kafka-cut:'
          not faultline can clipped.txt drain broker-2
          not faultline check clipped.txt --fail-on warning
        done

- name: damaged-kafka-lines-of-one-width
  why: Two topics have the same settings, but the one with the longer name has less of them.
  files:
    topics.txt: |
      Topic: a PartitionCount: 1 ReplicationFactor: 3 Configs: segment.bytes=10737418
        Topic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2
      Topic: bcd PartitionCount: 1 ReplicationFactor: 3 Configs: segment.bytes=107374
        Topic: bcd Partition: 0 Leader: 3 Replicas: 3,1,2 Isr: 3,1,2
  run: can topics.txt drain broker-2 --format json
  exit: 1
  json: {answer: unknown}

- name: damaged-kafka-line-fills-a-screen
  why: A line that is exactly as wide as a usual terminal can be clipped inside of a value.
  shell: |
    clip() { # WIDTH
      printf 'Topic: a PartitionCount: 1 ReplicationFactor: 3 Configs: segment.bytes=1%0200d\n' 0 | cut -c "1-$1"
      echo '  Topic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3'
    }
    for width in 80 100 120 132 160; do
      clip $width | faultline import - | grep -q '^  kafka-cut:'
      clip $((width + 1)) | faultline import - > whole.yaml
      not grep -q '^  kafka-cut:' whole.yaml
    done

- name: damaged-kafka-partitions
  why: A repeated line doesn't make up for a missing one, and two lines of a topic must agree.
  fixture: import-damaged
  steps:
    - shell: |
        sed '5d; 4p' topics.txt > missing.txt
        sed '3{p;s/replicas=2/replicas=1/}' topics.txt > changed.txt
        cat topics.txt topics.txt > twice.txt
        diff <(faultline import twice.txt | sed 1,3d) <(faultline import topics.txt | sed 1,3d)
    - run: check missing.txt --format json
      exit: 1
      codes: [FL092]
    - run: check changed.txt --format json
      exit: 1
      codes: [FL095]

- name: damaged-last-line
  why: data-3 has the only copy of users-0, which is in the last line.
  fixture: import-damaged
  steps:
    - shell: |
        for bytes in 2 3 6 8 10 17 20 36; do
          head -c -$bytes shards.txt > cut.txt
          not faultline can cut.txt drain data-3
        done
        head -c -1 shards.txt > whole.txt
        head -c -2 shards.txt > begins.txt
        sed '$s/data-3/other/' shards.txt | head -c -1 > address.txt
        sed '$s/10.0.4.3 data-3/10.0.4.4 other/' shards.txt | head -c -1 > new.txt
    - run: check begins.txt
      text: ["begins.txt:6:\\d+: warning\\[FL099\\] begins.txt seems to end in the middle of a line, after 'data-'"]
      not_text: [only the beginning]
      exit: 1
    - run: check address.txt --format json
      codes: [FL099]
    - run: can whole.txt drain data-1 --format json
      exit: 0
      json: {can: true}
    - run: can new.txt drain data-1 --format json
      exit: 0
      json: {can: true}

- name: damaged-names-of-nodes
  why: If all lines are clipped, the shards are on nodes that the list of nodes has under their whole names.
  fixture: import-damaged
  steps:
    - shell: cut -c 1-46 shards.txt > names.txt; cut -c 1-41 shards.txt > addresses.txt
    - run: can addresses.txt nodes.txt drain data-3 --format json
      exit: 1
      json: {answer: 'no'}
    - files:
        one.txt: "users 0 p STARTED 64 9.1kb 10.0.4.3 data-\n"
      run: can one.txt nodes.txt drain data-3 --format json
      exit: 1
      json: {answer: unknown}
    - run: check names.txt nodes.txt --format json
      exit: 1
      codes: [FL099]
      text: [have only the beginning of its name, the name of one at another address]
    - run: can names.txt nodes.txt drain data-3
      exit: 1

- name: damaged-names-end-at-a-dot
  why: >-
    Both outputs of one product have the same name for a node, so data-3 is a part of data-3.example.net, which has the only
    copy of a shard. A list of hosts can add the domain.
  fixture: import-damaged
  files:
    hosts.csv: |
      name,ip,rack
      data-1.example.net,10.0.4.1,r1
      data-2.example.net,10.0.4.2,r2
      data-3.example.net,10.0.4.3,r3
  steps:
    - shell: sed 's/data-[0-9]$/&.example.net/' shards.txt > whole.txt
    - run: can whole.txt nodes.txt drain data-3 --format json
      exit: 1
      json: {answer: unknown}
    - run: import shards.txt nodes.txt --topology hosts.csv
      exit: 0
      text: ['r3:']
      not_text: [only the beginning]

- name: damaged-overlapping-pastes
  why: Rows that are repeated in a run are the same members. db4 is unreachable, so no other vote can be spared.
  fixture: import-damaged
  steps:
    - shell: |
        (sed -n 1,4p group.txt; sed 1,2d group.txt) > overlap.txt
        diff <(faultline import overlap.txt | sed 1,3d) <(faultline import group.txt | sed 1,3d)
    - run: can overlap.txt drain db1 --format json
      exit: 1
      json: {answer: 'no'}
    - run: import overlap.txt
      text: ["2 replicas are listed again, and count only once"]

- name: damaged-rows-disagree
  why: Outputs from different times were appended to one file, without their headings.
  fixture: import-damaged
  steps:
    - shell: |
        (cat group.txt; sed -n '3s/SECONDARY/PRIMARY/p' group.txt) > leader.txt
        (cat group.txt; sed -n '5s/UNREACHABLE/ONLINE/p' group.txt) > state.txt
        (cat group.txt; sed -n '4s/ONLINE/RECOVERING/p' group.txt) > sync.txt
        (cat shards.txt; sed '2s/STARTED.*/UNASSIGNED/' shards.txt) > lost.txt
        (cat shards.txt; sed '2s/10.0.4.2 data-2/10.0.4.3 data-3/' shards.txt) > moved.txt
        (sed 5d group.txt; sed -n 2,3p group.txt) > fewer.txt
    - run: check leader.txt
      exit: 1
      text: ["FL095.* 'db2:3306' is listed twice in 'mysql', and leads in only one row"]
    - run: check state.txt
      exit: 1
      text: ["FL095.* is down in only one row"]
    - run: check sync.txt
      exit: 1
      text: ["FL095.* is in sync in only one row"]
    - run: check lost.txt --format json
      exit: 1
      codes: [FL095]
    - run: can moved.txt drain data-1 --format json
      exit: 1
      json: {answer: unknown}
    - run: can fewer.txt drain db2 --format json
      exit: 1
      json: {answer: unknown}

- name: damaged-is-not-a-second-replica
  why: A machine can have two replicas of a shard, if the export tells them apart.
  files:
    listed.csv: "shard,replicas\na,n1|n1|n2\na,n1|n1|n2\n"
    numbered.csv: "shard,replica,node\na,1,n1\na,2,n1\na,2,n1\na,3,n2\n"
    volumes.txt: |
      Volume Name: a
      Type: Replicate
      Status: Started
      Number of Bricks: 1 x 3 = 3
      Brick1: n1:/one
      Brick2: n1:/two
      Brick2: n1:/two
      Brick3: n2:/one
  shell: |
    for file in listed.csv numbered.csv volumes.txt; do
      faultline import $file | grep -qF '[n1, n1, n2]'
    done

- name: damaged-ring
  why: The heading of a ring has its last token, and 'nodetool status' counts the tokens of each node.
  fixture: import-damaged
  steps:
    - shell: |
        faultline import ring.txt status.txt keyspaces.txt > whole.yaml
        not grep -q cassandra-ranges whole.yaml
        sed '$d' ring.txt > last.txt
        faultline import last.txt keyspaces.txt | grep -q '^  cassandra-ranges:'
        sed '/^10.0.5.2/d' ring.txt > middle.txt
        sed 6d ring.txt > first.txt
        faultline import first.txt status.txt keyspaces.txt | grep -q '^  cassandra-ranges:'
    - run: can middle.txt status.txt keyspaces.txt drain 10.0.5.4 --format json
      exit: 1
      json: {answer: unknown}

- name: damaged-totals
  why: Each of these outputs says how many rows it has.
  fixture: import-damaged
  files:
    table.txt: " shard | replicas\n-------+---------\n a     | n1\n(2 rows)\n"
  shell: |
    sed '/broker 2 at/d' ../import-kafka-down/kcat.txt > brokers.txt
    sed 's/ 2 topics:/ 3 topics:/' ../import-kafka-down/kcat.txt > more-topics.txt
    (cat ../import-mysql-shell/vertical.txt | grep -v 'rows in set'; echo '9 rows in set (0.00 sec)') > records.txt
    for file in brokers.txt more-topics.txt table.txt records.txt; do
      faultline import $file | grep -Eq '^  [a-z]+-(count|table):'
    done

- name: damaged-records-without-values
  why: Only the keys of PostgreSQL's expanded output are left, so they look like the headings of a table.
  fixture: import-postgres
  steps:
    - shell: cut -c 1-13 receiver.txt > keys.txt
    - run: import keys.txt
      exit: 1
      text: ['error\[FL09']
