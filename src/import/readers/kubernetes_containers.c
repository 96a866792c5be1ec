/* kubernetes_containers - finds out from the containers of a pod which system it runs */

#include "import/readers/kubernetes_p.h"

const struct kube_system kube_etcd = {.members = "etcd", .explains_data = true};

/* Its texts are only needed while a pod is read. */
struct container_reader {
	const struct reader *r;
	struct arena arena;
	struct pod_system all;
	struct data_copies erasure_sets;
	bool has_main, is_main_known; /* the first container that isn't the proxy of a service mesh */
	bool has_sharded_image;
};

/* A container that is being read, and the memory for its texts. */
struct container_draft {
	struct container container;
	struct arena *arena;
};

static void read_variable(struct jr *j, void *target)
{
	struct container_draft *draft = target;
	struct slice name = {0}, value = {0};

	jr_read(j, NULL, {"name", .text = &name}, {"value", .text = &value});
	if (!value.at)
		return;
	const struct container_variable variable = {slice_copy(draft->arena, name),
	                                            slice_copy(draft->arena, value)};

	vec_push(&draft->container.variables, variable);
}

struct container kube_read_container(struct jr *j, struct arena *arena, size_t *ret_ncommand)
{
	struct container_draft draft = {.arena = arena};
	struct container *c = &draft.container;
	struct slice name = {0}, image = {0};
	CLEANUP(vec_release) slice_list command = {0}, arguments = {0}, ports = {0};

	jr_read(j, &draft, {"args[]", .texts = &arguments}, {"command[]", .texts = &command},
	        {"env[]", .call = read_variable}, {"image", .text = &image}, {"name", .text = &name},
	        {"ports[].containerPort", .texts = &ports}, {"ports[].name", .texts = &ports});
	c->name = slice_copy(arena, name);
	c->image = slice_copy(arena, image);
	c->has_command = command.len > 0;
	VEC_EACH(word, &command)
		vec_push(&c->words, slice_copy(arena, *word));
	VEC_EACH(word, &arguments)
		vec_push(&c->words, slice_copy(arena, *word));
	VEC_EACH(port, &ports)
		vec_push(&c->ports, slice_copy(arena, *port));
	*ret_ncommand = command.len;
	return *c;
}

struct text_array kube_claim_names(const slice_list *claims, struct arena *arena)
{
	const char **names = arena_alloc(arena, (claims->len + 1) * sizeof(*names));

	for (size_t i = 0; i < claims->len; i++)
		names[i] = slice_copy(arena, claims->at[i]);
	return (struct text_array){names, (uint32_t)claims->len};
}

/* Returns "kafka" for "docker.io/bitnami/kafka:3.7". */
static struct slice name_of_image(struct slice image)
{
	return slice_before(slice_before(slice_after_last(image, '/'), ":"), "@");
}

/* Sidecars follow the main container. Only these proxies come first, so that they start first. */
static bool is_mesh_proxy(struct slice image)
{
	return slice_is_any(name_of_image(image), "proxyv2|proxy|envoy|consul-dataplane|kuma-dp");
}

/* Returns whether the key `sharded` lists the image, alone or with this container. */
static bool is_listed_as_sharded(struct container_reader *c, const struct container *container)
{
	const char *listed = kind_text(c->r, "sharded");
	const char *name = slice_copy(&c->arena, name_of_image(slice_of(container->image)));

	return slice_is_any(slice_of(name), listed) ||
	       slice_is_any(slice_of(arena_printf(&c->arena, "%s %s", name, container->name)), listed);
}

static void read_container(struct jr *j, void *target)
{
	struct container_reader *c = target;
	size_t ncommand;
	CLEANUP(container_release) struct container now = kube_read_container(j, &c->arena, &ncommand);

	pod_system_add_container(&c->all, &now);
	if (c->all.divided.name && c->all.divided.signs->has_erasure_sets)
		erasure_sets_add(&c->arena, &now, &c->erasure_sets);
	c->has_sharded_image |= is_listed_as_sharded(c, &now);
	if (!c->has_main && !is_mesh_proxy(slice_of(now.image))) {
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
		.members = system_of_members(s),
		.divided = s->divided.name,
		.data = pods_usual_copies(s->divided),
		.is_arbiter = s->is_arbiter,
		.has_no_data = s->has_no_data,
		.is_sharded = s->divided.name || c->has_sharded_image,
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
	struct container_reader c = {.r = r, .all.own = r->inv->options.own_systems};
	struct jr j;

	c.all.claims = kube_claim_names(claims, &c.arena);
	jr_reopen(r->json, containers, &j);
	jr_each(&j, read_container, &c);
	c.is_main_known |= !c.all.product.name;
	if (c.all.need == NEEDS_ONE)
		pod_system_add_labels(&c.all, kube_read_labels(labels, &c.arena));
	const struct kube_system ret = describe_pod(&c);
	arena_release(&c.arena);
	return ret;
}
