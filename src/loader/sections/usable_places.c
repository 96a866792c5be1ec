/* usable_places - reads `may_use` of a service */
#include "base/messages.h"
#include "base/shell_words.h"
#include "loader/hints_p.h"
#include "loader/sections/sections_p.h"
#include "loader/sections/service_keys_p.h"
#include "loader/system/system_p.h"
#include "loader/values_p.h"
#include "model/may_use.h"
#include "model/names.h"

enum { MAX_GLOBS = 100 };

static void note_if_unmatched(struct loader *l, const struct service_draft *draft,
                              struct scalar entry)
{
	const struct model *m = l->builder.model;
	CLEANUP(vec_release) domain_list matches = {0};

	may_use_list_matches(m, entry.text, &matches);
	if (matches.len)
		return;
	struct diag *note = add_setting_note(
		l, draft, entry.pos, arena_printf(&l->arena, MSG_MAY_USE_NO_MATCH, shown(l, entry.text)));

	if (!may_use_is_glob(entry.text) && load_may_suggest(&l->errors, m->ndomains))
		add_note(l, note, place_resolve_why(m, entry.text, strlen(entry.text), &l->arena).headline);
	add_hint(l, note, "correct it, or add those machines to the topology");
}

void read_may_use(struct loader *l, struct service_draft *draft)
{
	struct arena *arena = &l->builder.model->arena;
	CLEANUP(vec_release) word_list entries = {0};
	int globs = 0;

	if (is_empty_value(l))
		warn_of_empty_key(l, "may_use", current_event(l)->pos, "[NAME, ...]");
	ITEMS_EACH(l) {
		const struct scalar entry = take_text(l, "a name or a glob");

		if (!entry.text || globs > MAX_GLOBS)
			continue;
		globs += may_use_is_glob(entry.text);
		if (globs > MAX_GLOBS)
			add_hint(l, error_at(l, BAD_NUMBER, entry.pos, MSG_MAY_USE_TOO_LONG, MAX_GLOBS),
			         "use wider ones, or list whole domains");
		vec_push(&entries, arena_strdup(arena, entry.text));
		note_if_unmatched(l, draft, entry);
	}
	draft->service.may_use = ARENA_COPY(arena, &entries);
	draft->service.nmay_use = (uint32_t)entries.len;
	draft->service.has_may_use = true;
}
