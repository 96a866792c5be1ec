/* duration - parses and prints time spans */
#include "base/duration.h"

#include <stdio.h>
#include <string.h>

#include "base/ascii.h"
#include "base/mem.h"

#define SECOND 1000000ll
#define MINUTE (60 * SECOND)
#define HOUR (60 * MINUTE)
#define DAY (24 * HOUR)
#define YEAR (1461 * DAY / 4)
#define MONTH (YEAR / 12)
#define LONGEST (200000 * YEAR)

static const struct duration_unit {
	const char *name;
	duration length;
} time_units[] = {
	{"us", 1},  {"ms", 1000},   {"s", SECOND}, {"m", MINUTE}, {"h", HOUR},
	{"d", DAY}, {"w", 7 * DAY}, {"mo", MONTH}, {"y", YEAR},
};

static size_t digits(const char *text)
{
	return strspn(text, "0123456789");
}

static const struct duration_unit *time_unit_named(const char *name)
{
	for (size_t i = 0; i < COUNT_OF(time_units); i++)
		if (strcmp(time_units[i].name, name) == 0)
			return &time_units[i];
	return NULL;
}

/*
 * Returns the value of the digits after the decimal point, rounded to microseconds. Works from the
 * last digit; repeated rounding down by tenths loses no precision.
 */
static duration parse_fraction(const char *first, size_t n, duration unit)
{
	duration tenths = 0;

	while (n--)
		tenths = ((first[n] - '0') * unit * 10 + tenths) / 10;
	return (tenths + 5) / 10;
}

/* Reads a whole number of units. Returns false if it is longer than the maximum. */
static bool parse_whole_units(const char *first, size_t n, duration unit, duration *ret)
{
	duration count = 0, most = LONGEST / unit;

	for (size_t i = 0; i < n; i++) {
		duration digit = first[i] - '0';

		if (count > (most - digit) / 10)
			return false;
		count = count * 10 + digit;
	}
	*ret = count * unit;
	return true;
}

static const char *unit_fault(const char *unit)
{
	if (!*unit)
		return "a unit is missing: us, ms, s, m, h, d, w, mo or y";
	if (*unit == '.')
		return "a decimal has one point, with digits on both sides";
	if (*unit == ' ' || *unit == '\t')
		return "a duration has no blanks";
	return "the units are us, ms, s, m, h, d, w, mo and y";
}

static const char *parse_time_text(const char *text, duration *ret)
{
	size_t before = digits(text), point = text[before] == '.';
	size_t after = point ? digits(text + before + 1) : 0;
	const char *rest = text + before + point + after;
	bool zero = !*rest && !text[strspn(text, "0.")]; /* which needs no unit */
	const struct duration_unit *unit = zero ? &time_units[0] : time_unit_named(rest);

	if (!before)
		return "a duration is a decimal without sign and one unit, such as 1.5s";
	if (point && !after)
		return unit_fault(".");
	if (!unit)
		return unit_fault(rest);
	if (!parse_whole_units(text, before, unit->length, ret))
		return "longer than 200,000 years";
	*ret += parse_fraction(text + before + 1, after, unit->length);
	return *ret > LONGEST ? "longer than 200,000 years" : NULL;
}

bool duration_parse(const char *text, duration *ret, const char **ret_why)
{
	duration d = 0;
	const char *fault = parse_time_text(text, &d);

	if (fault)
		*ret_why = fault;
	else
		*ret = d;
	return !fault;
}

/* ---- other notations ---- */

static const struct { const char *word, *unit; } unit_words[] = {
	{"\xc2\xb5s", "us"}, {"\xce\xbcs", "us"}, {"usec", "us"}, {"microsecond", "us"},
	{"msec", "ms"}, {"milli", "ms"}, {"millisecond", "ms"},
	{"sec", "s"}, {"second", "s"}, {"min", "m"}, {"minute", "m"}, {"hr", "h"}, {"hour", "h"},
	{"day", "d"}, {"wk", "w"}, {"week", "w"}, {"month", "mo"}, {"yr", "y"}, {"year", "y"},
};

/* Finds a unit by a similar word: "seconds" for "second", "S" for "s". */
static const struct duration_unit *find_similar_unit(const char *word, size_t len)
{
	for (size_t i = 0; i < COUNT_OF(time_units); i++)
		if (strlen(time_units[i].name) == len && !ascii_ncasecmp(time_units[i].name, word, len))
			return &time_units[i];
	for (size_t i = 0; i < COUNT_OF(unit_words); i++) {
		size_t one = strlen(unit_words[i].word);
		bool many = len == one + 1 && (word[one] == 's' || word[one] == 'S');

		if ((len == one || many) && !ascii_ncasecmp(unit_words[i].word, word, one))
			return time_unit_named(unit_words[i].unit);
	}
	return NULL;
}

/*
 * Reads a number with a unit, and moves *text behind it. Writes its valid form to `number`. Returns
 * the unit, or NULL.
 */
