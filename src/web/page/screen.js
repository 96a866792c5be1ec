/*
 * screen - draws the explorer's cells as HTML, and chooses the size of its letters.
 *
 * Each piece of text with the same style is an element that is exactly as wide as its cells. So the
 * columns stay aligned in every font, and a character from another font can't move the rest.
 */

const display = document.getElementById('screen');
const ruler = document.getElementById('ruler');
const caret = document.getElementById('caret');

/* ---- size ---- */

const PHONE_WIDTH = 600; /* narrower windows show the design for phones */
const PHONE_COLUMNS = 44;
const LEAST_COLUMNS = 80, MOST_COLUMNS = 140; /* of other windows */
const ROWS = 24; /* fewer are shown only if the letters would be too small */
const SMALLEST_CELL = 6.5;
const ROW_HEIGHT = 1.18; /* of the size of the letters */

/*
 * Returns the width of a cell. In a larger window the letters are larger, too, but there are also
 * more of them. That way, zooming in always enlarges the letters.
 */
function chooseCell(width, height, cellsPerRow) {
  if (width < PHONE_WIDTH)
    return width / PHONE_COLUMNS;
  const columns = Math.min(MOST_COLUMNS, Math.max(LEAST_COLUMNS, 3.4 * Math.sqrt(width)));
  return Math.min(width / columns, Math.max(SMALLEST_CELL, height / ROWS / cellsPerRow));
}

/* Sets the size of the letters for an area in pixels. Returns the size of a cell. */
function fitLetters(width, height) {
  const letterWidth = () => ruler.getBoundingClientRect().width / ruler.textContent.length;
  display.style.letterSpacing = '0';
  display.style.fontSize = '100px';
  const ratio = letterWidth() / 100;
  /* browsers can add quarters of a pixel without rounding, so vertical lines stay straight */
  const cell = Math.floor(chooseCell(width, height, ROW_HEIGHT / ratio) * 4) / 4;
  const row = Math.floor(cell / ratio * ROW_HEIGHT);
  display.style.fontSize = cell / ratio + 'px';
  display.style.letterSpacing = cell - letterWidth() + 'px'; /* some browsers round widths */
  document.documentElement.style.setProperty('--cell', cell + 'px');
  document.documentElement.style.setProperty('--row', row + 'px');
  return { width: cell, height: row };
}

/* ---- cells ---- */

/*
 * Reads the grid (struct grid in ui/grid.h). A cell has five words: the character, three combining
 * marks, and its style.
 */
function readGrid() {
  const at = explorer.web_draw() / 4; /* first, because the memory can move */
  const words = new Int32Array(explorer.memory.buffer);
  const [w, h, , cells, cursorX, cursorY] = words.subarray(at, at + 6);
  return { w, h, cursorX, cursorY, words: words.slice(cells / 4, cells / 4 + w * h * 5) };
}

const inkNames = [];

function cellAt({ w, words }, x, y) {
  const start = (y * w + x) * 5, style = words[start + 4], ink = style & 0xff;
  let text = '';
  for (let i = start; i < start + 4 && words[i]; i++)
    text += String.fromCodePoint(words[i]);
  inkNames[ink] ??= getText(explorer, explorer.web_style_name(ink));
  return {
    character: words[start], /* 0 in the second cell of a wide character */
    isWide: x + 1 < w && words[start + 5] === 0,
    text,
    ink: 'ink-' + inkNames[ink],
    isSelected: (style & 0xff00) !== 0,
    link: style >>> 16,
  };
}

/* The style sheet draws these, because lines from a font often have gaps between the rows. */
const DRAWN = /[─━╌│┃╎╭╮╰╯┏┓┗┛╸▀▄█]/;
/* These can be drawn as one element with their neighbors. */
const LONG = /[─━╌▀▄█]/;

