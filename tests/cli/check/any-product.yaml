- name: descriptive-keys-are-silent
  why: They tell people about a service, and decide nothing.
  yaml: |
    faultline: 1
    owner: shop
    tags: [prod]
    levels: [zone]
    topology: [a, b, c]
    services:
      raft: {replicas: [a, b, c], survive: [zone], owner: shop, Labels: {tier: 1}, port: 80, notes: }
      web: {system: stateless, replicas: [a, b], survive: [zone], runbook: "https://wiki/web", tags: [a, b]}
      etcd: {system: etcd, replicas: [a, b, c], survive: [zone], team: core, description: Locks}
  steps:
    - {run: check FILE --fail-on=warning --verbose, exit: 0, text: [passed], not_text: [owner, Labels, runbook, team]}
    - {run: check FILE --format json, exit: 0, not_codes: [FL020, FL423], text: [etcd]}

- name: descriptive-key-that-is-a-parameter
  why: A key that the system models keeps its meaning.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    systems: {own: {params: {team: 2}, write: $team}}
    services:
      s: {system: own, replicas: [a, b, c], survive: [zone], team: 3}
  steps:
    - {run: check FILE --format json, exit: 1, codes: [FL201]}

- name: unknown-system-hides-only-its-dependents
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      git: {system: gitaly, replicas: [a1, b1, nowhere], survive: [zone]}
      web: {system: stateless, replicas: [a1, b1], needs: [git], survive: [zone]}
      edge: {system: stateless, replicas: [a2, c1], apart_from: {web: node}}
      config: {system: etcd, replicas: [a1, a2, b1], survive: [zone]}
    scenarios: {drill: [kill a, accept git]}
  steps:
    - run: check FILE
      exit: 1
      text: ["FL201. 'config'", "FL050. unknown system 'gitaly'", nowhere, "like: raft +more than half",
             "not checked: +edge, git and web", 3 services not checked]
    - {run: check FILE --format json, exit: 1, codes: [FL050, FL201], text: ['"skipped_services": \[\s*"edge",\s*"git",\s*"web"']}
    - run: check FILE --format json
      facts: |
        files: file=case.yaml
          diagnostics: code=FL050 severity=error line=5 column=17
          diagnostics: code=FL030 severity=error line=5 column=44
          diagnostics: code=FL201 severity=error line=8 column=60 service=config group=config domains=/a
            advice: kind=change
              edits: do=move service=config shard=config from=/a/a2 new_machine_in=/c role=voter
          diagnostics: code=FL202 severity=error line=8 column=60 service=config group=config domains=/a
            advice: kind=change
              edits: do=move service=config shard=config from=/a/a2 new_machine_in=/c role=voter
          services: name=config groups=1 tolerance={writes={zone=0 node=1} reads={zone=0 node=1} data={zone=0 node=1}}
      exit: 1
    - {run: whatif FILE kill a, exit: 1, text: [FL050], not_text: [config]}
    - {run: can FILE drain c1, exit: [1, 2], text: [FL050]}

- name: unknown-key-never-passes
  why: The other services are sound, but the error counts.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      odd: {system: etcd, replicas: [a, b, c], frobnicate: 3, zork: [a]}
      config: {system: etcd, replicas: [a, b, c], survive: [zone]}
  steps:
    - run: check FILE
      exit: 1
      text: ["unknown keys 'frobnicate' and 'zork'", "write 'x-frobnicate' and 'x-zork'", "✓ config", "failed: 1 error"]
      not_text: ["faultline: 1"]

