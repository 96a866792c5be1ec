# docs/dev/importers.md describes the keys.
title: CSV
about: tables of machines or shards, for any other system
service: groups
shapes:
  table: a table
how: |
  Machines: a column with their names, and one for each level, in any order:
    node,region,az,rack
    b11,us-east-1,us-east-1a,r1
  Usual headings are known, such as 'Hostname', 'Data Center' and 'rack_id'. Other columns are skipped with a note;
  --level cell=CELL makes CELL a level. Addresses and other names help to find the machines of other exports.
  Optional columns are 'state' (up, down), 'shared', the shared domains of the machine (feed-a|chassis-7), and
  'capacity' and 'used', the sizes of its disks (10TB, 8.1TiB).
  Shards: a row for each replica. 'role' is leader or primary, replica (what is usual for the system), or one of
  faultline's roles. 'service', 'system', 'replica' (the order) and parameters such as 'param.min_insync' are optional:
    group,node,role
    orders-0,b11,leader
  Without 'group', each 'service' has one shard.
  Or a row for each shard:
    group,replicas
    orders-0,b11|b12|b13

  faultline import groups.csv --topology nodes.csv -o cluster.yaml

  Commands that print such tables of machines:
    from Terraform
      terraform show -json | jq -r '["node","az"],(..|objects|select((.type|strings|test("_instance$|_virtual_machine$")) and .values).values|select(.availability_zone//.zone)|[.private_dns//.name//.id,.availability_zone//.zone])|@csv'
    from Ansible, if hosts have a variable 'rack'
      ansible-inventory -i INVENTORY --list | jq -r '._meta.hostvars as $v|["node","rack"],([.[].hosts[]?]|unique[]|[.,$v[.].rack])|@csv'
    from AWS
      aws ec2 describe-instances | jq -r '["node","az","rack"],(.Reservations[].Instances[]|[.PrivateDnsName,.Placement.AvailabilityZone,(.Placement.PartitionNumber//"")])|@csv'
    from Google Cloud
      gcloud compute instances list --format='csv(name:label=node,zone.basename():label=az)'
    from Azure
      az vm list | jq -r '["node","region","az"],(.[]|[.name,.location,(.zones//[""])[0]])|@csv'
