/* settings - reads .faultline.yaml */
#include "loader/settings.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/messages.h"
#include "loader/loader_p.h"
#include "loader/mappings_p.h"
#include "loader/records_p.h"
#include "loader/values_p.h"

/* ---- fields ---- */

static void read_exclude(struct loader *l, void *target, const struct field *field)
{
	take_texts(l, FIELD_TARGET(target, field), "a pattern for paths");
}

/* Adds a rule for each text of a list: for each code or, if `code` is set, for each pattern. */
static void read_ignored_codes(struct loader *l, struct parsed_settings *s,
                               const struct scalar *code)
{
	CLEANUP(vec_release) setting_list texts = {0};

	take_texts(l, &texts, code ? "a pattern for paths" : "a code");
	for (size_t i = 0; i < texts.len; i++)
		vec_push(&s->codes, code ? (struct code_settings){.code = *code, .glob = texts.at[i]} :
		                           (struct code_settings){.code = texts.at[i]});
}

/* Reads "ignore: [CODE]" or "ignore: {CODE: GLOB}". */
static void read_ignore(struct loader *l, void *target, const struct field *field)
{
	(void)field;
	if (!is_at(l, EVENT_MAPPING)) {
		read_ignored_codes(l, target, NULL);
		return;
	}
	ENTRIES_EACH(e, l, "a list of codes, or a mapping from codes to patterns")
		read_ignored_codes(l, target, &(struct scalar){e.now.name, e.now.pos});
}

/* Reads "severity: {CODE: SEVERITY}" or "severity: {CODE: {GLOB: SEVERITY}}". */
static void read_severity(struct loader *l, void *target, const struct field *field)
{
	struct parsed_settings *s = target;

	(void)field;
	ENTRIES_EACH(e, l, "a mapping from codes to severities") {
		struct scalar code = {e.now.name, e.now.pos};

		if (is_at(l, EVENT_MAPPING)) {
			ENTRIES_EACH(glob, l, "a severity, or a mapping from patterns to severities") {
				struct scalar pattern = {glob.now.name, glob.now.pos},
				               severity = take_text(l, "a severity");

				if (severity.text)
					vec_push(&s->codes, (struct code_settings){code, pattern, severity});
			}
			continue;
		}
		struct scalar severity =
			take_text_or(l, "a severity, or a mapping from patterns to severities", SHAPE_MAPPING);
		if (severity.text)
			vec_push(&s->codes, (struct code_settings){.code = code, .severity = severity});
	}
}

static const struct field workload_fields[] = {
	{"system", read_setting, offsetof(struct parsed_workload, system)},
	{"survive", read_setting, offsetof(struct parsed_workload, survive)},
};
static const struct record workload_record = {
	"a mapping with 'system' or 'survive'", workload_fields, COUNT_OF(workload_fields), NULL,
};

/* "workloads: {PATTERN: {system: NAME, survive: LEVEL}}". */
static void read_workloads(struct loader *l, void *target, const struct field *field)
{
	struct parsed_settings *s = target;

	(void)field;
	ENTRIES_EACH(e, l, "a mapping from names of workloads to their requirements") {
		struct parsed_workload w = {.pattern = e.now.name};

		record_read(l, &workload_record, &w, NULL);
		vec_push(&s->workloads, w);
	}
}

/* Keys that users may expect here, and where to set them instead. */
static const struct { const char *key, *message, *hint;
} unsupported_keys[] = {
	{"rules-time", MSG_SETTINGS_RULE_TIME,
     "use --rules-time on the command line or in FAULTLINE_OPTIONS"},
	{"rules-memory", MSG_SETTINGS_RULE_MEMORY,
     "use --rules-memory on the command line or in FAULTLINE_OPTIONS"},
	{"faultline", MSG_SETTINGS_FILE_RESERVED, "rename the placement file"},
};

static bool refuse_key(struct loader *l, void *target, bool merging)
{
	(void)target;
	(void)merging;
	for (size_t i = 0; i < COUNT_OF(unsupported_keys); i++) {
		if (strlen(unsupported_keys[i].key) != current_event(l)->len ||
		    memcmp(unsupported_keys[i].key, current_event(l)->text, current_event(l)->len))
			continue;
		struct diag *d = error_at(l, UNKNOWN_KEY, current_event(l)->pos, "%s",
		                          unsupported_keys[i].message);
		add_hint(l, d, "%s", unsupported_keys[i].hint);
		events_next(l->events);
		events_skip(l->events);
		return true;
	}
	return false;
}

RECORD(settings, "a mapping of settings", refuse_key,
       {"format", read_setting, offsetof(struct parsed_settings, format)},
       {"fail-on", read_setting, offsetof(struct parsed_settings, fail_on)},
       {"ignore", read_ignore, 0}, {"severity", read_severity, 0},
       {"exclude", read_exclude, offsetof(struct parsed_settings, exclude)},
       {"baseline", read_setting, offsetof(struct parsed_settings, baseline)},
       {"nodes", read_setting, offsetof(struct parsed_settings, nodes)},
       {"workloads", read_workloads, 0});

/* ---- the file ---- */

_Static_assert(MAX_SETTINGS_BYTES == 64 << 10, "a message has this limit");

static bool refuse_file(int fd, const char *why, const char **ret_why)
{
	if (fd >= 0)
		close(fd);
	*ret_why = why;
	return false;
}

/*
 * O_NONBLOCK: a FIFO would block. O_NOFOLLOW: messages quote the file, so a link could disclose
 * another file to people who read them.
 */
bool settings_read_file(struct source *ret, const char *path, const char *name, size_t most,
                        const char **ret_why)
{
	int fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	struct stat st;

	*ret = (struct source){0};
	if (fd < 0 && (errno == ENOENT || errno == ENOTDIR))
		return refuse_file(fd, NULL, ret_why);
	if (fd < 0 || fstat(fd, &st) != 0) {
		check_memory();
		return refuse_file(
			fd, errno == ELOOP ? ".faultline.yaml must not be a symbolic link" : strerror(errno), ret_why);
	}
	if (!S_ISREG(st.st_mode))
		return refuse_file(fd, S_ISDIR(st.st_mode) ? strerror(EISDIR) : MSG_NOT_REGULAR_FILE,
		                   ret_why);
	if ((uintmax_t)st.st_size > most)
		return refuse_file(fd, "it has more than 64 KiB, alone or with the settings above it", ret_why);
	bool ok = source_read_from(ret, fd, name, ret_why);
	close(fd);
	return ok;
}

void load_settings(const struct source *source, struct diag_list *diags,
                   struct parsed_settings *ret)
{
	*ret = (struct parsed_settings){0};
	ret->arena = load_record(source, diags, &settings_record, ret);
}

void parsed_settings_release(struct parsed_settings *s)
{
	vec_free(&s->exclude);
	vec_free(&s->workloads);
	vec_free(&s->codes);
	arena_release(&s->arena);
}
