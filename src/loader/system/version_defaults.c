/* version_defaults - gives a service the defaults of its version and its setup */
#include <string.h>

#include "base/ascii.h"
#include "base/messages.h"
#include "base/text.h"
#include "loader/system/system_p.h"

static const char version_key[] = "version";

bool is_version_key(const char *key)
{
	return !strcmp(key, version_key);
}

/* Returns whether the service lacks a key, and could have it. */
static bool lacks_setting(const struct service_draft *draft, const struct system *system,
                          const char *key)
{
	const struct parameter *target = parameter_set_by(system, &system->params, key);

	VEC_EACH(p, &draft->params)
		if (target ? parameter_set_by(system, &system->params, p->name) == target :
		             text_is_same_word(p->name, key))
			return false;
	return target ? !target->redefined && !target->is_own :
	                product_settings_find(&draft->settings, "effects", key) != NULL;
}

static void add_defaults(struct service_draft *draft, const struct system *system,
                         const struct yaml_node *defaults, struct src_pos pos)
{
	YAML_EACH(key, defaults)
		if (lacks_setting(draft, system, key->text))
			vec_push(&draft->params, (struct parameter){.name = key->text,
			                                            .key = pos,
			                                            .value = {key->value->text, pos},
			                                            .is_set = true,
			                                            .is_implied = true});
}

/* "8.0" stands for its latest release. */
static bool is_before(const char *version, const char *release)
{
	const size_t len = strlen(version);

	return (strncmp(version, release, len) != 0 || release[len] != '.') &&
	       compare_versions(version, release) < 0;
}

void add_implied_settings(struct service_draft *draft, const struct system *system)
{
	const struct scalar version = draft->version;

	ARRAY_EACH(row, draft->settings.rows, draft->settings.nrows)
		add_defaults(draft, system, yaml_get(*row, "defaults"), draft->system.pos);
	YAML_EACH(change, version.text ? product_settings_part(&draft->settings, "before") : NULL)
		if (is_before(version.text, change->text))
			add_defaults(draft, system, change->value, version.pos);
}

/* Keeps the numbers of a version. Text without any is an error if defaults depend on it. */
static void keep_version(struct loader *l, struct service_draft *draft, const struct system *system,
                         struct scalar version)
{
	const struct yaml_node *change = yaml_first(product_settings_part(&draft->settings, "before"));
	char numbers[LONGEST_VERSION];

	copy_version_numbers(numbers, sizeof(numbers), version.text);
	if (numbers[0]) {
		draft->version = (struct scalar){arena_strdup(&l->arena, numbers), version.pos};
	} else if (change && !system_has_parameter(system, version_key)) {
		struct diag *d = error_at(l, BAD_CHOICE, version.pos, MSG_BAD_CHOICE,
		                          shown(l, version.text), version_key);

		add_hint(l, d, "write its number, such as %s", change->text);
	}
}

static void note_old_version(struct loader *l, struct service_draft *draft, struct scalar version,
                             const char *oldest)
{
	const struct parameter key = {.name = version_key, .value = version};
	struct diag *note = add_setting_note(
		l, draft, version.pos, arena_printf(&l->arena, MSG_VERSION_RAISED, version.text, oldest));

	add_hint(l, note, "set the keys in which your version differs, and write 'version: %s'", oldest);
	mention_ignored_setting(l, draft, &key,
	                        arena_printf(&l->builder.model->arena,
	                                     "the model describes version %s and later", oldest));
}

static void raise_to_oldest_known(struct loader *l, struct service_draft *draft,
                                  const struct parameter *declared, struct scalar *version)
{
	char numbers[LONGEST_VERSION];

	copy_version_numbers(numbers, sizeof(numbers), version->text);
	if (!numbers[0] || !declared->versions || version_choice(declared, numbers))
		return;
	version->text = declared->choices->name;
	note_old_version(l, draft, (struct scalar){arena_strdup(&l->arena, numbers), version->pos},
	                 version->text);
}

