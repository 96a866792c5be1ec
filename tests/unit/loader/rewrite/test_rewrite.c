/*
 * Tests moving replicas in the text of a file: known results, and random files in all YAML layouts.
 *
 * After the change, the file must load with the same content except for the moves.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/mem.h"
#include "lib/randoms.h"
#include "loader/loader.h"
#include "loader/rewrite/rewrite.h"
#include "model/names.h"
#include "model/topology.h"
#include "output/suggest/patch.h"

/* ---- a file with moves ---- */

struct moved_file {
	struct source source;
	struct model *model;
	VEC(struct replica_move) moves;
	struct rewritten now;
};

static struct model *loaded(struct source *source)
{
	struct diag_list diags = {0};
	struct model *m = NULL;

	if (load_model(source, &diags, &m) != LOAD_OK)
		fail_msg("%u:%u: %s\n%s", diags.all.len ? diags.all.at[0]->pos.line : 0,
		         diags.all.len ? diags.all.at[0]->pos.col : 0,
		         diags.all.len ? diags.all.at[0]->message : "not ours", source->text);
	diag_release(&diags);
	return m;
}

static void open_file(struct moved_file *f, const char *text, size_t len)
{
	*f = (struct moved_file){0};
	source_from_text(&f->source, "t.yaml", text, len);
	f->model = loaded(&f->source);
}

static void close_file(struct moved_file *f)
{
	rewritten_release(&f->now);
	vec_free(&f->moves);
	model_free(f->model);
	source_release(&f->source);
}

static void add_move(struct moved_file *f, uint32_t shard, uint32_t replica, domain_id to)
{
	vec_push(&f->moves, (struct replica_move){shard, replica, shard_places(f->model, shard)[replica], to});
}

static const char *text_now(const struct moved_file *f)
{
	return f->now.files.len ? sb_text(&f->now.files.at[0].text) : f->source.text;
}

/* ---- known results ---- */

static const char topology[] =
	"faultline: 1\n"
	"levels: [az, rack, node]\n"
	"topology:\n"
	"  a: {r1: [n1, n2], r2: [n3, x]}\n"
	"  b: {r1: [n4, n5], r2: [n6, x]}\n"
	"  c: {r1: [n7, x], r2: [\"odd: name\", 12, 13, \"\xc3\xa9\"]}\n"
	"  d: [m-(1..9)]\n";

#define SHARDS "services:\n  kv:\n    groups:\n"
#define OTHER "services:\n  log: {replicas: [n1]}\n  kv:\n    groups:\n"

