/*
 * foreign_texts - recognizes files of other tools that describe machines, but can't be imported.
 *
 * Some of their lines look like CSV or JSON, so they have to be recognized before they are read.
 */
#include "import/paste/foreign_texts_p.h"

#include "base/ascii.h"
#include "import/text/lines_p.h"

#define MAX_SEARCHED ((size_t)64 << 10) /* bytes at the beginning of a text */

/* Moves to the next line that is neither empty nor a comment. Returns false at the end. */
static bool next_content(struct text_lines *lines, struct slice *ret)
{
	while (lines_next(lines)) {
		*ret = slice_trim(lines->now);
		if (ret->len && *ret->at != '#' && *ret->at != ';' && !slice_is(*ret, "---"))
			return true;
	}
	return false;
}

static bool has_line(struct slice text, const char *beginning)
{
	LINES_EACH(lines, text)
		if (slice_begins(lines.now, beginning))
			return true;
	return false;
}

static bool is_terraform_output(struct slice text)
{
	return slice_find(text, "\"terraform_version\"") ||
	       has_line(text, "Terraform will perform the following actions") ||
	       has_line(text, "OpenTofu will perform the following actions");
}

static bool is_terraform_source(struct slice text)
{
	return has_line(text, "resource \"") || has_line(text, "terraform {") ||
	       has_line(text, "provider \"") || has_line(text, "module \"") ||
	       has_line(text, "variable \"") || has_line(text, "locals {");
}

static bool is_tiup_topology(struct slice text)
{
	return has_line(text, "pd_servers:") || has_line(text, "tikv_servers:");
}

/* Returns whether a line is the heading of an INI section, such as "[web]" or "[db:children]". */
static bool is_section(struct slice line)
{
	return line.len > 2 && *line.at == '[' && ascii_is_letter(line.at[1]) &&
	       line.at[line.len - 1] == ']' && !slice_find(line, ",") && !slice_find(line, " ");
}

/* In an inventory, a section lists hosts, as in "web1 rack=r1". Other INI files have settings. */
static bool is_ini_inventory(struct slice text)
{
	struct text_lines lines = lines_of(text);
	struct slice line, host, next;

	if (!next_content(&lines, &line) || !is_section(line) || !next_content(&lines, &line))
		return false;
	if (!slice_word(&line, &host) || slice_find(host, "=") || slice_find(host, ","))
		return false;
	return !slice_word(&line, &next) || (*next.at != '=' && slice_find(next, "="));
}

static bool is_ansible_inventory(struct slice text)
{
	return slice_find(text, "ansible_host:") || slice_find(text, "ansible_host=") ||
	       (slice_find(text, "\"_meta\"") && slice_find(text, "\"hostvars\"")) ||
	       (has_line(text, "all:") && slice_find(text, " hosts:")) ||
	       slice_find(text, ":children]") || is_ini_inventory(text);
}

/* cassandra-topology.properties has only lines such as "10.0.0.1=dc1:rack1". */
static bool is_snitch_topology(struct slice text)
{
	struct text_lines lines = lines_of(text);
	bool has_address = false;

	for (struct slice line; next_content(&lines, &line);) {
		if (slice_count(line, '=') != 1 || slice_count(slice_after(line, "="), ':') != 1)
			return false;
		has_address |= ascii_is_digit(*line.at) || slice_begins(line, "default");
	}
	return has_address;
}

static bool is_snitch_file(struct slice text)
{
	return is_snitch_topology(text) || (has_line(text, "dc=") && has_line(text, "rack="));
}

const struct foreign_text *find_foreign_text(struct slice text)
{
	static const struct {
		bool (*fits)(struct slice text);
		struct foreign_text text;
	} all[] = {
		{is_terraform_output,
		 {"a Terraform plan or state",
		  "'faultline import --how csv' has a command that makes a table of its machines"}},
		{is_terraform_source,
		 {"a Terraform configuration",
		  "'faultline import --how csv' has a command that makes a table of the machines in its state"}},
		{is_tiup_topology,
		 {"a TiUP topology of a TiDB cluster",
		  "export the running cluster instead: 'faultline import --how tikv' shows what to run"}},
		{is_ansible_inventory,
		 {"an Ansible inventory",
		  "'faultline import --how csv' has a command that makes a table of its machines"}},
		{is_snitch_file,
		 {"a Cassandra snitch file",
		  "'nodetool status' has the same racks: 'faultline import --how cassandra' shows what to run"}},
	};

	text.len = MIN(text.len, MAX_SEARCHED);
	for (size_t i = 0; i < COUNT_OF(all); i++)
		if (all[i].fits(text))
			return &all[i].text;
	return NULL;
}
