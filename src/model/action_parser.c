/* action_parser - parses actions and steps, and explains mistakes in them */
#include <stdarg.h>
#include <string.h>

#include "base/ascii.h"
#include "base/did_you_mean.h"
#include "base/mem.h"
#include "base/prose.h"
#include "base/ranges.h"
#include "base/table.h"
#include "base/text.h"
#include "model/actions_p.h"
#include "model/machine_names.h"
#include "model/name_parts.h"
#include "model/names.h"
#include "model/scenario.h"
#include "model/topology.h"

bool split_action_words(const char *text, struct arena *arena, word_list *ret)
{
	CLEANUP(sb_release) struct strbuf word = {0};

	for (; *(text += strspn(text, word_separators)); sb_clear(&word)) {
		if (!sb_add_word_of(&word, &text))
			return false;
		vec_push(ret, arena_strndup(arena, sb_text(&word), word.len));
	}
	return true;
}

/* ---- parser ---- */

struct parser {
	const struct model *m;
	const char *const *words;
	size_t nwords, at;
	VEC(struct action) actions; /* of the current step */
	struct arena *arena;
	bool single_step; /* the text is from sb_add_step(), which names no scenarios */
	uint64_t expanded; /* number of names that ranges have expanded to */
	const char *why;
};

/* ---- error messages ---- */

/* Stores an error message. Returns false, so that the parser can return the call. */
static bool complain(struct parser *p, struct strbuf *sb)
{
	p->why = sb_to_arena(sb, p->arena);
	return false;
}

__attribute__((format(printf, 3, 4)))
static bool complain_of(struct parser *p, const char *word, const char *fmt, ...)
{
	struct strbuf sb = {0};
	va_list ap;

	sb_add_quoted(&sb, word, strlen(word));
	va_start(ap, fmt);
	sb_vaddf(&sb, fmt, ap);
	va_end(ap);
	return complain(p, &sb);
}

/* Returns the action that people mean by another word, or VERBS. */
static enum verb verb_meant_by(const char *word)
{
	static const struct {
		const char *word;
		enum verb verb;
	} usual[] = {
		{"crash", VERB_KILL},
		{"down", VERB_KILL},
		{"fail", VERB_KILL},
		{"lose", VERB_KILL},
		{"poweroff", VERB_KILL},
		{"reboot", VERB_DRAIN},
		{"restart", VERB_DRAIN},
		{"shutdown", VERB_DRAIN},
		{"upgrade", VERB_DRAIN},
		{"recover", VERB_HEAL},
		{"start", VERB_HEAL},
		{"up", VERB_HEAL},
		{"partition", VERB_ISOLATE},
		{"leave", VERB_REMOVE},
		{"force-leave", VERB_REMOVE},
		{"decommission", VERB_REMOVE},
		/* as in the steps of a recovery plan */
		{"lower", VERB_ACCEPT},
		{"make", VERB_ACCEPT},
		{"force", VERB_ACCEPT},
		{"redeploy", VERB_ADD},
	};

	for (size_t i = 0; i < COUNT_OF(usual); i++)
		if (!ascii_casecmp(usual[i].word, word))
			return usual[i].verb;
	return VERBS;
}

static bool names_place(const struct parser *p, const char *word)
{
	place_id unused;

	return place_resolve(p->m, word, strlen(word), &unused, NULL, 0, NULL) == RESOLVE_OK;
}

/* Returns whether the two words after the current one name places. */
static bool has_two_places_after(const struct parser *p)
{
	return p->at + 2 < p->nwords && names_place(p, p->words[p->at + 1]) &&
	       names_place(p, p->words[p->at + 2]);
}

static bool is_word_for_switchover(const char *word)
{
	static const char *const words[] = {"switchover", "switch-over", "handover", "failover"};

	ARRAY_EACH(known, words, COUNT_OF(words))
		if (!ascii_casecmp(*known, word))
			return true;
	return false;
}

