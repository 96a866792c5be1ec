/*
 * bench - measures time and memory for a large file, and compares them with the minimum that any
 * program needs
 *
 *	bench FILE [PROGRAM] [RUNS]
 *
 * Loading is compared with reading all events with libyaml (T), and the failure of a region with
 * one pass over all replicas (P). Each measurement runs RUNS times (default: 3) in a new process.
 * One above LONG_RUN runs once. Times are medians, and memory is the largest resident set.
 */
#include <fcntl.h>
#include <inttypes.h>
#include <pty.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utmp.h>

#include "advice/adviser.h"
#include "analysis/latency/latency.h"
#include "analysis/odds/odds.h"
#include "analysis/traffic/traffic.h"
#include "analysis/worst/worst.h"
#include "base/platform.h"
#include "base/strbuf.h"
#include "check/rule_list.h"
#include "engine/state.h"
#include "loader/loader.h"
#include "loader/rewrite/rewrite.h"
#include "measure.h"
#include "sql/tables/query.h"

enum { MAX_RUNS = 25, REPEATS = 9, MAX_FIGURES = 9 };

struct bench {
	const char *file, *program;
	size_t runs;
	double *figures; /* results of a measurement, in memory shared with its process */
};

/* ---- running measurements ---- */

_Noreturn static void give_up(const char *what)
{
	fprintf(stderr, "bench: %s\n", what);
	exit(1);
}

typedef void measurement(const struct bench *b, double *figures);

/*
 * Runs a measurement in new processes. Stores the medians of its results and returns the largest
 * memory in MB.
 */
static double measure(const struct bench *b, measurement *run, double medians[MAX_FIGURES])
{
	double all[MAX_FIGURES][MAX_RUNS];
	long peak_kb = 0;
	size_t runs = b->runs;
	const double start = now();

	for (size_t i = 0; i < runs; i++) {
		struct rusage usage;
		int status;
		pid_t pid = fork();

		if (pid < 0)
			give_up("no process can be started");
		if (pid == 0) {
			run(b, b->figures);
			_exit(0);
		}
		if (wait4(pid, &status, 0, &usage) != pid || status)
			give_up("a measurement failed");
		if (usage.ru_maxrss > peak_kb)
			peak_kb = usage.ru_maxrss;
		for (size_t f = 0; f < MAX_FIGURES; f++)
			all[f][i] = b->figures[f];
		if (!i && now() - start > LONG_RUN)
			runs = 1;
	}
	for (size_t f = 0; f < MAX_FIGURES; f++)
		medians[f] = median(all[f], runs);
	return (double)peak_kb / 1024;
}

/* ---- measurements ---- */

/* Reads the file into memory like any program would. */
static char *read_plainly(const struct bench *b, size_t *ret_len)
{
	int fd = open(b->file, O_RDONLY);
	struct stat st;
	char *text;
	ssize_t n;

	if (fd < 0 || fstat(fd, &st) < 0 || !(text = malloc((size_t)st.st_size + 1)))
		give_up("the file can't be read");
	for (*ret_len = 0; *ret_len < (size_t)st.st_size; *ret_len += (size_t)n)
		if ((n = read(fd, text + *ret_len, (size_t)st.st_size - *ret_len)) <= 0)
			give_up("the file can't be read");
	close(fd);
	return text;
}

static void read_source(const struct bench *b, struct source *source)
{
	const char *why;

	if (!source_read(source, b->file, &why)) {
		fprintf(stderr, "bench: %s: %s\n", b->file, why);
		_exit(1);
	}
}

static struct model *load(const struct bench *b, struct source *source)
{
	struct diag_list diags = {0};
	struct model *m;

	read_source(b, source);
	if (load_model(source, &diags, &m) != LOAD_OK) {
		fprintf(stderr, "bench: %s does not load: %s\n", b->file,
		        diags.errors ? diags.all.at[0]->message : "not ours");
		_exit(1);
	}
	diag_release(&diags);
	return m;
}

enum { BARE_SECONDS, BARE_EVENTS };

static void bare_parse(const struct bench *b, double *figures)
{
	double start = now();
	size_t len;
	const char *text = read_plainly(b, &len);

	figures[BARE_EVENTS] = (double)count_yaml_events(text, len);
	figures[BARE_SECONDS] = now() - start;
}

