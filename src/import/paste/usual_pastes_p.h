/* usual_pastes - finds the members in outputs that people paste, but that can't be checked */
#ifndef IMPORT_PASTE_USUAL_PASTES_P_H
#define IMPORT_PASTE_USUAL_PASTES_P_H

#include "import/text/slice_p.h"

enum { PASTED_DC, PASTED_RACK, PASTED_LEVELS };

struct pasted_member {
	struct slice name;
	struct slice in[PASTED_LEVELS]; /* its domains; empty if the output has none */
	struct slice service; /* empty: usual_paste.service */
	double owns;          /* its percentage of all data, with all copies; negative if unknown */
	bool leads, is_witness, is_down;
};
struct pasted_members {
	VEC(struct pasted_member) all;
	struct slice heading; /* what the next lines belong to */
	uint64_t unlisted;    /* members that are only counted, because they are down */
	bool has_ownership;   /* the current table has a column for `owns` */
	bool has_other_domains; /* the output has failure domains that `in` lacks */
};

/* A commonly pasted output, and how to draft a placement file from it. */
struct usual_paste {
	const char *what;     /* "the status of a Proxmox VE cluster" */
	const char *marks[2]; /* a line begins with the first one, and the text has the second one */
	void (*read_line)(struct pasted_members *m, struct slice line);
	const char *service, *keys; /* the drafted service's name, and its other keys as YAML */
	const char *to_check;       /* what the draft guesses or lacks; an imperative, or NULL */
	bool is_foreign;            /* no importer recognizes it */
	const char *kind;           /* the importer for other outputs of its product, or NULL */
	bool needs_copies;          /* only some of the members have each piece of data */
	bool shares_machines;       /* several members of a service can have the name of one machine */
};

/* Returns the number of copies that the members of a datacenter own together, or -1 if unclear. */
int pasted_copies(const struct pasted_members *m, struct slice dc);

/* Returns the commonly pasted output that a text matches, or NULL. */
const struct usual_paste *find_usual_paste(struct slice text);

#endif
