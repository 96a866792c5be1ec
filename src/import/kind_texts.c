/* kind_texts - finds texts about a kind of export, which come from readers/X.yaml */
#include "import/kind_texts_p.h"

#include <stdlib.h>
#include <string.h>

#include "import/reader_p.h"

static int compare_path(const void *path, const void *row)
{
	return strcmp(path, ((const struct kind_text *)row)->path);
}

const char *text_of_kind(const char *kind, const char *key, const char *name)
{
	CLEANUP(sb_release) struct strbuf path = {0};

	sb_addf(&path, "readers/%s/%s%s%s", kind, key, name ? "/" : "", name ? name : "");
	const struct kind_text *row =
		bsearch(sb_text(&path), kind_texts, kind_texts_len, sizeof(*kind_texts), compare_path);

	return row ? row->value : NULL;
}
