/* can_objections - the reasons for a no of `faultline can` that no row of its table shows */
#include "cmd/can/can_p.h"

#include <string.h>

#include "base/text.h"
#include "model/assumed_setting.h"
#include "output/can/harm_words.h"
#include "words/load_words.h"
#include "words/unknown_lines.h"
#include "words/unknown_words.h"

enum { MAX_OBJECTIONS = 3 };

static size_t count_shown(const struct can_parts *c, size_t n)
{
	return c->report->detail == DETAIL_ALL || n < MAX_OBJECTIONS ? n : MAX_OBJECTIONS;
}

void add_unknown_text(struct can_parts *c, enum document_label label, const struct unknown *u)
{
	document_line(&c->form, label, "%s", TEXT(&c->form.arena, sb_add_unknown, c->form.model, u));
}

/* ---- harm that only maintenance knows ---- */

/* Returns the names of the services with a harm, or NULL. Sets *ret_many. */
static const char *name_harmed(struct can_parts *c, enum shard_harm harm, bool *ret_many)
{
	const struct model *m = c->form.model;
	CLEANUP(free_pointer) bool *is_listed = xcalloc(m->nservices + 1ul, sizeof(*is_listed));
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	VEC_EACH(h, &c->result->harmed) {
		const uint32_t service = service_owner(m, model_service_of(m, h->shard));

		if (h->harm == harm && !is_listed[service])
			vec_push(&services, service);
		is_listed[service] |= h->harm == harm;
	}
	*ret_many = services.len > 1;
	if (!services.len)
		return NULL;
	return document_list(&c->form, services.at, services.len, MAX_OBJECTIONS,
	                     sb_add_name_of_service);
}

static void add_other_harms(struct can_parts *c)
{
	struct document *doc = &c->form;
	bool many;
	const char *names = name_harmed(c, HARM_UNUSABLE, &many);

	if (names)
		document_line(doc, LABEL_WHY, "%s can't work even with everything up", names);
	names = name_harmed(c, HARM_REPAIR, &many);
	if (names)
		document_line(doc, LABEL_WHY, "%s %s failing already, and would lose another replica",
		              names, many ? "are" : "is");
	names = name_harmed(c, HARM_HEADROOM, &many);
	if (names)
		document_line(doc, LABEL_WHY, "%s would not survive {count %u} [more failure|more failures]",
		              names, c->question->headroom);
}

/* `check` accepts that an active/active system diverges, so a no has to say why. */
static void add_conflicts(struct can_parts *c)
{
	const struct model *m = c->form.model;
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	VEC_EACH(h, &c->result->harmed) {
		const uint32_t service = model_service_of(m, h->shard);
		const bool is_listed = services.len && services.at[services.len - 1] == service;

		if (h->flags & SHARD_CONFLICTS && m->services[service].sem.min_fragments && !is_listed)
			vec_push(&services, service);
	}
	if (services.len)
		document_line(&c->form, LABEL_WHY, "%s would have conflicting writes to merge afterward",
		              document_list(&c->form, services.at, services.len, MAX_OBJECTIONS,
		                            sb_add_name_of_service));
}

/* Names the setting that has turned off the failover of a harmed service, such as a pause. */
static void add_stopped_failover(struct can_parts *c)
{
	const struct model *m = c->form.model;
	uint32_t named = NO_SERVICE;

	VEC_EACH(h, &c->result->harmed) {
		const uint32_t service = model_service_of(m, h->shard);

		if (service == named || !semantics_replace_leader_by_hand(shard_semantics(m, h->shard)))
			continue;
		named = service;
		UNKNOWNS_EACH(u, m, service) {
			const struct assumed_setting *s = unknown_value(u)->setting;

			if (!s || !s->pos.line || !s->effect || !s->other || strcmp(s->other, *s->expect) != 0)
				continue;
			document_line(&c->form, LABEL_WHY, "{service %u} has '{text %s}: {text %s}'", service,
			              *s->names, s->other);
			document_detail(&c->form, "{text %s}", s->effect);
		}
	}
}

/* ---- load ---- */

static void add_overload(struct can_parts *c)
{
	const struct maintenance_result *a = c->result;

	if (a->overloaded == NO_DOMAIN)
		return;
	document_line(&c->form, LABEL_WHY, "%s",
	              TEXT(&c->form.arena, sb_add_overload, c->form.model, a->overloaded,
	                   &a->machines[a->overloaded], LOAD_WOULD));
	if (a->is_limited)
		document_line(&c->form, LABEL_WHY, "its limit is %u%%", load_percent(a->limits[a->overloaded]));
	if (a->other_overloads)
		document_line(&c->form, LABEL_WHY, "{count %u} [other|others] would be over %s",
		              a->other_overloads, a->is_limited ? "the limit" : "capacity");
}

