/* terminal_input - parses the bytes that a terminal sends into keys, clicks and pastes. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "term/term_p.h"

#define ESC 0x1b
#define CTRL_C 0x03
#define BEL 0x07

/* ---- events ---- */

/*
 * If the terminal doesn't mark pastes, more bytes than this at once are treated as a paste, not as
 * keys.
 */
#define MAX_TYPED 1000
#define MAX_PASTE 65536
#define PASTE_BEGINS "\033[200~"

static void add_pasted(struct terminal_input *in, int32_t cp)
{
	char bytes[4];

	if (in->pasted.len + sizeof(bytes) <= MAX_PASTE)
		sb_addn(&in->pasted, bytes, utf8_put(cp, bytes));
}

static void emit(struct terminal_input *in, struct event ev)
{
	in->event = ev;
	in->has_event = true;
}

static void emit_key(struct terminal_input *in, int32_t key)
{
	if (in->is_burst && key < K_UP && (key >= ' ' || key == '\t' || key == '\r' || key == '\n'))
		add_pasted(in, key);
	else if (key && !(in->is_burst && key < ' '))
		emit(in, (struct event){.kind = EVENT_KEY, .key = key});
}

static void emit_paste(struct terminal_input *in)
{
	if (in->pasted.len)
		emit(in, (struct event){.kind = EVENT_PASTE, .text = sb_text(&in->pasted)});
}

/* Takes the event that the last byte or a timeout has completed. */
static bool take_event(struct terminal_input *in, struct event *ret)
{
	bool has_event = in->has_event;

	*ret = in->event;
	in->has_event = false;
	return has_event;
}

/* The text of a paste stays until more input is handled. */
static void forget_paste(struct terminal_input *in)
{
	if (in->event.text)
		sb_clear(&in->pasted);
	in->event.text = NULL;
}

/*
 * Decodes the next byte in the locale's character set. Returns false if the character is incomplete
 * or invalid.
 */
static bool decode(struct terminal_input *in, unsigned char byte, int32_t *ret)
{
	bool fresh = mbsinit(&in->partial);
	wchar_t wc = 0;
	size_t n = mbrtowc(&wc, (const char *)&byte, 1, &in->partial);

	*ret = (int32_t)wc;
	if (n != (size_t)-1)
		return n != (size_t)-2;
	memset(&in->partial, 0, sizeof(in->partial));
	if (!fresh)
		return decode(in, byte, ret); /* the previous character was incomplete */
	*ret = byte;
	return byte < 0xa0; /* an 8-bit C1 control character; other invalid bytes are ignored */
}

/* ---- meaning of sequences ---- */

enum { SHIFT = 1, ALT = 2, LOCKS = 64 + 128 }; /* xterm's modifier parameter minus 1 */

static const struct named_key { char letter; int number; int32_t plain, modified; } named_keys[] = {
	{'A', 0, K_UP, K_PAGE_UP},
	{'B', 0, K_DOWN, K_PAGE_DOWN},
	{'C', 0, K_RIGHT, K_WORD_RIGHT},
	{'D', 0, K_LEFT, K_WORD_LEFT},
	{'H', 1, K_HOME, K_HOME},
	{'F', 4, K_END, K_END},
	{0, 7, K_HOME, K_HOME}, /* variants of rxvt */
	{0, 8, K_END, K_END},
	{0, 3, K_DELETE, K_WORD_DELETE},
	{0, 5, K_PAGE_UP, K_PAGE_UP},
	{0, 6, K_PAGE_DOWN, K_PAGE_DOWN},
};

static int32_t named_key(char letter, int number, unsigned modifiers)
{
	for (size_t i = 0; i < COUNT_OF(named_keys); i++)
		if (letter ? named_keys[i].letter == letter : number && named_keys[i].number == number)
			return modifiers ? named_keys[i].modified : named_keys[i].plain;
	return 0;
}

#define PARAMETERS 4

struct control_sequence {
	int parameters[PARAMETERS];
	int n;
	bool plain; /* only digits and semicolons */
	char final;
};

