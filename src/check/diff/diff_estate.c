/* diff_estate - compares a placement with all that it was before, and prints each change once */
#include "analysis/diff/diff_result.h"
#include "check/diff/diff_run_p.h"
#include "input/command_input.h"
#include "input/manifest_nodes.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "model/implied.h"
#include "output/diff/diff_report.h"

/* The new version of a placement, and what all of its comparisons share. */
struct compared_estate {
	struct diff_run *c;
	struct file_version *new;
	bool has_neighbors;   /* services can come from other files, or go there */
	const char **origins; /* [service] the other file that had it, or NULL */
	struct file_version upstream;
	struct diff *since_upstream; /* or NULL */
};

/* ---- versions ---- */

int diff_apply_options(struct diff_run *c, struct file_version *v, enum diff_side side)
{
	struct start_point start;

	if (side == DIFF_NEW && !c->by_git)
		input_assume(v->model, &c->in->input.assumed);
	else
		input_assume_quietly(v->model, &c->in->input.assumed);
	v->engine = engine_new(v->model);
	const int status = start_point_create(c->in, v->engine, NULL, &start);

	v->start = start.state;
	if (v->start && state_engine(v->start) != v->engine)
		return report_argument_error("--after can't add or remove members here; change the file");
	return status;
}

static const char *path_of_version(const struct file_version *v)
{
	return v->source.name + v->prefix;
}

/* Checks a version, if that wasn't done yet. `unchanged` is for file_version_check(). */
static struct diff_file check_version(struct diff_run *c, struct file_version *v,
                                      const bool *unchanged)
{
	if (!v->analysis)
		file_version_check(v, unchanged, &c->task.work_limit);
	return (struct diff_file){v->name, v->model, v->analysis, &v->diags};
}

/* Loads another old version, which was read. Returns false if it can't be compared. */
static bool load_other_version(struct compared_estate *e, struct file_version *v)
{
	v->source.usual_load = e->new->source.usual_load;
	return file_version_load(v) == LOAD_OK && diff_apply_options(e->c, v, DIFF_OLD) == EXIT_OK;
}

/* `only` marks the services to compare, and can be NULL. */
static struct diff *compare_with_other(struct compared_estate *e, struct file_version *old,
                                       const bool *only)
{
	const struct diff_file before = check_version(e->c, old, NULL);

	return diff_of_services((struct diff_file[]){before, check_version(e->c, e->new, NULL)}, only);
}

/* ---- downgrades that the remote's default branch has already ---- */

/* Replaces a manifest by its worst placement, as the new version was. */
static bool place_upstream_manifest(struct compared_estate *e, const char *path)
{
	struct file_version *v = &e->upstream;
	struct source manifest = v->source;
	struct read_error unread;

	return manifest_nodes_place(e->c->in, path, false, &manifest, 1, &v->source, &v->imported,
	                            &unread) == EXIT_OK;
}

static void compare_with_upstream(struct compared_estate *e)
{
	const struct source *written = source_file(&e->new->source, e->new->imported.any);
	const struct source now = {
		.name = written->name + e->new->prefix, .text = written->text, .len = written->len};
	CLEANUP(sb_release) struct strbuf why = {0};

	if (file_version_at(&e->upstream, e->c->upstream.revision, &now, &e->c->arena, &why) !=
	    GIT_FOUND)
		return;
	if (e->new->imported.manifests && !place_upstream_manifest(e, now.name))
		return;
	if (load_other_version(e, &e->upstream))
		e->since_upstream = compare_with_other(e, &e->upstream, NULL);
}

static void excuse_upstream_downgrades(struct compared_estate *e, struct diff *d)
{
	if (!e->c->upstream.revision || !(diff_senses(d) & DIFF_WORSE))
		return;
	if (!e->upstream.name)
		compare_with_upstream(e);
	if (e->since_upstream)
		diff_excuse(d, e->since_upstream);
}

/* ---- each change once ---- */

typedef VEC(uint64_t) printed_keys;

/* A comparison, and what it leaves to others. */
struct reported_diff {
	struct diff *d;
	const struct file_version *versions[DIFF_SIDES];
	bool *omitted[DIFF_SIDES];
	bool is_of_moved;  /* it is only about services from another file */
	printed_keys keys; /* of its services, for `printed` */
	uint64_t topology; /* the same for its topology */
};

