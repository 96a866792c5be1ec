/* diff_text - a comparison for the reviewers of a change, as text or Markdown */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/prose.h"
#include "base/text.h"
#include "model/level_names.h"
#include "model/names.h"
#include "report/diff/diff_p.h"
#include "report/report_p.h"
#include "words/name_words.h"
#include "words/phrases.h"

#define SECTION_LINES 8 /* lines of a section; JSON has all of them */

/* ---- sections ---- */

struct page {
	FILE *out;
	const struct diff *d;
	bool markdown;
	const char *title;  /* heading of the section, printed before its first line */
	uint64_t lines;     /* number of lines in the section, with those that are not shown */
	struct strbuf line; /* the line that is being built */
};

/* Escapes Markdown. A comment after '@' and '#' prevents mentions of users and links to issues. */
static void print_escaped(FILE *out, const char *text)
{
	for (; *text; text++) {
		if (strchr("\\`*_[]<~&", *text))
			fputc('\\', out);
		fputc(*text, out);
		if (*text == '@' || *text == '#')
			fputs("<!-- -->", out);
	}
}

static void print_line(struct page *p, const char *before, const char *text)
{
	fputs(before, p->out);
	if (p->markdown)
		print_escaped(p->out, text);
	else
		fputs(text, p->out);
	fputc('\n', p->out);
}

static void end_section(struct page *p)
{
	char more[64];

	if (p->lines > SECTION_LINES) {
		snprintf(more, sizeof(more), "and %" PRIu64 " more", p->lines - SECTION_LINES);
		print_line(p, p->markdown ? "- " : "  ", more);
	}
	p->lines = 0;
}

/* Begins a section. Its heading is printed with the first line, so empty sections don't appear. */
static void begin_section(struct page *p, const char *title)
{
	end_section(p);
	p->title = title;
}

/* Prints `line` as part of the section. */
static void add_line(struct page *p)
{
	if (!p->lines++)
		fprintf(p->out, p->markdown ? "\n**%s**\n\n" : "%s:\n", p->title);
	if (p->lines <= SECTION_LINES)
		print_line(p, p->markdown ? "- " : "  ", sb_text(&p->line));
	sb_clear(&p->line);
}

/* ---- failure tolerance ---- */

/* Appends "survives no az failure", with this form of the verb. */
static void sb_add_survived(struct strbuf *sb, const struct model *m, const char *survives,
                            uint8_t level, int32_t n)
{
	if (n == TOLERANCE_NOT_EVEN_HEALTHY) {
		sb_add(sb, "broken even with everything up");
		return;
	}
	if (n == TOLERANCE_UNBREAKABLE)
		sb_addf(sb, "%s any number of ", survives);
	else if (n)
		sb_addf(sb, "%s %" PRId32 " ", survives, n);
	else
		sb_addf(sb, "%s no ", survives);
	sb_add_level(sb, m, level);
	sb_add(sb, n == 0 || n == 1 ? " failure" : " failures");
}

/* Prints the change at a level. Targets with the same values share a line. */
static void print_tolerance_change(struct page *p, const struct tolerance_change *c, unsigned sense)
{
	const struct model *m = diff_model(p->d, DIFF_NEW);
	bool printed[TARGETS] = {false};

	for (enum target first = 0; first < TARGETS; first++) {
		int32_t old = c->at[DIFF_OLD][first], new = c->at[DIFF_NEW][first];
		const char *names[TARGETS];
		size_t n = 0;

		if (printed[first] || sense_of_more(old, new, DIFF_BETTER) != sense)
			continue;
		for (enum target t = first; t < TARGETS; t++)
			if (c->at[DIFF_OLD][t] == old && c->at[DIFF_NEW][t] == new) {
				printed[t] = true;
				names[n++] = target_names[t];
			}
		sb_add_phrase(&p->line, m, "{service %u}, ", c->service);
		sb_add_names(&p->line, names, n, n);
		sb_add(&p->line, ": ");
		sb_add_survived(&p->line, m, "survived", c->level, old);
		sb_add(&p->line, ", now ");
		sb_add_survived(&p->line, m, "survives", c->level, new);
		add_line(p);
	}
}

