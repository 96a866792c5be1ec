/* write_placement - writes an imported inventory as a placement file */
#include "input/exports/write_placement.h"

#include <stdio.h>
#include <string.h>

#include "base/ascii.h"
#include "base/text.h"
#include "input/exports/from_exports.h"
#include "model/actions.h"
#include "output/check/diagnostics.h"
#include "systems/catalog.h"
#include "yaml/quoting.h"

#define WIDTH 110u         /* maximum line length of lists */
#define COMMENT_COLUMN 38u

struct yaml_writer {
	FILE *out;
	const struct inventory *inv;
	const struct referred_exports *refer;
	struct strbuf sb;
	size_t line; /* offset in `sb` of the current line */
	bool has_roles; /* the system of the current service has other roles than voter by default */
};

static void end_line(struct yaml_writer *w)
{
	sb_addc(&w->sb, '\n');
	sb_flush(&w->sb, w->out, FLUSH_SIZE);
	w->line = w->sb.len;
}

/* Ends the line with a comment, or without if it is NULL. */
static void end_line_with_comment(struct yaml_writer *w, const char *comment)
{
	if (comment) {
		size_t len = w->sb.len - w->line;
		sb_repeat(&w->sb, " ", len + 1 < COMMENT_COLUMN ? COMMENT_COLUMN - len : 1);
		sb_add(&w->sb, "# ");
		sb_add_clean(&w->sb, comment, strlen(comment));
	}
	end_line(w);
}

/* Adds an item to a list in brackets, on the next line if the current one gets too long. */
static void add_item(struct yaml_writer *w, const char *text, bool first, size_t depth)
{
	sb_add(&w->sb, first ? "" : ",");
	if (!first && w->sb.len - w->line + strlen(text) > WIDTH) {
		end_line(w);
		sb_repeat(&w->sb, "  ", depth + 1);
	} else {
		sb_add(&w->sb, first ? "" : " ");
	}
	sb_add_yaml(&w->sb, text);
}

/* ---- references to exports ---- */

/* Begins a line with a key and a colon. */
static void begin_line(struct yaml_writer *w, size_t depth, const char *key)
{
	sb_repeat(&w->sb, "  ", depth);
	sb_add_yaml(&w->sb, key);
	sb_addc(&w->sb, ':');
}

/* Writes a list such as "only: [a, b]", unless it is empty. */
static void write_texts(struct yaml_writer *w, size_t depth, const char *key,
                        const char *const *texts, size_t n)
{
	if (!n)
		return;
	begin_line(w, depth, key);
	sb_add(&w->sb, " [");
	for (size_t i = 0; i < n; i++)
		add_item(w, texts[i], i == 0, depth);
	sb_addc(&w->sb, ']');
	end_line(w);
}

static void write_text(struct yaml_writer *w, size_t depth, const char *key, const char *text)
{
	if (!text)
		return;
	begin_line(w, depth, key);
	sb_addc(&w->sb, ' ');
	sb_add_yaml(&w->sb, text);
	end_line(w);
}

/* Writes a `from` mapping for the shards of a service, or for the topology if `service` is NULL. */
static void write_from_reference(struct yaml_writer *w, size_t depth, const char *service)
{
	const struct import_options *o = &w->inv->options;

	begin_line(w, depth, "from");
	end_line(w);
	write_texts(w, depth + 1, "file", w->refer->files, w->refer->nfiles);
	write_text(w, depth + 1, "kind", w->refer->kind);
	if (service) {
		write_texts(w, depth + 1, "only", o->only, o->nonly);
		write_texts(w, depth + 1, "except", o->except, o->nexcept);
	} else if (o->nlevels) {
		begin_line(w, depth + 1, "levels");
		end_line(w);
	}
	for (size_t i = 0; !service && i < o->nlevels; i++) { /* NAME=KEY */
		const char *equals = strchr(o->levels[i], '=');
		CLEANUP(free_pointer) char *name =
			xstrndup(o->levels[i], (size_t)(equals - o->levels[i]));

		write_text(w, depth + 2, name, equals + 1);
	}
	/* without it, an export whose services have other names can replace this one, such as a plan */
	if (service && w->inv->service_order.len > 1)
		write_text(w, depth + 1, "service", service);
}

/* ---- topology ---- */

/* Writes the contents of a domain. Machines are written as a list. */
static void write_domains(struct yaml_writer *w, size_t first, size_t end)
{
	const struct inventory *inv = w->inv;
	size_t depth = first < end ? inv->domains.at[first].depth : 0;

	if (first < end && depth == inv->levels.len) {
		sb_add(&w->sb, " [");
		for (size_t i = first; i < end; i++)
			add_item(w, inv->domains.at[i].name, i == first, depth);
		sb_addc(&w->sb, ']');
		end_line(w);
		return;
	}
	end_line(w);
	for (size_t i = first, next; i < end; i = next) {
		next = i + 1;
		while (next < end && inv->domains.at[next].depth > inv->domains.at[i].depth)
			next++;
		begin_line(w, inv->domains.at[i].depth, inv->domains.at[i].name);
		write_domains(w, i + 1, next);
	}
}

