/* can_advice - what to do first after a no of `faultline can`, and what to take down instead */
#include "cmd/can/can_p.h"

#include <string.h>

#include "base/table.h"
#include "base/text.h"
#include "output/can/harm_words.h"
#include "words/advice_words.h"
#include "words/load_words.h"

enum { MAX_CHOICES = 4, MAX_IN_PART = 5 };

static bool is_only_harm(const struct maintenance_result *a, enum shard_harm harm)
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
		document_command(&c->form, "{text %s} | faultline suggest -%s", c->report->live->export,
		                 options);
		return;
	}
	if (c->report->several_files)
		sb_add_clean(&file, c->report->file, strlen(c->report->file));
	else
		sb_add_word(&file, c->report->file);
	document_command(&c->form, "faultline suggest %s%s", sb_text(&file), options);
}

/* ---- what the adviser has tried ---- */

static void add_remaining_objections(struct can_parts *c, const struct advice *advice)
{
	CLEANUP(vec_release) advice_lines notes = {0};

	advice_list_notes(&c->form.arena, advice, MAX_ALWAYS_NAMED, &notes);
	VEC_KEEP(note, &notes, !strcmp(note->label, ADVICE_REMAINS));
	if (notes.len)
		document_line(&c->form, LABEL_FIRST, "that isn't enough, because:");
	VEC_EACH(note, &notes)
		document_detail(&c->form, "%s", note->text);
}

static void add_edits(struct can_parts *c)
{
	const struct advice *edits = c->result->edits;
	CLEANUP(vec_release) advice_lines lines = {0};

	if (c->result->advice_ran_out)
		document_line(&c->form, LABEL_NOT_CHECKED,
		              "whether moves help, because that takes too long");
	if (!edits)
		return;
	const bool has_manuals = c->report->detail == DETAIL_ALL || edits->change.nsettings ||
	                         edits->change.nedits == 1;

	advice_list_steps(&c->form.arena, edits,
	                  c->report->detail == DETAIL_ALL ? SIZE_MAX : MAX_ALWAYS_NAMED, &lines);
	VEC_EACH(line, &lines)
		if (!line->label)
			document_line(&c->form, LABEL_FIRST, "%s", line->text);
		else if (has_manuals || strcmp(line->label, ADVICE_SEE) != 0)
			document_detail(&c->form, "%s: %s", line->label, line->text);
	vec_clear(&lines);
	advice_list_notes(&c->form.arena, edits, MAX_ALWAYS_NAMED, &lines);
	VEC_EACH(note, &lines) {
		if (!strcmp(note->label, ADVICE_REMAINS))
			continue;
		if (!strcmp(note->label, "cost") && edits->change.nedits + edits->change.nsettings > 1)
			document_detail(&c->form, "cost of all these steps: %s", note->text);
		else
			document_detail(&c->form, "%s: %s", note->label, note->text);
	}
	add_remaining_objections(c, edits);
}

static void add_options(struct can_parts *c)
{
	const struct advice *options = c->result->options;
	CLEANUP(vec_release) advice_lines settings = {0};

	if (!options)
		return;
	advice_list_edits(&c->form.arena, options, SIZE_MAX, &settings);
	VEC_EACH(line, &settings)
		document_line(&c->form, LABEL_INSTEAD, "%s", line->text);
	if (options->noptions) {
		document_line(&c->form, LABEL_INSTEAD, "to accept the %s, ask again with",
		              is_only_harm(c->result, HARM_PAUSE) ? "pause" : "outage");
		document_command(&c->form, "{text %s}",
		                 TEXT(&c->form.arena, sb_add_advice_options, options));
	}
	document_add_advice_notes(&c->form, options);
}

/* ---- other first steps ---- */

static void add_return(struct can_parts *c, place_id place)
{
	document_line(&c->form, LABEL_FIRST, "bring back {place %u}", place);
	document_add_completions(&c->form, LABEL_FIRST, &place, 1);
	if (c->result->after_return)
		add_remaining_objections(c, c->result->after_return);
}

/* Names the command that orders the followers, if that keeps all machines within their capacity. */
static void add_other_followers(struct can_parts *c)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(sb_release) struct strbuf options = {0};
	struct follower_orders found;

	if (c->result->harmed.len || c->result->overloaded == NO_DOMAIN)
		return;
	load_order_followers(state_first_engine(c->question->start), NO_SERVICE, NULL, NULL, &arena,
	                     &found);
	if (found.shards.len && found.overloaded == NO_DOMAIN) {
		sb_add(&options, " --leaders");
		sb_add_load_option(&options, c->form.model);
		document_line(&c->form, LABEL_FIRST, "reorder the replicas to spread the leaders, without copying data");
		add_suggest_command(c, sb_text(&options));
	}
	vec_free(&found.shards);
}

