# docs/dev/importers.md describes the keys.
title: MinIO
tools: "mc"
about: the drives of a deployment with their erasure sets
system: minio
data: data
service: sets
machine: drive
up: ok|online
down: offline|faulty|missing|corrupt|unformatted|permission-denied|root-mount
states: mc admin info --json ALIAS
shapes:
  info: mc admin info
refused:
  people: "this is text for people: run 'mc admin info --json ALIAS'"
how: |
  mc admin info --json ALIAS > info.json
  faultline import info.json -o cluster.yaml

  Not imported: erasure sets of releases before 2022, and objects with more parity.
