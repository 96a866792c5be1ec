# Written by `lab.py --save recover`. For each drill, `followed` has the numbers of the lines in `texts`.
drills:
  two-crashed:
    followed:
      vault start_command: '1'
    missing: 0
    version: Vault 2.0.1
    writes: 40
  two-restarted:
    followed:
      vault start_command: '1'
    missing: 0
    version: Vault 2.0.1
    writes: 40
texts:
  vault start_command:
  - vault operator unseal
