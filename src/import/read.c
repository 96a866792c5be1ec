/* read - reads one export: recognizes its outputs, calls their readers, and reports errors. */
#include <stdlib.h>
#include <string.h>

#include "base/merge_conflict.h"
#include "base/messages.h"
#include "base/shell_words.h"
#include "base/text_encoding.h"
#include "import/export_commands_p.h"
#include "import/exports.h"
#include "import/inventory/inventory_p.h"
#include "import/kind_texts_p.h"
#include "import/kinds_p.h"
#include "import/paste/error_lines_p.h"
#include "import/paste/filtered_output_p.h"
#include "import/paste/foreign_texts_p.h"
#include "import/paste/line_prefixes_p.h"
#include "import/paste/pasted_text_p.h"
#include "import/paste/prompts_p.h"
#include "import/paste/sketch.h"
#include "import/paste/usual_pastes_p.h"
#include "import/reader_p.h"
#include "import/recognize_p.h"
#include "import/text/last_line_p.h"

/* State of inventory_read(). */
struct exporting {
	struct reader r;
	struct export *e;
	struct cleaned *clean;
	const char *requested;       /* the requested kind, or NULL */
	bool read;                   /* at least one output was read */
	bool has_skipped;            /* `skipped` is set */
	struct output skipped;       /* the first output that was not read */
	word_list titles; /* of the distinct formats that were read */
	const char *last_system;     /* title of the last output that was read */
};

/* ---- messages ---- */

/* Returns what prints a format: "kafka-topics --describe", or NULL. `relative` can be NULL. */
static const char *printer_of(struct known_format f, const char *relative, struct arena *arena)
{
	const char *key = relative ? arena_printf(arena, "%s %s", relative, f.shape->name) : NULL;
	const char *printer = key ? text_of_kind(f.kind->name, "shapes", key) : NULL;

	return printer ? printer : text_of_kind(f.kind->name, "shapes", f.shape->name);
}

/* Returns a title such as "Kafka, kafka-topics --describe". `relative` can be NULL. */
static char *title_of(struct known_format f, const char *relative, struct arena *arena)
{
	const char *system = title_of_kind(f.kind, relative);
	const char *printer = printer_of(f, relative, arena);

	return arena_printf(arena, "%s%s%s", system ? system : f.kind->name, printer ? ", " : "",
	                    printer ? printer : "");
}

/* ---- the tool that printed an unknown text ---- */

#define MAX_COMMAND_LINES 20u /* lines that can have the command */

/*
 * Returns the kind whose output this is, although it can't be read. It is found by a line in one of
 * its formats, which is returned, too, or by the command line above the output.
 */
static struct known_format find_printer(struct exporting *x)
{
	struct text_lines lines = lines_of((struct slice){x->clean->text, x->clean->len});
	struct line_filter filter;
	const struct kind *found = NULL;

	line_filter_init(&filter);
	for (size_t i = 0; i < MAX_COMMAND_LINES * 10 && lines_next(&lines); i++) {
		struct slice line = slice_trim(lines.now);
		struct format_set formats = formats_of_line(&filter, line, false);
		if (formats.n && formats.all[0].shape->form == FORM_TEXT)
			return formats.all[0];
		for (const struct kind *const *k = export_kinds; !found && i < MAX_COMMAND_LINES && *k; k++)
			found = names_tool((*k)->name, line) ? *k : NULL;
	}
	return (struct known_format){found, NULL};
}

/*
 * Reports which command to run instead, if the tool that printed a text is known. Returns false if
 * it is not.
 */
