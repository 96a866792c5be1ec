/* reason_words - fills in the slots of the texts in analysis/reasons/reasons.inc */
#include "words/reason_words.h"

#include <assert.h>

#include "analysis/analysis.h"
#include "base/template.h"
#include "model/service.h"
#include "words/phrases.h"
#include "words/unit_words.h"
#include "words/vocabulary.h"

enum { MAX_NAMED_SIDES = 8 };

static const char *const reason_texts[REASON_KINDS] = {
#define REASON(kind, text) [REASON_##kind] = text,
#include "analysis/reasons/reasons.inc"
#undef REASON
};

struct reason_context {
	const struct shard_why *why;
	const struct reason *reason;
	bool by_name;
};

/* ---- fallback mode ---- */

/* Adds "write 'all' relaxed to 'any'". */
static void add_relaxed(struct strbuf *sb, size_t start, const char *name, const char *own,
                        const char *fallback)
{
	sb_add_phrase(sb, NULL, "%s%s '{text %s}' relaxed to '{text %s}'",
	              sb->len > start ? ", " : ": ", name, own, fallback);
}

static const char *ack_text(const struct quorums *q)
{
	static const char *const rules[] = {[ACK_INSYNC] = "insync", [ACK_LEADER] = "leader"};

	return q->ack_rule == ACK_EXPR ? q->ack.text : rules[q->ack_rule];
}

/* Returns whether to mention the change of `ack`: not if it equals `write` in both modes. */
static bool must_mention_ack(const struct quorums *own, const struct quorums *fallback)
{
	if (own->ack_rule != fallback->ack_rule)
		return true;
	if (own->ack_rule != ACK_EXPR || expr_equals(&own->ack, &fallback->ack))
		return false;
	return !expr_equals(&own->ack, &own->write) || !expr_equals(&fallback->ack, &fallback->write);
}

static void add_relaxed_quorums(struct strbuf *sb, const struct semantics *sem, bool is_lowered)
{
	const struct quorums *own = &sem->quorums;
	const struct quorums *fallback = is_lowered ? &sem->lowered : &sem->fallback;
	const size_t start = sb->len;

	if (!expr_equals(&own->write, &fallback->write))
		add_relaxed(sb, start, "write", own->write.text, fallback->write.text);
	if (!expr_equals(&own->read, &fallback->read))
		add_relaxed(sb, start, "read", own->read.text, fallback->read.text);
	if (must_mention_ack(own, fallback))
		add_relaxed(sb, start, "ack", ack_text(own), ack_text(fallback));
}

/* ---- slots: each function returns whether the slot is one of its own ---- */

static void add_count_of_reason(struct template_writer *w, uint32_t count)
{
	sb_addf(w->sb, "%u", count);
	w->count = count;
}

/* Adds ": az-1 has 1 of 3 and needs 2" if the reason has a place. */
static void add_votes_there(struct strbuf *sb, const struct model *m, const struct reason *r)
{
	if (r->place == ROOT)
		return;
	if (r->there.of)
		sb_add_phrase(sb, m, ": {place %u} has %u of %u and needs %u", r->place, r->there.have,
		              r->there.of, r->there.need);
	else
		sb_add_phrase(sb, m, ": {place %u} has %u of %u", r->place, r->there.have, r->there.need);
}

static bool fill_number(struct template_writer *w, const char *slot)
{
	const struct reason_context *c = w->context;
	const struct reason *r = c->reason;

	if (!strcmp(slot, "have"))
		add_count_of_reason(w, r->have);
	else if (!strcmp(slot, "need"))
		add_count_of_reason(w, r->need);
	else if (!strcmp(slot, "others"))
		add_count_of_reason(w, r->others);
	else if (!strcmp(slot, "of"))
		sb_addf(w->sb, "%u", r->of);
	else if (!strcmp(slot, "have of need"))
		sb_addf(w->sb, "%u of the %u", r->have, r->need);
	else if (!strcmp(slot, "votes there"))
		add_votes_there(w->sb, c->why->model, r);
	else if (!strcmp(slot, "all replicas") && r->have > 2)
		sb_addf(w->sb, "all %u replicas", r->have);
	else if (!strcmp(slot, "all replicas"))
		sb_add(w->sb, r->have == 1 ? "the only replica" : "both replicas");
	else
		return false;
	return true;
}