static struct control_sequence parse(const char *bytes, size_t len)
{
	struct control_sequence c = {.plain = true, .final = bytes[len - 1]};

	c.n = len > 1;
	for (size_t i = 0; i + 1 < len; i++) {
		int *p = &c.parameters[c.n - 1];

		if (bytes[i] == ';' && c.n < PARAMETERS)
			c.n++;
		else if (bytes[i] >= '0' && bytes[i] <= '9' && *p < 100000)
			*p = *p * 10 + (bytes[i] - '0');
		else
			c.plain = false;
	}
	return c;
}

static unsigned modifiers_of(const struct control_sequence *c, int at)
{
	return c->n > at && c->parameters[at] > 1 ? ((unsigned)c->parameters[at] - 1) & ~LOCKS : 0;
}

static int32_t control_key(const struct control_sequence *c, unsigned more)
{
	unsigned modifiers = more | modifiers_of(c, 1);

	if (!c->plain)
		return 0;
	switch (c->final) {
	case 'Z': return K_BACK_TAB;
	case '~': return named_key(0, c->parameters[0], modifiers); /* "3;5~" */
	/* "27u" is the Esc key in the CSI u protocol */
	case 'u': return c->parameters[0] == ESC && !modifiers ? K_ESC : 0;
	/* rxvt has other final characters instead of modifiers */
	case '^': case '$': case '@': return named_key(0, c->parameters[0], SHIFT);
	}
	if (c->final >= 'a' && c->final <= 'd' && !c->n) /* rxvt with Shift, or with Ctrl after ESC O */
		return named_key((char)(c->final - 'a' + 'A'), 0, SHIFT);
	/*
	 * modifiers are the second parameter in xterm ("1;5D"), or the only one in old versions ("5D")
	 */
	return named_key(c->final, 0, c->n > 1 ? modifiers : more | modifiers_of(c, 0));
}

static int32_t alt_key(char c)
{
	static const struct { char c; int32_t key; } keys[] = {
		{'b', K_WORD_LEFT}, {'f', K_WORD_RIGHT}, {'d', K_WORD_DELETE}, {0x7f, K_WORD_BACKSPACE},
		{'\b', K_WORD_BACKSPACE},
	};

	for (size_t i = 0; i < COUNT_OF(keys); i++)
		if (keys[i].c == c)
			return keys[i].key;
	return 0;
}

static const struct key_string *find_key_string(const struct terminal_input *in)
{
	for (size_t i = 0; i < in->nstrings; i++)
		if (strlen(in->strings[i].bytes) == in->len &&
		    !memcmp(in->strings[i].bytes, in->sequence, in->len))
			return &in->strings[i];
	return NULL;
}

enum {
	BUTTON_MODIFIERS = 4 + 8 + 16, BUTTON_RELEASED = 3, BUTTON_DRAGGED = 32,
	WHEEL_UP = 64, WHEEL_DOWN = 65, WHEEL_ROWS = 3,
};

static void emit_mouse(struct terminal_input *in, int button, int x, int y)
{
	if (!in->mouse || x < 1 || y < 1)
		return;
	button &= ~BUTTON_MODIFIERS;
	if (button == 0)
		emit(in, (struct event){.kind = EVENT_CLICK, .x = x - 1, .y = y - 1});
	else if (button == BUTTON_DRAGGED)
		emit(in, (struct event){.kind = EVENT_DRAG, .x = x - 1, .y = y - 1});
	else if (button == BUTTON_RELEASED)
		emit(in, (struct event){.kind = EVENT_RELEASE, .x = x - 1, .y = y - 1});
	else if (button == WHEEL_UP || button == WHEEL_DOWN)
		emit(in, (struct event){
			.kind = EVENT_WHEEL, .x = x - 1, .y = y - 1,
			.delta = button == WHEEL_UP ? -WHEEL_ROWS : WHEEL_ROWS,
		});
}

/* ---- the answer about the background color ---- */