static bool report_printer(struct exporting *x, struct src_pos pos)
{
	struct diag_list *diags = x->r.inv->diags;
	struct known_format f = x->requested || x->r.inv->options.in_file ? (struct known_format){0} :
	                                                                    find_printer(x);
	const char *why = f.shape && !f.shape->read ?
	                  text_of_kind(f.kind->name, "refused", f.shape->name) : NULL;
	struct diag *d;

	if (!f.kind)
		return false;
	if (why)
		d = diag_error(diags, "FL090", pos, "%s", why);
	else
		d = diag_error(diags, "FL090", pos, "this output of %s is in none of the known formats",
		               text_of_kind(f.kind->name, "title", NULL));
	diag_hint(diags, d, "'faultline import --how %s' shows what to run", f.kind->name);
	return true;
}

/*
 * A placement file can refer to any other file, which can contain secrets. Until that is recognized
 * as an export, messages must not quote from it.
 */
static void report_broken_json(struct exporting *x, const struct output *out)
{
	struct diag_list *diags = x->r.inv->diags;
	struct src_pos pos = locate_text(&x->r.locator, out->where);
	const char *sentence = x->r.inv->options.in_file && !out->truncated && !x->read ?
	                           "this begins as JSON does, and is none" : out->fault;

	if (!out->truncated && !x->read && report_printer(x, pos))
		return;
	struct diag *d = diag_error(diags, out->truncated ? "FL092" : "FL090", pos, "%s", sentence);
	if (out->shell && !x->r.inv->options.in_file)
		diag_hint(diags, d, "in MongoDB's shell, EJSON.stringify(...) prints JSON");
	else
		diag_hint(diags, d,
		          "'faultline import' lists the kinds, 'faultline import --how KIND' what to run");
}

#define LONGEST_FAILURE ((size_t)8 << 10) /* bytes of text that can be only a message */

/*
 * Reports why a command failed if its message is all that was saved. Returns false for other texts.
 */
static bool report_failure(struct exporting *x, struct src_pos pos)
{
	for (size_t i = 0; i + 1 < known_failures_len && x->clean->len < LONGEST_FAILURE; i += 2) {
		const size_t len = strlen(known_failures[i].value);
		size_t at = 0;
		while (at + len <= x->clean->len &&
		       !slice_is_like((struct slice){x->clean->text + at, len}, known_failures[i].value))
			at++;
		if (at + len > x->clean->len)
			continue;
		diag_error(x->r.inv->diags, "FL090", pos, "%s", known_failures[i + 1].value);
		return true;
	}
	return false;
}

/* ---- outputs that only show whether a server is up ---- */

static void read_reply(struct exporting *x, const struct kind *kind, struct slice server)
{
	struct reader r = {.inv = x->r.inv, .kind = kind};
	const struct slice text = {x->clean->text, x->clean->len};

	/* the member would count as not ready, and could then be drained at no cost */
	if (ends_inside_state(&r, unterminated_line(text)))
		report_truncated(&x->r, unterminated_line(text), MSG_KAFKA_LAST_LINE_CUT);
	read_member_reply(&r, arena_strndup(&r.inv->arena, server.at, server.len), text);
}

/*
 * Keeps the answer of a server if the name of the file is that of --how, which has the server.
 * `f.kind` is NULL for an empty file. Returns false for other files.
 */
static bool add_reply(struct exporting *x, struct known_format f, struct src_pos pos)
{
	struct inventory *inv = x->r.inv;
	const struct kind *kind;
	struct slice server = server_of_output(x->e->name, &kind);
	const char *state =
		f.kind ? text_of_kind(f.kind->name, "answers", f.shape->name) : "down";

	if (!server.len || !state || (f.kind && f.kind != kind))
		return false;
	x->e->system = text_of_kind(kind->name, "title", NULL);
	x->e->title = arena_printf(&inv->arena, "%s, %s", x->e->system,
	                           f.kind ? "the state of a server" : "no answer");
	x->e->shape = kind->name;
	vec_push(&inv->work->replies, (struct server_reply){
		.kind = kind, .server = arena_strndup(&inv->arena, server.at, server.len), .pos = pos,
		.refused = f.kind ? text_of_kind(kind->name, "refused", f.shape->name) : NULL,
		.up = !strcmp(state, "up"),
	});
	if (f.kind)
		read_reply(x, kind, server);
	return true;
}

