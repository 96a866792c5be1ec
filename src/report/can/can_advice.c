/* can_advice - what to do first after a no of `faultline can`, and what to take down instead */
#include "report/can/can_p.h"

#include <string.h>

#include "base/text.h"
#include "model/level_names.h"
#include "words/harm_words.h"
#include "words/load_words.h"

enum { MOST_MOVES = 3, MOST_CHOICES = 4, MOST_IN_PART = 5 };

static bool is_only_harm(const struct maintenance_answer *a, enum shard_harm harm)
{
	VEC_EACH(h, &a->harmed)
		if (h->harm != harm)
			return false;
	return a->harmed.len && a->overloaded == NO_DOMAIN && !a->blocking.len;
}

/* Gives the last line the command `faultline suggest FILE`, followed by options. */
static void add_suggest_command(struct can_parts *c, const char *options)
{
	CLEANUP(sb_release) struct strbuf file = {0};

	if (c->report->live) {
		answer_command(&c->form, "{text %s} | faultline suggest -%s", c->report->live->export,
		               options);
		return;
	}
	if (c->report->several_files)
		sb_add_clean(&file, c->report->file, strlen(c->report->file));
	else
		sb_add_word(&file, c->report->file);
	answer_command(&c->form, "faultline suggest %s%s", sb_text(&file), options);
}

/* ---- moves ---- */

/* Returns "n4", or "a new machine in rack r2". */
static const char *name_destination(struct can_parts *c, domain_id to)
{
	const struct model *m = c->form.model;
	const domain_id around = is_machine_or_part(m, to) ? m->domains[machine_of(m, to)].parent : to;

	if (!c->answer->moves_need_machines)
		return answer_text(&c->form, "{place %u}", to);
	if (around == ROOT)
		return "a new machine";
	return answer_text(&c->form, "a new machine in {domain %u}", around);
}

static void add_move(struct can_parts *c, const struct replica_move *move)
{
	const bool has_data = shard_semantics(c->form.model, move->shard)->min_fragments > 0;
	const char *to = name_destination(c, move->to);

	if (c->answer->adding_is_enough)
		answer_line(&c->form, LABEL_FIRST, "add %s of {whose %u} on %s",
		            has_data ? "a replica" : "an instance", move->shard, to);
	else
		answer_line(&c->form, LABEL_FIRST, "move {whose %u} from {place %u} to %s", move->shard,
		            move->from, to);
}

static void add_moves(struct can_parts *c)
{
	const struct maintenance_answer *a = c->answer;
	const bool shows_all = a->moves.len <= MOST_MOVES || c->report->detail == DETAIL_ALL;
	const size_t shown = shows_all ? a->moves.len : MOST_MOVES - 1;

	if (is_only_harm(a, HARM_PAUSE) && !a->moves_are_required)
		return; /* nobody moves data to avoid one failover */
	if (is_only_harm(a, HARM_HEADROOM) && !a->moves_are_enough)
		return; /* they only empty the domain, which adds no headroom */
	ARRAY_EACH(move, a->moves.at, shown)
		add_move(c, move);
	if (shown < a->moves.len)
		answer_line(&c->form, LABEL_FIRST, a->moves_are_enough ? "and %zu more" : "and at least %zu more",
		            a->moves.len - shown);
	else if (a->moves.len && !a->moves_are_enough)
		answer_line(&c->form, LABEL_FIRST, "and more moves, for the other rows");
	if (!a->moves.len || !a->moves_are_required)
		return;
	answer_line(&c->form, LABEL_MORE, "to plan the moves, run");
	add_suggest_command(c, "");
}

/* ---- other first steps ---- */

static void add_return(struct can_parts *c, place_id place)
{
	answer_line(&c->form, LABEL_FIRST, "bring back {place %u}", place);
	answer_add_completions(&c->form, LABEL_FIRST, &place, 1);
}

/* Names the command that orders the followers, if that keeps all machines within their capacity. */
static void add_other_followers(struct can_parts *c)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(sb_release) struct strbuf options = {0};
	struct follower_orders found;

	if (c->answer->harmed.len || c->answer->overloaded == NO_DOMAIN)
		return;
	order_followers(state_first_engine(c->question->start), NO_SERVICE, NULL, NULL, &arena, &found);
	if (found.shards.len && found.overloaded == NO_DOMAIN) {
		sb_add(&options, " --leaders");
		sb_add_load_option(&options, c->form.model);
		answer_line(&c->form, LABEL_FIRST, "reorder the replicas to spread the leaders, without copying data");
		add_suggest_command(c, sb_text(&options));
	}
	vec_free(&found.shards);
}

/* Without a leader, a command moves guests or clients away from a member. */
static void add_evacuations(struct can_parts *c)
{
	const struct model *m = c->form.model;

	VEC_EACH(h, &c->answer->harmed) {
		const struct semantics *sem = shard_semantics(m, h->shard);
		const struct outcome *is = state_outcome(c->answer->after, h->shard);

		if (h->harm != HARM_PAUSE || sem->has_leader || sem->handover != HANDOVER_NONE ||
		    !sem->handover_command || is->rto == is->wait.length)
			continue;
		answer_line(&c->form, LABEL_FIRST, "to avoid the pause of {service %u}",
		            model_service_of(m, h->shard));
		answer_command(&c->form, "{text %s}", sem->handover_command);
	}
}

