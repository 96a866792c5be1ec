about: one address announced from many sites
source: "RFC 4786, Operation of Anycast Services; Cloudflare blog, A brief primer on anycast; Labovitz et al., Delayed Internet routing convergence, 2001; read 2026-11"
purpose: routing
# Voters: the sites that announce the address. 'Writes' and 'reads' are requests that are answered.
keywords: [regional, gslb]
notes:
  - A failed site that still announces the address loses the requests of its users. The route must be withdrawn exactly when the site fails, neither earlier nor later.
  - The worst case is that all sites withdraw their routes at once. If every site checks the same dependency before it announces, that dependency is a single point of failure (Facebook, 2021).
  - The remaining sites get the load, and the nearest one gets most of it. Capacity is not checked.
  - TCP connections break when routes change.
  - Add what the edge needs for each request (origin, keys, configuration) to `needs`. Use the mode `freeze` for services that only change its configuration.
write: 1
read: 1
rebuild: 0
leader: none
detect: 10s                       # until the site withdraws its route; assumed
reroute: 30s                      # BGP convergence: seconds to minutes
offers:
  source: "a pattern, not a product"
