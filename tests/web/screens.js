/*
 * screens - compares pages of `faultline share` with the terminal, cell by cell.
 *
 *	node tests/web/screens.js FAULTLINE [ROUNDS [SEED [FILE...]]]
 *
 * In each round, each file (default: all topologies and lessons) is shared after random actions,
 * and must show the same as `faultline render` after random keys. Then the page tries replica
 * moves, and after a step must show the same as the file that `faultline suggest` writes.
 * FAULTLINE_CASES=30% uses fewer files, and FAULTLINE_SEED sets the seed.
 */
'use strict';

const { execFileSync } = require('child_process');
const fs = require('fs');
const os = require('os');
const path = require('path');
const zlib = require('zlib');

const root = path.join(__dirname, '../..');
const { startExplorer, runChild, putBytes, putText, getText } =
  require(path.join(root, 'src/web/page/program.js'));

const [program, rounds = '1', seed = process.env.FAULTLINE_SEED || '1', ...names] =
  process.argv.slice(2);
const faultline = path.resolve(program);
const moved = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-moved-'));

const FOLDERS = ['topologies', 'topologies/lessons', 'tests/web'];
const SIZES = ['80x24', '140x40', '60x20', '44x40', '40x12'];
/*
 * Without help and `i`, which describe the page itself, and keys that need a terminal, a file or
 * saved sessions. `S` comes first or not at all, because the search for moves can take long after
 * failures.
 */
const KEYS = [...'KDXZRAu]bx=.,wpdWmtnvP1234567jklhgGev>cf/', '<Space>', '<Tab>', '<S-Tab>', '<Up>',
  '<Down>', '<Left>', '<Right>', '<PgDn>', '<Enter>', '<Enter>', '<Esc>'];
const REMOVAL = 'jj<Del><Enter>';
const FIRST_KEYS = ['', '', 'S', 'S<Enter>', 'jjM', 'jjMl<Enter>', 'jj+l<Enter>', REMOVAL];
const KEY_ENTER = 13, CELLS = 1;
const TITLE_LINES = 2; /* its text and its styles; the title counts edits */

/* ---- random choices ---- */

/* Returns a generator for a file, so that it has the same choices alone and among others. */
function randomFor(file, round) {
  let state = [...`${seed} ${round} ${file}`]
    .reduce((hash, letter) => Math.imul(hash ^ letter.charCodeAt(0), 16777619), 2166136261);
  return (n) => {
    state = Math.imul(state ^ state >>> 15, 2246822519) + 0x9e3779b9 | 0;
    return (state >>> 8) % n;
  };
}

const anyOf = (list, random) => list[random(list.length)];

/* ---- terminal and page ---- */

const run = (folder, ...words) => execFileSync(faultline, words, {
  cwd: folder, encoding: 'utf8', maxBuffer: 1 << 28, stdio: ['ignore', 'pipe', 'pipe'],
});

function render(folder, name, actions, size, keys) {
  return run(folder, 'render', name, ...actions, '--format=cells', '--size=' + size,
    '--keys=' + keys, '--panel=map');
}

/* Returns the bytes of an element of a page. */
function element(html, id) {
  return Buffer.from(html.match(new RegExp(`id="${id}"[^>]*>([^<]*)<`))[1], 'base64');
}

function finishWork(page) {
  while (page.web_work(1000000))
    continue;
}

let compiled = null; /* the program, which is the same in all pages */

function openPage(html, size) {
  compiled ||= new WebAssembly.Module(zlib.gunzipSync(element(html, 'program')));
  const calls = startExplorer(compiled, (work, child) => {
    child.output = runChild(work);
    return () => {};
  });
  const file = element(html, 'file');
  calls.web_resize(...size.split('x').map(Number));
  calls.web_open(putBytes(calls, file), file.length);
  /* `--panel` waits for the forecasts, which move the selection to the weakest domain. */
  finishWork(calls);
  return calls;
}

function type(page, keys) {
  const at = putText(page, keys);
  page.web_type(at);
  page.web_free(at);
}

/* Presses a key as the browser does, which can open another file or try moves. */
function press(page, key) {
  page.web_key(key, false);
  finishWork(page);
}

/* ---- comparing ---- */

/* Returns the lines to compare. The last row has the keys, which are others in a page. */
const comparable = (screen) => screen.slice(0, screen.lastIndexOf('\n|')).split('\n');

let same = 0, different = 0;

/* `skipped`: lines at the top that differ on purpose. */
function compare(page, terminal, what, skipped = 0) {
  const got = comparable(getText(page, page.web_print(CELLS))).slice(skipped);
  const want = comparable(terminal).slice(skipped);
  const at = want.findIndex((line, i) => line !== got[i]);

  if (at < 0 && got.length === want.length) {
    same++;
    return;
  }
  different++;
  console.log(`${what}\n  page:     ${got[at]}\n  terminal: ${want[at]}`);
}