static const struct duration_unit *guess_part(const char **text, char number[DURATION_GUESS],
                                              duration *ret)
{
	size_t before = digits(*text), point = (*text)[before] == '.' || (*text)[before] == ',';
	size_t after = point ? digits(*text + before + 1) : 0, len = before + point + after;

	if (!before || (point && !after) || len >= DURATION_GUESS - 3)
		return NULL;
	memcpy(number, *text, len);
	number[len] = '\0';
	if (point)
		number[before] = '.';
	*text += len;
	*text += strspn(*text, " ");
	len = strcspn(*text, " ,0123456789");
	const struct duration_unit *unit = len ? find_similar_unit(*text, len) : time_unit_named("s");
	if (!unit || parse_time_text(strcat(number, unit->name), ret))
		return NULL;
	*text += len;
	*text += strspn(*text, " ,");
	return unit;
}

bool duration_guess(const char *text, char out[DURATION_GUESS])
{
	const struct duration_unit *smallest = NULL;
	duration sum = 0, part = 0;
	size_t parts = 0;

	text += strspn(text, " ");
	do {
		const struct duration_unit *unit = guess_part(&text, out, &part);

		if (!unit)
			return false;
		if (!smallest || unit->length < smallest->length)
			smallest = unit;
		sum = duration_add(sum, part);
		parts++;
	} while (*text);
	if (parts == 1)
		return true;
	while (sum % smallest->length && smallest > time_units)
		smallest--; /* the sum is a fraction of the unit */
	snprintf(out, DURATION_GUESS, "%lld%s", (long long)(sum / smallest->length), smallest->name);
	return true;
}

/* ---- adding and printing ---- */

duration duration_add(duration a, duration b)
{
	duration sum;

	if (a == DURATION_NONE || b == DURATION_NONE)
		return DURATION_NONE;
	return __builtin_add_overflow(a, b, &sum) || sum > LONGEST ? LONGEST : sum;
}

/* Writes a decimal in one unit with up to three decimal places: "72.5 ms". */
static void decimal_text(duration d, duration unit, const char *name, char out[32])
{
	duration thousandths = unit >= 1000 ? d % unit / (unit / 1000) : 0;
	int len = snprintf(out, 32, "%lld.%03d", (long long)(d / unit), (int)thousandths);

	while (out[len - 1] == '0')
		len--;
	len -= out[len - 1] == '.';
	snprintf(out + len, 32 - (size_t)len, " %s", name);
}

/* Writes whole numbers of two units: "11 min 29 s". */
static void mixed_text(duration d, duration large, const char *large_name, duration small,
                       const char *small_name, char out[32])
{
	int len = snprintf(out, 32, "%lld %s", (long long)(d / large), large_name);

	if (d % large >= small)
		snprintf(out + len, 32 - (size_t)len, " %lld %s", (long long)(d % large / small),
		         small_name);
}

/*
 * Formats for durations below a limit, rounded to `small`. Up to two minutes, seconds are easier to
 * read.
 */
static const struct duration_format {
	duration below, small;
	const char *small_name;
	duration large;
	const char *large_name;
} formats[] = {
	{1000,            1,      NULL,  1,      "us"},
	{SECOND,          1,      NULL,  1000,   "ms"},
	{2 * MINUTE,      1000,   NULL,  SECOND, "s"},
	{HOUR,            SECOND, "s",   MINUTE, "min"},
	{DAY + MINUTE,    MINUTE, "min", HOUR,   "h"},
	{YEAR,            HOUR,   "h",   DAY,    "d"},
	{INT64_MAX,       DAY,    "d",   YEAR,   "y"},
};

/*
 * Rounds the part below a whole `large`, which may not be a multiple of `small`: a year has 365.25
 * days.
 */
static duration round_for_format(duration d, const struct duration_format *s)
{
	duration rest = d % s->large;

	return d - rest + (rest / s->small + (rest % s->small * 2 >= s->small)) * s->small;
}

char *duration_text(duration d, char out[32])
{
	const struct duration_format *s = formats;
	duration rounded;

	if (d == DURATION_NONE)
		return strcpy(out, "unbounded");
	if (d == 0)
		return strcpy(out, "0");
	if (d % MONTH == 0 && d % YEAR) { /* a month isn't a whole number of days either */
		snprintf(out, 32, "%lld mo", (long long)(d / MONTH));
		return out;
	}
	while ((rounded = round_for_format(d, s)) >= s->below)
		s++;
	if (rounded < s->large) /* almost a year has 365 days, less than the 365.25 of a year */
		rounded = s->large;
	if (s->small_name)
		mixed_text(rounded, s->large, s->large_name, s->small, s->small_name, out);
	else
		decimal_text(rounded, s->large, s->large_name, out);
	return out;
}

double duration_seconds(duration d)
{
	return (double)d / (double)SECOND;
}

void sb_add_duration(struct strbuf *sb, duration d)
{
	const struct duration_unit *unit = time_unit_named("h");

	while (d % unit->length)
		unit--;
	sb_addf(sb, "%lld%s", (long long)(d / unit->length), unit->name);
}