static bool complain_of_verb(struct parser *p, const char *word)
{
	struct did_you_mean s = did_you_mean_begin(word);
	struct strbuf sb = {0};

	sb_add_quoted(&sb, word, strlen(word));
	for (enum verb v = 0; v < VERBS; v++)
		did_you_mean_offer(&s, verb_names[v]);
	for (uint32_t i = 0; i < p->m->nscenarios; i++)
		did_you_mean_offer(&s, p->m->scenarios[i].name);
	bool close = s.best;
	enum verb meant = verb_meant_by(word);

	if (meant == VERB_ISOLATE && has_two_places_after(p))
		meant = VERB_CUT;
	sb_add(&sb, " is not a valid action");
	if (!close && is_word_for_switchover(word)) {
		sb_add(&sb, "; for a planned switchover, write 'drain PRIMARY and promote SERVICE'");
		return complain(p, &sb);
	}
	if (meant < VERBS) {
		sb_addf(&sb, "; did you mean '%s'?", verb_names[meant]);
		return complain(p, &sb);
	}
	sb_add(&sb, close ? "" : ": ");
	sb_add_suggestion(&sb, &s);
	if (!close)
		sb_add_list(&sb, verb_names, VERBS, "or");
	return complain(p, &sb);
}

/* ---- operands ---- */

static void add_current_name(struct strbuf *sb, const struct model *m, const char *name, size_t len)
{
	ARRAY_EACH(n, m->former_names, m->nformer_names)
		if (strlen(n->former) == len && !memcmp(n->former, name, len)) {
			sb_add(sb, n->current);
			return;
		}
	sb_addn(sb, name, len);
}

/* Returns a path in which each former name is replaced by the current one. */
static const char *with_current_names(const struct parser *p, const char *word)
{
	struct strbuf path = {0};

	while (*word) {
		size_t len = strcspn(word, "/"), slash = word[len] == '/';

		add_current_name(&path, p->m, word, len);
		sb_addn(&path, "/", slash);
		word += len + slash;
	}
	return sb_to_arena(&path, p->arena);
}

static bool find_renamed_place(const struct parser *p, const char *word, place_id *ret)
{
	const char *current = with_current_names(p, word);

	return place_resolve(p->m, current, strlen(current), ret, NULL, 0, NULL) == RESOLVE_OK;
}

static bool parse_place(struct parser *p, const char *word, place_id *ret)
{
	size_t len = strlen(word);
	enum resolve_result found = place_resolve(p->m, word, len, ret, NULL, 0, NULL);

	if (found == RESOLVE_OK)
		return true;
	if (found == RESOLVE_UNKNOWN &&
	    (find_renamed_place(p, word, ret) || model_find_other_name(p->m, word, ret)))
		return true;
	p->why = place_resolve_why(p->m, word, len, p->arena).message;
	if (found == RESOLVE_UNKNOWN) {
		const char *whole = TEXT(p->arena, sb_add_places_with_part, p->m, word);

		if (*whole)
			p->why = arena_printf(p->arena, "no domain is named %s; did you mean %s?",
			                      TEXT(p->arena, sb_add_quoted, word, len), whole);
	}
	if (found == RESOLVE_UNKNOWN && verb_named(word) < VERBS)
		p->why = arena_printf(p->arena, "unknown domain '%s'; did you forget 'and' before it?",
		                      word);
	else if (found == RESOLVE_UNKNOWN && strcspn(word, ",") + 1 < len)
		p->why = arena_printf(p->arena, "no domain is named '%s'; separate names with spaces", word);
	return false;
}

static bool complain_of_service(struct parser *p, const char *word, size_t len)
{
	char *wanted = arena_strndup(p->arena, word, len);
	struct did_you_mean s = did_you_mean_begin(wanted);
	struct strbuf sb = {0};

	for (uint32_t i = 0; i < p->m->nservices; i++)
		if (!service_is_part(&p->m->services[i]))
			did_you_mean_offer(&s, str_text(p->m->strings, p->m->services[i].name));
	sb_add(&sb, "no service is named ");
	sb_add_quoted(&sb, word, len);
	sb_add_suggestion(&sb, &s);
	if (!s.best && verb_named(wanted) < VERBS)
		sb_add(&sb, "; did you forget 'and' before it?");
	return complain(p, &sb);
}

