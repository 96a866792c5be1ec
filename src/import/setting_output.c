/* setting_output - finds the value of a setting in the output of the commands that show it */
#include "import/setting_output.h"

#include <string.h>

#include "base/ascii.h"
#include "import/exports.h"
#include "import/text/slice_p.h"
#include "model/assumed_setting.h"
#include "model/service.h"

/* ---- lines ---- */

/*
 * Returns whether a line is a command: "$ psql" or, after `set -x`, "+ psql". Removes the prompt.
 */
static bool is_traced_command(struct slice line, struct slice *ret)
{
	size_t plus = line.len - slice_strip_start(line, "+").len;

	plus += !plus && line.len && *line.at == '$';
	if (!plus || plus >= line.len || line.at[plus] != ' ')
		return false;
	*ret = slice_from(line, plus + 1);
	return true;
}

bool setting_output_is_known(const char *text, size_t len)
{
	struct slice rest = {text, len}, line, command;
	bool first = true;

	while (slice_cut(&rest, '\n', &line)) {
		if (is_traced_command(line, &command)) {
			if (slice_begins(command, ": ") || slice_is(command, ":"))
				return true;
			if (first)
				return !export_is_known(text, len) &&
				       (*line.at == '+' || !export_has_command(text, len));
		}
		first &= !line.len;
		if (!first)
			break;
	}
	return false;
}

/* Returns whether a command such as ": shop 'old one'" names a service. */
static bool names_service(struct slice command, const char *service)
{
	size_t len = strlen(service);

	for (size_t i = 2; i + len <= command.len; i++)
		if (!memcmp(command.at + i, service, len) && strchr(" '", command.at[i - 1]) &&
		    (i + len == command.len || strchr(" '\r", command.at[i + len])))
			return true;
	return false;
}

uint32_t setting_output_next_unknown_service(const char *text, size_t len, const struct model *m,
                                             uint32_t after)
{
	struct slice rest = {text, len}, line, command;

	for (uint32_t number = 1; slice_cut(&rest, '\n', &line); number++) {
		uint32_t v = 0;

		if (number <= after || !is_traced_command(line, &command) || !slice_begins(command, ": "))
			continue;
		while (v < m->nservices &&
		       !names_service(command, str_text(m->strings, m->services[v].name)))
			v++;
		if (v == m->nservices)
			return number;
	}
	return 0;
}

/* Returns whether a word of a command is the same for everybody: no HOST, no $() and no quotes. */
static bool is_fixed(struct slice word)
{
	for (size_t i = 0; i < word.len; i++)
		if ((word.at[i] >= 'A' && word.at[i] <= 'Z') || strchr("$'\"\\", word.at[i]))
			return false;
	return true;
}

/* Returns whether a command is that of a setting: it has the same fixed words, up to a pipe. */
static bool is_command_of(struct slice command, const struct assumed_setting *a)
{
	struct slice run = slice_of(a->run), word;

	while (slice_word(&run, &word) && *word.at != '|' && *word.at != '#')
		if (is_fixed(word) && !slice_find_part(command, word))
			return false;
	return true;
}

/* ---- values ---- */

static bool is_part_of_name(char c)
{
	return ascii_is_alnum(c) || c == '_' || c == '-' || c == '.';
}

/* Returns the text after the name in a line, or NULL. */
static const char *find_name(struct slice line, const char *name)
{
	size_t len = strlen(name);

	for (size_t i = 0; i + len <= line.len; i++)
		if (!memcmp(line.at + i, name, len) && (!i || !is_part_of_name(line.at[i - 1])) &&
		    (i + len == line.len || !is_part_of_name(line.at[i + len])))
			return line.at + i + len;
	return NULL;
}

/* Returns the text up to the first of these characters, without blanks and quotes at its end. */
static void copy_until(struct slice text, const char *ends, char ret[LONGEST_SETTING])
{
	size_t n = 0;

	while (n < text.len && n + 1 < LONGEST_SETTING && !strchr(ends, text.at[n]))
		n++;
	while (n && strchr(" \t\r\"'", text.at[n - 1]))
		n--;
	memcpy(ret, text.at, n);
	ret[n] = '\0';
}

/*
 * Copies the value and returns whether it is expected. It can end with the line, with a delimiter,
 * or with a blank.
 */
static bool read_value(struct slice text, const struct assumed_setting *a,
                       char ret[LONGEST_SETTING])
{
	static const char *const ends[] = {"", ",;}\"|", " \t,;}\"|"};

	for (size_t i = 0; i < sizeof(ends) / sizeof(*ends); i++) {
		copy_until(text, ends[i], ret);
		if (setting_is_expected(a, ret))
			return true;
	}
	copy_until(slice_before(text, "  "), "", ret); /* the next column of a table isn't part of it */
	for (size_t i = 1; i < sizeof(ends) / sizeof(*ends) && strpbrk(ret, "=;|\"{}"); i++)
		copy_until(text, ends[i], ret);
	if (*ret && ret[strlen(ret) - 1] == ',') /* of JSON with a line for each key */
		ret[strlen(ret) - 1] = '\0';
	if (!strcmp(a->expect[0], "false") && setting_is_expected(a, NULL) &&
	    !setting_value_fits("true", ret, NULL))
		strcpy(ret, "true"); /* a flag without a value is on */
	return false;
}

