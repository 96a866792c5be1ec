/* member_reports - reads positions and the answers of single members, and collects them */
#include "import/member_reports_p.h"

#include "import/inventory/inventory_p.h"
#include "import/text/lines_p.h"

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
	LINES_EACH(lines, text) {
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

/* The GTID set of a member is empty until its first transaction. */
static bool has_empty_log(const struct reader *r, struct slice text)
{
	const char *key = kind_subtext(r, "member", "applied");
	const struct slice value = key ? value_of_key(text, slice_of(key)) : (struct slice){0};

	return value.at && !value.len;
}

enum key_check { NOT_SHOWN, HOLDS, FAILS };

/* Checks the conditions under `name`, "KEY=a|b" or just "KEY", whose keys the text has. */
static enum key_check check_conditions(const struct reader *r, struct slice text, const char *name)
{
	const char *conditions = kind_subtext(r, "member", name);
	struct slice rest = slice_of(conditions ? conditions : ""), condition;
	enum key_check result = NOT_SHOWN;

	while (slice_word(&rest, &condition)) {
		const struct slice value = value_of_key(text, slice_before(condition, "="));
		const struct slice words = slice_after(condition, "=");

		if (!value.at)
			continue;
		result = HOLDS;
		if (!words.len)
			continue;
		if (!slice_is_like_any(value, arena_strndup(&r->inv->arena, words.at, words.len)))
			return FAILS;
	}
	return result;
}

bool ends_inside_state(const struct reader *r, struct slice line)
{
	const char *conditions = kind_subtext(r, "member", "ready");
	struct slice rest = slice_of(conditions ? conditions : ""), condition, word;

	while (slice_word(&rest, &condition)) {
		const struct slice value = value_of_key(line, slice_before(condition, "="));

		for (struct slice words = slice_after(condition, "=");
		     value.at && slice_cut(&words, '|', &word);)
			if (value.len < word.len && !memcmp(value.at, word.at, value.len))
				return true;
	}
	return false;
}

static enum member_state read_state(const struct reader *r, struct slice text)
{
	if (check_conditions(r, text, "ready") == FAILS)
		return REPORT_SYNCING;
	if (check_conditions(r, text, "linked") == FAILS)
		return REPORT_CUT_OFF;
	if (check_conditions(r, text, "unlocked") == FAILS)
		return REPORT_LOCKED;
	if (check_conditions(r, text, "applying") == FAILS)
		return REPORT_PAUSED;
	return REPORT_READY;
}

/* Reads a time as Go prints it. All others, such as "1m2s" and "never", count as endless. */
static duration parse_silence(struct slice text)
{
	const struct slice unit = slice_strip(text, "0123456789.");
	uint64_t n;

	if (slice_is(text, "0") || slice_is_any(unit, "ns|µs"))
		return 0;
	if (!slice_uint(slice_before(slice_strip(text, "ms"), "."), &n) || n > UINT32_MAX)
		return INT64_MAX;
	if (slice_is(unit, "ms"))
		return (duration)n * 1000;
	return slice_is(unit, "s") ? (duration)n * 1000000 : INT64_MAX;
}

static void read_last_contact(const struct reader *r, struct slice text, struct member_report *ret)
{
	const struct slice contact = declared_value(r, text, "contact");

	ret->has_silence = contact.len > 0;
	if (contact.len && !ret->leads) /* old leaders say "never" */
		ret->silence = parse_silence(contact);
}

void read_member_reply(struct reader *r, const char *server, struct slice text)
{
	struct member_report report = {.machine = NOTHING, .server = server};
	const struct slice whole = slice_strip(text, " \t\r\n\"");

	report.position = read_position(r, declared_value(r, text, "applied"),
	                                declared_value(r, text, "end"));
	report.position.is_known |= has_empty_log(r, text);
	report.position.sample = 0;
	/* anything else is an error, or comes from a proxy, a client agent or a sentinel */
	report.is_own = check_conditions(r, text, "ready") != NOT_SHOWN;
	report.state = read_state(r, text);
	report.shows_pause = check_conditions(r, text, "unlocked") != NOT_SHOWN;
	report.leads = check_conditions(r, text, "leads") == HOLDS;
	read_last_contact(r, text, &report);
	report.cluster = declared_value(r, text, "cluster");
	report.name = declared_value(r, text, "name");
	if (slice_has_only(whole, "0123456789abcdef"))
		report.name = whole; /* the reply is only an ID */
	inv_report_member(r, report);
}
