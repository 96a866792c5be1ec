/* gitlab - GitLab Code Quality report: an array of findings with unique fingerprints */
#include "output/check/check_report_p.h"

static const char *const gitlab_severities[] = {
	[SEVERITY_NOTE] = "info",
	[SEVERITY_WARNING] = "minor",
	[SEVERITY_ERROR] = "major",
};

static void gitlab_begin(struct report *r)
{
	json_open_array(&r->state->json, NULL);
}

static void gitlab_finding(struct report *r, const struct checked_file *file, const struct diag *d)
{
	const char *path = path_at_position(r, file, d->pos);
	const struct annotated_place place = place_to_annotate(r, file, d);
	struct json *j = &r->state->json;
	CLEANUP(sb_release) struct strbuf description = {0};
	char hash[SHA256_HEX];

	sb_addf(&description, "%s: %s", d->code, d->message);
	compute_fingerprint(r, path, d, hash);
	json_add(j,
	         "{description: %s, check_name: %s, fingerprint: %s, severity: %s, "
	         "location: {path: %s, lines: {begin: %u}}}",
	         sb_text(&description), d->code, hash, gitlab_severities[d->severity], place.path,
	         place.pos.line);
}

const struct findings_format gitlab_findings = {
	.begin = gitlab_begin,
	.finding = gitlab_finding,
};