static bool fill_time(struct template_writer *w, const char *slot)
{
	const struct reason_context *c = w->context;
	const char *unknown, *known;

	if (!strcmp(slot, "age")) {
		unknown = "of unknown age";
		known = "up to {exact %jd} old";
	} else if (!strcmp(slot, "lag")) {
		unknown = "an unknown time";
		known = c->reason->time ? "{exact %jd}" : "the writes in flight";
	} else if (!strcmp(slot, "lagging")) {
		unknown = "lagging by an unknown amount";
		known = c->reason->time ? "lagging by up to {exact %jd}" : "missing only in-flight writes";
		if (c->why->outcome.loss.rpo == DURATION_NONE)
			known = "missing writes since an earlier step";
	} else {
		return false;
	}
	sb_add_phrase(w->sb, NULL, c->reason->time == DURATION_NONE ? unknown : known, c->reason->time);
	return true;
}

static const char *const member_nouns[] = {
	[NOUN_REPLICA] = "replica", [NOUN_INSTANCE] = "instance", [NOUN_VOTER] = "voter",
	[NOUN_VOTE] = "vote", [NOUN_IN_SYNC] = "in-sync replica", [NOUN_MACHINE] = "machine",
	[NOUN_PRIMARY] = "primary", [NOUN_ACTIVE_INSTANCE] = "active instance",
};

static bool fill_word(struct template_writer *w, const char *slot)
{
	const struct reason_context *c = w->context;
	static const struct { const char *purpose, *usable; } abouts[] = {
		[ABOUT_WRITES] = {"write", "writable"}, [ABOUT_READS] = {"read", "readable"},
		[ABOUT_BOTH] = {"read or write", "available"}, [ABOUT_ACKS] = {"acknowledge a write", "writable"},
	};
	const struct model *m = c->why->model;
	const struct reason *r = c->reason;
	const uint32_t shard = c->why->shard;
	const char *word;

	if (!strcmp(slot, "member"))
		word = member_nouns[r->member];
	else if (!strcmp(slot, "purpose"))
		word = c->why->min_fragments || r->kind == REASON_SOME_NEED_BLOCKS ?
		           abouts[r->about].purpose :
		           "run";
	else if (!strcmp(slot, "usable"))
		word = abouts[r->about].usable;
	else if (!strcmp(slot, "the shard"))
		word = m->services[model_service_of(m, shard)].nshards == 1 ? "the service" : "the shard";
	else if (!strcmp(slot, "counted"))
		word = semantics_count_current_members(shard_semantics(m, shard)) ? "counted now" :
		                                                                    "configured";
	else if (!strcmp(slot, "not readable"))
		word = r->is_elsewhere ? "not readable from this side of the partition" : "not readable";
	else if (!strcmp(slot, "not writable"))
		word = r->is_elsewhere ? "not writable from this side of the partition" : "not accepting writes";
	else if (!strcmp(slot, "or operator"))
		word = r->needs_operator ? "and an operator" : "or an operator";
	else
		return false;
	sb_add(w->sb, word);
	return true;
}

static bool fill_name(struct template_writer *w, const char *slot)
{
	const struct reason_context *c = w->context;
	const struct model *m = c->why->model;
	const struct reason *r = c->reason;

	if (!strcmp(slot, "who") && r->have > 1)
		sb_addf(w->sb, "%u %ss", r->have, member_nouns[r->member]);
	else if (!strcmp(slot, "who") || !strcmp(slot, "place"))
		sb_add_place(w->sb, m, r->place);
	else if (!strcmp(slot, "plain place"))
		sb_add_plain_place(w->sb, m, r->place);
	else if (!strcmp(slot, "level"))
		sb_add_level(w->sb, m, r->level);
	else if (!strcmp(slot, "domains"))
		sb_add_level_word(w->sb, m, r->level, true);
	else if (!strcmp(slot, "inner domains"))
		sb_add_level_word(w->sb, m, (uint8_t)(r->level + 1), true);
	else if (!strcmp(slot, "service"))
		sb_add_name_of_service(w->sb, m, r->service);
	else if (!strcmp(slot, "needed"))
		sb_add_needed_service(w->sb, m, r->service);
	else if (!strcmp(slot, "shard"))
		sb_add_name_of_shard(w->sb, m, r->shard);
	else if (!strcmp(slot, "shards"))
		sb_add_phrase(w->sb, m, "{text %s}", unit_word(&m->services[r->service], true));
	else if (!strcmp(slot, "it") && c->by_name)
		sb_add_name_of_service(w->sb, m, model_service_of(m, c->why->shard));
	else if (!strcmp(slot, "it"))
		sb_add(w->sb, "it");
	else
		return false;
	return true;
}