/* Returns the names of all domains that can be typed. */
const listPlaces = (folder, name) =>
  run(folder, 'sql', '--format=csv', name, 'SELECT word FROM domains WHERE id > 0')
    .trim().split('\n').slice(1).filter((word) => !/["<]/.test(word));

/* A page shows the same slides, with their writes, answers and plans. */
function checkSlides(file) {
  const folder = path.join(root, path.dirname(file)), name = path.basename(file);
  const page = openPage(run(folder, 'share', name), '80x24');

  for (let keys = 't', turns = 0; turns < 3; turns++) {
    type(page, turns ? '<Space><Space>' : 't<Space><Space>');
    keys += '<Space><Space>';
    compare(page, render(folder, name, [], '80x24', keys), `${file} ${keys}`);
  }
}

/*
 * A page lacks the file's text, so its `S` can't offer the settings that the terminal does. It also
 * lacks the instructions of products, and with them the downtime of a fix.
 */
function firstKeysFor(folder, name) {
  const shows = (keys, text) => render(folder, name, [], '200x60', keys).includes(text);
  const offersSetting = shows('S', "set '");
  const differs = (keys) => keys.startsWith('S') ? offersSetting :
    keys === REMOVAL && shows(keys, 'downtime:');

  return FIRST_KEYS.map((keys) => differs(keys) ? '' : keys);
}

/* On a slide, `n` shows the same notes as `i`. */
const withoutNotes = (keys) => keys.filter((key, i) => key !== 'n' || !keys.slice(0, i).includes('P'));

function checkKeys(file, places, random) {
  const folder = path.join(root, path.dirname(file)), name = path.basename(file);
  const actions = places.length && random(2) ?
    anyOf([(at) => ['kill', at], (at) => ['drain', at], (at) => ['slow', at, '200ms']], random)(
      anyOf(places, random)) : [];
  const html = run(folder, 'share', name, ...actions);
  const size = anyOf(SIZES, random);
  const keys = (actions.length ? '' : anyOf(firstKeysFor(folder, name), random)) +
    withoutNotes(Array.from({ length: random(12) }, () => anyOf(KEYS, random))).join('');
  const page = openPage(html, size);

  type(page, keys);
  compare(page, render(folder, name, actions, size, keys),
    `${file} ${actions.join(' ')} --size ${size} --keys '${keys}'`);
  return actions.length ? run(folder, 'share', name) : html;
}

/* The page must refuse the same moves as `suggest`, which doesn't write them. */
function checkMoves(file, places, html, random) {
  const original = path.join(root, path.dirname(file)), name = path.basename(file);
  const folder = path.join(moved, path.dirname(file));
  const size = anyOf(SIZES, random);
  /*
   * The page keeps its selection through an edit, while the new file opens on its own weakest
   * domain, so `g` selects the same one in both. Before the first step, the page names the moves,
   * but the file doesn't know about them.
   */
  const keys = `1<Esc>g:kill ${anyOf(places, random)}<Enter>` + random(8);
  const page = openPage(html, size);

  fs.cpSync(original, folder, { recursive: true, force: false }); /* with included files */
  fs.writeFileSync(path.join(folder, name), run(original, 'suggest', '--format=yaml', name));
  press(page, 'S'.charCodeAt(0));
  press(page, KEY_ENTER);
  /* In a short window, Enter turns the pages of the edits before it applies them. */
  for (let i = 0; i < 50 && /Plan +What should/.test(getText(page, page.web_print(CELLS))); i++)
    press(page, KEY_ENTER);
  type(page, '<Esc>');
  const isMoved = fs.readFileSync(path.join(folder, name), 'utf8') !==
    fs.readFileSync(path.join(original, name), 'utf8');
  if (isMoved && !/edits? not saved/.test(getText(page, page.web_print(CELLS)))) {
    different++;
    console.log(`${file} --size ${size}: the page doesn't say that it has edits`);
  }
  type(page, keys);
  /* Closing S without an edit scrolls a narrow screen to its top. */
  compare(page, render(folder, name, [], size, (isMoved ? '' : 'S<Esc>') + keys),
    `${file} --size ${size} --keys '${keys}', after S and Enter`, TITLE_LINES);
}

const percent = parseInt((process.env.FAULTLINE_CASES || '').match(/\d+(?=%)/) || 100, 10);
const isSampled = (_, i) => Math.floor((i + 1) * percent / 100) > Math.floor(i * percent / 100);
const files = names.length ? names : FOLDERS.flatMap((folder) =>
  fs.readdirSync(path.join(root, folder)).filter((name) => name.endsWith('.yaml'))
    .map((name) => folder + '/' + name)).filter(isSampled);

console.log(`screens: seed ${seed}`);
for (let round = 1; round <= Number(rounds); round++)
  for (const file of files) {
    const random = randomFor(file, round);
    const places = listPlaces(path.join(root, path.dirname(file)), path.basename(file));
    const html = checkKeys(file, places, random);
    if (places.length)
      checkMoves(file, places, html, random);
    if (file.startsWith('topologies/lessons/'))
      checkSlides(file);
  }
fs.rmSync(moved, { recursive: true });
console.log(`screens: ${same} of ${same + different} are the same in pages and the terminal`);
process.exitCode = different ? 1 : 0;