/* Moves have the form "SHARD REPLICA DOMAIN". Shards are numbered in the order of the file. */
static const struct rewriting_case { const char *before, *moves, *after;
} worked[] = {
	/* replaces only the names in a line */
	{SHARDS "      g0: [n1, n4,  n7] # first\n", "0 2 n3",
     SHARDS "      g0: [n1, n4,  n3] # first\n"},
	{SHARDS "      g0:\n      - n1\n      # why\n      - n4 # b\n", "0 1 n6",
     SHARDS "      g0:\n      - n1\n      # why\n      - n6 # b\n"},
	{SHARDS "      g0: ['n1', \"n4\"]\n", "0 0 n3, 0 1 n5", SHARDS "      g0: ['n3', \"n5\"]\n"},
	{SHARDS "      g0: [12, n1]\n", "0 0 13, 0 1 12", SHARDS "      g0: [13, \"12\"]\n"},
	{SHARDS "      g0: [n1, n4]\n", "0 0 /c/r2/odd: name",
     SHARDS "      g0: [\"odd: name\", n4]\n"},
	{SHARDS "      g0: [n1, \xc3\xa9, n4]\n", "0 2 n6", SHARDS "      g0: [n1, \xc3\xa9, n6]\n"},
	/* uses paths as long as in the file, or longer if necessary */
	{SHARDS "      g0: [n1, n4]\n", "0 1 b/r2/x", SHARDS "      g0: [n1, b/r2/x]\n"},
	{SHARDS "      g0: [a/r2/x, n4]\n", "0 0 n5", SHARDS "      g0: [n5, n4]\n"},
	{SHARDS "      g0: [r1/n1, n4]\n", "0 0 n6", SHARDS "      g0: [r2/n6, n4]\n"},
	{SHARDS "      g0: [/a/r1/n1, n4]\n", "0 0 n6", SHARDS "      g0: [/b/r2/n6, n4]\n"},
	/* roles */
	{SHARDS "      g0: [n1, {role: learner, at: n4}]\n", "0 1 n6",
     SHARDS "      g0: [n1, {role: learner, at: n6}]\n"},
	{SHARDS "      g0:\n        - at: n1\n          role: voter\n        - n4\n", "0 0 n2",
     SHARDS "      g0:\n        - at: n2\n          role: voter\n        - n4\n"},
	/* ranges of domains */
	{SHARDS "      g0: [m-(1..4), n1]\n", "0 1 n4", SHARDS "      g0: [m-1, n4, m-(3..4), n1]\n"},
	{SHARDS "      g0:\n        - m-(1..3) # all\n        - n1\n", "0 2 n4",
     SHARDS "      g0:\n        - m-(1..2)\n        - n4 # all\n        - n1\n"},
	{SHARDS "      g0: [n1, {at: m-(1..3), role: learner}]\n", "0 1 n4",
     SHARDS "      g0: [n1, {at: n4, role: learner}, {at: m-(2..3), role: learner}]\n"},
	/* ranges of shards */
	{SHARDS "      g-(0..3): [n1, n4]\n", "0 1 n6, 1 1 n6, 2 1 n6, 3 1 n6",
     SHARDS "      g-(0..3): [n1, n6]\n"},
	{SHARDS "      g-(08..11): [n1, n4] # four\n", "1 1 n6",
     SHARDS "      g-08: [n1, n4]\n      g-09: [n1, n6]\n      g-(10..11): [n1, n4] # four\n"},
	{SHARDS "      g-(0..1):\n        - n1\n        - n4\n", "1 0 n2",
     SHARDS "      g-0:\n        - n1\n        - n4\n      g-1:\n        - n2\n        - n4\n"},
	{"services:\n  kv: {groups: {'g(0..1)-(1..2)': [n1, n4]}}\n", "3 0 n2",
     "services:\n  kv: {groups: {'g0-(1..2)': [n1, n4], 'g1-1': [n1, n4], 'g1-2': [n2, n4]}}\n"},
	/* lists with an anchor: a changed shard gets its own list */
	{"x-sets: {a: &a [n1, n4, n7]}\n" SHARDS "      g0: *a\n      g1: *a\n", "1 2 n3",
     "x-sets: {a: &a [n1, n4, n7]}\n" SHARDS "      g0: *a\n      g1: [n1, n4, n3]\n"},
	{"x-sets: {a: &a [n1, n4, n7]}\n" SHARDS "      g0: *a\n      g1: *a\n", "0 2 n3, 1 2 n3",
     "x-sets: {a: &a [n1, n4, n3]}\n" SHARDS "      g0: *a\n      g1: *a\n"},
	{SHARDS "      g0: &a [n1, n4]\n      g1: *a\n", "0 1 n6, 1 1 n6",
     SHARDS "      g0: &a [n1, n6]\n      g1: *a\n"},
	{SHARDS "      g0: &a [n1, n4]\n      g1: *a\n", "1 1 n6",
     SHARDS "      g0: &a [n1, n4]\n      g1: [n1, n6]\n"},
	{SHARDS "      g0: &a [n1, n4]\n      g1: *a\n      g2: *a\n", "0 1 n6",
     SHARDS "      g0: [n1, n6]\n      g1: &a [n1, n4]\n      g2: *a\n"},
	{SHARDS "      g0: &a [n1, n4]\n      g1: *a\n      g2: *a\n", "0 1 n6, 1 1 n5",
     SHARDS "      g0: [n1, n6]\n      g1: [n1, n5]\n      g2: &a [n1, n4]\n"},
	{SHARDS "      g0: &a\n        - n1\n        - n4\n      g1: *a\n", "0 1 n6",
     SHARDS "      g0:\n        - n1\n        - n6\n      g1: &a [n1, n4]\n"},
	{SHARDS "      g0: [&n n1, n4]\n      g1: [*n, n6]\n", "1 0 n2",
     SHARDS "      g0: [&n n1, n4]\n      g1: [n2, n6]\n"},
	{SHARDS "      g0: [&n n1, n4]\n      g1: [*n, n6]\n", "0 0 n2",
     SHARDS "      g0: [n2, n4]\n      g1: [&n n1, n6]\n"},
	/* services with one shard */
	{"services:\n  kv: {replicas: [n1, n4, n7]}\n", "0 0 n3",
     "services:\n  kv: {replicas: [n3, n4, n7]}\n"},
	{"services:\n  kv:\n    spread: [az]\n    replicas: # three\n      - n1\n      - n4\n",
     "0 0 n3",
     "services:\n  kv:\n    spread: [az]\n    replicas: # three\n      - n3\n      - n4\n"},
	/* shards shared by two services that both change */
	{"services:\n  kv: {groups: &g {g0: [n1, n4]}}\n  log: {groups: *g}\n", "0 1 n6, 1 1 n6",
     "services:\n  kv: {groups: &g {g0: [n1, n6]}}\n  log: {groups: *g}\n"},
	/* texts that can't be changed */
	{"services:\n  kv: {groups: &g {g0: [n1, n4]}}\n  log: {groups: *g}\n", "0 1 n6", NULL},
	{"services:\n  kv: {groups: {generate: {count: 3, replicas: 2}}}\n", "0 1 n6", NULL},
	{"services:\n  kv: &s {replicas: [n1, n4]}\n  log: {<<: *s}\n", "0 1 n6", NULL},
	{"services:\n  kv: &s {replicas: [n1, n4]}\n  log: {<<: *s}\n", "1 1 n6",
     "services:\n  kv: &s {replicas: [n1, n4]}\n  log: {<<: *s, replicas: [n1, n6]}\n"},
};

