/* can_objections - the reasons for a no of `faultline can` that no row of its table shows */
#include "output/can/can_p.h"

#include <string.h>

#include "base/text.h"
#include "model/assumed_setting.h"
#include "output/can/harm_words.h"
#include "output/words/load_words.h"
#include "output/words/unknown_lines.h"
#include "output/words/unknown_words.h"

enum { MOST_SHOWN = 3 };

static size_t count_shown(const struct can_parts *c, size_t n)
{
	return c->report->detail == DETAIL_ALL || n < MOST_SHOWN ? n : MOST_SHOWN;
}

/* ---- harm that only maintenance knows ---- */

/* Returns the names of the services with a harm, or NULL. Sets *ret_many. */
static const char *name_harmed(struct can_parts *c, enum shard_harm harm, bool *ret_many)
{
	const struct model *m = c->form.model;
	CLEANUP(free_pointer) bool *is_listed = xcalloc(m->nservices + 1ul, sizeof(*is_listed));
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	VEC_EACH(h, &c->answer->harmed) {
		const uint32_t service = owner_of_service(m, model_service_of(m, h->shard));

		if (h->harm == harm && !is_listed[service])
			vec_push(&services, service);
		is_listed[service] |= h->harm == harm;
	}
	*ret_many = services.len > 1;
	if (!services.len)
		return NULL;
	return answer_list(&c->form, services.at, services.len, MOST_SHOWN, sb_add_name_of_service);
}

static void add_other_harms(struct can_parts *c)
{
	struct answer_form *a = &c->form;
	bool many;
	const char *names = name_harmed(c, HARM_UNUSABLE, &many);

	if (names)
		answer_line(a, LABEL_WHY, "%s can't work even with everything up", names);
	names = name_harmed(c, HARM_REPAIR, &many);
	if (names)
		answer_line(a, LABEL_WHY, "%s %s failing already, and would lose another replica", names,
		            many ? "are" : "is");
	names = name_harmed(c, HARM_HEADROOM, &many);
	if (names)
		answer_line(a, LABEL_WHY, "%s would not survive {count %u|more failure|more failures}",
		            names, c->question->headroom);
}

/* Names the setting that has turned off the failover of a harmed service, such as a pause. */
static void add_stopped_failover(struct can_parts *c)
{
	const struct model *m = c->form.model;
	uint32_t named = NO_SERVICE;

	VEC_EACH(h, &c->answer->harmed) {
		const uint32_t service = model_service_of(m, h->shard);

		if (service == named || shard_semantics(m, h->shard)->failover != FAILOVER_OPERATOR)
			continue;
		named = service;
		DOUBTS_EACH(d, m, service) {
			const struct assumed_setting *s = d->setting;

			if (!s || !s->pos.line || !s->effect || !s->other || strcmp(s->other, *s->expect) != 0)
				continue;
			answer_line(&c->form, LABEL_WHY, "{service %u} has '{text %s}: {text %s}'", service,
			            *s->names, s->other);
			answer_detail(&c->form, "{text %s}", s->effect);
		}
	}
}

/* ---- load ---- */

static void add_overload(struct can_parts *c)
{
	const struct maintenance_answer *a = c->answer;
	CLEANUP(sb_release) struct strbuf text = {0};

	if (a->overloaded == NO_DOMAIN)
		return;
	sb_add_overload(&text, c->form.model, a->overloaded, &a->machines[a->overloaded], LOAD_WOULD);
	answer_line(&c->form, LABEL_WHY, "%s", sb_text(&text));
	if (a->is_limited)
		answer_line(&c->form, LABEL_WHY, "its limit is %u%%", load_percent(a->limits[a->overloaded]));
	if (a->other_overloads)
		answer_line(&c->form, LABEL_WHY, "{count %u|other|others} would be over %s",
		            a->other_overloads, a->is_limited ? "the limit" : "capacity");
}

/* ---- disruption budgets ---- */

