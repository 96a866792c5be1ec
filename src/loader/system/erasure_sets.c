/*
 * erasure_sets - sizes the erasure sets of a service that states both `data` and `parity`
 *
 * Either one alone takes the other from the largest set that the drives allow. Together they are
 * the size of a set, which MinIO's MINIO_ERASURE_SET_DRIVE_COUNT can choose.
 */
#include "base/messages.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"

enum { MAX_SET_DRIVES = 16 };

/* Returns the value of a parameter for the first shard, or 0 if it isn't a number. */
static unsigned long number_in(const struct system_use *u, const char *name)
{
	const struct parameter *p = find_parameter(&u->params, name);
	const char *text = p ? parameter_text(u, p) : NULL;

	return text && is_whole_number(text) ? strtoul(text, NULL, 10) : 0;
}

static bool states_data_and_parity(const struct system_use *u)
{
	const struct parameter *data = find_parameter(&u->params, "data");
	const struct parameter *parity = find_parameter(&u->params, "parity");

	return u->s->nshards && find_parameter(&u->params, "drives_in_set") && data && data->is_set &&
	       parity && parity->is_set && !parity->is_own;
}

static void change_default(struct system_use *u, const char *name, const char *formula)
{
	struct parameter *p = find_parameter(&u->params, name);

	if (p && !p->is_set)
		p->value.text = formula;
}

/* Returns whether a key comes from a mapping that the service merges, such as `<<: *defaults`. */
static bool is_merged_key(const struct service_draft *draft, const struct parameter *p)
{
	return p->key.file == draft->entry.pos.file && p->key.line < draft->entry.pos.line;
}

static void unset_parameter(const struct system_use *u, struct parameter *p)
{
	*p = *find_parameter(&u->system->params, p->name);
}

static bool drives_form_such_sets(const struct system_use *u)
{
	const unsigned long size = number_in(u, "data") + number_in(u, "parity");
	const uint32_t servers = listed_members_of(&u->l->builder, u->s->first_shard).n;

	if (!size || size > MAX_SET_DRIVES || (size % servers && servers % size))
		return false;
	return servers * number_in(u, "drives") % size == 0;
}

void size_erasure_sets(struct system_use *u, const struct service_draft *draft)
{
	if (!states_data_and_parity(u))
		return;
	struct parameter *data = find_parameter(&u->params, "data");
	struct parameter *parity = find_parameter(&u->params, "parity");

	if (is_merged_key(draft, data) != is_merged_key(draft, parity) && !drives_form_such_sets(u)) {
		unset_parameter(u, is_merged_key(draft, data) ? data : parity);
		return;
	}
	change_default(u, REPLICATION_FACTOR, "$(max(2, min(16, $data + $parity)))");
	change_default(u, "drives_in_set", "$(max(1, min($drives, ($data + $parity) / voters)))");
}

void check_erasure_sets(const struct system_use *u)
{
	if (u->l->errors.count || !states_data_and_parity(u))
		return;
	const unsigned long data = number_in(u, "data"), parity = number_in(u, "parity");

	if (data + parity == number_in(u, "set_size") && data + parity <= MAX_SET_DRIVES &&
	    number_in(u, "drives") % MAX(1ul, number_in(u, "drives_in_set")) == 0)
		return;
	struct diag *d = error_at(u->l, BAD_NUMBER, find_parameter(&u->params, "data")->value.pos,
	                          MSG_SETS_DONT_FIT, data, parity);

	add_hint(u->l, d, "remove 'data', which follows from 'parity' and the drives");
}