- name: unknown-system-leaves-the-baseline-alone
  files:
    p.yaml: &two-weak |
      faultline: 1
      levels: [zone]
      topology: [a, b, c]
      services:
        one: {system: etcd, replicas: [a, b], survive: [zone]}
        two: {system: etcd, replicas: [b, c], survive: [zone]}
  steps:
    - shell: |
        faultline check p.yaml --write-baseline base.json
        cp base.json before.json
        sed -i '/one:/s/etcd/gitaly/' p.yaml
        not faultline check p.yaml --baseline base.json >out
        grep -q FL050 out
        not grep -q 'FL201\|no longer' out
        not faultline check p.yaml --baseline base.json --tighten-baseline
        not faultline check p.yaml --write-baseline base.json
        cmp base.json before.json

- name: unknown-system-in-an-included-file
  files:
    main.yaml: |
      faultline: 1
      include: [team.yaml]
      levels: [zone]
      topology: [a, b, c]
      services:
        config: {system: etcd, replicas: [a, b], survive: [zone]}
    team.yaml: |
      faultline: 1
      services:
        git: {system: gitaly, replicas: [a, b, c]}
  steps:
    - {run: check main.yaml, exit: 1, text: ["team.yaml:3:17: error.FL050", "FL201. 'config'", "not checked: +git"]}

- name: like-is-the-one-edit
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      git: {system: gitaly, like: raft, replicas: [a, b, c], survive: [zone], cache_size: 2GB, hooks: {dir: /srv}}
      web: {system: nginx, replicas: [a, b], survive: [zone]}
  steps:
    - run: check FILE --fail-on=warning
      exit: 0
      text: ["cache_size, hooks .not read"]
      not_text: [FL423, a pattern fits]
    - {run: check FILE --verbose, exit: 0, text: [fits gitaly .raft. and nginx .load-balancer]}
    - {run: check FILE --format json, exit: 0, codes: [FL423]}
    - {run: check FILE --fail-on=note, exit: 1}
    - {run: whatif FILE kill a b --format json, groups: [{service: git, name: git, writes: 'no'}]}

- name: like-doubts-settings-that-may-matter
  why: Once the service has a pattern, a doubt names each of them. Until then, nobody knows which keys its system has.
  files:
    p.yaml: |
      faultline: 1
      levels: [zone]
      topology: [east, west, north]
      services:
        locks: {system: etcd, replicas: [east, west, north]}
        git:
          system: gitaly
          replicas: [east, west, north]
          survive: {data: [zone]}
          mirror_mode: async
          dsn: "etcd://locks:2379"
          tiebreaker: north
  steps:
    - run: check p.yaml
      exit: 1
      text: ["unknown system 'gitaly'", "failed: 1 error"]
    - shell: |
        echo "    like: raft" >>p.yaml
    - {run: check p.yaml --fail-on=warning, exit: 1, text: ["'mirror_mode' of git", "'dsn' of git", "'tiebreaker' of git", in doubt]}
    - shell: |
        sed -i 's/mirror_mode\|tiebreaker/x-&/' p.yaml
        echo "    needs: [locks]" >>p.yaml
    - {run: check p.yaml --fail-on=warning, exit: 0, text: [passed]}

- name: like-keeps-typos-errors
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      one: {system: gitaly, like: raft, replicas: [a, b], survives: [zone]}
      two: {system: gitaly, like: raft, replicas: [a, b], depends_on: [one]}
      three: {system: kafka, like: stateless, replicas: [a, b]}
  steps:
    - {run: check FILE, exit: 1, text: ["did you mean 'survive'", "'needs'", "'kafka' has its own model"]}

- name: ambiguous-name-is-not-unknown
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: stolon, replicas: [a, b]}
  steps:
    - {run: check FILE, exit: 1, text: ["'stolon' can be set up in several ways", "like: postgres-patroni"], not_text: [unknown system]}

- name: advice-sets-like
  why: The name in `system` is only a label.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: inhouse, like: postgres-streaming, replicas: [a, b, c], survive: [zone], rpo: 0s, rto: 2h}
  steps:
    - {run: check FILE, exit: 1, text: ["'like: postgres-"]}
    - shell: |
        faultline suggest case.yaml --format yaml >fixed.yaml
        grep -q "system: inhouse" fixed.yaml

