/* error_messages - messages on standard error, each with its exit status */

#include "io/error_messages.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/did_you_mean.h"
#include "base/text.h"
#include "io/exit_status.h"
#include "io/output_file.h"
#include "io/progress.h"
#include "io/text_output.h"

FILE *error_output(void)
{
	fflush(stdout);
	progress_hide();
	return text_errors();
}

static void print_message(const char *who, const char *fmt, va_list ap)
{
	CLEANUP(sb_release) struct strbuf raw = {0}, line = {0};

	sb_vaddf(&raw, fmt, ap);
	sb_add(&line, "faultline");
	if (who)
		sb_addf(&line, " %s", who);
	sb_add(&line, ": ");
	sb_add_clean(&line, sb_text(&raw), raw.len);
	fprintf(error_output(), "%s\n", sb_text(&line));
}

const char *current_command;

int report_argument_error(const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	print_message(current_command, fmt, ap);
	va_end(ap);
	return EXIT_USAGE;
}

int report_usage_error(const char *fmt, ...)
{
	const char *name = current_command;
	va_list ap;

	va_start(ap, fmt);
	print_message(name, fmt, ap);
	va_end(ap);
	fprintf(error_output(), "try 'faultline %s%s--help'\n", name ? name : "", name ? " " : "");
	return EXIT_USAGE;
}

int report_unknown_name(const char *what, const struct did_you_mean *s)
{
	CLEANUP(sb_release) struct strbuf close = {0};

	sb_add_suggestion(&close, s);
	return report_argument_error("%s '%s'%s", what, s->wanted, sb_text(&close));
}

void print_note(const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	print_message(NULL, fmt, ap);
	va_end(ap);
}

int report_read_error(const char *path, const char *why)
{
	print_note("cannot read '%s': %s", path, why);
	return EXIT_IO;
}

int report_write_error(const char *path, int error)
{
	if (error == ERROR_IS_INPUT)
		print_note("cannot write '%s': it is an input; choose another file", path);
	else
		print_note("cannot write '%s'%s%s", path, error ? ": " : "", error ? strerror(error) : "");
	return EXIT_IO;
}

int output_finish(int status)
{
	bool failed = ferror(stdout) != 0;
	int error = failed ? output_file_write_error(stdout) : 0;

	errno = 0;
	failed |= fclose(stdout) != 0;
	if (!failed)
		return status;
	errno = error ? error : errno;
	fprintf(error_output(), "faultline: cannot write to standard output%s%s\n", errno ? ": " : "",
	        errno ? strerror(errno) : "");
	return worse_status(status, EXIT_IO);
}
