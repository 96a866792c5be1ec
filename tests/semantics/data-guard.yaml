- name: observers-are-no-voters
  why: >-
    While the primary reaches its target standby, it only becomes unobserved (Oracle Data Guard Broker 21c, What Happens if the
    Master Observer Fails?).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w1, w2]}
    services:
      db: {system: data-guard, failover: auto, replicas: [p, s, {at: w1, role: witness}, {at: w2, role: witness}], survive: {writes: [site]}}
      sync:
        system: data-guard
        protection_mode: MaxAvailability
        FastStartFailoverThreshold: 30
        replicas: [p, s, {at: w1, role: witness}, {at: w2, role: witness}]
        survive: [site]
  steps:
    - run: whatif FILE kill c --format json
      groups: [{service: db, name: db, writes: 'yes'}, {service: sync, name: sync, writes: 'yes'}]
    - run: check FILE
      exit: 0
      text: ['2 of 2 requirements are met']

- name: primary-loses-its-observer-and-standby-in-turn
  why: >-
    An unobserved primary continues even if its target standby fails (Oracle Data Guard Broker 21c, What Happens if the Master
    Observer Fails?). Nor can a failover happen once the standby is behind. Once both are back, the primary needs one again.
    No lab has confirmed that, so it is no yes.
  yaml: &three-sites |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s], c: [w]}
    services:
      db: {system: data-guard, failover: auto, replicas: [p, s, {at: w, role: witness}]}
      sync: {system: oracle-db, protection_mode: MaxAvailability, failover: auto, replicas: [p, s, {at: w, role: witness}]}
  steps:
    - run: whatif FILE kill w then kill s --format json
      groups: &both-write [{service: db, name: db, writes: 'yes'}, {service: sync, name: sync, writes: 'yes'}]
    - run: whatif FILE kill s then kill w --format json
      groups: *both-write
    - run: can FILE drain s --after "drain w" --pause 5m
      exit: 1
      text: ["can't tell", only modeled for one failure]
    - run: whatif FILE kill w then kill s then heal then kill s w --format json
      groups: &both-stop [{service: db, name: db, writes: 'no'}, {service: sync, name: sync, writes: 'no'}]

- name: isolated-primary-serves-no-reads
  why: >-
    By default, it shuts down, and otherwise it stalls (Oracle Data Guard Broker, FastStartFailoverPmyShutdown). With maximum
    protection, it also shuts down without its standby (Managing Data Protection Modes).
  yaml: |
    faultline: 1
    levels: [site, host]
    topology: {a: [p], b: [s, w], c: [r]}
    services:
      db: {system: data-guard, failover: auto, replicas: [p, s, {at: w, role: witness}]}
      stalls: {system: data-guard, failover: auto, FastStartFailoverPmyShutdown: false, replicas: [p, s, {at: w, role: witness}]}
      reader: {system: data-guard, failover: auto, replicas: [p, s, {at: r, role: learner}, {at: w, role: witness}]}
      strict: {system: data-guard, protection_mode: MaxProtection, replicas: [p, s]}
  steps:
    - run: whatif FILE kill b --format json
      groups: [{service: db, name: db, writes: 'no', reads: 'no'}, {service: stalls, name: stalls, writes: 'no', reads: stale},
        {service: reader, name: reader, writes: 'no', reads: stale}, {service: strict, name: strict, writes: 'no', reads: 'no'}]
    - run: whatif FILE kill b --verbose
      text: ['lost its standby and its master observer at once', 'lower its quorum']

- name: fast-start-failover-needs-a-current-standby
  why: >-
    It can't occur if the target isn't synchronized, lags beyond the limit, or is unobserved (Oracle Data Guard Broker 21c, When
    Fast-Start Failover Is Enabled and the Observer Is Running, and Stopping the Observer).
  yaml: *three-sites
  steps:
    - run: whatif FILE cut p s then kill p --format json
      groups: *both-stop
    - run: whatif FILE kill w then kill p then heal w --format json
      groups: *both-stop
    - run: whatif FILE kill w then heal w then kill p --format json
      groups: *both-write