static domain_id domain_in(const struct model *m, const char *name, size_t len)
{
	place_id found;

	if (place_resolve(m, name, len, &found, NULL, 0, NULL) != RESOLVE_OK)
		fail_msg("no domain %.*s", (int)len, name);
	return found;
}

static void take_moves(struct moved_file *f, const char *moves)
{
	while (*moves) {
		char *at;
		uint32_t shard = (uint32_t)strtoul(moves, &at, 10), replica = (uint32_t)strtoul(at, &at, 10);
		size_t len = strcspn(++at, ",");

		add_move(f, shard, replica, domain_in(f->model, at, len));
		moves = at + len + (at[len] == ',');
	}
}

static void assert_rewritten(const struct rewriting_case *c, bool returns)
{
	struct strbuf before = {0}, after = {0};
	const char *texts[] = {topology, c->before, topology, c->after ? c->after : c->before};
	struct moved_file f;

	for (size_t i = 0; i < COUNT_OF(texts); i++)
		for (const char *at = texts[i]; *at; at++) {
			if (returns && *at == '\n')
				sb_addc(i < 2 ? &before : &after, '\r');
			sb_addc(i < 2 ? &before : &after, *at);
		}
	open_file(&f, sb_text(&before), before.len);
	take_moves(&f, c->moves);
	rewrite_moves(&f.source, f.model, f.moves.at, f.moves.len, &f.now);
	assert_string_equal(text_now(&f), sb_text(&after));
	assert_int_equal(f.now.skipped.len, c->after ? 0 : 1);
	close_file(&f);
	sb_release(&before);
	sb_release(&after);
}

static void only_references__change(void **state)
{
	(void)state;
	for (size_t i = 0; i < COUNT_OF(worked); i++) {
		assert_rewritten(&worked[i], false);
		assert_rewritten(&worked[i], true);
	}
}

/* ---- random layouts ---- */

struct layout {
	struct rng *r;
	struct strbuf text;
	uint32_t nsets, nshards, nanchors;
	bool merges; /* the anchors &learner and &common exist */
	bool flow; /* all shards of the service are in brackets */
};

static const char *const names[] = {
	"n1", "n2", "n3", "a/r2/x", "b/r2/x", "n4", "r1/n5", "/b/r2/n6", "n7", "c/r1/x", "12", "13", "\xc3\xa9", "m-1", "m-7", "/d/m-3",
};

static void add_name(struct layout *l)
{
	static const char *const quotes[] = {"", "", "", "'", "\""};
	const char *quote = quotes[rng_below(l->r, COUNT_OF(quotes))];

	if (rng_percent(l->r, 5))
		sb_add(&l->text, "!!str ");
	if (rng_percent(l->r, 5)) {
		sb_add(&l->text, "\"b\\x2fr2/\\\n          n\\u0036\"");
		return;
	}
	sb_addf(&l->text, "%s%s%s", quote, names[rng_below(l->r, COUNT_OF(names))], quote);
}

/* Appends an item of a list, possibly with an anchor or an alias. */
static void add_item(struct layout *l, bool voter)
{
	uint32_t how = rng_below(l->r, 20);

	if (how == 0) {
		uint32_t name = rng_below(l->r, l->nanchors + 1); /* can redefine an existing anchor */

		sb_addf(&l->text, "&i%u ", name);
		l->nanchors += name == l->nanchors;
		add_name(l);
	} else if (how <= 2 && l->nanchors) {
		sb_addf(&l->text, "*i%u", rng_below(l->r, l->nanchors));
	} else if (how == 3) {
		sb_add(&l->text, "m-(2..5)");
	} else if (how == 8 && l->merges && !voter) {
		sb_add(&l->text, rng_percent(l->r, 50) ? "{<<: *learner}" : "{<<: *learner, at: n5}");
	} else if (how <= 7 && !voter) {
		sb_add(&l->text, how == 4 ? "{at: m-(4..5), role: learner}" : "{at: ");
		if (how != 4) {
			add_name(l);
			sb_add(&l->text, how == 5 ? "}" : ", role: standby}");
		}
	} else {
		add_name(l);
	}
}

static void add_comment(struct layout *l, const char *end)
{
	if (rng_percent(l->r, 20))
		sb_add(&l->text, " # a 'comment', [with] {marks}");
	sb_add(&l->text, end);
}

/* Appends a list after "key:". `indent` is the indentation of the key. */
static void add_list(struct layout *l, unsigned indent)
{
	uint32_t n = 1 + rng_below(l->r, 4);
	bool brackets = l->flow || rng_percent(l->r, 50), lines = !l->flow && rng_percent(l->r, 20);

	if (brackets)
		sb_add(&l->text, " [");
	for (uint32_t i = 0; i < n; i++) {
		if (!brackets || lines) {
			add_comment(l, "\n");
			sb_addf(&l->text, "%*s%s", (int)(indent + (brackets ? 2 : 0)), "", brackets ? "" : "- ");
		}
		add_item(l, !i);
		if (brackets && i + 1 < n)
			sb_add(&l->text, lines ? " ," : ", ");
	}
	if (brackets && lines && rng_percent(l->r, 70)) {
		sb_add(&l->text, rng_percent(l->r, 50) ? "," : "");
		add_comment(l, "\n");
		sb_addf(&l->text, "%*s", (int)indent + 1, "");
	}
	if (brackets)
		sb_add(&l->text, "]");
}

