/* source - reads the text of a file and finds its lines */
#include "yaml/source.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/platform.h"
#include "base/table.h"
#include "base/text_encoding.h"

#define LINES_PER_MARK 256

/*
 * Returns the end of the line that starts at `at`, without its line break. *ret_next is the
 * start of the next line.
 */
static size_t line_end(const struct source *s, size_t at, size_t *ret_next)
{
	size_t end = at;

	if (!s->has_returns) {
		const char *feed = memchr(s->text + at, '\n', s->len - at);
		end = feed ? (size_t)(feed - s->text) : s->len;
	}
	/* memchr would search the whole remaining text on each line that ends with '\r' */
	while (end < s->len && s->text[end] != '\n' && s->text[end] != '\r')
		end++;
	*ret_next = end + (end < s->len);
	if (end + 1 < s->len && s->text[end] == '\r' && s->text[end + 1] == '\n')
		*ret_next = end + 2;
	return end;
}

static void mark_lines(struct source *s)
{
	VEC(size_t) marks = {0};
	size_t at = 0;

	s->has_returns = memchr(s->text, '\r', s->len) != NULL;
	for (size_t line = 0; at < s->len || !line; line++) {
		if (line % LINES_PER_MARK == 0)
			vec_push(&marks, at);
		line_end(s, at, &at);
	}
	vec_trim(&marks);
	s->marks = marks.at;
	s->nmarks = marks.len;
}

const char *source_next_line(const struct source *s, size_t *at, size_t *ret_len)
{
	size_t start = *at;

	if (start >= s->len)
		return NULL;
	if (!start && source_has_mark(s))
		start = 3;
	*ret_len = line_end(s, start, at) - start;
	return s->text + start;
}

const char *source_line(const struct source *s, uint32_t line, size_t *ret_len)
{
	*ret_len = 0;
	size_t mark = line ? (line - 1) / LINES_PER_MARK : s->nmarks;
	if (mark >= s->nmarks)
		return "";
	size_t at = s->marks[mark], next = at;
	for (size_t i = (line - 1) % LINES_PER_MARK; i; i--) {
		line_end(s, at, &next);
		at = next;
	}
	const char *text = source_next_line(s, &at, ret_len);
	return text ? text : "";
}

size_t source_lines(const struct source *s)
{
	return s->nmarks * LINES_PER_MARK;
}

/* ---- reading ---- */

/* bytes; small enough that they are still in the cache when they are checked */
#define MAX_READ_BYTES ((size_t)256 << 10)

static const char too_large[] = "the file is larger than 1 GiB";

/*
 * Converts UTF-16 and UTF-32 to UTF-8. If that fails, the text ends with an invalid byte, which
 * encoding_check() reports.
 */
static void convert_to_utf8(struct source *s)
{
	enum text_encoding encoding = text_encoding_of(s->text, s->len);
	struct strbuf text = {0};

	if (encoding == TEXT_UTF8)
		return;
	if (!sb_add_decoded(&text, encoding, s->text, s->len))
		sb_addc(&text, '\xff');
	free(s->text);
	s->len = text.len;
	s->text = text.text ? text.text : xcalloc(1, 1);
	s->encoding = text_encoding_name(encoding);
}

uint64_t source_stamp(const struct stat *st)
{
	const struct timespec modified = platform_modification_time(st);
	const uint64_t parts[] = {(uint64_t)modified.tv_sec, (uint64_t)modified.tv_nsec, st->st_ino,
	                          (uint64_t)st->st_size};

	return S_ISREG(st->st_mode) ? hash_bytes((const char *)parts, sizeof(parts)) : 0;
}

/* Returns NULL, or why it failed. */
static const char *read_descriptor(int fd, struct source *s)
{
	struct stat st;
	if (fstat(fd, &st))
		return strerror(errno);
	if (S_ISDIR(st.st_mode))
		return strerror(EISDIR);
	s->stamp = source_stamp(&st);
	bool sized = S_ISREG(st.st_mode) && st.st_size > 0;
	if (sized && (uintmax_t)st.st_size > MAX_FILE_BYTES)
		return too_large;
	size_t expected = sized ? (size_t)st.st_size + 1 : 65536;
	size_t cap = expected + 1;
	s->text = xcalloc_large(cap, 1);
	for (;;) {
		if (s->len + 1 == cap) {
			cap += cap / 2 + 65536;
			s->text = xrealloc(s->text, cap);
		}
		size_t room = cap - 1 - s->len;
		ssize_t n = read(fd, s->text + s->len, room < MAX_READ_BYTES ? room : MAX_READ_BYTES);
		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0)
			return strerror(errno);
		const char *read_now = s->text + s->len;
		s->len += (size_t)n;
		/* UTF-8 has no zero bytes, so reading /dev/zero ends */
		if (!n || (s->len >= 4 && memchr(read_now, '\0', (size_t)n) &&
		           text_encoding_of(s->text, s->len) == TEXT_UTF8))
			break;
		if (s->len > MAX_FILE_BYTES)
			return too_large;
	}
	s->text[s->len] = '\0';
	convert_to_utf8(s);
	mark_lines(s);
	return NULL;
}

bool source_read_from(struct source *s, int fd, const char *name, const char **ret_why)
{
	*s = (struct source){.name = name};
	const char *why = read_descriptor(fd, s);
	if (!why)
		return true;
	*ret_why = why;
	source_release(s);
	return false;
}

bool source_read(struct source *s, const char *path, const char **ret_why)
{
	bool standard = !strcmp(path, "-");
	int fd = standard ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0) {
		*s = (struct source){.name = path};
		*ret_why = strerror(errno);
		return false;
	}
	bool ok = source_read_from(s, fd, standard ? "<stdin>" : path, ret_why);
	if (!standard)
		close(fd);
	return ok;
}

void source_from_text(struct source *s, const char *name, const char *text, size_t len)
{
	*s = (struct source){.name = name, .text = xmalloc(len + 1), .len = len, .not_on_disk = true};
	memcpy(s->text, text, len);
	s->text[len] = '\0';
	convert_to_utf8(s);
	mark_lines(s);
}

void source_release(struct source *s)
{
	free(s->text);
	free(s->marks);
	s->text = NULL;
	s->marks = NULL;
	s->len = s->nmarks = 0;
	struct source_files *files = s->files;
	if (!files)
		return;
	VEC_EACH(file, &files->all) {
		source_release(&(*file)->source);
		free_all((*file)->path, *file);
	}
	arena_release(&files->arena);
	free_all(files->all.at, files->inclusions.at, files->missing.at, files);
	s->files = NULL;
}
