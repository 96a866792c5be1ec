# What `can` says to bring back, while something is already down.
- name: return-that-is-not-enough
  why: Bringing back ams saves etcd, and no change of members saves both services.
  yaml: |
    faultline: 1
    levels: [site, node]
    topology: {fra: [f1, f2], ams: [a1, a2], lon: [l1, l2]}
    services:
      etcd: {system: etcd, replicas: [f1, a1, l1]}
      wiki: {system: stateless, replicas: [f2]}
  steps:
    - run: can FILE --after 'kill l2 ams' drain fra
      exit: 1
      text: ['first: +bring back ams\n +that isn''t enough, because:\n +wiki would stop\n']
      not_text: ['move etcd', 'bring back l2']
    - run: can FILE --after 'kill l2 ams' drain fra --format json
      exit: 1
      text: ['"is_partial": true']
    - run: can FILE --after 'kill ams' drain lon --format json
      exit: 1
      text: ['"do": "heal"']
      not_text: [is_partial]
    - run: can FILE --after 'kill l2' drain fra
      exit: 1
      text: [wiki would stop]
      not_text: [bring back]
