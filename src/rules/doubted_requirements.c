/* doubted_requirements - warns of requirements that hold only if a doubt comes out well, FL430 */
#include "analysis/doubted_requirements.h"
#include "rules/check_p.h"
#include "words/doubt_words.h"
#include "words/phrases.h"

static void add_hint_to_settle(struct strbuf *hint, const struct model *m, const struct doubt *d)
{
	CLEANUP(sb_release) struct strbuf command = {0};

	if (sb_add_doubt_fix(hint, m, d))
		return;
	if (doubt_command(&command, d))
		sb_addf(hint, "find out with: %s", sb_text(&command));
	else
		sb_add(hint, "find out, and then delete the doubt");
}

static void report_requirement(const struct check *file, const struct doubted_requirement *r)
{
	static const char *const losses[TARGETS] = {"writes stop", "reads stop", "data is at risk"};
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};
	struct check c = *file;

	select_service(&c, r->service);
	sb_add_phrase(&w.message, c.m, "can't tell whether '{name %u}' survives '{text %s}': ",
	              c.sv->name, r->goal->text);
	sb_add_doubt(&w.message, c.m, r->doubt);
	sb_add(&w.detail, "if ");
	sb_add_reading(&w.detail, c.m, r->doubt, NULL);
	sb_addf(&w.detail, ", %s", losses[r->target]);
	if (r->other_services)
		sb_add_phrase(&w.detail, NULL, ", and {count %u|more service misses|more services miss} a "
		              "requirement", r->other_services);
	add_hint_to_settle(&w.hint, c.m, r->doubt);
	diag_identity(c.diags, report_text(&c, "FL430", r->goal->pos, NULL, &w),
	              "'%s' depends on the doubt %s", r->goal->text, r->doubt->id);
}

static bool has_requirement(const struct model *m)
{
	ARRAY_EACH(sv, m->services, m->nservices)
		if (sv->nsurvive)
			return true;
	return false;
}

/* Exports report such shards themselves, at the line that shows them. */
static void report_unseen_shards(const struct check *c, const struct doubt *d)
{
	CLEANUP(finding_text_release) struct finding_text w = {.ndomains = 0};

	sb_add(&w.message, "can't tell whether all shards meet the requirements: ");
	sb_add_doubt(&w.message, c->m, d);
	add_hint_to_settle(&w.hint, c->m, d);
	diag_identity(c->diags, report_text(c, "FL430", d->pos, NULL, &w),
	              "shards are unseen because of the doubt %s", d->id);
}

void evaluate_doubted_requirements(const struct check *c)
{
	CLEANUP(vec_release) doubted_requirements found = {0};

	find_doubted_requirements(c->a, &found);
	VEC_EACH(r, &found)
		report_requirement(c, r);
	ARRAY_EACH(d, c->m->doubts, c->m->ndoubts)
		if (d->reading == READING_MORE && !d->verbs && doubt_is_open(d) && !d->is_of_exports &&
		    has_requirement(c->m))
			report_unseen_shards(c, d);
}
