/*
 * system_summary - the comments at the top of a system: how it replicates, and the keys to set
 *
 * A pattern has its facts in systems/patterns.c. Those of a product come from a simulation.
 */
#include "cmd/systems/system_summary_p.h"

#include <string.h>

#include "analysis/whatif/system_sample.h"
#include "base/prose.h"
#include "base/text.h"
#include "loader/builtin_systems.h"
#include "loader/load_quietly.h"
#include "model/model.h"
#include "model/service.h"
#include "model/shard.h"
#include "systems/patterns.h"
#include "words/phrases.h"

enum { COMMENT_W = 80, FACT_LABEL_W = 22, MOST_KEYS_SHOWN = 12 };

static void print_comment(FILE *out, const char *label, const char *text)
{
	CLEANUP(sb_release) struct strbuf filled = {0};

	sb_add_filled(&filled, text, strlen(text), 0, COMMENT_W - FACT_LABEL_W - strlen("# "));
	for (const char *line = sb_text(&filled); *line; line += *line == '\n') {
		const int len = (int)strcspn(line, "\n");

		fprintf(out, "# %-*s%.*s\n", FACT_LABEL_W, label, len, line);
		label = "";
		line += len;
	}
}

/* ---- the facts of a product ---- */

static const char *describe_acknowledgment(const struct semantics *sem, struct arena *arena)
{
	const char *ack = sem->quorums.ack.text;

	if (sem->data_in == DATA_IN_NEEDS)
		return "its storage, which is in 'needs'";
	if (!semantics_have_state(sem))
		return "nothing: its members keep no data";
	if (sem->confirm == CONFIRM_OWN)
		return "nothing: each member fetches the data itself";
	if (sem->quorums.ack_rule == ACK_LEADER)
		return "the leader alone";
	if (sem->quorums.ack_rule == ACK_INSYNC)
		return "all voters that are in sync";
	if (text_is_any_of(ack, "1", "any"))
		return "one member";
	if (!strcmp(ack, "majority"))
		return "more than half of the voters";
	if (!strncmp(ack, "majority in local", strlen("majority in local")))
		return "more than half of the copies in its datacenter";
	return arena_printf(arena, strchr(ack, ' ') ? "the quorum '%s'" : "%s members", ack);
}

static const char *describe_failover(const struct semantics *sem,
                                     const struct system_sample *sample, struct arena *arena)
{
	static const char *const without_failover[] = {
		[RECOVERS_BY_HAND] = "a person",
		[RECOVERS_BY_RESTORE] = "a person restores a backup",
		[RECOVERS_NEVER] = "nobody: writes stop until the member returns",
	};
	const char *who = sem->has_leader ? "another member takes over" : "the other members go on";

	if (sample->recovery != RECOVERS_ITSELF)
		return without_failover[sample->recovery];
	if (!sample->pause || sample->pause == DURATION_NONE)
		return who;
	return TEXT(arena, sb_add_phrase, NULL, "%s, after {about %jd}", who, sample->pause);
}

static const char *describe_loss(const struct semantics *sem, struct data_amount loss,
                                 struct arena *arena)
{
	if (loss.kind == AMOUNT_NOTHING)
		return semantics_have_state(sem) ? "nothing, if one fails while all are in sync"
		                                 : "nothing";
	if (loss.kind == AMOUNT_LIMITED)
		return TEXT(arena, sb_add_phrase, NULL, "up to {time %jd} of writes, if one member fails",
		            loss.limit);
	return "recent writes, if one member fails";
}

/* One member in each of so many domains of a level. */
struct sample_layout {
	const char *level;
	uint32_t members;
};

static struct model *load_sample(const struct embedded *system, struct sample_layout layout)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_addf(&text, "{faultline: 1, levels: [%s], topology: [z(1..%u)], services: ", layout.level,
	        layout.members);
	sb_addf(&text, "{s: {system: %s, replicas: [z(1..%u)]}}}", system->name, layout.members);
	return load_text_quietly(sb_text(&text), text.len);
}

/* Returns false if the system doesn't work in that layout. */
static bool describe_sample(const struct model *m, struct sample_layout layout, struct arena *arena,
                            struct replication_facts *ret)
{
	struct system_sample sample;

	if (!m || m->services->nshards != 1 || shard_size(m, 0) != layout.members ||
	    !system_sample_simulate(m, &sample))
		return false;
	const struct semantics *sem = shard_semantics(m, 0);

	ret->must_be_up = arena_printf(arena, "for writes, %u of %u members in separate %ss",
	                               sample.needed_for_writes, layout.members, layout.level);
	ret->write_waits_for = describe_acknowledgment(sem, arena);
	ret->fails_over = describe_failover(sem, &sample, arena);
	ret->can_be_lost = describe_loss(sem, sample.loss, arena);
	return true;
}

/* Describes a product in the first layout that it works in. Returns false if there is none. */
static bool describe_product(const struct embedded *system, struct arena *arena,
                             struct replication_facts *ret)
{
	static const struct sample_layout layouts[] = {{"zone", 3}, {"region", 3}, {"datacenter", 3},
	                                               {"zone", 2}, {"zone", 6},   {"zone", 9}};

	ARRAY_EACH(layout, layouts, COUNT_OF(layouts)) {
		struct model *m = load_sample(system, *layout);
		const bool works = describe_sample(m, *layout, arena, ret);

		model_free(m);
		if (works)
			return true;
	}
	return false;
}

/* ---- keys ---- */

/* Returns the parameters that a service can set, without those that only serve a formula. */
static const char *list_own_keys(const struct embedded *system, struct arena *arena)
{
	struct strbuf keys = {0};
	uint32_t n = 0;

	for (const struct known_parameter *p = system_parameters(system, arena); p->name; p++) {
		if (p->alias_of || strchr(p->value, '$') || !strcmp(p->name, "replication_factor") ||
		    n++ >= MOST_KEYS_SHOWN)
			continue;
		sb_addf(&keys, "%s%s", keys.len ? ", " : "", p->name);
	}
	if (n > MOST_KEYS_SHOWN)
		sb_addf(&keys, " and %u more", n - MOST_KEYS_SHOWN);
	return sb_to_arena(&keys, arena);
}

void print_system_summary(FILE *out, const struct embedded *system)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct pattern *pattern = basic_pattern_of(system);
	struct replication_facts facts = pattern ? pattern->facts : (struct replication_facts){0};
	const char *own_keys = list_own_keys(system, &arena);

	if (pattern || describe_product(system, &arena, &facts)) {
		fputs("# With its defaults:\n", out);
		print_comment(out, "Must be up:", facts.must_be_up);
		print_comment(out, "A write waits for:", facts.write_waits_for);
		print_comment(out, "Who fails over:", facts.fails_over);
		print_comment(out, "Can be lost:", facts.can_be_lost);
	}
	print_comment(out, "Keys to set:", pattern ? pattern->keys : "replicas, survive");
	if (*own_keys && !pattern)
		print_comment(out, "Its own keys:", own_keys);
}
