/* neutral_names - copies a model with neutral names, so that others can see it */
#include "cmd/share/neutral_names.h"

#include <string.h>

#include "base/ascii.h"
#include "base/shell_words.h"
#include "base/table.h"
#include "model/assumed_setting.h"
#include "model/may_use.h"
#include "model/names.h"
#include "model/packed_model.h"
#include "model/offers.h"
#include "model/procedures.h"
#include "model/scenario.h"
#include "model/topology.h"
#include "model/unknowns.h"
#include "systems/catalog.h"

struct renaming {
	const struct model *from;
	struct model *to;            /* a copy */
	struct table known; /* whether texts are built in, by hash: see is_builtin_text */
	uint32_t ncols;
};

/* ---- texts of built-in systems ---- */

static bool is_in_embedded(const struct embedded *e, const char *text)
{
	size_t len = strlen(text);

	for (const char *at = e->text; (at = strstr(at, text)); at++)
		if ((at == e->text || !(ascii_is_letter(at[-1]) || ascii_is_digit(at[-1]))) &&
		    !(ascii_is_letter(at[len]) || ascii_is_digit(at[len])))
			return true;
	return false;
}

/* Only sentences count in the list of settings, whose many words a file's own can equal. */
static bool is_in_builtin_system(const char *text)
{
	for (const struct embedded *e = builtin_systems; e->name; e++)
		if (is_in_embedded(e, text))
			return true;
	return strchr(text, ' ') && is_in_embedded(&embedded_product_settings, text);
}

/*
 * Returns whether the text is from a built-in system. The file can set other parameters and words
 * for its own systems, even for one with the name of a built-in system.
 */
static bool is_builtin_text(struct renaming *r, const char *text)
{
	uint64_t key = hash_bytes(text, strlen(text));

	if (table_first(&r->known, key) == TABLE_END)
		table_add(&r->known, key, *text && is_in_builtin_system(text));
	return table_value(&r->known, table_first(&r->known, key));
}

/* The same for each line, because the system's file indents them. */
static bool are_builtin_lines(struct renaming *r, const char *text)
{
	while (*text) {
		CLEANUP(sb_release) struct strbuf line = {0};

		sb_addn(&line, text, strcspn(text, "\n"));
		if (!is_builtin_text(r, sb_text(&line)))
			return false;
		text += line.len + (text[line.len] == '\n');
	}
	return true;
}

static bool are_builtin_parameters(struct renaming *r, struct parameter_names names)
{
	for (uint32_t i = 0; i < names.n; i++)
		if (!is_builtin_text(r, names.at[i]))
			return false;
	return true;
}

/* ---- names and positions ---- */

static str_id numbered(struct model *m, const char *word, uint32_t number)
{
	CLEANUP(sb_release) struct strbuf name = {0};

	sb_addf(&name, "%s-%u", word, number);
	return str_intern(m->strings, sb_text(&name), name.len);
}

/* Keeps only the line. Columns and widths tell how long names are. */
static void shorten_position(struct src_pos *pos, uint32_t col)
{
	pos->col = col;
	pos->width = 0;
}

/* ---- services ---- */

static void leave_out_own(struct renaming *r, const char **text)
{
	if (*text && !is_builtin_text(r, *text))
		*text = NULL;
}

static void rename_semantics(struct renaming *r, struct semantics *s)
{
	if (!builtin_system(s->system))
		s->system = "custom";
	leave_out_own(r, &s->handover_command);
	leave_out_own(r, &s->start_command);
	leave_out_own(r, &s->move_command);
	leave_out_own(r, &s->return_command);
}

static const struct changed_semantics *rename_changed(struct renaming *r,
                                                      const struct changed_semantics *changed)
{
	struct changed_semantics *own = arena_copy(&r->to->arena, changed, sizeof(*changed));

	own->by_roles = arena_copy(&r->to->arena, own->by_roles,
	                           own->nby_roles * sizeof(*own->by_roles));
	rename_semantics(r, &own->sem);
	ARRAY_EACH(each, own->by_roles, own->nby_roles)
		rename_semantics(r, &each->sem);
	leave_out_own(r, &own->repair.full);
	return own;
}

