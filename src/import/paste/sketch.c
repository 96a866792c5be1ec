/* sketch - drafts a placement file from an output that people paste, but that can't be checked */
#include "import/paste/sketch.h"

#include "import/paste/prompts_p.h"
#include "import/paste/usual_pastes_p.h"
#include "import/text/lines_p.h"

#define MAX_MEMBERS 100u /* a larger draft is no help in a message */

struct sketch {
	const struct usual_paste *paste;
	struct pasted_members members;
	bool has_level[PASTED_LEVELS];
	const char *copies; /* the value of replication_factor, or NULL */
	struct arena *arena;
	VEC(const char *) lines;
};

/* ---- members ---- */

/* Replaces what would need quotes in YAML or in a shell. */
static struct slice plain_name(struct sketch *s, struct slice name)
{
	char *plain = arena_strndup(s->arena, name.at, name.len);

	for (size_t i = 0; i < name.len; i++)
		if (!plain[i] || !is_word_with_signs((struct slice){plain + i, 1}, "._-"))
			plain[i] = '_';
	return slice_of(plain);
}

/* Keeps a member once if its row was pasted twice. It is down if either row says so. */
static void merge_repeated_members(struct pasted_members *m)
{
	struct pasted_member *end = m->all.at;

	VEC_EACH(member, &m->all) {
		struct pasted_member *same = m->all.at;

		while (same < end && !(slice_equal(same->name, member->name) &&
		                       slice_equal(same->service, member->service)))
			same++;
		if (same == end)
			*end++ = *member;
		same->is_down |= member->is_down;
	}
	m->all.len = (size_t)(end - m->all.at);
}

/* Returns false if there are too many, or a draft would lose their failure domains. */
static bool read_pasted_members(struct sketch *s, struct slice text)
{
	struct pasted_members *m = &s->members;

	for (struct text_lines lines = lines_of(text);
	     m->all.len <= MAX_MEMBERS && lines_next(&lines);)
		if (slice_trim(lines.now).len)
			s->paste->read_line(m, slice_trim(lines.now));
	if (m->all.len > MAX_MEMBERS)
		return false;
	if (!s->paste->shares_machines)
		merge_repeated_members(m);
	for (unsigned i = 1; i <= m->unlisted && m->all.len <= MAX_MEMBERS; i++)
		vec_push(&m->all, (struct pasted_member){
							  .name = slice_of(arena_printf(s->arena, "unlisted-%u", i)),
							  .is_down = true,
						  });
	VEC_EACH(member, &m->all) {
		member->name = plain_name(s, member->name.len ? member->name : slice_of("unnamed"));
		member->service = member->service.len ? plain_name(s, member->service) :
		                                        slice_of(s->paste->service);
		for (unsigned level = 0; level < PASTED_LEVELS; level++) {
			struct slice *domain = &member->in[level];

			s->has_level[level] |= domain->len && !slice_is(*domain, "default");
			*domain = plain_name(s, domain->len ? *domain : slice_of("default"));
		}
	}
	return m->all.len <= MAX_MEMBERS && !m->has_other_domains;
}

/* Lists each machine with a member that is down once. */
static const char *list_failed_machines(struct sketch *s, const char *separator)
{
	CLEANUP(sb_release) struct strbuf list = {0};

	VEC_EACH(member, &s->members.all) {
		bool is_new = member->is_down;

		for (const struct pasted_member *other = s->members.all.at; other < member; other++)
			is_new &= !slice_equal(other->name, member->name) || !other->is_down;
		if (is_new)
			sb_addf(&list, "%s%s", list.len ? separator : "", member->name.at);
	}
	return arena_strdup(s->arena, sb_text(&list));
}

/* ---- the draft ---- */

static void add_replicas(struct strbuf *list, const struct sketch *s, struct slice service,
                         bool leads)
{
	VEC_EACH(member, &s->members.all) {
		if (member->leads != leads || !slice_equal(member->service, service))
			continue;
		sb_add(list, list->len ? ", " : "");
		sb_addf(list, member->is_witness ? "{at: %s, role: witness}" : "%s", member->name.at);
	}
}

static void add_service_line(struct sketch *s, struct slice service)
{
	CLEANUP(sb_release) struct strbuf replicas = {0};

	add_replicas(&replicas, s, service, true);
	add_replicas(&replicas, s, service, false);
	vec_push(&s->lines, arena_printf(s->arena, "  %s: {%s%s%s, replicas: [%s]}", service.at,
	                                 s->paste->keys, s->copies ? ", replication_factor: " : "",
	                                 s->copies ? s->copies : "", sb_text(&replicas)));
}

/* Returns whether two members are in the same domains of the first `n` levels. */
static bool share_domains(const struct pasted_member *a, const struct pasted_member *b, unsigned n)
{
	for (unsigned level = 0; level < n; level++)
		if (!slice_equal(a->in[level], b->in[level]))
			return false;
	return true;
}

static struct slice name_at(const struct pasted_member *member, unsigned level)
{
	return level < PASTED_LEVELS ? member->in[level] : member->name;
}

static bool is_first_in_domain(const struct sketch *s, const struct pasted_member *member,
                               unsigned level)
{
	for (const struct pasted_member *other = s->members.all.at; other < member; other++)
		if (share_domains(other, member, level) &&
		    slice_equal(name_at(other, level), name_at(member, level)))
			return false;
	return true;
}

