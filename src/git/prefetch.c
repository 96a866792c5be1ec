/* prefetch - reads many files of a revision with two processes, for git_show() to find later */
#include <stdlib.h>
#include <string.h>

#include "git/git.h"

enum { NOT_WORTH_IT = 2, FILES_AT_ONCE = 200, LARGEST_FILE = 1 << 18 };

struct listed_blob {
	const char *hash;
	size_t size;
};
typedef VEC(struct listed_blob) listed_blobs;

static void keep_entry(const struct git_repository *r, const char *revision, const char *path,
                       const char *entry)
{
	git_keep_answer(r, (const char *[]){"ls-tree", "-z", revision, "--", path, NULL}, entry,
	                *entry ? strlen(entry) + 1 : 0);
}

/* Keeps what the revision has under each path. Adds the small files to `ret`. */
static void look_up_all(const struct git_repository *r, const char *revision,
                        const char *const *paths, size_t n, struct arena *a, listed_blobs *ret)
{
	const char *const start[] = {"ls-tree", "-z", "--long", revision, "--"};
	CLEANUP(vec_release) word_list command = {0}, entries = {0}, found = {0};

	vec_append(&command, start, COUNT_OF(start));
	vec_append(&command, paths, n);
	vec_push(&command, NULL);
	if (!git_list(r, command.at, a, &entries))
		return;
	VEC_EACH(entry, &entries) { /* "100644 blob HASH    SIZE<tab>PATH" */
		const char *tab = strchr(*entry, '\t'), *kind = strstr(*entry, " blob ");

		if (!tab)
			return;
		vec_push(&found, tab + 1);
		if (!kind || kind > tab)
			continue;
		const char *hash = kind + strlen(" blob "), *end = hash + strcspn(hash, " ");
		const struct listed_blob blob = {arena_strndup(a, hash, (size_t)(end - hash)),
		                                 strtoul(end, NULL, 10)};

		keep_entry(r, revision, tab + 1,
		           arena_printf(a, "%.*s%s", (int)(end - *entry), *entry, tab));
		if (blob.size <= LARGEST_FILE)
			vec_push(ret, blob);
	}
	ARRAY_EACH(path, paths, n)
		if (!word_list_has(&found, *path))
			keep_entry(r, revision, *path, "");
}

/* git prints them without anything in between, so their sizes must add up. */
static void read_blobs(const struct git_repository *r, const listed_blobs *blobs)
{
	CLEANUP(vec_release) word_list command = {0};
	CLEANUP(sb_release) struct strbuf texts = {0}, why = {0};
	size_t total = 0, at = 0;

	vec_push(&command, "show");
	vec_push(&command, "--no-textconv");
	VEC_EACH(blob, blobs) {
		vec_push(&command, blob->hash);
		total += blob->size;
	}
	vec_push(&command, "--");
	vec_push(&command, NULL);
	if (!blobs->len || !git_run(r, command.at, &texts, &why) || texts.len != total)
		return;
	VEC_EACH(blob, blobs) {
		git_keep_answer(r, (const char *[]){"cat-file", "blob", blob->hash, NULL},
		                sb_text(&texts) + at, blob->size);
		at += blob->size;
	}
}

void git_prefetch(const char *revision, const word_list *names)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) word_list paths = {0};
	CLEANUP(sb_release) struct strbuf why = {0};
	struct git_repository r;

	if (names->len <= NOT_WORTH_IT || !git_repository_of(*names->at, &arena, &r, &why))
		return;
	VEC_EACH(name, names) {
		const char *path = git_path_of(&r, *name, &arena);

		if (path)
			vec_push(&paths, path);
	}
	for (size_t at = 0; at < paths.len; at += FILES_AT_ONCE) {
		CLEANUP(vec_release) listed_blobs blobs = {0};

		look_up_all(&r, revision, paths.at + at, MIN(paths.len - at, FILES_AT_ONCE), &arena,
		            &blobs);
		read_blobs(&r, &blobs);
	}
}
