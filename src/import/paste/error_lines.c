/* error_lines - finds the messages of commands that failed in the middle of an output */
#include "import/paste/error_lines_p.h"

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/paste/prompts_p.h"
#include "import/text/lines_p.h"

/* A line is an error if it begins with the first text, and has the second one. */
static const char *const error_signs[][2] = {
	{"Error:", ""}, {"Error ", ""}, {"ERROR:", ""}, {"ERROR ", ""}, {"error:", ""}, {"FATAL:", ""},
	{"Failed to ", ""}, {"Exception in thread", ""}, {"Traceback (most recent", ""},
	{"(error) ", ""}, {"curl: (", ""}, {"psql: error", ""}, {"mc: <ERROR>", ""},
	{"Unable to connect", ""}, {"Mongo", "Error: "}, {"java.", "Exception"},
	{"org.apache.", "Exception"},
};

static bool is_error_line(struct slice line)
{
	for (size_t i = 0; line.len && i < COUNT_OF(error_signs); i++)
		if (*line.at == *error_signs[i][0] && slice_begins(line, error_signs[i][0]) &&
		    (!*error_signs[i][1] || slice_find(line, error_signs[i][1])))
			return true;
	return false;
}

/* Returns whether the tool prints this line beside a whole output, as when a member is down. */
static bool is_harmless(const struct kind *kind, struct slice line)
{
	const char *harmless = text_of_kind(kind->name, "harmless", NULL);
	struct slice rest = slice_of(harmless ? harmless : ""), part;

	while (rest.len && slice_cut(&rest, '|', &part))
		if (slice_find_part(line, part))
			return true;
	return false;
}

static void suspect_output(struct reader *r, const struct read_output *o, struct slice line)
{
	static const struct unknown_form failed = {
		.id = "error", .interpretation = INTERPRET_MORE, .text = MSG_EXPORT_HAS_ERROR,
		.fix = "run the command again",
	};

	if (has_own_tables(o->kind) || is_harmless(o->kind, line))
		return;
	r->kind = o->kind;
	inv_add_detail(r, inv_add_unknown(r, line, &failed), line);
}

void suspect_error_lines(const struct reader *r, struct slice text, size_t first)
{
	const struct read_output *next = r->inv->work->sources.at + first, *owner = NULL,
							 *end = r->inv->work->sources.at + r->inv->work->sources.len;
	struct reader own = *r;
	struct slice early = {0}; /* an error since the last prompt, above the next output */

	LINES_EACH(lines, text) {
		struct slice line = slice_trim_start(lines.now);

		for (; next < end && next->text.at < lines.now.at + lines.now.len; next++)
			owner = next;
		if (owner && early.len)
			suspect_output(&own, owner, early);
		early = owner ? (struct slice){0} : early;
		bool inside = owner && line.at < owner->text.at + owner->text.len;

		if (inside && owner->shape->form == FORM_JSON)
			continue;
		if (!is_error_line(line)) {
			if (!inside && line.len && is_session_line(slice_trim(line))) {
				owner = NULL;
				early = (struct slice){0};
			}
		} else if (owner) {
			suspect_output(&own, owner, slice_trim(line));
		} else {
			early = slice_trim(line);
		}
	}
}