- name: unknown-setting-doubts-data-and-times
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      s: {system: etcd, replicas: [a, b, c], frob_sync: 3, survive: {data: [zone]}}
  steps:
    - {run: check FILE --fail-on=warning, exit: 1, text: [frob_sync, FL430]}

- name: other-plain-shapes
  yaml: |
    faultline: 1
    levels: [zone, rack]
    topology: {a: [r1, r2], b: [r1], c: [r3]}
    services:
      one: {replicas: [{zone: a, rack: r1}, {rack: r2}, {rack: r3, role: voter}], survive: [zone]}
      two: {shards: {s1: {replicas: [r2, r3, b/r1]}}, survive: [2 racks]}
  steps:
    - {run: check FILE, exit: 1, text: ["'one' stops if zone a fails", "'s1' stops if r2 and r3"], not_text: [FL0]}
    - shell: |
        faultline suggest case.yaml --format yaml >fixed.yaml
        not faultline check fixed.yaml --verbose >out
        grep -q "✓ one" out

- name: replica-at-another-level
  yaml: |
    faultline: 1
    levels: [zone, rack]
    topology: {a: [r1], b: [r2]}
    services:
      one: {replicas: [{zone: a, rack: r2}, {zone: r1}]}
  steps:
    - {run: check FILE, exit: 1, text: ["'r2' isn't where this replica says", "has it as rack /a/r1"]}

- name: hint-for-switches-works
  files:
    p.yaml: |
      faultline: 1
      levels: [rack]
      topology: [r1, r2, r3]
      switches: {sw1: [r1, r2]}
      services:
        db: {system: etcd, replicas: [r1, r2, r3], survive: [rack]}
  steps:
    - shell: |
        not faultline check p.yaml >out
        sed -i "s/^switches.*/$(sed -n "s/.*write '\(shared.*\)'/\1/p" out)/" p.yaml
        faultline whatif p.yaml kill sw1 | grep -q DOWN

- name: key-of-another-pattern
  why: The most similar key, hot_standby, would have been accepted, and changes nothing.
  yaml: |
    faultline: 1
    levels: [rack]
    topology: [r1, r2, r3]
    services:
      db: {system: primary-standby, without_standby: stop, replicas: [r1, r2]}
      blobs: {system: raft, k: 2, replicas: [r1, r2, r3]}
  steps:
    - {run: check FILE, exit: 1, text: ["it needs 'system: sync-standby'", "it needs 'system: erasure-code'"], not_text: [hot_standby]}

- name: doubt-that-stops-a-healthy-service-with-an-rto
  why: A service that never runs has no pauses, which must not meet its rto.
  yaml: |
    faultline: 1
    levels: [zone]
    topology: [a, b, c]
    services:
      db: {system: postgres-patroni, synchronous_standby_names: b, replicas: [a, b, c], survive: [zone], rto: 1m, may_lose: 30s}
  steps:
    - {run: check FILE, exit: 1, text: ["can't tell whether 'db' meets its 'rto'"], not_text: ["passed:"]}

- name: backups-beside-sites
  why: A backup is no site. It neither stands in for a site's quorum, nor keeps the sites from having one.
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {a: [a1, a2, a3], b: [b1, b2], x: [x1, x2]}
    services:
      inside: {system: minio-site-replication, replicas: [a, b, {at: a3, role: backup}]}
      machine: {system: minio-site-replication, replicas: [a1, a2, b1, b2, {at: x1, role: backup}]}
      site: {system: minio-site-replication, replicas: [a1, a2, b1, b2, {at: x, role: backup}]}
  steps:
    - {run: check FILE, exit: 0, text: ["passed:"], not_text: [FL424]}
    - {run: whatif FILE kill a1 a2 b, exit: 0, text: ["inside .* DOWN", "machine .* DOWN", "site .* DOWN"]}