static void add_shard(struct layout *l, unsigned indent)
{
	uint32_t how = rng_below(l->r, 10), number = l->nshards++;

	if (!l->flow)
		sb_addf(&l->text, "%*s", (int)indent, "");
	if (how == 3 && !l->flow)
		sb_addf(&l->text, "? g%u\n%*s:", number, (int)indent, "");
	else
		sb_addf(&l->text, how == 0 ? "g%u-(1..4):" : how == 1 ? "\"g%u (08..11)-(1..3)\":" : how == 2 ? "'g%u':" : "g%u:", number);
	if (l->nsets && rng_percent(l->r, 30)) {
		sb_addf(&l->text, " *s%u", rng_below(l->r, l->nsets));
		return;
	}
	if (rng_percent(l->r, 20)) {
		sb_addf(&l->text, " &s%u", l->nsets);
		add_list(l, indent);
		l->nsets++;
		return;
	}
	add_list(l, indent);
}

static void add_sets(struct layout *l)
{
	l->merges = rng_percent(l->r, 50);
	if (l->merges)
		sb_add(&l->text, "x-merged:\n  - &learner {at: m-9, role: learner}\n"
		                 "  - &common {c0: [n1, n4], 'c(1..3)': [n2, n5]}\n");
	sb_add(&l->text, "x-sets:\n");
	for (uint32_t i = 0, n = 1 + rng_below(l->r, 3); i < n; i++) {
		sb_addf(&l->text, "  set%u: &s%u", i, i);
		add_list(l, 2);
		add_comment(l, "\n");
		l->nsets = i + 1;
	}
}

static void add_services(struct layout *l)
{
	sb_add(&l->text, "services:\n");
	for (uint32_t s = 0, n = 1 + rng_below(l->r, 3); s < n; s++) {
		sb_addf(&l->text, "  s%u:\n    system: raft\n", s);
		if (rng_percent(l->r, 20)) {
			sb_add(&l->text, "    replicas:");
			add_list(l, 4);
			add_comment(l, "\n");
			continue;
		}
		l->flow = rng_percent(l->r, 30);
		sb_add(&l->text, l->flow ? "    groups: {" : "    groups:\n");
		if (l->merges && rng_percent(l->r, 20))
			sb_add(&l->text, l->flow ? "<<: *common, " : "      <<: *common\n");
		for (uint32_t shard = 0, shards = 1 + rng_below(l->r, 5); shard < shards; shard++) {
			add_shard(l, 6);
			if (l->flow)
				sb_add(&l->text, shard + 1 < shards ? ", " : "}");
			else
				add_comment(l, "\n");
		}
		if (l->flow)
			add_comment(l, "\n");
		l->flow = false;
	}
}

static void make_text(struct rng *r, struct strbuf *ret)
{
	struct layout l = {.r = r};
	bool returns = rng_percent(r, 20);

	sb_add(&l.text, topology);
	if (rng_percent(r, 60))
		add_sets(&l);
	add_services(&l);
	if (rng_percent(r, 20))
		sb_add(ret, "\xef\xbb\xbf");
	for (size_t i = 0; i < l.text.len; i++) {
		if (returns && l.text.text[i] == '\n')
			sb_addc(ret, '\r');
		sb_addc(ret, l.text.text[i]);
	}
	if (rng_percent(r, 20)) /* the last line has no line break */
		while (strchr("\r\n", ret->text[ret->len - 1]))
			ret->text[--ret->len] = '\0';
	sb_release(&l.text);
}

/* Moves some replicas. Later shards often make the same move. */
static void make_moves(struct moved_file *f, struct rng *r)
{
	const struct model *m = f->model;
	uint32_t percent = rng_percent(r, 30) ? 100 : 30;
	domain_id to = 0;

	for (uint32_t shard = 0; shard < m->nshards; shard++)
		for (uint32_t i = 0; i < shard_size(m, shard) && i < 3; i++) {
			if (!rng_percent(r, i ? percent / 3 : percent))
				continue;
			if (!to || rng_percent(r, 20))
				to = place_written(m, 1 + rng_below(r, m->ndomains - 1));
			if (to != shard_places(m, shard)[i])
				add_move(f, shard, i, to);
		}
}

static bool is_left(const struct moved_file *f, uint32_t shard)
{
	for (size_t i = 0; i < f->now.skipped.len; i++)
		if (f->now.skipped.at[i].shard == shard)
			return true;
	return false;
}

static domain_id place_wanted(const struct moved_file *f, uint32_t shard, uint32_t replica)
{
	for (size_t i = 0; i < f->moves.len && !is_left(f, shard); i++)
		if (f->moves.at[i].shard == shard && f->moves.at[i].replica == replica)
			return f->moves.at[i].to;
	return shard_places(f->model, shard)[replica];
}

