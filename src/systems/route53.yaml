about: DNS failover by health checks and a time to live
source: "Amazon Route 53 Developer Guide, how Route 53 determines whether an endpoint is healthy; read 2026-11"
purpose: routing
# Voters: the endpoints that the records point to. The DNS service itself runs in many locations and is not modeled.
names: [dns-failover, cloudflare-lb, cloudflare-load-balancer]
late_params: [check_retries, check_timeout, failure_threshold, request_interval]
params:
  request_interval: {default: 30s, unit: s}         # between two health checks
  failure_threshold: {default: 3, least: 1}         # failed checks in a row
  check_timeout: {default: 0s, unit: s}             # of one attempt, where it adds to the interval
  check_retries: 0                                  # further attempts within a check
  health_checks:                  # every request_interval, or every 10 s
    default: standard
    choices:
      standard: $(ms($request_interval) * $failure_threshold + ms($check_timeout) * ($check_retries + 1))ms
      fast: $(10 * $failure_threshold)s
  ttl: {default: 60s, unit: s}    # of the records; an alias to a load balancer has 60 s
keywords: [regional, dns, gslb]
notes:
  - Detection time and TTL add up, 90 s + 60 s with the defaults. Clients that cache addresses, such as a JVM or a connection pool, take longer.
  - An endpoint is healthy if more than 18% of the checkers can reach it. A partial network outage may not trigger a failover.
  - If all endpoints are unhealthy, Route 53 returns all of them.
  - The control plane is in us-east-1. While it is down, records can't be changed; with accelerated recovery, they can after about 60 minutes. Use health checks or Application Recovery Controller for failover, not API calls.
  - Route 53 treats a clean shutdown like a crash. If you take an endpoint out of the records and wait for the TTL before you stop it, set handover to before.
  - A record without a health check never fails over.
write: 1
read: 1
rebuild: 0
switches: site                    # a person changes a record that has no health check
leader: none
reaches: own-site                 # a record leads to one site, and DNS forwards no requests
detect: $health_checks
reroute: $ttl
handover_command: take the endpoint out of the records, and wait for the TTL
handover: none                    # only health checks and the TTL move clients, also after a clean shutdown
offers:
  source: "Amazon Route 53 API Reference, RequestInterval; Developer Guide, health checks and values for failover records"
  variants:
    - for: [cloudflare-lb, cloudflare-load-balancer]
      see: the Cloudflare Load Balancing documentation
    - for: [route53]
      see: the Amazon Route 53 Developer Guide
  changes:
    - set: {health_checks: fast}
      against: [pause]
      how: create new health checks with a request interval of 10 s
      cost: endpoints get three times as many checks
    - set: {ttl: 60s}
      against: [pause]
      how: lower the TTL of the records to 60 s
      cost: more DNS queries
