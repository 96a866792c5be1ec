/* git_cache - keeps the files that were read from git, because many placements include the same */
#include <string.h>

#include "git/git.h"

enum { MAX_CACHED_BYTES = 1 << 18 };

struct cached_git_file {
	const char *name; /* REVISION:PATH */
	enum git_result answer;
	const char *path, *text;
	size_t len;
};

static const struct cached_git_file *find_cached_file(const struct git_cache *cache,
                                                      const char *name)
{
	TABLE_EACH(at, &cache->index, hash_text(0, name)) {
		const struct cached_git_file *known = cache->files.at[table_value(&cache->index, at)];

		if (!strcmp(known->name, name))
			return known;
	}
	return NULL;
}

static void add_cached_file(struct git_cache *cache, const char *name, enum git_result answer,
                            const struct git_file *file)
{
	struct cached_git_file *kept = arena_alloc(&cache->arena, sizeof(*kept));

	*kept = (struct cached_git_file){
		.name = arena_strdup(&cache->arena, name),
		.answer = answer,
		.path = arena_strdup(&cache->arena, file->path),
		.text = memcpy(arena_alloc(&cache->arena, file->text.len + 1), sb_text(&file->text),
	                   file->text.len),
		.len = file->text.len,
	};
	table_add(&cache->index, hash_text(0, name), (uint32_t)cache->files.len);
	vec_push(&cache->files, kept);
}

enum git_result git_show_cached(struct git_cache *cache, const char *revision, const char *path,
                                struct arena *a, struct git_file *ret)
{
	const char *name = arena_printf(a, "%s:%s", revision, path);
	const struct cached_git_file *known = cache ? find_cached_file(cache, name) : NULL;

	if (known) {
		ret->path = arena_strdup(a, known->path);
		sb_addn(&ret->text, known->text, known->len);
		return known->answer;
	}
	const enum git_result answer = git_show(revision, path, a, ret);

	if (cache && answer != GIT_FAILED && ret->text.len <= MAX_CACHED_BYTES)
		add_cached_file(cache, name, answer, ret);
	return answer;
}

void git_cache_release(struct git_cache *cache)
{
	vec_free(&cache->files);
	table_release(&cache->index);
	arena_release(&cache->arena);
}