static void assert_moved(const struct moved_file *f, uint64_t seed)
{
	struct source again;

	source_from_text(&again, "again.yaml", text_now(f), strlen(text_now(f)));
	struct model *m = loaded(&again);
	assert_int_equal(m->nshards, f->model->nshards);
	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		assert_int_equal(shard_size(m, shard), shard_size(f->model, shard));
		assert_memory_equal(shard_roles(m, shard), shard_roles(f->model, shard),
		                    shard_size(m, shard));
		for (uint32_t i = 0; i < shard_size(m, shard); i++)
			if (shard_places(m, shard)[i] != place_wanted(f, shard, i))
				fail_msg("seed %llu: group %u\n%s\n--- is now\n%s", (unsigned long long)seed, shard, f->source.text, text_now(f));
	}
	model_free(m);
	source_release(&again);
}

/* ---- patches ---- */

static void write_file(const char *name, const char *text, size_t len)
{
	FILE *out = fopen(name, "w");

	assert_non_null(out);
	fwrite(text, 1, len, out);
	assert_int_equal(fclose(out), 0);
}

static void assert_patched(const struct moved_file *f, const char *name, uint64_t seed)
{
	FILE *now = fopen(name, "r");
	struct strbuf text = {0};

	assert_non_null(now);
	for (int c; (c = getc(now)) != EOF;)
		sb_addc(&text, (char)c);
	fclose(now);
	if (strcmp(sb_text(&text), text_now(f)) != 0)
		fail_msg("seed %llu: patched it is\n%s\n--- and not\n%s", (unsigned long long)seed, sb_text(&text), text_now(f));
	sb_release(&text);
}

/* Expects that `git apply` with the printed patch gives the new file. */
static void assert_patch(const struct moved_file *f, uint64_t seed)
{
	static const char *const file_names[] = {"t.yaml", "a file.yaml", "a \"b\\\n.yaml", "\xc3\xa9/../t.yaml"};
	struct source named = f->source;
	FILE *patch = fopen("patch", "w");

	assert_non_null(patch);
	named.name = file_names[seed % COUNT_OF(file_names)];
	const char *name = seed % COUNT_OF(file_names) == 3 ? "t.yaml" : named.name;
	assert_null(patch_print_moves(patch, &named, &f->now));
	fclose(patch);
	write_file(name, f->source.text, f->source.len);
	if (f->now.files.len && system("git apply --whitespace=nowarn patch"))
		fail_msg("seed %llu: git does not take the patch of\n%s", (unsigned long long)seed, f->source.text);
	assert_patched(f, name, seed);
	remove(name);
	remove("patch");
}

/* git refuses paths with "..", so the patch is for the directory above. */
static void a_file_outside_the_working_directory__is_patched_above_it(void **state)
{
	struct moved_file f;
	uint64_t seed = 0;

	(void)state;
	do {
		struct rng r = rng_seeded(++seed);
		struct strbuf text = {0};

		make_text(&r, &text);
		open_file(&f, sb_text(&text), text.len);
		make_moves(&f, &r);
		rewrite_moves(&f.source, f.model, f.moves.at, f.moves.len, &f.now);
		sb_release(&text);
		if (!f.now.files.len)
			close_file(&f);
	} while (!f.now.files.len);
	assert_int_equal(mkdir("below", 0700), 0);
	assert_int_equal(chdir("below"), 0);
	write_file("../t.yaml", f.source.text, f.source.len);
	FILE *patch = fopen("../patch", "w");
	struct source named = f.source;
	named.name = "../t.yaml";
	char *above = patch_print_moves(patch, &named, &f.now);
	fclose(patch);
	assert_non_null(above);
	assert_int_equal(chdir(above), 0);
	free(above);
	assert_int_equal(system("git apply --whitespace=nowarn patch"), 0);
	assert_patched(&f, "t.yaml", seed);
	remove("t.yaml");
	remove("patch");
	rmdir("below");
	close_file(&f);
}

#define PATCHED 15 /* test every 15th case, because starting git is slow */

static void whatever_the_layout__exactly_the_moves_are_made(void **state)
{
	uint32_t cases = random_cases(3000), written = 0, left = 0;

	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + cases; seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		struct strbuf text = {0};
		struct moved_file f;

		make_text(&r, &text);
		open_file(&f, sb_text(&text), text.len);
		make_moves(&f, &r);
		rewrite_moves(&f.source, f.model, f.moves.at, f.moves.len, &f.now);
		assert_moved(&f, seed);
		if (seed % PATCHED == 0)
			assert_patch(&f, seed / PATCHED);
		written += f.now.nshards;
		left += (uint32_t)f.now.skipped.len;
		for (size_t i = 0; i < f.now.skipped.len; i++)
			if (strstr(f.now.skipped.at[i].why, "safely"))
				fail_msg("seed %llu: group %u: %s\n%s", (unsigned long long)seed, f.now.skipped.at[i].shard, f.now.skipped.at[i].why,
				         f.source.text);
		close_file(&f);
		sb_release(&text);
	}
	assert_true(written > cases);
	assert_true(left < cases / 5);
}

