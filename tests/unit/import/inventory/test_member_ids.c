/*
 * Tests how the members of a cluster are told apart: by their IDs, or else by their names and
 * addresses. The rules are in docs/reference/sources.md.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/strbuf.h"
#include "import/exports.h"
#include "import/readers/cluster_members_p.h"

/* ---- importing texts ---- */

struct imported_texts {
	struct diag_list diags;
	struct inventory inv;
};

static void read_text(struct imported_texts *t, const char *text, uint16_t file, bool topology)
{
	struct export e = {
		.name = "export", .text = text, .len = strlen(text), .file = file, .topology = topology};

	if (!t->inv.diags)
		inventory_init(&t->inv, &(struct import_options){0}, &t->diags);
	if (!inventory_read(&t->inv, &e))
		fail_msg("can't read:\n%s", text);
}

static void release_texts(struct imported_texts *t)
{
	inventory_release(&t->inv);
	diag_release(&t->diags);
}

static bool notes_namesakes(const struct imported_texts *t)
{
	DIAG_EACH(d, &t->diags)
		if (strstr(d->message, "the name of one at another address"))
			return true;
	return false;
}

static bool doubts_namesakes(const struct imported_texts *t)
{
	VEC_EACH(unknown, &t->inv.unknowns)
		if (!strcmp(unknown->form->id, "namesakes"))
			return true;
	return false;
}

static size_t count_machines_with_replicas(const struct inventory *inv)
{
	size_t n = 0;

	for (size_t i = 0; i < inv->replicas.len; i++) {
		size_t first = 0;

		while (inv->replicas.at[first].machine != inv->replicas.at[i].machine)
			first++;
		n += first == i;
	}
	return n;
}

/* ---- the lists of each product ---- */

/* In a row, $I, $N and $A stand for a digit of the member's ID, name and address. */
struct member_list {
	const char *head, *row, *between, *end;
};

static const struct member_list lists[] = {
	{"Node ID Address State Voter\n", "n$N id-$I 10.0.0.$A:8300 follower true\n", "", ""},
	{"node_uuid\tnode_name\tnode_incoming_address\n", "$I1111111-aaaa\tn$N\t10.0.0.$A:3306\n", "",
     ""},
	{"node_name\tnode_incoming_address\n", "n$N\t10.0.0.$A:3306\n", "", ""},
	{"HOST_NAME\tUUID\tSTATUS\tLOCAL_INDEX\tSEGMENT\n", "n$N\t$I1111111-aaaa\tSYNCED\t0\t0\n", "",
     ""},
	{"MEMBER_ID\tMEMBER_HOST\tMEMBER_PORT\tMEMBER_STATE\n",
     "$I1111111-f3f3-11e8-adff-080027337931\tn$N\t3306\tONLINE\n", "", ""},
	{"id ip node.role master name\n", "aaa$I 10.0.0.$A dim - n$N\n", "", ""},
	{"ip node.role master name\n", "10.0.0.$A dim - n$N\n", "", ""},
	{"http_address node.role master name\n", "10.0.0.$A:9200 dim - n$N\n", "", ""},
	{"index shard prirep state ip id node\n",
     "logs 0 r STARTED 10.0.0.$A aaaaaaaaaaaaaaaaaaaaa$I n$N\n", "", ""},
	{"index shard prirep state ip node\n", "logs 0 r STARTED 10.0.0.$A n$N\n", "", ""},
	{"", "$Ia57933972cb5131, started, n$N, http://10.0.0.$A:2380, http://10.0.0.$A:2379, false\n",
     "", ""},
	{"{\"header\": {\"cluster_id\": 7}, \"members\": [",
     "{\"name\": \"n$N\", \"member_id\": $I, \"peer_urls\": [],"
     " \"client_urls\": [\"http://10.0.0.$A:2379\"]}",
     ",", "]}\n"},
};

struct digits {
	char id, name, address;
};

static void add_row(struct strbuf *sb, const char *row, struct digits d)
{
	for (const char *at = row; *at; at++) {
		if (*at != '$')
			sb_addc(sb, *at);
		else if (*++at == 'I')
			sb_addc(sb, d.id);
		else
			sb_addc(sb, *at == 'N' ? d.name : d.address);
	}
}

/* Adds three members that have nothing in common, and a fourth row. */
static void add_list(struct strbuf *sb, const struct member_list *list, struct digits fourth)
{
	sb_add(sb, list->head);
	for (char digit = '1'; digit <= '3'; digit++) {
		add_row(sb, list->row, (struct digits){digit, digit, digit});
		sb_add(sb, list->between);
	}
	add_row(sb, list->row, fourth);
	sb_add(sb, list->end);
}

static void check_fourth_row(const struct member_list *list, struct digits fourth)
{
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(release_texts) struct imported_texts t = {0};
	const bool has_new_name = fourth.name == '4';
	const bool has_new_address = strstr(list->row, "$A") && fourth.address == '4';
	const bool is_new = strstr(list->row, "$I") ? fourth.id == '4' :
	                                              has_new_name || has_new_address;

	add_list(&text, list, fourth);
	read_text(&t, text.text, 1, false);
	if (!inventory_finish(&t.inv))
		fail_msg("refused:\n%s", text.text);
	const size_t machines = count_machines_with_replicas(&t.inv);

	if (t.inv.replicas.len != 3u + is_new || machines != 3u + (is_new && has_new_name))
		fail_msg("%zu members on %zu machines:\n%s", t.inv.replicas.len, machines, text.text);
	if (notes_namesakes(&t) != (is_new && !has_new_name && has_new_address))
		fail_msg("the note about namesakes is wrong or missing:\n%s", text.text);
	assert_false(doubts_namesakes(&t));
}

