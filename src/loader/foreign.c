/*
 * foreign - explains what a file is if it isn't a placement file
 *
 * The format is recognized by the top-level keys, which are found without a YAML parser.
 */

#include <stdlib.h>
#include <string.h>

#include "import/exports.h"
#include "loader/files_p.h"
#include "loader/hints_p.h"
#include "loader/loader.h"
#include "yaml/errors.h"

#define MAX_KEYS 3

/* The first entry whose keys all exist applies. */
static const struct { const char *keys[MAX_KEYS], *what; } formats[] = {
	{{"AWSTemplateFormatVersion"}, "an AWS CloudFormation template"},
	{{"scrape_configs"}, "a Prometheus configuration"},
	{{"openapi"}, "an OpenAPI description"},
	{{"on", "jobs"}, "a GitHub workflow"},
	{{"services", "image"}, "a Docker Compose file"},
	{{"services", "build"}, "a Docker Compose file"},
	{{"stages", "script"}, "a GitLab pipeline"},
	{{"hosts", "tasks"}, "an Ansible playbook"},
	{{"hosts", "roles"}, "an Ansible playbook"},
	{{"scope", "bootstrap", "postgresql"}, "a Patroni configuration"},
	{{"seed_provider"}, "a Cassandra configuration"},
	{{"cluster.name"}, "an Elasticsearch configuration"},
};

static const char *find_format(const struct source *s)
{
	size_t len;

	for (size_t i = 0; i < COUNT_OF(formats); i++) {
		size_t found = 0;

		while (found < MAX_KEYS && formats[i].keys[found] &&
		       find_key_value(s, formats[i].keys[found], false, &len))
			found++;
		if (found == MAX_KEYS || !formats[i].keys[found])
			return formats[i].what;
	}
	return NULL;
}

static struct diag *explain(struct load_errors *f, const char *text)
{
	return load_error(f, FOREIGN_FILE, (struct src_pos){0}, "%s", text);
}

static void explain_manifest(struct load_errors *f, const struct source *s)
{
	size_t len = 0;
	const char *kind = find_key_value(s, "kind", true, &len);
	CLEANUP(sb_release) struct strbuf text = {0};

	sb_add(&text, "this is a Kubernetes manifest");
	if (len) {
		sb_add(&text, " (");
		sb_addn(&text, kind, len < 40 ? len : 40);
		sb_addc(&text, ')');
	}
	sb_add(&text, ", not a placement file");
	load_error_hint(f, explain(f, sb_text(&text)),
	                "'check' reads manifests with a workload, such as a Deployment, and others with "
	                "--nodes 3x3; to check the cluster, run: kubectl get nodes,pods -A -o json > "
	                "cluster.json, then faultline check cluster.json");
}

/* Recognizes "apiVersion: faultline/v1", which is a guess at our format, and not a manifest. */
static bool names_our_api(const struct source *s)
{
	size_t len;
	const char *api = find_key_value(s, MANIFEST_KEY, true, &len);

	return api && memmem(api, len, "faultline", strlen("faultline"));
}

/* Returns whether the file has top-level keys of placement files, and only lacks "faultline: 1". */
static bool lacks_version(const struct source *source)
{
	size_t len;

	return find_key_value_in_yaml(source, "topology", true, &len) ||
	       find_key_value_in_yaml(source, "levels", true, &len);
}

void load_report_foreign_file(struct source *source, struct diag_list *diags)
{
	CLEANUP(load_errors_release) struct load_errors f = {.diags = diags};
	size_t len;
	bool ours = find_key_value(source, "topology", true, &len) || names_our_api(source);
	const char *what = ours ? NULL : find_format(source);
	const struct foreign_text *other = ours ? NULL : export_foreign_text(source->text, source->len);

	if (!ours && find_key_value(source, MANIFEST_KEY, true, &len)) {
		explain_manifest(&f, source);
	} else if (what) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_addf(&text, "this is %s, not a placement file", what);
		load_error_hint(&f, explain(&f, sb_text(&text)),
		                "to check a running cluster, 'faultline import' lists the systems and what to "
		                "run; 'man 5 faultline' describes placement files");
	} else if (other) {
		CLEANUP(sb_release) struct strbuf text = {0};

		sb_addf(&text, "this is %s, not a placement file", other->what);
		load_error_hint(&f, explain(&f, sb_text(&text)), "%s", other->advice);
	} else if (!source->len) {
		load_error_hint(&f, explain(&f, "the file is empty"),
		                "if a command wrote it, that command may have failed; a placement file begins "
		                "with 'faultline: 1'");
	} else if (ours || may_become_ours(source)) {
		report_errors_besides_version(source, diags);
		load_error_hint(&f, explain(&f, "the file has no top-level key 'faultline'"),
		                "add 'faultline: 1' (the format version) at the top");
		diag_sort(diags);
	} else {
		struct diag *d = explain(&f, "this is neither a placement file nor a known export");

		add_example_file(diags, d);
		load_error_hint(&f, d,
		                "a placement file begins with 'faultline: 1'; 'faultline import' lists the "
		                "supported exports");
	}
}

#define LARGEST_OTHER ((size_t)4 << 20) /* bytes; larger files with marks are exports */

/* Returns whether a text has the keys of another YAML format. Then its values decide nothing. */
static bool may_be_other_yaml(const struct source *source)
{
	size_t len;

	if (source->len > LARGEST_OTHER || strchr("{[", *source->text))
		return false;
	return find_key_value_in_yaml(source, MANIFEST_KEY, true, &len) || find_format(source);
}

bool load_is_export(const struct source *source)
{
	struct yaml_meaning m;

	if (load_is_placement_file(source) || lacks_version(source))
		return false;
	if (!source->len)
		return export_is_output_of_server(source->name);
	const bool has_marks = export_is_known(source->text, source->len);

	if (has_marks && !may_be_other_yaml(source))
		return true;
	yaml_to_json(source->text, source->len, &m);
	bool is = (has_marks && !(m.json && *m.json == '{')) ||
	          (m.json && export_is_known(m.json, m.len));
	is |= !(m.json && *m.json == '{') && export_has_command(source->text, source->len);
	free(m.json);
	free(m.fault);
	return is;
}
