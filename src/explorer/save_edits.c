/*
 * save_edits - writes the edits of the explorer into its files, into a copy, or into a plan
 *
 * A file is only replaced if it still has the text that the explorer has read or written last, and
 * only by renaming a complete new one. Copies and plans get a name that doesn't exist yet.
 */
#include "explorer/save_edits_p.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "base/ascii.h"
#include "base/path.h"
#include "base/prose.h"
#include "explorer/apply_edits_p.h"
#include "input/lessons.h"
#include "input/source_files.h"
#include "io/file_replacement.h"
#include "io/output_file.h"
#include "model/names.h"
#include "output/suggest/patch.h"
#include "output/suggest/reassignment.h"
#include "words/phrases.h"

/* All that saving would write. */
struct pending_save {
	const struct explorer_model *unedited;
	enum save_result kind;
	struct source before, after; /* as it was saved last, and with all edits */
	struct rewritten changes;    /* from the one to the other */
	struct strbuf new_name;      /* of a copy or a plan */
	const char *unkept;          /* what replacing the file would lose, or NULL */
	struct strbuf plan;          /* for Kafka; without it, the plan is the changed placement */
};

static void pending_save_release(struct pending_save *p)
{
	source_release(&p->before);
	source_release(&p->after);
	rewritten_release(&p->changes);
	free_all(p->new_name.text, p->plan.text);
}

/* ---- what goes where ---- */

#define ANSWER "-answer" /* ends the name of a copy of an exercise */

static bool is_exercise(const struct command_input *s)
{
	return s->model->exercise && !strstr(path_file_name(s->source.name), ANSWER);
}

static enum save_result kind_of_save(const struct explorer_model *w)
{
	const struct command_input *s = &w->subject;

	if (s->imported.any)
		return SAVED_AS_PLAN;
	if (w->session || !is_on_disk(w) || is_exercise(s))
		return SAVED_AS_COPY;
	return SAVED_IN_PLACE;
}

/* Adds "STEM.EXTENSION", or "STEM-2.EXTENSION" if that exists. */
static void add_free_name(struct strbuf *name, const char *stem, const char *extension)
{
	struct stat st;

	sb_addf(name, "%s.%s", stem, extension);
	for (unsigned i = 2; lstat(sb_text(name), &st) == 0; i++) {
		sb_clear(name);
		sb_addf(name, "%s-%u.%s", stem, i, extension);
	}
}

static void add_name_of_copy(struct strbuf *name, const struct command_input *s)
{
	const struct embedded *lesson = lesson_of_source(s->source.name);
	const char *file = path_file_name(s->source.name), *dot = strrchr(file, '.');
	const char *extension = dot ? dot : file + strlen(file);
	CLEANUP(sb_release) struct strbuf stem = {0};

	if (is_exercise(s) && *file != '<')
		sb_addf(&stem, "%.*s" ANSWER, (int)(extension - file), file);
	else if (lesson)
		sb_add(&stem, strchr(lesson->name, '-') + 1);
	else if (!strcmp(file, "<demo>"))
		sb_add(&stem, "demo");
	else if (!strcmp(file, "<shop>"))
		sb_add(&stem, "shop");
	else
		sb_add(&stem, "placement");
	add_free_name(name, sb_text(&stem), "yaml");
}

/* Collects what is written to a stream. */
struct text_stream { FILE *out; char *text; size_t len; };

static void text_stream_open(struct text_stream *s)
{
	s->out = open_memstream(&s->text, &s->len);
	if (!s->out)
		out_of_memory(0);
}

static void text_stream_close(struct text_stream *s, struct strbuf *ret)
{
	if (fclose(s->out) != 0)
		out_of_memory(0);
	sb_addn(ret, s->text, s->len);
	free(s->text);
}

/* Adds nothing unless all edited shards are Kafka partitions. */
static void add_kafka_plan(struct strbuf *plan, const struct model *m, const struct edit_log *edits)
{
	CLEANUP(changed_shards_release) changed_shards changed = {0};
	CLEANUP(vec_release) unwritten_list left = {0};
	CLEANUP(sb_release) struct strbuf why = {0};
	struct text_stream stream;

	if (!edit_members(m, edits, &changed, &why))
		return;
	text_stream_open(&stream);
	reassignment_print_members(stream.out, m, &changed, &left);
	text_stream_close(&stream, plan);
	if (left.len)
		sb_clear(plan);
}