static struct reported_diff begin_reported_diff(struct diff *d, const struct file_version *old,
                                                const struct file_version *new)
{
	return (struct reported_diff){
		.d = d,
		.versions = {old, new},
		.omitted = {xcalloc(old->model->nservices + 1ul, sizeof(bool)),
	                xcalloc(new->model->nservices + 1ul, sizeof(bool))},
	};
}

static void release_reported_diff(struct reported_diff *r)
{
	free_all(r->omitted[DIFF_OLD], r->omitted[DIFF_NEW], r->keys.at);
	diff_free(r->d);
}

static bool was_printed(const struct diff_run *c, uint64_t key)
{
	return c->set->format != DIFF_JSON && table_first(&c->printed, key) != TABLE_END;
}

static void note_as_printed(struct diff_run *c, const printed_keys *keys)
{
	VEC_EACH(key, keys)
		table_find_or_add(&c->printed, *key, 0);
}

/* A service with another verdict in this estate is printed again. */
static void omit_printed_services(const struct diff_run *c, struct reported_diff *r,
                                  enum diff_side side)
{
	const struct file_version *v = r->versions[side];

	for (uint32_t i = 0, n = model_count_own_services(v->model); i < n; i++) {
		if (r->omitted[side][i] || (side == DIFF_OLD && r->d->services[side][i] != NO_MATCH))
			continue;
		const struct service_identity id = identity_of_service(v->model, v->prefix, i);
		const uint64_t verdict = hash_pair(side, side == DIFF_NEW ? r->d->service_senses[i] : 0);
		const uint64_t key = hash_text(hash_mix(id.file) + id.topology + verdict, id.name);

		r->omitted[side][i] = was_printed(c, key);
		vec_push(&r->keys, key);
	}
}

static void leave_out_repeats(const struct diff_run *c, struct reported_diff *r)
{
	const struct file_version *new = r->versions[DIFF_NEW];

	r->topology = r->is_of_moved ? 0 : identity_of_topology(new->model, new->prefix);
	const struct diff_omissions omissions = {
		.services = {r->omitted[DIFF_OLD], r->omitted[DIFF_NEW]},
		.has_topology = r->is_of_moved || was_printed(c, r->topology),
		.has_rest = r->is_of_moved,
	};

	omit_printed_services(c, r, DIFF_OLD);
	omit_printed_services(c, r, DIFF_NEW);
	diff_leave_out(r->d, &omissions);
}

static void print_diff(const struct diff_run *c, const struct diff *d)
{
	if (c->set->format == DIFF_JSON)
		diff_json(c->task.out, d);
	else if (c->set->format == DIFF_MARKDOWN)
		diff_markdown(c->task.out, d);
	else
		diff_text(c->task.out, d, look_of_text(&c->in->output));
}

/* Prints what is left of a comparison. Returns the exit status. */
static int report_diff(struct compared_estate *e, struct reported_diff *r)
{
	static const unsigned fails[] = {
		[FAIL_BY_DEFAULT] = DIFF_WORSE,
		[FAIL_ON_WORSE] = DIFF_WORSE,
		[FAIL_ON_ANY] = DIFF_CHANGED,
		[FAIL_ON_NO_CHANGE] = 0,
	};
	struct diff_run *c = e->c;
	const bool is_asked_for = !c->only_changes && !r->is_of_moved &&
	                          (!diff_senses(r->d) || c->set->format == DIFF_JSON);

	excuse_upstream_downgrades(e, r->d);
	if (e->has_neighbors)
		leave_out_repeats(c, r);
	const unsigned senses = diff_senses(r->d);

	if (c->is_quiet_hook && !(senses & (DIFF_WORSE | fails[c->set->fail_on]))) {
		diff_text_for_passing_hook(c->task.out, r->d, look_of_text(&c->in->output));
		note_as_printed(c, &r->keys);
	} else if (senses || is_asked_for) {
		print_diff(c, r->d);
		note_as_printed(c, &r->keys);
		table_find_or_add(&c->printed, r->topology, 0);
	}
	return senses & fails[c->set->fail_on] ? EXIT_FINDINGS : EXIT_OK;
}