/*
 * Parses SERVICE or SERVICE/SHARD. SERVICE/ is a service whose name is also a word of the grammar.
 */
static bool parse_service(struct parser *p, const char *word, struct action *ret)
{
	size_t len = strcspn(word, "/");
	/* imported files stop thousands of shards in one step, in the order of the file */
	uint32_t last = p->actions.len ? p->actions.at[p->actions.len - 1].shard : NO_SHARD;

	if (find_service_or_shard(p->m, word, last, &ret->service, &ret->shard))
		return true;
	if (ret->service == NO_SERVICE &&
	    find_service_or_shard(p->m, with_current_names(p, word), last, &ret->service, &ret->shard))
		return true;
	if (ret->service == NO_SERVICE)
		return complain_of_service(p, word, len);
	uint32_t service = ret->service;
	const char *name = word + len + 1;
	const struct service *s = &p->m->services[service];
	const char *service_name = str_text(p->m->strings, s->name);
	struct did_you_mean close = did_you_mean_begin(name);
	struct strbuf sb = {0};

	for (uint32_t shard = s->first_shard; shard < s->first_shard + s->nshards; shard++)
		did_you_mean_offer(&close, str_text(p->m->strings, p->m->shards[shard].name));
	sb_add(&sb, "service ");
	sb_add_quoted(&sb, service_name, strlen(service_name));
	sb_add(&sb, " has no shard named ");
	sb_add_quoted(&sb, name, strlen(name));
	sb_add_suggestion(&sb, &close);
	return complain(p, &sb);
}

static bool is_inside_any(const struct model *m, domain_id d, const struct table *outer)
{
	while (table_first(outer, d) == TABLE_END) {
		if (d == ROOT)
			return false;
		d = m->domains[d].parent;
	}
	return true;
}

/* Returns whether each member of `inner` is inside a member of `outer`. */
static bool place_inside(const struct model *m, place_id inner, place_id outer)
{
	uint32_t ninner, nouter, i = 0;
	const domain_id *inners = place_listed_domains(m, &inner, &ninner),
					*outers = place_listed_domains(m, &outer, &nouter);
	CLEANUP(table_release) struct table outer_set = {0};

	for (uint32_t j = 0; j < nouter; j++)
		table_find_or_add(&outer_set, outers[j], 0);
	while (i < ninner && is_inside_any(m, inners[i], &outer_set))
		i++;
	return i == ninner;
}

static bool add_nesting_fault(struct strbuf *sb, const struct model *m, enum verb verb, place_id a,
                              place_id b)
{
	bool first = place_inside(m, a, b);
	place_id inner = first ? a : b, outer = first ? b : a;
	CLEANUP(sb_release) struct strbuf path = {0};

	if (!first && !place_inside(m, b, a))
		return false;
	sb_addf(sb, "'%s' takes two domains apart, and ", verb_names[verb]);
	sb_add_path(&path, m, inner);
	sb_add_quoted(sb, sb_text(&path), path.len);
	sb_clear(&path);
	sb_add_path(&path, m, outer);
	sb_add(sb, inner == outer ? " is one with " : " lies inside ");
	sb_add_quoted(sb, sb_text(&path), path.len);
	return true;
}

bool sb_add_pair_fault(struct strbuf *sb, const struct model *m, enum verb verb, place_id a,
                       place_id b)
{
	const place_id place = place_is_external(m, a) ? a : b;

	if (!place_is_external(m, place))
		return add_nesting_fault(sb, m, verb, a, b);
	const char *name = str_text(m->strings, m->shared[place - m->ndomains].name);

	sb_add_quoted(sb, name, strlen(name));
	sb_addf(sb, " is external, so it is up or down for all domains; use '%s' with only its name",
	        verb_names[verb == VERB_JOIN ? VERB_HEAL : VERB_KILL]);
	return true;
}

/* ---- members ---- */

