about: servers that each collect and keep all samples
source: "Prometheus documentation, FAQ (for high availability, run identical servers on two or more machines) and Storage (local storage is neither clustered nor replicated), 2024"
late: true
# Voters: identical servers that scrape the same targets. 'Writes' are samples that are stored, and 'reads' are queries.
notes:
  - The servers don't know of each other. One that returns has a gap for its downtime. This isn't modeled.
  - Servers that scrape different targets are different shards or services.
  - A server keeps its samples on its own disk. A long-term store, such as Thanos or Mimir, is a service of its own.
write: 1
read: 1
ack: insync                       # each server that is up has the sample
confirm: own                      # each one scrapes the targets itself
leader: none
failover: none
repair: none
offers:
  source: "Prometheus documentation, FAQ"
  variants:
    - for: [prometheus]
      see: the Prometheus documentation
