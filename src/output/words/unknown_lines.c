/* unknown_lines - says what is unknown or assumed, and how to find out */
#include "output/words/unknown_lines.h"

#include "analysis/unknowns/interpretations.h"
#include "base/text.h"
#include "model/assumed_setting.h"
#include "output/words/unknown_words.h"

enum { MOST_SERVICES = 3, MAX_UNKNOWNS = 6 };

void list_reported_doubts(const struct model *m, doubt_list *ret)
{
	CLEANUP(vec_release) doubt_list all = {0};

	ARRAY_EACH(d, m->doubts, m->ndoubts)
		if (d->is_plausible || d->is_listed || d->is_assumed)
			vec_push(&all, d);
	list_first_of_each_id(&all, ret);
}

void list_unchecked_doubts(const struct state *before, const struct step *step, doubt_list *ret)
{
	const struct model *m = engine_model(state_engine(before));
	CLEANUP(vec_release) doubt_list all = {0};

	ARRAY_EACH(d, m->doubts, m->ndoubts)
		if (d->reading == READING_NONE && d->text && !d->is_assumed &&
		    (!step || !d->nmachines || step_takes_doubted(before, step, d)))
			vec_push(&all, d);
	list_first_of_each_id(&all, ret);
}

/* ---- how to find out ---- */

/* Returns whether the doubt has a command. */
static bool add_command(struct answer_form *a, enum answer_label label, const struct doubt *d)
{
	CLEANUP(sb_release) struct strbuf command = {0}, expected = {0};

	if (!doubt_command(&command, d))
		return false;
	if (d->setting) {
		sb_add_expected_output(&expected, d->setting);
		answer_line(a, label, "%s", sb_text(&expected));
	} else {
		answer_line(a, label, label == LABEL_FIND_OUT ? "run" : "to check, run");
	}
	answer_command(a, "%s", sb_text(&command));
	return true;
}

/* Returns whether something in the file settles the doubt. */
static bool add_fix(struct answer_form *a, enum answer_label label, const struct doubt *d,
                    bool is_alternative)
{
	CLEANUP(sb_release) struct strbuf fix = {0};

	if (!sb_add_doubt_fix(&fix, a->model, d))
		return false;
	answer_line(a, label, is_alternative ? "or %s" : "%s", sb_text(&fix));
	return true;
}

void answer_add_unknown(struct answer_form *a, const struct doubt *d)
{
	CLEANUP(sb_release) struct strbuf text = {0}, id = {0};

	sb_add_doubt(&text, a->model, d);
	answer_line(a, LABEL_UNKNOWN, "%s", sb_text(&text));
	bool has_way = add_command(a, LABEL_FIND_OUT, d);

	has_way |= add_fix(a, LABEL_FIND_OUT, d, has_way);
	sb_add_shell_word(&id, d->id, "_-./:@");
	answer_line(a, LABEL_FIND_OUT, has_way ? "or, if you know better, add" : "if you know better, add");
	answer_command(a, "--assume {text %s}", sb_text(&id));
}

/* ---- what a result assumes ---- */

static void add_assumption(struct answer_form *a, const doubt_list *about)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};
	const struct doubt *first = about->at[0];

	VEC_EACH(d, about)
		vec_push(&services, (*d)->service);
	const char *names =
		answer_list(a, services.at, services.len, MOST_SERVICES, sb_add_name_of_service);

	if (first->reading == READING_COPIES)
		answer_line(a, LABEL_ASSUMES, "each machine of %s has a copy, not only the usual %u", names,
		            a->model->services[first->service].usual_copies.n);
	else if (first->reading == READING_SERVICE)
		answer_line(a, LABEL_ASSUMES, services.len == 1 ? "%s keeps {text %s}" : "%s keep {text %s}",
		            names, first->assumes);
	else if (count_own_services(a->model) > 1)
		answer_line(a, LABEL_ASSUMES, "for %s, {text %s}", names, first->assumes);
	else
		answer_line(a, LABEL_ASSUMES, "{text %s}", first->assumes);
}

/*
 * Names the services that count as Raft because they have no `system`. The one above includes it.
 */
static void answer_add_unset_systems(struct answer_form *a)
{
	CLEANUP(vec_release) VEC(uint32_t) services = {0};

	for (uint32_t v = 0; v < a->model->nservices; v++)
		if (a->model->services[v].without_system)
			vec_push(&services, v);
	if (services.len)
		answer_line(
			a, LABEL_ASSUMES, "Raft for %s, since no 'system' is set",
			answer_list(a, services.at, services.len, MOST_SERVICES, sb_add_name_of_service));
}

void answer_add_guesses(struct answer_form *a)
{
	CLEANUP(vec_release) VEC(uint32_t) redundant = {0}, placed = {0};

	answer_add_unset_systems(a);
	ARRAY_EACH(d, a->model->doubts, a->model->ndoubts)
		if (d->reading == READING_PLACE && d->level && doubt_is_open(d))
			vec_push(d->is_zonal ? &redundant : &placed, d->service);
	if (redundant.len)
		answer_line(
			a, LABEL_ASSUMES, "zone redundancy for %s, which the file doesn't confirm",
			answer_list(a, redundant.at, redundant.len, MOST_SERVICES, sb_add_name_of_service));
	if (placed.len)
		answer_line(a, LABEL_ASSUMES, "the first zones for %s; the file doesn't say which it uses",
		            answer_list(a, placed.at, placed.len, MOST_SERVICES, sb_add_name_of_service));
}