static bool is_service_reported(const struct diff *d, uint32_t service, unsigned sense)
{
	VEC_EACH(c, &d->tolerances)
		for (enum target t = 0; t < TARGETS && c->service == service; t++)
			if (sense_of_more(c->at[DIFF_OLD][t], c->at[DIFF_NEW][t], DIFF_BETTER) == sense)
				return true;
	return false;
}

enum kind_of_change { OF_TOLERANCE, OF_COPIES, OF_SHARED_DOMAINS };

/*
 * Begins a line with the shards of a service that have this change in this sense. Returns the first
 * one, or NO_SHARD if there is none, or if the tolerance of the service says it.
 */
static uint32_t add_changed_shards(struct page *p, uint32_t service, unsigned sense,
                                   enum kind_of_change change)
{
	const struct model *m = diff_model(p->d, DIFF_NEW);
	const struct service *s = &m->services[service];
	uint32_t first = NO_SHARD;
	uint64_t n = 0;

	for (uint32_t g = s->first_shard; g < s->first_shard + s->nshards; g++)
		if (sense & (change == OF_TOLERANCE ? p->d->shard_senses[g] :
		             change == OF_COPIES    ? p->d->copies[g].sense :
		                                      p->d->shared_senses[g]))
			first = n++ ? first : g;
	if (!n || is_service_reported(p->d, service, sense))
		return NO_SHARD;
	sb_add_phrase(&p->line, m, "{name %u}: {count %ju|shard|shards}%s{shard %u}; ", s->name, n,
	              n > 1 ? ", for example " : ", ", first);
	return first;
}

/*
 * Reports shards whose tolerance changed in a service whose own tolerance is unchanged, because
 * another shard determines it.
 */
static void print_shard_changes(struct page *p, uint32_t service, unsigned sense)
{
	if (add_changed_shards(p, service, sense, OF_TOLERANCE) == NO_SHARD)
		return;
	sb_addf(&p->line, "the service %s a shard this weak",
	        sense == DIFF_WORSE ? "already had" : "still has");
	add_line(p);
}

/* Reports shards with all copies in one domain, unless the service has a tolerance that changed. */
static void print_copies_changes(struct page *p, uint32_t service, unsigned sense)
{
	uint32_t first = add_changed_shards(p, service, sense, OF_COPIES);

	if (first == NO_SHARD)
		return;
	sb_addf(&p->line, "all copies %s in one ", sense == DIFF_WORSE ? "are" : "were");
	sb_add_level(&p->line, diff_model(p->d, DIFF_NEW), p->d->copies[first].level);
	add_line(p);
}

static void print_shared_changes(struct page *p, uint32_t service, unsigned sense)
{
	if (add_changed_shards(p, service, sense, OF_SHARED_DOMAINS) == NO_SHARD)
		return;
	sb_addf(&p->line, "the failure of one shared domain breaks %s than before",
	        sense == DIFF_WORSE ? "more" : "less");
	add_line(p);
}

static void print_tolerance_changes(struct page *p, const char *title, unsigned sense)
{
	begin_section(p, title);
	VEC_EACH(c, &p->d->tolerances)
		print_tolerance_change(p, c, sense);
	for (uint32_t s = 0; s < diff_model(p->d, DIFF_NEW)->nservices; s++)
		print_shard_changes(p, s, sense);
	for (uint32_t s = 0; s < diff_model(p->d, DIFF_NEW)->nservices; s++)
		print_copies_changes(p, s, sense);
	for (uint32_t s = 0; s < diff_model(p->d, DIFF_NEW)->nservices; s++)
		print_shared_changes(p, s, sense);
}

/* ---- findings ---- */

static void print_findings(struct page *p, const char *title, enum diff_side side)
{
	begin_section(p, title);
	VEC_EACH(k, &p->d->finding_types[side]) {
		sb_addf(&p->line, "%s %s: %s", severity_name(k->first->severity), k->first->code,
		        k->first->message);
		if (k->count > 1)
			sb_addf(&p->line, ", and %" PRIu64 " more like it", k->count - 1);
		add_line(p);
	}
}

/* ---- single failures ---- */

