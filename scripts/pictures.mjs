// Takes all pictures of the README and the manual in the real workbench, and writes them to docs/pictures.
//   npm run package && node scripts/pictures.mjs [tutorial | example | repository | underline]
// It needs pngquant, which reduces the colours, because the pictures are part of the extension's package.
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { exitOnSignals, installHost } from '../test/host/host.mjs';
import { applyEdit, tutorialSteps } from '../test/tutorial-steps.mjs';
import { runWalk } from '../test/ui/run-walk.mjs';
import { arrow, followTutorial, options as tutorialOptions } from '../test/ui/tutorial.walk.mjs';
import { root } from './lib.mjs';

const target = path.join(root, 'docs/pictures');
const maxKilobytes = 450;

const options = { viewport: tutorialOptions.viewport };

const editors = '.part.editor';
const lastGroup = '.editor-group-container >> nth=-1';

/**
 * The part of the window that each picture shows. `window` is the window's size for that picture, `wider` and `higher`
 * drag the part's edge by so many pixels, `hover` gets the mouse, `cut` leaves out the empty rest, and
 * `rightOf` a column on the left.
 */
const frames = {
  'two-services': { part: lastGroup, window: { height: 520 } },
  rollout: { part: lastGroup, cut: { height: 440 } },
  'no-network': { part: lastGroup, window: { height: 620 } },
  trees: { part: '.part.sidebar', window: { height: 600 } },
  'map-arrow': { part: lastGroup, window: { width: 2150, height: 800 } },
  dns: { part: '.part.panel', higher: 20 },
  terminal: { part: '.part.panel', higher: 20, window: { width: 1580 } },
  preview: { part: editors, window: { width: 1600, height: 560 }, rightOf: '.editor-group-container >> nth=0' },
  snippets: { part: editors, cut: { width: 760, height: 390 } },
  palette: { part: '.quick-input-widget' },
  repository: { part: editors, window: { height: 768 } },
  plan: { part: lastGroup, window: { width: 1900 }, cut: { height: 630 } },
  map: { part: editors, window: { width: 1300, height: 460 } },
  underline: { part: editors, hover: '.squiggly-error', cut: { height: 336 } },
  doctor: { part: lastGroup, window: { width: 900 }, cut: { height: 328 } },
};

/** Moves a part's right edge to the right, or its top edge up. */
async function dragEdge(page, part, right, up) {
  if (!right && !up) return;

  const { x, y, width, height } = await page.locator(part).boundingBox();
  const grip = right ? { x: x + width + 2, y: y + height / 2 } : { x: x + width / 2, y: y - 2 };
  await page.mouse.move(grip.x, grip.y);
  await page.mouse.down();
  await page.mouse.move(grip.x + right, grip.y - up);
  await page.mouse.up();
}

async function takePicture({ page }, name) {
  const { part, window, wider = 0, higher = 0, hover, cut, rightOf } = frames[name];
  await page.locator('.statusbar-item', { hasText: 'Deploying' }).waitFor({ state: 'hidden' });
  await dragEdge(page, part, wider, higher);
  await page.setViewportSize({ ...options.viewport, ...window });

  // Hovers, animations and the new layout need a moment.
  await page.mouse.move(0, 0);
  if (hover) await page.locator(hover).hover({ force: true });
  await page.waitForTimeout(3_000);
  for (const frame of page.frames()) await frame.getByText('Trying a fix on a copy').waitFor({ state: 'hidden' });

  const clip = { ...(await page.locator(part).boundingBox()), ...cut };
  const leftOut = rightOf ? (await page.locator(rightOf).boundingBox()).width : 0;
  clip.x += leftOut;
  clip.width -= leftOut;
  const input = await page.screenshot({ clip, style: '.notifications-toasts { display: none !important }' });
  const reduced = execFileSync('pngquant', ['--nofs', '--strip', '128', '-'], { input });
  fs.writeFileSync(path.join(target, `${name}.png`), reduced);

  await dragEdge(page, part, -wider, -higher);
  await page.setViewportSize(options.viewport);
}

