// Drives VS Code's workbench as a user would, with one server that has the packaged extension and one browser. The UI
// tests (`*.walk.mjs`) call these methods, so that VS Code's CSS selectors appear only in this file.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { installVsix, repo, startBrowser, startServer, usualViewport } from '../host/host.mjs';
import { findViolations } from './accessibility.mjs';
import { until } from './until.mjs';

const takesShots = process.env.UI_SHOTS !== '0';
const MODIFIER = process.platform === 'darwin' ? 'Meta' : 'Control';
/** Returns a pattern that matches exactly this text, even if VS Code replaced its spaces with no-break spaces. */
const exactly = (text) => new RegExp(`^${loosely(text)}$`);
const loosely = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/\s+/g, '\\s+');
const pattern = (text) => (text instanceof RegExp ? text : new RegExp(loosely(text)));

/** The values of the `theme` option, mapped to the default themes of the newest VS Code. */
export const themes = {
  dark: 'Dark 2026',
  light: 'Light 2026',
  contrast: 'Default High Contrast',
};

/**
 * VS Code's built-in extensions that the walks need. The others would add seconds to each start; only the host tests
 * load them all.
 */
const builtIn = [
  ...['theme-defaults', 'theme-modern-icons', 'theme-seti'],
  ...['diff', 'docker', 'dotenv', 'json', 'log', 'markdown-basics', 'shellscript', 'yaml'],
  ...['markdown-language-features', 'notebook-renderers'],
];

export class Workbench {
  #server;
  #browser;
  #start;
  #shots = 0;
  #notifiedAt = 0;

  /**
   * Starts a server and a browser, opens a copy of a folder, and waits for the workbench.
   * - name: the name of the screenshot folder
   * - folder: the folder to copy and open; examples/talk by default
   * - copyLike: a path whose name and depth the copy gets, beside its parent; by default the copy is in the system's temporary folder
   * - theme: dark, light or contrast, or any theme by its name
   * - settings, locale, viewport, env: see startServer and startBrowser
   */
  static async open(options) {
    const workbench = new Workbench(options);
    try {
      await workbench.#open();
      return workbench;
    } catch (error) {
      await workbench.close();
      throw error;
    }
  }

  constructor({ name, folder = path.join(repo, 'examples/talk'), copyLike, theme = 'dark', settings = {}, ...rest }) {
    this.dataDir = fs.mkdtempSync(path.join(os.tmpdir(), 'ui-'));
    const parent = copyLike ? fs.mkdtempSync(`${path.dirname(copyLike)}-`) : this.dataDir;
    /** The temporary copy of the folder, which the workbench opens. */
    this.folder = path.join(parent, path.basename(copyLike ?? folder));
    this.#startShots(name);
    fs.cpSync(folder, this.folder, { recursive: true });
    // Quick inputs stay open without the focus, because on a busy machine a webview may take the focus late.
    const usual = { 'workbench.colorTheme': themes[theme] ?? theme, 'workbench.quickOpen.closeOnFocusLost': false };
    // A blinking cursor would keep redrawing the window.
    const still = { 'editor.cursorBlinking': 'solid', 'editor.minimap.enabled': false };
    this.#start = { settings: { ...usual, ...still, ...settings }, builtIn, ...rest };
  }

