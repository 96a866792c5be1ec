/* Tests that `faultline share --rename` leaves no name or text of the file in a page. */
#include <ctype.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <glob.h>

#include "base/table.h"
#include "engine/state.h"
#include "input/exports/imported.h"
#include "input/command_input.h"
#include "lib/given.h"
#include "loader/builtin_systems.h"
#include "model/lesson.h"
#include "lib/randoms.h"
#include "model/names.h"
#include "cmd/share/neutral_names.h"
#include "cmd/share/neutral_text.h"
#include "cmd/share/shared_page.h"

/* ---- words ---- */

static size_t word_length(const char *text)
{
	size_t n = 0;

	while (isalnum((unsigned char)text[n]) || text[n] & 0x80 || (n && strchr("-_", text[n]) && text[n]))
		n++;
	return n;
}

static void add_words(struct table *words, const char *text)
{
	for (size_t len; *text; text += len + !len) {
		len = word_length(text);
		if (len)
			table_add(words, hash_bytes(text, len), 0);
	}
}

static bool has_word(const struct table *words, const char *text, size_t len)
{
	return table_first(words, hash_bytes(text, len)) != TABLE_END;
}

/* Adds the words of the file format and of built-in systems, and those of the renamed page. */
static void add_allowed_words(struct table *words, const struct model *m)
{
	for (const struct embedded *e = builtin_systems; e->name; e++) {
		add_words(words, e->name);
		add_words(words, e->text);
	}
	for (const struct embedded *e = embedded_schemas; e->name; e++)
		add_words(words, e->text);
	for (uint32_t i = 0; i < m->nlevels; i++)
		add_words(words, m->levels[i]);
	add_words(words, "This page contains neutral names and no texts of the file. shared service scenario "
	                 "placement custom as-found unknown FL101");
}

/* Returns whether the word is allowed, a neutral name such as "rack-2", or the code of a finding. */
static bool is_allowed(const struct table *words, const char *text, size_t len)
{
	size_t begin = len;

	if (len == 5 && !strncmp(text, "FL", 2))
		return true;

	while (begin && strchr("-0123456789", text[begin - 1]))
		begin--;
	return has_word(words, text, len) || (text[begin] == '-' && has_word(words, text, begin));
}

/* ---- the bytes of a page ---- */

static bool is_word_end(char c)
{
	return isalnum((unsigned char)c) || c == '-' || c == '_';
}

/*
 * Returns whether the bytes contain the word. Numbers can look like short words, so these must have
 * their length before them, as pack_text writes it.
 */
static bool page_has(const struct strbuf *page, const char *word, size_t len)
{
	const char *at = page->text, *end = page->text + page->len;

	for (; (at = memmem(at, (size_t)(end - at), word, len)); at++)
		if (len > 3 ? !word_length(at + len) && !is_word_end(at[-1]) :
		              at[-1] == (char)((len + 1) * 2))
			return true;
	return false;
}

/* Checks all words of the files, also those in comments. */
static void check_source(const struct source *source, const struct strbuf *page,
                         const struct table *allowed)
{
	const char *text = source->text;

	for (size_t len; *text; text += len + !len) {
		len = word_length(text);
		if (len > 1 && !isdigit((unsigned char)*text) && !is_allowed(allowed, text, len) &&
		    page_has(page, text, len))
			fail_msg("the page of %s has the word '%.*s'", source->name, (int)len, text);
	}
}

static void check_text(const struct strbuf *page, const char *text)
{
	if (text && strlen(text) > 3 && page_has(page, text, strlen(text)))
		fail_msg("the page has the text '%s'", text);
}

