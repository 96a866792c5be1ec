- name: tiup-topology-is-no-csv
  why: >-
    A topology of TiUP is YAML. The line with location-labels is taken for the header of a table, and pieces of YAML
    become racks and machines. Read it, or say what it is.
  files:
    layout.yaml: |
      global:
        user: tidb
      server_configs:
        pd:
          replication.location-labels: ["zone","rack","host"]
      pd_servers:
        - host: 10.9.1.11
        - host: 10.9.1.12
        - host: 10.9.1.13
      tikv_servers:
        - host: 10.9.1.21
          config:
            server.labels: { zone: "z1", rack: "r1", host: "h1" }
        - host: 10.9.1.22
          config:
            server.labels: { zone: "z1", rack: "r2", host: "h2" }
        - host: 10.9.1.23
          config:
            server.labels: { zone: "z2", rack: "r1", host: "h3" }
  run: import layout.yaml
  exit: 1
  text: ['(?im)^(?![ \d]*\|).*(tiup|tikv|tidb)']

- name: terraform-plan-is-named
  why: >-
    'import --how csv' has a command for this output, but the refusal doesn't lead there. Read it, or say what it is and
    what to do.
  files:
    plan.json: |-
      {
       "format_version": "1.2",
       "terraform_version": "1.9.5",
       "planned_values": {
        "root_module": {
         "resources": [
          {
           "address": "aws_instance.web_a",
           "mode": "managed",
           "type": "aws_instance",
           "name": "web_a",
           "provider_name": "registry.terraform.io/hashicorp/aws",
           "values": {
            "availability_zone": "eu-west-1a"
           }
          },
          {
           "address": "aws_instance.web_b",
           "mode": "managed",
           "type": "aws_instance",
           "name": "web_b",
           "provider_name": "registry.terraform.io/hashicorp/aws",
           "values": {
            "availability_zone": "eu-west-1b"
           }
          },
          {
           "address": "aws_db_instance.main",
           "mode": "managed",
           "type": "aws_db_instance",
           "name": "main",
           "provider_name": "registry.terraform.io/hashicorp/aws",
           "values": {
            "multi_az": false,
            "availability_zone": "eu-west-1a"
           }
          }
         ]
        }
       },
       "resource_changes": []
      }
  run: import plan.json
  exit: 1
  text: ['(?im)^(?![ \d]*\|).*(terraform)']

- name: ansible-inventory-is-named
  why: An inventory with racks has what --topology needs. Read it, or say what it is and how to make a table of it.
  files:
    hosts.yaml: |
      all:
        children:
          ring:
            hosts:
              db-1: {ansible_host: 10.3.0.1, rack: r1}
              db-2: {ansible_host: 10.3.0.2, rack: r1}
              db-3: {ansible_host: 10.3.0.3, rack: r2}
  run: import hosts.yaml
  exit: 1
  text: ['(?im)^(?![ \d]*\|).*(ansible|inventory)']

- name: snitch-properties-are-named
  why: Lines of address=datacenter:rack are a topology. Read them, or point to nodetool status.
  files:
    ring.properties: |
      # address=datacenter:rack
      10.3.0.1=north:r1
      10.3.0.2=north:r2
      10.3.1.1=south:r1
      default=north:r1
  run: import ring.properties
  exit: 1
  text: ['(?im)^(?![ \d]*\|).*(cassandra|nodetool)']

- name: ansible-ini-is-named
  why: An inventory in INI format begins like JSON.
  files:
    hosts: |
      [db]
      db-1 rack=r1
      db-2 rack=r2
  run: import hosts
  exit: 1
  text: ['(?im)^(?![ \d]*\|).*(ansible inventory)']

- name: ansible-column-is-csv
  why: 'Neighbor: a table with a column of Ansible is still a table.'
  files:
    hosts.csv: |
      node,rack,ansible_host
      db-1,r1,10.0.0.1
      db-2,r2,10.0.0.2
  steps:
    - run: import hosts.csv
      exit: 0
    - run: import hosts.csv -o out.yaml
      exit: 0
    - run: sql out.yaml 'SELECT path FROM domains' --format json
      exit: 0
      text: [/r1/db-1"]

- name: terraform-source-is-named
  why: A configuration has no machines yet.
  files:
    main.tf: |
      resource "aws_instance" "web" {
        for_each = toset(["az", "rack", "host"])
      }
  run: import main.tf
  exit: 1
  text: ['(?im)^(?![ \d]*\|).*(terraform configuration)']

- name: snitch-rackdc-is-named
  why: The file has the rack of one node.
  files:
    cassandra-rackdc.properties: |
      dc=north
      rack=r1
  run: import cassandra-rackdc.properties
  exit: 1
  text: ['(?im)^(?![ \d]*\|).*(nodetool)']
