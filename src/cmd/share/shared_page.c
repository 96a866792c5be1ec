/* shared_page - the web page that `faultline share` writes, with the packed placement */
#include "cmd/share/shared_page.h"

#include <inttypes.h>
#include <string.h>

#include "base/escapes.h"
#include "base/path.h"
#include "base/prose.h"
#include "base/text.h"
#include "check/rule_list.h"
#include "cmd/share/neutral_names.h"
#include "cmd/share/neutral_text.h"
#include "input/command_input.h"
#include "input/lessons.h"
#include "input/manifest_nodes.h"
#include "input/settings/suppressed_findings.h"
#include "io/exit_status.h"
#include "web/shared_file.h"
#include "yaml/ignore_comments.h"

/* The template, made at build time. Empty if the tools for it were missing. */
extern const char embedded_page[];

bool shared_page_is_built(void)
{
	return *embedded_page;
}

/* ---- what the page contains ---- */

void sb_add_shared_contents(struct strbuf *sb, const struct command_input *s,
                            const struct share_options *set)
{
	const struct model *m = s->model;
	bool comments = false;

	if (set->rename) {
		sb_add(sb, "neutral names, and no texts of the file");
		return;
	}
	const struct own_texts own = neutral_names_find_own_texts(m);
	ARRAY_EACH(scenario, m->scenarios, m->nscenarios)
		for (uint32_t i = 0; i < scenario->nsteps; i++)
			comments |= scenario->says && scenario->says[i];
	enum { NAMES, TEXTS, LISTS };
	const struct { int list; bool has; const char *what; } all[] = {
		{NAMES, true, "domains"}, {NAMES, true, "services"}, {NAMES, true, "shards"},
		{NAMES, m->nscenarios, "scenarios"}, {NAMES, own.names, "systems"},
		{NAMES, own.parameters, "parameters"}, {NAMES, true, "files"},
		{TEXTS, *m->title && !set->title, "the title"}, {TEXTS, *m->about, "the description"},
		{TEXTS, comments, "the texts of scenarios"}, {TEXTS, m->nlesson, "the lesson"},
		{TEXTS, own.commands, "the commands of systems"},
		{TEXTS, own.texts, "what systems say about repairs and dependencies"},
	};
	const char *words[LISTS][COUNT_OF(all)];
	size_t n[LISTS] = {0};

	for (size_t i = 0; i < COUNT_OF(all); i++)
		if (all[i].has)
			words[all[i].list][n[all[i].list]++] = all[i].what;
	sb_add(sb, "the names of ");
	sb_add_list(sb, words[NAMES], n[NAMES], "and");
	sb_add(sb, n[TEXTS] ? "; also " : "");
	sb_add_list(sb, words[TEXTS], n[TEXTS], "and");
}

/* ---- suppressed findings ---- */

/* Keeps the codes of comments that have an effect, and no other text of them. */
static void add_ignored_lines(const struct source *source, struct arena *arena,
                              ignore_comment_list *ret)
{
	static const char between[] = ", \t";
	CLEANUP(vec_release) ignore_comment_list all = {0};

	ignore_comments_find(source, arena, &all);
	for (size_t i = 0; i < all.len; i++) {
		struct ignore_comment c = all.at[i];
		const struct rule *rule;

		for (size_t len; !c.whole_file && *c.reason; c.codes += len) {
			c.codes += strspn(c.codes, between);
			len = strcspn(c.codes, between);
			rule = len ? rule_by_code(arena_strndup(arena, c.codes, len)) : NULL;
			if (!rule)
				break;
			vec_push(ret, c);
			ret->at[ret->len - 1].codes = rule->code;
		}
	}
}

static uint64_t code_key(uint16_t file, const char *code)
{
	return hash_pair(file, (uint32_t)(rule_by_code(code) - rules));
}

/*
 * Adds the codes that are suppressed in whole files, by comments or settings: those whose finding
 * is removed.
 */
static void add_ignored_files(const struct source *source, ignore_comment_list *ret)
{
	CLEANUP(diag_release) struct diag_list findings = {0};
	CLEANUP(table_release) struct table kept = {0};

	for (uint16_t file = 0; file < source_nfiles(source); file++)
		for (const struct rule *r = rules; r->code; r++)
			diag_add(&findings, r->code, r->severity, (struct src_pos){.file = file}, "-");
	suppressed_findings_remove(source, 0, *source->name != '<', &findings);
	for (size_t i = 0; i < findings.all.len; i++)
		if (!findings.all.at[i]->pos.line) /* others are about comments */
			table_add(&kept, code_key(findings.all.at[i]->pos.file, findings.all.at[i]->code), 0);
	for (uint16_t file = 0; file < source_nfiles(source); file++)
		for (const struct rule *r = rules; r->code; r++)
			if (table_first(&kept, code_key(file, r->code)) == TABLE_END)
				vec_push(ret, (struct ignore_comment){.pos = {.file = file}, .whole_file = true,
				                                      .codes = r->code, .reason = "-"});
}

/* ---- the data of the page ---- */

/* Returns the text of an option on a single line and without control characters. */
static const char *clean_option(const struct command_input *s, const struct input_request *in,
                                const struct model *renamed, const char *text, struct arena *arena)
{
	struct strbuf named = {0}, clean = {0};

	if (!text || !*text)
		return NULL;
	if (renamed)
		sb_add_neutral_text(&named, s->model, renamed, &s->source, &s->imported,
		                    manifest_nodes_is_file(in->input.nodes) ? in->input.nodes : NULL, text);
	else
		sb_add(&named, text);
	for (char *at = named.text; (at = strpbrk(at, "\t\r\n"));)
		*at = ' ';
	sb_add_clean(&clean, sb_text(&named), named.len);
	sb_release(&named);
	return sb_to_arena(&clean, arena);
}

