/* assumptions - what answers about a file rest on, as a list and as a script that shows it */

#include <stdio.h>
#include <string.h>

#include "base/mem.h"
#include "base/text.h"
#include "cmd/explain/assumptions.h"
#include "loader/builtin_systems.h"
#include "model/assumed_setting.h"
#include "model/unknowns.h"
#include "output/print_document.h"
#include "words/phrases.h"
#include "words/unknown_words.h"

/* ---- services of one cluster ---- */

/*
 * Numbers the clusters: services with the same system that share machines, such as topics of Kafka,
 * are on one. [service] gets the first service of its cluster.
 */
static void find_clusters(const struct model *m, uint32_t *ret_first)
{
	CLEANUP(free_pointer) uint32_t *user = xcalloc(m->ndomains, sizeof(*user));

	for (uint32_t v = 0; v < m->nservices; v++)
		ret_first[v] = NO_SERVICE;
	for (uint32_t v = 0; v < m->nservices; v++) {
		const struct service *sv = &m->services[v];

		if (ret_first[v] != NO_SERVICE)
			continue;
		memset(user, 0xff, m->ndomains * sizeof(*user));
		for (uint32_t w = v; w < m->nservices; w++) {
			const struct service *other = &m->services[w];
			uint32_t first = w;

			if (!other->nshards || strcmp(sv->sem.system, other->sem.system) != 0)
				continue;
			const domain_id *places = shard_places(m, other->first_shard);
			uint32_t n = shard_size(m, other->first_shard);

			for (uint32_t i = 0; i < n; i++)
				first = user[places[i]] < first ? user[places[i]] : first;
			for (uint32_t i = 0; i < n; i++)
				user[places[i]] = first;
			ret_first[w] = first;
		}
		ret_first[v] = ret_first[v] == NO_SERVICE ? v : ret_first[v];
	}
}

/* Returns the command that shows the setting of an assumption, or NULL if it has none. */
static const char *command_of(const struct unknown *p)
{
	return unknown_value(p)->setting ? p->value.setting->run : NULL;
}

static bool has_settings(const struct model *m, uint32_t service)
{
	UNKNOWNS_EACH(u, m, service)
		if (command_of(u))
			return true;
	return false;
}

/* ---- texts ---- */

/* Adds "synchronous_commit is on, remote_apply or remote_write". */
static void add_expectation(struct strbuf *sb, const struct assumed_setting *a)
{
	sb_add_clean(sb, a->names[0], strlen(a->names[0]));
	for (uint32_t i = 0; i < a->nexpect; i++) {
		sb_add(sb, !i ? " is " : i + 1 == a->nexpect ? " or " : ", ");
		sb_add_expected_setting(sb, a->expect[i]);
	}
	if (a->pos.line)
		sb_add(sb, ", as in the file");
	if (a->ignored)
		sb_add_phrase(sb, NULL, " ({text %s}, as in the file, is not modeled)", a->ignored);
}

/* Adds "commits wait for a standby: synchronous_commit is on". */
static void add_assumption(struct strbuf *sb, const struct unknown *p)
{
	const struct assumed_setting *setting = unknown_value(p)->setting;

	if (setting && !setting->run) {
		sb_add_phrase(sb, NULL, "{text %s} in the file isn't modeled", setting->names[0]);
		return;
	}
	if (!setting || !setting->pos.line)
		sb_add_clean(sb, p->assumes, strlen(p->assumes));
	if (setting && !setting->pos.line)
		sb_add(sb, ": ");
	if (setting)
		add_expectation(sb, setting);
	if (p->fix && unknown_is_unwritten_need(p))
		sb_add_phrase(sb, NULL, " ({text %s})", p->fix);
}

static bool is_first_with_system(const struct model *m, uint32_t service)
{
	for (uint32_t v = 0; v < service; v++)
		if (!m->services[v].without_system &&
		    !strcmp(m->services[v].sem.system, m->services[service].sem.system))
			return false;
	return true;
}

