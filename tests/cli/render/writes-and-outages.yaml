# The course of a write, and the parts of an outage.

- name: refused-write-is-sent-in-vain
  why: A write goes out unless its primary is down, or it waits for a dependency.
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      m: {system: multi-master, write: 2, replicas: [a1, b1, c1]}
      p: {system: postgres-sync, replicas: [a1, b1, c1]}
      q: {system: postgres-sync, replicas: [b1, a1, a2]}
      n: {system: etcd, replicas: [a1, a2, a3], needs: [m]}
    lesson: [{say: Write., first: kill b c, beats: true, write: true}]
  run: lesson FILE --notes
  exit: 0
  text: ['m: reaches a1; 1 ack: too few', 'p: reaches a1; 1 ack: too few']
  not_text: ['[nq]: reaches']

- name: timeline-shows-the-slowest-shard
  why: Only y loses its leader.
  needs: [explorer]
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      s: {system: etcd, groups: {x: [b1, a1, c1], y: [a1, b1, c1], z: [c1, b1, a1]}}
    lesson: [{say: Look., do: kill a, timeline: true}]
  run: render FILE -p lesson --size 100x45
  exit: 0
  text: ['detect 1 s \+ elect 1 s']

- name: timeline-of-a-recovery-step
  why: Only the asynchronous standby lacks writes.
  needs: [explorer]
  yaml: |
    faultline: 1
    levels: [zone, node]
    topology: {a: [a1, a2, a3], b: [b1, b2, b3], c: [c1, c2, c3]}
    services:
      p: {system: postgres-streaming, replicas: [a1, b1]}
      q: {system: postgres-sync, replicas: [a1, b1, c1]}
  steps:
    - run: render FILE --after 'kill a' --keys 'W<End><Up>' --size 100x45
      exit: 0
      text: ['p +1 s █+┃']
    - run: render FILE --after 'kill a' --keys 'W<End>' --size 100x80
      exit: 0
      text: ['q +nothing ┃']
