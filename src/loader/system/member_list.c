/*
 * member_list - parses lists of members, as the configurations of products have them
 *
 * Entries are separated by commas or spaces, and all but the host is optional:
 *
 *   [LABEL= | ID@] [SCHEME://] HOST [:PORTS AND OPTIONS]      or      "ANY TEXT"
 */
#include <string.h>

#include "base/text.h"
#include "loader/system/system_p.h"
#include "model/names.h"

static const char member_separators[] = ", \t\r\n";

static domain_id domain_called(const struct model *m, const char *name, size_t len)
{
	place_id found;

	if (!len || place_resolve(m, name, len, &found, NULL, 0, NULL) != RESOLVE_OK)
		return NO_DOMAIN;
	return found != ROOT && found < m->ndomains ? found : NO_DOMAIN;
}

/* "kafka-1.example.com" can be "kafka-1" in the topology, but "10.0.0.1" isn't "10". */
static domain_id domain_of_host(const struct model *m, const char *host)
{
	const domain_id whole = domain_called(m, host, strlen(host));
	const bool is_address = !host[strspn(host, "0123456789.")];

	return whole != NO_DOMAIN || is_address ? whole : domain_called(m, host, strcspn(host, "."));
}

static struct named_member parse_entry(struct arena *arena, const char *entry)
{
	const size_t label = strcspn(entry, "=@");
	const char *address = entry[label] ? entry + label + 1 : entry;
	const char *scheme = strstr(address, "://");
	const char *host = scheme ? scheme + strlen("://") : address;
	const size_t len = strcspn(host, *host == '[' ? "]" : ":/;");

	return (struct named_member){.id = arena_strndup(arena, entry, label),
	                             .host = arena_strndup(arena, host, len),
	                             .is_observer = strstr(host + len, ":observer")};
}

static struct named_member take_entry(struct arena *arena, const char **at)
{
	const bool is_quoted = **at == '"';
	const char *start = *at + is_quoted;
	const size_t len = strcspn(start, is_quoted ? "\"" : member_separators);
	const char *text = arena_strndup(arena, start, len);

	*at = start + len + (is_quoted && start[len]);
	return is_quoted ? (struct named_member){.id = text, .host = text} : parse_entry(arena, text);
}

static bool has_id(const struct member_list *list, const char *id)
{
	ARRAY_EACH(known, list->at, list->n)
		if (!strcmp(known->id, id))
			return true;
	return false;
}

void member_list_parse(struct loader *l, const char *at, struct member_list *list)
{
	if (!list->at)
		list->at = arena_alloc(&l->arena, MAX_NAMED_MEMBERS * sizeof(*list->at));
	for (at += strspn(at, member_separators); *at && list->n < MAX_NAMED_MEMBERS;
	     at += strspn(at, member_separators)) {
		struct named_member member = take_entry(&l->arena, &at);

		member.domain = domain_of_host(l->builder.model, member.host);
		if (!has_id(list, member.id))
			list->at[list->n++] = member;
	}
}

bool named_member_is_on(const struct model *m, const struct named_member *member, domain_id place)
{
	if (member->domain != NO_DOMAIN)
		return domain_contains(m, place, member->domain);
	return text_is_same_word(member->host, place_name(m, place));
}
