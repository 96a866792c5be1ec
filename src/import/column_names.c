/*
 * column_names - the usual names of columns in tables and of labels of machines, such as "Data
 * Center", "rack_id" and "Hostname".
 */
#include "import/column_names_p.h"

#include <string.h>

#define MAX_HEADING_LENGTH 48u

/*
 * Names in lower case without spaces and other separators. The names for machines are in the order
 * of preference: if a table has columns "hostname" and "name", the first one has the machine.
 */
static const char *const machine_words[] = {
	"node", "hostname", "host", "server", "machine", "name", "instance", "vm", "device", "fqdn",
	"computer", "broker", "member", "pod", "virtualmachine", "guest", "dns", "dnsname",
	"privatednsname", "privatedns", "systemname", NULL,
};

/* These run on the machines of another column. */
static const char *const guest_words[] = {"vm", "virtualmachine", "guest", "pod", NULL};

/* Other names and addresses of a machine. */
static const char *const alias_words[] = {
	"ip", "ipaddress", "ipaddr", "address", "ipv4", "ipv6", "ipv4address", "ipv6address",
	"primaryip", "primaryipv4", "privateip", "privateipaddress", "internalip", "hostip", "hostaddress",
	"managementip", "mgmtip", "publicip", "externalip", "publicipaddress", "instanceid", "id",
	"nodeid", "hostid", "machineid", "uuid", "shortname", "alias", NULL,
};

static const char *const attribute_words[] = {
	"os",
	"operatingsystem",
	"osversion",
	"osname",
	"distribution",
	"kernel",
	"platform",
	"arch",
	"architecture",
	"model",
	"vendor",
	"manufacturer",
	"make",
	"product",
	"hardware",
	"serial",
	"serialnumber",
	"sn",
	"asset",
	"assettag",
	"assetnumber",
	"inventorynumber",
	"mac",
	"macaddress",
	"owner",
	"team",
	"contact",
	"responsible",
	"department",
	"customer",
	"tenant",
	"project",
	"costcenter",
	"environment",
	"env",
	"stage",
	"tier",
	"role",
	"roles",
	"function",
	"purpose",
	"usage",
	"application",
	"app",
	"type",
	"kind",
	"instancetype",
	"machinetype",
	"flavor",
	"size",
	"devicetype",
	"devicerole",
	"cpu",
	"cpus",
	"cores",
	"vcpu",
	"vcpus",
	"ram",
	"memory",
	"mem",
	"disk",
	"disks",
	"storage",
	"capacity",
	"comment",
	"comments",
	"note",
	"notes",
	"description",
	"remarks",
	"tags",
	"labels",
	"created",
	"updated",
	"date",
	"installed",
	"purchased",
	"purchasedate",
	"warranty",
	"support",
	"price",
	"cost",
	"unit",
	"units",
	"u",
	"height",
	"position",
	"rackunit",
	"rackposition",
	"slot",
	"face",
	"port",
	"ports",
	"vlan",
	"subnet",
	"network",
	"mask",
	"netmask",
	"gateway",
	"domain",
	"cluster",
	"version",
	"uptime",
	"age",
	"lastseen",
	"priority",
	"weight",
	"number",
	"count",
	"power",
	"watt",
	"load",
	"health",
	"ready",
	"active",
	"enabled",
	"monitored",
	"backup",
	"used",
	"replica",
	"shard",
	"copy",
	NULL,
};

/* The words that headings of a use have, and endings that they can also have. */
static const struct { const char *const *words, *endings[12]; } uses[] = {
	[MACHINE_HEADING] = {machine_words, {"name"}},
	[GUEST_HEADING] = {guest_words, {"name"}},
	[ALIAS_HEADING] = {alias_words, {NULL}},
	[ATTRIBUTE_HEADING] = {attribute_words, {"number", "num", "no", "nr", "index", "name", "id",
	                                         "type", "date", "version"}},
};

/*
 * With one of the first words at the end, a heading is the state of something. It is that of the
 * machine without other words, or with one of the second ones.
 */
static const char *const state_words[] = {
	"state", "status", "health", "healthy", "alive", "online", "reachable", "reachability",
	"availability", "available", "power", "ready", "running", "up", "isup", "isalive", "operational",
	"connectivity", "condition", "healthcheck", "healthstatus", "ping",
}, *const machine_state_words[] = {
	"", "oper", "operational", "operation", "power", "powered", "current", "overall", "system", "run",
	"running", "health", "healthcheck", "availability", "connection", "is", "node", "server", "host",
	"machine", "instance", "vm", "device", "member", "broker", "ping", "admin", "service", "live",
	NULL,
};

/* With these at the end or at the beginning, a heading such as "rack_units" counts something. */
static const char *const count_endings[] = {
	"count", "units", "total", "size", "weight", "height", "capacity", "percent", "quantity", "qty",
	"amount", "gb", "tb", "mb", "ghz", "mhz", "watts", "kw",
}, *const count_beginnings[] = {"numberof", "num", "noof", "nr", "count", "total", "max", "min"};

