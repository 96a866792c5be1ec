/* output - helpers that several reports share: domains, numbers, assumptions and colors */
#ifndef OUTPUT_OUTPUT_H
#define OUTPUT_OUTPUT_H

#include <stdbool.h>

#include "analysis/analysis.h"
#include "model/ids.h"
#include "output/json.h"

/* ---- output/whatif/whatif_json.c: add members to the current object ---- */

struct machine_load;
/*
 * Writes the members `busiest`, if a load has changed, and `too_much`: see analysis/load/load.h.
 * `limits` has each machine's highest allowed share of its capacity, or is NULL for 100%.
 */
void json_load_summary(struct json *j, const struct model *m, const struct machine_load *machines,
                       const double *limits);

/* Writes the names of a shard and of its service. */
void json_named_shard(struct json *j, const struct model *m, uint32_t shard);

/* ---- common_parts.c ---- */

/*
 * Adds text such as "b1, b2 and b3". Long lists are shortened to "b1, b2, b3, b4, b5 and 7 more".
 */
void sb_add_place_names(struct strbuf *sb, const struct model *m, const place_id *places, size_t n);
/* Returns words for the state that an analysis starts from, for use after "even". */
static inline const char *analysis_start_words(const struct analysis *a)
{
	return analysis_start(a) ? "before any further failure" : "with everything up";
}
/* Writes the member `ended` ("budget" or "interrupt") if the analysis was stopped early. */
void json_stopped_early(struct json *j, const struct analysis *a);
/* Writes an array of full paths. */
void json_places(struct json *j, const char *key, const struct model *m, const place_id *places,
                 uint32_t n);

/* ---- unknown_placements.c ---- */

struct document;
/* Returns for how many services the system chooses the machines of each shard. */
uint32_t count_unknown_placements(const struct model *m);
/* These name the services that count_unknown_placements() counts, if there are any. */
void document_add_unknown_placements(struct document *doc);
void json_unknown_placements(struct json *j, const struct model *m);

/* ---- colors ---- */

/*
 * Colors of text reports. They are the bright ones of the 8 basic terminal colors, which are
 * readable in all themes. Color is never the only sign: the colored word has the same meaning.
 */
enum report_style {
	STYLE_PLAIN,
	STYLE_FAINT,
	STYLE_STRONG,
	STYLE_NOTE,
	STYLE_WARNING,
	STYLE_ERROR,
	STYLE_LOST,
	STYLES
};

/* Returns the escape sequence for a color, or "" if `color` is false. STYLE_PLAIN resets it. */
static inline const char *style_code(bool color, enum report_style style)
{
	static const char *const codes[STYLES] = {
		[STYLE_PLAIN] = "\x1b[0m", [STYLE_FAINT] = "\x1b[2m",    [STYLE_STRONG] = "\x1b[1m",
		 [STYLE_NOTE] = "\x1b[1;36m", [STYLE_WARNING] = "\x1b[1;33m", [STYLE_ERROR] = "\x1b[1;31m",
		 [STYLE_LOST] = "\x1b[1;35m",
	};

	return color ? codes[style] : "";
}

/* ---- paragraphs.c ---- */

/* Prints clean text in lines of at most PROSE_CELLS, after `indent` spaces. */
void prose_print(FILE *out, const char *text, int indent);

#endif
