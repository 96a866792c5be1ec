/*
 * edit_text - writes edits as the actions `add` and `remove`, and reads them back
 *
 * A group that is a fix begins with "planned".
 *
 * The settings of a group come first, each as "set SERVICE KEY VALUE", or with the key that it
 * replaces as "rename SERVICE KEY VALUE OLD". "unset" and "declare" have the same words as "set",
 * for the other kinds of struct setting_edit. An `add` and the `remove` after it are a move. Where
 * actions would be ambiguous, remarks follow them:
 *
 *	(default)  the role is the one that the file implies; 0.5.0 wrote "(null)"
 *	(new)      this `add` isn't the first half of a move
 *	(0)        the index of the replica, if its domain has several
 */
#include "model/edits.h"

#include <stdlib.h>

#include "model/actions_p.h"
#include "model/names.h"
#include "model/shard.h"

static const char *const setting_verbs[] = {
	[SETTING_VALUE] = "set", [SETTING_REMOVAL] = "unset", [SETTING_NEW_SERVICE] = "declare"};

static void add_member_action(struct strbuf *sb, const struct model *m, enum verb verb,
                              const struct replica_edit *edit)
{
	struct action action = action_on(verb, verb == VERB_ADD ? edit->to : edit->from, NO_PLACE);

	action.service = model_service_of(m, edit->shard);
	action.shard = edit->shard;
	if (verb == VERB_ADD)
		action.role = edit->role;
	sb_add_action(sb, m, &action);
}

static void add_setting_words(struct strbuf *sb, const struct model *m,
                              const struct setting_edit *s)
{
	const char *const words[] = {str_text(m->strings, m->services[s->service].name), s->key,
	                             s->value, s->replaces};

	sb_add(sb, *s->replaces ? "rename" : setting_verbs[s->kind]);
	ARRAY_EACH(word, words, COUNT_OF(words) - !*s->replaces) {
		sb_addc(sb, ' ');
		if (**word)
			sb_add_word(sb, *word);
		else
			sb_add(sb, "''");
	}
}

/* Returns whether the domain that an edit leaves may have another replica of the shard. */
static bool may_have_twin(const struct model *m, const struct edit_log *log,
                          const struct replica_edit *edit)
{
	VEC_EACH(other, &log->all)
		if (other != edit && other->shard == edit->shard && other->from == edit->from)
			return true;
	return shard_has_place(m, edit->shard, edit->from);
}

/* `next` is the following edit of the group, or NULL. */
static void add_edit_actions(struct strbuf *sb, const struct model *m, const struct edit_log *log,
                             const struct replica_edit *edit, const struct replica_edit *next)
{
	if (edit->to != NO_DOMAIN) {
		add_member_action(sb, m, VERB_ADD, edit);
		sb_add(sb, edit->role == ROLES ? " (default)" : "");
	}
	if (edit->from == NO_DOMAIN) {
		sb_add(sb, next && next->to == NO_DOMAIN ? " (new)" : "");
		return;
	}
	sb_add(sb, edit->to != NO_DOMAIN ? " and " : "");
	add_member_action(sb, m, VERB_REMOVE, edit);
	if (edit->replica != ANY_REPLICA && may_have_twin(m, log, edit))
		sb_addf(sb, " (%u)", edit->replica);
}

void sb_add_edit_group(struct strbuf *sb, const struct model *m, const struct edit_log *log,
                       size_t group)
{
	const struct model_change change = edit_log_change(log, group, group + 1);

	if (log->groups.at[group].is_fix)
		sb_add(sb, "planned ");
	const size_t start = sb->len;

	ARRAY_EACH(setting, change.settings, change.nsettings) {
		if (sb->len > start)
			sb_add(sb, " and ");
		add_setting_words(sb, m, setting);
	}
	ARRAY_EACH(edit, change.edits, change.nedits) {
		if (sb->len > start)
			sb_add(sb, " and ");
		add_edit_actions(sb, m, log, edit,
		                 edit + 1 < change.edits + change.nedits ? edit + 1 : NULL);
	}
}

void sb_add_edit_actions(struct strbuf *sb, const struct model *m, const struct edit_log *log)
{
	for (size_t group = 0; group < log->made; group++) {
		if (group)
			sb_add(sb, " then ");
		sb_add_edit_group(sb, m, log, group);
	}
}

/* Returns NO_SHARD unless the action is about a member of one shard. */
static uint32_t edited_shard(const struct model *m, const struct action *a)
{
	if (!action_changes_members(a) || action_restores_elsewhere(a) || a->place >= m->ndomains)
		return NO_SHARD;
	const struct service *sv = &m->services[a->service];

	return sv->nshards == 1 ? sv->first_shard : a->shard;
}

struct edit_reader {
	const struct model *m;
	word_list words;
	size_t at;
	struct arena arena;
	const char *problem;
	bool begins_move; /* the last action is an `add` that a `remove` would complete */
};

static bool is_word_at(const struct edit_reader *r, size_t at, const char *word)
{
	return at < r->words.len && !strcmp(r->words.at[at], word);
}

static bool is_setting_at(const struct edit_reader *r, size_t at)
{
	ARRAY_EACH(verb, setting_verbs, COUNT_OF(setting_verbs))
		if (is_word_at(r, at, *verb))
			return true;
	return is_word_at(r, at, "rename");
}

