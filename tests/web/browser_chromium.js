/* browser_chromium - drives Chromium over its DevTools protocol, without a network. */
'use strict';

const { spawn } = require('child_process');
const fs = require('fs');
const os = require('os');
const path = require('path');

const OPTIONS = [
  '--headless', '--disable-gpu', '--disable-quic', '--no-first-run',
  '--disable-background-networking', '--disable-component-update', '--disable-sync',
  '--host-resolver-rules=MAP * ~NOTFOUND', '--hide-scrollbars', '--remote-debugging-pipe',
];

const KEYS = { Enter: 13, Escape: 27, Tab: 9, Backspace: 8, ArrowUp: 38, ArrowDown: 40,
  ArrowLeft: 37, ArrowRight: 39 };
const MODIFIERS = { Control: 2, Shift: 8 };

/* Starts the browser with a new profile. Returns null if it isn't installed. */
async function startChromium() {
  const profile = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-chromium-'));
  const root = process.getuid() === 0 ? ['--no-sandbox'] : [];
  const browser = spawn('chromium', [...OPTIONS, ...root, '--user-data-dir=' + profile], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
  });
  const missing = new Promise((resolve) => browser.on('error', () => resolve(null)));
  const [, , , input, output] = browser.stdio;
  const waiting = new Map(), listeners = [];
  let last = 0, text = '';

  input.on('error', () => {});
  output.on('data', (data) => {
    const messages = (text + data).split('\0');
    text = messages.pop();
    for (const message of messages.map((part) => JSON.parse(part))) {
      const answer = waiting.get(message.id);
      waiting.delete(message.id);
      if (answer && message.error)
        answer.reject(new Error(`${answer.method}: ${message.error.message}`));
      else if (answer)
        answer.resolve(message.result);
      else
        listeners.forEach((listener) => listener(message));
    }
  });
  const send = (method, params = {}, sessionId = undefined) => new Promise((resolve, reject) => {
    waiting.set(++last, { method, resolve, reject });
    input.write(JSON.stringify({ id: last, method, params, sessionId }) + '\0');
  });
  if (!await Promise.race([send('Browser.getVersion'), missing]))
    return null;
  return {
    openPage: (address, options) => openPage({ send, listeners }, address, options),
    async close() {
      const ended = new Promise((resolve) => browser.on('exit', resolve));
      await send('Browser.close');
      await ended;
      fs.rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

/* Opens a page in a window of this size. */
async function openPage({ send, listeners }, address, { width, height, touch, dark, contrast }) {
  const { targetId } = await send('Target.createTarget', { url: 'about:blank' });
  const { sessionId } = await send('Target.attachToTarget', { targetId, flatten: true });
  const call = (method, params) => send(method, params, sessionId);
  const problems = [];

  listeners.push(({ sessionId: from, method, params }) => {
    if (from !== sessionId)
      return;
    if (method === 'Network.requestWillBeSent' && !/^(file|data|blob):/.test(params.request.url))
      problems.push('request: ' + params.request.url);
    if (method === 'Runtime.exceptionThrown')
      problems.push('error: ' + params.exceptionDetails.exception?.description);
    if (method === 'Runtime.consoleAPICalled')
      problems.push(`console.${params.type}: ` + params.args.map((arg) => arg.value).join(' '));
    if (method === 'Log.entryAdded' && params.entry.level !== 'info')
      problems.push(`${params.entry.level}: ${params.entry.text}`);
  });
  for (const domain of ['Page', 'Runtime', 'Network', 'Log'])
    await call(domain + '.enable');

  const page = {
    /* Returns requests to a network, errors, warnings, and what the page writes to the console. */
    readProblems: () => problems,
    async evaluate(expression) {
      const { result, exceptionDetails } = await call('Runtime.evaluate', {
        expression, returnByValue: true, awaitPromise: true, userGesture: true,
      });
      if (exceptionDetails)
        throw new Error(exceptionDetails.exception.description);
      return result.value;
    },
    async resize(newWidth, newHeight) {
      await call('Emulation.setDeviceMetricsOverride', {
        width: newWidth, height: newHeight, deviceScaleFactor: touch ? 2 : 1, mobile: !!touch,
      });
    },
    async setColors(isDark, moreContrast) {
      await call('Emulation.setEmulatedMedia', { features: [
        { name: 'prefers-color-scheme', value: isDark ? 'dark' : 'light' },
        { name: 'prefers-contrast', value: moreContrast ? 'more' : 'no-preference' },
      ] });
    },
    /* Presses a key: "a", "Enter", "Shift+Tab", "Control+a". */
    async key(name) {
      const [, modifier, key] = /^(?:(Shift|Control)\+)?(.+)/.exec(name), isControl = modifier === 'Control';
      const text = key === 'Enter' ? '\r' : key.length === 1 && !isControl ? key : undefined;
      const event = { key, modifiers: MODIFIERS[modifier] ?? 0,
        windowsVirtualKeyCode: isControl ? key.toUpperCase().charCodeAt(0) : KEYS[key] };
      await call('Input.dispatchKeyEvent',
        { type: text ? 'keyDown' : 'rawKeyDown', text, ...event });
      await call('Input.dispatchKeyEvent', { type: 'keyUp', ...event });
    },
    async click(x, y, times = 1) {
      for (let clickCount = 1; clickCount <= times; clickCount++)
        for (const type of ['mousePressed', 'mouseReleased'])
          await call('Input.dispatchMouseEvent', { type, x, y, button: 'left', clickCount });
    },
    /* Presses the mouse button at one point, and releases it at another. */
    async drag(from, to) {
      const events = [['mousePressed', from], ['mouseMoved', to], ['mouseReleased', to]];
      for (const [type, [x, y]] of events)
        await call('Input.dispatchMouseEvent', { type, x, y, button: 'left', clickCount: 1 });
    },
    wheel: (x, y, deltaY) =>
      call('Input.dispatchMouseEvent', { type: 'mouseWheel', x, y, deltaX: 0, deltaY }),
    /* Moves a finger through these points: a tap if there is only one. */
    async touch(...points) {
      const [first, ...others] = points.map(([x, y]) => [{ x, y }]);
      await call('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: first });
      for (const touchPoints of others)
        await call('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints });
      await call('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    },
    async back() {
      const { currentIndex, entries } = await call('Page.getNavigationHistory');
      await call('Page.navigateToHistoryEntry', { entryId: entries[currentIndex - 1].id });
    },
    async picture(file) {
      const { data } = await call('Page.captureScreenshot');
      fs.writeFileSync(file, Buffer.from(data, 'base64'));
    },
    close: () => send('Target.closeTarget', { targetId }),
  };
  await page.resize(width, height);
  await page.setColors(dark, contrast);
  if (touch)
    await call('Emulation.setTouchEmulationEnabled', { enabled: true });
  await call('Page.navigate', { url: address });
  return page;
}

module.exports = { startChromium };
