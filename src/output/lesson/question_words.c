/* question_words - the texts of the questions of a lesson. */
#include "output/lesson/question_words.h"

#include <string.h>

#include "words/phrases.h"
#include "words/recovery_words.h"

#define USER_WAITS { \
	{"< 50 ms", "the request stays nearby"}, \
	{"< 150 ms", "a round trip across an ocean"}, \
	{"< 250 ms", "a round trip halfway around the world"}, \
	{"longer", "several long round trips, or no answer"}}

/* A question about clients ends with their domain. A %s is the service that is asked about. */
static const struct topic_words {
	const char *question, *heading;
	struct choice_words choices[MAX_CHOICES];
} topics[QUESTION_TOPICS] = {
	[TOPIC_RUNS] = {"Does %s run",
                    "Runs",
                    {[RUNS_FULLY] = {"yes", "writes and reads work, maybe after a pause"},
                     [RUNS_PARTLY] = {"partly", "some requests work, such as reads"},
                     [RUNS_NOT] = {"no", "neither writes nor reads work"}}},
	[TOPIC_DATA] = {"Is data lost",
                    "Data lost",
                    {[LOSS_NONE] = {"no", "every confirmed write is safe"},
                     [LOSS_POSSIBLE] = {"maybe", "it depends on timing, or on what returns"},
                     [LOSS_CERTAIN] = {"yes", "confirmed writes are gone for good"}}},
	[TOPIC_SPARE] = {"Can %s lose one more replica",
                     "Spare left",
                     {[CHOICE_YES] = {"yes", "it runs, whichever replica fails next"},
                      [CHOICE_NO] = {"no", "one more failure stops it, or it has stopped"}}},
	[TOPIC_SIDES] = {"How many sides accept writes",
                     "Sides that write",
                     {[WRITERS_ONE] = {"one", "the others stop writing"},
                      [WRITERS_SEVERAL] = {"both", "their data diverges: a split brain"},
                      [WRITERS_NONE] = {"none", "nobody can write"}}},
	[TOPIC_RPO] = {"How much data can be lost",
                   "Data loss",
                   {{"none", "every confirmed write is safe"},
                    {"< 1 min", "the writes of the last seconds"},
                    {"1-60 min", "the writes of the last minutes"},
                    {"more", "hours of writes, or everything"}}},
	[TOPIC_RTO] = {"How long is the outage",
                   "Outage",
                   {{"none", "not even a pause"},
                    {"< 1 min", "some seconds"},
                    {"1-5 min", "one to five minutes"},
                    {"5-60 min", "five minutes to an hour"},
                    {"longer", "hours, or until the failure is repaired"}}},
	[TOPIC_LATENCY] = {"How long does a write wait for the network",
                       "Write latency",
                       {{"< 1 ms", "it stays in one building"},
                        {"1-10 ms", "it waits for a site nearby"},
                        {"10-50 ms", "it waits for another region"},
                        {"longer", "it waits for another continent"}}},
	[TOPIC_COST] = {"What does the traffic between replicas cost per month",
                    "Traffic per month",
                    {{"< 100", "in the currency of the file"},
                     {"< 1000", "hundreds"},
                     {"< 10000", "thousands"},
                     {"more", "tens of thousands, or more"}}},
	[TOPIC_WRITE_TIME] = {"How long is a write from ", "A write from ", USER_WAITS},
	[TOPIC_READ_TIME] = {"How long is a read from ", "A read from ", USER_WAITS},
	[TOPIC_WRITES] = {"Can clients write in ",
                      "Writes in ",
                      {[CHOICE_YES] = {"yes", "their writes are confirmed"},
                       [CHOICE_NO] = {"no", "their writes fail"}}},
	[TOPIC_READS] = {"Can clients read in ",
                     "Reads in ",
                     {[READS_CURRENT] = {"yes", "they see every confirmed write"},
                      [READS_STALE] = {"stale", "they get an answer, but it may be outdated"},
                      [READS_FAIL] = {"no", "their reads fail"}}},
};

struct questions questions_of_slide(const struct lesson_step *slide)
{
	static const struct questions usual = {
		.at = {{TOPIC_RUNS, NO_DOMAIN}, {TOPIC_DATA, NO_DOMAIN}}, .n = 2};
	struct questions own = {0};

	ARRAY_EACH(q, slide->questions, slide->nquestions)
		own.at[own.n++] = *q;
	return own.n || slide->act != LESSON_ASK ? own : usual;
}

static void add_with_clients(struct strbuf *sb, const struct model *m, const char *text,
                             domain_id clients)
{
	sb_add(sb, text);
	if (clients != NO_DOMAIN)
		sb_add_phrase(sb, m, "{place %u}", clients);
}

void sb_add_slide_question(struct strbuf *sb, const struct model *m, struct slide_question q,
                           const char *subject)
{
	const char *text = topics[q.topic].question, *slot = strstr(text, "%s");

	if (slot) {
		sb_addn(sb, text, (size_t)(slot - text));
		sb_add_phrase(sb, m, "{text %s}", subject);
		text = slot + strlen("%s");
	}
	add_with_clients(sb, m, text, q.clients);
	sb_addc(sb, '?');
}

