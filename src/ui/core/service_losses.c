/* service_losses - groups the lines of a table by service and by the data that they miss */
#include "ui/core/service_losses_p.h"

#include <string.h>

static int compare_losses(const void *pa, const void *pb)
{
	const struct service_loss *a = pa, *b = pb;

	return order_by(missing_data_compare(a->missing, b->missing), ORDER(a->service, b->service));
}

void list_losses(const struct outcome_table *t, const shard_flags *added, service_losses *ret)
{
	CLEANUP(vec_release) service_losses of_lines = {0};

	VEC_EACH(line, &t->lines) {
		const struct missing_data missing = line->now->missing;
		const shard_flags news = added ? added[line - t->lines.at] & DATA_FLAGS : DATA_FLAGS;

		if (news && missing.flags && !line->now->is_stateless)
			vec_push(&of_lines, (struct service_loss){missing, line->service, line->nshards, news});
	}
	vec_sort(&of_lines, compare_losses);
	VEC_EACH(loss, &of_lines) {
		if (ret->len && compare_losses(&ret->at[ret->len - 1], loss) == 0) {
			ret->at[ret->len - 1].nshards += loss->nshards;
			ret->at[ret->len - 1].added |= loss->added;
		} else {
			vec_push(ret, *loss);
		}
	}
}

void pack_losses(struct strbuf *sb, const service_losses *losses)
{
	VEC_EACH(loss, losses)
		sb_addn(sb, (const char *)loss, sizeof(*loss));
}

void take_bytes(const char **bytes, void *ret, size_t size)
{
	memcpy(ret, *bytes, size);
	*bytes += size;
}

service_losses take_losses(const char **bytes, size_t n)
{
	service_losses losses = {0};

	for (size_t i = 0; i < n; i++) {
		struct service_loss loss;

		take_bytes(bytes, &loss, sizeof(loss));
		vec_push(&losses, loss);
	}
	return losses;
}
