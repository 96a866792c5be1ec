/* removed_files - finds the files of a git revision that were renamed or deleted since */
#include "git/removed_files.h"

#include <string.h>

#include "base/path.h"
#include "base/table.h"
#include "git/git.h"
#include "git/text_filter.h"

/* number of deleted files to read, those with the most similar names first */
#define MAX_READ 100
#define SAME_FILE 90   /* percent of the text; the search stops at such a file */
#define RENAMED_FILE 50
#define MOVED_FILE 20  /* for files that kept their name and moved to another directory */

/* ---- similarity of texts ---- */

/* Returns the length of the first line of a text, with its line ending. */
static size_t first_line_length(const char *text, size_t len)
{
	const char *end = memchr(text, '\n', len);

	return end ? (size_t)(end - text) + 1 : len;
}

/* Returns the size of the common lines, in percent of the larger text. */
static unsigned percent_shared(const char *a, size_t a_len, const char *b, size_t b_len)
{
	CLEANUP(table_release) struct table index = {0}; /* index in `left`, by hash */
	CLEANUP(vec_release) VEC(uint32_t) left = {0};   /* how many equal lines only `a` has so far */
	size_t shared = 0, larger = a_len > b_len ? a_len : b_len;

	for (size_t at = 0, n; at < a_len; at += n) {
		n = first_line_length(a + at, a_len - at);
		uint32_t i = table_find_or_add(&index, hash_bytes(a + at, n), (uint32_t)left.len);
		if (i == left.len)
			vec_push(&left, 0);
		left.at[i]++;
	}
	for (size_t at = 0, n; at < b_len; at += n) {
		n = first_line_length(b + at, b_len - at);
		uint32_t entry = table_first(&index, hash_bytes(b + at, n));
		if (entry == TABLE_END || !left.at[table_value(&index, entry)])
			continue;
		left.at[table_value(&index, entry)]--;
		shared += n;
	}
	return larger ? (unsigned)((double)shared * 100 / (double)larger) : 100;
}

/* ---- candidates ---- */

struct removed_file { const char *path; size_t alike; };
typedef VEC(struct removed_file) removed_list;

static int compare_similarity(const void *a, const void *b)
{
	const struct removed_file *x = a, *y = b;

	return order_by(ORDER(y->alike, x->alike), strcmp(x->path, y->path));
}

/* ".yml" counts as ".yaml". */
static const char *extension_of(const char *path)
{
	const char *dot = strrchr(path_file_name(path), '.');

	return git_is_yaml_file(path) ? ".yaml" : dot ? dot : "";
}

/*
 * Lists the files below r->top that are gone since a revision. Those of a sparse checkout aren't.
 */
static bool ask_for_removed(const struct git_repository *r, const char *revision,
                            struct strbuf *ret)
{
	CLEANUP(sb_release) struct strbuf why = {0};
	const char *const arguments[] = {
		"diff",   "--name-only", "--relative", "-z", "--no-renames", "--diff-filter=D",
		revision, "--",          NULL,
	};

	return git_run_once(r, arguments, ret, &why);
}

/* Lists those that have the same extension as r->path. */
static void list_removed(const struct git_repository *r, const char *listing, size_t len,
                         removed_list *ret)
{
	const char *extension = extension_of(r->path);

	for (size_t at = 0; at < len; at += strlen(listing + at) + 1) {
		const char *path = listing + at;

		if (!strcmp(extension_of(path), extension))
			vec_push(ret, (struct removed_file){path, path_common_end(path, r->path)});
	}
	vec_sort(ret, compare_similarity);
}

/* ---- choosing a candidate ---- */

static bool have_same_stem(const char *a, const char *b)
{
	const char *dot = strrchr(a, '.');

	return dot ? !strncmp(a, b, (size_t)(dot - a) + 1) && strrchr(b, '.') == b + (dot - a) :
	             !strcmp(a, b);
}

static const char *choose_candidate(const removed_list *candidates, const struct git_repository *r,
                                    const char *revision, const struct source *now, struct arena *a)
{
	const char *chosen = NULL;
	unsigned best = 0;

	for (size_t i = 0; i < candidates->len && i < MAX_READ && best < SAME_FILE; i++) {
		const char *path = git_name_of(r, candidates->at[i].path, a);
		bool moved = have_same_stem(path_file_name(path), path_file_name(r->path));
		CLEANUP(git_file_release) struct git_file file = {0};
		unsigned shared = 0;

		if (git_show(revision, path, a, &file) == GIT_FOUND)
			shared = percent_shared(file.text.text, file.text.len, now->text, now->len);
		if (shared >= (moved ? MOVED_FILE : RENAMED_FILE) && shared > best) {
			chosen = path;
			best = shared;
		}
	}
	return chosen;
}

const char *git_find_renamed(const char *revision, const struct source *now, struct arena *a)
{
	CLEANUP(sb_release) struct strbuf listing = {0}, why = {0};
	CLEANUP(vec_release) removed_list candidates = {0};
	CLEANUP(git_text_filter_release)
	struct git_text_filter placements = {.revision = revision, .pattern = PLACEMENT_PATTERN};
	struct git_repository r;

	if (!git_repository_of(now->name, a, &r, &why) || !ask_for_removed(&r, revision, &listing))
		return NULL;
	list_removed(&r, sb_text(&listing), listing.len, &candidates);
	if (now->text && strstr(now->text, PLACEMENT_PATTERN ": 1"))
		VEC_KEEP(old, &candidates, git_text_may_match(&placements, git_name_of(&r, old->path, a)));
	return choose_candidate(&candidates, &r, revision, now, a);
}

/* ---- deleted files ---- */

void git_list_deleted(const char *revision, const char *directory, struct arena *arena,
                      word_list *ret)
{
	CLEANUP(sb_release) struct strbuf listing = {0};
	const char *slash = directory[strlen(directory) - 1] == '/' ? "" : "/";

	if (!ask_for_removed(&(struct git_repository){.top = directory}, revision, &listing))
		return;
	for (size_t at = 0; at < listing.len; at += strlen(listing.text + at) + 1) {
		const char *name = listing.text + at;

		if (*name != '.' && !strstr(name, "/.") && git_is_yaml_file(name))
			vec_push(ret, arena_printf(arena, "%s%s%s", directory, slash, name));
	}
}
