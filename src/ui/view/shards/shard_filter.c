/*
 * shard_filter - the filter of the shard list: terms that a shard must all match. A term is a
 * keyword, a key with a value, or else a part of the name. Without a key, it also matches the rows
 * that show it as a word.
 */
#include "ui/view/shards/shards_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "model/action_completion.h"
#include "model/names.h"
#include "words/why_words.h"

/* ---- health levels ---- */

/* The health of a word, in the order of outcome_words. */
static bool has_outcome(const struct ui *ui, const struct filter_term *t, uint32_t shard)
{
	const shard_flags flags = shard_flags_of(state_outcome(ui->state, shard));
	const bool is[] = {
		!flags && !is_shard_in_doubt(ui, shard),
		flags & SHARD_NO_WRITES,
		flags & (SHARD_NO_READS | SHARD_STALE_READS),
		flags & (SHARD_WRITES_AT_RISK | SHARD_WRITES_LOST),
	};

	return is[t->number];
}

static bool has_verdict(const struct ui *ui, const struct filter_term *t, uint32_t shard)
{
	const struct outcome *o = state_outcome(ui->state, shard);

	return (t->statuses >> o->status & 1) || (t->verdicts >> o->loss.verdict & 1);
}

static bool is_in(const struct ui *ui, const struct filter_term *t, uint32_t shard)
{
	for (size_t i = 0; i < t->places.len; i++)
		if (shard_has_replica_in(ui->m, shard, t->places.at[i]))
			return true;
	return false;
}

/* Returns whether a replica is up, and in one of the places of the term. */
static bool is_up_in(const struct ui *ui, const struct filter_term *t, uint32_t shard,
                     uint16_t replica)
{
	if (replica >= shard_size(ui->m, shard))
		return false;
	domain_id at = shard_places(ui->m, shard)[replica];
	for (size_t k = 0; k < t->places.len; k++)
		if (!state_gone(ui->state, at) && place_covers(ui->m, t->places.at[k], at))
			return true;
	return false;
}

/* In a split brain, the leader of each side counts. */
static bool is_led_from(const struct ui *ui, const struct filter_term *t, uint32_t shard)
{
	const struct outcome *o = state_outcome(ui->state, shard);

	if (!ui->m->services[model_service_of(ui->m, shard)].sem.has_leader)
		return false;
	if (!o->split && !is_up_in(ui, t, shard, o->leader)) /* the quick test that most shards fail */
		return false;
	const struct leaders leaders = leaders_find(ui->state, shard);

	ARRAY_EACH(leader, leaders.known, leaders.nknown)
		if (is_up_in(ui, t, shard, *leader))
			return true;
	return false;
}

static bool is_of_service(const struct ui *ui, const struct filter_term *t, uint32_t shard)
{
	return model_service_of(ui->m, shard) == t->number;
}

static bool has_live(const struct ui *ui, const struct filter_term *t, uint32_t shard)
{
	uint32_t live = state_outcome(ui->state, shard)->live;

	return (t->less && live < t->number) || (t->equal && live == t->number) ||
	       (t->more && live > t->number);
}

static bool has_reason(const struct ui *ui, const struct filter_term *t, uint32_t shard)
{
	CLEANUP(shard_why_release) struct shard_why why = state_explain_closest_side(ui->state, shard);
	CLEANUP(sb_release) struct strbuf sentence = {0};

	why_sentence(&sentence, &why);
	return t->equal ? !strcmp(sb_text(&sentence), t->text) :
	                  ascii_casestr(sb_text(&sentence), t->text) != NULL;
}

static bool has_in_name(const struct ui *ui, const struct filter_term *t, uint32_t shard)
{
	return shard_name_contains(ui, shard, t->text);
}

/* ---- words on the screen ---- */

static bool has_word(const char *text, const char *word)
{
	for (const char *at = text; *word && (at = ascii_casestr(at, word)); at++)
		if ((at == text || !ascii_is_alnum(at[-1])) && !ascii_is_alnum(at[strlen(word)]))
			return true;
	return false;
}