static void write_shared(struct yaml_writer *w)
{
	const struct inventory *inv = w->inv;

	if (!inv->shared.len)
		return;
	end_line(w);
	sb_add(&w->sb, "shared:");
	end_line(w);
	VEC_EACH(s, &inv->shared) {
		begin_line(w, 1, s->name);
		sb_add(&w->sb, s->kind ? " {kind: " : " {");
		if (s->kind)
			sb_add_yaml(&w->sb, s->kind);
		sb_add(&w->sb, s->kind ? ", members: [" : "members: [");
		for (size_t k = 0; k < s->members.len; k++)
			add_item(w, inv->domains.at[s->members.at[k]].reference, k == 0, 1);
		sb_add(&w->sb, "]}");
		end_line(w);
	}
}

/* ---- services ---- */

static const char *reference_of(const struct yaml_writer *w, const struct found_replica *c)
{
	return w->inv->domains.at[w->inv->machines.at[c->machine].domain].reference;
}

/* Returns whether the replica has the role that it gets without one. */
static bool is_plain(const struct yaml_writer *w, const struct found_shard *shard, uint32_t copy)
{
	const struct found_replica *c = &w->inv->replicas.at[copy];

	return c->role == ROLE_VOTER && (copy == shard->first || !w->has_roles || c->usual);
}

static void write_copies(struct yaml_writer *w, const struct found_shard *shard, size_t depth)
{
	const struct found_replica *copies = w->inv->replicas.at;
	uint32_t end = shard->first + shard->nreplicas;
	bool plain = true;

	for (uint32_t i = shard->first; i < end; i++)
		plain &= is_plain(w, shard, i);
	sb_add(&w->sb, plain ? " [" : "");
	for (uint32_t i = shard->first; i < end; i++) {
		if (plain) {
			add_item(w, reference_of(w, &copies[i]), i == shard->first, depth);
			continue;
		}
		bool role = !is_plain(w, shard, i);
		end_line(w);
		sb_repeat(&w->sb, "  ", depth + 1);
		sb_add(&w->sb, role ? "- {at: " : "- ");
		sb_add_yaml(&w->sb, reference_of(w, &copies[i]));
		if (role && copies[i].lag)
			sb_addf(&w->sb, ", lag: %us", (unsigned)copies[i].lag);
		if (role)
			sb_addf(&w->sb, ", role: %s}", role_info[copies[i].role].name);
	}
	sb_add(&w->sb, plain ? "]" : "");
	end_line(w);
}

/* Numbers and booleans are written without quotes. */
static void add_value(struct strbuf *sb, const char *value)
{
	if (!value[strspn(value, "0123456789")] || !strcmp(value, "true") || !strcmp(value, "false"))
		sb_add(sb, value);
	else
		sb_add_yaml(sb, value);
}

static void write_setting(struct yaml_writer *w, const char *key, const char *value, bool yaml,
                          const char *comment)
{
	begin_line(w, 2, key);
	sb_addc(&w->sb, ' ');
	if (yaml)
		sb_add(&w->sb, value);
	else
		add_value(&w->sb, value);
	end_line_with_comment(w, comment);
}

/* Writes a service with its shards, which begin at `shard`. Returns the shard after them. */
static const struct found_shard *write_service(struct yaml_writer *w, uint32_t service,
                                               const struct found_shard *shard)
{
	const struct found_service *s = &w->inv->services.at[service];
	const struct embedded *system = s->system ? builtin_system(s->system) : NULL;
	bool single = s->single && shard[1].service != service && !w->refer;

	w->has_roles = system && system_has_roles(system);
	begin_line(w, 1, s->name);
	end_line_with_comment(w, s->comment);
	if (s->system)
		write_setting(w, "system", s->system, false, NULL);
	for (size_t i = 0; i < s->settings.len; i++)
		write_setting(w, s->settings.at[i].key, s->settings.at[i].value, s->settings.at[i].yaml,
		              s->settings.at[i].comment);
	begin_line(w, 2, single ? "replicas" : "shards");
	if (!single)
		end_line(w);
	if (w->refer)
		write_from_reference(w, 3, s->name);
	for (; shard->service == service; shard++) {
		if (w->refer)
			continue;
		if (!single)
			begin_line(w, 3, shard->name);
		write_copies(w, shard, single ? 2 : 3);
	}
	return shard;
}

/* ---- domains that were down ---- */

