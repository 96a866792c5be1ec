/* unit_words - what each system calls a shard. */
#include "words/unit_words.h"

#include <string.h>

#include "base/ascii.h"
#include "base/prose.h"

/* The first word of a system's name decides. Others have shards. */
static const struct shard_unit { const char *system, *one, *many; } units[] = {
	{"kafka", "partition", "partitions"},
	{"redpanda", "partition", "partitions"},
	{"ceph", "placement group", "placement groups"},
	{"cassandra", "range", "ranges"},
	{"cockroachdb", "range", "ranges"},
	{"scylladb", "tablet", "tablets"},
	{"yugabytedb", "tablet", "tablets"},
	{"tikv", "region", "regions"},
	{"rabbitmq", "queue", "queues"},
	{"nats", "stream", "streams"},
	{"hdfs", "block", "blocks"},
	{"longhorn", "volume", "volumes"},
};

static struct shard_unit unit_of(const struct service *sv)
{
	const char *system = sv->sem.system;

	for (size_t i = 0; system && i < COUNT_OF(units); i++) {
		size_t len = strlen(units[i].system);

		if (!strncmp(system, units[i].system, len) && !is_letter_or_digit(system[len]))
			return units[i];
	}
	return (struct shard_unit){NULL, "shard", "shards"};
}

const char *unit_word(const struct service *sv, bool many)
{
	struct shard_unit unit = unit_of(sv);

	return many ? unit.many : unit.one;
}

void sb_add_unit(struct strbuf *sb, const struct service *sv, bool many)
{
	sb_add(sb, unit_word(sv, many));
}

const char *shard_word(const struct model *m, bool many)
{
	if (m->nshards == m->nservices)
		return many ? "services" : "service";
	return many ? "shards" : "shard";
}

const char *shard_heading(const struct model *m, bool many)
{
	if (m->nshards == m->nservices)
		return many ? "Services" : "Service";
	return many ? "Shards" : "Shard";
}

void sb_add_shards(struct strbuf *sb, const struct model *m, uint32_t n)
{
	sb_add_count(sb, n, shard_word(m, false), shard_word(m, true));
}

void sb_add_shard_count(struct strbuf *sb, const struct model *m, uint32_t shards)
{
	struct shard_unit unit = {NULL, "service", "services"};

	if (m->nshards > m->nservices)
		unit = unit_of(&m->services[0]);
	for (uint32_t i = 1; i < m->nservices && m->nshards > m->nservices; i++)
		if (strcmp(unit_of(&m->services[i]).one, unit.one))
			unit = (struct shard_unit){NULL, "shard", "shards"};
	sb_add_count(sb, shards, unit.one, unit.many);
}
