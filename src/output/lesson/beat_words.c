/* beat_words - the three beats of a write in words. */
#include "output/lesson/beat_words.h"

#include "model/shard.h"
#include "output/lesson/ledger_words.h"
#include "words/phrases.h"

const struct beat_caption beat_captions[] = {
	[BEAT_PROPOSE] = {"Propose", "Who gets the write now?", "(asks each one)"},
	[BEAT_ACKNOWLEDGE] = {"Acknowledge", "Whose answers count?", "(counts votes)"},
	[BEAT_DECIDE] = {"Decide", "What does the client hear?", "(tells them)"},
};

struct beat_word word_of_beat(const struct write_beats *b, enum beat beat, replica_set replica)
{
	if (replica & b->later)
		return (struct beat_word){"later", TONE_FAINT};
	if ((replica & b->silent) && beat != BEAT_PROPOSE)
		return (struct beat_word){"silent", TONE_BAD};
	if (!(replica & b->proposed))
		return (struct beat_word){"", TONE_PLAIN};
	if (beat == BEAT_PROPOSE)
		return (struct beat_word){"gets it", TONE_STRONG};
	if (!(replica & b->acknowledged))
		return (struct beat_word){"may lag", TONE_FAINT};
	if (beat == BEAT_ACKNOWLEDGE)
		return (struct beat_word){b->has_two_phases ? "yes" : "ack", TONE_STRONG};
	if (b->ncommits)
		return (struct beat_word){"commit", TONE_STRONG};
	return (struct beat_word){b->has_two_phases ? "abort" : "waits", TONE_BAD};
}

static enum tone add_decision(struct strbuf *sb, const struct write_beats *b)
{
	if (b->ncommits > 1)
		sb_addf(sb, "%u sides commit", b->ncommits);
	else if (write_is_waiting(b))
		sb_add(sb, "not confirmed");
	else
		sb_add(sb, b->ncommits ? "committed" : "REFUSED");
	return b->ncommits == 1 ? TONE_STRONG : TONE_BAD;
}

enum tone sb_add_beat_result(struct strbuf *sb, const struct write_beats *b, enum beat beat)
{
	const int nanswers = __builtin_popcount(b->acknowledged);

	if (beat == BEAT_DECIDE)
		return add_decision(sb, b);
	if (!b->proposed) {
		sb_add(sb, "not taken");
		return TONE_BAD;
	}
	if (beat == BEAT_PROPOSE) {
		sb_addf(sb, "reaches %d", __builtin_popcount(b->proposed));
		return TONE_STRONG;
	}
	if (b->ncommits > 1) {
		sb_addf(sb, "acks on %u sides", b->ncommits);
		return TONE_BAD;
	}
	sb_addf(sb, "%d %s%s: %s", nanswers, b->has_two_phases ? "vote" : "ack",
	        nanswers == 1 ? "" : "s", b->ncommits ? "enough" : "too few");
	return b->ncommits ? TONE_STRONG : TONE_BAD;
}

void sb_add_all_beats(struct strbuf *sb, const struct ledger *l, const struct shard_ledger *sl)
{
	const struct model *m = engine_model(state_engine(l->state));
	const struct write_beats b = write_beats_find(l, sl);

	sb_add_phrase(sb, m, "{service %u}: ", model_service_of(m, sl->shard));
	if (b.proposed) {
		sb_add(sb, "reaches ");
		sb_add_replica_set(sb, m, sl, b.proposed);
		sb_add(sb, "; ");
	}
	sb_add_beat_result(sb, &b, BEAT_ACKNOWLEDGE);
	sb_add(sb, "; ");
	add_decision(sb, &b);
}
