- name: objectives-zone-and-region
  why: A zone costs nothing, and a region may cost an hour of writes.
  files:
    p.yaml: &sound |
      faultline: 1
      levels: [region, zone, node]
      topology: {east: {a: [a1, a2], b: [b1], c: [c1]}, west: {d: [d1, d2, d3]}}
      services:
        s:
          system: raft
          replicas: [a1, b1, c1, {at: d1, role: backup, every: 1h}]
          restore: 4h
          survive: [zone, region]
          rpo: {region: 1h}
          rto: {zone: 1m, region: 8h}
  steps:
    - run: check p.yaml --fail-on=warning
      exit: 0
      text: ["✓ s +zone, rto 60 s +pauses", "✓ s +region, rpo 1 h, rto 8 h +by hand, 4 h 30 min,"]
    - run: check p.yaml --format json
      facts: |
        files: file=p.yaml
          services: name=s groups=1 tolerance={writes={region=0 zone=1 node=1} reads={region=0 zone=1 node=1} data={region=0 zone=1 node=1}}
      exit: 0
    - {run: check p.yaml --format json, exit: 0, text: ['"rto_targets_s": \{"zone": 60, "region": 28800\}']}
    - run: [sql, p.yaml, "SELECT rto_target, rto_targets ->> 'zone', rpo_targets FROM services", --format, csv]
      exit: 0
      text: ['28800(\.0)?,60,"\{""region"":3600\}"']
    - {run: revive p.yaml kill east, exit: 0, text: ["within: .*rpo of 1 h for 'region'", "rto of 8 h for 'region'"]}
    - shell: |
        sed -i 's/a1, b1, c1/a1, a2, b1/' p.yaml
    - {run: check p.yaml --verbose, exit: 1, text: ["FL201. 's' stops if zone a fails", "✕ s +zone", "✓ s +region", move s from a2 to c1]}

- name: objectives-advice-keeps-the-mapping
  files: {p.yaml: *sound}
  steps:
    - shell: |
        sed -i 's/region: 8h/region: 2h/' p.yaml
    - {run: check p.yaml --verbose, exit: 1, text: ["allows 2 h for 'region'", "set 'rto: \\{zone: 1m, region: 5h\\}'", "✓ s +zone"]}
    - {run: revive p.yaml kill east, exit: 0, text: ["missed: .*rto of 2 h for 'region'"]}

- name: objectives-unlisted-failure
  why: It allows no person, and never more than the largest limit.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1], c: [c1]}
    services:
      manual: {system: sync-standby, replicas: [a1, b1], survive: [node, zone], rto: {zone: 1h}}
      slow: {system: raft, detect: 2h, replicas: [a1, b1, c1], survive: [node, zone], rto: {zone: 1h}}
  steps:
    - {run: check FILE --verbose, exit: 1, text: ["FL201. 'manual' stops if a1 fails", "✓ manual +zone", "'rto' allows 1 h at most"]}

- name: objectives-in-can
  why: Maintenance gets the smallest rto, and the default for a failure without one.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2], b: [b1, b2], c: [c1, c2]}
    services:
      both: {system: raft, detect: 30s, replicas: [a1, b1, c1], survive: [node, zone], rto: {node: 1m, zone: 1h}}
      one: {system: raft, detect: 30s, replicas: [a2, b2, c2], survive: [node, zone], rto: {zone: 1h}}
  steps:
    - {run: can FILE kill a1, exit: 0, text: [^yes]}
    - {run: can FILE kill a2, exit: 1, text: [^no]}
    - shell: |
        sed -i 's/node: 1m/node: 20s/' case.yaml
    - {run: can FILE kill a1, exit: 1, text: [^no]}

- name: objectives-with-wrong-keys
  yaml: |
    faultline: 1
    levels: [region, zone]
    topology: {east: [a, b, c]}
    services:
      one: {replicas: [a, b, c], survive: [zone], rto: {region: 1h}}
      two: {replicas: [a, b, c], survive: [2 zone], rto: {2 zone: 1h, 2 zones: 2h}}
      three: {replicas: [a, b, c], survive: [zone], rpo: {}}
      four: {replicas: [a, b, c], survive: [zone], rpo: {zoen: 1h}}
  steps:
    - run: check FILE
      exit: 1
      text: ["limit for 'region', which isn't in 'survive'", FL021, "'rpo' lists no failure", "did you mean 'zone'", 4 errors]

