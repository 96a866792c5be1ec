- name: check-full-machines
  files:
    input.yaml: |
      faultline: 1
      levels: [rack, host]
      topology:
        r1: [h1, h2]
        r2: [h3, h4]
        r3: [h5, h6]
      domains:
        host: {capacity: 10TB, used: 7TB}
      services:
        vms: {system: ceph, survive: [host, rack], spread: {rack: 1}, groups: {a: [h1, h3, h5], b: [h1, h4, h6], c: [h2, h4, h5]}}
  steps:
    - run: check input.yaml
      exit: 0
      facts: |
        verdict: passed
        printed: note[FL313]
        files: file=input.yaml
          diagnostics: code=FL313 severity=note line=10 column=3 service=vms domains=/r1/h1
          diagnostics: code=FL420 severity=note line=10 column=3 service=vms
          services: name=vms groups=3 tolerance={writes={rack=1 host=1} reads={rack=1 host=1} data={rack=2 host=2}}
      mentions: |
        vms 2 3 h1 | 7TB | 90% | vms 32s
      says: |
        'vms' can't repair 2 of 3 placement groups if h1 fails
        the other machines have no room for 7 TB
        ceph fills no machine above 90%
        add machines, or remove data
    - run: whatif --verbose input.yaml kill h1 then repair then kill h2 then repair
      exit: 0
      facts: |
        killed=/r1/h1,/r1/h2 leaders={votes=0}
        services: name=vms status=at-risk
        repair: fullest={domain=/r2/h3 before=0.7 now=0.7}
          services: name=vms replicas=1 bytes=7000000000000 waits=level for=/r1
          services: name=vms replicas=2 bytes=7000000000000 waits=spread
        groups: service=vms name=a replicas=3 live=2 leader=/r2/h3 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=vms name=b,c replicas=3 live=2 leader=/r2/h4 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=vms
      mentions: |
        h1 vms | vms 2 3 2 2 0 32s | vms c 3 2 0 0 | vms 2 3 b | 2 3 | vms 2 3 32s | 30s 2s | 1 h3 | 1 h4 | h3 1 0 | repair vms
        vms 2 3 2 2 0 0 | vms c 3 2 0 0 | vms 2 3 b | 2 3 | 2 vms 90% 7TB | h2 70% 70% | 90% | 95% | h2 vms | vms 3 2 2 0 32s | 2 3 | 32s
        30s 2s | repair vms | vms 3 2 2 0 0 | 2 3 | 1 vms r1 | 2 vms | h3 70% 70% | 90% | 95%
      says: |
        vms, placement group c
        1 moves to h3
        h3 leads 1 shard instead of 0
        recovered: after 'repair', vms has no spare.
        2 replicas of vms are not replaced: ceph fills no host above 90%, so 7 TB have no room
        the fullest host is h2: 70% before, 70% now
        one OSD at 95% stops the writes of all pools
        1 replica of vms is not replaced: ceph waits for r1, because the whole rack has failed
        2 replicas of vms are not replaced: ceph has no other host that its anti-affinity allows
        add the service 'monitors' with 'system: raft', and write 'needs: {monitors: freeze}'
    - run: whatif input.yaml kill h1 then repair --format json
      exit: 0
      facts: |
        killed=/r1/h1 leaders={votes=0}
        services: name=vms status=at-risk
        repair: fullest={domain=/r1/h2 before=0.7 now=0.7}
          services: name=vms replicas=2 bytes=7000000000000 waits=room
        groups: service=vms name=a replicas=3 live=2 leader=/r2/h3 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=vms name=b replicas=3 live=2 leader=/r2/h4 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        groups: service=vms name=c replicas=3 live=3 leader=/r1/h2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
        assumes: service=vms
    - run: can input.yaml drain h1
      exit: 0
      facts: |
        verdict: yes
        can=true no_spare=2 next={domain=/r2/h3 stops=1 loses=0} keep_up=/r2/h3,/r2/h4,/r3/h5,/r3/h6 settled=true answer=yes
        assumes: service=vms
        doubts: id=ceph-link service=vms reading=more
        doubts: id=ceph-monitors service=vms reading=service run="ceph mon dump --format json"
      mentions: |
        vms 2 3 2 2 | h3 h4 h5 h6

