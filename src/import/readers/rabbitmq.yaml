# docs/dev/importers.md describes the keys.
title: RabbitMQ
tools: "rabbitmqctl rabbitmq-diagnostics rabbitmq-queues"
filters: "*/api/queues/[!?]*|*/api/queues*[?&]name=[!&]*|--online|--offline|--local"
not_filters: "*/api/queues/detailed*"
about: quorum queues and streams with their members, classic queues, and the nodes
system: rabbitmq-quorum
classic: primary-backup
states: rabbitmqctl cluster_status --formatter json
rules_out:
  rabbitmq-quorum: rabbitmq-mirrored primary-backup
  primary-backup: rabbitmq-quorum
service: queues
up: "true|running|idle|flow|live"
down: "false"
idle_members: "yes"
shapes:
  queues: /api/queues
  page: /api/queues
  table: rabbitmqctl list_queues
  vhosts: rabbitmqctl list_vhosts
  nodes: rabbitmqctl cluster_status
  status: rabbitmqctl cluster_status
  api-nodes: /api/nodes
without:
  vhosts: rabbitmqctl list_queues -p VHOST name type leader members online pid
again:
  table: rabbitmqctl list_queues name type leader members online --formatter json
refused:
  partial: "this doesn't have the members of all queues: run 'rabbitmqctl list_queues name type leader members online'"
  erlang: "these are the Erlang terms of old versions: run curl -s -u USER:PASSWORD http://HOST:15672/api/queues, and /api/nodes"
  pretty: "this table joins the names of members: run 'rabbitmqctl list_queues name type leader members online --formatter json'"
instead:
  queues.json: rabbitmqctl list_queues name type leader members online pid
  nodes.json: rabbitmqctl cluster_status --formatter json
parts:
  file: queues.json
  list: rabbitmqctl list_vhosts
  read: "rabbitmqctl list_queues -p {} name type leader members online pid"
  options: "-p --vhost"
options: "--formatter"
timeout: 10
trusts: members that are online have caught up
how: |
  curl -sS -u USER:PASSWORD http://HOST:15672/api/queues > queues.json
  curl -sS -u USER:PASSWORD http://HOST:15672/api/nodes > nodes.json
  faultline import queues.json nodes.json -o cluster.yaml

  nodes.json adds nodes without queues, and which nodes were down. Or, on a node, with the second command for each
  virtual host:
    rabbitmqctl list_vhosts > vhosts.txt
    rabbitmqctl list_queues -p / name type leader members online pid >> queues.txt
    rabbitmqctl cluster_status --formatter json > nodes.json
  A classic queue loses its messages with its node. A network partition is reported, but changes no result.

  Not imported: mirrors of classic queues, temporary queues, and locations.