/*
 * Drops the offered changes, each of which has the words of a whole service. Those of a built-in
 * system against lag stay, because they decide whether a requirement is in doubt.
 */
static void leave_out_workarounds(struct renaming *r, struct service *sv)
{
	struct offers kept = *offers_of(sv);
	CLEANUP(vec_release) VEC(struct offered_change) cures = {0};

	ARRAY_EACH(change, kept.changes, kept.nchanges) {
		if (!change->then || change->is_in_clients || !builtin_system(change->then->sem.system))
			continue;
		vec_push(&cures, (struct offered_change){.against = change->against,
		                                         .cure = change->cure,
		                                         .voters = change->voters,
		                                         .roles = change->roles,
		                                         .then = rename_changed(r, change->then)});
	}
	kept.changes = ARENA_COPY(&r->to->arena, &cures);
	kept.nchanges = (uint32_t)cures.len;
	sv->offers = arena_copy(&r->to->arena, &kept, sizeof(kept));
}

static void leave_out_own_procedures(struct renaming *r, struct service *sv)
{
	struct procedures kept = *procedures_of(sv);

	ARRAY_EACH(text, kept.of, PROCEDURES)
		if (*text && !are_builtin_lines(r, *text))
			*text = NULL;
	sv->procedures = arena_copy(&r->to->arena, &kept, sizeof(kept));
}

static void leave_out_own_word(struct renaming *r, struct shard_name *name)
{
	if (name->one && is_builtin_text(r, name->one))
		name->many = arena_printf(&r->to->arena, "%ss", name->one);
	else
		*name = (struct shard_name){0};
}

/*
 * Returns whether a text of the file sets the setting of an unknown, so that nothing is left of it.
 */
static bool has_own_setting(struct renaming *r, const struct unknown_value *p)
{
	const struct assumed_setting *a = p->setting;
	const struct semantics *sem = p->otherwise ? &p->otherwise->sem : NULL;

	if (!a || !sem || a->pos.line || !builtin_system(sem->system))
		return a;
	const char *const texts[] = {*a->expect, a->run, a->effect, sem->handover_command,
	                             sem->start_command, sem->move_command, sem->return_command,
	                             p->otherwise->repair.full};
	for (size_t i = 0; i < COUNT_OF(texts); i++)
		if (texts[i] && !is_builtin_text(r, texts[i]))
			return true;
	return false;
}

/* Removes the texts of an unknown that have names of the file. Returns whether any is left. */
static bool rename_unknown(struct renaming *r, struct unknown *u, uint32_t number)
{
	const struct unknown_value *v = unknown_value(u);

	if (has_own_setting(r, v))
		return false;
	if (v->otherwise && !v->setting && !builtin_system(v->otherwise->sem.system))
		return false;
	u->id = arena_printf(&r->to->arena, "doubt-%u", number);
	u->text = u->text ? "something about the cluster is unknown" : NULL;
	u->worse = u->group = NULL;
	if (unknown_row(u)->details == DETAILS_PODS)
		u->pods.restarts = u->pods.workload = NULL;
	leave_out_own(r, &u->run);
	if (!v->is_default_time) { /* whose texts only have a time and a key */
		leave_out_own(r, &u->assumes);
		leave_out_own(r, &u->fix);
	}
	shorten_position(&u->pos, 0);
	return u->text || u->assumes;
}

static void rename_unknowns(struct renaming *r)
{
	struct model *m = r->to;
	uint32_t kept = 0;

	for (uint32_t i = 0; i < m->nunknowns; i++)
		if (rename_unknown(r, &m->unknowns[i], kept + 1))
			m->unknowns[kept++] = m->unknowns[i];
	m->nunknowns = kept;
}