void sb_add_slide_question_heading(struct strbuf *sb, const struct model *m,
                                   struct slide_question q)
{
	add_with_clients(sb, m, topics[q.topic].heading, q.clients);
}

unsigned question_count_choices(enum question_topic topic)
{
	unsigned n = 0;

	while (n < MAX_CHOICES && topics[topic].choices[n].word)
		n++;
	return n;
}

const struct choice_words *question_choice_words(enum question_topic topic, unsigned choice)
{
	return &topics[topic].choices[choice];
}

/* ---- hints ---- */

static const char *const hints[QUESTION_TOPICS] = {
	[TOPIC_RUNS] = "Count the replicas that are up afterward. Are they as many as it needs?",
	[TOPIC_DATA] = "Which replicas have the last confirmed write? Is one of them left afterward?",
	[TOPIC_SPARE] = "Count the replicas that are up afterward. Would one fewer still be enough?",
	[TOPIC_SIDES] = "Count the replicas that each side reaches. Which sides have enough to write?",
	[TOPIC_RPO] = "Find the newest copy that is left afterward. How far behind can it be?",
	[TOPIC_RTO] = "Add up the time to notice, to take over or restore, and for clients to switch.",
	[TOPIC_LATENCY] =
		"Which replicas must confirm a write afterward? How far away is the last one?",
	[TOPIC_COST] = "How much data is copied, how often, and over which links?",
	[TOPIC_WRITES] = "Which replicas do these clients reach? May those confirm a write alone?",
	[TOPIC_READS] = "May the replicas that these clients reach answer alone? Can they be behind?",
	[TOPIC_WRITE_TIME] =
		"Add the trip to the replica that takes the write, and its wait for others.",
	[TOPIC_READ_TIME] = "Which is the nearest replica that may answer? Must it ask others first?",
};

const char *question_hint(const struct state *s, uint32_t service, enum question_topic topic)
{
	const struct model *m = engine_model(state_engine(s));
	const struct service *sv = &m->services[service];
	const struct semantics *sem = shard_semantics(m, sv->first_shard);
	const bool has_primary = sem->has_leader && !semantics_elect_leader(sem);

	if ((topic == TOPIC_DATA || topic == TOPIC_RPO) && state_partitioned(s))
		return "Did several sides confirm writes? If so, can all of those writes be kept?";
	if (topic == TOPIC_RUNS && sv->nneeds)
		return "Are enough of its replicas up afterward? And the services that it depends on?";
	if (topic == TOPIC_RUNS && has_primary)
		return "Is the leader up afterward? If not, does another replica take over by itself?";
	if (topic == TOPIC_SIDES && has_primary)
		return "Does the side without the leader take over? Does anything stop the old leader?";
	return hints[topic];
}

/* ---- answers ---- */

static bool is_read_only(const struct state *s, uint32_t service)
{
	struct summary sum;

	state_service_summary(s, service, &sum);
	return sum.writes[AVAILABLE_NO] == sum.shards && !sum.reads[AVAILABLE_NO];
}

static bool has_lost_all(const struct state *s, uint32_t service)
{
	struct summary sum;

	state_service_summary(s, service, &sum);
	return sum.data[DATA_LOST] > 0;
}

/* An outage has the same figure as on the timeline. */
static void add_expected_time(struct strbuf *sb, const struct model *m, enum question_topic topic,
                              struct expected_answer is)
{
	if (topic == TOPIC_RTO)
		sb_add_phrase(sb, m, "{recovery %jd}", is.time);
	else
		sb_add_phrase(sb, NULL, topic == TOPIC_RPO ? "{exact %jd}" : "{time %jd}", is.time);
}

void sb_add_expected(struct strbuf *sb, const struct state *s, uint32_t service,
                     enum question_topic topic, struct expected_answer is)
{
	if (is.choice == NO_CHOICE)
		sb_add(sb, "unknown");
	else if (topic == TOPIC_RUNS && is.choice == RUNS_PARTLY && is_read_only(s, service))
		sb_add(sb, "partly: reads only");
	else if (topic == TOPIC_COST)
		sb_add_phrase(sb, engine_model(state_engine(s)), "{money %f}", is.price);
	else if (!expect_time_limits(topic) || !is.time)
		sb_add(sb, question_choice_words(topic, is.choice)->word);
	else if (is.time != DURATION_NONE)
		add_expected_time(sb, engine_model(state_engine(s)), topic, is);
	else if (topic == TOPIC_RPO)
		sb_add(sb, has_lost_all(s, service) ? "everything" : "all since the cut");
	else
		sb_add(sb, topic == TOPIC_RTO ? "until repaired" : "no answer");
}

static bool is_for_class(enum document_label label)
{
	return label == LABEL_GONE || label == LABEL_STAYS_DOWN || label == LABEL_MISSED ||
	       label == LABEL_NEVER || label == LABEL_FIRST;
}

void lesson_describe_plan(struct document *doc, const struct state *s,
                          const struct recovery_plan *plan)
{
	if (!plan->nstopped) {
		document_headline(doc, NULL, TONE_PLAIN, "Nothing has stopped, so no plan is needed.");
		return;
	}
	recovery_plan_describe(doc, s, plan);
	VEC_KEEP(line, &doc->lines, is_for_class(line->label));
}
