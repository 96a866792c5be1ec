# docs/dev/importers.md describes the keys.
title: MinIO
tools: "mc"
about: the drives of a deployment with their erasure sets, or sites that replicate each other
system: minio
sites: minio-site-replication
data: data
service: sets
machine: drive
up: ok|online
down: offline|faulty|missing|corrupt|unformatted|permission-denied|root-mount
states: mc admin info --json ALIAS
shapes:
  info: mc admin info
  sites: mc admin replicate info
refused:
  people: "this is text for people: run 'mc admin info --json ALIAS'"
trusts: drives that are online and not healing have all objects
how: |
  mc admin info --json ALIAS > info.json
  faultline import info.json -o cluster.yaml

  For site replication, import the output of 'mc admin replicate info --json ALIAS'.

  Not imported: erasure sets of releases before 2022, and objects with more parity.
