/* packed_model - a model as bytes, which another program can read without its files */
#ifndef MODEL_PACKED_MODEL_H
#define MODEL_PACKED_MODEL_H

#include <stdint.h>

#include "base/packer.h"
#include "model/actions.h"

/* Writes `m` and returns it, or creates the model that is read. */
struct model *pack_model(struct packer *p, const struct model *m);
void pack_steps(struct packer *p, struct step **steps, uint32_t *nsteps);

#endif
