/* weak_spot_texts - says why a line has a `!`. */
#include "ui/view/replicas/replicas_p.h"

#include "base/text.h"
#include "model/names.h"
#include "model/unknowns.h"
#include "output/words/name_words.h"
#include "output/words/phrases.h"
#include "output/words/role_lines.h"
#include "output/words/vocabulary.h"

#define MAX_WRITTEN 100

static void add_crowd(struct strbuf *sb, const struct ui *ui, uint32_t shard,
                      const struct crowded_domain *crowd)
{
	const char *members = crowd->of < shard_size(ui->m, shard) ? "voters" : "replicas";

	if (crowd->of == 2)
		sb_addf(sb, "both %s ", members);
	else if (crowd->voters == crowd->of)
		sb_addf(sb, "all %u %s ", crowd->of, members);
	else
		sb_addf(sb, "%u of its %u %s ", crowd->voters, crowd->of, members);
	if (crowd->domain >= ui->m->ndomains)
		sb_add_phrase(sb, ui->m, "are on {place %u}", crowd->domain);
	else if (domain_is_unknown(ui->m, crowd->domain))
		sb_add(sb, "have no known location");
	else
		sb_add_phrase(sb, ui->m, "are in {place %u}", crowd->domain);
}

static bool has_worse_roles(const struct ui *ui, uint32_t service)
{
	ARRAY_EACH(roles, ui->requirements.worse_roles, ui->requirements.nworse_roles)
		if (roles->service == service)
			return true;
	return false;
}

/* Other forecasts are only known if the user has come across them, which must change no words. */
static const struct cached_forecast *forecast_of_finding(const struct ui *ui,
                                                         const struct missed *m)
{
	const struct replicas *v = REPLICAS(ui);

	if (m->nplaces != 1)
		return NULL;
	const place_id p = m->places[0];
	const bool is_in_grid = p >= ui->m->ndomains || v->columns.all.at[v->columns.of[p].first] == p;

	return (is_in_grid && ui->domains == VIEW_REPLICAS) || p == first_breaking_place(ui) ?
	           forecast_of_place(ui, p) :
	           NULL;
}

/* Adds what goes wrong: the forecast for the place of a finding, or else what `check` says. */
static void add_consequence(struct strbuf *sb, const struct ui *ui, const struct shown_line *line,
                            const struct missed *m)
{
	const struct cached_forecast *f = forecast_of_finding(ui, m);

	const enum health then = f && all_is_up(ui) ? future_of_line(ui, line, f).then.worst :
	                                              HEALTH_RUNNING;

	if (m->reason && has_worse_roles(ui, m->service)) { /* forecasts are for the listed roles */
		sb_addf(sb, ", but %s: %s", m->message, m->reason);
		return;
	}
	if (!health_is_problem(then)) {
		sb_addf(sb, ", but %s", m->message);
		return;
	}
	sb_add_phrase(sb, ui->m, ", but if {place %u} fails, ", m->places[0]);
	sb_add_services_with(sb, ui->m, (struct service_count){.n = 1, .first = m->service}, then,
	                     MOOD_WOULD);
}

static void add_weakness(struct strbuf *sb, const struct ui *ui, const struct shown_line *line)
{
	const struct replicas *v = REPLICAS(ui);
	const struct replica_row *row = row_of_line(v, line);
	const struct crowded_domain *crowd = &v->crowds[row - v->table.rows.at];
	const struct missed *m = failure_finding_of_row(ui, row);

	if (line->kind == LINE_SINGLES) {
		sb_add(sb, "have no second replica");
	} else if (m && !sb_add_missed_requirement(sb, ui, m, REQUIREMENT_SHORT)) {
		sb_addf(sb, "misses a requirement: %s", m->message);
	} else if (crowd->domain != NO_DOMAIN) {
		sb_add(sb, m ? ", but " : "can lose its quorum at once: ");
		add_crowd(sb, ui, row->first, crowd);
	} else if (m) {
		add_consequence(sb, ui, line, m);
	} else if (needs_both_replicas(ui, row)) {
		sb_add(sb, "needs both of its replicas for a quorum");
	} else {
		sb_add(sb, "has only one copy of its data");
	}
}

static void write_flagged(struct pane *p, const char *text)
{
	p->lines.section++;
	lines_start(&p->lines, STYLE_AT_RISK, "! ");
	lines_wrap_on(&p->lines, STYLE_PLAIN, 2, 2, p->width, text);
}

/* The shards of a line can be crowded in different machines, so only the first one is named. */
static void add_subject(struct strbuf *sb, const struct ui *ui, const struct shown_line *line)
{
	const struct replica_row *row = row_of_line(REPLICAS(ui), line);
	const struct service *sv = &ui->m->services[row->service];

	if (line->kind == LINE_SINGLES)
		add_line_name(sb, ui, line);
	else if (sv->quorum_name)
		sb_add_phrase(sb, ui->m, "{service %u} ({text %s})", sv->owner, sv->quorum_name);
	else if (line->nshards == sv->nshards)
		sb_add_name_of_service(sb, ui->m, row->service);
	else if (line->nshards == 1)
		sb_add_phrase(sb, ui->m, "{shard %u}", row->first);
	else
		sb_add_phrase(sb, ui->m, "{shard %u} (1 of %u)", row->first, line->nshards);
}