static bool parse_role(struct parser *p, uint8_t *ret)
{
	const char *word = p->words[p->at], *names[ROLES];
	struct did_you_mean close = did_you_mean_begin(word);
	struct strbuf sb = {0};

	for (uint8_t role = 0; role < ROLES; role++) {
		names[role] = role_info[role].name;
		*ret = role;
		if (!strcmp(names[role], word))
			return true;
		did_you_mean_offer(&close, names[role]);
	}
	if (verb_named(word) < VERBS)
		return complain_of(p, word, " is not a role; did you forget 'and' before it?");
	sb_add_quoted(&sb, word, strlen(word));
	sb_add(&sb, close.best ? " is not a role" : " is not a role: ");
	sb_add_suggestion(&sb, &close);
	if (!close.best)
		sb_add_list(&sb, names, ROLES, "or");
	return complain(p, &sb);
}

/*
 * Checks that the domain is valid for a member, as in a file: it must be in the topology, and not
 * above the levels in the service's quorum expressions.
 */
static bool check_member(struct parser *p, const struct action *a)
{
	const struct model *m = p->m;

	if (a->place >= m->ndomains)
		return complain_of(p, p->words[p->at], " is a shared domain; members are on domains of the topology");
	if (a->verb != VERB_ADD && a->verb != VERB_RESTORE)
		return true;
	unsigned deepest =
		highest_member_level(m, a->service, a->role == USUAL_ROLE ? ROLE_VOTER : a->role);
	if (m->domains[a->place].level >= deepest)
		return true;
	return complain_of(p, p->words[p->at], " is above the level '%s' that the service counts by",
	                   level_label(m, deepest));
}

/* ---- slow ---- */

static const char not_a_slow_time[] = "is not a time of whole milliseconds, up to 1h";

static bool is_slow_time(duration time)
{
	return time % 1000 == 0 && time <= (duration)MAX_LATE_MS * 1000;
}

bool slow_time_parse(const char *text, uint32_t *ret_ms, bool *ret_disk, const char **ret_why)
{
	CLEANUP(arena_release) struct arena arena = {0};
	CLEANUP(vec_release) word_list words = {0};
	duration time;
	bool split = split_action_words(text, &arena, &words) && words.len &&
	             (words.len == 1 || (words.len == 2 && !strcmp(words.at[1], disk_word)));
	const char *why = !split ? "is not a time such as 200ms or '200ms disk'" :
	                  !duration_parse(words.at[0], &time, ret_why) ? "is not a time such as 200ms" :
	                  !is_slow_time(time) ? not_a_slow_time : NULL;

	if (why) {
		*ret_why = why;
		return false;
	}
	*ret_ms = (uint32_t)(time / 1000);
	*ret_disk = words.len == 2 && time;
	return true;
}

static bool complain_of_missing_time(struct parser *p, size_t noperands)
{
	CLEANUP(sb_release) struct strbuf example = {0};

	for (size_t i = 1; i < noperands; i++) {
		const char *word = p->words[p->at + i];

		if (verb_named(word) == VERBS || names_place(p, word))
			continue;
		p->at += i;
		return complain_of(p, word,
		                   " is an extra argument to 'slow'; did you forget 'and' before it?");
	}
	if (noperands)
		sb_add_word(&example, p->words[p->at]);
	else
		sb_add(&example, "n1");
	p->why = arena_printf(p->arena, "slow needs a time: slow %s 200ms", sb_text(&example));
	p->at--;
	return false;
}

/*
 * Parses the time at the end of `slow a b 200ms disk`, and leaves the domains to be parsed as
 * operands. A domain can have the name of a time, or be called "disk".
 */
