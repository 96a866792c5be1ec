/* kubernetes_containers - finds out from the containers of a pod which system it runs */
#include <string.h>

#include "import/readers/kubernetes_p.h"

const struct kube_system kube_etcd = {.members = "etcd", .explains_data = true};

/* Its texts are only needed while a pod is read. */
struct container_reader {
	struct arena arena;
	struct container now;
	struct pod_system all;
	struct data_copies erasure_sets;
	bool has_main, is_main_known; /* the first container that isn't the proxy of a service mesh */
};

static const char *copy_of(struct container_reader *c, struct slice text)
{
	return arena_strndup(&c->arena, text.len ? text.at : "", text.len);
}

static void read_variable(struct jr *j, void *target)
{
	struct container_reader *c = target;
	struct slice name = {0}, value = {0};

	jr_read(j, NULL, {"name", .text = &name}, {"value", .text = &value});
	if (value.at)
		vec_push(&c->now.variables, (struct container_variable){
			.name = copy_of(c, name), .value = copy_of(c, value),
		});
}

/* Sidecars follow the main container. Only these proxies come first, so that they start first. */
static bool is_mesh_proxy(struct slice image)
{
	struct slice name = slice_before(slice_before(slice_after_last(image, '/'), ":"), "@");

	return slice_is_any(name, "proxyv2|proxy|envoy|consul-dataplane|kuma-dp");
}

static void read_container(struct jr *j, void *target)
{
	struct container_reader *c = target;
	struct slice name = {0}, image = {0};
	CLEANUP(vec_release) slice_list command = {0}, arguments = {0}, ports = {0};

	c->now = (struct container){0};
	jr_read(j, c, {"args[]", .texts = &arguments}, {"command[]", .texts = &command},
	        {"env[]", .call = read_variable}, {"image", .text = &image}, {"name", .text = &name},
	        {"ports[].containerPort", .texts = &ports}, {"ports[].name", .texts = &ports});
	c->now.name = copy_of(c, name);
	c->now.image = copy_of(c, image);
	c->now.has_command = command.len > 0;
	VEC_EACH(word, &command)
		vec_push(&c->now.words, copy_of(c, *word));
	VEC_EACH(word, &arguments)
		vec_push(&c->now.words, copy_of(c, *word));
	VEC_EACH(port, &ports)
		vec_push(&c->now.ports, copy_of(c, *port));
	pod_system_add_container(&c->all, &c->now);
	if (c->all.divided.name && c->all.divided.signs->has_erasure_sets)
		erasure_sets_add(&c->arena, &c->now, &c->erasure_sets);
	container_release(&c->now);
	if (!c->has_main && !is_mesh_proxy(image)) {
		c->has_main = true;
		c->is_main_known = c->all.product.name != NULL;
	}
}

/* Returns the system that has each pod as a member, or NULL. */
static const char *system_of_members(const struct pod_system *s)
{
	const struct pod_signs *signs = s->product.signs;

	if (!s->product.name)
		return NULL;
	if (s->need == NEEDS_MAJORITY)
		return signs->voters ? signs->voters : s->product.name;
	if (signs->without_leader || signs->on_cordon == CORDON_SWITCHES_OVER)
		return s->product.name;
	return NULL;
}

static struct kube_system describe_pod(const struct container_reader *c)
{
	const struct pod_system *s = &c->all;
	const struct data_copies *sets = &c->erasure_sets;
	struct kube_system ret = {
		.members = system_of_members(s), .divided = s->divided.name,
		.data = pods_usual_copies(s->divided), .is_arbiter = s->is_arbiter,
		.has_no_data = s->has_no_data,
	};

	if (sets->quorum)
		ret.data = (struct data_copies){
			.copies = sets->copies, .quorum = sets->quorum, .ignores_zones = sets->ignores_zones,
		};
	if (ret.divided)
		ret.importer = s->divided.signs->importer;
	if (s->product.name)
		ret.on_cordon = s->product.signs->on_cordon;
	if (s->product.name && s->product.signs->group_label)
		ret.grouped = s->product.signs;
	if (ret.members)
		ret.without_leader = s->product.signs->without_leader;
	ret.explains_data = ret.members && c->is_main_known && !ret.divided;
	return ret;
}

struct kube_system kube_read_system(const struct reader *r, struct slice containers,
                                    struct slice labels, const slice_list *claims)
{
	struct container_reader c = {.all.own = r->inv->options.own_systems};
	const char **names = arena_alloc(&c.arena, (claims->len + 1) * sizeof(*names));
	struct jr j;

	for (size_t i = 0; i < claims->len; i++)
		names[i] = copy_of(&c, claims->at[i]);
	c.all.claims = (struct text_array){names, (uint32_t)claims->len};
	jr_reopen(r->json, containers, &j);
	jr_each(&j, read_container, &c);
	c.is_main_known |= !c.all.product.name;
	if (c.all.need == NEEDS_ONE)
		pod_system_add_labels(&c.all, kube_read_labels(labels, &c.arena));
	const struct kube_system ret = describe_pod(&c);
	arena_release(&c.arena);
	return ret;
}