static void report_unknown(struct exporting *x)
{
	struct diag_list *diags = x->r.inv->diags;
	struct slice text = {x->clean->text, x->clean->len};
	struct src_pos pos = locate_text(&x->r.locator, (struct slice){text.at, 0});
	struct diag *d;

	if (!text.len || slice_has_only(text, " \t\r\n[]{}")) { /* JSON can be an empty list */
		bool failed = !text.len || slice_has_only(text, " \t\r\n");
		if (!failed || !add_reply(x, (struct known_format){0}, pos))
			report_empty(x->r.inv, pos, failed);
		return;
	}
	if (report_failure(x, pos) || report_printer(x, pos))
		return;
	if (x->requested)
		d = diag_error(diags, "FL090", pos, MSG_OTHER_EXPORT_KIND, x->requested);
	else
		d = diag_error(diags, "FL090", pos, MSG_UNSUPPORTED_EXPORT);
	diag_hint(diags, d,
	          "'faultline import' lists the kinds, 'faultline import --how KIND' what to run");
}

static void report_bad_json(struct reader *r)
{
	const char *hint = kind_text(r, "json");
	CLEANUP(sb_release) struct strbuf path = {0};

	jr_add_path(r->json, &path);
	struct diag *d = diag_error(r->inv->diags, r->json->truncated ? "FL092" : "FL091",
	                            locate_text(&r->locator, r->json->token), "%s%s%s", r->json->fault,
	                            path.len ? ", in " : "", sb_text(&path));
	if (hint && !r->json->truncated)
		diag_hint(r->inv->diags, d, "%s", hint);
}

/*
 * If a placement file refers to the export, the diagnostic is placed there, because the export was
 * not recognized yet. The position in the export is then part of the message.
 */
static void report_encoding(struct reader *r, const struct export *e, size_t bad)
{
	struct src_pos pos = locate_text(&r->locator, (struct slice){r->locator.text + bad, 1});
	CLEANUP(sb_release) struct strbuf where = {0};
	struct diag *d;

	if (r->inv->options.in_file)
		sb_addf(&where, "line %u, column %u of '%s': ", pos.line, pos.col, e->name);
	if (e->encoding) {
		d = diag_error(r->inv->diags, "FL090", pos, MSG_EXPORT_ENCODING, sb_text(&where),
		               e->encoding);
		diag_hint(r->inv->diags, d,
		          "was text in another encoding appended? Save the file as UTF-8");
		return;
	}
	d = diag_error(r->inv->diags, "FL090", pos, MSG_EXPORT_NOT_UTF8, sb_text(&where),
	               (unsigned char)r->locator.text[bad]);
	diag_hint(r->inv->diags, d, SAVE_AS_UTF8);
}

/* Both versions would be read as one. Returns whether there is a conflict. */
static bool report_conflict(struct reader *r, struct slice text)
{
	const char *marker = merge_conflict_find(text.at, text.len);
	struct diag *d;

	if (!marker)
		return false;
	d = diag_error(r->inv->diags, "FL090",
	               locate_text(&r->locator, (struct slice){marker, CONFLICT_MARKER_LENGTH}),
	               MSG_MERGE_CONFLICT, (int)CONFLICT_MARKER_LENGTH, marker);
	diag_hint(r->inv->diags, d, CONFLICT_ADVICE);
	return true;
}

/* ---- files of other tools ---- */

static bool has_readable_output(const struct cleaned *c)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct outputs all;

	outputs_init(&all, c, &arena);
	for (struct output out; outputs_next(&all, &out);)
		for (size_t i = 0; i < out.formats.n; i++)
			if (!out.formats.all[i].shape->general && out.formats.all[i].shape->read)
				return true;
	return false;
}

/* Both return what a text is, unless it is unknown or has an output that can be read. */
static const struct foreign_text *find_foreign(const struct cleaned *c)
{
	const struct foreign_text *foreign = find_foreign_text((struct slice){c->text, c->len});

	return foreign && !has_readable_output(c) ? foreign : NULL;
}