static const struct { const char *level, *words[10]; } level_words[] = {
	{"cloud", {"cloud", "provider", "cloudprovider"}},
	{"continent", {"continent"}},
	{"country", {"country"}},
	{"region", {"region", "awsregion", "cloudregion", "georegion"}},
	{"city", {"city", "town", "metro"}},
	{"campus", {"campus"}},
	{"az", {"az", "zone", "availabilityzone", "awsavailabilityzone", "availzone", "avzone",
	        "failurezone"}},
	{"dc", {"dc", "datacenter", "datacentre", "site", "facility"}},
	{"location", {"location"}},
	{"building", {"building", "bldg"}},
	{"floor", {"floor"}},
	{"hall", {"hall", "datahall"}},
	{"room", {"room", "serverroom"}},
	{"suite", {"suite"}},
	{"cage", {"cage"}},
	{"row", {"row", "aisle"}},
	{"pdu", {"pdu"}},
	{"rack", {"rack", "cabinet"}},
	{"chassis", {"chassis", "enclosure", "bladeenclosure"}},
	{"host", {"host", "hypervisor", "esxhost", "vmhost", "physicalhost"}},
	{"node", {NULL}},
};

/* A heading in the form of the lists above: "Rack_ID" becomes "rackid". */
struct plain { char text[MAX_HEADING_LENGTH]; size_t len; };

static struct plain plain_of(struct slice heading)
{
	struct plain p = {.len = 0};

	for (size_t i = 0; i < heading.len; i++) {
		char c = ascii_lower(heading.at[i]);
		if (strchr(" -_.\t", c))
			continue;
		if (p.len + 1 >= sizeof(p.text) || !c)
			return (struct plain){.len = 0};
		p.text[p.len++] = c;
	}
	return p;
}

static bool remove_ending(struct plain *p, const char *ending)
{
	size_t len = strlen(ending);

	if (p->len <= len || memcmp(p->text + p->len - len, ending, len) != 0)
		return false;
	p->len -= len;
	p->text[p->len] = '\0';
	return true;
}

/* Returns the position of the heading in a list of words, or SIZE_MAX. */
static size_t find_word(const struct plain *p, const char *const *words)
{
	for (size_t i = 0; words[i]; i++)
		if (!strcmp(words[i], p->text))
			return i;
	return SIZE_MAX;
}

/* Returns an index into level_words, or SIZE_MAX if it is not a level. */
static size_t find_level_words(const struct plain *p)
{
	for (size_t i = 0; i < COUNT_OF(level_words); i++)
		if (find_word(p, level_words[i].words) != SIZE_MAX)
			return i;
	return SIZE_MAX;
}

const char *level_for_heading(struct slice word)
{
	static const char *const endings[] = {"name", "id", "code", "number", "label"};
	struct plain p = plain_of(word);
	size_t level = find_level_words(&p);

	for (size_t i = 0; i < COUNT_OF(endings) && level == SIZE_MAX; i++)
		/* a "hostname" is a machine */
		if (remove_ending(&p, endings[i]) && strcmp(p.text, "host") != 0)
			level = find_level_words(&p);
	return level == SIZE_MAX ? NULL : level_words[level].level;
}

size_t level_rank(const char *level)
{
	for (size_t i = 0; i < COUNT_OF(level_words); i++)
		if (!strcmp(level_words[i].level, level))
			return i;
	return SIZE_MAX;
}

size_t heading_rank(struct slice heading, enum heading_use use)
{
	struct plain p = plain_of(heading);
	size_t rank = find_word(&p, uses[use].words);

	for (const char *const *ending = uses[use].endings; *ending && rank == SIZE_MAX; ending++)
		if (remove_ending(&p, *ending))
			rank = find_word(&p, uses[use].words);
	return rank;
}

bool is_heading_named(struct slice heading, const char *name)
{
	const struct plain p = plain_of(heading);

	return slice_is(heading, name) || (p.len && !strcmp(p.text, plain_of(slice_of(name)).text));
}

bool is_state_heading(struct slice heading)
{
	struct plain p = plain_of(heading);

	for (size_t i = 0; i < COUNT_OF(state_words); i++) {
		struct plain qualifier = p;
		if (!strcmp(p.text, state_words[i]) ||
		    (remove_ending(&qualifier, state_words[i]) &&
		     find_word(&qualifier, machine_state_words) != SIZE_MAX))
			return true;
	}
	return false;
}

bool is_count_heading(struct slice heading)
{
	struct plain p = plain_of(heading), short_form = p;

	for (size_t i = 0; i < COUNT_OF(count_endings); i++)
		if (remove_ending(&short_form, count_endings[i]))
			return true;
	for (size_t i = 0; i < COUNT_OF(count_beginnings); i++)
		if (!strncmp(p.text, count_beginnings[i], strlen(count_beginnings[i])))
			return true;
	/* a plural such as "cores" */
	return p.len > 3 && p.text[p.len - 1] == 's' && !strchr("suia", p.text[p.len - 2]);
}
