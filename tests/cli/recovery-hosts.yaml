- name: recovery-obeys-may-use
  why: No listed host survives, and the firewall is no place for a database. The actions still replay.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [pg1, pg2], b: [fw1, mail1, tape1]}
    services:
      db: {system: single, replicas: [pg1, {at: tape1, role: backup}], may_use: ["pg*"]}
  steps:
    - run: whatif FILE kill a
      exit: 0
      text: [restore the backup onto a new machine]
      not_text: [fw1|mail1]
    - run: revive FILE kill a
      exit: 0
      text: [restore db on a new machine .* 4 h 35 min]
      not_text: [fw1|mail1]
    - run: revive FILE kill pg1
      text: [restore db on pg2]
    - shell: |
        run 0 revive case.yaml kill a --format json
        says '"new_machines": 1'
        run 0 whatif case.yaml kill a then $(grep -o 'restore db on [a-z0-9/]*' "$out" | head -1) --format json
        says '"writes": "yes"'

- name: recovery-leaves-a-place-that-may-use-rules-out
  yaml: |
    faultline: 1
    levels: [region, host]
    topology: {east: [h1, h2, tape], west: [h3]}
    services:
      db: {system: single, replicas: [h1, {at: tape, role: backup}], may_use: [west]}
  run: revive FILE kill h1
  text: [restore db on h3]

- name: recovery-follows-host-families
  why: Their names give the other hosts other jobs.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [web1, web2, api1, api2, api3], b: [fw1, fw2, mail1, api4]}
    services:
      web: {system: stateless, replicas: [web1, web2]}
      api: {system: stateless, replicas: [api1, api2, api3], quorum: 3}
  run: revive FILE kill a
  exit: 0
  text: [redeploy web on a new machine, redeploy api on api4 and 2 new machines]
  not_text: [fw1|fw2|mail1]

- name: families-ignore-single-letters
  why: The letter is a zone's, although the file names its zones otherwise.
  yaml: |
    faultline: 1
    levels: [az, host]
    topology: {use1-az1: [couch-a0, couch-a2, kafka-a1, kafka-c1], use1-az2: [kafka-b1], use1-az4: [couch-a1]}
    services:
      zk: {system: zookeeper, replicas: [kafka-a1, kafka-b1, kafka-c1], survive: [az]}
  run: suggest FILE
  exit: 0
  text: [a new machine]
  not_text: [to couch-a1]
