/* verdict_layout - places State, Data and Detail in a row, by leaving out details */
#include "ui/view/verdicts_p.h"

#include <string.h>

#include "base/text.h"

enum { COMMA_W = 2 }; /* ", " */

/* The texts to try, with their arrows. */
struct verdict_form {
	bool is_shared, has_state_details, has_data_details;
};

static const char *with_arrow(struct arena *arena, const struct ui *ui, const char *text,
                              bool has_arrow)
{
	return has_arrow ? arena_printf(arena, "%s %s", glyph(ui->ascii, GLYPH_FORECAST), text) : text;
}

/* Places State at `x`, and Data in its column, or after a comma. One arrow does for both then. */
static struct placed_verdict place_in_form(struct arena *arena, const struct ui *ui,
                                           const struct verdict *v, struct verdict_room room,
                                           struct verdict_form form)
{
	const char *state = form.has_state_details ? v->state.detailed : v->state.word;
	const char *data = form.has_data_details ? v->data.detailed : v->data.word;
	struct placed_verdict p = {.x = room.x,
	                           .is_shared = form.is_shared,
	                           .has_whole_state = !strcmp(state, v->state.detailed),
	                           .has_whole_loss = !strcmp(data, v->data.detailed)};

	state = with_arrow(arena, ui, state, v->is_state_forecast);
	data = with_arrow(
		arena, ui, data,
		v->is_data_forecast && !v->has_inner_arrow && !(form.is_shared && v->is_state_forecast));
	const int state_end = room.x + text_cells(state);
	const int data_x = form.is_shared ? state_end + (*state ? COMMA_W : 0) : room.data_x;

	p.parts[PART_OF_STATE] = (struct placed_text){room.x, state, v->state_style};
	p.parts[PART_OF_DATA] = (struct placed_text){data_x, data, v->data_style};
	p.parts[PART_OF_DETAILS] = (struct placed_text){0, "", STYLE_FAINT};
	p.end = *data ? data_x + text_cells(data) : state_end;
	return p;
}

static bool is_state_clear_of_data(const struct placed_verdict *p)
{
	const struct placed_text *data = &p->parts[PART_OF_DATA];

	return !*data->text || p->is_shared ||
	       p->x + text_cells(p->parts[PART_OF_STATE].text) < data->x;
}

/* Returns "LOST, …" or "may lose …". It never cuts the verb of a loss in two. */
static const char *cut_text(struct arena *arena, const struct ui *ui, const char *text, int cells)
{
	const char *dots = glyph(ui->ascii, GLYPH_PENDING);
	const char *first = arena_printf(arena, "%.*s", (int)strcspn(text, ","), text);

	if (strchr(text, ',') && text_cells(first) + COMMA_W + text_cells(dots) <= cells)
		return arena_printf(arena, "%s, %s", first, dots);
	const char *cut = TEXT(arena, sb_add_first_words, text, cells, ui->ascii);

	return strstr(first, " lose") && !strstr(cut, " lose") ? dots : cut;
}

/* Moves a verdict that ends too late to the left, and cuts Data if that isn't enough. */
static void take_room_before(struct arena *arena, const struct ui *ui, struct placed_verdict *p,
                             struct verdict_room room)
{
	const int shift = least(p->end - room.end, room.x - room.first_x);
	struct placed_text *last =
		&p->parts[*p->parts[PART_OF_DATA].text ? PART_OF_DATA : PART_OF_STATE];

	p->x -= shift;
	p->end -= shift;
	ARRAY_EACH(part, p->parts, VERDICT_PARTS)
		part->x -= shift;
	if (p->end <= room.end)
		return;
	last->text = cut_text(arena, ui, last->text, room.end - last->x);
	p->end = least(last->x + text_cells(last->text), room.end);
	p->has_whole_loss &= last != &p->parts[PART_OF_DATA];
}

/* Adds the first details that fit: in their column, or else in an empty Data, or after a comma. */
static void place_details(struct arena *arena, struct placed_verdict *p, const struct verdict *v,
                          struct verdict_room room)
{
	const int column_x = room.detail_x ? room.detail_x : room.data_x;
	const int next_x = p->end > p->x ? p->end + COMMA_W : p->x;
	struct placed_text *details = &p->parts[PART_OF_DETAILS];

	details->x = larger(next_x, column_x);
	if (v->ndetails && details->x + text_cells(v->details[0]) > room.end)
		details->x = larger(next_x, room.data_x);
	ARRAY_EACH(detail, v->details, v->ndetails) {
		const char *text = p->ndetails ? arena_printf(arena, "%s, %s", details->text, *detail) :
		                                 *detail;

		if (details->x + text_cells(text) > room.end)
			break;
		details->text = text;
		p->end = details->x + text_cells(text);
		p->ndetails++;
	}
}

/* Returns whether a form has both amounts and the awaited service, and no other details. */
static bool is_worth_quorum(const struct verdict *v, struct verdict_form form)
{
	return form.is_shared && form.has_data_details && (v->waits || !form.has_state_details);
}

struct placed_verdict place_verdict(struct arena *arena, const struct ui *ui,
                                    const struct verdict *v, struct verdict_room room)
{
	static const struct verdict_form forms[] = {
		{false, true, true},  {false, false, true},  {true, true, true},  {true, false, true},
		{false, true, false}, {false, false, false}, {true, true, false}, {true, false, false},
	};
	struct placed_verdict p = {.x = room.x};

	ARRAY_EACH(form, forms, COUNT_OF(forms)) {
		if (!form->is_shared && !room.data_x)
			continue;
		p = place_in_form(arena, ui, v, room, *form);
		if (!is_state_clear_of_data(&p) || (v->waits && !p.has_whole_state && !form->is_shared))
			continue;
		if (p.end <= room.end) {
			place_details(arena, &p, v, room);
			return p;
		}
		if (is_worth_quorum(v, *form) && room.spare_x && p.end - room.end <= room.x - room.spare_x)
			break;
	}
	take_room_before(arena, ui, &p, room);
	return p;
}

int least_verdict_width(const struct verdict *v)
{
	return text_cells(v->state.word) + (*v->data.word ? COMMA_W + text_cells(v->data.word) : 0);
}

/* Only what is lost for good keeps STYLE_LOST: "LOST 30 s", and not ", may lose all". */
static void put_placed_text(struct grid *g, int y, const struct placed_text *part, int end)
{
	const int lost = (int)strcspn(part->text, part->style == STYLE_LOST ? "," : "");
	struct pen p = pen_at(g, part->x, y, larger(end - part->x, 0));

	pen_putf(&p, part->style, "%.*s", lost, part->text);
	pen_put(&p, STYLE_LOSES, part->text + lost);
}

void put_placed_verdict(struct grid *g, int y, const struct placed_verdict *placed)
{
	ARRAY_EACH(part, placed->parts, VERDICT_PARTS) {
		if (!part->text || !*part->text)
			continue;
		if (placed->is_shared && part->x > placed->x &&
		    !grid_is_blank(g, part->x - COMMA_W - 1, y, 1))
			grid_put(g, part->x - COMMA_W, y, COMMA_W, STYLE_FAINT, ", ");
		put_placed_text(g, y, part, placed->end);
	}
}

bool put_verdict(const struct ui *ui, struct pen *p, const struct verdict *v)
{
	CLEANUP(arena_release) struct arena arena = {0};
	const struct placed_verdict placed = place_verdict(
		&arena, ui, v, (struct verdict_room){p->x, p->x, .end = p->end});

	put_placed_verdict(p->g, p->y, &placed);
	pen_skip(p, placed.end - p->x);
	return placed.ndetails == v->ndetails;
}