- name: check-load-of-others
  files:
    chosen.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4]
      domains: {node: {load: 80%}}
      services:
        s: {system: kafka, replication_factor: 3, survive: [node], replicas: ['n(1..4)']}
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [n1, n2, n3, n4]
      domains: {n1: {load: 70%}}
      services:
        a: {survive: [node], replicas: [n1, n2, n3]}
        b: {survive: [node], replicas: [n2, n1, n3]}
    standbys.yaml: |
      faultline: 1
      levels: [node]
      topology: [db1, db2, db3]
      domains: {db1: {load: 120%}}
      services: {s: {system: postgres-patroni, survive: [node], replicas: [db1, db2, db3]}}
  steps:
    - run: check input.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL023]
        files: file=input.yaml
          diagnostics: code=FL023 severity=error line=3 column=16
      mentions: |
        n2 load | domains n2
      says: |
        'n2' has no 'load', but other machines of the service have one
        set it under 'domains', for 'n2' or for the level 'node'
    - run: check standbys.yaml --quiet --select FL314
      exit: 1
      facts: |
        printed: warning[FL314]
        files: file=standbys.yaml
          diagnostics: code=FL314 severity=warning line=5 column=52 service=s domains=/db1,/db2
          services: name=s groups=1 tolerance={writes={node=2} reads={node=2} data={node=0}}
      mentions: |
        db2 120% db1 | 0% 100% | 1
      says: |
        db2 may run at 120% of capacity if db1 fails
        it runs at 0% now, and the limit is 100%
        1 other machine may also exceed it
        add machines, or larger ones
    - run: whatif --verbose standbys.yaml kill db1
      exit: 0
      facts: |
        killed=/db1 leaders={votes=1}
        services: name=s status=degraded
        load: busiest={domain=/db2 before=0 now=1.2} too_much=/db2,/db3
          machines: domain=/db2,/db3 before=0 now=1.2
        groups: service=s name=s replicas=3 live=2 leader=/db2 status=degraded writes=yes reads=yes data=tail rpo_s=30 rto_s=40
        assumes: service=s
      mentions: |
        db1 s | s 2 1 30s 30s 40s | 2 3 | 40s | 30s 10s | db2 0% 120% | 1
      says: |
        recent writes may be lost: the leader has failed, and only it was guaranteed to have them
        db2 is the busiest: 0% before, perhaps 120% afterward
        1 other may be over capacity
        add the service 'etcd' with 'system: etcd', and write 'needs: {etcd: read-only}'
    # with 'replication_factor', the system chooses the followers, so no other order is suggested
    - run: check chosen.yaml --quiet --select FL314
      exit: 1
      facts: |
        printed: warning[FL314]
        files: file=chosen.yaml
          diagnostics: code=FL314 severity=warning line=6 column=55 service=s domains=/n1,/n2
          services: name=s groups=1 tolerance={writes={node=2} reads={node=2} data={node=2}}
      mentions: |
        n2 107% n1 | 80% 100% | 2
      says: |
        2 other machines would also exceed it

- name: check-load-without-survive
  files:
    input.yaml: |
      faultline: 1
      levels: [node]
      topology: [web-1, web-2]
      services:
        web: {system: load-balancer, replicas: [web-1, web-2]}
    required.yaml: |
      faultline: 1
      levels: [node]
      topology: [web-1, web-2]
      services:
        web: {system: load-balancer, survive: {load: [node]}, replicas: [web-1, web-2]}
  steps:
    - run: check input.yaml --load 60%
      exit: 0
      facts: |
        verdict: passed
        files: file=input.yaml
          services: name=web groups=1 tolerance={writes={node=1} reads={node=1} data={node=null}}
      mentions: |
        survive survive | survive | web 6s
      says: |
        faultline: --load was not checked for services without 'survive'; to check them, list failures, such as 'survive: {load: [node]}'
    # what the note suggests
    - run: check required.yaml --load 60%
      exit: 1
      facts: |
        verdict: failed
        printed: warning[FL314]
        files: file=required.yaml
          diagnostics: code=FL314 severity=warning line=5 column=49 service=web domains=/web-1,/web-2
          services: name=web groups=1 tolerance={writes={node=1} reads={node=1} data={node=null}}
      mentions: |
        web 6s | web 100% web-2 120% web-1 | web-2 120% web-1 | 60% 100%
      says: |
        web-2 at 120% if web-1 fails

- name: check-room-large
  why: each host has more replicas than the check usually tries
  env: {FAULTLINE_WORK_DIVISOR: 100}
  files:
    empty.yaml: |
      faultline: 1
      levels: [host]
      topology: [h1, h2, h3, h4, h5]
      domains: {host: {capacity: 20TB}}
      services:
        vms:
          system: ceph
          size: 1400MB
          survive: [host]
          shards: {generate: {count: 2000, replicas: 3, spread: [host], method: round-robin}}
    full.yaml: |
      faultline: 1
      levels: [host]
      topology: [h1, h2, h3, h4, h5]
      domains: {host: {capacity: 20TB}}
      services:
        vms:
          system: ceph
          size: 14GB
          survive: [host]
          shards: {generate: {count: 2000, replicas: 3, spread: [host], method: round-robin}}
  steps:
    - run: check --quiet --select FL313 full.yaml
      exit: 0
      facts: |
        printed: note[FL313]
        files: file=full.yaml
          diagnostics: code=FL313 severity=note line=6 column=3 service=vms domains=/h1
          services: name=vms groups=2000 tolerance={writes={host=1} reads={host=1} data={host=2}}
      mentions: |
        vms 860 2000 h1 | 12TB | 90%
    - run: check --quiet --select FL313 empty.yaml
      exit: 0
      facts: |
        printed: note[FL313]
        files: file=empty.yaml
          diagnostics: code=FL313 severity=note line=6 column=3 service=vms
          services: name=vms groups=2000 tolerance={writes={host=1} reads={host=1} data={host=2}}
      mentions: |
        vms | 4
      says: |
        can't tell whether 'vms' has room to repair each host
        it has for those with the most data, and 4 others were not tried
        set a longer --budget to check more of them
    - run: check --quiet --select FL313 empty.yaml --budget 1h
      exit: 0
      stdout: ''

- name: room-only-at-the-levels-of-its-own-service
  why: vms lacks room after a host fails, but only web has to survive that.
  yaml: |
    faultline: 1
    levels: [host]
    topology: [h1, h2, h3, h4]
    domains: {host: {capacity: 10TB}}
    services:
      vms: {system: ceph, size: 1TB, shards: {generate: {count: 11, replicas: 3, spread: [host], method: round-robin}}}
      web: {system: stateless, survive: [host], replicas: [h1, h2]}
  run: check FILE --format json
  exit: 0
  json: {summary: {errors: 0}}
  not_text: [FL313]