/*
 * Prints the targets that changed in this direction, with the old numbers. If shards were added, a
 * domain that broke all of them before breaks more now, which isn't a change for the worse.
 */
static void print_failure_changes(struct page *p, const char *title, unsigned sense)
{
	begin_section(p, title);
	VEC_EACH(c, &p->d->failures) {
		enum diff_side side = c->place[DIFF_NEW] == NO_MATCH ? DIFF_OLD : DIFF_NEW;
		const char *before = ": ";
		bool matters = false;

		sb_add_places(&p->line, diff_model(p->d, side), &c->place[side], 1);
		for (enum target t = 0; t < TARGETS; t++) {
			uint64_t old = c->shards[DIFF_OLD][t], new = c->shards[DIFF_NEW][t];

			if (sense_of_more((int64_t)old, (int64_t)new, DIFF_WORSE) != sense)
				continue;
			matters |= p->d->same_shards || !old || !new;
			sb_add_phrase(&p->line, NULL, "%s%s of {count %ju|shard|shards}", before,
			              target_names[t], new);
			if (old)
				sb_addf(&p->line, ", was %" PRIu64, old);
			before = "; ";
		}
		if (matters)
			add_line(p);
		sb_clear(&p->line);
	}
}

/* ---- replicas ---- */

static void print_replica_move(struct page *p, const struct replica_change *c)
{
	const struct model *old = diff_model(p->d, DIFF_OLD), *new = diff_model(p->d, DIFF_NEW);
	const char *role = role_info[c->role[DIFF_NEW]].name;

	sb_add_phrase(&p->line, new, "{service %u}/{shard %u}: %s ", model_service_of(new, c->shard),
	              c->shard, role);
	if (c->place[DIFF_OLD] == NO_MATCH) {
		sb_add_phrase(&p->line, new, "added on {place %u}", c->place[DIFF_NEW]);
	} else if (c->place[DIFF_NEW] == NO_MATCH) {
		sb_add_phrase(&p->line, old, "removed from {place %u}", c->place[DIFF_OLD]);
	} else if (c->role[DIFF_OLD] != c->role[DIFF_NEW]) {
		sb_add_phrase(&p->line, new, "on {place %u}, was %s", c->place[DIFF_NEW],
		              role_info[c->role[DIFF_OLD]].name);
	} else {
		sb_add_phrase(&p->line, old, "{place %u} to ", c->place[DIFF_OLD]);
		sb_add_place(&p->line, new, c->place[DIFF_NEW]);
	}
	add_line(p);
}

/* Prints the moves, unless the files have no common domains: then every replica has moved. */
static void print_moves(struct page *p)
{
	CLEANUP(sb_release) struct strbuf title = {0};
	const struct replica_change *moves = p->d->moves.at;
	uint64_t shards = 0;
	bool common = false;

	for (domain_id i = 1; i < diff_model(p->d, DIFF_NEW)->ndomains; i++)
		common |= p->d->places[DIFF_NEW][i] != NO_MATCH;
	for (size_t i = 0; i < p->d->moves.len; i++)
		shards += !i || moves[i].shard != moves[i - 1].shard;
	sb_add_phrase(&title, NULL, "{count %zu|replica|replicas} moved, added or removed in "
	              "{count %ju|shard|shards}", p->d->moves.len, shards);
	begin_section(p, sb_text(&title));
	if (!common && p->d->moves.len) {
		sb_add(&p->line, "the files have no domains in common");
		add_line(p);
	}
	/* moves of shards with a lower tolerance come first */
	for (int worse = DIFF_WORSE; common && worse >= 0; worse -= DIFF_WORSE)
		VEC_EACH(c, &p->d->moves)
			if ((p->d->shard_senses[c->shard] & DIFF_WORSE) == worse)
				print_replica_move(p, c);
	end_section(p);
}

/* ---- requirements and parameters ---- */

