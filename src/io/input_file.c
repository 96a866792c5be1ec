/* input_file - reads named files, and keeps the text of pipes, which can be read only once */
#include "io/input_file.h"

#include <signal.h>
#include <string.h>
#include <sys/stat.h>

#include "io/output_file.h"

struct kept_pipe {
	const char *path;
	struct source text;
	const char *why; /* the error, if it can't be read; a second attempt would get the rest */
};

static VEC(struct kept_pipe) pipes;

bool input_file_has_type(const char *path, mode_t type)
{
	struct stat st;

	return stat(path, &st) == 0 && (st.st_mode & S_IFMT) == type;
}

bool input_file_is_pipe(const char *path)
{
	struct stat st;

	return !strcmp(path, "-") ||
	       (stat(path, &st) == 0 && !S_ISREG(st.st_mode) && !S_ISDIR(st.st_mode));
}

/*
 * Reads a file. While a terminal or a pipe has no input, there is no result yet. So Ctrl-C ends the
 * program, even if the command catches it.
 */
static bool read_file(struct source *ret, const char *path, const char **ret_why)
{
	struct sigaction caught;

	output_file_protect_input(path);
	if (!input_file_is_pipe(path))
		return source_read(ret, path, ret_why);
	sigaction(SIGINT, NULL, &caught);
	if (caught.sa_handler != SIG_IGN)
		signal(SIGINT, SIG_DFL);
	bool ok = source_read(ret, path, ret_why);
	sigaction(SIGINT, &caught, NULL);
	return ok;
}

bool input_file_read(struct source *ret, const char *path, const char **ret_why)
{
	size_t i = 0;

	while (i < pipes.len && strcmp(pipes.at[i].path, path) != 0)
		i++;

	if (i < pipes.len) {
		struct kept_pipe pipe = pipes.at[i];

		*ret = pipe.text;
		if (pipe.why) {
			*ret_why = pipe.why;
			return false;
		}
		pipes.at[i] = pipes.at[--pipes.len];
		if (!pipes.len)
			vec_free(&pipes);
		return true;
	}
	if (read_file(ret, path, ret_why))
		return true;
	if (input_file_is_pipe(path))
		vec_push(&pipes, (struct kept_pipe){path, *ret, *ret_why});
	return false;
}

void input_file_return(struct source *file, const char *path)
{
	if (input_file_is_pipe(path))
		vec_push(&pipes, (struct kept_pipe){.path = path, .text = *file});
	else
		source_release(file);
	*file = (struct source){0};
}

bool input_file_passes(const char *path, bool (*test)(const struct source *))
{
	struct source source;
	const char *why;

	if (!input_file_read(&source, path, &why))
		return false;
	const bool passes = test(&source);

	input_file_return(&source, path);
	return passes;
}

bool input_file_read_shared(struct source *ret, const char *path, const char **ret_why)
{
	struct source file;

	if (!input_file_read(&file, path, ret_why)) {
		*ret = file;
		return false;
	}
	if (input_file_is_pipe(path)) {
		source_from_text(ret, file.name, file.text, file.len);
		ret->encoding = file.encoding;
		input_file_return(&file, path);
	} else {
		*ret = file;
	}
	return true;
}