static bool parse_slow_time(struct parser *p, size_t *noperands, struct action *ret)
{
	const char *why;
	duration time;

	ret->disk = *noperands > 1 && !strcmp(p->words[p->at + *noperands - 1], disk_word) &&
	            duration_parse(p->words[p->at + *noperands - 2], &time, &why);
	*noperands -= ret->disk;
	if (!*noperands)
		return complain_of_missing_time(p, 0);
	const char *word = p->words[p->at + *noperands - 1];
	if (!duration_parse(word, &time, &why)) {
		if (*word < '0' || *word > '9' || names_place(p, word))
			return complain_of_missing_time(p, *noperands);
		p->at += *noperands - 1;
		return complain_of(p, word, " is not a time such as 200ms: %s", why);
	}
	if (!is_slow_time(time)) {
		p->at += *noperands - 1;
		return complain_of(p, word, " %s", not_a_slow_time);
	}
	if (!--*noperands) {
		p->why = arena_printf(p->arena, "slow needs a domain: slow n1 %s", word);
		p->at--;
		return false;
	}
	ret->late_ms = (uint32_t)(time / 1000);
	ret->disk = ret->disk && time; /* "0 disk" is the same as "0" */
	return true;
}

/* ---- actions and steps ---- */

/* Parses the current word as operand number `n` of the action. */
static bool parse_operand(struct parser *p, size_t n, struct action *a)
{
	const char *word = p->words[p->at];
	enum operand operand = operand_at(a->verb, n);

	if (operand == OPERAND_SERVICE)
		return parse_service(p, word, a);
	if (operand == OPERAND_ROLE)
		return parse_role(p, &a->role);
	return parse_place(p, word, a->place == NO_PLACE ? &a->place : &a->other);
}

/* Returns whether the current word is meant as a range of domains, such as "n(1..3)". */
static bool is_at_range(const struct parser *p, enum verb verb, size_t n)
{
	const char *word = p->words[p->at];

	return operand_at(verb, n) != OPERAND_SERVICE && strchr(word, '(') && strstr(word, "..") &&
	       !names_place(p, word);
}

/* Adds an action for each domain of the range in the current word. */
static bool parse_range(struct parser *p, struct action a)
{
	const char *word = p->words[p->at], *why;
	CLEANUP(sb_release) struct strbuf name = {0};
	struct range range;

	if (!range_parse(&range, word, strlen(word), &why))
		return complain_of(p, word, ": %s", why);
	p->expanded += range.count;
	if (p->expanded > MAX_DOMAINS)
		return complain_of(p, word, ": the ranges expand to more than %u names", MAX_DOMAINS);
	for (uint64_t i = 0; i < range.count; i++) {
		range_name(&range, i, &name);
		if (!parse_place(p, sb_text(&name), &a.place))
			return false;
		vec_push(&p->actions, a);
	}
	return true;
}

/* Adds an action for the current word, which is operand number `n`. */
static bool parse_single_operand(struct parser *p, struct action a, size_t n)
{
	if (!parse_operand(p, n, &a))
		return false;
	vec_push(&p->actions, a);
	return true;
}

/* Adds an action for each operand, as in "kill a b". `empty` is the action without an operand. */
static bool parse_each_operand(struct parser *p, struct action empty, size_t noperands)
{
	for (size_t i = 0; i < noperands; i++, p->at++) {
		bool ok = is_at_range(p, empty.verb, i) ? parse_range(p, empty) :
		                                          parse_single_operand(p, empty, i);

		if (!ok)
			return false;
	}
	return true;
}

/* Adds one action with all operands, as in "cut a b". */
static bool parse_all_operands(struct parser *p, struct action a, size_t noperands)
{
	struct strbuf fault = {0};
	size_t first = p->at;

	for (size_t i = 0; i < noperands; i++, p->at++)
		if (!parse_operand(p, i, &a))
			return false;
	p->at = first + 1; /* the second operand can be wrong for the first one */
	if (a.other != NO_PLACE && sb_add_pair_fault(&fault, p->m, a.verb, a.place, a.other))
		return complain(p, &fault);
	if (a.verb == VERB_ADD && noperands == 2)
		a.role = role_without_name(p->m, a.service);
	if (a.service != NO_SERVICE && a.place != NO_PLACE && !check_member(p, &a))
		return false;
	vec_push(&p->actions, a);
	return true;
}

