/* patterns - the built-in systems that describe a way to replicate, and not one product */
#include "systems/patterns.h"

#include "base/text.h"
#include "systems/catalog.h"
#include "systems/product_settings.h"

const struct pattern basic_patterns[] = {
	{"stateless",
     "no data, and any instance can serve",
     {"any one instance", "nothing", "clients use another instance", "nothing: it has no data"},
     "replicas, quorum, needs"},
	{"single",
     "one server, restored from a backup",
     {"its one server", "that server", "a person restores a backup",
      "all writes since the last backup, or all data without one"},
     "replicas (the server, then its backups), every, restore"},
	{"primary-standby",
     "a standby lags behind; a person promotes it",
     {"the primary", "the primary", "a person promotes a standby",
      "the writes that the standby lacks"},
     "replicas (the primary first), lag, operator, promote, failover"},
	{"sync-standby",
     "writes wait for a standby; a person promotes",
     {"the primary", "the primary, and its standby while that is up",
      "a person promotes the standby", "nothing, if one member fails"},
     "replicas (the primary first), without_standby, operator, promote, failover"},
	{"raft",
     "more than half of the members must be up",
     {"more than half", "more than half", "the members elect a leader",
      "nothing, if fewer than half fail"},
     "replicas, anti_affinity, detect, elect"},
	{"stretch-cluster",
     "two synchronous sites, and a witness",
     {"both sites, or one site and the witness", "both sites, while both are up",
      "the other site takes over, with the witness", "nothing, if one site fails"},
     "replicas (two sites, and one with 'role: witness'), detect"},
	{"multi-master",
     "no leader: all accept writes, and copy them",
     {"any one member", "the member that takes it", "clients use another member",
      "the writes that no other member has yet"},
     "replicas, lag, quorum"},
	{"erasure-code",
     "any 'k' fragments rebuild it; 'm' are spare",
     {"any 'k' members", "all members that are up", "nobody has to: it has no leader",
      "nothing, if at most 'm' fail"},
     "replicas, k, m"},
	{"regional-service",
     "a provider runs it in a region's zones",
     {"all but one of its zones", "most of these zones", "the provider, between zones",
      "nothing if a zone fails, but all data if the region does"},
     "replicas (its region or zones)"},
	{"external",
     "a provider runs it outside your domains",
     {"the provider", "nothing that you run", "the provider", "nothing that you store"},
     "none; name it in the 'needs' of others"},
};
const size_t nbasic_patterns = COUNT_OF(basic_patterns);

const struct pattern *basic_pattern_of(const struct embedded *system)
{
	ARRAY_EACH(pattern, basic_patterns, nbasic_patterns)
		if (system_meant_by(pattern->name) == system)
			return pattern;
	return NULL;
}

const char *pattern_with_parameter(const char *key)
{
	static const char *const owners[][2] = {{"without_standby", "sync-standby"},
	                                        {"patience", "stretch-cluster"},
	                                        {"k", "erasure-code"},
	                                        {"m", "erasure-code"}};

	for (size_t i = 0; i < COUNT_OF(owners); i++)
		if (!strcmp(key, owners[i][0]))
			return owners[i][1];
	return NULL;
}

bool system_is_pattern(const char *system)
{
	ARRAY_EACH(pattern, basic_patterns, nbasic_patterns)
		if (!strcmp(pattern->name, system))
			return true;
	return text_is_any_of(system, "primary-backup", "consensus", "active-passive",
	                      "two-phase-commit", "load-balancer", "cloud-load-balancer", "serverless");
}

/* Returns whether a name of a pattern only describes it, or comes with a model of its own. */
static bool says_how_it_works(const char *name)
{
	static const char *const names[] = {
		"2pc",
		"api",
		"api-gateway",
		"api-server",
		"app",
		"app-server",
		"application",
		"backend",
		"balancer",
		"container",
		"containers",
		"daemonset",
		"deployment",
		"frontend",
		"gateway",
		"http",
		"ingress",
		"ingress-controller",
		"k8s-deployment",
		"kubernetes-deployment",
		"lb",
		"leader-follower",
		"majority",
		"master-master",
		"master-replica",
		"microservice",
		"multi-paxos",
		"multi-primary",
		"paxos",
		"pods",
		"postgres-async",
		"postgres-replication",
		"postgres-streaming",
		"primary-replica",
		"primary-secondary",
		"proxy",
		"quorum",
		"reverse-proxy",
		"saas",
		"single",
		"single-instance",
		"single-node",
		"single-server",
		"standalone",
		"stateless-app",
		"stateless-service",
		"third-party",
		"two-phase",
		"viewstamped-replication",
		"web",
		"web-server",
		"web-servers",
		"webapp",
		"website",
		"worker",
		"workers",
		"zab",
		NULL,
	};

	return text_is_among_words(name, names);
}

static bool has_own_keys(const char *name, const struct embedded *pattern)
{
	const struct product_settings rows = product_settings_of(name, NULL);

	return yaml_first(yaml_get(product_settings_part(&rows, "patterns"), pattern->name));
}

bool is_product_without_model(const char *name)
{
	const struct embedded *system = system_meant_by(name);

	if (!system || !system_is_pattern(system->name))
		return false;
	const char *listed = listed_name_of(name);

	return !text_is_same_word(listed, system->name) && !says_how_it_works(listed) &&
	       !has_own_keys(listed, system);
}
