/* level_and_service_options - finds what --level, --levels and --service name in a model */
#include "cli/level_and_service_options.h"

#include <string.h>

#include "base/did_you_mean.h"
#include "base/prose.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "model/level_names.h"
#include "model/names.h"

#define SERVICES_LISTED 6

static int unknown_level(const struct model *m, const char *name)
{
	struct did_you_mean s = did_you_mean_begin(name);
	CLEANUP(sb_release) struct strbuf levels = {0};

	for (uint32_t i = 0; i < m->nlevels; i++) {
		did_you_mean_offer(&s, m->levels[i]);
		sb_addf(&levels, "%s, ", m->levels[i]);
	}
	did_you_mean_offer(&s, "shared");
	return s.best ? report_unknown_name("the file has no level", &s) :
	                report_argument_error("unknown level '%s'; the file has %sshared", name,
	                                      sb_text(&levels));
}

/* Parses the name of a level, or "shared". */
static int parse_level(const struct model *m, const char *name, size_t len, uint8_t *ret)
{
	CLEANUP(free_pointer) char *word = xstrndup(name, len);

	*ret = strcmp(word, "shared") == 0 ? LEVEL_SHARED : (uint8_t)level_named(m, word, len);
	return *ret ? EXIT_OK : unknown_level(m, word);
}

/*
 * Reports levels without domains, because a result for them would look as if nothing could break.
 * It is an error if the file has no `levels`, and there is no other level in the option.
 */
static int report_empty_levels(const struct model *m, const struct level_set *levels)
{
	CLEANUP(sb_release) struct strbuf empty = {0}, used = {0};
	bool any = levels->has[0];

	for (uint32_t level = 1; level <= m->nlevels; level++) {
		if (m->level_count[level])
			sb_addf(&used, "%s%s", used.len ? ", " : "", level_label(m, level));
		else if (levels->has[level])
			sb_addf(&empty, "%s'%s'", empty.len ? " or " : "", level_label(m, level));
		any |= levels->has[level] && !level_is_unused(m, level);
	}
	if (!any)
		return report_argument_error("no domain is at level %s; the file has %s, because 'levels' "
		                             "is not set", sb_text(&empty), used.len ? used.text : "none");
	if (empty.len)
		print_note("no domain is at level %s, so nothing is tested there", sb_text(&empty));
	return EXIT_OK;
}

int level_option(const char *name, const struct model *m, uint8_t *ret)
{
	struct level_set levels = {{false}};
	int status = name ? parse_level(m, name, strlen(name), ret) : EXIT_OK;

	if (!name || status != EXIT_OK)
		return status;
	levels.has[level_index(*ret)] = true;
	return report_empty_levels(m, &levels);
}

int levels_option(const char *names, const struct model *m, struct level_set *ret)
{
	*ret = (struct level_set){{false}};
	if (!names) {
		memset(ret->has + 1, true, m->nlevels);
		ret->has[0] = m->nshared > 0;
		return EXIT_OK;
	}
	for (const char *at = names; at; at = strchr(at, ',') ? strchr(at, ',') + 1 : NULL) {
		uint8_t level;
		int status = parse_level(m, at, strcspn(at, ","), &level);

		if (status != EXIT_OK)
			return status;
		ret->has[level_index(level)] = true;
	}
	return report_empty_levels(m, ret);
}

int service_option(const char *name, const struct model *m, uint32_t *ret)
{
	const char *names[SERVICES_LISTED];
	CLEANUP(sb_release) struct strbuf first = {0};

	*ret = name ? service_named(m, name, strlen(name)) : NO_SERVICE;
	if (!name || *ret != NO_SERVICE)
		return EXIT_OK;
	struct did_you_mean s = did_you_mean_begin(name);
	uint32_t n = 0;
	for (uint32_t i = 0; i < m->nservices; i++) {
		const char *service = str_text(m->strings, m->services[i].name);

		if (service_is_part(&m->services[i]))
			continue;
		did_you_mean_offer(&s, service);
		if (n < SERVICES_LISTED)
			names[n] = service;
		n++;
	}
	if (s.best || !m->nservices)
		return report_unknown_name("the file has no service", &s);
	sb_add_names(&first, names, MIN(n, SERVICES_LISTED), n);
	return report_argument_error("unknown service '%s'; the file has %s", name, sb_text(&first));
}
