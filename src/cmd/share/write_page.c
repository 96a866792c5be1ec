/* write_page - writes the page of `faultline share`, and says what it contains */
#include <errno.h>
#include <stdio.h>
#include <unistd.h>

#include "base/amount.h"
#include "base/ascii.h"
#include "base/text.h"
#include "cmd/share/shared_page.h"
#include "input/command_input.h"
#include "io/error_messages.h"
#include "io/exit_status.h"
#include "io/input_file.h"
#include "io/output_file.h"

/* Returns whether a file can be replaced: it doesn't exist, is empty, or is a page. */
static bool may_replace(const char *path)
{
	static const char begin[] = "<!doctype html";
	char text[sizeof(begin)] = "";
	FILE *file = !input_file_is_pipe(path) ? fopen(path, "r") : NULL;
	bool empty = !file || !fgets(text, sizeof(text), file);

	if (file)
		fclose(file);
	return empty || !ascii_casecmp(text, begin);
}

static int write_file(const char *path, const struct strbuf *page)
{
	struct output_file file;

	if (!may_replace(path)) {
		print_note("cannot write '%s': it exists and is not a web page", path);
		return EXIT_IO;
	}
	if (!output_file_begin(&file, path))
		return report_write_error(path, errno);
	errno = 0;
	fwrite(sb_text(page), 1, page->len, file.out);
	int error = errno;
	return output_file_end(&file) ? EXIT_OK : report_write_error(path, error ? error : errno);
}

int shared_page_write(const struct input_request *in, const struct share_options *set,
                      struct command_input *s)
{
	CLEANUP(sb_release) struct strbuf page = {0};
	int status = EXIT_OK;

	if (!shared_page_is_built())
		return report_argument_error(
			"this program was built without the page; get a build with it ('make page' in the "
			"source), or share a picture: faultline render --format svg FILE");
	sb_add_shared_page(&page, s, in, set);
	if (set->output)
		status = write_file(set->output, &page);
	else
		fwrite(sb_text(&page), 1, page.len, s->out);
	if (status == EXIT_OK && !in->output.quiet) {
		/* "page.html: 418 kB, with the names of domains, services and shards" */
		CLEANUP(sb_release) struct strbuf sb = {0};
		char bytes[32];

		sb_add_file_name(&sb, set->output ? set->output : "standard output");
		sb_addf(&sb, ": %s", size_text((double)page.len, bytes));
		if (!shared_page_has_builtin(s)) {
			sb_add(&sb, ", with ");
			sb_add_shared_contents(&sb, s, set);
		}
		fprintf(error_output(), "%s\n", sb_text(&sb));
	}
	return status;
}
