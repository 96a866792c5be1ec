/* hook_refusal - tells the author of a refused change what to do next */
#include "input/hook_refusal.h"

#include <stdlib.h>
#include <string.h>

#include "base/shell_words.h"
#include "input/hook_config.h"
#include "input/settings/repository_settings.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "output/print_document.h"

#define USUAL_BASELINE ".faultline-baseline.yaml"

static const char *as_shell_word(struct document *doc, const char *word)
{
	const char *const words[] = {word, NULL};

	return document_text(doc, "{text %s}", TEXT(&doc->arena, sb_add_shell_words, words));
}

/* Adds the command that checks all files with an option, even if only the hook is installed. */
static void add_check_command(struct document *doc, const struct hook_refusal *r, const char *id,
                              const char *option)
{
	if (hook_is_pre_commit())
		document_detail(doc, "FAULTLINE_OPTIONS=%s pre-commit run %s --all-files",
		                as_shell_word(doc, option), id);
	else
		document_detail(doc, "faultline check %s%s .", r->has_manifests ? "--kubernetes " : "",
		                option);
}

static void add_tightening(struct document *doc, const struct hook_refusal *r, const char *id)
{
	const char *file = as_shell_word(doc, r->baseline ? r->baseline : USUAL_BASELINE);
	const char *option = hook_is_pre_commit() ?
	                         "--tighten-baseline" :
	                         document_text(doc, "--tighten-baseline --baseline=%s", file);

	document_line(doc, LABEL_FIX, "take the fixed findings out of the baseline:");
	add_check_command(doc, r, id, option);
	document_detail(doc, "git add %s", file);
}

static void add_baseline_choice(struct document *doc, const struct hook_refusal *r, const char *id)
{
	const char *file = r->baseline ? r->baseline : USUAL_BASELINE;
	const char *option = document_text(doc, "--write-baseline=%s", as_shell_word(doc, file));

	document_line(doc, LABEL_INSTEAD, "accept today's findings in a baseline, and commit it:");
	add_check_command(doc, r, id, option);
	if (r->baseline) {
		document_detail(doc, "git add %s", as_shell_word(doc, file));
		return;
	}
	document_detail(doc, "echo 'baseline: " USUAL_BASELINE "' >> " SETTINGS_NAME);
	document_detail(doc, "git add " USUAL_BASELINE " " SETTINGS_NAME);
}

/* A merge that a hook has refused is completed with `git commit`, too. */
static const char *name_refused_command(void)
{
	if (getenv("PRE_COMMIT_REMOTE_NAME"))
		return "git push";
	return hook_is_git() ? "git commit" : "pre-commit run";
}

/* Returns the command that skips the comparison of versions, whose hook has this ID. */
static const char *name_skipping_command(struct document *doc, const char *id)
{
	const char *skipped = getenv("SKIP");

	if (!hook_is_pre_commit())
		return "git commit --no-verify ...";
	if (skipped && *skipped)
		id = document_text(doc, "%s,%s", as_shell_word(doc, skipped), id);
	return document_text(doc, "SKIP=%s %s ...", id, name_refused_command());
}

/* Skipping `check` would leave an error that refuses everybody's next commit. */
static void add_relaxing_choice(struct document *doc)
{
	const char *id = hook_is_pre_commit() ? hook_config_find_comparison(&doc->arena) : NULL;

	if (!id) {
		document_line(doc, LABEL_INSTEAD, "if it is deliberate, relax the requirement in the file");
		return;
	}
	document_line(doc, LABEL_INSTEAD,
	              "if it is deliberate, relax the requirement in the file, and run:");
	document_detail(doc, "%s", name_skipping_command(doc, as_shell_word(doc, id)));
}

void hook_refusal_print(const struct input_request *in, const struct hook_refusal *r)
{
	CLEANUP(document_release) struct document doc = {.model = NULL};

	if (in->output.quiet || (!hook_is_pre_commit() && !hook_is_git()))
		return;
	const char *id = as_shell_word(&doc, hook_config_find_id(r->command, r->usual_id, &doc.arena));

	if (r->has_stale_baseline)
		add_tightening(&doc, r, id);
	if (r->warning)
		document_line(&doc, LABEL_INSTEAD,
		              "accept the warning on its line: # faultline:ignore %s -- REASON",
		              r->warning);
	if (r->remote_without_head) {
		document_line(&doc, LABEL_INSTEAD,
		              "if the remote's default branch has this already, tell git which that is:");
		document_detail(&doc, "git remote set-head %s --auto",
		                as_shell_word(&doc, r->remote_without_head));
	}
	if (!strcmp(r->command, "diff"))
		document_line(&doc, LABEL_INSTEAD, "if it is deliberate: %s",
		              name_skipping_command(&doc, id));
	else if (r->baseline_helps && !r->is_only_stale)
		add_baseline_choice(&doc, r, id);
	else if (r->has_error && !r->has_invalid_file)
		add_relaxing_choice(&doc);
	fflush(stdout);
	document_print(error_output(), &doc, (struct text_look){.width = 0}); /* commands can't wrap */
}
