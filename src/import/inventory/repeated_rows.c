/*
 * repeated_rows - counts a member once in a shard, however often an output lists it.
 *
 * Pastes that overlap repeat a run of rows exactly. Outputs from different times that were appended
 * to one file repeat only some rows, or say something else in them.
 */
#include "import/inventory/inventory_p.h"
#include "import/reader_p.h"

/* A replica, in the order in which the readers added them. */
struct listed_row {
	uint32_t shard;
	uint32_t original; /* the first row of the same member in the same shard: perhaps this one */
	uint32_t singles;  /* how many rows before this one have no twin */
	bool has_twin;
};

struct listed_rows {
	struct inventory *inv;
	struct listed_row *at; /* by index in inventory.replicas */
	uint32_t n;
};

/* ---- finding twins ---- */

/* A quick test that spares most large exports the hash table. */
static bool may_have_twins(const struct inventory *inv)
{
	if (inv->work->replicas_unordered)
		return true;
	CLEANUP(free_pointer) size_t *last_shard = xcalloc(inv->machines.len + 1, sizeof(*last_shard));

	for (size_t shard = 0; shard < inv->shards.len; shard++)
		FOUND_REPLICAS_EACH(replica, inv, shard) {
			size_t *last = &last_shard[replica->machine];

			if (*last == shard + 1)
				return true;
			*last = shard + 1;
		}
	return false;
}

static void set_shards_of_rows(struct listed_rows *rows)
{
	const struct inventory *inv = rows->inv;

	if (inv->work->replicas_unordered) {
		for (uint32_t i = 0; i < rows->n; i++)
			rows->at[i].shard = inv->work->replica_shards.at[i];
		return;
	}
	for (uint32_t shard = 0; shard < inv->shards.len; shard++)
		for (uint32_t i = inv->shards.at[shard].first; i < end_of_replicas(inv, shard); i++)
			rows->at[i].shard = shard;
}

static void find_twins(struct listed_rows *rows)
{
	CLEANUP(table_release) struct table members = {0};

	for (uint32_t i = 0; i < rows->n; i++) {
		struct found_replica *replica = &rows->inv->replicas.at[i];
		const uint64_t key = hash_mix(hash_pair(rows->at[i].shard, replica->machine));
		const uint32_t original = table_find_or_add(&members, key + replica->instance, i);

		rows->at[i].original = original;
		if (original != i)
			replica->is_repeated = rows->at[i].has_twin = rows->at[original].has_twin = true;
	}
	for (uint32_t i = 1; i < rows->n; i++)
		rows->at[i].singles = rows->at[i - 1].singles + !rows->at[i - 1].has_twin;
}

/* ---- rows that disagree ---- */

/* Adds each pair of an output and a machine that this output shows both up and down. */
static void find_split_states(const struct inventory *inv, struct table *ret)
{
	VEC_EACH(named, &inv->work->named_machines)
		if ((named->flags & FOUND_UP) && (named->flags & FOUND_DOWN))
			table_find_or_add(ret, hash_pair(named->source, named->machine), 0);
}

static const char *difference_of_rows(const struct found_replica *a, const struct found_replica *b)
{
	if (!a->rank != !b->rank)
		return "leads in only one row";
	if (a->role != b->role)
		return "has another role in each row";
	return a->lagging != b->lagging ? "is in sync in only one row" : NULL;
}

static void report_rows(struct listed_rows *rows, uint32_t row, const char *difference)
{
	struct inventory *inv = rows->inv;
	const struct found_shard *shard = &inv->shards.at[rows->at[row].shard];
	struct diag *d = diag_error(
		inv->diags, "FL095", position_of_shard(inv, shard), "'%s' is listed twice in '%s', and %s",
		inv->machines.at[inv->replicas.at[row].machine].name, shard->name, difference);

	diag_hint(
		inv->diags, d, "%s",
		has_own_tables(inv->work->sources.at[shard->source].kind) ?
			"keep one row, or number the replicas in a column 'replica' if the machine has two" :
			"keep only the rows that show the cluster as it is now");
}

/* Returns whether each shard has a row without a twin. The caller frees the array. */
static bool *find_shards_with_singles(const struct listed_rows *rows)
{
	bool *has_single = xcalloc(rows->inv->shards.len + 1, sizeof(*has_single));

	for (uint32_t i = 0; i < rows->n; i++)
		has_single[rows->at[i].shard] |= !rows->at[i].has_twin;
	return has_single;
}

