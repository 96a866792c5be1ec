/*
 * bench_commands - measures commands whose time once grew faster than their input
 *
 *	bench_commands FILE PROGRAM [RUNS]
 *
 * Each command reads a small file of the kind that was slow. Its time is compared with that of
 * reading FILE with libyaml (T), which bench measures, too. Both run alternately, RUNS times
 * (default: 3), and the medians are printed.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/random.h"
#include "base/strbuf.h"
#include "loader/loader.h"
#include "measure.h"
#include "model/model.h"

enum { MAX_RUNS = 25 };

_Noreturn static void give_up(const char *what)
{
	fprintf(stderr, "bench_commands: %s\n", what);
	exit(1);
}

/* ---- files ---- */

enum { ZONES = 9, RACKS = 20, NODES = 5 };

static void add_topology(struct strbuf *sb)
{
	sb_addf(sb, "faultline: 1\nlevels: [az, rack, node]\n"
	            "topology: {'az-(1..%d)': {'rack-(1..%d)': ['n-(1..%d)']}}\nservices:\n", ZONES, RACKS, NODES);
}

/* Appends the path of a node. Consecutive ones are in different zones. */
static void add_node(struct strbuf *sb, unsigned i)
{
	sb_addf(sb, "az-%u/rack-%u/n-%u", 1 + i % ZONES, 1 + i / ZONES % RACKS, 1 + i / ZONES / RACKS % NODES);
}

/* About a third of the shards have two replicas in a zone. */
static void write_shards(struct strbuf *sb)
{
	add_topology(sb);
	sb_add(sb, "  kv:\n    survive: [az, rack]\n"
	           "    groups: {generate: {count: 200000, replicas: 3, spread: [rack], seed: 1}}\n");
}

static void write_replicas(struct strbuf *sb)
{
	add_topology(sb);
	sb_add(sb, "  kv:\n    survive: [az, rack]\n    groups:\n");
	for (unsigned g = 0; g < 10; g++) {
		sb_addf(sb, "      g%u: [", g);
		for (unsigned i = 0; i < 300; i++) {
			sb_add(sb, i ? ", " : "");
			add_node(sb, g + 2 * i);
		}
		sb_add(sb, "]\n");
	}
}

/* Each service needs three of the layer below. */
static void write_layers(struct strbuf *sb)
{
	enum { LAYERS = 6, SERVICES = 167, NEEDS = 3 };
	struct random seed = {7};

	add_topology(sb);
	for (unsigned i = 0; i < LAYERS * SERVICES; i++) {
		sb_addf(sb, "  s%u: {survive: [az], replicas: [", i);
		for (unsigned k = 0; k < 3; k++) {
			sb_add(sb, k ? ", " : "");
			add_node(sb, i * 4 + k);
		}
		for (unsigned k = 0; k < NEEDS && i >= SERVICES; k++)
			sb_addf(sb, "%ss%u", k ? ", " : "], needs: [",
			        (i / SERVICES - 1) * SERVICES + k * (SERVICES / NEEDS) + random_below(&seed, SERVICES / NEEDS));
		sb_add(sb, "]}\n");
	}
}

static void write_manifests(struct strbuf *sb)
{
	for (unsigned i = 0; i < 50; i++)
		sb_addf(sb,
		        "---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: app%u}\nspec:\n  replicas: %u\n"
		        "  selector: {matchLabels: {app: app%u}}\n  template:\n    metadata: {labels: {app: app%u}}\n    spec:\n"
		        "      topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone,\n"
		        "        whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: app%u}}}]\n"
		        "      containers: [{name: c, image: 'quay.io/coreos/etcd:3.5'}]\n", i, 20 + i, i, i, i);
}

/* ---- commands ---- */

static const struct {
	const char *what;
	void (*write)(struct strbuf *sb);
	const char *options[6]; /* the command, and what follows it; the file comes last */
} commands[] = {
	{"check: JSON findings of 200,000 shards", write_shards, {"check", "--format", "json"}},
	{"suggest: 200,000 shards, after a zone failed",
     write_shards,
     {"suggest", "--after", "kill az-1"}},
	{"check: ten shards with 300 replicas", write_replicas, {"check"}},
	{"cuts: ten shards with 300 replicas", write_replicas, {"cuts", "--failures", "1"}},
	{"compare: 1,000 services in six layers", write_layers, {"compare"}},
	{"worst: 1,000 services in six layers", write_layers, {"worst", "--failures", "2"}},
	{"cuts: 1,000 services in six layers", write_layers, {"cuts", "--failures", "2"}},
	{"check: 50 workloads on 300 Kubernetes nodes", write_manifests, {"check", "--nodes", "3x100"}},
};

static double time_command(const char *program, const char *const options[6], const char *file)
{
	const char *argv[9] = {program};
	double start = now();
	int status, n = 1;
	pid_t pid;

	for (; n <= 6 && options[n - 1]; n++)
		argv[n] = options[n - 1];
	argv[n] = file;
	if ((pid = fork()) == 0) {
		int nothing = open("/dev/null", O_RDWR);

		dup2(nothing, STDOUT_FILENO);
		dup2(nothing, STDERR_FILENO);
		execv(program, (char *const *)(uintptr_t)argv); /* execv doesn't change the arguments */
		_exit(127);
	}
	if (pid < 0 || waitpid(pid, &status, 0) != pid || !WIFEXITED(status) || WEXITSTATUS(status) > 1)
		give_up("the program failed");
	return now() - start;
}

static double time_parser(const char *file)
{
	struct source source;
	const char *why;
	double start;

	if (!source_read(&source, file, &why))
		give_up(why);
	start = now();
	count_yaml_events(source.text, source.len);
	start = now() - start;
	source_release(&source);
	return start;
}

static void write_file(int fd, const char *name, void (*write)(struct strbuf *sb))
{
	struct strbuf text = {0};
	struct diag_list diags = {0};
	struct source source;
	struct model *m = NULL;

	write(&text);
	source_from_text(&source, name, sb_text(&text), text.len);
	if (load_model(&source, &diags, &m) == LOAD_FAILED)
		give_up(diags.all.at[0]->message);
	model_free(m);
	diag_release(&diags);
	source_release(&source);
	if (ftruncate(fd, 0) < 0 || pwrite(fd, sb_text(&text), text.len, 0) != (ssize_t)text.len)
		give_up("a file can't be written");
	sb_release(&text);
}

int main(int argc, char **argv)
{
	size_t runs = argc > 3 ? strtoul(argv[3], NULL, 10) : 3;
	char file[] = "/tmp/faultline-bench-XXXXXX";
	double times[MAX_RUNS], parser[MAX_RUNS];
	int fd = mkstemp(file);

	if (argc < 3 || !runs || runs > MAX_RUNS || fd < 0)
		give_up("usage: bench_commands FILE PROGRAM [RUNS]");
	for (size_t c = 0; c < sizeof commands / sizeof *commands; c++) {
		write_file(fd, file, commands[c].write);
		size_t n = 0;

		do {
			parser[n] = time_parser(argv[1]);
			times[n] = time_command(argv[2], commands[c].options, file);
		} while (++n < runs && times[0] <= LONG_RUN);
		double took = median(times, n);
		printf("  %-44s %9.0f ms %8.2f T\n", commands[c].what, took * 1e3,
		       took / median(parser, n));
		fflush(stdout);
	}
	close(fd);
	unlink(file);
	return 0;
}
