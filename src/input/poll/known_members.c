/*
 * known_members - remembers the members of live clusters: see known_members.h.
 *
 * The directory "members" beside the journal has a file for each cluster. Its name begins with a
 * hash of what is read. Commands can have the same output for several clusters, such as the
 * contexts of kubectl, so the import compares the members, too.
 *
 * Options such as --topology change the machines of an import and their labels, so they are a part
 * of the hash. For commands without such options, the outputs are imported once more without them.
 * A run with options that were never used before starts with the members of that import.
 */
#include "input/poll/known_members.h"

#include <dirent.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/path.h"
#include "base/table.h"
#include "input/exports/from_exports.h"
#include "input/exports/imported.h"
#include "io/input_file.h"
#include "io/user_files.h"

#define FORGET_DAYS 30  /* files that were not written for so long are deleted */
#define MAX_CLUSTERS 20 /* files of one hash that are read */

struct known_file { char *path; struct source source; time_t written; };

struct known_members {
	char *folder;                  /* NULL: members are only known until the program ends */
	char hash[17];
	VEC(struct known_file) files;  /* the newest first */
	VEC(const char *) texts;       /* what the import gets */
	char *latest;                  /* the members of the last import, or NULL */
	char *path;                    /* of the file for this cluster, or NULL */
	bool forgets;
	bool were_missing;             /* in the first import */
	word_list inherited;           /* texts of `plain`, for this import's options */
	struct arena arena;
	VEC(const char *) silent;      /* servers that don't answer */
	struct known_members *plain;   /* the same cluster without options of the import, or NULL */
};

/* ---- files ---- */

static int compare_files(const void *a, const void *b)
{
	const struct known_file *x = a, *y = b;

	if (x->written != y->written)
		return x->written < y->written ? 1 : -1;
	return strcmp(x->path, y->path);
}

/* Finds the files of this hash, and deletes old ones of any. */
static void find_files(struct known_members *k)
{
	DIR *folder = k->folder ? opendir(k->folder) : NULL;
	const time_t oldest = time(NULL) - FORGET_DAYS * 24 * 60 * 60;
	const struct dirent *entry;

	while (folder && (entry = readdir(folder)) != NULL) {
		CLEANUP(sb_release) struct strbuf path = {0};
		struct stat st;

		sb_addf(&path, "%s/%s", k->folder, entry->d_name);
		if (*entry->d_name == '.' || stat(sb_text(&path), &st) != 0 || !S_ISREG(st.st_mode))
			continue;
		if (st.st_mtime < oldest)
			unlink(sb_text(&path));
		else if (!strncmp(entry->d_name, k->hash, strlen(k->hash)))
			vec_push(&k->files, (struct known_file){.path = xstrdup(sb_text(&path)),
			                                        .written = st.st_mtime});
	}
	if (folder)
		closedir(folder);
	vec_sort(&k->files, compare_files);
	const char *why;
	for (size_t i = 0; i < k->files.len && i < MAX_CLUSTERS; i++)
		input_file_read(&k->files.at[i].source, k->files.at[i].path, &why);
}

/* Replaces the file, so that it is complete at any time. Errors only mean that it stays old. */
static void write_text(const char *path, const char *text)
{
	CLEANUP(sb_release) struct strbuf next = {0};

	sb_addf(&next, "%s.XXXXXX", path);
	int fd = mkstemp(next.text);
	FILE *file = fd >= 0 ? fdopen(fd, "w") : NULL;
	bool ok = file && fputs(text, file) >= 0;

	if (file)
		ok = fclose(file) == 0 && ok;
	if (fd >= 0 && (!ok || rename(next.text, path) != 0))
		unlink(next.text);
}

/* ---- known members ---- */

static struct known_members *read_known_members(bool forgets, const char *sources,
                                                const char **ret_why)
{
	struct known_members *k = xcalloc(1, sizeof(*k));
	CLEANUP(free_pointer) char *journal = user_journal_path(NULL, ret_why);
	const char *slash = journal ? strrchr(journal, '/') : NULL;
	CLEANUP(sb_release) struct strbuf folder = {0};

	if (journal) {
		sb_addf(&folder, "%.*smembers", slash ? (int)(slash + 1 - journal) : 0, journal);
		k->folder = xstrdup(sb_text(&folder));
	}
	snprintf(k->hash, sizeof(k->hash), "%016" PRIx64, hash_bytes(sources, strlen(sources)));
	k->forgets = forgets;
	find_files(k);
	return k;
}

