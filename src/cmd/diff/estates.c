/* estates - which files belong together before and after a change, and where each service went */
#include <string.h>

#include "base/path.h"
#include "cmd/diff/estates_p.h"
#include "io/input_file.h"
#include "loader/load_quietly.h"

struct surveyed_file {
	const char *path;
	bool is_loaded, is_valid, is_part;
	word_list parts;
	VEC(struct service_identity) services; /* sorted by name; none if it isn't valid alone */
};

/* ---- identities ---- */

uint64_t identity_of_path(const char *path)
{
	CLEANUP(free_pointer) char *real = path_real(path);
	CLEANUP(free_pointer) char *here = real || *path == '/' ? NULL : path_real(".");
	CLEANUP(sb_release) struct strbuf whole = {0};

	if (real)
		return hash_text(0, real);
	sb_addf(&whole, "%s/%s", here ? here : "", path);
	CLEANUP(free_pointer) char *simple = path_simplified(sb_text(&whole));

	return hash_text(0, simple);
}

static const char *path_at_position(const struct model *m, size_t prefix, struct src_pos pos)
{
	const char *name = pos.file < m->nfiles ? m->files[pos.file] : "";

	return name + MIN(prefix, strlen(name));
}

uint64_t identity_of_topology(const struct model *m, size_t prefix)
{
	return identity_of_path(path_at_position(m, prefix, model_topology_pos(m)));
}

struct service_identity identity_of_service(const struct model *m, size_t prefix, uint32_t service)
{
	const char *path = path_at_position(m, prefix, m->services[service].pos);
	CLEANUP(free_pointer) char *folder = path_directory(path);

	return (struct service_identity){
		.name = str_text(m->strings, m->services[service].name),
		.file = identity_of_path(path),
		.folder = hash_text(0, folder),
		.topology = identity_of_topology(m, prefix),
	};
}

/* ---- loading ---- */

static struct surveyed_file *find_surveyed(const struct estates *e, enum diff_side side,
                                           const char *path)
{
	const struct surveyed_files *files = &e->files[side];
	const uint32_t at = table_first(&files->index, identity_of_path(path));

	return at == TABLE_END ? NULL : files->all.at[table_value(&files->index, at)];
}

static struct surveyed_file *add_surveyed(struct estates *e, enum diff_side side, const char *path)
{
	struct surveyed_files *files = &e->files[side];
	const uint32_t number = table_find_or_add(&files->index, identity_of_path(path),
	                                          (uint32_t)files->all.len);

	if (number == files->all.len) {
		vec_push(&files->all, arena_alloc(&e->arena, sizeof(struct surveyed_file)));
		files->all.at[number]->path = arena_strdup(&e->arena, path);
	}
	return files->all.at[number];
}

void estates_add_file(struct estates *e, const char *path)
{
	add_surveyed(e, DIFF_NEW, path);
}

static bool read_on_side(struct estates *e, enum diff_side side, const char *path,
                         struct file_version *ret)
{
	const char *revision = side == DIFF_OLD ? e->deleted->range.base : e->deleted->range.tip;
	CLEANUP(sb_release) struct strbuf why = {0};
	const char *unread;

	if (revision)
		return file_version_read(ret, revision, path, &e->arena, &why) == GIT_FOUND;
	return input_file_has_type(path, S_IFREG) && input_file_read(&ret->source, path, &unread);
}

static int by_service_name(const void *a, const void *b)
{
	const struct service_identity *x = a, *y = b;

	return strcmp(x->name, y->name);
}

static void note_services(struct estates *e, const struct file_version *v,
                          struct surveyed_file *file)
{
	for (uint32_t i = 0, n = model_count_own_services(v->model); i < n; i++) {
		struct service_identity service = identity_of_service(v->model, v->prefix, i);

		service.name = arena_strdup(&e->arena, service.name);
		vec_push(&file->services, service);
	}
	vec_sort(&file->services, by_service_name);
}

static void note_parts(struct estates *e, enum diff_side side, const struct file_version *v,
                       struct surveyed_file *file)
{
	for (size_t i = 1; i < source_nfiles(&v->source); i++) {
		const struct source *included = source_file(&v->source, i);

		if (!load_is_placement_file(included))
			continue;
		struct surveyed_file *part = add_surveyed(e, side, included->name + v->prefix);

		part->is_part |= part != file;
		vec_push(&file->parts, part->path);
	}
}

/* Loads the files of a side that are `wanted`, and that no file before them includes. */
static void survey_side(struct estates *e, enum diff_side side,
                        bool (*is_wanted)(const struct source *))
{
	for (size_t i = 0; i < e->files[side].all.len; i++) {
		struct surveyed_file *file = e->files[side].all.at[i];
		CLEANUP(file_version_release) struct file_version v = {0};

		if (file->is_loaded || file->is_part || !read_on_side(e, side, file->path, &v) ||
		    !is_wanted(&v.source))
			continue;
		file->is_loaded = true;
		v.source.usual_load = e->deleted->usual_load;
		v.model = load_quietly(&v.source);
		file->is_valid = v.model;
		if (v.model)
			note_services(e, &v, file);
		if (v.model ||
		    side == DIFF_NEW) /* a new version that is invalid fails for its parts, too */
			note_parts(e, side, &v, file);
	}
}