enum { LOAD_SECONDS, LOAD_MODEL_MB, LOAD_SHARDS, LOAD_REPLICAS, LOAD_DOMAINS };

static void just_load(const struct bench *b, double *figures)
{
	struct source source;
	double start = now();
	const struct model *m = load(b, &source);

	figures[LOAD_SECONDS] = now() - start;
	figures[LOAD_MODEL_MB] = (double)model_bytes(m) / (1 << 20);
	figures[LOAD_SHARDS] = m->nshards;
	figures[LOAD_REPLICAS] = m->nreplicas;
	figures[LOAD_DOMAINS] = m->ndomains;
}

enum { CHECK_SECONDS, CHECK_ENGINE_MB, CHECK_SITUATIONS, CHECK_FINDINGS, CHECK_ADVISED_SECONDS };

static void load_and_check(const struct bench *b, double *figures)
{
	struct source source;
	struct diag_list diags = {0};
	double start = now();
	struct model *m = load(b, &source);
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);

	check_model(a, CHECK_MERGED, NULL, &diags);
	diag_sort(&diags);
	figures[CHECK_SECONDS] = now() - start;
	figures[CHECK_ENGINE_MB] = (double)engine_bytes(e) / (1 << 20);
	figures[CHECK_SITUATIONS] = (double)engine_transition_count(e);
	figures[CHECK_FINDINGS] = (double)(diags.errors + diags.warnings + diags.notes);
	const struct model_text text = rewrite_text_of_model(&source);

	advise_findings(a, &text, &diags);
	figures[CHECK_ADVISED_SECONDS] = now() - start;
}

enum { ODDS_SECONDS, ODDS_EXPECTED };

static void odds_of_all(const struct bench *b, double *figures)
{
	struct source source;
	struct model *m = load(b, &source);
	struct fleet_odds f;
	double start = now();

	odds_fleet(odds_new(analysis_new(engine_new(m)), ODDS_SEED), TARGET_WRITES, NULL, NULL, &f);
	figures[ODDS_SECONDS] = now() - start;
	figures[ODDS_EXPECTED] = f.expected[TARGET_WRITES];
}

/* The minimum for finding broken shards: looks at every replica once, in order. */
static uint32_t pass_over_replicas(const struct model *m, domain_id dead)
{
	uint32_t broken = 0;

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		const domain_id *place = shard_places(m, shard);
		uint32_t n = shard_size(m, shard), gone = 0;

		for (uint32_t r = 0; r < n; r++)
			gone += domain_contains(m, dead, place[r]);
		broken += 2 * gone >= n;
	}
	return broken;
}

static double time_pass(const struct model *m, domain_id dead, double *ret_broken)
{
	double times[REPEATS];

	for (size_t i = 0; i < REPEATS; i++) {
		double start = now();

		*ret_broken = pass_over_replicas(m, dead);
		times[i] = now() - start;
	}
	return median(times, REPEATS);
}

static double time_impacts(const struct state *s)
{
	const struct model *m = engine_model(state_engine(s));
	double start = now();

	for (domain_id d = ROOT + 1; d < m->ndomains; d++)
		forecast_total_if_marked(s, d, MARK_KILLED);
	return now() - start;
}

enum { STEP_PASS, STEP_START, STEP_FIRST_KILL, STEP_KILL, STEP_UNDO, STEP_REDO, STEP_IMPACTS, STEP_TOUCHED,
       STEP_BROKEN };

static void steps(const struct bench *b, double *figures)
{
	struct source source;
	struct model *m = load(b, &source);
	struct action kill = {.verb = VERB_KILL, .place = ROOT + 1, .other = NO_PLACE}; /* the first region */
	struct step step = {&kill, 1};
	double kills[REPEATS], undos[REPEATS], redos[REPEATS], start;
	struct state *s;
	size_t touched;

	figures[STEP_PASS] = time_pass(m, kill.place, &figures[STEP_BROKEN]);
	start = now();
	s = state_new(engine_new(m));
	figures[STEP_START] = now() - start;
	for (size_t i = 0; i < REPEATS; i++) {
		start = now();
		state_step(s, &step, NULL);
		kills[i] = now() - start;
		if (i == 0)
			figures[STEP_FIRST_KILL] = kills[0];
		start = now();
		state_undo(s);
		undos[i] = now() - start;
		start = now();
		state_redo(s);
		redos[i] = now() - start;
		state_touched(s, &touched);
		state_undo(s);
	}
	figures[STEP_KILL] = median(kills, REPEATS);
	figures[STEP_UNDO] = median(undos, REPEATS);
	figures[STEP_REDO] = median(redos, REPEATS);
	figures[STEP_TOUCHED] = (double)touched;
	figures[STEP_IMPACTS] = time_impacts(s);
}