/* The same, also for a value for each part of a system: {"v1":"8","v2":"8"}. All must fit. */
static bool read_value_or_values(struct slice text, const struct assumed_setting *a,
                                 char ret[LONGEST_SETTING])
{
	struct slice pairs = slice_before(text, "}"), pair, key;

	if (!slice_begins(text, "{\"") || pairs.len == text.len)
		return read_value(text, a, ret);
	while (slice_cut(&pairs, ',', &pair)) {
		slice_cut(&pair, ':', &key);
		pair = slice_strip_start(pair, " \"");
		if (!read_value(pair, a, ret))
			return false;
	}
	return true;
}

static struct slice value_after(const char *at, const char *end, struct slice next)
{
	struct slice command;

	if (at == end || (at + 1 == end && strchr("\"'\r", *at)))
		return is_traced_command(next, &command) ? (struct slice){at, 0} : next;
	while (at < end && strchr(" \t\"'=:|,", *at))
		at++;
	return slice_between(at, end);
}

/* ---- settings of topics ---- */

/* Returns whether the service has the topic: it or its shards are named "orders" or "orders-12". */
static bool has_topic(const struct model *m, uint32_t service, struct slice topic)
{
	const struct service *sv = &m->services[service];
	bool has = slice_is(topic, str_text(m->strings, sv->name));

	for (uint32_t shard = sv->first_shard; !has && shard < sv->first_shard + sv->nshards; shard++) {
		const char *name = str_text(m->strings, m->shards[shard].name), *dash = strrchr(name, '-');
		bool numbered = dash && dash[1] && !dash[1 + strspn(dash + 1, "0123456789")];

		has = slice_is(topic, name) || (numbered && slice_equal(topic, slice_between(name, dash)));
	}
	return has;
}

/*
 * Returns whether the settings of a topic are for another service. A topic that the file doesn't
 * have is one of each service whose topics it doesn't name.
 */
static bool is_topic_of_others(const struct model *m, uint32_t service, struct slice topic)
{
	const struct service *sv = &m->services[service];

	if (has_topic(m, service, topic))
		return false;
	for (uint32_t v = 0; v < m->nservices; v++)
		if (has_topic(m, v, topic))
			return true;
	return sv->nshards != 1 || strcmp(str_text(m->strings, m->shards[sv->first_shard].name),
	                                  str_text(m->strings, sv->name)) != 0;
}

/* ---- all together ---- */

static bool tells_of_failure(struct slice line)
{
	return slice_find(line, "not found") || slice_find(line, "rror") ||
	       slice_find(line, "refused") || slice_find(line, "denied") ||
	       slice_find(line, "No such file");
}

/*
 * Reads each value that the line with this number has for a setting into `ret`. A value can be in
 * the `next` line. Returns false at the first one that isn't as expected.
 */
static bool read_values_in_line(struct slice line, struct slice next, uint32_t number,
                                const struct assumed_setting *a, struct setting_in_output *ret)
{
	const char *end = line.at + line.len;

	for (uint32_t i = 0; i < a->nnames; i++) {
		const char *name = a->names[i], *at = find_name(line, name);

		for (; at; at = find_name(slice_between(at, end), name)) {
			ret->line = number;
			ret->col = (uint32_t)(at - line.at - (ptrdiff_t)strlen(name)) + 1;
			if (!read_value_or_values(value_after(at, end, next), a, ret->value))
				return false;
		}
	}
	return true;
}

enum setting_lookup setting_output_find(const char *text, size_t len, const struct model *m,
                                        uint32_t service, const struct assumed_setting *a,
                                        struct setting_in_output *ret)
{
	struct slice rest = {text, len}, line, command;
	bool here = true, ran = false, failed = false;
	/* topics can have another value than the brokers, which is then the one in the file */
	bool of_topics = strstr(a->run, "--entity-type topics"), known = a->pos.line, skipped = false;

	*ret = (struct setting_in_output){.line = 0};
	for (uint32_t number = 1; slice_cut(&rest, '\n', &line); number++) {
		struct slice after = rest, next = {rest.at, 0};

		if (is_traced_command(line, &command)) {
			if (slice_begins(command, ": "))
				here = names_service(command, str_text(m->strings, m->services[service].name));
			ran |= here && !of_topics && is_command_of(command, a);
			skipped = false;
			continue;
		}
		if (of_topics && slice_find(line, " configs for ")) { /* "All configs for topic orders are:" */
			struct slice topic = slice_inside(line, " configs for topic ", " are:");

			skipped = topic.len ? is_topic_of_others(m, service, topic) : known;
			known |= !skipped && topic.len;
		}
		if (!here || skipped)
			continue;
		failed |= tells_of_failure(line);
		slice_cut(&after, '\n', &next);
		/* Kafka prints other values after the one that counts */
		if (!read_values_in_line(slice_before(line, " synonyms="), next, number, a, ret))
			return SETTING_DIFFERS;
	}
	if (ret->line)
		return SETTING_EXPECTED;
	if (!ran || failed)
		return SETTING_UNKNOWN;
	return setting_is_expected(a, NULL) ? SETTING_EXPECTED : SETTING_MISSING;
}
