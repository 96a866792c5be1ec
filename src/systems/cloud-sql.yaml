about: Google's managed database, with a standby in another zone
source: "Google Cloud, About high availability in Cloud SQL, and About cross-region replicas, read 2026-12: synchronous regional disks; a failover takes about 60 s"
names: [cloud-sql-postgres, cloud-sql-mysql, cloud-sql-for-postgresql, cloud-sql-for-mysql, alloydb]
late: true
like: rds-multi-az
keywords: [regional, managed, managed-postgres, managed-mysql, postgres, mysql]
notes:
  - With a region in `replicas`, set `availability_type`. Only REGIONAL has a standby in another zone.
  - A replica in another region is asynchronous, and a person promotes it.
detect: 10s             # assumed part of the 60 s
elect: 50s
recovery:
  source: "Cloud SQL documentation, Promote replicas for regional migration or disaster recovery"
offers:
  source: "Google Cloud, Cloud SQL, Enable and disable high availability, and Replication in Cloud SQL"
  see: the Cloud SQL documentation
  most_voters: 2
  within: region
  variants:
    - for: [alloydb]
      see: the AlloyDB documentation
  changes:
    - set: {innodb_flush_log_at_trx_commit: 1}
      against: [loss]
      cost: commits wait for the disk
