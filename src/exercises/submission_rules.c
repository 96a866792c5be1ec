/* submission_rules - checks that a submission makes only choices that its exercise allows. */
#include <stdlib.h>
#include <string.h>

#include "base/prose.h"
#include "exercises/submission_p.h"
#include "model/names.h"
#include "model/topology.h"

static const char *name_of(const struct model *m, uint32_t service)
{
	return str_text(m->strings, m->services[service].name);
}

const struct yaml_node *service_node(const struct yaml_node *root, const struct model *m,
                                     uint32_t service)
{
	const struct yaml_node *node = yaml_get(yaml_get(root, "services"), name_of(m, service));

	return node && node->kind == YAML_MAPPING ? node : NULL;
}

bool is_chosen_key(const struct exercise_service *service, const char *key)
{
	ARRAY_EACH(setting, service->settings, service->nsettings)
		if (!strcmp(setting->key, key))
			return true;
	return !strcmp(key, "replicas");
}

/* ---- choices ---- */

void report_unoffered(const char *key, const struct yaml_node *value,
                      const struct allowed_words *offered, struct diag_list *errors)
{
	CLEANUP(sb_release) struct strbuf list = {0};
	struct diag *d;

	if (key)
		d = submission_error(errors, value->pos, "the exercise doesn't allow this value of '%s'",
		                     key);
	else
		d = submission_error(errors, value->pos, "the exercise doesn't allow this role");
	sb_add_list(&list, offered->all, offered->n, "or");
	if (offered->n)
		diag_hint(errors, d, "choose %s", sb_text(&list));
	else
		diag_hint(errors, d, "write only the name of the machine: the system assigns roles");
}

static bool is_single_value(const struct yaml_node *node)
{
	return yaml_text(node) && strlen(node->text) == node->len;
}

static void check_setting(const struct allowed_setting *setting, const struct yaml_node *submission,
                          struct diag_list *errors)
{
	const struct yaml_node *value = yaml_get(submission, setting->key);

	if (value && !is_single_value(value))
		report_unoffered(setting->key, value, &setting->values, errors);
}

static bool is_replica(const struct yaml_node *node)
{
	if (node->kind != YAML_MAPPING)
		return yaml_text(node) != NULL;
	YAML_EACH(key, node)
		if (!(yaml_is(key, "at") || yaml_is(key, "role")) || !is_single_value(key->value) ||
		    key->replaces)
			return false;
	return yaml_get(node, "at") != NULL;
}

static void check_replica(const struct exercise_service *assigned, const struct yaml_node *replica,
                          struct diag_list *errors)
{
	if (!is_replica(replica))
		submission_error(errors, replica->pos, "a replica must be the name of a machine%s",
		                 assigned->roles.n ? ", or {at: MACHINE, role: ROLE}" : "");
}

/* YAML libraries disagree about which of two equal keys counts. */
static void check_repeated_keys(const struct exercise_service *assigned,
                                const struct yaml_node *service, struct diag_list *errors)
{
	YAML_EACH(key, service) {
		const char *name = yaml_text(key);

		if (name && is_chosen_key(assigned, name) && key->replaces) {
			submission_error(errors, key->pos, "'%s' appears twice: remove one of them", name);
			return;
		}
	}
}

static void check_service(const struct assignment *a, const struct exercise_service *assigned,
                          const struct yaml_node *submission, struct diag_list *errors)
{
	const struct yaml_node *service = service_node(submission, a->model, assigned->service);
	const struct yaml_node *replicas = yaml_get(service, "replicas");
	const struct yaml_node *services = yaml_get(submission, "services");
	const char *name = name_of(a->model, assigned->service);

	if (!service) {
		diag_hint(errors, submission_error(errors, services ? services->pos : submission->pos,
		                                   "the service '%s' is missing", name),
		          "keep the services of the starting file; is this an answer to '%s'?", a->name);
		return;
	}
	check_repeated_keys(assigned, service, errors);
	ARRAY_EACH(setting, assigned->settings, assigned->nsettings)
		check_setting(setting, service, errors);
	if (!replicas || replicas->kind != YAML_LIST || !replicas->first) {
		submission_error(errors, replicas ? replicas->pos : service->pos,
		                 "'%s' needs a list of machines, such as 'replicas: [a1, b1]'", name);
		return;
	}
	YAML_EACH(replica, replicas)
		check_replica(assigned, replica, errors);
}

void check_choices(const struct assignment *a, const struct yaml_node *submission,
                   struct diag_list *errors)
{
	const struct exercise *exercise = a->model->exercise;

	ARRAY_EACH(assigned, exercise->services, exercise->nservices)
		check_service(a, assigned, submission, errors);
}

/* With 'failover: manual' and consensus, the graded design isn't the one that the student means. */
void check_idle_setting(const struct assignment *a, const struct yaml_node *submission,
                        const char *why, struct src_pos pos, struct diag_list *errors)
{
	const struct exercise *exercise = a->model->exercise;

	ARRAY_EACH(assigned, exercise->services, exercise->nservices) {
		const struct yaml_node *service = service_node(submission, a->model, assigned->service);

		ARRAY_EACH(setting, assigned->settings, assigned->nsettings) {
			const struct yaml_node *value = yaml_get(service, setting->key);

			if (value && is_same_position(value->pos, pos))
				diag_hint(errors, submission_error(errors, pos, "%s", why),
				          "choose another value, or a system that uses it");
		}
	}
}

/* ---- machines ---- */

struct machine_owner { uint32_t service, shard; bool is_used; };

/* A replica on a whole zone would survive the failure of any machine, and cost only one. */
static void claim_machines(const struct model *m, uint32_t shard, struct machine_owner *uses,
                           struct src_pos pos, struct diag_list *errors)
{
	uint32_t service = model_service_of(m, shard);

	ARRAY_EACH(d, shard_places(m, shard), shard_size(m, shard)) {
		struct machine_owner *use = &uses[*d];

		if (domain_has_children(m, *d))
			submission_error(errors, pos, "'%s' is not a machine: choose one inside it",
			                 place_name(m, *d));
		else if (use->is_used && (use->service != service || use->shard == shard))
			submission_error(
				errors, pos,
				"'%s' already has a replica of '%s': each replica needs its own machine",
				place_name(m, *d), name_of(m, use->service));
		*use = (struct machine_owner){.service = service, .shard = shard, .is_used = true};
	}
}

void check_machines(const struct model *m, const struct yaml_node *submission,
                    struct diag_list *errors)
{
	CLEANUP(free_pointer) struct machine_owner *uses = xcalloc(m->ndomains, sizeof(*uses));
	uint32_t nown = model_count_own_services(m);

	for (uint32_t shard = 0; shard < m->nshards; shard++) {
		uint32_t service = model_service_of(m, shard);

		if (service >= nown || assignment_service(m, service))
			continue;
		ARRAY_EACH(d, shard_places(m, shard), shard_size(m, shard))
			uses[*d] = (struct machine_owner){.service = service, .shard = shard, .is_used = true};
	}
	ARRAY_EACH(assigned, m->exercise->services, m->exercise->nservices) {
		const struct service *sv = &m->services[assigned->service];
		struct src_pos pos =
			yaml_get(service_node(submission, m, assigned->service), "replicas")->pos;

		for (uint32_t i = 0; i < sv->nshards; i++)
			claim_machines(m, sv->first_shard + i, uses, pos, errors);
	}
}
