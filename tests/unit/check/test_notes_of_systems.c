/* Tests that a correct file for each built-in system gets no note, only assumptions. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "lib/checked.h"
#include "systems/catalog.h"

/* A system gets the first layout that has enough replicas for it. */
static const char *const layouts[] = {
	"levels: [region, zone, node]\ntopology: {r: {a: [a1], b: [b1], c: [c1]}}\n"
	"services: {s: {replicas: [a1, b1, c1], ",
	"levels: [region, zone, node]\ntopology: {r: {a: [a(1..3)], b: [b(1..3)], c: [c(1..3)]}}\n"
	"services: {s: {replicas: [a(1..3), b(1..3), c(1..3)], ",
	"levels: [region, zone]\ntopology: {a: [a(1..3)], b: [b(1..3)], c: [c(1..3)]}\n"
	"services: {s: {replicas: [a, b, c], ",
	/* an external provider has no replicas */
	"levels: [region, zone, node]\ntopology: {r: {a: [a1], b: [b1], c: [c1]}}\nservices: {s: {",
};

static void check_system(const char *layout, const char *system, const char *fields,
                         struct diag_list *ret)
{
	CLEANUP(sb_release) struct strbuf yaml = {0};

	sb_addf(&yaml, "faultline: 1\n%s%s", layout, fields);
	if (!strstr(fields, "system: "))
		sb_addf(&yaml, "system: %s", system);
	sb_add(&yaml, "}}\n");
	check_text(sb_text(&yaml), ret);
}

static const char *layout_for(const char *system)
{
	for (size_t i = 0; i < COUNT_OF(layouts); i++) {
		CLEANUP(diag_release) struct diag_list diags = {.cap = 0};

		check_system(layouts[i], system, "", &diags);
		if (!diags.errors)
			return layouts[i];
	}
	fail_msg("no layout is correct for %s", system);
	return NULL;
}

static const struct diag *first_note(const struct diag_list *diags)
{
	DIAG_EACH(d, diags)
		if (d->severity == SEVERITY_NOTE && !d->assumption)
			return d;
	return NULL;
}

static void a_plain_file__has_no_note(void **state)
{
	size_t systems = 0;

	(void)state;
	for (const struct embedded *system = builtin_systems; system->name; system++, systems++) {
		CLEANUP(diag_release) struct diag_list diags = {.cap = 0};

		check_system(layout_for(system->name), system->name, "", &diags);
		const struct diag *note = first_note(&diags);
		if (note)
			fail_msg("%s: [%s] %s", system->name, note->code, note->message);
	}
	assert_true(systems > 100);
}

/* Appends the first quoted setting of a hint to the fields of a service. */
static void take_hint(const char *system, const struct diag *note, struct strbuf *fields)
{
	const char *begin = note->hint ? strchr(note->hint, '\'') : NULL;
	const char *end = begin ? strchr(begin + 1, '\'') : NULL;

	if (!end || !memchr(begin, ':', (size_t)(end - begin)))
		fail_msg("%s: [%s] names no setting: %s", system, note->code, note->hint);
	else
		sb_addf(fields, "%.*s, ", (int)(end - begin - 1), begin + 1);
}

static void a_note_about_a_requirement__goes_away_with_its_setting(void **state)
{
	size_t taken = 0;

	(void)state;
	for (const struct embedded *system = builtin_systems; system->name; system++) {
		CLEANUP(diag_release) struct diag_list before = {.cap = 0}, after = {.cap = 0};
		CLEANUP(sb_release) struct strbuf fields = {0};
		const char *layout = layout_for(system->name);

		sb_add(&fields, "survive: [zone], ");
		check_system(layout, system->name, sb_text(&fields), &before);
		if (before.errors || !first_note(&before))
			continue;
		take_hint(system->name, first_note(&before), &fields);
		check_system(layout, system->name, sb_text(&fields), &after);
		if (after.errors || first_note(&after))
			fail_msg("%s has an error or a note with %s", system->name, sb_text(&fields));
		taken++;
	}
	assert_true(taken > 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_plain_file__has_no_note),
		cmocka_unit_test(a_note_about_a_requirement__goes_away_with_its_setting),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
