/* about - prints the description of a placement file */
#include <stdio.h>

#include "model/scenario.h"
#include "output/explain/about.h"
#include "output/output.h"
#include "words/phrases.h"

/* Adds the roles that a system gives to replicas: "voter, then standby". */
static void add_default_roles(struct strbuf *sb, const struct model *m, const struct service *sv)
{
	const struct default_roles *d = &sv->default_roles;

	for (uint32_t i = 0; i < d->n; i++)
		sb_addf(sb, "%s%s", !i ? "" : i + 1 == d->n ? ", then " : ", ",
		        role_info[d->in_order[i]].name);
	if (d->outside)
		sb_addf(sb, "%s%s outside the first one's %s", sb->len ? "; " : "",
		        role_info[d->remote].name, level_label(m, d->outside));
}

/* Adds "3 copies on 5 machines, at most 1 in each rack". */
static void add_copies(struct strbuf *sb, const struct model *m, const struct service *sv)
{
	const struct copies *c = &sv->sem.copies;

	if (!c->n)
		return;
	sb_add_phrase(sb, m, "{count %u} [copy|copies] on %u machines", c->all,
	              shard_size(m, sv->first_shard));
	if (c->within)
		sb_addf(sb, ", %u in each %s", c->n, level_label(m, c->within));
	for (uint8_t i = c->nlimits; i-- > 0;)
		sb_addf(sb, ", at most %u in each %s", c->limits[i].most,
		        level_label(m, c->limits[i].level));
}

static void add_levels(struct strbuf *sb, const struct model *m, const struct service *sv)
{
	(void)m;
	sb_add(sb, sv->level_parameters ? sv->level_parameters : "");
}

/* Prints what `add` adds for each service, if anything. */
static void print_by_service(FILE *out, const struct model *m, const char *heading,
                             void (*add)(struct strbuf *, const struct model *,
                                         const struct service *))
{
	bool any = false;

	ARRAY_EACH(sv, m->services, m->nservices) {
		CLEANUP(sb_release) struct strbuf sb = {0};

		add(&sb, m, sv);
		if (!sb.len)
			continue;
		phrase_print(out, m, "%s  {name %u} ({text %s}): {text %s}\n", any ? "" : heading, sv->name,
		             service_product(sv), sb_text(&sb));
		any = true;
	}
}

void about_print(FILE *out, const char *file, const struct model *m)
{
	phrase_print(out, NULL, *m->title ? "{text %s}: {text %s}\n" : "{text %s}%s\n", file, m->title);
	if (*m->about) {
		fputc('\n', out);
		prose_print(out, m->about, 0);
	}
	ARRAY_EACH(s, m->scenarios, m->nscenarios) {
		phrase_print(out, NULL, "\nScenario {text %s}:\n", s->name);
		for (uint32_t i = 0; i < s->nsteps; i++) {
			CLEANUP(sb_release) struct strbuf sb = {0};

			sb_add_step(&sb, m, &s->steps[i]);
			fprintf(out, "  %u. %s\n", i + 1, sb_text(&sb));
			if (s->says[i])
				prose_print(out, s->says[i], 5);
		}
	}
	print_by_service(out, m, "\nParameters that depend on the topology:\n", add_levels);
	print_by_service(out, m, "\nDefault replica roles, in order:\n",
	                 add_default_roles);
	print_by_service(out, m, "\nCopies of each part of the data:\n", add_copies);
	if (!*m->about && !m->nscenarios)
		fputs("\n"
		      "The file has no description. Add 'about' and 'scenarios' to explain what it shows.\n",
		      out);
}
