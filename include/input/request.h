/*
 * request - what a command is asked to read, and where it starts
 *
 * `input` turns the words of a command line into a model and a state: it finds out which words
 * are placement files, exports, manifests or lessons, reads them, and takes the first steps.
 *
 * A struct input_request has the words, and the options that mean the same in all commands. A
 * command's own options are in a struct of its own. The result is a struct command_input
 * (command_input.h).
 *
 * Invariants:
 * 1. A request owns nothing, so it can be copied to ask about other files. Zeros are the defaults.
 * 2. Nothing here knows which command runs. All differences are in struct input_traits.
 * 3. A pipe is read only once, however often its content is examined.
 */
#ifndef INPUT_REQUEST_H
#define INPUT_REQUEST_H

#include "input/exports/export_options.h"
#include "input/poll/live_input.h"
#include "input/streams/output_options.h"
#include "io/option_values.h"

/* The options that change the model, or the state in which a command starts. */
struct input_options {
	const char *nodes;        /* for Kubernetes manifests: a size such as 3x3, a file, or NULL */
	bool no_settings;         /* ignore .faultline.yaml */
	struct share_option load; /* peak utilization of machines that have no `load` */
	word_list assumed;        /* IDs of the unknowns to ignore */
	word_list may_stop;       /* names of services whose outage is accepted */
	const char *scenario;     /* name of the scenario to start with, or NULL */
	const char *after;        /* actions or a scenario to apply first, or NULL */
};

/* What command_input.c prepares for a command that works on a file. */
enum input_need {
	/* a healthy state, and the steps of --scenario and the words after the files */
	NEEDS_STEPS,
	NEEDS_STATE,    /* the state after --after */
	NEEDS_ANALYSIS, /* the analysis of that state */
};

/* How a command treats its input. */
struct input_traits {
	enum input_need needs;
	bool more_words;            /* other words follow the files, such as actions or a query */
	bool starts_as_found;       /* starts from the scenario 'as-found', also for placement files */
	bool starts_healthy;        /* never starts from that scenario, not even for exports */
	bool allows_no_shards;      /* accepts exports without shards */
	bool allows_stateless_pods; /* accepts exports without shards if they have pods */
	bool checks_room;           /* checks whether exported pods fit on the surviving nodes */
	bool mentions_plan;         /* its text and JSON say so if the file has a saved plan */
	/* These follow from the options that the command has. */
	bool reads_manifests;    /* it has --nodes, so Kubernetes manifests become a placement */
	bool has_export_options; /* messages may recommend --from and --level */
	bool has_after;          /* messages may recommend --after */
};

/* The state of `can --wait`, which reads its input again until the answer is yes. */
struct waiting {
	double end;        /* when to give up, from monotonic_now */
	bool has_withheld; /* the last attempt printed no result, so another one must follow */
	char *reason;      /* the text of the last "no"; freed by whoever waits */
};

struct input_request {
	const char *const *words; /* arguments that aren't options */
	size_t nwords;
	size_t nbefore; /* number of words before "--" */
	char *const *typed; /* all arguments after the command, as they were given */
	size_t ntyped;
	struct input_options input;
	struct export_options exports;
	struct output_options output;
	struct time_option budget; /* time limit for the whole command */
	struct input_traits traits;
	struct live_input live;
	struct waiting *waiting; /* NULL if there is only one attempt */
};

#endif