/* Returns whether the operands are "SERVICE on DOMAIN...". A service can be named "on", too. */
static bool is_at_destinations(const struct parser *p, size_t noperands)
{
	uint32_t service, shard;

	if (noperands < 2 || strcmp(p->words[p->at + 1], on_word) != 0)
		return false;
	ARRAY_EACH(word, p->words + p->at + 1, noperands - 1)
		if (!find_service_or_shard(p->m, *word, 0, &service, &shard))
			return true;
	return false;
}

/* Adds an action for each domain of "restore db on n1 n2" or "promote db on n1". */
static bool parse_destinations(struct parser *p, struct action a, size_t end)
{
	if (!parse_service(p, p->words[p->at], &a))
		return false;
	p->at++;
	if (p->at + 1 == end)
		return complain_of(p, on_word,
		                   a.verb == VERB_RESTORE ? " takes the domains to restore the backup on" :
		                                            " takes the replica to promote");
	for (p->at++; p->at < end; p->at++) {
		if (!parse_place(p, p->words[p->at], &a.place) || !check_member(p, &a))
			return false;
		vec_push(&p->actions, a);
	}
	return true;
}

/* Parses the operands of an action, or of one action for each of them. */
static bool parse_operands(struct parser *p, enum verb verb, size_t noperands)
{
	struct action empty = action_on(verb, NO_PLACE, NO_PLACE);
	size_t end = p->at + noperands;

	if ((verb == VERB_RESTORE || verb == VERB_ACCEPT) && is_at_destinations(p, noperands))
		return parse_destinations(p, empty, end);
	if (verb == VERB_SLOW && !parse_slow_time(p, &noperands, &empty))
		return false;
	bool ok = verb_forms[verb].each && noperands ? parse_each_operand(p, empty, noperands) :
	                                               parse_all_operands(p, empty, noperands);
	if (ok)
		p->at = end;
	return ok;
}

/* Reports the first operand too many. The current word is the first operand. */
static bool complain_of_extra_word(struct parser *p, enum verb verb)
{
	size_t most = verb_forms[verb].most;

	p->at += most;
	/* "add SERVICE DOMAIN kill DOMAIN": the extra word is `kill` */
	if (operand_at(verb, most - 1) == OPERAND_ROLE && verb_named(p->words[p->at - 1]) < VERBS)
		p->at--;
	const char *word = p->words[p->at];
	if (verb_named(word) < VERBS)
		return complain_of(p, word,
		                   " is an extra argument to '%s'; did you forget 'and' before it?",
		                   verb_names[verb]);
	return complain_of(p, word, " is one too many: '%s' takes %s", verb_names[verb],
	                   verb_forms[verb].takes);
}

/* Returns the verb of the last action, if the current word is one more domain for it, or VERBS. */
static enum verb continued_verb(const struct parser *p)
{
	const enum verb verb = p->actions.len ? p->actions.at[p->actions.len - 1].verb : VERBS;
	const bool takes_list = verb == VERB_KILL || verb == VERB_DRAIN || verb == VERB_HEAL ||
	                        verb == VERB_REPLACE || verb == VERB_ISOLATE;

	return takes_list && names_place(p, p->words[p->at]) ? verb : VERBS;
}

static bool parse_action(struct parser *p)
{
	size_t noperands = 0;

	if (p->at == p->nwords || is_connective(p->words[p->at])) {
		bool after = p->at > 0;
		p->why = arena_printf(p->arena, "an action is missing %s '%s'", after ? "after" : "before",
		                      p->words[after ? p->at - 1 : 0]);
		p->at -= after;
		return false;
	}
	enum verb verb = verb_beginning_with(p->words[p->at]);
	if (verb < VERBS)
		p->at++;
	else if ((verb = continued_verb(p)) == VERBS)
		return complain_of_verb(p, p->words[p->at]);
	const struct verb_form *form = &verb_forms[verb];
	while (p->at + noperands < p->nwords && !is_connective(p->words[p->at + noperands]))
		noperands++;
	if (noperands < form->least && verb != VERB_SLOW)
		return complain_of(p, p->words[--p->at], " takes %s", verb_forms[verb].takes);
	if (noperands > form->most)
		return complain_of_extra_word(p, verb);
	const bool is_promote = !strcmp(p->words[p->at - 1], promote_word);
	const size_t first = p->actions.len;
	const bool ok = parse_operands(p, verb, noperands);

	for (size_t i = first; i < p->actions.len; i++) {
		p->actions.at[i] = action_in_effect(p->m, p->actions.at[i]);
		p->actions.at[i].is_promote = is_promote;
	}
	return ok;
}