static void print_setting_changes(struct page *p, const char *title,
                                  const struct setting_change *all, size_t n, unsigned sense)
{
	begin_section(p, title);
	ARRAY_EACH(c, all, n) {
		if (c->sense != sense)
			continue;
		const char *old = c->at[DIFF_OLD], *new = c->at[DIFF_NEW];

		sb_add_phrase(&p->line, NULL, "{text %s}%s{text %s}", c->service, *c->service ? ", " : "",
		              c->what);
		if (c->is_one_of_several)
			sb_add_phrase(&p->line, NULL, " {text %s}: %s", new ? new : old,
			              new ? "added" : "removed");
		else
			sb_add_phrase(&p->line, NULL, ": {text %s}", new ? new : "removed");
		if (old && !c->is_one_of_several)
			sb_add_phrase(&p->line, NULL, ", was {text %s}", old);
		add_line(p);
	}
}

/* ---- services and domains ---- */

static void print_service_changes(struct page *p, enum diff_side side)
{
	const struct model *m = diff_model(p->d, side);

	for (uint32_t s = 0; s < m->nservices; s++) {
		if (!p->d->shards_only[side][s])
			continue;
		sb_add_name(&p->line, m, m->services[s].name);
		sb_add(&p->line, p->d->services[side][s] != NO_MATCH ? ": " :
		                 side == DIFF_NEW                    ? " is new: " :
		                                                       " is gone: ");
		sb_add_count(&p->line, p->d->shards_only[side][s], "shard", "shards");
		if (p->d->services[side][s] != NO_MATCH)
			sb_add(&p->line, side == DIFF_NEW ? " more" : " gone");
		add_line(p);
	}
}

static void print_renames(struct page *p)
{
	const struct model *old = diff_model(p->d, DIFF_OLD), *new = diff_model(p->d, DIFF_NEW);
	const struct rename_pair *first = NULL;
	uint64_t n = 0;

	VEC_EACH(s, &p->d->service_renames) {
		sb_add_phrase(&p->line, old, "{service %u} renamed to ", s->at[DIFF_OLD]);
		sb_add_name(&p->line, new, new->services[s->at[DIFF_NEW]].name);
		add_line(p);
	}
	VEC_EACH(g, &p->d->shard_renames) { /* without those that are called like their service */
		uint32_t was = g->at[DIFF_OLD], service = model_service_of(old, was);

		if (strcmp(name_in(old, old->shards[was].name), name_in(old, old->services[service].name)))
			first = n++ ? first : g;
	}
	if (!n)
		return;
	sb_add_phrase(&p->line, old, "{shard %u} renamed to ", first->at[DIFF_OLD]);
	sb_add_name(&p->line, new, new->shards[first->at[DIFF_NEW]].name);
	if (n > 1)
		sb_add_phrase(&p->line, old, ", and {count %ju|more shard|more shards}", n - 1);
	add_line(p);
}

static bool have_services_in_common(const struct diff *d)
{
	for (uint32_t s = 0; s < diff_model(d, DIFF_NEW)->nservices; s++)
		if (d->services[DIFF_NEW][s] != NO_MATCH)
			return true;
	return !diff_model(d, DIFF_NEW)->nservices || !diff_model(d, DIFF_OLD)->nservices;
}

/* Prints a domain that was renamed or moved to another parent. */
static void print_domain_rename(struct page *p, const struct rename_pair *r)
{
	const struct model *old = diff_model(p->d, DIFF_OLD), *new = diff_model(p->d, DIFF_NEW);
	domain_id now = r->at[DIFF_NEW];
	/* a file that lacks a level doesn't say that the domain moved there */
	const char *was_in = place_level_name(old, old->domains[r->at[DIFF_OLD]].parent);
	bool same_name = !strcmp(place_name(old, r->at[DIFF_OLD]), place_name(new, now));

	sb_add_places(&p->line, old, &r->at[DIFF_OLD], 1);
	if (!same_name)
		sb_add_phrase(&p->line, new, " renamed to {place %u}", now);
	else if (new->domains[now].parent != ROOT)
		sb_add_phrase(&p->line, new, p->d->old_level[new->domains[new->domains[now].parent].level] ?
		              " moved to {domain %u}" : " is in {domain %u}", new->domains[now].parent);
	else if (level_named(new, was_in, strlen(was_in)))
		sb_add(&p->line, " moved to the top level");
	else
		sb_addf(&p->line, " has no %s in the new file", was_in);
	add_line(p);
}

