/* Tests included files: merging, errors, and positions of findings. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/strbuf.h"
#include "loader/loader.h"
#include "model/service.h"
#include "model/topology.h"

/* ---- a directory with files ---- */

struct folder {
	char path[64];
	char name[160]; /* of the loaded file */
	struct source source;
	struct diag_list diags;
	struct model *model;
	enum load_result result;
};

static const char topology[] =
	"faultline: 1\n"
	"title: the tree\n"
	"levels: [region, az, node]\n"
	"topology: {us: {a: [n1, n2], b: [n3]}}\n";

static char *path_in(const struct folder *f, const char *name)
{
	static char path[256];

	snprintf(path, sizeof(path), "%s/%s", f->path, name);
	return path;
}

static void put(const struct folder *f, const char *name, const char *text)
{
	FILE *out = fopen(path_in(f, name), "w");

	assert_non_null(out);
	assert_int_equal(fputs(text, out) >= 0, 1);
	assert_int_equal(fclose(out), 0);
}

static void make_folder(const struct folder *f, const char *name)
{
	assert_int_equal(mkdir(path_in(f, name), 0700), 0);
}

/* The directory has a ".git", so that files above it are ignored. */
static int set_up(void **state)
{
	struct folder *f = calloc(1, sizeof(*f));

	strcpy(f->path, "/tmp/test_include-XXXXXX");
	assert_non_null(mkdtemp(f->path));
	make_folder(f, ".git");
	make_folder(f, "sub");
	put(f, "topology.yaml", topology);
	*state = f;
	return 0;
}

static void forget(struct folder *f)
{
	model_free(f->model);
	f->model = NULL;
	diag_release(&f->diags);
	source_release(&f->source);
}

static int tear_down(void **state)
{
	struct folder *f = *state;
	char command[128];

	forget(f);
	snprintf(command, sizeof(command), "rm -rf %s", f->path);
	assert_int_equal(system(command), 0);
	free(f);
	return 0;
}

static void load(struct folder *f, const char *name)
{
	const char *why = "";

	forget(f);
	snprintf(f->name, sizeof(f->name), "%s/%s", f->path, name);
	if (!source_read(&f->source, f->name, &why))
		fail_msg("%s: %s", f->name, why);
	f->result = load_model(&f->source, &f->diags, &f->model);
	diag_sort(&f->diags);
}

/*
 * Expects these diagnostics, in lines of the form "name:line:col CODE message". Names are relative
 * to the directory.
 */
static void assert_found(const struct folder *f, const char *expected)
{
	struct strbuf sb = {0};

	for (size_t i = 0; i < f->diags.all.len; i++) {
		const struct diag *d = f->diags.all.at[i];
		const char *name = source_file(&f->source, d->pos.file)->name;

		if (!strncmp(name, f->path, strlen(f->path)))
			name += strlen(f->path) + 1;
		sb_addf(&sb, "%s:%u:%u %s %s\n", name, d->pos.line, d->pos.col, d->code, d->message);
	}
	assert_string_equal(sb_text(&sb), expected);
	sb_release(&sb);
}

static void load_well(struct folder *f, const char *name)
{
	load(f, name);
	assert_found(f, "");
	assert_int_equal(f->result, LOAD_OK);
}

static const char *name_of(const struct folder *f, struct src_pos pos)
{
	return source_file(&f->source, pos.file)->name + strlen(f->path) + 1;
}

/* ---- valid files ---- */

static void what_is_included__is_as_if_it_stood_here(void **state)
{
	struct folder *f = *state;

	put(f, "a.yaml", "faultline: 1\ntitle: mine\ninclude: topology.yaml\n"
	    "services:\n  kv: {replicas: [n1, n2, n3]}\n");
	load_well(f, "a.yaml");
	assert_string_equal(f->model->title, "mine");
	assert_int_equal(f->model->ndomains, 7);
	assert_int_equal(f->model->nlevels, 3);
	assert_string_equal(name_of(f, f->model->domains[1].pos), "topology.yaml");
	assert_int_equal(f->model->domains[1].pos.line, 4);
	assert_string_equal(name_of(f, f->model->services[0].pos), "a.yaml");
	assert_string_equal(name_of(f, shard_position(f->model, 0)), "a.yaml");
	assert_int_equal(f->model->nfiles, 2);
}