/* Lets their last valid versions stand for the old estates that are `wanted`, and don't load. */
static void survey_ancestors(struct estates *e, bool (*is_wanted)(const struct source *))
{
	for (size_t i = 0; i < e->files[DIFF_OLD].all.len; i++) {
		struct surveyed_file *file = e->files[DIFF_OLD].all.at[i];
		CLEANUP(file_version_release) struct file_version v = {0};

		if (file->is_valid || file->is_part || !read_on_side(e, DIFF_OLD, file->path, &v) ||
		    !is_wanted(&v.source))
			continue;
		v.source.usual_load = e->deleted->usual_load;
		file->is_valid = file_version_load_last_valid(&v, &e->arena);
		if (!file->is_valid)
			continue;
		note_services(e, &v, file);
		note_parts(e, DIFF_OLD, &v, file);
	}
}

void estates_find_parts(struct estates *e)
{
	survey_side(e, DIFF_NEW, load_may_include);
}

/* It may have lost its key `faultline`. */
static bool may_be_root(const struct source *source)
{
	return strstr(source->text, "include");
}

static void survey_all(struct estates *e)
{
	if (e->is_surveyed)
		return;
	e->is_surveyed = true;
	deleted_placements_load(e->deleted);
	if (e->files[DIFF_NEW].all.len + e->deleted->all.len < 2)
		return;
	survey_side(e, DIFF_NEW, load_is_placement_file);
	VEC_EACH(file, &e->files[DIFF_NEW].all)
		if ((*file)->is_loaded || (*file)->is_part)
			add_surveyed(e, DIFF_OLD, (*file)->path);
	VEC_EACH(file, &e->deleted->all)
		add_surveyed(e, DIFF_OLD, file->path);
	survey_side(e, DIFF_OLD, load_is_placement_file);
	survey_ancestors(e, may_be_root);
	survey_ancestors(e, load_is_placement_file);
}

void estates_release(struct estates *e)
{
	ARRAY_EACH(files, e->files, DIFF_SIDES) {
		VEC_EACH(file, &files->all)
			free_all((*file)->parts.at, (*file)->services.at);
		vec_free(&files->all);
		table_release(&files->index);
	}
	arena_release(&e->arena);
}

/* ---- files ---- */

bool estates_is_part(struct estates *e, enum diff_side side, const char *path)
{
	if (side == DIFF_OLD)
		survey_all(e);
	const struct surveyed_file *file = find_surveyed(e, side, path);

	return file && file->is_part;
}

bool estates_have_invalid(const struct estates *e)
{
	VEC_EACH(file, &e->files[DIFF_NEW].all)
		if ((*file)->is_loaded && !(*file)->is_valid && !(*file)->is_part)
			return true;
	return false;
}

bool estates_includes(struct estates *e, const char *whole, const char *part)
{
	const struct surveyed_file *outer = find_surveyed(e, DIFF_NEW, whole);
	const struct surveyed_file *inner = outer && outer->parts.len ?
	                                        find_surveyed(e, DIFF_NEW, part) :
	                                        NULL;

	for (size_t i = 0; inner && i < outer->parts.len; i++)
		if (outer->parts.at[i] == inner->path)
			return true;
	return false;
}

/* ---- services ---- */

/* Returns the service of an estate that has the same name, or NULL. `estate` can be NULL. */
static const struct service_identity *find_namesake(const struct surveyed_file *estate,
                                                    struct service_identity service)
{
	if (!estate || estate->is_part || !estate->services.len)
		return NULL;
	return bsearch(&service, estate->services.at, estate->services.len, sizeof(service),
	               by_service_name);
}

static bool is_same_definition(const struct service_identity *a, const struct service_identity *b)
{
	return a->file == b->file && a->topology == b->topology;
}

size_t likeness_of_paths(const char *a, const char *b)
{
	size_t start = 0;

	while (a[start] && a[start] == b[start])
		start++;
	return start + path_common_end(a, b);
}

const char *estates_find_origin(struct estates *e, const char *path,
                                struct service_identity service)
{
	const char *best = NULL;

	survey_all(e);
	if (find_namesake(find_surveyed(e, DIFF_OLD, path), service))
		return NULL;
	VEC_EACH(old, &e->files[DIFF_OLD].all) {
		const struct service_identity *was = find_namesake(*old, service);

		if (was && is_same_definition(was, &service))
			return (*old)->path;
		if (!was || find_namesake(find_surveyed(e, DIFF_NEW, (*old)->path), service))
			continue;
		if (!best || likeness_of_paths((*old)->path, path) > likeness_of_paths(best, path))
			best = (*old)->path;
	}
	return best;
}

/* Returns whether an estate continues the one at `former`, or was split from a file beside it. */
static bool is_reorganized(const struct estates *e, const char *former,
                           const struct service_identity *was, const struct surveyed_file *estate)
{
	const struct surveyed_file *before = find_surveyed(e, DIFF_OLD, estate->path);
	const struct surveyed_file *left = find_surveyed(e, DIFF_NEW, former);
	const struct service_identity *is = find_namesake(estate, *was);

	if (before && before->is_loaded && !before->is_part)
		return false;
	if (!left)
		return true;
	return is->file == identity_of_path(estate->path) && is->file != was->file &&
	       is->folder == was->folder;
}

struct lost_service estates_find_fate(struct estates *e, const char *former,
                                      struct service_identity service)
{
	struct lost_service fate = {.moved_to = NULL};

	survey_all(e);
	VEC_EACH(now, &e->files[DIFF_NEW].all) {
		const struct service_identity *is = find_namesake(*now, service);
		const char *origin = is ? estates_find_origin(e, (*now)->path, *is) : NULL;
		const struct service_identity *was =
			origin ? find_namesake(find_surveyed(e, DIFF_OLD, origin), service) : NULL;

		if (!was || !is_same_definition(was, &service))
			continue;
		fate.moved_to = (*now)->path;
		fate.is_reorganized |= is_reorganized(e, former, &service, *now);
	}
	return fate;
}
