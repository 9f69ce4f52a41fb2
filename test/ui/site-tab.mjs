import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { buildSite, serveSite } from '../../scripts/build/site.mjs';
import { repo, startBrowser } from '../host/host.mjs';
import { findings } from './accessibility.mjs';

/** The built site in a browser tab, as a walk goes through it. */
export class SiteTab {
  #browsers = [];
  #server;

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

  /** A page in a browser profile of its own. */
  async visit({ viewport, link = this.url } = {}) {
    const profileDir = fs.mkdtempSync(path.join(os.tmpdir(), 'site-'));
    const { ctx, page } = await startBrowser({ profileDir, viewport });
    this.#browsers.push({ ctx, profileDir });
    await page.goto(link);
    await this.prompt(page);
    return page;
  }

  /** Waits until a command can be typed. */
  async prompt(page = this.page) {
    await page.locator('.screen:not([hidden])', { hasText: 'swarm-1 ~ $' }).waitFor();
  }

  async type(command, page = this.page) {
    await page.locator('.screen:not([hidden]) textarea').focus();
    await page.keyboard.type(`${command}\n`);
  }

  /** Waits until a picture has a text. */
  async shows(picture, text, page = this.page) {
    await page.frameLocator(`#${picture}`).locator('body', { hasText: text }).waitFor();
  }

  /** Takes a picture in each colour scheme. */
  async shot(name) {
    for (const colorScheme of process.env.UI_SHOTS === '0' ? [] : ['dark', 'light']) {
      await this.page.emulateMedia({ colorScheme });
      await this.page.waitForTimeout(300);
      await this.page.screenshot({ path: path.join(this.shotsDir, `${name}-${colorScheme}.png`) });
    }
  }

  /** What axe-core finds wrong in the page and its pictures. */
  async accessibility() {
    const found = [];
    for (const frame of this.page.frames()) found.push(...(await findings(frame, 'body')));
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