/* Each requirement gets another column, because the explorer finds it by its position. */
static void shorten_positions(struct renaming *r, struct service *sv)
{
	shorten_position(&sv->pos, 0);
	shorten_position(&sv->quorum_pos, 0);
	shorten_position(&sv->ack_share_pos, 0);
	shorten_position(&sv->anywhere, 0);
	ARRAY_EACH(setting, sv->harmful_settings, sv->nharmful_settings)
		shorten_position(&setting->pos, 0);
	for (uint32_t i = 0; i < sv->nneeds; i++)
		shorten_position(&sv->needs[i].pos, 0);
	for (uint32_t i = 0; i < sv->noptional_needs; i++)
		shorten_position(&sv->optional_needs[i].pos, 0);
	for (uint32_t i = 0; i < sv->nspread; i++)
		shorten_position(&sv->spread[i].pos, ++r->ncols);
	for (uint32_t i = 0; i < sv->napart; i++)
		shorten_position(&sv->apart[i].pos, ++r->ncols);
	for (uint32_t i = 0; i < sv->nsurvive; i++)
		shorten_position(&sv->survive[i].pos, ++r->ncols);
	shorten_position(&sv->rpo.pos, ++r->ncols);
	shorten_position(&sv->rto.pos, ++r->ncols);
	ARRAY_EACH(failure, sv->survive, sv->nsurvive) {
		failure->rpo.pos = sv->rpo.pos;
		failure->rto.pos = sv->rto.pos;
	}
}

/* The shards of an implied service have the names of the domains that they consist of. */
static str_id name_of_replica(const struct renaming *r, uint32_t shard)
{
	const struct domain *domains = r->from->domains;
	domain_id d = r->from->replicas[r->from->first_replica[shard]];

	if (domains[d].name != r->from->shards[shard].name)
		d = domain_written_parent(r->from, d);
	return r->to->domains[d].name;
}

static void rename_shards(struct renaming *r, uint32_t service)
{
	const struct service *sv = &r->to->services[service];
	const struct strings *strings = r->from->strings;
	const char *old = str_text(strings, r->from->services[service].name),
	           *name = str_text(r->to->strings, sv->name);

	for (uint32_t i = 0; i < sv->nshards; i++) {
		uint32_t shard_id = sv->first_shard + i;
		struct shard *shard = &r->to->shards[shard_id];

		if (sv->nshards == 1 && !strcmp(str_text(strings, r->from->shards[shard_id].name), old))
			shard->name = sv->name;
		else if (sv->implied)
			shard->name = name_of_replica(r, shard_id);
		else
			shard->name = numbered(r->to, name, i);
		shard->col = 0;
	}
}

/* Replaces the entries of `may_use` with the new names of the domains that they match. */
static void rename_usable_places(struct renaming *r, struct service *sv)
{
	CLEANUP(vec_release) domain_list matches = {0};
	CLEANUP(vec_release) word_list names = {0};

	ARRAY_EACH(entry, sv->may_use, sv->nmay_use)
		may_use_list_matches(r->from, *entry, &matches);
	VEC_EACH(d, &matches)
		vec_push(&names, arena_strdup(&r->to->arena, place_name(r->to, *d)));
	sv->may_use = ARENA_COPY(&r->to->arena, &names);
	sv->nmay_use = (uint32_t)names.len;
}

/* ---- domains and scenarios ---- */

static void rename_domains(struct model *m)
{
	uint32_t count[MAX_LEVELS + 1] = {0};

	for (domain_id d = 1; d < m->ndomains; d++) {
		struct domain *domain = &m->domains[d];

		if (!domain->is_hidden && !domain_is_unknown(m, d)) /* "unknown" has a meaning */
			domain->name = numbered(m, place_level_name(m, d), ++count[domain->level]);
		for (domain_id above = d - 1; m->domains[above].is_hidden; above--)
			m->domains[above].name = domain->name;
		shorten_position(&domain->pos, 0);
	}
	for (uint32_t i = 0; i < m->nshared; i++) {
		m->shared[i].name = numbered(m, "shared", i + 1);
		m->shared[i].kind = 0;
		shorten_position(&m->shared[i].pos, 0);
	}
}

