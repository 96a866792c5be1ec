/*
 * Tests replica placement from 'nodetool ring': compares `import` with Cassandra's original
 * algorithm.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/random.h"
#include "base/strbuf.h"
#include "import/exports.h"

enum { DCS = 2, RACKS = 3, MAX_NODES = 8, MAX_TOKENS = 24 };

struct cluster {
	unsigned nodes, tokens, copies[DCS];
	struct { unsigned dc, rack; } node[MAX_NODES];
	unsigned owner[MAX_TOKENS]; /* tokens are 0, 10, 20, ... */
};

static struct cluster draw_cluster(struct random *r)
{
	struct cluster c = {.nodes = 1 + random_below(r, MAX_NODES)};

	for (unsigned i = 0; i < c.nodes; i++) {
		c.node[i].dc = random_below(r, DCS);
		c.node[i].rack = random_below(r, RACKS);
		c.owner[i] = i; /* each node has at least one token */
	}
	c.tokens = c.nodes + random_below(r, MAX_TOKENS - c.nodes + 1);
	for (unsigned i = c.nodes; i < c.tokens; i++)
		c.owner[i] = random_below(r, c.nodes);
	for (unsigned i = c.tokens; i > 1; i--) {
		unsigned other = random_below(r, i), owner = c.owner[i - 1];
		c.owner[i - 1] = c.owner[other];
		c.owner[other] = owner;
	}
	for (unsigned dc = 0; dc < DCS; dc++)
		c.copies[dc] = 1 + random_below(r, 4);
	return c;
}

/* ---- the original algorithm ---- */

static unsigned racks_of(const struct cluster *c, unsigned dc)
{
	unsigned racks = 0;

	for (unsigned i = 0; i < c->nodes; i++)
		if (c->node[i].dc == dc)
			racks |= 1u << c->node[i].rack;
	return racks;
}

/* Returns the nodes of a datacenter with replicas of the range that ends at this token, as bits. */
static unsigned choose(const struct cluster *c, unsigned token, unsigned dc)
{
	unsigned chosen = 0, racks = 0, n = 0, passed[MAX_NODES], npassed = 0;

	for (unsigned i = 0; i < c->tokens && n < c->copies[dc]; i++) {
		unsigned node = c->owner[(token + i) % c->tokens], rack = 1u << c->node[node].rack;
		bool all = racks == racks_of(c, dc), known = chosen >> node & 1;
		if (c->node[node].dc != dc || known)
			continue;
		if (!all && (racks & rack)) {
			for (unsigned k = 0; k < npassed; k++)
				known |= passed[k] == node;
			if (!known)
				passed[npassed++] = node;
			continue;
		}
		chosen |= 1u << node;
		racks |= rack;
		n++;
		for (unsigned k = 0; !all && racks == racks_of(c, dc) && k < npassed && n < c->copies[dc]; k++, n++)
			chosen |= 1u << passed[k];
	}
	return chosen;
}

/* ---- import ---- */

static void print_ring(struct strbuf *sb, const struct cluster *c)
{
	for (unsigned dc = 0; dc < DCS; dc++) {
		sb_addf(sb, "\nDatacenter: dc%u\n==========\nAddress  Rack  Status State  Load  Owns  Token\n", dc);
		for (unsigned i = 0; i < c->tokens; i++)
			if (c->node[c->owner[i]].dc == dc)
				sb_addf(sb, "n%u  r%u  Up  Normal  1.5 GiB  ?  %u\n", c->owner[i], c->node[c->owner[i]].rack, i * 10);
	}
}

static void print_keyspace(struct strbuf *sb, const struct cluster *c)
{
	sb_add(sb, " keyspace_name | replication\n---------------+------\n k | {'class': 'NetworkTopologyStrategy'");
	for (unsigned dc = 0; dc < DCS; dc++)
		sb_addf(sb, ", 'dc%u': '%u'", dc, c->copies[dc]);
	sb_add(sb, "}\n\n(1 rows)\n");
}

static void check_cluster(const struct cluster *c, bool ring_first)
{
	struct strbuf texts[2] = {{0}};
	struct diag_list diags = {0};
	struct inventory inv;

	print_ring(&texts[!ring_first], c);
	print_keyspace(&texts[ring_first], c);
	inventory_init(&inv, &(struct import_options){0}, &diags);
	for (uint16_t i = 0; i < COUNT_OF(texts); i++)
		assert_true(inventory_read(&inv, &(struct export){.name = "x", .text = sb_text(&texts[i]),
		                                                  .len = texts[i].len, .file = (uint16_t)(i + 1)}));
	assert_true(inventory_finish(&inv));
	assert_int_equal(inv.shards.len, c->tokens + 1);
	for (unsigned i = 0; i < c->tokens; i++) {
		const struct found_shard *shard = &inv.shards.at[i];
		unsigned end = ((unsigned)atoi(shard->name) / 10 + 1) % c->tokens, expected = 0, found = 0;
		for (unsigned dc = 0; dc < DCS; dc++)
			expected |= choose(c, end, dc);
		for (uint32_t k = shard->first; k < shard->first + shard->nreplicas; k++)
			found |= 1u << atoi(inv.machines.at[inv.replicas.at[k].machine].name + 1);
		if (found != expected)
			fail_msg("the range behind %s has the nodes %x, not %x:\n%s", shard->name, found,
			         expected, sb_text(&texts[!ring_first]));
	}
	inventory_release(&inv);
	diag_release(&diags);
	sb_release(&texts[0]);
	sb_release(&texts[1]);
}

static void copies__are_where_the_strategy_puts_them(void **state)
{
	struct random r = {37};

	(void)state;
	for (int n = 0; n < 1000; n++) {
		struct cluster c = draw_cluster(&r);
		check_cluster(&c, n % 2);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(copies__are_where_the_strategy_puts_them),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
