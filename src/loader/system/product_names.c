/*
 * product_names - the names that people type for a system, and what they mean
 *
 * A name stands for a system only if that system doesn't promise more than the usual setup of the
 * product. A name that can mean several things is refused, with a line for each choice.
 */
#include <string.h>

#include "base/ascii.h"
#include "base/did_you_mean.h"
#include "base/mem.h"
#include "base/text.h"
#include "loader/builtin_systems.h"

/* In all lists, names are separated by spaces. Case, dashes and underscores don't matter. */
static const struct { const char *system, *names; } other_names[] = {
	{"stateless",
	 "app application stateless-app stateless-service api api-server web webapp website web-server "
	 "web-servers app-server http frontend backend microservice worker workers deployment pods "
	 "daemonset container containers docker "
	 /* web servers and runtimes */
	 "apache apache2 httpd lighttpd iis tomcat jetty wildfly jboss weblogic websphere php php-fpm "
	 "node nodejs express nextjs deno java jvm spring spring-boot quarkus dotnet .net asp.net "
	 "kestrel python django flask fastapi gunicorn uwsgi uvicorn ruby rails puma unicorn go golang "
	 "laravel wordpress drupal celery sidekiq grpc graphql "
	 /* managed compute */
	 "ecs fargate lambda app-runner elastic-beanstalk beanstalk asg auto-scaling-group "
	 "autoscaling-group mig managed-instance-group vmss cloud-run cloud-functions app-engine "
	 "app-service functions container-apps knative heroku "
	 /* routers and caches in front of data */
	 "mongos vtgate tidb-server kube-apiserver memcached memcache coredns unbound dnsmasq "
	 "dns-resolver pdns-recursor "
	 /* their data is in another service */
	 "grafana kibana opensearch-dashboards alertmanager thanos-query vmselect vminsert "
	 "otel-collector opentelemetry-collector keycloak dex oauth2-proxy temporal"},
	{"load-balancer",
	 "lb balancer proxy reverse-proxy gateway api-gateway ingress ingress-controller haproxy nginx "
	 "openresty ingress-nginx nginx-ingress envoy traefik caddy contour istio-gateway varnish squid "
	 "ipvs lvs elb alb nlb clb gwlb application-load-balancer network-load-balancer "
	 "elastic-load-balancer cloud-load-balancing application-gateway proxysql maxscale mysql-router "
	 "pgbouncer pgpool pgpool-ii pgcat rds-proxy twemproxy tiproxy"},
	{"keepalived", "vrrp hsrp carp ucarp vip virtual-ip floating-ip"},
	{"pacemaker", "pcs pacemaker-corosync corosync-pacemaker"},
	{"control-plane", "kubernetes-control-plane k8s-control-plane swarm-managers"},
	{"nomad", "nomad-servers"},
	{"container-cluster", "kubeadm k3s k0s rke rke2 talos openshift okd docker-swarm swarm"},
	{"consensus", "paxos multi-paxos zab viewstamped-replication majority quorum corosync"},
	{"raft", "ceph-mon ceph-mons ceph-monitor ceph-monitors journalnode journalnodes rqlite"},
	{"primary-standby", "primary-replica primary-secondary leader-follower master-replica"},
	{"primary-backup", "standalone single single-server single-node single-instance sqlite"},
	{"multi-master", "multi-primary master-master active-directory ad ad-ds dfs-r"},
	{"regional-service", "sqs sns kinesis eventbridge secrets-manager kms ecr pubsub"},
	{"aurora", "aurora-mysql aurora-postgres aurora-postgresql neptune"},
	{"azure-cosmos-db", "cosmos cosmos-db"},
	{"cassandra", "dse datastax"},
	{"ceph", "rook rook-ceph rbd ceph-rbd cephfs"},
	{"cloudnative-pg", "cnpg"},
	{"cockroachdb", "cockroach crdb"},
	{"elasticsearch", "elastic es elk eck"},
	{"galera", "galera-cluster mariadb-galera pxc xtradb-cluster percona-xtradb-cluster"},
	{"glusterfs", "gluster"},
	{"kafka", "strimzi confluent confluent-kafka confluent-platform"},
	{"kafka-msk", "msk"},
	{"kong", "kong-gateway"},
	{"kraft", "kafka-controller kafka-controllers kafka-kraft"},
	{"mirrormaker", "mirrormaker2 mm2"},
	{"mongodb", "mongo mongod mongodb-replica-set mongodb-atlas"},
	{"mysql-group-replication", "group-replication innodb-cluster mysql-innodb-cluster"},
	{"nats-jetstream", "jetstream"},
	{"postgres-patroni", "patroni postgresql-patroni spilo"},
	{"powerdns", "pdns nameserver nameservers"},
	{"proxmox-ha", "proxmox proxmox-ve pve"},
	{"rabbitmq-quorum", "quorum-queue quorum-queues"},
	{"s3", "gcs cloud-storage"},
	{"scylladb", "scylla"},
	{"spanner", "cloud-spanner"},
	{"sqlserver-ag", "always-on availability-group mssql-ag sqlserver-always-on mssql-always-on"},
	{"vault", "openbao"},
	{"vsphere-ha", "vmware-ha vmware-vsphere-ha"},
	{"yugabytedb", "yugabyte"},
	{"zookeeper", "zk"},
};