static void what_files_say_of_themselves__is_left_out(void **state)
{
	struct folder *f = *state;

	put(f, "b.yaml", "faultline: 1\ntitle: other\nabout: of it\ntopology: {r: {}}\nlesson: [{say: hello}]\n");
	put(f, "a.yaml", "faultline: 1\ninclude: b.yaml\n");
	load_well(f, "a.yaml");
	assert_string_equal(f->model->title, "");
	assert_string_equal(f->model->about, "");
	assert_int_equal(f->model->nlesson, 0);
}

static void references__point_either_way(void **state)
{
	struct folder *f = *state;

	put(f, "b.yaml", "faultline: 1\ninclude: topology.yaml\nservices:\n"
	    "  db: {system: mine, needs: {app: start}, replicas: [n1, extra]}\n"
	    "scenarios: {out: [kill feed]}\n"
	    "shared: {feed: {members: [extra, n2]}}\n");
	put(f, "a.yaml", "faultline: 1\ninclude: [b.yaml]\n"
	    "topology: {eu: {c: [extra]}}\n"
	    "systems: {mine: {like: raft}}\n"
	    "services:\n  app: {needs: [db], replicas: [n3]}\n");
	load_well(f, "a.yaml");
	assert_int_equal(f->model->nservices, 2);
	/* included services come first */
	assert_string_equal(str_text(f->model->strings, f->model->services[0].name), "db");
	assert_string_equal(str_text(f->model->strings, f->model->services[1].name), "app");
	assert_int_equal(f->model->nscenarios, 1);
	assert_int_equal(f->model->shared[0].nmembers, 2);
}

static void sections__of_all_files_are_one(void **state)
{
	struct folder *f = *state;

	put(f, "b.yaml", "faultline: 1\ntopology: {us: {a: [n1, n2]}}\nlevels: [region, az, node]\n"
	    "domains: {az: {mtbf: 1y}}\nlinks: [{between: [n1, n2], rtt: 1ms}]\n"
	    "rules: {one: {sql: SELECT 1}}\nservices: {s: {replicas: [n1]}}\n");
	put(f, "c.yaml", "faultline: 1\ntopology: {eu: {c: [n3]}}\n"
	    "domains: {us: {mttr: 1h}}\nlinks: [{between: [n1, n3], rtt: 9ms}]\n"
	    "rules: {two: {sql: SELECT 1}}\nservices: {t: {replicas: [n3]}}\n");
	put(f, "a.yaml", "faultline: 1\ninclude: [b.yaml, c.yaml]\nservices: {u: {replicas: [n2]}}\n");
	load_well(f, "a.yaml");
	assert_int_equal(f->model->nlinks, 2);
	assert_int_equal(f->model->nrules, 2);
	assert_string_equal(name_of(f, f->model->rules[1].pos), "c.yaml");
	assert_int_equal(f->model->nservices, 3);
	assert_int_equal(f->model->nown_attributes, 1);
}

static void services__that_come_first_wait_for_what_is_included(void **state)
{
	struct folder *f = *state;

	put(f, "a.yaml", "faultline: 1\nservices: {kv: {replicas: [n1, n2, n3]}}\ninclude: topology.yaml\n");
	load_well(f, "a.yaml");
	assert_int_equal(f->model->nshards, 1);
}

static void what_several_include__is_taken_once(void **state)
{
	struct folder *f = *state;

	put(f, "b.yaml", "faultline: 1\ninclude: topology.yaml\nservices: {s: {replicas: [n1]}}\n");
	put(f, "c.yaml", "faultline: 1\ninclude: ./sub/../topology.yaml\nservices: {t: {replicas: [n2]}}\n");
	put(f, "a.yaml", "faultline: 1\ninclude: [b.yaml, c.yaml, topology.yaml, b.yaml]\n");
	load_well(f, "a.yaml");
	assert_int_equal(f->model->nfiles, 4);
	assert_int_equal(f->model->nservices, 2);
}

static void paths__go_from_the_folder_of_who_says_them(void **state)
{
	struct folder *f = *state;

	make_folder(f, "sub/deep");
	put(f, "sub/levels.yaml", "faultline: 1\nlevels: [region, az, node]\n");
	put(f, "sub/deep/b.yaml", "faultline: 1\ninclude: [../levels.yaml, ../../topology.yaml]\n");
	put(f, "sub/a.yaml", "faultline: 1\ninclude: deep/b.yaml\nservices: {s: {replicas: [n1]}}\n");
	load_well(f, "sub/a.yaml");
	assert_int_equal(f->model->nfiles, 4);
	assert_string_equal(f->model->files[1] + strlen(f->path), "/sub/deep/b.yaml");
	assert_string_equal(f->model->files[2] + strlen(f->path), "/sub/levels.yaml");
	assert_string_equal(f->model->files[3] + strlen(f->path), "/topology.yaml");
}