/* ---- what the simulation leaves out ---- */

/* Nobody knows the leader of a managed service on a region, so any missing member counts. */
static bool has_failed_over(const struct state *s, const struct service *sv)
{
	const struct model *m = engine_model(state_engine(s));

	for (uint32_t shard = sv->first_shard; shard < sv->first_shard + sv->nshards; shard++) {
		const struct outcome *o = state_outcome(s, shard);
		const bool knows_leader = sv->sem.has_leader && o->leader != NO_PEER;

		if (is_running(o) && (knows_leader ? o->leader != 0 : o->live < shard_size(m, shard)))
			return true;
	}
	return false;
}

static bool concerns_clients(const struct model *m, const struct state *s, const struct doubt *d)
{
	if (d->reading != READING_CLIENTS || d->is_assumed)
		return false;
	const struct service *sv = &m->services[d->service];

	return s ? has_failed_over(s, sv) : shard_copies(m, sv->first_shard) > 1;
}

void answer_add_client_duties(struct answer_form *a, const struct state *s)
{
	CLEANUP(vec_release) doubt_list left = {0}, same = {0};

	ARRAY_EACH(d, a->model->doubts, a->model->ndoubts)
		if (concerns_clients(a->model, s, d))
			vec_push(&left, d);
	while (left.len) {
		const char *duty = left.at[0]->assumes;

		vec_clear(&same);
		VEC_EACH(d, &left)
			if (!strcmp((*d)->assumes, duty))
				vec_push(&same, *d);
		VEC_KEEP(d, &left, strcmp((*d)->assumes, duty) != 0);
		add_assumption(a, &same);
	}
}

void answer_add_ignored_settings(struct answer_form *a, const struct state *s)
{
	size_t shown = 0;

	ARRAY_EACH(d, a->model->doubts, a->model->ndoubts) {
		struct summary now;

		if (!d->setting || !d->setting->ignored)
			continue;
		state_service_summary(s, d->service, &now);
		if (!now.troubles || shown++ >= MOST_SERVICES)
			continue;
		answer_line(a, LABEL_NOT_CHECKED, "'{text %s}: {text %s}' of {service %u}",
		            d->setting->set_by, d->setting->ignored, d->service);
		if (d->setting->effect)
			answer_detail(a, "{text %s}", d->setting->effect);
	}
	if (shown > MOST_SERVICES)
		answer_line(a, LABEL_NOT_CHECKED, "and %zu more, which 'faultline check' lists",
		            shown - MOST_SERVICES);
}

/* ---- the doubt that an answer names ---- */

/* What a file lacks is news only if it stops the service. A setting can be looked up at once. */
static void add_way_to_check(struct answer_form *a, const struct doubt *d, enum detail detail)
{
	const bool is_missing_service = d->reading == READING_SERVICE && !d->is_of_exports;

	if (!is_missing_service && add_command(a, LABEL_ASSUMES, d))
		return;
	if (detail == DETAIL_ALL || d->reading == READING_STATED)
		add_fix(a, LABEL_ASSUMES, d, false);
}

void answer_number_lines(struct answer_form *a, size_t first_line, size_t number)
{
	for (size_t i = first_line; i < a->lines.len; i++)
		a->lines.at[i].subject = answer_text(a, "(%zu)", number);
}

static void add_unknowns(struct answer_form *a, const doubt_list *doubts, enum detail detail)
{
	const size_t shown = detail == DETAIL_ALL ? doubts->len : MIN(doubts->len, MAX_UNKNOWNS);

	for (size_t i = 0; i < shown; i++) {
		const size_t first_line = a->lines.len;

		answer_add_unknown(a, doubts->at[i]);
		answer_line(a, LABEL_RISK, "if %s, the result is worse",
		            TEXT(&a->arena, sb_add_reading, a->model, doubts->at[i], NULL));
		if (shown > 1)
			answer_number_lines(a, first_line, i + 1);
	}
	if (shown < doubts->len)
		answer_line(a, LABEL_UNKNOWN, "and %zu more, which --verbose lists", doubts->len - shown);
}

void answer_add_named_doubt(struct answer_form *a, const struct named_doubt *named,
                            enum detail detail)
{
	if (named->decides)
		add_unknowns(a, &named->about, detail);
	if (named->decides || !named->about.len)
		return;
	const struct doubt *d = named->about.at[0];

	if (d->reading == READING_STATED && a->model->services[d->service].without_system)
		answer_add_unset_systems(a);
	else
		add_assumption(a, &named->about);
	add_way_to_check(a, d, detail);
}

void answer_add_assumed_doubts(struct answer_form *a)
{
	CLEANUP(vec_release) doubt_list doubts = {0};

	answer_add_unset_systems(a);
	list_reported_doubts(a->model, &doubts);
	VEC_EACH(d, &doubts) {
		CLEANUP(sb_release) struct strbuf text = {0};

		if (!(*d)->is_assumed)
			continue;
		sb_add_doubt(&text, a->model, *d);
		if ((*d)->reading == READING_SERVICE && (*d)->assumes)
			answer_line(a, LABEL_ASSUMES, "{service %u} always has {text %s} (--assume {text %s})",
			            (*d)->service, (*d)->assumes, (*d)->id);
		else
			answer_line(a, LABEL_ASSUMES, "it doesn't matter that %s (--assume {text %s})",
			            sb_text(&text), (*d)->id);
	}
}
