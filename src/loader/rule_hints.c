/*
 * rule_hints - says what to write instead of an attempt at an anti-affinity rule
 *
 * It looks for levels, services and numbers among the words of the attempt, whatever its shape. The
 * result is only a hint: the file is refused either way.
 */
#include "base/ascii.h"
#include "base/prose.h"
#include "loader/hints_p.h"
#include "loader/loader_p.h"
#include "loader/references_p.h"
#include "loader/rule_attempts_p.h"
#include "loader/values_p.h"
#include "model/level_names.h"
#include "model/names.h"

enum { MAX_LISTED = 8 }; /* levels or services of a term */

/* One rule of an attempt, such as an item of topologySpreadConstraints. */
struct meant_term {
	uint8_t levels[MAX_LISTED];
	const char *amounts[MAX_LISTED]; /* "2" or "even" for each level, or NULL for `amount` */
	const char *amount;              /* NULL for 1 */
	uint32_t others[MAX_LISTED];
	uint32_t nlevels, nothers;
	bool selects_own;
};

struct meant_apart {
	uint32_t other;
	uint8_t level;
};

struct translation {
	struct loader *l;
	const struct model *m;
	const struct rule_attempt *attempt;
	uint32_t service; /* the one that gets the rule, or NO_SERVICE */
	struct meant_term term;
	const char *amounts[LEVEL_SHARED + 1]; /* by level, for its own replicas; NULL: no rule */
	const char *level_words[LEVEL_SHARED + 1]; /* the attempt's own names for levels, or NULL */
	VEC(struct meant_apart) apart;
	bool is_foreign;     /* it has words from other tools, and isn't just a typo */
	bool is_in_affinity; /* the current words are about what it runs with, and are left out */
	bool is_soft, is_inexact, is_off, attracts, repels, lacks_level, has_unknown_pods;
};

/* ---- levels ---- */

static uint8_t lowest_named_level(const struct model *m)
{
	const uint32_t named = count_named_levels(m);

	return (uint8_t)(m->ndomains > 1 ? MIN(named, (uint32_t)model_lowest_level(m)) : named);
}

static uint8_t level_of_word(const struct model *m, const char *word, size_t len)
{
	const unsigned level = level_meant(m, word, len);

	if (level > count_named_levels(m))
		return 0;
	if (level || len != strlen("hostname") || ascii_ncasecmp(word, "hostname", len))
		return (uint8_t)level;
	const unsigned machines = levels_of_machines(m).machine;

	return machines && m->level_count[machines] ? (uint8_t)machines : lowest_named_level(m);
}

/* Returns the length of the first part of "maxPerRack" or "kubernetes.io/hostname". */
static size_t part_length(const char *text)
{
	size_t n = 1;

	while (ascii_is_alnum(*text) && ascii_is_alnum(text[n]) &&
	       !(ascii_is_lower(text[n - 1]) && ascii_is_upper(text[n])))
		n++;
	return n;
}

static bool names_shared_domain(const struct model *m, const char *word)
{
	ARRAY_EACH(s, m->shared, m->nshared)
		if (!s->is_external && (!strcmp(str_text(m->strings, s->name), word) ||
		                        !strcmp(str_text(m->strings, s->kind), word)))
			return true;
	return HAS_PART(word, "^shared", "^power", "^feed", "^pdu");
}

static const char *name_of_level(const struct translation *t, uint8_t level)
{
	if (t->level_words[level])
		return t->level_words[level];
	return level_label(t->m, level);
}

static void add_level(struct meant_term *term, uint8_t level)
{
	if (level && term->nlevels < MAX_LISTED && !memchr(term->levels, level, term->nlevels))
		term->levels[term->nlevels++] = level;
}

/* Adds the levels that a word or its parts name. Returns whether there are any. */
static bool add_levels_in(const struct model *m, const char *word, struct meant_term *term)
{
	uint8_t level = level_of_word(m, word, strlen(word));
	bool names_any = false;

	if (!level && *word && names_shared_domain(m, word))
		level = LEVEL_SHARED;
	add_level(term, level);
	if (level || HAS_PART(word, "^pod", "^nodeaffinity", "^nodeselector", "^nodetaints"))
		return level != 0;
	for (; *word; word += part_length(word)) {
		level = level_of_word(m, word, part_length(word));
		add_level(term, level);
		names_any |= level != 0;
	}
	return names_any;
}