/* Any quorum has numbers, so one that is typed means an amount of data, or a part of a name. */
static unsigned columns_to_search(const struct filter *f, const char *word)
{
	return word[strspn(word, "0123456789")] ? f->columns : f->columns & 1u << COL_DATA;
}

/* It searches the fullest wordings, so that the width of a column doesn't matter. */
static bool cells_have_word(const struct ui *ui, uint32_t shard, unsigned columns, const char *word)
{
	CLEANUP(shard_row_release) struct shard_row row = shard_row_of(ui, shard);
	CLEANUP(sb_release) struct strbuf text = {0};
	CLEANUP(grid_release) struct grid cells;

	grid_init(&cells, ui->ascii);
	grid_reset(&cells, UI_TABLE_WIDEST, 1);
	struct pen p = pen_at(&cells, 0, 0, UI_TABLE_WIDEST);

	for (enum shard_column c = 0; c < SHARD_COLUMNS; c++) {
		if (columns >> c & 1)
			put_shard_cell(ui, &p, &row, c);
		pen_skip(&p, 2);
	}
	sb_add_row(&text, &cells, 0);
	return has_word(sb_text(&text), word);
}

/* Returns what the column Leader has that differs among shards with the same key_of_shard(). */
static uint64_t key_of_leader(const struct ui *ui, uint32_t shard, const char *word)
{
	const uint32_t leader = state_outcome(ui->state, shard)->leader;
	const bool has_name = leader < shard_size(ui->m, shard) &&
	                      has_word(place_name(ui->m, shard_places(ui->m, shard)[leader]), word);

	return hash_pair(has_name, requirements_missed_by_shard(ui, shard));
}

static bool row_shows_word(const struct ui *ui, const struct filter *f, struct filter_term *t,
                           uint32_t shard)
{
	const unsigned columns = columns_to_search(f, t->word);

	if (columns == 1u << COL_DATA &&
	    !(shard_flags_of(state_outcome(ui->state, shard)) & DATA_FLAGS))
		return false;
	const uint64_t key = key_of_shard(ui, shard) +
	                     (columns >> COL_LEADER & 1 ? key_of_leader(ui, shard, t->word) : 0);
	const uint32_t known = table_first(&t->shown, key);

	if (known != TABLE_END)
		return table_value(&t->shown, known);
	const bool is_shown = cells_have_word(ui, shard, columns, t->word);

	table_add(&t->shown, key, is_shown);
	return is_shown;
}

/* ---- parsing ---- */

typedef bool passes(const struct ui *ui, const struct filter_term *t, uint32_t shard);

static const char *const outcome_words[] = {"ok", "stopped", "unread", "newest"};

static bool read_status(struct filter_term *t, const struct model *m, const char *name)
{
	(void)m;
	for (unsigned i = 0; i < STATUSES; i++)
		t->statuses |= ascii_casecmp(name, status_names[i]) ? 0 : 1u << i;
	return t->statuses;
}

static bool read_data(struct filter_term *t, const struct model *m, const char *name)
{
	(void)m;
	for (unsigned i = 0; i < DATA_VERDICTS; i++)
		t->verdicts |= ascii_casecmp(name, data_names[i]) ? 0 : 1u << i;
	return t->verdicts;
}

#define MAX_SAME_NAME 1024 /* most domains with the same name */

/* Finds the domain, or all domains with that name. */
static bool read_places(struct filter_term *t, const struct model *m, const char *name)
{
	size_t len = strlen(name), n = 0;
	place_id one;

	vec_reserve(&t->places, MAX_SAME_NAME);
	if (place_resolve(m, name, len, &one, t->places.at, MAX_SAME_NAME, &n) == RESOLVE_OK) {
		t->places.at[0] = one;
		n = 1;
	}
	t->places.len = n < MAX_SAME_NAME ? n : MAX_SAME_NAME;
	return n > 0;
}

static bool read_service(struct filter_term *t, const struct model *m, const char *name)
{
	t->number = service_named(m, name, strlen(name));
	return t->number != NO_SERVICE;
}