- name: primary-opens-only-with-a-confirmation
  why: >-
    Unless fast-start failover only observes, the primary can't be opened without an acknowledgment from the observer or the target
    (Oracle Data Guard Broker 21c, Configuring Fast-Start Failover in Observe-only Mode, and ORA-16649).
  yaml: *three-sites
  steps:
    - run: whatif FILE kill w then kill s then kill p then heal p
      text: ['^unknown: .*both services are in doubt']

- name: isolated-primary-may-stay-down
  why: >-
    A primary that was isolated from both partners shuts down, and a person has to start or open it (Oracle Database Error Messages,
    OCI-16830 and OCI-16808).
  yaml: *three-sites
  steps:
    - run: can FILE kill w --after "isolate p then join p" --pause 5m
      exit: 1
      text: ["can't tell", db-several-failures]
    - run: can FILE kill w --after "isolate p then join p" --pause 5m --assume '*-several-failures'
      exit: 0
      text: ['^yes']
    - run: whatif FILE kill s w then heal
      text: ['^unknown: .*both services are in doubt']
    - run: whatif FILE kill s w
      exit: 0
      text: ['^outage']
      not_text: [doubt]

- name: clean-shutdown-starts-no-fast-start-failover
  why: >-
    SHUTDOWN NORMAL and IMMEDIATE prevent a fast-start failover (Oracle Data Guard Broker 26, the command SHUTDOWN), so a
    switchover has to come first. Rolling reboots are safe with one.
  yaml: *three-sites
  steps:
    - run: whatif FILE drain p --format json
      groups: *both-stop
    - run: whatif FILE kill p --format json
      groups: *both-write
    - run: can FILE drain p --pause 1h
      exit: 1
      text: ['hand over .*switch over to the standby']
    - run: whatif FILE drain p then promote sync --format json
      groups: [{service: sync, name: sync, writes: 'yes', data: safe, leader: /b/s}]
    - run: can FILE drain s --after "drain w then heal w then drain s then heal s"
      exit: 0
      text: ['^yes']
    - run: batches FILE
      exit: 0
      text: ['All 3 hosts can be drained, in 3 batches', 'hand over']
      not_text: [unknown]

- name: only-the-master-observer-fails-over
  why: >-
    The databases choose the master at random, and only replace it while they reach each other (Oracle Data Guard Broker 21c, The
    Master Observer and Backup Observers, and What Happens if the Master Observer Fails?).
  shell: |
    with() { printf 'faultline: 1\nlevels: [site, host]\ntopology: {a: [p, w1], b: [s, w2], c: [w3]}\nservices:\n  db: {system: data-guard, failover: auto, survive: {writes: [site]}, replicas: [p, s, {at: w1, role: witness%s}, {at: w2, role: witness}, {at: w3, role: witness%s}]}\n' "$1" "$2" >case.yaml; }
    with '' ''
    run 1 check case.yaml
    says FL430
    says "add 'master_observer: true'"
    with ', master_observer: true' ', master_observer: true'
    run 1 check case.yaml
    says FL430
    with ', master_observer: true' ''
    run 1 check case.yaml
    says "'db' stops if site a fails"
    with ', master_observer: false' ', master_observer: true'
    run 0 check case.yaml
    lacks FL423
    run 0 whatif case.yaml kill w3 then kill p
    lacks '^outage'
    run 0 whatif case.yaml kill w3 p
    says '^outage'

- name: data-guard-fixes-use-its-own-settings
  why: Oracle has no quorum to set. Its protection mode decides whether commits wait (Managing Data Protection Modes).
  shell: |
    with() { printf 'faultline: 1\nlevels: [site, host]\ntopology: {%s}\nservices:\n  db: {%s}\n' "$1" "$2" >case.yaml; }
    with 'a: [p], b: [s, w]' 'system: data-guard, protection_mode: MaxAvailability, failover: auto, replicas: [p, s, {at: w, role: witness}], survive: {reads: [site]}'
    run 0 suggest case.yaml
    says 'third site'
    lacks "'\(write\|read\|ack\|fencing\): "
    for service in 'oracle, replicas: [p]' 'oracle-db, replicas: [p, s]' 'data-guard, protection_mode: MaxAvailability, replicas: [p, s]'; do
      with 'a: [p], b: [s], c: [w]' "survive: [site], system: $service"
      run 0 suggest case.yaml --write
      says "'failover: auto'"
      lacks "'\(write\|read\|ack\|fencing\): "
    done
