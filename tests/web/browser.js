/*
 * browser - tests pages of `faultline share` in real browsers, without a network.
 *
 *	node tests/web/browser.js FAULTLINE [DIR]
 *
 * Uses Chromium and Firefox if they are installed. Writes pictures to DIR. With the environment
 * variable ONLY, runs the tests whose names contain it.
 */
'use strict';

const assert = require('assert');
const { execFileSync } = require('child_process');
const fs = require('fs');
const os = require('os');
const path = require('path');
const { runTests, expect, find, type, LAPTOP, PHONE } = require('./browser_tests.js');

const [faultline, pictures] = process.argv.slice(2).map((name) => path.resolve(name));
const root = path.join(__dirname, '../..');
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-pages-'));

const KAFKA = ['topologies/kafka-like.yaml', 'kill', 'b-rack-1'];

/* ---- pages and screens ---- */

const run = (...words) => execFileSync(faultline, words,
  { cwd: root, encoding: 'utf8', maxBuffer: 1 << 28, stdio: ['ignore', 'pipe', 'pipe'] });

/* Writes a page and returns its address. `damage` changes its text. */
function share(words, damage = (page) => page) {
  const file = path.join(folder, 'page.html');
  fs.writeFileSync(file, damage(run('share', ...words)));
  return 'file://' + file;
}

const isOpen = 'document.querySelector("#screen[aria-busy=false]") !== null';

/*
 * Runs in the page. Returns the screen as `faultline render --format cells` prints it, without the
 * last row: its keys aren't all the same.
 */
function readCells() {
  return [...document.querySelectorAll('.row:not(:last-child)')].map((row) => {
    const styles = [];
    let x = 0;
    for (const { className, style } of row.children) {
      const [ink, selected] = className.split(' '), cells = parseInt(style.width.slice(5), 10);
      const name = ink.replace('ink-', '') + (selected === 'selected' ? ' selected' : '');
      const last = styles[styles.length - 1];
      if (last && last.name === name)
        last.end += cells;
      else
        styles.push({ name, start: x, end: x + cells });
      x += cells;
    }
    return `|${row.textContent.trimEnd()}\n` + styles.filter(({ name }) => name !== 'plain')
      .map(({ name, start, end }, i) => `${i ? ', ' : '  '}${start}-${end - 1} ${name}`).join('');
  }).join('\n');
}

/* Runs in the page. Returns the size of the screen in cells. */
function readSize() {
  const { offsetWidth } = document.getElementById('screen');
  const cell = parseFloat(getComputedStyle(document.documentElement).getPropertyValue('--cell'));
  return Math.round(offsetWidth / cell) + 'x' + document.querySelectorAll('.row').length;
}

/* Checks that the page shows what the program prints after the same keys. */
async function expectScreen(page, words, keys) {
  const size = await page.evaluate(`(${readSize})()`);
  const cells = run('render', ...words, '--panel=map', '--size', size, '--format', 'cells', '--keys=' + keys);
  await expect(page, readCells, cells.split('\n').slice(0, -3).join('\n'));
}

/* Returns the middle of the first occurrence of a name on the screen, in pixels. */
async function findName(page, name) {
  const middle = await page.evaluate(`(() => {
    for (const span of document.querySelectorAll('.row span')) {
      const at = span.textContent.indexOf('${name}'), range = document.createRange();
      if (at < 0)
        continue;
      range.setStart(span.firstChild, at);
      range.setEnd(span.firstChild, at + ${name.length});
      const area = range.getBoundingClientRect();
      return [area.x + area.width / 2, area.y + area.height / 2];
    }
  })()`);
  assert(middle, `the screen has no '${name}'`);
  return middle;
}

/* ---- tests ---- */

const headline = 'document.getElementById("headline").textContent';
const buttons = 'document.getElementById("buttons").textContent';
const text = 'document.getElementById("screen").textContent';
const hasBack = 'document.getElementById("buttons").textContent.startsWith("Back")';
const chosen = '[...document.querySelectorAll(".ink-chosen")]' +
  '.map((name) => name.textContent).join()';

