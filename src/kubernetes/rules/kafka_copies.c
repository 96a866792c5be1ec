/* kafka_copies - doubts whether the topics of Kafka brokers have copies, and have them apart */
#include "base/messages.h"
#include "base/text.h"
#include "kubernetes/manifests_p.h"
#include "kubernetes/resources/resources_p.h"
#include "kubernetes/rules/manifest_finding_p.h"
#include "kubernetes/rules/rules_p.h"
#include "kubernetes/workloads_p.h"

#define DEFAULT_FACTOR \
	"default.replication.factor KAFKA_DEFAULT_REPLICATION_FACTOR KAFKA_CFG_DEFAULT_REPLICATION_FACTOR"

/* Returns why new topics of a broker get one replica, or NULL. That is Kafka's default. */
static const char *find_single_copy(struct manifests *m, const struct workload *w)
{
	CLEANUP(sb_release) struct strbuf configuration = {0};

	if (!w->containers || !text_is_any_of(w->result.system, "kafka"))
		return NULL;
	sb_add_configuration(&configuration, m, w);
	const char *factor = find_configured(&m->arena, w, sb_text(&configuration), DEFAULT_FACTOR);

	if (factor)
		return text_is_any_of(factor, "1") ? "its default.replication.factor is 1" : NULL;
	return has_unread_configuration(m, w) ? NULL : "it sets no default.replication.factor";
}

static void report_single_copy(struct manifests *m, const struct workload *w,
                               enum failure_level level, const char *why)
{
	struct diag *d = add_manifest_finding(m, w, "FL430", SEVERITY_WARNING, w->pos,
	                                      MSG_WORKLOAD_MAY_FAIL, w->result.name,
	                                      level == FAILURE_OF_ZONE ? "zone" : "node");

	add_why(m, d, "%s, so topics can have a single replica", why);
	set_advice(m, w, d,
	           "raise it and the factors of the internal topics on each broker and controller, "
	           "and give every existing topic as many replicas");
}

/* With no more brokers than copies, each broker has one, whatever the racks are. */
static bool relies_on_unknown_racks(const struct workload *w, enum failure_level level)
{
	const uint32_t brokers = w->group ? w->group->replicas : w->result.replicas;

	return w->data.unknown_rack && !w->is_zone_aware && level == FAILURE_OF_ZONE &&
	       brokers > w->data.copies;
}

static void report_unknown_racks(struct manifests *m, const struct workload *w)
{
	struct diag *d = add_manifest_finding(m, w, "FL430", SEVERITY_WARNING, w->pos,
	                                      MSG_ZONES_UNKNOWN_TO_PRODUCT, w->result.name, "zone");

	add_why(m, d, "it takes its racks from %s, which may not be the zone", w->data.unknown_rack);
	set_advice(m, w, d, STRIMZI_RACK_ADVICE);
	d->alternative = "if each rack is one zone, set the annotation faultline/zone-aware: \"true\"";
}

void check_kafka_copies(struct manifests *m, const struct workload *first, enum failure_level level)
{
	for (const struct workload *w = first; w && level != FAILURE_OF_NOTHING; w = w->next_pool) {
		const char *why = find_single_copy(m, w);

		if (why)
			report_single_copy(m, w, level, why);
		else if (relies_on_unknown_racks(w, level))
			report_unknown_racks(m, w);
		else
			continue;
		return;
	}
}
