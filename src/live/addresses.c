/* addresses - the parts of an address, and which of them the tools of a system can use */
#include "live/addresses.h"

#include <string.h>

#include "base/ascii.h"
#include "base/shell_words.h"
#include "base/text.h"
#include "io/error_messages.h"
#include "io/exit_status.h"

#define SCHEME_END "://"

struct address address_read(struct arena *a, const char *text)
{
	const char *scheme = strstr(text, SCHEME_END);
	struct address ret = {0};

	if (scheme) {
		ret.scheme = arena_strndup(a, text, (size_t)(scheme - text) + strlen(SCHEME_END));
		text += strlen(ret.scheme);
	}
	const char *at = text_find_last_byte(text, '@', strcspn(text, "/?"));

	if (at) {
		ret.user = arena_strndup(a, text, (size_t)(at + 1 - text));
		text = at + 1;
	}
	size_t len = strcspn(text, "/?"), path = strlen(text + len);
	const char *colon = text_find_last_byte(text, ':', len),
			   *bracket = text_find_last_byte(text, ']', len);
	/* an IPv6 address without brackets has no port */
	if (colon && (bracket ? colon < bracket : memchr(text, ':', len) != colon))
		colon = NULL;
	ret.port = colon ? arena_strndup(a, colon + 1, len - (size_t)(colon + 1 - text)) : NULL;
	ret.host = arena_strndup(a, text, colon ? (size_t)(colon - text) : len);
	while (path && text[len + path - 1] == '/')
		path--;
	ret.path = path ? arena_strndup(a, text + len, path) : NULL;
	return ret;
}

void sb_add_host(struct strbuf *sb, const char *host, bool brackets)
{
	bool numbers = strchr(host, ':');

	if (numbers && brackets && *host != '[')
		sb_addf(sb, "[%s]", host);
	else if (numbers && !brackets && *host == '[')
		sb_addn(sb, host + 1, strcspn(host + 1, "]"));
	else
		sb_add(sb, host);
}

/* ---- what the tools take ---- */

/* Returns the text with the address of the first command, such as "http://HOST:9200/_cat". */
static const char *address_form(const struct export_commands *system)
{
	return system->all.at->address ? system->all.at->address : system->all.at->line;
}

static bool takes_web_address(const struct export_commands *system)
{
	return strstr(address_form(system), "http://HOST") || strstr(address_form(system), "https://HOST");
}

static bool is_scheme_of_url(const struct export_commands *system, const char *scheme,
                             struct arena *a)
{
	if (takes_web_address(system))
		return words_contain("http https", scheme);
	return strstr(address_form(system), arena_printf(a, "%s://HOST", scheme));
}

/* Returns the name of the scheme in lower case, or NULL. */
static const char *scheme_name(const struct address *address, struct arena *a)
{
	if (!address->scheme)
		return NULL;
	char *name = arena_strndup(a, address->scheme, strlen(address->scheme) - strlen(SCHEME_END));

	for (char *c = name; *c; c++)
		*c = (char)(ascii_is_letter(*c) ? *c | 0x20 : *c);
	return name;
}

/* Returns the text before a hole such as "{url}", or NULL if it has none. */
static const char *before_hole(const char *text, const char *hole, struct arena *a)
{
	const char *at = strstr(text, hole);

	return at ? arena_strndup(a, text, (size_t)(at - text)) : NULL;
}

/* Applies a value of `schemes`. Returns whether that uses the path. */
static bool apply_scheme(const char *how, const char *text, const struct address *address,
                         struct arena *a, struct address_use *ret)
{
	const char *url = before_hole(how, "{url}", a), *path = before_hole(how, "{path}", a);

	if (url) {
		ret->url = arena_printf(a, "%s%s", url, text);
	} else if (path && address->path) {
		const char *last = strrchr(path, ' ') + 1;

		ret->options = arena_strndup(a, path, (size_t)(last - path));
		ret->path = arena_printf(a, "%s%s", last, address->path);
	} else if (!strcmp(how, "keep")) {
		ret->keeps_scheme = true;
	} else if (!path && *how == '-') {
		ret->options = how;
	}
	return url || path;
}

static int find_use_of_one(const struct export_commands *system, const char *text, struct arena *a,
                           struct address_use *ret)
{
	const struct address address = address_read(a, text);
	const char *scheme = scheme_name(&address, a),
	           *how = scheme ? export_scheme_use(system, scheme) : NULL;
	bool uses_path = takes_web_address(system) && !(address.path && strpbrk(address.path, "?#"));

	if (how)
		uses_path = apply_scheme(how, text, &address, a, ret);
	else if (scheme && !is_scheme_of_url(system, scheme, a))
		return report_usage_error("the tools of %s take no address that begins with '%s'; write "
		                          "HOST:PORT, and set TLS in options after '--'", system->title,
		                          address.scheme);
	if (address.path && !uses_path) /* a query can have a password */
		return report_usage_error("the tools of %s take no %s in an address; remove it, and use "
		                          "options after '--'", system->title,
		                          strpbrk(address.path, "?#") ? "query" : "path");
	if (address.port && (!*address.port || address.port[strspn(address.port, "0123456789")]) &&
	    !ret->url)
		return report_usage_error("the port of '%s' is not a number", address.host);
	return EXIT_OK;
}

/* A tool with an option for the host has another one for the port. */
static bool has_port_in_list(const struct export_commands *system, const char *text)
{
	return words_contain(address_form(system), "HOST") && strchr(text, ',') && strchr(text, ':');
}

int address_find_use(const struct export_commands *system, const char *text, struct arena *a,
                     struct address_use *ret)
{
	const struct address whole = address_read(a, text);
	const char *how = whole.scheme ? export_scheme_use(system, scheme_name(&whole, a)) : NULL;
	int status = EXIT_OK;

	*ret = (struct address_use){0};
	if (how && strstr(how, "{url}")) /* its commas are the tool's business */
		return find_use_of_one(system, text, a, ret);
	if (has_port_in_list(system, text))
		return report_usage_error("the tools of %s take one port; name each server as a word of its "
		                          "own, without commas", system->title);
	while (*text && status == EXIT_OK) {
		const size_t len = strcspn(text, ",");

		status = find_use_of_one(system, arena_strndup(a, text, len), a, ret);
		text += len + (text[len] == ',');
	}
	return status;
}
