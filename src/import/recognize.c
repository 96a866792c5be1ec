/* recognize - finds the formats of a text by marks in its lines, and those of JSON by its paths. */
#include "import/recognize_p.h"

#include <string.h>

#include "import/kinds_p.h"
#include "import/reader_p.h"
#include "import/text_table_p.h"

/* after one format was found, look for others in so many bytes */
#define JSON_AFTER_FIRST_MATCH ((size_t)4 << 10)
#define MAX_JSON_BEFORE_MATCH ((size_t)16 << 20) /* give up if there is no mark in so many bytes */
#define MAX_LINE_READ ((size_t)64 << 10) /* bytes of a line, because it can be all of a JSON text */
#define MAX_MARK_WORDS 8                /* of a JSON mark */

static void add_format(struct format_set *formats, const struct kind *kind,
                       const struct export_shape *shape)
{
	for (size_t i = 0; i < formats->n; i++)
		if (formats->all[i].shape == shape)
			return;
	if (formats->n < MAX_FORMATS)
		formats->all[formats->n++] = (struct known_format){kind, shape};
}

/* ---- choosing between formats ---- */

struct format_set common_formats(const struct format_set *a, const struct format_set *b)
{
	struct format_set both = {0};

	for (size_t i = 0; i < a->n; i++)
		for (size_t k = 0; k < b->n; k++)
			if (a->all[i].shape == b->all[k].shape)
				add_format(&both, a->all[i].kind, a->all[i].shape);
	return both;
}

/* ---- text ---- */

/*
 * Returns whether the text after a word makes it a part of a longer name, or the key of a setting.
 */
static bool continues_as_setting(struct slice after)
{
	const struct slice rest = slice_trim_start(after);

	return slice_begins(after, "_") || slice_begins(after, ":") || slice_begins(rest, "=");
}

/* Returns whether all parts of a mark such as "Topic:*Isr:" are in the line, in this order. */
static bool line_has_mark(struct slice line, const char *mark)
{
	bool begins = *mark == '^';
	const bool is_one_word = begins && !strpbrk(mark, "* ") &&
	                         ascii_is_letter(mark[strlen(mark) - 1]);

	for (mark += begins; *mark; mark += *mark == '*') {
		size_t len = strcspn(mark, "*");
		const char *at = slice_find_part(line, (struct slice){mark, len});
		if (!at || (begins && at != line.at))
			return false;
		begins = false;
		line = slice_between(at + len, line.at + line.len);
		mark += len;
	}
	return !is_one_word || !continues_as_setting(line);
}

static bool has_mark(struct slice line, const struct export_shape *shape)
{
	for (size_t i = 0; i < MAX_MARKS && shape->marks[i]; i++)
		if (line_has_mark(line, shape->marks[i]))
			return true;
	return false;
}

/* ---- a filter for lines without marks ---- */

#define WINDOW 5u /* number of characters; each mark has a part that is at least as long */

static void add_to_filter(uint64_t *bits, uint64_t value)
{
	size_t bit = (size_t)(value * 0x9e3779b97f4a7c15u >> 48);

	bits[bit / 64] |= (uint64_t)1 << bit % 64;
}

static bool is_in_filter(const uint64_t *bits, uint64_t value)
{
	size_t bit = (size_t)(value * 0x9e3779b97f4a7c15u >> 48);

	return bits[bit / 64] >> bit % 64 & 1;
}

static uint64_t add_to_window(uint64_t window, char c)
{
	return (window << 8 | (unsigned char)c) & (((uint64_t)1 << 8 * WINDOW) - 1);
}

/* Adds the last characters of the longest part of a mark to the filter. */
static void add_mark(struct line_filter *f, const char *mark)
{
	struct slice rest = slice_of(mark + (*mark == '^')), part, longest = {0};
	uint64_t window = 0;

	while (slice_cut(&rest, '*', &part))
		longest = part.len > longest.len ? part : longest;
	for (size_t i = 0; i < longest.len; i++)
		window = add_to_window(window, longest.at[i]);
	add_to_filter(f->marks, window);
	f->useless |= longest.len < WINDOW;
}

static bool may_have_mark(const struct line_filter *f, struct slice line)
{
	uint64_t window = 0;

	for (size_t i = 0; i < line.len; i++) {
		window = add_to_window(window, line.at[i]);
		if (is_in_filter(f->marks, window))
			return true;
	}
	return f->useless;
}

/* ---- a filter for lines without headings ---- */

/* Adds a character to the hash of a word. Like headings, "NODE_ID" and "node-id" are equal. */
static uint64_t add_to_word(uint64_t hash, char c)
{
	bool separates = c == ' ' || c == '_' || c == '-' || c == '.';

	return hash * 31 + (unsigned char)(separates ? '_' : ascii_lower(c));
}

/*
 * Adds the words that can be the last one of a heading in a line. For "Range ID", these are "id"
 * and "range_id".
 */
