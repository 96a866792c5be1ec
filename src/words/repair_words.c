/* repair_words - describes what a `repair` step did, and why replicas still wait. */
#include "words/repair_words.h"

#include <string.h>

#include "base/bisect.h"
#include "base/prose.h"
#include "base/sort.h"
#include "base/table.h"
#include "base/text.h"
#include "words/name_words.h"
#include "words/phrases.h"
#include "words/step_lines.h"

/* Orders by service, and what was replaced before what waits. */
static int by_service_and_fate(const void *a, const void *b)
{
	const struct repair_group *x = a, *y = b;

	return order_by(ORDER(x->service, y->service),
	                order_by(ORDER(x->wait, y->wait), ORDER(x->first, y->first)));
}

void repair_list_groups(const struct state *s, const struct repair_result *r,
                        repair_group_list *ret)
{
	const struct model *m = engine_model(state_engine(s));
	CLEANUP(table_release) struct table index = {0}, seen = {0};

	for (uint32_t i = 0; i < r->nreplicas; i++) {
		const struct lost_replica *lost = &r->replicas[i];
		uint32_t service = model_service_of(m, lost->shard);
		/* a domain has at most 24 bits, and NO_DOMAIN all of them */
		uint64_t key =
			(uint64_t)service << 28 | (uint64_t)lost->wait << 24 | (lost->awaited & 0xffffff);
		uint32_t known = table_find_or_add(&index, key, (uint32_t)ret->len);

		if (known == ret->len)
			vec_push(ret, (struct repair_group){service, lost->wait, lost->awaited, .first = i});
		struct repair_group *g = &ret->at[known];

		g->replicas++;
		g->bytes += lost->bytes;
		if (lost->to == NO_DOMAIN || table_find_or_add(&seen, hash_pair(known, lost->to), i) != i)
			continue;
		if (g->machines < NAMED_MACHINES)
			g->named[g->machines] = lost->to;
		g->machines++;
	}
	vec_sort(ret, by_service_and_fate);
	VEC_EACH(g, ret)
		sort_stable(g->named, g->machines < NAMED_MACHINES ? g->machines : NAMED_MACHINES,
		      sizeof(*g->named), bisect_compare);
}

static void group_shown_repairs(const struct state *s, repair_group_list *ret)
{
	const struct model *m = engine_model(state_engine(s));

	repair_list_groups(s, state_repair_result(s), ret);
	VEC_KEEP(g, ret, !service_is_part(&m->services[g->service]));
}

static void add_system(struct strbuf *sb, const struct service *sv)
{
	const char *system = sv->sem.system ? service_product(sv) : "the system";

	sb_add_clean(sb, system, strlen(system));
}

/* Adds why the replicas wait. The name of the system begins the sentence. */
static void add_reason(struct strbuf *sb, const struct state *s, const struct repair_group *g,
                       uint8_t level)
{
	const struct model *m = engine_model(state_engine(s));
	const struct service *sv = &m->services[g->service];
	uint32_t needed;

	if (g->wait != WAITS_MACHINES && g->wait != WAITS_DATA && g->wait != WAITS_QUORUM &&
	    g->wait != WAITS_NEED &&
	    g->wait != WAITS_UNKNOWN)
		add_system(sb, sv);
	switch (g->wait) {
	case WAITS_SYSTEM:
		sb_add(sb, " doesn't replace replicas automatically");
		break;
	case WAITS_UNKNOWN:
		sb_add(sb, "set 'repair' to say how ");
		add_system(sb, sv);
		sb_add(sb, " does that");
		break;
	case WAITS_LEVEL:
		sb_add_phrase(sb, m, " waits for {place %u}, because the whole {kind %u} has failed",
		              g->awaited, m->domains[g->awaited].level);
		break;
	case WAITS_LEAST:
		sb_add_phrase(sb, m, " waits for their {kinds %u}, because fewer than %u%% of all are left",
		              level, sv->repair.least);
		break;
	case WAITS_NEED:
		needed = state_need_of_members(s, state_repair_result(s)->replicas[g->first].shard);
		if (needed != NO_SERVICE)
			sb_add_phrase(sb, m, "this needs {service %u}, which is down", needed);
		else
			sb_add(sb, "this needs a dependency that was down");
		break;
	case WAITS_QUORUM:
		sb_add(sb, "the shards accept no writes, so their members can't change");
		break;
	case WAITS_DATA:
		sb_add(sb, "too few replicas are up to copy the data from");
		break;
	case WAITS_MACHINES:
		sb_add_phrase(sb, m, "every {kind %u} that is up has a replica already", level);
		break;
	case WAITS_SPREAD:
		if (sv->repair.apart && !sv->repair.must_spread)
			sb_add_phrase(sb, m, " puts no two replicas in one {kind %u}", sv->repair.apart);
		else
			sb_add_phrase(sb, m, " has no other {kind %u} that its anti-affinity allows", level);
		break;
	default:
		sb_add_phrase(sb, m, " fills no {kind %u} above %u%%", level, sv->repair.fill);
		if (g->bytes > 0)
			sb_add_phrase(sb, NULL, ", so {size %f} have no room", g->bytes);
	}
}

