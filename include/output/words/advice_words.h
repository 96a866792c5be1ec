/* advice_words - a piece of advice as lines, in the same words for every command and view. */
#ifndef OUTPUT_WORDS_ADVICE_WORDS_H
#define OUTPUT_WORDS_ADVICE_WORDS_H

#include "model/advice.h"
#include "output/document/document.h"

typedef VEC(struct diag_line) advice_lines;

/* Lists what to do, without labels: "move db from a1 to b1". The last line may count the rest. */
void advice_list_steps(struct arena *arena, const struct advice *a, size_t most, advice_lines *ret);
/* Lists how it is done, what it costs and what remains, with these labels. */
void advice_list_notes(struct arena *arena, const struct advice *a, advice_lines *ret);
/* Adds both on one line, for formats that have a single text. */
void sb_add_advice(struct strbuf *sb, const struct advice *a);
/* Adds "set 'w: majority' for db". */
void sb_add_setting_edit(struct strbuf *sb, const struct model *m,
                         const struct setting_edit *setting);
/* Adds the options, quoted for a shell. */
void sb_add_advice_options(struct strbuf *sb, const struct advice *a);

/* Returns advice that can be applied as it is: it names the machines that stand for new ones. */
struct advice advice_on_listed_machines(struct arena *arena, const struct advice *a);

/* Copies a set into a finding, with its lines, its `hint` and its `alternative`. */
void advice_attach_to_finding(struct arena *arena, const struct advice_set *set, struct diag *d);
/* Adds the notes as details of the last line. */
void document_add_advice_notes(struct document *doc, const struct advice *a);

#endif