static void add_import_options(struct strbuf *sb, const struct export_options *set)
{
	const word_list *lists[] = {&set->topologies, &set->from, &set->level_keys, &set->only,
	                            &set->except};

	for (size_t i = 0; i < COUNT_OF(lists); i++)
		for (size_t k = 0; k < lists[i]->len; k++)
			sb_addf(sb, "\n%zu %s", i, lists[i]->at[k]);
}

/* Takes over the members of `plain`. With --level, their locations have other levels. */
static void inherit_members(struct known_members *k, const struct export_options *set)
{
	VEC_EACH(file, &k->plain->files) {
		const char *text = file->source.text;

		if (text && set->level_keys.len)
			text = inventory_members_without_locations(text, &k->arena);
		if (text)
			vec_push(&k->inherited, text);
	}
}

struct known_members *known_members_new(const struct export_options *set, bool forgets,
                                        const char *sources, const char **ret_why)
{
	CLEANUP(sb_release) struct strbuf with_options = {0};

	sb_add(&with_options, sources);
	add_import_options(&with_options, set);
	struct known_members *k = read_known_members(forgets, sb_text(&with_options), ret_why);
	if (with_options.len > strlen(sources)) {
		k->plain = read_known_members(forgets, sources, ret_why);
		inherit_members(k, set);
	}
	return k;
}

bool known_members_were_missing(const struct known_members *k)
{
	return k->were_missing;
}

void known_members_forget(struct known_members *k)
{
	k->forgets = true;
	if (k->plain)
		known_members_forget(k->plain);
}

bool known_members_set_silent(struct known_members *k, const char *const *servers, size_t n)
{
	bool same = n == k->silent.len;

	for (size_t i = 0; i < n && same; i++)
		same = !strcmp(servers[i], k->silent.at[i]);
	vec_clear(&k->silent);
	vec_append(&k->silent, servers, n);
	return !same;
}

void known_members_offer(struct known_members *k, struct import_options *options)
{
	vec_clear(&k->texts);
	if (k->latest)
		vec_push(&k->texts, k->latest);
	for (size_t i = 0; i < k->files.len && i < MAX_CLUSTERS && !k->latest; i++) {
		const char *text = k->files.at[i].source.text;

		vec_push(&k->texts, text ? text : "");
	}
	for (size_t i = 0; i < k->inherited.len && !k->latest; i++)
		vec_push(&k->texts, k->inherited.at[i]);
	options->earlier = k->texts.at;
	options->nearlier = k->texts.len;
	options->forgets = k->forgets;
	options->saves_members = true;
	options->silent = k->silent.at;
	options->nsilent = k->silent.len;
}

void known_members_keep(struct known_members *k, const struct imported *imported)
{
	size_t own_texts = k->texts.len - (k->latest ? 0 : k->inherited.len);
	bool known = imported->same_cluster < own_texts;
	struct strbuf path = {0};

	if (!imported->members)
		return;
	if (k->folder && !(known && k->path)) {
		if (known)
			sb_add(&path, k->files.at[imported->same_cluster].path);
		/* no earlier import had its members, so it gets a new file */
		for (unsigned i = 1; !known && (!path.len || access(path.text, F_OK) == 0); i++) {
			sb_clear(&path);
			sb_addf(&path, "%s/%s-%u", k->folder, k->hash, i);
		}
		free(k->path);
		k->path = path.text;
	}
	if (k->path && path_make_directories(k->path))
		write_text(k->path, imported->members);
	k->were_missing |= !k->latest && imported->missing;
	free(k->latest);
	k->latest = xstrdup(imported->members);
	k->forgets = false;
}

void known_members_keep_shared(struct known_members *k, const struct exports *e)
{
	struct exports plain;

	if (!k->plain)
		return;
	exports_begin(&plain, &(struct import_options){0});
	known_members_set_silent(k->plain, k->silent.at, k->silent.len);
	known_members_offer(k->plain, &plain.inv.options);
	VEC_EACH(file, &e->files) {
		struct export output = *file;

		if (!output.topology)
			inventory_read(&plain.inv, &output);
	}
	inventory_finish(&plain.inv); /* it has the members even if their locations are an error */
	known_members_keep(k->plain, &(struct imported){
		.members = plain.inv.members, .same_cluster = plain.inv.same_cluster,
	});
	exports_end(&plain);
}

void known_members_free(struct known_members *k)
{
	if (!k)
		return;
	VEC_EACH(file, &k->files) {
		source_release(&file->source);
		free(file->path);
	}
	known_members_free(k->plain);
	vec_free(&k->inherited);
	arena_release(&k->arena);
	free_all(k->files.at, k->texts.at, k->silent.at, k->folder, k->latest, k->path, k);
}
