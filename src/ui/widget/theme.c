/*
 * theme - the colors of text styles, and the glyphs. All glyphs are one cell wide in every locale
 * and exist in common monospace fonts.
 */

#include "ui/widget/theme.h"

static const struct {
	const char *ascii, *utf8;
} glyphs[GLYPHS] = {
	[GLYPH_FOLDED] = {"+", "▸"},    [GLYPH_UNFOLDED] = {"-", "▾"},
	[GLYPH_MARKED] = {"*", "*"},    [GLYPH_SELECTED] = {">", ">"},
	[GLYPH_FORECAST] = {"->", "→"}, [GLYPH_THEN] = {">", "›"},
	[GLYPH_NOTHING] = {"-", "-"},   [GLYPH_HERE] = {"<here>", "◂ here"},
	[GLYPH_PENDING] = {"..", "…"},  [GLYPH_WEAK] = {"!", "!"},
};

const char *glyph(bool ascii, enum glyph g)
{
	return ascii ? glyphs[g].ascii : glyphs[g].utf8;
}

/* ---- colors ---- */

enum { B = ATTR_BOLD, U = ATTR_UNDERLINE, R = ATTR_REVERSE, D = ATTR_DIM };
enum { OWN = -1 };

#define FORE(color, attrs) {color, OWN, attrs}
#define BLOCK(color, paper, attrs) {color, paper, attrs}

struct style_colors {
	uint8_t mono;
	struct text_attrs eight, sixteen[2], of[THEME_CONTRAST_LIGHT + 1];
};

/*
 * Styles with a background also set the text color, so that they are readable on any terminal.
 * Colors with different meanings never differ only in red and green. Without colors, the only
 * reversed domain is the selected one.
 *
 * Columns: mono, 8 colors; 16 colors: dark, light; 256 colors: dark, light, high contrast dark,
 * high contrast light.
 */
static const struct style_colors styles[STYLES] = {
	[STYLE_PLAIN] = {0, FORE(OWN, 0), {FORE(OWN, 0), FORE(OWN, 0)},
		{FORE(OWN, 0), FORE(OWN, 0), FORE(OWN, 0), FORE(OWN, 0)}},
	[STYLE_FAINT] = {0, FORE(OWN, D), {FORE(OWN, 0), FORE(OWN, 0)},
		{FORE(246, 0), FORE(241, 0), FORE(OWN, 0), FORE(OWN, 0)}},
	[STYLE_STRONG] = {B, FORE(OWN, B), {FORE(OWN, B), FORE(OWN, B)},
		{FORE(OWN, B), FORE(OWN, B), FORE(OWN, B), FORE(OWN, B)}},
	[STYLE_FRAME] = {0, FORE(OWN, D), {FORE(OWN, 0), FORE(OWN, 0)},
		{FORE(242, 0), FORE(245, 0), FORE(OWN, 0), FORE(OWN, 0)}},
	[STYLE_FOCUS] = {B, FORE(6, B), {FORE(14, B), FORE(4, B)},
		{FORE(117, B), FORE(25, B), FORE(159, B | U), FORE(17, B | U)}},
	[STYLE_KEY] = {B, FORE(6, B), {FORE(14, B), FORE(4, B)},
		{FORE(117, B), FORE(25, B), FORE(OWN, B), FORE(OWN, B)}},
	[STYLE_NOTICE] = {B, FORE(OWN, B), {FORE(OWN, B), FORE(OWN, B)},
		{FORE(OWN, B), FORE(OWN, B), FORE(OWN, B), FORE(OWN, B)}},
	[STYLE_OK] = {0, FORE(2, 0), {FORE(14, 0), FORE(OWN, 0)},
		{FORE(79, 0), FORE(23, 0), FORE(159, 0), FORE(17, 0)}},
	[STYLE_DEGRADED] = {0, FORE(OWN, 0), {FORE(OWN, 0), FORE(OWN, 0)},
		{FORE(OWN, 0), FORE(OWN, 0), FORE(OWN, U), FORE(OWN, U)}},
	[STYLE_AT_RISK] = {0, FORE(3, 0), {FORE(11, 0), FORE(OWN, B)},
		{FORE(221, 0), FORE(94, 0), FORE(226, B), FORE(52, B)}},
	[STYLE_STOPPED] = {R, BLOCK(7, 1, B), {BLOCK(0, 9, 0), BLOCK(15, 1, 0)},
		{BLOCK(16, 210, 0), BLOCK(231, 124, 0), FORE(217, R), FORE(52, R)}},
	[STYLE_SPLIT] = {R, BLOCK(7, 1, B), {BLOCK(0, 9, 0), BLOCK(15, 1, 0)},
		{BLOCK(16, 210, 0), BLOCK(231, 124, 0), FORE(217, R), FORE(52, R)}},
	[STYLE_LOST] = {R | B, BLOCK(7, 5, B), {BLOCK(0, 13, 0), BLOCK(15, 5, 0)},
		{BLOCK(16, 177, 0), BLOCK(231, 91, 0), FORE(225, R | B), FORE(53, R | B)}},
	[STYLE_ASIDE] = {0, FORE(3, 0), {FORE(11, 0), FORE(OWN, B)},
		{FORE(221, 0), FORE(94, 0), FORE(225, U), FORE(53, U)}},
	[STYLE_KILLED] = {B | U, BLOCK(7, 1, B), {BLOCK(15, 1, B), BLOCK(15, 1, B)},
		{BLOCK(231, 160, B), BLOCK(231, 160, B), FORE(217, R | B), FORE(52, R | B)}},
	[STYLE_DRAINED] = {B | U, FORE(OWN, R), {BLOCK(0, 7, 0), BLOCK(15, 8, 0)},
		{BLOCK(231, 243, 0), BLOCK(231, 243, 0), FORE(OWN, R | B), FORE(OWN, R | B)}},
	[STYLE_CUT] = {B | U, FORE(OWN, R), {BLOCK(0, 7, 0), BLOCK(15, 8, 0)},
		{BLOCK(231, 243, 0), BLOCK(231, 243, 0), FORE(159, R), FORE(17, R)}},
	[STYLE_STOPS] = {B, FORE(1, B), {FORE(9, 0), FORE(1, 0)},
		{FORE(210, 0), FORE(124, 0), FORE(217, B), FORE(52, B)}},
	[STYLE_LOSES] = {B, FORE(5, B), {FORE(13, B), FORE(5, B)},
		{FORE(177, B), FORE(91, B), FORE(225, B | U), FORE(53, B | U)}},
	[STYLE_CHOSEN] = {R, FORE(OWN, R), {BLOCK(0, 14, 0), BLOCK(15, 4, 0)},
		{BLOCK(16, 117, B), BLOCK(231, 25, B), FORE(159, R | B), FORE(17, R | B)}},
	[STYLE_BADGE_OK] = {B, BLOCK(0, 6, 0), {BLOCK(0, 6, 0), BLOCK(15, 6, 0)},
		{BLOCK(16, 79, 0), BLOCK(231, 23, 0), FORE(159, R), FORE(17, R)}},
	[STYLE_BADGE_RISK] = {B, BLOCK(0, 3, 0), {BLOCK(0, 11, 0), BLOCK(0, 3, 0)},
		{BLOCK(16, 221, 0), BLOCK(231, 94, 0), FORE(226, R | B), FORE(52, R | B)}},
	[STYLE_KILLED_BODY] = {D, BLOCK(7, 1, 0), {BLOCK(15, 1, 0), BLOCK(15, 1, 0)},
		{BLOCK(224, 52, 0), BLOCK(88, 224, 0), FORE(217, R), FORE(52, R)}},
	[STYLE_DRAINED_BODY] = {D, FORE(OWN, R), {BLOCK(0, 7, 0), BLOCK(15, 8, 0)},
		{BLOCK(252, 237, 0), BLOCK(238, 253, 0), FORE(OWN, R), FORE(OWN, R)}},
	[STYLE_LINK] = {U, FORE(OWN, U), {FORE(14, U), FORE(4, U)},
		{FORE(117, U), FORE(25, U), FORE(159, U), FORE(17, U)}},
};