static const struct usual_paste *find_foreign_paste(const struct cleaned *c)
{
	const struct usual_paste *paste = find_usual_paste((struct slice){c->text, c->len});

	return paste && paste->is_foreign && !has_readable_output(c) ? paste : NULL;
}

static struct diag *report_not_imported(struct exporting *x, const char *what)
{
	struct diag_list *diags = x->r.inv->diags;

	return diag_error(diags, "FL090",
	                  locate_text(&x->r.locator, (struct slice){x->r.locator.text, 0}),
	                  "this is %s, which can't be imported", what);
}

/* Reports a file of another tool, unless the user has named its format. Returns whether it did. */
static bool report_foreign(struct exporting *x)
{
	const struct foreign_text *foreign = x->requested ? NULL : find_foreign(x->clean);
	struct diag_list *diags = x->r.inv->diags;

	if (foreign)
		diag_hint(diags, report_not_imported(x, foreign->what), "%s", foreign->advice);
	return foreign;
}

/* The same with a draft, which quotes the text, so not for a file that a placement refers to. */
static bool report_foreign_paste(struct exporting *x)
{
	struct inventory *inv = x->r.inv;
	const struct usual_paste *paste = x->requested || x->e->topology || inv->options.in_file ?
	                                      NULL :
	                                      find_foreign_paste(x->clean);

	if (paste)
		diag_add_sketch(inv->diags, report_not_imported(x, paste->what), x->clean->text,
		                x->clean->len);
	return paste;
}

/* ---- outputs that can't be read ---- */

/* Returns the most specific formats. More than one means that the text is ambiguous. */
static struct format_set most_specific_formats(const struct format_set *formats)
{
	struct format_set best = {0};
	int highest = 0;

	for (size_t i = 0; i < formats->n; i++) {
		const struct export_shape *shape = formats->all[i].shape;
		int rank = shape->general ? 1 : shape->read ? 3 : 2;
		if (rank > highest)
			best.n = 0;
		if (rank < highest)
			continue;
		highest = rank;
		best.all[best.n++] = formats->all[i];
	}
	return best;
}

static struct known_format format_of(const struct output *out)
{
	struct format_set formats = most_specific_formats(&out->formats);

	return formats.n ? formats.all[0] : (struct known_format){0};
}

/* Returns the beginning of the first line that is not empty, as an empty slice. */
static struct slice first_line(struct slice text)
{
	LINES_EACH(lines, text)
		if (slice_trim(lines.now).len)
			return (struct slice){slice_trim(lines.now).at, 0};
	return (struct slice){text.at, 0};
}

static struct src_pos skipped_pos(struct exporting *x)
{
	const char *text = x->clean->text;

	return locate_text(&x->r.locator, first_line(slice_between(text + x->skipped.from,
	                                                           text + x->skipped.to)));
}

static void report_skipped(struct exporting *x)
{
	static const struct unknown_form unread = {
		.id = "unread",
		.interpretation = INTERPRET_MORE,
		.text = "a part of {file} can't be imported",
		.fix = "replace it as the warning says, or remove it",
		.message = MSG_EXPORT_PART_SKIPPED,
	};
	struct inventory *inv = x->r.inv;
	struct known_format f = format_of(&x->skipped);
	const char *what = "JSON that is in none of the known formats";

	if (f.shape)
		what = arena_printf(&inv->arena, "the output of %s: %s", title_of(f, NULL, &inv->arena),
		                    f.shape->read ? "only the kind that was asked for is read" :
		                                    text_of_kind(f.kind->name, "refused", f.shape->name));
	add_unknown(inv, (struct found_unknown){
		.form = &unread, .file = x->e->name, .detail = what, .value = x->e->name,
		.pos = skipped_pos(x),
	});
}