/* Adds `key` with what it contains: the domains from `level` on that are next to `first`. */
static void add_domain_lines(struct sketch *s, const char *key, int indent,
                             const struct pasted_member *first, unsigned level)
{
	CLEANUP(sb_release) struct strbuf machines = {0};

	while (level < PASTED_LEVELS && !s->has_level[level])
		level++;
	if (level < PASTED_LEVELS)
		vec_push(&s->lines, arena_printf(s->arena, "%*s%s:", indent, "", key));
	VEC_EACH(member, &s->members.all) {
		if (!share_domains(member, first, level) || !is_first_in_domain(s, member, level))
			continue;
		if (level < PASTED_LEVELS)
			add_domain_lines(s, member->in[level].at, indent + 2, member, level + 1);
		else
			sb_addf(&machines, "%s%s", machines.len ? ", " : "", member->name.at);
	}
	if (level == PASTED_LEVELS)
		vec_push(&s->lines,
		         arena_printf(s->arena, "%*s%s: [%s]", indent, "", key, sb_text(&machines)));
}

/* A guessed number would pass for a fact, so an unknown one is a word that doesn't load. */
#define UNKNOWN_COPIES "COPIES"

static const char *word_for_copies(struct sketch *s, int copies)
{
	return copies < 0 ? UNKNOWN_COPIES : arena_printf(s->arena, "%d", copies);
}

/* Returns "3", or "{east: 3, west: 2}" if the datacenters differ. */
static const char *describe_copies(struct sketch *s)
{
	const int first = pasted_copies(&s->members, s->members.all.at->in[PASTED_DC]);
	CLEANUP(sb_release) struct strbuf list = {0};
	bool differ = false;

	VEC_EACH(member, &s->members.all) {
		if (!is_first_in_domain(s, member, PASTED_DC))
			continue;
		const int copies = pasted_copies(&s->members, member->in[PASTED_DC]);

		differ |= copies != first;
		sb_addf(&list, "%s%s: %s", list.len ? ", " : "", member->in[PASTED_DC].at,
		        word_for_copies(s, copies));
	}
	return differ ? arena_printf(s->arena, "{%s}", sb_text(&list)) :
	                word_for_copies(s, first ? first : -1);
}

static const char *what_to_check(const struct sketch *s)
{
	if (!s->copies)
		return s->paste->to_check;
	return strstr(s->copies, UNKNOWN_COPIES) ? "replace " UNKNOWN_COPIES
	                                           " with the number of copies" :
	                                           "check that all keyspaces have as many copies";
}

static void add_draft(struct sketch *s)
{
	vec_push(&s->lines, arena_printf(s->arena, "%s is only enough for a draft:",
	                                 s->paste->is_foreign ? "it" : s->paste->what));
	vec_push(&s->lines, "faultline: 1");
	vec_push(&s->lines, arena_printf(s->arena, "levels: [%s%snode]",
	                                 s->has_level[PASTED_DC] ? "dc, " : "",
	                                 s->has_level[PASTED_RACK] ? "rack, " : ""));
	add_domain_lines(s, "topology", 0, s->members.all.at, 0);
	vec_push(&s->lines, "services:");
	VEC_EACH(member, &s->members.all) {
		const struct pasted_member *first = s->members.all.at;

		while (!slice_equal(first->service, member->service))
			first++;
		if (first == member)
			add_service_line(s, member->service);
	}
}

static void describe_sketch(struct sketch *s, struct diag *d)
{
	const char *down = list_failed_machines(s, " ");
	const char *run = *down ? arena_printf(s->arena, "whatif cluster.yaml kill %s", down) :
	                          "check cluster.yaml";
	const char *advice = arena_printf(s->arena,
	                                  "save the draft as cluster.yaml, %s, and run: faultline %s",
	                                  what_to_check(s), run);

	if (*down)
		vec_push(&s->lines,
		         arena_printf(s->arena, "it shows failures on %s", list_failed_machines(s, ", ")));
	add_draft(s);
	vec_push(&s->lines, NULL);
	d->details = arena_copy(s->arena, s->lines.at, s->lines.len * sizeof(*s->lines.at));
	if (d->hint)
		d->alternative = advice;
	else
		d->hint = advice;
}

void diag_add_sketch(struct diag_list *diags, struct diag *d, const char *text, size_t len)
{
	struct sketch s = {.paste = find_usual_paste((struct slice){text, len}),
	                   .arena = &diags->arena};

	if (s.paste && s.paste->kind)
		diag_hint(diags, d, "'faultline import --how %s' shows what to run", s.paste->kind);
	if (s.paste && read_pasted_members(&s, (struct slice){text, len})) {
		s.copies = s.paste->needs_copies ? describe_copies(&s) : NULL;
		describe_sketch(&s, d);
	}
	free_all(s.members.all.at, s.lines.at);
}

const char *sketched_command_of(const char *product)
{
	if (slice_is_like_any(slice_of(product), "proxmox|proxmox-ha|proxmox-ve|pve|pvecm"))
		return "pvecm status";
	return slice_is_like(slice_of(product), "repmgr") ? "repmgr cluster show" : NULL;
}
