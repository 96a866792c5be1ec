/* dump - writes the internal structures of a state as text, for debugging: see engine/state.h */
#include "engine/state/state_p.h"
#include "model/names.h"

/* ---- bits ---- */

struct bit_name {
	unsigned bit;
	const char *name;
};

static void add_bits(struct strbuf *sb, const struct bit_name *names, unsigned bits)
{
	for (; names->name; names++)
		if (bits & names->bit)
			sb_add(sb, names->name);
}

static void add_faults(struct strbuf *sb, uint8_t gone)
{
	static const struct bit_name names[] = {
		{GONE_LOST, " lost"},
		{GONE_LOCAL_DEPENDENCY, " unserved"},
		{GONE_EMPTY, " empty"},
		{GONE_UNREACHABLE, " cut off"},
		{GONE_STARTING, " starting"},
		{GONE_PAUSED, " paused"},
		{0, NULL},
	};

	if (!gone)
		sb_add(sb, " live");
	else if (gone == GONE_DOWN)
		sb_add(sb, " drained");
	add_bits(sb, names, gone);
}

static void add_member(struct strbuf *sb, uint8_t member)
{
	static const struct bit_name names[] = {
		{MEMBER_IN_SYNC, " E"},          {MEMBER_ASYNC, " F"},
		{MEMBER_LOST_UNFLUSHED, " old"}, {MEMBER_NONVOTING, " outside"},
		{MEMBER_LEAVING, " leaves"},     {0, NULL},
	};

	sb_add(sb, member_info(member)->name);
	add_bits(sb, names, member);
}

static void add_limits(struct strbuf *sb, uint8_t limits)
{
	static const struct bit_name names[] = {
		{LIMIT_NO_WRITES, " no writes"},
		{LIMIT_NO_READS, " no reads"},
		{LIMIT_SOME_WRITES, " some writes"},
		{LIMIT_SOME_READS, " some reads"},
		{LIMIT_FROZEN, " frozen"},
		{LIMIT_STALE_READS, " stale reads"},
		{LIMIT_NO_START, " no start"},
		{LIMIT_NO_MEMBERS, " no members"},
		{0, NULL},
	};

	if (limits)
		sb_add(sb, "; needs leave");
	add_bits(sb, names, limits);
}

/* ---- shards ---- */

static void add_config(struct strbuf *sb, const struct config *c, uint16_t n)
{
	for (uint16_t i = 0; i < n; i++) {
		sb_add(sb, i ? ", " : "");
		add_member(sb, c->members[i]);
		sb_add(sb, c->fates && c->fates[i] == COPY_REPLACED ? " replaced" : "");
		sb_add(sb, c->fates && c->fates[i] == COPY_PASSED_ON ? " passed on" : "");
		sb_add(sb, c->leader == i ? " leads" : "");
	}
	if (c->mode != MODE_USUAL)
		sb_add(sb, c->mode == MODE_FALLBACK ? "; fallback" : "; lowered");
}

static void add_shard_state(struct strbuf *sb, const struct engine *e, uint32_t number)
{
	const struct shard_state *c = &e->shard_states.at[number];

	sb_addf(sb, "  state %u: ", number);
	add_config(sb, &c->config, c->class->n);
	sb_addf(sb, "; lost permanently: %s%s\n", data_names[c->permanent.verdict],
	        c->blocked_by_freeze ? "; stuck" : "");
	for (uint32_t i = 0; i < c->npending; i++) {
		sb_add(sb, "    a loss that may still be undone: ");
		add_config(sb, &c->pending[i], c->class->n);
		sb_add(sb, "\n");
	}
	for (uint16_t i = 0; i < c->nother_sides; i++) {
		sb_add(sb, "    another side: ");
		add_config(sb, &c->other_sides[i], c->class->n);
		sb_add(sb, "\n");
	}
}

static void add_transition(struct strbuf *sb, const struct engine *e, transition_id s)
{
	const struct transition *at = e->transitions.at[s];
	const struct step_input input = transition_input(e, s);
	const struct outcome *o = &at->outcome;

	sb_addf(sb, "  situation %u: from state %u to %u, replicas", s, at->before, at->after);
	for (uint16_t i = 0; i < transition_class(e, s)->n; i++) {
		sb_add(sb, i ? "," : "");
		add_faults(sb, input.faults[i]);
	}
	add_limits(sb, input.limits);
	sb_addf(sb, "; %s: writes %s, reads %s, data %s\n", status_names[o->status],
	        availability_names[o->writes], availability_names[o->reads],
	        data_names[o->loss.verdict]);
}

void sb_add_state(struct strbuf *sb, const struct state *s)
{
	const struct engine *e = s->engine;
	const struct model *m = s->model;

	sb_add(sb, "domains, each with what is in it: [number, end) segment path\n");
	for (domain_id d = 0; d < m->ndomains; d++) {
		sb_addf(sb, "  [%u, %u) %u ", d, m->domains[d].end, segment_of(&s->segments, d));
		sb_add_path(sb, m, d);
		sb_add(sb, ":");
		add_faults(sb, s->gone[d]);
		sb_add(sb, "\n");
	}
	sb_add(sb, "groups: service/group class situation\n");
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		sb_add(sb, "  ");
		sb_add(sb, str_text(m->strings, m->services[state_service_of(s, shard)].name));
		sb_addf(sb, "/%s %u %u\n", str_text(m->strings, m->shards[shard].name),
		        s->engine->shard_classes.of_shard[shard], s->at[shard]);
	}
	sb_add(
		sb,
		"what the engine knows of groups: roles and place in the write set E or the followers F\n");
	for (uint32_t i = 0; i < e->shard_states.len; i++)
		add_shard_state(sb, e, i);
	for (transition_id i = 0; i < e->transitions.len; i++)
		add_transition(sb, e, i);
}
