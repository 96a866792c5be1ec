/* fuzz_import - reads any bytes as an export: the result is an error, or a file that loads */
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "import/exports.h"
#include "input/exports/write_placement.h"
#include "loader/loader.h"
#include "model/model.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void fail(const char *why, const char *yaml, size_t len)
{
	fprintf(stderr, "%s\n%.*s\n", why, (int)len, yaml);
	abort();
}

/* Only tables can name systems and parameters, which may not exist. */
static void check_loads(const char *yaml, size_t len, bool own_words)
{
	struct source source;
	struct diag_list diags = {0};
	struct model *model = NULL;

	source_from_text(&source, "written", yaml, len);
	enum load_result result = load_model(&source, &diags, &model);
	if (result == LOAD_FOREIGN || (result == LOAD_FAILED && !own_words))
		fail(diags.all.len ? diags.all.at[0]->message : "it is none of our files", yaml, len);
	model_free(model);
	diag_release(&diags);
	source_release(&source);
}

static void write_and_check(const struct inventory *inv, bool own_words)
{
	char *yaml = NULL;
	size_t len = 0;
	FILE *out = open_memstream(&yaml, &len);

	if (!out)
		abort();
	inventory_yaml(out, inv, "import x", "x", NULL);
	fclose(out);
	if (inv->domains.len)
		check_loads(yaml, len, own_words);
	free(yaml);
}

/* Reads the export and writes the result like `import`. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct import_options options = {.yaml = yaml_to_json};
	struct diag_list diags = {.cap = 50};
	struct inventory inv;
	char *text = xstrndup((const char *)data, size);
	struct export export = {.name = "x", .text = text, .len = size, .file = 1};

	inventory_init(&inv, &options, &diags);
	bool read = inventory_read(&inv, &export);
	if (read != !diags.errors || (read && !export.title))
		fail("it was neither read nor refused", text, size);
	if (inventory_finish(&inv))
		write_and_check(&inv, export.system && !strcmp(export.system, "CSV"));
	else if (!diags.errors)
		fail("it was refused without a reason", text, size);
	inventory_release(&inv);
	diag_release(&diags);
	free(text);
	return 0;
}