#define MAX_CHOICES 4

static const struct { const char *names, *choices[MAX_CHOICES + 1]; } ambiguous_names[] = {
	{"kubernetes k8s kube microk8s",
	 {"control-plane: the control plane nodes", "stateless: the pods of an app, on their nodes"}},
	{"eks gke aks",
	 {"stateless: the pods of an app, on their nodes or zones",
	  "regional-service: a managed control plane in several zones"}},
	{"tidb",
	 {"stateless: the TiDB servers, which need the other two", "tikv: the stores with the data",
	  "pd: the placement drivers"}},
	{"loki mimir cortex tempo thanos",
	 {"stateless: distributors and queriers, which need the object store",
	  "consensus: ingesters or receivers, with 'replication_factor: 3'",
	  "primary-backup: a single process with a local disk"}},
	{"victoriametrics influxdb graphite",
	 {"prometheus: servers that each get all samples", "primary-backup: a single server"}},
	{"dynamodb dynamo",
	 {"regional-service: a table in one region",
	  "dynamodb-mrec: a global table with eventual consistency, the default",
	  "dynamodb-mrsc: a global table with strong consistency"}},
	{"rds cloud-sql azure-sql azure-database",
	 {"rds-multi-az: a synchronous standby in another zone",
	  "rds-multi-az-cluster: two readable standbys",
	  "primary-standby: a read replica that a person promotes",
	  "primary-backup: a single instance"}},
	{"efs filestore azure-files azure-blob blob-storage managed-disk",
	 {"regional-service: stored in several zones", "primary-backup: stored in one zone"}},
	{"ebs persistent-disk san nas nfs netapp iscsi",
	 {"primary-backup: a single device or server, with or without a backup",
	  "stretch-cluster: two synchronous copies and a tiebreaker",
	  "pacemaker: servers that take turns, and need the storage below them"}},
	{"ec2 gce compute-engine droplet vm vms kvm libvirt vsphere vmware esxi hyper-v openstack",
	 {"stateless: instances without data, of which one is enough",
	  "primary-backup: a machine that stays down with its host",
	  "vm-cluster: machines on shared storage that start again on another host",
	  "vsphere-ha: the same with VMware"}},
	{"nat nat-gateway cloud-nat",
	 {"stateless: a gateway in each zone, which others need with {in: az}",
	  "keepalived: two routers that share an address"}},
	{"f5 big-ip netscaler metallb kube-vip pfsense opnsense firewall router",
	 {"keepalived: one holds the address, and another takes it over",
	  "load-balancer: all are active"}},
	{"cdn cloudfront cloudflare fastly akamai front-door global-accelerator",
	 {"anycast: one address at many sites", "route53: DNS that leaves out failed sites"}},
	{"heartbeat ha-cluster failover-cluster wsfc fci",
	 {"pacemaker: a service that starts on another node, with its data on shared storage",
	  "keepalived: an address that moves", "sqlserver-ag: SQL Server with a copy on each node"}},
	{"cache",
	 {"stateless: its content can be lost, as with Memcached",
	  "redis-sentinel: a primary with replicas", "redis-cluster: shards with replicas"}},
	{"nats", {"stateless: core NATS, which stores no messages", "nats-jetstream: streams"}},
	{"orchestrator mha",
	 {"raft: the Orchestrator nodes, which MySQL needs with the mode 'freeze'",
	  "mysql-semisync: MySQL with semi-synchronous replication",
	  "primary-standby: asynchronous MySQL, with 'failover: auto'"}},
};

