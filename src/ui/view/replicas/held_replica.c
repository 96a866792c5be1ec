/* held_replica - draws the line of a held replica as it would be, and where it can go. */
#include "ui/view/replicas/replicas_p.h"

#include <string.h>

#include "base/text.h"
#include "ui/view/edit/edit_p.h"
#include "words/name_words.h"

struct held_mark { const char *sign; enum text_style style; domain_id place; bool is_held; };
typedef VEC(struct held_mark) held_marks;

static enum replica_state state_after_drop(const struct ui *ui, const struct replica_edit *e)
{
	static const enum replica_state states[ROLES] = {
		[ROLE_VOTER] = REPLICA_UP,          [ROLE_FOLLOWER] = REPLICA_UP,
		[ROLE_WITNESS] = REPLICA_WITNESSES, [ROLE_ARBITER] = REPLICA_WITNESSES,
		[ROLE_LEARNER] = REPLICA_FOLLOWS,   [ROLE_STANDBY] = REPLICA_FOLLOWS,
		[ROLE_BACKUP] = REPLICA_BACKS_UP,
	};

	const enum mark mark = domain_status_of(ui, e->to).mark;

	if (mark == MARK_NONE)
		return states[e->role];
	return mark == MARK_KILLED ? REPLICA_FAILED : REPLICA_SHUT_DOWN;
}

/* Lists the marks of the shard in a column, with a gap where the held one was. */
static void list_held_marks(const struct ui *ui, uint32_t column, held_marks *ret)
{
	const struct replicas *v = REPLICAS(ui);
	const struct pending_move *move = &ui->pending_move;
	const struct replica_edit *e = &move->edit;
	const uint8_t *states = replica_table_states(&v->table, e->shard);
	bool is_aimed = move->options.len && column == move->column;

	for (uint32_t i = 0; i < shard_size(ui->m, e->shard); i++) {
		domain_id d = shard_places(ui->m, e->shard)[i];
		struct held_mark mark =
			{sign_of_replica(ui, states[i]), style_of_replica(states[i]), d, false};

		if (i == e->replica && (move->task == PENDING_MOVE || is_aimed)) {
			mark.is_held = is_aimed && (e->to == e->from || e->to == NO_DOMAIN);
			mark.style = STYLE_FAINT;
			if (!is_aimed || e->to != e->from)
				mark.sign = ui->ascii ? "_" : "◌";
		}
		if (v->columns.of[d].first == column)
			vec_push(ret, mark);
	}
	if (is_aimed && e->to != e->from && e->to != NO_DOMAIN)
		vec_push(ret, (struct held_mark){sign_of_replica(ui, state_after_drop(ui, e)), STYLE_CHOSEN,
		                                 e->to, true});
}

/* From the most detailed form to the shortest. */
enum held_form { ALL_NAMES, HELD_NAME, NO_NAMES, PACKED };

static void add_held_mark(struct strbuf *sb, const struct ui *ui, const struct held_mark *mark,
                          uint32_t column, enum held_form form)
{
	bool is_named = form == ALL_NAMES || (form == HELD_NAME && mark->is_held);

	if (mark->is_held && form != PACKED)
		sb_add(sb, ui->ascii ? ">" : "»");
	sb_add(sb, mark->sign);
	if (is_named && mark->place != REPLICAS(ui)->columns.all.at[column]) {
		sb_addc(sb, ' ');
		add_machine_name(sb, ui, mark->place, REPLICAS(ui)->layout.plan.cell_form);
	}
	if (mark->is_held && form != PACKED)
		sb_add(sb, ui->ascii ? "<" : "«");
}

/* Returns the cells that the marks need. Draws them unless `p` is NULL. */
static int put_held_marks(const struct ui *ui, struct pen *p, const held_marks *marks,
                          uint32_t column, enum held_form form)
{
	const int gap = form != PACKED;
	int cells = 0;

	VEC_EACH(mark, marks) {
		CLEANUP(sb_release) struct strbuf text = {0};

		add_held_mark(&text, ui, mark, column, form);
		cells += (cells ? gap : 0) + text_cells(sb_text(&text));
		if (!p)
			continue;
		pen_put(p, mark->is_held ? STYLE_CHOSEN : mark->style, sb_text(&text));
		pen_skip(p, gap);
	}
	return cells;
}