static const char *name_of_file(const struct explorer_model *unedited, size_t file)
{
	return source_file(&unedited->subject.source, file)->name;
}

/* The copy is beside the file, so that it finds the same includes. */
static void copy_if_irreplaceable(struct pending_save *p)
{
	const char *path = name_of_file(p->unedited, 0), *dot = strrchr(path_file_name(path), '.');
	CLEANUP(sb_release) struct strbuf stem = {0};

	VEC_EACH(changed, &p->changes.files)
		if (changed->file == 0)
			p->unkept = replacement_would_lose(path);
	if (!p->unkept)
		return;
	p->kind = SAVED_AS_COPY;
	sb_addf(&stem, "%.*s-edited", (int)(dot ? (size_t)(dot - path) : strlen(path)), path);
	add_free_name(&p->new_name, sb_text(&stem), dot ? dot + 1 : "yaml");
}

static bool prepare_save(struct pending_save *p, const struct explorer_model *w, struct strbuf *why)
{
	const struct explorer_model *unedited = without_edits(w);
	const struct source *source = &unedited->subject.source;
	const struct edit_log none = {0}, *saved = ui_saved_edits(w->ui);
	CLEANUP(rewritten_release) struct rewritten before = {0}, after = {0};

	*p = (struct pending_save){.unedited = unedited, .kind = kind_of_save(unedited)};
	if (!rewrite_edits(unedited, p->kind == SAVED_IN_PLACE ? saved : &none, &before, why) ||
	    !rewrite_edits(unedited, ui_edits(w->ui), &after, why))
		return false;
	rewritten_source(&before, source, source->name, &p->before);
	rewritten_source(&after, source, source->name, &p->after);
	rewritten_difference(source, &before, &after, &p->changes);
	if (p->kind == SAVED_AS_PLAN && !unedited->subject.imported.manifests)
		add_kafka_plan(&p->plan, unedited->subject.model, ui_edits(w->ui));
	if (p->kind == SAVED_AS_COPY)
		add_name_of_copy(&p->new_name, &unedited->subject);
	else if (p->plan.len)
		add_free_name(&p->new_name, "reassignment", "json");
	else if (p->kind == SAVED_AS_PLAN)
		add_free_name(&p->new_name, "placement", "yaml");
	else
		copy_if_irreplaceable(p);
	return true;
}

/* ---- the files on disk ---- */

bool do_files_have_edits(const struct explorer_model *w, const struct edit_log *edits)
{
	const struct explorer_model *unedited = without_edits(w);
	CLEANUP(rewritten_release) struct rewritten r = {0};
	CLEANUP(source_release) struct source text = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	if (!rewrite_edits(unedited, edits, &r, &why))
		return false;
	rewritten_source(&r, &unedited->subject.source, "", &text);
	for (size_t i = 0; i < source_nfiles(&text); i++)
		if (!source_is_on_disk(name_of_file(unedited, i), source_file(&text, i)))
			return false;
	return true;
}

/* Returns whether a file of the placement is replaced if it changes, and not written anew. */
static bool is_replaced(const struct pending_save *p, size_t file)
{
	return p->kind == SAVED_IN_PLACE || (p->kind == SAVED_AS_COPY && file > 0);
}

/*
 * Returns whether a file is the one that was opened, with the text that was read or saved last. The
 * new text is fine, too: an earlier attempt may have failed at a later file.
 */
static bool is_as_expected(const struct pending_save *p, size_t file)
{
	const char *name = name_of_file(p->unedited, file), *opened = p->unedited->file.path;

	if (!file && opened && *opened && !path_leads_to(name, opened)) /* a link was changed */
		return false;
	return source_is_on_disk(name, source_file(&p->before, file)) ||
	       source_is_on_disk(name, source_file(&p->after, file));
}

