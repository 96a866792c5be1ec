- name: whatif-json
  steps:
    - run: whatif --format json ../shop/input.yaml kill eu-1 drain dc-b kill feed-7
      exit: 2
      stderr: |
        faultline whatif: unknown domain 'drain'; did you forget 'and' before it?
    - run: whatif --format json ../shop/input.yaml
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../shop/input.yaml", "killed": [], "drained": [], "cuts": [], "services": [
          {"name": "orders", "status": "ok", "groups": 3, "writes": {"yes": 3, "partial": 0, "no": 0}, "reads": {"yes": 3, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 3, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0},
          {"name": "carts", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0},
          {"name": "archive", "status": "ok", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 0}], "leaders": {"to": [], "votes": 0, "machines": []}, "groups": [
          {"service": "orders", "name": "orders-0", "replicas": 3, "live": 3, "leader": "/eu/eu-1/dc-a/rack-1/n1", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
          {"service": "orders", "name": "orders-1", "replicas": 3, "live": 3, "leader": "/eu/eu-1/dc-a/rack-1/n2", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
          {"service": "orders", "name": "orders-2", "replicas": 3, "live": 3, "leader": "/eu/eu-1/dc-a/rack-2/n3", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
          {"service": "carts", "name": "carts-0", "replicas": 3, "live": 3, "leader": "/eu/eu-1/dc-a/rack-1/n1", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"},
          {"service": "archive", "name": "archive-0", "replicas": 3, "live": 3, "leader": "/eu/eu-3/dc-c/rack-1/n6", "status": "ok", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 0, "why": "all 3 replicas are up"}]}

- name: whatif-json-marks
  run: whatif --format json ../shop/input.yaml kill us-1 and kill feed-7 and kill eu-1 and drain n6 and drain eu-2
  exit: 0
  facts: |
    killed=/eu/eu-1,/us/us-1,feed-7 drained=/eu/eu-2,/eu/eu-3/dc-c/rack-1/n6 leaders={votes=0}
    services: name=orders,carts,archive status=down
    groups: service=orders name=orders-0 replicas=3 live=0 leader=/eu/eu-1/dc-a/rack-1/n1 status=down writes=no reads=no data=tail
        rpo_s=null rto_s=null
    groups: service=orders name=orders-1 replicas=3 live=0 leader=/eu/eu-1/dc-a/rack-1/n2 status=down writes=no reads=no data=tail
        rpo_s=null rto_s=null
    groups: service=orders name=orders-2 replicas=3 live=0 leader=/eu/eu-1/dc-a/rack-2/n3 status=down writes=no reads=no data=tail
        rpo_s=null rto_s=null
    groups: service=carts name=carts-0 replicas=3 live=0 leader=/eu/eu-1/dc-a/rack-1/n1 status=down writes=no reads=no data=lost
        rpo_s=null rto_s=null
    groups: service=archive name=archive-0 replicas=3 live=0 leader=/eu/eu-3/dc-c/rack-1/n6 status=down writes=no reads=no data=safe
        rpo_s=0 rto_s=null
    advice: service=orders kind=change actions="heal eu-1 eu-2 feed-7"
    advice: service=carts kind=change actions="heal eu-1 feed-7"
    advice: service=archive kind=change actions="heal n6"

- name: whatif-json-no-leader
  files:
    input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {a: [n1], b: [n2], c: [n3]}
      services:
        s: {leader: none, write: majority, read: 1, replicas: [n1, n2, n3]}
  steps:
    - run: whatif --format json input.yaml kill a
      exit: 0
      facts: |
        killed=/a leaders={votes=0}
        services: name=s status=at-risk
        groups: service=s name=s replicas=3 live=2 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=1
    - run: whatif --verbose input.yaml kill a
      exit: 0
      facts: |
        killed=/a leaders={votes=0}
        services: name=s status=at-risk
        groups: service=s name=s replicas=3 live=2 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=1
      mentions: |
        s | s 2 2 0 1s | 2 3 | 1s | 1s

- name: whatif-json-steps
  steps:
    - run: whatif --format json --steps ../one-group/input.yaml kill a then kill a and kill b then heal
      exit: 0
      facts: |
        leaders={votes=0}
        steps: actions="kill a" changed={stopped=0 back=0 lost=0 found=0 newest=0 leaders=1} killed=/a leaders={votes=1}
          services: name=s status=at-risk
          groups: service=s name=g replicas=3 live=2 leader=/b/n2 status=at-risk writes=yes reads=yes data=safe rpo_s=0 rto_s=11
        steps: actions="kill a b" changed={stopped=1 back=0 lost=0 found=0 newest=0 leaders=0} killed=/a,/b leaders={votes=0}
          unchanged: action="kill a"
          services: name=s status=down
          groups: service=s name=g replicas=3 live=1 leader=/b/n2 status=down writes=no reads=no data=safe rpo_s=0 rto_s=null
        steps: actions=heal changed={stopped=0 back=1 lost=0 found=0 newest=0 leaders=0} leaders={votes=0}
          services: name=s status=ok
          groups: service=s name=g replicas=3 live=3 leader=/b/n2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=2
        services: name=s status=ok
        groups: service=s name=g replicas=3 live=3 leader=/b/n2 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=2
    - run: whatif --format json --steps ../one-group/input.yaml
      exit: 0
      facts: |
        leaders={votes=0}
        services: name=s status=ok
        groups: service=s name=g replicas=3 live=3 leader=/a/n1 status=ok writes=yes reads=yes data=safe rpo_s=0 rto_s=0
