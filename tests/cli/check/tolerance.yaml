- name: check-tolerance
  why: levels with unbreakable, broken, and several services with the same numbers
  files:
    input.yaml: |
      faultline: 1
      levels: [region, az, node]
      topology:
        r: {a: [n1], b: [n2], c: [n3]}
      services:
        kv: {replicas: [n1, n2, n3]}
        twin: {replicas: [n1, n2, n3]}
        managed: {replicas: [a, b, c]}
        never: {write: 4, replicas: [n1, n2, n3]}
  steps:
    - run: check input.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL404]
        files: file=input.yaml
          diagnostics: code=FL404 severity=error line=9 column=18 service=never group=never
            advice: kind=change
              edits: do=set service=never key=write value=majority
          services: name=kv,twin,managed groups=1
              tolerance={writes={region=0 az=1 node=1} reads={region=0 az=1 node=1} data={region=0 az=1 node=1}}
          services: name=never groups=1
              tolerance={writes={region=-1 az=-1 node=-1} reads={region=0 az=1 node=1} data={region=0 az=2 node=2}}
      mentions: |
        4 | kv twin managed 2s | never | never | never never 4 | 3 | never | never 2 3
      says: |
        'never' can never satisfy 'write: 4'
        region r stops all 4 services
    - run: check --tolerance input.yaml ../one-group/input.yaml
      exit: 1
      facts: |
        verdict: failed
        printed: error[FL404]
        files: file=input.yaml
          diagnostics: code=FL404 severity=error line=9 column=18 service=never group=never
            advice: kind=change
              edits: do=set service=never key=write value=majority
          services: name=kv,twin,managed groups=1
              tolerance={writes={region=0 az=1 node=1} reads={region=0 az=1 node=1} data={region=0 az=1 node=1}}
          services: name=never groups=1
              tolerance={writes={region=-1 az=-1 node=-1} reads={region=0 az=1 node=1} data={region=0 az=2 node=2}}
        files: file=../one-group/input.yaml
          services: name=s groups=1 tolerance={writes={dc=1 node=1} reads={dc=1 node=1} data={dc=1 node=1}}
      mentions: |
        never never 4 | 3 | never | 4 | kv 0 1 1 | twin 0 1 1 | managed 0 1 1 | never 0 0 1 2 1 2 | s 1 1
      says: |
        (where they differ: writes/reads/data)
        (broken: not met even with everything up)
    - run: check --quiet --tolerance input.yaml
      exit: 1
      facts: |
        printed: error[FL404]
        files: file=input.yaml
          diagnostics: code=FL404 severity=error line=9 column=18 service=never group=never
            advice: kind=change
              edits: do=set service=never key=write value=majority
          services: name=kv,twin,managed groups=1
              tolerance={writes={region=0 az=1 node=1} reads={region=0 az=1 node=1} data={region=0 az=1 node=1}}
          services: name=never groups=1
              tolerance={writes={region=-1 az=-1 node=-1} reads={region=0 az=1 node=1} data={region=0 az=2 node=2}}
      mentions: |
        never never 4 | 3 | never
    - run: check --format json input.yaml
      exit: 1
      facts: |
        files: file=input.yaml
          diagnostics: code=FL404 severity=error line=9 column=18 service=never group=never
            advice: kind=change
              edits: do=set service=never key=write value=majority
          services: name=kv,twin,managed groups=1
              tolerance={writes={region=0 az=1 node=1} reads={region=0 az=1 node=1} data={region=0 az=1 node=1}}
          services: name=never groups=1
              tolerance={writes={region=-1 az=-1 node=-1} reads={region=0 az=1 node=1} data={region=0 az=2 node=2}}

- name: check-tolerance-children
  why: a region is gone with both of its racks, whatever becomes of what the service in it needs
  files:
    input.yaml: |
      faultline: 1
      levels: [region, az, rack]
      topology: {r1: {a: [a1]}, r2: {b: [b1, b2]}}
      services:
        jobs: {ack: 2, leader: none, fallback: {after: 45s, write: 3, ack: 3}, groups: {one: [b1], two: [r1]}}
        managed: {needs: {jobs: {mode: freeze, of: all}}, replicas: [r2]}
  run: check input.yaml --tolerance
  exit: 1
  facts: |
    verdict: failed
    printed: error[FL404] note[FL427]*2
    files: file=input.yaml
      diagnostics: code=FL404 severity=error line=5 column=3 service=jobs group=one,two
      diagnostics: code=FL427 severity=note line=5 column=3 service=jobs group=two
      diagnostics: code=FL427 severity=note line=6 column=3 service=managed group=managed
      services: name=jobs groups=2 tolerance={writes={region=-1 az=-1 rack=-1} reads={region=0 az=0 rack=0} data={region=0 az=0 rack=0}}
      services: name=managed groups=1 tolerance={writes={region=0 az=0 rack=0} reads={region=0 az=0 rack=0} data={region=0 az=0 rack=0}}
  mentions: |
    ack 2 | 2 | 1 | ack 1 | r1 | managed r2 | a1 jobs | b1 jobs | jobs managed | jobs 0 0 0 0 0 0 | managed 0 0 0 | jobs | managed
    managed
  says: |
    the file doesn't say where managed runs in its region
