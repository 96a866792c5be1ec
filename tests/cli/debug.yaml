- name: debug-checks-the-state-after-steps
  shell: |
    design 'kv: {system: etcd, replicas: [a1, b1, c1]}' >f.yaml
    run 0 debug f.yaml kill a1
    says 'all of it is sound'