/* Loads and releases the source. */
static void check_page(struct source *source)
{
	struct command_input s = {.source = *source, .out = stdout};
	struct share_options set = {.rename = true};
	struct diag_list diags = {0};
	struct strbuf page = {0};
	struct table allowed = {0};
	struct arena arena = {0};

	assert_int_equal(load_model(&s.source, &diags, &s.model), LOAD_OK);
	diag_release(&diags);
	add_allowed_words(&allowed, s.model);
	sb_add_shared_data(&page, &s, &(struct input_request){0}, &set, &arena);
	for (size_t i = 0; i < source_nfiles(&s.source); i++)
		check_source(source_file(&s.source, i), &page, &allowed);
	check_text(&page, s.model->title);
	for (uint32_t i = 0; i < s.model->nlesson; i++)
		check_text(&page, s.model->lesson[i].say);
	table_release(&allowed);
	arena_release(&arena);
	sb_release(&page);
	command_input_release(&s);
}

static void no_words_of_any_file(void **state)
{
	glob_t all = {0};

	(void)state;
	assert_int_equal(glob("topologies/*.yaml", 0, NULL, &all), 0);
	assert_int_equal(glob("topologies/lessons/*.yaml", GLOB_APPEND, NULL, &all), 0);
	for (size_t i = 0; i < all.gl_pathc; i++) {
		struct source source;
		const char *why;

		if (!is_sampled(i))
			continue;
		assert_true(source_read(&source, all.gl_pathv[i], &why));
		check_page(&source);
	}
	globfree(&all);
}

/* A text in each field that can have one. New fields belong here, too. */
static const char texts[] =
	"faultline: 1\n"
	"title: Qtitle\n"
	"about: Qabout\n"
	"currency: Qcurrency\n"
	"topology: {us: {a: {dc1: {r1: [qnode1]}}, b: {dc2: {r2: [qnode2]}}, c: {dc3: {r3: [qnode3]}}}}\n"
	"shared: {qfeed: {kind: Qkind, members: [qnode1, qnode2]}}\n"
	"systems:\n"
	"  kafka:\n"
	"    like: kafka\n"
	"    about: Qsystem\n"
	"    source: Qsource\n"
	"    notes: Qnotes\n"
	"    keywords: [qkeyword]\n"
	"    handover_command: qhandover\n"
	"    start_command: qstart\n"
	"    repair: {full: Qfull}\n"
	"    assumes: [Qassumed, {text: a majority, instead: Qinstead}, {text: Qpremise, service: qneeded, system: qsystem, mode: pass}]\n"
	"  qown:\n"
	"    params: {qparameter: {default: qword, choices: {qword: 2, qother: 1}}}\n"
	"    aliases: {Qalias: {qparameter: $value}}\n"
	"    write: $qparameter\n"
	"services:\n"
	"  qone: {system: kafka, replicas: [qnode1, qnode2, qnode3]} # faultline:ignore FL101 Qcode -- Qreason\n"
	"  qthree: {system: ceph, repair: {full: Qstops the shop}, replicas: [qnode1, qnode2, qnode3]}\n"
	"  qfour: {system: etcd, move_command: qmove, replicas: [qnode1, qnode2, qnode3]}\n"
	"  qtwo: {system: qown, Qalias: qother, groups: {qshard: [qnode1], qshare: [qnode2, qnode3]}}\n"
	"scenarios: {Qscenario: [{do: kill qnode1, say: Qcomment}]}\n"
	"lesson: [{say: Qlesson}, {ask: kill qnode1, say: Qquestion}]\n"
	"rules: {qrule: {sql: select 1 as qcolumn where 0, message: Qmessage}}\n"
	"x-own: Qextension\n";

static void no_text_of_any_field(void **state)
{
	struct source source;

	(void)state;
	source_from_text(&source, "folder/qfile.yaml", texts, strlen(texts));
	check_page(&source);
}

/* ---- names ---- */

static const char cluster[] =
	"faultline: 1\n"
	"title: Payments\n"
	"levels: [region, rack, host]\n"
	"topology:\n"
	"  eu: {b-rack-1: [h1, h2], b-rack-11: [h3], unknown: [h4]}\n"
	"  us: {b-rack-1: [h5], Zürich: [h6]}\n"
	"shared:\n"
	"  feed: {kind: power, members: [h1, h5]}\n"
	"  Hall  1: {members: [h2, h6]}\n"
	"services:\n"
	"  orders: {replicas: [h1, h3, h5]}\n"
	"  carts: {groups: {carts-a: [h1, h3, h5], carts-b: [h2, h4, h6]}}\n"
	"scenarios:\n"
	"  Black Friday: [kill h1]\n";

