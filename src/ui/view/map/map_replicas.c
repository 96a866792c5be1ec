/*
 * map_replicas - marks the replicas of a service or a shard in the tree, with the grid's signs.
 * They are counted by domain and state, in slices, whenever the grid has a new table.
 */
#include "ui/view/map/map_p.h"

#include <stdlib.h>

#include "base/text.h"
#include "model/labels.h"

/* ---- whose replicas ---- */

uint32_t shard_on_map(const struct ui *ui)
{
	if (MAP(ui)->service != NO_SERVICE)
		return NO_SHARD;
	return ui->subject == VIEW_SHARDS ? ui_shard_in(ui, VIEW_SHARDS) : ui->mapped;
}

uint32_t service_on_map(const struct ui *ui)
{
	if (MAP(ui)->service != NO_SERVICE || shard_on_map(ui) != NO_SHARD)
		return MAP(ui)->service;
	return map_selected_service(ui) ? map_selected_service(ui)->service : NO_SERVICE;
}

bool shows_replicas(const struct ui *ui)
{
	return service_on_map(ui) != NO_SERVICE || shard_on_map(ui) != NO_SHARD;
}

/* ---- counting ---- */

/* Returns counts that have yet to start. The tree must show replicas. */
static struct replica_counts wanted_counts(const struct ui *ui)
{
	const uint32_t service = service_on_map(ui);
	const bool is_shard = service == NO_SERVICE;
	const uint32_t first = is_shard ? shard_on_map(ui) : ui->m->services[service].first_shard;

	return (struct replica_counts){
		.version = grid_table_version(ui),
		.first_shard = first,
		.next_shard = first,
		.end_shard = first + (is_shard ? 1 : ui->m->services[service].nshards)};
}

static bool are_counts_current(const struct ui *ui)
{
	const struct replica_counts *counts = &MAP(ui)->replica_counts, wanted = wanted_counts(ui);

	return counts->sums && counts->version == wanted.version &&
	       counts->first_shard == wanted.first_shard && counts->end_shard == wanted.end_shard;
}

static bool are_counts_known(const struct ui *ui)
{
	const struct replica_counts *counts = &MAP(ui)->replica_counts;

	return are_counts_current(ui) && counts->next_shard == counts->end_shard;
}

static void count_replicas(const struct ui *ui, struct replica_counts *counts, uint32_t shard)
{
	const uint8_t *states = grid_replica_states(ui, shard);

	for (uint32_t i = 0; i < shard_size(ui->m, shard); i++)
		counts->sums[shard_places(ui->m, shard)[i] + 1].of[states[i]]++;
}

/* Makes prefix sums, so that the count of any subtree is a difference. */
static void accumulate_counts(struct replica_counts *counts, uint32_t ndomains)
{
	for (domain_id d = 0; d < ndomains; d++)
		for (enum replica_state state = 0; state < REPLICA_STATES; state++)
			counts->sums[d + 1].of[state] += counts->sums[d].of[state];
}

bool replica_counts_work(struct ui *ui, uint32_t *budget)
{
	struct replica_counts *counts = &MAP(ui)->replica_counts;

	if (!shows_replicas(ui) || !grid_table_version(ui) || are_counts_known(ui))
		return false;
	if (!are_counts_current(ui)) {
		free(counts->sums);
		*counts = wanted_counts(ui);
		counts->sums = xcalloc(ui->m->ndomains + 1ul, sizeof(*counts->sums));
	}
	for (; counts->next_shard < counts->end_shard && *budget; --*budget)
		count_replicas(ui, counts, counts->next_shard++);
	if (counts->next_shard < counts->end_shard)
		return true;
	accumulate_counts(counts, ui->m->ndomains);
	return false;
}

static struct replica_tally tally_of_domains(const struct ui *ui, domain_id first, domain_id end)
{
	const struct replica_tally *sums = MAP(ui)->replica_counts.sums;
	struct replica_tally tally;

	for (enum replica_state state = 0; state < REPLICA_STATES; state++)
		tally.of[state] = sums[end].of[state] - sums[first].of[state];
	return tally;
}

static uint32_t count_tally(const struct replica_tally *tally)
{
	uint32_t n = 0;

	ARRAY_EACH(count, tally->of, REPLICA_STATES)
		n += *count;
	return n;
}

/* ---- marks ---- */

