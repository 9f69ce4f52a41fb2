// Writes a stack into a new file that is never saved: snippets, completion, hints, a hover and the preview.
import assert from 'node:assert/strict';
import path from 'node:path';

export const options = {
  theme: 'dark',
  folder: path.join(import.meta.dirname, '../../examples/repository'),
  viewport: { width: 1366, height: 768 },
};

export default async function walk(workbench, step) {
  const { page } = workbench;
  const button = page.locator('.editor-actions [aria-label^="Preview Map"]');
  const type = (text) => page.keyboard.type(text, { delay: 40 });
  const shows = (text) =>
    workbench.until(async () => (await workbench.lines()).some((line) => line.includes(text)), text);
  const accept = async (name, text = name) => {
    await workbench.suggested(name);
    await page.locator('.suggest-widget.visible .monaco-list-row', { hasText: name }).first().click();
    await shows(text);
    await workbench.press('Escape');
  };
  const openSecondLine = async () => {
    await workbench.press('Escape', 'Control+Home', 'End', 'Enter');
    await workbench.until(async () => (await workbench.lines())[1] === '', 'an empty line');
  };
  const newYamlFile = async () => {
    await workbench.runCommand('File: New Untitled Text File');
    await workbench.activeTab('Untitled');
    await workbench.runCommand('Change Language Mode');
    await workbench.quickInput.fill('yaml');
    await workbench.quickRow('YAML').click();
    await workbench.quick.waitFor({ state: 'hidden' });
  };
  const shots = async (name) => {
    await workbench.shot(name);
    await workbench.themeOfShots('light');
    await workbench.shot(`${name}-light`);
    await workbench.themeOfShots('dark');
  };

  await step('a snippet joins the Traefik of the project, and the unsaved file gets the preview’s button', async () => {
    await workbench.openContainer('Swarmscope');
    await newYamlFile();
    assert.equal(await button.count(), 0);

    await type('swarm-');
    await workbench.suggested('swarm-postgres');
    await workbench.shot('snippets');
    await accept('swarm-behind-traefik', 'external: true');
    await button.waitFor();
  });

  await step('the snippet for PostgreSQL declares its volume and its secret', async () => {
    await openSecondLine();
    await type('  swarm-post');
    await accept('swarm-postgres', 'pg_isready');
    await workbench.press('Control+End');
    await shows('db_data:');
    await shows('db_password:');
  });

  await step('a space after "image:" offers the images of the project and of the catalogue', async () => {
    await openSecondLine();
    await type('  worker:\n  image: ');
    assert.match(await workbench.suggested('postgres:17'), /image of db/);
    await workbench.shot('images');
    await type('adminer');
    await accept('adminer');
  });

  await step('a space after "DB_HOST:" offers the services', async () => {
    await type('\nenvironment:\n  DB_HOST: ');
    await workbench.suggested('app');
    await workbench.shot('hosts');
    await accept('db', 'DB_HOST: db');
  });

  await step('the preview shows the unsaved file in its project, and follows an edit', async () => {
    await button.click();
    const map = await workbench.webview('#map .box[data-name="Untitled-1_worker"]');
    await map.locator('#map .box[data-name="proxy_traefik"]').waitFor();
    const failing = map.locator('#map .arrow[data-status="fails"]');
    assert.equal(await failing.count(), 0);
    await shots('preview');

    await workbench.editor.locator('.view-line', { hasText: 'DB_HOST' }).click({ position: { x: 10, y: 5 } });
    await workbench.press('End');
    await type(':5433');
    await failing.first().waitFor();
    await workbench.shot('broken');
  });

  await step('New Stack File opens a stack, and the hover knows that a service is alone', async () => {
    await workbench.runCommand('View: Revert and Close Editor');
    await workbench.runCommand('Swarmscope: New Stack File');
    await shows('driver: overlay');
    await workbench.press('Escape');
    await shots('hints');

    await workbench.goTo(12, 5);
    await workbench.runCommand('Show or Focus Hover');
    await page.locator('.monaco-hover', { hasText: 'web is this stack’s only service' }).waitFor();
    await workbench.shot('hover');
    await workbench.press('Escape');
    await workbench.runCommand('View: Revert and Close Editor');
  });

  await step('after a snippet and Enter, "swarm-" offers the next one, which fits the earlier ones', async () => {
    const insert = async (name, fields, text) => {
      await type(name);
      await workbench.suggested(name);
      await page.locator('.suggest-widget.visible .monaco-list-row', { hasText: name }).first().click();
      await shows(text);
      await workbench.press(...Array(fields).fill('Tab'), 'Enter');
    };
    await workbench.runCommand('View: Close All Editors');
    await newYamlFile();
    await insert('swarm-traefik-https', 4, 'websecure');
    await insert('swarm-redis', 4, 'redis:8');
    await insert('swarm-behind-traefik', 5, 'whoami');
    await shows('routers.app.tls.certresolver=letsencrypt');
    await insert('swarm-resources', 2, 'reservations');
    assert.ok((await workbench.lines()).includes('  app:'));

    await workbench.press('Backspace', 'Backspace', 'Backspace');
    await type('environment:\n  REDIS_URL: ');
    await accept('redis://redis:6379');
    await shows('# fits on');
    await shots('next-snippets');
    await workbench.runCommand('View: Revert and Close Editor');
  });
}
