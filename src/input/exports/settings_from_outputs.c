/* settings_from_outputs - takes or compares the settings that the output of their commands shows */
#include "input/exports/settings_from_outputs.h"

#include <string.h>

#include "base/messages.h"
#include "import/inventory/inventory.h"
#include "import/setting_output.h"
#include "input/exports/from_exports.h"
#include "input/exports/write_placement.h"
#include "loader/load_quietly.h"
#include "model/assumed_setting.h"
#include "model/model.h"
#include "model/service.h"
#include "model/unknowns.h"
#include "words/unknown_words.h"
#include "yaml/quoting.h"

/* Returns whether a service can have the setting. Not every value of a real system is modeled. */
static bool is_valid_setting(const struct found_service *s, const char *key, const char *value)
{
	CLEANUP(sb_release) struct strbuf sb = {0};

	sb_add(&sb, "faultline: 1\nlevels: [m]\ntopology: [a, b, c]\nservices:\n  s:\n    system: ");
	sb_add_yaml(&sb, s->system);
	sb_addf(&sb, "\n    replicas: [a, b, c]\n    %s: ", key);
	sb_add_yaml(&sb, value);
	sb_addc(&sb, '\n');
	struct model *m = load_text_quietly(sb_text(&sb), sb.len);
	bool valid = m;
	model_free(m);
	return valid;
}

static void report_unknown_services(const struct model *m, const struct source *output,
                                    struct diag_list *diags)
{
	uint32_t line = 0;

	while ((line = setting_output_next_unknown_service(output->text, output->len, m, line)) != 0) {
		struct diag *d = diag_add(diags, "FL099", SEVERITY_WARNING,
		                          (struct src_pos){.line = line, .col = 1, .file = output->file},
		                          MSG_SETTINGS_UNUSED);
		diag_hint(diags, d, "write the name that the service has here: '+ : %s'",
		          m->nservices ? str_text(m->strings, m->services[0].name) : "NAME");
	}
}

/* Results would otherwise rest on the usual value without a word. */
static void report_unused_setting(struct exports *e, const struct assumed_setting *a,
                                  const struct setting_in_output *is, uint16_t file)
{
	CLEANUP(sb_release) struct strbuf expected = {0};
	const struct src_pos pos = {is->line, is->col, pos_width(strlen(a->names[0])), file};

	sb_add_expected_setting(&expected, a->expect[0]);
	struct diag *d = diag_add(&e->diags, "FL096", SEVERITY_WARNING, pos, MSG_SETTING_NOT_IMPORTABLE,
	                          a->names[0], *is->value ? is->value : "empty", sb_text(&expected));
	if (a->fixed)
		diag_hint(&e->diags, d, "change it to %s in the cluster, and run the command again",
		          sb_text(&expected));
	else
		diag_hint(&e->diags, d, "set '%s' in a placement file", a->set_by ? a->set_by : a->names[0]);
}

/* Warns if an output has another value than the export of the shards, whose value is used. */
static void compare_with_export(struct exports *e, const struct model *m, uint32_t service,
                                const struct assumed_setting *a)
{
	VEC_EACH(setting, &e->settings) {
		const struct source *output = *setting;
		CLEANUP(sb_release) struct strbuf expected = {0};
		struct setting_in_output is;

		if (setting_output_find(output->text, output->len, m, service, a, &is) !=
		    SETTING_DIFFERS)
			continue;
		const struct src_pos pos = {is.line, is.col, pos_width(strlen(a->names[0])), output->file};

		sb_add_expected_setting(&expected, a->expect[0]);
		diag_hint(&e->diags,
		          diag_add(&e->diags, "FL096", SEVERITY_WARNING, pos, MSG_SETTING_OVERRIDDEN,
		                   a->names[0], *is.value ? is.value : "empty", sb_text(&expected)),
		          "run the commands again, so that all outputs are from the same time");
	}
}