static bool names_level(const struct model *m, const char *word)
{
	return add_levels_in(m, word, &(struct meant_term){.nlevels = 0});
}

/* ---- the words of a term ---- */

/* Returns "2", "even" or "at least 2" if a value says how many, or else NULL. */
static const char *find_amount(struct loader *l, const struct rule_word *w)
{
	const char *digits = w->text + strcspn(w->text, "123456789");
	const int len = (int)strspn(digits, "0123456789");

	if (HAS_PART(w->key, "skew") || HAS_PART(w->text, "^even", "^balance"))
		return "even";
	if (!len || HAS_PART(w->key, "weight", "percent") ||
	    (digits > w->text && !strchr(" =<>:", digits[-1])))
		return NULL;
	const bool is_minimum = HAS_PART(w->key, "^min", "least") ||
	                        HAS_PART(w->text, "^min", "least") || strpbrk(w->text, ">+");

	return arena_printf(&l->arena, "%s%.*s", is_minimum ? "at least " : "", len, digits);
}

static void add_amount(struct translation *t, const struct rule_word *w)
{
	struct meant_term *term = &t->term;
	const char *amount = find_amount(t->l, w);

	if (!amount)
		return;
	t->is_inexact |= HAS_PART(w->key, "mindomains") ||
	                 (HAS_PART(w->key, "skew") && strcmp(w->text, "1") != 0);
	t->is_foreign |= strcmp(amount, w->text) != 0 || !strcmp(w->key, t->attempt->key.text);
	if (term->nlevels && !term->amounts[term->nlevels - 1])
		term->amounts[term->nlevels - 1] = amount;
	if (!term->amount && !names_level(t->m, w->key))
		term->amount = amount;
}

static void add_service(struct translation *t, uint32_t service)
{
	struct meant_term *term = &t->term;

	if (t->service == NO_SERVICE)
		t->service = service;
	else if (service == t->service)
		term->selects_own = true;
	else if (term->nothers < MAX_LISTED)
		term->others[term->nothers++] = service;
}

/* podAffinityTerm and nodeAffinityPolicy are also parts of rules that keep pods apart. */
static bool is_about_affinity(const char *word)
{
	return !HAS_PART(word, "affinityterm", "affinitypolicy") &&
	       HAS_PART(word, "^podaffinity", "^nodeaffinity", "^nodeselector", "^tolerations",
	                "^colocat", "^collocat");
}

static void note_intent(struct translation *t, const char *word)
{
	t->is_soft |= HAS_PART(word, "^prefer", "^soft", "scheduleanyway", "besteffort");
	t->attracts |= is_about_affinity(word);
	t->repels |= HAS_PART(word, "anti", "spread");
}

static bool is_foreign_word(const char *word)
{
	return HAS_PART(word, "^true", "^yes", "^enable", "^hard", "^strict", "^require", "^topology",
	                "^level", "^max", "^min", "^per", "^across", "^scope", "^service", "selector",
	                "affinity");
}

static bool is_label_name(const struct rule_word *w)
{
	return w->is_key ? HAS_PART(w->key, "labels", "selector") : !strcmp(w->key, "key");
}

/* Without a topology, the user's levels aren't known yet, and may not be the usual ones. */
static void keep_word_for_level(struct translation *t, const char *word)
{
	const size_t len = strlen(word);
	const unsigned level = level_meant(t->m, word, len);

	if (level && t->m->default_levels && t->m->ndomains == 1 && word[len - 1] != 's')
		t->level_words[level] = word;
}