static void add_heading(struct line_filter *f, const char *name)
{
	for (const char *begin = name; *begin; begin++) {
		uint64_t hash = 0;
		if (begin > name && !strchr(" _-.", begin[-1]))
			continue;
		for (const char *c = begin; *c; c++)
			hash = add_to_word(hash, *c);
		add_to_filter(f->headings, hash);
	}
}

static bool may_have_headings(const struct line_filter *f, struct slice line)
{
	uint64_t hash = 0;

	for (size_t i = 0; i < line.len; i++) {
		char c = line.at[i];
		if ((unsigned char)c > ' ' && c != ',' && c != ';' && c != '|' && c != '"')
			hash = add_to_word(hash, c);
		else if (hash && is_in_filter(f->headings, hash))
			return true;
		else
			hash = 0;
	}
	return hash && is_in_filter(f->headings, hash);
}

/* ---- formats of a line ---- */

void line_filter_init(struct line_filter *f)
{
	*f = (struct line_filter){0};
	for (const struct kind *const *k = export_kinds; *k; k++) {
		for (const struct export_shape *s = (*k)->shapes; s->name; s++) {
			for (size_t i = 0; s->form != FORM_JSON && i < MAX_MARKS && s->marks[i]; i++)
				add_mark(f, s->marks[i]);
			if (s->table) {
				/* add the first heading that tables of a form always have */
				const struct table_column *key = s->table->columns;
				while (!(key->flags & CELL_REQUIRED))
					key++;
				for (size_t i = 0; i < MAX_HEADINGS && key->names[i]; i++)
					add_heading(f, key->names[i]);
			}
			if (s->single_words)
				add_format(&f->single_words, *k, s);
		}
	}
}

bool line_has_format(const struct line_filter *f, struct slice line,
                     const struct export_shape *shape)
{
	return (may_have_mark(f, line) && has_mark(line, shape)) ||
	       (shape->fits && shape->fits(line)) ||
	       (shape->table &&
	        (is_unheaded_row(shape->table, line) ||
	         (may_have_headings(f, line) && has_table_headings(shape->table, line, false))));
}

struct format_set formats_of_line(const struct line_filter *f, struct slice line, bool general)
{
	line.len = line.len < MAX_LINE_READ ? line.len : MAX_LINE_READ;
	bool marked = may_have_mark(f, line), headed = may_have_headings(f, line);
	struct format_set formats = {0};

	if (!marked && !headed && !slice_find(line, " ") && !slice_find(line, "\t")) {
		/* a line without marks, headings and spaces, such as most rows of CSV */
		for (size_t i = 0; i < f->single_words.n; i++) {
			const struct known_format *known = &f->single_words.all[i];
			if ((general || !known->shape->general) && known->shape->fits(line))
				add_format(&formats, known->kind, known->shape);
		}
		return formats;
	}
	for (const struct kind *const *k = export_kinds; *k; k++)
		for (const struct export_shape *s = (*k)->shapes; s->name; s++)
			if (s->form != FORM_JSON &&
			    ((marked && has_mark(line, s)) ||
			     (s->table && ((headed && has_table_headings(s->table, line, false)) ||
			                   is_unheaded_row(s->table, line))) ||
			     (s->fits && (general || !s->general) && s->fits(line))))
				add_format(&formats, *k, s);
	return formats;
}

/* Returns whether a mark begins the line. Some marks have a name before them, and never do. */
static bool begins_with_mark(struct slice line, const char *mark)
{
	struct slice first = {mark, strcspn(mark, "*")};

	return line_has_mark(line, mark) &&
	       (*mark == '^' || (ascii_is_letter(*mark) && slice_find_part(line, first) == line.at));
}

enum beginning line_begins_format(const struct line_filter *f, struct slice line)
{
	line.len = line.len < MAX_LINE_READ ? line.len : MAX_LINE_READ;
	struct format_set formats = formats_of_line(f, line, false);
	enum beginning begins = BEGINS_NOTHING;

	for (size_t i = 0; i < formats.n; i++) {
		const struct export_shape *s = formats.all[i].shape;
		if (s->table && has_table_headings(s->table, line, true))
			return BEGINS_OUTPUT;
		for (size_t k = 0; k < MAX_MARKS && s->marks[k]; k++)
			if (begins_with_mark(line, s->marks[k]))
				return BEGINS_OUTPUT;
		if ((s->fits && s->fits(line)) || (s->table && is_unheaded_row(s->table, line)))
			begins = MAY_BEGIN_OUTPUT;
	}
	return begins;
}

/* ---- JSON ---- */

struct shape_match { /* for each mark, a bit for each of its words that was found */
	const struct kind *kind;
	const struct export_shape *shape;
	struct slice words[MAX_MARKS][MAX_MARK_WORDS];
	uint8_t seen[MAX_MARKS], all[MAX_MARKS];
};

