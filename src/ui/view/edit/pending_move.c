/* pending_move - picks up a replica, carries it from column to column, and drops it. */
#include "ui/view/edit/edit_p.h"

#include <string.h>

#include "advice/moves/homes.h"
#include "model/labels.h"

static void forget_held_replica(struct ui *ui)
{
	struct pending_move *move = &ui->pending_move;

	previews_forget(ui);
	homes_free(move->homes);
	move->homes = NULL;
	vec_clear(&move->best);
}

void move_release(struct ui *ui)
{
	struct pending_move *move = &ui->pending_move;

	forget_held_replica(ui);
	free_all(move->choices.at, move->options.at, move->best.at, move->previews.at, move->asked.at);
	*move = (struct pending_move){.task = PENDING_NONE};
}

static const struct replica_edit *held(const struct ui *ui)
{
	return &ui->pending_move.choices.at[ui->pending_move.choice];
}

/* ---- aiming ---- */

static bool are_columns_current(const struct ui *ui)
{
	const struct replica_columns *c = grid_columns(ui);

	return ui->pending_move.best.len && ui->pending_move.within == c->within &&
	       ui->pending_move.level == c->level;
}

static void aim_at_column(struct ui *ui, uint32_t column)
{
	struct pending_move *move = &ui->pending_move;
	const struct replica_columns *c = grid_columns(ui);

	if (!are_columns_current(ui)) {
		move->within = c->within;
		move->level = c->level;
		vec_clear(&move->best);
		while (move->best.len < c->all.len)
			vec_push(&move->best, (struct column_edit){.is_known = false});
	}
	size_t best = list_edits_in_column(ui, column, &move->options);

	move->column = column;
	move->edit = move->options.len ? move->options.at[best] : *held(ui);
	move->best.at[column] = (struct column_edit){true, move->options.len > 0, move->edit};
	if (c->all.at[column] != NO_DOMAIN)
		grid_select_replica(ui, move->edit.shard, c->all.at[column]);
}

static domain_id aimed_domain(const struct pending_move *move, const struct replica_edit *edit)
{
	return move->task == PENDING_REMOVE ? edit->from : edit->to;
}

bool move_aim_at(struct ui *ui, domain_id d)
{
	struct pending_move *move = &ui->pending_move;

	aim_at_column(ui, grid_columns(ui)->of[d].first);
	if (move->options.len && domain_contains(ui->m, d, aimed_domain(move, &move->edit)))
		return true;
	VEC_EACH(option, &move->options)
		if (domain_contains(ui->m, d, aimed_domain(move, option))) {
			move->edit = *option;
			return true;
		}
	return false;
}

/* The columns change with their level, and with the width of the screen. */
static void follow_columns(struct ui *ui)
{
	if (!are_columns_current(ui))
		move_aim_at(ui, aimed_domain(&ui->pending_move, &ui->pending_move.edit));
}

static void move_aside(struct ui *ui, int by)
{
	const struct replica_columns *c = grid_columns(ui);
	CLEANUP(vec_release) edit_list options = {0};

	for (uint32_t i = ui->pending_move.column + (uint32_t)by; i < c->all.len; i += (uint32_t)by) {
		list_edits_in_column(ui, i, &options);
		if (options.len) {
			aim_at_column(ui, i);
			return;
		}
	}
}

static void move_in_column(struct ui *ui, int by)
{
	struct pending_move *move = &ui->pending_move;
	const size_t n = move->options.len;

	if (n)
		move->edit = move->options.at[(index_of_aimed_option(move) + n + (size_t)by) % n];
}

/* ---- picking up and putting down ---- */

/* Returns false after a message if a simulated step has added the replica, or shifted it. */
static bool check_listed_replica(struct ui *ui, const struct replica_edit *edit)
{
	const struct model *listed = engine_model(state_first_engine(ui->state));

	if (edit->from == NO_DOMAIN)
		return true;
	if (edit->replica < shard_size(listed, edit->shard) &&
	    shard_places(listed, edit->shard)[edit->replica] == edit->from)
		return true;
	ui_say(ui, "A step has changed the members, so the file differs here. Undo that step first.");
	return false;
}