static void read_word(struct translation *t, const struct rule_word *w)
{
	const bool is_level = level_named(t->m, w->text, strlen(w->text));
	const uint32_t service = find_loaded_service(t->l, w->text);

	if (HAS_PART(w->key, "surviv", "^tolerate", "^quorum") || !strcmp(w->key, "fail"))
		return; /* its levels and numbers are those of another requirement */
	if (w->is_key && !strcmp(w->key, "affinity"))
		t->is_in_affinity = is_about_affinity(w->text);
	if (service != NO_SERVICE && !t->is_in_affinity && !is_level && !is_label_name(w)) {
		add_service(t, service);
		t->is_foreign |= !w->is_key || strcmp(w->key, "apart_from") != 0;
		return;
	}
	if (!w->is_key && HAS_PART(w->key, "^app", "^values", "^component", "^name")) {
		t->has_unknown_pods |= *w->text && strcmp(w->key, "name") != 0;
		return;
	}
	note_intent(t, w->text);
	if (t->is_in_affinity)
		return;
	const bool has_level = add_levels_in(t->m, w->text, &t->term);

	keep_word_for_level(t, w->text);
	if (!w->is_key)
		add_amount(t, w);
	t->is_foreign |= is_foreign_word(w->text);
	t->is_foreign |= has_level && !level_meant(t->m, w->text, strlen(w->text)) &&
	                 strcmp(w->text, "shared") != 0;
}

/* A wider level includes the narrower ones. */
static void add_apart(struct translation *t, uint32_t other, uint8_t level)
{
	VEC_EACH(known, &t->apart)
		if (known->other == other) {
			known->level = MIN(known->level, level);
			return;
		}
	vec_push(&t->apart, (struct meant_apart){other, level});
}

static void end_term(struct translation *t)
{
	struct meant_term *term = &t->term;
	const char *usual = HAS_PART(t->attempt->key.text, "aware", "brokerrack") ? "even" : "1";

	if (!term->nlevels && (term->nothers || term->amount)) {
		add_level(term, lowest_named_level(t->m));
		t->lacks_level = true;
	}
	for (uint32_t i = 0; i < term->nlevels; i++) {
		const char *amount = term->amount ? term->amount : term->amounts[i];

		ARRAY_EACH(other, term->others, term->nothers)
			add_apart(t, *other, term->levels[i]);
		if (!term->nothers || term->selects_own)
			t->amounts[term->levels[i]] = amount ? amount : usual;
	}
	*term = (struct meant_term){.nlevels = 0};
}

static bool is_entry_of_service(const struct translation *t, const struct rule_word *w)
{
	return w->is_key && w->key == t->attempt->key.text &&
	       find_loaded_service(t->l, w->text) != NO_SERVICE;
}

/* Recognizes the words of an item such as {type: quorum, min: 2} in a list of rules. */
static bool is_in_other_rule(const struct rule_attempt *a, const struct rule_word *word)
{
	ARRAY_EACH(w, a->words, a->nwords)
		if (w->term == word->term && !w->is_key && HAS_PART(w->key, "^type", "^kind", "^rule") &&
		    HAS_PART(w->text, "quorum", "surviv"))
			return true;
	return false;
}

/* Of a block for several services, only the first rule is translated. */
static void read_attempt(struct translation *t)
{
	const struct rule_attempt *a = t->attempt;

	note_intent(t, a->key.text);
	t->is_off = a->nwords == 1 && HAS_PART(a->words->text, "^false", "^none", "^off", "^disable");
	if (!names_level(t->m, a->words->text))
		add_levels_in(t->m, a->key.text, &t->term);
	ARRAY_EACH(w, a->words, a->nwords) {
		if (w > a->words && (w->term != w[-1].term || is_entry_of_service(t, w))) {
			if (a->service == NO_SERVICE && t->service != NO_SERVICE && t->term.nlevels)
				break;
			end_term(t);
		}
		if (!is_in_other_rule(a, w))
			read_word(t, w);
	}
	end_term(t);
}

/* ---- the hint ---- */

static const char *name_of_service(const struct translation *t, uint32_t service)
{
	return shown(t->l, str_text(t->m->strings, t->l->services.at[service].name));
}

