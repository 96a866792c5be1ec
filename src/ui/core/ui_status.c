/*
 * ui_status - the status of a place and its cause: its own mark or cut, or that of a shared domain,
 * a domain above it, or everything inside it.
 */
#include "ui/core/core_p.h"

#include "base/bisect.h"
#include "model/names.h"
#include "words/vocabulary.h"

static enum mark mark_of_gone(uint8_t gone)
{
	return gone & GONE_LOST ? MARK_KILLED : gone & GONE_DOWN ? MARK_DRAINED : MARK_NONE;
}

static size_t first_membership(const struct current_state *present, domain_id d)
{
	return bisect_first_from(present->members.at, present->members.len,
	                         sizeof(*present->members.at), d);
}

static bool is_marked_through_shared(const struct ui *ui, domain_id d, enum mark mark,
                                     uint32_t *ret)
{
	const struct current_state *present = &ui->current;

	for (size_t i = first_membership(present, d);
	     i < present->members.len && present->members.at[i].member == d; i++) {
		*ret = present->members.at[i].shared;
		if (state_mark(ui->state, ui->m->ndomains + *ret) == mark &&
		    state_place_covers(ui->state, ui->m->ndomains + *ret, d))
			return true;
	}
	return false;
}

/*
 * Returns the cut that names the place. Isolation takes precedence over a cut from a single other
 * place.
 */
static const struct cut *find_cut(const struct ui *ui, place_id p)
{
	size_t n;
	const struct cut *cuts = state_cuts(ui->state, &n), *found = NULL;

	for (size_t i = 0; i < n; i++)
		if ((cuts[i].place == p || cuts[i].other == p) &&
		    (!found || (found->other != NO_PLACE && cuts[i].other == NO_PLACE)))
			found = &cuts[i];
	return found;
}

static const struct cut *find_shared_cut(const struct ui *ui, domain_id d, uint32_t *ret_shared)
{
	const struct current_state *present = &ui->current;
	const struct cut *cut = NULL;

	for (size_t i = first_membership(present, d);
	     !cut && i < present->members.len && present->members.at[i].member == d; i++) {
		*ret_shared = present->members.at[i].shared;
		if (state_place_covers(ui->state, ui->m->ndomains + *ret_shared, d))
			cut = find_cut(ui, ui->m->ndomains + *ret_shared);
	}
	return cut;
}

/* Looks for a cut of the place itself, then of its shared domains, then of the domains above it. */
static struct domain_status status_by_cut(const struct ui *ui, place_id p)
{
	struct domain_status status = {.cut = find_cut(ui, p), .origin = ORIGIN_OWN};

	if (!status.cut && p < ui->m->ndomains) {
		status.cut = find_shared_cut(ui, p, &status.shared);
		status.origin = ORIGIN_SHARED;
	}
	if (!status.cut && p < ui->m->ndomains && ui->m->domains[p].parent != ROOT) {
		status = status_by_cut(ui, ui->m->domains[p].parent);
		status.origin = ORIGIN_ABOVE;
	}
	if (!status.cut)
		status.origin = ORIGIN_NONE;
	return status;
}

struct domain_status domain_status_of(const struct ui *ui, place_id p)
{
	p = place_written(ui->m, p);
	enum mark own = state_mark(ui->state, p), all = own;
	struct domain_status status = {.mark = own,
	                               .origin = own == MARK_NONE ? ORIGIN_NONE : ORIGIN_OWN};

	if (p < ui->m->ndomains)
		all = mark_of_gone(state_gone(ui->state, p));
	if (all == MARK_NONE)
		return status_by_cut(ui, p);
	if (all <= own)
		return status;
	status.mark = all;
	status.origin = ORIGIN_WITHIN;
	if (all == mark_of_gone(state_gone_by_marks(ui->state, p)))
		status.origin =
			is_marked_through_shared(ui, p, all, &status.shared) ? ORIGIN_SHARED : ORIGIN_ABOVE;
	return status;
}

bool are_down_by_others(const struct ui *ui, const struct targets *targets, enum mark mark)
{
	VEC_EACH(p, targets)
		if (state_mark(ui->state, *p) != MARK_NONE || domain_status_of(ui, *p).mark < mark)
			return false;
	return targets->len > 0;
}

place_id find_failed_place(const struct ui *ui, domain_id d, domain_id *ret_inside)
{
	for (; d != ROOT; d = ui->m->domains[d].parent) {
		struct domain_status status = domain_status_of(ui, d);

		*ret_inside = d;
		if (status.mark == MARK_NONE)
			return NO_PLACE;
		if (status.origin == ORIGIN_OWN)
			return d;
		if (status.origin == ORIGIN_SHARED)
			return ui->m->ndomains + status.shared;
	}
	return NO_PLACE;
}

const char *name_cause(const struct ui *ui, const struct domain_status *status)
{
	return status->origin == ORIGIN_SHARED  ? place_name(ui->m, ui->m->ndomains + status->shared)
	       : status->origin == ORIGIN_ABOVE ? "its parent"
	                                        : "everything in it";
}

