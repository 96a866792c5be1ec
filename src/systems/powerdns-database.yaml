about: database replicas for name servers
source: "PowerDNS Authoritative Server 4.9 documentation, native replication; read 2026-12"
# Voters: the primary and the standbys of the database. Name servers only read, so any copy serves them.
# They need it with {mode: down, in: LEVEL}. For changes of records, add the database again with its own system.
keywords: [dns, zone]
notes:
  - A copy can lag, so a name server can answer without the latest change.
  - Without its copy, a name server fails queries for new names at once, and for cached names within about 20 s.
write: 1
read: 1
leader: none
data_in: none                     # the database's own system says what is lost
repair: none
offers:
  source: "PowerDNS documentation, DNS Modes of Operation"
  see: the PowerDNS documentation
