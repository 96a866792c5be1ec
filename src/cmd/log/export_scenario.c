/* export_scenario - writes a saved session as a scenario */
#include "cmd/log/export_scenario_p.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/path.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"
#include "io/output_file.h"
#include "loader/load_quietly.h"
#include "loader/loader.h"
#include "model/model.h"
#include "output/log/log_report.h"
#include "sql/journal/saved_file.h"
#include "yaml/quoting.h"

static int write_new(const char *path, const struct strbuf *text)
{
	return output_file_write_new(path, text) ? EXIT_OK : report_write_error(path, errno);
}

/* Returns whether a placement file is valid. Otherwise, adds the first reason. */
static bool is_valid(const char *path, struct strbuf *ret_why)
{
	CLEANUP(diag_release) struct diag_list diags = {0};
	CLEANUP(source_release) struct source source = {0};
	struct model *m = NULL;
	const char *why = "it is invalid";

	if (input_file_read(&source, path, &why))
		load_model(&source, &diags, &m);
	if (m) {
		model_free(m);
		return true;
	}
	for (size_t i = diags.all.len; i--;)
		if (diags.all.at[i]->severity == SEVERITY_ERROR)
			why = diags.all.at[i]->message;
	sb_add(ret_why, why);
	return false;
}

/* Adds a placement, with the scenario before those that it has. Adds nothing if that can't be. */
static void add_placement_with_scenario(struct strbuf *sb, const char *text,
                                        const struct strbuf *scenario)
{
	const char *key = strstr(text, "\nscenarios:"), *rest = key ? strchr(key + 1, '\n') : NULL;
	const char *value = key ? key + strlen("\nscenarios:") : "";

	/* scenarios in the line of the key, or with another indentation, can't be continued */
	if (key && (!rest || !strchr("#\r\n", value[strspn(value, " ")]) || strspn(rest + 1, " ") > 2))
		return;
	sb_addn(sb, text, rest ? (size_t)(key - text) : strlen(text));
	sb_addf(sb, "\n%s%s", sb_text(scenario), rest ? rest + 1 : "");
}

/* Says that a scenario alone gives other answers than the session, if that is so. */
static void note_other_placement(const struct saved_session *e, const struct session_placement *p)
{
	if (p->is_on_disk || (!p->edits.len && !saved_file_is_placement(e)))
		return;
	print_note(
		"the scenario may give other answers, because %s; to open the session: faultline replay %lld",
		why_files_differ(p), (long long)e->about.id);
}

/*
 * Writes a file that includes the placement file if that is what the session showed, and otherwise
 * has that placement itself. Writes only the scenario if the result isn't valid.
 */
static int export_to_file(const char *path, const struct saved_session *e,
                          const struct session_placement *p, const struct strbuf *scenario)
{
	CLEANUP(free_pointer) char *folder = path_directory(path);
	CLEANUP(free_pointer) char *placement = p->is_on_disk ? path_real(e->about.path) : NULL;
	CLEANUP(sb_release) struct strbuf text = {0}, why = {0}, command = {0};

	if (folder && placement) {
		CLEANUP(free_pointer) char *include = path_from(placement, folder);

		sb_add(&text, "faultline: 1\ninclude: ");
		sb_add_yaml(&text, include);
		sb_addf(&text, "\n\n%s", sb_text(scenario));
	} else if (p->text) {
		add_placement_with_scenario(&text, p->text, scenario);
	}
	if (text.len) {
		int status = write_new(path, &text);
		if (status != EXIT_OK)
			return status;
		if (is_valid(path, &why)) {
			sb_add_command(&command, "faultline", path, "");
			if (e->usual_load)
				sb_addf(&command, " --load %g%%", *e->usual_load * 100);
			print_note("to run the scenario, press 'o' in: %s", sb_text(&command));
			return EXIT_OK;
		}
		unlink(path);
	} else {
		sb_add(&why, p->text ? "the saved placement has scenarios already" :
		                       "the saved placement isn't a single file");
	}
	int status = write_new(path, scenario);
	if (status != EXIT_OK)
		return status;
	print_note("the file has only the scenario, to append to a placement file: %s", sb_text(&why));
	note_other_placement(e, p);
	return EXIT_OK;
}

static bool is_valid_text(const struct strbuf *text)
{
	struct model *m = load_text_quietly(sb_text(text), text->len);
	bool is_valid = m != NULL;

	model_free(m);
	return is_valid;
}

/* Prints the scenario, and warns if it would break the saved placement at its end. */
static void print_scenario(const struct saved_session *e, const struct strbuf *scenario)
{
	CLEANUP(sb_release) struct strbuf file = {0};

	printf("\n%s", sb_text(scenario)); /* the placement may not end with a newline */
	if (!e->text)
		return;
	sb_addn(&file, e->text, e->len);
	if (!is_valid_text(&file)) /* for example, because it includes other files */
		return;
	sb_addf(&file, "\n%s", sb_text(scenario));
	if (!is_valid_text(&file))
		print_note("the placement isn't valid with this text at its end, for example because it "
		           "has 'scenarios' already; merge them by hand, or use --export FILE.yaml");
}

int export_scenario(const char *path, const struct saved_session *e,
                    const struct session_placement *p)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (e->about.nsteps == e->about.nundone)
		return report_argument_error("session %lld has no steps to export", (long long)e->about.id);
	sb_add_scenario(&text, e);
	if (strcmp(path, "-") != 0)
		return export_to_file(path, e, p, &text);
	print_scenario(e, &text);
	note_other_placement(e, p);
	return EXIT_OK;
}
