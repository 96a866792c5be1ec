# docs/dev/importers.md describes the keys.
title: NATS JetStream
tools: "nats nats-server"
filters: "*jsz*[?&]acc=*|*jsz*leader-only=[t1]*|--account*|--stream *|--stream=*"
about: streams with their replicas, from all servers
system: nats-jetstream
service: streams
machine: server
relatives: "jetstream"
idle_members: "yes"
shapes:
  jsz: /jsz
  server: the state of a server
refused:
  people: "faultline can't read what the nats tool prints: run curl -s 'http://HOST:8222/jsz?accounts=true&streams=true&config=true' for each server"
  server: "this doesn't have the streams: run curl -s 'http://HOST:8222/jsz?accounts=true&streams=true&config=true' for each server"
timeout: 10
member:
  each: "yes"
trusts: replicas that their leader calls current have caught up
verifies:
  members: each named host, with /jsz
how: |
  curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000' > jsz-HOST.json
  faultline import jsz-HOST.json -o cluster.yaml

  Run it for each server, and import all files together: a server lists only its own streams. The monitoring port
  is set by 'http_port' of the server, or -m. Without 'limit', a reply has only the first 1024 accounts.

  Not imported: the locations of servers, mirrors and sources, and consumers.
