# What a note in a baseline accepts.

- name: former-note-covers-only-its-file
  files:
    b.yaml: |
      faultline-baseline: 2
      findings:
        - {file: f.yaml, service: s, code: FL428, severity: note, about: 6f036e8a2c8f5424, message: "the file doesn't say how 's' spreads its copies"}
  shell: |
    design 's: {system: cockroachdb, replication_factor: 3, replicas: [a1, b1, c1, a2, b2, c2], survive: [az]}' | tee f.yaml >g.yaml
    run 0 check f.yaml --fail-on warning --baseline b.yaml
    run 1 check g.yaml --fail-on warning --baseline b.yaml
    says FL430

- name: entry-of-a-note-accepts-its-warning
  shell: |
    as_note() { # STATUS CODE
      run 0 check p.yaml --write-baseline "$2.yaml"
      grep -q "$2, severity: warning" "$2.yaml"
      change "$2.yaml" 's/severity: warning/severity: note/'
      run "$1" check p.yaml --fail-on warning --baseline "$2.yaml"
    }
    design 's: {system: etcd, replicas: [a1, b1, c1], survive: [az]}' | sed 's/ c:/ unknown:/' >p.yaml
    as_note 0 FL422
    change p.yaml 's/b1, c1/b1, c2/' # the same doubt, about another machine
    run 0 check p.yaml --fail-on warning --baseline FL422.yaml
    design 's: {system: cockroachdb, replication_factor: 3, replicas: [a1, b1, c1, a2, b2, c2], survive: [az]}' >p.yaml
    as_note 0 FL430