static bool read_text(struct filter_term *t, const struct model *m, const char *text)
{
	(void)m;
	t->text = xstrdup(text);
	return true;
}

static const struct {
	const char *key;
	bool (*read)(struct filter_term *t, const struct model *m, const char *text);
	passes *passes;
	bool has_spaces; /* the value ends at the next term with a key, or is quoted */
} key_terms[] = {
	{"in:", read_places, is_in, false},
	{"leader:", read_places, is_led_from, false},
	{"service:", read_service, is_of_service, false},
	{"status:", read_status, has_verdict, false},
	{"data:", read_data, has_verdict, false},
	{"because:", read_text, has_reason, true},
	{"because=", read_text, has_reason, true},
};

/* Parses "live<3" or "live>=2". */
static bool read_live(struct filter_term *t, const char *word)
{
	const char *at = word + 4;
	char *end;

	if (ascii_ncasecmp(word, "live", 4) != 0)
		return false;
	t->less = *at == '<';
	t->more = *at == '>';
	at += t->less || t->more;
	t->equal = *at == '=';
	at += t->equal;
	if (*at < '0' || *at > '9' || !(t->less | t->more | t->equal))
		return false;
	t->number = (uint32_t)strtoul(at, &end, 10);
	t->passes = has_live;
	return !*end;
}

static void read_word(struct filter_term *t, const struct model *m, const char *word)
{
	for (uint32_t i = 0; i < COUNT_OF(outcome_words); i++)
		if (!ascii_casecmp(word, outcome_words[i])) {
			t->passes = has_outcome;
			t->number = i;
			return;
		}
	bool is_status = read_status(t, m, word), is_data = read_data(t, m, word); /* or both */
	if (t->statuses == 1u << STATUS_DOWN) /* neither serves current data */
		t->statuses |= 1u << STATUS_STALE;
	t->passes = has_verdict;
	if (is_status || is_data || read_live(t, word))
		return;
	t->passes = has_in_name;
	t->text = xstrdup(word);
}

/*
 * Returns the next word without its quotes, and moves *at behind it. Returns NULL at the end. The
 * caller frees it.
 */
static char *next_word(const char **at)
{
	const char *from = *at + strspn(*at, " "), *end = from;
	struct strbuf word = {0};
	char quote = '\0';

	for (; *end && (quote || *end != ' '); end++) {
		if (*end == quote)
			quote = '\0';
		else if (!quote && (*end == '\'' || *end == '"'))
			quote = *end;
		else
			sb_addc(&word, *end);
	}
	*at = end;
	return end == from ? NULL : word.text ? word.text : xstrdup("");
}

/* Returns whether the text begins with a term that no sentence has, such as "not in:". */
static bool begins_keyed(const char *text)
{
	if (!ascii_ncasecmp(text, "not ", 4))
		text += 3 + strspn(text + 3, " ");
	bool is = !ascii_ncasecmp(text, "live", 4) && text[4] && strchr("<=>", text[4]);

	for (size_t i = 0; i < COUNT_OF(key_terms); i++)
		is |= !ascii_ncasecmp(text, key_terms[i].key, strlen(key_terms[i].key));
	return is;
}

/* Returns a value of several words, and moves *at behind it. */
static char *next_words(const char **at)
{
	const char *from = *at, *end = from;

	while (*end && !(*end == ' ' && begins_keyed(end + strspn(end, " "))))
		end++;
	*at = end;
	return xstrndup(from, (size_t)(end - from));
}

