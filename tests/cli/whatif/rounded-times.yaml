- name: rough-times-check
  why: The table and the finding round alike, and settings stay as written.
  files:
    db.yaml: |
      faultline: 1
      levels: [node]
      topology: [a, b, c]
      services:
        db: {replicas: [a, b, c], survive: [node], detect: 30m, elect: 90s, handover: none}
  run: check db.yaml --verbose
  exit: 0
  text: [pauses 30 min, pauses about 30 min if, elect 90 s]

- name: rough-times-rto
  why: A missed rto must not look met.
  files:
    db.yaml: |
      faultline: 1
      levels: [node]
      topology: [a, b, c]
      services:
        db: {replicas: [a, b, c], survive: [node], detect: 30m, elect: 90s, handover: none, rto: 30m}
  run: check db.yaml
  exit: 1
  text: [pauses about 32 min if, allows 30 min]

- name: rough-times-can
  why: A refused pause must look longer than --pause.
  files:
    db.yaml: |
      faultline: 1
      levels: [node]
      topology: [a, b, c]
      services:
        db: {replicas: [a, b, c], survive: [node], detect: 30m, elect: 90s, handover: none}
  run: can db.yaml kill a --pause 30m
  exit: 1
  text: [pauses 32 min]

- name: rough-times-batches
  why: A refused pause must look longer than --pause.
  files:
    db.yaml: |
      faultline: 1
      levels: [node]
      topology: [a, b, c]
      services:
        db: {replicas: [a, b, c], survive: [node], detect: 30m, elect: 90s, handover: none}
  run: batches db.yaml --pause 30m
  exit: 0
  text: [pause for about 32 min]

- name: rough-times-json
  why: Programs get the exact number.
  files:
    db.yaml: |
      faultline: 1
      levels: [node]
      topology: [a, b, c]
      services:
        db: {replicas: [a, b, c], survive: [node], detect: 30m, elect: 90s, handover: none}
  run: whatif db.yaml kill a --format json
  exit: 0
  text: ['"rto_s": ?1890']
