/*
 * kubernetes_kept - copies an export with only the fields that faultline reads
 *
 * Passwords turn up in variables, arguments, probes, hooks, volume options and status messages, and
 * again in annotations and templates. So the tables list what stays, and not what goes. A reader
 * that begins to use another field must add it here.
 */
#include "base/escapes.h"
#include "import/kept_exports.h"

#include <string.h>

#include "import/exports.h"
#include "import/readers/kubernetes_masks_p.h"
#include "import/readers/kubernetes_p.h"
#include "yaml/to_json.h"

#define INDENT 4 /* as kubectl has it */

/* ---- what stays ---- */

/* The keys of an object that stay. For an array, they are those of its elements. */
struct kept_keys {
	const char *whole; /* with all that is in them, separated by '|' */
	struct kept_part {
		const char *key;
		const struct kept_keys *keys;
	} parts[5];
};

static const struct kept_keys resource_keys;

static const struct kept_keys annotation_keys = {.whole = "faultline/system|faultline/survive"};
static const struct kept_keys metadata_keys = {
	.whole =
		"name|generateName|namespace|uid|labels|ownerReferences|generation|deletionTimestamp|continue",
	.parts = {{"annotations", &annotation_keys}},
};
/* write_container() adds the command, the arguments and the variables */
static const struct kept_keys container_keys = {.whole = "name|image|ports|resources"};
static const struct kept_keys init_container_keys = {
	.whole = "name|image|ports|resources|restartPolicy",
};
static const struct kept_keys ephemeral_keys = {.whole = "",
                                                .parts = {{"volumeClaimTemplate", &resource_keys}}};
static const struct kept_keys volume_keys = {
	.whole = "name|persistentVolumeClaim|emptyDir|hostPath",
	.parts = {{"ephemeral", &ephemeral_keys}},
};
static const struct kept_keys spec_keys = {
	/* of nodes, pods, StatefulSets, claims and budgets */
	.whole = "providerID|taints|unschedulable|"
			 "nodeName|hostname|hostNetwork|restartPolicy|affinity|nodeSelector|tolerations|"
			 "topologySpreadConstraints|overhead|resources|"
			 "replicas|ordinals|selector|serviceName|podManagementPolicy|updateStrategy|"
			 "accessModes|storageClassName|"
			 "minAvailable|maxUnavailable|unhealthyPodEvictionPolicy",
	.parts = {{"containers", &container_keys},
              {"initContainers", &init_container_keys},
              {"volumes", &volume_keys},
              {"template", &resource_keys},
              {"volumeClaimTemplates", &resource_keys}},
};
static const struct kept_keys condition_keys = {.whole = "type|status"};
static const struct kept_keys status_keys = {
	.whole = "addresses|allocatable|capacity|phase|podIP|podIPs|hostIP|replicas|readyReplicas|"
			 "currentHealthy|desiredHealthy|disruptionsAllowed|expectedPods|observedGeneration",
	.parts = {{"conditions", &condition_keys}},
};
static const struct kept_keys resource_keys = {
	.whole = "apiVersion|kind",
	.parts = {{"items", &resource_keys},
              {"metadata", &metadata_keys},
              {"spec", &spec_keys},
              {"status", &status_keys}},
};

/* ---- writing JSON ---- */

struct kept_writer {
	struct strbuf *out;
	struct jr json;
	struct arena arena;
	int depth;
	bool is_first;         /* nothing is in the open object or array yet */
	struct slice spec;     /* the position of the innermost `spec` */
	struct masked_pod pod; /* what the containers of that `spec` have shown so far */
};

/* Begins the line of a value. `key` is empty in an array, and needs no escapes. */
static void begin_member(struct kept_writer *w, struct slice key)
{
	sb_addf(w->out, "%s\n%*s", w->is_first ? "" : ",", w->depth * INDENT, "");
	if (key.len)
		sb_addf(w->out, "\"%.*s\": ", SLICE_ARGS(key));
	w->is_first = false;
}

static void open_brackets(struct kept_writer *w, char bracket)
{
	sb_addc(w->out, bracket);
	w->depth++;
	w->is_first = true;
}

static void close_brackets(struct kept_writer *w, char bracket)
{
	w->depth--;
	if (!w->is_first)
		sb_addf(w->out, "\n%*s", w->depth * INDENT, "");
	sb_addc(w->out, bracket);
	w->is_first = false;
}

static void write_kept_text(struct kept_writer *w, const char *key, const char *text)
{
	begin_member(w, slice_of(key));
	sb_add_json_string(w->out, text, strlen(text));
}

/* Copies the value that has just begun, as it is written. */
static void copy_whole_value(struct kept_writer *w)
{
	struct jr *j = &w->json;
	const char *begin = j->token.at;
	const unsigned in = j->event == JR_OBJECT || j->event == JR_ARRAY ? j->depth : 0;

	while (jr_more(j, in))
		continue;
	sb_addn(w->out, begin, (size_t)(j->at - begin));
}

/* ---- containers ---- */

static void write_kept_words(struct kept_writer *w, const char *key, const struct container *c,
                             size_t first, size_t end)
{
	if (first == end)
		return;
	begin_member(w, slice_of(key));
	open_brackets(w, '[');
	for (size_t i = first; i < end; i++)
		write_kept_text(w, "", c->words.at[i]);
	close_brackets(w, ']');
}