/* Parses a term such as "in:rack-1". Returns false if the text doesn't start with a key. */
static bool read_keyed(struct filter *f, struct filter_term *t, const struct model *m,
                       const char **at)
{
	const char *from = *at + strspn(*at, " ");

	for (size_t i = 0; i < COUNT_OF(key_terms); i++) {
		size_t len = strlen(key_terms[i].key);

		if (ascii_ncasecmp(from, key_terms[i].key, len) != 0)
			continue;
		*at = from + len;
		t->passes = key_terms[i].passes;
		t->equal = from[len - 1] == '=';
		bool quoted = **at == '\'' || **at == '"';
		CLEANUP(free_pointer)
		char *text = key_terms[i].has_spaces && !quoted ? next_words(at) :
		             !**at || **at == ' '               ? xstrdup(*at) :
		                                                  next_word(at);
		if (!key_terms[i].read(t, m, text) && !f->error) {
			CLEANUP(sb_release) struct strbuf wrong = {0};

			sb_addf(&wrong, "there is no %s%s", key_terms[i].key, text);
			f->error = xstrdup(sb_text(&wrong));
		}
		return true;
	}
	return false;
}

static void read_term(struct filter *f, const struct model *m, const char **at, bool negated)
{
	struct filter_term t = {.negated = negated};

	if (!read_keyed(f, &t, m, at)) {
		CLEANUP(free_pointer) char *word = next_word(at);
		if (!word)
			return;
		if (!negated && !ascii_casecmp(word, "not")) {
			read_term(f, m, at, true);
			return;
		}
		read_word(&t, m, word);
		if (t.passes != has_live)
			t.word = xstrdup(word);
	}
	vec_push(&f->terms, t);
}

void filter_set(struct filter *f, const struct model *m, const char *text)
{
	const char *at = text;

	filter_release(f);
	if (!text[strspn(text, " ")])
		return;
	f->text = xstrdup(text);
	while (at[strspn(at, " ")])
		read_term(f, m, &at, false);
}

void filter_restart(struct filter *f, unsigned columns)
{
	f->columns = columns;
	VEC_EACH(t, &f->terms)
		table_release(&t->shown);
}

bool filter_passes(const struct ui *ui, struct filter *f, uint32_t shard)
{
	VEC_EACH(t, &f->terms) {
		const bool matches = t->passes(ui, t, shard) ||
		                     (t->word && row_shows_word(ui, f, t, shard));

		if (matches == t->negated)
			return false;
	}
	return !f->error && (!f->only || f->only[shard]);
}

void filter_release(struct filter *f)
{
	VEC_EACH(t, &f->terms)
		free_all(t->text, t->word, t->places.at, t->shown.slots);
	vec_free(&f->terms);
	free(f->text);
	free(f->error);
	free(f->only);
	*f = (struct filter){0};
}

void sb_add_term(struct strbuf *sb, const char *what, const char *name)
{
	const char *quote = !strpbrk(name, " '\"") ? "" : strchr(name, '\'') ? "\"" : "'";

	sb_addf(sb, "%s%s%s%s", what, quote, name, quote);
}

/* ---- completion ---- */

static void offer_values(struct completions *o, const struct model *m, size_t key)
{
	if (key_terms[key].read == read_places)
		completions_add_action_words(o, m, (const char *const[]){verb_names[VERB_KILL]}, 1);
	else if (key_terms[key].read == read_service)
		completions_add_services(o, m);
	for (unsigned i = 0; key_terms[key].read == read_status && i < STATUSES; i++)
		completions_add(o, status_names[i], NULL);
	for (unsigned i = 0; key_terms[key].read == read_data && i < DATA_VERDICTS; i++)
		completions_add(o, data_names[i], NULL);
}

size_t filter_offer(struct completions *o, const struct model *m, const char *text, size_t at)
{
	size_t from = at;

	while (from > 0 && text[from - 1] != ' ')
		from--;
	for (size_t i = 0; i < COUNT_OF(key_terms); i++) {
		size_t len = strlen(key_terms[i].key);

		if (at - from < len || strncmp(text + from, key_terms[i].key, len) != 0)
			continue;
		completions_begin(o, text + from + len, at - from - len);
		offer_values(o, m, i);
		return from + len;
	}
	completions_begin(o, text + from, at - from);
	for (size_t i = 0; i < COUNT_OF(outcome_words); i++)
		completions_add(o, outcome_words[i], NULL);
	for (size_t i = 0; i < COUNT_OF(key_terms); i++)
		if (!key_terms[i].has_spaces)
			completions_add(o, key_terms[i].key, NULL);
	return from;
}
