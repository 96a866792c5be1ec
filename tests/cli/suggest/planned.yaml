- name: a-plan-is-a-doubt-until-its-last-mark-is-gone
  why: The file says what the cluster will be, so no drain is known to be safe.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      db: {system: etcd, replicas: [a1], survive: [zone]}
  steps:
    - shell: cp case.yaml old.yaml
    - run: suggest FILE --write
      exit: 0
      text: ['saved: 2 edits in case.yaml']
    - run: can FILE drain a2
      exit: 1
      text: [2 steps are still marked, 'case.yaml:5 when that step is done, or revert', --assume planned]
    - run: can FILE drain a b
      exit: 1
      text: [would stop, 2 steps are still marked]
    - run: batches FILE
      exit: 0
      text: [No host can be drained, --assume planned]
    - run: can FILE drain a1 --assume planned
      exit: 0
    - run: whatif FILE kill a
      exit: 0
      text: ['\Aplanned: .*case.yaml:5']
    - run: whatif FILE kill a --format json
      text: ['"planned": true']
      stdout: |
        {"faultline": 1, "file": "case.yaml", "killed": ["/a"], "drained": [], "cuts": [], "services": [
          {"name": "db", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 2}], "leaders": {"to": [], "votes": 1, "machines": [
           {"domain": "/b/b1", "before": 0, "now": 0.5},
           {"domain": "/c/c1", "before": 0, "now": 0.5}]}, "groups": [
          {"service": "db", "name": "db", "replicas": 3, "live": 2, "leader": "/b/b1", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 2, "why": "2 of 3 replicas are up; losing one more can cause an outage"}], "planned": true}
      exit: 0
    - run: revive FILE kill a b --format json
      text: ['"planned": true']
      stdout: |
        {"faultline": 1, "file": "case.yaml", "revive": [
          {"domains": ["/a"], "restores": ["db"], "steps": [
            {"action": "heal a", "restores": 1}], "unsafe": 0},
          {"domains": ["/b"], "restores": ["db"], "steps": [
            {"action": "heal b", "restores": 1}], "unsafe": 0}], "smallest": true, "stay_down": 0, "plan": {"actions": "accept db", "done_after_s": 1801, "steps": [
           {"step": 1, "do": "force", "service": "db", "shards": 1, "on": ["/c/c1"], "loses": "recent", "rpo_s": null, "done_after_s": 1801, "time_assumed": true, "kind": "change", "actions": "accept db", "how": ["with all survivors stopped, copy DATA/member/snap/db of the freshest to each of them, as the same FILE", "on each, move the data directory aside, and restore FILE (3.4: with etcdctl); MEMBERS is NAME=URL,NAME=URL for all of them: `etcdutl snapshot restore FILE --skip-hash-check --data-dir DATA --name NAME --initial-advertise-peer-urls URL --initial-cluster MEMBERS --initial-cluster-token NEW-TOKEN`", "for Kubernetes, add this to that command: `--bump-revision 1000000000 --mark-compacted`", "give DATA to etcd's user, start them all, and let clients in once each is healthy: `etcdctl endpoint health`"], "if": ["the failed members stay off"], "costs": ["loses writes not copied there"], "prepare": "block clients; if a survivor has crashed, let it run until it logs an election, so that it applies its log\na restore drops the last writes that a survivor has received, but not seen committed; the next two lines keep them\nif you can reuse lost members' peer URLs, and no survivor is a learner, start just enough empty ones for a majority, with their old settings and: `--initial-cluster-state existing`\nwait until each survivor is healthy, then stop those members for good: `etcdctl endpoint health`", "freshest": "stop etcd on each survivor; the freshest has the highest revision (3.4: with etcdctl): `etcdutl snapshot status DATA/member/snap/db -w table`", "rejoin": "for one old member at a time, move its data directory aside\nadd it on a running member, and repeat that while it is refused: `etcdctl member add NAME --peer-urls URL --learner`\nstart it with the settings that this prints\ngive it a vote, which is refused until it has caught up: `etcdctl member promote ID`", "source": "etcd documentation, Disaster recovery"}], "services": [
           {"name": "db", "result": "recovers", "loses": "recent", "rpo_s": null, "done_after_s": 1801, "misses_rpo": false, "misses_rto": false}]}, "planned": true}
      exit: 0
    - run: check FILE --format json
      text: ['"planned": true']
      stdout: |
        {"faultline": 1, "files": [
          {"file": "case.yaml", "planned": true, "diagnostics": [], "services": [
            {"name": "db", "groups": 1, "tolerance": {"writes": {"zone": 1, "host": 1}, "reads": {"zone": 1, "host": 1}, "data": {"zone": 1, "host": 1}}}]}], "summary": {"errors": 0, "warnings": 0, "notes": 0}}
      exit: 0
    - run: revive FILE kill a b
      text: ['\Aplanned: ']
    - run: check FILE --fail-on=note
      exit: 0
      text: ['\Aplanned: ']
    - run: diff old.yaml FILE
      exit: 0
    - run: diff FILE old.yaml
      exit: 1
      text: [to cancel the planned step]
    - shell: |
        not grep '.\{81\}' case.yaml
        sed -i '/(step 1)/d' case.yaml
        not faultline can case.yaml drain a1
        sed -i '/(step 2)/d' case.yaml
        faultline can case.yaml drain a1

