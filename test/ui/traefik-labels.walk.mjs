// Writes Traefik's labels: a quick fix for a misspelling and for an old rule, completion, and a jump to another stack.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';

export const options = { theme: 'dark', folder: path.join(import.meta.dirname, '../../examples/repository') };

const edge = `services:
  traefik:
    image: traefik:v3.6
    command: [--providers.swarm, --entrypoints.public.address=:80]
    networks: [labelled]
    deploy:
      labels:
        - traefik.http.middlewares.squeeze.compress=true
networks:
  labelled: {external: true}
`;

const news = `networks:
  labelled: {external: true}
services:
  news:
    image: nginx:1.27
    networks: [labelled]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.news.entrypoint=public
        - traefik.http.routers.news.rule=Host(\`news.test\`, \`www.news.test\`)
        - traefik.http.routers.news`;

const shows = (workbench, text) =>
  workbench.until(async () => (await workbench.lines()).some((line) => line.includes(text)), text);

async function applyFix(workbench, line, column, title) {
  const fix = workbench.page.locator('.action-widget').getByText(title);
  await workbench.goTo(line, column);
  // The menu has the fix only once the check has ended.
  await workbench.until(async () => {
    await workbench.press('Escape', 'Control+.');
    return fix.waitFor({ timeout: 3_000 }).then(
      () => true,
      () => false,
    );
  }, title);
  await workbench.shot('quick-fix');
  await workbench.press('Enter');
}

export default async function walk(workbench, step) {
  // Without a project file, the editor has to find the other stacks itself.
  fs.rmSync(path.join(workbench.folder, 'swarmscope.yml'));
  for (const [name, text] of Object.entries({ edge, news }))
    fs.writeFileSync(path.join(workbench.folder, `${name}-stack.yml`), text);

  await step('a quick fix corrects a misspelt label', async () => {
    await workbench.openFile('news-stack.yml');
    await workbench.page.locator('.squiggly-error').first().waitFor();
    await applyFix(workbench, 10, 40, 'Change to "entrypoints"');
    await shows(workbench, 'news.entrypoints=public');
  });

  await step('a quick fix rewrites a rule for the Traefik 3 of another stack', async () => {
    await applyFix(workbench, 11, 44, 'Rewrite the rule for Traefik 3');
    await shows(workbench, 'Host(`news.test`) || Host(`www.news.test`)');
  });

  await step("completion offers a router's keys, and then the middlewares of another stack", async () => {
    await workbench.press('Control+End');
    await workbench.page.keyboard.type('.');
    assert.match(await workbench.suggested('middlewares'), /middlewares/);
    await workbench.shot('keys');

    await workbench.page.keyboard.type('middlew', { delay: 50 });
    await workbench.until(async () => !(await workbench.suggests('priority')), 'the list to narrow');
    await workbench.press('Tab');
    await workbench.suggested('squeeze');
    await workbench.shot('names');

    await workbench.page.keyboard.type('sque', { delay: 50 });
    await workbench.suggested('squeeze');
    await workbench.press('Tab');
    await shows(workbench, 'news.middlewares=squeeze');
  });

  await step("Go to Definition opens the middleware's labels", async () => {
    await workbench.press('ArrowLeft', 'F12');
    await workbench.activeTab('edge-stack.yml');
  });
}
