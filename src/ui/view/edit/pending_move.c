/* pending_move - picks up a replica, carries it from column to column, and drops it. */
#include "ui/view/edit/edit_p.h"

#include <string.h>

#include "analysis/suggest/homes.h"

static void forget_held_replica(struct ui *ui)
{
	struct hand *h = &ui->hand;

	previews_forget(ui);
	homes_free(h->homes);
	h->homes = NULL;
	vec_clear(&h->best);
}

void hand_release(struct ui *ui)
{
	struct hand *h = &ui->hand;

	forget_held_replica(ui);
	free_all(h->choices.at, h->options.at, h->best.at, h->previews.at, h->asked.at);
	*h = (struct hand){.task = HAND_EMPTY};
}

static const struct replica_edit *held(const struct ui *ui)
{
	return &ui->hand.choices.at[ui->hand.choice];
}

/* ---- aiming ---- */

static bool are_columns_current(const struct ui *ui)
{
	const struct replica_columns *c = grid_columns(ui);

	return ui->hand.best.len && ui->hand.within == c->within && ui->hand.level == c->level;
}

static void aim_at_column(struct ui *ui, uint32_t column)
{
	struct hand *h = &ui->hand;
	const struct replica_columns *c = grid_columns(ui);

	if (!are_columns_current(ui)) {
		h->within = c->within;
		h->level = c->level;
		vec_clear(&h->best);
		while (h->best.len < c->all.len)
			vec_push(&h->best, (struct column_edit){.is_known = false});
	}
	size_t best = list_edits_in_column(ui, column, &h->options);

	h->column = column;
	h->edit = h->options.len ? h->options.at[best] : *held(ui);
	h->best.at[column] = (struct column_edit){true, h->options.len > 0, h->edit};
	if (c->all.at[column] != NO_DOMAIN)
		grid_select_replica(ui, h->edit.shard, c->all.at[column]);
}

static domain_id aimed_domain(const struct hand *h, const struct replica_edit *edit)
{
	return h->task == HAND_REMOVES ? edit->from : edit->to;
}

bool hand_aim_at(struct ui *ui, domain_id d)
{
	struct hand *h = &ui->hand;

	aim_at_column(ui, grid_columns(ui)->of[d].first);
	if (h->options.len && domain_contains(ui->m, d, aimed_domain(h, &h->edit)))
		return true;
	VEC_EACH(option, &h->options)
		if (domain_contains(ui->m, d, aimed_domain(h, option))) {
			h->edit = *option;
			return true;
		}
	return false;
}

/* The columns change with their level, and with the width of the screen. */
static void follow_columns(struct ui *ui)
{
	if (!are_columns_current(ui))
		hand_aim_at(ui, aimed_domain(&ui->hand, &ui->hand.edit));
}

static void move_aside(struct ui *ui, int by)
{
	const struct replica_columns *c = grid_columns(ui);
	CLEANUP(vec_release) edit_list options = {0};

	for (uint32_t i = ui->hand.column + (uint32_t)by; i < c->all.len; i += (uint32_t)by) {
		list_edits_in_column(ui, i, &options);
		if (options.len) {
			aim_at_column(ui, i);
			return;
		}
	}
}

static void move_in_column(struct ui *ui, int by)
{
	struct hand *h = &ui->hand;
	size_t n = h->options.len;

	for (size_t i = 0; i < n; i++)
		if (h->options.at[i].to == h->edit.to && h->options.at[i].replica == h->edit.replica) {
			h->edit = h->options.at[(i + n + (size_t)by) % n];
			return;
		}
}

/* ---- picking up and putting down ---- */

/* Holds one of the choices over a column. Empties the hand after a message if it can't. */
static void hold_choice(struct ui *ui, size_t choice, uint32_t column)
{
	struct hand *h = &ui->hand;

	forget_held_replica(ui);
	h->choice = choice;
	if (!edits_check_shard(ui, held(ui)->shard)) {
		hand_release(ui);
		return;
	}
	if (h->task != HAND_REMOVES)
		h->homes = homes_new(ui->state, held(ui));
	if (h->task != HAND_ADDS)
		column = grid_columns(ui)->of[held(ui)->from].first;
	aim_at_column(ui, column);
}

void hand_hold_first(struct ui *ui, enum hand_task task, uint32_t column)
{
	ui->hand.task = task;
	ui->grid_mode = GRID_REPLICAS;
	hold_choice(ui, 0, column);
}

static void pick_up_in_place(struct ui *ui, enum hand_task task)
{
	struct hand *h = &ui->hand;

	if (!ui_shows_grid(ui)) {
		ui_say(ui, "This works in Replicas: %s %s first.", ui_press_word(ui, "press"),
		       ui_key(ui, "replicas"));
		return;
	}
	list_selected_replicas(ui, task, &h->choices);
	if (!h->choices.len) {
		ui_say(ui, ui->typed ? "Name a shard and a machine after the command."
		                     : "Select a replica first, with the arrow keys.");
		return;
	}
	hand_hold_first(ui, task, grid_selected_column(ui));
}

static void put_back(struct ui *ui, int unused)
{
	const struct replica_edit *edit = held(ui);

	(void)unused;
	grid_select_replica(ui, edit->shard, edit->from != NO_DOMAIN ? edit->from : edit->to);
	hand_release(ui);
}

