/* suggest_formats - prints suggested moves in the format that the user chose */
#include "cmd/suggest/suggest_formats.h"

#include <string.h>

#include "advice/new_leaders.h"
#include "base/path.h"
#include "base/shell_words.h"
#include "cmd/suggest/suggest_report.h"
#include "output/log/log_report.h"
#include "output/suggest/patch.h"
#include "output/suggest/reassignment.h"
#include "words/advice_words.h"

/* Prints each reason once, with the number of shards and the name of the first one. */
static void report_skipped_shards(const struct suggest_output *s,
                                  const struct unwritten_moves *left, size_t nleft)
{
	CLEANUP(vec_release) word_list told = {0};

	ARRAY_EACH(first, left, nleft) {
		const char *name = str_text(s->model->strings, s->model->shards[first->shard].name);
		size_t n = 0;

		if (word_list_has(&told, first->why))
			continue;
		vec_push(&told, first->why);
		ARRAY_EACH(other, left, nleft)
			n += !strcmp(other->why, first->why);
		if (n == 1)
			s->note("1 shard skipped, '%s': %s", name, first->why);
		else
			s->note("%zu shards skipped, first '%s': %s", n, name, first->why);
	}
}

/* Prints what the text says besides the moves. */
static void print_notes(const struct suggest_output *s, const struct suggest_report *r)
{
	CLEANUP(sb_release) struct strbuf lines = {0};

	sb_add_suggest_notes(&lines, r);
	for (char *rest = lines.text; lines.len && *rest;)
		s->note("%s", strsep(&rest, "\n"));
}

static void list_moves(const struct suggest_output *s, const struct suggest_report *r,
                       move_list *ret)
{
	for (size_t i = 0; i < r->facts.suggestions->shards.len; i++)
		for (uint32_t k = 0; k < r->facts.suggestions->shards.at[i].nmoves; k++)
			vec_push(ret, r->facts.suggestions->shards.at[i].moves[k]);
	print_notes(s, r);
}

/* Writes the moves again if they replace a leader, so that the survivor comes first. */
static void list_new_leaders_first(const struct suggest_output *s, const struct leader_question *q,
                                   struct arena *arena, planned_lines *lines, move_list *moves,
                                   struct rewritten *ret)
{
	const struct model_change all = new_leaders_list_first(arena, q, lines);

	if (all.nedits == q->all.nedits)
		return;
	ARRAY_EACH(edit, all.edits + q->all.nedits, all.nedits - q->all.nedits)
		vec_push(moves, (struct replica_move){edit->shard, edit->replica, edit->from, edit->to});
	rewritten_release(ret);
	rewrite_moves(s->source, s->model, moves->at, moves->len, ret);
}

static void mark_written_moves(const struct suggest_output *s, const struct suggest_report *r,
                               move_list *moves, struct rewritten *ret)
{
	const struct suggest_facts *f = &r->facts;
	CLEANUP(step_numbers_release) struct step_numbers numbers = {.last = r->last_mark};
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) edit_list written = {0};
	CLEANUP(vec_release) planned_lines lines = {0};
	const struct model_text text = rewrite_text_of_model(s->source);

	suggest_list_edits(s->model, f->suggestions, NO_SERVICE, &written);
	VEC_KEEP(edit, &written, !rewritten_skips_shard(ret, edit->shard));
	struct advice plan = suggest_advice_of_moves(&arena, s->model, f->suggestions);

	plan.change = (struct model_change){written.at, .nedits = written.len};
	advice_list_planned_lines(&arena, &plan, &lines);
	suggest_number_plan(f, &numbers);
	step_numbers_look_up(&numbers, lines.at, lines.len);
	const struct leader_question q = {s->model, &text, plan.change, plan.change,
	                                  .start = analysis_start(f->analysis)};

	list_new_leaders_first(s, &q, &arena, &lines, moves, ret);
	const char *why_not = rewritten_mark_plan(ret, s->source, s->model, &lines);

	if (why_not)
		s->note("nothing marks these moves as a plan: %s", why_not);
}

static void rewrite_suggested(const struct suggest_output *s, const struct suggest_report *r,
                              struct rewritten *ret)
{
	CLEANUP(vec_release) move_list moves = {0};

	list_moves(s, r, &moves);
	rewrite_moves(s->source, s->model, moves.at, moves.len, ret);
	if (!r->facts.suggestions->of_leaders) /* no replica moves then */
		mark_written_moves(s, r, &moves, ret);
	report_skipped_shards(s, ret->skipped.at, ret->skipped.len);
}

static void print_moved_file(const struct suggest_output *s, const struct suggest_report *r)
{
	CLEANUP(rewritten_release) struct rewritten changed = {0};

	rewrite_suggested(s, r, &changed);
	/* the output has only the main file */
	for (size_t i = 0; i < changed.files.len; i++)
		if (changed.files.at[i].file)
			s->note("%s also changes; use --format patch to get all files",
			        source_file(s->source, changed.files.at[i].file)->name);
	patch_print_yaml(s->out, s->source, &changed);
}

/* Prints a note with the command that applies a patch in another directory. */
static void note_patch_folder(const struct suggest_output *s, const char *folder)
{
	CLEANUP(free_pointer) char *common = path_real(".");
	CLEANUP(sb_release) struct strbuf path = {0}, command = {0};

	/* the path from the working directory */
	while (common && strcmp(common, folder) != 0 && !path_relative_to(folder, common)) {
		char *slash = strrchr(common, '/');

		slash[slash == common] = '\0';
		sb_add(&path, path.len ? "/.." : "..");
	}
	const char *below = common ? path_relative_to(folder, common) : folder;
	if (below)
		sb_addf(&path, "%s%s", path.len ? "/" : "", below);
	sb_add_command(&command, "git -C", sb_text(&path), "");
	s->note("the patch changes files outside this directory; apply it with: %s apply",
	        sb_text(&command));
}

static void print_moves_patch(const struct suggest_output *s, const struct suggest_report *r)
{
	CLEANUP(rewritten_release) struct rewritten changed = {0};

	rewrite_suggested(s, r, &changed);
	for (size_t i = 0; i < changed.files.len; i++) {
		const struct source *file = source_file(s->source, changed.files.at[i].file);

		if (file->encoding)
			s->note("%s is %s: save it as UTF-8 before you apply the patch", file->name,
			        file->encoding);
	}
	CLEANUP(free_pointer) char *folder = patch_print_moves(s->out, s->source, &changed);
	if (folder)
		note_patch_folder(s, folder);
}

void suggest_print_as(const struct suggest_output *s, const struct suggest_report *r)
{
	CLEANUP(vec_release) unwritten_list left = {0};
	CLEANUP(vec_release) move_list moves = {0};

	switch (s->format) {
	case SUGGEST_TEXT: suggest_print(s->out, FORMAT_TEXT, r); break;
	case SUGGEST_JSON: suggest_print(s->out, FORMAT_JSON, r); break;
	case SUGGEST_YAML: print_moved_file(s, r); break;
	case SUGGEST_PATCH: print_moves_patch(s, r); break;
	case SUGGEST_KAFKA:
		list_moves(s, r, &moves);
		reassignment_print_moves(s->out, engine_model(analysis_engine(r->facts.analysis)), moves.at,
		                         moves.len, &left);
		report_skipped_shards(s, left.at, left.len);
		break;
	case SUGGEST_CSV:
		print_notes(s, r);
		suggest_print(s->out, FORMAT_CSV, r);
	}
}
