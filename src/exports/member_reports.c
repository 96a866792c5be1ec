/* member_reports - reads positions and the answers of single members, and collects them */
#include "exports/member_reports_p.h"

#include "exports/inventory/inventory_p.h"
#include "exports/text/lines_p.h"

void inv_report_member(struct reader *r, struct member_report report)
{
	if (r->topology)
		return;
	report.kind = r->kind;
	if (!report.server && report.is_own && r->server.len)
		report.server = arena_strndup(&r->inv->arena, r->server.at, r->server.len);
	vec_push(&r->inv->work->reports, report);
}

/* ---- positions ---- */

/* Reads the upper and lower 32 bits, as in "16/B374D848". */
static bool parse_halves(struct slice text, uint64_t *ret)
{
	uint64_t high, low;

	if (!slice_hex(slice_before(text, "/"), &high) || !slice_hex(slice_after(text, "/"), &low))
		return false;
	*ret = (high << 32) + low;
	return true;
}

/* Counts the transactions in the intervals of a GTID set, such as "1-5:7". */
static bool count_transactions(struct slice intervals, uint64_t *ret)
{
	struct slice interval;
	uint64_t n = 0;

	while (slice_cut(&intervals, ':', &interval)) {
		uint64_t first, last;

		if (!slice_uint(slice_before(interval, "-"), &first) ||
		    !slice_uint(slice_after_last(interval, '-'), &last) || last < first)
			return false;
		n += last - first + 1;
	}
	*ret = n;
	return true;
}

static bool parse_position(struct slice text, uint64_t *ret)
{
	if (!text.len)
		return false;
	if (slice_begins(text, "0x"))
		return slice_hex(slice_from(text, 2), ret);
	if (slice_find(text, "/"))
		return parse_halves(text, ret);
	if (slice_find(text, ":"))
		return count_transactions(slice_after(text, ":"), ret);
	return slice_uint(text, ret);
}

struct log_position read_position(const struct reader *r, struct slice applied, struct slice end)
{
	struct log_position p = {0};

	p.is_known = parse_position(applied.len ? applied : end, &p.applied);
	parse_position(end, &p.end);
	/* outputs that are named after their servers come from one loop over these */
	p.sample = r->server.len ? 0 : r->source + 1u;
	return p;
}

/* ---- answers with a key and a value on each line ---- */

#define AROUND_VALUES " \t\r|\":=,"

/* Finds a key in lines such as "a:1", "a = 1", "| a | 1 |" or "\"a\": 1,". `at`: NULL if absent. */
static struct slice value_of_key(struct slice text, struct slice key)
{
	struct text_lines lines = lines_of(text);

	while (lines_next(&lines)) {
		const struct slice line = slice_strip(lines.now, " \t\r|\"");

		if (line.len <= key.len || memcmp(line.at, key.at, key.len) != 0)
			continue;
		if (strchr(AROUND_VALUES, line.at[key.len]))
			return slice_strip(slice_from(line, key.len), AROUND_VALUES);
	}
	return (struct slice){0};
}

/* Returns the value of the first of the keys that `member` of the kind has under `name`. */
static struct slice declared_value(const struct reader *r, struct slice text, const char *name)
{
	const char *keys = kind_subtext(r, "member", name);
	struct slice rest = slice_of(keys ? keys : ""), key;

	while (slice_word(&rest, &key)) {
		const struct slice value = value_of_key(text, key);

		if (value.len)
			return value;
	}
	return (struct slice){0};
}

/* Checks the conditions of `ready`, such as "state=a|b". Returns false if the text has none. */
static bool read_readiness(const struct reader *r, struct slice text, enum member_state *ret)
{
	const char *conditions = kind_subtext(r, "member", "ready");
	struct slice rest = slice_of(conditions ? conditions : ""), condition;
	bool has_any = false;

	while (slice_word(&rest, &condition)) {
		const struct slice value = value_of_key(text, slice_before(condition, "="));
		const struct slice words = slice_after(condition, "=");

		if (!value.at)
			continue;
		has_any = true;
		if (!slice_is_like_any(value, arena_strndup(&r->inv->arena, words.at, words.len)))
			*ret = REPORT_SYNCING;
	}
	return has_any;
}

void read_member_answer(struct reader *r, const char *server, struct slice text)
{
	struct member_report report = {.machine = NOTHING, .server = server};
	const struct slice whole = slice_strip(text, " \t\r\n\"");

	report.position = read_position(r, declared_value(r, text, "applied"),
	                                declared_value(r, text, "end"));
	report.position.sample = 0;
	/* anything else is an error, or comes from a proxy, a client agent or a sentinel */
	report.is_own = read_readiness(r, text, &report.state);
	report.name = declared_value(r, text, "name");
	if (slice_has_only(whole, "0123456789abcdef"))
		report.name = whole; /* the reply is only an ID */
	inv_report_member(r, report);
}
