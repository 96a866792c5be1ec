#include "lib/checked.h"

#include <string.h>

#include "advice/adviser.h"
#include "check/rule_list.h"
#include "check/suppress.h"
#include "loader/loader.h"
#include "loader/rewrite/rewrite.h"
#include "sql/tables/query.h"
#include "yaml/ignore_comments.h"

/* ---- files from pieces ---- */

static bool begins_with_section(const char *text)
{
	static const char *const sections[] = {
		"title:", "include:", "levels:", "topology:", "shared:", "links:", "systems:", "services:", "scenarios:",
		"lesson:", "rules:", "x-", "#",
	};

	for (size_t i = 0; i < sizeof(sections) / sizeof(*sections); i++)
		if (!strncmp(text, sections[i], strlen(sections[i])))
			return true;
	return false;
}

static void sb_add_indented(struct strbuf *sb, const char *text, const char *indent)
{
	while (*text) {
		size_t len = strcspn(text, "\n");

		sb_addf(sb, "%s%.*s\n", indent, (int)len, text);
		text += len + (text[len] == '\n');
	}
}

void sb_add_whole_file(struct strbuf *sb, const char *piece)
{
	if (!strncmp(piece, "faultline", 9) || !strncmp(piece, "api", 3)) {
		sb_add(sb, piece);
		return;
	}
	sb_add(sb, "faultline: 1\n");
	if (!strstr(piece, "topology:"))
		sb_add(sb, "topology: {us-east-1: {us-east-1a: [n1, n2]}}\n");
	if (begins_with_section(piece)) {
		sb_addf(sb, "%s\n", piece);
		return;
	}
	sb_add(sb, "services:\n  s:\n");
	sb_add_indented(sb, piece, "    ");
	if (!strstr(piece, "replicas:") && !strstr(piece, "groups:"))
		sb_add(sb, "    replicas: [n1]\n");
}

/* ---- what is found ---- */

static void judge(const struct source *source, const struct model *m, struct diag_list *diags)
{
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);
	const struct model_text text = rewrite_text_of_model(source);
	struct selection all = {0};
	suppressed_list suppressed = {0};
	ignore_comment_list remarks = {0};

	check_model(a, CHECK_MERGED, NULL, diags);
	advise_findings(a, &text, diags);
	query_check_rules(a, &sql_limits_of_rules, diags);
	ignore_comments_find(source, &diags->arena, &remarks);
	suppress_findings(diags, &remarks, &all, &suppressed);
	vec_free(&suppressed);
	vec_free(&remarks);
	analysis_free(a);
	engine_free(e);
}

void check_text(const char *yaml, struct diag_list *ret)
{
	struct source source;
	struct model *m = NULL;

	*ret = (struct diag_list){0};
	source_from_text(&source, "example.yaml", yaml, strlen(yaml));
	if (load_model(&source, ret, &m) == LOAD_FOREIGN)
		load_report_foreign_file(&source, ret);
	if (m)
		judge(&source, m, ret);
	model_free(m);
	source_release(&source);
}

const struct diag *diag_with_code(const struct diag_list *diags, const char *code)
{
	for (size_t i = 0; i < diags->all.len; i++)
		if (!strcmp(diags->all.at[i]->code, code))
			return diags->all.at[i];
	return NULL;
}
