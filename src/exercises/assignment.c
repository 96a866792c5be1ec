/* assignment - checks that an exercise can be graded. */
#include "exercises/assignment.h"

#include <string.h>

#include "exercises/submission_p.h"
#include "words/requirement_words.h"

static bool has_own_key(const struct yaml_node *mapping, const char *key)
{
	const struct yaml_node *found = yaml_key(mapping, key);

	return found && !found->is_merged;
}

static void check_assigned_services(const struct assignment *a, struct diag_list *diags)
{
	const struct model *m = a->model;

	ARRAY_EACH(assigned, m->exercise->services, m->exercise->nservices) {
		const char *name = str_text(m->strings, m->services[assigned->service].name);

		if (!has_own_key(yaml_get(a->root, "services"), name))
			submission_error(diags, assigned->pos, "'%s' must be written directly in 'services'",
			                 name);
	}
}

/* A requirement that is never checked would count as met. */
static void check_requirements(const struct model *m, struct diag_list *diags)
{
	CLEANUP(vec_release) criterion_list criteria = {0};

	for (uint32_t s = 0; s < m->nservices; s++) {
		const struct service *sv = &m->services[s];

		if (checked_requirements_of(m, s) < requirements_of(m, s))
			submission_error(diags, sv->rpo.set ? sv->rpo.pos : sv->rto.pos,
			                 "'rpo' and 'rto' need the failures that they apply to: add 'survive'");
		if (sv->load_requirements_pos.line)
			submission_error(diags, sv->load_requirements_pos,
			                 "an exercise can't grade 'load': remove it");
	}
	if (m->nrules)
		submission_error(diags, m->rules[0].pos,
		                 "an exercise can't grade custom rules: remove them");
	assignment_list_criteria(m, &criteria);
	if (criteria.len <= (m->exercise->max_machines > 0))
		submission_error(
			diags, m->exercise->services[0].pos,
			"the exercise requires nothing of its services: add 'survive' to one of them");
}

bool assignment_open(struct assignment *a, struct diag_list *diags)
{
	if (!yaml_tree_read(&a->tree, a->source, diags))
		return false;
	a->root = a->tree.documents.at[0];
	if (source_nfiles(a->source) > 1) {
		submission_error(diags, a->root->pos,
		                 "an exercise must be a single file: remove 'include' and 'from'");
		return false;
	}
	a->solution = yaml_path(a->root, "exercise.solution");
	if (reveals_solution(a))
		submission_error(
			diags, a->solution->pos,
			"--start couldn't leave out this solution: write it inside 'exercise', and "
			"begin each top-level key in the first column");
	check_assigned_services(a, diags);
	check_requirements(a->model, diags);
	if (!diags->errors)
		check_choices(a, a->root, diags);
	if (!diags->errors)
		check_machines(a->model, a->root, diags);
	if (!diags->errors)
		check_offered_choices(a, diags);
	return !diags->errors;
}

void assignment_release(struct assignment *a)
{
	yaml_tree_release(&a->tree);
}
