/* descriptive_keys - the keys that only tell people about a file or a service */
#include "base/text.h"
#include "loader/records_p.h"
#include "loader/schema_keys.h"

const char *const descriptive_keys[] = {
	"annotations", "comment", "contact", "dashboard", "description", "docs",  "labels",
	"name",        "notes",   "oncall",  "owner",     "port",        "ports", "repo",
	"runbook",     "tags",    "team",    "url",       NULL,
};

bool is_descriptive_key(const char *name)
{
	return text_is_among_words(name, descriptive_keys);
}