static void row__is_a_new_member_by_its_id_or_else_its_name_and_address(void **state)
{
	(void)state;
	ARRAY_EACH(list, lists, COUNT_OF(lists))
		for (unsigned is_new = 0; is_new < 8; is_new++)
			check_fourth_row(list, (struct digits){is_new & 1 ? '4' : '3', is_new & 2 ? '4' : '3',
			                                       is_new & 4 ? '4' : '3'});
}

/* ---- one name with two hosts ---- */

static void namesakes__are_doubted_if_their_hosts_differ_and_have_locations(void **state)
{
	static const char racks[] = "node,rack\nn1,r1\nn2,r2\n";
	static const struct {
		const char *first, *second;
		bool are_apart;
	} pairs[] = {
		{"10.0.0.2:3306", "10.0.0.3:3306", true},  {"10.0.0.2:3306", "10.0.0.2:3307", false},
		{"10.0.0.2:3306", "AUTO", false},          {"AUTO", "10.0.0.2:3306", false},
		{"db:3306", "db.example.net:3307", false},
	};

	(void)state;
	ARRAY_EACH(pair, pairs, COUNT_OF(pairs))
		for (unsigned is_topology = 0; is_topology < 2; is_topology++) {
			CLEANUP(sb_release) struct strbuf text = {0};
			CLEANUP(release_texts) struct imported_texts t = {0};

			sb_addf(&text,
			        "node_uuid\tnode_name\tnode_incoming_address\n1-a\tn1\t10.0.0.1:3306\n"
			        "2-a\tn2\t%s\n3-a\tn2\t%s\n",
			        pair->first, pair->second);
			read_text(&t, text.text, 1, false);
			read_text(&t, racks, 2, is_topology);
			assert_true(inventory_finish(&t.inv));
			assert_int_equal(t.inv.replicas.len, 3);
			assert_int_equal(notes_namesakes(&t), pair->are_apart);
			assert_int_equal(doubts_namesakes(&t), pair->are_apart);
		}
}

/* ---- joining the rows of several outputs ---- */

struct row_sketch {
	uint64_t id;
	const char *key, *address;
	uint32_t machine;
	bool is_listed;
};

static struct cluster_member row_of(struct row_sketch s, uint16_t source, unsigned facts)
{
	facts |= s.is_listed ? MEMBER_LISTED : 0u;
	return (struct cluster_member){.id = s.id,
	                               .key = slice_of(s.key),
	                               .addresses = slice_of(s.address),
	                               .machine = s.machine,
	                               .facts = facts,
	                               .own_facts = facts,
	                               .source = source};
}

/*
 * Returns whether two rows with different states count as one member. In one output, that is a
 * contradiction. Otherwise, they are joined.
 */
static bool are_one_member(struct row_sketch a, struct row_sketch b, bool in_one_output)
{
	CLEANUP(release_texts) struct imported_texts t = {0};
	struct cluster_member first = row_of(a, 0, 0), second = row_of(b, !in_one_output, MEMBER_FACT);
	struct cluster_rows rows = {.last = &second, .rows = 2, .listed = true};

	second.next = &first;
	read_text(&t, "node,rack\nn0,r0\n", 1, false);
	read_text(&t, "node,rack\nn1,r1\n", 2, false);
	cluster_join(&(struct reader){.inv = &t.inv}, &rows);
	return in_one_output ? t.diags.errors > 0 : first.same || second.same;
}

static void rows__are_one_member_by_the_best_evidence_that_both_have(void **state)
{
	static const struct {
		struct row_sketch a, b;
		bool in_one_output, in_two_outputs;
	} pairs[] = {
		/* numbers decide */
		{{1, "1", "x", 0, true}, {1, "1", "y", 1, true}, true, true},
		{{1, "1", "x", 0, true}, {2, "2", "x", 0, true}, false, false},
		{{1, "1", "x", 0, false}, {0, "", "y", 0, false}, true, true},
		/* other IDs and addresses only tell the rows of one list apart */
		{{0, "a", "x", 0, true}, {0, "a", "y", 1, true}, true, false},
		{{0, "a", "x", 0, true}, {0, "b", "x", 0, true}, false, true},
		{{0, "a", "x", 0, true}, {0, "", "x", 0, true}, true, true},
		{{0, "a", "x", 0, true}, {0, "b", "y", 0, false}, true, true},
		{{0, "", "x", 0, true}, {0, "", "y", 0, true}, false, true},
		{{0, "", "x", 0, true}, {0, "", "x", 1, true}, false, false},
		{{0, "", "x", 0, false}, {0, "", "y", 0, false}, true, true},
		{{0, "", "x", 0, false}, {0, "", "y", 1, false}, false, false},
	};

	(void)state;
	ARRAY_EACH(pair, pairs, COUNT_OF(pairs))
		for (unsigned in_one = 0; in_one < 2; in_one++) {
			const bool expected = in_one ? pair->in_one_output : pair->in_two_outputs;

			if (are_one_member(pair->a, pair->b, in_one) != expected ||
			    are_one_member(pair->b, pair->a, in_one) != expected)
				fail_msg("pair %td, in %s", pair - pairs, in_one ? "one output" : "two outputs");
		}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(row__is_a_new_member_by_its_id_or_else_its_name_and_address),
		cmocka_unit_test(namesakes__are_doubted_if_their_hosts_differ_and_have_locations),
		cmocka_unit_test(rows__are_one_member_by_the_best_evidence_that_both_have),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
