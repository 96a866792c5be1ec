/* kubernetes_containers - finds out from the containers of a pod which system it runs */
#include <string.h>

#include "base/text.h"
#include "exports/kinds/kubernetes_p.h"
#include "model/pod_system.h"

/* Its texts are only needed while a pod is read. */
struct container_reader {
	struct arena arena;
	struct container now;
	struct pod_system all;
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
	        {"ports[].name", .texts = &ports});
	c->now.name = copy_of(c, name);
	c->now.image = copy_of(c, image);
	c->now.has_command = command.len > 0;
	VEC_EACH(word, &command)
		vec_push(&c->now.words, copy_of(c, *word));
	VEC_EACH(word, &arguments)
		vec_push(&c->now.words, copy_of(c, *word));
	VEC_EACH(port, &ports)
		vec_push(&c->now.port_names, copy_of(c, *port));
	pod_system_add_container(&c->all, &c->now);
	container_release(&c->now);
	if (!c->has_main && !is_mesh_proxy(image)) {
		c->has_main = true;
		c->is_main_known = c->all.name != NULL;
	}
}

struct kube_system kube_read_system(const struct reader *r, struct slice containers,
                                    const slice_list *claims)
{
	struct container_reader c = {0};
	struct jr j;

	VEC_EACH(claim, claims)
		c.all.has_disk_for_messages |= is_disk_for_messages(copy_of(&c, *claim));
	jr_reopen(r->json, containers, &j);
	jr_each(&j, read_container, &c);
	arena_release(&c.arena);
	struct kube_system ret = {
		.divided = c.all.divided, .is_arbiter = c.all.is_arbiter, .has_no_data = c.all.has_no_data,
	};

	if (c.all.need == NEEDS_MAJORITY) {
		const char *other = kind_subtext(r, "voters", c.all.name);

		ret.members = other ? other : c.all.name;
	} else if (c.all.name && kind_subtext(r, "without_leader", c.all.name)) {
		ret.members = c.all.name;
	}
	ret.explains_data = ret.members && c.is_main_known && !ret.divided;
	return ret;
}