  #startShots(name) {
    this.#shots = 0;
    this.shotsDir = path.join(repo, 'out/shots', name);
    fs.rmSync(this.shotsDir, { recursive: true, force: true });
    fs.mkdirSync(this.shotsDir, { recursive: true });
  }

  /**
   * Resets the window for the next walk: applies that walk's theme, window size and Swarmscope settings, and starts a
   * new swarm.
   */
  async handOver({ name, theme = 'dark', viewport = usualViewport, settings = {} }) {
    this.#startShots(name);
    await this.page.setViewportSize(viewport);
    await this.saveAll();
    await this.#set(Object.entries(settings).filter(([key]) => key.startsWith('swarmscope.')));
    await this.runCommand('View: Close All Editors');
    if (await this.page.locator('.part.panel').isVisible()) await this.runCommand('View: Toggle Panel Visibility');
    await this.openContainer('Swarmscope');
    await this.startOver();
    await this.welcome('Services');
    if ((await this.#inTheme(theme).count()) === 0) await this.theme(theme);
  }

  /**
   * Saves all files and waits until they are saved. Closing an editor earlier would open a dialog that blocks the
   * palette.
   */
  async saveAll() {
    const dirty = this.page.locator('.tab.dirty');
    await this.until(async () => {
      if ((await dirty.count()) > 0) await this.runCommand('File: Save All Files');
      await dirty.first().waitFor({ state: 'detached', timeout: 5_000 });
      return true;
    }, 'all files to be saved');
  }

  /**
   * Changes the user's settings. VS Code doesn't watch the settings file here, so the file is saved in an editor to
   * make VS Code reload it.
   */
  async #set(entries) {
    const file = path.join(this.dataDir, 'data/User/settings.json');
    const before = JSON.parse(fs.readFileSync(file, 'utf8'));
    if (entries.every(([key, value]) => before[key] === value)) return;
    const title = entries.join(' '); // the new title shows that the settings were loaded
    fs.writeFileSync(file, JSON.stringify({ ...before, ...Object.fromEntries(entries), 'window.title': title }));
    await this.runCommand('Preferences: Open User Settings (JSON)');
    const editor = this.page.locator('.monaco-editor[data-uri$="/settings.json"]');
    await editor.locator('.view-line').first().click();
    await this.press('Mod+S');
    await this.until(async () => (await this.page.title()).includes(title), 'the new settings');
    await this.until(async () => {
      await this.press('Escape');
      return editor.isHidden();
    }, 'the settings to close');
  }

  async #open() {
    const { viewport, ...rest } = this.#start;
    const extensionsDir = path.join(this.dataDir, 'extensions');
    const where = { dataDir: this.dataDir, extensionsDir };
    if (!fs.existsSync(extensionsDir)) await installVsix({ vsix: path.join(repo, 'out/swarmscope.vsix'), ...where });
    this.#server = await startServer({ ...where, ...rest });
    this.#start.port = Number(this.#server.authority.split(':')[1]); // reused after a restart
    this.#start.keepSettings = true;
    this.#browser ??= await startBrowser({ profileDir: path.join(this.dataDir, 'chromium'), viewport });
    this.page = this.#browser.page;
    await this.page.goto(this.#server.url(this.folder), { waitUntil: 'commit' });
    await this.#ready();
  }

  /** Waits until the workbench shows the opened folder, whichever side bar view is active. */
  async #ready() {
    await this.page.locator('.monaco-workbench .part.statusbar').waitFor();
    // Disables animations, because without a GPU a moving progress bar keeps a processor busy.
    await this.page.addStyleTag({
      content: '.progress-bit, .codicon::before, .codicon { animation: none !important }',
    });
    await this.page.locator('.activitybar a.action-label').first().waitFor();
    await this.page.locator('.sidebar .monaco-list-row, .sidebar .welcome-view').first().waitFor();
  }

  /** Reloads the window as `Developer: Reload Window` does, which restarts the extension host. */
  async reload() {
    await this.page.reload({ waitUntil: 'commit' });
    await this.#ready();
  }

  /**
   * Kills the server and its child processes as in a crash, calls `meanwhile`, and restarts the server with the same
   * data.
   */
  async restart(meanwhile = () => {}) {
    await this.#server.stop({ hard: true });
    await this.page.goto('about:blank');
    await meanwhile();
    await this.#open();
  }

  /**
   * Opens the same folder in a second browser window, selects a view container there, and returns that window's page.
   */
  async secondWindow(container) {
    const page = await this.page.context().newPage();
    await page.goto(this.#server.url(this.folder), { waitUntil: 'commit' });
    await page.locator(`.activitybar a.action-label[aria-label^="${container}"]`).first().click();
    return page;
  }

  /** Switches the colour theme, and waits until it is applied. */
  async theme(name) {
    const title = { ...themes, contrast: 'Dark High Contrast' }[name];
    await this.runCommand('Preferences: Color Theme');
    await this.question('Select Color Theme');
    await this.quickInput.fill(title);
    await this.quickRow(title).click();
    await this.#inTheme(name).waitFor();
  }

  /** Switches the colour theme, but only if screenshots are enabled. */
  async themeOfShots(name) {
    if (takesShots) await this.theme(name);
  }

  #inTheme(name) {
    const mark = { dark: 'vs-dark', light: 'vs', contrast: 'hc-black' }[name];
    return this.page.locator(`.monaco-workbench.${mark}`);
  }

  /** Returns the process ID of the window's extension host. */
  extensionHost() {
    return this.#childOfServer('extensionHost');
  }

  /** Stops the reports of changed files for good, as on a drive that sends none. */
  async stopFileWatcher() {
    process.kill(await this.#childOfServer('fileWatcher'), 'SIGSTOP');
  }

  #childOfServer(type) {
    return this.until(() => {
      for (const name of fs.readdirSync('/proc').filter((entry) => /^\d+$/.test(entry))) {
        try {
          const command = fs.readFileSync(`/proc/${name}/cmdline`, 'utf8');
          const [, parent] = /\) \w (\d+) /.exec(fs.readFileSync(`/proc/${name}/stat`, 'utf8')) ?? [];
          if (command.includes(`--type=${type}`) && Number(parent) === this.#server.pid) return Number(name);
        } catch {
          // The process has exited since /proc was listed.
        }
      }
      return undefined;
    }, `the server's ${type}`);
  }

  /**
   * Kills only the extension host, and waits for its replacement. Calls `meanwhile` while no extension host runs. The
   * window stays open, so this takes a third of the time of `restart`.
   */
  async killExtensionHost(meanwhile = () => {}) {
    const old = await this.extensionHost();
    process.kill(old, 'SIGSTOP');
    await meanwhile();
    process.kill(old, 'SIGKILL');
    await this.until(() => !fs.existsSync(`/proc/${old}`), 'the end of the extension host');
    await this.page.locator('.statusbar-item', { hasText: /nodes/ }).first().waitFor({ state: 'detached' });
    // VS Code restarts the extension host automatically, but from the third crash on it asks first.
    const button = this.page.locator('.monaco-button', { hasText: 'Restart Remote Extension Host' });
    await this.until(async () => {
      if (await button.isVisible()) await button.click();
      return this.page.locator('.statusbar-item', { hasText: /nodes/ }).first().isVisible();
    }, 'the swarm of the next extension host');
  }

  /** Returns the processor time that the extension host has used so far, in milliseconds. */
  async extensionHostTime() {
    const stat = fs
      .readFileSync(`/proc/${await this.extensionHost()}/stat`, 'utf8')
      .replace(/^.*\) /, '')
      .split(' ');
    return (Number(stat[11]) + Number(stat[12])) * 10; // a clock tick is 10 ms
  }

  /** Returns the files in the server's data folder whose paths match a pattern. */
  files(pattern) {
    return fs
      .readdirSync(path.join(this.dataDir, 'data'), { recursive: true })
      .filter((file) => pattern.test(file))
      .map((file) => path.join(this.dataDir, 'data', file));
  }

  /** Returns the files in the server's home folder whose paths match a pattern. */
  homeFiles(pattern) {
    const home = path.join(this.dataDir, 'home');
    if (!fs.existsSync(home)) return [];
    const files = fs.readdirSync(home, { recursive: true }).map((file) => path.join(home, file));
    return files.filter((file) => pattern.test(file));
  }

  /** Returns the paths of the simulated nodes' sockets that the window has open. */
  sockets() {
    const base = path.join(this.dataDir, 'tmp');
    if (!fs.existsSync(base)) return [];
    const files = fs.readdirSync(base, { recursive: true }).filter((file) => /swarmscope-.*\.sock$/.test(file));
    return files.map((file) => path.join(base, file));
  }

  /** Closes the browser and stops the server. With `keepLogs`, copies the logs to the screenshot folder. */
  async close({ keepLogs = false } = {}) {
    await this.#browser?.ctx.close().catch(() => {});
    await this.#server?.stop();
    const logs = path.join(this.dataDir, 'data/logs');
    if (keepLogs && fs.existsSync(logs)) fs.cpSync(logs, path.join(this.shotsDir, 'logs'), { recursive: true });
    for (const made of [path.dirname(this.folder), this.dataDir]) fs.rmSync(made, { recursive: true, force: true });
  }

  /** Saves a screenshot as out/shots/<walk>/<nn>-<name>.png. */
  async shot(name) {
    if (!takesShots) return;
    const number = String(++this.#shots).padStart(2, '0');
    const file = path.join(this.shotsDir, `${number}-${name.replace(/[^\w.-]+/g, '-')}.png`);
    await this.page.screenshot({ path: file });
  }

  /** Presses keys; `Mod` is Control, or Command on macOS. */
  async press(...keys) {
    for (const key of keys) await this.page.keyboard.press(key.replace('Mod', MODIFIER));
  }

  /** Polls `probe` until it returns a truthy value, and returns that value. */
  until(probe, what, timeout) {
    return until(probe, what, timeout);
  }

  // --- Side bar and trees

  /** Brings a view container of the activity bar to the front. */
  async openContainer(title) {
    const label = `a.action-label[aria-label^="${title}"]`; // a badge adds to the label
    const link = this.page.locator(`.activitybar ${label}`).first();
    await link.waitFor();
    const tab = this.page.locator('.activitybar li[role=tab]', { has: this.page.locator(label) });
    if ((await tab.getAttribute('aria-selected')) !== 'true') await link.click();
    await this.page.locator('.sidebar .composite.title', { hasText: pattern(title) }).waitFor();
  }

  /** Returns the locator of a tree view's list, given the view's name. */
  tree(view) {
    return this.page.locator(`.monaco-list[aria-label="${view}"]`);
  }

  /** Returns the rows of a tree view that contain `text`, or all rows if `text` is omitted. */
  rows(view, text) {
    const rows = this.tree(view).locator('.monaco-list-row');
    return text === undefined ? rows : rows.filter({ hasText: pattern(text) });
  }

  /** Waits for the first row with this text. */
  async row(view, text) {
    const row = this.rows(view, text).first();
    await row.waitFor();
    return row;
  }

  /** Returns the label and description of each rendered row of a tree view, with whitespace collapsed. */
  async rowTexts(view) {
    const texts = await this.rows(view).evaluateAll((rows) =>
      rows.map((row) => {
        const parts = [...row.querySelectorAll('.label-name, .label-description')].map((part) => part.textContent);
        return parts.length > 0 ? parts.join(' ') : (row.textContent ?? '');
      }),
    );
    return texts.map((text) => text.replace(/\s+/g, ' ').trim());
  }

  /** Counts the green icons in the rows of the side bar. */
  greenIcons() {
    return this.page.locator('.sidebar .monaco-list-row .codicon').evaluateAll((icons) => {
      const colours = icons.map((icon) => getComputedStyle(icon).color.match(/\d+/g).map(Number));
      return colours.filter(([red, green, blue]) => green > Math.max(red, blue) + 20).length;
    });
  }

  /** Expands a tree row, unless it is already expanded. */
  async expand(view, text) {
    const row = await this.row(view, text);
    await this.#closeHover();
    if ((await row.getAttribute('aria-expanded')) === 'false') await row.locator('.monaco-tl-twistie').click();
    await this.until(async () => (await row.getAttribute('aria-expanded')) !== 'false', `${text} to open`);
    return row;
  }

  /** Hovers over a tree row, and clicks one of its inline actions. */
  async rowAction(view, text, action) {
    const row = await this.row(view, text);
    await this.#closeHover();
    await this.restOf(view);
    await row.hover();
    await row.locator(`.actions a.action-label[aria-label^="${action}"]`).click();
  }

  /** Moves the mouse away. Where it rests, a hover opens that may cover the next row, and stays open under the mouse. */
  async #closeHover() {
    await this.page.mouse.move(1, 1);
    await this.page.locator('.workbench-hover-container .monaco-hover:visible').first().waitFor({ state: 'hidden' });
  }

  /**
   * Waits until a tree has shown the same rows for a moment, or gives up after a few seconds. While VS Code redraws a row,
   * it passes no row to the commands of the rows below it, so they ask for one.
   */
  async restOf(view) {
    const read = () =>
      this.rows(view).evaluateAll((rows) =>
        rows.map((row) => row.textContent + row.querySelector('.custom-view-tree-node-item-icon')?.className).join(),
      );

    let shown = await read();
    for (let tries = 0; tries < 10; tries++) {
      await this.page.waitForTimeout(400);
      const before = shown;
      shown = await read();
      if (shown === before) return;
    }
  }

  /** A tree that is redrawn during the click takes the focus back, which closes the menu. So this may click again. */
  async #openRowMenu(view, text) {
    await this.until(async () => {
      await this.#closeHover();
      await (await this.row(view, text)).click({ button: 'right' });
      await this.page.locator('.monaco-menu .action-label').first().waitFor({ timeout: 5_000 });
      return true;
    }, `the menu of ${text}`);
  }

  /** Chooses an item of a row's context menu. */
  async rowMenu(view, text, item) {
    await this.#openRowMenu(view, text);
    await this.menuItem(item);
  }

  /** Opens the submenus of the open menu one after another, until `visit` returns true. */
  async #visitSubmenus(visit) {
    const parents = this.page.locator('.monaco-menu .monaco-submenu-item');
    for (const parent of await parents.all()) {
      await this.until(async () => {
        await parent.click();
        return (await parent.getAttribute('aria-expanded')) === 'true';
      }, 'a submenu');
      if (await visit()) return;
    }
  }

  /** Chooses an item of the open menu, or of one of its submenus. */
  async menuItem(item) {
    const label = this.page.locator('.monaco-menu .action-label', { hasText: exactly(item) }).first();
    await this.page.locator('.monaco-menu .action-label').first().waitFor();
    if (!(await label.isVisible())) await this.#visitSubmenus(() => label.isVisible());
    await label.waitFor();
    // Retries the click, because a menu ignores clicks just after it opens, to prevent accidental choices.
    await this.until(async () => {
      await label.click({ timeout: 1500 }).catch(() => {}); // a click may work despite a timeout
      return label.waitFor({ state: 'hidden', timeout: 1500 }).then(
        () => true,
        () => false,
      );
    }, `the menu with ${item} to close`);
  }

  /** Returns the enabled items of a row's context menu from top to bottom, and then those of its submenus. */
  async menuOf(view, text) {
    await this.#openRowMenu(view, text);
    const labels = this.page.locator('.monaco-menu .action-item:not(.disabled) .action-label:not(.separator)');
    await labels.first().waitFor();
    const entries = await labels.allInnerTexts();
    await this.#visitSubmenus(async () => void entries.push(...(await labels.allInnerTexts())));
    await this.until(async () => {
      await this.press('Escape');
      return labels.first().isHidden();
    }, 'the menu to close');
    return [...new Set(entries)].map((entry) => entry.replace(/\s+/g, ' ').trim()).filter(Boolean);
  }

  /** Hovers over a row, and returns the tooltip's text and whether it is Markdown. */
  tooltip(view, text) {
    const hover = this.page.locator('.workbench-hover-container .monaco-hover:visible').first();
    const contents = hover.locator('.hover-contents').first();
    const read = async () => {
      const shown = await contents.innerText({ timeout: 1_000 });
      // VS Code shows "Loading..." until the extension answers, and "正在加载..." in Chinese.
      if (/^\s*(\S+\.\.\.)?\s*$/.test(shown)) return undefined;
      return { text: shown, markdown: (await contents.locator('strong, code, table').count()) > 0 };
    };
    // Retries hovering, because VS Code closes the tooltip when it redraws the row.
    return this.until(async () => {
      const row = await this.row(view, text);
      await this.#closeHover();
      await row.locator('.label-name').hover();
      return this.until(read, 'the hover to fill', 6_000);
    }, `the hover of ${text}`);
  }

  /** Waits until a row's hover has a text. The hover has the facts that don't fit into the row, such as the image. */
  async hoverShows(view, row, text) {
    await this.until(
      async () => pattern(text).test((await this.tooltip(view, row)).text),
      `${text} in the hover of ${row}`,
    );
    await this.page.mouse.move(1, 1);
  }

  /** Returns the texts of the side bar's rows that end in an ellipsis, because they are too long. Skips rows that show their buttons. */
  cutOffRows() {
    return this.page
      .locator('.sidebar .monaco-list-row:not(.focused, .selected, :hover) .monaco-icon-label-container')
      .evaluateAll((labels) =>
        labels.filter((label) => label.scrollWidth > label.clientWidth).map((label) => label.textContent),
      );
  }

  /** Clicks a link of the hover that `tooltip` has opened. */
  async hoverLink(text) {
    await this.page.locator('.monaco-hover:visible a', { hasText: exactly(text) }).click();
  }

  /** Returns the labels of the rows that are fully visible without scrolling. */
  async visibleLabels(view) {
    return this.tree(view).evaluate((list) => {
      const { top, bottom } = list.getBoundingClientRect();
      return [...list.querySelectorAll('.monaco-list-rows .monaco-list-row')]
        .map((row) => ({ box: row.getBoundingClientRect(), label: row.querySelector('.label-name').textContent }))
        .filter(({ box }) => box.top >= top - 1 && box.bottom <= bottom + 1)
        .sort((a, b) => a.box.top - b.box.top)
        .map(({ label }) => label);
    });
  }

  /** Returns the welcome text that an empty view shows instead of rows. */
  async welcome(view) {
    const pane = this.page.locator('.pane', {
      has: this.page.locator('.pane-header .title', { hasText: exactly(view) }),
    });
    const content = pane.locator('.welcome-view-content');
    await content.waitFor();
    return content.innerText();
  }

  /** Clicks a button or a link in an empty view's welcome text. */
  async welcomeButton(view, button) {
    const pane = this.page.locator('.pane', {
      has: this.page.locator('.pane-header .title', { hasText: exactly(view) }),
    });
    await pane.locator('.welcome-view-content a', { hasText: exactly(button) }).click();
  }

  /** Clicks an action in a view's title bar. A view that is alone in its container uses the container's title bar. */
  async viewAction(view, action) {
    const pane = this.page.locator('.pane-header:visible', { hasText: pattern(view) }).first();
    const header = (await pane.count()) > 0 ? pane : this.page.locator('.sidebar .composite.title');
    await header.hover();
    await header.locator(`a.action-label[aria-label^="${action}"]`).click();
  }

  // --- Commands and quick inputs

  get quick() {
    return this.page.locator('.quick-input-widget:visible');
  }

  get quickInput() {
    return this.quick.locator('input.input').first();
  }

  /** Returns the quick input's row whose label equals a string or matches a pattern. */
  quickRow(label) {
    const wanted = label instanceof RegExp ? label : exactly(label);
    const name = this.page.locator('.label-name', { hasText: wanted });
    return this.quick.locator('.quick-input-list .monaco-list-row', { has: name }).first();
  }

  /**
   * Opens a quick input by its shortcut, types a text and calls `use`. Retries on failure, because an output channel or
   * a newly loaded webview may take the focus and swallow the shortcut.
   */
  async #inQuickInput(key, text, use) {
    const options = { timeout: 5_000 };
    let isAgain = false;
    return this.until(async () => {
      // Closes the quick input of the previous attempt, which would keep its stale list of files.
      if (isAgain && (await this.quick.count()) > 0) await this.quickInput.press('Escape', options);
      isAgain = true;
      await this.press(key);
      await this.quickInput.fill(text, options);
      return (await use(options)) ?? true;
    }, `the quick input of ${key}`);
  }

  /**
   * Runs a command from the palette, and picks `row` in the list that the command opens. `title` omits the search
   * keywords in parentheses at the end of the command's title.
   */
  async runCommand(title, row) {
    await this.#inQuickInput('F1', `>${title}`, async (options) => {
      await this.quickRow(new RegExp(`^${loosely(title)}(\\s\\(.*\\))?$`)).click(options);
      if (row) await this.quickRow(row).click(options);
    });
  }

  /** Chooses an entry of the list *Learn*. */
  async learn(label) {
    await this.runCommand('Swarmscope: Learn…');
    await this.learnRow(label);
  }

  /** Most rows of the list are folded, so this searches it. */
  async learnRow(label) {
    await this.question('or type to search');
    await this.quickInput.fill(label);
    await this.quickRow(label).click();
  }

  /** Runs *Start Over*, which asks only if the swarm isn't saved, and waits for the new swarm. */
  async startOver() {
    await this.runCommand('Swarmscope: Start Over…');
    const question = this.page.locator('.monaco-dialog-box', { hasText: 'Start over with a new swarm?' });
    await question
      .or(this.page.locator('.notification-toast', { hasText: 'This is a new swarm' }))
      .first()
      .waitFor();
    if (await question.isVisible()) await this.dialog('Start over with a new swarm?', 'Start Over');
    await this.notification('This is a new swarm');
    await this.clearNotifications();
  }

  /** Chooses a speed of simulated time, such as `10×`. */
  async setSpeed(label) {
    await this.runCommand('Swarmscope: Swarm Time…');
    await this.pick('Simulated time', /Speed…/);
    await this.pick('Speed of simulated time', label);
  }

  /** Returns the titles of the commands that the palette offers for a search text. */
  async commands(text) {
    const titles = await this.#inQuickInput('F1', `>${text}`, async (options) => {
      await this.quick.locator('.monaco-list-row').first().waitFor(options);
      // Skips the English title that the palette shows below a translated title.
      return this.quick.locator('.monaco-list-row :not(.quick-input-list-label-meta *).label-name').allInnerTexts();
    });
    await this.press('Escape');
    return titles.map((title) => title.replace(/\s+/g, ' ').trim());
  }

  /** Returns the title of the first command in the open palette, once the list has followed the typed text. */
  async firstCommand() {
    // The palette filters its commands between two frames.
    await this.page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    const title = await this.quick.locator('.monaco-list-row[data-index="0"] .label-name').first().innerText();
    return title.replace(/\s+/g, ' ').trim();
  }

  /** Waits for an input box or quick pick with this text in its title, prompt or placeholder. */
  async question(text, timeout) {
    const inText = this.quick.filter({ hasText: pattern(text) });
    const plain = text instanceof RegExp ? undefined : this.quick.locator(`input[placeholder*="${text}"]`);
    await (plain ? inText.or(plain) : inText).first().waitFor({ timeout });
  }

  /** Waits for an input box, types the answer and presses Enter. */
  async answer(question, text) {
    await this.question(question);
    await this.quickInput.fill(text);
    await this.press('Enter');
  }

  /** Picks an item in a quick pick, or several items if the quick pick has checkboxes. */
  async pick(question, ...labels) {
    await this.question(question);
    const many = (await this.quick.locator('.quick-input-list .monaco-checkbox').count()) > 0;
    for (const label of labels) {
      await this.quickRow(label).waitFor();
      await this.quickRow(label).click();
    }
    if (many) await this.press('Enter');
  }

  /** Checks exactly these rows of a multi-select quick pick, and accepts the selection. */
  async check(labels) {
    const rows = this.quick.locator('.quick-input-list .monaco-list-row');
    await rows.first().waitFor();
    for (const row of await rows.all()) {
      const label = (await row.locator('.label-name').first().innerText()).replace(/\s+/g, ' ');
      const box = row.locator('.monaco-checkbox').first();
      const isChecked = (await box.getAttribute('aria-checked')) === 'true';
      if (isChecked !== labels.includes(label)) await row.click();
    }
    await this.press('Enter');
  }

  /** Returns the items of the open quick pick, with whitespace collapsed. */
  async choices(question) {
    await this.question(question);
    await this.quick.locator('.monaco-list-row').first().waitFor();
    const texts = await this.quick.locator('.monaco-list-row').allInnerTexts();
    return texts.map((text) => text.replace(/\s+/g, ' ').trim());
  }

  // --- Notifications and dialogs

  /** Waits for a notification with this text. */
  async notification(text) {
    const toast = this.page.locator('.notification-toast', { hasText: pattern(text) }).first();
    await toast.waitFor();
    // VS Code shows at most three notifications in 800 ms, and puts further ones behind the bell. No person is that quick.
    await this.page.waitForTimeout(Math.max(0, this.#notifiedAt + 800 - Date.now()));
    this.#notifiedAt = Date.now();
    return toast;
  }

  /** Presses a button of a notification. */
  async notificationButton(text, button) {
    const toast = await this.notification(text);
    await toast.locator('.monaco-button', { hasText: exactly(button) }).click();
  }

  /** Returns the texts of all visible notifications. */
  async notifications() {
    return this.page.locator('.notification-toast .notification-list-item-message').allInnerTexts();
  }

  /** Closes all notifications. */
  async clearNotifications() {
    // Repeats the command, because a notification that arrives just after it would stay for 15 seconds.
    await this.until(async () => {
      await this.runCommand('Notifications: Clear All Notifications');
      await this.page.locator('.notification-toast').first().waitFor({ state: 'detached', timeout: 2_000 });
      return true;
    }, 'the notifications to close');
  }

  /** Waits for the modal dialog that contains this text, and returns its whole text. */
  dialogText(text) {
    return this.page.locator('.monaco-dialog-box', { hasText: pattern(text) }).innerText();
  }

  /** Clicks a button of the modal dialog that contains this text. */
  async dialog(text, button) {
    const box = this.page.locator('.monaco-dialog-box', { hasText: pattern(text) });
    await box.waitFor();
    await box.locator('.monaco-button', { hasText: button instanceof RegExp ? button : exactly(button) }).click();
  }

  // --- Editors

  /** Opens a text file of the workspace by its name. */
  async openFile(name) {
    await this.#inQuickInput('Mod+P', name, async (options) => {
      await this.quickRow(path.basename(name)).click(options);
      await this.activeTab(path.basename(name), options);
    });
    await this.editor.locator('.view-line span').first().waitFor();
  }

  /** Waits until the tab with this name is the active one. */
  async activeTab(name, options) {
    await this.page
      .locator('.tabs-container .tab.active', { hasText: pattern(name) })
      .first()
      .waitFor(options);
  }

  /** The editor in the active editor group. */
  get editor() {
    return this.page.locator('.editor-group-container.active .monaco-editor').first();
  }

  /** Returns the active editor's visible lines, from top to bottom. */
  async lines() {
    const lines = await this.editor.locator('.view-line').evaluateAll((all) =>
      all
        .map((line) => ({ top: Number.parseFloat(line.style.top), text: line.textContent ?? '' }))
        .sort((a, b) => a.top - b.top)
        .map(({ text }) => text),
    );
    return lines.map((line) => line.replaceAll('\u00a0', ' '));
  }

  /** Returns the texts of the active editor's visible code lenses. */
  async lenses() {
    return this.editor.locator('.codelens-decoration a').allInnerTexts();
  }

  /** Presses the first code lens with this text. */
  async lens(text) {
    await this.editor
      .locator('.codelens-decoration a', { hasText: pattern(text) })
      .first()
      .click();
  }

  /** Moves the cursor to a line and column, both counted from 1. */
  async goTo(line, column = 1) {
    await this.#inQuickInput('Control+G', `:${line}:${column}`, async (options) => {
      await this.press('Enter');
      await this.quick.waitFor({ state: 'hidden', ...options });
    });
  }

  /**
   * Waits until the editor offers this completion unprompted, as after typing. Returns the text of the completion's
   * row.
   */
  async suggested(name) {
    await this.#suggestion(name).waitFor();
    return this.#suggestion(name).innerText();
  }

  /** Returns true if the editor currently offers this completion. */
  suggests(name) {
    return this.#suggestion(name).isVisible();
  }

  #suggestion(name) {
    const rows = this.page.locator('.suggest-widget.visible .monaco-list-row');
    return rows.filter({ has: this.page.locator('.label-name', { hasText: exactly(name) }) }).first();
  }

  /** Triggers completion at the cursor, and returns the labels of the suggestions. */
  async suggestions() {
    await this.press('Control+Space');
    await this.page.locator('.suggest-widget.visible .monaco-list-row').first().waitFor();
    const names = await this.page.locator('.suggest-widget.visible .monaco-list-row .label-name').allInnerTexts();
    return names.map((name) => name.trim());
  }

  // --- Webviews, terminals, status bar

  /** Waits for the webview in which `selector` is visible, and returns its Playwright frame. */
  async webview(selector = 'body') {
    const look = async () => {
      for (const frame of this.page.frames()) {
        if (frame.parentFrame()?.parentFrame() !== this.page.mainFrame()) continue; // webviews nest two frames
        const outer = await frame.parentFrame().frameElement();
        if (!(await outer.isVisible())) continue;
        if (await frame.locator(selector).first().isVisible()) return frame;
      }
      return undefined;
    };
    return this.until(look, `a webview with ${selector}`);
  }

  /** Returns the visible text of the active terminal. */
  async terminalText() {
    const rows = await this.page.locator('.terminal-wrapper.active .xterm-rows > div').allInnerTexts();
    return rows
      .map((row) => row.replaceAll('\u00a0', ' ').trimEnd())
      .join('\n')
      .trimEnd();
  }

  /** Waits until the active terminal shows a text, and returns all its visible text. */
  async terminalShows(text) {
    const wanted = pattern(text);
    return this.until(async () => {
      const shown = await this.terminalText();
      return wanted.test(shown) ? shown : undefined;
    }, `${text} in the terminal`);
  }

  /** Types a line into the active terminal. */
  async terminalType(line, { enter = true } = {}) {
    const input = this.page.locator('.terminal-wrapper.active .xterm-helper-textarea');
    // Retries until the terminal keeps the focus, because a closing palette takes the focus once more.
    await this.until(async () => {
      await input.focus();
      await new Promise((resolve) => setTimeout(resolve, 150));
      return input.evaluate((element) => element === document.activeElement);
    }, 'the focus of the terminal');
    await this.page.keyboard.type(line);
    if (enter) await this.press('Enter');
  }

  /** Waits for an entry of the status bar. */
  async statusItem(text) {
    const item = this.page.locator('.statusbar .statusbar-item', { hasText: pattern(text) }).first();
    await item.waitFor();
    return item;
  }

  /** Returns the texts of Swarmscope's status bar items. */
  async ownStatusItems() {
    return this.page.locator('.statusbar .statusbar-item[id^="swarmscope."]:visible').allInnerTexts();
  }

  /** Waits until the Output panel shows a text, and returns all its visible text. */
  async outputShows(text) {
    return this.until(async () => {
      const shown = (await this.page.locator('.part.panel .view-line').allInnerTexts()).join('\n');
      return pattern(text).test(shown) && shown;
    }, `${text} in the output`);
  }

  // --- Accessibility

  /** Returns the accessibility violations that axe-core finds in a part of the workbench, or in a webview's `frame`. */
  accessibility(selector = '.sidebar', frame = this.page.mainFrame()) {
    return findViolations(frame, selector);
  }
}