static void names_count_in_file_order(void **state)
{
	struct model *m = given_model(cluster), *renamed = neutral_names_copy_model(m);
	CLEANUP(sb_release) struct strbuf names = {0};

	(void)state;
	for (place_id p = 1; p < m->ndomains + m->nshared; p++)
		sb_addf(&names, "%s ", place_name(renamed, p));
	for (uint32_t i = 0; i < m->nservices; i++)
		sb_addf(&names, "%s ", str_text(renamed->strings, renamed->services[i].name));
	for (uint32_t i = 0; i < m->nshards; i++)
		sb_addf(&names, "%s ", str_text(renamed->strings, renamed->shards[i].name));
	sb_add(&names, renamed->scenarios[0].name);
	assert_string_equal(sb_text(&names),
	                    "region-1 rack-1 host-1 host-2 rack-2 host-3 unknown host-4 "
	                    "region-2 rack-3 host-5 rack-4 host-6 shared-1 shared-2 "
	                    "service-1 service-2 service-1 service-2-0 service-2-1 scenario-1");
	model_free(renamed);
	model_free(m);
}

static void names_in_a_text(void **state)
{
	static const struct { const char *text, *want; } cases[] = {
		{"Look at b-rack-1.", "Look at rack-1."},
		{"b-rack-11, not b-rack-1", "rack-2, not rack-1"},
		{"b-rack-12 and h11 stay", "b-rack-12 and h11 stay"},
		{"us/b-rack-1 or /us/b-rack-1/h5", "rack-3 or host-5"},
		{"Orders and CARTS-B stop", "service-1 and service-2-1 stop"},
		{"carts/carts-a", "service-2/service-2-0"},
		{"Zu\xcc\x88rich, ZÜRICH, Zürichs", "rack-4, rack-4, Zürichs"},
		{"东京feed东京", "东京shared-1东京"},
		{"black friday in eu.yaml", "scenario-1 in placement.yaml"},
		{"Black\nFriday, black \t friday, Black\xc2\xa0" "Friday", "scenario-1, scenario-1, scenario-1"},
		{"Hall\r\n 1", "shared-2"},
		{"b-\nrack-11, us/\nb-rack-1, b- rack- 1", "rack-2, rack-3, rack-1"},
		{"b rack 11 and power", "rack-2 and shared"},
		{"k-12.example.net, k-12 or 10.0.0.7, 12 times", "host-2, host-2 or host-2, 12 times"},
		{"10.0.0.71:9092, [fd00::7] and 192.168.1.20.", "address:9092, [address] and address."},
		{"version 3.5.9 at 10:30:00", "version 3.5.9 at 10:30:00"},
		{"secret/folder/eu.yaml, folder/eu.yaml", "placement.yaml, placement.yaml"},
		{"on prod-nodes.json", "on nodes.json"},
		{"in secret/folder or folder", "in directory or directory"},
		{"", ""},
	};
	struct model *m = given_model(cluster), *renamed = neutral_names_copy_model(m);
	const struct source source = {.name = "secret/folder/eu.yaml"};
	struct imported_name names[] = {{"k-12.example.net", "h2"}, {"10.0.0.7", "h2"}, {"12", "h2"}};
	const struct imported imported = {.names = names, .nnames = COUNT_OF(names)};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		CLEANUP(sb_release) struct strbuf sb = {0};

		sb_add_neutral_text(&sb, m, renamed, &source, &imported, "prod-nodes.json", cases[i].text);
		assert_string_equal(sb_text(&sb), cases[i].want);
	}
	model_free(renamed);
	model_free(m);
}

