/* source_files - replaces the files of a placement if they still are what was read */
#include "input/source_files.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "base/shell_words.h"
#include "io/file_replacement.h"
#include "io/input_file.h"

static bool have_same_text(const struct source *a, const struct source *b)
{
	return a->len == b->len && !memcmp(a->text, b->text, a->len);
}

bool source_is_on_disk(const char *path, const struct source *text)
{
	CLEANUP(source_release) struct source now = {0};
	const char *why;

	return input_file_has_type(path, S_IFREG) && input_file_read(&now, path, &why) &&
	       have_same_text(&now, text);
}

static bool prepare_source(replacements *all, const struct source *old, const struct source *new,
                           struct strbuf *why)
{
	const char *unkept = replacement_would_lose(old->name);

	if (unkept)
		sb_addf(why, "replacing %s would lose %s; make the changes in an editor", old->name,
		        unkept);
	else if (old->encoding)
		sb_addf(why, "%s is %s; convert it to UTF-8 first", old->name, old->encoding);
	else if (!replacements_add(all, old->name, new->text, new->len))
		sb_addf(why, "can't write %s: %s", old->name, strerror(errno));
	else
		return true;
	return false;
}

bool source_files_replace(const struct source *before, const struct source *after,
                          struct strbuf *why)
{
	CLEANUP(replacements_release) replacements all = {0};

	for (size_t i = 0; i < source_nfiles(before); i++) {
		const struct source *old = source_file(before, i), *new = source_file(after, i);

		if (!have_same_text(old, new) && !prepare_source(&all, old, new, why))
			return false;
	}
	const char *locked = replacements_lock(&all);

	if (locked) {
		sb_addf(why, "another program has locked %s; try again", locked);
		return false;
	}
	for (size_t i = 0; all.len && i < source_nfiles(before); i++)
		if (!source_is_on_disk(source_file(before, i)->name, source_file(before, i))) {
			sb_addf(why, "%s has changed meanwhile; try again", source_file(before, i)->name);
			return false;
		}
	const char *failed = replacements_commit(&all);

	if (failed)
		sb_addf(why, "can't replace %s: %s", failed, strerror(errno));
	for (size_t i = 0; failed && all.at[i].path != failed; i++)
		sb_addf(why, "; %s was already changed", all.at[i].path);
	return !failed;
}

void source_files_list_changed(const struct source *before, const struct source *after,
                               word_list *ret)
{
	for (size_t i = 0; i < source_nfiles(before); i++)
		if (!have_same_text(source_file(before, i), source_file(after, i)))
			vec_push(ret, source_file(before, i)->name);
}