/*
 * Selected cells get a background. With high contrast they are reversed, and without 256 colors
 * they are bold.
 */
struct text_attrs theme_paint(enum theme theme, enum depth depth, enum text_style style,
                              bool selected)
{
	bool light = theme == theme_on(theme, true),
		 quiet = style == STYLE_FAINT || style == STYLE_FRAME;
	const struct style_colors *colors = &styles[selected && quiet ? STYLE_PLAIN : style];
	struct text_attrs p = depth == DEPTH_256 ? colors->of[theme] : colors->eight;

	if (depth == DEPTH_MONO)
		p = (struct text_attrs){OWN, OWN, colors->mono};
	else if (depth == DEPTH_16 && theme < THEME_CONTRAST_DARK)
		p = colors->sixteen[light];
	if (selected && depth != DEPTH_256)
		p.attrs |= ATTR_BOLD;
	else if (selected && theme >= THEME_CONTRAST_DARK)
		p.attrs ^= ATTR_REVERSE;
	else if (selected && p.paper == OWN)
		p.paper = light ? 254 : 237;
	return p;
}

struct text_attrs theme_own_paint(struct text_attrs own, enum text_style style, bool selected)
{
	if (styles[style].of[THEME_DARK].paper != OWN)
		own.attrs ^= ATTR_REVERSE;
	if (selected)
		own.attrs |= ATTR_BOLD;
	return own;
}

/* ---- RGB values, for recordings ---- */

static const struct { uint32_t style, paper; } shades[] = {
	[THEME_DARK] = {0xd8dce4, 0x16181d}, [THEME_LIGHT] = {0x24262b, 0xfbfaf7},
	[THEME_CONTRAST_DARK] = {0xffffff, 0x000000}, [THEME_CONTRAST_LIGHT] = {0x000000, 0xffffff},
};

uint32_t shade_foreground(enum theme theme)
{
	return shades[theme].style;
}

uint32_t shade_background(enum theme theme)
{
	return shades[theme].paper;
}

/*
 * Converts colors of the xterm palette: from 16 on a cube with six levels, then grays. Themes don't
 * use the colors before 16.
 */
uint32_t shade_of(enum theme theme, int16_t color)
{
	uint32_t n = (uint32_t)color - 16, grey = 8 + 10 * (n - 216);
	uint32_t steps[] = {n / 36, n / 6 % 6, n % 6}, rgb = 0;

	if (color < 16)
		return shade_foreground(theme);
	if (n >= 216)
		return grey << 16 | grey << 8 | grey;
	for (int i = 0; i < 3; i++)
		rgb = rgb << 8 | (steps[i] ? 55 + 40 * steps[i] : 0);
	return rgb;
}
