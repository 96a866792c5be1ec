/* can_stops - services that are allowed to stop, in an answer of `faultline can` */
#include "report/can/can_p.h"

#include "analysis/readings.h"
#include "base/text.h"

enum { MOST_SERVICES = 5 }; /* that advice offers to let stop */

typedef VEC(uint32_t) can_services;

static void add_once(can_services *list, uint32_t service)
{
	VEC_EACH(known, list)
		if (*known == service)
			return;
	if (list->len <= MOST_SERVICES) /* one more shows that there are too many */
		vec_push(list, service);
}

bool is_allowed_to_stop(const struct model *m, uint32_t shard)
{
	return m->services[owner_of_service(m, model_service_of(m, shard))].may_stop;
}

static void list_stopped_workloads(const struct can_parts *c, name_list *ret)
{
	const struct maintenance_question *q = c->question;

	DOUBTS_EACH(d, c->form.model, NO_SERVICE)
		if (d->reading == READING_EVICTION && d->is_assumed && d->workload &&
		    count_taken_pods(q->start, q->step, d) > d->spare)
			vec_push(ret, d->workload);
}

void list_allowed_stops(const struct can_parts *c, name_list *ret)
{
	const struct model *m = c->form.model;

	for (uint32_t v = 0; v < count_own_services(m); v++) {
		const struct service *sv = &m->services[v];

		for (uint32_t shard = sv->first_shard;
		     sv->may_stop && shard < sv->first_shard + sv->nshards; shard++) {
			if (is_running(state_outcome(c->answer->after, shard)) ||
			    !is_running(state_outcome(c->question->start, shard)))
				continue;
			vec_push(ret, str_text(m->strings, sv->name));
			break;
		}
	}
	list_stopped_workloads(c, ret);
}

/* Lists the lone services that stop, and if they are the only cause, those that wait for them. */
static void list_acceptable_stops(const struct can_parts *c, can_services *ret)
{
	const struct model *m = c->form.model;
	CLEANUP(vec_release) can_services waiting = {0};
	bool has_other_cause = false;

	VEC_EACH(h, &c->answer->harmed) {
		const uint32_t service = owner_of_service(m, model_service_of(m, h->shard));

		if (!(h->troubles & STOP_TROUBLES))
			continue;
		const bool keeps_data = h->harm < HARM_RECENT_WRITES;

		if (keeps_data && state_outcome(c->answer->after, h->shard)->held)
			add_once(&waiting, service);
		else if (keeps_data && has_one_server(m, h->shard) && !m->services[service].outside)
			add_once(ret, service);
		else
			has_other_cause = true;
	}
	if (has_other_cause || !ret->len)
		return;
	VEC_EACH(service, &waiting)
		add_once(ret, *service);
}

void add_accepting_stops(struct can_parts *c)
{
	const struct model *m = c->form.model;
	CLEANUP(vec_release) can_services services = {0};
	CLEANUP(sb_release) struct strbuf options = {0};

	list_acceptable_stops(c, &services);
	if (!services.len || services.len > MOST_SERVICES)
		return;
	VEC_EACH(service, &services) {
		sb_add(&options, options.len ? " --may-stop " : "--may-stop ");
		sb_add_shell_word(&options, str_text(m->strings, m->services[*service].name), "_-./:@");
	}
	answer_line(
		&c->form, LABEL_INSTEAD,
		c->report->from_exports ? "if %s may stop, add" :
								  "if %s may stop, write 'survive: none', or add",
		answer_list(&c->form, services.at, services.len, MOST_SERVICES, sb_add_name_of_service));
	answer_command(&c->form, "{text %s}", sb_text(&options));
}

void add_protected_data(struct can_parts *c)
{
	const struct model *m = c->form.model;
	CLEANUP(free_pointer) bool *is_harmed = xcalloc(m->nservices + 1ul, sizeof(*is_harmed));
	CLEANUP(vec_release) can_services services = {0};

	VEC_EACH(h, &c->answer->harmed)
		is_harmed[owner_of_service(m, model_service_of(m, h->shard))] = true;
	for (uint32_t v = 0; v < m->nservices; v++)
		if (is_harmed[v] && m->services[v].may_stop)
			vec_push(&services, v);
	if (!services.len)
		return;
	const char *names =
		answer_list(&c->form, services.at, services.len, MOST_SERVICES, sb_add_name_of_service);

	answer_line(&c->form, LABEL_WHY, "%s may stop, but not lose data", names);
	if (!c->report->from_exports)
		answer_line(&c->form, LABEL_INSTEAD,
		            "if the data of %s doesn't matter, write 'system: stateless'", names);
}
