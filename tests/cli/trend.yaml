- name: causes-trend
  why: A replica has moved into the site of another one.
  fixture: three-sites
  steps:
    - run: check --record f.yaml
      exit: 0
    - files:
        f.yaml: |
          faultline: 1
          levels: [site, host]
          topology: {main: [m1, m2, m3], dr: [d1], far: [f1]}
          domains: {host: {mtbf: 1y, mttr: 4h}, m3: {mtbf: 30d}, root: {price: 0.02, bandwidth: 1Gbps}}
          links: [{between: [main, dr], rtt: 10ms}]
          services:
            kv: {system: etcd, survive: [site], replicas: [m1, m2, f1], traffic: 10MB/s, size: 100GB}
            db: {system: primary-standby, replicas: [m3, d1], detect: 10s, operator: 20m, promote: 5s, reroute: 0s, lag: 3s}
            files: {system: single, replicas: [m2]}
            app: {system: stateless, replicas: [m1, d1], needs: [db, files]}
            wiki: {system: galera, replicas: [m1, m2, f1], detect: 2m}
            new: {system: single, replicas: [f1]}
      run: check --record f.yaml
      exit: 1
    - files:
        f.yaml: |
          faultline: 1
          levels: [site, host]
          topology: {main: [m1, m2, m3], dr: [d1], far: [f1]}
          domains: {host: {mtbf: 1y, mttr: 4h}, m3: {mtbf: 30d}, root: {price: 0.02, bandwidth: 1Gbps}}
          links: [{between: [main, dr], rtt: 10ms}]
          services:
            kv: {system: etcd, survive: [site], replicas: [m1, d1, f1], traffic: 10MB/s, size: 100GB}
            db: {system: primary-standby, replicas: [m3, d1], detect: 10s, operator: 20m, promote: 5s, reroute: 0s, lag: 3s}
            files: {system: single, replicas: [m2]}
            app: {system: stateless, replicas: [m1, d1], needs: [db, files]}
            wiki: {system: galera, replicas: [m1, m2, f1], detect: 2m}
      run: trend f.yaml
      exit: 0
      text:
        - 'edit of kv: removed replica on host d1 in site dr'
        - 'edit of kv: added replica on host m2 in site main'
        - added service new
        - "missed: +'survive: +site' +of +kv"
        - 1 of 3 replicas left
        - site +failures +that +kv +survives +\S+ +1 +0 +0
      not_text: ['edit\s+of\s+(db|new)']

- name: causes-trend-repaired
  why: The move stays within its region.
  files:
    f.yaml: |
      faultline: 1
      levels: [region, zone, host]
      topology: {eu: {a: [a1, a2], b: [b1], c: [c1]}}
      services: {kv: {system: etcd, survive: [zone], replicas: [a1, b1, a2]}}
  steps:
    - run: check --record f.yaml
      exit: 1
    - files:
        f.yaml: |
          faultline: 1
          levels: [region, zone, host]
          topology: {eu: {a: [a1, a2], b: [b1], c: [c1]}}
          services: {kv: {system: etcd, survive: [zone], replicas: [a1, b1, c1]}}
      run: check --record f.yaml
      exit: 0
    - files:
        f.yaml: |
          faultline: 1
          levels: [site, host]
          topology: {main: [m1, m2, m3], dr: [d1], far: [f1]}
          domains: {host: {mtbf: 1y, mttr: 4h}, m3: {mtbf: 30d}, root: {price: 0.02, bandwidth: 1Gbps}}
          links: [{between: [main, dr], rtt: 10ms}]
          services:
            kv: {system: etcd, survive: [site], replicas: [m1, d1, f1], traffic: 10MB/s, size: 100GB}
            db: {system: primary-standby, replicas: [m3, d1], detect: 10s, operator: 20m, promote: 5s, reroute: 0s, lag: 3s}
            files: {system: single, replicas: [m2]}
            app: {system: stateless, replicas: [m1, d1], needs: [db, files]}
            wiki: {system: galera, replicas: [m1, m2, f1], detect: 2m}
      run: trend f.yaml
      exit: 0
      text:
        - removed replica on host a2 in zone a
        - added replica on host c1 in zone c
        - (?s)earlier:\s+.*\s+1\s+of\s+3\s+replicas\s+left

- name: an-invalid-check-changes-no-tolerance
  why: A file that doesn't load has no tolerance to compare, and neither has the time before the first check.
  steps:
    - shell: |
        good p.yaml
        run 0 check --record p.yaml
        echo 'x: [' >>p.yaml
        run 1 check --record p.yaml
        bad p.yaml
        run 1 check --record p.yaml
    - run: trend p.yaml --verbose
      exit: 0
      text: ['az .*: 0, was 1']
      not_text: ['(?s) invalid .*, was ']