static void add_way_to_evict(struct answer_form *a, const struct doubt *d)
{
	const char *workload = d->workload;

	if (d->fix)
		answer_line(a, LABEL_FIRST, "{text %s}", d->fix);
	answer_line(a, LABEL_FIRST, d->fix ? "or, if it may stop, add" : "if it may stop, add");
	if (workload)
		answer_command(a, "--may-stop {text %s}",
		               TEXT(&a->arena, sb_add_shell_word, workload, "_-./:@"));
	else
		answer_command(a, "--assume {text %s}",
		               TEXT(&a->arena, sb_add_shell_word, d->id, "_-./:@"));
}

static void add_budgets(struct can_parts *c, const budget_list *all)
{
	const size_t shown = count_shown(c, all->len);

	ARRAY_EACH(budget, all->at, shown) {
		CLEANUP(sb_release) struct strbuf text = {0};

		if (budget->doubt->reading == READING_LEADER) /* it only decides if nothing else does */
			continue;
		sb_add_doubt(&text, c->form.model, budget->doubt);
		answer_line(&c->form, LABEL_WHY, "%s", sb_text(&text));
		if (budget->doubt->reading == READING_EVICTION)
			add_way_to_evict(&c->form, budget->doubt);
	}
	if (shown < all->len)
		answer_line(&c->form, LABEL_WHY, "and %zu more, which --verbose lists", all->len - shown);
}

/* ---- doubts ---- */

/* Adds what happens under the readings of `n` doubts together. */
static void add_risk(struct can_parts *c, const struct deciding_doubt *doubts, size_t n)
{
	const struct model *m = c->form.model;
	CLEANUP(sb_release) struct strbuf readings = {0}, harm = {0};

	ARRAY_EACH(deciding, doubts, n) {
		sb_add(&readings, deciding == doubts ? "" : " and ");
		sb_add_reading(&readings, m, deciding->doubt, c->question->step);
	}
	sb_add_doubted_harm(&harm, c->question, doubts->doubt, &doubts->harm);
	answer_line(&c->form, LABEL_RISK, "if %s, %s", sb_text(&readings), sb_text(&harm));
}

static void add_doubts(struct can_parts *c)
{
	const deciding_list *doubts = &c->answer->doubts;
	const size_t shown = count_shown(c, doubts->len);

	ARRAY_EACH(deciding, doubts->at, shown) {
		const size_t first_line = c->form.lines.len;

		answer_add_unknown(&c->form, deciding->doubt);
		if (deciding->alone)
			add_risk(c, deciding, 1);
		if (shown > 1)
			answer_number_lines(&c->form, first_line, (size_t)(deciding - doubts->at) + 1);
	}
	if (!doubts->at->alone)
		add_risk(c, doubts->at, doubts->len);
	if (shown < doubts->len)
		answer_line(&c->form, LABEL_UNKNOWN, "and %zu more, which --verbose lists",
		            doubts->len - shown);
}

/* ---- leaders that nobody has seen ---- */

static void add_assumed_leaders(struct can_parts *c)
{
	ARRAY_EACH(h, c->caveats.leaders.at, count_shown(c, c->caveats.leaders.len)) {
		const bool is_first = h->place == shard_places(c->form.model, h->shard)[0];

		answer_line(&c->form, LABEL_ASSUMES,
		            is_first ? "{place %u} leads {shard %u}, because it is listed first"
		                     : "{place %u} leads {shard %u}", h->place, h->shard);
	}
}

static void add_undecided(struct can_parts *c)
{
	answer_line(&c->form, LABEL_UNKNOWN,
	            "there are too many ways for {count %u|more domain|more domains} to fail",
	            c->question->headroom);
	answer_line(&c->form, LABEL_FIND_OUT, "ask with a smaller --headroom");
}

void add_can_objections(struct can_parts *c)
{
	if (c->answer->is_undecided) {
		add_undecided(c);
		return;
	}
	if (c->answer->doubts.len) {
		add_doubts(c);
		return;
	}
	add_other_harms(c);
	add_protected_data(c);
	add_stopped_failover(c);
	add_overload(c);
	add_budgets(c, &c->answer->blocking);
	add_budgets(c, &c->answer->may_block);
	add_assumed_leaders(c);
}