/* Appends the domains in which the step takes the local quorum of a shard, each once. */
static void list_stranded_domains(const struct can_parts *c, uint32_t shard, enum target target,
                                  struct table *seen, place_list *ret)
{
	const struct model *m = c->form.model;
	const uint8_t level = local_quorum_level(shard_semantics(m, shard), target);
	domain_id last = NO_DOMAIN;

	if (!level)
		return;
	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard)) {
		if (m->domains[*place].level < level || domain_at_level(m, *place, level) == last)
			continue;
		last = domain_at_level(m, *place, level);
		if (table_first(seen, last) != TABLE_END)
			continue;
		if (state_has_local_quorum(c->answer->after, shard, target, last))
			continue;
		if (state_has_local_quorum(c->question->start, shard, target, last)) {
			table_add(seen, last, 0);
			vec_push(ret, last);
		}
	}
}

/*
 * The file doesn't list all clients, so some may be left without their local quorum. Returns
 * whether their whole domain is down: then no move of a replica helps them.
 */
static bool add_client_moves(struct can_parts *c)
{
	struct answer_form *a = &c->form;
	CLEANUP(free_pointer) struct stranded_clients { struct table seen; place_list domains; } *of =
		xcalloc(a->model->nservices + 1ul, sizeof(*of));
	bool is_whole_domain = false;

	VEC_EACH(h, &c->answer->harmed) {
		struct stranded_clients *own = &of[model_service_of(a->model, h->shard)];

		if (!is_running(state_outcome(c->answer->after, h->shard)))
			continue;
		list_stranded_domains(c, h->shard, TARGET_WRITES, &own->seen, &own->domains);
		list_stranded_domains(c, h->shard, TARGET_READS, &own->seen, &own->domains);
	}
	for (uint32_t service = 0; service < a->model->nservices; service++) {
		place_list *domains = &of[service].domains;

		if (domains->len)
			answer_line(a, LABEL_FIRST, "send the clients of {service %u} in %s to another {kind %u}",
			            service,
			            answer_list(a, domains->at, domains->len, MOST_IN_PART, sb_add_place),
			            a->model->domains[*domains->at].level);
		VEC_EACH(d, domains)
			is_whole_domain |= state_gone(c->answer->after, *d) != 0;
		vec_free(domains);
		table_release(&of[service].seen);
	}
	return is_whole_domain;
}

/* ---- instead ---- */

static void add_alternatives(struct can_parts *c)
{
	const struct maintenance_answer *a = c->answer;
	CLEANUP(vec_release) place_list others = {0};
	const char *done = c->question->step->actions->verb == VERB_DRAIN ? "drained" : "killed";

	VEC_EACH(other, &a->instead)
		vec_push(&others, other->place);
	if (a->part.len)
		answer_line(&c->form, LABEL_INSTEAD, "%s alone can be %s",
		            answer_list(&c->form, a->part.at, a->part.len, MOST_IN_PART, sb_add_place),
		            done);
	else if (others.len)
		answer_line(&c->form, LABEL_INSTEAD, "%s can be %s",
		            answer_choices(&c->form, others.at, others.len, MOST_CHOICES, sb_add_place),
		            done);
}

/* Names the option that accepts the pauses, if they are all that is wrong. */
static void add_accepting_pause(struct can_parts *c)
{
	const duration second = 1000000;
	duration longest = 0;

	VEC_EACH(h, &c->answer->harmed)
		longest = duration_max(longest, state_outcome(c->answer->after, h->shard)->rto);
	if (!is_only_harm(c->answer, HARM_PAUSE) || longest == DURATION_NONE)
		return;
	answer_line(&c->form, LABEL_INSTEAD, "if the pause is acceptable, add");
	answer_command(&c->form, "--pause %jds", (intmax_t)((longest + second - 1) / second));
}

void add_can_advice(struct can_parts *c)
{
	const struct maintenance_answer *a = c->answer;

	VEC_EACH(service, &a->incomplete)
		answer_add_completion(&c->form, LABEL_FIRST, *service);
	VEC_EACH(handover, &a->handovers)
		answer_add_handover(&c->form, handover);
	add_evacuations(c);
	const bool only_clients_move = add_client_moves(c) && is_only_harm(a, HARM_PARTIAL);

	if (a->catching_up.len)
		answer_line(&c->form, LABEL_FIRST, "wait until %s %s caught up",
		            answer_list(&c->form, a->catching_up.at, a->catching_up.len, MOST_IN_PART,
		                        sb_add_place),
		            a->catching_up.len == 1 ? "has" : "have");
	else if (a->returns.len)
		add_return(c, a->returns.at->place);
	else if (!only_clients_move)
		add_moves(c);
	add_other_followers(c);
	add_alternatives(c);
	add_accepting_pause(c);
	add_accepting_stops(c);
}
