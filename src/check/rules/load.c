/* load - checks whether the other machines can carry the load after a failure, FL314 */
#include <math.h>

#include "analysis/load/load.h"
#include "base/messages.h"
#include "check/check_p.h"
#include "words/load_words.h"
#include "words/phrases.h"

/* The machines of a service that carry too much after a failure. */
struct overload {
	place_id failed;         /* NO_PLACE: there are none */
	domain_id machine;       /* the busiest one */
	struct machine_load load;
	uint32_t others;
	bool any_uncertain;      /* it depends on an election whether one of them carries too much */
};

struct overload_search {
	const struct model *m;
	uint32_t *first;         /* [service] its first requirement in the arrays below */
	struct overload *worst;  /* [requirement] after the worst failure */
	struct overload *now;    /* [requirement] after the current failure */
	VEC(uint32_t) changed;   /* requirements that the current failure doesn't meet */
	double least;            /* the lowest limit of all requirements */
};

static void add_machine(struct overload_search *x, const struct failure_load *f, domain_id d,
                        uint32_t service)
{
	const struct service *sv = &x->m->services[service];
	uint8_t level = place_level(x->m, f->failed);

	for (uint32_t i = 0; i < sv->nload_requirements; i++) {
		struct overload *now = &x->now[x->first[service] + i];

		if (sv->load_requirements[i].level != level ||
		    !load_is_too_high(&f->machines[d], sv->load_requirements[i].most))
			continue;
		if (now->failed == f->failed) {
			now->others++;
			now->any_uncertain |= !f->machines[d].certain;
			/* of machines that are equally busy, the first in the file counts */
			if (f->machines[d].now < now->load.now ||
			    (f->machines[d].now == now->load.now && d > now->machine))
				continue;
		} else {
			*now = (struct overload){.failed = f->failed, .any_uncertain = !f->machines[d].certain};
			vec_push(&x->changed, x->first[service] + i);
		}
		now->machine = d;
		now->load = f->machines[d];
	}
}

static void try_failure(void *context, const struct failure_load *f)
{
	struct overload_search *x = context;

	for (uint32_t i = 0; i < f->ntouched; i++) {
		uint32_t at = 0, service;

		while (load_is_too_high(&f->machines[f->touched[i]], x->least) &&
		       (service = load_next_service_on(x->m, f->touched[i], &at)) != NO_SERVICE)
			add_machine(x, f, f->touched[i], service);
	}
	VEC_EACH(i, &x->changed)
		if (x->worst[*i].failed == NO_PLACE || x->now[*i].load.now > x->worst[*i].load.now)
			x->worst[*i] = x->now[*i];
	vec_clear(&x->changed);
}

static void identify_overload(const struct check *c, const struct load_requirement *requirement,
                              const struct overload *o, struct finding_text *w)
{
	identify(c, w, "when ");
	identify_places(c, w, &o->failed, 1);
	identify(c, w, ID_OVERLOAD, o->machine,
	         o->load.certain ? "must carry at least" : "may have to carry",
	         load_percent(o->load.now));
	if (requirement->most != 1)
		identify(c, w, ID_LOAD_LIMIT, load_percent(requirement->most));
}

static void report_overload(const struct check *c, const struct load_requirement *requirement,
                            const struct overload *o)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};
	place_id domains[] = {o->failed, o->machine};

	set_failure(c, o->failed, &w);
	w.domains = domains;
	w.ndomains = COUNT_OF(domains);
	sb_add_phrase(&w.message, c->m, "{place %u} %s run at %u%% of capacity if %s", o->machine,
	              o->load.certain ? "would" : "may", load_percent(o->load.now), sb_text(&w.when));
	sb_addf(&w.why, "it runs at %u%% now, and the limit is %u%%", load_percent(o->load.before),
	        load_percent(requirement->most));
	if (o->others)
		sb_add_phrase(&w.further_why, NULL, "{count %u} [other machine|other machines] %s also exceed it",
		              o->others, o->any_uncertain ? "may" : "would");
	identify_overload(c, requirement, o, &w);
	const struct state *start = analysis_start(c->a);
	/* `suggest --leaders` plans for the healthy state */
	if (start &&
	    (state_count_marks(start, MARK_KILLED) || state_count_marks(start, MARK_DRAINED))) {
		sb_add(&w.hint, "bring back what is down, or add machines");
	} else if (c->sv->sem.leads_in_order && !c->sv->sem.copies.n && c->sv->sem.min_fragments < 2) {
		/* with fewer copies than machines, the system chooses the followers */
		sb_add(&w.hint, "choose other followers, which copies no data: 'faultline suggest FILE --leaders");
		sb_add_load_option(&w.hint, c->m);
		sb_addc(&w.hint, '\'');
		sb_add(&w.alternative, "add machines, or larger ones");
	} else {
		sb_add(&w.hint, "add machines, or larger ones");
	}
	w.extent = extent_of(&c->diags->arena, MEASURE_LOAD, "", load_percent(o->load.now));
	report_text(c, "FL314", requirement->pos, NULL, &w);
}

/* Returns whether the same failure and machine were reported for an earlier requirement. */
static bool is_reported(const struct overload_search *x, uint32_t checked)
{
	for (uint32_t i = 0; i < checked; i++)
		if (x->worst[i].failed == x->worst[checked].failed &&
		    x->worst[i].machine == x->worst[checked].machine)
			return true;
	return false;
}

void evaluate_load(const struct check *c)
{
	const struct state *start = analysis_start(c->a);
	struct overload_search x = {.m = c->m, .least = INFINITY};
	struct level_set levels = {{false}};
	uint32_t n = 0;

	if (!c->m->knows_load)
		return;
	x.first = xcalloc(c->m->nservices + 1ul, sizeof(*x.first));
	for (uint32_t v = 0; v < c->m->nservices; v++) {
		const struct service *sv = &c->m->services[v];

		x.first[v] = n;
		n += sv->nload_requirements;
		ARRAY_EACH(requirement, sv->load_requirements, sv->nload_requirements) {
			levels.has[level_index(requirement->level)] = true;
			x.least = fmin(x.least, requirement->most);
		}
	}
	x.worst = xcalloc(n + 1ul, sizeof(*x.worst));
	x.now = xcalloc(n + 1ul, sizeof(*x.now));
	for (uint32_t i = 0; i < n; i++)
		x.worst[i].failed = x.now[i].failed = NO_PLACE;
	struct loads *loads = loads_new(start ? state_first_engine(start) : c->engine);
	if (n)
		load_for_each_failure(loads, start, &levels, analysis_work_limit(c->a), try_failure, &x);
	struct check of = *c;

	for (uint32_t v = 0; v < c->m->nservices; v++)
		for (uint32_t i = 0; i < c->m->services[v].nload_requirements; i++) {
			uint32_t checked = x.first[v] + i;
			const struct overload *o = &x.worst[checked];

			if (o->failed == NO_PLACE)
				continue;
			select_service(&of, v);
			set_result(&of, load_item(&of, &of.sv->load_requirements[i]), REQUIREMENT_MISSED,
			           "{place %u} at %u%% if {place %u} fails", o->machine,
			           load_percent(o->load.now), o->failed);
			if (!is_reported(&x, checked))
				report_overload(&of, &of.sv->load_requirements[i], o);
		}
	loads_free(loads);
	free_all(x.changed.at, x.first, x.worst, x.now);
}