/* Ignores all strings except the answer to BACKGROUND_QUERY. */
static void end_string(struct terminal_input *in, size_t len)
{
	static const char answer[] = "\033]11;rgb";

	if (len >= SEQUENCE_MAX)
		return;
	in->sequence[len] = '\0';
	const char *at = strchr(in->sequence, ':');
	if (!at || strncmp(in->sequence, answer, strlen(answer)) != 0)
		return;
	/*
	 * "rgb:ffff/0000/8080": fractions of their maximum, with any number of digits. Uses the
	 * relative luminance of ITU-R BT.709.
	 */
	static const double weights[] = {0.2126, 0.7152, 0.0722};
	double luminance = 0;
	for (size_t i = 0; i < COUNT_OF(weights); i++) {
		char *end;
		double n = (double)strtoul(++at, &end, 16), all = ldexp(1, 4 * (int)(end - at)) - 1;

		luminance += all > 0 ? weights[i] * n / all : 0;
		at = *end == '/' ? end : end - 1;
	}
	in->background = luminance > 0.5 ? BACKGROUND_LIGHT : BACKGROUND_DARK;
}

/* ---- pastes ---- */

/* Leaves a paste. If its end mark was lost, the text is dropped, and the key counts. */
static void end_paste(struct terminal_input *in, int32_t key)
{
	in->is_pasting = false;
	in->end_matched = 0;
	memset(&in->partial, 0, sizeof(in->partial));
	if (!key) {
		emit_paste(in);
		return;
	}
	sb_clear(&in->pasted);
	emit_key(in, key);
}

static void add_pasted_byte(struct terminal_input *in, unsigned char byte)
{
	int32_t cp;

	if (decode(in, byte, &cp) && cp)
		add_pasted(in, cp);
}

static void handle_pasted_byte(struct terminal_input *in, unsigned char byte)
{
	static const char mark[] = "\033[201~";

	if (byte == CTRL_C) {
		end_paste(in, CTRL_C);
		return;
	}
	if (byte == (unsigned char)mark[in->end_matched]) {
		if (++in->end_matched == sizeof(mark) - 1)
			end_paste(in, 0);
		return;
	}
	for (size_t i = 0; i < in->end_matched; i++)
		add_pasted_byte(in, (unsigned char)mark[i]);
	in->end_matched = byte == ESC;
	if (!in->end_matched)
		add_pasted_byte(in, byte);
}

/* ---- sequences ---- */

/* Characters after ESC that start a string: DCS, SOS, OSC, PM and APC. */
#define STRINGS "PX]^_"
/* The same with CSI and SS3, which control sequences and keys start with. */
#define OPENERS "[O" STRINGS

static bool is_one_of(const char *characters, unsigned char byte)
{
	return byte && strchr(characters, byte);
}

/*
 * rxvt ends sequences such as "5$" with a character that is an intermediate byte elsewhere. It only
 * counts as the end after a single number.
 */
static bool is_rxvt_final(const struct terminal_input *in, unsigned char byte)
{
	if (byte != '$' || in->len < 4 || in->len > SEQUENCE_MAX)
		return false;
	struct control_sequence c = parse(in->sequence + 2, in->len - 2);
	return c.plain && c.n == 1;
}

enum progress { INCOMPLETE, COMPLETE, BROKEN };

/* After ESC [ and at least one more byte, the last one being `byte`. */
static enum progress csi_progress(const struct terminal_input *in, unsigned char byte)
{
	if (in->sequence[2] == '[') /* a function key of the Linux console */
		return in->len == 4 ? COMPLETE : INCOMPLETE;
	if (in->sequence[2] == 'M') /* a mouse report, unless terminfo has a key for it */
		return in->len == 6 || find_key_string(in) ? COMPLETE : INCOMPLETE;
	if ((byte >= '@' && byte < 0x7f) || is_rxvt_final(in, byte))
		return COMPLETE;
	return byte < ' ' || byte > 0x7f ? BROKEN : INCOMPLETE;
}

