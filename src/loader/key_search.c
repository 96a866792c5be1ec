/* key_search - finds keys in a text without a YAML parser, to tell what kind of file it is */
#include <string.h>

#include "loader/files_p.h"

/* Returns the value after a colon without quotes, up to the next delimiter. */
static const char *value_at(const char *at, const char *end, size_t *ret_len)
{
	static const char around[] = " \t:\"'";

	while (at < end && strchr(around, *at))
		at++;
	*ret_len = 0;
	while (at + *ret_len < end && !strchr("\"',}#", at[*ret_len]))
		++*ret_len;
	while (*ret_len && strchr(" \t", at[*ret_len - 1]))
		--*ret_len;
	return at;
}

/*
 * Returns the value of a key in a line like "  - KEY: VALUE", or NULL if the line has another key.
 */
static const char *value_in(const char *line, size_t len, const char *key, size_t *ret_len)
{
	size_t at = 0, key_len = strlen(key);

	while (at < len && strchr(" -", line[at]))
		at++;
	if (len - at <= key_len || memcmp(line + at, key, key_len) != 0 || line[at + key_len] != ':')
		return NULL;
	return value_at(line + at + key_len, line + len, ret_len);
}

/* Does the same for JSON, which can have several keys on one line. */
static const char *value_in_json(const struct source *s, const char *key, size_t *ret_len)
{
	CLEANUP(sb_release) struct strbuf quoted = {0};

	if (!s->len || !strchr("{[", *s->text))
		return NULL;
	sb_addf(&quoted, "\"%s\"", key);
	const char *at = memmem(s->text, s->len, sb_text(&quoted), quoted.len);
	return at ? value_at(at + quoted.len, s->text + s->len, ret_len) : NULL;
}

const char *find_key_value_in_yaml(const struct source *s, const char *key, bool top,
                                   size_t *ret_len)
{
	size_t at = 0, len;
	const char *line;

	while ((line = source_next_line(s, &at, &len))) {
		const char *value = top && len && strchr(" -", *line) ? NULL :
		                                                        value_in(line, len, key, ret_len);
		if (value)
			return value;
	}
	return NULL;
}

const char *find_key_value(const struct source *s, const char *key, bool top, size_t *ret_len)
{
	const char *value = find_key_value_in_yaml(s, key, top, ret_len);

	return value ? value : value_in_json(s, key, ret_len);
}

bool may_become_ours(const struct source *s)
{
	static const char *const keys[] = {"topology", "services",    "levels", "include", "regions",
	                                   "zones",    "datacenters", "sites",  "racks"};
	size_t len;

	for (size_t i = 0; i < COUNT_OF(keys); i++)
		if (find_key_value(s, keys[i], true, &len))
			return true;
	return false;
}

bool is_other_text(const struct source *source)
{
	static const char *const endings[] = {".yaml", ".yml", ".json"};
	size_t len;

	ARRAY_EACH(ending, endings, COUNT_OF(endings))
		if (strstr(source->name, *ending))
			return false;
	return !strstr(source->text, "faultline") && !may_become_ours(source) &&
	       !find_key_value(source, MANIFEST_KEY, true, &len);
}
