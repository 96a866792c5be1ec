/*
 * theme - symbols in UTF-8 and ASCII, and colors of the text styles. A state is never shown by
 * color alone. Its word is always shown, too (words/state_words.h).
 */
#ifndef UI_WIDGET_THEME_H
#define UI_WIDGET_THEME_H

#include <stdbool.h>
#include <stdint.h>

#include "ui/widget/grid.h"

enum glyph {
	GLYPH_FOLDED,
	GLYPH_UNFOLDED,
	GLYPH_MARKED,
	GLYPH_SELECTED,
	GLYPH_THEN,
	GLYPH_NOTHING,
	GLYPH_HERE,
	GLYPH_PENDING,
	GLYPH_WEAK,
	GLYPH_FORECAST,
	GLYPHS
};
const char *glyph(bool ascii, enum glyph g);

/* Themes for dark and light backgrounds. The last two have a contrast of at least 10:1. */
enum theme { THEME_DARK, THEME_LIGHT, THEME_CONTRAST_DARK, THEME_CONTRAST_LIGHT };
/* Returns the theme with the same contrast for a light or a dark background. */
static inline enum theme theme_on(enum theme theme, bool light)
{
	return theme < THEME_CONTRAST_DARK ? light ? THEME_LIGHT : THEME_DARK
	                                   : light ? THEME_CONTRAST_LIGHT : THEME_CONTRAST_DARK;
}
/* How many colors the terminal has. */
enum depth { DEPTH_MONO, DEPTH_8, DEPTH_16, DEPTH_256 };
enum { ATTR_BOLD = 1, ATTR_DIM = 2, ATTR_UNDERLINE = 4, ATTR_REVERSE = 8 };
/* Colors are indices of the terminal's palette, or -1 for its default. */
struct text_attrs {
	int16_t color; /* foreground */
	int16_t paper; /* background */
	uint8_t attrs; /* ATTR_ bits */
};
/* Returns the colors and attributes of a style. `selected`: in the selected row. */
struct text_attrs theme_paint(enum theme theme, enum depth depth, enum text_style style,
                              bool selected);
/*
 * Returns the attributes for a color chosen by the user. In styles with a background color, the
 * user's color is reversed, so that a block stays a block.
 */
struct text_attrs theme_own_paint(struct text_attrs own, enum text_style style, bool selected);

/* Styles changed by the user, for all themes. DEPTH_MONO ignores the colors. */
struct own_paints { bool is_set[STYLES]; struct text_attrs attrs[STYLES]; };

/* The default foreground and background as 0xrrggbb, for output without a terminal. */
uint32_t shade_foreground(enum theme theme);
uint32_t shade_background(enum theme theme);
/* Returns a palette color of a DEPTH_256 theme as 0xrrggbb. -1 returns the default foreground. */
uint32_t shade_of(enum theme theme, int16_t color);

#endif