/* Adds "●" or "3●". */
static void sb_add_counted_sign(struct strbuf *sb, uint32_t n, const char *sign)
{
	char number[16];

	sb_addf(sb, "%s%s", n > 1 ? short_number(n, number) : "", sign);
}

/* Returns one sign for all replicas of a tally that isn't empty. */
static const char *sign_of_tally(const struct ui *ui, const struct replica_tally *tally)
{
	const uint32_t all = count_tally(tally);
	enum replica_state worst = REPLICA_UP;
	uint32_t idle = 0;

	for (enum replica_state state = 0; state < REPLICA_STATES; state++) {
		if (tally->of[state] == all)
			return sign_of_replica(ui, state);
		if (tally->of[state] && replica_serves_nothing(state)) {
			idle += tally->of[state];
			worst = state;
		}
	}
	return idle && idle < all ? sign_of_partial(ui) : sign_of_replica(ui, worst);
}

/* Returns the cells of "★ 4● 2✕", and draws it unless `p` is NULL. */
static int put_tally(const struct ui *ui, struct pen *p, const struct replica_tally *tally)
{
	int cells = -1;

	for (enum replica_state state = 0; state < REPLICA_STATES; state++) {
		CLEANUP(sb_release) struct strbuf mark = {0};

		if (!tally->of[state])
			continue;
		sb_add_counted_sign(&mark, tally->of[state], sign_of_replica(ui, state));
		cells += text_cells(sb_text(&mark)) + 1;
		if (p) {
			pen_put(p, style_of_replica(state), sb_text(&mark));
			pen_skip(p, 1);
		}
	}
	return cells;
}

/* Returns the domain inside a folded row that has all `n` of its replicas, or else NO_DOMAIN. */
static domain_id find_only_host(const struct ui *ui, const struct tree_row *row, uint32_t n)
{
	for (domain_id d = row->place + 1; d < end_of_tree_row(ui->m, row); d++) {
		const struct replica_tally own = tally_of_domains(ui, d, d + 1);

		if (count_tally(&own))
			return count_tally(&own) == n ? d : NO_DOMAIN;
	}
	return NO_DOMAIN;
}

static void put_fitting_tally(const struct ui *ui, struct pen *p, const struct replica_tally *tally)
{
	CLEANUP(sb_release) struct strbuf sum = {0};

	if (put_tally(ui, NULL, tally) <= pen_room(p)) {
		put_tally(ui, p, tally);
		return;
	}
	sb_add_counted_sign(&sum, count_tally(tally), sign_of_tally(ui, tally));
	pen_putf(p, STYLE_STRONG, "%s ", sb_text(&sum));
}

bool put_replica_marks(const struct ui *ui, struct pen p, const struct tree_row *row)
{
	if (row->place >= ui->m->ndomains)
		return false;
	if (!are_counts_known(ui)) {
		pen_put(&p, STYLE_FAINT, glyph(ui->ascii, GLYPH_PENDING));
		return true;
	}
	const struct replica_tally tally = tally_of_domains(ui, row->place,
	                                                    end_of_tree_row(ui->m, row));

	if (!count_tally(&tally))
		return false;
	const domain_id host = find_only_host(ui, row, count_tally(&tally));

	put_fitting_tally(ui, &p, &tally);
	if (host != NO_DOMAIN)
		pen_hint(&p, "%s", place_label(ui->m, host));
	return true;
}

void put_marks_out_of_view(const struct ui *ui, struct pen *p)
{
	const struct map *map = MAP(ui);

	if (!are_counts_known(ui))
		return;
	struct replica_tally rest = tally_of_domains(ui, ROOT + 1, ui->m->ndomains);

	ARRAY_EACH(row, map->rows.at + map->list.top, list_end(&map->list) - map->list.top) {
		if (row->place >= ui->m->ndomains)
			continue;
		const struct replica_tally shown = tally_of_domains(ui, row->place,
		                                                    end_of_tree_row(ui->m, row));

		for (enum replica_state state = 0; state < REPLICA_STATES; state++)
			rest.of[state] -= shown.of[state];
	}
	if (!count_tally(&rest))
		return;
	put_fitting_tally(ui, p, &rest);
	pen_hint(p, "elsewhere  ");
}

struct replica_tally tally_of_marks(const struct ui *ui)
{
	if (!are_counts_known(ui))
		return (struct replica_tally){{0}};
	return tally_of_domains(ui, ROOT + 1, ui->m->ndomains);
}