enum { LATENCY_SECONDS, LATENCY_LATE_SECONDS, LATENCY_WORST };

static double time_latencies(struct engine *e, const struct state *s, double *ret_worst)
{
	double start = now();
	struct shard_latency *l = latency_compute_all(e, s);
	struct latency_summary sum;

	latency_summarize(&engine_model(e)->services[0], l, REQUEST_WRITE, &sum);
	free(l);
	*ret_worst = duration_seconds(sum.worst) * 1e3;
	return now() - start;
}

/* Computes the latency of all shards, in the healthy state and after the failure of a region. */
static void latencies(const struct bench *b, double *figures)
{
	struct source source;
	struct action kill = {.verb = VERB_KILL, .place = ROOT + 1, .other = NO_PLACE};
	struct engine *e = engine_new(load(b, &source));
	struct state *s = state_new(e);

	figures[LATENCY_SECONDS] = time_latencies(e, NULL, &figures[LATENCY_WORST]);
	state_step(s, &(struct step){&kill, 1}, NULL);
	figures[LATENCY_LATE_SECONDS] = time_latencies(e, s, &figures[LATENCY_WORST]);
}

enum { TRAFFIC_SECONDS, TRAFFIC_DEATHS_SECONDS, TRAFFIC_BYTES };

/*
 * Assumes that each shard gets 1 MB/s of writes. Computes the current traffic, and that after each
 * required failure.
 */
static void traffic(const struct bench *b, double *figures)
{
	struct source source;
	struct model *m = load(b, &source);
	struct analysis *a;
	struct traffic t;
	double start;

	for (uint32_t s = 0; s < m->nservices; s++)
		m->services[s].traffic = 1e6;
	a = analysis_new(engine_new(m));
	start = now();
	analysis_traffic(a, 0, false, &t);
	figures[TRAFFIC_SECONDS] = now() - start;
	figures[TRAFFIC_BYTES] = t.bytes_per_s;
	start = now();
	analysis_traffic(a, 0, true, &t);
	figures[TRAFFIC_DEATHS_SECONDS] = now() - start;
}

enum { WORST_SECONDS, WORST_SHARDS };

/* Finds the worst sets of one, two and three domains at every level. */
static void worst_sets(const struct bench *b, double *figures)
{
	enum { SIZES = 3, TOP = 10 };
	struct source source;
	struct model *m = load(b, &source);
	struct analysis *a = analysis_new(engine_new(m));
	double start = now();

	for (uint32_t level = 1; level <= m->nlevels; level++) {
		struct worst w; /* of the largest size, for which it also evaluates the smaller ones */

		analysis_worst(a, (uint8_t)level, SIZES, TOP, &w);
		figures[WORST_SHARDS] =
			w.of[TARGET_WRITES].nsets ? (double)w.of[TARGET_WRITES].sets[0].shards : 0;
		worst_release(&w);
	}
	figures[WORST_SECONDS] = now() - start;
}

/* ---- ten million generated shards, with a short YAML file ---- */

static const char placed_file[] =
	"faultline: 1\nlevels: [region, az, dc, rack, node]\n"
	"topology: {'region-(1..4)': {'az-(1..3)': {'dc-(1..2)': {'rack-(01..40)': ['n-(1..4)']}}}}\n"
	"services:\n"
	"  kv:\n"
	"    spread: [az, dc, rack, node]\n"
	"    survive: [region, az, dc, rack, node, 2 rack]\n"
	"    groups: {generate: {count: 10000000, replicas: 3, spread: [az], seed: 1}}\n";

enum { PLACED_LOAD, PLACED_CHECK, PLACED_KILL, PLACED_TOUCHED, PLACED_BYTES };