async function openAlone(workbench, file) {
  await workbench.saveAll();
  await workbench.runCommand('View: Close All Editors');
  await workbench.openFile(file);
}

const tutorial = (workbench, step) =>
  followTutorial(workbench, step, (name) => name in frames && takePicture(workbench, name));

async function example(workbench, step) {
  const lens = (hasText) => workbench.page.locator('.codelens-decoration a', { hasText }).click();

  await step("the example's broken connection", async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.welcomeButton('Services', 'Learn…');
    await workbench.learnRow('Web app behind a proxy');
    await workbench.row('Services', /^demo.*13\/13/);
    await lens('Break a connection');
    await workbench.row('Services', /can.t reach go-demo-db/);
    await takePicture(workbench, 'trees');

    const broken = arrow('fails', 'go-demo-db');
    const map = await workbench.webview(broken);
    await map.locator(`${broken} text`).first().click();
    await map.locator('#details .repair button').waitFor();
    await takePicture(workbench, 'map-arrow');
    await lens('Reconnect go-demo-db');
    await workbench.webview(arrow('works', 'go-demo-db'));
  });

  await step('the DNS panel and the terminal', async () => {
    await workbench.rowAction('Services', /^go-demo(?!-db)/, 'Ask DNS');
    await workbench.webview('#summary:has-text("5 tasks")');
    await takePicture(workbench, 'dns');

    await workbench.runCommand('Swarmscope: Open Swarm Terminal');
    await workbench.terminalShows(/of the simulated swarm[\s\S]*\$$/);
    for (const line of ['drls', 'drvip demo_go-demo', 'curl swarm-1/demo/hello']) {
      await workbench.terminalType(line);
      await workbench.terminalShows(new RegExp(`${line}\\n[\\s\\S]*\\$$`));
    }
    await takePicture(workbench, 'terminal');
    await workbench.runCommand('View: Toggle Panel Visibility');
  });

  await step('the snippets', async () => {
    const notes = tutorialSteps('discovery').find(({ file }) => file);
    applyEdit(workbench.folder, notes);
    await openAlone(workbench, 'notes-stack.yml');
    await workbench.goTo(3);
    await workbench.press('End', 'Enter');
    await workbench.page.keyboard.type('swarm-', { delay: 50 });
    await workbench.suggested('swarm-use-secret');
    await takePicture(workbench, 'snippets');
    await workbench.press('Escape');
  });

  await step('the palette', async () => {
    await workbench.press('F1');
    await workbench.quickInput.fill('>Swarmscope service');
    await workbench.quickRow(/Create Service/).waitFor();
    await takePicture(workbench, 'palette');
    await workbench.press('Escape');
  });

  await step("the second tutorial's files at its first plan", async () => {
    const steps = tutorialSteps('repository');
    const firstPlan = steps.findIndex(({ command }) => command?.startsWith('swarmscope plan'));
    for (const edit of steps.slice(0, firstPlan).filter(({ file }) => file)) applyEdit(workbench.folder, edit);

    await openAlone(workbench, 'shop/stack.yml');
    fs.rmSync(path.join(workbench.folder, 'notes-stack.yml'));
    await workbench.runCommand('View: Toggle Primary Side Bar Visibility');
    await workbench.page.locator('.editor-actions [aria-label^="Preview Map"]').click();
    await workbench.webview(arrow('fails', 'traefik'));
    await takePicture(workbench, 'repository');
  });
}

