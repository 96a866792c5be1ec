- name: only-a-product-has-a-manual
  why: A pattern has no documentation, and the name of a system that the file defines can be anything.
  shell: |
    with() { printf 'faultline: 1\nlevels: [zone, host]\ntopology: {a: [n1, n2], b: [n3], c: [n4]}\n%b\nservices:\n  db: {system: %s, replicas: [n1, n2, n3], survive: [zone]}\n' "$2" "$1" >case.yaml; }
    with vsan-stretched ''
    run 0 suggest case.yaml
    says 'see: the vsan-stretched documentation'
    with mine 'systems: {mine: {like: vsan-stretched}}'
    run 0 suggest case.yaml
    says 'see: the vsan-stretched documentation'
    with mongodb ''
    run 0 suggest case.yaml
    says 'see: the MongoDB documentation'
    for definition in 'write: majority' 'like: raft'; do
      with mine "systems: {mine: {$definition}}"
      run 0 suggest case.yaml
      says 'move db from n2 to n4'
      lacks documentation
    done
