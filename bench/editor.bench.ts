/**
 * Measures the editor's views in the real workbench, from the key or the click until the result shows. The project has
 * 10 stacks, and then 100. Each ratio should stay below 10, the ratio of the sizes. Run `npm run package` first.
 */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { parse, stringify } from 'yaml';
import type { Result } from './result';
import { compareSizes } from './result';
import { front, shop } from './shops';

/** The walks' driver has no types. */
// biome-ignore lint/suspicious/noExplicitAny: see above
type Workbench = any;
type Measure = (name: string, start: () => Promise<unknown>, shown: () => Promise<unknown>) => Promise<void>;

const importHarness = (file: string) => import(pathToFileURL(path.resolve(file)).href);

/** Writes a proxy and its shops as block YAML, and commits them. Each database has a volume. */
function writeProject(stacks: number): string {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'editor-'));
  const write = (name: string, stack: object) =>
    fs.writeFileSync(path.join(folder, `${name}.stack.yml`), stringify(stack, { aliasDuplicateObjects: false }));

  const edge = { name: 'edge', ipam: { config: [{ subnet: '10.200.0.0/16' }] } };
  write('front', { ...parse(front), networks: { edge } });
  for (let index = 1; index < stacks; index++) {
    const { services, networks } = parse(shop(`s${index}`));
    const placement = { constraints: ['node.hostname==swarm-1'] };
    const db = { volumes: ['rows:/var/lib/postgresql/data'], ...services.db, deploy: { placement } };
    const { db: _, ...others } = services;
    write(`s${index}`, { volumes: { rows: null, rows2: null }, services: { db, ...others }, networks });
  }

  for (const line of ['init -q -b main', 'add .', '-c user.name=Me -c user.email=me@example.com commit -qm Start'])
    execFileSync('git', line.split(' '), { cwd: folder });
  return folder;
}

async function measureFile(workbench: Workbench, measure: Measure): Promise<void> {
  const problems = workbench.page.locator('.markers-panel .monaco-list-row:has(.marker-message-line)');
  const problem = (text: string) => problems.filter({ hasText: text }).first();
  const volume = problem('now mounts s1_rows2');
  const typeAt = async (line: number, column: number, text: string) => {
    await workbench.goTo(line, column);
    await workbench.page.keyboard.type(text);
  };

  await workbench.runCommand('View: Toggle Problems');
  await workbench.openFile('s1.stack.yml');
  const rename = () => typeAt(7, 13, '2');
  await measure('the first underline of a renamed volume', rename, () => workbench.until(() => volume.count()));
  await workbench.press('Backspace');
  await volume.waitFor({ state: 'detached' });

  await measure(
    'the underline of a misspelt image',
    () => typeAt(8, 16, 't'),
    () => workbench.until(() => problem('Ln 8,').count()),
  );
  await workbench.press('Backspace');
  await problem('Ln 8,').waitFor({ state: 'detached' });

  await measure('a later underline of a renamed volume', rename, () => workbench.until(() => volume.count()));
  await workbench.runCommand('File: Save');
  await measure(
    'the plan against the last commit',
    () => workbench.lens('Plan'),
    () => workbench.webview('.verdict:has-text("data stays behind")'),
  );
  await workbench.runCommand('View: Close All Editors');
  await workbench.runCommand('View: Toggle Panel Visibility');
}

async function measureSwarm(workbench: Workbench, measure: Measure, stacks: number): Promise<void> {
  const notified = (text: string) =>
    workbench.until(async () => (await workbench.notifications()).join().includes(text));
  const view = async (name: string, command: string, selector: string, row?: RegExp) => {
    await measure(
      name,
      () => workbench.runCommand(`Swarmscope: ${command}`, row),
      () => workbench.webview(selector),
    );
    await workbench.runCommand('View: Close All Editors');
  };

  await workbench.openContainer('Swarmscope');
  await workbench.welcomeButton('Services', 'Run All Stacks');
  await measure(
    'Run All Stacks',
    async () => (await workbench.webview('#form')).locator('button.primary').click(),
    () => notified('All stacks are deployed'),
  );
  await workbench.clearNotifications();
  await workbench.runCommand('View: Close All Editors');

  const connections = 6 * (stacks - 1) + 1;
  await view('the map with all results', 'Show Map', `#map-legend button:has-text("works ${connections}")`);
  await view('the diagnosis', 'Diagnose This Swarm', '#report:has-text("No errors")');
  await view('the timeline', 'Swarm Time…', 'tr:has-text("running")', /^\s*Timeline/);

  await measure(
    'the DNS panel with its first answer',
    () => workbench.runCommand('Swarmscope: Ask DNS…'),
    async () => {
      const panel = await workbench.webview('#from:has(option)');
      await panel.locator('#name').fill('tasks.s1_web');
      await panel.locator('#name').press('Enter');
      await panel.locator('#history li').first().waitFor();
    },
  );

  await workbench.runCommand('Swarmscope: Go to Service…');
  await measure(
    'a service’s row with its connections',
    () => workbench.answer('Type a name', 's1_web'),
    () => workbench.until(() => workbench.rows('Services', /Route s1-web.*works/).count()),
  );
  await measure(
    'its page',
    () => workbench.rows('Services', /^web/).first().locator('.label-name').click(),
    () => workbench.webview('#connections:has-text("works")'),
  );
  await measure(
    'Undo of Run All Stacks',
    () => workbench.runCommand('Swarmscope: Undo'),
    () => notified('Undone'),
  );
}

async function measureViews(stacks: number): Promise<Map<string, number>> {
  const { Workbench } = await importHarness('test/ui/workbench.mjs');
  const folder = writeProject(stacks);
  const options = { folder, viewport: { width: 1_366, height: 768 }, settings: { 'swarmscope.speed': 100 } };
  const workbench = await Workbench.open({ name: `bench-${stacks}`, ...options });

  const times = new Map<string, number>();
  const measure: Measure = async (name, start, shown) => {
    await start();
    const began = performance.now();
    await shown();
    times.set(name, (performance.now() - began) / 1_000);
  };

  try {
    await measureFile(workbench, measure);
    await measureSwarm(workbench, measure, stacks);
    return times;
  } finally {
    await workbench.close();
    fs.rmSync(folder, { recursive: true });
  }
}

export default async function bench(): Promise<Result[]> {
  await importHarness('test/own-environment.mjs');
  const small = await measureViews(10);
  const large = await measureViews(100);

  return compareSizes(small, large);
}
