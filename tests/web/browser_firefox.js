/*
 * browser_firefox - drives Firefox over its Marionette protocol, without a network. Pages have the
 * same functions as in browser_chromium.js.
 */
'use strict';

const { spawn } = require('child_process');
const fs = require('fs');
const net = require('net');
const os = require('os');
const path = require('path');

const SETTINGS = {
  'marionette.port': 0, /* any free one */
  'network.proxy.type': 1, /* a proxy that doesn't exist: no request leaves this computer */
  'network.proxy.http': '127.0.0.1', 'network.proxy.http_port': 1,
  'network.proxy.ssl': '127.0.0.1', 'network.proxy.ssl_port': 1,
  'network.dns.disabled': true,
  'app.update.enabled': false, 'browser.safebrowsing.downloads.remote.enabled': false,
  'browser.shell.checkDefaultBrowser': false, 'datareporting.policy.dataSubmissionEnabled': false,
  'network.captive-portal-service.enabled': false, 'network.connectivity-service.enabled': false,
  'services.settings.server': 'data:,', 'toolkit.telemetry.enabled': false,
};

const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/* Waits until a function returns something. */
async function waitFor(what, find) {
  for (let i = 0; i < 600; i++) {
    const found = find();
    if (found)
      return found;
    await pause(100);
  }
  throw new Error('no ' + what);
}

/* Connects to Marionette. Messages are "LENGTH:[TYPE, ID, ERROR, RESULT]". */
async function connect(port) {
  const socket = net.connect(port, '127.0.0.1'), waiting = new Map();
  let data = Buffer.alloc(0), last = 0;

  await new Promise((resolve, reject) => socket.once('data', resolve).once('error', reject));
  socket.on('data', (more) => {
    data = Buffer.concat([data, more]);
    for (;;) {
      const colon = data.indexOf(':'), end = colon + 1 + Number(data.subarray(0, colon));
      if (colon < 0 || data.length < end)
        return;
      const [, id, error, result] = JSON.parse(data.subarray(colon + 1, end));
      data = data.subarray(end);
      if (error)
        waiting.get(id).reject(new Error(error.message));
      else
        waiting.get(id).resolve(result);
    }
  });
  return (method, params = {}) => new Promise((resolve, reject) => {
    const message = JSON.stringify([0, ++last, method, params]);
    waiting.set(last, { resolve, reject });
    socket.write(Buffer.byteLength(message) + ':' + message);
  });
}

