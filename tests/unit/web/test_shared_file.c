/*
 * Tests that a shared page gets the complete placement.
 *
 * The bytes of a page are written and read again here. tests/web compares whole pages with the
 * terminal.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <glob.h>
#include <string.h>

#include "engine/state.h"
#include "lib/keys.h"
#include "lib/randoms.h"
#include "loader/loader.h"
#include "model/model.h"
#include "ui/ui.h"
#include "web/shared_file.h"
#include "yaml/ignore_comments.h"

/* ---- writing and reading ---- */

static void write_file(struct strbuf *sb, struct shared_file *f)
{
	pack_shared_file(&(struct packer){.out = sb}, f);
}

static struct shared_file read_file(const struct strbuf *sb, struct arena *arena)
{
	struct packer p = {.at = (const unsigned char *)sb_text(sb), .arena = arena};
	struct shared_file f = {0};

	p.end = p.at + sb->len;
	pack_shared_file(&p, &f);
	assert_ptr_equal(p.at, p.end);
	return f;
}

static struct model *load(struct source *source)
{
	struct diag_list diags = {0};
	struct model *m = NULL;

	assert_int_equal(load_model(source, &diags, &m), LOAD_OK);
	diag_release(&diags);
	return m;
}

/* ---- all topologies and lessons ---- */

/* Adds the screens of the explorer after some keys. */
static void add_screens(struct strbuf *sb, const struct model *m)
{
	struct engine *e = engine_new((struct model *)(uintptr_t)m);
	struct state *s = state_new(e);
	struct ui *ui = ui_new(s, &(struct ui_options){.name = "x"});
	struct grid grid;

	grid_init(&grid, false);
	for (const char *const *keys = (const char *const[]){"K", "2", "u6", "o]]", NULL}; *keys; keys++) {
		ui_type(ui, *keys);
		ui_render(ui, 120, 40, &grid);
		grid_print(sb, &grid, GRID_CELLS);
	}
	grid_release(&grid);
	ui_free(ui);
	state_free(s);
	engine_free(e);
}

static void check_round_trip(struct source *source)
{
	struct arena arena = {0};
	struct strbuf first = {0}, second = {0}, want = {0}, got = {0};
	struct shared_file file = {.name = source->name, .title = ""}, copy;

	file.model = load(source);
	ignore_comments_find(source, &arena, &file.ignored);
	write_file(&first, &file);
	copy = read_file(&first, &arena);
	write_file(&second, &copy);
	assert_int_equal(first.len, second.len);
	assert_memory_equal(sb_text(&first), sb_text(&second), first.len);
	add_screens(&want, file.model);
	add_screens(&got, copy.model);
	assert_string_equal(sb_text(&want), sb_text(&got));
	model_free(file.model);
	model_free(copy.model);
	vec_free(&file.ignored);
	arena_release(&arena);
	sb_release(&first);
	sb_release(&second);
	sb_release(&want);
	sb_release(&got);
}

static void check_file(const char *path)
{
	CLEANUP(source_release) struct source source = {0};
	const char *why;

	assert_true(source_read(&source, path, &why));
	check_round_trip(&source);
}

static void placements__are_the_same_after_reading(void **state)
{
	glob_t all = {0};

	(void)state;
	assert_int_equal(glob("topologies/*.yaml", 0, NULL, &all), 0);
	assert_int_equal(glob("topologies/lessons/*.yaml", GLOB_APPEND, NULL, &all), 0);
	for (size_t i = 0; i < all.gl_pathc; i++)
		if (is_sampled(i))
			check_file(all.gl_pathv[i]);
	globfree(&all);
}

/* Its model points to read-only memory, so writing it must not store anything. */
static void a_service_with_its_own_quorum__is_the_same_after_reading(void **state)
{
	static const char text[] = "faultline: 1\n"
							   "levels: [az]\n"
							   "topology: {a: {}, b: {}, c: {}}\n"
							   "services:\n"
							   "  store: {quorum: {write: 2, read: 2}, replicas: [a, b, c]}\n";
	CLEANUP(source_release) struct source source = {0};

	(void)state;
	source_from_text(&source, "x", text, strlen(text));
	check_round_trip(&source);
}

/* ---- moves ---- */

/* A page refuses the same moves as the program, which can't write them to the file. */
static void moves_of_generated_shards__are_refused(void **state)
{
	static const char text[] =
		"faultline: 1\n"
		"levels: [az]\n"
		"topology: {a: {}, b: {}, c: {}}\n"
		"services:\n"
		"  listed: {system: raft, replicas: [a, a, b]}\n"
		"  placed: {system: raft, groups: {generate: {count: 4, replicas: 3}}}\n";
	struct source source;
	struct strbuf packed = {0};
	struct arena arena = {0};
	struct shared_file file = {.name = "x", .title = ""}, copy;

	(void)state;
	source_from_text(&source, "x", text, strlen(text));
	file.model = load(&source);
	write_file(&packed, &file);
	copy = read_file(&packed, &arena);
	assert_null(shard_why_unmovable(copy.model, 0));
	for (uint32_t shard = 1; shard < copy.model->nshards; shard++)
		assert_non_null(strstr(shard_why_unmovable(copy.model, shard), "placed by 'generate'"));
	model_free(file.model);
	model_free(copy.model);
	source_release(&source);
	sb_release(&packed);
	arena_release(&arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(placements__are_the_same_after_reading),
		cmocka_unit_test(a_service_with_its_own_quorum__is_the_same_after_reading),
		cmocka_unit_test(moves_of_generated_shards__are_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
