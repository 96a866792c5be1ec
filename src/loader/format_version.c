/* format_version - finds and checks the key `faultline` of a file */
#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "base/text.h"
#include "loader/loader.h"
#include "loader/loader_p.h"

/*
 * Checks the value of `faultline`. It reports a syntax error in the next token instead of a wrong
 * version, because that can be the cause.
 */
static bool check_version(struct load_errors *f, struct events *es)
{
	struct src_pos pos = es->now.pos;
	CLEANUP(sb_release) struct strbuf version = {0};

	if (es->now.kind == EVENT_SCALAR)
		sb_addn(&version, es->now.text, es->now.len);
	const char *text = sb_text(&version);
	events_skip(es);
	if (!strcmp(text, "1"))
		return true;
	if (es->now.kind == EVENT_STOP)
		return false;
	if (*text && !text[strspn(text, "0123456789")] && strtoul(text, NULL, 10) > 1) {
		load_error(f, NEWER_VERSION, pos, MSG_NEWER_VERSION, load_shown_text(f, text));
		return false;
	}
	struct diag *d = load_error(f, BAD_VERSION, pos, MSG_BAD_VERSION, load_shown_text(f, text));
	load_error_hint(f, d, "write 'faultline: 1'");
	return false;
}

bool explain_version(struct load_errors *f, const struct source *source)
{
	uint32_t number = find_version_line(source);
	struct src_pos pos = {number, 1, 1, source->file};
	size_t len;
	const char *text = source_line(source, number, &len);
	struct diag *d;

	if (!number)
		return false;
	pos.width = pos_width(utf8_count(text, len));
	if (!memcmp(text, "faultline:", strlen("faultline:"))) {
		d = load_error(f, SEVERAL_DOCUMENTS, pos, MSG_VERSION_NOT_FIRST);
		load_error_hint(f, d, "remove everything above it, including the line '---'");
	} else {
		d = load_error(f, BAD_VERSION, pos, MSG_VERSION_MISSPELLED,
		               load_shown_name(f, text, strcspn(text, ":\r\n")));
		load_error_hint(f, d, "write 'faultline: 1' in lower case, with one ordinary space");
	}
	return true;
}

enum load_result find_version(struct load_errors *f, struct events *es,
                              struct src_pos *ret_pos)
{
	CLEANUP(vec_release) VEC(struct tape_range) before = {0};
	bool ok = true;

	if (es->now.kind != EVENT_MAPPING) {
		if (find_version_line(es->source)) /* the text above isn't valid YAML; libyaml reports it */
			events_skip(es);
		return es->now.kind == EVENT_STOP ? LOAD_FAILED : LOAD_FOREIGN;
	}
	for (events_next(es); es->now.kind != EVENT_MAPPING_END && es->now.kind != EVENT_STOP;) {
		if (es->now.kind == EVENT_SCALAR && !strcmp(es->now.text, "faultline")) {
			*ret_pos = es->now.pos;
			events_next(es);
			ok = es->now.kind != EVENT_STOP && check_version(f, es);
			break;
		}
		vec_push(&before, events_store(es));
		vec_push(&before, events_store(es));
	}
	for (size_t i = before.len; i; i--)
		events_replay(es, before.at[i - 1]);
	if (ret_pos->line)
		return ok ? LOAD_OK : LOAD_FAILED;
	return es->now.kind == EVENT_STOP ? LOAD_FAILED : LOAD_FOREIGN;
}