/* ---- the comparisons of an estate ---- */

/* Sets `origins` for the services that `d` hasn't matched. `d` can be NULL. */
static void find_origins(struct compared_estate *e, const struct diff *d)
{
	const struct file_version *v = e->new;

	for (uint32_t i = 0, n = model_count_own_services(v->model); i < n; i++)
		if (!d || d->services[DIFF_NEW][i] == NO_MATCH)
			e->origins[i] = estates_find_origin(&e->c->estates, path_of_version(v),
			                                    identity_of_service(v->model, v->prefix, i));
}

static void omit_moved_services(struct compared_estate *e, struct reported_diff *r)
{
	const struct file_version *old = r->versions[DIFF_OLD];

	find_origins(e, r->d);
	for (uint32_t i = 0; i < e->new->model->nservices; i++)
		r->omitted[DIFF_NEW][i] = e->origins[i];
	for (uint32_t i = 0, n = model_count_own_services(old->model); i < n; i++)
		if (r->d->services[DIFF_OLD][i] == NO_MATCH)
			r->omitted[DIFF_OLD][i] = estates_have_kept(
				&e->c->estates, identity_of_service(old->model, old->prefix, i));
}

static int compare_with_old_version(struct compared_estate *e, struct file_version *old)
{
	struct file_version *const versions[] = {old, e->new};
	struct diff_file files[DIFF_SIDES];
	bool *unchanged[DIFF_SIDES] = {NULL, NULL};

	if (!old->start && !e->c->upstream.revision)
		diff_unchanged_shards((const struct source *[]){&old->source, &e->new->source},
		                      (const struct model *[]){old->model, e->new->model}, unchanged);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		files[side] = check_version(e->c, versions[side], unchanged[side]);
		free(unchanged[side]);
	}
	CLEANUP(release_reported_diff)
	struct reported_diff r = begin_reported_diff(diff_new(files), old, e->new);

	if (e->has_neighbors)
		omit_moved_services(e, &r);
	return report_diff(e, &r);
}

/* Compares the services that come from one other file, and clears their `origins`. */
static int compare_moved_services(struct compared_estate *e, const char *origin)
{
	const uint32_t n = e->new->model->nservices;
	CLEANUP(file_version_release) struct file_version old = {.cache = &e->c->cache};
	CLEANUP(free_pointer) bool *is_moved = xcalloc(n + 1ul, sizeof(*is_moved));
	CLEANUP(sb_release) struct strbuf why = {0};

	for (uint32_t i = 0; i < n; i++) {
		is_moved[i] = e->origins[i] == origin;
		if (is_moved[i])
			e->origins[i] = NULL;
	}
	if (file_version_read(&old, e->c->range.base, origin, &e->c->arena, &why) != GIT_FOUND)
		return report_read_error(old.name, sb_text(&why));
	if (!load_other_version(e, &old))
		return EXIT_USAGE; /* it was valid in the survey, so --after doesn't fit it */
	CLEANUP(release_reported_diff)
	struct reported_diff r = begin_reported_diff(compare_with_other(e, &old, is_moved), &old,
	                                             e->new);

	r.is_of_moved = true;
	memset(r.omitted[DIFF_OLD], true, old.model->nservices);
	for (uint32_t i = 0; i < n; i++)
		r.omitted[DIFF_NEW][i] = !is_moved[i];
	return report_diff(e, &r);
}

int diff_estate(struct diff_run *c, struct file_version *old, struct file_version *new)
{
	struct compared_estate e = {
		.c = c,
		.new = new,
		.has_neighbors = c->set->revision && !new->imported.any && !(old && old->imported.any),
		.origins = xcalloc(new->model->nservices + 1ul, sizeof(*e.origins)),
		.upstream = {.cache = &c->cache},
	};
	int status = EXIT_OK;

	long_task_catch_interrupts(&c->task);
	if (old)
		status = compare_with_old_version(&e, old);
	else if (e.has_neighbors)
		find_origins(&e, NULL);
	ARRAY_EACH(origin, e.origins, new->model->nservices)
		if (*origin)
			status = worse_status(status, compare_moved_services(&e, *origin));
	diff_free(e.since_upstream);
	file_version_release(&e.upstream);
	free(e.origins);
	return status;
}
