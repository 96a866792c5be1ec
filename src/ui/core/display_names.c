/*
 * display_names - the names of domains, shards and services as views show them, and their widths.
 */
#include "ui/core/core_p.h"

#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "model/names.h"

char *ui_clean(const char *name)
{
	struct strbuf clean = {0};

	sb_add_clean(&clean, name, strlen(name));
	return clean.text ? clean.text : xstrdup("");
}

void sb_add_shard(struct strbuf *sb, const struct ui *ui, uint32_t shard)
{
	const struct service *sv = &ui->m->services[model_service_of(ui->m, shard)];
	const char *name = str_text(ui->m->strings, ui->m->shards[shard].name);

	sb_add(sb, str_text(ui->m->strings, sv->name));
	if (sv->nshards > 1 || strcmp(name, str_text(ui->m->strings, sv->name)) != 0)
		sb_addf(sb, "/%s", name);
}

/* Only words with a slash need the complete text, which takes long for a million shards. */
bool shard_name_contains(const struct ui *ui, uint32_t shard, const char *word)
{
	CLEANUP(sb_release) struct strbuf text = {0};

	if (!strchr(word, '/'))
		return ascii_casestr(str_text(ui->m->strings, ui->m->shards[shard].name), word) ||
		       ascii_casestr(service_name(ui, model_service_of(ui->m, shard)), word);
	sb_add_shard(&text, ui, shard);
	return ascii_casestr(sb_text(&text), word) != NULL;
}

uint32_t find_shard_called(const struct ui *ui, const char *word)
{
	const char *slash = strchr(word, '/');
	const uint32_t owner = slash ? service_named(ui->m, word, (size_t)(slash - word)) : NO_SERVICE;
	const size_t len = strlen(word);

	if (owner != NO_SERVICE)
		return shard_named(ui->m, owner, slash + 1, strlen(slash + 1));
	for (uint32_t service = 0; service < ui->m->nservices; service++) {
		const uint32_t shard = shard_named(ui->m, service, word, len);

		if (shard != NO_SHARD && !service_is_part(&ui->m->services[service]))
			return shard;
	}
	return NO_SHARD;
}

static bool is_word_character(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c & 0x80;
}

/*
 * Returns whether the shard's name starts with the name of its service, but not with a longer name
 * of another service. Otherwise two shards could look the same.
 */
static bool starts_with_service_name(const struct model *m, uint32_t service, const char *name)
{
	size_t own = str_len(m->strings, m->services[service].name), len = strlen(name);

	if (strncmp(name, str_text(m->strings, m->services[service].name), own) != 0 ||
	    is_word_character(name[own]))
		return false;
	for (size_t end = own + 1; end <= len; end++)
		if (!is_word_character(name[end]) && service_named(m, name, end) != NO_SERVICE)
			return false;
	return true;
}

void sb_add_shard_brief(struct strbuf *sb, const struct ui *ui, uint32_t shard)
{
	const char *name = str_text(ui->m->strings, ui->m->shards[shard].name);

	if (starts_with_service_name(ui->m, model_service_of(ui->m, shard), name))
		sb_add(sb, name);
	else
		sb_add_shard(sb, ui, shard);
}

#define MAX_NAMES_MEASURED 16384

int longest_name(const struct ui *ui, uint32_t n, int (*cells)(const struct ui *ui, uint32_t i))
{
	uint32_t step = 1 + n / MAX_NAMES_MEASURED;
	int longest = 0;

	for (uint32_t i = n % step; i < n; i += step)
		longest = larger(longest, cells(ui, i));
	return longest;
}

static int width_of_service_name(const struct ui *ui, uint32_t service)
{
	const struct service *sv = &ui->m->services[service];

	if (service_is_part(sv))
		return 0;
	return larger(text_cells(service_name(ui, service)),
	              sv->quorum_name ? text_cells("  its ") + text_cells(sv->quorum_name) : 0);
}

int longest_service_name(const struct ui *ui)
{
	return longest_name(ui, ui->m->nservices, width_of_service_name);
}

place_id same_place(const struct ui *ui, const struct ui *other, place_id p)
{
	CLEANUP(arena_release) struct arena arena = {0};

	if (p == NO_PLACE || p == ROOT)
		return p;
	const char *path = place_path(other->m, p, &arena);

	return place_resolve(ui->m, path, strlen(path), &p, NULL, 0, NULL) == RESOLVE_OK ? p : NO_PLACE;
}

uint32_t same_shard(const struct ui *ui, const struct ui *other, uint32_t shard)
{
	const char *name = str_text(other->m->strings, other->m->shards[shard].name);
	const char *of = service_name(other, model_service_of(other->m, shard));
	uint32_t service = service_named(ui->m, of, strlen(of));

	return service == NO_SERVICE ? NO_SHARD : shard_named(ui->m, service, name, strlen(name));
}

void capitalize_sentence(struct strbuf *sb, const struct ui *ui)
{
	if (sb->len && service_named(ui->m, sb->text, strcspn(sb->text, " ")) == NO_SERVICE)
		sb->text[0] = ascii_upper(sb->text[0]);
}