static void report_refused_output(struct exporting *x, struct known_format f)
{
	struct inventory *inv = x->r.inv;
	const size_t index = inv->diags->all.len;

	report_refused(inv, f.kind, text_of_kind(f.kind->name, "refused", f.shape->name),
	               skipped_pos(x));
	if (index < inv->diags->all.len && !inv->options.in_file)
		diag_add_sketch(inv->diags, inv->diags->all.at[index], x->clean->text, x->clean->len);
}

static void report_unread(struct exporting *x)
{
	struct known_format f = format_of(&x->skipped);

	if (x->has_skipped && x->skipped.fault)
		report_broken_json(x, &x->skipped);
	else if (x->has_skipped && x->read)
		report_skipped(x);
	else if (x->has_skipped && f.shape && !f.shape->read && !x->requested) {
		if (!add_reply(x, f, skipped_pos(x)))
			report_refused_output(x, f);
	}
	else if (!x->read)
		report_unknown(x);
}

/* ---- reading ---- */

static void add_export_title(struct exporting *x, struct known_format f)
{
	struct inventory *inv = x->r.inv;
	const char *printer = printer_of(f, x->r.relative, &inv->arena);
	const char *system = title_of_kind(f.kind, x->r.relative);
	bool again = x->last_system == system && printer;
	const char *title = title_of(f, x->r.relative, &inv->arena);

	if (!x->e->title) {
		x->e->system = system ? system : f.kind->name;
		x->e->shape = arena_printf(&inv->arena, "%s:%s", f.kind->name, f.shape->name);
		x->e->title = title;
	} else if (!word_list_has(&x->titles, title)) {
		x->e->title = arena_printf(&inv->arena, "%s and %s", x->e->title, again ? printer : title);
	}
	word_list_add_once(&x->titles, title);
	x->last_system = system;
}

static uint32_t bit_of_kind(const struct kind *kind)
{
	uint32_t bit = 1;

	for (const struct kind *const *k = export_kinds; *k != kind; k++)
		bit <<= 1;
	return bit;
}

/* Prepares the reader for an output, and records the output as read. */
static void begin_output(struct exporting *x, struct known_format f, struct slice text,
                         struct jr *json)
{
	struct reader *r = &x->r;

	if (r->kind != f.kind)
		r->server = server_of_kind_output(r->file, f.kind);
	r->kind = f.kind;
	r->shape = f.shape;
	r->text = text;
	r->unnamed = r->relative = NULL;
	r->json = json;
	jr_init(json, text, &r->inv->arena);
	json->shell = kind_text(r, "json");
	r->source = (uint16_t)r->inv->work->sources.len;
	vec_push(&r->inv->work->sources, (struct read_output){
		.kind = f.kind, .shape = f.shape, .locator = r->locator, .topology = r->topology,
		.kind_bit = bit_of_kind(f.kind), .file = r->file,
	});
	x->read = true;
}

static bool is_requested_format(const char *wanted, struct known_format f)
{
	size_t len = strlen(f.kind->name);

	return !wanted || (!strncmp(wanted, f.kind->name, len) &&
	                   (!wanted[len] || !strcmp(wanted + len, ":") ||
	                    (wanted[len] == ':' && !strcmp(wanted + len + 1, f.shape->name))));
}

/*
 * Returns the format of a name such as "kafka:describe". Only a user who imports a file can force a
 * format for text without marks. A placement file that refers to another file can't.
 */
static struct known_format requested_format(const struct exporting *x, bool json)
{
	bool named = x->requested && strchr(x->requested, ':') && !x->r.inv->options.in_file;

	for (const struct kind *const *k = export_kinds; named && *k; k++) {
		for (const struct export_shape *s = (*k)->shapes; s->name; s++) {
			struct known_format f = {*k, s};
			if (s->read && json == (s->form == FORM_JSON) && is_requested_format(x->requested, f))
				return f;
		}
	}
	return (struct known_format){0};
}