static void placed(const struct bench *b, double *figures)
{
	struct action kill = {.verb = VERB_KILL, .place = ROOT + 1, .other = NO_PLACE};
	struct diag_list diags = {0};
	struct source source;
	struct model *m;
	double start = now();

	(void)b;
	source_from_text(&source, "placed", placed_file, strlen(placed_file));
	if (load_model(&source, &diags, &m) != LOAD_OK)
		give_up("the placement does not load");
	figures[PLACED_LOAD] = now() - start;
	start = now();
	struct engine *e = engine_new(m);
	struct analysis *a = analysis_new(e);
	check_model(a, CHECK_MERGED, NULL, &diags);
	figures[PLACED_CHECK] = now() - start;
	analysis_free(a);
	struct state *s = state_new(e);
	size_t touched;
	start = now();
	state_step(s, &(struct step){&kill, 1}, NULL);
	figures[PLACED_KILL] = now() - start;
	state_touched(s, &touched);
	figures[PLACED_TOUCHED] = (double)touched;
	figures[PLACED_BYTES] = (double)m->nreplicas;
}

/* ---- the same placement as exports ---- */

enum { SHAPES = 3 };

static void print_topic(struct strbuf *out, const struct model *m, uint32_t shard)
{
	sb_addf(out, "\tTopic: t%" PRIu32 "\tPartition: %" PRIu32 "\tLeader: %" PRIu32 "\tReplicas: ", shard / 100, shard % 100,
	        shard_places(m, shard)[0]);
	for (int isr = 0; isr < 2; isr++) {
		for (uint32_t r = 0; r < shard_size(m, shard); r++)
			sb_addf(out, "%s%" PRIu32, r ? "," : "", shard_places(m, shard)[r]);
		sb_add(out, isr ? "\n" : "\tIsr: ");
	}
}

static void print_pg(struct strbuf *out, const struct model *m, uint32_t shard)
{
	sb_addf(out, "%s{\"pgid\":\"1.%" PRIx32 "\",\"state\":\"active+clean\",\"acting\":[", shard ? "," : "{\"pg_stats\":[", shard);
	for (uint32_t r = 0; r < shard_size(m, shard); r++)
		sb_addf(out, "%s%" PRIu32, r ? "," : "", shard_places(m, shard)[r]);
	sb_add(out, shard + 1 < m->nshards ? "]}" : "]}]}");
}

static void print_rows(struct strbuf *out, const struct model *m, uint32_t shard)
{
	sb_add(out, shard ? "" : "group,node\n");
	for (uint32_t r = 0; r < shard_size(m, shard); r++)
		sb_addf(out, "g%" PRIu32 ",%" PRIu32 "\n", shard, shard_places(m, shard)[r]);
}

static const struct { const char *what; void (*print)(struct strbuf *out, const struct model *m, uint32_t g); } shapes[SHAPES] = {
	{"from kafka-topics --describe, load and check", print_topic},
	{"from ceph pg dump, load and check", print_pg},
	{"from CSV, load and check", print_rows},
};

static void keep_export(struct source *s, uint16_t number, const char *name, struct strbuf *text)
{
	if (!source_add_included(s, &(struct inclusion){0, number, name}, name, sb_text(text), text->len))
		give_up("an export is not kept");
	sb_clear(text);
}

/* Stores a list of machines, and the shards in one of the formats. */
static void keep_exports(struct source *s, const struct model *m, size_t shape)
{
	struct strbuf text = {0};

	sb_add(&text, "node,az\n");
	for (domain_id d = 1; d < m->ndomains; d++)
		if (m->domains[d].end == d + 1)
			sb_addf(&text, "m-%" PRIu32 ",az-%" PRIu32 "\n", d, domain_at_level(m, d, 2));
	keep_export(s, 1, "machines", &text);
	for (uint32_t shard = 0; shard < m->nshards; shard++)
		shapes[shape].print(&text, m, shard);
	keep_export(s, 2, "groups", &text);
	sb_release(&text);
}

static double load_export(const struct model *m, size_t shape)
{
	static const char referring[] =
		"faultline: 1\ntopology: {from: {file: machines}}\n"
		"services: {all: {survive: [az], groups: {from: {file: groups, names: 'm-{}'}}}}\n";
	struct diag_list diags = {0};
	struct source source;
	struct model *taken;

	source_from_text(&source, "referring", referring, strlen(referring));
	keep_exports(&source, m, shape);
	double start = now();
	if (load_model(&source, &diags, &taken) != LOAD_OK || taken->nshards != m->nshards)
		give_up(diags.all.len ? diags.all.at[0]->message : "groups are missing");
	check_model(analysis_new(engine_new(taken)), CHECK_MERGED, NULL, &diags);
	return now() - start;
}

