// Follows docs/tutorials/discovery.md, and takes its labels, commands and file from that page.
// scripts/pictures.mjs runs the same steps, and passes `picture` to take the manual's pictures on the way.
import assert from 'node:assert/strict';
import { applyEdit, tutorialSteps, tutorialText } from '../tutorial-steps.mjs';

export const options = { viewport: { width: 1366, height: 768 }, settings: { 'swarmscope.speed': 1 } };
export const follows = 'restore';

const steps = tutorialSteps('discovery');
const goDemoRow = /^go-demo(?!-db)/;

/** Returns a label of the workbench, and fails if the tutorial doesn't name it. */
function named(label) {
  assert.ok(tutorialText('discovery').includes(`*${label}*`), `The tutorial doesn't name "${label}".`);
  return label;
}

/** Returns the selector of the map's arrows with this status and text. */
export const arrow = (status, text) => `#map .arrow[data-status="${status}"][aria-label*="${text}"]`;

export default async function walk(workbench, step, picture = (name) => workbench.shot(name)) {
  await breakExample(workbench, step, picture);
  await lookUpNames(workbench, step, picture);
  await previewFile(workbench, step, picture);
}

async function breakExample(workbench, step, picture) {
  const lens = workbench.page.locator('.codelens-decoration a', { hasText: named('Break a connection') });

  await step('1. the example starts, and all its arrows turn green', async () => {
    await workbench.openContainer(named('Swarmscope'));
    await workbench.row(named('Nodes'), 'swarm-3');
    await workbench.welcomeButton(named('Services'), named('Start with an Example'));

    const map = await workbench.webview(arrow('works', 'go-demo-db'));
    await map.locator('#map .arrow:not([data-status="works"])').first().waitFor({ state: 'detached' });
    await workbench.row('Services', /^demo.*13\/13/);
    await lens.waitFor();
    await picture('example');
  });

  await step('2. a broken connection shows in its row and on the map, which offers the way back', async () => {
    await lens.click();
    const map = await workbench.webview(arrow('fails', 'go-demo-db'));
    await workbench.row('Services', /can.t reach go-demo-db/);
    await workbench.clearNotifications();
    await picture('trees');

    await map
      .locator(`${arrow('fails', 'go-demo-db')} text`)
      .first()
      .click();
    await map.getByText('share no network').locator('visible=true').first().waitFor();
    await picture('map-arrow');

    await map.getByRole('button', { name: named('Reconnect go-demo-db') }).click();
    await workbench.webview(arrow('works', 'go-demo-db'));
  });
}

async function lookUpNames(workbench, step, picture) {
  let panel;
  let firstAddress;
  const answers = (hasText) => panel.locator('#summary', { hasText }).waitFor();
  const address = async () => /10(\.\d+){3}/.exec(await panel.locator('#summary').innerText())[0];
  const lookUp = async (name) => {
    await panel.locator('#name').fill(name);
    await panel.locator('#name').press('Enter');
  };

  await step('3. the name resolves to a virtual IP, and with "tasks." to five tasks', async () => {
    await workbench.rowAction('Services', goDemoRow, named('Ask DNS'));
    panel = await workbench.webview('#name');
    await answers(/virtual IP.*5 tasks/);
    firstAddress = await address();
    await picture('dns');

    await lookUp('tasks.go-demo');
    await answers(/^tasks\.go-demo.*5 tasks/);
  });

  await step('4. scaling changes the tasks, and keeps the virtual IP', async () => {
    await workbench.runCommand(named('Swarmscope: Scale Service…'), 'demo_go-demo');
    await workbench.answer('Number of tasks', '3');
    await answers(/^tasks\.go-demo.*3 tasks/);

    await lookUp('go-demo');
    await answers(/virtual IP.*3 tasks/);
    assert.equal(await address(), firstAddress);
  });

  await step("5. the terminal's commands print what the tutorial shows", async () => {
    await workbench.runCommand(named('Swarmscope: Open Swarm Terminal'));
    await workbench.terminalShows(/of the simulated swarm[\s\S]*\$$/);

    for (const { command, shown } of steps.filter(({ command }) => command)) {
      await workbench.terminalType(command);
      await workbench.until(async () => {
        const [, outputAndPrompt = ''] = (await workbench.terminalText()).split(`$ ${command}\n`);
        return shown.test(outputAndPrompt.replace(/.*$/, ''));
      }, `the output of ${command}`);
    }
    await picture('terminal');
  });
}

async function previewFile(workbench, step, picture) {
  await step('6. the preview turns red without the network, and green after Undo', async () => {
    const edit = steps.find(({ file }) => file);
    applyEdit(workbench.folder, edit);
    await workbench.runCommand('View: Close All Editors');
    await workbench.runCommand(named('View: Toggle Panel Visibility'));
    await workbench.openFile(edit.file);
    await workbench.page.locator(`.editor-actions [aria-label^="${named('Preview Map')}"]`).click();
    await workbench.webview(arrow('works', 'cache'));

    await workbench.goTo(7, '    networks: [front,'.length);
    await workbench.press('Shift+End', 'Shift+ArrowLeft', 'Delete');
    await workbench.webview(arrow('fails', 'cache'));
    await workbench.editor.locator('.squiggly-error, .squiggly-warning').waitFor();
    await picture('preview');

    await workbench.press('Mod+Z');
    await workbench.webview(arrow('works', 'cache'));
  });
}
