/* exercise - the section `exercise` of a file: what a student may change, and the limits. */
#ifndef MODEL_EXERCISE_H
#define MODEL_EXERCISE_H

#include "model/requirements.h"
#include "model/scenario.h"

struct allowed_words { const char **all; uint32_t n; };

/* A key of a service that the student may set, such as `system`. */
struct allowed_setting {
	const char *key;
	struct allowed_words values; /* the values to choose from */
};

/* An entry of `runs_after`. "isolate any site" has a case for each site, others have one. */
struct required_run {
	const char *text;       /* as written in the file */
	struct scenario *cases; /* their names are their actions */
	uint32_t ncases;
};

/* A service whose replicas the student places. */
struct exercise_service {
	uint32_t service;
	struct allowed_setting *settings;
	uint32_t nsettings;
	struct allowed_words roles;            /* the roles that the student may give to replicas */
	struct time_requirement write_latency; /* while everything is up */
	/* after each of these, it must accept writes and reads without a split brain */
	struct required_run *runs_after;
	uint32_t nruns_after;
	struct src_pos pos;
};

struct exercise {
	const char *task;
	const char *hint;      /* or NULL */
	uint32_t max_machines; /* 0: any number */
	struct exercise_service *services;
	uint32_t nservices;
};

#endif
