/* fuzz_manifests - checks any bytes as a Kubernetes manifest, as a list of nodes, and as running pods */
#include <stdint.h>
#include <stdlib.h>

#include "kubernetes/manifests.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_with(const struct cluster *c, const struct source *source, struct diag_list *diags, bool running)
{
	struct manifests *m = manifests_new(c, &(struct manifest_options){.running = running});
	char *text = NULL;
	size_t n, len;
	FILE *out = open_memstream(&text, &len);

	if (!manifests_add(m, source, diags) && !diags->errors)
		abort();
	manifests_check(m);
	for (size_t i = 0; i < diags->all.len; i++)
		source_line(source, diags->all.at[i]->pos.line, &len);
	manifests_results(m, &n);
	const struct room_report *room = manifests_room(m, 0);
	if (room && !room_worst_result(room, FAILURE_OF_NOTHING))
		abort();
	if (!running && manifests_placement(m, "fuzz", out) && !n)
		abort();
	fclose(out);
	free(text);
	manifests_free(m);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct source source;
	struct diag_list diags = { .cap = 50 };
	struct cluster *c = cluster_of_size("3x2"), *own;

	source_from_text(&source, "fuzz", (const char *)data, size);
	check_with(c, &source, &diags, false);
	check_with(NULL, &source, &diags, true);
	own = cluster_read(&source, &diags);
	if (own)
		check_with(own, &source, &diags, false);
	cluster_free(own);
	cluster_free(c);
	diag_release(&diags);
	source_release(&source);
	return 0;
}