/* Returns the formats of an output that match the requested kind, if any. */
static struct format_set requested_formats(const struct exporting *x, const struct output *out)
{
	struct format_set formats = {0};
	struct known_format named = {0};

	if (out->json && !out->fault)
		named = requested_format(x, true);
	for (size_t i = 0; i < out->formats.n; i++)
		if (is_requested_format(x->requested, out->formats.all[i]))
			formats.all[formats.n++] = out->formats.all[i];
	if (!formats.n && named.shape)
		formats.all[formats.n++] = named;
	return most_specific_formats(&formats);
}

/* Finds the next output. If none was read, it is all text, in the format that --from names. */
static bool recognize_output(struct exporting *x, struct outputs *all, struct output *ret)
{
	if (outputs_next(all, ret))
		return true;
	struct known_format named = x->read ? (struct known_format){0} : requested_format(x, false);
	*ret = (struct output){.formats = {{named}, 1}, .to = x->clean->len};
	x->has_skipped &= !named.shape;
	return named.shape;
}

static void read_outputs(struct exporting *x);

/* Converts YAML to JSON, whose values are in the same lines, and reads that. */
static void read_yaml(struct exporting *x, struct known_format f, struct slice text)
{
	struct reader *r = &x->r;
	uint32_t first = locate_text(&r->locator, text).line;
	struct yaml_meaning m;

	r->inv->options.yaml(text.at, text.len, &m);
	if (m.fault) {
		m.pos.line += first - 1;
		m.pos.file = r->locator.file;
		diag_error(r->inv->diags, "FL091", m.pos, "%s", m.fault);
		free(m.fault);
		return;
	}
	struct exporting meaning = *x;
	meaning.clean = arena_copy(&r->inv->arena, &(struct cleaned){
		.given_len = m.len, .text = m.json, .len = m.len, .own = m.json,
	}, sizeof(*meaning.clean));
	vec_push(&r->inv->work->cleaned, meaning.clean);
	meaning.requested = x->requested && !strchr(x->requested, ':') ? x->requested : f.kind->name;
	meaning.r.locator = new_text_locator((struct slice){m.json, m.len}, r->locator.file);
	meaning.r.locator.line = first;
	meaning.r.endless = true;
	meaning.has_skipped = false;
	read_outputs(&meaning);
	meaning.requested = x->requested;
	report_unread(&meaning);
	x->read = meaning.read;
	x->titles = meaning.titles;
}

/* Reports that a text has the marks of several formats. */
static void report_ambiguous(struct reader *r, const struct format_set *formats, struct slice text)
{
	const struct known_format *a = &formats->all[0], *b = &formats->all[1];
	struct diag_list *diags = r->inv->diags;
	struct diag *d = diag_error(diags, "FL090", locate_text(&r->locator, text),
	                            MSG_AMBIGUOUS_EXPORT, a->kind->name, a->shape->name, b->kind->name,
	                            b->shape->name);

	diag_hint(diags, d, "say which: %s%s:%s", r->inv->options.in_file ? "kind: " : "--from ",
	          a->kind->name, a->shape->name);
}

/*
 * Calls the reader of a format for an output. `json` is its parser, if it needs one. After JSON,
 * moves `all` to the end of the value.
 */
static void call_reader(struct exporting *x, struct known_format f, struct slice text,
                        struct jr *json, struct outputs *all)
{
	struct reader *r = &x->r;
	uint64_t mentions = r->inv->work->mentions + r->inv->replicas.len;

	begin_output(x, f, text, json);
	f.shape->read(r);
	add_export_title(x, f);
	if (f.shape->form == FORM_JSON) {
		while (!json->done && !json->fault) /* skip what the reader didn't read */
			jr_next(json);
		if (json->fault)
			report_bad_json(r);
		all->at = (size_t)(json->at - x->clean->text);
		text = slice_between(text.at, json->at);
	}
	check_required_fields(r, text);
	struct read_output *o = &r->inv->work->sources.at[r->source];
	o->text = text;
	o->relative = r->relative;
	o->pos = locate_text(&r->locator, first_line(text));
	o->unread = f.shape->form == FORM_TEXT &&
	            mentions == r->inv->work->mentions + r->inv->replicas.len &&
	            !text_of_kind(f.kind->name, "without", f.shape->name);
}

