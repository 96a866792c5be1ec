/* inherited - parts of a resource that come from another one, which can be in another file */
#include "kubernetes/operators/readers_p.h"
#include "kubernetes/resource_p.h"

/* Copies a node without those that follow it, and sets `file` in all positions. */
static struct yaml_node *copy_with_file(struct arena *arena, const struct yaml_node *node,
                                        uint16_t file)
{
	struct yaml_node *copy = arena_copy(arena, node, sizeof(*node));
	const struct yaml_node **last = &copy->first;

	copy->pos.file = file;
	copy->next = NULL;
	if (node->value)
		copy->value = copy_with_file(arena, node->value, file);
	for (const struct yaml_node *item = node->first; item; item = item->next) {
		struct yaml_node *own = copy_with_file(arena, item, file);

		*last = own;
		last = &own->next;
	}
	return copy;
}

const struct yaml_node *inherit_from(const struct resource *child, const struct resource *parent,
                                     const struct yaml_node *part)
{
	enum { LARGEST_PART = 2000 }; /* nodes; each child has a copy */

	if (!part || parent->file == child->file || parent->file >= INHERITED_POSITION ||
	    part->size > LARGEST_PART)
		return part;
	return copy_with_file(&child->m->arena, part, (uint16_t)(parent->file | INHERITED_POSITION));
}
