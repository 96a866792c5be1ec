/* characters - widths and normal forms of Unicode characters, from utf8proc */
#include "base/characters.h"

#include <utf8proc.h>

#include "base/mem.h"

static uint8_t cells_of(int32_t cp, utf8proc_category_t category)
{
	int cells = utf8proc_charwidth(cp);

	/*
	 * spacing vowel signs, and characters that are unassigned in the library's version of Unicode:
	 * a terminal shows something
	 */
	if (!cells && (category == UTF8PROC_CATEGORY_MC || category == UTF8PROC_CATEGORY_CN))
		return 1;
	return (uint8_t)cells;
}

uint8_t character_traits(int32_t cp)
{
	utf8proc_category_t category = utf8proc_category(cp);
	int class = cp < 0x80 ? 0 : (int)utf8proc_get_property(cp)->boundclass;
	uint8_t traits = cells_of(cp, category);

	switch (category) {
	case UTF8PROC_CATEGORY_CC:
	case UTF8PROC_CATEGORY_CF:
	case UTF8PROC_CATEGORY_CS:
	case UTF8PROC_CATEGORY_ZL:
	case UTF8PROC_CATEGORY_ZP:
		traits |= CHARACTER_HIDDEN;
		break;
	default:
		break;
	}
	if (class == UTF8PROC_BOUNDCLASS_EXTENDED_PICTOGRAPHIC || class == UTF8PROC_BOUNDCLASS_E_ZWG)
		traits |= CHARACTER_EMOJI;
	return traits;
}

char *characters_normalize(const char *text, size_t *len, bool folded)
{
	int how = UTF8PROC_STABLE | UTF8PROC_COMPOSE |
	          (folded ? UTF8PROC_CASEFOLD | UTF8PROC_COMPAT | UTF8PROC_IGNORE : 0);
	utf8proc_uint8_t *ret = NULL;
	utf8proc_ssize_t n = utf8proc_map((const utf8proc_uint8_t *)text, (utf8proc_ssize_t)*len, &ret,
	                                  (utf8proc_option_t)how);

	if (n == UTF8PROC_ERROR_NOMEM)
		out_of_memory(*len);
	if (n < 0)
		return NULL;
	*len = (size_t)n;
	return (char *)ret;
}
