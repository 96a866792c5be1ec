/*
 * map_replicas - roles of replicas for the map: of a single shard, or counted by domain for a whole
 * service. Counting is done in slices whenever the state changes.
 */
#include "ui/view/map/map_p.h"

#include <stdlib.h>

#include "analysis/whatif/leaders.h"

const char *role_word(uint8_t role)
{
	return role == ROLE_VOTER ? "replica" : role_info[role].name;
}

const char *replica_role_name(const struct ui *ui, uint32_t shard, uint32_t i)
{
	const struct leaders leaders = leaders_find(ui->state, shard);

	return leader_is_known(&leaders, i) ? "leader" : role_word(shard_roles(ui->m, shard)[i]);
}

/* ---- counts for a whole service ---- */

static const struct { char letter; const char *name; } replica_kinds[REPLICA_KINDS] = {
	[REPLICA_LEADER] = {'L', "leader"}, [REPLICA_VOTER] = {'R', "replica"},
	[REPLICA_WITNESS] = {'w', "witness"}, [REPLICA_ARBITER] = {'a', "arbiter"},
	[REPLICA_LEARNER] = {'l', "learner"}, [REPLICA_STANDBY] = {'s', "standby"},
	[REPLICA_BACKUP] = {'b', "backup"}, [REPLICA_DOWN] = {'x', "down"},
};

static enum replica_kind kind_among(const struct ui *ui, uint32_t shard, uint32_t i,
                                    const struct leaders *leaders)
{
	static const enum replica_kind by_role[ROLES] = {
		[ROLE_VOTER] = REPLICA_VOTER, [ROLE_FOLLOWER] = REPLICA_VOTER,
		[ROLE_WITNESS] = REPLICA_WITNESS, [ROLE_ARBITER] = REPLICA_ARBITER,
		[ROLE_LEARNER] = REPLICA_LEARNER, [ROLE_STANDBY] = REPLICA_STANDBY,
		[ROLE_BACKUP] = REPLICA_BACKUP,
	};

	if (state_gone(ui->state, shard_places(ui->m, shard)[i]))
		return REPLICA_DOWN;
	return leader_is_known(leaders, i) ? REPLICA_LEADER : by_role[shard_roles(ui->m, shard)[i]];
}

static enum replica_kind kind_of_replica(const struct ui *ui, uint32_t shard, uint32_t i)
{
	const struct leaders leaders = leaders_find(ui->state, shard);

	return kind_among(ui, shard, i, &leaders);
}

/* Shards with the same transition have the same leaders. */
static void count_replicas(const struct ui *ui, struct replica_counts *st, uint32_t end)
{
	CLEANUP(table_release) struct table index = {0};
	CLEANUP(vec_release) VEC(struct leaders) leaders = {0};

	for (; st->next_shard < end; st->next_shard++) {
		const uint32_t shard = st->next_shard;
		const uint32_t at =
			table_find_or_add(&index, state_transition(ui->state, shard), (uint32_t)leaders.len);

		if (at == leaders.len)
			vec_push(&leaders, leaders_find(ui->state, shard));
		for (uint32_t i = 0; i < shard_size(ui->m, shard); i++)
			st->sums[shard_places(ui->m, shard)[i] + 1]
					[kind_among(ui, shard, i, &leaders.at[at])]++;
	}
}

bool replica_counts_work(struct ui *ui, uint32_t service, uint32_t *budget)
{
	struct replica_counts *st = &MAP(ui)->replica_counts;
	uint32_t end = ui->m->services[service].first_shard + ui->m->services[service].nshards;

	if (!st->sums || st->service != service || st->version != state_version(ui->state)) {
		st->service = service;
		st->version = state_version(ui->state);
		st->next_shard = ui->m->services[service].first_shard;
		st->known = false;
		free(st->sums);
		st->sums = xcalloc(ui->m->ndomains + 1ul, sizeof(*st->sums));
	}
	const uint32_t n = end - st->next_shard < *budget ? end - st->next_shard : *budget;

	count_replicas(ui, st, st->next_shard + n);
	*budget -= n;
	if (st->next_shard == end && !st->known) {
		/*
		 * Turns the counts of each domain into prefix sums, so that the count of any subtree is a
		 * difference.
		 */
		for (domain_id d = 0; d < ui->m->ndomains; d++)
			for (int k = 0; k < REPLICA_KINDS; k++)
				st->sums[d + 1][k] += st->sums[d][k];
		st->known = true;
	}
	return !st->known;
}

