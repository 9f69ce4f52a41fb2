import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { buildSite, serveSite } from '../../scripts/build/site.mjs';
import { repo, startBrowser } from '../host/host.mjs';
import { findViolations } from './accessibility.mjs';

/** Drives the built website in a browser tab, for the UI walks. */
export class SiteTab {
  #browsers = [];
  #server;
  #commandCount = 0;

  static async open({ name, ...options }) {
    const tab = new SiteTab();
    tab.shotsDir = path.join(repo, 'out/shots', name);
    fs.rmSync(tab.shotsDir, { recursive: true, force: true });
    fs.mkdirSync(tab.shotsDir, { recursive: true });
    await buildSite();
    tab.#server = await serveSite();
    tab.url = `http://127.0.0.1:${tab.#server.address().port}/`;
    tab.page = await tab.visit(options);
    return tab;
  }

  /** Opens a link in a new browser profile, and returns the page once its terminal is ready. */
  async visit({ viewport, link = this.url } = {}) {
    const profileDir = fs.mkdtempSync(path.join(os.tmpdir(), 'site-'));
    const { ctx, page } = await startBrowser({ profileDir, viewport });
    this.#browsers.push({ ctx, profileDir });
    await page.goto(link);
    await this.prompt(page);
    return page;
  }

  /** Waits for the terminal's prompt. */
  async prompt(page = this.page) {
    await page.locator('.screen:not([hidden])', { hasText: 'swarm-1 ~ $' }).waitFor();
  }

  async type(command, page = this.page) {
    await page.locator('.screen:not([hidden]) textarea').focus();
    await page.keyboard.type(`${command}\n`);
  }

  /** Runs a command, and returns its output when the next prompt has come. */
  async run(command) {
    const end = `end-${++this.#commandCount}`;
    await this.type(`clear; ${command}; echo ${end.replace('-', "'-'")}`);
    const screen = this.page.locator('.screen:not([hidden]) .xterm-rows');
    await screen.filter({ hasText: new RegExp(`${end}\\s*swarm-1 \\S+ \\$`) }).waitFor();
    return (await screen.innerText()).split(end)[0].trim();
  }

  /** Sets the simulation's speed in the timeline, and shows the DNS panel again. */
  async setSpeed(speed) {
    await this.page.locator('[aria-controls=timeline]').click();
    await this.page.frameLocator('#timeline').locator('#speed').selectOption(String(speed));
    await this.page.locator('[aria-controls=dns]').click();
  }

  /** Waits until the iframe with the ID `picture` contains a text. */
  async shows(picture, text, page = this.page) {
    await page.frameLocator(`#${picture}`).locator('body', { hasText: text }).waitFor();
  }

  /** Takes a screenshot in each colour scheme. */
  async shot(name) {
    for (const colorScheme of process.env.UI_SHOTS === '0' ? [] : ['dark', 'light']) {
      await this.page.emulateMedia({ colorScheme });
      await this.page.waitForTimeout(300);
      await this.page.screenshot({ path: path.join(this.shotsDir, `${name}-${colorScheme}.png`) });
    }
  }

  /** Returns axe-core's findViolations for the page and its iframes. */
  async accessibility() {
    const found = [];
    for (const frame of this.page.frames()) found.push(...(await findViolations(frame, 'body')));
    return found;
  }

  async close() {
    for (const { ctx, profileDir } of this.#browsers) {
      await ctx.close();
      fs.rmSync(profileDir, { recursive: true, force: true });
    }
    this.#server?.close();
  }
}