/* Adds "stop orders/orders-0 broker-2 and stop carts broker-3", or nothing. */
static void add_stops(struct strbuf *sb, const struct inventory *inv, bool last)
{
	VEC_EACH(stop, &inv->stops) {
		if (stop->is_last != last)
			continue;
		CLEANUP(sb_release) struct strbuf name = {0};

		sb_add(&name, inv->services.at[stop->service].name);
		if (stop->shard != EVERY)
			sb_addf(&name, "/%s", inv->shards.at[stop->shard].name);
		sb_add(sb, sb->len ? " and stop " : "stop ");
		sb_add_word(sb, sb_text(&name));
		if (stop->place == EVERY)
			continue;
		sb_addc(sb, ' ');
		sb_add_word(sb, inv->domains.at[stop->place].reference);
	}
}

static void write_step(struct yaml_writer *w, const struct strbuf *actions)
{
	if (!actions->len)
		return;
	sb_add(&w->sb, "    - ");
	if (strpbrk(sb_text(actions), ":#'\"{}[],&*!|>%@`\\"))
		sb_add_yaml(&w->sb, sb_text(actions));
	else
		sb_add(&w->sb, sb_text(actions));
	end_line(w);
}

/* Stops come first: a replica that lagged before others failed lacks the recent writes. */
static void write_as_found_scenario(struct yaml_writer *w)
{
	CLEANUP(sb_release) struct strbuf stops = {0}, last_stops = {0}, kills = {0};

	add_stops(&stops, w->inv, false);
	add_stops(&last_stops, w->inv, true);
	VEC_EACH(d, &w->inv->domains) {
		if (!d->down)
			continue;
		sb_add(&kills, kills.len ? " " : "kill ");
		sb_add_word(&kills, d->reference);
	}
	if (!stops.len && !kills.len)
		return;
	sb_add(&w->sb, "\nscenarios:\n");
	w->line = w->sb.len;
	sb_add(&w->sb, "  as-found:");
	end_line_with_comment(w, "down at the time of the export");
	write_step(w, &stops);
	write_step(w, &last_stops);
	write_step(w, &kills);
}

/* ---- unknowns ---- */

#define PLAIN_CHARACTERS \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789 .,;:'\"()-_=/?&%@*>"

/* Writes a sentence, with quotes only if it needs them. */
static void write_sentence(struct yaml_writer *w, const char *key, const char *text)
{
	if (!text)
		return;
	begin_line(w, 2, key);
	sb_addc(&w->sb, ' ');
	size_t len = strlen(text);
	bool plain = len && ascii_is_alnum(*text) && strchr(text, ' ') && !strstr(text, ": ") &&
	             !strstr(text, " #") && !strchr(": ", text[len - 1]) &&
	             !text[strspn(text, PLAIN_CHARACTERS)];

	if (plain)
		sb_add(&w->sb, text);
	else
		sb_add_yaml(&w->sb, text);
	end_line(w);
}

static void write_pod_keys(struct yaml_writer *w, const struct found_unknown *u)
{
	if (u->spare) {
		begin_line(w, 2, "spare");
		sb_addf(&w->sb, " %u", u->spare);
		end_line(w);
	}
	if (u->is_movable) {
		begin_line(w, 2, "movable");
		sb_add(&w->sb, " true");
		end_line(w);
	}
	if (u->restarts)
		write_text(w, 2, "restarts", u->restarts);
}

static void write_unknown(struct yaml_writer *w, const struct found_unknown *u)
{
	const struct inventory *inv = w->inv;
	CLEANUP(vec_release) VEC(const char *) machines = {0}, services = {0};

	VEC_EACH(machine, &u->machines)
		vec_push(&machines, inv->domains.at[inv->machines.at[*machine].domain].reference);
	VEC_EACH(service, &u->services)
		vec_push(&services, inv->services.at[*service].name);
	begin_line(w, 1, u->id);
	end_line(w);
	write_sentence(w, u->form->is_always_named ? "assumes" : "text", u->text);
	write_text(w, 2, "reading", interpretation_row(u->form->interpretation)->name);
	write_texts(w, 2, "machines", machines.at, machines.len);
	if (form_changes(u->form) == CHANGES_LOCATIONS)
		write_text(w, 2, "level",
		           u->form->is_about_shared ? "shared" : inv->levels.at[inv->levels.len - 1].name);
	write_texts(w, 2, "services", services.at, services.len);
	write_pod_keys(w, u);
	if (form_changes(u->form) == CHANGES_SEMANTICS) {
		begin_line(w, 2, "else");
		sb_add(&w->sb, " {");
		sb_add_yaml(&w->sb, u->key);
		sb_add(&w->sb, ": ");
		add_value(&w->sb, u->value);
		sb_addc(&w->sb, '}');
		end_line(w);
	}
	write_sentence(w, "run", u->run);
	write_sentence(w, "fix", u->fix);
}

