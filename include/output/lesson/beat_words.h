/* beat_words - the three beats of a write in words. */
#ifndef OUTPUT_LESSON_BEAT_WORDS_H
#define OUTPUT_LESSON_BEAT_WORDS_H

#include "analysis/lesson/beats.h"
#include "words/document/document.h"

struct beat_caption {
	const char *name, *meaning;
	const char *coordinator; /* what that of a two-phase commit does */
};
extern const struct beat_caption beat_captions[BEAT_DECIDE + 1];

enum { BEAT_WORD_W = 7, BEAT_RESULT_W = 16 }; /* cells of the longest texts */

struct beat_word {
	const char *text;
	enum tone tone;
};
/* Returns what one replica does in a beat: "gets it", "ack", "later", or "". */
struct beat_word word_of_beat(const struct write_beats *b, enum beat beat, replica_set replica);
/* Adds what a beat comes to: "reaches 3", "2 acks: enough", "committed". Returns its tone. */
enum tone sb_add_beat_result(struct strbuf *sb, const struct write_beats *b, enum beat beat);
/* Adds all beats: "db: reaches a, b, c; 2 acks: enough; committed". */
void sb_add_all_beats(struct strbuf *sb, const struct ledger *l, const struct shard_ledger *sl);

#endif