/* ---- disruption budgets ---- */

static void add_way_to_evict(struct document *doc, const struct unknown *u)
{
	const char *workload = unknown_pods(u)->workload;

	if (u->fix)
		document_line(doc, LABEL_FIRST, "{text %s}", u->fix);
	document_line(doc, LABEL_FIRST, u->fix ? "or, if it may stop, add" : "if it may stop, add");
	if (workload)
		document_command(doc, "--may-stop {text %s}",
		                 TEXT(&doc->arena, sb_add_shell_word, workload, "_-./:@"));
	else
		document_command(doc, "--assume {text %s}",
		                 TEXT(&doc->arena, sb_add_shell_word, u->id, "_-./:@"));
}

static void add_budgets(struct can_parts *c, const budget_list *all)
{
	const size_t shown = count_shown(c, all->len);

	ARRAY_EACH(budget, all->at, shown) {

		/* it only decides if nothing else does */
		if (unknown_is_about_leader(budget->unknown))
			continue;
		add_unknown_text(c, LABEL_WHY, budget->unknown);
		if (unknown_guards_workload(budget->unknown))
			add_way_to_evict(&c->form, budget->unknown);
	}
	if (shown < all->len)
		document_line(&c->form, LABEL_WHY, "and %zu more, which --verbose lists", all->len - shown);
}

/* ---- unknowns ---- */

/* Adds what happens under the interpretation of an unknown, or of the set that it ends. */
static void add_risk(struct can_parts *c, const struct deciding_unknown *last)
{
	const struct deciding_unknown *all = c->result->unknowns.at, *first = NULL;
	const struct model *m = c->form.model;
	CLEANUP(sb_release) struct strbuf interpretations = {0}, harm = {0};

	for (const struct deciding_unknown *deciding = all; deciding <= last; deciding++) {
		if (deciding != last && !(last->together & unknown_bit((size_t)(deciding - all))))
			continue;
		sb_add(&interpretations, first ? " and " : "");
		first = first ? first : deciding;
		sb_add_interpretation(&interpretations, m, deciding->unknown, c->question->step);
	}
	sb_add_possible_harm(&harm, c->question, first->unknown, &last->harm);
	document_line(&c->form, LABEL_RISK, "if %s, %s", sb_text(&interpretations), sb_text(&harm));
}

static void add_unknowns(struct can_parts *c)
{
	const deciding_list *unknowns = &c->result->unknowns;
	const size_t shown = count_shown(c, unknowns->len);

	ARRAY_EACH(deciding, unknowns->at, shown) {
		const size_t first_line = c->form.lines.len;

		document_add_unknown(&c->form, deciding->unknown);
		if (deciding->alone)
			add_risk(c, deciding);
		if (shown > 1)
			document_number_lines(&c->form, first_line, (size_t)(deciding - unknowns->at) + 1);
	}
	VEC_EACH(deciding, unknowns)
		if (deciding->together)
			add_risk(c, deciding);
	ARRAY_EACH(deciding, unknowns->at + shown, unknowns->len - shown)
		add_unknown_text(c, LABEL_UNKNOWN, deciding->unknown);
}

/* ---- leaders that nobody has seen ---- */

static bool has_guessed_zones(const struct model *m, uint32_t service)
{
	UNKNOWNS_EACH(u, m, service)
		if (unknown_guesses_zones(u))
			return true;
	return false;
}

static void add_assumed_leaders(struct can_parts *c)
{
	ARRAY_EACH(h, c->caveats.leaders.at, count_shown(c, c->caveats.leaders.len)) {
		const struct model *m = c->form.model;
		const bool is_first = h->place == shard_places(m, h->shard)[0] &&
		                      !has_guessed_zones(m, model_service_of(m, h->shard));

		document_line(&c->form, LABEL_ASSUMES,
		              is_first ? "{place %u} leads {shard %u}, because it is listed first"
		                       : "{place %u} leads {shard %u}", h->place, h->shard);
	}
}

static void add_undecided(struct can_parts *c)
{
	document_line(&c->form, LABEL_UNKNOWN,
	              "there are too many ways for {count %u} [more domain|more domains] to fail",
	              c->question->headroom);
	document_line(&c->form, LABEL_FIND_OUT, "ask with a smaller --headroom");
}

void add_can_objections(struct can_parts *c)
{
	if (c->result->is_undecided) {
		add_undecided(c);
		return;
	}
	if (c->result->unknowns.len) {
		add_unknowns(c);
		return;
	}
	add_other_harms(c);
	add_conflicts(c);
	add_protected_data(c);
	add_stopped_failover(c);
	add_overload(c);
	add_budgets(c, &c->result->blocking);
	add_budgets(c, &c->result->may_block);
	add_assumed_leaders(c);
}
