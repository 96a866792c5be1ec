# docs/dev/importers.md describes the keys.
title: FoundationDB
tools: "fdbcli"
about: the machines with their localities, and the coordinators
machine: machine
coordinators: consensus
modes:
  three_data_hall: foundationdb-three-data-hall
  three_datacenter: foundationdb-three-datacenter
up: "true"
down: "false"
states: fdbcli --exec 'status json'
agreed_states: "yes"
idle_members: "yes"
shapes:
  status: status json
refused:
  text: "this has no localities: run fdbcli --exec 'status json'"
relatives: "fdb"
trusts: the processes in the status are up and have caught up
how: |
  fdbcli --exec 'status json' > status.json
  faultline import status.json -o cluster.yaml

  The status doesn't say which machines have the same data. With the modes three_data_hall and three_datacenter, all
  of the cluster is imported, otherwise its coordinators.
  A machine that is down is in it only if it is a coordinator or failed recently, and without its location.
  If the database is unavailable, all of this is stopped.

  Not imported: machines with the same data in the modes single, double and triple, regions, and satellites.