/* ---- edits: replicas are also added and removed ---- */

/* Edits are actions, as in saved sessions. NULL: the edit is refused, with `why` in the reason. */
static const struct { const char *before, *edits, *after, *why;
} edited[] = {
	{SHARDS "      g0: [n1, n4] # two\n", "add kv/g0 n7", SHARDS "      g0: [n1, n4, n7] # two\n",
     NULL},
	{SHARDS "      g0: ['n1', 'n4',]\n", "add kv/g0 n7", SHARDS "      g0: ['n1', 'n4', 'n7',]\n",
     NULL},
	{SHARDS "      g0: [n1, n4, n7]\n", "remove kv/g0 n1", SHARDS "      g0: [n4, n7]\n", NULL},
	{SHARDS "      g0: [n1, n4, n7]\n", "remove kv/g0 n4 then remove kv/g0 n7",
     SHARDS "      g0: [n1]\n", NULL},
	{SHARDS "      g0: [n1, n4]\n", "add kv/g0 n7 then remove kv/g0 n1 then remove kv/g0 n4",
     SHARDS "      g0: [n7]\n", NULL},
	{SHARDS "      g0: [n1, n4]\n", "add kv/g0 n7 then remove kv/g0 n7",
     SHARDS "      g0: [n1, n4]\n", NULL},
	{SHARDS "      g0: [\n        n1,\n        n4\n      ]\n", "remove kv/g0 n4",
     SHARDS "      g0: [\n        n1\n      ]\n", NULL},
	{SHARDS "      g0: [m-(1..3), n1]\n", "remove kv/g0 m-2", SHARDS "      g0: [m-1, m-3, n1]\n",
     NULL},
	/* a comment beside an item stays with it */
	{SHARDS "      g0: [\n        n1, # a\n        n4 # b\n      ]\n", "add kv/g0 n7",
     SHARDS "      g0: [\n        n1, # a\n        n4, # b\n        n7\n      ]\n", NULL},
	{SHARDS "      g0: [\n        n1, # a\n        n4, # b\n      ]\n",
     "add kv/g0 n7 then remove kv/g0 n1",
     SHARDS "      g0: [\n        n4, # b\n        n7,\n      ]\n", NULL},
	{SHARDS "      g0: [\n        n1, # a\n        n4 # b\n      ]\n", "remove kv/g0 n4",
     SHARDS "      g0: [\n        n1 # a\n      ]\n", NULL},
	{SHARDS "      g0:\n      - n1\n      - n4 # b\n      g1: [n1]\n", "add kv/g0 n7",
     SHARDS "      g0:\n      - n1\n      - n4 # b\n      - n7\n      g1: [n1]\n", NULL},
	{SHARDS "      g0:\n        - n1\n        - n4", "add kv/g0 n7",
     SHARDS "      g0:\n        - n1\n        - n4\n        - n7", NULL},
	{SHARDS "      g0:\n        - n1 # it's old\n        # why\n        - n4\n", "remove kv/g0 n1",
     SHARDS "      g0:\n        # why\n        - n4\n", NULL},
	{SHARDS "      g0:\n        - n1\n        - at: n4\n          role: learner\n",
     "remove kv/g0 n4", SHARDS "      g0:\n        - n1\n", NULL},
	/* shared lists */
	{SHARDS "      g0: &a [n1, n4]\n      g1: *a\n", "add kv/g0 n7",
     SHARDS "      g0: [n1, n4, n7]\n      g1: &a [n1, n4]\n", NULL},
	{SHARDS "      g0: &a [n1, n4]\n      g1: *a\n", "remove kv/g1 n1",
     SHARDS "      g0: &a [n1, n4]\n      g1: [n4]\n", NULL},
	{SHARDS "      g0: [&n n1, n4]\n      g1: [*n, n6]\n", "remove kv/g0 n1",
     SHARDS "      g0: [n4]\n      g1: [&n n1, n6]\n", NULL},
	{SHARDS "      g-(0..2): [n1, n4]\n", "add kv/g-2 n7",
     SHARDS "      g-(0..1): [n1, n4]\n      g-2: [n1, n4, n7]\n", NULL},
	/* a role is only written if the list implies another one */
	{"services:\n  db: {system: primary-standby, replicas: [n1]}\n", "add db n4",
     "services:\n  db: {system: primary-standby, replicas: [n1, n4]}\n", NULL},
	{"services:\n  db: {system: primary-backup, replicas: [n1, n4]}\n", "add db n7 standby",
     "services:\n  db: {system: primary-backup, replicas: [n1, n4, {at: n7, role: standby}]}\n",
     NULL},
	/* the masters that the loader derives follow the nodes */
	{"services:\n  es: {system: elasticsearch, shards: {s: [n1, n4]}}\n",
     "add es n7 and remove es n4",
     "services:\n  es: {system: elasticsearch, shards: {s: [n1, n7]}}\n", NULL},
	{"services:\n  es: {system: elasticsearch, replicas: [n1, n4]}\n", "add es n7",
     "services:\n  es: {system: elasticsearch, replicas: [n1, n4, n7]}\n", NULL},
	{"services:\n  db: {system: primary-standby, replicas: [n1, n4]}\n", "remove db n1", NULL,
     "no other can accept writes"},
	{"services:\n  kv: &s {replicas: [n1, n4]}\n  log: *s\n", "add kv n7", NULL,
     "kv is shared by services"},
	{"services:\n  kv: &s {replicas: [n1, n4]}\n  log: *s\n", "add log n7",
     "services:\n  kv: &s {replicas: [n1, n4]}\n  log: {<<: *s, replicas: [n1, n4, n7]}\n", NULL},
	{"x-usual: &s {replicas: [n1, n4]}\nservices:\n  log:\n    <<: *s # c\n    rto: 1m\n",
     "add log n7",
     "x-usual: &s {replicas: [n1, n4]}\nservices:\n  log:\n    <<: *s # c\n    replicas: [n1, n4, n7]\n    rto: 1m\n",
     NULL},
	{SHARDS "      g0: [n1, n4]\n", "remove kv/g0 n7", NULL, "no such replica on n7"},
};

