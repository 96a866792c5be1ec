/* ui_preferences - reads the user's own colors and keys. */
#include "ui/ui_p.h"

#include <stdlib.h>
#include <string.h>

#include "base/did_you_mean.h"
#include "base/text.h"

const char *const theme_choices[] = {"auto", "dark", "light", "high-contrast", "mono", NULL};

#define NO_SUCH_WORD "FL043"
#define KEY_CONFLICT "FL028"

static void report_unknown_word(struct diag_list *diags, const struct scalar *s,
                                const char *what, const struct did_you_mean *close)
{
	struct diag *d = diag_error(diags, NO_SUCH_WORD, s->pos, "there is no %s '%s'", what, s->text);
	CLEANUP(sb_release) struct strbuf names = {0};

	if (close)
		sb_add_close(&names, close);
	if (names.len)
		diag_hint(diags, d, "did you mean %s?", sb_text(&names));
}

/* Returns the index of a word in a list that ends with NULL, or -1 after reporting an error. */
static int find_word(struct diag_list *diags, const struct scalar *s, const char *what,
                     const char *const *words, size_t n)
{
	struct did_you_mean close = did_you_mean_begin(s->text);

	for (size_t i = 0; i < n && words[i]; i++) {
		if (!strcmp(words[i], s->text))
			return (int)i;
		did_you_mean_offer(&close, words[i]);
	}
	report_unknown_word(diags, s, what, &close);
	return -1;
}

/* ---- colors ---- */

/* Parses "214 bold" or "red": an optional palette color, and attributes. */
static bool parse_color(const char *text, struct text_attrs *ret)
{
	static const char *const colors[] = {"black", "red", "green", "yellow",
	                                      "blue", "magenta", "cyan", "white"};
	static const struct { const char *word; uint8_t attr; } attributes[] = {
		{"bold", ATTR_BOLD}, {"dim", ATTR_DIM}, {"underline", ATTR_UNDERLINE},
		{"reverse", ATTR_REVERSE}, {"default", 0},
	};

	*ret = (struct text_attrs){.color = -1, .paper = -1};
	while (*(text += strspn(text, " "))) {
		size_t len = strcspn(text, " ");
		char *end;
		long number = strtol(text, &end, 10);
		bool known = end == text + len && number >= 0 && number < 256;

		if (known)
			ret->color = (int16_t)number;
		for (size_t i = 0; i < COUNT_OF(colors); i++)
			if (strlen(colors[i]) == len && !strncmp(text, colors[i], len)) {
				ret->color = (int16_t)i;
				known = true;
			}
		for (size_t i = 0; i < COUNT_OF(attributes); i++)
			if (strlen(attributes[i].word) == len && !strncmp(text, attributes[i].word, len)) {
				ret->attrs |= attributes[i].attr;
				known = true;
			}
		if (!known)
			return false;
		text += len;
	}
	return true;
}

static void set_color(struct diag_list *diags, const struct raw_preference *said,
                      struct own_paints *ret)
{
	int style = find_word(diags, &said->name, "part of the screen called", style_names, STYLES);
	struct text_attrs paint;
	struct diag *d;

	if (!parse_color(said->value.text, &paint)) {
		d = diag_error(diags, NO_SUCH_WORD, said->value.pos, "'%s' is not a color", said->value.text);
		diag_hint(diags, d, "a number from 0 to 255 or red, green, ..., with bold, underline, dim or "
		                    "reverse: '214 bold'");
	} else if (style >= 0) {
		ret->is_set[style] = true;
		ret->attrs[style] = paint;
	}
}

/* ---- keys ---- */

/* Parses "K", "Enter", "^R" or "C-r". */
static bool parse_key(const char *text, int32_t *ret)
{
	CLEANUP(sb_release) struct strbuf typed = {0};
	size_t len = strlen(text);
	int32_t key;

	if (len && utf8_next(text, len, &key) == len) {
		*ret = key;
		return key > ' ' && !cp_is_hostile(key);
	}
	if (len == 2 && *text == '^')
		sb_addf(&typed, "<C-%c>", text[1] | ' ');
	else
		sb_addf(&typed, "<%s>", text);
	return key_read(sb_text(&typed), ret) == typed.len;
}

static struct ui_command *find_command(struct diag_list *diags, struct ui_command *commands,
                                       const struct scalar *name)
{
	struct did_you_mean close = did_you_mean_begin(name->text);

	for (struct ui_command *c = commands; c->name; c++) {
		if (!strcmp(c->name, name->text))
			return c;
		did_you_mean_offer(&close, c->name);
	}
	report_unknown_word(diags, name, "command", &close);
	return NULL;
}

