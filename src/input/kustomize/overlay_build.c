/* overlay_build - runs `kustomize build` or `kubectl kustomize` */
#include "input/kustomize/overlay_build.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/process.h"

/* Overlays that include each other twice can build twice as much at each level. */
#define LONGEST_BUILD_S 120
#define LARGEST_OUTPUT ((off_t)256 << 20)
#define POLL_MS 100

static void close_file(FILE **file)
{
	if (*file)
		fclose(*file);
}

/* Without further options, both tools leave plugins and Helm off. */
static bool begin_build(struct process *p, const char *directory, FILE *out, FILE *errors)
{
	const char *const tools[][4] = {
		{"kustomize", "build", directory, NULL}, {"kubectl", "kustomize", directory, NULL},
	};

	for (size_t i = 0; i < COUNT_OF(tools); i++)
		if (process_begin(p, &(struct program){.words = tools[i], .in = -1, .out = fileno(out),
		                                       .errors = fileno(errors), .apart = true}))
			return true;
	return false;
}

static bool is_installed(const char *tool)
{
	for (const char *at = getenv("PATH"); at && *at; at += strspn(at, ":")) {
		CLEANUP(sb_release) struct strbuf path = {0};
		const size_t len = strcspn(at, ":");

		sb_addf(&path, "%.*s/%s", (int)len, at, tool);
		if (access(sb_text(&path), X_OK) == 0)
			return true;
		at += len;
	}
	return false;
}

bool kustomize_is_installed(void)
{
	return is_installed("kustomize") || is_installed("kubectl");
}

static bool is_too_large(FILE *file)
{
	struct stat st;

	return fstat(fileno(file), &st) != 0 || st.st_size > LARGEST_OUTPUT;
}

/* kubectl can log the error with a time and a process ID: ... "command failed" err="TEXT". */
static const char *without_log_header(char *line)
{
	static const char mark[] = "\"command failed\" err=\"";
	char *at = strstr(line, mark), *end = at ? strrchr(at + strlen(mark), '"') : NULL;

	if (!end)
		return line;
	*end = '\0';
	return at + strlen(mark);
}

/* Each directory on the way to an error adds its own words before it. */
static const char *innermost_error(const char *line)
{
	static const char mark[] = "recursed accumulation of path ";

	for (const char *at; (at = strstr(line, mark));)
		line = at + strlen(mark);
	return line;
}

/*
 * Kustomize warns about old keys first, and prints its error last. kubectl indents an error of
 * several lines, and closes it with " >".
 */
static void add_last_line(struct strbuf *why, FILE *errors)
{
	char line[4000], last[sizeof(line)] = "it printed no reason";
	bool begins_line = true;

	rewind(errors);
	while (fgets(line, sizeof(line), errors)) {
		if (begins_line && *line != '\n' && strcmp(line, " >\n") != 0)
			memcpy(last, line, sizeof(last));
		begins_line = strchr(line, '\n') != NULL;
	}
	last[strcspn(last, "\n")] = '\0';
	sb_add(why, innermost_error(without_log_header(last + strspn(last, "\t`: "))));
}

static enum build_result wait_for_build(struct process *p, FILE *out, FILE *errors,
                                        struct work_limit *work_limit, struct strbuf *why)
{
	int status;

	for (unsigned polls = 0; !process_has_ended(p, POLL_MS, &status); polls++) {
		if (work_read_clock(work_limit)) {
			process_stop(p);
			return BUILD_STOPPED;
		}
		if (polls > LONGEST_BUILD_S * 1000 / POLL_MS || is_too_large(out) || is_too_large(errors)) {
			process_stop(p);
			sb_addf(why, "it was stopped at its limit of %d s or %d MB", LONGEST_BUILD_S,
			        (int)(LARGEST_OUTPUT >> 20));
			return BUILD_FAILED;
		}
	}
	if (process_succeeded(status))
		return BUILD_DONE;
	add_last_line(why, errors);
	return BUILD_FAILED;
}

enum build_result overlay_build(const struct kustomization *overlay, struct work_limit *work_limit,
                                struct source *ret, struct strbuf *why)
{
	CLEANUP(close_file) FILE *out = tmpfile(), *errors = tmpfile();
	struct process p;
	const char *unread;

	if (!out || !errors) {
		sb_addf(why, "there is no temporary file for its output: %s", strerror(errno));
		return BUILD_FAILED;
	}
	if (!begin_build(&p, overlay->directory, out, errors))
		return BUILD_NO_TOOL;
	const enum build_result result = wait_for_build(&p, out, errors, work_limit, why);

	if (result != BUILD_DONE)
		return result;
	lseek(fileno(out), 0, SEEK_SET);
	if (source_read_from(ret, fileno(out), overlay->name, &unread))
		return BUILD_DONE;
	sb_add(why, unread);
	return BUILD_FAILED;
}
