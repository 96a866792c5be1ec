# Written by `lab.py --save recover`. For each drill, `followed` has the numbers of the lines in `texts`.
drills:
  arbiter:
    followed:
      galera force: 1 2 3 4
      galera freshest: ''
      galera prepare: '1'
      galera rejoin: 1 2
    missing: 0
    version: MariaDB with Galera 10.11.19
    writes: 40
  one:
    followed:
      galera force: 1 2 3 4
      galera freshest: ''
      galera prepare: '1'
      galera rejoin: 1 2
    missing: 0
    version: MariaDB with Galera 10.11.19
    writes: 40
  one-restarted:
    followed:
      galera force: 1 2 3 4
      galera freshest: ''
      galera prepare: '1'
      galera rejoin: 1 2
    missing: 0
    version: MariaDB with Galera 10.11.19
    writes: 40
  one-unapplied:
    followed:
      galera force: 1 2 3 4
      galera freshest: ''
      galera prepare: '1'
      galera rejoin: 1 2
    missing: 0
    version: MariaDB with Galera 10.11.19
    writes: 40
  start-one:
    followed:
      galera force: 1 2 3 4
      galera freshest: ''
      galera prepare: ''
      galera rejoin: 1 2
    missing: 0
    version: MariaDB with Galera 10.11.19
    writes: 40
  start-two:
    followed:
      galera freshest: '1'
      galera prepare: ''
      galera rejoin: 1 2
      galera start: 1 2 3 4
    missing: 0
    version: MariaDB with Galera 10.11.19
    writes: 40
  two:
    followed:
      galera force: 1 2 3 4
      galera freshest: '1'
      galera prepare: '1'
      galera rejoin: 1 2
    missing: 0
    version: MariaDB with Galera 10.11.19
    writes: 40
  two-restarted:
    followed:
      galera force: 1 2 3 4
      galera freshest: '1'
      galera prepare: '1'
      galera rejoin: 1 2
    missing: 0
    version: MariaDB with Galera 10.11.19
    writes: 40
  two-unapplied:
    followed:
      galera force: 1 2 3 4
      galera freshest: '1'
      galera prepare: '1'
      galera rejoin: 1 2
    missing: 0
    version: MariaDB with Galera 10.11.19
    writes: 40
  two-unapplied-restarted:
    followed:
      galera force: 1 2 3 4
      galera freshest: '1'
      galera prepare: '1'
      galera rejoin: 1 2
    missing: 0
    version: MariaDB with Galera 10.11.19
    writes: 40
texts:
  galera force:
  - stop all survivors and any garbd, and delete each gvwstate.dat that is left
  - 'only on the freshest, allow a new cluster; DATA is its datadir: `sed -i ''s/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/'' DATA/grastate.dat`'
  - 'start MariaDB there with: `galera_new_cluster`'
  - 'start the others as usual, one at a time, and wait until each server is Synced: `SHOW STATUS LIKE ''wsrep_local_state_comment'';`'
  galera freshest:
  - 'stop MariaDB on each survivor; the freshest has the highest number after the colon: `galera_recovery`'
  galera prepare:
  - 'before you stop a survivor, end any backup lock on it, and wait until this is 0: `SHOW STATUS LIKE ''wsrep_local_recv_queue'';`'
  galera rejoin:
  - on each old member, keep a copy of the datadir, and delete grastate.dat and gvwstate.dat, so that it copies all data
  - 'start it as usual, and wait until it is Synced: `SHOW STATUS LIKE ''wsrep_local_state_comment'';`'
  galera start:
  - stop all survivors and any garbd, and delete each gvwstate.dat that is left
  - 'only on the freshest, allow a new cluster; DATA is its datadir: `sed -i ''s/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/'' DATA/grastate.dat`'
  - 'start MariaDB there with: `galera_new_cluster`'
  - 'start the others as usual, one at a time, and wait until each server is Synced: `SHOW STATUS LIKE ''wsrep_local_state_comment'';`'
