/* can_pods - what a yes of `faultline can` means for pods, and the command that drains them */
#include "cmd/can/can_p.h"

#include <string.h>

#include "base/prose.h"
#include "base/text.h"

enum { MAX_NAMED = 4 };

static bool drains_machine(const struct can_parts *c, domain_id machine)
{
	ARRAY_EACH(a, c->question->step->actions, c->question->step->nactions)
		if (a->verb == VERB_DRAIN && place_covers(c->form.model, a->place, machine))
			return true;
	return false;
}

static int compare_names(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static void sort_without_repeats(word_list *names)
{
	vec_sort(names, compare_names);
	VEC_KEEP(name, names, name == names->at || strcmp(name[-1], *name) != 0);
}

void find_drained_pods(struct can_parts *c)
{
	ARRAY_EACH(f, c->report->node_facts, c->report->nnode_facts)
		if (drains_machine(c, f->machine))
			vec_push(&c->drained[f->fact], f->name);
	VEC_EACH(shard, &c->result->restarted)
		vec_push(&c->drained[DRAIN_RESTART], document_text(&c->form, "{shard %u}", *shard));
	for (int fact = 0; fact < DRAIN_FACTS; fact++)
		sort_without_repeats(&c->drained[fact]);
}

const char *drain_command(struct can_parts *c)
{
	CLEANUP(sb_release) struct strbuf command = {0};

	if (!c->drained[DRAIN_NODE].len)
		return NULL;
	sb_add(&command, "kubectl drain");
	VEC_EACH(node, &c->drained[DRAIN_NODE]) {
		sb_addc(&command, ' ');
		sb_add_shell_word(&command, *node, "_-.");
	}
	sb_add(&command, " --ignore-daemonsets");
	if (c->drained[DRAIN_SCRATCH].len)
		sb_add(&command, " --delete-emptydir-data");
	if (c->drained[DRAIN_UNMANAGED].len)
		sb_add(&command, " --force");
	return document_text(&c->form, "{text %s}", sb_text(&command));
}

/* Adds a line about the workloads with a fact, if there are any. Both texts have one slot. */
static void add_fact(struct can_parts *c, enum drain_fact fact, enum document_label label,
                     const char *about_one, const char *about_several)
{
	const word_list *all = &c->drained[fact];
	const size_t shown = c->report->detail == DETAIL_ALL || all->len < MAX_NAMED ? all->len :
	                                                                               MAX_NAMED;

	if (all->len)
		document_line(&c->form, label, all->len == 1 ? about_one : about_several,
		              TEXT(&c->form.arena, sb_add_names, all->at, shown, all->len));
}

static void add_unknown_leaders(struct can_parts *c)
{
	const struct model *m = c->form.model;
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	for (uint32_t v = 0; v < m->nservices; v++) {
		const uint32_t shard = m->services[v].first_shard;

		if (service_has_unknown_leader(m, v) && m->services[v].nshards &&
		    state_outcome(c->result->after, shard)->live <
		        state_outcome(c->question->start, shard)->live)
			vec_push(&services, v);
	}
	if (services.len)
		document_line(&c->form, LABEL_LEADERS, "%s may have to elect a new one",
		              document_list(&c->form, services.at, services.len, MAX_NAMED,
		                            sb_add_name_of_service));
}

void add_can_pods(struct can_parts *c)
{
	const char *command = drain_command(c);

	if (command) {
		document_line(&c->form, LABEL_RUN, "%s", "");
		document_command(&c->form, "%s", command);
	}
	add_fact(c, DRAIN_RESTART, LABEL_THEN, "%s restarts elsewhere", "%s restart elsewhere");
	add_fact(c, DRAIN_SCRATCH, LABEL_THEN, "%s loses what is in its emptyDir",
	         "%s lose what is in their emptyDirs");
	add_fact(c, DRAIN_SWITCHOVER, LABEL_LEADERS, "the operator of %s switches over after the cordon",
	         "the operators of %s switch over after the cordon");
	add_unknown_leaders(c);
}