static void load_exports(const struct bench *b, double *figures)
{
	struct source source;
	const struct model *m = load(b, &source);

	for (size_t i = 0; i < SHAPES; i++)
		figures[i] = load_export(m, i);
}

/* ---- SQL queries ---- */

static const struct { const char *what, *text; } questions[] = {
	{"SQL: shards by status", "SELECT status, count(*) FROM grps GROUP BY status"},
	{"SQL: replicas and leaders by az", "SELECT az, count(*), sum(leader) FROM replicas GROUP BY az"},
	{"SQL: shards joined with their leaders",
	 "SELECT g.status, count(*) FROM grps g JOIN replicas r ON r.grp = g.id WHERE r.leader GROUP BY g.status"},
};
enum { QUESTIONS = sizeof questions / sizeof *questions, SQL_PASS = QUESTIONS, SQL_ROWS };

static bool count_row(void *context, const struct sql_value *values, uint32_t n)
{
	(void)values, (void)n;
	++*(double *)context;
	return true;
}

static double time_question(struct sql *db, const char *text, double *rows)
{
	struct sql_problem problem = {0};
	struct sql_result answer;
	double start = now();
	struct sql_query *q = sql_prepare(db, text, &problem);

	if (!q || sql_run(q, &sql_limits_by_hand, count_row, rows, &answer, &problem) != SQL_ANSWERED)
		give_up(sb_text(&problem.message));
	sql_query_free(q);
	return now() - start;
}

static void ask_questions(const struct bench *b, double *figures)
{
	struct source source;
	struct model *m = load(b, &source);
	struct query *query = query_new(state_new(engine_new(m)), NULL);
	double broken;

	figures[SQL_PASS] = time_pass(m, ROOT + 1, &broken);
	figures[SQL_ROWS] = 0;
	for (size_t i = 0; i < QUESTIONS; i++)
		figures[i] = time_question(query_sql(query), questions[i].text, &figures[SQL_ROWS]);
}

/* Runs the complete program. Findings don't count as errors. */
static void run_program(const struct bench *b, const char *const argv[])
{
	int nothing = open("/dev/null", O_RDWR);

	dup2(nothing, STDIN_FILENO);
	dup2(nothing, STDOUT_FILENO);
	execv(b->program, (char *const *)(uintptr_t)argv); /* execv doesn't change the arguments */
	give_up("the program does not start");
}

static void run_and_time(const struct bench *b, double *figures, const char *const argv[])
{
	double start = now();
	int status;
	pid_t pid = fork();

	if (pid == 0)
		run_program(b, argv);
	if (pid < 0 || waitpid(pid, &status, 0) != pid || !WIFEXITED(status) ||
	    WEXITSTATUS(status) > 1)
		give_up("the program failed");
	figures[0] = now() - start;
}

static void program_check(const struct bench *b, double *figures)
{
	run_and_time(b, figures, (const char *[]){b->program, "check", b->file, NULL});
}

static void program_cuts(const struct bench *b, double *figures)
{
	run_and_time(b, figures,
	             (const char *[]){b->program, "cuts", "--failures", "2", b->file, NULL});
}

static void program_batches(const struct bench *b, double *figures)
{
	run_and_time(b, figures, (const char *[]){b->program, "batches", "--level", "rack", b->file, NULL});
}

/* Records in a new journal, which also stores the text of the file. */
static void program_record(const struct bench *b, double *figures)
{
	char folder[] = "/tmp/faultline-bench-XXXXXX", journal[64];

	if (!mkdtemp(folder))
		give_up("no folder for a journal");
	snprintf(journal, sizeof(journal), "%s/journal", folder);
	run_and_time(b, figures,
	             (const char *[]){b->program, "check", "--record", "--journal", journal, b->file, NULL});
	unlink(journal);
	rmdir(folder);
}

static void program_render(const struct bench *b, double *figures)
{
	run_and_time(b, figures, (const char *[]){b->program, "render", "--size", "120x40", b->file, NULL});
}