/* Returns "4" for "4.x". */
static const char *without_wildcard(struct loader *l, const char *version)
{
	const char *wildcard = strstr(version, ".x");

	return wildcard ? arena_strndup(&l->arena, version, (size_t)(wildcard - version)) : version;
}

/* Returns "4.4" for "MongoDB 4.4", or else NULL. `name` can be NULL. */
static const char *version_in_name(const char *name)
{
	const size_t len = name ? strcspn(name, "0123456789") : 0;

	if (!len || !name[len] || !strchr(" :-", name[len - 1]))
		return NULL;
	return name[len + strspn(name + len, "0123456789.x")] ? NULL : name + len;
}

/* Returns "3.2" for "bitnami/kafka:3.2" if that is an image of the system, or else NULL. */
static const char *version_of_image(struct loader *l, const struct system *system,
                                    const char *image)
{
	const char *slash = strrchr(image, '/');
	const char *name = slash ? slash + 1 : image, *tag = strchr(name, ':');

	if (!tag)
		return NULL;
	const char *product = arena_strndup(&l->arena, name, (size_t)(tag - name));

	return strlen(product) > 3 && !strncmp(system->name, product, strlen(product)) ? tag + 1 : NULL;
}

static bool depends_on_version(const struct service_draft *draft, const struct system *system)
{
	const struct parameter *declared = find_parameter(&system->params, version_key);

	return declared ? declared->versions :
	                  product_settings_part(&draft->settings, "before") != NULL;
}

/* Reads `engine_version`, or the tag in `image`, as the version of a service without one. */
static void rename_version_key(struct loader *l, struct service_draft *draft,
                               const struct system *system)
{
	if (find_parameter(&draft->params, version_key) || !depends_on_version(draft, system))
		return;
	struct parameter *p = find_parameter(&draft->params, "engine_version");
	const char *version = p ? p->value.text : NULL;
	char numbers[LONGEST_VERSION];

	if (!p && (p = find_parameter(&draft->params, "image")) && p->value.text)
		version = version_of_image(l, system, p->value.text);
	if (!version)
		return;
	copy_version_numbers(numbers, sizeof(numbers), version);
	if (!numbers[0])
		return;
	p->name = version_key;
	p->value.text = arena_strdup(&l->arena, numbers);
}

void take_version(struct loader *l, struct service_draft *draft, const struct system *system)
{
	rename_version_key(l, draft, system);
	const struct parameter *declared = find_parameter(&system->params, version_key);
	struct parameter *set = find_parameter(&draft->params, version_key);
	struct scalar version = set ? set->value : draft->system;

	if (!set)
		version.text = system->pos.line ? NULL : version_in_name(draft->system.text);
	if (!version.text || (declared && declared->is_own))
		return;
	const bool is_latest = !ascii_casecmp(version.text, "latest");

	const bool has_kraft = strstr(version.text, ".kraft"); /* as in MSK's "3.9.x.kraft" */

	version.text = without_wildcard(l, version.text);
	if (set && declared && !is_latest) {
		set->value = version;
		raise_to_oldest_known(l, draft, declared, &set->value);
	} else if (is_latest || !system_has_parameter(system, version_key)) {
		VEC_KEEP(p, &draft->params, strcmp(p->name, version_key) != 0);
	}
	if (!is_latest)
		keep_version(l, draft, system, version);
	if (has_kraft && !find_parameter(&draft->params, "process.roles"))
		vec_push(&draft->params, (struct parameter){.name = "process.roles",
		                                            .key = version.pos,
		                                            .value = {"broker", version.pos},
		                                            .is_set = true,
		                                            .is_implied = true});
	const char *oldest = yaml_text(product_settings_part(&draft->settings, "oldest"));

	if (oldest && draft->version.text && !(declared && declared->versions) &&
	    is_before(draft->version.text, oldest))
		note_old_version(l, draft, draft->version, oldest);
}
