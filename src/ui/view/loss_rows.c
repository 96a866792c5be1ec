/* loss_rows - fits losses into the rows of a pane. Services that miss the same data are a group. */
#include "ui/view/loss_rows_p.h"

#include "base/text.h"
#include "model/implied.h"
#include "output/words/unit_words.h"

enum { GROUPS_PER_ROW = 2 };

struct loss_form {
	size_t ngroups; /* the others are counted */
	size_t nnames;  /* in each group; the others are counted */
	size_t groups_per_row;
};

/* ---- the rows of a form ---- */

static size_t end_of_group(const service_losses *all, size_t first)
{
	size_t end = first + 1;

	while (end < all->len && !missing_data_compare(all->at[end].missing, all->at[first].missing))
		end++;
	return end;
}

const char *name_loser(struct document *doc, const struct service_loss *loss)
{
	const struct service *sv = &doc->model->services[loss->service];

	if (sv->quorum_name)
		return document_text(doc, "{text %s} of {service %u}", sv->quorum_name, sv->owner);
	if (loss->nshards == sv->nshards)
		return document_text(doc, "{service %u}", loss->service);
	return document_text(doc, "{service %u} (%u of %u {text %s})", loss->service, loss->nshards,
	                     sv->nshards, unit_word(sv, true));
}

static void add_group(struct document *doc, const struct service_loss *group, size_t n,
                      size_t nnames, enum mood mood)
{
	CLEANUP(sb_release) struct strbuf names = {0};

	ARRAY_EACH(loss, group, MIN(n, nnames))
		sb_addf(&names, "%s%s", names.len ? ", " : "", name_loser(doc, loss));
	if (n > nnames)
		sb_addf(&names, " and %zu more", n - nnames);
	document_cell(doc, tone_of_missing_data(group->missing), "%s",
	              TEXT(&doc->arena, sb_add_missing_data, group->missing, mood));
	document_cell(doc, TONE_STRONG, "%s", sb_text(&names));
}

static void describe_losses(struct document *doc, const struct shown_losses *losses,
                            struct loss_form form)
{
	const service_losses *all = losses->all;
	size_t first = 0;

	for (size_t group = 0; group < form.ngroups; group++) {
		const size_t end = end_of_group(all, first);

		if (group % form.groups_per_row == 0)
			document_row(doc);
		add_group(doc, &all->at[first], end - first, form.nnames, losses->mood);
		first = end;
	}
	if (first == all->len)
		return;
	if (form.ngroups % form.groups_per_row == 0)
		document_row(doc);
	document_cell(doc, TONE_LOSS,
	              first ? "and {count %zu} more [loss|losses]" : "{count %zu} [loss|losses]",
	              all->len - first);
}

static int measure_form(const struct shown_losses *losses, struct loss_form form, int width)
{
	CLEANUP(document_release) struct document doc = {.model = losses->model};

	describe_losses(&doc, losses, form);
	return pane_measure_document(&doc, width, 0);
}

/* ---- choosing the form ---- */

/* Returns the form that names everything. */
static struct loss_form find_whole_form(const service_losses *all)
{
	struct loss_form form = {.groups_per_row = 1};

	for (size_t first = 0, end; first < all->len; first = end) {
		end = end_of_group(all, first);
		form.ngroups++;
		form.nnames = MAX(form.nnames, end - first);
	}
	return form;
}

/* Rules out a form without laying it out, which is slow for thousands of services. */
static bool names_exceed(const struct shown_losses *losses, struct loss_form form, int cells)
{
	const struct model *m = losses->model;
	size_t first = 0;

	for (size_t group = 0; group < form.ngroups && cells >= 0; group++) {
		const size_t end = end_of_group(losses->all, first);

		ARRAY_EACH(loss, &losses->all->at[first], MIN(end - first, form.nnames)) {
			const struct service *owner = &m->services[service_owner(m, loss->service)];

			cells -= text_cells(str_text(m->strings, owner->name)) + 1;
			if (cells < 0)
				break;
		}
		first = end;
	}
	return cells < 0;
}

static bool form_fits(const struct shown_losses *losses, struct loss_form form, int width, int rows)
{
	return !names_exceed(losses, form, width * rows) && measure_form(losses, form, width) <= rows;
}

/* Returns the most names in each group with which the form fits, and at least 1. */
static size_t find_most_names(const struct shown_losses *losses, struct loss_form form, int width,
                              int rows)
{
	size_t fitting = 1, too_many = form.nnames + 1;

	while (too_many - fitting > 1) {
		form.nnames = MIN(2 * fitting, fitting + (too_many - fitting) / 2);
		if (form_fits(losses, form, width, rows))
			fitting = form.nnames;
		else
			too_many = form.nnames;
	}
	return fitting;
}

/* Two groups in each row. If the rows are too few for all, the last place has their count. */
static struct loss_form pair_groups(struct loss_form form, int rows)
{
	const size_t places = GROUPS_PER_ROW * (size_t)larger(rows, 1);

	form.groups_per_row = GROUPS_PER_ROW;
	if (form.ngroups > places)
		form.ngroups = places - 1;
	return form;
}

/* Puts groups side by side before it leaves out names, and keeps as many groups as it can. */
static struct loss_form fit_losses(const struct shown_losses *losses, int width, int rows)
{
	struct loss_form form = find_whole_form(losses->all);
	const struct loss_form paired = pair_groups(form, rows);
	const int npairs = (int)(paired.ngroups + 1) / GROUPS_PER_ROW;

	if (!form.ngroups || rows == WHOLE_PANE || form_fits(losses, form, width, rows))
		return form;
	if (npairs <= rows && form_fits(losses, paired, width, npairs)) /* they must not wrap */
		return paired;
	form.ngroups = MIN(form.ngroups, (size_t)larger(rows, 0));
	while (form.ngroups && !form_fits(losses, (struct loss_form){form.ngroups, 1, 1}, width, rows))
		form.ngroups--;
	form.nnames = find_most_names(losses, form, width, rows);
	return form;
}

void add_loss_rows(struct document *doc, const struct shown_losses *losses, int width, int rows)
{
	describe_losses(doc, losses, fit_losses(losses, width, rows));
}

void write_loss_rows(struct pane *p, const struct shown_losses *losses, int rows)
{
	CLEANUP(document_release) struct document doc = {.model = losses->model};

	add_loss_rows(&doc, losses, p->width, rows);
	pane_add_document(p, &doc);
}
