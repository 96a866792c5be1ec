/* show_settings - prints the effective settings of `check`, and where each was set */
#include "pipeline/show_settings_p.h"

#include <stdio.h>
#include <string.h>

#include "base/path.h"
#include "base/shell_words.h"
#include "base/text.h"
#include "input/inputs.h"
#include "input/settings/repository_settings.h"
#include "io/environment.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/progress.h"
#include "io/text_output.h"
#include "output/check/check_report.h"
#include "output/check/diagnostics.h"

#define NAME_COLUMNS 18
#define VALUE_COLUMNS 24

static void show_setting(const char *name, const char *value, const char *who)
{
	CLEANUP(sb_release) struct strbuf clean = {0};

	sb_add_clean(&clean, value, strlen(value));
	int cells = text_cells(sb_text(&clean));
	fprintf(text_output(), "  %-*s%s%*s  %s\n", NAME_COLUMNS, name, sb_text(&clean),
	       cells < VALUE_COLUMNS ? VALUE_COLUMNS - cells : 0, "", who);
}

/* Prints a value that is set in a line of a settings file. */
static void show_setting_in_file(const char *name, const char *value, const char *file,
                                 uint32_t line)
{
	CLEANUP(sb_release) struct strbuf who = {0};

	sb_add_clean(&who, file, strlen(file));
	sb_addf(&who, ":%u", line);
	show_setting(name, value, sb_text(&who));
}

/* ---- options ---- */

static const char *const source_names[] = {
	[SOURCE_NONE] = "default",
	[SOURCE_ENVIRONMENT] = CHECK_VARIABLE,
	[SOURCE_COMMAND_LINE] = "command line",
};

static void show_outputs(const struct shown_settings *s, const char *name)
{
	bool standard = false;

	VEC_EACH(o, s->outputs) {
		CLEANUP(sb_release) struct strbuf value = {0};

		standard |= !o->file;
		sb_addf(&value, "%s%s%s", findings_format_names[o->choice], o->file ? "=" : "",
		        o->file ? o->file : "");
		show_setting(name, sb_text(&value), source_names[o->source]);
	}
	if (!standard && s->format)
		show_setting_in_file(name, findings_format_names[s->format->format], s->format->source.name,
		          s->format->parsed.format.pos.line);
	else if (!standard)
		show_setting(name, findings_format_names[FINDINGS_text], source_names[SOURCE_NONE]);
}

/* Adds a limit of custom rules, or that an option has no value. */
static void add_limit(struct strbuf *sb, const struct shown_settings *s, const char *name)
{
	if (!strcmp(name, "rules-time"))
		sb_addf(sb, "%gs", s->rules->seconds);
	else if (!strcmp(name, "rules-memory"))
		sb_addf(sb, "%zu", s->rules->bytes >> 20);
	else
		sb_addc(sb, '-');
}

static void show_option(const struct shown_settings *s, const struct shown_option *option)
{
	CLEANUP(sb_release) struct strbuf value = {0};

	if (option->value)
		sb_add(&value, option->value);
	else
		add_limit(&value, s, option->name);
	show_setting(option->name, sb_text(&value), source_names[option->source]);
}

/* ---- files ---- */

/* Prints the settings for Kubernetes manifests, nearest first. */
static void show_manifest_settings(const struct shown_settings *s, const struct settings_file *f)
{
	const struct settings_file *nodes = settings_of_nodes(f);

	if (nodes && !s->in->input.nodes)
		show_setting_in_file("nodes", nodes->parsed.nodes.text, nodes->source.name,
		                     nodes->parsed.nodes.pos.line);
	for (; f; f = f->parent)
		VEC_EACH(w, &f->parsed.workloads) {
			const struct scalar *first = w->system.text ? &w->system : &w->survive;
			CLEANUP(sb_release) struct strbuf value = {0};

			sb_add(&value, w->pattern);
			if (w->system.text)
				sb_addf(&value, " system %s", w->system.text);
			if (w->survive.text)
				sb_addf(&value, " survive %s", w->survive.text);
			show_setting_in_file("workload", sb_text(&value), f->source.name, first->pos.line);
		}
}