static void add_with_line_ends(struct strbuf *sb, const char *text, const char *line_end)
{
	for (const char *part = topology; part; part = part == text ? NULL : text)
		for (const char *at = part; *at; at++)
			sb_addn(sb, *at == '\n' ? line_end : at, *at == '\n' ? strlen(line_end) : 1);
}

static void edits__change_only_their_items(void **state)
{
	(void)state;
	for (size_t i = 0; i < 2 * COUNT_OF(edited); i++) {
		const char *line_end = i % 2 ? "\r\n" : "\n", *wanted = edited[i / 2].after;
		CLEANUP(sb_release) struct strbuf before = {0}, after = {0}, why = {0};
		CLEANUP(edit_log_release) struct edit_log log = {0};
		struct moved_file f;

		add_with_line_ends(&before, edited[i / 2].before, line_end);
		add_with_line_ends(&after, wanted ? wanted : edited[i / 2].before, line_end);
		open_file(&f, sb_text(&before), before.len);
		if (!edit_log_parse(&log, f.model, edited[i / 2].edits, 0, &why))
			fail_msg("%s: %s", edited[i / 2].edits, sb_text(&why));
		if (rewrite_edited(&f.source, f.model, &log, &f.now, &why) != (wanted != NULL))
			fail_msg("%s: '%s'", edited[i / 2].edits, sb_text(&why));
		assert_string_equal(text_now(&f), sb_text(&after));
		if (!wanted)
			assert_non_null(strstr(sb_text(&why), edited[i / 2].why));
		close_file(&f);
	}
}

static void a_key_that_is_set_twice__is_written_once_beside_an_alias(void **state)
{
	(void)state;
	const struct setting_edit settings[] = {
		{.service = 1, .kind = SETTING_VALUE, .key = "rto", .value = "1m"},
		{.service = 1, .kind = SETTING_VALUE, .key = "rto", .value = "5m"},
	};
	const struct model_change change = {.settings = settings, .nsettings = COUNT_OF(settings)};
	CLEANUP(sb_release) struct strbuf before = {0}, why = {0};
	struct moved_file f;

	add_with_line_ends(&before, "services:\n  kv: &s {replicas: [n1, n4]}\n  log: *s\n", "\n");
	open_file(&f, sb_text(&before), before.len);
	if (!rewrite_change(&f.source, f.model, &change, &f.now, &why))
		fail_msg("%s", sb_text(&why));
	assert_non_null(strstr(text_now(&f), "\n  log: {<<: *s, rto: 5m}\n"));
	close_file(&f);
}

/* Adds a random edit that fits the members so far. */
static void add_random_edit(const struct model *m, struct edit_log *log, struct rng *r)
{
	CLEANUP(changed_shards_release) changed_shards changed = {0}, after = {0};
	CLEANUP(sb_release) struct strbuf why = {0};

	assert_true(edit_members(m, log, &changed, &why));
	struct model *now = model_with_members(m, changed.at, changed.len);
	uint32_t shard = rng_below(r, m->nshards), i = rng_below(r, shard_size(now, shard));
	domain_id to = place_written(m, 1 + rng_below(r, m->ndomains - 1));
	struct replica_edit edit = {shard, i, shard_places(now, shard)[i], to,
	                            shard_roles(now, shard)[i]};

	if (rng_percent(r, 40))
		edit.to = NO_DOMAIN;
	else if (rng_percent(r, 60))
		edit = edit_that_adds(now, shard, to);
	model_free_members(now);
	edit_log_add(log, &edit, 1, 0);
	log->made -= !edit_members(m, log, &after, &why);
}

static size_t count_comments(const char *text)
{
	size_t n = 0;

	for (; *text; text++)
		n += *text == '#';
	return n;
}

/* Each can take the comment in its line along. */
static size_t count_removals(const struct edit_log *log)
{
	const struct model_change change = edit_log_change(log, 0, log->made);
	size_t n = 0;

	ARRAY_EACH(edit, change.edits, change.nedits)
		n += edit->to == NO_DOMAIN;
	return n;
}

