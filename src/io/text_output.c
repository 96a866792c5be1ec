/*
 * text_output - standard output and standard error for text, in which no line is a command for CI
 *
 * GitHub runs lines that begin with "::", and "##[" anywhere in a line (ActionCommand.cs of
 * actions/runner). Azure runs "##vso[" anywhere in a line (Command.cs of
 * microsoft/azure-pipelines-agent). Names and texts of a file can contain these.
 */
#include "io/text_output.h"

#include <stdio.h>
#include <string.h>

#include "base/platform.h"
#include "base/text.h"

enum line_start { LINE_BLANK, LINE_COLON, LINE_BEGUN };

struct ci_filter {
	FILE *to, *out;        /* the original stream and the filtered one */
	enum line_start start; /* what the current line has so far */
	char last[5];          /* its last characters */
	struct stream_writer writer;
};

/* Returns whether the character completes the beginning of a command. */
static bool completes_command(struct ci_filter *f, char c)
{
	/* GitHub skips all spaces of Unicode */
	bool blank = (unsigned char)c <= ' ' || (unsigned char)c >= 0x80;
	bool found = (c == ':' && f->start == LINE_COLON) ||
	             (c == '[' && (!memcmp(f->last + 3, "##", 2) || !memcmp(f->last, "##vso", 5)));

	if (c == '\n' || c == '\r')
		f->start = LINE_BLANK;
	else if (f->start == LINE_BLANK && c == ':')
		f->start = LINE_COLON;
	else if (f->start != LINE_BLANK || !blank)
		f->start = LINE_BEGUN;
	memmove(f->last, f->last + 1, sizeof(f->last) - 1);
	f->last[sizeof(f->last) - 1] = c;
	return found;
}

/* Writes "::" and "##[" as ":\x3a" and "##\x5b". */
static void write_filtered(void *context, const char *text, size_t len)
{
	struct ci_filter *f = context;
	size_t written = 0;

	for (size_t i = 0; i < len; i++)
		if (completes_command(f, text[i])) {
			fwrite(text + written, 1, i - written, f->to);
			fprintf(f->to, "\\x%02x", (unsigned)text[i]);
			written = i + 1;
		}
	fwrite(text + written, 1, len - written, f->to); /* that stream remembers errors */
}

/* Everything is passed on at once, so that both streams can be used in turn. */
static FILE *filtered(struct ci_filter *f)
{
	if (f->out)
		return f->out;
	f->writer = (struct stream_writer){.write = write_filtered, .context = f};
	f->out = platform_open_writer_stream(&f->writer);
	if (!f->out)
		out_of_memory(0);
	setvbuf(f->out, NULL, _IONBF, 0);
	return f->out;
}

FILE *text_output(void)
{
	static struct ci_filter filter;

	filter.to = stdout;
	return filtered(&filter);
}

FILE *text_errors(void)
{
	static struct ci_filter filter;

	filter.to = stderr;
	return filtered(&filter);
}

static bool result_is_data;

void result_output_choose(bool is_data)
{
	result_is_data = is_data;
}

FILE *result_output(void)
{
	return result_is_data ? stdout : text_output();
}

void text_output_print_clean(const char *text, size_t len)
{
	CLEANUP(sb_release) struct strbuf clean = {0};
	size_t n;

	for (const char *at = text, *end = text + len; at < end; at += n + 1) {
		const char *stop = at;

		while (stop < end && *stop != '\n' && *stop != '\t')
			stop++;
		n = (size_t)(stop - at);
		sb_add_clean(&clean, at, n);
		if (stop < end)
			sb_addc(&clean, *stop);
	}
	fwrite(sb_text(&clean), 1, clean.len, text_output());
}