_Noreturn static void run_explorer(const struct bench *b, int terminal)
{
	login_tty(terminal);
	setenv("TERM", "xterm-256color", 1);
	setenv("FAULTLINE_JOURNAL", "/dev/null", 1);
	execl(b->program, b->program, b->file, (char *)NULL);
	_exit(127);
}

/* Waits for the last row of the first frame, with the results known by then. */
static void program_explore(const struct bench *b, double *figures)
{
	struct winsize size = {.ws_row = 40, .ws_col = 120};
	static char screen[65536];
	double start = now();
	size_t len = 0;
	int ours, terminal;
	ssize_t n;
	pid_t pid;

	if (openpty(&ours, &terminal, NULL, NULL, &size) < 0 || (pid = fork()) < 0)
		give_up("no terminal is available");
	if (pid == 0)
		run_explorer(b, terminal);
	close(terminal);
	while (!memmem(screen, len, "quit", 4)) {
		n = read(ours, screen + len, sizeof screen - len);
		if (n <= 0)
			give_up("the explorer shows nothing");
		len += (size_t)n;
	}
	figures[0] = now() - start;
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
}

/* ---- output ---- */

static void print_machine(void)
{
	char line[256] = "", *model = NULL;
	FILE *f = fopen("/proc/cpuinfo", "r");

	while (f && !model && fgets(line, sizeof line, f))
		if (!strncmp(line, "model name", strlen("model name")))
			model = strchr(line, ':');
	if (f)
		fclose(f);
	if (model)
		model[strcspn(model, "\n")] = '\0';
	printf("machine: %s, %ld cores; compiler %s\n", model ? model + 2 : "unknown", sysconf(_SC_NPROCESSORS_ONLN),
	       __VERSION__);
}

static void row(const char *what, double seconds, double yardstick, const char *unit)
{
	char ratio[32] = "", text[32];

	if (seconds >= 1)
		snprintf(text, sizeof text, "%.2f s ", seconds);
	else
		snprintf(text, sizeof text, "%.3f ms", seconds * 1e3);
	if (yardstick > 0)
		snprintf(ratio, sizeof ratio, "%.2f %s", seconds / yardstick, unit);
	printf("  %-44s %12s %10s", what, text, ratio);
}

static void memory(double megabytes)
{
	printf("  %7.0f MB", megabytes);
}

static double bench_loading(const struct bench *b)
{
	double f[MAX_FIGURES], peak = measure(b, bare_parse, f), bare = f[BARE_SECONDS];

	printf("  %-44s %12s %10s  %10s\n", "", "median", "relative", "peak");
	row("parse only, with libyaml (T)", bare, 0, "");
	memory(peak);
	printf("  %.0f events\n", f[BARE_EVENTS]);

	peak = measure(b, just_load, f);
	row("parse and load", f[LOAD_SECONDS], bare, "T");
	memory(peak);
	printf("  model %.0f MB\n", f[LOAD_MODEL_MB]);
	printf("    %.0f shards, %.0f replicas, %.0f domains\n", f[LOAD_SHARDS], f[LOAD_REPLICAS], f[LOAD_DOMAINS] - 1);

	peak = measure(b, load_and_check, f);
	row("parse, load and check", f[CHECK_SECONDS], bare, "T");
	memory(peak);
	printf("  engine %.0f MB\n    %.0f findings, %.0f transitions evaluated\n", f[CHECK_ENGINE_MB], f[CHECK_FINDINGS],
	       f[CHECK_SITUATIONS]);
	row("the same with advice", f[CHECK_ADVISED_SECONDS], f[CHECK_SECONDS], "x");
	puts("  of the time without it (aim: 1.2)");

	peak = measure(b, odds_of_all, f);
	row("odds of every shard, with importance", f[ODDS_SECONDS], bare, "T");
	memory(peak);
	printf("  after loading\n    %.6g shards expected down\n", f[ODDS_EXPECTED]);
	return bare;
}

static void bench_exports(const struct bench *b, double bare)
{
	double f[MAX_FIGURES];

	measure(b, load_exports, f);
	for (size_t i = 0; i < SHAPES; i++) {
		row(shapes[i].what, f[i], bare, "T");
		puts("");
	}
}