/* ---- errors ---- */

static void errors__stand_in_their_own_file(void **state)
{
	struct folder *f = *state;

	put(f, "b.yaml", "faultline: 1\nservices:\n  s: {replicas: [nowhere], surive: [az]}\n");
	put(f, "a.yaml", "faultline: 1\ninclude: [topology.yaml, b.yaml]\nservices: {t: {replicas: [n9]}}\n");
	load(f, "a.yaml");
	assert_int_equal(f->result, LOAD_FAILED);
	assert_found(f,
	             "a.yaml:3:27 FL030 no domain is named 'n9'\nb.yaml:3:18 FL030 no domain is named "
	             "'nowhere'\n"
	             "b.yaml:3:28 FL020 unknown key 'surive'\n");
}

static void syntax_errors__stand_in_their_own_file(void **state)
{
	struct folder *f = *state;

	put(f, "b.yaml", "faultline: 1\ntopology: {a: [\n");
	put(f, "a.yaml", "faultline: 1\ninclude: b.yaml\nservices: {t: {replicas: [n9]}}\n");
	load(f, "a.yaml");
	assert_int_equal(f->diags.all.len, 1);
	assert_string_equal(f->diags.all.at[0]->code, "FL001");
	assert_string_equal(name_of(f, f->diags.all.at[0]->pos), "b.yaml");
}

static void a_name__is_one_in_all_files(void **state)
{
	struct folder *f = *state;

	put(f, "b.yaml", "faultline: 1\ninclude: topology.yaml\nservices: {s: {replicas: [n1]}}\n"
	    "shared: {feed: {members: [n1]}}\ndomains: {az: {mtbf: 1y}}\nsystems: {mine: {like: raft}}\n");
	put(f, "a.yaml", "faultline: 1\ninclude: b.yaml\ntopology: {us: {}}\nservices: {s: {replicas: [n1]}}\n"
	    "shared: {feed: {members: [n2]}}\ndomains: {az: {mtbf: 2y}}\nsystems: {mine: {like: kafka}}\n");
	load(f, "a.yaml");
	assert_found(f, "a.yaml:3:12 FL026 duplicate key 'us'\na.yaml:4:12 FL026 duplicate key 's'\na.yaml:5:10 FL026 "
	                "duplicate key 'feed'\na.yaml:6:11 FL026 duplicate key 'az'\na.yaml:7:11 FL026 duplicate key "
	                "'mine'\n");
	assert_string_equal(name_of(f, f->diags.all.at[0]->also), "topology.yaml");
	assert_string_equal(name_of(f, f->diags.all.at[1]->also), "b.yaml");
}

static void keys_that_one_says_for_all__agree(void **state)
{
	struct folder *f = *state;

	put(f, "a.yaml", "faultline: 1\ninclude: topology.yaml\nlevels: [region, az, node]\n");
	load_well(f, "a.yaml");
	put(f, "a.yaml", "faultline: 1\ninclude: topology.yaml\nlevels: [region, node]\n");
	load(f, "a.yaml");
	assert_found(f, "a.yaml:3:9 FL082 'levels' differs from the other included files\n");
	assert_string_equal(name_of(f, f->diags.all.at[0]->also), "topology.yaml");
}

static void circles__are_refused(void **state)
{
	struct folder *f = *state;

	put(f, "b.yaml", "faultline: 1\ninclude: a.yaml\n");
	put(f, "a.yaml", "faultline: 1\ninclude: b.yaml\n");
	load(f, "a.yaml");
	assert_found(f, "b.yaml:2:10 FL081 'a.yaml' includes this file, or is this file\n");
	put(f, "a.yaml", "faultline: 1\ninclude: ./a.yaml\n");
	load(f, "a.yaml");
	assert_found(f, "a.yaml:2:10 FL081 './a.yaml' includes this file, or is this file\n");
}