static void print_domain_changes(struct page *p)
{
	static const char *const words[DIFF_SIDES] = {"gone: ", "new: "};

	begin_section(p, "Domains");
	for (size_t i = 0; i < p->d->renames.len; i++)
		print_domain_rename(p, &p->d->renames.at[i]);
	for (enum diff_side side = 0; side < DIFF_SIDES; side++) {
		if (!p->d->domains_only[side].len)
			continue;
		sb_add(&p->line, words[side]);
		sb_add_places(&p->line, diff_model(p->d, side), p->d->domains_only[side].at,
		              (uint32_t)p->d->domains_only[side].len);
		add_line(p);
	}
}

/*
 * Prints a short report for files without common services, where a comparison would list
 * everything.
 */
static void print_unrelated(struct page *p)
{
	sb_add_phrase(&p->line, NULL, "{file %s} has no service in common with {file %s}; the files "
	              "seem to describe different systems", p->d->files[DIFF_NEW].name,
	              p->d->files[DIFF_OLD].name);
	print_line(p, p->markdown ? "### " : "", sb_text(&p->line));
	sb_clear(&p->line);
	if (p->d->senses & DIFF_WORSE)
		print_findings(p, "New findings", DIFF_NEW);
}

static void print_comparison(struct page *p)
{
	const struct diff *d = p->d;
	bool worse = d->senses & DIFF_WORSE, better = d->senses & DIFF_BETTER;

	sb_add_file_name(&p->line, d->files[DIFF_NEW].name);
	sb_add(&p->line, worse ? " is worse than " : better ? " is better than " :
	                                                      " is neither worse nor better than ");
	sb_add_file_name(&p->line, d->files[DIFF_OLD].name);
	if (worse && better)
		sb_add(&p->line, ", but better in some respects");
	if (!d->senses)
		sb_add(&p->line, ": no relevant differences");
	print_line(p, p->markdown ? "### " : "", sb_text(&p->line));
	sb_clear(&p->line);
	if (d->undecided)
		print_line(p, p->markdown ? "\n" : "  ",
		           "Search limit reached: the real tolerance may be higher.");
	print_tolerance_changes(p, "Lower failure tolerance", DIFF_WORSE);
	print_findings(p, "New findings", DIFF_NEW);
	print_failure_changes(p, "Single failures with more impact", DIFF_WORSE);
	print_setting_changes(p, "Requirements relaxed", d->goals.at, d->goals.len, DIFF_WORSE);
	print_tolerance_changes(p, "Higher failure tolerance", DIFF_BETTER);
	print_findings(p, "Resolved findings", DIFF_OLD);
	print_failure_changes(p, "Single failures with less impact", DIFF_BETTER);
	print_setting_changes(p, "Requirements tightened", d->goals.at, d->goals.len, DIFF_BETTER);
	print_moves(p);
	print_setting_changes(p, "Other changes", d->parameters.at, d->parameters.len, 0);
}

void diff_text(FILE *out, const struct diff *d, bool markdown)
{
	struct page page = {.out = out, .d = d, .markdown = markdown}, *p = &page;

	if (have_services_in_common(p->d))
		print_comparison(p);
	else
		print_unrelated(p);
	begin_section(p, "Services");
	print_renames(p);
	print_service_changes(p, DIFF_NEW);
	print_service_changes(p, DIFF_OLD);
	print_domain_changes(p);
	end_section(p);
	sb_release(&p->line);
}

void diff_markdown_without_old(FILE *out, const char *name, const char *is,
                               const struct diag_list *diags)
{
	struct page p = {.out = out, .markdown = true};

	sb_add_file_name(&p.line, name);
	sb_addf(&p.line, " %s", is);
	print_line(&p, "### ", sb_text(&p.line));
	sb_clear(&p.line);
	begin_section(&p, "Findings");
	for (size_t i = 0; diags && i < diags->all.len; i++) {
		const struct diag *d = &diags->all.at[i];

		if (d->severity == SEVERITY_NOTE)
			continue;
		sb_addf(&p.line, "%s %s: %s", severity_name(d->severity), d->code, d->message);
		add_line(&p);
	}
	end_section(&p);
	sb_release(&p.line);
}
