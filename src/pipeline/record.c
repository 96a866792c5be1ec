/* record - `check --record`: saves the results in the journal, for `trend` */
#include "pipeline/record_p.h"

#include <string.h>

#include "analysis/survive/survive.h"
#include "base/timestamp.h"
#include "git/git.h"
#include "input/streams/findings_output.h"
#include "io/error_messages.h"
#include "pipeline/check_run_p.h"
#include "sql/journal/saved_file.h"
#include "words/phrases.h"

#define MAX_RECORDED_REPLICAS 32 /* of a service; more are only counted */

static void add_tolerances(struct saved_check *c, const struct checked_file *file)
{
	const struct model *m = file->model;

	for (uint32_t i = 0; file->analysis && i < m->nservices; i++) {
		struct tolerance t;

		analysis_tolerance_for_clients(file->analysis, i, &t);
		for (int target = 0; target < TARGETS; target++)
			for (uint32_t level = 1; level <= m->nlevels; level++)
				vec_push(&c->tolerances, (struct saved_tolerance){
											 .service = str_text(m->strings, m->services[i].name),
											 .target = target_names[target],
											 .level = level_label(m, level),
											 .value = t.at[target][level],
										 });
	}
}

static void describe_replica(struct strbuf *sb, const struct model *m, uint32_t shard, uint32_t i)
{
	const domain_id place = shard_places(m, shard)[i];
	const uint8_t role = shard_roles(m, shard)[i];

	sb_add(sb, role == ROLE_VOTER ? "replica" : role_info[role].name);
	if (m->services[model_service_of(m, shard)].nshards > 1)
		sb_add_phrase(sb, m, " of {shard %u}", shard);
	sb_add_phrase(sb, m, " on {domain %u}", place);
	for (domain_id d = place; m->domains[d].level > 1; d = m->domains[d].parent)
		sb_add_phrase(sb, m, " in {domain %u}", m->domains[d].parent);
}

/* `trend` compares these texts between checks, so a new wording would look like an edit. */
static void add_settings(struct saved_check *c, const struct model *m, const struct service *sv,
                         struct arena *a)
{
	CLEANUP(vec_release) VEC(const char *) texts = {0};
	const uint32_t end = sv->first_shard + sv->nshards;
	size_t replicas = 0;

	vec_push(&texts, arena_printf(a, "'system: %s'", sv->sem.system));
	ARRAY_EACH(requirement, sv->survive, sv->nsurvive)
		vec_push(&texts, arena_printf(a, "'survive: %s'", requirement->text));
	ARRAY_EACH(need, sv->needs, service_count_distinct_needs(sv))
		if (!m->services[need->service].implied)
			vec_push(&texts, TEXT(a, sb_add_phrase, m, "'needs: {service %u}'", need->service));
	for (uint32_t shard = sv->first_shard; shard < end; shard++)
		replicas += shard_size(m, shard);
	if (replicas > MAX_RECORDED_REPLICAS)
		vec_push(&texts, arena_printf(a, "a placement with %zu replicas", replicas));
	for (uint32_t shard = sv->first_shard; shard < end && replicas <= MAX_RECORDED_REPLICAS;
	     shard++)
		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			vec_push(&texts, TEXT(a, describe_replica, m, shard, i));
	VEC_EACH(text, &texts)
		vec_push(&c->settings, (struct saved_setting){str_text(m->strings, sv->name), *text});
}

/* The details of a finding in a manifest can begin with its origin, which is no reason. */
static const char *first_reason(const struct diag *d)
{
	return d->details && !d->template && !d->overlay ? *d->details : NULL;
}

/* Returns the current commit of the repository that has a file, or "". */
static const char *find_commit(const char *path, struct arena *arena)
{
	CLEANUP(sb_release) struct strbuf why = {0};
	struct git_repository r;
	const char *commit = NULL;

	if (git_repository_of(path, arena, &r, &why))
		commit = git_ask_once(&r, (const char *[]){"rev-parse", "--verify", "HEAD", NULL}, arena);
	return commit ? commit : "";
}

void record_check(struct check_run *run, const struct checked_file *file)
{
	struct journal *j = run->findings.journal;
	CLEANUP(arena_release) struct arena arena = {0};
	struct saved_check c = {
		.at = timestamp_now(),
		.file = saved_file_from_source(file->source, &arena),
		.errors = file->diags->errors,
		.warnings = file->diags->warnings,
		.notes = file->diags->notes,
	};

	saved_file_set_hash(&c.file);
	c.commit = *c.file.path ? find_commit(c.file.path, &arena) : "";
	DIAG_EACH(d, file->diags) {
		const char *service = d->service ? d->service : "", *severity = severity_name(d->severity);
		uint64_t shards = d->count > 1 ? d->count : 1;
		struct saved_finding *same = NULL;

		VEC_EACH(f, &c.findings)
			if (!strcmp(f->code, d->code) && !strcmp(f->service, service) &&
			    !strcmp(f->severity, severity))
				same = f;
		if (same)
			same->shards += shards;
		else
			vec_push(&c.findings,
			         (struct saved_finding){d->code, severity, service, shards, d->message,
			                                d->requirement, first_reason(d)});
	}
	add_tolerances(&c, file);
	if (file->analysis)
		ARRAY_EACH(sv, file->model->services, model_count_own_services(file->model))
			add_settings(&c, file->model, sv, &arena);
	if (!journal_check(j, &c)) {
		print_note("check not recorded: %s", journal_why(j));
		findings_raise_status(&run->findings, EXIT_IO);
	}
	free_all(c.findings.at, c.tolerances.at, c.settings.at);
}