static void add_key(struct diag_list *diags, struct ui_command *c,
                    const struct raw_preference *said)
{
	int32_t key = 0;
	size_t i = 0;

	while (i < COUNT_OF(c->keys) && c->keys[i])
		i++;
	if (!parse_key(said->value.text, &key))
		diag_hint(diags, diag_error(diags, NO_SUCH_WORD, said->value.pos, "'%s' is no key",
		                            said->value.text),
		          "a character, ^R, or a name that 'faultline keys' has: Enter, PgUp");
	else if (i == COUNT_OF(c->keys))
		diag_error(diags, NO_SUCH_WORD, said->value.pos, "'%s' has %zu keys already", c->name, i);
	else
		c->keys[i] = key;
}

static bool command_has_key(const struct ui_command *c, int32_t key)
{
	for (size_t i = 0; i < COUNT_OF(c->keys); i++)
		if (c->keys[i] == key)
			return key != 0;
	return false;
}

/* Returns another command with this key in a common view, or NULL. */
static struct ui_command *find_key_conflict(struct ui_command *commands, const struct ui_command *c,
                                        int32_t key)
{
	for (struct ui_command *other = commands; other->name; other++)
		if (other != c && (other->modes & c->modes) && command_has_key(other, key))
			return other;
	return NULL;
}

/* Returns the first entry with own keys for the command, or NULL. */
static const struct raw_preference *own_keys_of(const struct raw_preferences *said,
                                                const struct ui_command *c)
{
	for (size_t i = 0; i < said->keys.len; i++)
		if (!strcmp(said->keys.at[i].name.text, c->name))
			return &said->keys.at[i];
	return NULL;
}

/*
 * Default keys give way to the user's own. So a new default key can't break the preferences that
 * somebody wrote for an earlier version. Two commands with own keys must not share one.
 */
static void resolve_conflicts(struct diag_list *diags, struct ui_command *commands,
                              const struct raw_preferences *said, const struct raw_preference *own)
{
	struct ui_command *c = commands, *other;
	int32_t key;

	while (c->name && strcmp(c->name, own->name.text) != 0)
		c++;
	if (!c->name || !own->value.text || !parse_key(own->value.text, &key))
		return;
	while (command_has_key(c, key) && (other = find_key_conflict(commands, c, key))) {
		const struct raw_preference *earlier = own_keys_of(said, other);
		if (earlier && earlier < own)
			diag_hint(diags,
			          diag_error(diags, KEY_CONFLICT, own->value.pos, "'%s' is already the key "
			                                                          "for %s",
			                     own->value.text, other->name),
			          "give %s another one, or none: '%s: []'", other->name, other->name);
		if (earlier)
			return;
		size_t kept = 0;
		for (size_t i = 0; i < COUNT_OF(other->keys); i++)
			if (other->keys[i] != key)
				other->keys[kept++] = other->keys[i];
		while (kept < COUNT_OF(other->keys))
			other->keys[kept++] = 0;
		if (!other->keys[0])
			diag_hint(diags,
			          diag_add(diags, KEY_CONFLICT, SEVERITY_NOTE, own->value.pos,
			                   "'%s' was the only key of %s, which has none now", own->value.text,
			                   other->name),
			          "give %s another one, or none: '%s: []'", other->name, other->name);
	}
}

static void set_keys(const struct raw_preferences *said, struct diag_list *diags,
                     struct preferences *ret)
{
	const size_t errors = diags->errors;
	size_t nunknown = 0;

	if (!said->keys.len)
		return;
	size_t n = 0;
	while (ui_commands[n].name)
		n++;
	ret->commands = xcalloc(n + 1, sizeof(*ui_commands));
	memcpy(ret->commands, ui_commands, (n + 1) * sizeof(*ui_commands));
	struct ui_command *c = NULL;
	for (size_t i = 0; i < said->keys.len; i++) {
		const struct raw_preference *own = &said->keys.at[i];

		/* the first entry of a command replaces its default keys */
		if (!i || strcmp(own[-1].name.text, own->name.text) != 0) {
			c = find_command(diags, ret->commands, &own->name);
			nunknown += !c;
			if (c)
				memset(c->keys, 0, sizeof(c->keys));
		}
		if (c && own->value.text)
			add_key(diags, c, own);
	}
	for (size_t i = 0; i < said->keys.len; i++)
		resolve_conflicts(diags, ret->commands, said, &said->keys.at[i]);
	if (diags->errors == errors + nunknown) /* a command that doesn't exist needs no key */
		return;
	free(ret->commands); /* incomplete key bindings would be worse than the defaults */
	ret->commands = NULL;
}

void preferences_make(const struct raw_preferences *said, struct diag_list *diags,
                      struct preferences *ret)
{
	*ret = (struct preferences){.theme = -1};
	if (said->theme.text)
		ret->theme = find_word(diags, &said->theme, "theme", theme_choices, SIZE_MAX);
	for (size_t i = 0; i < said->colors.len; i++)
		set_color(diags, &said->colors.at[i], &ret->paints);
	set_keys(said, diags, ret);
}

void preferences_release(struct preferences *p)
{
	free(p->commands);
	p->commands = NULL;
}