async function repository(workbench, step) {
  await step('the plan of a change that breaks a connection', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.welcomeButton('Services', 'Run All Stacks');
    await (await workbench.webview('#stack-list li')).locator('button.primary').click();
    await workbench.notification('All stacks are deployed');

    applyEdit(workbench.folder, { file: 'shop/stack.yml', before: '[edge, default]', after: '[edge]' });
    await openAlone(workbench, 'shop/stack.yml');
    await workbench.runCommand('Swarmscope: Plan Stack');
    await workbench.pick('Choose the swarm to plan', /The current swarm/);
    await workbench.webview('figure svg');
    await takePicture(workbench, 'plan');
  });

  await step('the map after that change', async () => {
    await openAlone(workbench, 'shop/stack.yml');
    await workbench.runCommand('Swarmscope: Deploy Stack');
    await workbench.notification('After this change');
    await workbench.runCommand('View: Close All Editors');
    await workbench.runCommand('View: Toggle Primary Side Bar Visibility');
    await workbench.runCommand('Swarmscope: Show Map');
    await workbench.webview(arrow('fails', 'cache'));
    await takePicture(workbench, 'map');
  });

  await step('its diagnosis', async () => {
    await workbench.runCommand('View: Close All Editors');
    await workbench.runCommand('Swarmscope: Diagnose This Swarm');
    await workbench.webview('#report >> text=share no network');
    await takePicture(workbench, 'doctor');
  });
}

const shopStack = `services:
  web:
    image: acme/shop:1.4
    environment:
      DB_URL: postgres://db/shop
  db:
    image: postgres:17
    volumes:
      - rows:/var/lib/postgresql/data
    env_file: db.env
    deploy:
      placement:
        constraints: [node.labels.db == true]
volumes:
  rows:
  data:
`;

async function underline(workbench, step) {
  await step('the underline of a renamed volume', async () => {
    const git = (line) => execFileSync('git', line.split(' '), { cwd: workbench.folder });
    fs.writeFileSync(path.join(workbench.folder, 'shop-stack.yml'), shopStack);
    fs.writeFileSync(path.join(workbench.folder, 'db.env'), 'POSTGRES_PASSWORD=example\n');
    for (const line of ['init -q', 'add -A', '-c user.name=test -c user.email=test@example.com commit -qm First'])
      git(line);

    await workbench.openFile('shop-stack.yml');
    await workbench.goTo(9, 9);
    await workbench.press('Mod+Delete');
    await workbench.page.keyboard.insertText('data');
    await workbench.editor.locator(frames.underline.hover).waitFor();
    await workbench.press('Escape');
    await takePicture(workbench, 'underline');
  });
}

if (spawnSync('pngquant', ['--version']).error) {
  console.error('This script needs pngquant. On Debian, run: apt-get install pngquant');
  process.exit(1);
}

exitOnSignals();
await installHost();

// The workbench counts as ready when its Explorer shows a file.
const emptyFolder = path.join(root, 'out/tutorial');
fs.mkdirSync(emptyFolder, { recursive: true });
fs.writeFileSync(path.join(emptyFolder, '.keep'), '');

const settings = {
  'window.commandCenter': false,
  'window.title': 'Swarmscope',
  'breadcrumbs.enabled': false,
  'editor.occurrencesHighlight': 'off',
  'editor.hover.above': false,
};
const series = [
  { walk: tutorial, ...tutorialOptions, settings },
  { walk: example, folder: emptyFolder, settings },
  {
    walk: repository,
    folder: path.join(root, 'examples/repository'),
    settings: { ...settings, 'swarmscope.speed': 10 },
  },
  { walk: underline, folder: emptyFolder, settings },
];

let failures = 0;
for (const { walk, ...own } of series.filter(({ walk }) => walk.name.includes(process.argv[2] ?? ''))) {
  const { failed } = await runWalk({ name: `pictures-${walk.name}`, default: walk, options: { ...options, ...own } });
  failures += failed;
}
fs.rmSync(emptyFolder, { recursive: true });

const sizes = fs.readdirSync(target).map((file) => fs.statSync(path.join(target, file)).size);
const kilobytes = Math.ceil(sizes.reduce((sum, size) => sum + size, 0) / 1_000);
console.log(`docs/pictures has ${sizes.length} pictures with ${kilobytes} KB. The limit is ${maxKilobytes} KB.`);
process.exit(failures > 0 || kilobytes > maxKilobytes ? 1 : 0);