/* Starts the browser with a new profile. Returns null if it isn't installed. */
async function startFirefox() {
  const profile = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-firefox-'));
  fs.writeFileSync(path.join(profile, 'user.js'), Object.entries(SETTINGS)
    .map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`).join(''));
  const browser = spawn('firefox-esr', ['--headless', '--no-remote', '--marionette',
    '--remote-allow-system-access', '--profile', profile],
  {
    stdio: 'ignore',
    env: { ...process.env, HOME: profile, MOZ_HEADLESS_WIDTH: 1600, MOZ_HEADLESS_HEIGHT: 1200 },
  });
  const missing = new Promise((resolve) => browser.on('error', () => resolve(null)));
  const portFile = path.join(profile, 'MarionetteActivePort');
  const port = await Promise.race([missing,
    waitFor('port', () => fs.existsSync(portFile) && fs.readFileSync(portFile, 'utf8'))]);
  if (!port)
    return null;
  const call = await connect(Number(port));
  await call('WebDriver:NewSession', {});
  return {
    openPage: (address, options) => openPage(call, address, options),
    async close() {
      const ended = new Promise((resolve) => browser.on('exit', resolve));
      await call('Marionette:Quit', { flags: ['eForceQuit'] });
      await ended;
      fs.rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

const KEYS = { Shift: '\uE008', Control: '\uE009', Enter: '\uE007', Escape: '\uE00C', Tab: '\uE004',
  Backspace: '\uE003', ArrowUp: '\uE013', ArrowDown: '\uE015', ArrowLeft: '\uE012',
  ArrowRight: '\uE014' };

const COARSE = 1, FINE_AND_HOVER = 6; /* kinds of pointers */

async function openPage(call, address, { width, height, touch, dark, contrast }) {
  /* Runs a script of the browser itself. */
  const control = async (script, ...args) => {
    await call('Marionette:SetContext', { value: 'chrome' });
    const { value } = await call('WebDriver:ExecuteScript', { script, args });
    await call('Marionette:SetContext', { value: 'content' });
    return value;
  };
  const set = (settings) => control(`for (const [name, value] of Object.entries(arguments[0]))
    Services.prefs.setIntPref(name, value);`, settings);
  const act = (type, actions, pointerType = type) => call('WebDriver:PerformActions',
    { actions: [{ type, id: pointerType, actions, parameters: { pointerType } }] });
  const point = (pointerType, points, times = 1) => {
    const [first, ...others] = points.map(([x, y]) => ({
      type: 'pointerMove', x: Math.round(x), y: Math.round(y), duration: 50 }));
    const press = [{ type: 'pointerDown', button: 0 }, ...others, { type: 'pointerUp', button: 0 }];
    return act('pointer', [first, ...Array(times).fill(press).flat()], pointerType);
  };
  const page = {
    async evaluate(expression) {
      const script = `return (${expression});`;
      return (await call('WebDriver:ExecuteScript', { script, args: [] })).value;
    },
    /* The window has a minimum width, but the part with the page hasn't. */
    resize: (newWidth, newHeight) => control(`
      const window = Services.wm.getMostRecentWindow("navigator:browser");
      const { style } = window.gBrowser.selectedBrowser;
      style.flex = "none";
      style.width = "${newWidth}px";
      style.height = "${newHeight}px";`),
    setColors: (isDark, moreContrast) => set({
      'layout.css.prefers-color-scheme.content-override': isDark ? 0 : 1,
      'ui.useAccessibilityTheme': moreContrast ? 1 : 0,
    }),
    key(name) {
      const keys = name.length > 1 ? name.split('+').map((key) => KEYS[key] ?? key) : [name];
      return act('key', [...keys.map((value) => ({ type: 'keyDown', value })),
        ...keys.map((value) => ({ type: 'keyUp', value }))]);
    },
    click: (x, y, times) => point('mouse', [[x, y]], times),
    drag: (from, to) => point('mouse', [from, to]),
    touch: (...points) => point('touch', points),
    wheel: (x, y, deltaY) =>
      act('wheel', [{ type: 'scroll', x: Math.round(x), y: Math.round(y), deltaX: 0, deltaY }]),
    back: () => page.evaluate('history.back()'),
    async picture(file) {
      const { value } = await call('WebDriver:TakeScreenshot', { full: false });
      fs.writeFileSync(file, Buffer.from(value, 'base64'));
    },
    readProblems: () => control(`return Services.console.getMessageArray()
      .filter((m) => m instanceof Ci.nsIScriptError && /^(file|blob):/.test(m.sourceName))
      .map((m) => m.errorMessage);`),
  };
  /* a new tab, because each has its own storage */
  const { handle } = await call('WebDriver:NewWindow', { type: 'tab', focus: true });
  await call('WebDriver:CloseWindow', {});
  await call('WebDriver:SwitchToWindow', { handle });
  await control('Services.console.reset()');
  await set({ 'ui.primaryPointerCapabilities': touch ? COARSE : FINE_AND_HOVER });
  await page.setColors(dark, contrast);
  await page.resize(width, height);
  /* Back needs a page to return to, and Firefox doesn't keep the empty one of a new tab. */
  await call('WebDriver:Navigate', { url: 'data:text/html,' });
  await call('WebDriver:Navigate', { url: address });
  return page;
}

module.exports = { startFirefox };