/* Adds "'anti_affinity: rack'", or nothing if the attempt has no rule for its own replicas. */
static void add_own_rule(struct strbuf *sb, const struct translation *t)
{
	const char *key = strcmp(t->attempt->key.text, "spread") ? "anti_affinity" : "spread";
	CLEANUP(sb_release) struct strbuf pairs = {0};
	unsigned n = 0;
	uint8_t last = 0;

	for (unsigned level = 1; level <= LEVEL_SHARED; level++) {
		if (!t->amounts[level])
			continue;
		last = (uint8_t)level;
		sb_addf(&pairs, "%s%s: %s", n++ ? ", " : "", name_of_level(t, last), t->amounts[level]);
	}
	if (n == 1 && !strcmp(t->amounts[last], "1"))
		sb_addf(sb, "'%s: %s'", key, name_of_level(t, last));
	else if (n)
		sb_addf(sb, "'%s: {%s}'", key, sb_text(&pairs));
}

static void add_apart_rule(struct strbuf *sb, const struct translation *t)
{
	sb_add(sb, sb->len ? " and 'apart_from: {" : "'apart_from: {");
	VEC_EACH(rule, &t->apart)
		sb_addf(sb, "%s%s: %s", rule > t->apart.at ? ", " : "", name_of_service(t, rule->other),
		        name_of_level(t, rule->level));
	sb_add(sb, "}'");
}

/* Returns the widest level of the rule for its own replicas, or 0. */
static uint8_t first_own_level(const struct translation *t)
{
	for (unsigned level = 1; level <= LEVEL_SHARED; level++)
		if (t->amounts[level])
			return (uint8_t)level;
	return 0;
}

static void hint_rules(struct translation *t, struct diag *d)
{
	CLEANUP(sb_release) struct strbuf rules = {0};

	if (!first_own_level(t) && !t->apart.len) {
		t->amounts[lowest_named_level(t->m)] = "1";
		t->lacks_level = true;
	}
	add_own_rule(&rules, t);
	if (t->apart.len)
		add_apart_rule(&rules, t);
	if (t->attempt->service != NO_SERVICE)
		add_hint(t->l, d, "write %s", sb_text(&rules));
	else if (t->service != NO_SERVICE)
		add_hint(t->l, d, "write %s in the service '%s'", sb_text(&rules),
		         name_of_service(t, t->service));
	else
		add_hint(t->l, d, "write %s in each service that needs it", sb_text(&rules));
}

/* Says what the hint has guessed or left out. */
static void explain_hint(const struct translation *t, struct diag *d)
{
	struct arena *arena = &t->l->errors.diags->arena;
	CLEANUP(vec_release) VEC(const char *) lines = {0};
	const bool may_mean_others = t->has_unknown_pods ||
	                             HAS_PART(t->attempt->key.text, "from", "with", "avoid");

	if (t->attempt->service == NO_SERVICE)
		vec_push(&lines, "each service has its own anti-affinity rules");
	if (t->lacks_level) {
		const char *levels = TEXT(arena, sb_add_list, t->m->levels, lowest_named_level(t->m), "or");

		vec_push(&lines, arena_printf(arena, "a rule names a level: %s", shown(t->l, levels)));
	}
	if (t->is_soft)
		vec_push(&lines, "there are no soft rules; to accept a violation, add its code in a "
		                 "comment such as '# faultline:ignore FL101 -- preferred'");
	if (t->is_inexact)
		vec_push(&lines,
		         "a level takes 'even', the most replicas in one domain, or 'at least N' domains");
	if (t->attracts)
		vec_push(&lines, "no key keeps replicas together, or on certain machines");
	vec_push(&lines, NULL);
	d->details = lines.len > 1 ? ARENA_COPY(arena, &lines) : NULL;
	if (may_mean_others && !t->apart.len)
		d->alternative = arena_printf(arena,
		                              "to keep it away from another service, write "
		                              "'apart_from: {SERVICE: %s}'",
		                              shown(t->l, name_of_level(t, first_own_level(t))));
}

/* Returns the error at the key, or the first one in the value, and removes the others. */
static struct diag *keep_first_error(struct loader *l, const struct rule_attempt *a)
{
	struct src_pos first = a->key.pos;