/* Returns whether two rows of a member disagree, after reporting it as an error. */
static bool report_disagreement(struct listed_rows *rows)
{
	const struct inventory *inv = rows->inv;
	CLEANUP(free_pointer) bool *has_single = find_shards_with_singles(rows);
	CLEANUP(table_release) struct table split = {0};

	find_split_states(inv, &split);
	for (uint32_t i = 0; i < rows->n; i++) {
		const struct listed_row *row = &rows->at[i];
		const struct found_shard *shard = &inv->shards.at[row->shard];
		const struct found_replica *replica = &inv->replicas.at[i];

		if (row->original == i)
			continue;
		const char *difference = difference_of_rows(&inv->replicas.at[row->original], replica);

		if (table_first(&split, hash_pair(shard->source, replica->machine)) != TABLE_END)
			difference = "is down in only one row";
		/* the row of an unassigned copy can have replaced one that isn't repeated */
		if (!difference && shard->lacks_copy && has_single[row->shard])
			difference = "the rows disagree about the other copies";
		if (difference) {
			report_rows(rows, i, difference);
			return true;
		}
	}
	return false;
}

/* ---- rows that agree ---- */

/* Returns the doubt that a row raises by repeating an earlier one, or NULL. */
static const struct unknown_form *doubt_about_twin(const struct listed_rows *rows, uint32_t i)
{
	static const struct unknown_form without_ids = {
		.id = "member-ids",
		.interpretation = INTERPRET_MORE,
		.text = "{file} lists {detail} more than once without an ID, so it may be several members",
		.fix = "export the members again with their IDs, as 'faultline import --how' shows",
	};
	static const struct unknown_form mixed = {
		.id = "repeated",
		.interpretation = INTERPRET_MORE,
		.text = "{file} lists {detail} twice but other members once, so it may mix different times",
		.fix = "keep only the rows that show the cluster as it is now, each once",
	};

	if (rows->inv->replicas.at[i].lacks_id)
		return &without_ids;
	/* a row between two twins that has none may have been gone when the second was printed */
	return rows->at[i].singles == rows->at[rows->at[i].original].singles ? NULL : &mixed;
}

static void report_twins(struct listed_rows *rows)
{
	struct inventory *inv = rows->inv;

	for (uint32_t i = 0; i < rows->n; i++) {
		const struct listed_row *row = &rows->at[i];
		const struct found_shard *shard = &inv->shards.at[row->shard];
		const struct read_output *o = &inv->work->sources.at[shard->source];

		if (row->original == i)
			continue;
		count_shard_note(inv, shard, NOTE_GUESSED,
		                 "[replica is|replicas are] listed again, and [counts|count] only once");
		const struct unknown_form *doubt = doubt_about_twin(rows, i);

		if (!doubt)
			continue;
		struct found_unknown *u = add_unknown(
			inv, (struct found_unknown){
					 .form = doubt,
					 .kind = o->kind,
					 .file = o->file,
					 .detail = inv->machines.at[inv->replicas.at[i].machine].name,
				 });

		if (u->n == 1)
			u->pos = position_of_shard(inv, shard);
	}
}

/* ---- all steps ---- */

bool mark_repeated_rows(struct inventory *inv)
{
	if (!may_have_twins(inv))
		return true;
	CLEANUP(free_pointer) struct listed_row *all = xcalloc(inv->replicas.len + 1, sizeof(*all));
	struct listed_rows rows = {inv, all, (uint32_t)inv->replicas.len};

	set_shards_of_rows(&rows);
	find_twins(&rows);
	if (report_disagreement(&rows))
		return false;
	report_twins(&rows);
	return true;
}

void remove_repeated_rows(struct inventory *inv)
{
	uint32_t kept = 0;

	gather_replicas(inv);
	for (size_t shard = 0; shard < inv->shards.len; shard++) {
		const uint32_t first = inv->shards.at[shard].first, end = end_of_replicas(inv, shard);

		inv->shards.at[shard].first = kept;
		for (uint32_t i = first; i < end; i++)
			if (!inv->replicas.at[i].is_repeated)
				inv->replicas.at[kept++] = inv->replicas.at[i];
	}
	inv->replicas.len = kept;
}
