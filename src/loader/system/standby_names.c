/*
 * standby_names - reads PostgreSQL's synchronous_standby_names
 *
 *   [FIRST] 2 (a, b, c)      ANY 2 (a, b, c)      a, b, c
 *
 * Only the standbys that it names confirm commits, and "*" names all of them. These are application
 * names, so they needn't be those of the topology.
 */
#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "loader/system/system_p.h"
#include "model/standby_list.h"

static bool take_keyword(const char **at, const char *word)
{
	if (ascii_ncasecmp(*at, word, strlen(word)) != 0)
		return false;
	*at += strlen(word);
	return true;
}

/* Reads what comes before "(". Returns the number of standbys, or 0 if it is invalid. */
static uint32_t parse_method(const char *at, bool *ret_is_any)
{
	char *end;

	at += strspn(at, " ");
	*ret_is_any = !take_keyword(&at, "FIRST") && take_keyword(&at, "ANY");
	const long count = strtol(at, &end, 10);

	return end[strspn(end, " ")] == '(' && count > 0 && count < (long)MAX_REPLICAS ? (uint32_t)count : 0;
}

const char *read_standby_names(struct setting_reader *r, struct parameter *p)
{
	const char *names = setting_as_line(r->l, p), *open = strchr(names, '(');
	struct member_list *list = &r->draft->named_members;
	bool is_any = false;

	if (!*names)
		return NULL;
	p->value.text = names;
	list->needed = open ? parse_method(names, &is_any) : 1;
	if (!list->needed)
		return NULL; /* the system reports the value */
	if (open)
		names = arena_strndup(&r->l->arena, open + 1, strcspn(open + 1, ")"));
	member_list_parse(r->l, names, list);
	list->key = *p;
	list->is_any = is_any;
	const char *copies = arena_printf(&r->l->arena, "%u", (unsigned)list->needed + 1);

	p->is_translated = imply_parameter(r, p, "copies", copies);
	p->is_translated &= imply_parameter(r, p, "method", is_any ? "any" : "first");
	return NULL;
}

/* ---- names and replicas ---- */

struct standby_match {
	bool is_named[MAX_REPLICAS];
	uint32_t named;   /* standbys that can confirm, and have a name in the list */
	uint32_t others;  /* those that have none */
	uint32_t unknown; /* names of no replica */
};

static bool mark_replica(const struct model *m, struct listed_members replicas,
                         const struct named_member *name, bool *is_named)
{
	for (uint32_t i = replicas.n; i-- > 0;)
		if (!is_named[i] && named_member_is_on(m, name, replicas.places[i])) {
			is_named[i] = true;
			return true;
		}
	return false;
}

static uint32_t first_standby(struct listed_members replicas)
{
	const uint8_t *primary = memchr(replicas.roles, ROLE_VOTER, replicas.n);

	return primary ? (uint32_t)(primary - replicas.roles) + 1 : replicas.n;
}

static struct standby_match match_names(const struct model *m, struct listed_members replicas,
                                        const struct member_list *list)
{
	struct standby_match match = {.named = 0};

	ARRAY_EACH(name, list->at, list->n)
		match.unknown += !mark_replica(m, replicas, name, match.is_named);
	for (uint32_t i = first_standby(replicas); i < replicas.n; i++) {
		const bool confirms = role_info[replicas.roles[i]].acknowledges;

		match.named += confirms && match.is_named[i];
		match.others += confirms && !match.is_named[i];
	}
	return match;
}

static void make_others_asynchronous(struct builder *b, uint32_t shard, const bool *is_named)
{
	const struct listed_members replicas = listed_members_of(b, shard);
	uint8_t roles[MAX_REPLICAS];

	memcpy(roles, replicas.roles, replicas.n);
	for (uint32_t i = first_standby(replicas); i < replicas.n; i++)
		if (!is_named[i] && role_info[roles[i]].acknowledges)
			roles[i] = roles[i] == ROLE_VOTER ? ROLE_STANDBY : ROLE_LEARNER;
	b->shards.at[shard].roles = builder_roles(b, roles, replicas.n);
}

const char *match_standby_names(struct loader *l, struct service_draft *draft, uint32_t shard)
{
	struct member_list *list = &draft->named_members;
	struct builder *b = &l->builder;

	ARRAY_EACH(name, list->at, list->n)
		if (!strcmp(name->host, "*"))
			return NULL;
	const struct standby_match match = match_names(b->model, listed_members_of(b, shard), list);
	const uint32_t candidates = match.named + match.unknown;

	if (candidates < list->needed)
		return "too-few";
	if (!match.unknown) {
		make_others_asynchronous(b, shard, match.is_named);
		return NULL;
	}
	list->spare = candidates - list->needed;
	return match.unknown < match.others ? "unmatched" : NULL;
}

/* ---- for the steps of a fix ---- */

/* Returns the place of the only replica with this name, or NO_DOMAIN. */
static domain_id find_named_replica(const struct model *m, struct listed_members replicas,
                                    const struct named_member *name)
{
	domain_id found = NO_DOMAIN;
	uint32_t n = 0;

	ARRAY_EACH(place, replicas.places, replicas.n)
		if (named_member_is_on(m, name, *place)) {
			found = *place;
			n++;
		}
	return n == 1 && !strcmp(name->id, name->host) ? found : NO_DOMAIN;
}

const struct standby_list *keep_standby_list(struct loader *l, const struct service_draft *draft,
                                             const struct service *s)
{
	const struct member_list *names = &draft->named_members;
	struct model *m = l->builder.model;
	CLEANUP(vec_release) VEC(struct listed_standby) all = {0};

	if (!names->needed || s->nshards != 1)
		return NULL;
	const struct listed_members replicas = listed_members_of(&l->builder, s->first_shard);

	ARRAY_EACH(name, names->at, names->n) {
		const domain_id place = find_named_replica(m, replicas, name);

		if (place == NO_DOMAIN)
			return NULL;
		vec_push(&all, (struct listed_standby){
						   TEXT(&m->arena, sb_add_clean, name->id, strlen(name->id)), place});
	}
	if (!all.len)
		return NULL;
	const struct standby_list list = {names->is_any, names->needed, ARENA_COPY(&m->arena, &all),
	                                  (uint32_t)all.len,
	                                  replicas.places[first_standby(replicas) - 1]};

	return arena_copy(&m->arena, &list, sizeof(list));
}
