#include "lib/loaded.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "model/names.h"

const char whole_file[] =
	"faultline: 1\ntitle: Orders platform\nlevels: [region, az, rack, node]\n"
	"topology:\n"
	"  us:\n"
	"    us-a: {rack-1: [k-1, k-2], 'rack-(2..3)': ['n-(08..10)']}\n"
	"    us-b: {rack-1: [k-4]}\n"
	"  eu: {}\n"
	"shared:\n"
	"  feed: {kind: power, members: [us-a/rack-1, us-b/rack-1], down: 0.001}\n"
	"domains:\n"
	"  az: {mtbf: 2y, mttr: 4h, rtt: 1ms}\n"
	"  us-b: {mtbf: 6mo}\n"
	"  root: {rtt: 80ms}\n"
	"links: [{between: [us, eu], rtt: 72.5ms}]\n"
	"systems:\n"
	"  k:\n"
	"    about: for a test\n"
	"    notes: [one, two]\n"
	"    params: {min: 1, level: {default: Q, choices: {Q: majority, L: majority in local $az}}, az: az}\n"
	"    write: $min\n"
	"    read: $level\n"
	"    ack: insync\n"
	"    lag: 1s\n"
	"  kk: {like: k, params: {level: L}, stale: serve, lag: 2s}\n"
	"services:\n"
	"  orders:\n"
	"    system: kk\n"
	"    min: 2\n"
	"    detect: 10s\n"
	"    spread: {az: 1, rack: even, shared: at least 2}\n"
	"    survive: {writes: [az, 2 rack + node then region], data: shared}\n"
	"    needs: {meta: freeze}\n"
	"    rpo: 0\n"
	"    rto: 30s\n"
	"    groups:\n"
	"      o-(0..2): [k-1, {at: k-4, role: witness}, 'us-a/rack-2/n-(08..09)', {at: us-b, role: learner}]\n"
	"      p: [k-2]\n"
	"  meta: {replicas: [k-1, k-2, k-4], fallback: {after: 1m, write: 1}, spread: [az]}\n"
	"scenarios: {outage: [kill us-a and drain feed, heal us-a]}\n";

void load_as(const char *text, size_t len, struct diag_list *dl, enum load_result expected, struct model **ret)
{
	struct source source;

	source_from_text(&source, "test", text, len);
	assert_int_equal(load_model(&source, dl, ret), expected);
	source_release(&source);
}

void load_invalid(struct strbuf *text, const char *code)
{
	struct diag_list dl = { .cap = 100 };
	struct model *m = NULL;

	load_as(sb_text(text), text->len, &dl, LOAD_FAILED, &m);
	assert_null(m);
	if (strcmp(dl.all.at[0]->code, code))
		print_error("expected %s, got %s: %s\n", code, dl.all.at[0]->code, dl.all.at[0]->message);
	assert_string_equal(dl.all.at[0]->code, code);
	assert_true(dl.all.at[0]->pos.line > 0);
	diag_release(&dl);
	sb_release(text);
}

struct model *load_valid(const char *text)
{
	struct diag_list dl = {0};
	struct model *m = NULL;
	struct source source;

	source_from_text(&source, "test", text, strlen(text));
	load_model(&source, &dl, &m);
	for (size_t i = 0; i < dl.all.len; i++)
		print_error("%u:%u: %s\n", dl.all.at[i]->pos.line, dl.all.at[i]->pos.col,
		            dl.all.at[i]->message);
	assert_int_equal(dl.all.len, 0);
	assert_non_null(m);
	diag_release(&dl);
	source_release(&source);
	return m;
}

domain_id loaded_domain(const struct model *m, const char *ref)
{
	place_id p = NO_PLACE;

	assert_int_equal(place_resolve(m, ref, strlen(ref), &p, NULL, 0, NULL), RESOLVE_OK);
	return p;
}

const struct service *loaded_service(const struct model *m, const char *name)
{
	uint32_t s = service_named(m, name, strlen(name));

	assert_int_not_equal(s, NO_SERVICE);
	return &m->services[s];
}

uint32_t loaded_shard(const struct model *m, const char *of, const char *name)
{
	uint32_t shard = shard_named(m, service_named(m, of, strlen(of)), name, strlen(name));

	assert_int_not_equal(shard, NO_SHARD);
	return shard;
}
