// Records the README's animation in the real workbench: it creates a service, scales it, queries DNS, and shows how the
// answer changes.
//   npm run package && node scripts/readme-picture.mjs            -> docs/discovery.gif, docs/discovery.txt
// Needs ImageMagick. The text file has the last DNS answer, for pages that can't show the animation.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { exitOnSignals, installHost } from '../test/host/host.mjs';
import { makeNetwork } from '../test/ui/web-service.mjs';
import { Workbench } from '../test/ui/workbench.mjs';
import { root } from './lib.mjs';

const target = path.join(root, 'docs/discovery');
/** The ImageMagick arguments for each frame: its duration and its file. */
const frames = [];

async function record(workbench) {
  const { page } = workbench;
  const frame = async (seconds) => {
    const file = path.join(workbench.shotsDir, `${String(frames.length).padStart(2, '0')}.png`);
    await page.mouse.move(0, 0);
    await page.waitForTimeout(400);
    await page.screenshot({ path: file });
    frames.push(['-delay', String(Math.round(seconds * 100)), file]);
  };
  const scale = async (replicas) => {
    await workbench.rowAction('Services', /^web/, 'Scale Service…');
    await workbench.question('Number of tasks');
    await workbench.quickInput.fill(String(replicas));
    await frame(1.3);
    await workbench.press('Enter');
    await workbench.row('Services', `${replicas}/${replicas}`);
  };

  await workbench.openContainer('Swarmscope');
  await workbench.row('Nodes', 'swarm-1');
  await makeNetwork(workbench, 'shop');
  await page.addStyleTag({ content: '.notifications-toasts { display: none !important }' });
  await workbench.runCommand('Swarmscope: Show Topology');
  await workbench.webview('#canvas');
  await workbench.runCommand('Swarmscope: Ask DNS…');
  const panel = await workbench.webview('#name');
  const leadsTo = (tasks) => panel.locator('#summary', { hasText: `forwards to ${tasks} tasks` }).waitFor();

  await workbench.runCommand('Swarmscope: Create Service…');
  await workbench.question('Type a name');
  await workbench.quickInput.fill('web nginx');
  await frame(1.8);
  await workbench.press('Enter');
  await workbench.row('Services', '1/1');
  await workbench.expand('Services', /^web/);
  await frame(1.2);
  await scale(3);
  await frame(1.2);
  await workbench.rowAction('Services', /^web/, 'Ask DNS');
  await leadsTo(3);
  await frame(2.5);
  await scale(5);
  await leadsTo(5);
  await frame(4);

  const [vip, ...tasks] = await panel.locator('.picture .target').allTextContents();
  const start = `web --> ${vip} --+`;
  const ways = tasks.map((task, index) => `${index === 0 ? start : '+'.padStart(start.length)}--> ${task}\n`);
  fs.writeFileSync(`${target}.txt`, `${await panel.locator('#summary').textContent()}\n\n${ways.join('')}`);
}

execFileSync('convert', ['-version']);
exitOnSignals();
installHost();
const workbench = await Workbench.open({
  name: 'readme',
  viewport: { width: 1240, height: 720 },
  settings: { 'swarmscope.speed': 10, 'window.commandCenter': false, 'window.title': 'Swarmscope' },
});
try {
  await record(workbench);
} finally {
  await workbench.close();
}
// All frames share one colour table, so that each frame needs to store only the pixels that changed.
execFileSync('convert', [...frames.flat(), '+dither', '+remap', '-layers', 'Optimize', '-loop', '0', `${target}.gif`]);
console.log(`docs/discovery.gif: ${frames.length} frames, ${Math.round(fs.statSync(`${target}.gif`).size / 1e3)} KB`);