/* A byte 0x9c ends a string, unless it is part of a UTF-8 character. */
static enum progress string_progress(const struct terminal_input *in, unsigned char byte)
{
	if (byte == BEL || (byte == '\\' && in->previous == ESC) ||
	    (byte == 0x9c && in->previous < 0x80))
		return COMPLETE;
	return byte == 0x18 || byte == 0x1a ? BROKEN : INCOMPLETE;
}

static enum progress sequence_progress(struct terminal_input *in, unsigned char byte)
{
	unsigned char kind = (unsigned char)in->sequence[1];
	int32_t cp;

	if (is_one_of(STRINGS, kind))
		return string_progress(in, byte);
	if (in->len == 2 && is_one_of(OPENERS, kind))
		return INCOMPLETE;
	if (kind == '[')
		return csi_progress(in, byte);
	if (kind == 'O' && ((byte >= '0' && byte <= '9') || byte == ';'))
		return INCOMPLETE;
	if (kind == 'O')
		return byte < '@' || byte > '~' ? BROKEN : COMPLETE;
	if (byte >= 0x80) /* a character that was typed with Alt */
		return decode(in, byte, &cp) || mbsinit(&in->partial) ? COMPLETE : INCOMPLETE;
	return byte >= ' ' && byte < '0' ? INCOMPLETE : COMPLETE;
}

static void end_csi(struct terminal_input *in, size_t len)
{
	struct control_sequence c = parse(in->sequence + 2, len - 2);

	if (c.final == '~' && c.plain && c.n == 1 && c.parameters[0] == 200) {
		in->is_pasting = true;
		in->end_matched = 0;
		in->is_burst = false;
	} else if (in->sequence[2] == '<' && (c.final == 'M' || c.final == 'm')) {
		c = parse(in->sequence + 3, len - 3); /* "<0;20;6M"; with "m", the button was released */
		if (c.plain && c.n == 3 && c.final == 'M')
			emit_mouse(in, c.parameters[0], c.parameters[1], c.parameters[2]);
		else if (c.plain && c.n == 3 && c.final == 'm' && !(c.parameters[0] & ~BUTTON_MODIFIERS))
			emit_mouse(in, BUTTON_RELEASED, c.parameters[1], c.parameters[2]);
	} else if (in->sequence[2] == 'M') {
		const unsigned char *bytes = (const unsigned char *)in->sequence + 3;

		emit_mouse(in, bytes[0] - ' ', bytes[1] - ' ', bytes[2] - ' ');
	} else {
		emit_key(in, control_key(&c, in->alt ? ALT : 0));
	}
}

/* The meaning of a sequence in terminfo has precedence over the usual one. */
static void end_sequence(struct terminal_input *in)
{
	const struct key_string *known = in->alt ? NULL : find_key_string(in);
	unsigned char kind = (unsigned char)in->sequence[1];
	size_t len = in->len;
	struct control_sequence c;

	in->len = 0;
	if (known) {
		emit_key(in, known->key);
	} else if (is_one_of(STRINGS, kind)) {
		end_string(in, len);
	} else if (kind == '[' && len <= SEQUENCE_MAX) {
		end_csi(in, len);
	} else if (kind == 'O' && len <= SEQUENCE_MAX) {
		c = parse(in->sequence + 2, len - 2);
		/* the numeric keypad, whose Enter key has its own code */
		emit_key(in, c.final == 'M' ? K_ENTER : control_key(&c, in->alt ? ALT : 0));
	} else if (len == 2) {
		emit_key(in, alt_key((char)kind));
	}
}

/* ---- bytes ---- */

static void begin_sequence(struct terminal_input *in)
{
	in->sequence[0] = ESC;
	in->len = 1;
	in->previous = ESC;
	in->alt = in->is_late = false;
}

