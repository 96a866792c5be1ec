- name: verbose-names-the-modes-of-a-dependency
  why: A dependency that requests never touch has another mode. That is a fact about the service, so no fix proposes it.
  files: &files
    plain.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [v1, t], b: [v2], c: [v3]}
      services:
        transit: {system: single, replicas: [t]}
        secrets: {system: raft, replicas: [v1, v2, v3], needs: [transit], survive: [zone]}
        app: {system: stateless, replicas: [v1, v2, v3], needs: [secrets], survive: [zone]}
    start.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [v1, t], b: [v2], c: [v3]}
      services:
        transit: {system: single, replicas: [t]}
        secrets: {system: raft, replicas: [v1, v2, v3], needs: {transit: start}, survive: [zone]}
        app: {system: stateless, replicas: [v1, v2, v3], needs: [secrets], survive: [zone]}
    freeze.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [v1, t], b: [v2], c: [v3]}
      services:
        transit: {system: single, replicas: [t]}
        secrets: {system: raft, replicas: [v1, v2, v3], needs: {transit: freeze}, survive: [zone]}
        app: {system: stateless, replicas: [v1, v2, v3], needs: [secrets], survive: [zone]}
    stated.yaml: |
      faultline: 1
      levels: [zone, node]
      topology: {a: [v1, t], b: [v2], c: [v3]}
      services:
        transit: {system: single, replicas: [t]}
        secrets: {system: raft, replicas: [v1, v2, v3], needs: {transit: down}, survive: [zone]}
        app: {system: stateless, replicas: [v1, v2, v3], needs: [secrets], survive: [zone]}
  steps:
    - run: whatif plain.yaml kill t --verbose
      text: ["assumes: .*secrets and app .*'start' or 'freeze'"]
    - run: can plain.yaml drain t --verbose
      exit: 1
      text: ["'start' or 'freeze'"]
    - run: check plain.yaml --verbose
      exit: 1
      text: ["assumes: .*'start' or 'freeze'"]
      not_text: ['= .*(start|freeze)']
    - run: suggest plain.yaml --verbose
      exit: 0
      text: [transit]
      not_text: [freeze, ': start']
    - run: whatif plain.yaml kill t
      exit: 0
      text: [WAITS FOR]
      not_text: [freeze]
    - run: whatif stated.yaml kill t --verbose
      text: ['requests to app use']

- name: diff-calls-a-looser-mode-a-changed-claim
  why: Nothing that runs has changed, so neither the service nor its dependents are better. Taking the claim back is worse.
  files: *files
  steps:
    - run: diff plain.yaml start.yaml
      exit: 0
      text: ['has changed .* a new claim about secrets', 'you now say that secrets works without transit']
      not_text: ['Better']
    - run: diff plain.yaml freeze.yaml --format json
      json: {better: false, worse: false}
    - run: diff start.yaml plain.yaml
      exit: 1
      text: [is worse]
      not_text: [claim]
