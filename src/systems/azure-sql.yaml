about: Azure SQL Database, with zone redundancy and geo-replicas
source: "Microsoft Learn, Business continuity in Azure SQL Database, and Plan for Azure maintenance events, read 2026-12: with zone redundancy, an RTO below 30 s and no loss; a planned failover takes 8 s on average, and up to 30 s; a geo-failover less than 60 s"
names: [azure-sql-database, azure-sql-db, azure-sql-managed-instance, azure-sql-mi]
late: true
like: rds-multi-az
keywords: [regional, managed, sqlserver, sql-server, mssql]
notes:
  - With a region in `replicas`, set `zone_redundant`, which is off by default.
  - A replica in another region is a geo-replica. It is asynchronous and has no vote, and a person fails over to it, also in a failover group with the customer-managed policy.
role_names: {replica: voter, geo-replica: standby, geo-secondary: standby}
roles: [voter]
lag: 5s                 # of geo-replicas; assumed
promote: 60s
detect: 22s             # assumed part of the 30 s
detect_member: 0s       # the primary doesn't wait for a replica that has failed; assumed
elect: 8s
recovery:
  source: "Microsoft Learn, Overview of business continuity with Azure SQL Database"
offers:
  source: "Microsoft Learn, Azure SQL Database high availability and disaster recovery checklist"
  see: the Azure SQL documentation
  within: region