/*
 * Returns the scenario that the next word names, or NULL. Words of the grammar are never scenarios,
 * except for actions that older files don't know, without their operands. `repair` has no operands,
 * but it does nothing at the beginning, so only there it can be a scenario.
 */
static const struct scenario *next_scenario(const struct parser *p)
{
	const char *word = p->at < p->nwords ? p->words[p->at] : "";
	enum verb verb = verb_named(word);
	bool alone = p->at + 1 >= p->nwords || is_connective(p->words[p->at + 1]);
	bool late = verb > VERB_REMOVE && verb < VERBS && (!p->at || verb_forms[verb].least);

	if (!alone && !strcmp(word, promote_word))
		return NULL;
	if (p->single_step || is_connective(word) || (verb < VERBS && !(late && alone)))
		return NULL;
	return scenario_named(p->m, word);
}

/* Parses the next step, or the steps of a scenario. */
static bool parse_step(struct parser *p, step_list *ret)
{
	const struct scenario *scenario = next_scenario(p);

	if (scenario) {
		p->at++;
		if (p->at < p->nwords && strcmp(p->words[p->at], then_word) != 0)
			return complain_of(p, scenario->name, " is a scenario: continue with 'then'");
		for (uint32_t i = 0; i < scenario->nsteps; i++)
			vec_push(ret, scenario->steps[i]);
		return true;
	}
	vec_clear(&p->actions);
	for (; parse_action(p); p->at++) {
		if (p->at < p->nwords && !strcmp(p->words[p->at], and_word))
			continue;
		vec_push(ret, (struct step){ARENA_COPY(p->arena, &p->actions), (uint32_t)p->actions.len});
		return true;
	}
	return false;
}

static bool parse_words(struct parser *p, step_list *ret, const char **ret_why, size_t *ret_word)
{
	size_t before = ret->len;
	bool ok = !p->nwords || parse_step(p, ret);

	while (ok && p->at < p->nwords) {
		p->at++; /* only `then` can end a step here */
		ok = parse_step(p, ret);
	}
	vec_free(&p->actions);
	if (ok)
		return true;
	ret->len = before;
	*ret_why = p->why;
	if (ret_word)
		*ret_word = p->at;
	return false;
}

bool actions_parse_words(const struct model *m, const char *const *words, size_t nwords,
                         struct arena *arena, step_list *ret, const char **ret_why,
                         size_t *ret_word)
{
	struct parser p = {.m = m, .words = words, .nwords = nwords, .arena = arena};

	return parse_words(&p, ret, ret_why, ret_word);
}

/* ---- texts ---- */

static bool parse_text(struct parser p, const char *text, step_list *ret, const char **ret_why)
{
	CLEANUP(vec_release) word_list words = {0};

	if (!split_action_words(text, p.arena, &words)) {
		*ret_why = "unclosed quote";
		return false;
	}
	p.words = words.at;
	p.nwords = words.len;
	return parse_words(&p, ret, ret_why, NULL);
}

bool actions_parse_text(const struct model *m, const char *text, struct arena *arena,
                        step_list *ret, const char **ret_why)
{
	return parse_text((struct parser){.m = m, .arena = arena}, text, ret, ret_why);
}

bool actions_parse_step(const struct model *m, const char *text, struct arena *arena,
                        step_list *ret, const char **ret_why)
{
	return parse_text((struct parser){.m = m, .arena = arena, .single_step = true}, text, ret,
	                  ret_why);
}
