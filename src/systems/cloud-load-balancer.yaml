about: a provider's load balancer, in zones or a region
source: "a pattern, not a product: the timings come from load-balancer"
names: [elb, alb, nlb, clb, gwlb, application-load-balancer, network-load-balancer, elastic-load-balancer, cloud-load-balancing,
  application-gateway, rds-proxy, azure-load-balancer, app-gateway, gclb, api-management, azure-firewall, hetzner-lb,
  hetzner-load-balancer, cloud-lb, aws-api-gateway, amazon-api-gateway, global-external-application-load-balancer,
  external-application-load-balancer, internal-application-load-balancer, global-load-balancer, internal-load-balancer]
general: instances
late: true
like: load-balancer
keywords: [regional, managed]
notes:
  - It runs on none of your machines. On a region, it is up while any zone is, so list the zones if it doesn't use all.
  - The notes on load-balancer also apply.
offers:
  source: "a pattern, not a product"