static void add_any_service(struct strbuf *sb, const struct model *m, const struct reason *r)
{
	for (uint32_t i = 0; i < r->nids; i++)
		sb_add_phrase(sb, m, i ? " or {service %u}" : "{service %u}", r->ids[i]);
}

static bool fill_list(struct template_writer *w, const char *slot)
{
	const struct reason_context *c = w->context;
	const struct model *m = c->why->model;
	const struct reason *r = c->reason;

	if (!strcmp(slot, "places")) {
		sb_add_places(w->sb, m, r->ids, r->nids);
		w->count = r->nids;
	} else if (!strcmp(slot, "sides")) {
		const uint32_t named = r->nids > MAX_NAMED_SIDES ? MAX_NAMED_SIDES - 1 : r->nids;

		sb_add_list_of(w->sb, m, r->ids, r->nids, named, sb_add_place);
		if (named < r->nids && c->why->more_sides)
			sb_add(w->sb, " (further sides are not tracked)");
	} else if (!strcmp(slot, "services")) {
		sb_add_list_of(w->sb, m, r->ids, r->nids, r->nids, sb_add_needed_service);
	} else if (!strcmp(slot, "any service")) {
		add_any_service(w->sb, m, r);
	} else if (!strcmp(slot, "dependency") && r->nids == 1) {
		sb_add_phrase(w->sb, m, "its dependency {service %u}", r->ids[0]);
	} else if (!strcmp(slot, "dependency")) {
		sb_add(w->sb, "one of its dependencies (");
		add_any_service(w->sb, m, r);
		sb_addc(w->sb, ')');
	} else {
		return false;
	}
	return true;
}

static bool fill_loss(struct template_writer *w, const char *slot)
{
	const struct reason_context *c = w->context;
	const struct reason *r = c->reason;

	if (!strcmp(slot, "lost")) {
		sb_add(w->sb, r->is_permanent ? "lost" : "may lose");
	} else if (!strcmp(slot, "steps") && r->of) {
		sb_addf(w->sb, "between steps %u and %u", r->have, r->of);
	} else if (!strcmp(slot, "steps")) {
		sb_addf(w->sb, "since step %u", r->have);
	} else if (!strcmp(slot, "survivors") && r->nids) {
		sb_add_list_of(w->sb, c->why->model, r->ids, r->nids, r->nids, sb_add_plain_place);
		w->count = r->nids;
	} else if (!strcmp(slot, "survivors")) {
		sb_add(w->sb, "the other replicas");
		w->count = 2;
	} else {
		return false;
	}
	return true;
}

static void add_command_in_parentheses(struct strbuf *sb, const char *before, const char *command)
{
	sb_add(sb, before);
	if (command)
		sb_add_phrase(sb, NULL, " ({text %s})", command);
}

static bool fill_reason_slot(struct template_writer *w, const char *slot)
{
	const struct reason_context *c = w->context;

	if (!strcmp(slot, "in place")) {
		if (c->reason->place != ROOT)
			sb_add_phrase(w->sb, c->why->model, " in {place %u}", c->reason->place);
		return true;
	}
	if (fill_number(w, slot) || fill_word(w, slot) || fill_name(w, slot))
		return true;
	if (fill_list(w, slot) || fill_time(w, slot) || fill_loss(w, slot))
		return true;
	if (!strcmp(slot, "relaxed")) {
		add_relaxed_quorums(w->sb, shard_semantics(c->why->model, c->why->shard),
		                    c->why->outcome.is_lowered);
	} else if (!strcmp(slot, "command")) {
		add_command_in_parentheses(w->sb, "", c->reason->text);
	} else if (!strcmp(slot, "until repair")) {
		if (c->reason->needs_operator)
			add_command_in_parentheses(w->sb, " until 'repair'", c->reason->text);
	} else {
		assert(!strcmp(slot, "text"));
		sb_add_phrase(w->sb, NULL, "{text %s}", c->reason->text);
	}
	return true;
}