const char *const basic_systems[] = {
	"stateless: it has no data, and any one instance is enough, as with web servers",
	"raft: more than half of its members must be up, as with etcd",
	"primary-standby: one server accepts writes, and a person promotes a standby",
	"primary-backup: a single server, which is restored from a backup",
	NULL,
};

/* ---- lists of names ---- */

#define LONGEST_NAME 40

/* Copies the first name of a list, and removes it from the list. Returns false at the end. */
static bool take_name(const char **list, char ret[LONGEST_NAME + 1])
{
	const size_t len = strcspn(*list, " "), kept = len < LONGEST_NAME ? len : LONGEST_NAME;

	memcpy(ret, *list, kept);
	ret[kept] = '\0';
	*list += len + ((*list)[len] == ' ');
	return len;
}

static bool has_name(const char *list, const char *name)
{
	char listed[LONGEST_NAME + 1];

	while (take_name(&list, listed))
		if (is_same_word(listed, name))
			return true;
	return false;
}

static void offer_names(struct suggestion *s, const char *list, struct arena *arena)
{
	char listed[LONGEST_NAME + 1];

	while (take_name(&list, listed))
		suggest_offer(s, arena_strdup(arena, listed));
}

/* Returns "Kafka" for "Apache Kafka", or the whole name if it doesn't begin with a vendor. */
static const char *without_vendor(const char *name)
{
	static const char separators[] = " -_";
	const char *vendors = "amazon apache aws azure gcp google grafana hashicorp microsoft";
	const size_t len = strcspn(name, separators);
	char vendor[LONGEST_NAME + 1];

	while (name[len] && take_name(&vendors, vendor))
		if (strlen(vendor) == len && !ascii_ncasecmp(name, vendor, len))
			return name + len + strspn(name + len, separators);
	return name;
}

/* ---- what a name means ---- */

static const struct embedded *find_by_any_name(const char *name)
{
	for (const struct embedded *b = builtin_systems; b->name; b++)
		if (is_same_word(b->name, name))
			return b;
	ARRAY_EACH(row, other_names, COUNT_OF(other_names))
		if (has_name(row->names, name))
			return builtin_system(row->system);
	return NULL;
}

static bool differs_between_versions(const struct embedded *system)
{
	for (; system; system = system_base(system))
		if (strstr(system->text, "versions:"))
			return true;
	return false;
}

/* Finds the system for a name such as "nginx 1.25", unless results depend on the version. */
static const struct embedded *find_without_version(const char *name)
{
	const size_t len = strcspn(name, "0123456789");
	const char *version = name + len;
	char product[LONGEST_NAME + 1];

	if (len < 2 || len > LONGEST_NAME || !strchr(" :-", name[len - 1]) ||
	    version[strspn(version, "0123456789.x")])
		return NULL;
	memcpy(product, name, len - 1);
	product[len - 1] = '\0';
	const struct embedded *system = *version ? find_by_any_name(product) : NULL;
	return differs_between_versions(system) ? NULL : system;
}

const struct embedded *system_meant_by(const char *name)
{
	const struct embedded *system = find_by_any_name(name);

	if (!system)
		system = find_by_any_name(without_vendor(name));
	return system ? system : find_without_version(without_vendor(name));
}

const char *system_other_names(const struct embedded *system)
{
	ARRAY_EACH(row, other_names, COUNT_OF(other_names))
		if (!strcmp(row->system, system->name))
			return row->names;
	return "";
}

const char *const *system_choices_for(const char *name)
{
	ARRAY_EACH(row, ambiguous_names, COUNT_OF(ambiguous_names))
		if (has_name(row->names, name) || has_name(row->names, without_vendor(name)))
			return row->choices;
	return NULL;
}

void system_offer_names(struct suggestion *s, struct arena *arena)
{
	for (const struct embedded *b = builtin_systems; b->name; b++)
		suggest_offer(s, b->name);
	ARRAY_EACH(row, other_names, COUNT_OF(other_names))
		offer_names(s, row->names, arena);
}
