/*
 * packed_model - a model as bytes, which another program can read without its files
 *
 * The same code writes and reads: PACK(p, s->apart) writes a field, or sets it to the value that
 * was read. Numbers have no fixed size, so 64-bit programs and the 32-bit page understand each
 * other.
 */
#ifndef MODEL_PACKED_MODEL_H
#define MODEL_PACKED_MODEL_H

#include <stdint.h>

#include "base/packer.h"
#include "model/actions.h"

/*
 * Writes `m` and returns it, or creates the model that is read. The caller frees a new model.
 * Custom rules and the exercise aren't packed.
 */
struct model *pack_model(struct packer *p, const struct model *m);
/* Writes a list of steps, or reads one into the packer's arena. */
void pack_steps(struct packer *p, struct step **steps, uint32_t *nsteps);

#endif
