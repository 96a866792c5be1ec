/* session_placement - the placement that a saved session had on the screen, with its edits */
#include "cmd/log/session_placement_p.h"

#include "loader/load_quietly.h"
#include "loader/loader.h"
#include "loader/rewrite/rewrite.h"
#include "model/model.h"
#include "output/suggest/marked_edits.h"
#include "sql/journal/saved_file.h"
#include "words/edit_words.h"
#include "words/phrases.h"

/* Reads the file of a session as it is now, with the files that it includes. */
static bool read_current_files(const struct saved_session *e, struct source *ret)
{
	const char *why;

	if (!saved_file_read(ret, e->about.path, &why) || !load_is_placement_file(ret))
		return false;
	if (e->ninclusions)
		model_free(load_quietly(ret));
	return true;
}

static bool have_same_texts(const struct source *a, const struct source *b)
{
	bool same = source_nfiles(a) == source_nfiles(b);

	for (size_t i = 0; same && i < source_nfiles(a); i++) {
		const struct source *x = source_file(a, i), *y = source_file(b, i);

		same = x->len == y->len && !memcmp(x->text, y->text, x->len);
	}
	return same;
}

/*
 * Writes the edits into the saved text, and lists them in words. Returns false if they don't fit.
 */
static bool apply_saved_edits(const struct saved_session *e, struct arena *arena,
                              struct source *ret_edited, word_list *ret_edits)
{
	CLEANUP(source_release) struct source saved = {0};
	CLEANUP(edit_log_release) struct edit_log edits = {0};
	CLEANUP(rewritten_release) struct rewritten rewritten = {0};
	CLEANUP(sb_release) struct strbuf why = {0};
	const char *problem;

	source_from_text(&saved, e->about.file, e->text, e->len);
	struct model *m = saved_file_add_inclusions(&saved, e, &problem) ? load_quietly(&saved) : NULL;
	const bool ok = m && edit_log_parse(&edits, m, e->tried, 0, &why) &&
	                marked_edits_write(&saved, m, &edits, &rewritten, &why);

	if (ok) {
		rewritten_source(&rewritten, &saved, e->about.file, ret_edited);
		list_edits_in_words(m, &edits, arena, ret_edits);
	}
	model_free(m);
	return ok;
}

struct session_placement find_session_placement(const struct saved_session *e, struct arena *arena)
{
	CLEANUP(source_release) struct source current = {0}, edited = {0};
	const bool exists = read_current_files(e, &current);
	struct session_placement p = {0};

	if (!e->tried) {
		p.is_on_disk = exists && saved_file_is_unchanged(&current, e);
		p.text = e->text;
	} else if (e->text && apply_saved_edits(e, arena, &edited, &p.edits)) {
		p.is_on_disk = exists && have_same_texts(&current, &edited);
		p.text = arena_strndup(arena, edited.text, edited.len);
	} else {
		vec_push(&p.edits, TEXT(arena, sb_add_phrase, NULL, "{text %s}", e->tried));
	}
	if (e->ninclusions)
		p.text = NULL;
	return p;
}