/* Returns false with the reason if the files can't be replaced safely. */
static bool check_files(const struct pending_save *p, const struct ui *ui, struct strbuf *why)
{
	for (size_t i = 0; i < source_nfiles(&p->before); i++) {
		const char *path = name_of_file(p->unedited, i);

		if (!is_replaced(p, i) || is_as_expected(p, i))
			continue;
		sb_addf(why, "%s has changed on disk. %s %s to read it again: edits that still fit stay.", path,
		        ui_press_word(ui, "Press"), ui_key(ui, "reload"));
		return false;
	}
	VEC_EACH(changed, &p->changes.files) {
		const struct source *file = source_file(&p->unedited->subject.source, changed->file);
		const char *unkept = replacement_would_lose(name_of_file(p->unedited, changed->file));

		if (is_replaced(p, changed->file) && unkept) {
			sb_addf(why, "replacing %s would lose %s. Make this change in an editor.", file->name, unkept);
			return false;
		}
		if (!is_replaced(p, changed->file) || !file->encoding)
			continue;
		sb_addf(why, "%s is %s. Convert it to UTF-8, and %s %s: your edits stay.", file->name,
		        file->encoding, ui_press_word(ui, "press"), ui_key(ui, "reload"));
		return false;
	}
	return true;
}

/* Adds "shop.yaml and services.yaml". */
static void add_written_names(struct strbuf *sb, const struct pending_save *p)
{
	CLEANUP(vec_release) word_list names = {0};

	if (p->new_name.len)
		vec_push(&names, sb_text(&p->new_name));
	VEC_EACH(changed, &p->changes.files)
		if (is_replaced(p, changed->file))
			vec_push(&names, name_of_file(p->unedited, changed->file));
	sb_add_names(sb, names.at, 3, names.len);
}

/* ---- the offer ---- */

static void add_patch(struct strbuf *sb, const struct pending_save *p)
{
	struct text_stream stream;

	text_stream_open(&stream);
	VEC_EACH(changed, &p->changes.files) {
		const char *path = name_of_file(p->unedited, changed->file);

		if (p->changes.files.len > 1)
			fprintf(stream.out, "--- %s\n", path);
		patch_print_file_hunks(stream.out, source_file(&p->before, changed->file), changed);
	}
	text_stream_close(&stream, sb);
}

static void add_note(struct strbuf *sb, const struct pending_save *p,
                     const struct explorer_model *w)
{
	const struct command_input *s = &p->unedited->subject;

	if (p->plan.len) {
		sb_add(sb, "The cluster is not changed. This is a plan for kafka-reassign-partitions.sh.");
	} else if (p->unkept) {
		sb_addf(sb, "Replacing %s would lose %s, so this writes a new file beside it.",
		        name_of_file(p->unedited, 0), p->unkept);
	} else if (s->imported.manifests) {
		sb_add(sb, "The manifests are not changed. To see which of their lines to change, run: ");
		sb_add_check_command(sb, w->ui);
	} else if (p->kind == SAVED_AS_PLAN) {
		sb_add(sb, "The cluster is not changed. This writes its placement with your edits.");
	} else if (p->kind == SAVED_AS_COPY && is_exercise(s)) {
		sb_add(sb, "The exercise is not changed. This writes your answer to a new file.");
	} else if (p->kind == SAVED_AS_COPY) {
		sb_add(sb, "This writes the whole placement, with your edits, to a new file.");
	} else if (state_position(w->subject.state)) {
		sb_add(sb, "Only your edits are written, not the simulated failures.");
	}
}

static bool is_part_of_name(char c)
{
	return ascii_is_alnum(c) || c == '-' || c == '_';
}

/* Returns whether a patch removes a line that ends with this comment. */
static bool is_old_comment(const char *patch, const char *comment)
{
	const size_t len = strlen(comment);

	for (const char *line = patch; (line = strstr(line, "\n-")); line++) {
		const size_t end = 1 + strcspn(line + 1, "\n");

		if (end > len && !memcmp(line + end - len, comment, len))
			return true;
	}
	return false;
}

/* Returns whether a changed line keeps a comment with this word. The marks of a plan are new. */
static bool is_in_kept_comment(const char *patch, const char *word)
{
	for (const char *line = patch; (line = strstr(line, "\n+")); line++) {
		CLEANUP(free_pointer) char *text = xstrndup(line + 1, strcspn(line + 1, "\n"));
		const char *comment = strstr(text, " #");

		for (const char *at = comment; at && (at = strstr(at + 1, word));)
			if (!is_part_of_name(at[-1]) && !is_part_of_name(at[strlen(word)]) &&
			    is_old_comment(patch, comment))
				return true;
	}
	return false;
}

