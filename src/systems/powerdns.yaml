about: name servers; resolvers ask one after another
source: "PowerDNS Authoritative Server 4.9 documentation, modes of operation; PowerDNS/pdns issue 11185; RFC 1034 and 2182; read 2026-11"
names: [pdns, nameserver, nameservers, bind, bind9, nsd, knot]
purpose: routing
# Voters: the name servers of a zone's NS records. 'Writes' and 'reads' are queries that are answered.
# The zone data is a separate service (powerdns-zones, or a database): needs: {zones: freeze}.
keywords: [dns, bind, named, nsd, knot, nameserver, name-server, unbound]
notes:
  - Name servers in one building or behind one route can fail together. RFC 2182 has recommended separate locations since 1997.
  - "PowerDNS secondaries never expire a zone and serve increasingly stale data. BIND, NSD and Knot stop serving it after the SOA's expire time (7 days by PowerDNS's default). For these, a failed primary causes an outage a week later. To model this, set `expire: passed` in the service of the zones and need it with `down`."
  - "With a database backend (native mode), servers answer while any copy of a database in `needs` can be read, primary or standby. If each can only use its own copy, list the copies with the system powerdns-database, and need them with {mode: down, in: LEVEL}, where LEVEL is that of a server and its copy."
  - A new secondary answers REFUSED until it has transferred the zones from the primary. A restarted one still has them.
  - Health-checked Lua records (ifportup, ifurlup) check every 5 s with a timeout of 2 s. If all targets are down, they return all addresses.
  - Caches keep old answers for the TTL. Include this time in the `reroute` of the services that these records point to.
assumes:
  - {text: "", service: zones, system: powerdns-zones, mode: freeze, of: readers}
write: 1
read: 1
rebuild: 0
leader: none
coordinator: members              # a new server needs the zones
detect: 2s                        # time until a resolver asks the next name server; varies by resolver
repair: none
offers:
  source: "a pattern, not a product: plain DNS delegation"
  variants:
    - for: [powerdns, pdns]
      see: the PowerDNS documentation
