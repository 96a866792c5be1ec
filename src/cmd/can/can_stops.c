/* can_stops - services that are allowed to stop, in an answer of `faultline can` */
#include "cmd/can/can_p.h"

#include "analysis/can/network_steps.h"
#include "analysis/unknowns/taken_machines.h"

enum { MAX_SERVICES = 5 };

typedef VEC(uint32_t) can_services;

bool is_allowed_to_stop(const struct model *m, uint32_t shard)
{
	return m->services[service_owner(m, model_service_of(m, shard))].may_stop;
}

static void list_stopped_workloads(const struct can_parts *c, word_list *ret)
{
	const struct maintenance_question *q = c->question;

	UNKNOWNS_EACH(u, c->form.model, NO_SERVICE)
		if (unknown_guards_workload(u) && u->is_assumed && unknown_pods(u)->workload &&
		    step_count_taken_pods(q->start, q->step, u) > unknown_pods(u)->spare)
			vec_push(ret, unknown_pods(u)->workload);
}

static bool stops_serving(const struct state *before, const struct state *after, uint32_t shard)
{
	if (!outcome_is_running(state_outcome(before, shard)))
		return false;
	return !outcome_is_running(state_outcome(after, shard)) ||
	       shard_becomes_cut_off(before, after, shard);
}

void list_allowed_stops(const struct can_parts *c, word_list *ret)
{
	const struct model *m = c->form.model;

	for (uint32_t v = 0; v < model_count_own_services(m); v++) {
		const struct service *sv = &m->services[v];

		for (uint32_t shard = sv->first_shard;
		     sv->may_stop && shard < sv->first_shard + sv->nshards; shard++) {
			if (!stops_serving(c->question->start, c->result->after, shard))
				continue;
			vec_push(ret, str_text(m->strings, sv->name));
			break;
		}
	}
	list_stopped_workloads(c, ret);
}

void add_protected_data(struct can_parts *c)
{
	const struct model *m = c->form.model;
	CLEANUP(free_pointer) bool *is_harmed = xcalloc(m->nservices + 1ul, sizeof(*is_harmed));
	CLEANUP(vec_release) can_services services = {0};

	VEC_EACH(h, &c->result->harmed)
		if (!(h->flags & SHARD_CONFLICTS))
			is_harmed[service_owner(m, model_service_of(m, h->shard))] = true;
	for (uint32_t v = 0; v < m->nservices; v++)
		if (is_harmed[v] && m->services[v].may_stop)
			vec_push(&services, v);
	if (!services.len)
		return;
	const char *names =
		document_list(&c->form, services.at, services.len, MAX_SERVICES, sb_add_name_of_service);

	document_line(&c->form, LABEL_WHY, "%s may stop, but not lose data", names);
}