/* The notes view of the explorer shows the message again, and what the page contains. */
static const char *notes(const struct command_input *s, const struct share_options *set,
                         const struct shared_file *file, struct arena *arena)
{
	struct strbuf sb = {0};

	if (file->say)
		sb_addf(&sb, "%s\n\n", file->say);
	if (*file->model->about)
		sb_addf(&sb, "%s\n\n", file->model->about);
	if (!shared_page_has_builtin(s)) {
		sb_add(&sb, "This page contains ");
		sb_add_shared_contents(&sb, s, set);
		sb_add(&sb, ".");
	}
	return sb_to_arena(&sb, arena);
}

/* Returns the title that the explorer shows. */
static const char *add_file_to_page(struct packer *p, const struct command_input *s,
                                    const struct input_request *in, const struct share_options *set,
                                    struct arena *arena)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	struct model *renamed = set->rename ? neutral_names_copy_model(s->model) : NULL;
	struct model m = renamed ? *renamed : *s->model;
	const char *title = clean_option(s, in, renamed, set->title, arena);
	struct shared_file file = {
		.name = *s->source.name == '<' ? s->source.name : path_file_name(s->source.name),
		.say = clean_option(s, in, renamed, set->say, arena),
		.lesson = set->lesson,
		.model = &m,
		.steps = s->steps.at,
		.nsteps = (uint32_t)s->steps.len,
	};

	/* the folders of the author's computer don't belong in the page */
	m.files = arena_copy(arena, m.files, m.nfiles * sizeof(*m.files));
	for (uint32_t i = 0; i < m.nfiles; i++)
		m.files[i] = *m.files[i] == '<' ? m.files[i] : path_file_name(m.files[i]);
	if (renamed && !shared_page_has_builtin(s))
		file.name = "placement.yaml";
	file.title = m.title = title ? title : m.title;
	m.about = notes(s, set, &file, arena);
	add_ignored_lines(&s->source, arena, &file.ignored);
	add_ignored_files(&s->source, &file.ignored);
	pack_shared_file(&(struct packer){.out = &text}, &file);
	pack_number(p, (int64_t)text.len);
	sb_addn(p->out, sb_text(&text), text.len);
	vec_free(&file.ignored);
	model_free(renamed);
	return *file.title ? file.title : file.name;
}

/* After a built-in lesson, adds those that follow it. */
const char *sb_add_shared_data(struct strbuf *sb, const struct command_input *s,
                               const struct input_request *in, const struct share_options *set,
                               struct arena *arena)
{
	const struct embedded *lesson = set->rename ? NULL : lesson_of_source(s->source.name);
	struct share_options plain = *set;
	struct packer p = {.out = sb};
	size_t n = 1;

	plain.title = plain.say = NULL;
	for (const struct embedded *e = lesson_after(lesson); e; e = lesson_after(e))
		n++;
	pack_characters(&p, NULL);
	pack_number(&p, (int64_t)n);
	const char *title = add_file_to_page(&p, s, in, set, arena);
	for (const struct embedded *e = lesson_after(lesson); e; e = lesson_after(e)) {
		CLEANUP(command_input_release) struct command_input next = {.out = s->out};

		if (lessons_open_builtin(&next, in, e) == EXIT_OK)
			add_file_to_page(&p, &next, in, &plain, arena);
	}
	return title;
}

/* ---- HTML ---- */

/* 32-bit FNV-1a, as in web/page/page.js */
static uint32_t checksum_of(const struct strbuf *data)
{
	uint32_t sum = 0x811c9dc5;

	for (size_t i = 0; i < data->len; i++)
		sum = (sum ^ (unsigned char)data->text[i]) * 0x01000193;
	return sum;
}

/* Fills in the placeholders of the template: @TITLE@, @CONTENTS@, @FILE@ and @CHECKSUM@. */
void sb_add_shared_page(struct strbuf *sb, const struct command_input *s,
                        const struct input_request *in, const struct share_options *set)
{
	CLEANUP(sb_release) struct strbuf title = {0}, contents = {0}, data = {0}, file = {0},
	                                  checksum = {0};
	const struct { const char *name; const struct strbuf *text; } placeholders[] = {
		{"@TITLE@", &title}, {"@CONTENTS@", &contents}, {"@FILE@", &file},
		{"@CHECKSUM@", &checksum},
	};
	CLEANUP(arena_release) struct arena arena = {0};
	const char *at = embedded_page, *next;

	sb_add_xml(&title, sb_add_shared_data(&data, s, in, set, &arena));
	sb_add_shared_contents(&contents, s, set);
	sb_add_base64(&file, sb_text(&data), data.len);
	sb_addf(&checksum, "%08" PRIx32, checksum_of(&data));
	for (; (next = strchr(at, '@')); at = next) {
		const char *text = "@", *name = text;

		ARRAY_EACH(p, placeholders, COUNT_OF(placeholders))
			if (!strncmp(next, p->name, strlen(p->name))) {
				name = p->name;
				text = sb_text(p->text);
			}
		sb_addn(sb, at, (size_t)(next - at));
		sb_add(sb, text);
		next += strlen(name);
	}
	sb_add(sb, at);
}