static void parts_of_names_in_a_text(void **state)
{
	struct model *m = given_model(
		"faultline: 1\nlevels: [host]\ntopology: [db1.corp.net, host.corp.net]\n"
		"services: {kafka: {groups: {orders-0: [db1.corp.net], shard-1: [db1.corp.net],\n"
		"                            'shop:mails': [db1.corp.net]}}}\n");
	struct model *renamed = neutral_names_copy_model(m);
	CLEANUP(sb_release) struct strbuf sb = {0};

	(void)state;
	sb_add_neutral_text(&sb, m, renamed, NULL, NULL, NULL,
	                    "orders, shard orders-0, mails of shop, host db1");
	assert_string_equal(sb_text(&sb),
	                    "service-1, shard service-1-0, service-1 of service-1, host host-1");
	model_free(renamed);
	model_free(m);
}

/* ---- what a page contains ---- */

static void assert_contents(const char *services, const char *expected)
{
	CLEANUP(sb_release) struct strbuf text = {0}, contents = {0};
	struct command_input s = {.out = stdout};
	struct share_options set = {.title = NULL};

	sb_addf(&text, "faultline: 1\nlevels: [n]\ntopology: [a, b, c]\n%s", services);
	s.model = given_model(sb_text(&text));
	sb_add_shared_contents(&contents, &s, &set);
	assert_string_equal(sb_text(&contents), expected);
	command_input_release(&s);
}

static void contents_of_own_systems(void **state)
{
	(void)state;
	assert_contents("services: {s: {system: postgres-patroni, replicas: [a, b, c]}}",
	                "the names of domains, services, shards and files");
	assert_contents("services: {s: {replicas: [a, b, c]}}\nscenarios: {one: [kill a]}",
	                "the names of domains, services, shards, scenarios and files");
	assert_contents("services: {s: {replicas: [a, b, c]}}\n"
	                "scenarios: {one: [kill a, {do: kill b, say: a second one}]}",
	                "the names of domains, services, shards, scenarios and files; "
	                "also the texts of scenarios");
	assert_contents("systems: {my: {write: 2, handover: none, handover_command: ssh db1 switch}}\n"
	                "services: {s: {system: my, replicas: [a, b, c]}}",
	                "the names of domains, services, shards, systems and files; also the commands of systems");
	assert_contents("services: {s: {system: ceph, repair: {full: the shop stops}, replicas: [a, b, c]}}",
	                "the names of domains, services, shards and files; "
	                "also what systems say about repairs and dependencies");
	assert_contents("systems: {my: {params: {ballots: {default: all}}, write: $ballots}}\n"
	                "services: {s: {system: my, ballots: 2, replicas: [a, b, c]}}",
	                "the names of domains, services, shards, systems, parameters and files");
}

/* ---- results ---- */

/* The renamed placement behaves like the original one. */
static void same_outcomes(void **state)
{
	struct model *m = given_model(cluster), *renamed = neutral_names_copy_model(m);
	struct engine *a = engine_new(m), *b = engine_new(renamed);

	(void)state;
	for (place_id p = 1; p < m->ndomains + m->nshared; p++) {
		struct action kill = action_on(VERB_KILL, p, NO_PLACE);
		struct step step = {&kill, 1};
		struct state *one = state_new(a), *other = state_new(b);

		state_step(one, &step, NULL);
		state_step(other, &step, NULL);
		for (uint32_t shard = 0; shard < m->nshards; shard++)
			assert_true(
				outcomes_equal(state_outcome(one, shard), state_outcome(other, shard), true));
		state_free(one);
		state_free(other);
	}
	engine_free(a);
	engine_free(b);
	model_free(renamed);
	model_free(m);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_words_of_any_file), cmocka_unit_test(no_text_of_any_field),
		cmocka_unit_test(names_count_in_file_order), cmocka_unit_test(names_in_a_text),
		cmocka_unit_test(parts_of_names_in_a_text),
		cmocka_unit_test(contents_of_own_systems), cmocka_unit_test(same_outcomes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