/* Prints for each built-in system of the model whether it has met a real cluster. */
static void print_systems(FILE *out, const struct model *m)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct system_comparison *compared = system_comparisons(&arena);
	const char *heading = "\nSystems:\n";

	for (uint32_t v = 0; v < m->nservices; v++) {
		const char *system = m->services[v].sem.system;

		if (m->services[v].without_system || !builtin_system(system) || !is_first_with_system(m, v))
			continue;
		const char *product = system_compared_product(compared, system);
		if (product)
			fprintf(out, "%s  %s: this model was lab-tested with %s\n", heading, system, product);
		else
			fprintf(out, "%s  %s: docs-only, not compared with a real cluster\n", heading, system);
		heading = "";
	}
}

void assumptions_print(FILE *out, const char *files, const struct model *m)
{
	CLEANUP(sb_release) struct strbuf name = {0};
	uint32_t service = NO_SERVICE;
	bool settings = false;

	print_systems(out, m);
	ARRAY_EACH(u, m->unknowns, m->nunknowns) {
		CLEANUP(sb_release) struct strbuf sb = {0};

		if (!u->assumes || m->services[u->service].without_system)
			continue;
		if (service == NO_SERVICE)
			fputs("\nAssumptions:\n", out);
		if (service != u->service)
			phrase_print(out, m, "  {service %u} ({text %s}):\n", u->service,
			             m->services[u->service].sem.system);
		service = u->service;
		settings |= command_of(u) != NULL;
		add_assumption(&sb, u);
		fprintf(out, "    - %s\n", sb_text(&sb));
	}
	sb_add_clean(&name, files, strlen(files));
	if (settings)
		fprintf(out, "To check the settings, run these commands:\n"
		        "  faultline explain %s --commands > ask.sh\n"
		        "  sh ask.sh > settings.txt\n"
		        "  faultline check %s settings.txt\n", sb_text(&name), sb_text(&name));
	document_print_guesses(out, m, (struct text_look){0});
}

/* ---- the script ---- */

static bool has_command(const struct unknown *u, const char *run)
{
	return command_of(u) && !strcmp(command_of(u), run);
}

/* Returns whether an earlier setting of the same service has the same command. */
static bool repeats_command(const struct model *m, const struct unknown *u)
{
	for (const struct unknown *before = unknowns_first_from(m, u->service); before < u; before++)
		if (has_command(before, command_of(u)))
			return true;
	return false;
}

/* Prints each command once, after all that it shows. */
static void print_commands(FILE *out, const struct model *m, uint32_t service)
{
	UNKNOWNS_EACH(u, m, service) {
		if (!command_of(u) || repeats_command(m, u))
			continue;
		UNKNOWNS_EACH(shown, m, service) {
			CLEANUP(sb_release) struct strbuf sb = {0};

			if (!has_command(shown, command_of(u)))
				continue;
			add_assumption(&sb, shown);
			fprintf(out, "# %s\n", sb_text(&sb));
		}
		fprintf(out, "%s\n", command_of(u));
	}
}

void assumptions_script(FILE *out, const char *files, const struct model *m)
{
	CLEANUP(free_pointer) uint32_t *first = xcalloc(m->nservices + 1ul, sizeof(*first));
	CLEANUP(sb_release) struct strbuf name = {0};

	sb_add_clean(&name, files, strlen(files));
	find_clusters(m, first);
	fprintf(out, "# Shows the settings that are assumed for %s. Replace the words in capitals.\n"
	        "# Save this as ask.sh, then run:\n"
	        "#   sh ask.sh > settings.txt; faultline check %s settings.txt\n"
	        "exec 2>&1\n"
	        "set -x\n", sb_text(&name), sb_text(&name));
	for (uint32_t v = 0; v < m->nservices; v++) {
		if (first[v] != v || !has_settings(m, v))
			continue;
		fputs("\n:", out);
		for (uint32_t w = v; w < m->nservices; w++) {
			CLEANUP(sb_release) struct strbuf word = {0};

			if (first[w] != v)
				continue;
			sb_add_shell_word(&word, str_text(m->strings, m->services[w].name), "_-./");
			fprintf(out, " %s", sb_text(&word));
		}
		fputc('\n', out);
		print_commands(out, m, v);
	}
}