static void take_setting(struct exports *e, struct found_service *s, const struct model *m,
                         uint32_t service, const struct unknown *u)
{
	const struct assumed_setting *a = unknown_value(u)->setting;

	VEC_EACH(setting, &e->settings) {
		const struct source *output = *setting;
		struct setting_in_output is;

		enum setting_lookup result =
			setting_output_find(output->text, output->len, m, service, a, &is);
		/* a lag that is small at one moment is no limit */
		if (!is.line || (unknown_value(u)->is_default_time && result == SETTING_EXPECTED))
			continue;
		if (!is_valid_setting(s, a->names[0], is.value)) {
			if (result == SETTING_DIFFERS)
				report_unused_setting(e, a, &is, output->file);
			continue;
		}
		vec_push(&s->settings, (struct found_setting){
			.key = arena_strdup(&e->inv.arena, a->names[0]),
			.value = arena_strdup(&e->inv.arena, is.value)});
		inventory_settle_value(&e->inv, e->inv.service_order.at[service], a->names[0]);
		return;
	}
}

static void suspect_unused_settings(struct inventory *inv)
{
	static const struct unknown_form unused = {
		.id = "unused-settings",
		.interpretation = INTERPRET_MORE,
		.text = MSG_SETTINGS_WITHOUT_SERVICE,
		.fix = "write the name that the service has here, as the warning says",
	};

	vec_push(&inv->unknowns, (struct found_unknown){
		.form = &unused, .n = 1, .id = unused.id, .text = unused.text, .fix = unused.fix,
	});
}

void settings_take_from_outputs(struct exports *e)
{
	size_t len = 0;
	CLEANUP(free_pointer) char *text = exports_placement_text(e, &len);
	struct model *m = text ? load_text_quietly(text, len) : NULL;

	for (uint32_t v = 0; m && v < m->nservices && v < e->inv.service_order.len; v++) {
		struct found_service *s = &e->inv.services.at[e->inv.service_order.at[v]];

		UNKNOWNS_EACH(u, m, v) {
			const struct assumed_setting *a = s->system ? unknown_value(u)->setting : NULL;

			if (a && !a->ignored && a->pos.line)
				compare_with_export(e, m, v, a);
			else if (a && !a->ignored)
				take_setting(e, s, m, v, u);
		}
	}
	size_t findings = e->diags.warnings;

	VEC_EACH(output, &e->settings)
		if (m)
			report_unknown_services(m, *output, &e->diags);
	if (e->diags.warnings > findings)
		suspect_unused_settings(&e->inv);
	model_free(m);
}

static void report_difference(const struct service *sv, const struct assumed_setting *a,
                              const struct setting_in_output *is, uint16_t file,
                              struct diag_list *diags)
{
	const char *value = !is->line ? "missing" : *is->value ? is->value : "empty";
	CLEANUP(sb_release) struct strbuf expected = {0};

	sb_add_expected_setting(&expected, a->expect[0]);
	struct diag *d = diag_add(diags, "FL096", SEVERITY_WARNING,
	                          a->pos.line ? a->pos : sv->pos,
	                          "'%s' should be %s, but is %s in the export", a->names[0],
	                          sb_text(&expected), value);

	diag_identity(diags, d, ID_SETTING_DIFFERS, a->names[0]);
	if (is->line) {
		d->also = (struct src_pos){is->line, is->col, pos_width(strlen(a->names[0])), file};
		d->also_message = "set here";
	}
	if (a->effect)
		diag_add_detail(&diags->arena, d, a->effect);
	if (a->fixed)
		diag_hint(diags, d, "change it to %s in the cluster: setting it here has no effect",
		          sb_text(&expected));
	else
		diag_hint(diags, d, "correct it there, or set '%s' here, so that results are right",
		          a->set_by ? a->set_by : a->names[0]);
}

void settings_compare_with_outputs(const struct model *m, const struct source *output,
                                   struct diag_list *diags)
{
	report_unknown_services(m, output, diags);
	for (uint32_t v = 0; v < m->nservices; v++) {
		const struct service *sv = &m->services[v];

		UNKNOWNS_EACH(u, m, v) {
			const struct assumed_setting *a = unknown_value(u)->setting;
			struct setting_in_output is;

			if (!a || !a->run)
				continue;
			enum setting_lookup result = setting_output_find(
				output->text, output->len, m, v, a, &is);
			bool reported = a->ignored && is.line &&
			                setting_value_fits(a->ignored, is.value, a->unit);
			if (!reported && (result == SETTING_DIFFERS || result == SETTING_MISSING))
				report_difference(sv, a, &is, output->file, diags);
		}
	}
}