/* ---- the copy ---- */

struct model *neutral_names_copy_model(const struct model *m)
{
	CLEANUP(sb_release) struct strbuf bytes = {0};
	struct renaming r = {.from = m};

	pack_model(&(struct packer){.out = &bytes}, m);
	const unsigned char *at = (const unsigned char *)sb_text(&bytes);
	r.to = pack_model(&(struct packer){.at = at, .end = at + bytes.len}, NULL);
	rename_domains(r.to);
	rename_unknowns(&r);
	for (uint32_t i = 0; i < r.to->nservices; i++) {
		struct service *sv = &r.to->services[i];

		sv->name = numbered(r.to, "service", i + 1);
		sv->level_parameters = sv->assumed = "";
		sv->root_parameter = NULL;
		leave_out_own(&r, &sv->repair.full);
		rename_semantics(&r, &sv->sem);
		ARRAY_EACH(setting, sv->harmful_settings, sv->nharmful_settings) {
			setting->key = "setting"; /* a section or a value can have a name */
			setting->value = "value";
		}
		leave_out_own_procedures(&r, sv);
		leave_out_workarounds(&r, sv);
		leave_out_own_word(&r, &sv->shard_name);
		for (uint32_t k = 0; k < sv->nby_roles; k++)
			rename_semantics(&r, &sv->by_roles[k].sem);
		for (int f = 0; f < QUORUM_FIELDS; f++)
			if (!are_builtin_parameters(&r, sv->set_by[f])) {
				/* without the setting of a system, advice says "write" */
				sv->set_by[f].n = 0;
			}
		shorten_positions(&r, sv);
		rename_shards(&r, i);
		rename_usable_places(&r, sv);
	}
	for (uint32_t i = 0; i < r.to->nscenarios; i++) {
		struct scenario *s = &r.to->scenarios[i];

		if (strcmp(s->name, AS_FOUND) != 0)
			s->name = arena_printf(&r.to->arena, "scenario-%u", i + 1);
		s->says = NULL;
		shorten_position(&s->pos, 0);
	}
	r.to->title = r.to->about = "";
	r.to->nlesson = r.to->nrules = r.to->nformer_names = 0;
	if (strlen(r.to->currency) > strlen("EUR"))
		r.to->currency = "";
	for (uint32_t i = 0; i < r.to->nfiles; i++)
		r.to->files[i] = i ? arena_printf(&r.to->arena, "placement-%u.yaml", i + 1) :
		                     "placement.yaml";
	model_free_names(r.to);
	model_index_names(r.to);
	table_release(&r.known);
	return r.to;
}

/* ---- what a page has of the file's own systems ---- */

struct own_texts neutral_names_find_own_texts(const struct model *m)
{
	struct renaming r = {.from = m};
	struct own_texts own = {.names = false};

	ARRAY_EACH(sv, m->services, m->nservices) {
		const char *const commands[] = {sv->sem.handover_command, sv->sem.start_command,
		                                sv->sem.move_command, sv->sem.return_command};

		own.names |= !builtin_system(sv->sem.system);
		for (size_t k = 0; k < COUNT_OF(commands); k++)
			own.commands |= commands[k] && !is_builtin_text(&r, commands[k]);
		ARRAY_EACH(text, procedures_of(sv)->of, PROCEDURES)
			own.commands |= *text && !are_builtin_lines(&r, *text);
		for (int f = 0; f < QUORUM_FIELDS; f++)
			own.parameters |= !are_builtin_parameters(&r, sv->set_by[f]);
		own.texts |= sv->repair.full && !is_builtin_text(&r, sv->repair.full);
	}
	ARRAY_EACH(u, m->unknowns, m->nunknowns)
		own.texts |= u->assumes && !unknown_value(u)->is_default_time &&
		             !m->services[u->service].without_system && !is_builtin_text(&r, u->assumes);
	table_release(&r.known);
	return own;
}