/* Adds "L2 R5 x". */
static void add_counts_by_kind(struct strbuf *sb, const uint32_t counts[REPLICA_KINDS])
{
	char text[16];

	for (int k = 0; k < REPLICA_KINDS; k++)
		if (counts[k])
			sb_addf(sb, "%s%c%s", sb->len ? " " : "", replica_kinds[k].letter,
			        counts[k] > 1 ? short_number(counts[k], text) : "");
}

/* Adds an ellipsis until replica_counts_work() has finished. */
static void add_replicas_of_service(struct strbuf *sb, const struct ui *ui, domain_id d)
{
	const struct replica_counts *st = &MAP(ui)->replica_counts;
	uint32_t counts[REPLICA_KINDS];

	if (!st->known || st->version != state_version(ui->state) || st->service != MAP(ui)->service) {
		sb_add(sb, glyph(ui->ascii, GLYPH_PENDING));
		return;
	}
	for (int k = 0; k < REPLICA_KINDS; k++)
		counts[k] = st->sums[ui->m->domains[d].end][k] - st->sums[d][k];
	add_counts_by_kind(sb, counts);
}

void put_replica_letters(const struct ui *ui, struct pen *p)
{
	const struct replica_counts *st = &MAP(ui)->replica_counts;
	uint32_t shard = shard_on_map(ui);

	if (shard == NO_SHARD)
		pen_putf(p, STYLE_STRONG, "%s: ", service_name(ui, MAP(ui)->service));
	for (int k = 0; k < REPLICA_KINDS; k++) {
		uint32_t n = shard == NO_SHARD && st->known ? st->sums[ui->m->ndomains][k] : 0;

		for (uint32_t i = 0; shard != NO_SHARD && i < shard_size(ui->m, shard); i++)
			n += (int)kind_of_replica(ui, shard, i) == k;
		if (!n)
			continue;
		pen_putf(p, STYLE_STRONG, "%c", replica_kinds[k].letter);
		pen_putf(p, STYLE_FAINT, " %s  ", replica_kinds[k].name);
	}
}

/* ---- a single shard ---- */

uint32_t shard_on_map(const struct ui *ui)
{
	if (MAP(ui)->service != NO_SERVICE)
		return NO_SHARD;
	return ui->subject == VIEW_SHARDS ? ui_shard_in(ui, VIEW_SHARDS) : ui->mapped;
}

bool shows_replicas(const struct ui *ui)
{
	return MAP(ui)->service != NO_SERVICE || shard_on_map(ui) != NO_SHARD;
}

static void add_replicas_of_shard(struct strbuf *sb, const struct ui *ui, uint32_t shard,
                                  const struct tree_row *row)
{
	uint32_t counts[REPLICA_KINDS] = {0}, n = 0;
	enum replica_kind last = REPLICA_VOTER;

	for (uint32_t i = 0; i < shard_size(ui->m, shard); i++) {
		const domain_id d = shard_places(ui->m, shard)[i];

		if (d < row->place || d >= end_of_tree_row(ui->m, row))
			continue;
		last = kind_of_replica(ui, shard, i);
		counts[last]++;
		n++;
	}
	if (n == 1)
		sb_add(sb, replica_kinds[last].name);
	else
		add_counts_by_kind(sb, counts);
}

void sb_add_replicas(struct strbuf *sb, const struct ui *ui, const struct tree_row *row)
{
	if (row->place >= ui->m->ndomains)
		return;
	if (MAP(ui)->service != NO_SERVICE)
		add_replicas_of_service(sb, ui, row->place);
	else
		add_replicas_of_shard(sb, ui, shard_on_map(ui), row);
}