/* Without room for a mark each, it has the number of replicas after the edit. */
static void put_packed_cell(const struct ui *ui, struct pen *p, const held_marks *marks,
                            uint32_t column)
{
	const struct replica_edit *e = &ui->pending_move.edit;
	const bool is_aimed = column == ui->pending_move.column;
	const bool has_gap = e->from != NO_DOMAIN && e->from != e->to &&
	                     REPLICAS(ui)->columns.of[e->from].first == column;
	const enum text_style style = is_aimed ? STYLE_CHOSEN : STYLE_PLAIN;
	const int x = p->x;
	char number[16];

	if ((int)marks->len <= pen_room(p)) {
		put_held_marks(ui, p, marks, column, PACKED);
	} else {
		pen_put(p, style, short_number((uint32_t)marks->len - has_gap, number));
		pen_put(p, style, sign_of_replica(ui, REPLICA_UP));
	}
	if (!is_aimed)
		return;
	grid_put(p->g, x - 1, p->y, 1, style, ui->ascii ? ">" : "»");
	grid_put(p->g, p->x, p->y, 1, style, ui->ascii ? "<" : "«");
}

static void put_held_cell(const struct ui *ui, struct grid *g, uint32_t column, int y)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	const struct shown_column *c = shown_column(l, column);
	enum held_form form = l->plan.cell_form < CELL_MARKS_ONLY ? ALL_NAMES : NO_NAMES;
	CLEANUP(vec_release) held_marks marks = {0};

	list_held_marks(ui, column, &marks);
	if (!marks.len)
		vec_push(&marks, (struct held_mark){ui->ascii ? "." : "·", STYLE_FRAME,
		                                    REPLICAS(ui)->columns.all.at[column], false});
	/* the signs around the held replica may take the gaps beside the cell */
	const int before = marks.at[0].is_held;
	const int room = c->w - 1 + before + marks.at[marks.len - 1].is_held;

	while (form < PACKED && put_held_marks(ui, NULL, &marks, column, form) > room)
		form++;
	struct pen p = form == PACKED ? pen_at(g, c->x, y, c->w - 1) :
	                                pen_at(g, c->x - before, y, room);

	if (form == PACKED)
		put_packed_cell(ui, &p, &marks, column);
	else
		put_held_marks(ui, &p, &marks, column, form);
}

static void put_state_after(const struct ui *ui, struct grid *g, int y)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	const struct edit_preview *preview = preview_of_edit(ui, &ui->pending_move.edit);
	struct pen below = pen_at(g, l->now.at[VERDICT_STATE].x, l->drop_y,
	                          g->w - l->now.at[VERDICT_STATE].x);
	CLEANUP(arena_release) struct arena arena = {0};

	if (!preview || !preview->nfacts)
		return;
	const struct compared_fact *now = &preview->facts[0];
	struct verdict after = verdict_of_text(now->after, now->style);

	verdict_set_figures(&after, &arena, preview->quorum);
	put_present_of_line(ui, g, y, &after);
	if (strcmp(now->before, now->after) != 0 && !l->plan.is_stacked && l->drop_y < l->pane.y)
		pen_hint(&below, "was %s", now->before);
}

static void put_answers(const struct ui *ui, struct grid *g)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	struct pen p = pen_at(g, l->r.x, l->drop_y, l->r.w);

	pen_right(&p, l->plan.names_w - 1, STYLE_FOCUS, move_question(ui));
	for (uint32_t i = 0; i < l->columns.len; i++) {
		const struct shown_column *c = &l->columns.at[i];
		const struct status_look answer = move_verdict_text(ui, l->first_column + i, c->w - 1);

		grid_put(g, c->x, l->drop_y, c->w - 1, answer.style, answer.word);
	}
}

/* A line of several shards shows only the held one. */
void put_held_line(const struct ui *ui, struct grid *g, int y)
{
	const struct grid_layout *l = &REPLICAS(ui)->layout;
	CLEANUP(sb_release) struct strbuf name = {0};

	grid_fill(g, l->r.x, y, l->r.w, STYLE_PLAIN, " ");
	sb_add_name(&name, ui->m, ui->m->shards[ui->pending_move.edit.shard].name);
	names_put(g, l->r.x, y, l->plan.names_w - 1, STYLE_STRONG, sb_text(&name));
	for (uint32_t i = 0; i < l->columns.len; i++)
		put_held_cell(ui, g, l->first_column + i, y);
	if (l->drop_y < l->pane.y && move_has_answers(ui)) {
		grid_fill(g, l->r.x, l->drop_y, l->r.w, STYLE_PLAIN, " ");
		put_answers(ui, g);
	}
	put_state_after(ui, g, y + l->plan.is_stacked);
}