/* Returns false unless the file is an answer that doesn't pass its exercise. */
static bool write_missed_criteria(struct pane *p, const struct ui *ui)
{
	if (!ui->requirements.checker.is_grader)
		return false;
	VEC_EACH(m, &ui->requirements.all)
		write_flagged(p, m->message);
	return ui->requirements.all.len > 0;
}

static void write_broken_rule(struct pane *p, const struct ui *ui, const struct missed *m,
                              uint32_t shard)
{
	const struct missed own = missed_for_shard(ui, m, shard);
	CLEANUP(sb_release) struct strbuf message = {0}, reason = {0};

	sb_addf(&message, "%s. ", own.message);
	sb_addf(&reason, "%s.", own.reason);
	capitalize_sentence(&reason, ui);
	const bool fits = 2 + text_cells(sb_text(&message)) + text_cells(sb_text(&reason)) <= p->width;

	sb_add(&message, fits ? sb_text(&reason) : "");
	write_flagged(p, sb_text(&message));
	if (fits)
		return;
	lines_start(&p->lines, STYLE_PLAIN, "  ");
	lines_wrap_on(&p->lines, STYLE_PLAIN, 2, 2, p->width, sb_text(&reason));
}

/* Returns whether the row breaks any anti-affinity rule. */
static bool write_broken_rules(struct pane *p, const struct ui *ui, const struct replica_row *row)
{
	bool breaks_any = false;

	VEC_EACH(m, &ui->requirements.all)
		if (m->is_anti_affinity && missed_by_shard(m, row->first)) {
			write_broken_rule(p, ui, m, row->first);
			breaks_any = true;
		}
	return breaks_any;
}

void write_apart_facts(struct pane *p, const struct ui *ui, const struct shown_line *line)
{
	const struct requirements *rs = &ui->requirements;
	const uint32_t service = row_of_line(REPLICAS(ui), line)->service;
	bool is_close = false;

	VEC_EACH(mark, &line->marks)
		is_close |= mark->is_close;
	VEC_EACH(m, &rs->all)
		if (is_close && m->other == service)
			write_broken_rule(p, ui, m, NO_SHARD);
	if (rs->doubts && *rs->doubts[service] && !ui->lasting.forecasts_hidden)
		pane_fact(p, STYLE_PLAIN, "? %s.", rs->doubts[service]);
}

void write_weak_spot(struct pane *p, const struct ui *ui, const struct shown_line *line)
{
	const struct replica_row *row = row_of_line(REPLICAS(ui), line);
	CLEANUP(sb_release) struct strbuf text = {0};

	if (write_missed_criteria(p, ui))
		return;
	if (write_broken_rules(p, ui, row) && !failure_finding_of_row(ui, row))
		return;
	add_subject(&text, ui, line);
	sb_addc(&text, ' ');
	add_weakness(&text, ui, line);
	sb_addc(&text, '.');
	write_flagged(p, sb_text(&text));
}

void write_worse_roles(struct pane *p, const struct ui *ui, uint32_t service)
{
	const size_t n = ui->lasting.forecasts_hidden ? 0 : ui->requirements.nworse_roles;

	ARRAY_EACH(roles, ui->requirements.worse_roles, n) {
		CLEANUP(sb_release) struct strbuf text = {0};

		if (service != NO_SERVICE && roles->service != service)
			continue;
		sb_add_worse_roles(&text, ui->m, roles);
		capitalize_sentence(&text, ui);
		pane_fact(p, STYLE_AT_RISK, "%s.", sb_text(&text));
	}
}

static void write_exported_split_brain(struct pane *p, const struct ui *ui)
{
	const struct unknown *split = model_find_split_brain(ui->m);
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!split)
		return;
	sb_add_phrase(&text, ui->m, "{text %s}.", split->text);
	write_flagged(p, sb_text(&text));
}

/* A finding about no service has no line in the grid. */
void write_weak_spots(struct pane *p, const struct ui *ui)
{
	size_t n = 0;

	if (ui->lasting.forecasts_hidden || write_missed_criteria(p, ui))
		return;
	write_exported_split_brain(p, ui);
	VEC_EACH(line, &REPLICAS(ui)->lines)
		if (line->is_weak && line != line_in_pane(ui) && n++ < MAX_WRITTEN)
			write_weak_spot(p, ui, line);
	VEC_EACH(m, &ui->requirements.all)
		if (m->counts && !m->nshards && m->service == NO_SERVICE && n++ < MAX_WRITTEN)
			write_flagged(p, m->message);
	if (n > MAX_WRITTEN)
		pane_fact(p, STYLE_FAINT, "and %zu more weak spots", n - MAX_WRITTEN);
	if (!line_in_pane(ui))
		write_worse_roles(p, ui, NO_SERVICE);
}