static void assert_difference(const struct moved_file *f, const struct rewritten *before, uint64_t seed)
{
	struct moved_file step = {0};

	rewritten_source(before, &f->source, "t.yaml", &step.source);
	rewritten_difference(&f->source, before, &f->now, &step.now);
	assert_string_equal(text_now(&step), text_now(f));
	if (seed % PATCHED == 0)
		assert_patch(&step, seed / PATCHED);
	close_file(&step);
}

/* The text is only refused for lists that several services share, and roles that change their meaning. */
static void whatever_the_layout__edits_are_written_and_keep_comments(void **state)
{
	uint32_t cases = random_cases(3000), written = 0;

	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + cases; seed < end; seed++) {
		CLEANUP(sb_release) struct strbuf text = {0}, why = {0};
		CLEANUP(edit_log_release) struct edit_log log = {0};
		CLEANUP(rewritten_release) struct rewritten saved = {0};
		struct rng r = rng_seeded(seed);
		struct moved_file f;

		make_text(&r, &text);
		open_file(&f, sb_text(&text), text.len);
		for (uint32_t n = 1 + rng_below(&r, 6); n--;)
			add_random_edit(f.model, &log, &r);
		bool ok = rewrite_edited(&f.source, f.model, &log, &f.now, &why);

		sb_add(&why, ": ");
		sb_add_edit_actions(&why, f.model, &log);
		if (!ok && !strstr(sb_text(&why), "shared by") && !strstr(sb_text(&why), "another role") &&
		    !strstr(sb_text(&why), "has no voter"))
			fail_msg("seed %llu: %s\n%s", (unsigned long long)seed, sb_text(&why), f.source.text);
		if (ok &&
		    count_comments(text_now(&f)) + count_removals(&log) < count_comments(f.source.text))
			fail_msg("seed %llu: a comment is lost:\n%s\n---\n%s", (unsigned long long)seed, f.source.text, text_now(&f));
		log.made = rng_below(&r, (uint32_t)log.made + 1);
		if (ok && rewrite_edited(&f.source, f.model, &log, &saved, &why))
			assert_difference(&f, &saved, seed);
		written += ok;
		close_file(&f);
	}
	assert_true(written > cases * 2 / 3);
}

/* ---- damaged texts ---- */

/* Changes, removes or repeats a few bytes. */
static void damage(struct strbuf *text, struct rng *r)
{
	static const char marks[] = "&*#:-[]{},'\"|>!%?@ \n\t<~0n";
	size_t head = strlen(topology);

	for (uint32_t i = 0, n = 1 + rng_below(r, 4); i < n && text->len > head + 2; i++) {
		size_t at = head + rng_below(r, (uint32_t)(text->len - head - 1));

		if (rng_percent(r, 50))
			text->text[at] = marks[rng_below(r, sizeof(marks) - 1)];
		else if (rng_percent(r, 50))
			memmove(text->text + at, text->text + at + 1, text->len-- - at);
		else
			memmove(text->text + at, text->text + head, (text->len - at) / 2 < at - head ? (text->len - at) / 2 : 0);
	}
}

/* If the text still loads, the moves are either made correctly or rejected. */
static void damaged_texts__are_changed_right_or_not_at_all(void **state)
{
	uint32_t cases = random_cases(6000), written = 0;

	(void)state;
	for (uint64_t seed = first_seed(1), end = seed + cases; seed < end; seed++) {
		struct rng r = rng_seeded(seed);
		struct moved_file f = {0};
		struct diag_list diags = {0};
		struct strbuf text = {0};

		make_text(&r, &text);
		damage(&text, &r);
		source_from_text(&f.source, "t.yaml", sb_text(&text), text.len);
		if (load_model(&f.source, &diags, &f.model) == LOAD_OK) {
			make_moves(&f, &r);
			rewrite_moves(&f.source, f.model, f.moves.at, f.moves.len, &f.now);
			assert_moved(&f, seed);
			written += f.now.nshards;
		}
		diag_release(&diags);
		close_file(&f);
		sb_release(&text);
	}
	assert_true(cases_are_overridden() || written > cases / 10);
}

static char folder[] = "/tmp/rewrite-XXXXXX";

static int enter_folder(void **state)
{
	(void)state;
	return mkdtemp(folder) && !chdir(folder) ? 0 : -1;
}

static int leave_folder(void **state)
{
	(void)state;
	return chdir("/") || rmdir(folder);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_references__change),
		cmocka_unit_test(edits__change_only_their_items),
		cmocka_unit_test(a_key_that_is_set_twice__is_written_once_beside_an_alias),
		cmocka_unit_test(whatever_the_layout__edits_are_written_and_keep_comments),
		cmocka_unit_test(whatever_the_layout__exactly_the_moves_are_made),
		cmocka_unit_test(a_file_outside_the_working_directory__is_patched_above_it),
		cmocka_unit_test(damaged_texts__are_changed_right_or_not_at_all),
	};

	return cmocka_run_group_tests(tests, enter_folder, leave_folder);
}
