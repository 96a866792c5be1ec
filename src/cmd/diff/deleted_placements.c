/* deleted_placements - the placement files that a change removes, and what has become of them */
#include "cmd/diff/deleted_placements.h"

#include <string.h>

#include "diff/diff.h"
#include "git/changed_files.h"
#include "loader/load_quietly.h"

struct model *diff_load_copy(const struct deleted_placements *d, const struct source *source)
{
	CLEANUP(source_release) struct source copy;

	source_from_text(&copy, source->name, source->text, source->len);
	copy.provider = source->provider;
	copy.usual_load = d->usual_load;
	return load_quietly(&copy);
}

static void add_deleted_file(struct deleted_placements *d, const char *path)
{
	CLEANUP(file_version_release) struct file_version old = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	if (file_version_read(&old, d->range.base, path, &d->arena, &why) == GIT_FOUND &&
	    load_is_placement_file(&old.source))
		vec_push(&d->all, (struct deleted_placement){path, diff_load_copy(d, &old.source), false});
}

void deleted_placements_load(struct deleted_placements *d)
{
	if (d->is_loaded)
		return;
	d->is_loaded = true;
	git_list_changed(d->any_file, d->range.base, d->range.tip, GIT_DELETED, &d->arena, &d->paths);
	VEC_EACH(path, &d->paths)
		if (git_text_may_match(d->filter, *path))
			add_deleted_file(d, *path);
}

static const char *choose_by_overlap(const struct deleted_placements *d, const struct model *now,
                                     const char *similar)
{
	const char *best = similar;
	struct diff_overlap most = {0};

	VEC_EACH(old, &d->all) {
		if (!old->model)
			continue;
		const struct diff_overlap common = diff_find_overlap(old->model, now);
		const int order =
			order_by(ORDER(common.services, most.services), ORDER(common.domains, most.domains));
		const bool is_similar = similar && !strcmp(old->path, similar);

		if (common.services && (order > 0 || (!order && is_similar))) {
			best = old->path;
			most = common;
		}
	}
	return best;
}

const char *deleted_placements_find_origin(struct deleted_placements *d, const struct source *now,
                                           const char *similar)
{
	deleted_placements_load(d);
	struct model *m = d->all.len ? diff_load_copy(d, now) : NULL;
	const char *origin = m ? choose_by_overlap(d, m, similar) : similar;

	model_free(m);
	VEC_EACH(old, &d->all)
		old->has_successor |= origin && !strcmp(old->path, origin);
	return origin;
}

void deleted_placements_release(struct deleted_placements *d)
{
	VEC_EACH(old, &d->all)
		model_free(old->model);
	free_all(d->all.at, d->paths.at);
	arena_release(&d->arena);
}