#define MAX_COMPARED_EDITS 20 /* the last ones; each is looked up in the whole patch */

/* Comments stay as they are, although an edit can make one wrong. */
static void add_outdated_comment(struct save_offer *offer, const struct explorer_model *w)
{
	const struct edit_log *log = ui_edits(w->ui);
	size_t n = edit_group_start(log, log->made);

	for (size_t i = n > MAX_COMPARED_EDITS ? n - MAX_COMPARED_EDITS : 0; i < n; i++) {
		domain_id from = log->all.at[i].from;
		const char *name = from != NO_DOMAIN ? place_name(w->subject.model, from) : NULL;

		if (name && is_in_kept_comment(sb_text(&offer->text), name)) {
			sb_add_phrase(&offer->note, NULL, "%sA comment still mentions {text %s}.",
			              offer->note.len ? "\n" : "", name);
			return;
		}
	}
}

void explorer_offer(void *with, const struct ui *ui, struct save_offer *ret)
{
	const struct explorer_session *s = with;
	CLEANUP(pending_save_release) struct pending_save p = {0};
	CLEANUP(sb_release) struct strbuf names = {0}, why = {0};
	bool ok = prepare_save(&p, s->current, &why) && check_files(&p, ui, &why);

	ret->is_patch = !p.plan.len;
	if (ret->is_patch)
		add_patch(&ret->text, &p);
	else
		sb_add(&ret->text, sb_text(&p.plan));
	add_written_names(&names, &p);
	sb_addf(&ret->title, "%s %s", p.kind == SAVED_IN_PLACE ? "Changes to" : "New file",
	        sb_text(&names));
	if (!ok) {
		sb_addf(&ret->note, "Can't save: %s", sb_text(&why));
		return;
	}
	add_note(&ret->note, &p, s->current);
	add_outdated_comment(ret, s->current);
	sb_addf(&ret->question, "Write %s?", sb_text(&names));
}

/* ---- writing ---- */

static bool report_unwritten(const char *path, struct strbuf *why)
{
	sb_addf(why, "can't write %s: %s. Your edits are kept.", path, strerror(errno));
	return false;
}

static bool prepare_files(const struct pending_save *p, replacements *ret, struct strbuf *why)
{
	VEC_EACH(changed, &p->changes.files) {
		const char *path = name_of_file(p->unedited, changed->file);

		if (is_replaced(p, changed->file) &&
		    !replacements_add(ret, path, sb_text(&changed->text), changed->text.len))
			return report_unwritten(path, why);
	}
	const char *locked = replacements_lock(ret);

	if (locked)
		sb_addf(why, "another program has locked %s. Your edits are kept.", locked);
	return !locked;
}

/* The files are compared after all slow work, just before they are replaced. */
static bool write_files(const struct pending_save *p, const struct ui *ui, struct strbuf *why)
{
	const struct strbuf whole = {p->after.text, p->after.len, 0};
	CLEANUP(replacements_release) replacements files = {0};

	if (!prepare_files(p, &files, why) || !check_files(p, ui, why))
		return false;
	if (p->new_name.len &&
	    !output_file_write_new(sb_text(&p->new_name), p->plan.len ? &p->plan : &whole))
		return report_unwritten(sb_text(&p->new_name), why);
	const char *failed = replacements_commit(&files);

	return !failed || report_unwritten(failed, why);
}

enum save_result save_edits(const struct explorer_model *w, struct strbuf *said,
                            struct strbuf *ret_copy)
{
	CLEANUP(pending_save_release) struct pending_save p = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	if (!prepare_save(&p, w, &why) || !write_files(&p, w->ui, &why)) {
		sb_addf(said, "Not saved: %s", sb_text(&why));
		return SAVE_FAILED;
	}
	sb_add(said, "Wrote ");
	add_written_names(said, &p);
	if (p.plan.len)
		sb_addf(said, ". To apply it: kafka-reassign-partitions.sh --bootstrap-server HOST:PORT "
		              "--execute --reassignment-json-file %s", sb_text(&p.new_name));
	if (p.kind == SAVED_AS_COPY)
		sb_add(ret_copy, sb_text(&p.new_name));
	return p.kind;
}