- name: only-our-own-forms-mark-a-plan
  why: 0.10.0 wrote no numbers. A person's comment, or a line in a text, is no mark.
  yaml: |
    faultline: 1
    include: [team.yaml]
    topology: [n1, n2, n3, n4]
  shell: |
    with() { printf 'faultline: 1\nservices:\n  db:\n    system: etcd\n    replicas: [n1, n2, n3]\n%b\n' "$1" >team.yaml; }
    for step in 'move db from n4 to n3' 'add a replica of db on n3' "set 'w: majority' for db" "remove 'lag' from db" \
      "add the service 'e: {system: etcd}'" 'remove the voter of db on n4' 'swap n1 and n2 in db, so that n2 leads' \
      'replace the arbiter of db on n4 with a voter on n3' 'move db from old\r\n#     to gone (step 3)'; do
      with "# planned: $step"
      run 1 can case.yaml drain n1
      says team.yaml:6
    done
    for text in '# planned: migrate in May' '# planned: move everything from AWS to GCP' '# not planned: move db from n4 to n3' \
      '    about: |\n      # planned: move db from n4 to n3'; do
      with "$text"
      run 0 can case.yaml drain n1
      says ^yes
    done

- name: patches-carry-the-marks
  yaml: &crowded |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1], c: [c1, c2]}
    services:
      db: {system: etcd, replicas: [a1, a2, b1], survive: [zone]}
  steps:
    - run: suggest FILE --format patch
      text: ['\+  # planned: move db from a2 to c1']
    - run: suggest FILE --format yaml
      text: ['(?s)# planned: move db.*member add.*give clients.*move-leader.*member remove']

- name: the-explorer-names-a-plan
  needs: [explorer]
  yaml: *crowded
  steps:
    - run: suggest FILE --write
      exit: 0
    - run: render FILE --size 80x24
      text: ['This is a plan, not the cluster', 'case.yaml:5']

- name: a-plan-replaces-a-failed-voter-first
  why: etcd refuses a new member while one is down, and no replica goes to a failed host.
  yaml: *crowded
  steps:
    - shell: "echo 'scenarios: {as-found: [kill a2 c1]}' >>case.yaml"
    - run: suggest FILE --write
      exit: 0
      text: ['move db from a2 to c2\n +how: run etcdctl member remove for the failed member first']

- name: a-plan-leaves-ignored-findings-alone
  yaml: *crowded
  shell: |
    sed -i 's/^  db:/  # faultline:ignore FL201, FL202 -- being retired\n&/' case.yaml
    cp case.yaml before
    faultline suggest case.yaml --write | grep -q 'nothing to move'
    cmp before case.yaml

- name: json-has-no-place-for-a-plan
  files:
    p.json: '{"faultline": 1, "levels": ["zone"], "topology": ["a", "b", "c"], "services": {"db": {"system": "etcd", "replicas": ["a"], "survive": ["zone"]}}}'
  steps:
    - run: suggest p.json --write
      exit: 0
      text: [nothing saved, add a replica of db, JSON can't have]
    - run: suggest p.json
      exit: 0
      text: [add a replica of db]
      not_text: [--write]

- name: a-plan-names-the-roots-that-it-breaks
  files:
    common.yaml: "faultline: 1\nservices:\n  db: {system: etcd, replicas: [n1, n2, n3], survive: [zone]}\n"
    prod.yaml: "faultline: 1\ninclude: [common.yaml]\nlevels: [zone, host]\ntopology: {a: [n1, n2], b: [n3], c: [n4]}\n"
    staging.yaml: "faultline: 1\ninclude: [common.yaml]\nlevels: [zone, host]\ntopology: {a: [n1], b: [n2], c: [n3]}\n"
    spare.yaml: "faultline: 1\ninclude: [common.yaml]\nlevels: [zone, host]\ntopology: {a: [n1], b: [n2, n4], c: [n3]}\n"
  run: suggest prod.yaml --write
  exit: 0
  text: [1 edit in common.yaml, staging.yaml includes a changed file]
  not_text: [spare.yaml]

- name: a-move-renames-the-synchronous-standby
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1]}
    services:
      db: {system: postgres-sync, synchronous_standby_names: "ANY 1 (a2)", replicas: [a1, a2], survive: [zone], rto: 1h}
  run: suggest FILE --format yaml
  text: ['"ANY 1 \(b1\)", replicas: \[a1, b1\]']

- name: conversions-have-the-product-s-order
  why: Patroni's manual, Convert a Standalone to a Patroni Cluster. Both were followed on real servers.
  yaml: |
    faultline: 1
    levels: [zone, host]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      db: {system: postgres, replicas: [a1], survive: [zone], rpo: 1m, rto: 2m}
      cache: {system: redis, replicas: [a2], appendonly: yes, survive: [zone], rpo: 1m, rto: 2m}
  steps:
    - run: suggest FILE --service db
      text: ["(?s)add the service 'etcd.*clients find the leader.*running primary.*each standby.*add a replica of db.*start Patroni there"]
    - run: suggest FILE --service cache
      text: ["(?s)add the service 'sentinels.*no failover yet.*clients ask the sentinels.*SENTINEL SET NAME quorum.*add a replica of cache"]

- name: a-stale-note-is-no-warning
  why: An entry that leaves a baseline is no more severe than its finding was.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      etcd: {system: etcd, replicas: [a, b, c]}
      db: {system: postgres-patroni-sync, needs: [etcd], replicas: [a, b, c], survive: [zone]}
  shell: |
    faultline check --write-baseline base.yaml case.yaml
    sed -i 's/  db:/  orders:/' case.yaml
    faultline check --fail-on=warning --baseline base.yaml case.yaml >answer
    grep -q 'note.FL450' answer

- name: a-plan-waits-for-another-failed-voter
  yaml: *crowded
  steps:
    - shell: "echo 'scenarios: {as-found: [kill b1]}' >>case.yaml"
    - run: suggest FILE --write
      exit: 0
      text: [the failed member on b1 must be back or removed]
