/* chart_paths - finds the template that a finding in piped output of Helm comes from */
#include <dirent.h>
#include <string.h>
#include <sys/stat.h>

#include "loader/settings.h"
#include "output/check/check_report_p.h"
#include "yaml/tree.h"

#define DEEPEST_CHART 4u
#define MAX_CHARTS 64u /* that are searched for */
#define LARGEST_CHART_FILE ((size_t)1 << 20)

struct chart_search {
	struct arena *arena;
	const char *name, *folder;
	unsigned found;
};

static bool is_chart(const char *folder, const char *name)
{
	CLEANUP(sb_release) struct strbuf path = {0};
	CLEANUP(source_release) struct source source = {0};
	CLEANUP(yaml_tree_release) struct yaml_tree tree = {0};
	CLEANUP(diag_release) struct diag_list ignored = {0};
	const char *why;

	sb_addf(&path, "%s/Chart.yaml", folder);
	return settings_read_file(&source, sb_text(&path), name, LARGEST_CHART_FILE, &why) &&
	       yaml_tree_read(&tree, &source, &ignored) && tree.documents.len &&
	       yaml_is(yaml_get(*tree.documents.at, "name"), name);
}

static void search_chart(struct chart_search *s, const char *folder, unsigned depth)
{
	if (is_chart(folder, s->name)) {
		s->folder = arena_strdup(s->arena, folder);
		s->found++;
		return;
	}
	DIR *entries = depth < DEEPEST_CHART ? opendir(folder) : NULL;

	if (!entries)
		return;
	for (const struct dirent *entry; (entry = readdir(entries));) {
		CLEANUP(sb_release) struct strbuf path = {0};
		struct stat st;

		sb_addf(&path, "%s/%s", folder, entry->d_name);
		if (*entry->d_name != '.' && lstat(sb_text(&path), &st) == 0 && S_ISDIR(st.st_mode))
			search_chart(s, sb_text(&path), depth + 1);
	}
	closedir(entries);
}

/* Returns the only directory below this one with the chart of a template, or else its name. */
static const char *folder_of_chart(struct path_list *paths, const char *template)
{
	struct chart_search s = {
		.arena = &paths->arena,
		.name = arena_strndup(&paths->arena, template, strcspn(template, "/")),
	};
	const uint32_t at = table_find_or_add(&paths->index, hash_text(1, s.name),
	                                      (uint32_t)paths->all.len);

	if (at < paths->all.len)
		return paths->all.at[at];
	if (paths->charts++ < MAX_CHARTS)
		search_chart(&s, ".", 0);
	vec_push(&paths->all, s.found == 1 ? s.folder : s.name);
	return paths->all.at[at];
}

struct annotated_place place_to_annotate(struct report *r, const struct checked_file *file,
                                         const struct diag *d)
{
	struct path_list *paths = &r->state->paths;

	if (!d->template || *file->source->name != '<')
		return (struct annotated_place){path_at_position(r, file, d->pos),
		                                complete_position(d->pos)};
	const char *name = arena_printf(&paths->arena, "%s%s", folder_of_chart(paths, d->template),
	                                d->template + strcspn(d->template, "/"));

	/* the lines of the output aren't those of the template */
	return (struct annotated_place){path_in_report(r, name),
	                                complete_position((struct src_pos){0})};
}