	ARRAY_EACH(w, a->words, a->nwords) {
		const struct diag *d = load_error_at(&l->errors, w->pos);

		if (d && !first.line)
			first = w->pos;
		else if (d && d != load_error_at(&l->errors, first))
			load_error_remove(&l->errors, d);
	}
	return first.line ? load_error_at(&l->errors, first) : NULL;
}

/* Recognizes the name of a domain, and "r1" in "rack: r1" even if the topology has errors. */
static bool is_location(const struct translation *t, const struct rule_word *w)
{
	place_id unused;

	if (!*w->text || is_whole_number(w->text))
		return false;
	if (t->l->sealed &&
	    place_resolve(t->m, w->text, strlen(w->text), &unused, NULL, 0, NULL) == RESOLVE_OK)
		return true;
	return !w->is_key && level_meant(t->m, w->key, strlen(w->key)) && !find_amount(t->l, w) &&
	       !is_foreign_word(w->text);
}

/* A key such as `placement` that names domains says where the replicas are, and is no rule. */
static bool lists_locations(const struct translation *t)
{
	if (!t->attempt->is_doubtful || t->repels || t->apart.len)
		return false;
	ARRAY_EACH(w, t->attempt->words, t->attempt->nwords)
		if (is_location(t, w))
			return true;
	return false;
}

/* The usual errors are best for a typo in a known key's value, and for a parameter. */
static bool needs_hint(const struct translation *t)
{
	const struct rule_attempt *a = t->attempt;

	if (a->is_doubtful && !t->repels && !t->apart.len && (!first_own_level(t) || t->lacks_level) &&
	    !lists_locations(t))
		return false;
	if (a->key.pos.line) {
		const struct diag *d = load_error_at(&t->l->errors, a->key.pos);

		return d && !strcmp(d->code, load_codes[UNKNOWN_KEY].code);
	}
	if (t->is_foreign || t->is_soft || t->is_off)
		return true;
	ARRAY_EACH(w, a->words, a->nwords) {
		const struct diag *d = load_error_at(&t->l->errors, w->pos);

		if (d && (!d->hint || !strcmp(d->code, load_codes[WRONG_TYPE].code)))
			return true;
	}
	return false;
}

/* Without a rule, copies are assumed to be spread. So the key must not just be removed. */
static void hint_unaware(const struct translation *t, struct diag *d)
{
	add_note(t->l, d, "without awareness, copies are only kept on different machines");
	add_hint(t->l, d, "write 'anti_affinity: %s'",
	         shown(t->l, name_of_level(t, lowest_named_level(t->m))));
	unmark_wrong_shape(t->l, d->pos);
}

static void hint_attempt(struct translation *t, struct diag *d)
{
	if (t->is_off && HAS_PART(t->attempt->key.text, "aware")) {
		hint_unaware(t, d);
	} else if (t->is_off) {
		add_hint(t->l, d, "remove '%s': nothing is required without a rule",
		         shown(t->l, t->attempt->key.text));
	} else if (lists_locations(t)) {
		add_hint(t->l, d, "list these domains in the service's 'replicas', once for each replica");
	} else if (!t->repels && (t->attracts || !strcmp(t->attempt->key.text, "affinity"))) {
		add_hint(t->l, d, "remove it, and list where the service runs in 'replicas'");
		d->alternative =
			"write a custom rule in 'rules'; to keep replicas apart, write 'anti_affinity'";
	} else {
		hint_rules(t, d);
		explain_hint(t, d);
		unmark_wrong_shape(t->l, d->pos);
	}
}

void hint_rule_attempts(struct loader *l)
{
	if (!l->errors.count)
		return;
	VEC_EACH(attempt, &l->rule_attempts) {
		struct translation t = {l, l->builder.model, attempt, .service = attempt->service};

		read_attempt(&t);
		struct diag *d = needs_hint(&t) ? keep_first_error(l, attempt) : NULL;
		if (d)
			hint_attempt(&t, d);
		vec_free(&t.apart);
	}
}
