/* host_names - compares the names of hosts, with or without their domains */
#include <string.h>

#include "import/inventory/inventory_p.h"

static int character_order(char c)
{
	return c == '.' ? 1 : (unsigned char)ascii_lower(c);
}

int compare_host_names(const char *a, const char *b)
{
	for (; *a && character_order(*a) == character_order(*b); a++)
		b++;
	return character_order(*a) - character_order(*b);
}

bool continues_with_domain(const char *longer, const char *text)
{
	size_t len = strlen(text);

	return strlen(longer) > len && longer[len] == '.' &&
	       slice_is_like((struct slice){longer, len}, text);
}

bool can_be_same_host(const char *a, const char *b)
{
	return !compare_host_names(a, b) || (!is_address(a) && !is_address(b) &&
	                                     (continues_with_domain(a, b) ||
	                                      continues_with_domain(b, a)));
}

bool has_host(const char *name, const char *host)
{
	struct slice own = host_of(slice_of(name ? name : ""));
	CLEANUP(free_pointer) char *text = xstrndup(own.at, own.len);

	return *text && can_be_same_host(text, host);
}
