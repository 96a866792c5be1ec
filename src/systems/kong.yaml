about: data planes that keep working without a control plane
source: "Kong Gateway documentation, hybrid mode, data plane resilience and control plane outage, 3.9; read 2026-11"
names: [kong-gateway]
purpose: routing
# Voters: the data planes. 'Writes' and 'reads' are requests that are answered. needs: {control-plane: no-new-members}
notes:
  - Without a control plane, the data planes continue. They cache their configuration on disk and keep it after a restart.
  - During that time, the configuration can't be changed. A new data plane has no configuration and answers 404, unless it imports a fallback configuration from an object store, which is an enterprise feature. This includes new nodes from an autoscaler.
  - Traditional mode, where every node uses the database, is different. Running nodes keep their cached routes, but nodes can't start without the database.
  - Some plugins need other services, such as Redis for rate limiting or a store for OpenID sessions. Add these to `needs`.
  - The certificates between the control plane and the data planes expire. If they are not renewed, all data planes stop receiving updates at once.
assumes:
  - {text: "", service: control-plane, system: kong, mode: no-new-members}
  - {text: "", service: control, system: stateless, mode: no-new-members}
  - {text: "", service: cp, system: kong, mode: no-new-members}
  - {text: "", service: database, system: primary-standby, also: [postgres, postgresql, postgres-sync, postgres-patroni, cloudnative-pg, rds-multi-az, cloud-sql, aurora], mode: start} # running nodes serve what they have cached
write: 1
read: 1
rebuild: 0
leader: none
coordinator: members              # a new data plane needs the control plane
detect: 10s                       # the load balancer in front of them; assumed
offers:
  source: "Kong Gateway documentation, hybrid mode"
  see: the Kong Gateway documentation