static void what_is_not_beneath_the_repository__is_refused(void **state)
{
	static const struct { const char *path, *why; } refused[] = {
		{ "/etc/passwd", "paths are relative to the including file" },
		{ "../outside.yaml", "it is outside the repository" },
		{ "sub/../../../etc/passwd", "it is outside the repository" },
		{ "link.yaml", "it is outside the repository" },
		{ "linked/passwd", "it is outside the repository" },
		{ "nothing.yaml", "No such file or directory" },
		{ "sub", "Is a directory" },
		{ "pipe", "it is not a regular file" },
	};
	struct folder *f = *state;

	assert_int_equal(symlink("/etc/passwd", path_in(f, "link.yaml")), 0);
	assert_int_equal(symlink("/etc", path_in(f, "linked")), 0);
	assert_int_equal(mkfifo(path_in(f, "pipe"), 0600), 0);
	for (size_t i = 0; i < sizeof(refused) / sizeof(*refused); i++) {
		char text[128], found[256];

		snprintf(text, sizeof(text), "faultline: 1\ninclude: [topology.yaml, %s]\n", refused[i].path);
		put(f, "a.yaml", text);
		load(f, "a.yaml");
		snprintf(found, sizeof(found), "a.yaml:2:26 FL080 '%s' can't be included: %s\n", refused[i].path, refused[i].why);
		assert_found(f, found);
	}
}

static void without_a_repository__only_what_is_beneath_the_folder_is_read(void **state)
{
	struct folder *f = *state;

	assert_int_equal(rmdir(path_in(f, ".git")), 0);
	put(f, "sub/b.yaml", "faultline: 1\n");
	put(f, "a.yaml", "faultline: 1\ninclude: [topology.yaml, sub/b.yaml]\n");
	load_well(f, "a.yaml");
	put(f, "sub/a.yaml", "faultline: 1\ninclude: ../topology.yaml\n");
	load(f, "sub/a.yaml");
	assert_found(f, "sub/a.yaml:2:10 FL080 '../topology.yaml' can't be included: it is outside the file's directory\n");
}

static void links_that_stay_inside__are_followed(void **state)
{
	struct folder *f = *state;

	assert_int_equal(symlink("../topology.yaml", path_in(f, "sub/link.yaml")), 0);
	put(f, "sub/a.yaml", "faultline: 1\ninclude: [link.yaml, ../topology.yaml]\nservices: {s: {replicas: [n1]}}\n");
	load_well(f, "sub/a.yaml");
	assert_int_equal(f->model->nfiles, 2); /* the same file with two names */
}

static void a_file_of_somebody_else__is_refused(void **state)
{
	struct folder *f = *state;

	put(f, "values.yaml", "replicas: 3\n");
	put(f, "a.yaml", "faultline: 1\ninclude: values.yaml\n");
	load(f, "a.yaml");
	assert_found(f, "a.yaml:2:10 FL080 the included file has no top-level key 'faultline'\n");
}

static void a_long_chain__ends(void **state)
{
	struct folder *f = *state;
	char name[32], text[64];

	for (int i = 0; i < 40; i++) {
		snprintf(name, sizeof(name), "c%d.yaml", i);
		snprintf(text, sizeof(text), "faultline: 1\ninclude: c%d.yaml\n", i + 1);
		put(f, name, text);
	}
	load(f, "c0.yaml");
	assert_found(f, "c20.yaml:2:10 FL080 includes are nested more than 20 levels deep\n");
}

/* ---- sources with stored texts ---- */

static void a_text_that_is_no_file__includes_only_what_was_kept(void **state)
{
	static const char text[] = "faultline: 1\ninclude: [b.yaml, topology.yaml]\nservices: {s: {replicas: [n1]}}\n";
	static const char b[] = "faultline: 1\ninclude: topology.yaml\n";
	struct folder *f = *state;

	source_from_text(&f->source, "a.yaml", text, strlen(text));
	assert_int_equal(load_model(&f->source, &f->diags, &f->model), LOAD_FAILED);
	assert_string_equal(
		f->diags.all.at[0]->message,
		"'b.yaml' can't be included: standard input has no directory to include files from");
	forget(f);
	source_from_text(&f->source, "a.yaml", text, strlen(text));
	assert_true(source_add_included(&f->source, &(struct inclusion){ 0, 1, "b.yaml" }, "b.yaml", b, strlen(b)));
	assert_true(source_add_included(&f->source, &(struct inclusion){ 1, 2, "topology.yaml" }, "topology.yaml", topology,
	                            strlen(topology)));
	assert_true(source_add_included(&f->source, &(struct inclusion){ 0, 2, "topology.yaml" }, "topology.yaml", topology,
	                            strlen(topology)));
	assert_false(source_add_included(&f->source, &(struct inclusion){ 0, 9, "x.yaml" }, "x.yaml", "", 0));
	assert_int_equal(load_model(&f->source, &f->diags, &f->model), LOAD_OK);
	assert_int_equal(f->model->nfiles, 3);
}