/* Removes the next step from a path, "[]" or a key, and returns it. Returns false at the end. */
static bool next_path_step(struct slice *path, struct slice *ret)
{
	size_t len = 0;

	if (path->len && *path->at == '.')
		*path = (struct slice){path->at + 1, path->len - 1};
	if (slice_begins(*path, "[]"))
		len = 2;
	else
		while (len < path->len && path->at[len] != '.' && path->at[len] != '[')
			len++;
	*ret = (struct slice){path->at, len};
	*path = (struct slice){path->at + len, path->len - len};
	return len > 0;
}

/* Counts the steps of each path of a mark, and its arrays before the first key. */
static void raise_limits(struct json_filter *f, const char *mark)
{
	struct slice rest = slice_of(mark), path, step;

	while (slice_word(&rest, &path)) {
		const char *equals = memchr(path.at, '=', path.len);
		unsigned steps = 0, arrays = 0;

		path = equals ? slice_between(path.at, equals) : path;
		for (; next_path_step(&path, &step); steps++)
			arrays += arrays == steps && slice_is(step, "[]");
		f->steps = steps > f->steps ? steps : f->steps;
		f->arrays = arrays > f->arrays ? arrays : f->arrays;
	}
}

void json_filter_init(struct json_filter *f)
{
	*f = (struct json_filter){0};
	for (const struct kind *const *k = export_kinds; *k; k++)
		for (const struct export_shape *s = (*k)->shapes; s->name; s++)
			for (size_t i = 0; s->form == FORM_JSON && i < MAX_MARKS && s->marks[i]; i++)
				raise_limits(f, s->marks[i]);
}

/* Returns whether the path of any mark can lead to the reader's position. */
static bool can_be_mark(const struct json_filter *f, const struct jr *j)
{
	unsigned steps = j->depth && !j->levels[j->depth].filled ? j->depth - 1 : j->depth, arrays = 0;

	if (steps > f->steps)
		return false;
	while (arrays < steps && j->levels[arrays + 1].array)
		arrays++;
	return arrays <= f->arrays;
}

/*
 * Returns whether the reader is at a path such as "members[].peerURLs". With "kind=List", the value
 * must be equal, too. The last key can contain dots: "[].disk.total".
 */
static bool is_at_path(const struct jr *j, struct slice word)
{
	const char *equals = memchr(word.at, '=', word.len);
	struct slice path = equals ? slice_between(word.at, equals) : word, step;
	unsigned depth = 0;

	while (next_path_step(&path, &step)) {
		if (++depth > j->depth || !j->levels[depth].filled)
			return false;
		struct slice rest = slice_between(step.at, path.at + path.len);
		if (path.len && slice_equal(rest, j->levels[depth].key)) {
			path.len = 0;
			step = rest;
		}
		bool array = slice_is(step, "[]");
		if (array != j->levels[depth].array ||
		    (!array && !slice_is(step, "*") && !slice_equal(step, j->levels[depth].key)))
			return false;
	}
	if (depth < j->depth && j->levels[depth + 1].filled)
		return false;
	return !equals || slice_equal(j->value, slice_between(equals + 1, word.at + word.len));
}

/* Records the marks at the reader's position. Returns true if all words of a mark were found. */
static bool update_shape_match(struct shape_match *s, const struct jr *j)
{
	for (size_t i = 0; i < MAX_MARKS && s->shape->marks[i]; i++) {
		for (size_t bit = 0; s->all[i] >> bit; bit++)
			if (!(s->seen[i] >> bit & 1) && is_at_path(j, s->words[i][bit]))
				s->seen[i] |= (uint8_t)(1u << bit);
		if (s->seen[i] == s->all[i])
			return true;
	}
	return false;
}

/* Returns a match that has found none of the words in the marks of a shape. */
static struct shape_match new_shape_match(const struct kind *kind, const struct export_shape *shape)
{
	struct shape_match match = {.kind = kind, .shape = shape};

	for (size_t i = 0; i < MAX_MARKS && shape->marks[i]; i++) {
		struct slice rest = slice_of(shape->marks[i]), *words = match.words[i];

		for (size_t n = 0; n < MAX_MARK_WORDS && slice_word(&rest, &words[n]); n++)
			match.all[i] |= (uint8_t)(1u << n);
	}
	return match;
}

struct format_set formats_of_json(const struct json_filter *f, struct jr *j)
{
	struct format_set formats = {0};
	CLEANUP(vec_release) VEC(struct shape_match) sketches = {0};

	for (const struct kind *const *k = export_kinds; *k; k++)
		for (const struct export_shape *s = (*k)->shapes; s->name; s++)
			if (s->form == FORM_JSON)
				vec_push(&sketches, new_shape_match(*k, s));
	while (jr_next(j) != JR_END) {
		size_t read = (size_t)(j->at - j->text.at);
		if (read > (formats.n ? JSON_AFTER_FIRST_MATCH : MAX_JSON_BEFORE_MATCH))
			break;
		if (j->event == JR_CLOSE || !can_be_mark(f, j))
			continue;
		VEC_EACH(sketch, &sketches)
			if (update_shape_match(sketch, j))
				add_format(&formats, sketch->kind, sketch->shape);
	}
	return formats;
}