const tests = {
  async 'a laptop shows the screen of the program'(open) {
    const page = await open(KAFKA, LAPTOP);
    await expectScreen(page, KAFKA, '');
    await page.key('K');
    await expectScreen(page, KAFKA, 'K');
    await page.key('2');
    await page.key('ArrowDown');
    await expectScreen(page, KAFKA, 'K2<Down>');
  },

  async 'every piece of text begins at its column'(open) {
    const page = await open(['topologies/lessons/4-hidden-feed.yaml'], LAPTOP);
    await expect(page, `(() => {
      const root = getComputedStyle(document.documentElement);
      const cell = parseFloat(root.getPropertyValue('--cell'));
      const left = document.getElementById('screen').getBoundingClientRect().left;
      return [...document.querySelectorAll('.row span')].filter((span) => {
        const column = (span.getBoundingClientRect().left - left) / cell;
        return Math.abs(column - Math.round(column)) > 0.01;
      }).length;
    })()`, 0);
  },

  async 'a click selects, a double click opens'(open) {
    const page = await open(KAFKA, LAPTOP);
    await page.click(...await find(page, '.row span', 'us-east-1a'));
    await expect(page, chosen + '.includes("us-east-1a")', true);
    await page.click(...await find(page, '.row span', 'us-east-1a'), 2);
    await expect(page, text + '.includes("a-rack-2")', true);
  },

  async 'the mouse carries a replica, and E lists the edit'(open) {
    const page = await open(['topologies/shop.yaml'], LAPTOP);
    await page.key('7');
    await expect(page, text + '.includes("M move")', true);
    const from = await findName(page, 'a4'), [x] = await findName(page, 'zone-c');
    await page.drag(from, [x, from[1]]);
    await expect(page, text + '.includes("1 edit not saved")', true);
    await expect(page, 'getSelection().isCollapsed', true);
    await page.key('E');
    await expect(page, text + '.includes("sessions: moved from a4 to c2")', true);
    await expect(page, headline + '.includes("Copy the list?")', true);
  },

  async 'text can be typed at the prompt, edited and completed'(open) {
    const page = await open(KAFKA, LAPTOP);
    await type(page, ':kll c-');
    for (let i = 0; i < 5; i++)
      await page.key('ArrowLeft');
    await page.key('i');
    await page.key('Enter');
    await expectScreen(page, KAFKA, ':kill c-<Enter>');
    await type(page, ':kill c-rack-1');
    await page.key('Enter');
    await expectScreen(page, KAFKA, ':kill c-<Enter>:kill c-rack-1<Enter>');
    await expect(page, 'document.activeElement.id', 'screen');
  },

  async 'a screen reader hears the result and the headline'(open) {
    const page = await open(KAFKA, LAPTOP);
    await expect(page, headline + '.split("\\n")[0]',
      'OUTAGE: orders stops in 1 of 60 partitions. b-rack-1 failed.');
    await page.key('u');
    await expect(page, headline + '.includes("ALL SERVICES UP")', true);
  },

  async 'colors follow the system'(open) {
    const page = await open(KAFKA, LAPTOP);
    const paper = 'getComputedStyle(document.documentElement).backgroundColor';
    await expect(page, paper, 'rgb(22, 24, 29)');
    await page.setColors(false, false);
    await expect(page, paper, 'rgb(251, 250, 247)');
    await page.setColors(false, true);
    await expect(page, paper, 'rgb(255, 255, 255)');
  },

  async 'Back does the same as Esc'(open) {
    const page = await open(KAFKA, LAPTOP);
    await page.key('w');
    await page.key('?');
    await expect(page, text + '.includes("Help")', true);
    await page.back();
    await expectScreen(page, KAFKA, 'w');
    await page.back();
    await expectScreen(page, KAFKA, '');
    await expect(page, 'history.state', null);
  },

  async 'the page says what it contains'(open) {
    const page = await open(KAFKA, LAPTOP);
    await page.key('Shift+Tab');
    await page.key('Enter');
    await expect(page, 'document.getElementById("about").open', true);
    await page.key('K');
    await page.key('Escape');
    await expect(page, 'document.getElementById("about").open', false);
    await expectScreen(page, KAFKA, '');
  },

  async 'a phone has 44 columns, or the wide screen if it is held sideways'(open) {
    const page = await open(KAFKA, PHONE);
    await expect(page, `(${readSize})().split("x")[0]`, '44');
    await page.resize(PHONE.height, PHONE.width);
    await expect(page, `(${readSize})().split("x")[0] >= 80`, true);
  },

  async 'a tap selects, a second one opens, and buttons act'(open) {
    const page = await open(KAFKA, PHONE);
    await page.touch(await find(page, '.row span', 'us-east-1a'));
    await expect(page, chosen + '.includes("us-east-1a")', true);
    await page.touch(await find(page, '#buttons button', 'Kill'));
    await expect(page, `${buttons}.includes("Heal")`, true);
    await page.touch(await find(page, '.row .ink-chosen', 'us-east-1a'));
    await expect(page, hasBack, true);
    await page.back();
    await expect(page, hasBack, false);
  },

  async 'a thumb can hit tabs and domains'(open) {
    const page = await open(KAFKA, PHONE);
    /* a tab has three rows; on a phone of this height, a domain has its own and the one above */
    const corners = (x, y, below) =>
      [[x - 18, y - 20], [x + 18, y - 20], [x - 18, y + below], [x + 18, y + below]];
    for (let i = 0; i < 4; i++)
      for (const name of ['us-east-1a', 'us-east-1b', 'us-east-1c', 'Replicas', 'Shards', 'Timeline', 'Map']) {
        await page.touch(corners(...await findName(page, name), name.startsWith('us-') ? 6 : 20)[i]);
        await expect(page, `${chosen}.split(/[ ,!>]+/).includes('${name}')`, true);
      }
  },

  async 'moves that are made are named, and Undo takes them back'(open) {
    const page = await open(['topologies/example.yaml'], PHONE);
    const tap = async (label) => {
      await expect(page, `${buttons}.includes("${label}")`, true);
      /* a tap directly after another one isn't meant for a new button: see SECOND_TAP_MS */
      await new Promise((resolve) => setTimeout(resolve, 500));
      await page.touch(await find(page, '#buttons button', label));
    };
    await tap('Fix');
    await expect(page, text + '.includes("orders-2")', true);
    assert(!await page.evaluate(text + '.includes("faultline")'));
    await tap('Apply');
    await expect(page, `/All requirements\\s+are\\s+met\\./.test(${text})`, true);
    await expect(page, text + '.includes("orders-2: moved from b1 to b4.")', true);
    await expect(page, text + '.includes("1 edit not saved")', true);
    await tap('Undo');
    await expect(page, `/1 requirement\\s+is\\s+missed/.test(${text})`, true);
    await expect(page, text + '.includes("not saved")', false);
  },

  async 'a finger scrolls, and doesn\'t select'(open) {
    const page = await open(KAFKA, PHONE);
    await page.touch(await find(page, '#buttons button', 'More'));
    const first = 'document.querySelectorAll(".row")[4].textContent';
    const before = await page.evaluate(first);
    await page.touch([200, 600], [200, 500], [200, 400], [200, 300]);
    await expect(page, `${first} === ${JSON.stringify(before)}`, false);
  },

  async 'names can\'t add elements'(open) {
    const file = path.join(folder, 'hostile.yaml');
    fs.writeFileSync(file, `faultline: 1
title: '</title><img src=x>@FILE@'
topology:
  '<script>a': {}
services:
  '<img src=x onerror=alert(1)>': {groups: {'<b>': ['<script>a']}}
`);
    const page = await open([file], LAPTOP);
    await expect(page, 'document.querySelectorAll("img, b").length', 0);
    await expect(page, 'document.title', '</title><img src=x>@FILE@');
  },

  async 'a page that can\'t start says so'(open) {
    const page = await open(KAFKA, LAPTOP,
      (html) => html.replace(/(id="program">\n)[^<]*/, '$1AAAA\n'));
    await expect(page,
      'getComputedStyle(document.getElementById("opening")).visibility', 'visible');
  },

  async 'a page that was cut in transfer says so'(open) {
    const page = await open(KAFKA, LAPTOP, (html) => html.slice(0, html.length / 2));
    await expect(page, '/file is incomplete/.test(document.getElementById("opening").textContent)',
      true);
  },

  async 'damaged data is reported'(open) {
    const page = await open(KAFKA, LAPTOP,
      (html) => html.replace(/(id="file">[^<]{2000})./, (all, before) =>
        before + (all.endsWith('A') ? 'B' : 'A')));
    await expect(page, 'document.getElementById("opening").textContent',
      'This file is damaged. Get it again from where it came from.');
  },

  async 'an error in the program offers to open the page again'(open) {
    const page = await open(KAFKA, LAPTOP,
      (html) => html.replace(/(?<=id="file">)[^<]*/, '')
        .replace(/(?<=id="checksum">)[^<]*/, '811c9dc5')); /* of no bytes */
    await expect(page, 'document.getElementById("failure").open', true);
  },
};

/* ---- running them ---- */

async function openShared(browser, words, options, damage) {
  const page = await browser.openPage(share(words, damage), options);
  page.isBroken = damage !== undefined;
  if (!page.isBroken)
    await expect(page, isOpen, true);
  return page;
}

async function main() {
  try {
    share(KAFKA);
  } catch (error) {
    console.log(`browser: skipped: ${error.stderr || error.message}`);
    return 0;
  }
  return runTests(tests, openShared, pictures);
}

main().then((failed) => {
  fs.rmSync(folder, { recursive: true });
  process.exit(failed ? 1 : 0);
});