uint32_t find_places_to_restore(const struct ui *ui, uint32_t shard, uint32_t most, place_id *ret)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < shard_size(ui->m, shard) && n < most; i++) {
		domain_id inside;
		place_id p = find_failed_place(ui, shard_places(ui->m, shard)[i], &inside);
		uint32_t known = 0;

		while (known < n && ret[known] != p)
			known++;
		if (p != NO_PLACE && known == n)
			ret[n++] = p;
	}
	return n;
}

bool shard_has_replica_in(const struct model *m, uint32_t shard, place_id p)
{
	for (uint32_t i = 0; i < shard_size(m, shard); i++)
		if (place_covers(m, p, shard_places(m, shard)[i]))
			return true;
	return false;
}

bool can_fail(const struct ui *ui, place_id p)
{
	return domain_status_of(ui, p).mark == MARK_NONE &&
	       (p >= ui->m->ndomains || !domain_is_unknown(ui->m, p));
}

bool contains_everything(const struct model *m, place_id p)
{
	return p < m->ndomains && domain_has_children(m, p) && m->domains[p].end == m->ndomains &&
	       m->domains[p].parent == p - 1 && (p == ROOT + 1 || contains_everything(m, p - 1));
}

bool all_is_up(const struct ui *ui)
{
	size_t cuts;

	state_cuts(ui->state, &cuts);
	return !cuts && !ui->current.killed && !ui->current.drained;
}

bool is_all_healthy(const struct ui *ui)
{
	return all_is_up(ui) && ui->report.worst == HEALTH_RUNNING;
}

bool has_stopped_service(const struct ui *ui)
{
	return ui->current.summary.stopped > 0;
}

bool anything_is_down(const struct ui *ui)
{
	return !all_is_up(ui) || health_is_outage(health_of_summary(&ui->current.summary));
}

const struct status_look *domain_status_look(const struct domain_status *status)
{
	static const struct status_look marks[] = {
		[MARK_DRAINED] = {STYLE_DRAINED, "SHUT DOWN"},
		[MARK_KILLED] = {STYLE_KILLED, "DEAD"},
	}, cut_off = {STYLE_CUT, "CUT OFF"}, link_cut = {STYLE_CUT, "LINK CUT"};

	if (status->mark != MARK_NONE)
		return &marks[status->mark];
	return status->cut && status->cut->other != NO_PLACE ? &link_cut : &cut_off;
}

/* Returns whether the place is slow itself, or because of a shared domain. */
static bool is_marked_slow(const struct ui *ui, place_id p)
{
	const struct current_state *present = &ui->current;
	bool slow = state_slow_mark(ui->state, p) != NULL;

	for (size_t i = p < ui->m->ndomains ? first_membership(present, p) : present->members.len;
	     !slow && i < present->members.len && present->members.at[i].member == p; i++)
		slow = state_slow_mark(ui->state, ui->m->ndomains + present->members.at[i].shared) != NULL;
	return slow;
}

const char *mark_after_name(const struct ui *ui, place_id p)
{
	if (domain_status_of(ui, p).cut)
		return "";
	if (ui->current.overloads && p < ui->m->ndomains && *ui->current.overloads[p])
		return ui->current.overloads[p];
	return ui->current.slower && is_marked_slow(ui, p) ? "SLOW" : "";
}

const enum text_style health_styles[HEALTH_LEVELS] = {
	[HEALTH_RUNNING] = STYLE_FAINT,
	[HEALTH_DEGRADED] = STYLE_PLAIN,
	[HEALTH_NO_SPARE] = STYLE_AT_RISK,
	[HEALTH_NO_READS] = STYLE_STOPPED,
	[HEALTH_SLOW] = STYLE_AT_RISK,
	[HEALTH_PAUSE] = STYLE_AT_RISK,
	[HEALTH_OVERLOADED] = STYLE_AT_RISK,
	[HEALTH_CUT_OFF] = STYLE_STOPS,
	[HEALTH_SOME_REQUESTS_FAIL] = STYLE_STOPS,
	[HEALTH_CONFLICTS] = STYLE_LOSES,
	[HEALTH_MAY_LOSE_WRITES] = STYLE_LOSES,
	[HEALTH_LOST_WRITES] = STYLE_LOST,
	[HEALTH_WAITS] = STYLE_STOPPED,
	[HEALTH_READ_ONLY] = STYLE_STOPPED,
	[HEALTH_STALE_READS] = STYLE_STOPPED,
	[HEALTH_DOWN] = STYLE_STOPPED,
	[HEALTH_SPLIT_BRAIN] = STYLE_SPLIT,
	[HEALTH_DATA_OFFLINE] = STYLE_STOPPED,
	[HEALTH_DATA_LOST] = STYLE_LOST,
};

enum text_style style_of_missing_data(struct missing_data missing)
{
	if (missing_data_is_permanent(missing))
		return STYLE_LOST;
	return missing.flags ? STYLE_LOSES : STYLE_PLAIN;
}

/* Returns the style for the same words in a forecast. Only what has happened is red or purple. */
static enum text_style as_forecast_style(enum text_style style)
{
	return style == STYLE_STOPS || style == STYLE_LOSES ? STYLE_AT_RISK : style;
}

enum text_style style_of_forecast(enum health c)
{
	if (!health_is_problem(c))
		return STYLE_FAINT;
	return c == HEALTH_PAUSE ? STYLE_PLAIN : as_forecast_style(style_of_tone(health_terms[c].tone));
}