/* Returns the class for a character, and whether it needs an element of its own. */
function formOf({ character, text, isWide }) {
  if (DRAWN.test(text))
    return { form: ' drawn ' + text, isAlone: !LONG.test(text) };
  if (character < 0x250)
    return { form: '', isAlone: false };
  if (isWide)
    return { form: ' wide', isAlone: character >= 0x1f000 };
  if (character >= 0x2000 && character < 0x2c00)
    return { form: ' symbol', isAlone: true };
  return { form: ' script', isAlone: false }; /* its letters may be connected */
}

function drawRow(grid, y) {
  const pieces = [];
  let last = null;
  for (let x = 0; x < grid.w; x++) {
    const cell = cellAt(grid, x, y);
    if (!cell.character && last) {
      last.cells++;
      continue;
    }
    const { form, isAlone } = formOf(cell);
    const style =
      cell.ink + (cell.isSelected ? ' selected' : '') + (cell.link ? ' link' : '') + form;
    if (!last || last.style !== style || isAlone)
      pieces.push(last = { style, text: '', cells: 0 });
    last.text += cell.text;
    last.cells++;
  }
  if (last.style === 'ink-plain')
    last.text = last.text.trimEnd(); /* for those who copy it */
  return pieces.map(({ style, text, cells }) => {
    const element = document.createElement('span');
    element.className = style;
    element.textContent = text;
    element.style.width = `calc(${cells} * var(--cell))`;
    return element;
  });
}

let shown = { w: 0, h: 0, words: [] };

/* Draws the rows that changed. The last `hidden` rows aren't shown. */
function drawScreen(grid, hidden) {
  const rows = display.getElementsByClassName('row'), length = grid.w * 5;
  const changed = (y) => {
    for (let i = y * length; i < (y + 1) * length; i++)
      if (grid.words[i] !== shown.words[i])
        return true;
    return grid.w !== shown.w;
  };
  while (rows.length > grid.h - hidden)
    rows[rows.length - 1].remove();
  for (let y = 0; y < grid.h - hidden; y++) {
    const isNew = y === rows.length;
    if (isNew)
      display.append(Object.assign(document.createElement('div'), { className: 'row' }));
    if (isNew || changed(y))
      rows[y].replaceChildren(...drawRow(grid, y));
  }
  shown = grid;
}

function drawCaret(grid, visible) {
  caret.hidden = !visible;
  caret.style.left = `calc(${grid.cursorX} * var(--cell))`;
  caret.style.top = `calc(${grid.cursorY} * var(--row))`;
}

/* ---- buttons: on touch screens, they replace the last row ---- */

const buttons = document.getElementById('buttons');

/* Returns the commands in the last row: neighboring cells with the same link. */
function readCommands(grid) {
  const commands = [], y = grid.h - 1;
  let lastLink = 0;
  for (let x = 0; x < grid.w; x++) {
    const { link, text } = cellAt(grid, x, y);
    if (link && link !== lastLink)
      commands.push({ x, y, label: '' });
    if (link)
      commands[commands.length - 1].label += text;
    lastLink = link;
  }
  return commands;
}

/* A label can have two lines, but a name with hyphens stays in one. */
function splitLabel(label) {
  return label.split(/( )/).map((part) => part === ' ' ? part :
    Object.assign(document.createElement('span'), { textContent: part }));
}

/* The elements stay, so that they keep the focus. The most useful command has a wide one. */
/* A second tap in the same place is not meant for the button that the first one brought there. */
const SECOND_TAP_MS = 400;
let lastPress = -SECOND_TAP_MS;

function drawButtons(commands) {
  const main = commands.find(({ label }) => !['Back', 'Undo', 'More'].includes(label));
  while (buttons.children.length > commands.length)
    buttons.lastChild.remove();
  commands.forEach((command, i) => {
    const button = buttons.children[i] || buttons.appendChild(document.createElement('button'));
    if (button.textContent !== command.label) {
      button.replaceChildren(...splitLabel(command.label));
      button.drawn = performance.now();
    }
    button.onclick = () => {
      pointer = {}; /* ends a glide */
      const now = performance.now();
      if (now - lastPress < SECOND_TAP_MS && button.drawn > lastPress)
        return;
      lastPress = now;
      command.press();
    };
    button.classList.toggle('main', command === main);
  });
}
