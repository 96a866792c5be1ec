/* keys - names of keys, as they are shown and as they are typed in scripts. */
#include "ui/widget/widget_p.h"

#include <string.h>

#include "base/text.h"
#include "ui/ui.h"

static const struct {
	int32_t key;
	const char *shown, *typed;
} key_names[] = {
	{K_ENTER, "Enter", "Enter"},
	{K_TAB, "Tab", "Tab"},
	{K_BACK_TAB, "Shift-Tab", "S-Tab"},
	{K_ESC, "Esc", "Esc"},
	{K_SPACE, "Space", "Space"},
	{K_BACKSPACE, "Backspace", "BS"},
	{K_DELETE, "Del", "Del"},
	{K_UP, "Up", "Up"},
	{K_DOWN, "Down", "Down"},
	{K_LEFT, "Left", "Left"},
	{K_RIGHT, "Right", "Right"},
	{K_PAGE_UP, "PgUp", "PgUp"},
	{K_PAGE_DOWN, "PgDn", "PgDn"},
	{K_HOME, "Home", "Home"},
	{K_END, "End", "End"},
	{K_WORD_LEFT, "^Left", "C-Left"},
	{K_WORD_RIGHT, "^Right", "C-Right"},
	{K_WORD_DELETE, "^Del", "C-Del"},
	{K_WORD_BACKSPACE, "^Backspace", "C-BS"},
	{'<', "<", "lt"},
};
void sb_add_key(struct strbuf *sb, int32_t key)
{
	char bytes[4];

	for (size_t i = 0; i < COUNT_OF(key_names); i++)
		if (key_names[i].key == key) {
			sb_add(sb, key_names[i].shown);
			return;
		}
	if (key == K_DIGIT)
		sb_add(sb, "0-9");
	else if (key < ' ')
		sb_addf(sb, "^%c", (char)(key + '@'));
	else
		sb_addn(sb, bytes, utf8_put(key, bytes));
}

static bool is_name(const char *name, size_t len, const char *of)
{
	return strlen(of) == len && !strncmp(name, of, len);
}

static int32_t key_named(const char *name, size_t len)
{
	if (len == 3 && !strncmp(name, "C-", 2))
		return K_CTRL(name[2]);
	for (size_t i = 0; i < COUNT_OF(key_names); i++)
		if (is_name(name, len, key_names[i].typed) || is_name(name, len, key_names[i].shown))
			return key_names[i].key;
	return 0;
}

size_t key_read(const char *text, int32_t *ret)
{
	const char *end = *text == '<' ? strchr(text, '>') : NULL;

	if (*text != '<')
		return utf8_next(text, strlen(text), ret);
	if (!end)
		return 0;
	*ret = key_named(text + 1, (size_t)(end - text - 1));
	return *ret ? (size_t)(end - text) + 1 : 0;
}

void sb_add_keys(struct strbuf *sb, const int32_t *keys, size_t n)
{
	for (size_t i = 0; i < n && keys[i]; i++) {
		sb_add(sb, i ? " " : "");
		sb_add_key(sb, keys[i]);
	}
}
