- name: only-a-reverted-step-mentions-no-verify
  why: A plan in the file is no reason to skip the hooks for another edit, even of the same service.
  shell: |
    design 'db: {system: etcd, replicas: [a1, a2, b1], survive: [az]}' \
      'log: {system: kafka, replicas: [a1, b1, c1], min_insync: 3, survive: [az]}' \
      'web: {system: stateless, replicas: [a3], survive: [az]}' \
      'files: {system: single, replicas: [a2, {at: b2, role: backup}], every: 1h}' >old.yaml
    run 0 suggest old.yaml --write
    for script in '/^  db:/s/c[123]/a2/' '/^  log:/s/: 2/: 3/' '/^  web:/s/, [bc][123]//'; do
      edited 1 "$script"
      says 'git commit --no-verify'
    done
    for script in '/^  files:/s/1h/48h/' '/^  db:/s/b1/a3/' '/^  log:/s/, c1//' '/# /d; /^  files:/s/1h/48h/'; do
      edited 1 "$script"
      lacks no-verify
    done