/* A file that refers to the exports gets most of their unknowns from them. */
static void write_unknowns(struct yaml_writer *w)
{
	bool any = false;

	VEC_EACH(u, &w->inv->unknowns) {
		if (w->refer && !u->is_lost_by_reference)
			continue;
		if (!any) {
			end_line(w);
			sb_add(&w->sb, "doubts:");
			end_line_with_comment(w,
			                      "what the exports leave unknown; remove what you have resolved");
		}
		any = true;
		write_unknown(w, u);
	}
}

void inventory_yaml(FILE *out, const struct inventory *inv, const char *command, const char *title,
                    const struct referred_exports *refer)
{
	struct yaml_writer w = {.out = out, .inv = inv, .refer = refer};
	const struct found_shard *shard = inv->shards.at;

	sb_add(&w.sb, "# ");
	sb_add_clean(&w.sb, command, strlen(command));
	sb_add(&w.sb, "\nfaultline: 1\ntitle: ");
	if (strpbrk(title, ":#'\"{}[]&*!|>%@`\\") || text_name_fault(title, strlen(title)))
		sb_add_yaml(&w.sb, title);
	else
		sb_add(&w.sb, title);
	end_line(&w);
	sb_add(&w.sb, "levels: [");
	for (size_t i = 0; i < w.inv->levels.len; i++)
		add_item(&w, w.inv->levels.at[i].name, i == 0, 0);
	sb_addc(&w.sb, ']');
	end_line(&w);
	end_line(&w);
	sb_add(&w.sb, "topology:");
	if (refer) {
		end_line(&w);
		write_from_reference(&w, 1, NULL);
	} else {
		write_domains(&w, 0, inv->domains.len);
		write_shared(&w);
	}
	if (inv->service_order.len) {
		end_line(&w);
		sb_add(&w.sb, "services:");
		end_line_with_comment(&w, inv->no_requirement);
	}
	for (size_t i = 0; i < inv->service_order.len; i++)
		shard = write_service(&w, inv->service_order.at[i], shard);
	if (!refer) { /* the reference to the exports covers both */
		write_as_found_scenario(&w);
		sb_add_disks(&w.sb, inv);
	}
	write_unknowns(&w);
	sb_flush(&w.sb, out, 0);
	sb_release(&w.sb);
}

/* ---- JSON ---- */

/* The result of an import as JSON. */

void import_json(FILE *out, const struct inventory *inv, const struct import_account *account)
{
	struct json j = json_report(out, NULL);

	json_add(&j, "command: %s, exports: [", account->command);
	ARRAY_EACH(e, account->exports, account->nexports) {
		json_add(&j, "{file: %s", e->name);
		if (e->title)
			json_add(&j, "kind: %s, title: %s, machines: %zu, groups: %zu", e->shape, e->title,
			         e->machines, e->shards);
		json_close(&j);
	}
	json_close(&j);
	if (account->output)
		json_text(&j, "output", account->output);
	else
		json_add_null(&j, "output");
	if (account->placement)
		json_text(&j, "placement", account->placement);
	if (account->output || account->placement) {
		int64_t machines = 0;

		json_add(&j, "levels: [");
		VEC_EACH(level, &inv->levels)
			json_text(&j, NULL, level->name);
		json_add(&j, "], down: [");
		VEC_EACH(d, &inv->domains) {
			machines += d->machine != NOTHING;
			if (d->down)
				json_text(&j, NULL, d->reference);
		}
		json_add(&j, "], machines: %jd, groups: %zu, copies: %zu", machines, inv->shards.len - 1,
		         inv->replicas.len);
	}
	diagnostics_json(&j, "diagnostics", account->source, inv->diags);
	json_end(&j);
}

/* ---- the placement of exports that were read ---- */

void sb_add_exports_title(struct strbuf *sb, const struct exports *e)
{
	const char *at = sb_text(&e->title);

	if (e->systems.len)
		sb_add_word_list(sb, &e->systems, " and ");
	else
		sb_add(sb, "Imported");
	sb_add(sb, ", from ");
	for (bool first = true; *at; first = false) {
		size_t len = strcspn(at, "\n");
		sb_add(sb, first ? "" : at[len] ? ", " : " and ");
		sb_add_clean(sb, at, len);
		at += len + (at[len] != '\0');
	}
}

char *exports_placement_text(struct exports *e, size_t *ret_len)
{
	CLEANUP(sb_release) struct strbuf title = {0};
	char *text = NULL;
	FILE *out = open_memstream(&text, ret_len);

	if (!out) {
		out_of_memory(0);
		return NULL;
	}
	sb_add_exports_title(&title, e);
	inventory_yaml(out, &e->inv, "faultline import", sb_text(&title), NULL);
	fclose(out);
	return text;
}