static void bench_analyses(const struct bench *b, double bare)
{
	double f[MAX_FIGURES];

	measure(b, worst_sets, f);
	row("worst 1, 2 and 3 domains at every level", f[WORST_SECONDS], bare, "T");
	printf("  %.0f shards by three nodes\n", f[WORST_SHARDS]);
	measure(b, traffic, f);
	row("traffic", f[TRAFFIC_SECONDS], bare, "T");
	printf("  %.0f GB/s\n", f[TRAFFIC_BYTES] / 1e9);
	row("traffic after each required failure", f[TRAFFIC_DEATHS_SECONDS], bare, "T");
	puts("");
	measure(b, latencies, f);
	row("latency of every shard", f[LATENCY_SECONDS], bare, "T");
	puts("");
	row("latency of every shard after a region failed", f[LATENCY_LATE_SECONDS], bare, "T");
	printf("  worst write %.1f ms\n", f[LATENCY_WORST]);
}

static void bench_steps(const struct bench *b)
{
	static const struct { const char *what; int figure; } rows[] = {
		{"kill a region, for the first time", STEP_FIRST_KILL}, {"kill a region", STEP_KILL}, {"undo", STEP_UNDO},
		{"redo", STEP_REDO}, {"engine and healthy state", STEP_START}, {"forecast for each domain", STEP_IMPACTS},
	};
	double f[MAX_FIGURES];

	measure(b, steps, f);
	row("one pass over all replicas (P)", f[STEP_PASS], 0, "");
	puts("");
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		row(rows[i].what, f[rows[i].figure], f[STEP_PASS], "P");
		puts("");
	}
	printf("    %.0f shards affected, %.0f of them without half or more of their replicas\n", f[STEP_TOUCHED], f[STEP_BROKEN]);
}

static void bench_sql(const struct bench *b)
{
	double f[MAX_FIGURES], peak = measure(b, ask_questions, f);

	for (size_t i = 0; i < QUESTIONS; i++) {
		row(questions[i].what, f[i], f[SQL_PASS], "P");
		if (i + 1 == QUESTIONS)
			memory(peak);
		puts("");
	}
}

static void bench_placed(const struct bench *b)
{
	double f[MAX_FIGURES], peak = measure(b, placed, f);

	row("load ten million generated shards", f[PLACED_LOAD], 0, "");
	memory(peak);
	printf("  %.0f bytes for each replica\n", peak * (1 << 20) / f[PLACED_BYTES]);
	row("  check", f[PLACED_CHECK], 0, "");
	puts("");
	row("  kill a region", f[PLACED_KILL], 0, "");
	printf("  %.0f shards affected\n", f[PLACED_TOUCHED]);
}

static void bench_program(const struct bench *b, double bare)
{
	static const struct { const char *what; measurement *run;
	} rows[] = {
		{"faultline check, the whole program", program_check},
		{"faultline, until the first screen", program_explore},
		{"faultline render, with all forecasts", program_render},
		{"faultline check --record, with a new journal", program_record},
		{"faultline cuts --failures 2", program_cuts},
		{"faultline batches --level rack", program_batches},
	};
	double f[MAX_FIGURES];

	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		double peak = measure(b, rows[i].run, f);

		row(rows[i].what, f[0], bare, "T");
		memory(peak);
		puts("");
	}
}

int main(int argc, char **argv)
{
	struct bench b = {.runs = 3};
	double bare;

	platform_keep_freed_memory(); /* like the program */
	if (argc < 2 || argc > 4) {
		fputs("usage: bench FILE [PROGRAM] [RUNS]\n", stderr);
		return 2;
	}
	b.file = argv[1];
	b.program = argc > 2 ? argv[2] : NULL;
	if (argc > 3)
		b.runs = strtoul(argv[3], NULL, 10);
	if (b.runs < 1 || b.runs > MAX_RUNS)
		give_up("RUNS must be from 1 to 25");
	b.figures = mmap(NULL, MAX_FIGURES * sizeof *b.figures, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (b.figures == MAP_FAILED)
		give_up("no memory");
	print_machine();
	printf("file: %s; medians of %zu runs, or one run above %.0f s\n", b.file, b.runs, LONG_RUN);
	setvbuf(stdout, NULL, _IONBF, 0);
	bare = bench_loading(&b);
	bench_exports(&b, bare);
	bench_analyses(&b, bare);
	bench_steps(&b);
	bench_sql(&b);
	bench_placed(&b);
	if (b.program)
		bench_program(&b, bare);
	return 0;
}
