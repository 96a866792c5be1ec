#include "lib/given.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "loader/loader.h"

static enum load_result load_text(const char *yaml, struct diag_list *diags, struct model **ret)
{
	struct source source;
	enum load_result result;

	source_from_text(&source, "given.yaml", yaml, strlen(yaml));
	result = load_model(&source, diags, ret);
	source_release(&source);
	return result;
}

struct model *given_model(const char *yaml)
{
	struct diag_list diags = {0};
	struct model *m = NULL;

	if (load_text(yaml, &diags, &m) != LOAD_OK) {
		for (size_t i = 0; i < diags.all.len; i++)
			print_error("given.yaml:%u:%u: %s\n", diags.all.at[i]->pos.line,
			            diags.all.at[i]->pos.col, diags.all.at[i]->message);
		fputs(yaml, stderr); /* cmocka truncates long messages */
		fail_msg("the given model can't be loaded");
	}
	diag_release(&diags);
	return m;
}

struct model *model_or_null(const char *yaml)
{
	struct diag_list diags = {0};
	struct model *m = NULL;
	bool loaded = load_text(yaml, &diags, &m) == LOAD_OK;

	diag_release(&diags);
	if (loaded)
		return m;
	model_free(m);
	return NULL;
}

step_list given_steps(const struct model *m, const char *actions, struct arena *arena)
{
	step_list steps = {0};
	const char *why = NULL;

	if (!actions_parse_text(m, actions, arena, &steps, &why))
		fail_msg("'%s': %s", actions, why);
	return steps;
}

void sb_add_outcome(struct strbuf *sb, const struct outcome *o)
{
	char rpo[32], rto[32];

	sb_addf(
		sb,
		"writes %s, reads %s, data %s, status %s, rpo %s, rto %s, live %u, leader %u%s%s%s%s%s%s",
		availability_names[o->writes], availability_names[o->reads], data_names[o->loss.verdict],
		status_names[o->status], duration_text(o->loss.rpo, rpo), duration_text(o->rto, rto),
		o->live, o->leader, o->promoted ? ", promoted" : "", o->accepted ? ", accepted" : "",
		o->unclean ? ", unclean" : "", o->restored ? ", restored" : "",
		o->fallback ? ", fallback" : "", o->split ? ", split" : "");
	if (o->split)
		sb_addf(sb, " into %u", o->sides);
	if (o->empty)
		sb_addf(sb, ", %u empty", o->empty);
	if (o->starting)
		sb_addf(sb, ", %u starting", o->starting);
	if (o->paused)
		sb_addf(sb, ", %u paused", o->paused);
	if (o->overwritten)
		sb_add(sb, ", overwritten");
	if (o->loss.verdict_if_moved != o->loss.verdict)
		sb_addf(sb, ", data %s if the leader had moved", data_names[o->loss.verdict_if_moved]);
}

bool outcomes_equal(const struct outcome *a, const struct outcome *b, bool has_leader)
{
	return a->writes == b->writes && a->reads == b->reads && a->loss.verdict == b->loss.verdict &&
	       a->status == b->status && a->promoted == b->promoted && a->accepted == b->accepted &&
	       a->fallback == b->fallback && a->unclean == b->unclean && a->restored == b->restored &&
	       a->empty == b->empty && a->starting == b->starting && a->paused == b->paused &&
	       a->overwritten == b->overwritten && a->split == b->split && a->sides == b->sides &&
	       a->live == b->live && (!has_leader || a->leader == b->leader) &&
	       a->loss.rpo == b->loss.rpo && a->rto == b->rto &&
	       a->loss.verdict_if_moved == b->loss.verdict_if_moved &&
	       a->loss.rpo_if_moved == b->loss.rpo_if_moved;
}