static void show_rule(const struct policy_rule *r)
{
	CLEANUP(sb_release) struct strbuf value = {0};

	sb_add(&value, r->code);
	if (r->severity != POLICY_IGNORE)
		sb_addf(&value, " %s", severity_name((enum severity)r->severity));
	if (r->glob)
		sb_addf(&value, " in %s", r->glob);
	show_setting_in_file(r->severity == POLICY_IGNORE ? "ignore" : "severity", sb_text(&value),
	                     r->who, r->line);
}

static void show_file(const struct shown_settings *s, const char *name)
{
	const struct settings_file *nearest = s->in->input.no_settings ?
	                                          NULL :
	                                          settings_for(s->settings, name);
	const struct settings_file *who = nearest;
	CLEANUP(free_pointer) char *path = path_in_real_directory(name);
	const struct scalar *exclude = path ? settings_exclude(nearest, path, &who) : NULL;
	CLEANUP(sb_release) struct strbuf head = {0};

	sb_add_file_name(&head, name);
	fprintf(text_output(), "%s:\n", sb_text(&head));
	const struct settings_file *f = settings_of_fail_on(nearest);
	if (f && !s->set->has_fail_on)
		show_setting_in_file("fail-on", fail_words[f->fail_on], f->source.name,
		                     f->parsed.fail_on.pos.line);
	else if (!s->set->has_fail_on)
		show_setting("fail-on", fail_words[DEFAULT_FAIL_ON], source_names[SOURCE_NONE]);
	f = settings_of_baseline(nearest);
	if (f && !s->set->baseline)
		show_setting_in_file("baseline", f->baseline, f->source.name, f->parsed.baseline.pos.line);
	show_manifest_settings(s, nearest);
	if (nearest && path) {
		CLEANUP(free_pointer) bool *decides = xcalloc(nearest->policy.len, sizeof(*decides));

		for (const struct rule *rule = rules; rule->code; rule++) {
			bool wanted = s->selection->selected.len && selection_has(s->selection, rule->code);
			const struct policy_rule *r = NULL;

			if (!code_is_of_file(rule->code))
				r = policy_find(&nearest->policy, rule->code, wanted, path);
			if (r)
				decides[r - nearest->policy.at] = true;
		}
		for (size_t i = 0; i < nearest->policy.len; i++)
			if (decides[i])
				show_rule(&nearest->policy.at[i]);
	}
	if (exclude)
		show_setting_in_file("exclude", exclude->text, who->source.name, exclude->pos.line);
}

/* ---- errors ---- */

int show_settings(const struct shown_settings *s, const struct inputs *inputs)
{
	progress_hide();
	for (size_t i = 0; i < inputs->all.len && !s->in->input.no_settings; i++)
		settings_for(s->settings, inputs->all.at[i].path);
	int status = EXIT_OK;

	for (size_t i = 0; i < s->settings->files.len; i++) {
		const struct settings_file *f = s->settings->files.at[i];

		if (f->why)
			status = worse_status(status, report_read_error(f->source.name, f->why));
		if (f->diags.errors)
			status = worse_status(status, EXIT_FINDINGS);
		diagnostics_text(text_output(), &f->source, &f->diags,
		                 color_wanted(s->in->output.color, stdout));
	}
	puts("for all files:");
	/* settings files can set --fail-on, so it is shown for each file */
	const char *left_out = s->set->has_fail_on ? "show-settings" : "show-settings fail-on";
	VEC_EACH(option, s->options)
		if (!strcmp(option->name, "format"))
			show_outputs(s, option->name);
		else if (!words_contain(left_out, option->name))
			show_option(s, option);
	for (size_t i = 0; i < inputs->all.len; i++)
		show_file(s, inputs->all.at[i].path);
	if (!s->in->nwords)
		show_file(s, "./");
	return status;
}