/* Holds one of the choices over a column. Ends the pending move after a message if it can't. */
static void hold_choice(struct ui *ui, size_t choice, uint32_t column)
{
	struct pending_move *move = &ui->pending_move;

	forget_held_replica(ui);
	move->choice = choice;
	if (!edits_check_shard(ui, held(ui)->shard) || !check_listed_replica(ui, held(ui))) {
		move_release(ui);
		return;
	}
	if (move->task != PENDING_REMOVE)
		move->homes = homes_new(ui->state, held(ui));
	if (move->task != PENDING_ADD)
		column = grid_columns(ui)->of[held(ui)->from].first;
	aim_at_column(ui, column);
}

void move_hold_first(struct ui *ui, enum move_task task, uint32_t column)
{
	ui->pending_move.task = task;
	ui->lasting.grid_mode = GRID_REPLICAS;
	hold_choice(ui, 0, column);
}

static void say_that_place_is_empty(struct ui *ui, enum move_task task)
{
	CLEANUP(sb_release) struct strbuf name = {0};

	sb_add_fitted_place(&name, ui->m, ui_place(ui), UI_MAX_W, ui->ascii);
	if (task == PENDING_ADD)
		ui_say(ui, "%s has no replicas. Select the service to add one to.", sb_text(&name));
	else
		ui_say(ui, "%s has no replica to %s.", sb_text(&name),
		       task == PENDING_MOVE ? "move" : "remove");
}

static void pick_up_in_place(struct ui *ui, enum move_task task)
{
	struct pending_move *move = &ui->pending_move;

	if (!ui->typed && ui_place(ui) != NO_PLACE && !place_has_replicas(ui->m, ui_place(ui))) {
		say_that_place_is_empty(ui, task);
		return;
	}
	if (!ui_shows_grid(ui)) {
		ui_say(ui, "This works in Replicas: %s %s first.", ui_press_word(ui, "press"),
		       ui_key(ui, "replicas"));
		return;
	}
	list_selected_replicas(ui, task, &move->choices);
	if (!move->choices.len) {
		ui_say(ui, ui->typed ? "Name a shard and a machine after the command."
		                     : "Select a replica first, with the arrow keys.");
		return;
	}
	move_hold_first(ui, task, grid_selected_column(ui));
}

static void put_back(struct ui *ui, int unused)
{
	const struct replica_edit *edit = held(ui);

	(void)unused;
	grid_select_replica(ui, edit->shard, edit->from != NO_DOMAIN ? edit->from : edit->to);
	move_release(ui);
}

static void aim_at_best(struct ui *ui)
{
	if (!move_is_pending(ui) || ui->pending_move.task == PENDING_REMOVE)
		return;
	const domain_id target = find_first_target(ui);

	if (target == NO_DOMAIN) {
		put_back(ui, 0);
		ui_say(ui, "Every machine that could take it has a replica already.");
	} else if (!ui->lasting.forecasts_hidden && !ui->requirements.checker.is_grader) {
		grid_zoom_out_to(ui, target);
		move_aim_at(ui, target);
	}
}

void move_pick_up(struct ui *ui, int task)
{
	pick_up_in_place(ui, (enum move_task)task);
	aim_at_best(ui);
}

static void drop(struct ui *ui, int unused)
{
	struct pending_move *move = &ui->pending_move;

	(void)unused;
	if (!move->options.len) {
		ui_say(ui, "%s here. Choose another column.", why_no_edit(ui));
		return;
	}
	if (move->edit.from == move->edit.to) {
		ui_say(ui, "Nothing changed");
	} else {
		edits_make(ui, &move->edit, 1);
		ui_say(ui, "%s", verdict_after_drop(ui));
	}
	put_back(ui, 0);
}

static void hold_next(struct ui *ui, int unused)
{
	(void)unused;
	hold_choice(ui, (ui->pending_move.choice + 1) % ui->pending_move.choices.len,
	            ui->pending_move.column);
	aim_at_best(ui);
}

/* ---- keys ---- */

void move_say_how_to_end(struct ui *ui)
{
	ui_say(ui, "%s %s to make this edit, or %s to cancel it.", ui_press_word(ui, "Press"),
	       ui_key(ui, "enter"), ui_key(ui, "back"));
}

