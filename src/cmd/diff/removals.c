/* removals - what a change that passes has taken away: services, requirements and safeguards */
#include "base/shell_words.h"
#include "cmd/diff/diff_text_p.h"
#include "diff/diff_result.h"
#include "words/phrases.h"
#include "words/requirement_words.h"

static void add_all_requirements(struct strbuf *sb, const struct model *m, uint32_t service)
{
	const struct service *sv = &m->services[service];

	for (uint32_t item = 0; item < requirements_of(m, service); item++) {
		sb_add(sb, sb->len ? "; " : "");
		sb_add_requirement(sb, m, (struct service_requirement){service, item}, REQUIREMENT_IN_TABLE,
		                   NO_PLACE);
	}
	if (sv->load_requirements_pos.line && sv->nload_requirements)
		sb_addf(sb, "%ssurvive (load)", sb->len ? "; " : "");
	if (!sb->len)
		sb_add(sb, "none");
}

static void begin_removed_row(struct document *doc)
{
	if (!doc->rows.len)
		document_headings(doc, "Removed", "Requirements");
	doc->wrapping = 1 << 1;
	document_row(doc);
}

static void add_removed_service(struct document *doc, uint32_t service)
{
	begin_removed_row(doc);
	document_cell(doc, TONE_PLAIN, "{service %u}", service);
	document_cell(doc, TONE_PLAIN, "%s",
	              TEXT(&doc->arena, add_all_requirements, doc->model, service));
}

void diff_describe_deleted(struct document *doc, const struct former_file *file)
{
	const struct model *m = file->model;

	document_headline(doc, NULL, TONE_PLAIN, "{file %s} is deleted", file->name);
	if (!m)
		return;
	for (uint32_t v = 0, n = model_count_own_services(m); v < n; v++)
		if (!file->fates[v].moved_to)
			add_removed_service(doc, v);
	ARRAY_EACH(rule, m->rules, m->nrules) {
		begin_removed_row(doc);
		document_cell(doc, TONE_PLAIN, "custom rule");
		document_cell(doc, TONE_PLAIN, "{text %s}", rule->name);
	}
}

void diff_describe_moved(struct document *doc, const struct former_file *file)
{
	const uint32_t n = file->model ? model_count_own_services(file->model) : 0;
	CLEANUP(vec_release) word_list estates = {0};

	ARRAY_EACH(fate, file->fates, n)
		if (fate->moved_to && !fate->is_reorganized)
			word_list_add_once(&estates, fate->moved_to);
	VEC_EACH(estate, &estates) {
		CLEANUP(vec_release) VEC(uint32_t) moved = {0};

		for (uint32_t v = 0; v < n; v++)
			if (file->fates[v].moved_to == *estate)
				vec_push(&moved, v);
		document_row(doc);
		document_cell(doc, TONE_PLAIN, "%s moved from {file %s} to {file %s}",
		              document_list(doc, moved.at, moved.len, moved.len, sb_add_name_of_service),
		              file->name, *estate);
	}
}

/* Results only improve without a dependency, so nothing else would show that one was dropped. */
static void add_removed_needs(struct document *doc, const struct diff *d, uint32_t service)
{
	const uint32_t *now = d->services[DIFF_OLD];
	const struct service *before = &doc->model->services[service];

	ARRAY_EACH(need, before->needs, service_count_distinct_needs(before))
		if (now[need->service] != NO_MATCH &&
		    !service_needs(&diff_model(d, DIFF_NEW)->services[now[service]], now[need->service]))
			document_line(doc, LABEL_NEEDS, "{service %u} no longer needs {service %u}", service,
			              need->service);
}

/* Warns of each service that trades being cut off for a split brain that loses writes. */
static void add_new_split_brains(struct document *doc, const struct diff *d)
{
	uint32_t told = NO_SERVICE;

	VEC_EACH(c, &d->results[ON_PARTITION]) {
		const struct level_harm *now = &c->at[DIFF_NEW];

		if (c->requests_sense != DIFF_CHANGED || now->requests != HEALTH_SPLIT_BRAIN ||
		    now->missing.flags & SHARD_CONFLICTS || c->service == told)
			continue;
		told = c->service;
		document_line(doc, LABEL_COST, "%s",
		              TEXT(&doc->arena, sb_add_phrase, diff_model(d, DIFF_NEW),
		                   "{service %u} now has a split brain if {place %u} is cut off",
		                   c->service, c->place[DIFF_NEW]));
	}
}

void diff_describe_for_passing_hook(struct document *doc, const struct diff *d)
{
	const char *name = d->files[DIFF_NEW].name;

	for (uint32_t v = 0, n = model_count_own_services(doc->model); v < n; v++)
		if (diff_is_removed(d, v))
			add_removed_service(doc, v);
	for (uint32_t v = 0, n = model_count_own_services(diff_model(d, DIFF_NEW)); v < n; v++)
		if (d->is_compared[v])
			add_removed_needs(doc, d, d->services[DIFF_NEW][v]);
	VEC_EACH(p, &d->own_shared[DIFF_OLD])
		document_line(doc, LABEL_SHARED,
		              d->places[DIFF_OLD][*p] == NO_MATCH ?
		                  "{place %u} is removed, so its failure is no longer checked" :
		                  "{place %u} has lost members, which no longer fail with it",
		              *p);
	diff_add_excused_shared(doc, d);
	add_new_split_brains(doc, d);
	diff_add_changed_claims(doc, d);
	if (d->undecided)
		document_line(doc, LABEL_NOT_CHECKED,
		              "some failures, because the search limit was reached");
	if (doc->rows.len)
		document_headline(doc, NULL, TONE_PLAIN,
		                  "{count %zu} [service is|services are] removed from {file %s}",
		                  doc->rows.len, name);
	else if (doc->lines.len)
		document_headline(doc, NULL, TONE_WARNING, "{file %s} passes with a warning", name);
}