/* Without a leader, a command moves guests or clients away from a member. */
static void add_evacuations(struct can_parts *c)
{
	const struct model *m = c->form.model;

	VEC_EACH(h, &c->result->harmed) {
		const struct semantics *sem = shard_semantics(m, h->shard);
		const struct outcome *is = state_outcome(c->result->after, h->shard);

		if (h->harm != HARM_PAUSE || sem->has_leader || sem->handover != HANDOVER_NONE ||
		    !sem->handover_command || is->rto == is->wait.length)
			continue;
		document_line(&c->form, LABEL_FIRST, "to avoid the pause of {service %u}",
		              model_service_of(m, h->shard));
		document_command(&c->form, "{text %s}", sem->handover_command);
	}
}

/* Appends the domains in which the step takes the local quorum of a shard, each once. */
static void list_stranded_domains(const struct can_parts *c, uint32_t shard, enum target target,
                                  struct table *seen, place_list *ret)
{
	const struct model *m = c->form.model;
	const uint8_t level = semantics_local_quorum_level(shard_semantics(m, shard), target);
	domain_id last = NO_DOMAIN;

	if (!level)
		return;
	ARRAY_EACH(place, shard_places(m, shard), shard_size(m, shard)) {
		if (m->domains[*place].level < level || domain_at_level(m, *place, level) == last)
			continue;
		last = domain_at_level(m, *place, level);
		if (table_first(seen, last) != TABLE_END)
			continue;
		if (state_has_local_quorum(c->result->after, shard, target, last))
			continue;
		if (state_has_local_quorum(c->question->start, shard, target, last)) {
			table_add(seen, last, 0);
			vec_push(ret, last);
		}
	}
}

/* The file doesn't list all clients, so some may be left without their local quorum. */
static void add_client_moves(struct can_parts *c)
{
	struct document *doc = &c->form;
	CLEANUP(free_pointer) struct stranded_clients { struct table seen; place_list domains;
	} *of = xcalloc(doc->model->nservices + 1ul, sizeof(*of));

	VEC_EACH(h, &c->result->harmed) {
		struct stranded_clients *own = &of[model_service_of(doc->model, h->shard)];

		if (!outcome_is_running(state_outcome(c->result->after, h->shard)))
			continue;
		list_stranded_domains(c, h->shard, TARGET_WRITES, &own->seen, &own->domains);
		list_stranded_domains(c, h->shard, TARGET_READS, &own->seen, &own->domains);
	}
	for (uint32_t service = 0; service < doc->model->nservices; service++) {
		place_list *domains = &of[service].domains;

		if (domains->len)
			document_line(
				doc, LABEL_FIRST, "send the clients of {service %u} in %s to another {kind %u}",
				service,
				document_list(doc, domains->at, domains->len, MAX_ALWAYS_NAMED, sb_add_place),
				doc->model->domains[*domains->at].level);
		vec_free(domains);
		table_release(&of[service].seen);
	}
}

/* ---- instead ---- */

static void add_alternatives(struct can_parts *c)
{
	const struct maintenance_result *a = c->result;
	CLEANUP(vec_release) place_list others = {0};
	const char *done = verb_participles[c->question->step->actions->verb];

	VEC_EACH(other, &a->instead)
		vec_push(&others, other->place);
	if (a->part.len)
		document_line(&c->form, LABEL_INSTEAD, "%s alone can be %s",
		              document_list(&c->form, a->part.at, a->part.len, MAX_IN_PART, sb_add_place),
		              done);
	else if (others.len)
		document_line(&c->form, LABEL_INSTEAD, "%s can be %s",
		              document_choices(&c->form, others.at, others.len, MAX_CHOICES, sb_add_place),
		              done);
}

void add_can_advice(struct can_parts *c)
{
	const struct maintenance_result *a = c->result;

	VEC_EACH(service, &a->incomplete)
		document_add_completion(&c->form, LABEL_FIRST, *service);
	VEC_EACH(handover, &a->handovers)
		document_add_handover(&c->form, handover);
	add_evacuations(c);
	add_client_moves(c);

	if (a->catching_up.len)
		add_catching_up(c, a->catching_up.at, a->catching_up.len);
	else if (a->returns.len)
		add_return(c, a->returns.at->place);
	else
		add_edits(c);
	add_other_followers(c);
	add_alternatives(c);
	add_options(c);
}
