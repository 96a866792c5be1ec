/* export_scenario - writes a saved session as a scenario */
#include "session/log/export_scenario_p.h"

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

/* Adds the path of a file relative to a directory, such as "../cluster.yaml". Both are real. */
static void add_relative_path(struct strbuf *sb, const char *path, const char *folder)
{
	CLEANUP(sb_release) struct strbuf from = {0};
	size_t same = 0;

	sb_addf(&from, "%s%s", folder, strcmp(folder, "/") ? "/" : "");
	for (size_t i = 0; path[i] && path[i] == sb_text(&from)[i]; i++)
		same = path[i] == '/' ? i + 1 : same;
	for (const char *at = sb_text(&from) + same; (at = strchr(at, '/')); at++)
		sb_add(sb, "../");
	sb_add(sb, path + same);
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
		if (diags.all.at[i].severity == SEVERITY_ERROR)
			why = diags.all.at[i].message;
	sb_add(ret_why, why);
	return false;
}

/* Adds the saved placement, with the scenario before those that it has. */
static void add_saved_placement(struct strbuf *sb, const struct saved_session *e,
                                const struct strbuf *scenario)
{
	const char *key = strstr(e->text, "\nscenarios:"), *rest = key ? strchr(key + 1, '\n') : NULL;
	const char *value = key ? key + strlen("\nscenarios:") : "";

	/* scenarios in the line of the key, or with another indentation, can't be continued */
	if (key && (!rest || !strchr("#\r\n", value[strspn(value, " ")]) || strspn(rest + 1, " ") > 2))
		return;
	sb_addn(sb, e->text, rest ? (size_t)(key - e->text) : e->len);
	sb_addf(sb, "\n%s%s", sb_text(scenario), rest ? rest + 1 : "");
}

/*
 * Writes a file that includes the placement file, or without one has the saved placement. Writes
 * only the scenario if that isn't valid.
 */
static int export_to_file(const char *path, const struct saved_session *e,
                          const struct strbuf *scenario)
{
	CLEANUP(free_pointer) char *folder = path_directory(path);
	CLEANUP(free_pointer)
	char *placement = saved_file_is_placement(e) ? path_real(e->about.path) : NULL;
	CLEANUP(sb_release) struct strbuf text = {0}, include = {0}, why = {0}, command = {0};

	if (folder && placement) {
		add_relative_path(&include, placement, folder);
		sb_add(&text, "faultline: 1\ninclude: ");
		sb_add_yaml(&text, sb_text(&include));
		sb_addf(&text, "\n\n%s", sb_text(scenario));
	} else if (e->text && !e->ninclusions) {
		add_saved_placement(&text, e, scenario);
	}
	if (text.len) {
		int status = write_new(path, &text);
		if (status != EXIT_OK)
			return status;
		if (is_valid(path, &why)) {
			sb_add_command(&command, "faultline", path, "");
			print_note("to run the scenario, press 'o' in: %s", sb_text(&command));
			return EXIT_OK;
		}
		unlink(path);
	} else {
		sb_add(&why, e->text && !e->ninclusions ? "the saved placement has scenarios already" :
		                                          "the placement file doesn't exist");
	}
	int status = write_new(path, scenario);
	if (status == EXIT_OK)
		print_note("the file has only the scenario, to append to a placement file: %s",
		           sb_text(&why));
	return status;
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

int export_scenario(const char *path, const struct saved_session *e)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	int status = EXIT_OK;

	if (e->about.nsteps == e->about.nundone)
		return report_argument_error("session %lld has no steps to export", (long long)e->about.id);
	sb_add_scenario(&text, e);
	if (strcmp(path, "-") == 0)
		print_scenario(e, &text);
	else
		status = export_to_file(path, e, &text);
	return status;
}
