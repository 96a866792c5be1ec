/*
 * other_clusters - refuses outputs of different clusters.
 *
 * Their members and shards can have the same names, so together they would describe a cluster that
 * doesn't exist.
 */
#include <stdlib.h>
#include <string.h>

#include "base/messages.h"
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"

#define ID_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"
#define LONGEST_ID 64u

static void report_other_cluster(struct inventory *inv, struct src_pos first, struct src_pos second,
                                 const char *sign)
{
	struct diag *d = diag_error(inv->diags, "FL095", second, MSG_DIFFERENT_CLUSTERS, sign);

	d->also = first;
	d->also_message = "the other cluster";
	diag_hint(inv->diags, d, "import each cluster separately");
}

/* ---- the IDs of clusters ---- */

struct cluster_id { struct slice text; struct read_output *output; };

/* Finds the next value of a key, in JSON or in a line of text, and removes it from `rest`. */
static bool next_id(struct slice *rest, struct slice key, struct slice *ret)
{
	for (const char *at; (at = slice_find_part(*rest, key));) {
		const struct slice after = slice_between(at + key.len, rest->at + rest->len),
						   value = slice_strip_start(after, "\": \t|");

		*rest = slice_strip_start(value, ID_CHARACTERS);
		*ret = slice_between(value.at, rest->at);
		/* a member that has joined no cluster prints zeros or "_na_" */
		if (value.at > after.at && ret->len && ret->len <= LONGEST_ID &&
		    !slice_has_only(*ret, "0-") && !slice_is(*ret, "_na_"))
			return true;
	}
	return false;
}

/* Returns the value of a number in a base, or 0. Tools such as jq round numbers to a double. */
static double rounded_number(struct slice text, unsigned base)
{
	uint64_t n;

	if (base == 16)
		return slice_hex(text, &n) ? (double)n : 0;
	CLEANUP(free_pointer) char *digits = xstrndup(text.at, text.len);
	return slice_has_only(text, "0123456789") ? strtod(digits, NULL) : 0;
}

static bool is_same_id(struct slice a, struct slice b)
{
	static const unsigned bases[][2] = {{10, 10}, {10, 16}, {16, 10}};

	ARRAY_EACH(base, bases, COUNT_OF(bases)) {
		const double number = rounded_number(a, (*base)[0]);

		if (number > 0 && number == rounded_number(b, (*base)[1]))
			return true;
	}
	return slice_equal(a, b);
}

/* Compares the IDs in an output with `first`, which it sets if there is none yet. */
static bool has_other_id(struct inventory *inv, struct read_output *o, struct cluster_id *first)
{
	struct slice keys = slice_of(text_of_kind(o->kind->name, "cluster_id", NULL)), key, id;

	while (slice_word(&keys, &key)) {
		for (struct slice rest = o->text; rest.len && next_id(&rest, key, &id);) {
			if (!first->output)
				*first = (struct cluster_id){id, o};
			if (is_same_id(first->text, id))
				continue;
			report_other_cluster(inv, locate_text(&first->output->locator, first->text),
			                     locate_text(&o->locator, id), "their IDs differ");
			return true;
		}
	}
	return false;
}

static bool report_other_ids(struct inventory *inv, const struct kind *kind)
{
	struct cluster_id first = {0};

	VEC_EACH(o, &inv->work->sources)
		if (o->kind == kind && !o->topology && has_other_id(inv, o, &first))
			return true;
	return false;
}

/* ---- one name on two hosts ---- */

/* One command names the host of a member in the same way each time. */
static bool is_on_other_host(const struct inventory *inv, const struct named_machine *a,
                             const struct named_machine *b)
{
	const struct read_output *x = &inv->work->sources.at[a->source],
	                         *y = &inv->work->sources.at[b->source];

	return x->shape == y->shape && !x->topology && !y->topology && !x->view &&
	       is_address(a->host) == is_address(b->host) && !can_be_same_host(a->host, b->host);
}

static bool report_other_hosts(struct inventory *inv)
{
	CLEANUP(table_release) struct table first_with_host = {0};
	const struct inventory_work *w = inv->work;

	for (uint32_t i = 0; i < w->named_machines.len; i++) {
		const struct named_machine *now = &w->named_machines.at[i];

		if (!now->host)
			continue;
		const uint64_t key = hash_mix((uintptr_t)w->sources.at[now->source].shape) ^ now->machine;
		const struct named_machine *before =
			&w->named_machines.at[table_find_or_add(&first_with_host, key, i)];

		if (before->machine != now->machine || !is_on_other_host(inv, before, now))
			continue;
		report_other_cluster(inv, w->sources.at[before->source].pos, w->sources.at[now->source].pos,
		                     arena_printf(&inv->arena, "'%s' is on another host in each",
		                                  inv->machines.at[now->machine].name));
		return true;
	}
	return false;
}

bool report_other_clusters(struct inventory *inv)
{
	uint32_t done = 0;

	VEC_EACH(o, &inv->work->sources) {
		if (done & o->kind_bit)
			continue;
		done |= o->kind_bit;
		if (text_of_kind(o->kind->name, "cluster_id", NULL) && report_other_ids(inv, o->kind))
			return true;
	}
	return report_other_hosts(inv);
}