static bool read_setting(struct edit_reader *r, setting_edits *ret)
{
	const bool renames = is_word_at(r, r->at, "rename");
	const char *const *word = r->words.at + r->at;
	struct setting_edit setting;

	r->at += renames ? 5 : 4;
	r->problem = "a setting must name a service, a key and a value";
	if (r->at > r->words.len)
		return false;
	const uint32_t service = service_named(r->m, word[1], strlen(word[1]));
	if (service >= model_count_own_services(r->m) ||
	    !setting_edit_of(service, word[2], word[3], renames ? word[4] : NULL, &setting))
		return false;
	while (!renames && strcmp(word[0], setting_verbs[setting.kind]) != 0)
		setting.kind++;
	vec_push(ret, setting);
	r->at += is_word_at(r, r->at, "and");
	return true;
}

static bool is_end_of_group(const struct edit_reader *r, size_t at)
{
	if (!is_word_at(r, at, "then"))
		return at >= r->words.len;
	at += is_word_at(r, at + 1, "planned");
	return is_setting_at(r, at + 1) || is_word_at(r, at + 1, "add") ||
	       is_word_at(r, at + 1, "remove");
}

struct edit_remarks {
	bool has_default_role, is_new;
	uint32_t replica;
};

/* Reads the remarks at the end of `n` words, and returns how many words come before them. */
static size_t read_remarks(const char *const *words, size_t n, struct edit_remarks *ret)
{
	enum { WORDS_OF_ACTION = 3 };

	*ret = (struct edit_remarks){.replica = ANY_REPLICA};
	for (; n > WORDS_OF_ACTION && *words[n - 1] == '('; n--) {
		const char *word = words[n - 1];

		if (!strcmp(word, "(default)") || !strcmp(word, "(null)"))
			ret->has_default_role = true;
		else if (!strcmp(word, "(new)"))
			ret->is_new = true;
		else
			ret->replica = (uint32_t)strtoul(word + 1, NULL, 10);
	}
	return n;
}

/* Adds an edit, or completes the last one. Returns false if the action isn't about one member. */
static bool add_edit_of_action(struct edit_reader *r, const struct action *a,
                               const struct edit_remarks *remarks, edit_list *ret)
{
	const uint32_t shard = edited_shard(r->m, a);
	struct replica_edit *last = ret->len ? &ret->at[ret->len - 1] : NULL;

	if (shard == NO_SHARD)
		return false;
	if (a->verb == VERB_ADD) {
		vec_push(ret, (struct replica_edit){shard, ANY_REPLICA, NO_DOMAIN, a->place,
		                                    remarks->has_default_role ? ROLES : a->role});
	} else if (last && r->begins_move && last->shard == shard) {
		last->from = a->place;
		last->replica = remarks->replica;
	} else {
		vec_push(ret, (struct replica_edit){shard, remarks->replica, a->place, NO_DOMAIN, ROLES});
	}
	r->begins_move = a->verb == VERB_ADD && !remarks->is_new;
	return true;
}

/* Reads an action with its remarks, and the "and" after it. */
static bool read_member_action(struct edit_reader *r, edit_list *ret)
{
	CLEANUP(vec_release) step_list steps = {0};
	const size_t first = r->at;
	struct edit_remarks remarks;
	size_t wrong;

	while (!is_end_of_group(r, r->at) && !is_word_at(r, r->at, "and"))
		r->at++;
	const size_t n = read_remarks(&r->words.at[first], r->at - first, &remarks);

	r->at += is_word_at(r, r->at, "and");
	if (!actions_parse_words(r->m, &r->words.at[first], n, &r->arena, &steps, &r->problem, &wrong))
		return false;
	r->problem = "an edit must name one shard and one domain";
	if (steps.len != 1)
		return false;
	ARRAY_EACH(a, steps.at->actions, steps.at->nactions)
		if (!add_edit_of_action(r, a, &remarks, ret))
			return false;
	return true;
}

static bool read_next_group(struct edit_reader *r, struct edit_log *log, size_t steps)
{
	CLEANUP(vec_release) setting_edits settings = {0};
	CLEANUP(vec_release) edit_list edits = {0};
	const bool is_fix = is_word_at(r, r->at, "planned");

	r->at += is_fix;
	while (is_setting_at(r, r->at))
		if (!read_setting(r, &settings))
			return false;
	while (!is_end_of_group(r, r->at))
		if (!read_member_action(r, &edits))
			return false;
	r->at++;
	edit_log_add_change(log, &(struct model_change){edits.at, edits.len, settings.at, settings.len},
	                    steps);
	log->groups.at[log->made - 1].is_fix = is_fix;
	return true;
}

bool edit_log_parse(struct edit_log *log, const struct model *m, const char *text, size_t steps,
                    struct strbuf *why)
{
	struct edit_reader r = {.m = m, .problem = "a quote isn't closed"};
	bool ok = split_action_words(text, &r.arena, &r.words);

	while (ok && r.at < r.words.len)
		ok = read_next_group(&r, log, steps);
	if (!ok)
		sb_add(why, r.problem);
	vec_free(&r.words);
	arena_release(&r.arena);
	return ok;
}
