/* unit_words - what each system calls a shard. */
#include "words/unit_words.h"

#include <string.h>

#include "base/prose.h"
#include "model/shown_services.h"

static const struct shard_name plain_shard = {"shard", "shards"};

static struct shard_name unit_of(const struct service *sv)
{
	return sv->shard_name.one ? sv->shard_name : plain_shard;
}

const char *unit_word(const struct service *sv, bool many)
{
	struct shard_name unit = unit_of(sv);

	return many ? unit.many : unit.one;
}

void sb_add_unit(struct strbuf *sb, const struct service *sv, bool many)
{
	sb_add(sb, unit_word(sv, many));
}

static bool has_shards(const struct model *m)
{
	return model_count_shown_shards(m) != model_count_shown_services(m);
}

const char *shard_word(const struct model *m, bool many)
{
	if (!has_shards(m))
		return many ? "services" : "service";
	return many ? "shards" : "shard";
}

void sb_add_shards(struct strbuf *sb, const struct model *m, uint32_t n)
{
	sb_add_count(sb, n, shard_word(m, false), shard_word(m, true));
}

void sb_add_shard_count(struct strbuf *sb, const struct model *m, uint32_t shards)
{
	struct shard_name unit = {"service", "services"};

	if (model_count_shown_shards(m) > model_count_shown_services(m)) {
		unit = unit_of(&m->services[0]);
		ARRAY_EACH(sv, m->services, m->nservices)
			if (!service_is_part(sv) && strcmp(unit_of(sv).one, unit.one))
				unit = plain_shard;
	}
	sb_add_count(sb, shards, unit.one, unit.many);
}