static void read_outputs(struct exporting *x)
{
	struct reader *r = &x->r;
	size_t errors = r->inv->diags->errors, first = r->inv->work->sources.len;
	bool has_yaml = false;
	const char *previous_end = x->clean->text;
	struct outputs all;
	struct jr json;

	outputs_init(&all, x->clean, &r->inv->arena);
	for (struct output out; r->inv->diags->errors == errors && recognize_output(x, &all, &out);) {
		struct format_set formats = requested_formats(x, &out);
		struct known_format f = formats.all[0];
		struct slice text = slice_between(x->clean->text + out.from, x->clean->text + out.to);
		const size_t sources = r->inv->work->sources.len, shards = r->inv->shards.len;

		r->locator.text = x->clean->text;
		r->locator.end = x->clean->text + x->clean->len;
		r->locator.cleaned = x->clean;
		r->locator.indent = out.indent;
		if (formats.n > 1) {
			report_ambiguous(r, &formats, text);
		} else if (f.shape && f.shape->form == FORM_YAML && r->inv->options.yaml) {
			read_yaml(x, f, text);
			has_yaml = true;
		} else if (f.shape && f.shape->read) {
			call_reader(x, f, text, &json, &all);
		} else if (!x->has_skipped) {
			x->skipped = out;
			x->has_skipped = true;
		}
		if (sources < r->inv->work->sources.len && previous_end <= text.at)
			suspect_filtered_output(r, slice_between(previous_end, text.at), text,
			                        shards < r->inv->shards.len);
		previous_end = x->clean->text + all.at;
	}
	if (!has_yaml && first < r->inv->work->sources.len) /* YAML is read from another text */
		suspect_error_lines(r, (struct slice){x->clean->text, x->clean->len}, first);
	if (!has_yaml && first < r->inv->work->sources.len && r->shape->form == FORM_TEXT)
		inspect_last_line(r);
}

#define LARGE_EXPORT ((size_t)4 << 20) /* bytes */
#define MAX_RESERVED_FOR ((size_t)128 << 20)

/*
 * Reserves memory for the shards and replicas of a large text, because growing these arrays would
 * copy many megabytes each time. Assumes 32 bytes of text for each shard, and 12 for each replica.
 * Unused memory costs only address space.
 */
static void reserve_shards(struct inventory *inv, size_t len)
{
	if (len < LARGE_EXPORT || inv->shards.cap || inv->replicas.cap)
		return;
	len = len < MAX_RESERVED_FOR ? len : MAX_RESERVED_FOR;
	vec_reserve_large(&inv->shards, len / 32);
	vec_reserve_large(&inv->replicas, len / 12);
}

/* Removes everything from a text that was added to it: see clean.c and line_prefixes.c. */
static bool clean_all(struct cleaned *c, struct slice text, size_t *ret_bad)
{
	struct line_filter filter;
	const char *zero = memchr(text.at, '\0', MIN(text.len, (size_t)2)); /* as in UTF-16 */

	if (zero) {
		*c = (struct cleaned){0};
		*ret_bad = (size_t)(zero - text.at);
		return false;
	}
	if (!clean_text(c, text.at, text.len, ret_bad))
		return false;
	line_filter_init(&filter);
	remove_prefixes(c, &filter);
	return true;
}

/* Hosts can be the same only if these hashes are equal: see can_be_same_host(). */
static uint64_t host_hash(const char *host)
{
	return slice_hash((struct slice){host, is_address(host) ? strlen(host) : strcspn(host, ".")});
}