- name: objectives-in-diff
  files: {p.yaml: *sound}
  steps:
    - shell: |
        sed 's/rpo: .*/rpo: 1h/; s/rto: .*/rto: 8h/' p.yaml >single.yaml
        sed 's/zone: 1m, //' p.yaml >unlisted.yaml
        sed 's/rpo: .*/rpo: {zone: 5s, region: 1h}/' p.yaml >lossy.yaml
    - {run: diff single.yaml p.yaml, exit: 0, text: [8 h for zone +60 s for zone]}
    - {run: diff p.yaml p.yaml, exit: 0, not_text: [for zone], text: [.]}
    - {run: diff p.yaml single.yaml, exit: 1, text: [60 s for zone +8 h for zone]}
    - {run: diff p.yaml unlisted.yaml, exit: 1, text: [60 s for zone]}
    - {run: diff p.yaml lossy.yaml, exit: 1, text: [5 s for zone]}

- name: objectives-one-value-shows-each-recovery
  why: One value lets the zone pass through the backup, which the author may not have meant.
  files: {p.yaml: *sound}
  steps:
    - shell: |
        sed -i 's/a1, b1, c1/a1, a2, b1/; s/rpo: .*/rpo: 1h/; s/rto: .*/rto: 8h/' p.yaml
    - {run: check p.yaml, exit: 0, text: ["✓ s +zone, rpo 1 h, rto 8 h +by hand", "✓ s +region, rpo 1 h, rto 8 h +by hand"]}

# The table of cases in docs/reference/requirements.md

- name: objectives-table
  why: The manual once contradicted the program about rpo. This reads each row from the page, so neither can change alone.
  shell: |
    page=${0%/*}/../../docs/reference/requirements.md
    sed -n '/^# cases.yaml/,/^```/p' "$page" | sed '/,$/{N; s/\n */ /;}' >example
    sed -n '/^| Service | Keys |/,/^$/p' "$page" | grep '^| ' | tail -n +2 | tr -d '`' | sed 's/ *| */|/g' >rows
    [ -s rows ] || fail 'the page has no table of cases'
    # More cases, which the page's rules settle without a row.
    cat >>rows <<'END'
    |auto|survive: [zone]|FL202|no|
    |auto|survive: [zone], may_lose: 1m|passes|no|
    |auto|survive: [zone], rpo: 1m, rto: 1m|passes|no|
    |auto|survive: [zone], may_lose: 1m, rto: 10s|FL302|no|
    |auto|survive: [zone], may_lose: 10s, rpo: 1m|FL202|no|
    |auto|survive: {writes: [zone]}|passes|no|
    |auto|survive: {writes: [zone], data: [zone]}, may_lose: 1m|passes|no|
    |auto|rpo: 1m|FL410|no|
    |manual|survive: [zone], rpo: 1m|FL201|no|
    |manual|survive: [zone], rto: 1h|FL202|no|
    |manual|survive: [zone], may_lose: 1m, rto: 1h|passes|no|
    |manual|survive: [zone], may_lose: all|FL201|no|
    |files|survive: {data: [zone]}|FL202|no|
    |files|survive: {data: [zone]}, rpo: 24h, rto: 8h|passes|no|
    END
    while IFS='|' read -r _ service keys check can _; do
      sed -n -e '1,/^services:/p' -e "/^  $service:/s/}\$/, $keys}/p" example >case.yaml
      got=$(faultline check --fail-on=warning --format gcc case.yaml >"$out" && echo passes ||
        sed -nE 's/.* (error|warning): .*\[(FL[0-9]+)\]$/\2/p' "$out" | sort -u | xargs)
      [ "$got" = "$check" ] || fail "$service with $keys: check gives '$got', not '$check'"
      if [ "$can" = yes ]; then run 0 can case.yaml kill a; else run 1 can case.yaml kill a; fi
      says "^$can: a can"
    done <rows

- name: objectives-table-times
  why: The comments in the page's example give these times and losses, and its rows depend on them.
  shell: |
    sed -n '/^# cases.yaml/,/^```/p' "${0%/*}/../../docs/reference/requirements.md" |
      sed -e '$d' -e 's/}$/, survive: [zone], rpo: 24h, rto: 8h}/' >cases.yaml
    run 0 check cases.yaml
    says 'auto .*up to 30 s, pauses 40 s'
    says 'manual .*31 min 30 s, .*up to 5 s'
    says 'files .*4 h 35 min, .*up to 24 h'