static void write_kept_variables(struct kept_writer *w, const struct container *c)
{
	if (!c->variables.len)
		return;
	begin_member(w, slice_of("env"));
	open_brackets(w, '[');
	VEC_EACH(variable, &c->variables) {
		begin_member(w, (struct slice){0});
		open_brackets(w, '{');
		write_kept_text(w, "name", variable->name);
		write_kept_text(w, "value", variable->value);
		close_brackets(w, '}');
	}
	close_brackets(w, ']');
}

/* Adds what shows the system of the container at `place`. */
static void write_container(struct kept_writer *w, struct slice place)
{
	CLEANUP(arena_release) struct arena arena = {0};
	size_t ncommand;
	struct jr j;

	jr_reopen(&w->json, place, &j);
	CLEANUP(container_release) struct container c = kube_read_container(&j, &arena, &ncommand);

	mask_container(&w->pod, &c, &arena);
	ncommand = MIN(ncommand, c.words.len);
	write_kept_words(w, "command", &c, 0, ncommand);
	write_kept_words(w, "args", &c, ncommand, c.words.len);
	write_kept_variables(w, &c);
}

static void begin_containers(struct kept_writer *w)
{
	CLEANUP(vec_release) slice_list claims = {0};
	struct jr j;

	jr_reopen(&w->json, w->spec, &j);
	jr_read(&j, NULL, {"volumes[].persistentVolumeClaim.claimName", .texts = &claims});
	w->pod = masked_pod_of(kube_claim_names(&claims, &w->arena));
}

/* ---- objects ---- */

static void write_kept_value(struct kept_writer *w, const struct kept_keys *keys);

static const struct kept_keys *keys_of_part(const struct kept_keys *keys, struct slice key)
{
	ARRAY_EACH(part, keys->parts, COUNT_OF(keys->parts))
		if (part->key && slice_is(key, part->key))
			return part->keys;
	return NULL;
}

static void write_kept_member(struct kept_writer *w, const struct kept_keys *keys)
{
	const struct slice key = w->json.key;
	const struct kept_keys *inner = keys_of_part(keys, key);

	if (!inner && !(key.len && slice_is_any(key, keys->whole)))
		return;
	begin_member(w, key);
	if (inner == &container_keys)
		begin_containers(w);
	if (inner)
		write_kept_value(w, inner);
	else
		copy_whole_value(w);
}

static void write_kept_object(struct kept_writer *w, const struct kept_keys *keys)
{
	const struct slice place = w->json.token;

	open_brackets(w, '{');
	for (unsigned in = jr_enter(&w->json, JR_OBJECT); jr_more(&w->json, in);) {
		if (keys == &spec_keys)
			w->spec = place;
		write_kept_member(w, keys);
	}
	if (keys == &container_keys)
		write_container(w, place);
	close_brackets(w, '}');
}

static void write_kept_value(struct kept_writer *w, const struct kept_keys *keys)
{
	if (w->json.event == JR_OBJECT) {
		write_kept_object(w, keys);
	} else if (w->json.event == JR_ARRAY) {
		open_brackets(w, '[');
		for (unsigned in = jr_enter(&w->json, JR_ARRAY); jr_more(&w->json, in);) {
			begin_member(w, (struct slice){0});
			write_kept_value(w, keys);
		}
		close_brackets(w, ']');
	} else {
		sb_add(w->out, "null");
	}
}

/* ---- formats ---- */

/* Adds the object at the beginning of a text, and returns its end. Returns NULL after an error. */
static const char *add_kept_object(struct slice text, struct strbuf *out)
{
	struct kept_writer w = {.out = out};

	jr_init(&w.json, text, &w.arena);
	if (jr_next(&w.json) == JR_OBJECT)
		write_kept_object(&w, &resource_keys);
	else
		jr_fail(&w.json, text, "an object is expected");
	arena_release(&w.arena);
	return w.json.fault ? NULL : w.json.at;
}

/* Returns whether a line can belong to a resource, unlike a message, a banner or a table's row. */
static bool has_key_of_resource(struct slice line)
{
	return slice_find(line, "apiVersion") || slice_find(line, "\":") ||
	       slice_is_any(slice_strip(line, " \t\r\n"), "items:|metadata:|spec:");
}

/* Copies a text with JSON in it. The other lines stay, because errors among them raise unknowns. */
static bool add_kept_json(struct slice text, struct strbuf *out, bool *ret_has_object)
{
	const char *end = text.at + text.len;

	for (const char *at = text.at; at < end;) {
		const char *line_break = memchr(at, '\n', (size_t)(end - at));
		const struct slice line = slice_between(at, line_break ? line_break + 1 : end);

		if (slice_begins(slice_trim(line), "{")) {
			*ret_has_object = true;
			at = add_kept_object(slice_between(at, end), out);
		} else {
			sb_addn(out, line.at, line.len);
			at = has_key_of_resource(line) ? NULL : line.at + line.len;
		}
		if (!at)
			return false;
	}
	return true;
}

static bool add_kept_yaml(struct slice text, struct strbuf *out)
{
	struct yaml_meaning yaml = {0};

	yaml_to_json(text.at, text.len, &yaml);
	const bool ok = yaml.json && add_kept_object((struct slice){yaml.json, yaml.len}, out);

	sb_addc(out, '\n');
	free_all(yaml.json, yaml.fault);
	return ok;
}

bool kubernetes_export_without_secrets(const char *text, size_t len, struct strbuf *ret)
{
	const struct slice all = {text, len};
	bool has_object = false;

	/* without an object, it must be a table */
	if (add_kept_json(all, ret, &has_object) && (has_object || !len || export_is_known(text, len)))
		return true;
	sb_clear(ret);
	return add_kept_yaml(all, ret);
}