static void inclusions__say_how_files_came_together(void **state)
{
	struct folder *f = *state;
	const struct inclusion *all;
	size_t n;

	put(f, "b.yaml", "faultline: 1\ninclude: topology.yaml\n");
	put(f, "a.yaml", "faultline: 1\ninclude: [b.yaml, topology.yaml]\n");
	load_well(f, "a.yaml");
	all = source_inclusions(&f->source, &n);
	assert_int_equal(n, 3);
	assert_true(all[0].parent == 0 && all[0].number == 1 && !strcmp(all[0].written, "b.yaml"));
	assert_true(all[1].parent == 1 && all[1].number == 2 && !strcmp(all[1].written, "topology.yaml"));
	assert_true(all[2].parent == 0 && all[2].number == 2);
}

/* ---- limits ---- */

static void bounds__hold_over_all_files(void **state)
{
	struct folder *f = *state;
	char name[32];

	for (int i = 0; i < 3; i++) {
		snprintf(name, sizeof(name), "t%d.yaml", i);
		put(f, name, i == 0 ? "faultline: 1\ntopology: {a(1..400000): {}}\n" :
		             i == 1 ? "faultline: 1\ntopology: {b(1..400000): {}}\n" :
		                      "faultline: 1\ntopology: {c(1..400000): {}}\n");
	}
	put(f, "a.yaml", "faultline: 1\ninclude: [t0.yaml, t1.yaml, t2.yaml]\n");
	load(f, "a.yaml");
	assert_found(f, "t2.yaml:2:12 FL011 more than 1000000 domains\n");
}

static bool read_any(void *context, const char *parent, const char *written, struct strbuf *ret_name,
                     struct strbuf *ret_text, const char **ret_why)
{
	(void)context, (void)parent, (void)ret_why;
	sb_add(ret_name, written);
	sb_add(ret_text, "faultline: 1\n");
	return true;
}

static void too_many_files__are_reported_once_with_the_limit(void **state)
{
	struct include_provider any = { read_any, NULL };
	struct strbuf text = {0};
	struct diag_list diags = {0};
	struct model *m = NULL;
	struct source source;

	(void)state;
	sb_add(&text, "faultline: 1\ninclude:\n");
	for (int i = 1; i <= 5000; i++)
		sb_addf(&text, "  - f%d.yaml\n", i);
	source_from_text(&source, "test", text.text, text.len);
	source.provider = &any;
	assert_int_equal(load_model(&source, &diags, &m), LOAD_FAILED);
	assert_int_equal(diags.all.len, 1);
	assert_int_equal(diags.all.at[0]->pos.line, 2 + 4096);
	assert_non_null(strstr(diags.all.at[0]->message, "more than 4096 files"));
	source_release(&source);
	diag_release(&diags);
	sb_release(&text);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(too_many_files__are_reported_once_with_the_limit),
		TEST(what_is_included__is_as_if_it_stood_here),
		TEST(what_files_say_of_themselves__is_left_out),
		TEST(references__point_either_way),
		TEST(sections__of_all_files_are_one),
		TEST(services__that_come_first_wait_for_what_is_included),
		TEST(what_several_include__is_taken_once),
		TEST(paths__go_from_the_folder_of_who_says_them),
		TEST(errors__stand_in_their_own_file),
		TEST(syntax_errors__stand_in_their_own_file),
		TEST(a_name__is_one_in_all_files),
		TEST(keys_that_one_says_for_all__agree),
		TEST(circles__are_refused),
		TEST(what_is_not_beneath_the_repository__is_refused),
		TEST(without_a_repository__only_what_is_beneath_the_folder_is_read),
		TEST(links_that_stay_inside__are_followed),
		TEST(a_file_of_somebody_else__is_refused),
		TEST(a_long_chain__ends),
		TEST(a_text_that_is_no_file__includes_only_what_was_kept),
		TEST(inclusions__say_how_files_came_together),
		TEST(bounds__hold_over_all_files),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