/* ---- texts ---- */

static void add_text(struct strbuf *sb, const struct shard_why *why, const struct reason *r,
                     bool by_name)
{
	const struct reason_context context = {why, r, by_name};
	struct template_writer w = {
		.sb = sb, .fill = fill_reason_slot, .context = &context, .count = r->have};

	if (r->is_of_some_data)
		sb_add(sb, "for some of the data, ");
	if (r->is_of_one_side)
		sb_add_phrase(sb, why->model, "as seen from {place %u}, ", r->place);
	template_write(&w, reason_texts[r->kind]);
}

static void add_texts(struct strbuf *sb, const struct reason_list *list, bool by_name)
{
	VEC_EACH(r, &list->all) {
		if (r != list->all.at)
			sb_add(sb, "; ");
		add_text(sb, list->why, r, by_name);
	}
}

void sb_add_reasons(struct strbuf *sb, const struct reason_list *list)
{
	add_texts(sb, list, false);
}

void sb_add_reasons_by_name(struct strbuf *sb, const struct reason_list *list)
{
	const struct model *m = list->why->model;
	const bool has_slot =
		list->all.len && template_has_slot(reason_texts[list->all.at->kind], "it");

	if (!has_slot)
		sb_add_phrase(sb, m, "in {service %u}, ", model_service_of(m, list->why->shard));
	add_texts(sb, list, true);
}

void document_add_reasons(struct document *doc, const struct reason_list *list)
{
	VEC_EACH(r, &list->all)
		document_line(doc, LABEL_WHY, "%s", TEXT(&doc->arena, add_text, list->why, r, false));
}

/* ---- brief texts, for a cell beside the service and the failure ---- */

const char *document_brief_reasons(struct document *doc, const struct reason_list *list)
{
	const struct reason *r = list->all.at;

	switch (list->all.len ? r->kind : REASON_KINDS) {
	case REASON_RUNS_ONLY_ON:
		return document_text(doc, "runs only on {domain %u}", r->place);
	case REASON_ALL_THERE:
		return "runs nowhere else";
	case REASON_ONLY_BACKUP_ELSEWHERE:
		return "has only a backup elsewhere";
	case REASON_MANUAL_FAILOVER:
		return "loses its primary; failover is manual";
	case REASON_ONLY_STANDBYS:
		return "only standbys left; failover is manual";
	case REASON_FEW_COPIES_LEFT:
		return document_text(doc, "%u of %u copies left, needs %u", r->have, r->of, r->need);
	case REASON_FEW_LEFT:
		return document_text(doc,
		                     r->member == NOUN_VOTE ? "%u of %u votes left, needs %u" :
		                                              "%u of %u replicas left, needs %u",
		                     r->have, r->of, r->need);
	case REASON_PRIMARY_THERE:
	case REASON_ACKNOWLEDGED_THERE:
	case REASON_ONE_ACKNOWLEDGES:
	case REASON_SOME_ACKNOWLEDGE:
		if (list->why->outcome.loss.rpo <= 0)
			return "recent writes may not be copied yet";
		return document_text(doc, "up to {time %jd} of writes may not be copied",
		                     list->why->outcome.loss.rpo);
	case REASON_ONLY_VOTER_DOWN:
		if (list->all.len == 1 && r->member == NOUN_PRIMARY)
			return "loses its primary; nothing takes over";
		break;
	case REASON_FEW_LEFT_INSIDE:
		if (!list->why->outcome.live)
			return document_text(doc, "no {kind %u} has enough copies left",
			                     place_level(doc->model, r->place));
		break;
	default:
		break;
	}
	return TEXT(&doc->arena, sb_add_reasons, list);
}
