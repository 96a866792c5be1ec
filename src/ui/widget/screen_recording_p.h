/* screen_recording - what the formats of recordings share: cast.c and svg.c. */
#ifndef UI_SCREEN_RECORDING_P_H
#define UI_SCREEN_RECORDING_P_H

#include "ui/widget/screen_recording.h"

static inline struct text_attrs screen_recording_paint(const struct screen_recording *r,
                                                       const struct cell *c)
{
	return theme_paint(r->theme, r->depth, (enum text_style)c->style, c->selected);
}
static inline bool same_paint(struct text_attrs a, struct text_attrs b)
{
	return a.color == b.color && a.paper == b.paper && a.attrs == b.attrs;
}

/* ---- cast.c ---- */

/* Adds an asciicast event at `ms` from the start. `kind`: "o" for output, "m" for a marker. */
void cast_add_event(struct strbuf *sb, uint32_t ms, const char *kind, const char *data);
void cast_add_header(struct strbuf *sb, const struct screen_recording *r);

/* ---- svg.c ---- */

/* Add a single screen, without the parts that a recording has only once. */
void svg_add_screen(struct strbuf *sb, const struct screen_recording *r,
                    const struct grid *g);
/* Adds the whole SVG document, with all screens of the recording. */
void svg_add_all(struct strbuf *sb, const struct screen_recording *r);

#endif