/* What commands do while a replica is held. Those without a function do what they always do. */
static const struct { const char *name; void (*run)(struct ui *ui, int with); int with; }
move_commands[] = {
	{"fold", move_aside, -1}, {"unfold", move_aside, 1},
	{"up", move_in_column, -1}, {"down", move_in_column, 1},
	{"enter", drop, 0}, {"back", put_back, 0}, {"undo", put_back, 0}, {"quit", put_back, 0},
	{"next-panel", hold_next, 0},
	{.name = "expand"}, {.name = "collapse"}, {.name = "help"}, {.name = "prompt"},
	{.name = "picture"}, {.name = "redraw"}, {.name = "suspend"}, {.name = "interrupt"},
};

bool move_takes_command(struct ui *ui, const struct ui_command *c)
{
	if (!move_is_pending(ui))
		return false;
	if (ui->open != VIEW_NONE && c->modes == MODE_ALL)
		return false; /* for the help */
	follow_columns(ui);
	ARRAY_EACH(own, move_commands, COUNT_OF(move_commands)) {
		if (strcmp(own->name, c->name) != 0)
			continue;
		if (own->run)
			own->run(ui, own->with);
		return own->run != NULL;
	}
	if (ui->open == VIEW_HELP && !strncmp(c->name, "search", strlen("search")))
		return false;
	move_say_how_to_end(ui);
	return true;
}

/* ---- the mouse ---- */

void move_click(struct ui *ui, int x)
{
	uint32_t column = grid_column_at(ui, x);

	follow_columns(ui);
	if (column == ui->pending_move.column)
		drop(ui, 0);
	else if (column != NO_COLUMN)
		aim_at_column(ui, column);
}

bool ui_can_drag_from(const struct ui *ui, int x, int y)
{
	return ui_shows_grid(ui) && !ui_is_narrow(ui) && !move_is_pending(ui) && !ui_is_asking(ui) &&
	       grid_has_replicas_at(ui, x, y);
}

void move_press(struct ui *ui, int x, int y)
{
	ui->pending_move.is_pressed = ui_can_drag_from(ui, x, y);
	ui->pending_move.pressed_column = grid_column_at(ui, x);
	ui->pending_move.pressed_x = x;
}

#define DRAG_CELLS 2 /* a hand that moves less only clicks */

void move_drag(struct ui *ui, int x, bool is_released)
{
	struct pending_move *move = &ui->pending_move;
	uint32_t column = grid_column_at(ui, x);
	bool has_left = column != move->pressed_column;

	if (!move->is_pressed)
		return;
	if (!move_is_pending(ui) && (has_left || abs(x - move->pressed_x) >= DRAG_CELLS))
		pick_up_in_place(ui, PENDING_MOVE);
	move->is_pressed &= !is_released;
	if (!move_is_pending(ui))
		return;
	follow_columns(ui);
	if (column != NO_COLUMN && column != move->column)
		aim_at_column(ui, column);
	if (is_released && has_left && column != NO_COLUMN)
		drop(ui, 0);
	else if (is_released)
		put_back(ui, 0);
}

/* ---- previews ---- */

/* Lists the edit that is aimed at, and then the best one of each column on the screen. */
static void list_shown_edits(struct ui *ui, edit_list *ret)
{
	struct pending_move *move = &ui->pending_move;
	struct column_range shown = grid_shown_columns(ui);
	CLEANUP(vec_release) edit_list options = {0};

	if (move->options.len)
		vec_push(ret, move->edit);
	for (uint32_t i = shown.first; i <= shown.last && i < move->best.len; i++) {
		struct column_edit *column = &move->best.at[i];

		if (!column->is_known) {
			size_t best = list_edits_in_column(ui, i, &options);

			*column = (struct column_edit){.is_known = true, .exists = options.len > 0};
			if (column->exists)
				column->edit = options.at[best];
		}
		if (column->exists)
			vec_push(ret, column->edit);
	}
}

bool move_work(struct ui *ui, int wait_ms)
{
	CLEANUP(vec_release) edit_list edits = {0};

	if (!move_is_pending(ui))
		return false;
	follow_columns(ui);
	if (ui->lasting.forecasts_hidden)
		return false;
	list_shown_edits(ui, &edits);
	previews_request(ui, &edits);
	return previews_collect(ui, wait_ms);
}