static void aim_at_best(struct ui *ui)
{
	if (!hand_is_full(ui) || ui->hand.task == HAND_REMOVES)
		return;
	const domain_id target = find_first_target(ui);

	if (target == NO_DOMAIN) {
		put_back(ui, 0);
		ui_say(ui, "Every machine here that could take it has a replica already.");
	} else if (!ui->forecasts_hidden && !ui->requirements.checker.is_grader) {
		hand_aim_at(ui, target);
	}
}

void hand_pick_up(struct ui *ui, int task)
{
	pick_up_in_place(ui, (enum hand_task)task);
	aim_at_best(ui);
}

static void drop(struct ui *ui, int unused)
{
	struct hand *h = &ui->hand;

	(void)unused;
	if (!h->options.len) {
		ui_say(ui, "%s here. Choose another column.", why_no_edit(ui));
		return;
	}
	if (h->edit.from == h->edit.to) {
		ui_say(ui, "Nothing changed");
	} else {
		edits_make(ui, &h->edit, 1);
		ui_say(ui, "%s", verdict_after_drop(ui));
	}
	put_back(ui, 0);
}

static void hold_next(struct ui *ui, int unused)
{
	(void)unused;
	hold_choice(ui, (ui->hand.choice + 1) % ui->hand.choices.len, ui->hand.column);
	aim_at_best(ui);
}

/* ---- keys ---- */

void hand_say_how_to_end(struct ui *ui)
{
	ui_say(ui, "%s %s to make this edit, or %s to cancel it.", ui_press_word(ui, "Press"),
	       ui_key(ui, "enter"), ui_key(ui, "back"));
}

/* What commands do while a replica is held. Those without a function do what they always do. */
static const struct { const char *name; void (*run)(struct ui *ui, int with); int with; }
hand_commands[] = {
	{"fold", move_aside, -1}, {"unfold", move_aside, 1},
	{"up", move_in_column, -1}, {"down", move_in_column, 1},
	{"enter", drop, 0}, {"back", put_back, 0}, {"undo", put_back, 0}, {"quit", put_back, 0},
	{"next-panel", hold_next, 0},
	{.name = "expand"}, {.name = "collapse"}, {.name = "help"}, {.name = "prompt"},
	{.name = "picture"}, {.name = "redraw"}, {.name = "suspend"}, {.name = "interrupt"},
};

bool hand_takes_command(struct ui *ui, const struct ui_command *c)
{
	if (!hand_is_full(ui))
		return false;
	if (ui->open != VIEW_NONE && c->modes == MODE_ALL)
		return false; /* for the help */
	follow_columns(ui);
	ARRAY_EACH(own, hand_commands, COUNT_OF(hand_commands)) {
		if (strcmp(own->name, c->name) != 0)
			continue;
		if (own->run)
			own->run(ui, own->with);
		return own->run != NULL;
	}
	if (ui->open == VIEW_HELP && !strncmp(c->name, "search", strlen("search")))
		return false;
	hand_say_how_to_end(ui);
	return true;
}

/* ---- the mouse ---- */

void hand_click(struct ui *ui, int x)
{
	uint32_t column = grid_column_at(ui, x);

	follow_columns(ui);
	if (column == ui->hand.column)
		drop(ui, 0);
	else if (column != NO_COLUMN)
		aim_at_column(ui, column);
}

bool ui_can_drag_from(const struct ui *ui, int x, int y)
{
	return ui_shows_grid(ui) && !ui_is_narrow(ui) && !hand_is_full(ui) && !ui_is_asking(ui) &&
	       grid_has_replicas_at(ui, x, y);
}

void hand_press(struct ui *ui, int x, int y)
{
	ui->hand.is_pressed = ui_can_drag_from(ui, x, y);
	ui->hand.pressed_column = grid_column_at(ui, x);
	ui->hand.pressed_x = x;
}

#define DRAG_CELLS 2 /* a hand that moves less only clicks */

void hand_drag(struct ui *ui, int x, bool is_released)
{
	struct hand *h = &ui->hand;
	uint32_t column = grid_column_at(ui, x);
	bool has_left = column != h->pressed_column;

	if (!h->is_pressed)
		return;
	if (!hand_is_full(ui) && (has_left || abs(x - h->pressed_x) >= DRAG_CELLS))
		pick_up_in_place(ui, HAND_MOVES);
	h->is_pressed &= !is_released;
	if (!hand_is_full(ui))
		return;
	follow_columns(ui);
	if (column != NO_COLUMN && column != h->column)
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
	struct hand *h = &ui->hand;
	struct column_range shown = grid_shown_columns(ui);
	CLEANUP(vec_release) edit_list options = {0};

	if (h->options.len)
		vec_push(ret, h->edit);
	for (uint32_t i = shown.first; i <= shown.last && i < h->best.len; i++) {
		struct column_edit *column = &h->best.at[i];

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

bool hand_work(struct ui *ui, int wait_ms)
{
	CLEANUP(vec_release) edit_list edits = {0};

	if (!hand_is_full(ui))
		return false;
	follow_columns(ui);
	if (ui->forecasts_hidden)
		return false;
	list_shown_edits(ui, &edits);
	previews_request(ui, &edits);
	return previews_collect(ui, wait_ms);
}