/* Counts the machines from `first` on, without the known hosts of earlier ones. */
static size_t count_new_hosts(const struct inventory *inv, size_t first)
{
	CLEANUP(table_release) struct table hosts = {0};
	size_t n = 0;

	for (size_t i = 0; i < first && first < inv->machines.len; i++)
		if (inv->machines.at[i].host)
			table_add(&hosts, host_hash(inv->machines.at[i].host), (uint32_t)i);
	for (size_t i = first; i < inv->machines.len; i++) {
		const struct found_machine *m = &inv->machines.at[i];
		bool known = false;
		int tries = 0; /* bounds the time if many names begin with the same word */

		TABLE_EACH(at, &hosts, host_hash(m->name)) {
			known |= !m->host &&
			         can_be_same_host(m->name, inv->machines.at[table_value(&hosts, at)].host);
			if (known || ++tries == 100)
				break;
		}
		n += !known;
	}
	return n;
}

bool inventory_read(struct inventory *inv, struct export *e)
{
	struct exporting x = {
		.r = {.inv = inv, .file = e->name, .topology = e->topology}, .e = e, .requested = e->kind,
	};
	size_t errors = inv->diags->errors, shards = inv->shards.len, copies = inv->replicas.len,
	       machines = inv->machines.len;
	size_t mark = slice_begins((struct slice){e->text, e->len}, "\xef\xbb\xbf") ? 3 : 0, bad;
	struct slice text = {e->text + mark, e->len - mark}; /* without a byte order mark */

	x.clean = arena_alloc(&inv->arena, sizeof(*x.clean));
	vec_push(&inv->work->cleaned, x.clean);
	x.r.locator = new_text_locator(text, e->file);
	if (!clean_all(x.clean, text, &bad)) {
		report_encoding(&x.r, e, bad);
		return false;
	}
	if (report_conflict(&x.r, text) || report_foreign(&x) || report_foreign_paste(&x))
		return false;
	if (!e->topology)
		reserve_shards(inv, e->len);
	read_outputs(&x);
	if (inv->diags->errors == errors)
		report_unread(&x);
	vec_free(&x.titles);
	if (e->topology) { /* only the machines are used */
		inv->shards.len = shards;
		inv->replicas.len = copies;
		if (inv->work->replicas_unordered)
			inv->work->replica_shards.len = copies;
	}
	e->shards = inv->shards.len - shards;
	e->machines = e->shards ? inv->machines.len - machines : count_new_hosts(inv, machines);
	return inv->diags->errors == errors;
}

/* ---- recognizing a text ---- */

bool export_is_known(const char *text, size_t len)
{
	CLEANUP(arena_release) struct arena arena = {0};
	struct cleaned c;
	struct outputs all;
	struct output out;
	bool known = false;
	size_t bad;

	bool valid = clean_all(&c, (struct slice){text, len}, &bad) && !find_foreign(&c);
	outputs_init(&all, &c, &arena);
	while (valid && !known && outputs_next(&all, &out))
		known = out.formats.n && out.formats.all[0].shape->form != FORM_YAML;
	known = known || (valid && find_foreign_paste(&c));
	clean_release(&c);
	return known;
}

bool export_is_usable(const char *text, size_t len)
{
	CLEANUP(diag_release) struct diag_list diags = {0};
	CLEANUP(inventory_release) struct inventory inv;

	inventory_init(&inv, &(struct import_options){0}, &diags);
	return inventory_read(&inv, &(struct export){.name = "", .text = text, .len = len});
}

const struct foreign_text *export_foreign_text(const char *text, size_t len)
{
	return find_foreign_text((struct slice){text, len});
}

bool export_has_command(const char *text, size_t len)
{
	struct text_lines lines = lines_of((struct slice){text, len});
	bool has = false;

	for (size_t i = 0; !has && i < MAX_COMMAND_LINES && lines_next(&lines); i++) {
		struct slice line = slice_trim(lines.now);
		for (const struct kind *const *k = export_kinds; line.len && !has && *k; k++)
			has = names_tool((*k)->name, line) && is_session_line(line);
	}
	return has;
}