static void continue_sequence(struct terminal_input *in, unsigned char byte)
{
	if (in->len < SEQUENCE_MAX)
		in->sequence[in->len] = (char)byte;
	in->len++;
	enum progress progress = sequence_progress(in, byte);
	in->previous = byte;
	if (progress == COMPLETE)
		end_sequence(in);
	else if (progress == BROKEN)
		in->len = 0;
}

static void handle_text(struct terminal_input *in, unsigned char byte)
{
	int32_t cp;

	if (!decode(in, byte, &cp))
		return;
	if (cp == ESC || (cp >= 0x80 && cp < 0xa0))
		begin_sequence(in);
	else
		emit_key(in, cp == '\b' ? K_BACKSPACE : cp);
	if (cp >= 0x80 && cp < 0xa0) /* an 8-bit control character, short for ESC and a letter */
		continue_sequence(in, (unsigned char)(cp - 0x40));
}

static void handle_byte(struct terminal_input *in, unsigned char byte)
{
	bool in_string = in->len > 1 && is_one_of(STRINGS, (unsigned char)in->sequence[1]);

	if (in->is_pasting) {
		handle_pasted_byte(in, byte);
	} else if (!in->len || (in->len == 1 && in->is_late && !is_one_of(OPENERS, byte))) {
		in->len = 0;
		handle_text(in, byte);
	} else if (in->len == 1 && byte == ESC) {
		in->alt = true;
	} else if (in_string && in->previous == ESC && byte != '\\') {
		begin_sequence(in); /* any escape sequence ends a string */
		handle_byte(in, byte);
	} else if (byte == ESC && !in_string) {
		begin_sequence(in);
	} else {
		continue_sequence(in, byte);
	}
}

bool input_next(struct terminal_input *in, const char **at, const char *end, struct event *ret)
{
	size_t len = *at < end ? (size_t)(end - *at) : 0;

	forget_paste(in);
	if (len > MAX_TYPED && !in->is_burst) {
		/* a terminal that marks pastes sends no others */
		in->marks_pastes = in->marks_pastes || in->is_pasting ||
		                   memmem(*at, len, PASTE_BEGINS, strlen(PASTE_BEGINS));
		in->is_burst = !in->marks_pastes;
	}
	while (*at < end && !in->has_event)
		handle_byte(in, (unsigned char)*(*at)++);
	return take_event(in, ret);
}

/* ---- timeouts ---- */

#define ESC_MS 25
/* for the rest of a sequence; longer than a typical delay of a network packet */
#define REST_MS 1000
#define PASTE_MS 5000
#define BURST_MS 100

int input_timeout(const struct terminal_input *in)
{
	if (in->is_pasting) /* a single ESC is a key, unless the rest of the mark follows */
		return in->end_matched == 1 ? REST_MS : PASTE_MS;
	if (!in->len)
		return in->is_burst ? BURST_MS : -1;
	if (in->len == 1)
		return in->is_late ? REST_MS : ESC_MS;
	/* a character after a late ESC can be a key */
	return is_one_of(OPENERS, (unsigned char)in->sequence[1]) && !(in->is_late && in->len == 2)
	               ? REST_MS
	               : ESC_MS;
}

/*
 * A single ESC counts as the Esc key, but the rest of its sequence may still arrive. Two of them
 * are two keys.
 */
bool input_expire(struct terminal_input *in, struct event *ret)
{
	size_t len = in->len;

	forget_paste(in);
	memset(&in->partial, 0, sizeof(in->partial));
	if (len == 1 && !in->is_late) {
		emit_key(in, K_ESC);
		in->is_late = !in->alt;
		in->alt = false;
		return take_event(in, ret);
	}
	in->len = 0;
	if (len == 2 && in->is_late)
		emit_key(in, in->sequence[1]);
	else if (in->is_pasting && in->end_matched == 1)
		end_paste(in, K_ESC);
	else if (in->is_pasting)
		end_paste(in, 0);
	else if (!len && in->is_burst)
		emit_paste(in);
	if (!len)
		in->is_burst = false;
	return take_event(in, ret);
}

void input_release(struct terminal_input *in)
{
	sb_release(&in->pasted);
}