/*
 * Adds "3 new replicas of vms on h2, h3 and h4", or "2 replicas of vms are not replaced: ceph waits
 * for r1, because the whole rack has failed".
 */
static void add_repair(struct strbuf *sb, const struct state *s, const struct repair_group *g)
{
	const struct model *m = engine_model(state_engine(s));
	const struct lost_replica *first = &state_repair_result(s)->replicas[g->first];
	uint8_t level = m->domains[first->from].level;

	sb_add_count(sb, g->replicas, g->wait ? "replica" : "new replica",
	             g->wait ? "replicas" : "new replicas");
	sb_add_phrase(sb, m, " of {service %u}", g->service);
	if (g->wait) {
		sb_add(sb, g->replicas == 1 ? " is not replaced: " : " are not replaced: ");
		add_reason(sb, s, g, level);
		return;
	}
	sb_add(sb, g->machines ? " on " : " on its other machines");
	if (g->machines > NAMED_MACHINES)
		sb_add_phrase(sb, m, "%u {kinds %u}", g->machines, m->domains[g->named[0]].level);
	else
		sb_add_list_of(sb, m, g->named, g->machines, g->machines, sb_add_place);
}

/* Adds "begins after 10 min, done after 32 min at the earliest". */
static void add_times(struct strbuf *sb, const struct state *s, const struct repair_group *g)
{
	const struct model *m = engine_model(state_engine(s));
	duration after = m->services[g->service].repair.after;
	duration done = state_repair_time(s, g->service);

	if (after)
		sb_add_phrase(sb, NULL, "begins after {exact %jd}", after);
	else
		sb_add(sb, "begins at once");
	if (done != DURATION_NONE)
		sb_add_phrase(sb, m, ", done after {least %jd} at the earliest",
		              repair_whole_seconds(done));
}

void sb_add_first_repair(struct strbuf *sb, const struct state *s)
{
	CLEANUP(vec_release) repair_group_list shards = {0};

	group_shown_repairs(s, &shards);
	if (!shards.len)
		return;
	add_repair(sb, s, shards.at);
	if (!shards.at->wait) {
		sb_add(sb, "; ");
		add_times(sb, s, shards.at);
	}
	if (shards.len > 1)
		sb_addf(sb, " (and %zu more)", shards.len - 1);
}

/* Returns a service that repairs itself and has a replica on the machine, or NULL. */
static const struct service *service_on(const struct model *m, domain_id machine)
{
	const struct shards_on *on = model_shards_on(m);

	for (uint32_t i = on->first[machine]; i < on->first[machine + 1]; i++) {
		const struct service *sv = &m->services[model_service_of(m, on->shards[i])];

		if (sv->repair.happens)
			return sv;
	}
	return NULL;
}

static void add_fullest(struct document *doc, const struct fullness *f)
{
	const struct service *sv = service_on(doc->model, f->machine);
	const uint8_t level = doc->model->domains[f->machine].level;

	document_line(doc, LABEL_REPAIRS,
	              "the fullest {kind %u} is {place %u}: %.0f%% before, %.0f%% now", level,
	              f->machine, 100 * f->before / f->capacity, 100 * f->now / f->capacity);
	if (sv && sv->repair.fill < 100)
		document_line(doc, LABEL_REPAIRS, "%s fills no {kind %u} above %u%%",
		              TEXT(&doc->arena, add_system, sv), level, sv->repair.fill);
	if (sv && sv->repair.full)
		document_line(doc, LABEL_REPAIRS, "{text %s}", sv->repair.full);
}

void document_add_repairs(struct document *doc, const struct state *s)
{
	const struct repair_result *r = state_repair_result(s);
	CLEANUP(vec_release) repair_group_list groups = {0};

	if (!r)
		return;
	group_shown_repairs(s, &groups);
	VEC_EACH(group, &groups) {
		document_line(doc, LABEL_REPAIRS, "%s", TEXT(&doc->arena, add_repair, s, group));
		if (!group->wait)
			document_line(doc, LABEL_REPAIRS, "%s", TEXT(&doc->arena, add_times, s, group));
	}
	if (r->fullest.machine != NO_DOMAIN)
		add_fullest(doc, &r->fullest);
}
