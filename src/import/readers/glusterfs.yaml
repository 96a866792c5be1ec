# docs/dev/importers.md describes the keys.
title: GlusterFS
tools: "gluster"
filters: "v* info [a-z0-9]*"
not_filters: "v* info all|v* info 2>*"
about: the replica sets of volumes with their bricks, and the machines that were down
system: glusterfs
states: gluster pool list
up: connected
down: disconnected
idle_members: "yes"
shapes:
  volumes: gluster volume info
  peers: gluster pool list
without:
  peers: gluster volume info
relatives: "gluster"
address:
  gluster: "--remote-host=HOST"
options: "--remote-host"
timeout: 10
trusts: connected peers run their bricks, and have nothing to heal
how: |
  gluster volume info > volumes.txt
  gluster pool list > peers.txt
  faultline import volumes.txt peers.txt -o cluster.yaml

  Run them on any machine of the pool that is up, as root. peers.txt adds which machines were down.

  Not imported: dispersed volumes, settings of clients, and locations.
